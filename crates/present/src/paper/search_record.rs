//! The record of a search for the file. It states what was searched and found, and draws no
//! conclusion from a lack of hits.

use std::collections::BTreeSet;

use crate::wording::task;
use kreisnetz_api::facets::Facet;
use kreisnetz_api::i18n::{Language, args, utc_day};
use kreisnetz_api::{ApiResponse, OverviewData, SearchData, SearchHit, quoted_words, terminal};
use kreisnetz_api::{TaskData, TaskSolution};
use kreisnetz_entries::kind::Kind;
use serde_json::Value;

use super::{Block, Paper, Section, TableCell};
use crate::wording::text::{join_nonempty, line};
use crate::wording::{labels, notices, solution};

/// Maximum number of hits listed in the printed record of a search.
pub const RECORD_HITS_MAX: u64 = 20;

// Message keys of the captions for the groups of hits.
const SOLUTIONS: &str = "record-solutions";
const REQUESTS: &str = "record-requests";
const OTHERS: &str = "record-others";
const RELATED: &str = "record-related";

impl Paper {
    /// Builds a printable record of a search and its hits.
    pub fn search_record(
        response: &ApiResponse<SearchData>,
        overview: &OverviewData,
        language: Language,
    ) -> Self {
        let data = &response.data;
        let day = utc_day(language, response.as_of);
        let county = overview
            .own
            .as_ref()
            .map_or_else(|| language.say("paper-county-blank"), labels::full_name);
        let mut scope = search_terms(language, data);
        scope.extend(catalogs(language, data, overview));
        scope.extend(response.warnings.iter().map(|note| note.text(language)));

        let paragraph = |key| vec![Block::Paragraph(language.say(key))];
        let sections = [
            ("paper-occasion", paragraph("record-occasion")),
            ("record-scope", vec![Block::List(scope)]),
            ("record-result", result(language, data)),
            ("record-limits", paragraph("record-limits-text")),
            ("record-assessment", paragraph("record-assessment-text")),
        ];

        Self {
            language,
            letterhead: language.text(
                "record-letterhead",
                &args!["county" => county, "day" => &day],
            ),
            title: language.text("record-title", &args!["day" => day]),
            sections: Vec::from(sections.map(|(key, blocks)| Section {
                heading: language.say(key),
                blocks,
            })),
        }
    }
}

fn search_terms(language: Language, data: &SearchData) -> Vec<String> {
    let say = |key, value: String| language.text(key, &args!["value" => value]);
    let typed = data
        .query
        .split(|c: char| !c.is_alphanumeric())
        .chain(data.query.split_whitespace());
    let mut named: BTreeSet<_> = typed.map(str::to_lowercase).collect();
    let added = data
        .words
        .iter()
        .chain(&data.corrections)
        .map(|word| word.as_untrusted());
    let added = quoted_words(
        language,
        added.filter(|word| named.insert(word.to_lowercase())),
    );

    let mut lines = vec![match data.query.trim() {
        "" => language.say("record-no-words"),
        words => say("record-words", terminal::line(words)),
    }];
    if !added.is_empty() {
        lines.push(say("record-also", added));
    }
    let filters = filters(language, data);
    lines.push(if filters.is_empty() {
        language.say("record-no-filters")
    } else {
        say("record-filters", filters)
    });
    lines
}

/// Formats the filters, such as "Handlungsfeld: Mobilität; Land: Bayern".
fn filters(language: Language, data: &SearchData) -> String {
    let mut filters = Vec::new();
    for (name, value) in &data.filters {
        let values = value
            .as_array()
            .map_or(std::slice::from_ref(value), Vec::as_slice);
        let text = |value: &Value| {
            value
                .as_str()
                .map_or_else(|| value.to_string(), str::to_owned)
        };
        for value in values.iter().map(text) {
            let (name, value) = match value.split_once('=') {
                Some(facet) if name == "where" => facet,
                _ => (name.as_str(), value.as_str()),
            };
            let label = Facet::by_name(name).and_then(|facet| facet.label(language.tag(), value));
            filters.push((name.to_owned(), terminal::line(label.unwrap_or(value))));
        }
    }

    let groups = filters.chunk_by(|a, b| a.0 == b.0).map(|group| {
        let values = join_nonempty(group.iter().map(|(_, value)| value.clone()), ", ");
        language.text(
            "record-filter",
            &args!["name" => &group[0].0, "values" => values],
        )
    });
    join_nonempty(groups, "; ")
}

