//! The hits of a search, one row each.

use kreisnetz_api::i18n::{Args, ago, args};
use kreisnetz_api::{Answer, Foreign, Freshness, SearchData, SearchHit, terminal};

use super::layout::{hanging, next, said};
use super::screen::{Layout, Screen};
use super::table::{Cell, Column, Table};
use super::{labels, mirror, narrowing, same};

/// Others that the command for entries side by side names at most.
const SIDE_BY_SIDE_MAX: usize = 3;

/// Returns the hits, what was looked for, and what to do with them.
#[must_use]
pub fn text(answer: &Answer<SearchData>, screen: &Screen) -> String {
    let data = &answer.data;
    let mut text = table(data, screen);
    if screen.form() == Layout::Pipe {
        return text;
    }
    if screen.form() == Layout::Accessible && !text.is_empty() {
        text.push('\n');
    }
    text.push_str(&summary(data, screen));
    if !data.not_found.is_empty() {
        let words = quoted(data.not_found.iter().map(String::as_str), screen);
        text.push_str(&said(screen, "search-not-found", &args!["words" => words]));
    }
    let Some(first) = data.items.first() else {
        let key = if data.not_found.is_empty() {
            "search-next-none"
        } else {
            "search-next-other"
        };
        text.push_str(&next(screen, key, &Args::default()));
        return text;
    };
    text.push_str(&narrowing::text(data, screen));
    let shown = first.rank.saturating_sub(1) + data.items.len() as u64;
    if shown < data.total {
        let more = args!["shown" => data.items.len(), "total" => data.total, "offset" => shown.to_string()];
        text.push_str(&next(screen, "search-more", &more));
    }
    if let Some(hit) = data.items.iter().find(|hit| !hit.same_list.is_empty()) {
        let refs = hit
            .same_list
            .iter()
            .filter_map(|note| note.reference.as_deref())
            .take(SIDE_BY_SIDE_MAX);
        let refs = std::iter::once(hit.entry.reference.as_str())
            .chain(refs)
            .map(terminal::line)
            .collect::<Vec<_>>()
            .join(" ");
        text.push_str(&next(screen, "search-next-same", &args!["refs" => refs]));
    }
    let entry = if screen.form() == Layout::Terminal {
        "1"
    } else {
        &first.entry.reference
    };
    text + &next(screen, "search-next", &args!["ref" => entry])
}

fn table(data: &SearchData, screen: &Screen) -> String {
    let standing = Column::text(screen, "column-standing");
    // Only members are searched: their class is worth a column to nobody who looks for a bus.
    let is_telling = data
        .items
        .iter()
        .any(|hit| matches!(hit.entry.freshness, Freshness::Stale | Freshness::Withdrawn));
    let columns = vec![
        Column::row_number(),
        Column::reference(screen, "column-entry"),
        Column::text(screen, "column-kind"),
        Column::number(screen, "column-in-use"),
        Column::text(screen, "column-updated"),
        if is_telling {
            standing
        } else {
            standing.beyond_terminal()
        },
        Column::text(screen, "column-title").beyond_terminal(),
        Column::text(screen, "column-effort").aloud(),
        Column::text(screen, "show-same").aloud(),
        Column::text(screen, "mirror-column").aloud(),
    ];
    let mut table = Table::new(screen, columns);
    for (index, hit) in data.items.iter().enumerate() {
        table.row_over(
            row(index + 1, hit, screen),
            hit.entry.title.as_untrusted(),
            &[
                mirror::mark(&hit.entry, screen.language),
                costs(hit, screen),
                same::publishers(&hit.same_list, screen),
            ],
        );
    }
    table.text()
}

fn row(number: usize, hit: &SearchHit, screen: &Screen) -> Vec<Cell> {
    let (entry, language) = (&hit.entry, screen.language);
    let in_use = entry.adopters.confirmed;
    let standing = match entry.freshness {
        Freshness::Current | Freshness::Frozen => {
            labels::admission(language, entry.publisher.admission)
        }
        Freshness::Stale | Freshness::Withdrawn => labels::freshness(language, entry),
    };
    vec![
        Cell::same(number.to_string()),
        Cell::same(&entry.reference),
        Cell::of(labels::kind(language, &entry.kind), &entry.kind),
        Cell::of(
            kreisnetz_api::i18n::whole(language, in_use),
            in_use.to_string(),
        ),
        Cell::of(
            ago(language, entry.updated, screen.now),
            entry.updated.to_string(),
        ),
        match entry.mirror {
            // The membership of its publisher says nothing about it.
            Some(_) => Cell::of(standing, "mirrored"),
            None => Cell::of(standing, labels::admission_value(entry.publisher.admission)),
        },
        Cell::same(entry.title.as_untrusted()),
        Cell::same(costs(hit, screen)),
        Cell::same(same::publishers(&hit.same_list, screen)),
        Cell::same(mirror::mark(entry, language)),
    ]
}

/// Returns what those pay who use it; the days that they spent stand in the entry.
fn costs(hit: &SearchHit, screen: &Screen) -> String {
    kreisnetz_api::wording::costs::brief(screen.language, &hit.usage.costs)
}

fn summary(data: &SearchData, screen: &Screen) -> String {
    let language = screen.language;
    let words = quoted(data.words.iter().map(Foreign::as_untrusted), screen);
    let args = args!["hits" => data.total, "catalogs" => data.catalogs, "ms" => data.took_ms, "words" => words];
    let found = language.text(
        if data.words.is_empty() {
            "search-found"
        } else {
            "search-found-words"
        },
        &args,
    );
    match data.hidden_stale {
        0 => hanging(screen, "", 0, &found, None),
        count => said(
            screen,
            "search-hidden",
            &args!["found" => found, "count" => count],
        ),
    }
}

fn quoted<'a>(words: impl Iterator<Item = &'a str>, screen: &Screen) -> String {
    let quoted = words.map(|word| {
        screen
            .language
            .text("search-word", &args!["word" => terminal::line(word)])
    });
    quoted.collect::<Vec<_>>().join(", ")
}
