//! `vouch`: an attestation that another publisher's identity is genuine. The catalog crate decides
//! which vouches count.

use kreisnetz_identity::{Ags, Class};

use super::check::Check;
use super::{Field, Label, Listing, Need, Origin, Path, Schema, Shape, slug};
use crate::vocabulary::{LEVEL, VOUCH_METHOD};

/// Levels that have an AGS.
const WITH_KEY: &[&str] = &["county", "city", "municipality"];

pub(super) const VOUCH: Schema = Schema {
    name: "vouch",
    de: Label::new("Bürgschaft", "Bürgschaften"),
    en: Label::new("vouch", "Vouches"),
    writers: &[Class::County],
    summary: Need::Optional,
    topics: Need::Optional,
    origin: Origin::Command,
    continuable: false,
    goes_stale: false,
    listing: Listing::Hidden,
    overview: &["class", "ags", "methods"],
    body: &[
        Field::required(
            "publisher",
            Shape::Digest,
            "für welche Kennung, 64 Ziffern",
            "publisher id, 64 characters",
        ),
        Field::required("class", Shape::Term(&LEVEL), "Art", "level"),
        Field::optional(
            "ags",
            Shape::Ags,
            "amtlicher Schlüssel, laut eigener Angabe",
            "official key, as claimed",
        )
        .needed(Need::exactly_when("class", WITH_KEY)),
        Field::required(
            "methods",
            Shape::list(&Shape::Term(&VOUCH_METHOD), 3),
            "wie die Prüfziffern verglichen wurden",
            "how the check digits were compared",
        ),
    ],
    rules: key_fits_class,
    ..Schema::DEFAULT
};

fn key_fits_class(check: &mut Check<'_>) {
    let Some((class, ags)) = check.body().text("class").zip(
        check
            .body()
            .text("ags")
            .and_then(|ags| ags.parse::<Ags>().ok()),
    ) else {
        return;
    };
    if WITH_KEY.contains(&class) && ags.is_municipality() != (class == "municipality") {
        let digits = if class == "municipality" { "8" } else { "5" };
        check.fault(
            Path::of("ags"),
            slug::AGS_LENGTH,
            [("expected", digits.to_owned())],
        );
    }
}
