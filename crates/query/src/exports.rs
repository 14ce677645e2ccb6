//! The catalogs for readers outside the county: bundles, other formats and the public page.

pub(crate) mod dcat_export;
pub(crate) mod export;
pub(crate) mod public;
pub(crate) mod publiccode;
