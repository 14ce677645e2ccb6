//! The empty workbook in which a county lists its software.

use kreisnetz_api::failure::Failure;
use kreisnetz_entries::task;
use kreisnetz_entries::vocabulary::{OPERATING_MODEL, PROCUREMENT, STAGE, Vocabulary};
use rust_xlsxwriter::{
    DataValidation, Format, Formula, Workbook, XlsxError, column_number_to_name,
};

/// Number of rows that offer a list to choose from.
const ROWS: u32 = 2_000;
const LISTS_SHEET: &str = "Listen";

/// Returns a workbook with German headings, all of which the import reads without a question.
pub fn template() -> Result<Vec<u8>, Failure> {
    write().map_err(Failure::internal)
}

/// Returns the heading of each column, with its choices. A column for free text has none.
fn columns() -> Vec<(&'static str, Vec<&'static str>)> {
    let terms = |vocabulary: &Vocabulary| {
        vocabulary
            .terms
            .iter()
            .map(|term| term.de)
            .collect::<Vec<_>>()
    };
    let mut tasks: Vec<_> = task::all().iter().map(|task| task.term.de).collect();
    tasks.sort_unstable();

    vec![
        ("Name", Vec::new()),
        ("Hersteller", Vec::new()),
        ("Aufgabe", tasks),
        ("Kurzbeschreibung", Vec::new()),
        ("Status", terms(&STAGE)),
        ("Kosten pro Jahr in Euro brutto", Vec::new()),
        ("Kosten einmalig in Euro brutto", Vec::new()),
        ("Im Preis enthalten", Vec::new()),
        ("Dienstleister", Vec::new()),
        ("Betriebsmodell", terms(&OPERATING_MODEL)),
        ("Beschaffung", terms(&PROCUREMENT)),
        ("Vertragsende", Vec::new()),
        ("Webseite", Vec::new()),
        ("Vertraulich", vec!["ja", "nein"]),
    ]
}

fn write() -> Result<Vec<u8>, XlsxError> {
    let columns = columns();
    let mut workbook = Workbook::new();
    let bold = Format::new().set_bold().set_text_wrap();
    let sheet = workbook
        .add_worksheet()
        .set_name("Software")?
        .set_freeze_panes(1, 1)?;
    for (column, (heading, choices)) in (0..).zip(&columns) {
        sheet
            .write_string_with_format(0, column, *heading, &bold)?
            .set_column_width(column, 22)?;
        if !choices.is_empty() {
            let validation = list_validation(column, choices.len());
            sheet.add_data_validation(1, column, ROWS, column, &validation)?;
        }
    }

    let lists = workbook
        .add_worksheet()
        .set_name(LISTS_SHEET)?
        .set_hidden(true);
    for (column, (_, choices)) in (0..).zip(columns) {
        lists.write_column(0, column, choices)?;
    }

    workbook.save_to_buffer()
}

/// Offers the first `count` cells of the same column in the hidden sheet of lists.
fn list_validation(column: u16, count: usize) -> DataValidation {
    let letter = column_number_to_name(column);
    let range = Formula::new(format!("={LISTS_SHEET}!${letter}$1:${letter}${count}"));
    DataValidation::new().allow_list_formula(range)
}
