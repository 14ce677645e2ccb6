//! Reserves disk space for the county's own publications.
//!
//! The reserve is a preallocated file in the home. When the disk is full, the reserve is released
//! in small steps. This prevents the process that filled the disk from consuming the entire reserve
//! at once. Strangers' catalogs are rejected well before the disk is full. Members' changes are accepted
//! for as long as they fit, because any of them may be a recall.

use std::fs::{self, File};
use std::io::{self, ErrorKind, Write};
use std::os::unix::fs::OpenOptionsExt;
use std::path::{Path, PathBuf};

use rustix::fs::{FallocateFlags, fallocate, statvfs};
use rustix::io::Errno;

use crate::{Home, SECRET_MODE};

/// Minimum free disk space, in percent, for storing strangers' catalogs.
const STRANGERS_FREE_PERCENT: u64 = 5;
/// Free space in bytes that is always enough to accept strangers' catalogs, regardless of
/// `STRANGERS_FREE_PERCENT`.
const STRANGERS_FREE_MAX: u64 = 256 << 20;
/// Size of the reserve in bytes.
const RESERVE: u64 = 64 << 20;
/// Step size in bytes for shrinking the disk space reserve. Before publishing, the reserve shrinks
/// until at least this many bytes are free.
const RESERVE_STEP: u64 = 8 << 20;
/// Free space in bytes that members' changes leave. It exceeds what a release of the reserve frees.
const MEMBERS_FREE_MIN: u64 = 2 * RESERVE_STEP;
/// Free disk space required to start a write, in bytes. This avoids filling the disk during a
/// transaction, after which the store would have to be reopened.
const FREE_MIN: u64 = 2 << 20;

/// Classifies free disk space by which writes it still allows.
#[derive(Clone, Copy, Debug, Eq, Ord, PartialEq, PartialOrd)]
pub enum SpaceLevel {
    /// There is enough space for all writes.
    Plenty,
    /// There is no space for strangers' catalogs.
    Low,
    /// There is only enough space for our own publications.
    OwnOnly,
    Full,
}

/// Monitors free disk space, and reserves some so that this county can still publish when the disk
/// is full.
#[derive(Clone, Debug)]
pub struct DiskSpace {
    reserve: PathBuf,
}

impl DiskSpace {
    /// Creates a handle without accessing the file system.
    pub fn new(home: &Home) -> Self {
        Self {
            reserve: home.reserve(),
        }
    }

    /// Whether a new file of `bytes` fits with room to spare. True if that cannot be determined.
    pub fn fits(&self, bytes: u64) -> bool {
        self.disk()
            .is_none_or(|disk| disk.free >= bytes + RESERVE_STEP)
    }

    /// Classifies the current free space. Returns `Plenty` if it cannot be determined.
    pub fn level(&self) -> SpaceLevel {
        match self.disk() {
            Some(disk) if disk.free + self.reserved() < FREE_MIN => SpaceLevel::Full,
            Some(disk) if disk.free < MEMBERS_FREE_MIN => SpaceLevel::OwnOnly,
            Some(disk) if disk.free < disk.strangers_min() => SpaceLevel::Low,
            _ => SpaceLevel::Plenty,
        }
    }

    /// Whether members' changes of `bytes` leave the space for our own publications.
    pub fn fits_members(&self, bytes: u64) -> bool {
        self.disk()
            .is_none_or(|disk| disk.free >= bytes + MEMBERS_FREE_MIN)
    }

    /// Whether there is enough space for a small write.
    pub fn can_write(&self) -> bool {
        self.disk().is_none_or(|disk| disk.free >= FREE_MIN)
    }

    /// Releases reserved disk space if necessary. Returns whether there is room to publish.
    pub fn make_space(&self) -> bool {
        while self.disk().is_some_and(|disk| disk.free < RESERVE_STEP) {
            let reserved = self.reserved();
            if reserved == 0 {
                return self.can_write();
            }
            let remaining = reserved.saturating_sub(RESERVE_STEP);
            tracing::warn!(
                event = "reserve_used",
                left_bytes = remaining,
                "disk full; releasing reserved space for this county's publications"
            );
            if let Err(error) = self.shrink(remaining) {
                tracing::error!(%error, path = %self.reserve.display(), "failed to release reserved space");
                return self.can_write();
            }
        }
        true
    }

