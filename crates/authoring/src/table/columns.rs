//! Finds the row of headings and proposes a field for each column.
//!
//! Only listed headings are read. A column that could be misread stays out until the user decides.

use std::cmp::Reverse;

use kreisnetz_api::{Problem, ProblemLevel};
use kreisnetz_entries::text::{clean_line, shorten, slugify};

use super::grid::{Cell, Sheet, column_name};
use super::values::{boolean, is_one_of, mentions};

/// Maximum number of non-empty rows above the headings.
const TITLE_ROWS_MAX: usize = 30;
/// Maximum number of columns that are examined.
const COLUMNS_MAX: usize = 200;
/// Maximum length of a quoted heading or cell in characters.
pub(super) const QUOTE_MAX: usize = 60;
/// Stems that mark a text as confidential.
pub(super) const SECRET: &str = "vertraulich confidential geheim secret vs-nfd nfd dienstgebrauch nicht-oeffentlich nichtoeffentlich nicht-veroeffentlich nicht-weitergeben nur-intern internen-gebrauch passwort kennwort password pw- zugangsdaten";
/// Stems that mark a heading as personal or internal.
const PRIVATE: &str = "ansprech kontakt contact verantwortlich zustaendig betreuer bearbeiter person intern- interne- interner- internal-";
/// Stems that can give an amount another meaning than gross euros.
pub(super) const UNITS: &str = "teur tsd tausend keur mio million netto net- zzgl exkl ohne-mwst ohne-ust monat mtl quartal vierteljaehrlich halbjaehrlich usd chf dollar je-nutzer pro-nutzer je-platz pro-platz je-arbeitsplatz pro-arbeitsplatz in-1000 in-1-000";
/// Words for a product. A heading that consists of these and of [`FILLERS`] names the product.
const PRODUCT: &str = "produkt produkts produktes product software softwareprodukt programm programms anwendung verfahren verfahrens fachverfahren fachverfahrens fachanwendung applikation application loesung";
const FILLERS: &str = "name bezeichnung des der it eingesetzte eingesetztes modul";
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
    Stage,
    OperatingModel,
    Provider,
    Procurement,
    ContractUntil,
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
    (Field::Vendor, "vendor", "hersteller softwarehersteller vendor manufacturer|anbieter lieferant firma vertragspartner"),
    (Field::Provider, "provider", "dienstleister it-dienstleister provider betreiber betrieb-durch betrieben-von rechenzentrum|anbieter lieferant"),
    (Field::Url, "url", "url webseite website homepage produktseite internetseite internetadresse webadresse|link internet"),
    (Field::Repository, "repository", "repository quelltext quellcode source-code"),
    (Field::Summary, "summary", "summary kurzbeschreibung zweck einsatzzweck verwendungszweck purpose|beschreibung description funktion einsatzgebiet einsatzbereich"),
    (Field::Description, "description", "langbeschreibung|beschreibung description"),
    // A plain `Bemerkung` usually contains internal remarks.
    (Field::Note, "note", "oeffentliche-bemerkung public-note"),
    (Field::Tasks, "tasks", "aufgabe aufgaben task tasks handlungsfeld thema themen kategorie category schlagworte schlagwoerter stichworte keywords tags"),
    (Field::Stage, "stage", "status betriebsstatus stage im-einsatz|phase"),
    (Field::OperatingModel, "operating-model", "betriebsmodell betriebsart betriebsform operating-model|hosting betrieb"),
    (Field::Procurement, "procurement", "beschaffung beschaffungsweg beschaffungsart vergabe vergabeart vergabeverfahren procurement"),
    (Field::ContractUntil, "contract-until", "vertragsende vertrag-bis vertragslaufzeit-bis laufzeit-bis laufzeitende contract-until contract-end"),
    (Field::Own, "own", "eigenentwicklung own-development"),
    (Field::Public, "public", "veroeffentlichen veroeffentlichung oeffentlich publish freigabe sichtbarkeit"),
    (Field::Confidential, "confidential", "vertraulich intern nicht-oeffentlich nicht-veroeffentlichen"),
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
        .map(|it| it.0)
        .chain(costs)
        .map(Field::name)
        .collect()
}

impl Field {
    pub(super) fn name(self) -> String {
        let Self::Cost(unit) = self else {
            return FIELDS
                .iter()
                .find(|it| it.0 == self)
                .map_or("", |it| it.1)
                .to_owned();
        };
        let period = PERIODS
            .iter()
            .find(|it| it.0 == unit.payments)
            .map(|it| it.1);
        let words = [
            period,
            unit.is_thousands.then_some("thousands"),
            unit.is_net.then_some("net"),
        ];
        Vec::from_iter(words.into_iter().flatten()).join("-")
    }

