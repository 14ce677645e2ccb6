//! All hits of a search as a table: CSV for programs, a workbook for people.

use kreisnetz_api::i18n::Language;
use kreisnetz_api::{Foreign, SearchHit, StatedRange};

use super::compare::quoted;
use super::labels;
use super::sheet::{Cell, Sheet};

/// Columns of CSV, by the names of JSON.
const COLUMNS: [&str; 25] = [
    "ref",
    "kind",
    "title",
    "summary",
    "publisher",
    "ags",
    "state",
    "freshness",
    "updated",
    "version",
    "licence",
    "topics",
    "confirmed",
    "unconfirmed",
    "year_cents_min",
    "year_cents_max",
    "year_cents_counties",
    "once_cents_min",
    "once_cents_max",
    "once_cents_counties",
    "effort_days_min",
    "effort_days_max",
    "effort_days_counties",
    "same",
    "mirrored_from",
];

/// Returns hits as CSV (RFC 4180) in the words of JSON, several values of a cell apart by
/// semicolons.
#[must_use]
pub fn csv(hits: &[SearchHit]) -> String {
    let mut text = format!("{}\r\n", COLUMNS.join(","));
    for hit in hits {
        let entry = &hit.entry;
        let freshness = serde_json::to_value(entry.freshness)
            .ok()
            .and_then(|value| value.as_str().map(str::to_owned));
        let mut cells = vec![
            entry.reference.clone(),
            entry.kind.clone(),
            entry.title.as_untrusted().to_owned(),
            foreign(entry.summary.as_ref()).to_owned(),
            entry.publisher.name.as_untrusted().to_owned(),
            entry.publisher.ags.clone().unwrap_or_default(),
            entry.state.clone().unwrap_or_default(),
            freshness.unwrap_or_default(),
            entry.updated.to_string(),
            foreign(entry.version.as_ref()).to_owned(),
            foreign(entry.licence.as_ref()).to_owned(),
            entry.topics.join("; "),
            entry.adopters.confirmed.to_string(),
            entry.adopters.unconfirmed.to_string(),
        ];
        for range in ranges(hit) {
            let numbers = range.map_or([None; 3], |range| {
                [range.min, range.max, range.counties].map(Some)
            });
            cells.extend(
                numbers.map(|number| number.map(|number| number.to_string()).unwrap_or_default()),
            );
        }
        cells.push(same(hit));
        cells.push(foreign(entry.mirror.as_ref().map(|mirror| &mirror.source)).to_owned());
        text.push_str(
            &cells
                .iter()
                .map(|cell| quoted(cell))
                .collect::<Vec<_>>()
                .join(","),
        );
        text.push_str("\r\n");
    }
    text
}

/// Returns hits in the reader's language.
#[must_use]
pub fn sheet(hits: &[SearchHit], language: Language) -> Sheet {
    let headings = [
        "column-entry",
        "column-kind",
        "column-title",
        "column-summary",
        "column-publisher",
        "sheet-ags",
        "column-state",
        "column-freshness",
        "column-updated",
        "column-version",
        "compare-licence",
        "compare-topics",
        "compare-confirmed",
        "compare-unconfirmed",
        "sheet-year-min",
        "sheet-year-max",
        "sheet-year-counties",
        "sheet-once-min",
        "sheet-once-max",
        "sheet-once-counties",
        "sheet-days-min",
        "sheet-days-max",
        "sheet-days-counties",
        "show-same",
        "mirror-column",
    ];
    Sheet {
        headings: headings.map(|key| language.say(key)).into(),
        rows: hits.iter().map(|hit| row(hit, language)).collect(),
    }
}

fn row(hit: &SearchHit, language: Language) -> Vec<Cell> {
    let entry = &hit.entry;
    let topics = entry
        .topics
        .iter()
        .map(|topic| labels::topic(language, topic))
        .collect::<Vec<_>>()
        .join("; ");
    let mut cells = vec![
        Cell::text(&entry.reference),
        Cell::text(labels::kind(language, &entry.kind)),
        Cell::text(entry.title.as_untrusted()),
        Cell::text(foreign(entry.summary.as_ref())),
        Cell::text(entry.publisher.name.as_untrusted()),
        Cell::text(entry.publisher.ags.as_deref().unwrap_or_default()),
        Cell::text(
            entry
                .state
                .as_ref()
                .map(|state| labels::state(language, state))
                .unwrap_or_default(),
        ),
        Cell::text(labels::freshness(language, entry)),
        Cell::Day(entry.updated.day()),
        Cell::text(foreign(entry.version.as_ref())),
        Cell::text(foreign(entry.licence.as_ref())),
        Cell::text(topics),
        Cell::Number(entry.adopters.confirmed),
        Cell::Number(entry.adopters.unconfirmed),
    ];
    let [year, once, days] = ranges(hit);
    for (range, unit) in [
        (year, Cell::Cents as fn(u64) -> Cell),
        (once, Cell::Cents),
        (days, Cell::Number),
    ] {
        cells.extend(range.map_or([const { Cell::Empty }; 3], |range| {
            [
                unit(range.min),
                unit(range.max),
                Cell::Number(range.counties),
            ]
        }));
    }
    cells.push(Cell::text(same(hit)));
    cells.push(Cell::text(super::mirror::mark(entry, language)));
    cells
}

fn ranges(hit: &SearchHit) -> [Option<StatedRange>; 3] {
    hit.stated.map_or([None; 3], |stated| {
        [
            stated.year_cents_range,
            stated.once_cents_range,
            stated.effort_days_range,
        ]
    })
}

fn same(hit: &SearchHit) -> String {
    hit.same_list
        .iter()
        .filter_map(|note| note.reference.as_deref())
        .collect::<Vec<_>>()
        .join("; ")
}

fn foreign(text: Option<&Foreign>) -> &str {
    text.map_or("", Foreign::as_untrusted)
}
