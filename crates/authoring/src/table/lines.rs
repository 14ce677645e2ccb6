//! Picks the rows that name a product, and combines those of one use.

use std::collections::{BTreeMap, BTreeSet};

use kreisnetz_api::{RowOutcome, TableQuestion, TableTopic};
use kreisnetz_entries::vocabulary::{STAGE, Stage};

use super::columns::{Column, Field, SECRET, quote};
use super::grid::{Row, column_name};
use super::import::{Import, Reason, question, row_warning};
use super::layout::{NOT_IN_USE, TOTALS, is_headings, is_text, text_of};
use super::property::{self, Properties, Property};
use super::register::Product;
use super::row::{Reading, RowReader};
use super::values::{self, is_one_of, mentions};
use crate::import_memory::{Exclusion, Fingerprint, RowName};
use crate::privacy;

/// The stages, from the least advanced to the most.
const PROGRESS: [Stage; 4] = [
    Stage::Ended,
    Stage::Interest,
    Stage::Introduction,
    Stage::Operation,
];
/// The status word of a row whose status cell is empty.
const EMPTY: &str = "empty";
/// The status word of a row that is struck through.
const STRUCK: &str = "struck";

/// A row that names a product.
pub(super) struct Line {
    pub(super) number: u32,
    pub(super) name: RowName,
    pub(super) reading: Reading,
    /// The row without the cells that the user has corrected, as the next import will find it.
    uncorrected: Reading,
    status: Status,
    pub(super) secrecy: Option<Secrecy>,
    /// Why the row's values are not trusted until it is ticked.
    pub(super) doubt: Option<Reason>,
}

impl Line {
    /// Returns the names under which the row is remembered.
    pub(super) fn names(&self) -> [RowName; 2] {
        [self.name.clone(), self.uncorrected.product.row_name()]
    }
}

enum Status {
    Unstated,
    Known(Stage),
    /// A text whose meaning the user decides.
    Word(String),
}

/// A sign that a row must not be published.
pub(super) struct Secrecy {
    pub(super) text: String,
    /// Whether the row says so plainly, in a column that is meant for it.
    pub(super) is_certain: bool,
}

/// What the lines of one use state together.
pub(super) struct Statement {
    /// Number of the first line that counts.
    pub(super) lead: u32,
    pub(super) values: Properties,
    /// The values without the user's corrections.
    pub(super) uncorrected: Properties,
    /// The doubt about one of the lines that count.
    pub(super) doubt: Option<Reason>,
    /// Whether the status of a line still needs a decision.
    pub(super) is_undecided: bool,
}

/// What the rows of text above a row say about it.
struct Section {
    /// The last subheading.
    title: String,
    /// The row whose headings differ from those that are read.
    other_headings: Option<u32>,
    has_products: bool,
}

impl Import<'_, '_> {
    /// Returns the rows that name a product in the column `name`, and reports the others.
    pub(super) fn read_lines(&mut self, name: &Column) -> Vec<Line> {
        let mut section = Section {
            title: self.table.title().to_owned(),
            other_headings: None,
            has_products: false,
        };
        let rows: Vec<(u32, &Row)> = self.table.rows().collect();

        let mut lines = Vec::new();
        let mut names_above = BTreeSet::new();
        for block in rows.chunk_by(|(above, _), (below, _)| below - above == 1) {
            let found: Vec<Line> = block
                .iter()
                .filter_map(|(number, row)| self.read_line(name, *number, row, &mut section))
                .collect();
            if found.is_empty() {
                continue;
            }

            // A product of an earlier import shows that the block belongs to the list.
            let is_familiar = found
                .iter()
                .any(|line| !names_above.contains(&line.name) && !self.is_new(&line.name));
            if lines.is_empty() || is_familiar || self.is_continued_by(block[0], &found) {
                names_above.extend(found.iter().map(|line| line.name.clone()));
                lines.extend(found);
                continue;
            }
            for line in found {
                let reason = Reason::new("table_below", "");
                self.explain(line.number, RowOutcome::Unread, &reason);
            }
        }

        self.separate_numbered(&mut lines);
        lines
    }

    /// Whether neither the catalog nor an earlier import knows `name`.
    pub(super) fn is_new(&self, name: &RowName) -> bool {
        !self.is_published(name)
            && !self.memory.excluded.contains_key(name)
            && !self.memory.left_out.contains(name)
    }

    /// Returns the name of a row. A known name with a new number is a version of the known product.
    fn known_name(&self, product: &Product) -> RowName {
        let written = product.row_name();
        match product.unnumbered_name() {
            Some(shorter) if self.is_new(&written) && !self.is_new(&shorter) => shorter,
            _ => written,
        }
    }

