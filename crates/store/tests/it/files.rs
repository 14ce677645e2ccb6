//! Creating and opening store files.

use std::process::Command;

use kreisnetz_store::{OpenError, Store, StoreReader};
use kreisnetz_testkit::{network, put};

use crate::fixtures::{assert_consistent, uelzen};

/// Environment variable that passes the home directory to the child process.
const CHILD_HOME_VAR: &str = "KREISNETZ_STORE_VICTIM";

struct Home(tempfile::TempDir);

impl Home {
    fn new() -> Self {
        Self(tempfile::tempdir().unwrap())
    }

    fn store(&self) -> std::path::PathBuf {
        self.0.path().join("store.redb")
    }

    fn create(&self) -> Store {
        Store::create(&self.store(), network()).unwrap()
    }
}

#[test]
fn closed_store_can_be_reopened_read_only() {
    let home = Home::new();
    let mut store = home.create();
    uelzen()
        .publish(&mut store, vec![put("kuubu", "1")])
        .unwrap();
    assert!(
        matches!(
            StoreReader::open_read_only(&home.store()),
            Err(OpenError::AlreadyOpen)
        ),
        "writer should lock out readers"
    );
    drop(store);
    let reader = StoreReader::open_read_only(&home.store()).unwrap();
    assert_eq!(assert_consistent(&reader, &uelzen().id()), 1);
    assert_eq!(reader.network(), network());
    let second = StoreReader::open_read_only(&home.store()).unwrap();
    assert_eq!(
        second.publishers().unwrap().len(),
        1,
        "concurrent readers should be allowed"
    );
    assert!(matches!(
        Store::open(&home.store()),
        Err(OpenError::AlreadyOpen)
    ));
    drop((reader, second));
    assert!(Store::open(&home.store()).is_ok());
}

#[test]
fn open_and_create_check_whether_the_file_exists() {
    let home = Home::new();
    assert!(matches!(
        Store::open(&home.store()),
        Err(OpenError::NotFound)
    ));
    assert!(matches!(
        StoreReader::open_read_only(&home.store()),
        Err(OpenError::NotFound)
    ));
    drop(home.create());
    assert!(matches!(
        Store::create(&home.store(), network()),
        Err(OpenError::AlreadyExists)
    ));
    let names: Vec<_> = std::fs::read_dir(home.0.path())
        .unwrap()
        .map(|file| file.unwrap().file_name())
        .collect();
    assert_eq!(names.len(), 1, "temporary file left behind: {names:?}");
}

#[test]
fn creating_a_store_replaces_an_unfinished_file() {
    let home = Home::new();
    std::fs::write(home.store().with_extension("redb.unfinished"), b"half").unwrap();
    drop(home.create());
    assert!(Store::open(&home.store()).is_ok());
}

#[cfg(unix)]
#[test]
fn file_mode_is_owner_only() {
    use std::os::unix::fs::PermissionsExt;

    let home = Home::new();
    drop(home.create());
    let mode = std::fs::metadata(home.store())
        .unwrap()
        .permissions()
        .mode();
    assert_eq!(mode & 0o777, 0o600);
}

#[test]
fn invalid_file_is_rejected_and_left_unmodified() {
    let home = Home::new();
    for bytes in [&b""[..], b"redb", &[0; 9_000], &[0xa5; 100_000]] {
        std::fs::write(home.store(), bytes).unwrap();
        let error = Store::open(&home.store()).unwrap_err();
        assert!(
            matches!(
                error,
                OpenError::Storage(kreisnetz_store::StorageError::Corrupt(_))
            ),
            "{} bytes: {error}",
            bytes.len()
        );
        assert_eq!(std::fs::read(home.store()).unwrap(), bytes);
    }
}

#[test]
fn rejects_other_layout_versions() {
    // No release has written format 4.
    for version in [4, kreisnetz_store::FORMAT + 1] {
        let home = Home::new();
        drop(home.create());
        let database = redb::Database::open(home.store()).unwrap();
        let transaction = database.begin_write().unwrap();
        let meta = redb::TableDefinition::<&str, &[u8]>::new("meta_1");
        transaction
            .open_table(meta)
            .unwrap()
            .insert("format", version.to_be_bytes().as_slice())
            .unwrap();
        transaction.commit().unwrap();
        drop(database);
        let errors = [
            Store::open(&home.store()).unwrap_err(),
            StoreReader::open_read_only(&home.store()).unwrap_err(),
        ];
        for error in errors {
            assert!(matches!(error, OpenError::Incompatible { found } if found == version));
        }
    }
}

