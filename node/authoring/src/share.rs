//! `publish PATH`: shares a checkout, a folder, an archive or any other file as an asset.
//!
//! The commit gives facts, such as the version and its date. The author makes claims, such as the
//! summary and the licence, by answering a question or in a `publiccode.yml`. What a [`Share`] guesses
//! from a README or a licence text only prefills those questions.

pub mod document;
mod draft;
mod evidence;
pub mod fields;
mod notes;
mod packages;
mod predecessor;
mod published;
mod release;
mod statements;
mod suggestions;
mod versions;

use std::path::{Path, PathBuf};

use file_format::FileFormat;
use kreisnetz_api::failure::{Failure, failure};
use kreisnetz_api::i18n::msg;
use kreisnetz_api::{Problem, ProblemLevel};
use kreisnetz_entries::draft::is_excluded;
use kreisnetz_entries::encoding::decode;
use kreisnetz_entries::manifest::{FILE_BYTES_MAX, FileMode};
use kreisnetz_entries::path::{SafePath, WHOLE_FOLDER};
use kreisnetz_entries::readme;
use kreisnetz_home::{Home, io_failure};

pub use self::evidence::Evidence;
pub use self::notes::notes_of_file;
pub use self::predecessor::{OwnAsset, Predecessor};
pub use self::published::Published;

use crate::files::git::{self, Checkout};
use crate::files::names::{SPREADSHEETS, has_extension, is_publiccode};
use crate::files::remarks::{Remark, Remarks};
use crate::files::tree::Tree;

const DOCUMENTS: &[&str] = &[
    "pdf", "docx", "doc", "dotx", "odt", "ott", "rtf", "md", "txt", "pptx", "ppt", "odp", "bpmn",
    "jpg", "jpeg", "png",
];
const PACKAGES: &[&str] = &[
    "zip", "tar", "gz", "tgz", "xz", "bz2", "zst", "deb", "rpm", "jar", "war", "7z", "apk",
    "appimage", "exe", "msi", "phar", "whl",
];
/// Number of bytes at the start of a picture by which its format is recognised.
const FORMAT_BYTES: u64 = 64 << 10;
/// Number of bytes that are read of a README, a changelog, a licence or a `publiccode.yml`. Parsing
/// Markdown can take 300 times as much memory.
const DESCRIPTION_BYTES_MAX: u64 = 512 << 10;

/// A file or a folder that is to be shared.
#[derive(Debug)]
pub struct Share {
    home: Home,
    /// The path as the user wrote it.
    label: String,
    path: PathBuf,
    name: String,
    checkout: Option<Checkout>,
    /// The files of a folder. `None` for a file.
    tree: Option<Tree>,
    /// The files that were built from this folder of software.
    packages: Vec<Share>,
}

impl Share {
    /// Looks at `path` with the user's rights.
    ///
    /// # Errors
    ///
    /// `import_invalid` for a link, for nothing, and for a folder that has to go as an archive.
    pub fn open(home: &Home, path: &Path) -> Result<Self, Failure> {
        let label = path.display().to_string();
        let found = home.as_user(path, || {
            Ok((path.symlink_metadata()?, path.canonicalize()?))
        });
        let (metadata, absolute) = found.map_err(|error| io_failure(path, &error))?;
        if metadata.is_symlink() {
            return Err(
                failure!("error-import_invalid-document_link", file = path.display())
                    .hint(msg!("hint-import_invalid-document_link")),
            );
        }
        if metadata.len() > FILE_BYTES_MAX {
            return Err(
                failure!("error-too_large-file", file = label, limit = FILE_BYTES_MAX)
                    .hint(msg!("hint-too_large-file")),
            );
        }
        let name = absolute.file_name().unwrap_or_default().to_string_lossy();
        let name = SafePath::parse_lenient(&name)
            .map_or_else(|_| name.to_string(), |name| name.to_string());

        let mut checkout = None;
        let mut tree = None;
        if metadata.is_dir() {
            checkout = Checkout::open(home, path)?;
            let listed = Tree::list(
                home,
                path,
                checkout.clone(),
                String::new(),
                &mut Remarks::default(),
            )?;
            tree = Some(listed);
        }
        let is_empty = match &tree {
            Some(tree) => tree.files().next().is_none(),
            None => metadata.len() == 0,
        };
        if is_empty {
            return Err(
                failure!("error-import_invalid-empty", file = path.display())
                    .hint(msg!("hint-import_invalid-empty")),
            );
        }

        // Links stay unresolved, because `as_user` decides by the steps of a path whose rights
        // apply. Otherwise the home's owner could plant a link to a file that only the user may
        // read. A path such as `.` has no name of its own, so it has to be resolved.
        let path = if path.file_name().is_some() {
            std::path::absolute(path).unwrap_or(absolute)
        } else {
            absolute
        };
        Ok(Self {
            home: home.clone(),
            label: if label == WHOLE_FOLDER {
                name.clone()
            } else {
                label
            },
            path,
            name,
            checkout,
            tree,
            packages: Vec::new(),
        })
    }

