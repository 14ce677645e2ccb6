//! Converts one row of a table into the values of an adoption.

use std::collections::{BTreeMap, BTreeSet};

use kreisnetz_api::{Problem, ProblemLevel};
use kreisnetz_entries::task::{self, TASKS_MAX};
use kreisnetz_entries::text::{clean_line, fits, shorten};
use kreisnetz_entries::vocabulary::{OPERATING_MODEL, PROCUREMENT, STAGE, Vocabulary};

use super::columns::{Column, Field, SECRET, Unit, has_unit, is_money, payments_in, quote};
use super::grid::{self, column_name};
use super::property::{Properties, Property, amount_text};
use super::register::Product;
use super::values::{self, CELL_CHARS_MAX};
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
/// Stems in the heading of a column that says how often each row's amount is paid.
const PERIOD_HEADINGS: &str = "zahlweise zahlung turnus intervall rhythmus abrechnung";

/// What one row says.
#[derive(Clone)]
pub(super) struct Reading {
    pub(super) product: Product,
    /// The values, without those that have no column or an unreadable cell.
    pub(super) values: Properties,
    /// The texts that say what the product is for, the most telling first.
    pub(super) purposes: Vec<String>,
    pub(super) problems: Vec<Problem>,
}

#[derive(Clone)]
pub(super) struct RowReader<'a> {
    planner: &'a Planner<'a>,
    pub(super) columns: &'a [Column],
    /// Number of the row, starting at 1.
    pub(super) number: u32,
    pub(super) row: &'a grid::Row,
    /// The next row, if it has no name and may thus belong to this one.
    continuation: Option<&'a grid::Row>,
    /// The cells that the user has corrected, by column. They are not second-guessed.
    pub(super) typed: BTreeMap<u32, &'a str>,
    reading: Reading,
    /// The properties whose cell is not empty, but yields no value.
    unreadable: BTreeSet<Property>,
}

impl<'a> RowReader<'a> {
    pub(super) const fn new(
        planner: &'a Planner<'a>,
        columns: &'a [Column],
        number: u32,
        row: &'a grid::Row,
        continuation: Option<&'a grid::Row>,
        typed: BTreeMap<u32, &'a str>,
    ) -> Self {
        let reading = Reading {
            product: Product {
                name: String::new(),
                vendor: None,
            },
            values: Properties::new(),
            purposes: Vec::new(),
            problems: Vec::new(),
        };
        Self {
            planner,
            columns,
            number,
            row,
            continuation,
            typed,
            reading,
            unreadable: BTreeSet::new(),
        }
    }

    /// Reads the row. A cell that is not understood is left out with a warning.
    pub(super) fn read(mut self, name: &Column) -> Reading {
        self.reading.product.name = values::plain(&shorten(self.raw(name), CELL_CHARS_MAX));
        self.read_vendor();
        self.read_urls();
        self.read_stage();
        self.read_provider();
        self.read_operating_model();
        if let Some((column, text)) = self.text(Field::Procurement) {
            self.read_term(column, &text, Property::Procurement, &PROCUREMENT);
        }
        self.read_contract_end();
        self.read_costs();
        self.read_texts();
        self.read_tasks();

        let fields = self.columns.iter().filter_map(|column| column.field);
        for property in fields
            .flat_map(|field| [field.states(), field.implies()])
            .flatten()
        {
            if !self.unreadable.contains(&property) {
                self.reading.values.entry(property).or_default();
            }
        }
        self.reading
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
        self.reading.product.vendor = vendor;
    }

    /// Reads the product's URL. A repository becomes a link if there is also a website.
    fn read_urls(&mut self) {
        let website = self.url(Field::Url);
        let repository = self.url(Field::Repository);
        if website.is_some() && repository.is_some() && website != repository {
            self.set(Property::Repository, repository.clone());
        }
        self.set(Property::Url, website.or(repository));
    }

    fn read_provider(&mut self) {
        match self.organisation(Field::Provider) {
            Some(provider) if values::is_ourselves(&provider) => {
                self.set(Property::OperatingModel, Some("self-hosted"))
            }
            provider => self.set(Property::Provider, provider),
        }
    }

