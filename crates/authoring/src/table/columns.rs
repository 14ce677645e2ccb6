//! Finds the row of headings and proposes a field for each column.
//!
//! Only listed headings are read. A column that could be misread stays out until the user decides.

use std::cmp::Reverse;

use kreisnetz_api::{Problem, ProblemLevel};
use kreisnetz_entries::text::{clean_line, shorten, slugify};

use super::grid::{Cell, Sheet, column_name};
use super::property::Property;
use super::values::{boolean, is_one_of, mentions};

/// Maximum number of non-empty rows above the headings.
const TITLE_ROWS_MAX: usize = 30;
/// Maximum number of columns that are examined.
const COLUMNS_MAX: usize = 200;
/// Maximum length of a quoted heading or cell in characters.
pub(super) const QUOTE_MAX: usize = 60;
/// Stems that mark a text as confidential.
pub(super) const SECRET: &str = "vertraulich confidential geheim secret nda- vs-nfd nfd dienstgebrauch nicht-oeffentlich nichtoeffentlich nicht-veroeffentlich nicht-weitergeben nur-intern internen-gebrauch passwort- kennwort- password- pw- zugangsdaten";
/// Stems that mark a heading as personal or internal.
const PRIVATE: &str = "ansprech kontakt contact verantwortlich zustaendig betreuer bearbeiter person intern- interne- interner- internal-";
/// Stems that can give an amount another meaning than gross euros.
const UNITS: &str = "teur tsd tausend keur mio million netto net- zzgl exkl ohne-mwst ohne-ust usd chf dollar je-nutzer pro-nutzer je-platz pro-platz je-arbeitsplatz pro-arbeitsplatz in-1000 in-1-000";
/// Numbers of payments in a year, each with its stems.
const PAYMENTS: [(u64, &str); 5] = [
    (12, "monat mtl"),
    (4, "quartal vierteljaehr"),
    (2, "halbjaehr"),
    (1, "jaehrl jahr"),
    (0, "einmal"),
];
/// Words for a product. A heading that consists of these and of [`FILLERS`] names the product.
const PRODUCT: &str = "produkt produkts produktes product software softwareprodukt programm programms anwendung verfahren verfahrens fachverfahren fachverfahrens fachanwendung applikation application loesung";
const FILLERS: &str = "name bezeichnung des der it eingesetzte eingesetztes modul";
/// Stems that show that an unknown heading speaks of the product.
const PRODUCT_STEMS: &str = "software- produkt- verfahren- anwendung- programm- fachverfahren-";
const MONEY: &str = "kosten preis betrag gebuehr entgelt cost price eur brutto netto";
/// Words for something that has a price, but also a date or a rate. Such a column needs a decision.
const MAYBE_MONEY: &str = "wartung- anschaffung-";
/// The words that a plain heading for gross euros may have besides its period.
const COST_WORDS: &str = "kosten preis betrag gebuehr gebuehren entgelt cost costs price eur euro in pro je per im brutto gross inkl mwst ust laufende lfd lizenzkosten wartungskosten pflegekosten betriebskosten lizenzgebuehr lizenzgebuehren wartung pflege";
const YEARLY: &str = "jahr jaehrlich jaehrliche jaehrl pa jahreskosten jahresgebuehr jahrespreis jahresbetrag year yearly annual";
const ONCE: &str = "einmalig einmalige einmalkosten anschaffung anschaffungskosten anschaffungspreis kaufpreis einfuehrungskosten investition investitionskosten once";

/// What a column is read as.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub(super) enum Field {
    Name,
    Vendor,
    Url,
    Repository,
    Summary,
    Description,
    Note,
    Tasks,
    Keywords,
    Stage,
    OperatingModel,
    Provider,
    Procurement,
    ContractUntil,
    Covers,
    Own,
    Public,
    Confidential,
    Cost(Unit),
}

#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub(super) struct Unit {
    /// Number of payments in a year. 0 stands for a single payment.
    pub(super) payments: u64,
    pub(super) is_thousands: bool,
    pub(super) is_net: bool,
}

