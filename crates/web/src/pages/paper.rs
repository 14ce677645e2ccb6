//! The council paper, for printing or opening in a word processor.

use askama::Template;
use kreisnetz_api::PaperRequest;
use kreisnetz_api::failure::Failure;
use kreisnetz_present::paper::{Block, Paper, TableCell};

use crate::exchange::Response;
use crate::table::{Cell, Row, Table};
use crate::ui::Ui;

#[derive(Template)]
#[template(path = "paper.html")]
struct Page<'a> {
    ui: &'a Ui<'a>,
    paper: Paper,
}

pub(crate) fn page(ui: &Ui<'_>) -> Result<Response, Failure> {
    Response::html(&Page {
        ui,
        paper: paper(ui)?,
    })
}

pub(crate) fn document(ui: &Ui<'_>) -> Result<Response, Failure> {
    let name = format!("{}.doc", ui.say("web-file-paper"));
    Ok(Response::new("application/msword", paper(ui)?.html()?).attachment(name))
}

fn paper(ui: &Ui<'_>) -> Result<Paper, Failure> {
    let request = PaperRequest {
        references: ui.all("ref"),
        lang: ui.lang(),
    };
    Ok(Paper::new(&ui.source.paper(&request)?.data, ui.language))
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
