//! Council papers: a format-independent model with `.docx` and Markdown renderers.

mod docx;
mod experience;
mod markdown;
mod search_record;
mod text;

pub use search_record::RECORD_HITS_MAX;
pub use text::{Block, Paper, Section, TableCell};
