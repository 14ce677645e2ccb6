//! The table of a market overview: who uses each solution, at what price and with what experience.

use std::collections::BTreeSet;

use kreisnetz_api::i18n::{Language, args};
use kreisnetz_api::{Adopter, Moment, Publisher, ReportInfo, ShowData};
use kreisnetz_entries::vocabulary::Stage;

use super::TableCell;
use crate::wording::text::{join_nonempty, line, quoted};
use crate::wording::{adopters, costs, findings, labels, recalls, sourcing};

/// Maximum number of current users for one solution.
const USERS_MAX: usize = 5;
/// Maximum number of former users. They have their own limit, so that others cannot crowd them out.
const ENDED_MAX: usize = 3;
/// Maximum number of reports about one solution.
const REPORTS_MAX: usize = 4;
/// Maximum length of a quotation, in characters.
const QUOTE_CHARS_MAX: usize = 200;

/// Message keys of the column headings.
pub(super) const HEADINGS: [&str; 5] = [
    "compare-title",
    "column-county",
    "heading-costs",
    "heading-results",
    "heading-contact",
];

/// What the table says about one solution.
pub(super) struct Uses<'a> {
    pub(super) solution: &'a ShowData,
    pub(super) rows: Vec<Row<'a>>,
    /// Sentences on what the rows leave out.
    pub(super) omissions: Vec<String>,
    /// The authors of the rows, with the time of each statement.
    pub(super) sources: Vec<(&'a Publisher, Moment)>,
}

/// What one publisher says about a solution.
pub(super) struct Row<'a> {
    publisher: &'a Publisher,
    /// `None` for the author of a report who does not use the solution.
    user: Option<&'a Adopter>,
    county: TableCell,
    costs: TableCell,
    experience: TableCell,
}

impl<'a> Uses<'a> {
    pub(super) fn new(language: Language, solution: &'a ShowData) -> Self {
        let mut current = costs::rows_of_entry(language, solution);
        let more_users = current.len().saturating_sub(USERS_MAX);
        current.truncate(USERS_MAX);
        let more_ended = solution.ended_list.len().saturating_sub(ENDED_MAX);
        let ended = solution.ended_list.iter().take(ENDED_MAX);

        let mut omissions = costs::ends_not_shown(language, &solution.costs, &current);
        for (key, count) in [
            ("paper-more-users", more_users),
            ("paper-more-ended", more_ended),
        ] {
            if count > 0 {
                omissions.push(language.text(key, &args!["count" => count]));
            }
        }

        let mut rows: Vec<Row<'a>> = current
            .iter()
            .map(|priced| Row::of_user(language, priced.user, costs_cell(language, priced)))
            .collect();
        rows.extend(ended.map(|user| Row::of_user(language, user, TableCell::default())));
        let users = rows.iter().filter_map(|row| row.user);
        let sources = users.map(|user| (&user.publisher, user.updated)).collect();

        let mut uses = Self {
            solution,
            rows,
            omissions,
            sources,
        };
        uses.add_experience(language);
        uses
    }

    /// Quotes each voice once: its report, or else what it says with its use.
    fn add_experience(&mut self, language: Language) {
        let mut quoted_voices = BTreeSet::new();
        let (reports, _) = self.solution.findings();
        for report in reports.into_iter().take(REPORTS_MAX) {
            quoted_voices.insert(report.publisher.voice());
            self.add_report(language, report);
        }

        for row in &mut self.rows {
            if let Some(user) = row.user
                && (user.experience.is_some() || user.note.is_some())
                && quoted_voices.insert(user.publisher.voice())
            {
                let texts = user.experience.iter().chain(&user.note);
                let quotations = texts.map(|text| quoted(language, text, QUOTE_CHARS_MAX));
                row.experience.text = join_nonempty(quotations, " ");
            }
        }
    }

    fn add_report(&mut self, language: Language, report: &'a ReportInfo) {
        let experience = TableCell {
            text: findings::finding(language, report, QUOTE_CHARS_MAX),
            note: findings::scope(language, report, QUOTE_CHARS_MAX).unwrap_or_default(),
        };
        self.sources.push((&report.publisher, report.at));

        let mut rows = self.rows.iter_mut();
        if let Some(row) = rows.find(|row| row.publisher.id == report.publisher.id) {
            row.experience = experience;
            return;
        }
        self.rows.push(Row {
            publisher: &report.publisher,
            user: None,
            county: TableCell {
                text: line(&report.publisher.name),
                note: language.say("paper-report-only"),
            },
            costs: TableCell::default(),
            experience,
        });
    }

    /// Returns the cells of the rows. Each row names the solution, because pages break anywhere.
    pub(super) fn cells(&self, language: Language, name: &str) -> Vec<Vec<TableCell>> {
        let entry = &self.solution.entry;
        let solution = TableCell {
            text: recalls::marked(language, name.to_owned(), entry.recalled),
            note: entry.maker().map(line).unwrap_or_default(),
        };
        let cells = |row: &Row<'_>| {
            let contact = row.user.and_then(|user| user.contact.as_ref());
            vec![
                solution.clone(),
                row.county.clone(),
                row.costs.clone(),
                row.experience.clone(),
                TableCell::plain(contact.map(labels::format_contact).unwrap_or_default()),
            ]
        };
        self.rows.iter().map(cells).collect()
    }
}

impl<'a> Row<'a> {
    fn of_user(language: Language, user: &'a Adopter, costs: TableCell) -> Self {
        let mut notes = vec![adopters::inhabitants(language, user)];
        if user.stage != Stage::Operation {
            notes.push(Some(adopters::stage(language, user.stage, user.since)));
        }
        Self {
            publisher: &user.publisher,
            user: Some(user),
            county: TableCell {
                text: line(&user.publisher.name),
                note: join_nonempty(notes, ", "),
            },
            costs,
            experience: TableCell::default(),
        }
    }
}

fn costs_cell(language: Language, row: &costs::Row<'_>) -> TableCell {
    let amounts = [
        ("paper-year", &row.year),
        ("paper-per-inhabitant", &row.per_inhabitant),
        ("paper-once", &row.once),
    ];
    let amounts = amounts
        .into_iter()
        .filter(|(_, amount)| !amount.is_empty())
        .map(|(key, amount)| language.text(key, &args!["amount" => amount]));
    let contract = sourcing::contract(language, &row.user.contract);
    TableCell {
        text: join_nonempty(amounts, ", "),
        note: join_nonempty([row.note.clone(), contract], "; "),
    }
}
