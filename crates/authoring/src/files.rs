//! Lists the files of an asset, which are stored in a folder next to its draft.

use std::ffi::OsString;
use std::io::Read;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use kreisnetz_blobs::{ScanError, ScannedFile};
use kreisnetz_entries::Slug;
use kreisnetz_entries::draft::{FileListing, FilesError, contains_secret, is_excluded};
use kreisnetz_entries::manifest::ManifestFile;
use kreisnetz_entries::path::SafePath;
use kreisnetz_interop::publiccode::{BYTES_MAX, has_personal_data};

/// Number of bytes at the start of each file that are scanned for secrets.
const SECRET_SCAN_BYTES: u64 = 64 * 1024;

/// The uploaded and published files of a proposed asset. Uploads take precedence.
#[derive(Clone, Debug)]
pub(crate) struct ProposalFiles {
    pub(crate) uploads: PathBuf,
    pub(crate) published: Arc<[ManifestFile]>,
}

/// Lists and hashes the files of assets in the drafts folder.
pub struct FileLister {
    drafts: PathBuf,
    pub(crate) proposal: Option<ProposalFiles>,
}

impl FileLister {
    pub fn new(drafts: PathBuf) -> Self {
        Self {
            drafts,
            proposal: None,
        }
    }

    /// Lists the files at `path`, which is relative to the folder of the asset `slug`.
    pub fn list(&self, slug: &Slug, path: &SafePath) -> Result<FileListing, FilesError> {
        let folder = self.folder(slug);
        if let Some(proposal) = &self.proposal
            && !folder.join(path.as_str()).exists()
        {
            let published = proposal.published.iter();
            let files = published.filter(|file| file.path().is_within(path));
            return Ok(FileListing {
                files: files.cloned().collect(),
                skipped: Vec::new(),
            });
        }
        let scanned =
            kreisnetz_blobs::scan_excluding(&folder, &[path.as_str()], is_excluded, |_| {});
        let (scanned, left_out) = scanned.map_err(|error| match error {
            ScanError::NotFound { .. } => FilesError::NotFound,
            error => FilesError::Unreadable(error.to_string()),
        })?;
        let file = |file: ScannedFile| {
            let unreadable = |reason: &dyn std::fmt::Display| {
                FilesError::Unreadable(format!("{}: {reason}", file.path()))
            };
            let mut prefix = Vec::new();
            let opened = kreisnetz_blobs::open_beneath(&folder, file.path())
                .map_err(|error| unreadable(&error))?;
            opened
                .take(SECRET_SCAN_BYTES)
                .read_to_end(&mut prefix)
                .map_err(|error| unreadable(&error))?;
            if contains_secret(&prefix) {
                return Err(FilesError::Secret(file.path().to_owned()));
            }
            let path = file.path().parse().map_err(|error| unreadable(&error))?;
            Ok(ManifestFile::new(
                path,
                file.size(),
                *file.sha256(),
                *file.blake3(),
            ))
        };
        let (mut files, mut left_out) = (Vec::new(), left_out);
        for scanned in scanned {
            let is_named = scanned.path() == path.as_str();
            if is_publiccode(scanned.path()) && self.contains_personal_data(&folder, scanned.path())
            {
                if is_named {
                    return Err(FilesError::Person(scanned.path().to_owned()));
                }
                left_out.push(scanned.path().to_owned());
            } else {
                files.push(file(scanned)?);
            }
        }
        Ok(FileListing {
            files,
            skipped: left_out,
        })
    }

    /// Returns the paths in the asset's folder that are missing from `named`.
    pub fn unlisted(&self, slug: &Slug, named: &[&str]) -> Vec<String> {
        let folder = self.folder(slug);
        let named: Vec<&Path> = named.iter().map(Path::new).collect();
        let (mut unnamed, mut pending) = (Vec::new(), vec![PathBuf::new()]);
        while let Some(parent) = pending.pop() {
            for name in visible_names(&folder.join(&parent)) {
                let path = parent.join(name);
                if named.contains(&path.as_path()) {
                    continue;
                }
                let full = folder.join(&path);
                if named.iter().any(|named| named.starts_with(&path)) {
                    pending.push(path);
                } else if !full.is_dir() || visible_names(&full).next().is_some() {
                    unnamed.push(path.display().to_string());
                }
            }
        }
        unnamed.sort();
        unnamed
    }

    fn folder(&self, slug: &Slug) -> PathBuf {
        match &self.proposal {
            Some(proposal) => proposal.uploads.clone(),
            None => self.drafts.join(slug.as_str()),
        }
    }

    fn contains_personal_data(&self, folder: &Path, path: &str) -> bool {
        let mut bytes = Vec::new();
        let read = kreisnetz_blobs::open_beneath(folder, path)
            .map(|file| file.take(BYTES_MAX as u64).read_to_end(&mut bytes));
        matches!(read, Ok(Ok(_))) && has_personal_data(&bytes)
    }
}

fn visible_names(folder: &Path) -> impl Iterator<Item = OsString> + use<> {
    let entries = std::fs::read_dir(folder).into_iter().flatten().flatten();
    entries
        .map(|entry| entry.file_name())
        .filter(|name| !is_excluded(&name.to_string_lossy()))
}

fn is_publiccode(path: &str) -> bool {
    path.rsplit('/').next().is_some_and(|name| {
        matches!(
            name.to_lowercase().as_str(),
            "publiccode.yml" | "publiccode.yaml"
        )
    })
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use std::fs;

    use super::*;

    #[test]
    fn listing_excludes_hidden_and_sensitive_files() {
        let drafts = tempfile::tempdir().unwrap();
        let folder = drafts.path().join("kuubu/quellen");
        fs::create_dir_all(folder.join(".git")).unwrap();
        for name in ["README.md", "~$README.docx", ".env", ".git/config"] {
            fs::write(folder.join(name), "x").unwrap();
        }
        let lister = FileLister::new(drafts.path().to_owned());
        let list = |path: &str| lister.list(&"kuubu".parse().unwrap(), &path.parse().unwrap());
        let found = list("quellen").unwrap();
        assert_eq!(
            found
                .files
                .iter()
                .map(|file| file.path().as_str())
                .collect::<Vec<_>>(),
            ["quellen/README.md"]
        );
        assert_eq!(
            found.skipped,
            ["quellen/.env", "quellen/.git", "quellen/~$README.docx"]
        );
        assert_eq!(
            list("quellen/.git/config").unwrap().files.len(),
            1,
            "an explicitly named hidden file is included"
        );
        fs::write(
            folder.join("publiccode.yml"),
            "name: kuubu\nmaintenance: {contacts: [{name: Erika Muster}]}\n",
        )
        .unwrap();
        assert_eq!(
            list("quellen").unwrap().skipped.last().unwrap(),
            "quellen/publiccode.yml",
            "the file contains personal data"
        );
        assert_eq!(
            list("quellen/publiccode.yml").unwrap_err(),
            FilesError::Person("quellen/publiccode.yml".to_owned())
        );
        fs::write(folder.join("zugang.txt"), "-----BEGIN PRIVATE KEY-----").unwrap();
        assert_eq!(
            list("quellen").unwrap_err(),
            FilesError::Secret("quellen/zugang.txt".to_owned())
        );
    }
}
