//! Maps the logo and screenshots. Only local files are used. URLs are never fetched.

use kreisnetz_entries::path::SafePath;

use super::super::draft::{Draft, File};
use super::super::finding::slug;
use super::super::origin::Origin;
use super::super::reader::{Entry, Reader};

/// Maximum number of files per asset.
const FILES_MAX: usize = 64;

/// Adds a local file, such as a logo, to `draft`.
pub(crate) fn file(
    reader: &mut Reader<'_>,
    draft: &mut Draft,
    entry: &Entry<'_>,
    role: &'static str,
    origin: &Origin,
) {
    let Some(safe_path) = local_path(reader, entry) else {
        return;
    };

    let is_taken = |other: &str| {
        other
            .parse::<SafePath>()
            .is_ok_and(|other| other.folded() == safe_path.folded())
    };
    let path = safe_path.as_str().to_owned();
    if draft.files.iter().any(|file| is_taken(&file.path)) {
        return;
    }

    let available = origin.has_local_file(&path) && !origin.excludes(&path);
    if origin.excludes(&path) {
        reader.warn_value(entry, slug::FILE_NOT_TAKEN, &path);
    } else if !available {
        reader.warn_value(entry, slug::FILE_NOT_BESIDE, &path);
    }

    if draft.files.len() < FILES_MAX {
        draft.files.push(File {
            path,
            role,
            available,
        });
    }
}

/// Reads a path. Rejects URLs, unsafe paths and paths that contain personal data.
fn local_path(reader: &mut Reader<'_>, entry: &Entry<'_>) -> Option<SafePath> {
    let raw = reader.raw(entry)?;
    if raw.contains("://") {
        reader.warn_value(entry, slug::FILE_NOT_FETCHED, raw);
        return None;
    }

    let path = SafePath::parse_lenient(raw)
        .ok()
        .filter(|path| reader.personal_data.scrub(path.as_str(), "").removed == 0);
    if path.is_none() {
        reader.warn_value(entry, slug::FILE_PATH_INVALID, raw);
    }
    path
}
