//! `recall`: a publisher's warning against one of its own entries, or against releases of it.
//!
//! Each recall has its own slug. It therefore outlives changes to the recalled entry, its
//! withdrawal, and a merge with a catalog that was restored from before the recall.

use super::check::Check;
use super::{Field, Label, Listing, Origin, Path, Schema, Shape, Targets, slug};
use crate::release_id::ID_DIGITS;

/// Maximum number of releases that one recall names.
pub const RECALLED_MAX: usize = 1_000;

const TEXT: Shape = Shape::LangText { max: 500 };

pub(super) const RECALL: Schema = Schema {
    name: "recall",
    de: Label::new("Rückruf", "Rückrufe"),
    en: Label::new("recall", "Recalls"),
    has_title: false,
    origin: Origin::Command,
    listing: Listing::Hidden,
    overview: &["about", "reason", "all_clear"],
    body: &[
        Field::required(
            "about",
            Shape::Ref(Targets::Any),
            "betrifft, einen eigenen Eintrag",
            "concerns, an own entry",
        ),
        Field::optional(
            "releases",
            Shape::list(&Shape::Line { max: ID_DIGITS }, RECALLED_MAX),
            "Versionen, als Kennungen",
            "releases, by their IDs",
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
