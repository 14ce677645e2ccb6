//! Documents for the file: a format-independent model with `.docx` and Markdown renderers.

mod docx;
mod markdown;
mod market_overview;
mod model;
mod search_record;
mod uses;

pub use model::{Block, Paper, Section, TableCell};
pub use search_record::RECORD_HITS_MAX;
