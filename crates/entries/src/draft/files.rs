//! Builds the manifest of an asset from the file names in its draft.

use super::context::{Context, FileListing, FilesError};
use super::exclude::is_secret_name;
use crate::Slug;
use crate::manifest::{
    FILE_BYTES_MAX, FILES_MAX, IMAGE_BYTES_MAX, MANIFEST_BYTES_MAX, Manifest, ManifestError,
    ManifestFile,
};
use crate::path::SafePath;
use crate::schema::{Issue, Level, Path, slug};
use crate::tree::{Tree, TreeMap};

/// File roles that are displayed as images.
const IMAGE_ROLES: &[&str] = &["screenshot", "logo"];

/// Builds the manifest of the draft's files and adds its summary to the entry.
///
/// On failure, a placeholder is added. This keeps the schema check from reporting the same problem
/// again.
pub(super) fn add_manifest(
    root: &mut TreeMap,
    slug: &Slug,
    context: &dyn Context,
    strict: bool,
    issues: &mut Vec<Issue>,
) -> Option<Manifest> {
    let Some(Tree::Map(body)) = root.get_mut("body") else {
        return None;
    };
    body.get("files")?;
    let before = issues.len();
    let named = body.items("files").iter().enumerate();
    let listed: Vec<ManifestFile> = named
        .flat_map(|(index, file)| list_files(index, file, slug, context, strict, issues))
        .collect();
    let is_valid = issues[before..]
        .iter()
        .all(|issue| issue.level() != Level::Error);
    let manifest = if is_valid {
        build_manifest(listed, issues)
    } else {
        None
    };
    let summary = manifest
        .as_ref()
        .map_or_else(placeholder_summary, Manifest::summary);
    body.insert("manifest", summary);
    manifest
}

/// Warns about files in the draft's folder that would not be published.
pub(super) fn unlisted(root: &TreeMap, slug: &Slug, context: &dyn Context) -> Option<Issue> {
    let files = root.map("body").map_or(&[][..], |body| body.items("files"));
    let named: Vec<&str> = files
        .iter()
        .filter_map(|file| file.as_map()?.text("path"))
        .collect();
    let unnamed = context.unlisted_files(slug, &named);
    let args = [
        ("folder", format!("{slug}/")),
        ("first", unnamed.first()?.clone()),
        ("count", unnamed.len().to_string()),
    ];
    Some(Issue::new(
        Path::from_key("files"),
        slug::FILES_UNNAMED,
        args,
    ))
}

fn list_files(
    index: usize,
    file: &Tree,
    slug: &Slug,
    context: &dyn Context,
    strict: bool,
    issues: &mut Vec<Issue>,
) -> Vec<ManifestFile> {
    let at = Path::from_key("files").index(index).key("path");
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
        Ok(FileListing { files, .. }) if files.is_empty() => {
            issues.push(Issue::new(at, slug::FILE_MISSING, [name]))
        }
        Ok(FileListing {
            files: found,
            skipped,
        }) => {
            if file
                .text("role")
                .is_some_and(|role| IMAGE_ROLES.contains(&role))
            {
                issues.extend(
                    found
                        .iter()
                        .filter(|file| file.size() > IMAGE_BYTES_MAX)
                        .map(|file| image_too_large(&at, file)),
                );
            }
            let secrets = found
                .iter()
                .filter(|file| file.path().parts().last().is_some_and(is_secret_name));
            issues.extend(secrets.map(|file| {
                Issue::new(
                    at.clone(),
                    slug::FILE_SECRET,
                    [("path", file.path().to_string())],
                )
            }));
            issues.extend(skipped_warning(&at, &path, &skipped));
            return found;
        }
        Err(FilesError::Unchecked) if !strict => {
            issues.push(Issue::new(at, slug::FILES_UNCHECKED, [name]))
        }
        Err(FilesError::NotFound | FilesError::Unchecked) => {
            issues.push(Issue::new(at, slug::FILE_MISSING, [name]))
        }
        Err(FilesError::Person(path)) => {
            issues.push(Issue::new(at, slug::FILE_PERSON, [("path", path)]))
        }
        Err(FilesError::Secret(path)) => {
            issues.push(Issue::new(at, slug::FILE_SECRET, [("path", path)]))
        }
        Err(FilesError::Unreadable(detail)) => issues.push(Issue::new(
            at,
            slug::FILE_UNREADABLE,
            [name, ("detail", detail)],
        )),
    }
    Vec::new()
}

/// Returns a warning about the skipped files in `folder`, if any.
fn skipped_warning(at: &Path, folder: &SafePath, skipped: &[String]) -> Option<Issue> {
    let args = [
        ("path", folder.to_string()),
        ("first", skipped.first()?.clone()),
        ("count", skipped.len().to_string()),
    ];
    Some(Issue::new(at.clone(), slug::FILES_HIDDEN, args))
}

fn image_too_large(at: &Path, file: &ManifestFile) -> Issue {
    let args = [
        ("path", file.path().to_string()),
        ("limit", IMAGE_BYTES_MAX.to_string()),
        ("actual", file.size().to_string()),
    ];
    Issue::new(at.clone(), slug::IMAGE_TOO_LARGE, args)
}

fn build_manifest(listed: Vec<ManifestFile>, issues: &mut Vec<Issue>) -> Option<Manifest> {
    let at = Path::from_key("files");
    let bounds =
        |limit: u64, actual: u64| [("limit", limit.to_string()), ("actual", actual.to_string())];
    match Manifest::new(listed) {
        Ok(manifest) => return Some(manifest),
        // The reason for the empty list is reported elsewhere.
        Err(ManifestError::Empty) => {}
        Err(ManifestError::TooMany(count)) => issues.push(Issue::new(
            at,
            slug::FILES_TOO_MANY,
            bounds(FILES_MAX as u64, count as u64),
        )),
        Err(ManifestError::TooLarge(bytes)) => {
            issues.push(Issue::new(
                at,
                slug::FILES_TOO_LARGE,
                bounds(crate::manifest::ASSET_BYTES_MAX, bytes),
            ));
        }
        Err(ManifestError::DocumentTooLarge(bytes)) => {
            issues.push(Issue::new(
                at,
                slug::MANIFEST_TOO_LARGE,
                bounds(MANIFEST_BYTES_MAX as u64, bytes as u64),
            ));
        }
        Err(ManifestError::PathCollision(path)) => issues.push(Issue::new(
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
            issues.push(Issue::new(at, slug::FILE_TOO_LARGE, args));
        }
    }
    None
}

fn placeholder_summary() -> Tree {
    let map = [
        ("digest", Tree::Bytes(vec![0; 32])),
        ("bytes", Tree::Uint(0)),
        ("files", Tree::Uint(1)),
    ];
    Tree::Map(map.into_iter().collect())
}