    /// Grows the reserve to its full size, unless space is low.
    ///
    /// # Errors
    ///
    /// Fails if the file cannot be written. A full disk is not an error.
    pub fn fill_reserve(&self) -> io::Result<()> {
        let reserved = self.reserved();
        let missing = RESERVE.saturating_sub(reserved);
        if missing == 0 {
            return Ok(());
        }
        let has_room = self
            .disk()
            .is_some_and(|disk| disk.free >= disk.strangers_min() + missing);
        if !has_room {
            return Ok(());
        }

        let file = File::options()
            .create(true)
            .append(true)
            .mode(SECRET_MODE)
            .open(&self.reserve)?;
        match preallocate(file, reserved, RESERVE) {
            Err(error) if is_out_of_space(&error) => self.shrink(reserved),
            filled => filled,
        }
    }

    fn reserved(&self) -> u64 {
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
        Disk::containing(self.reserve.parent()?)
    }
}

fn is_out_of_space(error: &io::Error) -> bool {
    matches!(
        error.kind(),
        ErrorKind::StorageFull | ErrorKind::QuotaExceeded
    )
}

/// Whether the disk that contains `folder` is too full to start a write.
pub fn is_full(folder: &Path) -> bool {
    let disk = Disk::containing(folder).or_else(|| Disk::containing(folder.parent()?));
    disk.is_some_and(|disk| disk.free < FREE_MIN)
}

/// Free and total size of a disk, in bytes.
#[derive(Clone, Copy, Debug)]
struct Disk {
    free: u64,
    total: u64,
}

impl Disk {
    fn containing(folder: &Path) -> Option<Self> {
        let disk = statvfs(folder).ok()?;
        let bytes = |blocks: u64| blocks.saturating_mul(disk.f_frsize);
        Some(Self {
            free: bytes(disk.f_bavail),
            total: bytes(disk.f_blocks),
        })
    }

    fn strangers_min(self) -> u64 {
        (self.total / 100 * STRANGERS_FREE_PERCENT).clamp(MEMBERS_FREE_MIN, STRANGERS_FREE_MAX)
    }
}

/// Grows `file` from `reserved` to `bytes` bytes, and allocates the disk space.
fn preallocate(mut file: File, reserved: u64, bytes: u64) -> io::Result<()> {
    match fallocate(&file, FallocateFlags::empty(), 0, bytes) {
        Err(Errno::OPNOTSUPP | Errno::NOSYS) => {}
        done => return Ok(done?),
    }

    // Avoid zeros, for which some file systems allocate no blocks.
    let block = [0x5a; 64 * 1024];
    let mut remaining = bytes - reserved;
    while remaining > 0 {
        let part = block
            .len()
            .min(usize::try_from(remaining).unwrap_or(usize::MAX));
        file.write_all(&block[..part])?;
        remaining -= part as u64;
    }
    file.sync_all()
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use std::os::unix::fs::MetadataExt;

    use super::*;

    #[test]
    fn fills_and_refills_the_reserve() {
        let folder = tempfile::tempdir().unwrap();
        let home = Home::new(folder.path());
        let disk_space = DiskSpace::new(&home);
        assert!(disk_space.make_space(), "no reserve should be needed");
        for remaining in [RESERVE_STEP, 0] {
            disk_space.fill_reserve().unwrap();
            let file = fs::metadata(home.reserve()).unwrap();
            assert_eq!(file.len(), RESERVE);
            assert!(
                file.blocks() * 512 >= RESERVE,
                "the reserve must not be sparse"
            );
            disk_space.shrink(remaining).unwrap();
        }
        assert!(!home.reserve().exists());
    }
}
