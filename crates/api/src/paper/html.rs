//! A paper as one HTML file that browsers, Word and LibreOffice open.

use askama::Template;

use super::{Block, Paper};
use crate::failure::Failure;

#[derive(Template)]
#[template(path = "paper.html")]
struct Page<'a> {
    paper: &'a Paper,
}

impl Paper {
    /// Returns a document for A4 that loads nothing else.
    ///
    /// # Errors
    ///
    /// `internal` if the template cannot be filled in.
    pub fn html(&self) -> Result<String, Failure> {
        Page { paper: self }.render().map_err(Failure::internal)
    }
}
