//! `vouch`: an attestation that another publisher's identity is genuine. The catalog crate decides
//! which vouches count.

use super::check::Check;
use super::{COUNTIES_ONLY, Field, Label, Listing, Origin, Path, Schema, Shape, slug};
use crate::vocabulary::LEVEL;

pub(super) const VOUCH: Schema = Schema {
    name: "vouch",
    de: Label::new("Bürgschaft", "Bürgschaften"),
    en: Label::new("vouch", "Vouches"),
    writers: COUNTIES_ONLY,
    origin: Origin::Command,
    listing: Listing::Hidden,
    overview: &["class", "ags"],
    body: &[
        Field::required(
            "publisher",
            Shape::Digest,
            "Kennung des Herausgebers, 64 Zeichen",
            "publisher id, 64 characters",
        ),
        Field::required("class", Shape::Term(&LEVEL), "Art", "level"),
        Field::optional(
            "ags",
            Shape::Ags,
            "amtlicher Schlüssel, laut eigener Angabe",
            "official key, as claimed",
        ),
    ],
    rules: check_ags,
    ..Schema::DEFAULT
};

fn check_ags(check: &mut Check<'_>) {
    let Some(class) = check
        .body()
        .text("class")
        .filter(|class| LEVEL.term(class).is_some())
    else {
        return;
    };

    let digits = if class == "partner" { 0 } else { 5 };
    if check.body().text("ags").map_or(0, str::len) != digits {
        let args = [("expected", digits.to_string())];
        check.report_at(Path::from_key("ags"), slug::AGS_LENGTH, args);
    }
}
