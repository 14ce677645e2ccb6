//! `vouch`: an attestation that another publisher's identity is genuine. The catalog crate decides
//! which vouches count.

use kreisnetz_identity::{Ags, Class};

use super::check::Check;
use super::{Field, Need, Path, Schema, Shape, slug};
use crate::kind::Kind;
use crate::vocabulary::{LEVEL, VOUCH_METHOD};

/// Levels that have an AGS.
const WITH_KEY: &[&str] = &["county", "city", "municipality"];

pub(super) const VOUCH: Schema = Schema {
    kind: Kind::Vouch,
    writers: &[Class::County],
    life: None,
    summary: Need::Optional,
    description: Need::Optional,
    topics: Need::Optional,
    contact: Need::Optional,
    body: &[
        Field::required(
            "publisher",
            Shape::Digest,
            "für welche Kennung, 64 Ziffern",
            "for which id, 64 digits",
        ),
        Field::required("class", Shape::Term(&LEVEL), "Art", "what it is"),
        Field::optional(
            "ags",
            Shape::Ags,
            "amtlicher Schlüssel, laut eigener Angabe",
            "key, as it claims",
        )
        .needed(Need::exactly_when("class", WITH_KEY)),
        Field::required(
            "methods",
            Shape::List {
                of: &Shape::Term(&VOUCH_METHOD),
                max: 3,
            },
            "wie die Prüfziffern verglichen wurden",
            "how the check digits were compared",
        ),
    ],
    facets: &[],
    rules: key_fits_class,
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
