//! Failpoints that let crash-recovery tests kill the process during a write.
//!
//! `KREISNETZ_TEST_KILL` is the path of a control file, which contains a failpoint name and an
//! action. Only builds with debug assertions read this variable. `publication 250` sends SIGKILL
//! 250 µs into the write, `publication wait` delays the write until the file changes, and
//! `publication hang` blocks the thread forever.

use std::path::PathBuf;
use std::sync::{Arc, LazyLock, Mutex, PoisonError};
use std::time::Duration;

use rustix::process::{Signal, getpid, kill_process};

use crate::read_text;

const CONTROL_FILE_BYTES_MAX: u64 = 128;
/// Environment variable with the path of the control file.
const FILE_VARIABLE: &str = "KREISNETZ_TEST_KILL";

static FILE: LazyLock<Option<PathBuf>> = LazyLock::new(|| {
    let file = if cfg!(debug_assertions) {
        std::env::var_os(FILE_VARIABLE)
    } else {
        None
    };
    file.map(PathBuf::from)
});

/// A write operation that tests can interrupt by killing the process.
#[derive(Clone, Copy, Debug)]
pub enum Failpoint {
    /// The transaction that signs and stores a new version of our own catalog.
    Publication,
    /// A transaction that stores other publishers' catalogs and identities.
    Replication,
    IndexCommit,
}

impl Failpoint {
    /// Runs `write`. A test can delay the write or kill the process during it.
    pub fn during<T>(self, write: impl FnOnce() -> T) -> T {
        while self.is_paused() {
            std::thread::sleep(Duration::from_millis(10));
        }
        if self.action().is_some_and(|action| action == "hang") {
            std::thread::sleep(Duration::MAX);
        }

        match self.action().and_then(|action| action.parse().ok()) {
            Some(micros) => kill_during(write, Duration::from_micros(micros)),
            None => write(),
        }
    }

    /// Whether a test has asked writes to wait at this failpoint.
    pub fn is_paused(self) -> bool {
        self.action().is_some_and(|action| action == "wait")
    }

    /// Reads the action for this failpoint from the control file.
    fn action(self) -> Option<String> {
        let text = read_text(FILE.as_ref()?, CONTROL_FILE_BYTES_MAX).ok()?;
        let (name, action) = text.trim_end().split_once(' ')?;
        (name == self.name()).then(|| action.to_owned())
    }

    const fn name(self) -> &'static str {
        match self {
            Self::Publication => "publication",
            Self::Replication => "replication",
            Self::IndexCommit => "index-commit",
        }
    }
}

/// Runs `write`, and kills the process if it is still running after `delay`.
fn kill_during<T>(write: impl FnOnce() -> T, delay: Duration) -> T {
    let is_writing = Arc::new(Mutex::new(true));
    let seen = Arc::clone(&is_writing);
    std::thread::spawn(move || {
        std::thread::sleep(delay);
        // The writer takes this lock when it is done, so the kill cannot happen after the write
        // returns.
        let is_writing = seen.lock().unwrap_or_else(PoisonError::into_inner);
        if *is_writing && kill_process(getpid(), Signal::KILL).is_ok() {
            std::thread::sleep(Duration::MAX);
        }
    });

    let written = write();
    *is_writing.lock().unwrap_or_else(PoisonError::into_inner) = false;
    written
}
