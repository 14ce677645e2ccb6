//! A folder whose files keep their bytes: a git commit, or a plain folder of software.

use std::collections::BTreeMap;
use std::fs::{self, File};
use std::io::{self, BufRead, BufReader, Read};
use std::os::unix::ffi::OsStrExt;
use std::os::unix::fs::PermissionsExt;
use std::path::{Path, PathBuf};

use kreisnetz_api::ProblemLevel;
use kreisnetz_api::failure::{Failure, failure};
use kreisnetz_api::i18n::msg;
use kreisnetz_blobs::open_beneath;
use kreisnetz_entries::encoding::decode_lossy;
use kreisnetz_entries::manifest::{
    FILES_MAX, FileMode, Hazard, Manifest, ManifestError, ManifestFile, hazards,
};
use kreisnetz_entries::path::{PATH_PARTS_MAX, SafePath};
use kreisnetz_entries::readme;
use kreisnetz_home::{Home, io_failure, open_file};
use unicode_normalization::UnicodeNormalization;

use super::attributes::Attributes;
use super::git::{Checkout, Object, TEXT_BYTES_MAX, is_repository};
use super::names::{is_licence, is_licence_text, is_publiccode};
use super::remarks::{Remark, Remarks, enumerate};
use super::{copy, copy_file};

/// The prefix of a Git LFS pointer file.
pub(super) const LFS_POINTER: &[u8] = b"version https://git-lfs.github.com/spec/";

/// Maximum number of links that are followed one after the other.
const LINKS_MAX: usize = 8;
/// Maximum length of a link's target. Linux creates no longer one.
const TARGET_BYTES_MAX: u64 = 4_095;

/// The files of a folder, listed but not yet read.
#[derive(Debug)]
pub(crate) struct Tree {
    home: Home,
    folder: PathBuf,
    /// What precedes each path in the entry: nothing, or a folder with its `/`.
    prefix: String,
    /// Each file without its digests, and where its content is.
    files: Vec<(ManifestFile, Content)>,
    /// The files of the commit that `export-ignore` keeps from being published.
    withheld: Vec<(ManifestFile, Content)>,
    checkout: Option<Checkout>,
}

#[derive(Debug)]
enum Content {
    Disk,
    Blob { id: String },
}

impl Tree {
    /// Lists the commit of `checkout`, or without one all that is in `folder`.
    ///
    /// # Errors
    ///
    /// `import_invalid` if no manifest can describe the files.
    pub(crate) fn list(
        home: &Home,
        folder: &Path,
        checkout: Option<Checkout>,
        prefix: String,
        remarks: &mut Remarks,
    ) -> Result<Self, Failure> {
        let mut tree = Self {
            home: home.clone(),
            folder: folder.to_owned(),
            prefix,
            files: Vec::new(),
            withheld: Vec::new(),
            checkout: checkout.clone(),
        };
        match checkout {
            Some(checkout) => tree.add_checkout(&checkout, remarks)?,
            None => tree.add_folder(Path::new(""), remarks)?,
        }

        let files: Vec<ManifestFile> = tree.files().cloned().collect();
        for (path, hazard) in hazards(&files) {
            let remark = match hazard {
                Hazard::Repository => Remark::FilesRepository,
                Hazard::Link => Remark::FilesOutward,
            };
            remarks.warn(remark, path.as_str());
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

    /// Like [`Self::files`], with those that can be [read](Self::read) but are not published.
    pub(crate) fn readable_files(&self) -> impl Iterator<Item = &ManifestFile> {
        self.files
            .iter()
            .chain(&self.withheld)
            .map(|(file, _)| file)
    }

    /// Returns up to `limit` bytes of a file as it would be published. A link has none, because following
    /// it could end at a file that is not in the tree.
    pub(crate) fn read(&self, path: &str, limit: u64) -> Option<Vec<u8>> {
        let (file, content) = self
            .files
            .iter()
            .chain(&self.withheld)
            .find(|(file, _)| file.path().as_str() == path)?;
        let mut bytes = Vec::new();
        match (file.mode(), content) {
            (FileMode::Link(_), _) => return None,
            (_, Content::Disk) => {
                let source = self.open(file).ok()?;
                source.take(limit).read_to_end(&mut bytes).ok()?;
            }
            (_, Content::Blob { id }) => {
                let checkout = self.checkout.as_ref()?;
                let read = checkout.read_blobs(&[(id.as_str(), ())], |(), source| {
                    io::copy(&mut source.take(limit), &mut bytes).map_err(Failure::internal)?;
                    Ok(())
                });
                read.ok()?;
            }
        }
        Some(bytes)
    }

    /// Returns the path of the file that `path` is, or that it links to within the tree.
    pub(crate) fn follow(&self, path: &str) -> Option<String> {
        let mut path = path.to_owned();
        for _ in 0..LINKS_MAX {
            let mut files = self.readable_files();
            match files.find(|file| file.path().as_str() == path)?.mode() {
                FileMode::Link(target) => path = readme::resolve(&path, target)?,
                _ => return Some(path),
            }
        }
        None
    }

    /// Returns the paths and texts of the licence files: the folder's own, or else its repository's.
    pub(crate) fn licence_texts(&self) -> Vec<(String, String)> {
        let read = |file: &ManifestFile| {
            let path = file.path().as_str();
            let bytes = self
                .follow(path)
                .and_then(|path| self.read(&path, TEXT_BYTES_MAX));
            (path.to_owned(), decode_lossy(&bytes.unwrap_or_default()))
        };
        let files = self.readable_files();
        let own: Vec<_> = files
            .filter(|file| is_licence(self.name_of(file)))
            .map(read)
            .collect();
        match &self.checkout {
            // Without the texts, no licence is suggested, and the author is asked.
            Some(checkout) if own.is_empty() => checkout.texts_at_top(is_licence).unwrap_or(own),
            _ => own,
        }
    }

    /// Returns the path of `file` in the folder.
    pub(super) fn name_of<'a>(&self, file: &'a ManifestFile) -> &'a str {
        &file.path().as_str()[self.prefix.len()..]
    }

