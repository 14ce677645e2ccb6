//! `report`: a trial, an evaluation, a participation or feedback. Its results are its description.

use super::envelope::{ABOUT, FILES, MANIFEST, PAGES, PERIOD, SEARCHABLE, WORDS};
use super::{Facet, Field, Label, Schema, Shape};
use crate::vocabulary::{RECOMMENDATION, REPORT_TYPE};

pub(super) const REPORT: Schema = Schema {
    name: "report",
    de: Label::new("Bericht", "Berichte"),
    en: Label::new("report", "Reports"),
    shown_elsewhere: &["type"],
    facets: &[Facet::field("type"), Facet::field("recommendation")],
    overview: &[
        "about",
        "period",
        "partners",
        "participants",
        "recommendation",
        "limits",
    ],
    body: &[
        Field::required(
            "type",
            Shape::Term(&REPORT_TYPE),
            "Art des Berichts",
            "type of report",
        ),
        ABOUT,
        PERIOD,
        Field::optional(
            "partners",
            Shape::LangLine { max: 300 },
            "Partner, keine Personen",
            "partners, not persons",
        ),
        // A smaller number could identify individuals.
        Field::optional(
            "participants",
            Shape::Uint {
                min: 5,
                max: 10_000_000,
            },
            "Teilnehmende, ab 5",
            "participants, from 5",
        ),
        Field::optional(
            "recommendation",
            Shape::Term(&RECOMMENDATION),
            "Empfehlung",
            "recommendation",
        ),
        Field::optional("limits", Shape::LangText { max: 2000 }, "Grenzen", "limits"),
        FILES,
        MANIFEST,
        SEARCHABLE,
        WORDS,
        PAGES,
    ],
    ..Schema::DEFAULT
};
