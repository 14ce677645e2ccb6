//! The node's home folder: file layout, permissions, and helpers for safe reads and writes.
//!
//! The other services of the operating system are here too: clock, entropy, threads and the
//! protection of memory.

// Tests may read back the files they wrote.
#![cfg_attr(test, allow(clippy::disallowed_methods))]

mod atomic_file;
pub mod backup_files;
pub mod blocking;
pub mod charter_file;
pub mod clock;
pub mod config;
mod credential;
pub mod disk_space;
pub mod entropy;
pub mod failpoint;
mod file_system;
pub mod hardening;
pub mod identity_file;
mod instance;
mod key;
mod lock;
mod owner;
pub mod panics;
pub mod policy;
pub mod proposals;
mod read;
pub mod reader;
mod scratch;
mod signer;
pub mod site_records;
pub mod store;
pub mod threads;
pub mod timing;
pub mod unfinished;
mod write;

pub use atomic_file::{AtomicFile, replace};
pub use disk_space::{DiskSpace, SpaceLevel};
pub use instance::Instance;
pub use key::write_key;
pub use key::{peer_id, read_key};
pub use lock::{EmbeddedMark, HomeLock, LockFile};
pub use owner::SYSTEM_HOME;
pub use read::{is_absent, open_file, read_file, read_login, read_prefix, read_text};
pub use scratch::Scratch;
pub use store::{open_reader, own_identity};
pub use write::{DASH, create_folder, io_failure, require_absent, sync_parent, write_new};

use std::io::ErrorKind;
use std::path::{Path, PathBuf};

use kreisnetz_api::failure::{Failure, failure};

/// Mode of directories containing keys or data.
pub const FOLDER_MODE: u32 = 0o700;
/// Mode of files that others must not read.
pub const SECRET_MODE: u32 = 0o600;
/// Mode of files without secrets.
pub const PLAIN_MODE: u32 = 0o644;

/// Maximum length of a Unix socket path (`sun_path` in unix(7), excluding the trailing NUL).
pub const SOCKET_PATH_BYTES_MAX: usize = 107;

/// Name of the private record of the releases that this home has saved or uses.
pub const LOCAL_RELEASES_FILE: &str = "local-releases.cbor";
/// Name of the file [`Home::invitation_addresses`].
pub const INVITATION_ADDRESSES_FILE: &str = "invitation-addresses";

/// The directory containing all of a node's state.
#[derive(Clone, Debug, Eq, PartialEq)]
pub struct Home {
    root: PathBuf,
    /// Path of the signing key, if systemd provides it as a credential.
    credential: Option<PathBuf>,
}

impl Home {
    /// Creates a handle without accessing the file system.
    pub fn new(root: impl Into<PathBuf>) -> Self {
        Self {
            root: root.into(),
            credential: None,
        }
    }

    pub fn root(&self) -> &Path {
        &self.root
    }

    /// Resolves a configured path. Relative paths are relative to the home.
    pub fn resolve(&self, path: impl AsRef<Path>) -> PathBuf {
        self.root.join(path)
    }

    /// Formats a path for display, relative to the home if it is inside it.
    pub fn display_path(&self, path: &Path) -> String {
        path.strip_prefix(&self.root)
            .unwrap_or(path)
            .display()
            .to_string()
    }

    pub fn config(&self) -> PathBuf {
        self.root.join("config.toml")
    }

    /// Path of an optional county list that overrides the built-in one.
    pub fn counties(&self) -> PathBuf {
        self.root.join("counties.csv")
    }

    /// Path of [`LOCAL_RELEASES_FILE`].
    pub fn local_releases(&self) -> PathBuf {
        self.root.join(LOCAL_RELEASES_FILE)
    }

    /// Path of the folder with the manifest of each release that a recorded folder holds.
    pub fn folder_manifests(&self) -> PathBuf {
        self.root.join("folder-manifests")
    }

    /// Path to which a damaged record of the local releases is moved.
    pub fn damaged_local_releases(&self) -> PathBuf {
        self.root.join("local-releases.damaged")
    }

    /// Path of the mail state file, which holds the unsent emails and the events already reported.
    pub fn mail(&self) -> PathBuf {
        self.root.join("mail.json")
    }

    pub fn charter(&self) -> PathBuf {
        self.root.join(charter_file::FILE_NAME)
    }

    /// Directory containing the node's keys.
    pub fn keys(&self) -> PathBuf {
        self.root.join("keys")
    }

    /// Path of the key that signs the county's catalog.
    pub fn signing_key(&self) -> PathBuf {
        self.keys().join("signing.key")
    }

    /// Path of the certificate that authorises the signing key.
    pub fn delegation(&self) -> PathBuf {
        self.keys().join("delegation.cbor")
    }

