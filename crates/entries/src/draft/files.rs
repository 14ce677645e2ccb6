//! Builds the manifest of an asset from the file names in its draft.

use super::context::{Context, FilesError, Found};
use super::unmeant::is_secret_name;
use crate::Slug;
use crate::manifest::{
    FILE_BYTES_MAX, FILES_MAX, IMAGE_BYTES_MAX, MANIFEST_BYTES_MAX, Manifest, ManifestError,
    ManifestFile,
};
use crate::path::SafePath;
use crate::schema::{Fault, Level, Path, slug};
use crate::tree::{Tree, TreeMap};

/// File roles that are displayed as images.
const IMAGES: &[&str] = &["screenshot", "logo"];

/// Builds the manifest and inserts its summary (digest, size, file count) into the body.
///
/// On failure, inserts a placeholder so that the schema check does not report the problem again.
pub(super) fn add_manifest(
    root: &mut TreeMap,
    slug: &Slug,
    context: &dyn Context,
    strict: bool,
    faults: &mut Vec<Fault>,
) -> Option<Manifest> {
    let Some(Tree::Map(body)) = root.get_mut("body") else {
        return None;
    };
    body.get("files")?;
    let before = faults.len();
    let named = body.items("files").iter().enumerate();
    let listed: Vec<ManifestFile> = named
        .flat_map(|(place, file)| list(place, file, slug, context, strict, faults))
        .collect();
    let is_sound = faults[before..]
        .iter()
        .all(|fault| fault.level() != Level::Error);
    let manifest = if is_sound {
        build(listed, faults)
    } else {
        None
    };
    let summary = manifest.as_ref().map_or_else(stand_in, Manifest::summary);
    body.insert("manifest", summary);
    manifest
}

/// Warns about files in the draft's folder that would not be published.
pub(super) fn unnamed(root: &TreeMap, slug: &Slug, context: &dyn Context) -> Option<Fault> {
    let files = root.map("body").map_or(&[][..], |body| body.items("files"));
    let named: Vec<&str> = files
        .iter()
        .filter_map(|file| file.as_map()?.text("path"))
        .collect();
    let unnamed = context.unnamed_files(slug, &named);
    let args = [
        ("folder", format!("{slug}/")),
        ("first", unnamed.first()?.clone()),
        ("count", unnamed.len().to_string()),
    ];
    Some(Fault::new(Path::of("files"), slug::FILES_UNNAMED, args))
}

fn list(
    place: usize,
    file: &Tree,
    slug: &Slug,
    context: &dyn Context,
    strict: bool,
    faults: &mut Vec<Fault>,
) -> Vec<ManifestFile> {
    let at = Path::of("files").index(place).key("path");
    let Some(file) = file.as_map() else {
        return Vec::new();
    };
    // Unsafe paths are reported by the schema check.
    let Some(path) = file
        .text("path")
        .and_then(|path| path.parse::<SafePath>().ok())
    else {
        return Vec::new();
    };
    let name = ("path", path.to_string());
    match context.files(slug, &path) {
        Ok(Found { files, .. }) if files.is_empty() => {
            faults.push(Fault::new(at, slug::FILE_MISSING, [name]))
        }
        Ok(Found {
            files: found,
            left_out,
        }) => {
            if file.text("role").is_some_and(|role| IMAGES.contains(&role)) {
                faults.extend(
                    found
                        .iter()
                        .filter(|file| file.size() > IMAGE_BYTES_MAX)
                        .map(|file| too_large_image(&at, file)),
                );
            }
            let secrets = found
                .iter()
                .filter(|file| file.path().parts().last().is_some_and(is_secret_name));
            faults.extend(secrets.map(|file| {
                Fault::new(
                    at.clone(),
                    slug::FILE_SECRET,
                    [("path", file.path().to_string())],
                )
            }));
            faults.extend(hidden(&at, &path, &left_out));
            return found;
        }
        Err(FilesError::Unchecked) if !strict => {
            faults.push(Fault::new(at, slug::FILES_UNCHECKED, [name]))
        }
        Err(FilesError::NotFound | FilesError::Unchecked) => {
            faults.push(Fault::new(at, slug::FILE_MISSING, [name]))
        }
        Err(FilesError::Person(path)) => {
            faults.push(Fault::new(at, slug::FILE_PERSON, [("path", path)]))
        }
        Err(FilesError::Secret(path)) => {
            faults.push(Fault::new(at, slug::FILE_SECRET, [("path", path)]))
        }
        Err(FilesError::Unreadable(detail)) => faults.push(Fault::new(
            at,
            slug::FILE_UNREADABLE,
            [name, ("detail", detail)],
        )),
    }
    Vec::new()
}

/// Reports the files skipped in a folder. The author can include one by naming it explicitly.
fn hidden(at: &Path, folder: &SafePath, left_out: &[String]) -> Option<Fault> {
    let args = [
        ("path", folder.to_string()),
        ("first", left_out.first()?.clone()),
        ("count", left_out.len().to_string()),
    ];
    Some(Fault::new(at.clone(), slug::FILES_HIDDEN, args))
}

fn too_large_image(at: &Path, file: &ManifestFile) -> Fault {
    let args = [
        ("path", file.path().to_string()),
        ("limit", IMAGE_BYTES_MAX.to_string()),
        ("actual", file.size().to_string()),
    ];
    Fault::new(at.clone(), slug::IMAGE_TOO_LARGE, args)
}

fn build(listed: Vec<ManifestFile>, faults: &mut Vec<Fault>) -> Option<Manifest> {
    let at = Path::of("files");
    let bounds =
        |limit: u64, actual: u64| [("limit", limit.to_string()), ("actual", actual.to_string())];
    match Manifest::new(listed) {
        Ok(manifest) => return Some(manifest),
        // The reason for the empty list is reported elsewhere.
        Err(ManifestError::Empty) => {}
        Err(ManifestError::TooMany(count)) => faults.push(Fault::new(
            at,
            slug::FILES_TOO_MANY,
            bounds(FILES_MAX as u64, count as u64),
        )),
        Err(ManifestError::TooLarge(bytes)) => {
            faults.push(Fault::new(
                at,
                slug::FILES_TOO_LARGE,
                bounds(crate::manifest::ASSET_BYTES_MAX, bytes),
            ));
        }
        Err(ManifestError::DocumentTooLarge(bytes)) => {
            faults.push(Fault::new(
                at,
                slug::MANIFEST_TOO_LARGE,
                bounds(MANIFEST_BYTES_MAX as u64, bytes as u64),
            ));
        }
        Err(ManifestError::Twice(path)) => faults.push(Fault::new(
            at,
            slug::FILE_TWICE,
            [("path", path.to_string())],
        )),
        Err(ManifestError::FileTooLarge { path, size }) => {
            let args = [
                ("path", path.to_string()),
                ("limit", FILE_BYTES_MAX.to_string()),
                ("actual", size.to_string()),
            ];
            faults.push(Fault::new(at, slug::FILE_TOO_LARGE, args));
        }
    }
    None
}

fn stand_in() -> Tree {
    let map = [
        ("digest", Tree::Bytes(vec![0; 32])),
        ("bytes", Tree::Uint(0)),
        ("files", Tree::Uint(1)),
    ];
    Tree::Map(map.into_iter().collect())
}
