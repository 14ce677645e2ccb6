//! `vouch`: the statement that another publisher is who it claims to be. The catalog crate decides
//! which vouches count.

use jiff::ToSpan as _;
use kreisnetz_identity::Ags;

use super::check::Check;
use super::{Field, Need, Path, Schema, Shape, WITH_AGS, slug};
use crate::kind::Kind;
use crate::vocabulary::{LEVEL, VOUCH_METHOD};
use crate::{county, scalar};

/// Months for which a vouch is meant at most.
pub const VOUCH_MONTHS_MAX: i32 = 24;
/// Levels that have an AGS.
const WITH_KEY: &[&str] = &["county", "city", "municipality"];

pub(super) const VOUCH: Schema = Schema {
    kind: Kind::Vouch,
    writers: WITH_AGS,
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
        Field::required(
            "expires",
            Shape::Date,
            "gilt bis, höchstens 24 Monate",
            "valid until, at most 24 months",
        ),
    ],
    facets: &[],
    rules,
};

fn rules(check: &mut Check<'_>) {
    key_is_held(check);
    key_fits_class(check);
    ends_within_two_years(check);
}

/// Former keys do not do here: who declares one would make an AGS that nobody holds.
fn key_is_held(check: &mut Check<'_>) {
    let Some(ags) = check
        .body()
        .text("ags")
        .and_then(|ags| ags.parse::<Ags>().ok())
    else {
        return;
    };
    // A key that nobody declares either is told of already.
    if county::by_ags(ags).is_none() && check.is_known_ags(ags) {
        check.fault(
            Path::of("ags"),
            slug::UNKNOWN_AGS,
            [("actual", ags.to_string())],
        );
    }
}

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

fn ends_within_two_years(check: &mut Check<'_>) {
    let day = |text: Option<&str>| text.and_then(scalar::date);
    let Some((issued, end)) =
        day(check.root().text("issued")).zip(day(check.body().text("expires")))
    else {
        return;
    };
    let last = issued.saturating_add(VOUCH_MONTHS_MAX.months());
    if end > last {
        check.fault(
            Path::of("expires"),
            slug::DATE_TOO_FAR,
            [("limit", last.to_string()), ("actual", end.to_string())],
        );
    } else if end < issued {
        check.fault(
            Path::of("expires"),
            slug::DATE_PASSED,
            [("limit", issued.to_string()), ("actual", end.to_string())],
        );
    }
}
