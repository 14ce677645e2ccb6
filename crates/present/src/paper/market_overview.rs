//! The market overview, an annex to a county's own paper. It proposes neither a solution nor an
//! amount. Its readers do not know kreisnetz, so it names no entry by its reference.

use std::collections::BTreeSet;

use kreisnetz_api::i18n::{Language, args, day};
use kreisnetz_api::{Day, PaperData, ShowData};
use kreisnetz_entries::kind::Kind;

use super::uses::{self, Uses};
use super::{Block, Paper, Section, TableCell};
use crate::wording::text::{format_list, join_nonempty, line, truncate_words};
use crate::wording::{
    adopters, costs, entry, fields, labels, notices, recalls, solution, sourcing,
};

/// Maximum length of a solution's short name.
const NAME_CHARS_MAX: usize = 40;

/// Maximum number of offers, of services and of documents that are named for one solution.
const RELATED_MAX: usize = 3;

/// The fields of an asset that an office must know before it adopts it.
const CONDITIONS: [&str; 3] = ["maintained_until", "privacy", "accessibility"];

impl Paper {
    pub fn market_overview(data: &PaperData, language: Language) -> Self {
        let solutions: Vec<Uses<'_>> = data
            .items
            .iter()
            .map(|solution| Uses::new(language, solution))
            .collect();
        let sections = [
            ("heading-task", task(language, data)),
            ("paper-recalls", recalls_in_force(language, data)),
            ("task-reusable", reusable(language, data)),
            ("paper-used", used(language, &solutions)),
            ("task-mirrors", directories(language, &solutions)),
            ("paper-sources", sources(language, data.day, &solutions)),
        ];

        let county = match &data.county {
            Some(county) => line(county),
            None => language.say("paper-county-blank"),
        };
        let letterhead = args!["county" => county, "day" => day(language, data.day)];
        let task_label = data.task.as_ref().map(|id| labels::task(language, id));
        Self {
            language,
            letterhead: language.text("paper-letterhead", &letterhead),
            title: join_nonempty([Some(language.say("paper-title")), task_label], ": "),
            sections: sections
                .into_iter()
                .filter(|(_, blocks)| !blocks.is_empty())
                .map(|(key, blocks)| Section {
                    heading: language.say(key),
                    blocks,
                })
                .collect(),
        }
    }
}

fn task(language: Language, data: &PaperData) -> Vec<Block> {
    let mut sentences = vec![match &data.task {
        Some(id) => language.text("paper-task", &args!["task" => labels::task(language, id)]),
        None => language.say("paper-selection"),
    }];
    if data.has_more {
        sentences.push(language.say("paper-more-solutions"));
    }
    sentences.push(language.say("paper-limits"));
    vec![Block::Paragraph(sentences.join(" "))]
}

fn recalls_in_force(language: Language, data: &PaperData) -> Vec<Block> {
    let mut points = Vec::new();
    for solution in &data.items {
        for text in recalls::in_force_by_title(language, solution) {
            points.push(format!("{}: {text}", short_name(solution)));
        }
    }
    list(points)
}

/// Lists what counties have made, and then the help and documents that come with any solution.
fn reusable(language: Language, data: &PaperData) -> Vec<Block> {
    let made = data.items.iter().filter(|item| !item.entry.is_outside());
    let rows: Vec<_> = made.map(|item| reusable_row(language, item)).collect();
    let headings = ["compare-title", "paper-publisher", "paper-conditions"];
    let mut blocks = table(language, &headings, rows);

    let mut points = Vec::new();
    for solution in &data.items {
        for fact in sourcing::related_facts(language, solution, RELATED_MAX) {
            let args =
                args!["kind" => fact.name, "name" => short_name(solution), "text" => fact.text];
            points.push(language.text("paper-related", &args));
        }
    }
    blocks.extend(list(points));
    blocks
}

fn reusable_row(language: Language, solution: &ShowData) -> Vec<TableCell> {
    let item = &solution.entry;
    let licence = match &item.licence {
        Some(licence) => {
            let licence = labels::licence(language, licence.as_untrusted());
            Some(language.text("solution-licence", &args!["licence" => licence]))
        }
        None => (item.kind == Kind::Asset.name()).then(|| language.say("licence-unstated")),
    };
    let version = item
        .version
        .as_ref()
        .map(|version| language.text("paper-version", &args!["version" => version]));
    let kind = entry::asset_type(language, solution);
    let terms = [
        Some(kind.unwrap_or_else(|| labels::kind(language, &item.kind))),
        version,
        entry::state(language, item),
        licence,
    ];

    let mut notes = entry::age_warnings(language, item);
    let conditions = fields::selected(language, &item.kind, &fields::body(solution), &CONDITIONS);
    for fact in conditions {
        notes.push(format!("{}: {}", fact.name, fact.text));
    }
    notes.extend(costs::expected(
        language,
        &solution.costs,
        item.publisher_name(),
    ));

    let contact = solution.contact.as_ref().map(labels::format_contact);
    vec![
        TableCell {
            text: recalls::marked(language, line(&item.title), item.recalled),
            note: item.summary.as_ref().map(line).unwrap_or_default(),
        },
        TableCell {
            text: item.publisher_name().map(line).unwrap_or_default(),
            note: contact.unwrap_or_default(),
        },
        TableCell {
            text: join_nonempty(terms, ", "),
            note: notes.join("; "),
        },
    ]
}