    /// Reads a status that needs no decision.
    fn read_stage(&mut self) {
        let column = self
            .column(Field::Stage)
            .filter(|column| !self.is_struck(column));
        let stage = column.and_then(|column| values::term(self.raw(column), &STAGE));
        self.set(Property::Stage, stage);
    }

    fn read_operating_model(&mut self) {
        let Some((column, text)) = self.text(Field::OperatingModel) else {
            return;
        };
        // Below these headings, offices also write who runs the product.
        let names_provider = values::is_one_of(&column.heading, "betrieb hosting")
            && values::term(&text, &OPERATING_MODEL)
                .or(values::term(&text, &STAGE))
                .is_none()
            && text.contains(char::is_uppercase)
            && !values::is_one_of(&text, "extern hybrid");

        if values::is_ourselves(&text) {
            self.set(Property::OperatingModel, Some("self-hosted"));
        } else if names_provider && !self.reading.values.contains_key(&Property::Provider) {
            let provider = self.organisation(Field::OperatingModel);
            self.set(Property::Provider, provider);
        } else {
            self.read_term(column, &text, Property::OperatingModel, &OPERATING_MODEL);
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
            Some(day) => self.set(Property::ContractUntil, Some(day.to_string())),
            None => self.reject(column, "table_date", &text),
        }
    }

    fn read_costs(&mut self) {
        let mut covers = self.prose(Field::Covers);
        let mut sums: BTreeMap<Property, u64> = BTreeMap::new();
        let mut has_estimate = false;
        let mut headings = Vec::new();
        for column in self.columns {
            let Some(Field::Cost(unit)) = column.field else {
                continue;
            };
            // A price that is marked as confidential is no price.
            let Some(text) = self
                .text_in(column)
                .filter(|text| !values::mentions(text, SECRET))
            else {
                continue;
            };
            if let Some(remark) = self.remark_against_price(column) {
                self.warn(column, "table_secret_price", remark);
                continue;
            }
            let Some((cents, is_estimate)) = values::amount(&text) else {
                covers.extend(self.read_price_in_words(column, text));
                continue;
            };
            if let Some(slug) = self.amount_doubt(column, unit) {
                self.reject(column, slug, &text);
                continue;
            }

            let property = if unit.payments == 0 {
                Property::Once
            } else {
                Property::Yearly
            };
            let sum = sums.entry(property).or_default();
            *sum = sum.saturating_add(gross_total(cents, unit));
            has_estimate |= is_estimate;
            headings.push(column.heading.as_str());
        }

        if covers.is_empty() && headings.len() > sums.len() {
            covers.push(headings.join(", "));
        }
        self.set(
            Property::Covers,
            Some(shorten(&covers.join("; "), SUMMARY_MAX)),
        );
        for (property, cents) in sums {
            // A sum that lacks a part would be wrong.
            if !self.unreadable.contains(&property) {
                self.set(property, Some(amount_text(cents, has_estimate)));
            }
        }
    }

