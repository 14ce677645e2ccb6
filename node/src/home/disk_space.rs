//! Keeps space on the disk for the county's own publications.
//!
//! A file in the home is the reserve. When the disk is full, the reserve shrinks step by step to
//! make room for what the county signs, so that whoever fills the disk does not get all of it at
//! once. Catalogs of others are refused long before that.

use std::fs::{self, File};
use std::io::{self, ErrorKind, Write};
use std::os::unix::fs::OpenOptionsExt;
use std::path::{Path, PathBuf};

use rustix::fs::{FallocateFlags, fallocate, statvfs};
use rustix::io::Errno;

use crate::home::{Home, SECRET_MODE};

/// Hundredths of the disk that stay free of catalogs of others,
const OTHERS_FREE_PERCENT: u64 = 5;
/// but no more than this: files of assets fill a disk up to a share of it, and must not keep
/// catalogs out, which are small.
const OTHERS_FREE_MAX: u64 = 256 << 20;
/// What a publication finds free, and what the reserve gives up for it: a transaction writes some
/// hundred kilobytes, the index as much.
const PIECE: u64 = 8 << 20;
/// Below this nothing is begun: a store that runs out of room within a transaction has to be opened
/// again.
const FREE_MIN: u64 = 2 << 20;

/// The amount of free space on the disk.
#[derive(Clone, Copy, Debug, Eq, Ord, PartialEq, PartialOrd)]
pub enum Space {
    /// There is enough for everything.
    Plenty,
    /// For what the county publishes, not for catalogs of others.
    Scarce,
    /// The disk is full.
    None,
}

/// The disk of a home with the reserve on it. Nothing is cached; every answer comes from the disk.
#[derive(Clone, Debug)]
pub struct Room {
    reserve: PathBuf,
}

impl Room {
    /// Names the reserve of a home; nothing is written.
    #[must_use]
    pub fn of(home: &Home) -> Self {
        Self {
            reserve: home.reserve(),
        }
    }

    /// Returns how much room there is now; plenty where the system does not say.
    #[must_use]
    pub fn space(&self) -> Space {
        match self.disk() {
            Some(disk) if disk.free + self.held() < FREE_MIN => Space::None,
            Some(disk) if disk.free < disk.others_min() => Space::Scarce,
            _ => Space::Plenty,
        }
    }

    /// Says whether something small may be written.
    pub(crate) fn has_some(&self) -> bool {
        self.disk().is_none_or(|disk| disk.free >= FREE_MIN)
    }

    /// Makes room for what the county signs, from the reserve where there is no other. Says whether
    /// there is enough.
    pub(crate) fn claim(&self) -> bool {
        while self.disk().is_some_and(|disk| disk.free < PIECE) {
            let held = self.held();
            if held == 0 {
                return self.has_some();
            }
            let left = held.saturating_sub(PIECE);
            tracing::warn!(
                event = "reserve_used",
                left_bytes = left,
                "the disk is full; the reserve gives up room for this county's own"
            );
            if let Err(error) = self.shrink(left) {
                tracing::error!(%error, path = %self.reserve.display(), "the reserve cannot be given up");
                return self.has_some();
            }
        }
        true
    }

    /// Gives the reserve its size again where the disk has room for it and for catalogs of others.
    ///
    /// # Errors
    ///
    /// The file cannot be written; a full disk is no error.
    pub(crate) fn restore(&self, bytes: u64) -> io::Result<()> {
        let held = self.held();
        if held > bytes {
            return self.shrink(bytes);
        }
        let missing = bytes - held;
        if missing == 0
            || self
                .disk()
                .is_none_or(|disk| disk.free < disk.others_min() + missing)
        {
            return Ok(());
        }
        let file = File::options()
            .create(true)
            .append(true)
            .mode(SECRET_MODE)
            .open(&self.reserve)?;
        match fill(file, held, bytes) {
            Err(error)
                if matches!(
                    error.kind(),
                    ErrorKind::StorageFull | ErrorKind::QuotaExceeded
                ) =>
            {
                self.shrink(held)
            }
            filled => filled,
        }
    }

    fn held(&self) -> u64 {
        fs::metadata(&self.reserve).map_or(0, |file| file.len())
    }

    fn shrink(&self, bytes: u64) -> io::Result<()> {
        if bytes == 0 {
            return fs::remove_file(&self.reserve);
        }
        File::options()
            .write(true)
            .open(&self.reserve)?
            .set_len(bytes)
    }

    fn disk(&self) -> Option<Disk> {
        Disk::under(self.reserve.parent()?)
    }
}

/// Says whether the disk under a folder, or under the one above where it is not there, is too full
/// to begin anything.
pub(crate) fn is_full(folder: &Path) -> bool {
    let disk = Disk::under(folder).or_else(|| Disk::under(folder.parent()?));
    disk.is_some_and(|disk| disk.free < FREE_MIN)
}

/// Returns the free bytes of the disk under a folder, if the system tells them.
pub(super) fn free_bytes(folder: &Path) -> Option<u64> {
    Disk::under(folder).map(|disk| disk.free)
}

/// Bytes of a disk.
#[derive(Clone, Copy, Debug)]
struct Disk {
    free: u64,
    all: u64,
}

impl Disk {
    fn under(folder: &Path) -> Option<Self> {
        let disk = statvfs(folder).ok()?;
        let bytes = |blocks: u64| blocks.saturating_mul(disk.f_frsize);
        Some(Self {
            free: bytes(disk.f_bavail),
            all: bytes(disk.f_blocks),
        })
    }

    fn others_min(self) -> u64 {
        (self.all / 100 * OTHERS_FREE_PERCENT).clamp(PIECE, OTHERS_FREE_MAX)
    }
}

/// Makes a file that holds so many bytes take more of the disk.
fn fill(mut file: File, held: u64, bytes: u64) -> io::Result<()> {
    match fallocate(&file, FallocateFlags::empty(), 0, bytes) {
        Err(Errno::OPNOTSUPP | Errno::NOSYS) => {}
        done => return Ok(done?),
    }
    // Not zeros: some file systems store none of those.
    let block = [0x5a; 64 * 1024];
    let mut left = bytes - held;
    while left > 0 {
        let part = block.len().min(usize::try_from(left).unwrap_or(usize::MAX));
        file.write_all(&block[..part])?;
        left -= part as u64;
    }
    file.sync_all()
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use std::os::unix::fs::MetadataExt;

    use super::*;

    #[test]
    fn the_reserve_takes_its_room_and_follows_the_settings() {
        let folder = tempfile::tempdir().unwrap();
        let home = Home::new(folder.path());
        let room = Room::of(&home);
        assert!(room.claim(), "there is room without one");
        for mebibytes in [3, 5, 2] {
            room.restore(mebibytes << 20).unwrap();
            let file = fs::metadata(home.reserve()).unwrap();
            assert_eq!(file.len(), mebibytes << 20);
            assert!(
                file.blocks() * 512 >= mebibytes << 20,
                "it is no file with holes"
            );
        }
        room.restore(0).unwrap();
        assert!(!home.reserve().exists());
    }
}
