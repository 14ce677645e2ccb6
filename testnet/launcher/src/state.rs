//! The testnet directory and its `state.json`, which records nodes, ports and processes.
//!
//! The file also marks the directory as ours. Nothing is deleted from a directory that lacks this
//! file.

use std::fs::{self, DirBuilder, OpenOptions};
use std::io::{self, Write};
use std::os::unix::fs::{DirBuilderExt, MetadataExt, OpenOptionsExt};
use std::path::{Path, PathBuf};

use kreisnetz_home::SOCKET_PATH_BYTES_MAX;
use serde::{Deserialize, Serialize};

use crate::binary::{self, BuildError};
use crate::counties;
use crate::process::ProcessId;

/// Environment variable that overrides the testnet directory, for tests or concurrent networks.
pub(crate) const FOLDER_VARIABLE: &str = "KREISNETZ_TESTNET_DIR";
const FOLDER: &str = "kreisnetz-testnet";
const FILE: &str = "state.json";
const SCHEMA: &str = "kreisnetz-testnet.state/1";
/// Path of the control socket, relative to a home directory. It is the longest socket path that a
/// node uses.
pub(crate) const SOCKET: &str = "run/control.sock";

/// Persistent state of a local network.
#[derive(Clone, Debug, Deserialize, Eq, PartialEq, Serialize)]
pub struct Testnet {
    schema: String,
    pub(crate) seed: u64,
    /// The kreisnetz binary that the nodes run.
    pub(crate) binary: PathBuf,
    /// Whether the user has named `binary`. The launcher then never replaces it with its own build.
    #[serde(default)]
    is_binary_given: bool,
    pub nodes: Vec<Member>,
    /// Time taken to start all nodes.
    #[serde(default)]
    pub(crate) up_ms: Option<u64>,
    /// Time from the first publication until every node had all entries.
    #[serde(default)]
    pub(crate) converged_ms: Option<u64>,
    /// Days by which all clocks are ahead.
    #[serde(default)]
    pub(crate) days_ahead: u32,
}

/// One node of the network.
#[derive(Clone, Debug, Default, Deserialize, Eq, PartialEq, Serialize)]
pub struct Member {
    pub slug: String,
    pub(crate) ags: String,
    pub(crate) name: String,
    pub home: PathBuf,
    pub port: u16,
    /// Port of the node's web interface, if it is enabled.
    #[serde(default)]
    pub(crate) page_port: Option<u16>,
    /// Whether a partition has cut this node off from the rest of the network.
    #[serde(default)]
    pub(crate) cut_off: bool,
    /// The log level that the user last chose for this node. Later starts keep it.
    #[serde(default)]
    pub(crate) log_level: Option<String>,
    /// The county's publisher id. Empty until the county has created its keys.
    pub publisher: String,
    pub peer_id: String,
    /// The most recently started process, which may have exited.
    pub(crate) process: Option<ProcessId>,
    /// Whether `kill` has signalled that process, so that its end is no surprise.
    #[serde(default)]
    pub(crate) is_killed: bool,
}

#[derive(Clone, Debug)]
pub struct Folder(PathBuf);

/// Error accessing the testnet directory or its state.
#[derive(Debug, thiserror::Error)]
pub enum StateError {
    #[error("a testnet already exists in {}", .0.display())]
    AlreadyUp(PathBuf),
    #[error("no testnet is up")]
    NotUp,
    #[error("{} is not empty and does not contain a testnet", .0.display())]
    NotOurs(PathBuf),
    #[error("{} belongs to another user", .0.display())]
    WrongOwner(PathBuf),
    #[error("{} is too long: socket paths would be {bytes} bytes, the limit is {SOCKET_PATH_BYTES_MAX}", .folder.display())]
    PathTooLong { folder: PathBuf, bytes: usize },
    #[error("{}: {source}", .path.display())]
    Io { path: PathBuf, source: io::Error },
    #[error("{} is corrupt: {reason}", .path.display())]
    Corrupt { path: PathBuf, reason: String },
}