    /// Returns a remark such as `Preis vertraulich`, unless the user has typed the price in `column`.
    fn remark_against_price(&self, column: &Column) -> Option<&'a str> {
        self.untyped_cell(column)?;
        self.remarks()
            .find(|remark| values::mentions(remark, SECRET) && is_money(remark))
    }

    /// Returns a price that is no amount, such as `in der Umlage enthalten`, if it has words.
    fn read_price_in_words(&mut self, column: &Column, text: String) -> Option<String> {
        // An amount in another unit would contradict the published one.
        if !text.contains(char::is_alphabetic) || has_unit(&text) {
            self.reject(column, "table_amount", &text);
            return None;
        }
        self.reject(column, "table_price_in_words", &text);
        self.redact(column, text)
    }

    /// Returns why the amount in `column` may not be this product's price.
    fn amount_doubt(&self, column: &Column, unit: Unit) -> Option<&'static str> {
        let cell = self.untyped_cell(column)?;
        if cell.spans_rows || cell.spans_columns > 0 {
            return Some("table_shared_amount");
        }
        // A heading that states its period is trusted, however often the bill comes.
        if column.is_chosen
            && unit.payments > 0
            && self
                .payments()
                .is_some_and(|payments| payments != unit.payments)
        {
            return Some("table_other_period");
        }
        let is_continued = self.continuation?.cells.contains_key(&column.index);
        is_continued.then_some("table_continued")
    }

    /// Returns the number of payments in a year, if the row has a cell for that.
    fn payments(&self) -> Option<u64> {
        let mut columns = self.columns.iter();
        let column = columns.find(|column| values::mentions(&column.heading, PERIOD_HEADINGS))?;
        payments_in(self.raw(column))
    }

    /// Reads the summary. The full text becomes the description if it is too long for that.
    fn read_texts(&mut self) {
        let short = self.prose(Field::Summary);
        let mut paragraphs = [short.clone(), self.prose(Field::Description)].concat();
        let short = short.join(" ");
        let all = paragraphs.join(" ");
        let purpose = if short.is_empty() { all.clone() } else { short };

        if fits(&all, SUMMARY_MAX) {
            paragraphs.clear();
            self.set(Property::Summary, Some(all));
        } else {
            self.set(Property::Summary, Some(shorten(&purpose, SUMMARY_MAX)));
        }
        paragraphs.extend(self.prose(Field::Note));
        self.set(
            Property::Description,
            Some(shorten(&paragraphs.join("\n\n"), TEXT_MAX)),
        );
        self.reading.purposes.push(purpose);
    }

    /// Reads tasks and keywords. Words that stand in place of a task become keywords too.
    fn read_tasks(&mut self) {
        let mut tasks = Vec::new();
        let mut keywords = Vec::new();
        for column in self.columns {
            let is_for_tasks = column.field == Some(Field::Tasks);
            if !is_for_tasks && column.field != Some(Field::Keywords) {
                continue;
            }
            let Some(text) = self.text_in(column) else {
                continue;
            };
            for item in task_items(&text) {
                if let Some(task) = task::by_label(item) {
                    push_new(&mut tasks, task.id().to_owned());
                } else if let Some(word) = self.redact(column, item.to_owned()) {
                    push_new(&mut keywords, shorten(&word, KEYWORD_MAX));
                }
            }
            if is_for_tasks {
                self.unreadable.insert(Property::Tasks);
                self.reading.purposes.push(text);
            }
        }

        tasks.truncate(TASKS_MAX);
        keywords.truncate(KEYWORDS_MAX);
        self.set(Property::Tasks, Some(tasks.join("\n")));
        self.set(Property::Keywords, Some(keywords.join("\n")));
    }

    /// Returns the paragraphs of a cell without markup.
    fn prose(&mut self, field: Field) -> Vec<String> {
        let Some((column, _)) = self.text(field) else {
            return Vec::new();
        };
        let raw = shorten(self.raw(column), TEXT_MAX).replace('\r', "");
        let mut paragraphs: Vec<_> = raw.split("\n\n").map(values::plain).collect();
        paragraphs.retain(|paragraph| !paragraph.is_empty());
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
        if values::mentions(&text, SECRET) {
            self.warn(column, "table_secret_text", &text);
        }

        for _ in 0..REDACTIONS_MAX {
            let Some(suspect) = self.first_suspect(&text) else {
                return Some(text);
            };
            self.warn(column, "table_suspect", &suspect);
            if !text.contains(&suspect) {
                break;
            }
            text = text.replace(&suspect, "[…]");
        }
        self.mark_unreadable(column);
        None
    }

    /// Returns an internal address in `text`, or else personal data, or else the product's version.
    fn first_suspect(&self, text: &str) -> Option<String> {
        let product = &self.reading.product.name;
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
            && !values::is_firm(&text)
            && (values::is_person(&text) || privacy::personal_data(&text).is_some())
        {
            self.reject(column, "table_suspect", &text);
            return None;
        }
        Some(text)
    }

    fn url(&mut self, field: Field) -> Option<String> {
        let (column, text) = self.text(field)?;
        let own_domain = uses::own_domain(
            self.planner,
            self.reading.product.vendor.as_deref().unwrap_or_default(),
        );
        let url = values::url(&text, own_domain)
            .map_err(|slug| self.reject(column, slug, &text))
            .ok()?;
        let public = privacy::public_url(&url);
        if public != url {
            self.warn(column, "product_url_shortened", &public);
        }
        Some(public)
    }

    fn read_term(
        &mut self,
        column: &Column,
        text: &str,
        property: Property,
        vocabulary: &Vocabulary,
    ) {
        if let Some(term) = values::term(text, vocabulary) {
            return self.set(property, Some(term));
        }
        let allowed: Vec<_> = vocabulary.values().collect();
        self.report(
            column,
            "table_choice",
            &[
                ("actual", &quote(text)),
                ("allowed", &allowed.join(", ")),
                ("vocabulary", vocabulary.name),
            ],
        );
        self.mark_unreadable(column);
    }

    fn set(&mut self, property: Property, value: Option<impl Into<String>>) {
        if let Some(value) = value.map(Into::into).filter(|value| !value.is_empty()) {
            self.reading.values.insert(property, value);
        }
    }

    /// Returns what the cell shows, or what the user has typed for it.
    pub(super) fn raw(&self, column: &Column) -> &'a str {
        let typed = self.typed.get(&column.index).copied();
        let shown = self.untyped_cell(column).map(|cell| cell.text.as_str());
        typed.or(shown).unwrap_or_default()
    }

    /// Returns the cells in which an office may remark on the row.
    pub(super) fn remarks(&self) -> impl Iterator<Item = &'a str> {
        let columns = self.columns.iter();
        columns
            .filter(|column| match column.field {
                Some(field) => field == Field::Stage,
                None => !column.is_chosen,
            })
            .map(|column| self.raw(column))
    }

    pub(super) fn is_struck(&self, column: &Column) -> bool {
        self.untyped_cell(column)
            .is_some_and(|cell| cell.font.is_struck)
    }

    /// Returns the cell in `column`, unless it is empty or the user has corrected it.
    fn untyped_cell(&self, column: &Column) -> Option<&'a grid::Cell> {
        if self.typed.contains_key(&column.index) {
            return None;
        }
        self.row.cells.get(&column.index)
    }

    pub(super) fn column(&self, field: Field) -> Option<&'a Column> {
        self.columns
            .iter()
            .find(|column| column.field == Some(field))
    }

    fn text(&mut self, field: Field) -> Option<(&'a Column, String)> {
        let column = self.column(field)?;
        Some((column, self.text_in(column)?))
    }

    /// Returns the text in `column` as one line. Returns `None` for placeholders and unusable cells.
    fn text_in(&mut self, column: &Column) -> Option<String> {
        let text = clean_line(&shorten(self.raw(column), TEXT_MAX)).text;
        match self.untyped_cell(column) {
            Some(cell) if cell.is_error => self.reject(column, "table_formula", ""),
            Some(cell) if cell.font.is_struck => self.reject(column, "table_struck_cell", &text),
            _ => return Some(text).filter(|text| !values::is_placeholder(text)),
        }
        None
    }

    /// Warns that the cell in `column` yields no value.
    fn reject(&mut self, column: &Column, slug: &str, actual: &str) {
        self.warn(column, slug, actual);
        self.mark_unreadable(column);
    }

    fn mark_unreadable(&mut self, column: &Column) {
        self.unreadable.extend(column.field.and_then(Field::states));
    }

    fn warn(&mut self, column: &Column, slug: &str, actual: &str) {
        self.report(column, slug, &[("actual", &quote(actual))]);
    }

    fn report(&mut self, column: &Column, slug: &str, args: &[(&str, &str)]) {
        let cell = format!("{}{}", column_name(column.index), self.number);
        self.reading.problems.push(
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
    text.split([';', '|'])
        .flat_map(|part| {
            // The label of a task may itself contain a comma.
            let is_label = task::by_label(part).is_some();
            part.split(move |c| c == ',' && !is_label)
        })
        .map(str::trim)
        .filter(|item| !item.is_empty())
        .take(TASK_ITEMS_MAX)
}

fn push_new(list: &mut Vec<String>, item: String) {
    if !list.contains(&item) {
        list.push(item);
    }
}