    /// Whether the file `name` in `folder` is the `publiccode.yml` of a checkout.
    pub fn is_described_by(home: &Home, folder: &Path, name: &str) -> Result<bool, Failure> {
        if !is_publiccode(name) {
            return Ok(false);
        }
        let checkout = Checkout::open(home, folder)?;
        Ok(checkout.is_some_and(|checkout| {
            checkout.has_file(name) || home.as_user(folder, || git::is_top(folder))
        }))
    }

    pub fn name(&self) -> &str {
        &self.name
    }

    fn parent(&self) -> &Path {
        self.path.parent().unwrap_or(&self.path)
    }

    /// Returns the files from which texts and pictures may be read, also those that are not published.
    fn files(&self) -> impl Iterator<Item = &str> {
        let files = self.tree.iter().flat_map(Tree::readable_files);
        files.map(|file| file.path().as_str())
    }

    fn exported_files(&self) -> impl Iterator<Item = &str> {
        let files = self.tree.iter().flat_map(Tree::files);
        files.map(|file| file.path().as_str())
    }

    /// Returns the path of the README. A link to it has no text of its own.
    fn readme(&self) -> Option<&str> {
        let files = self.tree.iter().flat_map(Tree::readable_files);
        let texts = files.filter(|file| !matches!(file.mode(), FileMode::Link(_)));
        readme::pick(texts.map(|file| file.path().as_str()))
    }

    fn visible_files(&self) -> impl Iterator<Item = &str> {
        self.exported_files()
            .filter(|path| !path.split('/').any(is_excluded))
    }

    fn looks_like_software(&self) -> bool {
        if self.tree.is_none() {
            return has_extension(&self.name, PACKAGES);
        }
        !self.visible_files().all(is_document)
    }

    /// Returns the files at the top of the folder whose name in lower case `is_wanted`.
    fn top_files(&self, is_wanted: impl Fn(&str) -> bool) -> impl Iterator<Item = &str> {
        self.files()
            .filter(move |path| !path.contains('/') && is_wanted(&path.to_lowercase()))
    }

    /// Returns the one of [`Self::top_files`] with the shortest name.
    fn top_file(&self, is_wanted: impl Fn(&str) -> bool) -> Option<&str> {
        self.top_files(is_wanted)
            .min_by_key(|name| (name.len(), *name))
    }

    fn licence_texts(&self) -> Vec<(String, String)> {
        self.tree.iter().flat_map(Tree::licence_texts).collect()
    }

    pub fn has_licence_text(&self) -> bool {
        !self.licence_texts().is_empty()
    }

    fn bytes(&self, name: &str) -> Option<Vec<u8>> {
        let tree = self.tree.as_ref()?;
        let mut bytes = tree.read(&tree.follow(name)?, DESCRIPTION_BYTES_MAX)?;
        // A character that is cut in two would look like another encoding.
        if let Err(error) = str::from_utf8(&bytes)
            && error.error_len().is_none()
            && bytes.len() as u64 == DESCRIPTION_BYTES_MAX
        {
            bytes.truncate(error.valid_up_to());
        }
        Some(bytes)
    }

    /// Whether the file `name` is longer than what [`Self::bytes`] returns.
    fn is_read_in_part(&self, name: &str) -> bool {
        self.tree.as_ref().is_some_and(|tree| {
            let path = tree.follow(name).unwrap_or_default();
            let mut files = tree.readable_files();
            files.any(|file| file.path().as_str() == path && file.size() > DESCRIPTION_BYTES_MAX)
        })
    }

    /// Returns the text of a README or a changelog, or says that it is not UTF-8.
    fn read(&self, name: &str, problems: &mut Vec<Problem>) -> Option<String> {
        let text = decode(&self.bytes(name)?).ok();
        let remark = Remark::DocumentEncoding.message(name);
        let problem = Problem::new(ProblemLevel::Warning, &self.label, remark);
        if text.is_none() && !problems.contains(&problem) {
            problems.push(problem);
        }
        text
    }

    fn format_of(&self, path: &str) -> Option<FileFormat> {
        let start = self.tree.as_ref()?.read(path, FORMAT_BYTES)?;
        Some(FileFormat::from_bytes(start))
    }

    fn has_file(&self, path: &str) -> bool {
        self.exported_files().any(|file| file == path)
    }

    pub const fn is_checkout(&self) -> bool {
        self.checkout.is_some()
    }

    fn is_top(&self) -> bool {
        self.home.as_user(&self.path, || git::is_top(&self.path))
    }

    fn stem(&self) -> &str {
        if self.tree.is_some() {
            &self.name
        } else {
            suggestions::without_extension(&self.name)
        }
    }
}

fn is_document(path: &str) -> bool {
    has_extension(path, DOCUMENTS) || has_extension(path, SPREADSHEETS)
}