impl Testnet {
    /// Creates the state of a network with no nodes.
    pub fn new(seed: u64, binary: PathBuf) -> Self {
        Self {
            schema: SCHEMA.to_owned(),
            seed,
            binary,
            is_binary_given: binary::is_given(),
            nodes: Vec::new(),
            up_ms: None,
            converged_ms: None,
            days_ahead: 0,
        }
    }

    /// Builds the binary from the current sources, unless the user names one or has done so.
    pub(crate) fn renew_binary(&mut self) -> Result<(), BuildError> {
        if binary::is_given() || !self.is_binary_given {
            self.binary = binary::find_or_build()?;
            self.is_binary_given = binary::is_given();
        }
        Ok(())
    }

    /// Finds a node by slug, AGS or name.
    pub(crate) fn find(&self, name: &str) -> Option<usize> {
        let slug = counties::slugify(name);
        self.nodes
            .iter()
            .position(|node| node.ags == name || node.slug == slug || node.name == name)
    }

    pub(crate) fn is_partitioned(&self) -> bool {
        self.nodes.iter().any(|node| node.cut_off)
    }

    /// Returns the running node processes.
    pub fn running(&self) -> Vec<ProcessId> {
        self.nodes.iter().filter_map(Member::running).collect()
    }
}

impl Member {
    /// Returns the node's process if it is running.
    pub fn running(&self) -> Option<ProcessId> {
        self.process.filter(|process| process.is_running())
    }

    /// Returns the URL of the node's web interface, if it is enabled.
    pub(crate) fn page(&self) -> Option<String> {
        self.page_port
            .map(|port| format!("http://127.0.0.1:{port}/"))
    }

    /// Returns the path of the node's log file.
    pub fn log(&self) -> PathBuf {
        self.home.join("node.log")
    }
}

impl Folder {
    /// Determines the directory from `KREISNETZ_TESTNET_DIR`, or else uses the temporary directory.
    /// `XDG_RUNTIME_DIR` would vanish at a logout, while the nodes keep running.
    pub(crate) fn locate() -> Self {
        if let Some(folder) = std::env::var_os(FOLDER_VARIABLE) {
            return Self(folder.into());
        }
        let user = rustix::process::getuid().as_raw();
        Self(std::env::temp_dir().join(format!("{FOLDER}-{user}")))
    }

    /// Uses `path` instead of the default location.
    pub fn at(path: &Path) -> Self {
        Self(path.to_owned())
    }

    pub(crate) fn path(&self) -> &Path {
        &self.0
    }

    /// Returns the home of a county's node.
    pub(crate) fn home(&self, slug: &str) -> PathBuf {
        self.0.join(slug)
    }

    /// Returns the path of a county's recovery sheet (the backup of its root keys).
    pub(crate) fn sheet(&self, slug: &str) -> PathBuf {
        self.0.join(format!("{slug}.sheet.txt"))
    }

    /// Returns the path of the temporary placeholder charter.
    pub(crate) fn charter(&self) -> PathBuf {
        self.0.join("charter.cbor")
    }

