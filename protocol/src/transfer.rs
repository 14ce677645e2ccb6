//! Transfer of asset files between nodes: wire messages and download scheduling.
//!
//! Transfers use a separate stream protocol, and responses arrive in request order. A node can
//! request an asset's manifest, the set of its files that the peer has, or groups of a file in
//! bao-tree encoding. [`Download`] decides what to request from which peer, and performs no I/O.

mod download;
mod holder;
mod message;

pub use download::{Download, DownloadInput, DownloadOutput};
pub use holder::TransferId;
pub use message::{Have, TransferRequest, TransferResponse};
