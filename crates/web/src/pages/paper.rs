//! The market overview and the record of a search, for printing or opening in a word processor.

use askama::Template;
use kreisnetz_api::failure::Failure;
use kreisnetz_api::{PaperRequest, SearchRequest};
use kreisnetz_present::paper::{Block, Paper, RECORD_HITS_MAX, TableCell};

use crate::exchange::Response;
use crate::table::{Cell, Row, Table};
use crate::ui::Ui;

#[derive(Template)]
#[template(path = "paper.html")]
struct Page<'a> {
    ui: &'a Ui<'a>,
    paper: Paper,
    title: String,
    hint: String,
    download: String,
}

pub(crate) fn page(ui: &Ui<'_>) -> Result<Response, Failure> {
    let paper = paper(ui)?;
    Response::html(&Page {
        ui,
        title: paper.title.clone(),
        hint: ui.say("web-paper-hint"),
        download: ui.same_at("/paper.docx"),
        paper,
    })
}

pub(crate) fn record_page(ui: &Ui<'_>) -> Result<Response, Failure> {
    let paper = record(ui)?;
    Response::html(&Page {
        ui,
        title: paper.title.clone(),
        hint: ui.say("web-record-hint"),
        download: ui.same_at("/record.docx"),
        paper,
    })
}

pub(crate) fn record_document(ui: &Ui<'_>) -> Result<Response, Failure> {
    let name = ui.file_name("web-file-record", ui.parameter("q").unwrap_or_default());
    Response::docx(&name, &record(ui)?)
}

fn record(ui: &Ui<'_>) -> Result<Paper, Failure> {
    let mut request = SearchRequest {
        limit: Some(RECORD_HITS_MAX),
        offset: 0,
        ..super::search::request(ui)
    };
    // The page searches all kinds by listing them, which is no filter worth recording.
    if ui.parameter("kind").is_none() {
        request.kind.clear();
    }
    let response = ui.source.search(&request)?;
    Ok(Paper::search_record(&response, &ui.overview, ui.language))
}

pub(crate) fn document(ui: &Ui<'_>) -> Result<Response, Failure> {
    Response::docx(&ui.file_name_by_titles("web-file-paper"), &paper(ui)?)
}

fn paper(ui: &Ui<'_>) -> Result<Paper, Failure> {
    let request = PaperRequest {
        references: ui.all("ref"),
        lang: ui.lang(),
    };
    Ok(Paper::market_overview(
        &ui.source.paper(&request)?.data,
        ui.language,
    ))
}

fn table(caption: &str, headings: &[String], rows: &[Vec<TableCell>]) -> Table {
    let cell = |cell: &TableCell| Cell::new(&cell.text).note(&cell.note);
    Table {
        caption: caption.to_owned(),
        headings: headings.iter().map(Cell::new).collect(),
        rows: rows
            .iter()
            .map(|row| Row::new(row.iter().map(cell).collect(), false))
            .collect(),
    }
}
