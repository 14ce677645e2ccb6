//! `participation`: a public consultation with its results and outcome.

use super::check::Check;
use super::metrics::{PERIOD, check_period};
use super::{Expiry, Facet, Field, Kind, Label, Presence, Schema, Shape, Targets, WITH_AGS};
use crate::lifecycle;
use crate::vocabulary::{AUDIENCE, METHOD};

/// Smallest number of participants that an entry may state. A smaller number could identify
/// individuals.
const PARTICIPANTS_MIN: u64 = 5;
/// States in which all responses have been collected.
const CLOSED: &[&str] = &["closed", "answered"];

pub(super) const PARTICIPATION: Schema = Schema {
    name: "participation",
    de: Label::new("Beteiligung", "Beteiligungen"),
    en: Label::new("participation", "Participation"),
    writers: WITH_AGS,
    lifecycle: Some(&lifecycle::PARTICIPATION),
    expiry: Some(Expiry {
        path: "period.until",
        only_if_open: true,
    }),
    facets: &[
        Facet::field("method", "methods"),
        Facet::field("audience", "audience"),
        Facet::if_open("open_now"),
    ],
    overview: &[
        "question",
        "period",
        "methods",
        "participants",
        "results",
        "outcome",
    ],
    body: &[
        Field::required(
            "question",
            Shape::LangText { min: 1, max: 1000 },
            "Frage",
            "question",
        ),
        Field::required(
            "methods",
            Shape::list(&Shape::Term(&METHOD), 6),
            "Beteiligungswege; online, schriftlich oder vor Ort",
            "methods; online, on paper or in person",
        ),
        Field::required("period", PERIOD, "Zeitraum", "period"),
        Field::optional(
            "participants",
            Shape::Uint {
                min: PARTICIPANTS_MIN,
                max: 10_000_000,
            },
            "Teilnehmende; weniger als 5 als 5",
            "participants; enter 5 if fewer",
        )
        .with_presence(Presence::required_when("state", CLOSED)),
        Field::optional(
            "results",
            Shape::LangText { min: 1, max: 4000 },
            "Ergebnisse",
            "results",
        )
        .with_presence(Presence::required_when("state", CLOSED)),
        Field::optional(
            "outcome",
            Shape::LangText { min: 1, max: 4000 },
            "Umsetzung, oder Gründe dagegen",
            "outcome, or reasons for not acting",
        )
        .with_presence(Presence::required_when("state", &["answered"])),
        Field::optional(
            "audience",
            Shape::list(&Shape::Term(&AUDIENCE), 8),
            "Zielgruppe",
            "audience",
        ),
        Field::optional(
            "about",
            Shape::list(&Shape::Ref(Targets::Any), 8),
            "Gegenstand",
            "subject",
        ),
        Field::optional(
            "report",
            Shape::Ref(Targets::Only(&[Kind::Asset])),
            "Bericht: Lösung#Datei",
            "report: asset#file",
        ),
    ],
    rules,
    ..Schema::DEFAULT
};

fn rules(check: &mut Check<'_>) {
    check.require_part("report");
    check_period(check);
}
