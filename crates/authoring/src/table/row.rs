//! Converts one row of a table into the values of an adoption.

use std::collections::BTreeMap;

use kreisnetz_api::{Problem, ProblemLevel};
use kreisnetz_entries::task::{self, TASKS_MAX};
use kreisnetz_entries::text::{clean_line, fits, shorten};
use kreisnetz_entries::vocabulary::{OPERATING_MODEL, PROCUREMENT, STAGE, Vocabulary};

use super::columns::{Column, Field, UNITS, Unit, quote};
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
/// Maximum number of items that are read from one cell of tasks.
const TASK_ITEMS_MAX: usize = 4 * KEYWORDS_MAX;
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
        self.read_vendor();
        self.read_urls();
        self.read_provider();
        self.term("stage", Field::Stage, &STAGE);
        self.term("operating_model", Field::OperatingModel, &OPERATING_MODEL);
        self.term("procurement", Field::Procurement, &PROCUREMENT);
        self.read_contract_end();
        self.read_costs();
        self.read_texts();
        self.read_tasks();
    }

    fn read_vendor(&mut self) {
        let is_own_development = self
            .text(Field::Own)
            .is_some_and(|(_, text)| values::boolean(&text) == Some(true));
        let mut vendor = self.organisation(Field::Vendor);
        if vendor
            .as_deref()
            .map_or(is_own_development, values::is_ourselves)
        {
            vendor = Some(self.planner.own.name().to_string());
        }
        self.set("product.vendor", vendor);
    }

    /// Reads the product's URL. A repository becomes a link if there is also a website.
    fn read_urls(&mut self) {
        let website = self.url(Field::Url);
        let repository = self.url(Field::Repository);
        if website.is_some() && repository.is_some() && website != repository {
            self.set("links[0].rel", Some("repository"));
            self.set("links[0].url", repository.clone());
        }
        self.set("product.url", website.or(repository));
    }

    fn read_provider(&mut self) {
        match self.organisation(Field::Provider) {
            Some(provider) if values::is_ourselves(&provider) => {
                self.set("operating_model", Some("self-hosted"))
            }
            provider => self.set("provider", provider),
        }
    }

    fn read_contract_end(&mut self) {
        let Some((column, text)) = self.text(Field::ContractUntil) else {
            return;
        };
        if values::is_one_of(&text, "unbefristet unbegrenzt laufend unlimited indefinite") {
            return;
        }
        match values::last_day(&text) {
            Some(day) => self.set("contract_until", Some(day.to_string())),
            None => self.warn(column, "table_date", &text),
        }
    }

    fn read_costs(&mut self) {
        let remark = self.remark_on_units();
        let mut sums: BTreeMap<&str, Option<u64>> = BTreeMap::new();
        let mut headings = Vec::new();
        for column in self.columns {
            let Some(Field::Cost(unit)) = column.field else {
                continue;
            };
            let Some(text) = self.text_in(column) else {
                continue;
            };
            let amount = self.read_amount(column, &text, remark);

            let name = if unit.payments == 0 {
                "costs.once"
            } else {
                "costs.yearly"
            };
            let sum = sums.entry(name).or_insert(Some(0));
            // A sum that lacks a part would be wrong.
            *sum = sum
                .zip(amount)
                .map(|(sum, cents)| sum.saturating_add(gross_total(cents, unit)));
            headings.push(column.heading.as_str());
        }

        if sums.values().any(Option::is_some) {
            // The empty value removes a published mark as an estimate.
            self.values.entry("costs.estimate".to_owned()).or_default();
            if headings.len() > sums.len() {
                let covers = shorten(&headings.join(", "), SUMMARY_MAX);
                self.set("costs.covers.de", Some(covers));
            }
        }
        for (name, cents) in sums {
            let euros = cents.map(|cents| format!("{}.{:02}", cents / 100, cents % 100));
            self.set(name, euros);
        }
    }

    /// Returns the first text in an unread column that may change what the row's amounts mean.
    fn remark_on_units(&self) -> Option<&'a str> {
        let row = self.row;
        self.columns
            .iter()
            .filter(|column| column.field.is_none())
            .filter_map(|column| row.cells.get(&column.index))
            .map(|cell| cell.text.as_str())
            .find(|text| values::mentions(text, UNITS))
    }

    /// Returns the cents in `text`, and notes if they are an estimate. Warns if they are doubtful.
    fn read_amount(&mut self, column: &Column, text: &str, remark: Option<&str>) -> Option<u64> {
        let Some((cents, is_estimate)) = values::amount(text) else {
            self.warn(column, "table_amount", text);
            return None;
        };
        if let Some((slug, actual)) = self.amount_doubt(column, text, remark) {
            self.warn(column, slug, actual);
            return None;
        }
        if is_estimate {
            self.set("costs.estimate", Some("true"));
        }
        Some(cents)
    }

    /// Returns why the amount `text` may not be this product's price, with the text to quote.
    fn amount_doubt<'t>(
        &self,
        column: &Column,
        text: &'t str,
        remark: Option<&'t str>,
    ) -> Option<(&'static str, &'t str)> {
        if self.typed.contains_key(&column.index) {
            return None;
        }
        let cell = self.row.cells.get(&column.index);
        if cell.is_some_and(|cell| cell.spans_rows || cell.spans_columns > 0) {
            return Some(("table_shared_amount", text));
        }
        if self
            .continuation
            .is_some_and(|next| next.cells.contains_key(&column.index))
        {
            return Some(("table_continued", text));
        }
        remark.map(|remark| ("table_remark", remark))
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
        let mut tasks = Vec::new();
        let mut keywords = Vec::new();
        for column in self.columns {
            if column.field != Some(Field::Tasks) {
                continue;
            }
            let text = self
                .text_in(column)
                .and_then(|text| self.redact(column, text))
                .unwrap_or_default();
            for item in task_items(&text) {
                match task::by_label(item) {
                    Some(task) => push_new(&mut tasks, task.id().to_owned()),
                    None => push_new(&mut keywords, shorten(item, KEYWORD_MAX)),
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
            let Some(suspect) = self.first_suspect(&text) else {
                return Some(text);
            };
            self.warn(column, "table_suspect", &suspect);
            if !text.contains(&suspect) {
                return None;
            }
            text = text.replace(&suspect, "[…]");
        }
        None
    }

    /// Returns an internal address in `text`, or else personal data, or else the product's version.
    fn first_suspect(&self, text: &str) -> Option<String> {
        let product = self.values.get("product.name").map_or("", String::as_str);
        text.split_whitespace()
            .find(|word| self.is_internal_address(word))
            .map(str::to_owned)
            .or_else(|| privacy::personal_data(text))
            .or_else(|| privacy::stated_version(text, product).map(str::to_owned))
    }

    /// Whether `word` is the path of a network share, or an internal URL.
    fn is_internal_address(&self, word: &str) -> bool {
        if word.contains("\\\\") {
            return true;
        }
        let url = word.trim_end_matches(|c: char| !c.is_alphanumeric());
        word.contains("://") && privacy::is_internal(url, uses::own_domain(self.planner, ""))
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

/// Converts an amount in `unit` to gross cents, for a whole year if it recurs.
fn gross_total(cents: u64, unit: Unit) -> u64 {
    let scale = if unit.is_thousands { 1000 } else { 1 };
    let total = cents * unit.payments.max(1) * scale;
    if unit.is_net {
        (total * (100 + VAT) + 50) / 100
    } else {
        total
    }
}

/// Splits a cell that lists tasks or keywords.
fn task_items(text: &str) -> impl Iterator<Item = &str> {
    // The label of a task may itself contain a comma.
    let separators: &'static [char] = if task::by_label(text).is_some() {
        &[]
    } else {
        &[',', ';', '|']
    };
    text.split(separators)
        .map(str::trim)
        .filter(|item| !item.is_empty())
        .take(TASK_ITEMS_MAX)
}

fn push_new(list: &mut Vec<String>, item: String) {
    if !list.contains(&item) {
        list.push(item);
    }
}