    /// Parses a field's name, one of its headings, or a unit such as `jährlich, Tsd., netto`.
    pub(super) fn parse(text: &str) -> Option<Self> {
        let slug = slugify(text);
        let (first, rest) = slug.split_once('-').unwrap_or((&slug, ""));
        let has = |words| rest.split('-').any(|it| is_one_of(it, words));
        let is_known = rest.is_empty()
            || rest
                .split('-')
                .all(|it| is_one_of(it, "thousands tsd tausend net netto gross brutto"));
        match PERIODS
            .iter()
            .find(|it| is_known && [it.1, it.2].contains(&first))
        {
            Some(&(payments, ..)) => Some(Self::Cost(Unit {
                payments,
                is_thousands: has("thousands tsd tausend"),
                is_net: has("net netto"),
            })),
            None => FIELDS
                .iter()
                .find(|it| it.1 == slug)
                .map(|it| it.0)
                .or_else(|| Some(candidates(text).first()?.1)),
        }
    }

    const fn is_repeatable(self) -> bool {
        matches!(self, Self::Tasks | Self::Public | Self::Confidential)
    }
}

/// Returns the fields that `heading` stands for, each with whether it yields to other headings.
pub(super) fn candidates(heading: &str) -> Vec<(bool, Field)> {
    let slug = slugify(heading).replace("p-a", "pa");
    let words = Vec::from_iter(slug.split('-').filter(|word| !is_one_of(word, COST_WORDS)));
    for (payments, period) in [(1, YEARLY), (0, ONCE)] {
        let names_money = is_money(heading) || is_one_of(heading, "jaehrlich einmalig");
        if names_money
            && !mentions(heading, UNITS)
            && !words.is_empty()
            && words.iter().all(|it| is_one_of(it, period))
        {
            return vec![(
                false,
                Field::Cost(Unit {
                    payments,
                    is_thousands: false,
                    is_net: false,
                }),
            )];
        }
    }
    if words.iter().any(|it| is_one_of(it, PRODUCT))
        && slug
            .split('-')
            .all(|it| is_one_of(it, PRODUCT) || is_one_of(it, FILLERS))
    {
        return vec![(false, Field::Name)];
    }
    // `Hersteller / Anbieter` names one field twice, and `Vertraulich (ja/nein)` adds nothing.
    let heading = heading
        .split_once('(')
        .filter(|(_, rest)| is_one_of(rest, "ja-nein j-n x"))
        .map_or(heading, |it| it.0);
    let fields = FIELDS.iter().filter_map(|(field, _, headings)| {
        let (first, second) = headings.split_once('|').unwrap_or((headings, "-"));
        let is_listed = heading
            .split('/')
            .all(|it| is_one_of(it, first) || is_one_of(it, second));
        is_listed.then(|| (!heading.split('/').any(|it| is_one_of(it, first)), *field))
    });
    fields.collect()
}

