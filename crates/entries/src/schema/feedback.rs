//! `feedback`: aggregated user feedback on another publisher's entry, or a reply.
//!
//! Publishers cannot rate their own entries. They can only reply to feedback or evaluations.

use super::check::Check;
use super::{Facet, Field, Kind, Label, Path, Presence, Schema, Shape, Targets, slug};
use crate::tree::TreeMap;
use crate::vocabulary::{AUDIENCE, CRITERION};

/// Minimum number of responses. With fewer, individuals could be identified.
const RESPONSES_MIN: u64 = 5;
/// Fields that are required in aggregated feedback and forbidden in a reply.
const AGGREGATE_FIELDS: [&str; 4] = ["about", "audience", "responses", "ratings"];

pub(super) const FEEDBACK: Schema = Schema {
    name: "feedback",
    de: Label::new("Rückmeldung", "Rückmeldungen"),
    en: Label::new("feedback", "Feedback"),
    topics: Presence::Optional,
    can_go_stale: false,
    facets: &[
        Facet::field("audience", "audience"),
        Facet::field("criterion", "ratings"),
        Facet::computed("score", &["1", "2", "3", "4", "5"], scores),
    ],
    overview: &[
        "about",
        "reply_to",
        "audience",
        "responses",
        "ratings",
        "text",
    ],
    body: &[
        Field::optional(
            "about",
            Shape::Ref(Targets::Any),
            "Gegenstand; entfällt bei einer Stellungnahme",
            "subject; omit in a reply",
        ),
        Field::optional(
            "audience",
            Shape::Term(&AUDIENCE),
            "Befragte",
            "respondents",
        ),
        Field::optional(
            "responses",
            Shape::Uint {
                min: RESPONSES_MIN,
                max: 1_000_000,
            },
            "Zahl der Antworten",
            "number of responses",
        ),
        Field::optional(
            "ratings",
            Shape::ScoreOf(&CRITERION),
            "Durchschnitt je Kriterium, 1 schwach bis 5 stark",
            "ratings, 1 weak to 5 strong",
        ),
        Field::optional(
            "text",
            Shape::LangText { min: 1, max: 2000 },
            "Zusammenfassung oder Stellungnahme",
            "summary or reply",
        ),
        Field::optional(
            "reply_to",
            Shape::Ref(Targets::Only(&[Kind::Feedback, Kind::Evaluation])),
            "Stellungnahme zu",
            "reply to",
        ),
    ],
    rules,
    ..Schema::DEFAULT
};

fn scores(body: &TreeMap) -> Vec<String> {
    let scores = CRITERION
        .values()
        .filter_map(|criterion| body.map("ratings")?.uint(criterion));
    scores.map(|score| score.to_string()).collect()
}

fn rules(check: &mut Check<'_>) {
    if check.body().get("reply_to").is_some() {
        for key in AGGREGATE_FIELDS {
            if check.body().get(key).is_some() {
                check.report_at(Path::from_key(key), slug::NOT_IN_REPLY, []);
            }
        }
        if check.body().get("text").is_none() {
            check.report_at(Path::from_key("text"), slug::MISSING, []);
        }
    } else {
        for key in AGGREGATE_FIELDS {
            if check.body().get(key).is_none() {
                check.report_at(Path::from_key(key), slug::MISSING, []);
            }
        }
    }
    if check.is_author("about.publisher") {
        check.report_at(Path::from_key("about"), slug::OWN_FEEDBACK, []);
    }
}
