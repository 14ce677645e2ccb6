//! Bundles: snapshots of signed catalogs in one file. A county can use a bundle to do its initial
//! sync offline.
//!
//! [`Writer`] stores the signed bytes unchanged, and [`Reader`] reads them one catalog at a time.
//! Each catalog is verified through its publisher's identity, its head and its Merkle root, so the
//! exporter signs nothing and need not be trusted. [`Bundle::verify`] checks an entire file, and
//! [`Reader::find`] extracts one catalog.
//!
//! Only one catalog is in memory at a time. The crate uses [`std::io`] and needs no store, clock or
//! runtime. See [`mod@format`] for the file format.

pub mod format;
mod frames;
mod read;
mod record;
mod refusal;
mod verify;
mod write;

pub use read::{Body, CatalogHeader, Integrity, OpenError, Part, ReadError, Reader};
pub use refusal::{REFUSAL_CODES, Refusal, RefusedCatalog};
pub use verify::{Bundle, BundleReport, CatalogReport, FindError, VerifyError};
pub use write::{Totals, WriteError, Writer};