/// Each field with its name and its headings. The headings after `|` yield to those before it.
#[rustfmt::skip]
const FIELDS: &[(Field, &str, &str)] = &[
    (Field::Name, "name", "name produktname softwarename programmname anwendungsname verfahrensname produktbezeichnung bezeichnung system|titel title dienst vertragsgegenstand"),
    (Field::Vendor, "vendor", "hersteller softwarehersteller vendor manufacturer|anbieter lieferant firma fa vertragspartner"),
    (Field::Provider, "provider", "dienstleister it-dienstleister provider betreiber betrieb-durch betrieben-von rechenzentrum|anbieter lieferant"),
    (Field::Url, "url", "url webseite website homepage produktseite internetseite internetadresse webadresse|link internet"),
    (Field::Repository, "repository", "repository quelltext quellcode source-code"),
    (Field::Summary, "summary", "summary kurzbeschreibung zweck einsatzzweck verwendungszweck purpose|beschreibung description funktion einsatzgebiet einsatzbereich wofuer"),
    (Field::Description, "description", "langbeschreibung|beschreibung description"),
    // A plain `Bemerkung` usually contains internal remarks.
    (Field::Note, "note", "oeffentliche-bemerkung public-note"),
    (Field::Tasks, "tasks", "aufgabe aufgaben aufgabenbereich aufgabengebiet aufgabenfeld fachaufgabe task tasks handlungsfeld thema themen kategorie category"),
    (Field::Keywords, "keywords", "schlagworte schlagwoerter stichworte keywords tags"),
    (Field::Stage, "stage", "status betriebsstatus stage im-einsatz|phase lebenszyklus sachstand"),
    (Field::OperatingModel, "operating-model", "betriebsmodell betriebsart betriebsform operating-model|hosting betrieb"),
    (Field::Procurement, "procurement", "beschaffung beschaffungsweg beschaffungsart vergabe vergabeart vergabeverfahren procurement"),
    (Field::ContractUntil, "contract-until", "vertragsende vertrag-bis vertragslaufzeit-bis laufzeit-bis laufzeitende contract-until contract-end"),
    (Field::Covers, "covers", "im-preis-enthalten darin-enthalten enthalten enthaltene-leistungen leistungsumfang lizenzumfang preis-umfasst kosten-umfassen covers price-covers"),
    (Field::Own, "own", "eigenentwicklung own-development"),
    (Field::Public, "public", "veroeffentlichen veroeffentlichung oeffentlich publish freigabe sichtbarkeit"),
    (Field::Confidential, "confidential", "vertraulich confidential intern nicht-oeffentlich nicht-veroeffentlichen"),
];
const PERIODS: [(u64, &str, &str); 3] = [
    (1, "yearly", "jaehrlich"),
    (0, "once", "einmalig"),
    (12, "monthly", "monatlich"),
];

/// Returns the names of everything that a column can be read as.
pub fn field_names() -> Vec<String> {
    let costs = [(false, false), (false, true), (true, false), (true, true)]
        .into_iter()
        .flat_map(|(is_thousands, is_net)| {
            PERIODS.map(|(payments, ..)| {
                Field::Cost(Unit {
                    payments,
                    is_thousands,
                    is_net,
                })
            })
        });
    FIELDS
        .iter()
        .map(|&(field, ..)| field)
        .chain(costs)
        .map(Field::name)
        .collect()
}

impl Field {
    pub(super) fn name(self) -> String {
        let Self::Cost(unit) = self else {
            return FIELDS
                .iter()
                .find(|(field, ..)| *field == self)
                .map_or("", |&(_, name, _)| name)
                .to_owned();
        };
        let period = PERIODS
            .iter()
            .find(|(payments, ..)| *payments == unit.payments)
            .map(|&(_, name, _)| name);
        let words = [
            period,
            unit.is_thousands.then_some("thousands"),
            unit.is_net.then_some("net"),
        ];
        let words: Vec<_> = words.into_iter().flatten().collect();
        words.join("-")
    }

