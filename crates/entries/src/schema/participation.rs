//! `participation`: a public consultation with its results and outcome.

use super::check::Check;
use super::measured::{PERIOD, period_is_in_order};
use super::{Field, Need, Schema, Shape, WITH_AGS};
use crate::kind::Kind;
use crate::lifecycle;
use crate::vocabulary::{AUDIENCE, METHOD};

/// Minimum reported number of participants. Authors round smaller counts up so that individuals
/// cannot be identified.
const PARTICIPANTS_MIN: u64 = 5;
/// States in which all responses have been collected.
const CLOSED: &[&str] = &["closed", "answered"];

pub(super) const PARTICIPATION: Schema = Schema {
    kind: Kind::Participation,
    writers: WITH_AGS,
    life: Some(&lifecycle::PARTICIPATION),
    summary: Need::Required,
    description: Need::Optional,
    topics: Need::Required,
    contact: Need::Optional,
    body: &[
        Field::required(
            "question",
            Shape::LangText { min: 1, max: 1000 },
            "Frage",
            "question",
        ),
        Field::required(
            "methods",
            Shape::List {
                of: &Shape::Term(&METHOD),
                max: 6,
            },
            "Beteiligungswege; online, schriftlich oder vor Ort",
            "ways; online, on paper or in person",
        ),
        Field::required("period", PERIOD, "Zeitraum", "period"),
        Field::optional(
            "participants",
            Shape::Uint {
                min: PARTICIPANTS_MIN,
                max: 10_000_000,
            },
            "Teilnehmende; weniger als 5 als 5",
            "participants; fewer than 5 as 5",
        )
        .needed(Need::required_when("state", CLOSED)),
        Field::optional(
            "results",
            Shape::LangText { min: 1, max: 4000 },
            "Ergebnisse",
            "results",
        )
        .needed(Need::required_when("state", CLOSED)),
        Field::optional(
            "outcome",
            Shape::LangText { min: 1, max: 4000 },
            "Umsetzung, oder Gründe dagegen",
            "what was done, or why not",
        )
        .needed(Need::required_when("state", &["answered"])),
        Field::optional(
            "audience",
            Shape::List {
                of: &Shape::Term(&AUDIENCE),
                max: 8,
            },
            "Zielgruppe",
            "who is asked",
        ),
        Field::optional(
            "about",
            Shape::List {
                of: &Shape::Ref(&[]),
                max: 8,
            },
            "Gegenstand",
            "about what",
        ),
        Field::optional(
            "report",
            Shape::Ref(&["asset"]),
            "Bericht: Baustein#Datei",
            "report: asset#file",
        ),
    ],
    facets: &["method", "open_now"],
    rules,
};

fn rules(check: &mut Check<'_>) {
    check.names_a_part("report");
    period_is_in_order(check);
}
