//! `adoption`: a publisher's statement that it uses another publisher's entry.
//!
//! The author is always the adopter; no field can name a third party. An adoption has no title. A
//! title would quote the adopted entry, and the quote would remain after that entry is erased.
//! Readers derive a title for display.

use super::check::Check;
use super::envelope::COSTS_8;
use super::{
    Facet, Field, Label, Listing, Origin, Path, Presence, Schema, Shape, Targets, WITH_AGS, slug,
};
use crate::lifecycle;
use crate::vocabulary::{CONNECTION, ENDED_REASON, OPERATING_MODEL, STAGE};

/// Stages that require an operating model.
const AGREED_STAGES: &[&str] = &["agreed", "rollout", "operation"];

pub(super) const ADOPTION: Schema = Schema {
    name: "adoption",
    de: Label::new("Nachnutzung", "Nachnutzungen"),
    en: Label::new("adoption", "Adoptions"),
    writers: WITH_AGS,
    lifecycle: Some(&lifecycle::ADOPTION),
    summary: Presence::Optional,
    topics: Presence::Optional,
    origin: Origin::Command,
    has_title: false,
    can_go_stale: false,
    listing: Listing::Search,
    shown_elsewhere: &["stage"],
    facets: &[
        Facet::field("stage", "stage"),
        Facet::field("operating_model", "operating_model"),
        Facet::field("connection", "connection"),
    ],
    overview: &[
        "about",
        "dates",
        "ended_reason",
        "replaced_by",
        "operating_model",
        "costs",
        "effort_days",
        "lessons",
    ],
    body: &[
        Field::required(
            "about",
            Shape::Ref(Targets::Adoptable),
            "nachgenutzte Lösung",
            "adopted entry",
        ),
        Field::optional(
            "version",
            Shape::Version,
            "Version im Einsatz",
            "version in use",
        ),
        Field::required(
            "stage",
            Shape::State(&lifecycle::ADOPTION),
            "Stufe",
            "stage",
        ),
        Field::required(
            "dates",
            Shape::DateOf(&STAGE),
            "Beginn, je Stufe",
            "start dates, by stage",
        ),
        Field::optional(
            "confirmed_on",
            Shape::PastDate,
            "zuletzt bestätigt am",
            "last confirmed on",
        )
        .with_presence(Presence::required_when("stage", &["operation"])),
        Field::optional(
            "operating_model",
            Shape::Term(&OPERATING_MODEL),
            "Betriebsmodell",
            "operating model",
        )
        .with_presence(Presence::required_when("stage", AGREED_STAGES)),
        Field::optional(
            "connection",
            Shape::Term(&CONNECTION),
            "Anbindung an Fachverfahren",
            "integration with line-of-business software",
        ),
        Field::optional(
            "ended_reason",
            Shape::Term(&ENDED_REASON),
            "Grund der Beendigung",
            "reason for ending",
        )
        .with_presence(Presence::exactly_when("stage", &["ended"])),
        Field::optional(
            "replaced_by",
            Shape::Ref(Targets::Any),
            "ersetzt durch",
            "replaced by",
        )
        .with_presence(Presence::only_when("stage", &["ended"])),
        Field::optional("costs", COSTS_8, "Kosten", "costs"),
        Field::optional(
            "effort_days",
            Shape::Uint { min: 0, max: 5000 },
            "Aufwand in Personentagen",
            "person-days spent",
        ),
        Field::optional(
            "note",
            Shape::LangText { min: 1, max: 500 },
            "Bemerkung",
            "note",
        ),
        Field::optional(
            "adaptations",
            Shape::LangText { min: 1, max: 2000 },
            "Anpassungen",
            "adaptations",
        ),
        Field::optional(
            "lessons",
            Shape::LangText { min: 1, max: 2000 },
            "Erfahrungen",
            "lessons",
        ),
    ],
    rules,
    ..Schema::DEFAULT
};

fn rules(check: &mut Check<'_>) {
    if check.is_author("about.publisher") {
        check.report_at(Path::from_key("about"), slug::OWN_ENTRY, []);
    }
    let Some(stage) = check
        .body()
        .text("stage")
        .filter(|stage| STAGE.term(stage).is_some())
    else {
        return;
    };
    check_stage_date(check, stage);
    check_date_order(check, stage);
    check_ended_operating_model(check, stage);
}

fn check_stage_date(check: &mut Check<'_>, stage: &str) {
    if check
        .body()
        .map("dates")
        .is_some_and(|dates| dates.get(stage).is_none())
    {
        check.report_at(
            Path::from_key("dates"),
            slug::NO_STAGE_DATE,
            [("expected", stage.to_owned())],
        );
    }
}

/// Checks that the stage dates are in lifecycle order, and that the last confirmation is on or
/// after the start of operation.
fn check_date_order(check: &mut Check<'_>, stage: &str) {
    let Some(dates) = check.body().map("dates") else {
        return;
    };
    if stage != "ended" && dates.get("ended").is_some() {
        check.report_at(
            Path::from_key("dates").key("ended"),
            slug::ONLY_WHEN,
            [
                ("when", "stage".to_owned()),
                ("allowed", "ended".to_owned()),
            ],
        );
        return;
    }
    let stage_dates: Vec<_> = STAGE
        .values()
        .filter_map(|stage| Some((stage, dates.text(stage)?)))
        .collect();
    for pair in stage_dates.windows(2) {
        if let [(before, early), (after, late)] = pair
            && early > late
        {
            check.report_at(
                Path::from_key("dates").key(after),
                slug::DATES_OUT_OF_ORDER,
                [
                    ("before", (*before).to_owned()),
                    ("after", (*after).to_owned()),
                ],
            );
        }
    }
    let confirmed = check.body().text("confirmed_on");
    if confirmed
        .zip(dates.text("operation"))
        .is_some_and(|(confirmed, operation)| confirmed < operation)
    {
        check.report_at(
            Path::from_key("confirmed_on"),
            slug::DATES_OUT_OF_ORDER,
            [
                ("before", "operation".to_owned()),
                ("after", "confirmed_on".to_owned()),
            ],
        );
    }
}

/// Checks that an ended adoption states its operating model. Only applies if the adoption got as
/// far as the `agreed` stage.
fn check_ended_operating_model(check: &mut Check<'_>, stage: &str) {
    let agreed = check
        .body()
        .map("dates")
        .is_some_and(|dates| AGREED_STAGES.iter().any(|stage| dates.get(stage).is_some()));
    if stage == "ended" && agreed && check.body().get("operating_model").is_none() {
        check.report_at(
            Path::from_key("operating_model"),
            slug::MISSING_WHEN,
            [("when", "stage".to_owned()), ("value", "ended".to_owned())],
        );
    }
}
