//! `pilot`: a trial with measurements before and after.
//!
//! Aborted pilots must also report their findings, since failures are as useful as successes.

use super::check::Check;
use super::envelope::COSTS_8;
use super::measured::{METRIC, PERIOD, metrics_have_numbers, period_is_in_order};
use super::{Facet, Field, Kind, Label, Need, Path, Schema, Shape, Targets, slug};
use crate::lifecycle;
use crate::tree::TreeMap;
use crate::vocabulary::{METHOD, RECOMMENDATION};

pub(super) const PILOT: Schema = Schema {
    name: "pilot",
    de: Label::new("Erprobung", "Erprobungen"),
    en: Label::new("pilot", "Pilots"),
    life: Some(&lifecycle::PILOT),
    goes_stale: false,
    facets: &[
        Facet::field("recommendation", "recommendation"),
        Facet::field("method", "methods"),
    ],
    overview: &[
        "about",
        "question",
        "findings",
        "recommendation",
        "period",
        "metrics",
        "costs",
    ],
    body: &[
        Field::required(
            "about",
            Shape::list(&Shape::Ref(Targets::Only(&[Kind::Service, Kind::Asset])), 4),
            "Gegenstand der Erprobung",
            "tested entries",
        ),
        Field::required("period", PERIOD, "Zeitraum", "period"),
        Field::required(
            "question",
            Shape::LangText { min: 1, max: 1000 },
            "Frage, die sie beantwortet",
            "research question",
        ),
        Field::required("metrics", Shape::list(&METRIC, 20), "Messgrößen", "metrics"),
        Field::optional(
            "findings",
            Shape::LangText { min: 1, max: 6000 },
            "Ergebnisse",
            "findings",
        )
        .needed(Need::required_when("state", &["completed", "aborted"])),
        Field::optional(
            "recommendation",
            Shape::Term(&RECOMMENDATION),
            "Empfehlung",
            "recommendation",
        )
        .needed(Need::required_when("state", &["completed"])),
        Field::optional(
            "measure",
            Shape::Ref(Targets::Only(&[Kind::Strategy])),
            "Maßnahme: Strategie#Kennung",
            "measure: strategy#id",
        ),
        Field::optional(
            "methods",
            Shape::list(&Shape::Term(&METHOD), 6),
            "Methoden",
            "methods",
        ),
        Field::optional("sites", Shape::list(&Shape::Ags, 32), "Orte", "sites"),
        Field::optional(
            "partners",
            Shape::list(&Shape::Org, 12),
            "Partner",
            "partners",
        ),
        Field::optional("costs", COSTS_8, "Kosten", "costs"),
        Field::optional(
            "report",
            Shape::Ref(Targets::Only(&[Kind::Asset])),
            "Bericht: Baustein#Datei",
            "report: asset#file",
        ),
    ],
    rules,
    ..Schema::DEFAULT
};

fn rules(check: &mut Check<'_>) {
    check.names_a_part("measure");
    check.names_a_part("report");
    period_is_in_order(check);
    metrics_have_numbers(check, "metrics");
    every_metric_was_measured(check);
}

fn every_metric_was_measured(check: &mut Check<'_>) {
    if check.root().text("state") != Some("completed") {
        return;
    }
    // Metrics without any value have already been reported.
    let is_unmeasured = |metric: &TreeMap| {
        metric.get("actual").is_none()
            && (metric.get("baseline").is_some() || metric.get("target").is_some())
    };
    let items = check.body().items("metrics").iter().enumerate();
    let missing: Vec<usize> = items
        .filter(|(_, item)| item.as_map().is_some_and(is_unmeasured))
        .map(|(place, _)| place)
        .collect();
    for place in missing {
        let words = [
            ("when", "state".to_owned()),
            ("value", "completed".to_owned()),
        ];
        check.fault(
            Path::of("metrics").index(place).key("actual"),
            slug::MISSING_WHEN,
            words,
        );
    }
}
