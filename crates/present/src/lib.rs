//! Presentation of API responses: as localised text ([`wording`]), as tables ([`sheet`]) and as a
//! council paper ([`paper`]).

pub mod paper;
pub mod sheet;
pub mod wording;
