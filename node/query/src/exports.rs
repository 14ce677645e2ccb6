//! The catalogs for readers outside the county: bundles and the public page.

pub(crate) mod export;
pub(crate) mod public;
