//! The `mirror` field of an asset.
//!
//! A mirrored asset copies a public description of third-party software. It describes the product
//! that has its title and its `vendor`, and needs neither a German text nor a licence file.

use super::{Field, Shape};
use crate::tree::TreeMap;

/// Name of the field that marks an asset as a copy from a public directory.
pub const KEY: &str = "mirror";
/// Maximum length of a source name in characters.
const SOURCE_CHARS_MAX: usize = 100;

/// Maximum number of users that a mirror quotes from its source.
const USED_BY_MAX: usize = 200;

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
        Field::optional(
            "last_activity",
            Shape::PastDate,
            "letzte bekannte Änderung",
            "last known change",
        ),
        Field::optional("vendor", Shape::Line { max: 100 }, "Hersteller", "vendor"),
        Field::optional(
            "used_by",
            Shape::list(&Shape::Line { max: 100 }, USED_BY_MAX),
            "Nutzer laut Quelle",
            "users, according to the source",
        ),
    ]),
    "gespiegelt; wird von publish --starter gesetzt",
    "mirrored; set by publish --starter",
)
.set_by_command();

pub(crate) fn is_mirrored(root: &TreeMap) -> bool {
    root.map("body").is_some_and(|body| body.map(KEY).is_some())
}
