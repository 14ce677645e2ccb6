//! The columns of the CSV file, and how their values are spelled.

use kreisnetz_entries::vocabulary::{OPERATING_MODEL, PROCUREMENT, STAGE, Vocabulary};
use kreisnetz_entries::{lenient, task};

use crate::desk::Values;
use crate::form_values::is_within;

/// The field of the column that names the adopted entry, if the use is not of a product.
pub(super) const ABOUT: &str = "about";
/// The field of the column that says what a row was exported from: `SLUG@REVISION`.
pub(super) const BASE: &str = "base";

pub(super) static COLUMNS: [Column; 20] = [
    Column::new("Produkt", "product.name", Format::Text),
    Column::new("Hersteller", "product.vendor", Format::Text),
    Column::new("Nachgenutzte Lösung", ABOUT, Format::Text),
    Column::new("Webseite", "product.url", Format::Text),
    Column::new("Zweck", "summary.de", Format::Text),
    Column::new("Aufgaben", "tasks", Format::Tasks),
    Column::new("Status", "stage", Format::Term(&STAGE)),
    Column::new("Seit", "since", Format::Date),
    Column::new("Dienstleister", "provider", Format::Text),
    Column::new(
        "Betriebsmodell",
        "operating_model",
        Format::Term(&OPERATING_MODEL),
    ),
    Column::new("Beschaffung", "procurement", Format::Term(&PROCUREMENT)),
    Column::new("Vertrag bis", "contract_until", Format::Date),
    Column::new("Kosten pro Jahr", "costs.yearly", Format::Number),
    Column::new("Kosten einmalig", "costs.once", Format::Number),
    Column::new("Kosten geschätzt", "costs.estimate", Format::Flag),
    Column::new("Kosten umfassen", "costs.covers.de", Format::Text),
    Column::new("Aufwand in Personentagen", "effort_days", Format::Number),
    Column::new("Öffentliche Bemerkung", "description.de", Format::Text),
    Column::new("Erfahrungen", "experience.de", Format::Text),
    Column::new("Kennung", BASE, Format::Text),
];

/// Precedes a text that a spreadsheet program would otherwise evaluate or convert.
const TEXT_MARK: char = '\'';

pub(super) struct Column {
    pub(super) heading: &'static str,
    /// The name of its form value.
    pub(super) field: &'static str,
    format: Format,
}

enum Format {
    Text,
    Number,
    /// ISO 8601, which no locale misreads.
    Date,
    Flag,
    Term(&'static Vocabulary),
    /// Labels, separated by semicolons.
    Tasks,
}

impl Column {
    const fn new(heading: &'static str, field: &'static str, format: Format) -> Self {
        Self {
            heading,
            field,
            format,
        }
    }

    pub(super) fn by_heading(heading: &str) -> Option<&'static Self> {
        let heading = heading.to_lowercase();
        COLUMNS
            .iter()
            .find(|column| column.heading.to_lowercase() == heading)
    }

    /// Returns the first column that holds the field `key`, or a part of it.
    pub(super) fn by_key(key: &str) -> Option<&'static Self> {
        COLUMNS
            .iter()
            .find(|column| is_within(key, column.field) || is_within(column.field, key))
    }

    /// Lists the choices of this column as a cell spells them.
    pub(super) fn choices(&self) -> Option<String> {
        let Format::Term(vocabulary) = self.format else {
            return None;
        };
        let labels: Vec<&str> = vocabulary
            .terms
            .iter()
            .map(|term| term.label("de"))
            .collect();
        Some(labels.join(", "))
    }

    /// Returns this column's cell for a use with `values`.
    pub(super) fn write(&self, values: &Values) -> String {
        let value = values.get(self.field).map_or("", String::as_str);
        match self.format {
            Format::Text if would_be_converted(value) => format!("{TEXT_MARK}{value}"),
            Format::Text | Format::Number | Format::Date => value.to_owned(),
            Format::Flag if value == "true" => "ja".to_owned(),
            Format::Flag => String::new(),
            Format::Term(vocabulary) => {
                let term = vocabulary.term(value);
                term.map_or(value, |term| term.label("de")).to_owned()
            }
            Format::Tasks => {
                let tasks = values
                    .iter()
                    .filter(|(name, _)| is_within(name, self.field));
                let labels: Vec<&str> = tasks
                    .map(|(_, id)| {
                        task::by_id(id).map_or(id.as_str(), |task| task.term.label("de"))
                    })
                    .collect();
                labels.join("; ")
            }
        }
    }

    /// Converts a cell to form values. What is invalid is left for validation to report.
    pub(super) fn read(&self, cell: &str) -> Values {
        let value = match self.format {
            Format::Text => cell.strip_prefix(TEXT_MARK).unwrap_or(cell),
            Format::Flag if lenient::boolean(cell) == Some(false) => "",
            Format::Tasks if !cell.is_empty() => {
                let labels = cell.split(';').map(str::trim).enumerate();
                return labels
                    .map(|(index, label)| (format!("{}[{index}]", self.field), label.to_owned()))
                    .collect();
            }
            _ => cell,
        };
        Values::from([(self.field.to_owned(), value.to_owned())])
    }

    /// Whether `cell` says what `published` does, however a spreadsheet program has spelled it.
    pub(super) fn is_unchanged(&self, cell: &str, published: &Values) -> bool {
        let written = self.write(published);
        match self.format {
            Format::Number if !written.is_empty() => {
                lenient::cents(cell) == lenient::cents(&written)
            }
            Format::Date if !written.is_empty() => lenient::date(cell) == lenient::date(&written),
            _ => self.read(cell) == self.read(written.trim()),
        }
    }
}

/// Whether a spreadsheet program might take `text` for a formula, a number, a date or a truth value.
fn would_be_converted(text: &str) -> bool {
    let first_word = text.split(|c: char| !c.is_alphabetic()).next();
    let first_word = first_word.unwrap_or_default().to_lowercase();
    if first_word.is_empty() {
        return !text.is_empty();
    }
    ["wahr", "falsch", "true", "false"].contains(&first_word.as_str())
        || lenient::month_from_name(&first_word).is_some()
}
