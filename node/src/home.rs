//! The home folder of a node: the path of every file in it, their permissions, and safe ways to
//! read and write them.
//!
//! This module does not interpret the store or drafts; their own modules do.

mod atomic_file;
pub mod charter_file;
mod credential;
pub(crate) mod disk_space;
pub(crate) mod failpoint;
pub mod identity_file;
mod key;
mod lock;
mod owner;
pub(crate) mod proposals;
mod read;
mod scratch;
mod signer;
pub(crate) mod store;
pub(crate) mod store_copy;
mod text;
mod write;

pub use atomic_file::AtomicFile;
pub use disk_space::{Room, Space};
pub(crate) use key::write_key;
pub use key::{peer_id, read_key};
pub use lock::HomeLock;
pub(crate) use owner::MACHINE_HOME;
pub use read::{is_absent, open_file, read_beginning, read_file, read_text};
pub use scratch::Scratch;
pub use store::{open_reader, own_identity};
pub use text::{NotText, decode};
pub use write::{
    DASH, create_folder, io_failure, replace, require_absent, sync_folder_of, write_new,
};

use std::io::ErrorKind;
use std::path::{Path, PathBuf};

use kreisnetz_api::failure::{ErrorCode, Failure};

/// Mode of folders that hold keys or data.
pub const FOLDER_MODE: u32 = 0o700;
/// Mode of files that others must not read.
pub const SECRET_MODE: u32 = 0o600;
/// Mode of files that say nothing secret.
pub const PLAIN_MODE: u32 = 0o644;

/// Name of the folder, among drafts and conflicts, for those of erased entries.
pub(crate) const WITHDRAWN_FOLDER: &str = ".withdrawn";

/// The folder in which a node keeps everything.
#[derive(Clone, Debug, Eq, PartialEq)]
pub struct Home {
    root: PathBuf,
    /// The signing key, where systemd provides it.
    credential: Option<PathBuf>,
}

impl Home {
    /// Names a home; nothing is made or looked at.
    #[must_use]
    pub fn new(root: impl Into<PathBuf>) -> Self {
        Self {
            root: root.into(),
            credential: None,
        }
    }

    /// Returns the folder itself.
    #[must_use]
    pub fn root(&self) -> &Path {
        &self.root
    }

    /// Returns a path of the settings: a relative one lies in the home.
    #[must_use]
    pub fn resolve(&self, path: impl AsRef<Path>) -> PathBuf {
        self.root.join(path)
    }

    /// Returns a path as people know it: relative where it lies in the home.
    #[must_use]
    pub fn display_path(&self, path: &Path) -> String {
        path.strip_prefix(&self.root)
            .unwrap_or(path)
            .display()
            .to_string()
    }

    /// Returns the settings' file.
    #[must_use]
    pub fn config(&self) -> PathBuf {
        self.root.join("config.toml")
    }

    /// Returns the list of counties that takes the place of the program's own; mostly there is
    /// none.
    #[must_use]
    pub fn counties(&self) -> PathBuf {
        self.root.join("counties.csv")
    }

    /// Returns the file of the charter in force.
    #[must_use]
    pub fn charter(&self) -> PathBuf {
        self.root.join(charter_file::NAME)
    }

    /// Returns the folder of the node's own keys.
    #[must_use]
    pub fn keys(&self) -> PathBuf {
        self.root.join("keys")
    }

    /// Returns the file of the key that signs heads.
    #[must_use]
    pub fn signing_key(&self) -> PathBuf {
        self.keys().join("signing.key")
    }

    /// Returns the file of the signed delegation to the signing key.
    #[must_use]
    pub fn delegation(&self) -> PathBuf {
        self.keys().join("delegation.cbor")
    }

    /// Returns the file of the key that authenticates connections.
    #[must_use]
    pub fn transport_key(&self) -> PathBuf {
        self.keys().join("transport.key")
    }

    /// Returns the folder of drafts, unless a setting names another.
    #[must_use]
    pub fn drafts(&self) -> PathBuf {
        self.root.join("drafts")
    }

    /// Returns the folder of entries that lost a merge.
    pub(crate) fn conflicts(&self) -> PathBuf {
        self.root.join("conflicts")
    }

    /// Returns the store's file.
    #[must_use]
    pub fn store(&self) -> PathBuf {
        self.root.join("store.redb")
    }

    /// Returns the file of the signed inception, which is public.
    #[must_use]
    pub fn identity(&self) -> PathBuf {
        self.root.join("identity.cbor")
    }

    /// Returns the folder of assets' files.
    #[must_use]
    pub fn blobs(&self) -> PathBuf {
        self.root.join("blobs")
    }

    /// Returns the folder of the search index.
    #[must_use]
    pub fn index(&self) -> PathBuf {
        self.root.join("index")
    }

    /// Returns the file that takes room on the disk, to be given up when it is needed.
    #[must_use]
    pub fn reserve(&self) -> PathBuf {
        self.root.join("reserve")
    }

    /// Returns the folder of sockets and locks.
    #[must_use]
    pub fn run(&self) -> PathBuf {
        self.root.join("run")
    }

    /// Whether the home has an identity. After `backup restore` it has no keys yet.
    #[must_use]
    pub fn is_initialised(&self) -> bool {
        (self.signing_key().exists() || self.store().exists()) && !self.unfinished().exists()
    }

    /// Fails unless the home holds an identity.
    ///
    /// # Errors
    ///
    /// `not_initialised`; as [`io_failure`] if the home cannot be inspected.
    pub fn require_initialised(&self) -> Result<(), Failure> {
        match std::fs::metadata(self.signing_key()) {
            Err(error)
                if !matches!(error.kind(), ErrorKind::NotFound | ErrorKind::NotADirectory) =>
            {
                Err(io_failure(&self.root, &error))
            }
            _ if self.is_initialised() => Ok(()),
            _ => Err(Failure::new(ErrorCode::NotInitialised).with("home", self.root.display())),
        }
    }

    /// Returns the list of files of an `init` that has not come to its end.
    pub(crate) fn unfinished(&self) -> PathBuf {
        self.run().join("init.unfinished")
    }

    /// Returns the file with the last lines of the log.
    pub(crate) fn recent_log(&self) -> PathBuf {
        self.run().join("log")
    }

    pub(crate) fn lock_file(&self) -> PathBuf {
        self.run().join("lock")
    }
}