    /// Parses a field's name, one of its headings, or a unit such as `jährlich, Tsd., netto`.
    pub(super) fn parse(text: &str) -> Option<Self> {
        let slug = slugify(text);
        let (first, rest) = slug.split_once('-').unwrap_or((&slug, ""));
        let has = |words| rest.split('-').any(|word| is_one_of(word, words));
        let is_known = rest.is_empty()
            || rest
                .split('-')
                .all(|word| is_one_of(word, "thousands tsd tausend net netto gross brutto"));

        let period = PERIODS
            .iter()
            .find(|&&(_, english, german)| first == english || first == german);
        match period {
            Some(&(payments, ..)) if is_known => Some(Self::Cost(Unit {
                payments,
                is_thousands: has("thousands tsd tausend"),
                is_net: has("net netto"),
            })),
            _ => FIELDS
                .iter()
                .find(|(_, name, _)| *name == slug)
                .map(|&(field, ..)| field)
                .or_else(|| best_candidate(text)),
        }
    }

    pub(super) const fn is_repeatable(self) -> bool {
        matches!(self, Self::Tasks | Self::Keywords) || self.is_clearance()
    }

    pub(super) const fn is_clearance(self) -> bool {
        matches!(self, Self::Public | Self::Confidential)
    }

    pub(super) const fn is_cost(self) -> bool {
        matches!(self, Self::Cost(_))
    }

    /// Returns the property that an empty cell of such a column removes.
    pub(super) const fn states(self) -> Option<Property> {
        match self {
            Self::Url => Some(Property::Url),
            Self::Repository => Some(Property::Repository),
            Self::Summary => Some(Property::Summary),
            Self::Description | Self::Note => Some(Property::Description),
            Self::Tasks => Some(Property::Tasks),
            Self::Keywords => Some(Property::Keywords),
            Self::OperatingModel => Some(Property::OperatingModel),
            Self::Provider => Some(Property::Provider),
            Self::Procurement => Some(Property::Procurement),
            Self::ContractUntil => Some(Property::ContractUntil),
            Self::Covers => Some(Property::Covers),
            Self::Cost(Unit { payments: 0, .. }) => Some(Property::Once),
            Self::Cost(_) => Some(Property::Yearly),
            Self::Name
            | Self::Vendor
            | Self::Stage
            | Self::Own
            | Self::Public
            | Self::Confidential => None,
        }
    }

    /// Returns the other property that some cells of such a column yield.
    pub(super) const fn implies(self) -> Option<Property> {
        match self {
            Self::Repository => Some(Property::Url),
            Self::Summary => Some(Property::Description),
            Self::Description => Some(Property::Summary),
            Self::OperatingModel => Some(Property::Provider),
            Self::Provider => Some(Property::OperatingModel),
            Self::Cost(_) => Some(Property::Covers),
            _ => None,
        }
    }
}

/// Returns the fields that `heading` stands for, each with whether it yields to other headings.
pub(super) fn candidates(heading: &str) -> Vec<(bool, Field)> {
    let slug = slugify(heading).replace("p-a", "pa");
    let words: Vec<_> = slug
        .split('-')
        .filter(|word| !is_one_of(word, COST_WORDS))
        .collect();
    if let Some(unit) = gross_unit(heading, &words) {
        return vec![(false, Field::Cost(unit))];
    }

    let names_product = words.iter().any(|word| is_one_of(word, PRODUCT))
        && slug
            .split('-')
            .all(|word| is_one_of(word, PRODUCT) || is_one_of(word, FILLERS));
    if names_product {
        return vec![(false, Field::Name)];
    }
    listed_fields(heading)
}

/// Returns the unit of a plain heading for gross euros. `words` are those besides [`COST_WORDS`].
fn gross_unit(heading: &str, words: &[&str]) -> Option<Unit> {
    let names_money = is_money(heading) || is_one_of(heading, "jaehrlich einmalig");
    if !names_money || has_unit(heading) || words.is_empty() {
        return None;
    }
    let (payments, _) = [(1, YEARLY), (0, ONCE)]
        .into_iter()
        .find(|(_, period)| words.iter().all(|word| is_one_of(word, period)))?;
    Some(Unit {
        payments,
        is_thousands: false,
        is_net: false,
    })
}

