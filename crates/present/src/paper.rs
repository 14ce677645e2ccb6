//! Council papers: a format-independent model with HTML and Markdown renderers.

mod experience;
mod html;
mod markdown;
mod text;

pub use text::{Block, Paper, Section, TableCell};