    /// Gives a numbered row its own name back if another row names the same use. Side by side,
    /// `Modul` and `Modul 2` are two products, and their prices must not be added.
    fn separate_numbered(&self, lines: &mut [Line]) {
        let mut spellings: BTreeMap<RowName, BTreeSet<RowName>> = BTreeMap::new();
        for line in lines.iter().filter(|line| self.is_published(&line.name)) {
            let written = line.reading.product.row_name();
            spellings
                .entry(line.name.clone())
                .or_default()
                .insert(written);
        }
        for line in lines {
            if spellings
                .get(&line.name)
                .is_some_and(|names| names.len() > 1)
            {
                line.name = line.reading.product.row_name();
            }
        }
    }

    /// Keeps out the later versions of the confidential `product`, unless one of them is published.
    pub(super) fn exclude_versions(&mut self, product: &Product) {
        if let Some(name) = product.unnumbered_name()
            && !self.is_published(&name)
        {
            self.memory.excluded.insert(name, Exclusion::Confidential);
        }
    }

    fn is_published(&self, name: &RowName) -> bool {
        self.register.named(name).is_some() || !self.register.fitting(name).is_empty()
    }

    /// Asks whether the block with this first row, which follows an empty one, belongs to the list.
    fn is_continued_by(&mut self, (number, first): (u32, &Row), lines: &[Line]) -> bool {
        let first_cell = first.cells.values().next();
        let block = Fingerprint::of(first_cell.map_or("", |cell| &cell.text));
        let is_foreign = self.memory.answers.foreign_blocks.contains(&block);

        let answer = self.ask(TableQuestion {
            rows: lines.iter().map(|line| line.number).collect(),
            answer: is_foreign.then(|| "no".to_owned()),
            is_required: false,
            ..question(
                TableTopic::Below,
                number,
                &quote(&text_of(first)),
                &["yes", "no"],
            )
        });
        if answer.as_deref() == Some("no") {
            self.memory.answers.foreign_blocks.insert(block);
        }
        answer.as_deref() == Some("yes")
    }

    fn read_line(
        &mut self,
        name_column: &Column,
        number: u32,
        row: &Row,
        section: &mut Section,
    ) -> Option<Line> {
        let typed = self.choices.cells.get(&number).cloned().unwrap_or_default();
        let is_name_typed = typed.contains_key(&name_column.index);
        let reader = self.reader(name_column, number, row, typed);
        let mut reading = reader.clone().read(name_column);
        let uncorrected = if reader.typed.is_empty() {
            reading.clone()
        } else {
            let untyped = self.reader(name_column, number, row, BTreeMap::new());
            untyped.read(name_column)
        };

        let name = if is_name_typed || self.choices.product(number).is_some() {
            reading.product.row_name()
        } else {
            self.known_name(&reading.product)
        };
        let is_ticked = self.choices.tick(number) == Some(true);
        let is_published = self.is_published(&name);
        let is_vetted = is_ticked || is_name_typed || is_published;
        let has_name = !reading.product.name.is_empty();

        let columns = &self.table.columns;
        let has_only_name = row.cells.len() == 1 && columns.len() > 1;
        let is_subheading = has_only_name && self.table.row(number - 1).is_none();
        let looks_like_text = is_subheading || is_text(row, name_column.index, columns);
        let unread = if !has_name || (!is_vetted && looks_like_text) {
            section.note_text(&reader, name_column);
            Some(Reason::new("table_text", &text_of(row)))
        } else if !is_ticked && let Some(other) = section.other_headings {
            Some(Reason::new("table_other_headings", &other.to_string()))
        } else {
            None
        };

        let status = status(&reader, name_column, &section.title);
        let new_name = if is_published {
            ""
        } else {
            &reading.product.name
        };
        let secrecy = self.secrecy(&reader, [&section.title, new_name]);
        let doubt = if is_ticked {
            None
        } else if !is_vetted && looks_personal(&reading.product.name) {
            Some(Reason::new("table_person", &reading.product.name))
        } else {
            self.layout_doubt(&reader)
        };
        if has_only_name && !is_vetted {
            let warning = row_warning(number, "table_only_name", "");
            reading.problems.push(warning);
        }

        let cells = columns
            .iter()
            .filter(|column| column.field.is_some_and(|field| !field.is_clearance()))
            .map(|column| (column_name(column.index), reader.raw(column).into()))
            .collect();
        let report = self.row(number);
        report.name = quote(&reading.product.name).into();
        report.cells = cells;
        if let Some(reason) = unread {
            report.is_ticked = has_name.then_some(false);
            self.explain(number, RowOutcome::Unread, &reason);
            return None;
        }

        section.has_products = true;
        Some(Line {
            number,
            name,
            reading,
            uncorrected,
            status,
            secrecy,
            doubt,
        })
    }

