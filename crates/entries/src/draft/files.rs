//! Builds the manifest of an asset from the file names in its draft.

use super::context::{Context, ListedFile};
use crate::Slug;
use crate::kind::Kind;
use crate::manifest::{
    FILE_BYTES_MAX, FILES_MAX, IMAGE_BYTES_MAX, MANIFEST_BYTES_MAX, Manifest, ManifestError,
    ManifestFile,
};
use crate::path::SafePath;
use crate::readme;
use crate::schema::{Issue, Level, Path, slug};
use crate::tree::{Tree, TreeMap};
use crate::vocabulary::AssetType;
use crate::vocabulary::MAIN_ROLES;

/// File roles that are displayed as images.
const IMAGE_ROLES: &[&str] = &["screenshot", "logo"];

/// Returns the listed files. The schema check reports those with an unsafe path.
pub(super) fn listed(body: &TreeMap) -> Vec<ListedFile> {
    let files = body
        .items("files")
        .iter()
        .enumerate()
        .filter_map(|(index, item)| {
            let file = item.as_map()?;
            Some(ListedFile {
                key: Path::from_key("files").index(index).key("path"),
                path: SafePath::parse_listed(file.text("path")?).ok()?,
                index,
                is_main: file
                    .text("role")
                    .is_some_and(|role| MAIN_ROLES.contains(&role)),
                is_licence: file.text("role") == Some("licence"),
                is_picture: is_picture(item),
            })
        });
    files.collect()
}

/// The files of a draft. Only an asset keeps its pictures apart, so that they belong to no release.
#[derive(Clone, Debug, Default)]
pub(super) struct Manifests {
    pub(super) files: Option<Manifest>,
    pub(super) pictures: Option<Manifest>,
}

/// Whether `item` of the field `files` is a logo or a screenshot.
pub(crate) fn is_picture(item: &Tree) -> bool {
    item.as_map()
        .and_then(|file| file.text("role"))
        .is_some_and(|role| IMAGE_ROLES.contains(&role))
}

/// Builds the manifests of the draft's files and adds their summaries to the entry.
///
/// On failure, a placeholder is added. This keeps the schema check from reporting the same problem
/// again.
pub(super) fn add_manifests(
    root: &mut TreeMap,
    kind: Kind,
    slug: &Slug,
    context: &dyn Context,
    issues: &mut Vec<Issue>,
) -> Manifests {
    let mut manifests = Manifests::default();
    let Some(Tree::Map(body)) = root.get_mut("body") else {
        return manifests;
    };
    if body.get("files").is_none() {
        return manifests;
    }

    let (pictures, files): (Vec<_>, Vec<_>) = listed(body)
        .into_iter()
        .partition(|file| file.is_picture && kind == Kind::Asset);
    let mut add = |key: &str, listed: &[ListedFile]| {
        let before = issues.len();
        let found = find_files(listed, slug, context, issues);
        let is_valid = issues[before..]
            .iter()
            .all(|issue| issue.level() != Level::Error);
        let manifest = if is_valid {
            build_manifest(found, issues)
        } else {
            None
        };
        body.insert(
            key,
            manifest
                .as_ref()
                .map_or_else(placeholder_summary, Manifest::summary),
        );
        manifest
    };
    if !files.is_empty() || pictures.is_empty() {
        manifests.files = add("manifest", &files);
    }
    if !pictures.is_empty() {
        manifests.pictures = add("pictures", &pictures);
    }

    let is_software = body.text("type") == Some(AssetType::Software.value());
    if is_software && let Some(path) = manifests.files.as_ref().and_then(readme::in_manifest) {
        body.insert("readme", Tree::from(path));
    }
    manifests
}

/// Looks up the `listed` files. Reports missing files and oversized pictures.
fn find_files(
    listed: &[ListedFile],
    slug: &Slug,
    context: &dyn Context,
    issues: &mut Vec<Issue>,
) -> Vec<ManifestFile> {
    let mut found = Vec::new();
    for file in listed {
        let files = context.files(slug, file);
        if files.is_empty() {
            issues.push(Issue::new(
                file.key.clone(),
                slug::FILE_MISSING,
                [("path", file.path.to_string())],
            ));
        }
        for image in &files {
            if file.is_picture && image.size() > IMAGE_BYTES_MAX {
                issues.push(image_too_large(&file.key, image));
            }
        }
        found.extend(files);
    }
    found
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
    let error = match Manifest::new(listed) {
        Ok(manifest) => return Some(manifest),
        Err(error) => error,
    };

    let at = Path::from_key("files");
    let bounds =
        |limit: u64, actual: u64| [("limit", limit.to_string()), ("actual", actual.to_string())];
    let issue = match error {
        // The reason for the empty list is reported elsewhere.
        ManifestError::Empty => return None,
        ManifestError::TooMany(count) => {
            let args = bounds(FILES_MAX as u64, count as u64);
            Issue::new(at, slug::FILES_TOO_MANY, args)
        }
        ManifestError::TooLarge(bytes) => {
            let args = bounds(crate::manifest::ASSET_BYTES_MAX, bytes);
            Issue::new(at, slug::FILES_TOO_LARGE, args)
        }
        ManifestError::DocumentTooLarge(bytes) => {
            let args = bounds(MANIFEST_BYTES_MAX as u64, bytes as u64);
            Issue::new(at, slug::MANIFEST_TOO_LARGE, args)
        }
        ManifestError::PathCollision(path) => {
            Issue::new(at, slug::FILE_TWICE, [("path", path.to_string())])
        }
        ManifestError::FileTooLarge { path, size } => {
            let args = [
                ("path", path.to_string()),
                ("limit", FILE_BYTES_MAX.to_string()),
                ("actual", size.to_string()),
            ];
            Issue::new(at, slug::FILE_TOO_LARGE, args)
        }
    };
    issues.push(issue);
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
