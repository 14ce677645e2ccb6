//! The hidden folder of an update. It has one file for each step that is still to be done.

use std::fs::{self, File};
use std::io::{self, ErrorKind, Read, Write};
use std::os::fd::{AsFd, OwnedFd};

use kreisnetz_entries::manifest::{FileMode, Manifest, ManifestFile};
use kreisnetz_entries::path::SafePath;
use kreisnetz_identity::Digest;
use rustix::fs::{
    Access, AtFlags, FileType, Gid, Mode, OFlags, Stat, Uid, XattrFlags, accessat, chownat, fchmod,
    fchown, fgetxattr, fremovexattr, fsetxattr, fstat, mkdirat, openat, renameat, symlinkat,
    syncfs, unlinkat,
};
use rustix::io::Errno;

use super::SavedFolder;
use super::place::{Place, open_folder};
use super::plan::{self, Step};
use crate::export::{ExportError, SEAL, UNFINISHED, copy_and_hash};

const SEAL_BYTES_MAX: u64 = 256;
const ACL: &str = "system.posix_acl_access";
/// The kernel's limit for the value of an extended attribute.
const ACL_BYTES_MAX: usize = 64 * 1024;

/// The staged files of an update from `old` to `new`.
#[derive(Debug)]
pub struct Stage<'f> {
    folder: &'f SavedFolder,
    hidden: OwnedFd,
    old: &'f Manifest,
    new: &'f Manifest,
}

impl SavedFolder {
    /// Begins an empty stage. One that an earlier command has left is deleted.
    pub fn stage<'f>(
        &'f self,
        old: &'f Manifest,
        new: &'f Manifest,
    ) -> Result<Stage<'f>, ExportError> {
        self.remove_stage()?;
        mkdirat(&self.root, UNFINISHED, Mode::RWXU).map_err(io::Error::from)?;
        Ok(Stage {
            hidden: open_folder(&self.root, UNFINISHED).map_err(io::Error::from)?,
            folder: self,
            old,
            new,
        })
    }

    /// Returns the [sealed](Stage::seal) stage of this update with its remaining steps, if it is intact.
    pub fn sealed_stage<'f>(
        &'f self,
        old: &'f Manifest,
        new: &'f Manifest,
        keep: &[SafePath],
    ) -> Result<Option<(Stage<'f>, Vec<Step>)>, ExportError> {
        if self.sealed_releases()? != Some([old.digest(), new.digest()]) {
            return Ok(None);
        }
        let stage = Stage {
            hidden: open_folder(&self.root, UNFINISHED).map_err(io::Error::from)?,
            folder: self,
            old,
            new,
        };

        // A path that is not staged is done or kept, whatever the county has done to it since.
        let is_staged = |path: &SafePath| Ok(stage.staged(&staged_name(path))?.stat.is_some());
        let steps = plan::steps(&self.root, old, new, keep, is_staged)?;
        for file in steps.iter().filter_map(Step::written) {
            if !stage.staged(&staged_name(file.path()))?.holds(file)? {
                return Ok(None);
            }
        }
        Ok(Some((stage, steps)))
    }

    /// Returns the manifests from and to which a sealed stage leads.
    pub fn sealed_releases(&self) -> io::Result<Option<[Digest; 2]>> {
        let path = format!("{UNFINISHED}/{SEAL}");
        let seal = Place::find(&self.root, &path)?;
        if !seal.is_whole || seal.kind() != Some(FileType::RegularFile) {
            return Ok(None);
        }
        let mut bytes = Vec::new();
        seal.open()?.take(SEAL_BYTES_MAX).read_to_end(&mut bytes)?;
        let text = String::from_utf8_lossy(&bytes);
        let digests = text.split_once(' ');
        Ok(digests.and_then(|(old, new)| Some([old.parse().ok()?, new.parse().ok()?])))
    }

    pub fn remove_stage(&self) -> io::Result<()> {
        let hidden = match open_folder(&self.root, UNFINISHED) {
            Err(Errno::NOENT) => return Ok(()),
            opened => opened?,
        };
        // A stage that has lost some of its files must not pass for sealed.
        match unlinkat(hidden, SEAL, AtFlags::empty()) {
            Ok(()) | Err(Errno::NOENT) => fs::remove_dir_all(self.path.join(UNFINISHED)),
            Err(error) => Err(error.into()),
        }
    }
}

