//! The text of a paper. Placeholders for the author are in square brackets.

use std::collections::BTreeMap;

use super::experience;
use crate::wording::text::{format_list, join_nonempty, line, truncate_words};
use crate::wording::{adopters, costs, labels, sourcing};
use kreisnetz_api::i18n::{Language, args, day, utc_day};
use kreisnetz_api::{Admission, CostRange, Entry, OpenPoint, PaperData, ShowData, UntrustedText};

/// Maximum length of a solution's short name.
const NAME_CHARS_MAX: usize = 40;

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
        let (title, decision) = title_and_decision(language, &solutions);
        let experience = experience::collect_quotations(language, &solutions);
        let mut sources: Vec<String> = solutions
            .iter()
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
        let sections = [
            (
                "paper-occasion",
                vec![Block::Paragraph(language.say(occasion))],
            ),
            ("paper-solutions", overview(language, &solutions)),
            ("paper-sourcing", procurement(language, &solutions)),
            ("paper-experience", vec![Block::List(experience.points)]),
            (
                "paper-open",
                vec![Block::List(
                    [
                        recalls(language, data),
                        unconfirmed_addresses(language, &solutions),
                        open_points(language, data, &names),
                    ]
                    .concat(),
                )],
            ),
            ("paper-decision", decision),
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
    let name = &entry.publisher.name;
    if let Some(product) = &entry.product {
        let maker = product.vendor.as_ref().or(product.url.as_ref());
        return match maker {
            Some(maker) => maker.clone(),
            None => language.say("paper-address-open").into(),
        };
    }
    entry.mirror.as_ref().map_or_else(
        || name.clone(),
        |mirror| {
            let args = args!["source" => &mirror.source, "name" => name];
            language.text("paper-origin-mirror", &args).into()
        },
    )
}

/// Returns notes that explain the proposed budget.
fn budget_notes(language: Language, solution: &ShowData) -> Vec<Block> {
    let (summary, budget) = (&solution.costs, solution.costs.budget);
    let sources = solution
        .all_adopters()
        .map(|adopter| (line(&adopter.publisher.name), &adopter.experience.costs))
        .chain([(line(&origin(language, &solution.entry)), &summary.publisher)]);
    let higher = sources.flat_map(|(name, stated)| {
        let parts = [
            ("one-off", stated.once, budget.once_cents, summary.once),
            ("per-year", stated.year, budget.year_cents, summary.year),
        ];
        parts.map(|(basis, amount, proposed, range)| {
            let cents = amount?.cents;
            // Outliers are named below the table.
            (proposed? < cents && cents <= range?.max_cents)
                .then(|| (name.clone(), costs::figure(language, basis, cents)))
        })
    });
    let higher = costs::by_source(language, higher.flatten());
    let amounts = [budget.once_cents, budget.year_cents];
    let notes = [
        (amounts != [None; 2]).then(|| language.say("paper-budget")),
        (!higher.is_empty()).then(|| language.text("paper-reserve", &args!["list" => higher])),
        (amounts.contains(&None) && summary.five_years.is_some())
            .then(|| language.say("paper-budget-open")),
    ];
    let text = join_nonempty(notes, " ");
    Vec::from_iter((!text.is_empty()).then_some(Block::Note(text)))
}

fn has_product(solutions: &[(&str, &ShowData)]) -> bool {
    solutions.iter().any(|(_, it)| it.entry.product.is_some())
}

/// Whether our county already operates the solution.
fn is_in_use(solution: &ShowData) -> bool {
    let mut adopters = solution.adopters_list.iter();
    adopters.any(|it| it.stage == "operation" && it.publisher.admission == Admission::Own)
}

