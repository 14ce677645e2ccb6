//! Import parameters: the origin of the file and the importing publisher.

use std::collections::BTreeSet;
use std::fmt;

use kreisnetz_entries::path::SafePath;

use super::web;

/// Where the file came from.
#[derive(Clone, Debug, Default)]
pub struct Origin {
    label: String,
    repository: Option<String>,
    local_files: BTreeSet<String>,
    excluded: BTreeSet<String>,
    is_mirrored: bool,
}

/// A local file referenced by the publiccode.yml, to be copied into the draft folder.
#[derive(Clone, Debug, Eq, PartialEq)]
pub struct LocalFile {
    /// Path relative to the publiccode.yml, NFC-normalized and valid in a manifest.
    pub path: String,
    /// Role of the file: `logo` or `screenshot`.
    pub role: &'static str,
}

/// Publisher-specific import settings.
#[derive(Clone, Debug, Default)]
pub struct Context {
    /// The publisher's AGS, if known.
    pub ags: Option<String>,
    /// Suggested slug for the draft. If absent or invalid, it is derived from the software name.
    pub slug: Option<String>,
}

impl Origin {
    /// Creates an origin. `label` is the file name, such as `publiccode.yml` or `-`.
    pub fn new(label: &str) -> Self {
        Self {
            label: label.to_owned(),
            ..Self::default()
        }
    }

    /// Sets the Git remote that the file came from. The import uses it to detect forks.
    ///
    /// Credentials are removed. A remote without a public host name is ignored.
    pub fn with_repository(mut self, repository: &str) -> Self {
        self.repository = web::from_git_remote(repository);
        self
    }

    /// Adds the files available for import, as `/`-separated paths relative to the publiccode.yml.
    pub fn with_local_files(mut self, paths: impl IntoIterator<Item = String>) -> Self {
        self.local_files.extend(
            paths
                .into_iter()
                .filter_map(|path| Some(SafePath::parse_lenient(&path).ok()?.as_str().to_owned())),
        );
        self
    }

    /// Excludes files from the import. Paths must have the form used in [`LocalFile`].
    pub fn without_files(mut self, paths: impl IntoIterator<Item = String>) -> Self {
        self.excluded.extend(paths);
        self
    }

    /// Marks the import as mirrored, i.e. an unreviewed description of third-party software.
    ///
    /// The resulting draft contains no guessed values and no files.
    pub const fn mirrored(mut self) -> Self {
        self.is_mirrored = true;
        self
    }

    pub(crate) const fn is_mirrored(&self) -> bool {
        self.is_mirrored
    }

    /// Returns the name of the file.
    pub fn label(&self) -> &str {
        &self.label
    }

    pub(crate) fn repository(&self) -> Option<&str> {
        self.repository.as_deref()
    }

    pub(crate) fn has_local_file(&self, path: &str) -> bool {
        self.local_files.contains(path)
    }

    pub(crate) fn excludes(&self, path: &str) -> bool {
        self.excluded.contains(path)
    }
}

impl fmt::Display for Origin {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str(self.repository.as_deref().unwrap_or(&self.label))
    }
}
