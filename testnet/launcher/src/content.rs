//! Example drafts and asset files from `testnet/content/<county>/`.
//!
//! Validation is left to `kreisnetz publish`. This module only determines the publication order,
//! since an entry must be published before another county can refer to it.

use std::path::{Path, PathBuf};
use std::{fs, io};

/// Keys whose values may refer to other entries.
const REFERENCE_KEYS: [&str; 4] = ["about", "funding", "successor", "uses"];

#[derive(Clone, Debug)]
pub struct Draft {
    county: String,
    slug: String,
    path: PathBuf,
    table: toml::Table,
}

/// Error reading or copying example content.
#[derive(Debug, thiserror::Error)]
pub enum ContentError {
    #[error("{}: {source}", .path.display())]
    Io { path: PathBuf, source: io::Error },
    #[error("{}: {source}", .path.display())]
    Toml {
        path: PathBuf,
        source: Box<toml::de::Error>,
    },
}

/// Returns a county's drafts sorted by slug, or an empty list if it has none.
pub fn load_drafts(county: &str) -> Result<Vec<Draft>, ContentError> {
    let folder = folder().join(county);
    if !folder.is_dir() {
        return Ok(Vec::new());
    }
    let mut drafts = Vec::new();
    for path in list_dir(&folder)? {
        if path
            .extension()
            .is_some_and(|extension| extension == "toml")
        {
            drafts.push(Draft::read(county, path)?);
        }
    }
    drafts.sort_by(|a, b| a.slug.cmp(&b.slug));
    Ok(drafts)
}

/// Returns the content directory, which has a subdirectory per county.
pub(crate) fn folder() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).with_file_name("content")
}

impl Draft {
    fn read(county: &str, path: PathBuf) -> Result<Self, ContentError> {
        let text = fs::read_to_string(&path).map_err(|source| ContentError::Io {
            path: path.clone(),
            source,
        })?;
        let table = toml::from_str(&text);
        let table = table.map_err(|source| ContentError::Toml {
            path: path.clone(),
            source: Box::new(source),
        })?;
        let slug = path
            .file_stem()
            .unwrap_or_default()
            .to_string_lossy()
            .into_owned();
        Ok(Self {
            county: county.to_owned(),
            slug,
            path,
            table,
        })
    }

    /// Returns the slug, which is the file stem.
    pub fn slug(&self) -> &str {
        &self.slug
    }

    /// Returns `county/slug`.
    pub(crate) fn reference(&self) -> String {
        format!("{}/{}", self.county, self.slug)
    }

    /// Returns the value of `key` if it is a string.
    #[cfg(test)]
    pub(crate) fn get_str(&self, key: &str) -> Option<&str> {
        self.table.get(key)?.as_str()
    }

    /// Returns whether the draft refers to another county's entry, which must be published first.
    pub(crate) fn has_foreign_references(&self) -> bool {
        self.references().any(|reference| {
            reference
                .split_once('/')
                .is_some_and(|(county, _)| county != self.county && !county.ends_with(':'))
        })
    }

    /// Copies the draft and its files into the `drafts` directory.
    pub fn copy_to(&self, drafts: &Path) -> Result<(), ContentError> {
        create_dir(drafts)?;
        copy(&self.path, &drafts.join(format!("{}.toml", self.slug)))?;
        let files_dir = self.path.with_extension("");
        if files_dir.is_dir() {
            copy_folder(&files_dir, &drafts.join(&self.slug))
        } else {
            Ok(())
        }
    }

    fn references(&self) -> impl Iterator<Item = &str> {
        let values = REFERENCE_KEYS.iter().filter_map(|key| self.table.get(*key));
        values.flat_map(|value| match value {
            toml::Value::Array(values) => values.iter().filter_map(toml::Value::as_str).collect(),
            other => other.as_str().into_iter().collect::<Vec<_>>(),
        })
    }
}

fn copy_folder(from: &Path, to: &Path) -> Result<(), ContentError> {
    create_dir(to)?;
    for path in list_dir(from)? {
        let target = to.join(path.file_name().unwrap_or_default());
        if path.is_dir() {
            copy_folder(&path, &target)?
        } else {
            copy(&path, &target)?
        }
    }
    Ok(())
}

fn list_dir(folder: &Path) -> Result<Vec<PathBuf>, ContentError> {
    let error = |source| ContentError::Io {
        path: folder.to_owned(),
        source,
    };
    let entries = fs::read_dir(folder).map_err(error)?;
    let mut paths: Vec<PathBuf> = entries
        .map(|entry| entry.map(|entry| entry.path()))
        .collect::<io::Result<_>>()
        .map_err(error)?;
    paths.sort();
    Ok(paths)
}

fn create_dir(folder: &Path) -> Result<(), ContentError> {
    fs::create_dir_all(folder).map_err(|source| ContentError::Io {
        path: folder.to_owned(),
        source,
    })
}

fn copy(from: &Path, to: &Path) -> Result<(), ContentError> {
    let copied = fs::copy(from, to);
    copied.map(|_| ()).map_err(|source| ContentError::Io {
        path: from.to_owned(),
        source,
    })
}

#[cfg(test)]
mod tests;
