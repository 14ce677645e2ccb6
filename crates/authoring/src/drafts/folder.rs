//! Finds and reads draft files.

use std::fs;
use std::io::ErrorKind;
use std::path::{Path, PathBuf};

use kreisnetz_api::failure::Failure;
use kreisnetz_entries::draft::DRAFT_BYTES_MAX;

use kreisnetz_home::{Home, decode, io_failure, is_absent, read_prefix};

pub(super) struct DraftFile {
    /// Path as displayed to the user.
    pub(super) display_path: String,
    pub(super) text: String,
    pub(super) path: PathBuf,
}

/// Reads the drafts in the given files or folders. Reads all drafts if none are given.
pub(super) fn read(
    home: &Home,
    drafts: &Path,
    named: &[PathBuf],
) -> Result<Vec<DraftFile>, Failure> {
    let mut paths = Vec::new();
    if named.is_empty() {
        paths.extend(list_drafts(drafts)?);
    }
    for path in named {
        // Also accept a bare slug, or a path relative to the home, which is how we display paths.
        let named = path
            .extension()
            .is_none()
            .then(|| drafts.join(path).with_extension("toml"))
            .filter(|path| path.is_file());
        if let (false, Some(named)) = (path.exists(), named) {
            paths.push(named);
            continue;
        }
        let path = if path.exists() {
            path.clone()
        } else {
            Some(home.resolve(path))
                .filter(|path| path.exists())
                .unwrap_or(path.clone())
        };
        if path.is_dir() {
            paths.extend(list_drafts(&path)?)
        } else {
            paths.push(path)
        }
    }
    paths
        .into_iter()
        .map(|path| {
            Ok(DraftFile {
                display_path: home.display_path(&path),
                text: read_draft(&path)?,
                path,
            })
        })
        .collect()
}

/// Returns the sorted paths of the drafts in `folder`. A missing folder counts as empty.
///
/// Skips subfolders, hidden files and dangling symlinks.
pub fn list_drafts(folder: &Path) -> Result<Vec<PathBuf>, Failure> {
    let entries = match fs::read_dir(folder) {
        Ok(entries) => entries,
        Err(error) if is_absent(folder, &error) => return Ok(Vec::new()),
        Err(error) => return Err(io_failure(folder, &error)),
    };
    let paths = entries.map(|entry| entry.map(|entry| entry.path()));
    let mut paths = paths
        .collect::<Result<Vec<_>, _>>()
        .map_err(|error| io_failure(folder, &error))?;
    let is_hidden = |path: &Path| {
        path.file_name()
            .is_some_and(|name| name.as_encoded_bytes().starts_with(b"."))
    };
    // Notepad appends `.txt` and Windows hides it. Include such files so that validation can report
    // them.
    let is_draft = |path: &Path| {
        path.to_str().is_some_and(|path| {
            path.to_lowercase()
                .trim_end_matches(".txt")
                .ends_with(".toml")
        })
    };
    // An inaccessible draft stays listed, so that reading it reports the error.
    let is_file = |path: &Path| match path.metadata() {
        Ok(found) => found.is_file(),
        Err(error) => error.kind() != ErrorKind::NotFound,
    };
    paths.retain(|path| is_draft(path) && !is_hidden(path) && is_file(path));
    paths.sort();
    Ok(paths)
}

/// Reads the text of a draft.
///
/// Invalid UTF-8 is replaced and an oversized file is truncated, but validation can still detect
/// both problems in the result.
pub fn read_draft(path: &Path) -> Result<String, Failure> {
    let limit = DRAFT_BYTES_MAX as u64 + 1;
    let bytes = read_prefix(path, limit).map_err(|error| io_failure(path, &error))?;
    Ok(decode(&bytes).unwrap_or_else(|_| String::from_utf8_lossy(&bytes).into_owned()))
}
