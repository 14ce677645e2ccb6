//! The tables of `store.redb` and their formats.
//!
//! After any change to them, increase [`FORMAT`] and write a migration, as CONTRIBUTING.md describes.
//! Integers in values are big-endian. Publishers are stored
//! as 32-byte IDs, digests as 32-byte SHA-256 hashes.

use redb::TableDefinition;

/// A 32-byte table key: a publisher ID or a digest.
pub(crate) type Id = &'static [u8; 32];

/// Maps each publisher to its newest signed head.
pub(crate) const HEADS: TableDefinition<'_, Id, &[u8]> = TableDefinition::new("heads_1");

/// Maps (publisher, epoch, sequence number) to a signed head.
///
/// It keeps all of this node's heads and the last 64 of every other publisher.
pub(crate) const HEAD_HISTORY: TableDefinition<'_, (Id, u64, u64), &[u8]> =
    TableDefinition::new("head_history_1");

/// Maps (publisher, slug) to an encoded Merkle leaf.
pub(crate) const LEAVES: TableDefinition<'_, (Id, &str), &[u8]> = TableDefinition::new("leaves_1");

/// Maps an entry's digest to its key in `ENTRIES` and its reference count.
///
/// References come from [`KEPT`], [`LEAVES`], [`LOSERS`], [`LAST_OWN`], [`TRUSTED`] and [`LOST`].
/// Leaves of blocked or erased entries do not count.
pub(crate) const ENTRY_PLACES: TableDefinition<'_, Id, (u64, u64)> =
    TableDefinition::new("entry_places_1");

/// Maps a serial number to an encoded entry.
///
/// Serial keys make inserts faster than digest keys would.
pub(crate) const ENTRIES: TableDefinition<'_, u64, &[u8]> = TableDefinition::new("entries_1");

/// Key of one version of an entry: publisher, slug, digest.
pub(crate) type Version = (Id, &'static str, Id);

/// Pinned entry versions. They are kept because our adoptions or evaluations refer to them.
pub(crate) const KEPT: TableDefinition<'_, Version, ()> = TableDefinition::new("kept_entries_1");

/// The entries whose bytes the store omits, as (publisher, slug) pairs: those that the charter blocks,
/// and those that have not been fetched again since their block ended.
pub(crate) const BLOCKED: TableDefinition<'_, (Id, &str), ()> =
    TableDefinition::new("blocked_entries_1");

/// Maps the slug of each blocked entry in this node's own catalog to the encoded entry.
pub(crate) const OWN_BLOCKED: TableDefinition<'_, &str, &[u8]> =
    TableDefinition::new("own_blocked_1");

/// The own catalog as it was when the alarm was raised, by (publisher, head digest). Backups use it.
///
/// Without an alarm, it is the catalog that a later key has replaced, which `recover` uses.
pub(crate) const LAST_OWN: TableDefinition<'_, (Id, Id), SupersededRow<'_>> =
    TableDefinition::new("last_own_1");

/// Maps each former member to the Unix time at which its catalog was unloaded.
pub(crate) const FORMER: TableDefinition<'_, Id, u64> = TableDefinition::new("former_members_1");

/// Maps each publisher to its signed inception.
pub(crate) const IDENTITIES: TableDefinition<'_, Id, &[u8]> = TableDefinition::new("identities_1");

/// Opaque data about peers, such as their reputation, keyed by name.
pub(crate) const PEER_MEMORY: TableDefinition<'_, &str, &[u8]> =
    TableDefinition::new("peer_memory_1");

/// Maps a publisher to evidence that it signed conflicting heads. The evidence always
/// concerns the publisher's current signing key.
pub(crate) const CONFLICTS: TableDefinition<'_, Id, &[u8]> = TableDefinition::new("conflicts_1");

/// Catalogs that were replaced by a conflicting version, keyed by publisher and head
/// digest.
pub(crate) const LOSERS: TableDefinition<'_, (Id, Id), SupersededRow<'_>> =
    TableDefinition::new("losers_1");

/// A row for a replaced catalog: (start of the retention period, signed head, leaves, omitted
/// slugs).
///
/// The start is a Unix time, or `None` if the period has not begun.
pub(crate) type SupersededRow<'a> = (Option<u64>, &'a [u8], Vec<&'a [u8]>, Vec<&'a str>);

/// The known heads signed with our key, by digest. The value is `true` if this machine has signed
/// or merged the head.
pub(crate) const OWN_HEADS: TableDefinition<'_, Id, bool> = TableDefinition::new("own_heads_1");

/// A copy of this node's catalog without the changes that another machine signed. It is kept for
/// recovery, and is empty unless the key misuse alarm is active.
///
/// Maps each slug to its encoded leaf.
pub(crate) const TRUSTED: TableDefinition<'_, &str, &[u8]> = TableDefinition::new("trusted_1");

/// Maps the digest of each entry that was discarded in a merge to its leaf.
pub(crate) const LOST: TableDefinition<'_, Id, &[u8]> = TableDefinition::new("lost_1");

/// Metadata of the store. The `META_…` constants define the keys and the formats of their values.
///
/// This definition and [`META_FORMAT`] never change, so that every release recognises a later store.
pub(crate) const META: TableDefinition<'_, &str, &[u8]> = TableDefinition::new("meta_1");

/// Metadata key for the layout version of the store, a `u64`. The current version is [`FORMAT`].
pub(crate) const META_FORMAT: &str = "format";
/// Metadata key for the CBOR-encoded alarm, if one is active.
pub(crate) const META_ALARM: &str = "alarm";
/// Metadata key that is set while the database file must be rewritten to purge deleted data.
pub(crate) const META_REWRITE: &str = "rewrite";
/// Metadata key for the 32-byte network ID.
pub(crate) const META_NETWORK: &str = "network";
/// Metadata key for the 32-byte ID of this node's publisher.
pub(crate) const META_OWN: &str = "own";
/// Metadata key for the sum of the reference counts in [`ENTRY_PLACES`], a `u64`. If the key is
/// absent, the sum is 0.
pub(crate) const META_REFERENCES: &str = "references";

/// Current layout version.
pub const FORMAT: u64 = 6;

/// Maximum number of heads retained per remote publisher.
pub const HISTORY_HEADS_MAX: usize = 64;
