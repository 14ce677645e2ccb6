//! Council papers: a format-independent model with HTML and Markdown renderers.

mod experience;
mod html;
mod markdown;
mod search_record;
mod text;

pub use search_record::RECORD_HITS_MAX;
pub use text::{Block, Paper, Section, TableCell};