/// Returns the [`candidates`] for which [`FIELDS`] lists `heading`.
fn listed_fields(heading: &str) -> Vec<(bool, Field)> {
    // `Vertraulich (ja/nein)` says no more than `Vertraulich`.
    let heading = match heading.split_once('(') {
        Some((before, rest)) if is_one_of(rest, "ja-nein j-n x") => before,
        _ => heading,
    };

    let slug = slugify(heading);
    let mut fields = Vec::new();
    for (field, _, headings) in FIELDS {
        let (preferred, yielding) = headings.split_once('|').unwrap_or((headings, "-"));
        // `Hersteller / Anbieter` and `website_url` name one field twice.
        let is_listed = |part: &str| is_one_of(part, preferred) || is_one_of(part, yielding);
        let by_slash: Vec<&str> = heading.split('/').collect();
        let by_word: Vec<&str> = slug.split('-').collect();
        let mut readings = [by_slash, by_word].into_iter();
        if let Some(parts) = readings.find(|parts| parts.iter().all(|part| is_listed(part))) {
            let yields = !parts.iter().any(|part| is_one_of(part, preferred));
            fields.push((yields, *field));
        }
    }
    fields
}

/// Returns the stems that make an amount something else than gross euros, once or for a year.
fn unit_stems() -> impl Iterator<Item = &'static str> {
    let short_periods = PAYMENTS.into_iter().filter(|(payments, _)| *payments > 1);
    short_periods.map(|(_, stems)| stems).chain([UNITS])
}

pub(super) fn has_unit(text: &str) -> bool {
    unit_stems().any(|stems| mentions(text, stems))
}

pub(super) fn units_in(text: &str) -> Vec<String> {
    unit_stems()
        .flat_map(|stems| stems.split(' '))
        .filter(|stem| mentions(text, stem))
        .map(str::to_owned)
        .collect()
}

/// Returns the number of payments in a year that `text` names.
pub(super) fn payments_in(text: &str) -> Option<u64> {
    let mut periods = PAYMENTS.into_iter();
    let (payments, _) = periods.find(|(_, stems)| mentions(text, stems))?;
    Some(payments)
}

fn best_candidate(heading: &str) -> Option<Field> {
    candidates(heading).first().map(|&(_, field)| field)
}

pub(super) fn is_money(text: &str) -> bool {
    let slug = slugify(text);
    text.contains('€')
        || MONEY
            .split(' ')
            .any(|word| slug.contains(word) && (word != "eur" || mentions(text, word)))
}

pub(super) fn quote(text: &str) -> String {
    shorten(&clean_line(text).text, QUOTE_MAX)
}

#[derive(Debug)]
pub(super) struct Column {
    pub(super) index: u32,
    pub(super) heading: String,
    pub(super) sample: String,
    pub(super) field: Option<Field>,
    /// Why the column is not read until the user decides.
    pub(super) question: Option<Problem>,
    /// Whether the user has chosen `field`.
    pub(super) is_chosen: bool,
}

impl Column {
    /// Whether the column is surely meant to keep rows private. `Intern` or `Freigabe` may mean
    /// something else, and a withdrawal cannot be undone.
    pub(super) fn is_plain_clearance(&self) -> bool {
        if self.is_chosen {
            return self.field.is_some_and(Field::is_clearance);
        }
        let listed = candidates(&self.heading);
        listed.iter().any(|(_, field)| field.is_clearance())
            && mentions(
                &self.heading,
                "vertraulich confidential veroeffentlich publish",
            )
    }

    pub(super) fn ask(&mut self, slug: &str, actual: &str) {
        let problem = Problem::with_args(
            ProblemLevel::Warning,
            &column_name(self.index),
            slug,
            &[("actual", &quote(actual))],
        );
        self.field = None;
        self.question = Some(problem.with_key(&self.heading));
    }
}

/// Returns the index of the most likely row of headings, after a score that compares sheets.
pub(super) fn find_headings(sheet: &Sheet) -> ((bool, usize, usize), u32) {
    let rows = sheet
        .rows
        .iter()
        .filter(|(_, row)| !row.is_hidden)
        .take(TITLE_ROWS_MAX + 1)
        .map(|(index, row)| {
            let cells = row.cells.values().take(COLUMNS_MAX);
            let known: Vec<_> = cells
                .filter_map(|cell| best_candidate(&quote(&cell.text)))
                .collect();
            let is_table = known.len() > 1 || known == [Field::Name];
            (
                (
                    is_table,
                    known.len(),
                    if known.is_empty() { row.cells.len() } else { 0 },
                ),
                *index,
            )
        });
    rows.min_by_key(|(score, _)| Reverse(*score))
        .unwrap_or_default()
}

