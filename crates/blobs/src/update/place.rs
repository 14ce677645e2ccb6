//! Looks at a path below a folder without following any link, even one that is created meanwhile.

use std::collections::BTreeSet;
use std::fs::File;
use std::io;
use std::os::fd::{AsFd, OwnedFd};

use kreisnetz_entries::manifest::{FileMode, ManifestFile};
use rustix::fs::{
    AtFlags, Dir, FileType, Mode, OFlags, Stat, openat, readlinkat, statat, unlinkat,
};
use rustix::io::Errno;

use crate::export::copy_and_hash;

/// The first part of a path that is no real folder, or else its last part.
pub(super) struct Place<'p> {
    /// The real folder in which `name` is.
    pub(super) parent: OwnedFd,
    pub(super) name: &'p str,
    /// The path up to and including `name`.
    pub(super) reached: &'p str,
    pub(super) is_whole: bool,
    /// `None` if nothing has that name.
    pub(super) stat: Option<Stat>,
}

impl<'p> Place<'p> {
    pub(super) fn find(root: impl AsFd, path: &'p str) -> io::Result<Self> {
        let mut parent = root.as_fd().try_clone_to_owned()?;
        let mut start = 0;
        let mut end = path.len();
        for (slash, _) in path.match_indices('/') {
            match open_folder(&parent, &path[start..slash]) {
                Ok(folder) => (parent, start) = (folder, slash + 1),
                Err(Errno::NOENT | Errno::NOTDIR | Errno::LOOP) => {
                    end = slash;
                    break;
                }
                Err(error) => return Err(error.into()),
            }
        }

        let name = &path[start..end];
        let stat = match statat(&parent, name, AtFlags::SYMLINK_NOFOLLOW) {
            Err(Errno::NOENT) => None,
            found => Some(found?),
        };
        Ok(Self {
            parent,
            name,
            reached: &path[..end],
            is_whole: end == path.len(),
            stat,
        })
    }

    pub(super) fn kind(&self) -> Option<FileType> {
        Some(FileType::from_raw_mode(self.stat.as_ref()?.st_mode))
    }

    /// Whether the whole path has the type and the content of `file`.
    pub(super) fn holds(&self, file: &ManifestFile) -> io::Result<bool> {
        let (true, Some(stat)) = (self.is_whole, &self.stat) else {
            return Ok(false);
        };
        Ok(match (file.mode(), FileType::from_raw_mode(stat.st_mode)) {
            (FileMode::Link(target), FileType::Symlink) => {
                readlinkat(&self.parent, self.name, Vec::new())?.as_bytes() == target.as_bytes()
            }
            (FileMode::Regular | FileMode::Executable, FileType::RegularFile) => {
                u64::try_from(stat.st_size) == Ok(file.size())
                    && copy_and_hash(self.open()?, io::sink(), file.size())? == *file.sha256()
            }
            _ => false,
        })
    }

    pub(super) fn open(&self) -> io::Result<File> {
        // Without NONBLOCK, a pipe that has taken the file's place would block for ever.
        let flags = OFlags::RDONLY | OFlags::NOFOLLOW | OFlags::NONBLOCK | OFlags::CLOEXEC;
        Ok(openat(&self.parent, self.name, flags, Mode::empty())?.into())
    }

    /// Whether this folder has only folders and the files `deleted` in it.
    pub(super) fn has_only(&self, deleted: &BTreeSet<&str>) -> io::Result<bool> {
        let folder = open_folder(&self.parent, self.name)?;
        for name in names(&folder)? {
            let path = format!("{}/{name}", self.reached);
            let inner = Place {
                reached: &path,
                ..Place::find(&folder, &name)?
            };
            let is_cleared = match inner.kind() {
                Some(FileType::Directory) => inner.has_only(deleted)?,
                _ => deleted.contains(inner.reached),
            };
            if !is_cleared {
                return Ok(false);
            }
        }
        Ok(true)
    }

    /// Removes this folder with the folders in it. Fails if it has any file.
    pub(super) fn remove_folders(&self) -> io::Result<()> {
        let folder = open_folder(&self.parent, self.name)?;
        for name in names(&folder)? {
            Place::find(&folder, &name)?.remove_folders()?;
        }
        Ok(unlinkat(&self.parent, self.name, AtFlags::REMOVEDIR)?)
    }
}

pub(super) fn open_folder(parent: impl AsFd, name: &str) -> rustix::io::Result<OwnedFd> {
    let flags = OFlags::RDONLY | OFlags::DIRECTORY | OFlags::NOFOLLOW | OFlags::CLOEXEC;
    openat(parent, name, flags, Mode::empty())
}

/// Lists a folder. A name that is not UTF-8 becomes one that no file has.
fn names(folder: &OwnedFd) -> io::Result<Vec<String>> {
    let mut names = Vec::new();
    for entry in Dir::read_from(folder)? {
        names.push(entry?.file_name().to_string_lossy().into_owned());
    }
    names.retain(|name| name != "." && name != "..");
    Ok(names)
}