    fn reader<'r>(
        &'r self,
        name: &Column,
        number: u32,
        row: &'r Row,
        typed: BTreeMap<u32, &'r str>,
    ) -> RowReader<'r> {
        let next = self.table.row(number.saturating_add(1));
        let continuation = next.filter(|next| {
            !next.cells.contains_key(&name.index) && !mentions(&text_of(next), TOTALS)
        });
        let columns = &self.table.columns;
        RowReader::new(self.planner, columns, number, row, continuation, typed)
    }

    /// Looks for a row that does not fit the headings, is hidden, or is in the wrong encoding.
    fn layout_doubt(&self, reader: &RowReader<'_>) -> Option<Reason> {
        // Shifted cells could move a private value into a public column.
        if self.table.is_shifted(reader.row) {
            return Some(Reason::new("table_shifted", ""));
        }
        if reader.row.is_hidden {
            return Some(Reason::new("table_hidden_row", ""));
        }

        let columns = reader.columns.iter();
        let garbled = columns
            .filter(|column| column.field.is_some())
            .map(|column| reader.raw(column))
            .find(|text| self.table.may_be_garbled(text))?;
        Some(Reason::new("table_garbled", garbled))
    }

    /// Returns the strongest sign of confidentiality in a row, or in the `other_texts` about it.
    fn secrecy<'r>(&self, reader: &RowReader<'r>, other_texts: [&'r str; 2]) -> Option<Secrecy> {
        let columns = reader.columns.iter();
        let signs = columns
            .filter(|column| withholds(column, reader.raw(column)))
            .map(|column| {
                let cell = quote(reader.raw(column));
                Secrecy {
                    is_certain: column.is_plain_clearance()
                        && values::boolean(&cell).is_some()
                        && !self.table.is_shifted(reader.row),
                    text: format!(
                        "{}: {}",
                        column.heading,
                        if cell.is_empty() { "–" } else { &cell }
                    ),
                }
            });
        if let Some(sign) = signs.max_by_key(|sign| sign.is_certain) {
            return Some(sign);
        }

        let mut texts = reader.remarks().chain(other_texts);
        let remark = texts.find(|text| mentions(text, SECRET))?;
        Some(Secrecy {
            text: remark.to_owned(),
            is_certain: false,
        })
    }

    /// Combines the `lines` of one use: those of the most advanced stage count.
    pub(super) fn combine(&mut self, lines: &[Line], asking: Asking) -> Statement {
        let mut is_undecided = false;
        let mut staged = Vec::new();
        for line in lines {
            let stage = match &line.status {
                Status::Unstated => None,
                Status::Known(stage) => Some(*stage),
                // A use must have a stage, so an empty cell cannot remove it.
                Status::Word(word) if word == EMPTY && asking == Asking::Required => None,
                Status::Word(word) => {
                    let meaning = self.meaning(word, line, asking);
                    is_undecided |= meaning.is_none();
                    meaning
                }
            };
            staged.push((line, stage));
        }

        let progress = |stage: Option<Stage>| {
            let stage = stage.unwrap_or(Stage::Operation);
            PROGRESS.iter().position(|listed| *listed == stage)
        };
        let most = staged.iter().map(|(_, stage)| progress(*stage)).max();
        staged.retain(|(_, stage)| Some(progress(*stage)) == most);
        let stage = staged.iter().find_map(|(_, stage)| *stage);
        let counted: Vec<&Line> = staged.into_iter().map(|(line, _)| line).collect();

        let merge = |reading: fn(&Line) -> &Reading| {
            let rows: Vec<_> = counted.iter().map(|line| &reading(line).values).collect();
            property::merge(&rows)
        };
        let mut values = merge(|line| &line.reading);
        let mut uncorrected = merge(|line| &line.uncorrected);
        if let Some(stage) = stage {
            let stage = stage.value().to_owned();
            if uncorrected.get(&Property::Stage) == values.get(&Property::Stage) {
                uncorrected.insert(Property::Stage, stage.clone());
            }
            values.insert(Property::Stage, stage);
        }
        Statement {
            lead: counted[0].number,
            values,
            uncorrected,
            doubt: counted.iter().find_map(|line| line.doubt.clone()),
            is_undecided,
        }
    }

    /// Returns the stage that the user has chosen for a status word, now or in an earlier import.
    fn meaning(&mut self, word: &str, line: &Line, asking: Asking) -> Option<Stage> {
        let id = values::word_id(word);
        let fingerprint = Fingerprint::of(&id);
        let remembered = self.memory.answers.statuses.get(&fingerprint).copied();
        if asking == Asking::Never || line.doubt.is_some() {
            return remembered;
        }

        let stages: Vec<&str> = STAGE.values().collect();
        let answer = self.ask(TableQuestion {
            rows: vec![line.number],
            answer: remembered.map(|stage| stage.value().to_owned()),
            is_required: asking == Asking::Required,
            ..question(TableTopic::Status, id, word, &stages)
        });
        let stage = stage_named(&answer?)?;
        self.memory.answers.statuses.insert(fingerprint, stage);
        Some(stage)
    }

    /// Returns the user's tick for the `lines` of one use. One removed tick counts for all of them.
    pub(super) fn tick(&self, lines: &[Line]) -> Option<bool> {
        let ticks = lines.iter().map(|line| self.choices.tick(line.number));
        ticks.flatten().min()
    }

    /// Remembers and reports that `lines` belong to the use `slug`, which the row `lead` shows.
    pub(super) fn assign(&mut self, slug: &str, lines: &[Line], lead: u32) {
        for line in lines {
            for name in line.names() {
                if let Some(former) = self.register.named(&name) {
                    self.imported(former.slug()).names.remove(&name);
                }
                self.imported(slug).names.insert(name);
            }

            let row = self.row(line.number);
            row.slug = Some(slug.to_owned());
            row.problems.clone_from(&line.reading.problems);
        }
        self.report_merged(lines, lead);
    }

    pub(super) fn report_merged(&mut self, lines: &[Line], lead: u32) {
        let reason = Reason::new("table_merged", &lead.to_string());
        for line in lines.iter().filter(|line| line.number != lead) {
            self.explain(line.number, RowOutcome::Merged, &reason);
        }
    }
}

