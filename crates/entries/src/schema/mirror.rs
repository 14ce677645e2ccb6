//! The `mirror` field of an asset, and the rules that it relaxes.
//!
//! A mirrored asset copies a public description of third-party software. It may be incomplete,
//! because its publisher knows only that description. Size limits and the rules on personal data
//! still apply.

use super::{Field, Issue, Path, Shape, slug};
use crate::tree::TreeMap;

/// Name of the field that marks an asset as a copy from a public directory.
pub const KEY: &str = "mirror";
/// Maximum length of a source name in characters.
pub const SOURCE_CHARS_MAX: usize = 100;

pub(super) const FIELD: Field = Field::optional(
    KEY,
    Shape::Table(&[
        Field::required(
            "source",
            Shape::Line {
                max: SOURCE_CHARS_MAX,
            },
            "Quelle",
            "source",
        ),
        Field::required("as_of", Shape::PastDate, "Stand", "as of"),
        Field::optional(
            "delisted",
            Shape::Bool,
            "dort nicht mehr geführt",
            "no longer listed at the source",
        ),
    ]),
    "gespiegelt; wird von draft import --source gesetzt",
    "mirrored; set by draft import --source",
);

/// Fields that are required in regular assets but optional in mirrored ones.
pub(crate) const OPTIONAL: [&str; 4] = ["summary", "topics", "state", "maintenance"];

pub(crate) fn is_mirrored(root: &TreeMap) -> bool {
    root.map("body").is_some_and(|body| body.map(KEY).is_some())
}

/// Applies the validation rules for mirrored assets to `issues`. Removes the issues that do not
/// apply to mirrors, and adds one if the repository is missing.
pub(super) fn adjust(body: &TreeMap, issues: &mut Vec<Issue>) {
    let is_optional = |path: &Path| {
        OPTIONAL
            .iter()
            .any(|key| path.is_within(&Path::from_key(key)))
    };
    issues.retain(|issue| match issue.slug() {
        slug::NO_GERMAN | slug::NO_LICENCE_FILE => false,
        slug::MISSING | slug::MISSING_WHEN | slug::TEXT_TOO_SHORT => !is_optional(issue.path()),
        _ => true,
    });
    // The repository is needed to match the mirror with the maintainer's own entry.
    if body.get("repository").is_none() {
        issues.push(Issue::new(Path::from_key("repository"), slug::MISSING, []));
    }
}
