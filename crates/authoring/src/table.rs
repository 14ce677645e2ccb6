//! Converts a county's list of software into adoptions, again and again.
//!
//! As with `kubectl apply`, three states are compared: the table, the published uses, and the values
//! that were last imported. An import has these steps:
//!
//! 1. `layout` finds the sheet, the headings and the meaning of each column.
//! 2. `lines` picks the rows that name a product, and `row` reads their values.
//! 3. `matching` assigns each line to a use or a new product, and asks about uses without a line.
//! 4. `update` changes the uses, and `addition` adds the new products.
//!
//! What the importer does not understand is named and left out until the user decides. A decision is
//! one of [`TableInput::choices`]. A row never creates the adoption of an entry, because anybody can
//! claim an address.

use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::{TableData, TableInput};
use kreisnetz_home::{io_failure, read_prefix};

use self::choices::Choices;
use self::columns::Field;
use self::import::Import;
use self::layout::{Table, Workbook};
use self::register::Register;
use crate::import_memory::{ImportMemory, Upload};
use crate::plan::Origin;
use crate::planner::Planner;

mod addition;
mod choices;
mod columns;
mod formats;
mod grid;
mod import;
mod layout;
mod lines;
mod matching;
mod ods;
mod property;
mod register;
mod row;
mod suggestion;
mod update;
mod values;
mod xlsx;

pub use columns::field_names;
pub use formats::ENCODINGS;
pub use layout::BYTES_MAX;

/// Adds the rows of a table to the plan, and a report on how it was read. A table that has waited
/// for approval comes with its `upload`.
///
/// # Errors
///
/// `usage` for an invalid choice, `too_large`, and `import_invalid` if the file is not a table or a
/// newer one has been published.
pub(crate) fn add(
    planner: &mut Planner<'_>,
    input: &TableInput,
    upload: Option<Upload>,
) -> Result<(), Failure> {
    let sources = planner.sources;
    let earlier = ImportMemory::load(sources)?;
    if upload.is_some_and(|upload| earlier.supersedes(upload)) {
        return Err(Failure::new(ErrorCode::ImportInvalid).detail("table_lapsed"));
    }
    let mut memory = earlier.clone();

    let path = sources.upload(&input.file)?;
    let bytes = read_prefix(&path, BYTES_MAX + 1).map_err(|error| io_failure(&path, &error))?;
    let mut choices = Choices::from_settings(input)?;
    let workbook = Workbook::read(&bytes, input, &choices, &mut memory.answers)?;
    let table = Table::new(&workbook, input, &mut choices, &mut memory.answers)?;
    let mut report = TableData {
        previous: earlier.last.map(|last| last.at),
        ..table.describe(&input.path)
    };

    if let Some(name) = table.column(Field::Name) {
        let register = Register::load(sources, &mut memory)?;
        let mut import = Import::new(planner, &table, &choices, &register, &mut memory);
        let lines = import.read_lines(name);
        let matched = import.match_lines(lines)?;
        import.update_uses(matched.uses, matched.missing)?;
        import.add_products(matched.products)?;
        import.finish(&input.path, &mut report);

        report.has_news = memory != earlier;
        let received = upload.map_or(sources.now(), |upload| upload.at);
        memory.last = Some(memory.next_upload(received));
        planner.set.memory = Some(memory);
    }

    planner.set.origin = Origin::Import(input.path.clone());
    planner.set.table = Some(report);
    Ok(())
}
