//! Manifests and requests that misstate a file's SHA-256 or size.

use std::fs::{self, File};
use std::io::Read;
use std::os::unix::fs::FileExt;
use std::time::SystemTime;

use kreisnetz_blobs::{Blob, FileSet, ReadError, read_complete};
use kreisnetz_entries::manifest::ManifestFile;
use kreisnetz_identity::PublisherId;

use crate::support::{TestStore, blob, content, manifest, manifest_file};

fn forged(path: &str, bytes: &[u8]) -> ManifestFile {
    let blob = blob(bytes);
    ManifestFile::new(path.parse().unwrap(), blob.size(), [7; 32], *blob.root())
}

#[test]
fn rejects_wrong_sha256() {
    for size in [0, 100, 2_000_000] {
        let bytes = content(1, size);
        let fixture = TestStore::with_files(&[&bytes]);
        let mut read = Vec::new();
        let mut file = fixture.store.read(&manifest_file("a", &bytes)).unwrap();
        file.read_to_end(&mut read).unwrap();
        assert_eq!(read, bytes);
        let forged = forged("a", &bytes);
        assert!(matches!(
            fixture.store.read(&forged),
            Err(ReadError::ChecksumMismatch)
        ));
        assert_eq!(read_complete(fixture.folder.path(), &forged).unwrap(), None);
    }
}

#[test]
fn refuses_file_that_is_damaged_on_disk() {
    let bytes = content(1, 2_000_000);
    let fixture = TestStore::with_files(&[&bytes]);
    fixture.store.read(&manifest_file("a", &bytes)).unwrap();
    let mut paths = fs::read_dir(fixture.folder.path().join("files"))
        .unwrap()
        .map(|entry| entry.unwrap().path());
    let path = paths.find(|path| path.extension().is_none()).unwrap();
    let file = File::options().write(true).open(path).unwrap();
    file.write_all_at(b"damage", 500).unwrap();
    file.set_modified(SystemTime::UNIX_EPOCH).unwrap();
    assert!(matches!(
        fixture.store.read(&manifest_file("a", &bytes)),
        Err(ReadError::Incomplete)
    ));
    assert!(!fixture.store.is_complete(&blob(&bytes)));
}

#[test]
fn forged_blob_size_cannot_corrupt_stored_file() {
    let bytes = content(1, 100_000);
    let real = blob(&bytes);
    let forged = Blob::new(*real.root(), 20_000);

    let complete = TestStore::with_files(&[&bytes]);
    complete.store.partial(&forged).unwrap();
    let slice = complete.store.slice(&real, &real.groups()).unwrap();

    let fetching = TestStore::empty();
    let partial = fetching.store.partial(&real).unwrap();
    partial.receive(&real.groups(), &slice).unwrap();
    assert!(fetching.store.slice(&forged, &(0..1)).is_err());
    fetching.store.finish(&[real]).unwrap();
    fetching.store.read(&manifest_file("a", &bytes)).unwrap();
}

#[test]
fn checksum_is_known_only_if_the_whole_file_has_arrived_in_order() {
    let bytes = content(1, 100_000);
    let file = blob(&bytes);
    let source = TestStore::with_files(&[&bytes]);
    let receive = |target: &TestStore, groups| {
        let slice = source.store.slice(&file, &groups).unwrap();
        let partial = target.store.partial(&file).unwrap();
        partial.receive(&groups, &slice).unwrap();
    };

    for (first, second, restarts, is_known) in [
        (0..3, 3..7, false, true),
        (0..3, 0..7, false, true),
        (3..7, 0..3, false, false),
        (0..3, 3..7, true, false),
    ] {
        let mut target = TestStore::empty();
        receive(&target, first);
        if restarts {
            target = target.reopened();
        }
        receive(&target, second);
        let checksums = target.store.finish(&[file]).unwrap();
        assert_eq!(checksums.confirms(&manifest_file("a", &bytes)), is_known);
        assert!(!checksums.confirms(&forged("a", &bytes)));
    }
}

#[test]
fn only_a_verified_version_confirms_a_checksum() {
    let fixture = TestStore::with_files(&[b"old"]);
    let store = &fixture.store;
    let earlier = manifest(&[("a", b"old")]);
    let set = FileSet {
        publisher: PublisherId::from_bytes([1; 32]),
        slug: "app".parse().unwrap(),
        manifest: earlier.digest(),
    };
    store.request(&set, &earlier).unwrap();
    store.hold(&set.id(), &[blob(b"old")]).unwrap();

    let files = [
        manifest_file("moved", b"old"),
        manifest_file("b", b"new"),
        forged("a", b"old"),
    ];
    let unconfirmed = || store.unconfirmed(&set, files.iter().collect());
    assert_eq!(unconfirmed().len(), 3);
    store.set_valid(&set.id(), true).unwrap();
    assert_eq!(unconfirmed(), [&files[1], &files[2]]);
}
