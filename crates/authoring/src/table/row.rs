//! Converts one row of a table into the values of an adoption.

use std::collections::BTreeMap;

use kreisnetz_api::{Problem, ProblemLevel};
use kreisnetz_entries::task::{self, TASKS_MAX};
use kreisnetz_entries::text::{clean_line, fits, shorten};
use kreisnetz_entries::vocabulary::{OPERATING_MODEL, PROCUREMENT, STAGE, Vocabulary};

use super::columns::{Column, Field, UNITS, quote};
use super::grid::{self, column_name};
use super::values;
use crate::desk::Values;
use crate::planner::Planner;
use crate::planner::uses;
use crate::privacy;

// Limits of the entry format, in characters or list items.
const LINE_MAX: usize = 100;
const SUMMARY_MAX: usize = 150;
const TEXT_MAX: usize = 10_000;
const KEYWORD_MAX: usize = 40;
const KEYWORDS_MAX: usize = 12;
/// Maximum number of suspect words that are removed from a text before all of it is left out.
const REDACTIONS_MAX: usize = 10;
/// The standard rate of German VAT, in percent.
const VAT: u64 = 19;

pub(super) struct RowReader<'a> {
    pub(super) planner: &'a Planner<'a>,
    pub(super) columns: &'a [Column],
    /// Number of the row, starting at 1.
    pub(super) number: u32,
    pub(super) row: &'a grid::Row,
    /// The next row, if it has no name and may thus belong to this one.
    pub(super) continuation: Option<&'a grid::Row>,
    /// The cells that the user has corrected, by column. They are not second-guessed.
    pub(super) typed: BTreeMap<u32, &'a str>,
    pub(super) values: Values,
    pub(super) problems: Vec<Problem>,
}

impl<'a> RowReader<'a> {
    /// Reads all values but the name. A cell that is not understood is left out with a warning.
    pub(super) fn read(&mut self) {
        let own = self.planner.own.name();
        let is_own = self
            .text(Field::Own)
            .is_some_and(|(_, text)| values::boolean(&text) == Some(true));
        let vendor = self.organisation(Field::Vendor).map(|it| {
            if values::is_ourselves(&it) {
                own.to_string()
            } else {
                it
            }
        });
        self.set("product.vendor", vendor.or(is_own.then(|| own.to_string())));
        let (website, repository) = (self.url(Field::Url), self.url(Field::Repository));
        if let Some(repository) = repository
            .clone()
            .filter(|it| website.as_ref().is_some_and(|website| website != it))
        {
            self.set("links[0].rel", Some("repository"));
            self.set("links[0].url", Some(repository));
        }
        self.set("product.url", website.or(repository));
        match self.organisation(Field::Provider) {
            Some(provider) if values::is_ourselves(&provider) => {
                self.set("operating_model", Some("self-hosted"))
            }
            provider => self.set("provider", provider),
        }
        self.term("stage", Field::Stage, &STAGE);
        self.term("operating_model", Field::OperatingModel, &OPERATING_MODEL);
        self.term("procurement", Field::Procurement, &PROCUREMENT);
        if let Some((column, text)) = self.text(Field::ContractUntil).filter(|(_, it)| {
            !values::is_one_of(it, "unbefristet unbegrenzt laufend unlimited indefinite")
        }) {
            match values::last_day(&text) {
                Some(day) => self.set("contract_until", Some(day.to_string())),
                None => self.warn(column, "table_date", &text),
            }
        }
        self.read_costs();
        self.read_texts();
        self.read_tasks();
    }

