//! The paper for the council: its text, which knows no format, as HTML or Markdown.

mod experience;
mod html;
mod markdown;
mod text;

pub use text::{Block, Paper, Section, TableCell};