impl Stage<'_> {
    /// Stages a step that [changes the disk](Step::changes_disk), and checks that it can be applied. Reads and
    /// verifies `content`, which is that of its new file, if it has one.
    pub fn add(&self, step: &Step, content: impl Read) -> Result<(), ExportError> {
        let path = step.path.to_string();
        let refused = |error: io::Error| match error.kind() {
            ErrorKind::StorageFull | ErrorKind::QuotaExceeded => ExportError::Io(error),
            _ => ExportError::Rights {
                path: path.clone(),
                error,
            },
        };
        let place = Place::find(&self.folder.root, &path).map_err(refused)?;
        self.check_writable(&place).map_err(refused)?;

        let name = staged_name(&step.path);
        let Some(new) = &step.new else {
            return self.create(&name, 0o600).map(drop).map_err(refused);
        };
        let mode = match new.mode() {
            FileMode::Regular => 0o644,
            FileMode::Executable => 0o755,
            FileMode::Link(target) => {
                copy_and_hash(content, io::sink(), new.size())?;
                let created = symlinkat(&**target, &self.hidden, name.as_str());
                created.map_err(|error| refused(error.into()))?;
                return inherit_owner(&place.parent, &self.hidden, &name).map_err(refused);
            }
        };

        let staged = self.create(&name, mode).map_err(refused)?;
        if copy_and_hash(content, &staged, new.size())? != *new.sha256() {
            return Err(ExportError::Mismatch { path });
        }
        let is_file = place.is_whole && place.kind() == Some(FileType::RegularFile);
        match &step.old {
            Some(old) if is_file => keep_rights(&place, &staged, [old, new]),
            _ => inherit_owner(&place.parent, &self.hidden, &name),
        }
        .map_err(refused)
    }

    /// Says durably that all steps are staged.
    pub fn seal(&self) -> io::Result<()> {
        syncfs(&self.hidden)?;
        let mut seal = self.create(SEAL, 0o600)?;
        write!(seal, "{} {}", self.old.digest(), self.new.digest())?;
        seal.sync_all()?;
        Ok(rustix::fs::fsync(&self.hidden)?)
    }

    /// Carries out one of the steps of [`SavedFolder::sealed_stage`], which must be taken in their order.
    pub fn apply(&self, step: &Step) -> Result<(), ExportError> {
        let applied = match &step.new {
            Some(_) => self.write(&step.path),
            None => self.delete(&step.path),
        };
        applied.map_err(|error| ExportError::Rights {
            path: step.path.to_string(),
            error,
        })
    }

    /// Removes the empty folders that only the old release had, and makes all changes durable.
    pub fn finish(&self) -> io::Result<()> {
        let [old, new] = [self.old, self.new].map(plan::folders);
        let unused: Vec<_> = old.difference(&new).collect();
        for path in unused.into_iter().rev() {
            // Whatever the county has there stays.
            if let Ok(place) = Place::find(&self.folder.root, path)
                && place.is_whole
            {
                let _ = unlinkat(&place.parent, place.name, AtFlags::REMOVEDIR);
            }
        }
        Ok(syncfs(&self.hidden)?)
    }

    fn write(&self, path: &SafePath) -> io::Result<()> {
        let mut place = Place::find(&self.folder.root, path.as_str())?;
        while !place.is_whole {
            mkdirat(&place.parent, place.name, Mode::from_raw_mode(0o777))?;
            inherit_owner(&place.parent, &place.parent, place.name)?;
            place = Place::find(&self.folder.root, path.as_str())?;
        }
        if place.kind() == Some(FileType::Directory) {
            place.remove_folders()?;
        }
        let name = staged_name(path);
        Ok(renameat(&self.hidden, name, &place.parent, place.name)?)
    }

    fn delete(&self, path: &SafePath) -> io::Result<()> {
        let place = Place::find(&self.folder.root, path.as_str())?;
        if place.is_whole {
            unlinkat(&place.parent, place.name, AtFlags::empty())?;
        }
        Ok(unlinkat(&self.hidden, staged_name(path), AtFlags::empty())?)
    }

    /// Fails unless a staged file can be renamed to `place`.
    fn check_writable(&self, place: &Place<'_>) -> io::Result<()> {
        if fstat(&place.parent)?.st_dev != fstat(&self.hidden)?.st_dev {
            return Err(Errno::XDEV.into());
        }
        let access = Access::WRITE_OK | Access::EXEC_OK;
        Ok(accessat(&place.parent, ".", access, AtFlags::EACCESS)?)
    }

    fn create(&self, name: &str, mode: u32) -> io::Result<File> {
        let flags = OFlags::WRONLY | OFlags::CREATE | OFlags::EXCL | OFlags::CLOEXEC;
        Ok(openat(&self.hidden, name, flags, Mode::from_raw_mode(mode))?.into())
    }

    fn staged<'n>(&self, name: &'n str) -> io::Result<Place<'n>> {
        Place::find(&self.hidden, name)
    }
}

fn staged_name(path: &SafePath) -> String {
    Digest::of(path.as_str().as_bytes()).to_string()
}

fn owner(stat: &Stat) -> (Option<Uid>, Option<Gid>) {
    (
        Some(Uid::from_raw(stat.st_uid)),
        Some(Gid::from_raw(stat.st_gid)),
    )
}

/// Gives `name` in `folder` to the owner of `parent`, if we may. Otherwise it is ours, as after a download.
fn inherit_owner(parent: &OwnedFd, folder: impl AsFd, name: &str) -> io::Result<()> {
    let (user, group) = owner(&fstat(parent)?);
    let _ = chownat(folder, name, user, group, AtFlags::SYMLINK_NOFOLLOW);
    Ok(())
}

/// Gives `staged` the owner, the group and the permissions of the file at `place`.
fn keep_rights(place: &Place<'_>, staged: &File, [old, new]: [&ManifestFile; 2]) -> io::Result<()> {
    let present = place.open()?;
    let stat = fstat(&present)?;
    let (user, group) = owner(&stat);
    if (user, group) != owner(&fstat(staged)?) {
        fchown(staged, user, group)?;
    }

    // With an ACL, the bits of the group are only an upper limit.
    let mut acl = vec![0; ACL_BYTES_MAX];
    match fgetxattr(&present, ACL, &mut acl[..]) {
        Ok(length) => fsetxattr(staged, ACL, &acl[..length], XattrFlags::empty())?,
        Err(Errno::NODATA) => match fremovexattr(staged, ACL) {
            Err(Errno::NODATA) => {}
            removed => removed?,
        },
        Err(Errno::NOTSUP) => {}
        Err(error) => return Err(error.into()),
    }

    let mut mode = stat.st_mode & 0o7777;
    match (old.mode(), new.mode()) {
        (FileMode::Regular, FileMode::Executable) => mode |= (mode & 0o444) >> 2,
        (FileMode::Executable, FileMode::Regular) => mode &= !0o111,
        _ => {}
    }
    if mode != fstat(staged)?.st_mode & 0o7777 {
        fchmod(staged, Mode::from_raw_mode(mode))?;
    }
    Ok(())
}