    fn read_costs(&mut self) {
        let mut unread = self
            .columns
            .iter()
            .filter(|it| it.field.is_none())
            .filter_map(|it| self.row.cells.get(&it.index));
        let remark = unread.find(|it| values::mentions(&it.text, UNITS));
        let (mut sums, mut headings) = (BTreeMap::<_, Option<u64>>::new(), Vec::new());
        for column in self.columns {
            let Some(Field::Cost(unit)) = column.field else {
                continue;
            };
            let Some(text) = self.text_in(column) else {
                continue;
            };
            let is_typed = self.typed.contains_key(&column.index);
            let doubt = match (values::amount(&text), remark) {
                (None, _) => Some(("table_amount", text.as_str())),
                _ if is_typed => None,
                _ if self
                    .row
                    .cells
                    .get(&column.index)
                    .is_some_and(|it| it.spans_rows || it.spans_columns > 0) =>
                {
                    Some(("table_shared_amount", text.as_str()))
                }
                _ if self
                    .continuation
                    .is_some_and(|it| it.cells.contains_key(&column.index)) =>
                {
                    Some(("table_continued", text.as_str()))
                }
                (_, remark) => remark.map(|it| ("table_remark", it.text.as_str())),
            };
            let amount =
                values::amount(&text)
                    .filter(|_| doubt.is_none())
                    .map(|(cents, is_estimate)| {
                        self.set("costs.estimate", is_estimate.then_some("true"));
                        let cents =
                            cents * unit.payments.max(1) * if unit.is_thousands { 1000 } else { 1 };
                        if unit.is_net {
                            (cents * (100 + VAT) + 50) / 100
                        } else {
                            cents
                        }
                    });
            if let Some((slug, actual)) = doubt {
                self.warn(column, slug, actual);
            }
            // A sum that lacks a part would be wrong.
            let sum = sums
                .entry(if unit.payments == 0 {
                    "costs.once"
                } else {
                    "costs.yearly"
                })
                .or_insert(Some(0));
            *sum = sum
                .zip(amount)
                .map(|(sum, cents)| sum.saturating_add(cents));
            headings.push(column.heading.as_str());
        }
        if sums.values().any(Option::is_some) {
            self.values.entry("costs.estimate".to_owned()).or_default();
            self.set(
                "costs.covers.de",
                (headings.len() > sums.len()).then(|| shorten(&headings.join(", "), SUMMARY_MAX)),
            );
        }
        for (name, cents) in sums {
            self.set(
                name,
                cents.map(|cents| format!("{}.{:02}", cents / 100, cents % 100)),
            );
        }
    }

    fn read_texts(&mut self) {
        let short = self.prose(Field::Summary);
        let mut paragraphs = [short.clone(), self.prose(Field::Description)].concat();
        let (short, all) = (short.join(" "), paragraphs.join(" "));
        let is_short = fits(&all, SUMMARY_MAX);
        let summary = shorten(
            if is_short || short.is_empty() {
                &all
            } else {
                &short
            },
            SUMMARY_MAX,
        );
        self.set("summary.de", Some(summary));
        paragraphs.retain(|_| !is_short);
        paragraphs.extend(self.prose(Field::Note));
        self.set(
            "description.de",
            Some(shorten(&paragraphs.join("\n\n"), TEXT_MAX)),
        );
    }

    fn read_tasks(&mut self) {
        let (mut tasks, mut keywords) = (Vec::new(), Vec::new());
        for column in self
            .columns
            .iter()
            .filter(|it| it.field == Some(Field::Tasks))
        {
            let text = self
                .text_in(column)
                .and_then(|text| self.redact(column, text))
                .unwrap_or_default();
            // The label of a task may itself contain a comma.
            let separators: &[char] = if task::by_label(&text).is_some() {
                &[]
            } else {
                &[',', ';', '|']
            };
            for word in text
                .split(separators)
                .map(str::trim)
                .filter(|it| !it.is_empty())
                .take(4 * KEYWORDS_MAX)
            {
                let (list, item) = match task::by_label(word) {
                    Some(task) => (&mut tasks, task.id().to_owned()),
                    None => (&mut keywords, shorten(word, KEYWORD_MAX)),
                };
                if !list.contains(&item) {
                    list.push(item);
                }
            }
        }
        for (row, task) in tasks.into_iter().take(TASKS_MAX).enumerate() {
            self.set(&format!("tasks[{row}]"), Some(task));
        }
        keywords.truncate(KEYWORDS_MAX);
        self.set("keywords", Some(keywords.join("\n")));
    }

    /// Returns the paragraphs of a cell without markup.
    fn prose(&mut self, field: Field) -> Vec<String> {
        let Some((column, _)) = self.text(field) else {
            return Vec::new();
        };
        let raw = shorten(self.raw(column), TEXT_MAX).replace('\r', "");
        let paragraphs = Vec::from_iter(
            raw.split("\n\n")
                .map(values::plain)
                .filter(|it| !it.is_empty()),
        );
        let text = self
            .redact(column, paragraphs.join("\n"))
            .unwrap_or_default();
        text.lines().map(str::to_owned).collect()
    }