/// Returns the columns below the headings in `row`, none of which has a field yet.
pub(super) fn list(sheet: &Sheet, row: u32) -> Vec<Column> {
    let mut columns = std::collections::BTreeMap::new();
    for (at, cells) in sheet.rows.range(row..) {
        for (index, cell) in &cells.cells {
            let (heading, sample) = columns
                .entry(*index)
                .or_insert((String::new(), String::new()));
            let text = if *at == row { heading } else { sample };
            if text.is_empty() && !cells.is_hidden {
                *text = quote(&cell.text);
            }
        }
    }
    let columns = columns.into_iter().take(COLUMNS_MAX);
    columns
        .map(|(index, (heading, sample))| Column {
            index,
            heading,
            sample,
            field: None,
            question: None,
            is_chosen: false,
        })
        .collect()
}

/// What the headings of one column say about it, regardless of the other columns.
enum Verdict {
    Unread,
    /// It says whether a row may be published.
    Clearance(Field),
    /// It needs a decision.
    Question {
        slug: &'static str,
        actual: String,
    },
    /// It competes for these [`candidates`].
    Candidates(Vec<(bool, Field)>),
}

/// A column that competes for a field.
struct Claim {
    field: Field,
    /// Whether it yields to a column with a better heading.
    yields: bool,
    /// The column's position in the list of columns.
    position: usize,
}

/// Proposes a field for each column that the user has not chosen. `is_confirmed` says that the user
/// has named `row` as the only row of headings.
pub(super) fn propose(columns: &mut [Column], sheet: &Sheet, row: u32, is_confirmed: bool) {
    let mut claims = Vec::new();
    for (position, column) in columns.iter_mut().enumerate() {
        if column.is_chosen {
            continue;
        }
        match assess(column, sheet, row, is_confirmed) {
            Verdict::Unread => {}
            Verdict::Clearance(field) => column.field = Some(field),
            Verdict::Question { slug, actual } => column.ask(slug, &actual),
            Verdict::Candidates(found) => {
                for (yields, field) in found {
                    claims.push(Claim {
                        field,
                        yields,
                        position,
                    });
                }
            }
        }
    }
    question_plain_name(columns);

    let (yielding, preferred): (Vec<Claim>, Vec<Claim>) =
        claims.into_iter().partition(|claim| claim.yields);
    settle(columns, &preferred);
    settle(columns, &yielding);
}

/// Judges `column` by its heading in `row`, and by the heading of its group.
fn assess(column: &Column, sheet: &Sheet, row: u32, is_confirmed: bool) -> Verdict {
    let question = |slug: &'static str, actual: &str| Verdict::Question {
        slug,
        actual: actual.to_owned(),
    };
    if let Some(field) = clearance(sheet, row, column) {
        return Verdict::Clearance(field);
    }

    let heading = column.heading.as_str();
    let group = group_heading(sheet, row, column.index)
        .map(|cell| cell.text.as_str())
        .filter(|group| quote(group) != heading);
    if group.is_some_and(|group| mentions(group, PRIVATE) || mentions(group, SECRET)) {
        return Verdict::Unread;
    }

    let found = candidates(heading);
    if found.is_empty() {
        if is_money(heading) || mentions(heading, MAYBE_MONEY) {
            return question("table_cost_heading", heading);
        }
        return Verdict::Unread;
    }
    if sheet.is_column_hidden(column.index) {
        return question("table_hidden_column", "");
    }

    let is_cost = found
        .iter()
        .any(|(_, field)| matches!(field, Field::Cost(_)));
    let group_matters = is_cost || !is_confirmed;
    match group {
        Some(group) if group_matters && !is_neutral_group(group, is_cost) => {
            question("table_group", group)
        }
        _ => Verdict::Candidates(found),
    }
}