/// Gives the price of each solution, and then one table of all users.
fn used(language: Language, solutions: &[Uses<'_>]) -> Vec<Block> {
    let mut points = Vec::new();
    let mut rows = Vec::new();
    for uses in solutions {
        // A solution that is not in use has its place in another section, if it has one.
        let is_elsewhere = !uses.solution.entry.is_outside() || is_only_in_directory(uses);
        if !uses.rows.is_empty() || !is_elsewhere {
            points.push(usage(language, uses));
            rows.extend(uses.cells(language, &short_name(uses.solution)));
        }
    }

    let mut blocks = list(points);
    blocks.extend(table(language, &uses::HEADINGS, rows));
    if solutions.iter().any(|uses| uses.solution.costs.has_price()) {
        blocks.push(Block::Note(language.say("cost-compared")));
    }
    blocks
}

fn usage(language: Language, uses: &Uses<'_>) -> String {
    let item = &uses.solution.entry;
    let mut facts = vec![adopters::usage_summary(language, item.adopters, &[])];
    facts.extend(costs::of_users(language, &uses.solution.costs));
    if item.is_outside() {
        facts.push(labels::mirror(language, item));
        facts.extend(mirrored_licence(language, uses.solution));
        facts.extend(notices::warning_badge(language, item));
    }

    let name = solution::with_maker(&item.title, item.maker());
    let mut sentences = vec![format!("{name}: {}.", join_nonempty(facts, "; "))];
    sentences.extend(uses.omissions.iter().cloned());
    sentences.join(" ")
}

fn mirrored_licence(language: Language, solution: &ShowData) -> Option<String> {
    solution.statements.iter().find_map(|statement| {
        let licence = statement.licence.as_ref()?;
        Some(labels::mirrored_licence(
            language,
            licence,
            statement.mirror.as_ref()?,
        ))
    })
}

fn directories(language: Language, solutions: &[Uses<'_>]) -> Vec<Block> {
    let describe = |uses: &Uses<'_>| {
        let item = &uses.solution.entry;
        let sources = format_list(language, directory_names(uses.solution), usize::MAX);
        let mut notes = vec![language.text("mirror-mark", &args!["source" => sources])];
        notes.extend(notices::warning_badge(language, item));

        let name = solution::with_maker(&item.title, item.maker());
        let text = join_nonempty([Some(name), item.summary.as_ref().map(line)], ": ");
        format!("{text} ({})", notes.join("; "))
    };
    let listed = solutions.iter().filter(|uses| is_only_in_directory(uses));
    list(listed.map(describe).collect())
}

fn is_only_in_directory(uses: &Uses<'_>) -> bool {
    uses.rows.is_empty() && !directory_names(uses.solution).is_empty()
}

fn directory_names(solution: &ShowData) -> Vec<String> {
    let statements = solution.statements.iter();
    let mirrors = statements.filter_map(|statement| statement.mirror.as_ref());
    let mut names: Vec<String> = mirrors
        .chain(&solution.entry.mirror)
        .map(|mirror| line(&mirror.source))
        .collect();
    names.sort();
    names.dedup();
    names
}

/// Names each author once, and the days of the oldest and the newest statement.
fn sources(language: Language, today: Day, solutions: &[Uses<'_>]) -> Vec<Block> {
    let mut names = BTreeSet::new();
    let mut days = BTreeSet::new();
    for uses in solutions {
        let item = &uses.solution.entry;
        let maker = item.author().map(|author| (author, item.updated));
        for (publisher, at) in uses.sources.iter().copied().chain(maker) {
            names.insert(labels::full_name(publisher));
            days.insert(at.day());
        }
    }

    let retrieved = language.text("paper-retrieved", &args!["day" => day(language, today)]);
    let mut blocks = vec![Block::Paragraph(retrieved)];
    if let (Some(&oldest), Some(&newest)) = (days.first(), days.last()) {
        let period = if oldest == newest {
            labels::updated(language, newest)
        } else {
            let days = labels::period(language, Some(oldest), Some(newest));
            language.text("paper-source-period", &args!["period" => days])
        };
        let names = join_nonempty(names, "; ");
        blocks.push(Block::Note(format!("{names} ({period})")));
    }
    blocks
}

/// Returns the title of a solution without its subtitle.
fn short_name(solution: &ShowData) -> String {
    let title = line(&solution.entry.title);
    truncate_words(title.split(": ").next().unwrap_or_default(), NAME_CHARS_MAX)
}

/// Returns a list, or no block if there are no points.
fn list(points: Vec<String>) -> Vec<Block> {
    if points.is_empty() {
        return Vec::new();
    }
    vec![Block::List(points)]
}

/// Returns a table without its empty columns, or no block if there are no rows.
fn table(language: Language, heading_keys: &[&str], mut rows: Vec<Vec<TableCell>>) -> Vec<Block> {
    if rows.is_empty() {
        return Vec::new();
    }

    let mut headings: Vec<String> = heading_keys.iter().map(|key| language.say(key)).collect();
    for column in (1..headings.len()).rev() {
        if rows.iter().all(|row| row[column] == TableCell::default()) {
            headings.remove(column);
            for row in &mut rows {
                row.remove(column);
            }
        }
    }
    vec![Block::Table(headings, rows)]
}
