//! Presentation of API responses: as localised text ([`wording`]), as tables ([`sheet`]), as a
//! market overview ([`paper`]) and as a report for a funder ([`report`]).

pub mod paper;
pub mod report;
pub mod sheet;
pub mod wording;
