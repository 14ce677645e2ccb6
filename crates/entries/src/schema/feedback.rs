//! `feedback`: aggregated user feedback on another publisher's entry, or a reply.
//!
//! Publishers cannot rate their own entries. They can only reply to feedback or evaluations.

use super::check::Check;
use super::{EVERYONE, Field, Need, Path, Schema, Shape, slug};
use crate::kind::Kind;
use crate::vocabulary::{AUDIENCE, CRITERION};

/// Minimum number of responses. With fewer, individuals could be identified.
const RESPONSES_MIN: u64 = 5;
/// Fields that are required in aggregated feedback and forbidden in a reply.
const OF_A_SUM: [&str; 4] = ["about", "audience", "responses", "ratings"];

pub(super) const FEEDBACK: Schema = Schema {
    kind: Kind::Feedback,
    writers: EVERYONE,
    life: None,
    summary: Need::Required,
    description: Need::Optional,
    topics: Need::Optional,
    contact: Need::Optional,
    body: &[
        Field::optional(
            "about",
            Shape::Ref(&[]),
            "Gegenstand; entfällt bei einer Antwort",
            "about what; not in a reply",
        ),
        Field::optional(
            "audience",
            Shape::Term(&AUDIENCE),
            "Befragte",
            "who answered",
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
            "Zusammenfassung oder Antwort",
            "summary or reply",
        ),
        Field::optional(
            "reply_to",
            Shape::Ref(&["feedback", "evaluation"]),
            "Antwort auf",
            "reply to what",
        ),
    ],
    facets: &["criterion", "score"],
    rules,
};

fn rules(check: &mut Check<'_>) {
    if check.body().get("reply_to").is_some() {
        for key in OF_A_SUM {
            if check.body().get(key).is_some() {
                check.fault(Path::of(key), slug::NOT_IN_REPLY, []);
            }
        }
        if check.body().get("text").is_none() {
            check.fault(Path::of("text"), slug::MISSING, []);
        }
    } else {
        for key in OF_A_SUM {
            if check.body().get(key).is_none() {
                check.fault(Path::of(key), slug::MISSING, []);
            }
        }
    }
    let about = check
        .body()
        .map("about")
        .and_then(|about| about.get("publisher")?.as_bytes32());
    if about.is_some() && about == check.author().map(|author| *author.id().as_bytes()) {
        check.fault(Path::of("about"), slug::OWN_FEEDBACK, []);
    }
}
