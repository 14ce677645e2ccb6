//! `support-offer` and `support-request`: support that is offered or sought.
//!
//! Both state an expiry date up to 12 months ahead, so that stale entries drop out of search
//! results.

use jiff::ToSpan as _;

use super::check::Check;
use super::{
    Expiry, Facet, Field, Kind, Label, Path, Presence, Schema, Shape, Targets, WITH_AGS, slug,
};
use crate::tree::TreeMap;
use crate::vocabulary::{SUPPORT_COST, SUPPORT_FORM};
use crate::{lifecycle, scalar};

/// Maximum validity period in months.
const MONTHS_MAX: i64 = 12;
/// States in which a support request must name the accepted offer.
const MATCHED: &[&str] = &["agreed", "fulfilled"];

const ABOUT: Field = Field::optional(
    "about",
    Shape::list(&Shape::Ref(Targets::Any), 8),
    "zugehörige Einträge",
    "related entries",
);
const FORMS: Field = Field::required(
    "forms",
    Shape::list(&Shape::Term(&SUPPORT_FORM), 7),
    "Art der Hilfe",
    "forms",
);

pub(super) const OFFER: Schema = Schema {
    name: "support-offer",
    de: Label::new("Hilfsangebot", "Hilfsangebote"),
    en: Label::new("support offer", "Support offers"),
    lifecycle: Some(&lifecycle::SUPPORT_OFFER),
    expiry: Some(Expiry {
        path: "valid_until",
        only_if_open: false,
    }),
    facets: &[
        Facet::field("support_form", "forms"),
        Facet::field("support_cost", "cost"),
        Facet::field("region", "laender"),
    ],
    overview: &["forms", "about", "cost", "places", "laender", "valid_until"],
    body: &[
        FORMS,
        Field::required("cost", Shape::Term(&SUPPORT_COST), "Kosten", "cost"),
        Field::required(
            "valid_until",
            Shape::Date,
            "gilt bis, höchstens 12 Monate",
            "valid until, up to 12 months ahead",
        ),
        ABOUT,
        Field::optional(
            "places",
            Shape::Uint { min: 0, max: 1000 },
            "Plätze",
            "places",
        ),
        Field::optional(
            "days_each",
            Shape::Uint { min: 0, max: 365 },
            "Tage je Platz",
            "days per place",
        ),
        Field::optional(
            "laender",
            Shape::list(&Shape::Land, 16),
            "Länder; ohne Angabe alle",
            "Länder; defaults to all",
        ),
    ],
    rules: |check| check_expiry_date(check, "valid_until", &["open", "paused"]),
    ..Schema::DEFAULT
};

pub(super) const REQUEST: Schema = Schema {
    name: "support-request",
    de: Label::new("Hilfegesuch", "Hilfegesuche"),
    en: Label::new("support request", "Support requests"),
    writers: WITH_AGS,
    lifecycle: Some(&lifecycle::SUPPORT_REQUEST),
    expiry: Some(Expiry {
        path: "deadline",
        only_if_open: false,
    }),
    facets: &[
        Facet::field("support_form", "forms"),
        Facet::computed("deadline", &[], deadline_month),
    ],
    overview: &["need", "forms", "about", "deadline", "matched"],
    body: &[
        FORMS,
        Field::required(
            "need",
            Shape::LangText { min: 1, max: 2000 },
            "Bedarf",
            "need",
        ),
        Field::required(
            "deadline",
            Shape::Date,
            "gesucht bis, höchstens 12 Monate",
            "deadline, up to 12 months ahead",
        ),
        ABOUT,
        Field::optional(
            "matched",
            Shape::Ref(Targets::Only(&[Kind::SupportOffer])),
            "angenommenes Hilfsangebot",
            "accepted offer",
        )
        .with_presence(Presence::required_when("state", MATCHED)),
    ],
    rules: |check| check_expiry_date(check, "deadline", &["open"]),
    ..Schema::DEFAULT
};

/// Returns the year and month of the deadline, such as `2027-03`.
fn deadline_month(body: &TreeMap) -> Vec<String> {
    let month = body.text("deadline").and_then(|date| date.rsplit_once('-'));
    month
        .map(|(month, _)| month.to_owned())
        .into_iter()
        .collect()
}

/// Checks that the expiry date in the field `key` is at most a year after the entry's modification
/// date.
///
/// If the entry's state is one of `active`, the expiry date also must not precede the modification
/// date.
fn check_expiry_date(check: &mut Check<'_>, key: &'static str, active: &[&str]) {
    let Some((end, today)) = check
        .body()
        .text(key)
        .and_then(scalar::date)
        .zip(check.root().text("modified").and_then(scalar::date))
    else {
        return;
    };
    let Ok(last) = today.checked_add(MONTHS_MAX.months()) else {
        return;
    };
    let is_active = check
        .root()
        .text("state")
        .is_some_and(|state| active.contains(&state));
    if end > last {
        check.report_at(
            Path::from_key(key),
            slug::DATE_TOO_FAR,
            [("limit", last.to_string()), ("actual", end.to_string())],
        );
    } else if is_active && end < today {
        check.report_at(
            Path::from_key(key),
            slug::DATE_PASSED,
            [("limit", today.to_string()), ("actual", end.to_string())],
        );
    }
}
