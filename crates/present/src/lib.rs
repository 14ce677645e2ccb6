//! Presentation of API responses as localised text: [`wording`] in general, and [`report`] for the
//! county's own entries.

pub mod report;
pub mod wording;