    /// Creates the directory and state file for a new network of the counties in `slugs`.
    ///
    /// # Errors
    ///
    /// Fails if the directory is not empty or belongs to another user, or a socket path would be
    /// too long.
    pub fn create<'a>(
        &self,
        testnet: &Testnet,
        slugs: impl Iterator<Item = &'a str>,
    ) -> Result<(), StateError> {
        for slug in slugs {
            self.check_length(slug)?;
        }

        let created = DirBuilder::new()
            .recursive(true)
            .mode(0o700)
            .create(&self.0);
        created.map_err(|source| self.io_error(source))?;
        self.check_owner()?;

        if self.file().exists() {
            return Err(StateError::AlreadyUp(self.0.clone()));
        }
        let mut entries = fs::read_dir(&self.0).map_err(|source| self.io_error(source))?;
        if entries.next().is_some() {
            return Err(StateError::NotOurs(self.0.clone()));
        }
        self.save(testnet)
    }

    /// Reads the state.
    ///
    /// # Errors
    ///
    /// Fails if there is no testnet, it belongs to another user, or its state is unreadable.
    pub(crate) fn load(&self) -> Result<Testnet, StateError> {
        let path = self.file();
        let text = match fs::read(&path) {
            Ok(text) => text,
            Err(error) if error.kind() == io::ErrorKind::NotFound => return Err(StateError::NotUp),
            Err(source) => return Err(StateError::Io { path, source }),
        };
        self.check_owner()?;

        let corrupt = |reason| StateError::Corrupt {
            path: self.file(),
            reason,
        };
        let testnet: Testnet =
            serde_json::from_slice(&text).map_err(|error| corrupt(error.to_string()))?;
        if testnet.schema == SCHEMA {
            Ok(testnet)
        } else {
            Err(corrupt(format!("unknown schema {}", testnet.schema)))
        }
    }

    /// Atomically replaces the state file.
    pub(crate) fn save(&self, testnet: &Testnet) -> Result<(), StateError> {
        let new = self.0.join("state.json.new");
        let io_error = |source| StateError::Io {
            path: new.clone(),
            source,
        };
        let text = serde_json::to_vec_pretty(testnet).map_err(|error| io_error(error.into()))?;
        let mut file = OpenOptions::new()
            .create(true)
            .write(true)
            .truncate(true)
            .mode(0o600)
            .open(&new)
            .map_err(io_error)?;
        file.write_all(&text).map_err(io_error)?;
        fs::rename(&new, self.file()).map_err(io_error)
    }

    /// Removes the homes, recovery sheets and state file, then the directory if it is empty.
    pub(crate) fn remove(&self, testnet: &Testnet) -> Result<(), StateError> {
        for node in &testnet.nodes {
            self.remove_home(&node.slug)?;
        }
        for file in [self.charter(), self.file()] {
            ignore_not_found(fs::remove_file(file)).map_err(|source| self.io_error(source))?;
        }
        match fs::remove_dir(&self.0) {
            Err(error) if error.kind() == io::ErrorKind::DirectoryNotEmpty => Ok(()),
            other => ignore_not_found(other).map_err(|source| self.io_error(source)),
        }
    }

    /// Removes a county's home and recovery sheet.
    pub(crate) fn remove_home(&self, slug: &str) -> Result<(), StateError> {
        // Ignore the recorded home path, which could point outside our directory.
        ignore_not_found(fs::remove_dir_all(self.home(slug)))
            .and_then(|()| ignore_not_found(fs::remove_file(self.sheet(slug))))
            .map_err(|source| self.io_error(source))
    }

    /// Fails if the socket paths in a county's home would be too long.
    pub(crate) fn check_length(&self, slug: &str) -> Result<(), StateError> {
        let bytes = self.home(slug).join(SOCKET).as_os_str().len();
        if bytes <= SOCKET_PATH_BYTES_MAX {
            return Ok(());
        }
        Err(StateError::PathTooLong {
            folder: self.0.clone(),
            bytes,
        })
    }

    fn check_owner(&self) -> Result<(), StateError> {
        let folder = fs::symlink_metadata(&self.0).map_err(|source| self.io_error(source))?;
        let ours = folder.is_dir() && folder.uid() == rustix::process::getuid().as_raw();
        if ours {
            Ok(())
        } else {
            Err(StateError::WrongOwner(self.0.clone()))
        }
    }

    fn file(&self) -> PathBuf {
        self.0.join(FILE)
    }

    fn io_error(&self, source: io::Error) -> StateError {
        StateError::Io {
            path: self.0.clone(),
            source,
        }
    }
}

