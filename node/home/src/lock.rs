//! File lock that allows only one process at a time to write to a home.
//!
//! The OS releases the lock when the process exits. Readers take a shared lock, and a writer waits
//! for them.

use std::fs::{File, OpenOptions, TryLockError};
use std::io::{Read, Seek, SeekFrom, Write};
use std::os::unix::fs::OpenOptionsExt;
use std::path::{Path, PathBuf};
use std::time::Duration;

use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::i18n::msg;

use super::{FOLDER_MODE, Home, SECRET_MODE, create_folder, io_failure, open_file};

/// Maximum number of digits in a process id.
const PID_DIGITS_MAX: u64 = 20;
/// Retry interval while readers hold the lock.
const RETRY_INTERVAL: Duration = Duration::from_millis(20);

/// A file that is unlocked when it is dropped.
///
/// Closing the file is not enough. A child process shares the lock from `fork` until `exec`, so the
/// lock would outlive its guard whenever another thread starts a program (see flock(2)).
#[derive(Debug)]
pub struct LockFile(pub File);

impl Drop for LockFile {
    fn drop(&mut self) {
        if let Err(error) = self.0.unlock() {
            tracing::debug!(%error, "failed to unlock a file");
        }
    }
}

/// Guard that keeps other writers out of a home until dropped.
#[derive(Debug)]
pub struct HomeLock {
    _file: LockFile,
}

impl HomeLock {
    /// Takes the exclusive lock, waiting for any readers. Creates the lock's directory if needed.
    ///
    /// # Errors
    ///
    /// `home_in_use`, with the holder's pid, if another writer has the lock; `permission_denied` if
    /// the lock file cannot be opened.
    pub fn acquire(home: &Home) -> Result<Self, Failure> {
        let mut file = open(home)?;
        while !is_acquired(home, file.try_lock())? {
            drop(Self::acquire_shared(home)?);
            std::thread::sleep(RETRY_INTERVAL);
        }
        // The pid is informational. Ignore write errors so that locking also works on a full disk.
        let written = file
            .set_len(0)
            .and_then(|()| file.seek(SeekFrom::Start(0)))
            .and_then(|_| write!(file, "{}", std::process::id()));
        if let Err(error) = written {
            tracing::debug!(%error, "failed to write the pid to the lock file");
        }
        Ok(Self {
            _file: LockFile(file),
        })
    }

    /// Takes the lock for starting a temporary node. Returns `None` if another command holds it.
    pub fn try_acquire_for_command(home: &Home) -> Result<Option<Self>, Failure> {
        let file = open_or_create(home, &home.run_dir().join("command.lock"))?;
        Ok(is_acquired(home, file.try_lock())?.then_some(Self {
            _file: LockFile(file),
        }))
    }

    /// Takes the lock in shared mode. Fails like [`Self::acquire`].
    pub(crate) fn acquire_shared(home: &Home) -> Result<Self, Failure> {
        Self::try_lock_shared(home, open(home)?)
    }

    /// Fails with `home_in_use` if a process holds the lock for writing.
    pub fn require_no_writer(home: &Home) -> Result<(), Failure> {
        open_file(&home.lock_file())
            .map_or(Ok(()), |file| Self::try_lock_shared(home, file).map(drop))
    }

    fn try_lock_shared(home: &Home, mut file: File) -> Result<Self, Failure> {
        if is_acquired(home, file.try_lock_shared())? {
            Ok(Self {
                _file: LockFile(file),
            })
        } else {
            Err(in_use(home, &mut file))
        }
    }
}

/// Signals that a short-lived command holds the [`HomeLock`], so that a starting service waits for
/// the lock instead of failing.
#[derive(Debug)]
pub struct EmbeddedMark {
    _file: LockFile,
}

impl EmbeddedMark {
    /// Marks the home lock as held by a short-lived command, until the returned guard is dropped.
    pub fn set(home: &Home) -> Result<Self, Failure> {
        let path = Self::path(home);
        let file = open_or_create(home, &path)?;
        file.lock_shared()
            .map_err(|error| io_failure(&path, &error))?;
        Ok(Self {
            _file: LockFile(file),
        })
    }

    pub fn is_set(home: &Home) -> bool {
        open_file(&Self::path(home))
            .map(LockFile)
            .is_ok_and(|file| matches!(file.0.try_lock(), Err(TryLockError::WouldBlock)))
    }

    fn path(home: &Home) -> PathBuf {
        home.run_dir().join("embedded.lock")
    }
}

fn open(home: &Home) -> Result<File, Failure> {
    open_or_create(home, &home.lock_file())
}

fn open_or_create(home: &Home, path: &Path) -> Result<File, Failure> {
    create_folder(&home.run_dir(), FOLDER_MODE)?;
    OpenOptions::new()
        .create(true)
        .truncate(false)
        .read(true)
        .write(true)
        .mode(SECRET_MODE)
        .open(path)
        .map_err(|error| io_failure(path, &error))
}

fn is_acquired(home: &Home, attempt: Result<(), TryLockError>) -> Result<bool, Failure> {
    match attempt {
        Ok(()) => Ok(true),
        Err(TryLockError::WouldBlock) => Ok(false),
        Err(TryLockError::Error(error)) => Err(io_failure(&home.lock_file(), &error)),
    }
}

fn in_use(home: &Home, file: &mut File) -> Failure {
    let mut owner = String::new();
    let read = file.take(PID_DIGITS_MAX).read_to_string(&mut owner);
    let message = match owner.trim().parse::<u32>() {
        Ok(pid) if read.is_ok() => msg!("error-home_in_use-pid", home = home.root(), %pid),
        _ => msg!("error-home_in_use-home", home = home.root()),
    };
    Failure::new(ErrorCode::HomeInUse, message)
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;

    #[test]
    fn writer_waits_for_reader() {
        let folder = tempfile::tempdir().unwrap();
        let home = Home::new(folder.path());
        let reader = HomeLock::acquire_shared(&home).unwrap();
        let writer = std::thread::spawn(move || HomeLock::acquire(&home));
        std::thread::sleep(5 * RETRY_INTERVAL);
        assert!(!writer.is_finished());
        drop(reader);
        writer.join().unwrap().unwrap();
    }

    #[test]
    fn inherited_descriptor_does_not_keep_the_lock() {
        let folder = tempfile::tempdir().unwrap();
        let home = Home::new(folder.path());
        let HomeLock { _file: file } = HomeLock::acquire(&home).unwrap();
        let _inherited = file.0.try_clone().unwrap();
        drop(file);
        HomeLock::acquire(&home).unwrap();
    }

    #[test]
    fn second_writer_fails_until_lock_is_released() {
        let folder = tempfile::tempdir().unwrap();
        let home = Home::new(folder.path());
        let first = HomeLock::acquire(&home).unwrap();
        let refused = HomeLock::acquire(&home).unwrap_err();
        assert_eq!(
            (refused.code(), refused.exit_code()),
            (ErrorCode::HomeInUse, 5)
        );
        let pid = std::process::id();
        assert!(refused.to_string().ends_with(&format!("(PID {pid})")));
        drop(first);
        HomeLock::acquire(&home).unwrap();
    }
}
