//! Output of `search`.

use kreisnetz_api::i18n::{Args, ago, args};
use kreisnetz_api::{
    AdoptionCounts, Answer, Foreign, Freshness, SearchData, SearchHit, quoted_words, terminal,
};
use kreisnetz_entries::text::slug_of;
use kreisnetz_present::wording::adopters;
use kreisnetz_present::wording::notices;
use kreisnetz_present::wording::text::{joined, line};

use super::layout::{command, hanging, next, said};
use super::screen::{Layout, Screen};
use super::table::{Cell, Column, Table, cut};
use super::{labels, mirror, narrowing, same};

/// Maximum number of other entries in a suggested `compare` command.
const SIDE_BY_SIDE_MAX: usize = 3;

/// Minimum terminal height for showing facets below the hits.
const NARROWING_ROWS_MIN: usize = 36;

/// Minimum number of hits listed, regardless of terminal height.
const HITS_MIN: usize = 3;

/// Renders the hits, a summary and the next steps. On a terminal, lists only as many hits as fit,
/// so that the best one stays visible.
#[must_use]
pub fn text(answer: &Answer<SearchData>, screen: &Screen) -> String {
    let data = &answer.data;
    let all = data.items.len();
    match screen.form() {
        Layout::Pipe => table(data, screen),
        _ if all == 0 => nothing(data, screen),
        Layout::Accessible => table(data, screen) + "\n" + &footer(data, all, screen),
        Layout::Terminal => {
            let blocks: Vec<_> = (1..)
                .zip(&data.items)
                .map(|(number, hit)| block(number, hit, screen))
                .collect();
            let page =
                |shown: usize| blocks[..shown].concat() + "\n" + &footer(data, shown, screen);
            (HITS_MIN..=all)
                .rev()
                .map(page)
                .find(|page| screen.fits(page))
                .unwrap_or_else(|| page(all.min(HITS_MIN)))
        }
    }
}

/// Returns the notes that piped output omits, to be printed on stderr.
#[must_use]
pub fn advice(data: &SearchData, screen: &Screen) -> String {
    match screen.form() {
        Layout::Pipe if data.items.is_empty() => nothing(data, screen),
        Layout::Pipe => {
            not_found(data, screen) + &more(data, data.items.len(), screen) + &hidden(data, screen)
        }
        Layout::Terminal | Layout::Accessible => String::new(),
    }
}

/// Renders an empty result, with suggestions.
fn nothing(data: &SearchData, screen: &Screen) -> String {
    let mut text = summary(data, screen);
    if data.total > 0 {
        return text + &said(screen, "search-past-end", &Args::default());
    }
    if !data.filters.is_empty() || data.hidden_expired > 0 {
        text += &said(screen, "search-next-none", &Args::default());
    }
    for word in &data.suggestions {
        text += &command(
            screen,
            "search-next-word",
            &args!["word" => shell_safe(word.as_untrusted())],
        );
    }
    let words = shell_safe(&data.query);
    if !words.is_empty() {
        let topic = data.not_found.first().unwrap_or(&words);
        let slug: String = slug_of(&format!("gesuch {topic}"))
            .chars()
            .take(40)
            .collect();
        text += &command(
            screen,
            "search-next-request",
            &args!["slug" => slug.trim_end_matches('-'), "words" => &words],
        );
    }
    text
}

/// Strips shell metacharacters, since the text becomes part of a suggested command.
fn shell_safe(text: &str) -> String {
    let words = text.split(|sign: char| !sign.is_alphanumeric() && !"-,.".contains(sign));
    // A word with a leading hyphen would be parsed as a flag.
    joined(
        words.map(|word| word.trim_start_matches('-').to_owned()),
        " ",
    )
}

fn block(number: usize, hit: &SearchHit, screen: &Screen) -> String {
    let (entry, language) = (&hit.entry, screen.language);
    let is_adopted = entry.adopters != AdoptionCounts::default();
    let facts = [
        Some(terminal::line(&entry.reference)),
        Some(labels::kind(language, &entry.kind)),
        (entry.publisher.disputed).then(|| language.say("admission-disputed")),
        (entry.freshness != Freshness::Current).then(|| labels::freshness(language, entry)),
        notices::unsupported(language, hit),
        is_adopted.then(|| adopters::in_use(language, entry.adopters, &[])),
        Some(costs(hit, screen)),
    ];
    let room = screen.width.saturating_sub(4);
    let lines = [
        entry
            .summary
            .as_ref()
            .map(|summary| cut(&line(summary), room))
            .unwrap_or_default(),
        joined(facts, " · "),
        mirror::mark(entry, language),
        same::publishers(&hit.same_list, screen),
        hit.why.text(language),
    ];
    let mut text = format!(
        "{number:<3} {}\n",
        screen.strong(&cut(&line(&entry.title), room))
    );
    text.extend(
        lines
            .iter()
            .filter(|line| !line.is_empty())
            .map(|line| hanging(screen, "    ", 4, line, None)),
    );
    text
}