/// Whether `group` changes nothing, like `Fachverfahren` above `Hersteller` or `Kosten` above
/// `einmalig`.
fn is_neutral_group(group: &str, is_cost: bool) -> bool {
    let names_product = candidates(group)
        .iter()
        .any(|(_, field)| *field == Field::Name);
    names_product
        || (is_cost
            && slugify(group)
                .split('-')
                .all(|word| is_one_of(word, COST_WORDS)))
}

/// Asks about the heading `Name`, which may be a person's if another heading speaks of the product.
fn question_plain_name(columns: &mut [Column]) {
    if columns
        .iter()
        .any(|column| column.field == Some(Field::Name))
    {
        return;
    }
    let rival = columns.iter().find(|column| {
        !column.is_chosen
            && column.field.is_none()
            && candidates(&column.heading).is_empty()
            && mentions(&column.heading, PRODUCT_STEMS)
    });
    let Some(rival) = rival.map(|column| column.heading.clone()) else {
        return;
    };

    for column in columns {
        if !column.is_chosen && is_one_of(&column.heading, "name") {
            let headings = format!("{}, {rival}", column.heading);
            column.ask("table_rivals", &headings);
        }
    }
}

/// Awards the fields of `claims` in the order of [`FIELDS`], each among the columns that are still open.
fn settle(columns: &mut [Column], claims: &[Claim]) {
    let mut fields: Vec<Field> = claims.iter().map(|claim| claim.field).collect();
    fields.sort_by_key(|field| FIELDS.iter().position(|(listed, ..)| listed == field));
    for field in fields {
        let rivals: Vec<usize> = claims
            .iter()
            .filter(|claim| claim.field == field)
            .map(|claim| claim.position)
            .filter(|at| columns[*at].field.is_none() && columns[*at].question.is_none())
            .collect();
        award(columns, field, &rivals);
    }
}

/// Gives `field` to the columns at the positions `rivals`, or asks if only one of them can have it.
fn award(columns: &mut [Column], field: Field, rivals: &[usize]) {
    let is_taken = columns.iter().any(|column| column.field == Some(field));
    if is_taken && !field.is_repeatable() {
        return;
    }
    if field.is_repeatable() || rivals.len() == 1 {
        for at in rivals {
            columns[*at].field = Some(field);
        }
        return;
    }

    let headings: Vec<_> = rivals
        .iter()
        .map(|at| columns[*at].heading.as_str())
        .collect();
    let headings = headings.join(", ");
    for at in rivals {
        columns[*at].ask("table_rivals", &headings);
    }
}

/// Returns the cell in the row above the headings that `column` belongs to. A single cell at the
/// start of that row is the table's title.
pub(super) fn group_heading(sheet: &Sheet, row: u32, column: u32) -> Option<&Cell> {
    let above = &sheet.rows.get(&row.checked_sub(1)?)?.cells;
    let (start, cell) = above.range(..=column).next_back()?;
    let is_title = above.len() == 1 && sheet.rows.get(&row)?.cells.keys().next() >= Some(start);
    (!is_title && (cell.spans_columns == 0 || column - start <= cell.spans_columns)).then_some(cell)
}

/// Recognises a column that says whether a row may be published. A wrong guess only leaves rows out.
fn clearance(sheet: &Sheet, row: u32, column: &Column) -> Option<Field> {
    // The question may stand above a pair of boxes to tick.
    let heading = match group_heading(sheet, row, column.index) {
        Some(question) if boolean(&column.heading) == Some(true) => quote(&question.text),
        _ => column.heading.clone(),
    };

    let rows_below = sheet.rows.range(row..).skip(1);
    let cells = rows_below.filter_map(|(_, row)| row.cells.get(&column.index));
    let has_booleans = cells
        .take(TITLE_ROWS_MAX)
        .any(|cell| boolean(&cell.text).is_some());

    match best_candidate(&heading) {
        Some(field @ (Field::Public | Field::Confidential)) => Some(field),
        Some(_) => None,
        None if !has_booleans => None,
        None if mentions(&heading, SECRET) || mentions(&heading, "intern- sperr") => {
            Some(Field::Confidential)
        }
        None => mentions(
            &heading,
            "veroeffentl oeffentlich publi freigabe freigegeben transparenz",
        )
        .then_some(Field::Public),
    }
}
