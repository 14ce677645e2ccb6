//! The text of a paper. Placeholders for the author are in square brackets.

use kreisnetz_api::{Adopter, TaskSolution};
use std::collections::BTreeMap;

use super::experience;
use crate::wording::text::{format_list, join_nonempty, line, truncate_words};
use crate::wording::{adopters, costs, labels, sourcing};
use kreisnetz_api::i18n::{Language, args, day, utc_day};
use kreisnetz_api::{Admission, Entry, OpenPoint, PaperData, ShowData, UntrustedText};
use kreisnetz_entries::vocabulary::Stage;

/// Maximum length of a solution's short name.
const NAME_CHARS_MAX: usize = 40;

/// Maximum number of counties named for one solution.
const USERS_MAX: usize = 5;

/// A paper in one language. All strings are plain text, which a renderer must escape.
#[derive(Clone, Debug, Eq, PartialEq)]
pub struct Paper {
    pub language: Language,
    /// The line above the title, which names the county, the office and the date.
    pub letterhead: String,
    pub title: String,
    /// The sections in the order in which they are printed.
    pub sections: Vec<Section>,
}

#[derive(Clone, Debug, Eq, PartialEq)]
pub struct Section {
    pub heading: String,
    pub blocks: Vec<Block>,
}

/// A content block within a section.
#[derive(Clone, Debug, Eq, PartialEq)]
pub enum Block {
    Paragraph(String),
    /// Small print.
    Note(String),
    /// Bullet points.
    List(Vec<String>),
    /// A table, given as its column headings and its rows.
    Table(Vec<String>, Vec<Vec<TableCell>>),
}

#[derive(Clone, Debug, Eq, PartialEq)]
pub struct TableCell {
    /// The cell's main text, such as a name or a number. May be empty.
    pub text: String,
    /// Small print below the text. May be empty.
    pub note: String,
}

impl Paper {
    /// Builds a council paper from `data`.
    pub fn new(data: &PaperData, language: Language) -> Self {
        let names = short_names(data);
        let solutions: Vec<(&str, &ShowData)> = names
            .iter()
            .map(String::as_str)
            .zip(data.items.iter().map(|item| &item.shown))
            .collect();
        let (mut title, decision) = title_and_decision(language, &solutions);
        if let Some(task) = &data.task {
            title = language.text(
                "paper-title-task",
                &args!["task" => labels::task(language, task)],
            );
        }
        let experience = experience::collect_quotations(language, &solutions);
        let mut sources: Vec<String> = solutions
            .iter()
            .filter(|(_, solution)| !solution.entry.is_product())
            .map(|(_, solution)| source(language, solution))
            .collect();
        sources.extend(experience.sources);
        let sources = language.text(
            "paper-retrieved",
            &args!["day" => day(language, data.day), "sources" => sources.join("; ")],
        );
        let occasion = match has_product(&solutions) {
            true => "paper-occasion-product",
            false => "paper-occasion-text",
        };
        let summaries = solutions.iter().map(|(name, it)| {
            let name = format!("{name} ({})", line(&origin(language, &it.entry)));
            let usage = || adopters::usage_summary(language, it.entry.adopters, &[]);
            join_nonempty(
                [name, it.entry.summary.as_ref().map_or_else(usage, line)],
                ": ",
            )
        });
        let mut law = vec![Block::Paragraph(language.say("paper-law-text"))];
        law.extend(procurement(language, &solutions));
        let sections = [
            ("paper-decision", decision),
            (
                "paper-facts",
                vec![
                    Block::Paragraph(language.say(occasion)),
                    Block::List(summaries.collect()),
                ],
            ),
            ("paper-experience", vec![Block::List(experience.points)]),
            (
                "paper-open",
                vec![Block::List(
                    [recalls(language, data), open_points(language, data, &names)].concat(),
                )],
            ),
            (
                "paper-alternatives",
                alternatives(language, &solutions, &data.alternatives),
            ),
            ("paper-finances", finances(language, &solutions)),
            ("paper-law", law),
            ("paper-sources", vec![Block::Note(sources)]),
        ];
        Self {
            language,
            letterhead: language.text(
                "paper-letterhead",
                &match &data.county {
                    Some(county) => args!["county" => county, "day" => day(language, data.day)],
                    None => {
                        let county = language.say("paper-county-blank");
                        args!["county" => county, "day" => day(language, data.day)]
                    }
                },
            ),
            title,
            sections: sections
                .into_iter()
                .filter(|(_, blocks)| !blocks.is_empty())
                .map(|(key, blocks)| Section {
                    heading: language.text(key, &args!["count" => names.len()]),
                    blocks,
                })
                .collect(),
        }
    }
}

