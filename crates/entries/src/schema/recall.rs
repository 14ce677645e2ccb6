//! `recall`: a publisher's warning against versions of one of its own entries.
//!
//! Each recall has its own slug. It therefore outlives changes to the recalled entry, its
//! withdrawal, and a merge with a catalog that was restored from before the recall.

use super::check::Check;
use super::{Field, Label, Listing, Origin, Path, Schema, Shape, Targets, slug};

/// The field with the digests that a recall covers.
pub const DIGESTS_FIELD: &str = "release_digests";
/// Maximum number of digests in a recall.
pub const DIGESTS_MAX: usize = 32;

const TEXT: Shape = Shape::LangText { max: 500 };

pub(super) const RECALL: Schema = Schema {
    name: "recall",
    de: Label::new("Rückruf", "Rückrufe"),
    en: Label::new("recall", "Recalls"),
    has_title: false,
    origin: Origin::Command,
    listing: Listing::Hidden,
    overview: &["about", "versions", "reason", "all_clear"],
    body: &[
        Field::required(
            "about",
            Shape::Ref(Targets::Any),
            "betrifft, einen eigenen Eintrag",
            "concerns, an own entry",
        ),
        Field::optional(
            "versions",
            Shape::list(&Shape::Version, 32),
            "Versionen; ohne Angabe alle",
            "versions; defaults to all",
        ),
        Field::optional(
            DIGESTS_FIELD,
            Shape::list(&Shape::Digest, DIGESTS_MAX),
            "Prüfsummen, der Hauptdateien",
            "digests, of the main files",
        )
        .set_on_publish(),
        Field::required("reason", TEXT, "Grund", "reason"),
        Field::optional("all_clear", TEXT, "Entwarnung", "all-clear"),
    ],
    rules,
    ..Schema::DEFAULT
};

fn rules(check: &mut Check<'_>) {
    let is_checkable = check.author().is_some() && check.body().map("about").is_some();
    if is_checkable && !check.is_author("about.publisher") {
        check.report_at(Path::from_key("about"), slug::FOREIGN_RECALL, []);
    }
}