/// Renders the footer below the first `listed` hits.
fn footer(data: &SearchData, listed: usize, screen: &Screen) -> String {
    let first = &data.items[0];
    let mut text = summary(data, screen);
    if screen
        .height
        .is_none_or(|height| height >= NARROWING_ROWS_MIN)
    {
        text.push_str(&narrowing::text(data, screen));
    }
    text.push_str(&more(data, listed, screen));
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

/// Returns a note that there are more hits, if any follow the `listed` hits shown from this page.
fn more(data: &SearchData, listed: usize, screen: &Screen) -> String {
    let skipped = data
        .items
        .first()
        .map_or(0, |first| first.rank.saturating_sub(1));
    let shown = skipped + listed as u64;
    if shown >= data.total {
        return String::new();
    }
    let args = args!["shown" => listed, "total" => data.total, "offset" => shown.to_string()];
    said(screen, "search-more", &args)
}

fn hidden(data: &SearchData, screen: &Screen) -> String {
    match data.hidden_expired {
        0 => String::new(),
        count => said(screen, "search-hidden-only", &args!["count" => count]),
    }
}

/// Renders the hits for pipes and screen readers.
fn table(data: &SearchData, screen: &Screen) -> String {
    let columns = vec![
        Column::reference(screen, "column-entry"),
        Column::text(screen, "column-kind"),
        Column::text(screen, "heading-use"),
        Column::text(screen, "column-updated"),
        Column::text(screen, "column-standing"),
        Column::text(screen, "column-title"),
        Column::text(screen, "column-effort").aloud(),
        Column::text(screen, "show-same").aloud(),
        Column::text(screen, "mirror-column").aloud(),
        Column::text(screen, "search-why").aloud(),
    ];
    let mut table = Table::new(screen, columns);
    for hit in &data.items {
        table.row(row(hit, screen));
    }
    table.text()
}

fn row(hit: &SearchHit, screen: &Screen) -> Vec<Cell> {
    let (entry, language) = (&hit.entry, screen.language);
    let in_use = entry.adopters.confirmed;
    let standing = match entry.freshness {
        _ if entry.publisher.disputed && !entry.recalled => language.say("admission-disputed"),
        Freshness::Current => labels::admission(language, entry.publisher.admission),
        _ => labels::freshness(language, entry),
    };
    vec![
        Cell::same(&entry.reference),
        Cell::of(labels::kind(language, &entry.kind), &entry.kind),
        Cell::of(
            adopters::in_use(language, entry.adopters, &[]),
            in_use.to_string(),
        ),
        Cell::of(
            ago(language, entry.updated, screen.now),
            entry.updated.to_string(),
        ),
        Cell::of(
            standing,
            match entry.freshness {
                Freshness::Withdrawn => "recalled",
                _ if entry.publisher.disputed => "disputed",
                Freshness::Expired => "expired",
                Freshness::Silent => "silent",
                // A mirrored entry is not its publisher's work, so the publisher's membership
                // status is not shown.
                _ if entry.mirror.is_some() => "mirrored",
                _ => labels::admission_value(entry.publisher.admission),
            },
        ),
        Cell::same(entry.title.as_untrusted()),
        Cell::same(costs(hit, screen)),
        Cell::same(same::publishers(&hit.same_list, screen)),
        Cell::same(mirror::mark(entry, language)),
        Cell::same(hit.why.text(language)),
    ]
}

/// Summarises the adopters' costs. Their effort in days is only shown with the full entry.
fn costs(hit: &SearchHit, screen: &Screen) -> String {
    kreisnetz_present::wording::costs::brief(screen.language, &hit.usage.costs)
}

fn summary(data: &SearchData, screen: &Screen) -> String {
    let language = screen.language;
    let words = quoted_words(language, data.words.iter().map(Foreign::as_untrusted));
    let args = args!["hits" => data.total, "catalogs" => data.catalogs, "ms" => data.took_ms, "words" => words];
    let found = language.text(
        if data.words.is_empty() {
            "search-found"
        } else {
            "search-found-words"
        },
        &args,
    );
    let text = match data.hidden_expired {
        0 => hanging(screen, "", 0, &found, None),
        count => said(
            screen,
            "search-hidden",
            &args!["found" => found, "count" => count],
        ),
    };
    text + &not_found(data, screen)
}

fn not_found(data: &SearchData, screen: &Screen) -> String {
    if data.not_found.is_empty() {
        return String::new();
    }
    let words = quoted_words(screen.language, data.not_found.iter().map(String::as_str));
    said(screen, "search-not-found", &args!["words" => words])
}
