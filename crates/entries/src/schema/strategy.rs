//! `strategy`: goals and measures, with their state.
//!
//! Measure ids are permanent. A published measure cannot be removed, only marked as `dropped`.

use std::collections::BTreeSet;

use super::check::Check;
use super::metrics::{METRIC, PERIOD, check_metrics_in, check_period, check_period_in};
use super::{
    Facet, Field, Issue, Kind, Label, Path, Presence, Schema, Shape, Targets, WITH_AGS, slug,
};
use crate::lifecycle;
use crate::tree::TreeMap;
use crate::vocabulary::{MEASURE_STATE, TOPIC};

/// States in which a strategy must have the `approval` and `document` fields.
const APPROVED: &[&str] = &["approved", "updated"];

pub(super) const STRATEGY: Schema = Schema {
    name: "strategy",
    de: Label::new("Digitalisierungsstrategie", "Strategien"),
    en: Label::new("digital strategy", "Strategies"),
    writers: WITH_AGS,
    lifecycle: Some(&lifecycle::STRATEGY),
    adoptable: true,
    shown_elsewhere: &["measures"],
    documents: Some("document"),
    facets: &[
        Facet::field("measure_state", "measures.state"),
        Facet::field("measure_topic", "goals.topics"),
    ],
    overview: &["period", "approval", "goals"],
    body: &[
        Field::required("period", PERIOD, "Laufzeit", "period"),
        Field::optional("approval", APPROVAL, "Beschluss", "approval")
            .with_presence(Presence::required_when("state", APPROVED)),
        Field::optional(
            "document",
            Shape::Ref(Targets::Only(&[Kind::Asset])),
            "Dokument: Lösung#Datei",
            "document: asset#file",
        )
        .with_presence(Presence::required_when("state", APPROVED)),
        Field::required("goals", Shape::list(&GOAL, 20), "Ziele", "goals"),
        Field::required(
            "measures",
            Shape::list(&MEASURE, 60),
            "Maßnahmen",
            "measures",
        ),
        Field::optional(
            "vision",
            Shape::LangText { min: 1, max: 1500 },
            "Leitbild",
            "vision",
        ),
        Field::optional(
            "based_on",
            Shape::list(&Shape::Ref(Targets::Only(&[Kind::Strategy])), 4),
            "beruht auf",
            "based on",
        ),
        Field::optional(
            "participation",
            Shape::list(&Shape::Ref(Targets::Only(&[Kind::Participation])), 8),
            "Beteiligungen",
            "participations",
        ),
    ],
    rules,
    change_rules: check_removed_measures,
    ..Schema::DEFAULT
};

const APPROVAL: Shape = Shape::Table(&[
    Field::required(
        "body",
        Shape::Line { max: 60 },
        "Gremium, etwa Kreistag",
        "approving body",
    ),
    Field::required("date", Shape::PastDate, "Datum", "date"),
]);

const GOAL: Shape = Shape::Table(&[
    Field::required(
        "id",
        Shape::Slug,
        "Kennung, unveränderlich",
        "id, must not change",
    ),
    Field::required(
        "title",
        Shape::LangLine { min: 1, max: 150 },
        "Ziel",
        "goal",
    ),
    Field::required(
        "topics",
        Shape::list(&Shape::Term(&TOPIC), 3),
        "Handlungsfelder",
        "topics",
    ),
]);

const MEASURE: Shape = Shape::Table(&[
    Field::required(
        "id",
        Shape::Slug,
        "Kennung, unveränderlich",
        "id, must not change",
    ),
    Field::required(
        "goals",
        Shape::list(&Shape::Slug, 5),
        "Ziele, denen sie dient",
        "related goals",
    ),
    Field::required(
        "title",
        Shape::LangLine { min: 1, max: 150 },
        "Maßnahme",
        "measure",
    ),
    Field::required("state", Shape::Term(&MEASURE_STATE), "Zustand", "state"),
    Field::optional("budget", Shape::Euro, "Euro brutto", "euros, gross"),
    Field::optional(
        "refs",
        Shape::list(&Shape::Ref(Targets::Any), 8),
        "Einträge, die sie umsetzen",
        "implementing entries",
    ),
    Field::optional("period", PERIOD, "Zeitraum", "period"),
    Field::optional("kpi", Shape::list(&METRIC, 5), "Kennzahlen", "indicators"),
]);

fn rules(check: &mut Check<'_>) {
    check_period(check);
    check.require_part("document");
    let goals = ids(check.body(), "goals");
    for list in ["goals", "measures"] {
        check_unique_ids(check, list);
    }
    for (index, measure) in maps(check.body(), "measures").into_iter().enumerate() {
        let path = Path::from_key("measures").index(index);
        for (nth, goal) in measure
            .texts("goals")
            .enumerate()
            .filter(|(_, goal)| !goals.contains(goal))
        {
            let args = [
                ("actual", goal.to_owned()),
                (
                    "allowed",
                    goals.iter().copied().collect::<Vec<_>>().join(", "),
                ),
            ];
            check.report_at(path.key("goals").index(nth), slug::UNKNOWN_GOAL, args);
        }
        check_period_in(check, measure, &path);
        check_metrics_in(check, measure, &path, "kpi");
    }
}

/// Checks that no two goals or measures have the same id.
fn check_unique_ids(check: &mut Check<'_>, list: &'static str) {
    let mut seen: BTreeSet<&str> = if list == "measures" {
        ids(check.body(), "goals")
    } else {
        BTreeSet::new()
    };
    for (index, item) in maps(check.body(), list).into_iter().enumerate() {
        if let Some(id) = item.text("id").filter(|id| !seen.insert(id)) {
            check.report_at(
                Path::from_key(list).index(index).key("id"),
                slug::ID_TWICE,
                [("actual", id.to_owned())],
            );
        }
    }
}

/// Reports the measures that were removed since the previous version. Removal is not allowed,
/// because other entries may refer to a measure.
fn check_removed_measures(body: &TreeMap, before: &TreeMap) -> Vec<Issue> {
    ids(before, "measures")
        .difference(&ids(body, "measures"))
        .map(|removed| {
            Issue::new(
                Path::from_key("measures"),
                slug::MEASURE_GONE,
                [("actual", (*removed).to_owned())],
            )
        })
        .collect()
}

fn maps<'a>(body: &'a TreeMap, list: &str) -> Vec<&'a TreeMap> {
    let empty = const { &TreeMap::EMPTY };
    body.items(list)
        .iter()
        .map(|item| item.as_map().unwrap_or(empty))
        .collect()
}

fn ids<'a>(body: &'a TreeMap, list: &str) -> BTreeSet<&'a str> {
    body.items(list)
        .iter()
        .filter_map(|item| item.as_map()?.text("id"))
        .collect()
}
