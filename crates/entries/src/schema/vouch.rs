//! `vouch`: an attestation that another publisher's identity is genuine. The catalog crate decides
//! which vouches count.

use kreisnetz_identity::{Ags, Class};

use super::check::Check;
use super::{Field, Label, Listing, Origin, Path, Presence, Schema, Shape, slug};
use crate::vocabulary::LEVEL;

/// The administrative levels that have an AGS.
const LEVELS_WITH_AGS: &[&str] = &["county", "city", "municipality"];

pub(super) const VOUCH: Schema = Schema {
    name: "vouch",
    de: Label::new("Bürgschaft", "Bürgschaften"),
    en: Label::new("vouch", "Vouches"),
    writers: &[Class::County],
    summary: Presence::Optional,
    topics: Presence::Optional,
    origin: Origin::Command,
    continuable: false,
    can_go_stale: false,
    listing: Listing::Hidden,
    overview: &["class", "ags"],
    body: &[
        Field::required(
            "publisher",
            Shape::Digest,
            "Kennung des Anbieters, 64 Zeichen",
            "publisher id, 64 characters",
        ),
        Field::required("class", Shape::Term(&LEVEL), "Art", "level"),
        Field::optional(
            "ags",
            Shape::Ags,
            "amtlicher Schlüssel, laut eigener Angabe",
            "official key, as claimed",
        )
        .with_presence(Presence::exactly_when("class", LEVELS_WITH_AGS)),
    ],
    rules: check_ags_length,
    ..Schema::DEFAULT
};

fn check_ags_length(check: &mut Check<'_>) {
    let Some((class, ags)) = check.body().text("class").zip(
        check
            .body()
            .text("ags")
            .and_then(|ags| ags.parse::<Ags>().ok()),
    ) else {
        return;
    };
    if LEVELS_WITH_AGS.contains(&class) && ags.is_municipality() != (class == "municipality") {
        let digits = if class == "municipality" { "8" } else { "5" };
        check.report_at(
            Path::from_key("ags"),
            slug::AGS_LENGTH,
            [("expected", digits.to_owned())],
        );
    }
}
