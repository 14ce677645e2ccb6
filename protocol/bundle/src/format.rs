//! The bundle format, version 2.
//!
//! ```text
//! file     = "kreisnetz bundle 2\n", record…
//! record   = length (u32, big-endian, up to 256 KiB), then deterministic CBOR: [type, body]
//!
//! begin    = [64, network]                               first record; 32-byte network ID
//! charter  = [66, bytes]*                                exporter's charter in chunks; optional
//! catalog  = identity head leaves* entries* end          repeated, sorted by publisher
//!   identity = [3, inception]                            signed inception
//!   head     = [2, [head, 0]]                            newest signed head
//!   leaves   = [4, [leaf, …]]                            all leaves, sorted by slug across records
//!   entries  = [5, [bytes, …]]                           encoded live entries
//!   end      = [8, []]
//! trailer  = [65, [catalogs, entries, bytes, sha256]]    last record
//! ```
//!
//! Catalog records use the same encoding as a response from a peer
//! (`kreisnetz_protocol::Response`). The trailer's `bytes` and `sha256` cover everything before it.
//! A missing trailer means that the file was truncated, and a mismatch means that it was altered.
//! Complete catalogs are usable in both cases, because each is verified on its own. For the same
//! reason the trailer is unsigned: forging it does not help to forge a catalog.

use kreisnetz_protocol::limits::FRAME_BYTES_MAX;

/// The magic bytes at the start of every bundle, regardless of its version.
pub const MAGIC: &[u8] = b"kreisnetz bundle ";
/// The supported format version, as it appears after the magic bytes.
pub const VERSION: &[u8] = b"2\n";
pub const RECORD_BYTES_MAX: usize = FRAME_BYTES_MAX;
/// Maximum size of an imported bundle, enough for about a million entries.
pub const BUNDLE_BYTES_MAX: u64 = 8 * 1024 * 1024 * 1024;

/// Whether `prefix` is the start of a bundle of any version.
pub fn is_bundle(prefix: &[u8]) -> bool {
    prefix.starts_with(MAGIC)
}
