//! Failpoints: a test can kill the process in the middle of a write, to check that the next start
//! recovers.
//!
//! Only builds with debug assertions read `KREISNETZ_TEST_KILL`. It names a file; a write that
//! begins while the file names it (`publication 250`: 250 µs after the beginning) ends with
//! SIGKILL. With `publication wait` the write begins once the file says something else;
//! with `publication hang` its thread never runs again.

use std::path::PathBuf;
use std::sync::{Arc, LazyLock, Mutex, PoisonError};
use std::time::Duration;

use rustix::process::{Signal, getpid, kill_process};

use crate::home::read_text;

/// Bytes of the file at most.
const ORDER_BYTES_MAX: u64 = 128;
/// The variable that names the file.
const FILE_VARIABLE: &str = "KREISNETZ_TEST_KILL";

static FILE: LazyLock<Option<PathBuf>> = LazyLock::new(|| {
    let file = if cfg!(debug_assertions) {
        std::env::var_os(FILE_VARIABLE)
    } else {
        None
    };
    file.map(PathBuf::from)
});

/// A write during which a test can kill the process.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Failpoint {
    /// The transaction that signs and stores an own head.
    Publication,
    /// A transaction that stores catalogs and identities of others.
    Replication,
    /// A commit of the search index.
    IndexCommit,
    /// Copying and migrating the store, or putting the copy back.
    Migration,
}

impl Failpoint {
    /// Performs the write. The process is killed before the write has returned, or not at all.
    pub(crate) fn during<T>(self, write: impl FnOnce() -> T) -> T {
        while self.is_held() {
            std::thread::sleep(Duration::from_millis(10));
        }
        if self.order().is_some_and(|order| order == "hang") {
            std::thread::sleep(Duration::MAX);
        }
        let Some(delay) = self
            .order()
            .and_then(|micros| micros.parse().ok())
            .map(Duration::from_micros)
        else {
            return write();
        };
        let is_writing = Arc::new(Mutex::new(true));
        let seen = Arc::clone(&is_writing);
        std::thread::spawn(move || {
            std::thread::sleep(delay);
            // Whoever ends the write waits for this lock, so that a kill is never counted as one in
            // a write that had ended.
            let is_writing = seen.lock().unwrap_or_else(PoisonError::into_inner);
            if *is_writing && kill_process(getpid(), Signal::KILL).is_ok() {
                std::thread::sleep(Duration::MAX);
            }
        });
        let written = write();
        *is_writing.lock().unwrap_or_else(PoisonError::into_inner) = false;
        written
    }

    /// Says whether this write is to wait.
    pub(crate) fn is_held(self) -> bool {
        self.order().is_some_and(|order| order == "wait")
    }

    /// Returns what the file says of this write.
    fn order(self) -> Option<String> {
        let text = read_text(FILE.as_ref()?, ORDER_BYTES_MAX).ok()?;
        let (name, order) = text.trim_end().split_once(' ')?;
        (name == self.name()).then(|| order.to_owned())
    }

    const fn name(self) -> &'static str {
        match self {
            Self::Publication => "publication",
            Self::Replication => "replication",
            Self::IndexCommit => "index-commit",
            Self::Migration => "migration",
        }
    }
}
