//! Renders a paper as a single HTML file for browsers, Word and LibreOffice.

use askama::Template;

use super::{Block, Paper};
use kreisnetz_api::failure::Failure;

#[derive(Template)]
#[template(path = "paper.html")]
struct Page<'a> {
    paper: &'a Paper,
}

impl Paper {
    /// Renders a self-contained A4 document.
    ///
    /// # Errors
    ///
    /// Returns `internal` if the template fails to render.
    pub fn html(&self) -> Result<String, Failure> {
        Page { paper: self }.render().map_err(Failure::internal)
    }
}
