//! Text for related items: measures, matching support, equivalent entries and similar counties.

use kreisnetz_entries::vocabulary::{MEASURE_STATE, SUPPORT_FORM};

use super::text::{format_list, join_nonempty, line};
use super::{Fact, labels};
use kreisnetz_api::i18n::{Language, args, decimal};
use kreisnetz_api::{CountySize, Freshness, MatchKind, Need, ShowData, UntrustedText};

/// Maximum number of counties named in one line.
const NAMES_MAX: usize = 4;

/// Formats the measures of a strategy. If `refs` is set, also lists the entries that implement
/// them.
pub fn measures(language: Language, data: &ShowData, refs: bool) -> Vec<Fact> {
    let fact = |text| Fact::new(language, "heading-measures", text);
    let mut facts = Vec::new();
    for measure in &data.measures_list {
        let notes = [
            Some(labels::term(&MEASURE_STATE, language, &measure.state)),
            measure.budget_cents.map(|cents| {
                let amount = labels::euros(language, cents);
                language.text("measure-budget", &args!["amount" => amount])
            }),
        ];
        facts.push(fact(format!(
            "{} ({})",
            line(&measure.title),
            join_nonempty(notes, ", ")
        )));
        for target in measure.refs.iter().filter(|_| refs) {
            let parts = [
                target
                    .kind
                    .as_ref()
                    .map(|kind| labels::kind(language, kind)),
                target.title.as_ref().map(line),
                target
                    .state
                    .as_ref()
                    .map(|state| labels::state(language, state)),
            ];
            facts.push(fact(format!("– {}", join_nonempty(parts, ", "))).see(&target.reference));
        }
    }
    facts
}

/// Formats the counties that have a need, such as "Gesucht von Uelzen und Coesfeld".
pub fn needed_by(language: Language, need: &Need) -> String {
    let names = need.needed_by.iter().map(|one| line(&one.publisher.name));
    let names = format_list(language, names, NAMES_MAX);
    language.text("need-names", &args!["names" => names])
}

/// Lists the counties that are asking for the same support.
pub fn requesters(language: Language, data: &ShowData) -> Vec<Fact> {
    let Some(need) = &data.need else {
        return Vec::new();
    };
    if need.reference != data.entry.reference {
        let text = needed_by(language, need);
        return vec![Fact::new(language, "heading-joins", text).see(&need.reference)];
    }
    let joiners = need.needed_by.iter().skip(1);
    joiners
        .map(|one| {
            Fact::new(language, "heading-joined", line(&one.publisher.name)).see(&one.reference)
        })
        .collect()
}

/// Returns the entries that match a request, or the requests that match an offer.
pub fn matches(language: Language, data: &ShowData) -> Vec<Fact> {
    let fact = |text| Fact::new(language, "heading-matches", text);
    let entry = &data.entry;
    let is_open_offer = entry.kind == "support-offer"
        && entry.state.as_deref() == Some("open")
        && entry.freshness != Freshness::Expired;
    if data.matches_list.is_empty() && (is_open_offer || data.need.is_some()) {
        return vec![fact(language.say("match-none"))];
    }
    data.matches_list
        .iter()
        .map(|item| {
            let key = match item.what {
                MatchKind::Solution => "match-solution",
                MatchKind::Product => "match-product",
                MatchKind::Offer => "match-offer",
                MatchKind::Request => "match-request",
                MatchKind::Measure => "match-measure",
            };
            let names = args!["title" => line(&item.title), "name" => line(&item.publisher.name)];
            let mut parts = vec![language.text(key, &names)];
            parts.extend(
                item.forms
                    .iter()
                    .map(|form| labels::term(&SUPPORT_FORM, language, form)),
            );
            parts.push(labels::period(language, None, item.until));
            fact(join_nonempty(parts, ", ")).see(&item.reference)
        })
        .collect()
}

/// Lists the entries and URLs that are equivalent to this entry.
pub fn equivalents(language: Language, data: &ShowData) -> Vec<Fact> {
    // The entries of the solution have their own facts.
    let listed = |reference: &String| {
        let mut entries = data.solution.iter().flat_map(|it| &it.entries);
        entries.any(|entry| entry.reference == *reference)
    };
    data.same_list
        .iter()
        .filter(|note| note.said_by.is_some() || !note.reference.as_ref().is_some_and(listed))
        .map(|note| {
            let target = note
                .reference
                .as_deref()
                .or(note.url.as_ref().map(UntrustedText::as_untrusted))
                .unwrap_or_default();
            Fact {
                see: note.reference.clone(),
                ..Fact::new(
                    language,
                    "show-same",
                    labels::equivalent(language, note.why(), target),
                )
            }
        })
        .collect()
}

/// Formats each similar county with the entries that it has adopted.
pub fn similar(language: Language, data: &ShowData) -> Vec<Fact> {
    data.similar_list
        .iter()
        .map(|county| {
            let parts = [
                Some(line(&county.publisher.name)),
                county
                    .size
                    .map(|relative| format!("({})", size(language, relative))),
                (!county.adopted.is_empty()).then(|| {
                    language.text("similar-uses", &args!["refs" => county.adopted.join(", ")])
                }),
            ];
            Fact::new(language, "heading-similar", join_nonempty(parts, " "))
        })
        .collect()
}

/// Formats a county's relative size, such as "1,9-mal so viele Einwohner, 62 % der Dichte".
pub fn size(language: Language, size: CountySize) -> String {
    ratios(language, size).join(", ")
}

/// Formats a county's relative population and relative population density.
pub fn ratios(language: Language, size: CountySize) -> [String; 2] {
    let compared = |(metric, percent): (&str, u64)| {
        let comparison = match percent {
            ..90 => "less",
            90..=110 => "same",
            _ => "more",
        };
        let times = decimal(language, percent.saturating_add(5) / 10);
        language.text(
            &format!("ratio-{metric}-{comparison}"),
            &args!["percent" => percent, "times" => times],
        )
    };
    [
        ("population", size.population_percent),
        ("density", size.density_percent),
    ]
    .map(compared)
}