fn catalogs(language: Language, data: &SearchData, overview: &OverviewData) -> Vec<String> {
    let mut lines = vec![language.text("record-catalogs", &args!["count" => data.catalogs])];
    if let Some((oldest, newest)) = data.oldest_catalog.zip(data.newest_catalog) {
        let [oldest, newest] = [oldest, newest].map(|signed| utc_day(language, signed));
        let key = if oldest == newest {
            "record-signed-on"
        } else {
            "record-signed"
        };
        lines.push(language.text(key, &args!["oldest" => oldest, "newest" => newest]));
    }
    if let count @ 1.. = overview.expected_catalogs.saturating_sub(data.catalogs) {
        lines.push(language.text("record-missing", &args!["count" => count]));
    }
    lines
}

fn result(language: Language, data: &SearchData) -> Vec<Block> {
    let mut blocks = vec![Block::Paragraph(hit_summary(language, data))];
    for key in [SOLUTIONS, REQUESTS, OTHERS] {
        let hits = data.items.iter().filter(|hit| group(hit) == key);
        blocks.extend(captioned_table(language, key, hits));
    }
    blocks.extend(captioned_table(language, RELATED, data.related.iter()));
    if let Some(task) = &data.task {
        blocks.extend(task_blocks(language, task));
    }
    blocks
}

/// Lists `hits` below the message `key`. Returns no block if there are none.
fn captioned_table<'a>(
    language: Language,
    key: &str,
    hits: impl Iterator<Item = &'a SearchHit>,
) -> Vec<Block> {
    let rows: Vec<_> = hits.map(|hit| row(language, hit)).collect();
    if rows.is_empty() {
        return Vec::new();
    }

    let headings = [
        "column-title",
        "column-kind",
        "record-source",
        "record-changed",
    ];
    vec![
        Block::Paragraph(language.text(key, &args!["count" => rows.len()])),
        Block::Table(headings.map(|key| language.say(key)).into(), rows),
    ]
}

/// Lists what is used and offered for the task that the search names.
fn task_blocks(language: Language, task: &TaskData) -> Vec<Block> {
    let key = if task.used.is_empty() {
        "record-task-named"
    } else {
        "record-task"
    };
    let caption = language.text(key, &args!["task" => labels::task(language, &task.id)]);
    let mut blocks = vec![Block::Paragraph(caption)];

    let describe = |solution: &TaskSolution| {
        let parts = [
            line(&solution.entry.title),
            task::origin(language, solution),
            labels::mirror(language, &solution.entry),
            task::used_by(language, solution),
        ];
        join_nonempty(parts, ", ")
    };
    let mut used: Vec<String> = task.used.iter().map(describe).collect();
    if task.more_used > 0 {
        used.push(language.text("task-more-used", &args!["count" => task.more_used]));
    }
    if !used.is_empty() {
        blocks.push(Block::List(used));
    }

    if let Some(offered) = task::offered(language, task, usize::MAX) {
        blocks.push(Block::Paragraph(offered));
    }
    blocks
}

/// Says how many hits there are, and whether a solution is among them.
fn hit_summary(language: Language, data: &SearchData) -> String {
    let shown = data.items.len() as u64;
    let is_truncated = shown < data.total;
    let has_solution = data.items.iter().any(|hit| group(hit) == SOLUTIONS)
        || data.task.as_ref().is_some_and(TaskData::has_solution);

    let mut keys = vec![match data.total {
        0 if data.has_only_related() => "record-no-exact-hit",
        0 => "record-no-hits",
        _ => "record-hits",
    }];
    if is_truncated {
        keys.push("record-first");
    }
    if shown > 0 && !has_solution {
        keys.push(if is_truncated {
            "record-no-solution-listed"
        } else {
            "record-no-solution"
        });
    }
    if data.hidden_expired > 0 {
        keys.push("record-expired");
    }

    let counts = args!["total" => data.total, "shown" => shown, "count" => data.hidden_expired];
    join_nonempty(keys.into_iter().map(|key| language.text(key, &counts)), " ")
}

fn group(hit: &SearchHit) -> &'static str {
    let is_solution = hit.entry.is_adoptable() || hit.entry.stage.is_some();
    match hit.entry.kind.parse() {
        _ if is_solution => SOLUTIONS,
        Ok(Kind::Request) => REQUESTS,
        _ => OTHERS,
    }
}

fn row(language: Language, hit: &SearchHit) -> Vec<TableCell> {
    let entry = &hit.entry;
    let cell = |text, note| TableCell { text, note };
    vec![
        cell(line(&entry.title), String::new()),
        cell(
            labels::kind(language, &entry.kind),
            join_nonempty(notices::badges(language, hit), ", "),
        ),
        cell(
            solution::origin(language, entry),
            join_nonempty(
                [
                    labels::mirror(language, entry),
                    terminal::line(&entry.reference),
                ],
                "; ",
            ),
        ),
        cell(utc_day(language, entry.updated), String::new()),
    ]
}