fn ignore_not_found(result: io::Result<()>) -> io::Result<()> {
    match result {
        Err(error) if error.kind() == io::ErrorKind::NotFound => Ok(()),
        other => other,
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;

    fn uelzen(folder: &Folder) -> Member {
        Member {
            slug: "uelzen".into(),
            ags: "03360".into(),
            name: "Uelzen".into(),
            home: folder.home("uelzen"),
            port: 48001,
            publisher: "ab".repeat(32),
            peer_id: "12D3KooWX".into(),
            ..Member::default()
        }
    }

    fn network(folder: &Folder) -> Testnet {
        let mut testnet = Testnet::new(42, "kreisnetz".into());
        testnet.nodes.push(uelzen(folder));
        testnet
    }

    #[test]
    fn saved_state_can_be_loaded_again() {
        let dir = tempfile::tempdir().unwrap();
        let folder = Folder(dir.path().join("net"));
        let testnet = network(&folder);
        folder.create(&testnet, ["uelzen"].into_iter()).unwrap();
        assert_eq!(folder.load().unwrap(), testnet);
        assert_eq!(fs::metadata(folder.path()).unwrap().mode() & 0o777, 0o700);
    }

    #[test]
    fn creating_a_second_network_in_one_folder_fails() {
        let dir = tempfile::tempdir().unwrap();
        let folder = Folder(dir.path().to_owned());
        let testnet = network(&folder);
        folder.create(&testnet, std::iter::empty()).unwrap();
        assert!(matches!(
            folder.create(&testnet, std::iter::empty()),
            Err(StateError::AlreadyUp(_))
        ));
    }

    #[test]
    fn unrelated_directory_is_not_used_or_deleted() {
        let dir = tempfile::tempdir().unwrap();
        let folder = Folder(dir.path().to_owned());
        fs::write(dir.path().join("letter.txt"), "mine").unwrap();
        let testnet = network(&folder);
        assert!(matches!(
            folder.create(&testnet, std::iter::empty()),
            Err(StateError::NotOurs(_))
        ));
        folder.remove(&testnet).unwrap();
        assert!(dir.path().join("letter.txt").exists());
    }

    #[test]
    fn removing_a_testnet_deletes_its_folder() {
        let dir = tempfile::tempdir().unwrap();
        let folder = Folder(dir.path().join("net"));
        let testnet = network(&folder);
        folder.create(&testnet, std::iter::empty()).unwrap();
        fs::create_dir_all(folder.home("uelzen").join("keys")).unwrap();
        fs::write(folder.sheet("uelzen"), "").unwrap();
        folder.remove(&testnet).unwrap();
        assert!(!folder.path().exists());
        assert!(matches!(folder.load(), Err(StateError::NotUp)));
    }

    #[test]
    fn rejects_overlong_socket_path() {
        let dir = tempfile::tempdir().unwrap();
        let folder = Folder(dir.path().join("x".repeat(100)));
        let error = folder
            .create(&network(&folder), ["uelzen"].into_iter())
            .unwrap_err();
        assert!(matches!(error, StateError::PathTooLong { .. }), "{error}");
        assert!(!folder.path().exists());
    }

    #[test]
    fn reports_corrupt_state() {
        let dir = tempfile::tempdir().unwrap();
        let folder = Folder(dir.path().to_owned());
        fs::write(folder.file(), "{").unwrap();
        assert!(matches!(folder.load(), Err(StateError::Corrupt { .. })));
    }

    #[test]
    fn finds_node_by_any_identifier() {
        let folder = Folder(PathBuf::from("/net"));
        let mut testnet = network(&folder);
        testnet.nodes.push(Member {
            slug: "luechow-dannenberg".into(),
            ags: "03354".into(),
            name: "Lüchow-Dannenberg".into(),
            ..uelzen(&folder)
        });
        for name in [
            "luechow-dannenberg",
            "03354",
            "Lüchow-Dannenberg",
            "lüchow-dannenberg",
        ] {
            assert_eq!(testnet.find(name), Some(1), "{name}");
        }
        assert_eq!(testnet.find("coesfeld"), None);
    }
}
