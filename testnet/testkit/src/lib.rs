//! Deterministic identities, entries, signed catalogs and charters for tests and tools.
//!
//! Start with [`County`], which signs a catalog in memory. All functions panic on invalid input.
//! Golden files and simulator seeds depend on the keys and on the encoding of [`entry`].
//!
//! The unit tests of this crate's dependencies cannot use it, because they are compiled against
//! another copy of the types. Their integration tests can.

mod charter;
mod county;
mod entries;
mod keys;
pub mod process;

use kreisnetz_identity::{NetworkId, Timestamp};

pub use charter::{charter, refounded, trustee};
pub use county::{County, coesfeld, sign_head, uelzen};
pub use entries::{entry, put, put_encoded, slug, withdraw};
pub use keys::{identity, key, numbered_key, prefixed_key, signer};

/// The wall-clock time at which tests start.
pub const START: Timestamp = Timestamp::from_seconds(1_795_000_000);
/// One day, in seconds.
pub const DAY: u64 = 24 * 60 * 60;

/// Returns the default network, which the examples in docs/protocol.md also use.
pub fn network() -> NetworkId {
    NetworkId::derive("kreisnetz", &[0x42; 16])
}
