//! A folder that is published exactly as it is: a git commit, or a plain folder of software.

use std::fs;
use std::os::unix::ffi::OsStrExt;
use std::os::unix::fs::PermissionsExt;
use std::path::{Path, PathBuf};

use kreisnetz_api::ProblemLevel;
use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_blobs::open_beneath;
use kreisnetz_entries::manifest::{
    FILES_MAX, FileMode, Hazard, Manifest, ManifestError, ManifestFile, hazards,
};
use kreisnetz_entries::path::SafePath;
use kreisnetz_home::{Home, io_failure, read_prefix};
use unicode_normalization::UnicodeNormalization;

use super::copy;
use super::git::{Checkout, is_top};
use super::remarks::Remarks;

/// The prefix of a Git LFS pointer file.
const LFS_POINTER: &[u8] = b"version https://git-lfs.github.com/spec/";

/// The files of a folder, listed but not yet read.
pub(crate) struct Tree<'a> {
    home: &'a Home,
    folder: PathBuf,
    /// What precedes each path in the entry: nothing, or a folder with its `/`.
    prefix: String,
    /// Each file without its digests, and where its content is.
    files: Vec<(ManifestFile, Content)>,
    checkouts: Vec<Checkout>,
}

enum Content {
    Disk,
    Blob { checkout: usize, id: String },
}

impl<'a> Tree<'a> {
    /// Lists the commit of `checkout`, or without one all that is in `folder`.
    ///
    /// # Errors
    ///
    /// `import_invalid` if no manifest can describe the files.
    pub(crate) fn list(
        home: &'a Home,
        folder: &Path,
        checkout: Option<Checkout>,
        prefix: String,
        remarks: &mut Remarks,
    ) -> Result<Self, Failure> {
        let mut tree = Self {
            home,
            folder: folder.to_owned(),
            prefix,
            files: Vec::new(),
            checkouts: Vec::new(),
        };
        match checkout {
            Some(checkout) => tree.add_checkout(checkout, Path::new(""), remarks)?,
            None => {
                tree.add_folder(Path::new(""), remarks)?;
                for path in Checkout::ignored_in(home, folder)? {
                    remarks.warn("files_despite_git", path);
                }
            }
        }

        let files: Vec<ManifestFile> = tree.files().cloned().collect();
        for (path, hazard) in hazards(&files) {
            let slug = match hazard {
                Hazard::Repository => "files_repository",
                Hazard::Link => "files_outward",
            };
            remarks.warn(slug, path.as_str());
            tree.files.retain(|(file, _)| file.path() != path);
        }
        match Manifest::new(files) {
            Ok(_) | Err(ManifestError::Empty) => Ok(tree),
            Err(error) => Err(tree.unfit(error)),
        }
    }

    pub(crate) fn files(&self) -> impl Iterator<Item = &ManifestFile> {
        self.files.iter().map(|(file, _)| file)
    }

    fn add_checkout(
        &mut self,
        checkout: Checkout,
        at: &Path,
        remarks: &mut Remarks,
    ) -> Result<(), Failure> {
        let (changed, ignored) = checkout.local_paths()?;
        for path in changed {
            remarks.warn("files_uncommitted", at.join(path).to_string_lossy());
        }
        for path in ignored {
            remarks.add(
                ProblemLevel::Note,
                "files_ignored",
                at.join(path).to_string_lossy(),
            );
        }

        for object in checkout.objects()? {
            let name = Path::new(std::ffi::OsStr::from_bytes(&object.path));
            let path = at.join(name);
            let mode = match object.mode.as_str() {
                "160000" => {
                    remarks.warn("files_submodules", path.to_string_lossy());
                    continue;
                }
                "120000" => link(
                    checkout
                        .file_at(&checkout.commit, &name.to_string_lossy())
                        .unwrap_or_default()
                        .as_slice(),
                ),
                "100755" => FileMode::Executable,
                _ => FileMode::Regular,
            };
            let content = Content::Blob {
                checkout: self.checkouts.len(),
                id: object.id,
            };
            self.add(&path, object.size, mode, content)?;
        }
        self.checkouts.push(checkout);
        Ok(())
    }