/// Returns a short, unambiguous name for each solution.
fn short_names(data: &PaperData) -> Vec<String> {
    let short = |solution: &ShowData| {
        truncate_words(
            line(&solution.entry.title)
                .split(": ")
                .next()
                .unwrap_or_default(),
            NAME_CHARS_MAX,
        )
    };
    data.items
        .iter()
        .map(|item| {
            let name = short(&item.shown);
            let is_unique = data
                .items
                .iter()
                .filter(|other| short(&other.shown) == name)
                .count()
                == 1;
            if is_unique {
                name
            } else {
                kreisnetz_api::terminal::line(&item.shown.entry.reference)
            }
        })
        .collect()
}

/// Returns the origin of an entry: its publisher, vendor or source directory.
fn origin(language: Language, entry: &Entry) -> UntrustedText {
    let maker = match entry.maker() {
        Some(maker) => maker.clone(),
        None => language.say("paper-vendor-open").into(),
    };
    let Some(mirror) = &entry.mirror else {
        return maker;
    };
    let source = language.text("paper-origin-mirror", &args!["source" => &mirror.source]);
    format!("{} ({source})", maker.as_untrusted()).into()
}

fn has_product(solutions: &[(&str, &ShowData)]) -> bool {
    solutions.iter().any(|(_, it)| it.entry.is_product())
}

/// Returns our county's use of the solution, if it already operates it.
fn own_use(solution: &ShowData) -> Option<&Adopter> {
    let mut adopters = solution.adopters_list.iter();
    adopters.find(|it| it.stage == Stage::Operation && it.publisher.admission == Admission::Own)
}

fn title_and_decision(language: Language, solutions: &[(&str, &ShowData)]) -> (String, Vec<Block>) {
    let in_use = solutions.iter().filter(|(_, it)| own_use(it).is_some());
    let in_use: Vec<String> = in_use.map(|(name, _)| (*name).to_owned()).collect();
    let (name, only) = if let [(_, solution)] = solutions {
        let name = language.text(
            "paper-name",
            &args!["title" => &solution.entry.title, "publisher" => &origin(language, &solution.entry)],
        );
        (name, Some(*solution))
    } else {
        let names: Vec<&str> = solutions.iter().map(|(name, _)| *name).collect();
        (format!("[{}]", names.join(" / ")), None)
    };
    let title = match (only, has_product(solutions)) {
        (Some(_), _) if !in_use.is_empty() => "paper-title-in-use",
        (Some(_), true) => "paper-title-product",
        (Some(_), false) => "paper-title-one",
        (None, true) => "paper-title-choice",
        (None, false) => "paper-title",
    };
    let title = language.text(title, &args!["name" => &name]);
    let own_year = only.and_then(|it| own_use(it)?.costs.year_cents);
    let budget = only.map_or([None; 2], |it| {
        let [once, year] = [&it.costs.once, &it.costs.year].map(|price| price.as_ref()?.median());
        [once, own_year.or(year)]
    });
    let [once, year] = budget.map(|cents| match cents {
        Some(cents) => labels::euros(language, cents),
        None => language.say("paper-amount"),
    });
    let key = match only {
        Some(solution) if solution.costs.is_free => "paper-decision-free",
        _ if in_use.is_empty() => "paper-decision-text",
        Some(_) => "paper-decision-in-use",
        None => "paper-decision-choice",
    };
    let args = args!["name" => name, "once" => once, "year" => year];
    let mut blocks = vec![Block::Paragraph(language.text(key, &args))];
    if only.is_none() && !in_use.is_empty() {
        let names = args!["names" => format_list(language, in_use, usize::MAX)];
        blocks.push(Block::Note(language.text("paper-in-use", &names)));
    }
    if only.is_some_and(|it| !it.costs.is_free) {
        let note = own_year.map_or("paper-budget", |_| "paper-budget-own");
        blocks.push(Block::Note(language.say(note)));
    }
    (title, blocks)
}

