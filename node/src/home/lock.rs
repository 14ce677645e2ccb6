//! Makes sure that one process at a time writes to a home, with an exclusive file lock that the
//! system releases when the process ends. Readers share the lock, and a writer waits for them.

use std::fs::{File, OpenOptions, TryLockError};
use std::io::{Read, Seek, SeekFrom, Write};
use std::os::unix::fs::OpenOptionsExt;
use std::time::Duration;

use kreisnetz_api::failure::{ErrorCode, Failure};

use super::{FOLDER_MODE, Home, SECRET_MODE, create_folder, io_failure, open_file};

/// Digits of a process id at most.
const PID_DIGITS_MAX: u64 = 20;
/// Time between two tries to take the lock while readers have it.
const READERS_LOOK_EVERY: Duration = Duration::from_millis(20);

/// Keeps other writers out of a home, for as long as the value lives.
#[derive(Debug)]
pub struct HomeLock {
    /// Closing it gives the lock back.
    _file: File,
}

impl HomeLock {
    /// Takes the lock once no reader has it, and makes its folder if it is not there.
    ///
    /// # Errors
    ///
    /// `home_in_use` with the process that has it, `permission_denied` where the file cannot be
    /// opened.
    pub fn acquire(home: &Home) -> Result<Self, Failure> {
        let mut file = open(home)?;
        while !succeeded(home, file.try_lock())? {
            drop(Self::for_reading(home)?);
            std::thread::sleep(READERS_LOOK_EVERY);
        }
        // The number is for people who look for the owner; the lock does not rest on it, and can be
        // taken on a full disk.
        let named = file
            .set_len(0)
            .and_then(|()| file.seek(SeekFrom::Start(0)))
            .and_then(|_| write!(file, "{}", std::process::id()));
        if let Err(error) = named {
            tracing::debug!(%error, "the lock does not name its process");
        }
        Ok(Self { _file: file })
    }

    /// Shares the lock, for a reader that has to repair the store first. Errors as [`Self::acquire`].
    pub(crate) fn for_reading(home: &Home) -> Result<Self, Failure> {
        Self::share(home, open(home)?)
    }

    /// Fails with `home_in_use` if a writer has the lock, such as a node that waits for the store.
    pub(crate) fn require_no_writer(home: &Home) -> Result<(), Failure> {
        open_file(&home.lock_file()).map_or(Ok(()), |file| Self::share(home, file).map(drop))
    }

    fn share(home: &Home, mut file: File) -> Result<Self, Failure> {
        if succeeded(home, file.try_lock_shared())? {
            Ok(Self { _file: file })
        } else {
            Err(in_use(home, &mut file))
        }
    }
}

fn open(home: &Home) -> Result<File, Failure> {
    create_folder(&home.run(), FOLDER_MODE)?;
    let path = home.lock_file();
    OpenOptions::new()
        .create(true)
        .truncate(false)
        .read(true)
        .write(true)
        .mode(SECRET_MODE)
        .open(&path)
        .map_err(|error| io_failure(&path, &error))
}

fn succeeded(home: &Home, tried: Result<(), TryLockError>) -> Result<bool, Failure> {
    match tried {
        Ok(()) => Ok(true),
        Err(TryLockError::WouldBlock) => Ok(false),
        Err(TryLockError::Error(error)) => Err(io_failure(&home.lock_file(), &error)),
    }
}

fn in_use(home: &Home, file: &mut File) -> Failure {
    let mut owner = String::new();
    let read = file.take(PID_DIGITS_MAX).read_to_string(&mut owner);
    let failure = Failure::new(ErrorCode::HomeInUse).with("home", home.root().display());
    match owner.trim().parse::<u32>() {
        Ok(pid) if read.is_ok() => failure.with("pid", pid),
        _ => failure,
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;

    #[test]
    fn a_writer_waits_for_a_reader_that_repairs_the_store() {
        let folder = tempfile::tempdir().unwrap();
        let home = Home::new(folder.path());
        let reader = HomeLock::for_reading(&home).unwrap();
        let writer = std::thread::spawn(move || HomeLock::acquire(&home));
        std::thread::sleep(5 * READERS_LOOK_EVERY);
        assert!(!writer.is_finished());
        drop(reader);
        writer.join().unwrap().unwrap();
    }

    #[test]
    fn a_second_writer_is_refused_until_the_first_has_gone() {
        let folder = tempfile::tempdir().unwrap();
        let home = Home::new(folder.path());
        let first = HomeLock::acquire(&home).unwrap();
        let refused = HomeLock::acquire(&home).unwrap_err();
        assert_eq!((refused.slug(), refused.exit()), (ErrorCode::HomeInUse, 5));
        assert_eq!(refused.context()["pid"], std::process::id().to_string());
        drop(first);
        HomeLock::acquire(&home).unwrap();
    }
}