    /// Opens `file` on disk, without following any link.
    fn open(&self, file: &ManifestFile) -> Result<File, Failure> {
        let opened = self.home.as_user(&self.folder, || {
            open_beneath(&self.folder, self.name_of(file))
        });
        opened.map_err(|error| {
            failure!(
                "error-import_invalid-document_unreadable",
                file = self.folder.display(),
                why = %error
            )
            .hint(msg!("hint-import_invalid-document_unreadable"))
        })
    }

    fn add_checkout(&mut self, checkout: &Checkout, remarks: &mut Remarks) -> Result<(), Failure> {
        let mut uncommitted = checkout.local_paths()?;
        let objects = checkout.objects()?;
        let attributes = Attributes::of(checkout, &objects)?;
        let targets = link_targets(checkout, &objects)?;
        let mut conversions: BTreeMap<&str, Vec<String>> = BTreeMap::new();
        let mut has_exports = false;
        for object in objects {
            let path = Path::new(std::ffi::OsStr::from_bytes(&object.path));
            let name = path.to_string_lossy();
            uncommitted.remove(&*name);

            match attributes.export_ignored(&object) {
                // Nobody may use a program without knowing its terms.
                Some(_) if is_licence_text(&name) || is_publiccode(&name) => {
                    remarks.warn(Remark::FilesExportKept, &*name);
                }
                Some(marked) => {
                    remarks.add(ProblemLevel::Note, Remark::FilesExportIgnored, marked);
                    self.withhold(&name, &object);
                    continue;
                }
                None => has_exports = true,
            }
            for conversion in attributes.conversions(&object) {
                conversions
                    .entry(conversion)
                    .or_default()
                    .push(name.to_string());
            }

            let mode = match object.mode.as_str() {
                _ if object.is_submodule() => {
                    remarks.warn(Remark::FilesSubmodules, path.to_string_lossy());
                    continue;
                }
                _ if object.is_link() && object.size > TARGET_BYTES_MAX => {
                    let why =
                        format!("{name}: a link's target has at most {TARGET_BYTES_MAX} bytes");
                    return Err(self.unfit(why));
                }
                _ if object.is_link() => link(&targets[&object.id]),
                "100755" => FileMode::Executable,
                _ => FileMode::Regular,
            };
            self.add(path, object.size, mode, Content::Blob { id: object.id })?;
        }

        if !has_exports {
            return Err(failure!(
                "error-import_invalid-export_ignored",
                file = self.folder.display()
            )
            .hint(msg!("hint-import_invalid-export_ignored")));
        }

        for (conversion, names) in conversions {
            remarks.warn(
                Remark::FilesAttributes,
                format!("{} ({conversion})", enumerate(&names)),
            );
        }
        for path in uncommitted {
            remarks.warn(Remark::FilesUncommitted, path);
        }
        for path in checkout.ignored_paths()? {
            remarks.add(ProblemLevel::Note, Remark::FilesIgnored, path);
        }
        Ok(())
    }

    /// Keeps a file readable that is not published. No entry could refer to one with an unfit name.
    fn withhold(&mut self, name: &str, object: &Object) {
        if object.is_regular_file()
            && let Ok(path) = format!("{}{name}", self.prefix).parse()
        {
            let file = ManifestFile::new(path, object.size, [0; 32], [0; 32]);
            let id = object.id.clone();
            self.withheld.push((file, Content::Blob { id }));
        }
    }