/// Lists the solutions and the others for their task, each with its counties and whom to ask.
fn alternatives(
    language: Language,
    solutions: &[(&str, &ShowData)],
    others: &[TaskSolution],
) -> Vec<Block> {
    let row = |name: &str, entry: &Entry, users: String, contact: Option<&Adopter>| {
        let licence = entry
            .licence
            .as_ref()
            .map(|it| labels::licence(language, it.as_untrusted()));
        let licence =
            licence.or_else(|| (entry.kind == "asset").then(|| language.say("licence-unstated")));
        let contact = contact.and_then(|it| {
            Some((
                line(&it.publisher.name),
                labels::format_contact(it.contact.as_ref()?),
            ))
        });
        let cells = [
            (
                crate::wording::recalls::marked(language, name.to_owned(), entry.recalled),
                join_nonempty([Some(line(&origin(language, entry))), licence], ", "),
            ),
            (
                adopters::usage_summary(language, entry.adopters, &[]),
                users,
            ),
            contact.unwrap_or_default(),
        ];
        Vec::from(cells.map(|(text, note)| TableCell { text, note }))
    };
    let names = |users: &[Adopter]| {
        let users = users.iter().filter(|it| it.stage.is_in_use());
        format_list(
            language,
            users.map(|it| line(&it.publisher.name)),
            USERS_MAX,
        )
    };
    let proposed = solutions.iter().map(|(name, it)| {
        row(
            name,
            &it.entry,
            names(&it.adopters_list),
            it.closest_adopter(),
        )
    });
    let others = others.iter().map(|it| {
        let contact = it
            .users
            .iter()
            .find(|user| user.publisher.admission != Admission::Own);
        row(
            &truncate_words(&line(&it.entry.title), NAME_CHARS_MAX),
            &it.entry,
            names(&it.users),
            contact,
        )
    });
    let headings = ["compare-title", "heading-use", "heading-contact"].map(|key| language.say(key));
    vec![
        Block::Table(headings.into(), proposed.chain(others).collect()),
        Block::Paragraph(language.say("paper-alternatives-text")),
    ]
}

/// Gives the price of each solution, and the figures that it comes from.
fn finances(language: Language, solutions: &[(&str, &ShowData)]) -> Vec<Block> {
    let cell = |text| TableCell {
        text,
        note: String::new(),
    };
    let mut blocks = Vec::new();
    for (name, solution) in solutions {
        let mut price = costs::summary(language, &solution.costs, &solution.entry.publisher.name);
        price.extend(price.is_empty().then(|| language.say("not-stated")));
        blocks.push(Block::Paragraph(format!("{name}: {}", price.join("; "))));
        let mut users = solution.adopters_list.iter();
        let is_stated = users.any(|it| {
            it.costs != kreisnetz_api::Costs::default() || it.contract.provider.is_some()
        });
        if let Some(table) = costs::Table::new(language, solution).filter(|_| is_stated) {
            let is_used = |column: &usize| table.rows.iter().any(|row| !row[*column].is_empty());
            let columns = Vec::from_iter((0..table.headings.len()).filter(is_used));
            let headings = columns.iter().map(|at| table.headings[*at].clone());
            let rows = table
                .rows
                .iter()
                .map(|row| columns.iter().map(|at| cell(row[*at].clone())).collect());
            blocks.push(Block::Table(headings.collect(), rows.collect()));
        }
    }
    blocks.push(Block::Note(language.say("cost-compared")));
    blocks
}