#[test]
fn other_redb_format_is_not_called_damaged() {
    // The first byte of each of the two commit slots; see docs/design.md of redb.
    const VERSION_OFFSETS: [usize; 2] = [64, 192];

    for version in [2, 4] {
        let home = Home::new();
        drop(home.create());
        let mut bytes = std::fs::read(home.store()).unwrap();
        for offset in VERSION_OFFSETS {
            bytes[offset] = version;
        }
        std::fs::write(home.store(), &bytes).unwrap();

        let errors = [
            Store::open(&home.store()).unwrap_err(),
            StoreReader::open_read_only(&home.store()).unwrap_err(),
        ];
        for error in errors {
            assert!(matches!(error, OpenError::OtherFileFormat), "{error}");
        }
        assert!(std::fs::read(home.store()).unwrap() == bytes);
    }
}

/// Child process of another test. It publishes until it is killed.
#[test]
#[ignore = "the child process of another test"]
fn helper_process_publishes_in_a_loop() {
    let folder = std::path::PathBuf::from(std::env::var_os(CHILD_HOME_VAR).unwrap());
    let mut store = Store::open(&folder.join("store.redb")).unwrap();
    for number in 0..u64::MAX {
        let head = uelzen()
            .publish(&mut store, vec![put("kuubu", &number.to_string())])
            .unwrap();
        use std::io::Write;
        // A single short write to a pipe is atomic, so the kill cannot truncate the line.
        let line = format!("published {} {}\n", head.seq, head.digest());
        std::io::stderr().write_all(line.as_bytes()).unwrap();
    }
}

#[test]
fn committed_catalogs_survive_a_killed_process() {
    use std::{
        collections::BTreeMap,
        io::{BufRead, BufReader},
        process::Stdio,
    };

    let home = Home::new();
    drop(home.create());
    let mut acked: BTreeMap<u64, String> = BTreeMap::new();
    for round in 1..=6 {
        let mut child = Command::new(std::env::current_exe().unwrap())
            .args([
                "--exact",
                "--ignored",
                "--nocapture",
                "files::helper_process_publishes_in_a_loop",
            ])
            .env(CHILD_HOME_VAR, home.0.path())
            .stdout(Stdio::null())
            .stderr(Stdio::piped())
            .spawn()
            .unwrap();
        let lines = BufReader::new(child.stderr.take().unwrap()).lines();
        let mut received = 0;
        for line in lines.map_while(Result::ok) {
            let Some(line) = line.strip_prefix("published ") else {
                continue;
            };
            let (seq, digest) = line.split_once(' ').unwrap();
            let before = acked.insert(seq.parse().unwrap(), digest.to_owned());
            assert_eq!(before, None, "sequence number {seq} reused");
            received += 1;
            if received == 2 * round {
                // SIGKILL on Unix. Keep reading whatever is left in the pipe.
                child.kill().unwrap();
            }
        }
        child.wait().unwrap();
        assert!(
            received >= 2 * round,
            "child published only {received} heads"
        );
        assert!(matches!(
            StoreReader::open_read_only(&home.store()),
            Err(OpenError::NeedsRepair)
        ));
        let store = Store::open(&home.store()).unwrap();
        let last = assert_consistent(store.reader(), &uelzen().id());
        let newest = *acked.keys().next_back().unwrap();
        assert!(last >= newest, "acknowledged {newest}, but found {last}");
        let head = store.reader().head(&uelzen().id()).unwrap().unwrap();
        assert!(
            acked
                .get(&last)
                .is_none_or(|digest| *digest == head.digest().to_string())
        );
    }
    assert!(
        StoreReader::open_read_only(&home.store()).is_ok(),
        "repaired by the writer"
    );
}

#[test]
fn damaged_entry_does_not_keep_a_reader_from_the_others() {
    let home = Home::new();
    let mut store = home.create();
    let entries = vec![put("kuubu", "Zebrastreifen"), put("lotse", "1")];
    uelzen().publish(&mut store, entries).unwrap();
    drop(store);

    let mut bytes = std::fs::read(home.store()).unwrap();
    let place = bytes.windows(5).position(|part| part == b"Zebra").unwrap();
    bytes[place] ^= 1;
    std::fs::write(home.store(), bytes).unwrap();

    let reader = StoreReader::open_read_only(&home.store()).unwrap();
    assert_eq!(reader.leaves(&uelzen().id()).unwrap().len(), 2);
}