    fn add_folder(&mut self, at: &Path, remarks: &mut Remarks) -> Result<(), Failure> {
        let home = self.home;
        let folder = self.folder.join(at);
        let failed = |error| io_failure(&folder, &error);
        // A checkout is its commit wherever it lies.
        if home.as_user(&folder, || is_top(&folder))
            && let Some(checkout) = Checkout::open(home, &folder)?
        {
            return self.add_checkout(checkout, at, remarks);
        }

        for entry in home
            .as_user(&folder, || fs::read_dir(&folder))
            .map_err(failed)?
        {
            let entry = entry.map_err(failed)?;
            let path = at.join(entry.file_name());
            if entry.file_name() == ".git" {
                remarks.warn("files_repository", path.to_string_lossy());
                continue;
            }
            if entry.file_name().as_bytes().starts_with(b".") {
                remarks.warn("files_hidden", path.to_string_lossy());
            }

            let metadata = home.as_user(&folder, || entry.metadata()).map_err(failed)?;
            if metadata.is_dir() {
                self.add_folder(&path, remarks)?;
            } else if metadata.is_symlink() {
                let target = home
                    .as_user(&folder, || entry.path().read_link())
                    .map_err(failed)?;
                self.add(
                    &path,
                    metadata.len(),
                    link(target.as_os_str().as_bytes()),
                    Content::Disk,
                )?;
            } else if metadata.is_file() {
                let mode = if metadata.permissions().mode() & 0o100 == 0 {
                    FileMode::Regular
                } else {
                    FileMode::Executable
                };
                self.add(&path, metadata.len(), mode, Content::Disk)?;
            } else {
                remarks.warn("files_left_out", path.to_string_lossy());
            }
        }
        Ok(())
    }

    fn add(
        &mut self,
        path: &Path,
        size: u64,
        mode: FileMode,
        content: Content,
    ) -> Result<(), Failure> {
        let unfit = |why: &dyn std::fmt::Display| self.unfit(format!("{}: {why}", path.display()));
        let name = path
            .to_str()
            .ok_or_else(|| unfit(&"the name is not UTF-8"))?;
        // Office files from a Mac have decomposed names. `open_beneath` finds them by the composed ones.
        let name = if matches!(content, Content::Disk) {
            name.nfc().collect()
        } else {
            name.to_owned()
        };
        let path: SafePath = format!("{}{name}", self.prefix)
            .parse()
            .map_err(|error| unfit(&error))?;
        if path.is_picture_copy() {
            return Err(unfit(&"the name is reserved"));
        }
        if self.files.len() == FILES_MAX {
            return Err(self.unfit(format!("more than {FILES_MAX} files")));
        }
        self.files.push((
            ManifestFile::new(path, size, [0; 32], [0; 32]).with_mode(mode),
            content,
        ));
        Ok(())
    }

    fn unfit(&self, why: impl std::fmt::Display) -> Failure {
        Failure::new(ErrorCode::ImportInvalid)
            .detail("tree")
            .with("file", self.folder.display())
            .with("why", why)
    }

    /// Copies the files to `target`. A link becomes a file that contains its target.
    pub(crate) fn copy_to(&self, target: &Path, remarks: &mut Remarks) -> Result<(), Failure> {
        let mut blobs = vec![Vec::new(); self.checkouts.len()];
        for (file, content) in &self.files {
            let path = file.path().as_str();
            match (file.mode(), content) {
                (FileMode::Link(link), _) => copy(link.as_bytes(), &target.join(path))?,
                (_, Content::Blob { checkout, id }) => blobs[*checkout].push((id.as_str(), path)),
                (_, Content::Disk) => {
                    let source = self.home.as_user(&self.folder, || {
                        open_beneath(&self.folder, &path[self.prefix.len()..])
                    });
                    let unreadable = |error| {
                        Failure::new(ErrorCode::ImportInvalid)
                            .detail("document_unreadable")
                            .with("file", self.folder.display())
                            .with("why", error)
                    };
                    copy(source.map_err(unreadable)?, &target.join(path))?;
                }
            }
        }

        for (checkout, blobs) in self.checkouts.iter().zip(blobs) {
            checkout.read_blobs(&blobs, |path, content| {
                let staged = target.join(path);
                copy(content, &staged)?;
                if read_prefix(&staged, LFS_POINTER.len() as u64)
                    .is_ok_and(|start| start == LFS_POINTER)
                {
                    remarks.warn("files_lfs", *path);
                }
                Ok(())
            })?;
        }
        Ok(())
    }
}

/// A target that is not UTF-8 becomes empty, which is a hazard.
pub(super) fn link(target: &[u8]) -> FileMode {
    FileMode::Link(str::from_utf8(target).unwrap_or_default().into())
}