fn title_and_decision(language: Language, solutions: &[(&str, &ShowData)]) -> (String, Vec<Block>) {
    let in_use = solutions.iter().filter(|(_, it)| is_in_use(it));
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
    let budget = only.map(|it| it.costs.budget).unwrap_or_default();
    let [once, year] = [budget.once_cents, budget.year_cents].map(|cents| match cents {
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
    blocks.extend(only.into_iter().flat_map(|it| budget_notes(language, it)));
    (title, blocks)
}

fn overview(language: Language, solutions: &[(&str, &ShowData)]) -> Vec<Block> {
    let headings = [
        "compare-title",
        "heading-use",
        "paper-once",
        "paper-year",
        "paper-five-years",
    ];
    let summaries = solutions.iter().map(|(name, solution)| {
        join_nonempty(
            [
                Some((*name).to_owned()),
                solution.entry.summary.as_ref().map(line),
            ],
            ": ",
        )
    });
    let rows = solutions
        .iter()
        .map(|(name, solution)| row(language, name, solution));
    let population = solutions
        .iter()
        .find_map(|(_, solution)| solution.costs.population);
    let remarks = solutions.iter().flat_map(|(name, solution)| {
        let remarks = costs::remarks(language, &solution.costs).into_iter();
        remarks.map(move |remark| Block::Note(format!("{name}: {remark}.")))
    });
    let basis = args!["basis" => costs::basis(language, population)];
    let has_adopters =
        (solutions.iter()).any(|(_, solution)| solution.all_adopters().next().is_some());
    let notes = [
        Some(language.text("paper-costs-note", &basis)),
        has_adopters.then(|| language.say("paper-costs-counties")),
    ];
    let mut blocks = vec![
        Block::List(summaries.collect()),
        Block::Table(headings.map(|key| language.say(key)).into(), rows.collect()),
        Block::Note(join_nonempty(notes, " ")),
    ];
    blocks.extend(remarks);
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

fn row(language: Language, name: &str, solution: &ShowData) -> Vec<TableCell> {
    let (entry, summary) = (&solution.entry, &solution.costs);
    let missing_key = |basis: &str| {
        if summary.is_free {
            "cost-free"
        } else if basis != "one-off" && !summary.unit_prices.is_empty() {
            "paper-by-unit"
        } else if summary.remarks.iter().any(|remark| remark.basis == basis) {
            "paper-unconfirmed"
        } else {
            "not-stated"
        }
    };
    let money = |missing, range: Option<CostRange>, more: Option<String>| TableCell {
        text: range.map_or_else(
            || language.say(missing),
            |range| costs::money(language, range),
        ),
        note: join_nonempty(
            [range.map(|range| costs::caveat(language, range)), more],
            "; ",
        ),
    };
    vec![
        TableCell {
            text: crate::wording::recalls::marked(language, name.to_owned(), entry.recalled),
            note: join_nonempty(
                [
                    Some(line(&origin(language, entry))),
                    (entry.licence.as_ref())
                        .map(|it| labels::licence(language, it.as_untrusted()))
                        .or_else(|| {
                            (entry.kind == "asset").then(|| language.say("licence-unstated"))
                        }),
                ],
                ", ",
            ),
        },
        TableCell {
            text: String::new(),
            note: adopters::usage_summary(language, entry.adopters, &[]),
        },
        money(
            missing_key("one-off"),
            summary.once,
            summary.effort_days.map(|days| {
                language.text(
                    "paper-effort",
                    &args!["value" => costs::days(language, days)],
                )
            }),
        ),
        money(
            missing_key("per-year"),
            summary.year,
            Some(costs::unit_prices(language, &summary.unit_prices)),
        ),
        money(missing_key("per-year"), summary.five_years, None),
    ]
}

fn recalls(language: Language, data: &PaperData) -> Vec<String> {
    let items = data.items.iter();
    let recalls = items.flat_map(|item| crate::wording::recalls::of_entry(language, &item.shown));
    recalls.map(|(text, _)| text).collect()
}

fn unconfirmed_addresses(language: Language, solutions: &[(&str, &ShowData)]) -> Vec<String> {
    let points = solutions.iter().filter_map(|(name, solution)| {
        let addresses = crate::wording::solution::addresses(language, &solution.entry)?;
        Some(format!("{name} – {addresses}"))
    });
    points.collect()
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
    let version = entry
        .version
        .as_ref()
        .map(|version| language.text("paper-version", &args!["version" => version]));
    let args = args![
        "ref" => join_nonempty([Some(entry.reference.clone()), version], ", "),
        "name" => &entry.publisher.name,
        "day" => utc_day(language, entry.updated),
        "digest" => experience::short_digest(&entry.digest),
    ];
    language.text("paper-source", &args)
}
