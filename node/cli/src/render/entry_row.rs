//! The row of an entry, which is the same in every list.

use kreisnetz_api::i18n::{Language, msg};
use kreisnetz_api::{CostSummary, Entry, SearchHit};
use kreisnetz_entries::vocabulary::State;
use kreisnetz_wording::text::{join_nonempty, line};
use kreisnetz_wording::{costs, labels, notices, solution, view};

use super::page::Row;

pub(crate) fn of_hit(language: Language, hit: &SearchHit) -> Row {
    let mut row = of_entry(language, &hit.entry, &hit.usage.costs);
    row.texts.push(solution::in_document(language, hit));
    row.texts
        .push(solution::programme_terms(language, hit).join("; "));
    if let Some(badge) = notices::unsupported_badge(language, hit)
        && !row.details.contains(&badge)
    {
        row.details.push(badge);
    }
    row
}

pub(crate) fn of_entry(language: Language, entry: &Entry, prices: &CostSummary) -> Row {
    let mut details = vec![entry.reference.to_string()];
    if entry.adopters.in_use > 0 {
        details.push(language.say(msg!("row-used-by", count = entry.adopters.in_use)));
    }
    details.extend(costs::in_row(language, prices, &entry.publisher.name));
    if entry.is_outside() {
        details.push(origin_of_mirror(language, entry));
    }

    details.extend(notices::warning_badge(language, entry));
    if entry.state == Some(State::Planned) {
        details.push(language.say(msg!("badge-unfinished")));
    }
    if entry.publisher.disputed {
        details.push(language.say(msg!("admission-disputed")));
    }

    Row {
        reference: entry.reference.to_string(),
        title: line(&entry.title),
        sort: view::sort(language, entry),
        texts: entry.summary.iter().map(line).collect(),
        details,
        ..Row::default()
    }
}

fn origin_of_mirror(language: Language, entry: &Entry) -> String {
    let maker = entry.maker();
    let parts = [
        maker.map(|name| language.say(msg!("row-by", name))),
        Some(language.say(msg!("row-unverified"))),
        labels::variant(language, entry),
    ];
    join_nonempty(parts, ", ")
}
