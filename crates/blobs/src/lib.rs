//! Content-addressed storage for the files of assets, with incremental verification.
//!
//! A file is identified by its BLAKE3 root and its size ([`Blob`]). [`FileDigests`] computes both for
//! the files of a draft. [`BlobStore`] stores complete and partial files. Partial files are filled
//! from their start in 16 KiB groups, each verified before it is written ([`PartialFile::receive`]). [`accept_manifest`]
//! validates a manifest from a peer, [`Export`] writes an asset to a folder, and [`SavedFolder`]
//! brings that folder to another release. Files are never
//! unpacked or executed.
//!
//! The crate depends on `kreisnetz-entries` for manifests, and does no networking.
//!
//! Start with the example, then read `store.rs`.
//!
//! ```
//! use kreisnetz_blobs::{Blob, BlobStore, Limits};
//!
//! let uelzen = tempfile::tempdir()?;
//! let coesfeld = tempfile::tempdir()?;
//! let blob = Blob::new(*blake3::hash(b"Radwege").as_bytes(), 7);
//! let from = BlobStore::open(uelzen.path(), Limits::default())?;
//! from.import(&blob, &b"Radwege"[..])?;
//! from.finish(&[blob])?;
//!
//! let to = BlobStore::open(coesfeld.path(), Limits::default())?;
//! let slice = from.slice(&blob, &blob.groups())?;
//! assert!(blob.is_valid_slice(&blob.groups(), &slice));
//! to.partial(&blob)?.receive(&blob.groups(), &slice)?;
//! to.finish(&[blob])?;
//! assert!(to.is_complete(&blob));
//! # Ok::<(), Box<dyn std::error::Error>>(())
//! ```

mod accept;
mod blob;
mod export;
mod gaps;
mod hash;
mod list;
mod outboard;
mod partial;
mod safe_open;
mod scan_error;
mod store;
mod update;
mod write_error;

pub use accept::{InvalidManifest, ManifestSummary, accept_manifest};
pub use blob::Blob;
pub use export::{Export, ExportError, create_beneath};
pub use gaps::Gaps;
pub use hash::FileDigests;
pub use list::list;
pub use partial::{PartialFile, ReceiveError};
pub use safe_open::open_beneath;
pub use scan_error::ScanError;
pub use store::{
    Audience, BlobStore, Checksums, FileSet, ImportError, Kept, Limits, Purpose, ReadError,
    RequestStamp, Retention, RoomError, SliceError, read_all, read_complete, read_manifest,
    read_record, stored_path,
};
pub use update::{Action, SavedFolder, Stage, Step};
pub use write_error::WriteError;
