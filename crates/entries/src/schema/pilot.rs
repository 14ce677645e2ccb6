//! `pilot`: a trial with measurements before and after.
//!
//! Aborted pilots must also report their findings, since failures are as useful as successes.

use super::check::Check;
use super::envelope::COSTS_8;
use super::metrics::{METRIC, PERIOD, check_metrics, check_period};
use super::{Facet, Field, Kind, Label, Path, Presence, Schema, Shape, Targets, slug};
use crate::lifecycle;
use crate::tree::TreeMap;
use crate::vocabulary::{METHOD, RECOMMENDATION};

pub(super) const PILOT: Schema = Schema {
    name: "pilot",
    de: Label::new("Erprobung", "Erprobungen"),
    en: Label::new("pilot", "Pilots"),
    lifecycle: Some(&lifecycle::PILOT),
    can_go_stale: false,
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
        .with_presence(Presence::required_when("state", &["completed", "aborted"])),
        Field::optional(
            "recommendation",
            Shape::Term(&RECOMMENDATION),
            "Empfehlung",
            "recommendation",
        )
        .with_presence(Presence::required_when("state", &["completed"])),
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
            "Bericht: Lösung#Datei",
            "report: asset#file",
        ),
    ],
    rules,
    ..Schema::DEFAULT
};

fn rules(check: &mut Check<'_>) {
    check.require_part("measure");
    check.require_part("report");
    check_period(check);
    check_metrics(check, "metrics");
    check_actual_values(check);
}

fn check_actual_values(check: &mut Check<'_>) {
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
        .map(|(index, _)| index)
        .collect();
    for index in missing {
        let args = [
            ("when", "state".to_owned()),
            ("value", "completed".to_owned()),
        ];
        check.report_at(
            Path::from_key("metrics").index(index).key("actual"),
            slug::MISSING_WHEN,
            args,
        );
    }
}