    fn add_folder(&mut self, at: &Path, remarks: &mut Remarks) -> Result<(), Failure> {
        let home = self.home.clone();
        let folder = self.folder.join(at);
        let failed = |error| io_failure(&folder, &error);
        // The author has not named this repository, and its working tree contains ignored files.
        if home.as_user(&folder, || is_repository(&folder)) {
            remarks.warn(Remark::FilesRepository, at.to_string_lossy());
            return Ok(());
        }
        if at.components().count() > PATH_PARTS_MAX {
            let why = format!(
                "{}: a path has at most {PATH_PARTS_MAX} parts",
                at.display()
            );
            return Err(self.unfit(why));
        }

        for entry in home
            .as_user(&folder, || fs::read_dir(&folder))
            .map_err(failed)?
        {
            let entry = entry.map_err(failed)?;
            let path = at.join(entry.file_name());
            if entry.file_name() == ".git" {
                remarks.warn(Remark::FilesRepository, path.to_string_lossy());
                continue;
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
                remarks.warn(Remark::FilesLeftOut, path.to_string_lossy());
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
        failure!("error-import_invalid-tree", file = self.folder.display(), %why)
            .hint(msg!("hint-import_invalid-tree"))
    }

    /// Copies the files to `target`. A link becomes a file that contains its target.
    pub(crate) fn copy_to(&self, target: &Path, remarks: &mut Remarks) -> Result<(), Failure> {
        let mut blobs = Vec::new();
        for (file, content) in &self.files {
            let path = file.path().as_str();
            match (file.mode(), content) {
                (FileMode::Link(link), _) => copy(link.as_bytes(), &target.join(path))?,
                (_, Content::Blob { id }) => blobs.push((id.as_str(), path)),
                (_, Content::Disk) => copy_file(&self.open(file)?, path, target)?,
            }
        }
        let Some(checkout) = &self.checkout else {
            return Ok(());
        };
        checkout.read_blobs(&blobs, |path, content| copy(content, &target.join(path)))?;

        let sparse = checkout.sparse_paths()?;
        for file in self.files() {
            let name = self.name_of(file);
            let path = target.join(file.path().as_str());
            let failed = |error| io_failure(&path, &error);
            let mut staged = BufReader::new(open_file(&path).map_err(failed)?);
            if staged.fill_buf().map_err(failed)?.starts_with(LFS_POINTER) {
                remarks.warn(Remark::FilesLfs, file.path().as_str());
            } else if !sparse.contains(name) && !self.is_unchanged(file, staged) {
                remarks.warn(Remark::FilesUncommitted, name);
            }
        }
        Ok(())
    }

    /// Whether the working tree has `file` as it was committed and `staged`. Asking git would run the
    /// repository's filters.
    fn is_unchanged(&self, file: &ManifestFile, staged: BufReader<File>) -> bool {
        if let FileMode::Link(_) = file.mode() {
            let path = self.folder.join(self.name_of(file));
            let target = self.home.as_user(&path, || path.read_link());
            return target.is_ok_and(|target| link(target.as_os_str().as_bytes()) == *file.mode());
        }
        self.open(file)
            .is_ok_and(|local| is_equal_without_returns(BufReader::new(local), staged))
    }
}

/// Reads the targets of the links among `objects`, by their ids, unless they are too long.
fn link_targets(
    checkout: &Checkout,
    objects: &[Object],
) -> Result<BTreeMap<String, Vec<u8>>, Failure> {
    let links = objects
        .iter()
        .filter(|object| object.is_link() && object.size <= TARGET_BYTES_MAX);
    let blobs: Vec<_> = links.map(|link| (link.id.as_str(), &link.id)).collect();

    let mut targets = BTreeMap::new();
    if !blobs.is_empty() {
        checkout.read_blobs(&blobs, |id, content| {
            let mut target = Vec::new();
            content
                .read_to_end(&mut target)
                .map_err(Failure::internal)?;
            targets.insert(String::clone(id), target);
            Ok(())
        })?;
    }
    Ok(targets)
}

/// Whether two files are equal apart from carriage returns, which git may add on checkout.
fn is_equal_without_returns(mut one: BufReader<File>, mut other: BufReader<File>) -> bool {
    // Going through single bytes is slow, so it begins only where the files differ.
    while let (Ok(part), Ok(other_part)) = (one.fill_buf(), other.fill_buf())
        && !part.is_empty()
        && part == other_part
    {
        let bytes = part.len();
        one.consume(bytes);
        other.consume(bytes);
    }
    let [one, other] = [one, other].map(|rest| {
        let bytes = rest.bytes().map_while(Result::ok);
        bytes.filter(|byte| *byte != b'\r')
    });
    one.eq(other)
}

/// A target that is not UTF-8 becomes empty, which is a hazard.
pub(super) fn link(target: &[u8]) -> FileMode {
    FileMode::Link(str::from_utf8(target).unwrap_or_default().into())
}
