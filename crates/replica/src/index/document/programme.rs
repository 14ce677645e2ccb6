//! Facets and expiry dates of strategies, trainings, actors, participations, support entries and
//! programmes.

use jiff::civil::Date;
use jiff::tz::TimeZone;
use kreisnetz_entries::entry::Entry;
use kreisnetz_entries::kind::Kind;
use kreisnetz_entries::tree::{Tree, TreeMap};

use super::hidden;

/// Facet for the Länder in which an offer or programme applies.
const REGION: &str = "region";
/// Length of the year and month prefix of a date, such as `2027-03`.
const MONTH: usize = 7;
/// Number of Länder. Their codes start at 1.
const LAENDER: u8 = 16;

/// A facet name and the key path to the text or list that supplies its values.
type FieldPath = (&'static str, &'static [&'static str]);

const STRATEGY: &[FieldPath] = &[
    ("measure_state", &["measures", "state"]),
    ("measure_topic", &["goals", "topics"]),
];
const TRAINING: &[FieldPath] = &[
    ("course_level", &["course", "level"]),
    ("course_format", &["course", "format"]),
    ("competence", &["competences"]),
    ("audience", &["audience"]),
];
const ACTOR: &[FieldPath] = &[("actor_type", &["type"])];
const PARTICIPATION: &[FieldPath] = &[("method", &["methods"]), ("audience", &["audience"])];
const OFFER: &[FieldPath] = &[
    ("support_form", &["forms"]),
    ("support_cost", &["cost"]),
    (REGION, &["laender"]),
];
const REQUEST: &[FieldPath] = &[("support_form", &["forms"])];
const PROGRAMME: &[FieldPath] = &[
    (REGION, &["laender"]),
    ("funder_level", &["funder", "level"]),
    ("target", &["target", "levels"]),
    ("transfer", &["duties", "transfer"]),
    ("open_source", &["duties", "open_source"]),
];

/// Adds the kind-specific facets of `entry`.
pub(crate) fn add_facets(entry: &Entry, add: &mut impl FnMut(&str, Vec<String>)) {
    let (Some(kind), Some(body)) = (entry.kind(), entry.body()) else {
        return;
    };
    let is_open = || {
        if entry.state() == Some("open") {
            vec![hidden::YES.to_owned()]
        } else {
            Vec::new()
        }
    };
    let ways = match kind {
        Kind::Strategy => STRATEGY,
        Kind::Training => TRAINING,
        Kind::Actor => ACTOR,
        Kind::Participation => PARTICIPATION,
        Kind::SupportOffer => OFFER,
        Kind::SupportRequest => REQUEST,
        Kind::Programme => PROGRAMME,
        _ => return,
    };
    for (facet, way) in ways {
        let mut values = Vec::new();
        gather(body, way, &mut values);
        if *facet == REGION && values.is_empty() {
            // An entry that lists no Land applies in all of them.
            values.extend((1..=LAENDER).map(|land| format!("{land:02}")));
        }
        values.sort();
        values.dedup();
        add(facet, values);
    }
    match kind {
        Kind::Programme => add("call_open", is_open()),
        Kind::Participation => add("open_now", is_open()),
        // An open course has an upcoming date, since it expires after its last one.
        Kind::Training => add("date_ahead", is_open()),
        Kind::SupportRequest => add(
            "deadline",
            body.text("deadline")
                .and_then(|day| day.get(..MONTH))
                .map(str::to_owned)
                .into_iter()
                .collect(),
        ),
        _ => {}
    }
}

fn gather(map: &TreeMap, way: &[&str], into: &mut Vec<String>) {
    let Some((key, rest)) = way.split_first() else {
        return;
    };
    let values = match map.get(key) {
        Some(Tree::List(items)) => items.as_slice(),
        Some(one) => std::slice::from_ref(one),
        None => return,
    };
    for value in values {
        match value {
            Tree::Text(text) if rest.is_empty() => into.push(text.clone()),
            Tree::Map(inner) => gather(inner, rest, into),
            _ => {}
        }
    }
}

/// Returns the last day on which the entry is relevant to searches.
///
/// This is the deadline of a support offer or request, the last date of an open course, the end of
/// an open participation period, or the closing day of an open call.
pub fn last_day(entry: &Entry) -> Option<Date> {
    let body = entry.body()?;
    let day = |text: Option<&str>| text?.parse().ok();
    match (entry.kind()?, entry.state()) {
        (Kind::SupportOffer, _) => day(body.text("valid_until")),
        (Kind::SupportRequest, _) => day(body.text("deadline")),
        (Kind::Training, Some("open")) => body
            .items("dates")
            .iter()
            .filter_map(|date| day(date.as_map()?.text("on")))
            .max(),
        (Kind::Participation, Some("open")) => {
            day(body.map("period").and_then(|period| period.text("until")))
        }
        (Kind::Programme, Some("open")) => {
            day(body.map("call").and_then(|call| call.text("closes")))
        }
        _ => None,
    }
}

/// Returns the Unix timestamp of the last second of [`last_day`] in UTC.
pub(crate) fn expires(entry: &Entry) -> Option<i64> {
    let next = last_day(entry)?.tomorrow().ok()?;
    next.to_zoned(TimeZone::UTC)
        .ok()
        .map(|next| next.timestamp().as_second() - 1)
}
