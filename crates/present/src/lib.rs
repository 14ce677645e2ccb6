//! Presentation of API responses as localised text.

pub mod wording;