/// Describes how to procure the solutions.
fn procurement(language: Language, solutions: &[(&str, &ShowData)]) -> Vec<Block> {
    const NOTE_CHARS_MAX: usize = 200;
    let max = if solutions.len() == 1 { 2 } else { 1 };
    let mut points = Vec::new();
    for (name, solution) in solutions {
        let mut facts = sourcing::facts(language, solution, max);
        let note_chars = NOTE_CHARS_MAX / solutions.len();
        facts.extend(sourcing::notes(language, solution, max, note_chars));
        let groups = facts.chunk_by(|a, b| a.name == b.name).map(|group| {
            let texts = group
                .iter()
                .map(|fact| join_nonempty([Some(fact.text.clone()), fact.see.clone()], " → "));
            format!("{}: {}", group[0].name, join_nonempty(texts, "; "))
        });
        if solutions.len() == 1 {
            points.extend(groups);
        } else if !facts.is_empty() {
            points.push(format!("{name} – {}", join_nonempty(groups, ". ")));
        }
    }
    Vec::from_iter((!points.is_empty()).then_some(Block::List(points)))
}

fn recalls(language: Language, data: &PaperData) -> Vec<String> {
    let items = data.items.iter();
    let recalls = items.flat_map(|item| crate::wording::recalls::of_entry(language, &item.shown));
    recalls.map(|(text, _)| text).collect()
}

/// Returns the open questions as bullet points.
fn open_points(language: Language, data: &PaperData, names: &[String]) -> Vec<String> {
    let mut affected: BTreeMap<OpenPoint, Vec<String>> = BTreeMap::new();
    for (item, name) in data.items.iter().zip(names) {
        for point in &item.open_points {
            affected.entry(*point).or_default().push(name.clone());
        }
    }
    if affected.is_empty() {
        return vec![language.say("open-none")];
    }
    if names.len() == 1 {
        return affected
            .into_keys()
            .map(|point| open_point(language, point))
            .collect();
    }
    let mut bullets: Vec<(String, Vec<String>)> = Vec::new();
    for (point, solution_names) in affected {
        let subject = if solution_names.len() == names.len() {
            language.say("paper-all")
        } else {
            format_list(language, solution_names, usize::MAX)
        };
        let sentence = open_point(language, point);
        match bullets.iter_mut().find(|(other, _)| *other == subject) {
            Some((_, sentences)) => sentences.push(sentence),
            None => bullets.push((subject, vec![sentence])),
        }
    }
    bullets
        .into_iter()
        .map(|(subject, sentences)| format!("{subject}: {}", sentences.join(" ")))
        .collect()
}

fn open_point(language: Language, point: OpenPoint) -> String {
    language.say(match point {
        OpenPoint::MaintenanceEnds(on) => {
            return language.text("open-maintenance-ends", &args!["day" => day(language, on)]);
        }
        OpenPoint::Recalled => "open-recalled",
        OpenPoint::Discontinued => "open-discontinued",
        OpenPoint::Mirrored => "open-mirrored",
        OpenPoint::Silent(since) => {
            return language.text("open-silent", &args!["day" => day(language, since)]);
        }
        OpenPoint::Unchanged(since) => {
            return language.text("open-unchanged", &args!["day" => day(language, since)]);
        }
        OpenPoint::Expired => "open-expired",
        OpenPoint::Unfinished => "open-unfinished",
        OpenPoint::Unused => "open-unused",
        OpenPoint::CostsUnknown => "open-costs-unknown",
        OpenPoint::CostsIncomplete => "open-costs-incomplete",
        OpenPoint::CostsEstimated => "open-costs-estimated",
        OpenPoint::Unmaintained => "open-unmaintained",
        OpenPoint::AccessibilityUnknown => "open-accessibility-unknown",
        OpenPoint::AccessibilityLacking => "open-accessibility-lacking",
        OpenPoint::SpecialData => "open-special-data",
        OpenPoint::PersonalData => "open-personal-data",
        OpenPoint::PrivacyUnknown => "open-privacy-unknown",
    })
}

fn source(language: Language, solution: &ShowData) -> String {
    let entry = &solution.entry;
    if entry.mirror.is_some() {
        let parts = [
            line(&entry.title),
            labels::mirror(language, entry),
            labels::updated(language, entry.updated.day()),
        ];
        return parts.join(", ");
    }

    let version = entry
        .version
        .as_ref()
        .map(|version| language.text("paper-version", &args!["version" => version]));
    let args = args![
        "ref" => join_nonempty([Some(entry.reference.clone()), version], ", "),
        "name" => &entry.publisher.name,
        "day" => utc_day(language, entry.updated),

    ];
    language.text("paper-source", &args)
}