    /// Replaces names, telephone numbers, mailboxes, internal addresses and versions with an ellipsis.
    fn redact(&mut self, column: &Column, mut text: String) -> Option<String> {
        if self.typed.contains_key(&column.index) {
            return Some(text);
        }
        if values::mentions(&text, super::columns::SECRET) {
            self.warn(column, "table_secret_text", &text);
        }
        for _ in 0..REDACTIONS_MAX {
            let name = self.values.get("product.name").map_or("", String::as_str);
            let is_internal = |word: &&str| {
                word.contains("\\\\")
                    || word.contains("://")
                        && privacy::is_internal(
                            word.trim_end_matches(|c: char| !c.is_alphanumeric()),
                            uses::own_domain(self.planner, ""),
                        )
            };
            let found = text
                .split_whitespace()
                .find(is_internal)
                .map(str::to_owned)
                .or_else(|| privacy::personal_data(&text))
                .or_else(|| Some(privacy::stated_version(&text, name)?.to_owned()));
            let Some(found) = found else {
                return Some(text);
            };
            self.warn(column, "table_suspect", &found);
            text = text.contains(&found).then(|| text.replace(&found, "[…]"))?;
        }
        None
    }

    fn organisation(&mut self, field: Field) -> Option<String> {
        let (column, text) = self.text(field)?;
        let text = shorten(&text, LINE_MAX);
        if !self.typed.contains_key(&column.index)
            && (values::is_person(&text) || privacy::personal_data(&text).is_some())
        {
            self.warn(column, "table_suspect", &text);
            return None;
        }
        Some(text)
    }

    fn url(&mut self, field: Field) -> Option<String> {
        let (column, text) = self.text(field)?;
        let own_domain = uses::own_domain(
            self.planner,
            self.values.get("product.vendor").map_or("", String::as_str),
        );
        let url = values::url(&text, own_domain)
            .map_err(|slug| self.warn(column, slug, &text))
            .ok()?;
        let public = privacy::public_url(&url);
        if public != url {
            self.warn(column, "product_url_shortened", &public);
        }
        Some(public)
    }

    fn term(&mut self, name: &str, field: Field, vocabulary: &Vocabulary) {
        let column = self.columns.iter().find(|it| it.field == Some(field));
        let Some(column) = column else { return };
        let text = self.text_in(column);
        match text
            .as_deref()
            .and_then(|text| values::term(text, vocabulary))
        {
            Some(term) => self.set(name, Some(term)),
            None if field == Field::Stage => {
                self.warn(column, "table_stage", &quote(self.raw(column)))
            }
            None => {
                if let Some(text) = text {
                    let allowed = Vec::from_iter(vocabulary.values()).join(", ");
                    self.report(
                        column,
                        "table_choice",
                        &[
                            ("actual", &quote(&text)),
                            ("allowed", &allowed),
                            ("vocabulary", vocabulary.name),
                        ],
                    );
                }
            }
        }
    }

    fn set(&mut self, name: &str, value: Option<impl Into<String>>) {
        self.values.extend(
            value
                .map(Into::into)
                .filter(|it| !it.is_empty())
                .map(|it| (name.to_owned(), it)),
        );
    }

    /// Returns what the cell shows, or what the user has typed for it.
    pub(super) fn raw(&self, column: &Column) -> &'a str {
        let shown = || {
            self.row
                .cells
                .get(&column.index)
                .map_or("", |it| it.text.as_str())
        };
        self.typed.get(&column.index).copied().unwrap_or_else(shown)
    }

    fn text(&mut self, field: Field) -> Option<(&'a Column, String)> {
        let column = self.columns.iter().find(|it| it.field == Some(field))?;
        Some((column, self.text_in(column)?))
    }

    /// Returns the text in `column` as one line. Returns `None` for placeholders and unusable cells.
    fn text_in(&mut self, column: &Column) -> Option<String> {
        let text = clean_line(&shorten(self.raw(column), TEXT_MAX)).text;
        match self
            .row
            .cells
            .get(&column.index)
            .filter(|_| !self.typed.contains_key(&column.index))
        {
            Some(cell) if cell.is_error => self.warn(column, "table_formula", ""),
            Some(cell) if cell.font.is_struck => self.warn(column, "table_struck_cell", &text),
            _ => return Some(text).filter(|text| !values::is_placeholder(text)),
        }
        None
    }

    fn warn(&mut self, column: &Column, slug: &str, actual: &str) {
        self.report(column, slug, &[("actual", &quote(actual))]);
    }

    fn report(&mut self, column: &Column, slug: &str, args: &[(&str, &str)]) {
        let cell = format!("{}{}", column_name(column.index), self.number);
        self.problems.push(
            Problem::with_args(ProblemLevel::Warning, &cell, slug, args).with_key(&column.heading),
        );
    }
}
