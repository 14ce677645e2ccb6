//! Export and import of catalog bundles. Imported catalogs are verified like those from peers.
//!
//! `kreisnetz-bundle` defines the format and its checks. Export and import block, so each runs on
//! its own thread and exchanges bytes with the rest of the node through [`chunks`].

pub mod chunks;
mod export;
mod import;
mod spool;
mod summary;

pub use crate::bundle::export::start_export;
pub use crate::bundle::export::write_bundle;
pub use crate::bundle::export::{Export, ExportPlan};
pub use crate::bundle::import::{Importer, open_failure};