/// How much the meaning of an unknown status word matters.
#[derive(Clone, Copy, Eq, PartialEq)]
pub(super) enum Asking {
    /// The row stays out anyway.
    Never,
    /// The row stays out until the word is decided.
    Optional,
    /// The row belongs to a published use.
    Required,
}

impl Section {
    /// Records a subheading, or headings that follow the first product.
    fn note_text(&mut self, reader: &RowReader<'_>, name: &Column) {
        if !is_headings(reader.row, name.index, reader.columns) {
            self.title = text_of(reader.row);
        } else if self.has_products {
            let mut read = reader
                .columns
                .iter()
                .filter(|column| column.field.is_some());
            let is_same = read.all(|column| quote(reader.raw(column)) == column.heading);
            self.other_headings = (!is_same).then_some(reader.number);
        }
    }
}

fn stage_named(text: &str) -> Option<Stage> {
    let value = values::term(text, &STAGE)?;
    PROGRESS.into_iter().find(|stage| stage.value() == value)
}

/// Reads the status of a row. Without one, a remark that speaks against its use stands in for it.
fn status<'r>(reader: &RowReader<'r>, name: &Column, section: &'r str) -> Status {
    let column = reader.column(Field::Stage);
    let text = column.map_or("", |column| reader.raw(column).trim());
    let stage = stage_named(text);

    let is_struck = reader.is_struck(name) || column.is_some_and(|column| reader.is_struck(column));
    if is_struck && stage != Some(Stage::Ended) {
        return Status::Word(STRUCK.to_owned());
    }
    if let Some(stage) = stage {
        return Status::Known(stage);
    }
    if !text.is_empty() {
        return Status::Word(quote(text));
    }

    // As a subheading, `Archiv` may be an office or the place for retired products.
    if mentions(section, NOT_IN_USE) || mentions(section, "archiv-") {
        return Status::Word(quote(section));
    }
    let mut texts = reader.remarks().chain([reader.raw(name)]);
    match texts.find(|text| mentions(text, NOT_IN_USE)) {
        Some(remark) => Status::Word(quote(remark)),
        None if column.is_some() => Status::Word(EMPTY.to_owned()),
        None => Status::Unstated,
    }
}

fn looks_personal(name: &str) -> bool {
    values::is_person(name) || privacy::personal_data(name).is_some()
}

/// Whether `answer` in `column` fails to allow publishing its row.
fn withholds(column: &Column, answer: &str) -> bool {
    let is_public = is_one_of(answer, "oeffentlich offen public");
    match column.field {
        Some(Field::Public) => values::boolean(answer) != Some(true) && !is_public,
        Some(Field::Confidential) => {
            let is_blank = answer.trim_matches([' ', '-', '–']).is_empty();
            values::boolean(answer) != Some(false) && !is_public && !is_blank
        }
        _ => false,
    }
}
