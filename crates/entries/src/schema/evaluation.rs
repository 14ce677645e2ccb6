//! `evaluation`: findings about one or more entries.
//!
//! Readers determine for themselves whether an evaluation is independent. `limitations` is required
//! so that findings cannot be presented without their caveats.

use super::check::Check;
use super::metrics::{METRIC, PERIOD, check_metrics, check_period};
use super::{Facet, Field, Kind, Label, Presence, Schema, Shape, Targets};
use crate::lifecycle;
use crate::vocabulary::{CRITERION, EVALUATION_TYPE, METHOD};

const SENTENCES_12: Shape = Shape::list(&Shape::LangLine { min: 1, max: 300 }, 12);

pub(super) const EVALUATION: Schema = Schema {
    name: "evaluation",
    de: Label::new("Evaluation", "Evaluationen"),
    en: Label::new("evaluation", "Evaluations"),
    lifecycle: Some(&lifecycle::EVALUATION),
    can_go_stale: false,
    documents: Some("report"),
    facets: &[
        Facet::field("type", "type"),
        Facet::field("criterion", "scores"),
    ],
    overview: &[
        "about",
        "lessons",
        "limitations",
        "scores",
        "period",
        "commissioned_by",
    ],
    body: &[
        Field::required(
            "type",
            Shape::Term(&EVALUATION_TYPE),
            "Art der Evaluation",
            "type of evaluation",
        ),
        Field::required(
            "about",
            Shape::list(&Shape::Ref(Targets::Any), 8),
            "Gegenstand",
            "subject",
        ),
        Field::required("period", PERIOD, "Zeitraum", "period"),
        Field::required(
            "commissioned_by",
            Shape::Org,
            "im Auftrag von",
            "commissioned by",
        ),
        Field::required("lessons", SENTENCES_12, "Erkenntnisse", "lessons learned"),
        Field::required(
            "limitations",
            Shape::LangText { min: 1, max: 2000 },
            "Grenzen der Aussage",
            "limitations",
        ),
        Field::optional(
            "scores",
            Shape::ScoreOf(&CRITERION),
            "Bewertung je Kriterium, 1 schwach bis 5 stark",
            "scores, 1 weak to 5 strong",
        )
        .with_presence(Presence::required_when("state", &["final"])),
        Field::optional(
            "report",
            Shape::Ref(Targets::Only(&[Kind::Asset])),
            "Bericht: Lösung#Datei",
            "report: asset#file",
        )
        .with_presence(Presence::required_when("state", &["final"])),
        Field::optional(
            "methods",
            Shape::list(&Shape::Term(&METHOD), 6),
            "Methoden",
            "methods",
        ),
        Field::optional(
            "indicators",
            Shape::list(&METRIC, 30),
            "Kennzahlen",
            "indicators",
        ),
        Field::optional(
            "recommendations",
            SENTENCES_12,
            "Empfehlungen",
            "recommendations",
        ),
    ],
    rules,
    ..Schema::DEFAULT
};

fn rules(check: &mut Check<'_>) {
    check.require_part("report");
    check_period(check);
    check_metrics(check, "indicators");
}
