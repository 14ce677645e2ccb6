//! The field `mirror` of an asset, and the rules that it changes.
//!
//! A mirrored asset repeats what a public file says about somebody else's software. Its publisher
//! cannot know what the file leaves out, so it may be incomplete. All upper limits and the rules
//! on personal data apply as they do everywhere.

use super::{Fault, Field, Path, Shape, slug};
use crate::tree::TreeMap;

/// Name of the field.
pub const KEY: &str = "mirror";
/// Characters of the name of a source at most.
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
        Field::required("as_of", Shape::FactDate, "Stand", "as of"),
        Field::optional(
            "delisted",
            Shape::Bool,
            "dort nicht mehr geführt",
            "no longer listed there",
        ),
    ]),
    "gespiegelt; wird von draft import --source gesetzt",
    "mirrored; set by draft import --source",
);

/// Fields that other assets must fill, and a mirrored one need not.
const OPTIONAL: [&str; 10] = [
    "summary",
    "description",
    "topics",
    "state",
    "licence",
    "version",
    "operating_models",
    "privacy",
    "maintenance",
    "software",
];

/// Says whether this is the tree of a mirrored entry.
pub(crate) fn is_mirrored(root: &TreeMap) -> bool {
    root.map("body").is_some_and(|body| body.map(KEY).is_some())
}

/// Turns the faults of an ordinary asset into those of a mirrored one.
pub(super) fn adjust(body: &TreeMap, faults: &mut Vec<Fault>) {
    let is_optional = |path: &Path| OPTIONAL.iter().any(|key| path.is_within(&Path::of(key)));
    faults.retain(|fault| match fault.slug() {
        slug::NO_GERMAN | slug::NO_LICENCE_FILE => false,
        slug::MISSING | slug::MISSING_WHEN | slug::TEXT_TOO_SHORT => !is_optional(fault.path()),
        _ => true,
    });
    // The maker's own entry is recognised by it.
    if body.get("repository").is_none() {
        faults.push(Fault::new(Path::of("repository"), slug::MISSING, []));
    }
}