fn is_money(heading: &str) -> bool {
    let slug = slugify(heading);
    heading.contains('€')
        || MONEY
            .split(' ')
            .any(|it| slug.contains(it) && (it != "eur" || mentions(heading, it)))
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
    pub(super) fn ask(&mut self, slug: &str, actual: &str) {
        let problem = Problem::with_args(
            ProblemLevel::Warning,
            &column_name(self.index),
            slug,
            &[("actual", &quote(actual))],
        );
        (self.field, self.question) = (None, Some(problem.with_key(&self.heading)));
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
            let known = Vec::from_iter(
                row.cells
                    .values()
                    .take(COLUMNS_MAX)
                    .filter_map(|it| Some(candidates(&quote(&it.text)).first()?.1)),
            );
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

/// Proposes a field for each column that the user has not chosen. `is_confirmed` says that the user
/// has named `row` as the only row of headings.
pub(super) fn propose(columns: &mut [Column], sheet: &Sheet, row: u32, is_confirmed: bool) {
    let mut options = Vec::new();
    for (position, column) in columns
        .iter_mut()
        .enumerate()
        .filter(|(_, it)| !it.is_chosen)
    {
        let (found, heading) = (candidates(&column.heading), column.heading.clone());
        let group = group_heading(sheet, row, column.index)
            .map(|it| it.text.as_str())
            .filter(|it| quote(it) != heading);
        let is_cost = found.iter().any(|it| matches!(it.1, Field::Cost(_)));
        // `Fachverfahren` above `Hersteller`, and `Kosten` above `einmalig`, change nothing.
        let is_plain = |group: &str| {
            candidates(group).iter().any(|it| it.1 == Field::Name)
                || is_cost
                    && slugify(group)
                        .split('-')
                        .all(|it| is_one_of(it, COST_WORDS))
        };
        match group {
            _ if let Some(field) = clearance(sheet, row, column) => column.field = Some(field),
            Some(group) if mentions(group, PRIVATE) || mentions(group, SECRET) => {}
            _ if found.is_empty() && (is_money(&heading) || mentions(&heading, MAYBE_MONEY)) => {
                column.ask("table_cost_heading", &heading)
            }
            _ if found.is_empty() => {}
            _ if sheet.is_column_hidden(column.index) => column.ask("table_hidden_column", ""),
            Some(group) if !is_plain(group) && (!is_confirmed || is_cost) => {
                column.ask("table_group", group)
            }
            _ => options.extend(
                found
                    .into_iter()
                    .map(|(yields, field)| (yields, field, position)),
            ),
        }
    }
    // `Name` may be a person's, if another heading speaks of the product.
    let rival = columns
        .iter()
        .find(|it| {
            !it.is_chosen
                && it.field.is_none()
                && candidates(&it.heading).is_empty()
                && mentions(
                    &it.heading,
                    "software- produkt- verfahren- anwendung- programm- fachverfahren-",
                )
        })
        .map(|it| it.heading.clone());
    if let Some(rival) = rival.filter(|_| columns.iter().all(|it| it.field != Some(Field::Name))) {
        columns
            .iter_mut()
            .filter(|it| !it.is_chosen && is_one_of(&it.heading, "name"))
            .for_each(|it| it.ask("table_rivals", &format!("{}, {rival}", it.heading)));
    }
    for yielding in [false, true] {
        let mut fields =
            Vec::from_iter(options.iter().filter(|it| it.0 == yielding).map(|it| it.1));
        fields.sort_by_key(|field| FIELDS.iter().position(|it| it.0 == *field));
        for field in fields {
            let is_open =
                |at: &usize| columns[*at].field.is_none() && columns[*at].question.is_none();
            let rivals = Vec::from_iter(
                options
                    .iter()
                    .filter(|it| (it.0, it.1) == (yielding, field))
                    .map(|it| it.2)
                    .filter(is_open),
            );
            let is_taken = columns.iter().any(|it| it.field == Some(field));
            let headings =
                Vec::from_iter(rivals.iter().map(|at| columns[*at].heading.as_str())).join(", ");
            for at in &rivals {
                match (is_taken, rivals.len()) {
                    _ if field.is_repeatable() => columns[*at].field = Some(field),
                    (true, _) => {}
                    (false, 1) => columns[*at].field = Some(field),
                    (false, _) => columns[*at].ask("table_rivals", &headings),
                }
            }
        }
    }
}

/// Returns the cell in the row above the headings that `column` belongs to. A single cell at the
/// start of that row is the table's title.
fn group_heading(sheet: &Sheet, row: u32, column: u32) -> Option<&Cell> {
    let above = &sheet.rows.get(&row.checked_sub(1)?)?.cells;
    let (start, cell) = above.range(..=column).next_back()?;
    let is_title = above.len() == 1 && sheet.rows.get(&row)?.cells.keys().next() >= Some(start);
    (!is_title && (cell.spans_columns == 0 || column - start <= cell.spans_columns)).then_some(cell)
}

/// Recognises a column that says whether a row may be published. A wrong guess only leaves rows out.
fn clearance(sheet: &Sheet, row: u32, column: &Column) -> Option<Field> {
    // The question may stand above a pair of boxes to tick.
    let question =
        group_heading(sheet, row, column.index).filter(|_| boolean(&column.heading) == Some(true));
    let heading = question.map_or(column.heading.clone(), |it| quote(&it.text));
    let listed = candidates(&heading).first().map(|it| it.1);
    let cells = sheet
        .rows
        .range(row..)
        .skip(1)
        .filter_map(|(_, it)| it.cells.get(&column.index));
    match listed {
        Some(field) => Some(field).filter(|it| matches!(it, Field::Public | Field::Confidential)),
        None if !cells
            .take(TITLE_ROWS_MAX)
            .any(|it| boolean(&it.text).is_some()) =>
        {
            None
        }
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