    /// Path of the key that authenticates connections.
    pub fn transport_key(&self) -> PathBuf {
        self.keys().join("transport.key")
    }

    /// Directory for our own entries that were overwritten during a catalog merge.
    pub fn conflicts(&self) -> PathBuf {
        self.root.join("conflicts")
    }

    /// Path of the changes that revert the last publication.
    pub fn undo(&self) -> PathBuf {
        self.root.join("undo.json")
    }

    /// Path of the digests of the entries that were last published from files.
    pub fn file_bases(&self) -> PathBuf {
        self.root.join("file-bases.json")
    }

    pub fn store(&self) -> PathBuf {
        self.root.join("store.redb")
    }

    /// Path of the empty file whose name says that the home has this version's format.
    pub fn format_marker(&self) -> PathBuf {
        self.root
            .join(format!("format-{}", kreisnetz_store::FORMAT))
    }

    /// Path of the county's signed inception, which is public.
    pub fn identity(&self) -> PathBuf {
        self.root.join("identity.cbor")
    }

    /// Directory containing asset files.
    pub fn blobs(&self) -> PathBuf {
        self.root.join("blobs")
    }

    /// Directory of the search index.
    pub fn index(&self) -> PathBuf {
        self.root.join("index")
    }

    /// Returns the file with the rows of all catalogs. It is discarded along with the index.
    pub fn rows(&self) -> PathBuf {
        self.index().join("rows")
    }

    /// Path of the file that reserves disk space for emergencies.
    pub fn reserve(&self) -> PathBuf {
        self.root.join("reserve")
    }

    /// Directory for sockets and locks.
    pub fn run_dir(&self) -> PathBuf {
        self.root.join("run")
    }

    /// Returns the path of the full-access socket of the control API.
    pub fn control_socket(&self) -> PathBuf {
        self.run_dir().join("control.sock")
    }

    /// Returns the path of the read-only socket of the control API.
    pub fn read_socket(&self) -> PathBuf {
        self.run_dir().join("read.sock")
    }

    /// Path of the empty file that marks the home as read-only.
    ///
    /// Inferring this from a missing key would silently turn a county that has lost its key into a
    /// reader.
    pub fn reader_marker(&self) -> PathBuf {
        self.root.join("reader")
    }

    /// Path of the empty file that marks the home as used by a service.
    pub fn service_marker(&self) -> PathBuf {
        self.run_dir().join("service")
    }

    /// Whether this home's node normally runs as a service.
    pub fn expects_service(&self) -> bool {
        self.root == Path::new(owner::SYSTEM_HOME)
            || Instance::of_home(&self.root).is_some()
            || self.service_marker().exists()
    }

    /// Path of the file with the time of the last successful sync.
    pub fn sync_record(&self) -> PathBuf {
        self.root.join("synced")
    }

    /// Path of the file with the addresses from invitations, one on each line.
    pub fn invitation_addresses(&self) -> PathBuf {
        self.root.join(INVITATION_ADDRESSES_FILE)
    }

    /// Whether this home is read-only and cannot publish.
    pub fn is_reader(&self) -> bool {
        self.reader_marker().exists() && self.store().exists()
    }

    /// Checks that the home has an identity to publish with.
    ///
    /// # Errors
    ///
    /// Fails if the home is read-only. Otherwise the same as [`Self::require_initialised`].
    pub fn require_publisher(&self) -> Result<(), Failure> {
        if self.is_reader() {
            return Err(store::needs_identity());
        }
        self.require_initialised()
    }

    /// Whether the home has been set up. Its keys may still be missing.
    pub fn is_initialised(&self) -> bool {
        (self.signing_key().exists() || self.store().exists()) && !self.init_journal().exists()
    }

    /// Checks that the home has been set up, with or without a publisher identity.
    ///
    /// # Errors
    ///
    /// `not_initialised`, or an [`io_failure`] error if the home cannot be inspected.
    pub fn require_initialised(&self) -> Result<(), Failure> {
        match std::fs::metadata(self.signing_key()) {
            Err(error)
                if !matches!(error.kind(), ErrorKind::NotFound | ErrorKind::NotADirectory) =>
            {
                Err(io_failure(&self.root, &error))
            }
            _ if self.is_initialised() => Ok(()),
            _ => Err(failure!(
                "error-not_initialised-home",
                home = self.root.display()
            )),
        }
    }

    /// Path of the journal for rolling back an interrupted `init`.
    pub fn init_journal(&self) -> PathBuf {
        self.run_dir().join("init.unfinished")
    }

    /// Path of the file with the most recent log lines.
    pub fn recent_log(&self) -> PathBuf {
        self.run_dir().join("log")
    }

    pub(crate) fn lock_file(&self) -> PathBuf {
        self.run_dir().join("lock")
    }
}
