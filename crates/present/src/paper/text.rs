//! The text of a paper. Placeholders for the author are in square brackets.

use std::collections::BTreeMap;

use super::experience;
use crate::wording::text::{format_list, join_nonempty, line, truncate_words};
use crate::wording::{adopters, costs, labels};
use kreisnetz_api::i18n::{Language, args, day, utc_day};
use kreisnetz_api::{
    Amount, CostRange, Costs, Entry, OpenPoint, PaperData, ShowData, UntrustedText,
};

/// Maximum length of a solution's short name.
const NAME_CHARS_MAX: usize = 40;

/// A paper in one language. All strings are plain text, which a renderer must escape.
#[derive(Clone, Debug, Eq, PartialEq)]
pub struct Paper {
    pub language: Language,
    /// County, office and date.
    pub letterhead: String,
    pub title: String,
    /// The sections, in this order: occasion, solutions, experience, open points, proposed
    /// decision, sources.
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
    /// Headings, and rows with a cell for each heading.
    Table(Vec<String>, Vec<Vec<TableCell>>),
}

#[derive(Clone, Debug, Eq, PartialEq)]
pub struct TableCell {
    /// A name or figure; may be empty.
    pub text: String,
    /// Small print below the text. May be empty.
    pub note: String,
}

impl Paper {
    /// Builds the paper. The more solutions it covers, the fewer quotations each solution gets.
    #[must_use]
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
        let sections = [
            (
                "paper-occasion",
                vec![Block::Paragraph(language.say("paper-occasion-text"))],
            ),
            ("paper-solutions", overview(language, &solutions)),
            ("paper-experience", vec![Block::List(experience.points)]),
            (
                "paper-open",
                vec![Block::List(open_points(language, data, &names))],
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
                .map(|(key, blocks)| Section {
                    heading: language.text(key, &args!["count" => names.len()]),
                    blocks,
                })
                .into(),
        }
    }
}

/// Returns a short name per solution, or its reference if the name is ambiguous.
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

/// Returns the publisher's name. For a mirrored entry, returns a phrase that names the source
/// directory and says that the publisher only mirrors it.
fn origin(language: Language, entry: &Entry) -> UntrustedText {
    let name = &entry.publisher.name;
    entry.mirror.as_ref().map_or_else(
        || name.clone(),
        |mirror| {
            let args = args!["source" => &mirror.source, "name" => name];
            language.text("paper-origin-mirror", &args).into()
        },
    )
}

/// Finds the publisher or adopter that reports the highest five-year cost. Returns its name and its
/// costs.
///
/// Figures from different sources are not mixed, because their sum could exceed the total in the
/// paper's table.
fn most_expensive(language: Language, solution: &ShowData) -> Option<(UntrustedText, &Costs)> {
    let highest = solution.costs.five_years?.max_cents;
    solution
        .all_adopters()
        .map(|adopter| (adopter.publisher.name.clone(), &adopter.experience.costs))
        .chain([(origin(language, &solution.entry), &solution.costs.publisher)])
        .filter(|(_, costs)| costs.five_years.is_some_and(|sum| sum.cents == highest))
        .min_by_key(|(_, costs)| costs.five_years.map(|sum| sum.at_least))
}

fn title_and_decision(language: Language, solutions: &[(&str, &ShowData)]) -> (String, Vec<Block>) {
    let (title, name, budget) = if let [(_, solution)] = solutions {
        let name = language.text(
            "paper-name",
            &args!["title" => &solution.entry.title, "publisher" => &origin(language, &solution.entry)],
        );
        (
            language.text("paper-title-one", &args!["name" => &name]),
            name,
            most_expensive(language, solution),
        )
    } else {
        let names: Vec<&str> = solutions.iter().map(|(name, _)| *name).collect();
        (
            language.say("paper-title"),
            format!("[{}]", names.join(" / ")),
            None,
        )
    };
    // Incomplete amounts cannot be budgeted, so use a placeholder.
    let format_amount = |amount: Option<Amount>| match amount {
        Some(amount) if !amount.at_least => labels::euros(language, amount.cents),
        _ => language.say("paper-amount"),
    };
    let (once, year) = budget
        .as_ref()
        .map_or((None, None), |(_, costs)| (costs.once, costs.year));
    let mut blocks = vec![Block::Paragraph(language.text(
        "paper-decision-text",
        &args!["name" => name, "once" => format_amount(once), "year" => format_amount(year)],
    ))];
    if let Some((source, figures)) = budget
        && let Some(sum) = figures.five_years
    {
        blocks.push(Block::Note(language.text(
            "paper-budget",
            &args!["name" => &source, "sum" => costs::money(language, sum)],
        )));
    }
    if let [(_, solution)] = solutions {
        let budgeted = [once.zip(solution.costs.once), year.zip(solution.costs.year)];
        if budgeted
            .iter()
            .flatten()
            .any(|(amount, range)| amount.cents < range.max_cents)
        {
            blocks.push(Block::Note(language.say("paper-reserve")));
        }
    }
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
        .first()
        .and_then(|(_, solution)| solution.costs.population);
    vec![
        Block::List(summaries.collect()),
        Block::Table(headings.map(|key| language.say(key)).into(), rows.collect()),
        Block::Note(language.text(
            "paper-costs-note",
            &args!["basis" => costs::basis(language, population)],
        )),
    ]
}

fn row(language: Language, name: &str, solution: &ShowData) -> Vec<TableCell> {
    let (entry, summary) = (&solution.entry, &solution.costs);
    let missing_key = if summary.unit_prices.is_empty() {
        "not-stated"
    } else {
        "paper-by-unit"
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
            text: name.to_owned(),
            note: join_nonempty(
                [
                    Some(line(&origin(language, entry))),
                    entry.licence.as_ref().map(line),
                ],
                ", ",
            ),
        },
        TableCell {
            text: String::new(),
            note: adopters::usage_summary(language, entry.adopters, &[]),
        },
        money(
            "not-stated",
            summary.once,
            summary.effort_days.map(|days| costs::days(language, days)),
        ),
        money(
            missing_key,
            summary.year,
            Some(costs::unit_prices(language, &summary.unit_prices)),
        ),
        money(missing_key, summary.five_years, None),
    ]
}

/// Lists each open point once, grouping points that apply to the same solutions.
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
