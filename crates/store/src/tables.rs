//! The tables of `store.redb` and their formats.
//!
//! To change a format, add a table with a higher version suffix and a migration (see the
//! `migrations` module). Integers in values are big-endian. Publishers are stored as 32-byte IDs,
//! digests as 32-byte SHA-256 hashes.

use redb::TableDefinition;

/// A 32-byte table key: a publisher ID or a digest.
pub(crate) type Id = &'static [u8; 32];

/// Maps each publisher to its newest signed catalog head.
pub(crate) const HEADS: TableDefinition<'_, Id, &[u8]> = TableDefinition::new("heads_1");

/// Maps (publisher, epoch, sequence number) to a signed catalog head.
///
/// The table contains all heads of this node and the last 64 heads of every other publisher. It is
/// used to determine when an entry changed, and to detect conflicting heads.
pub(crate) const HEAD_HISTORY: TableDefinition<'_, (Id, u64, u64), &[u8]> =
    TableDefinition::new("head_history_1");

/// Maps (publisher, slug) to an encoded Merkle leaf. The Merkle root of a publisher's leaves equals
/// the root in its newest catalog head.
pub(crate) const LEAVES: TableDefinition<'_, (Id, &str), &[u8]> = TableDefinition::new("leaves_1");

/// Maps the digest of an entry to the entry's key in `ENTRIES` and its reference count.
///
/// Each of these counts as one reference:
///
/// - A row in [`KEPT`].
/// - A live leaf in [`LEAVES`], [`LOSERS`], [`SNAPSHOTS`], [`TRUSTED`] or [`LOST`], unless its
///   entry is blocked or erased.
pub(crate) const ENTRY_PLACES: TableDefinition<'_, Id, (u64, u64)> =
    TableDefinition::new("entry_places_1");

/// Maps a serial number to an encoded entry. Each entry is stored once, and is deleted when its
/// reference count drops to zero.
///
/// The serial number makes new entries go to the end of the table. With the digest as the key, each
/// insert would modify a different page.
pub(crate) const ENTRIES: TableDefinition<'_, u64, &[u8]> = TableDefinition::new("entries_1");

/// Key of one version of an entry: publisher, slug, digest.
pub(crate) type Version = (Id, &'static str, Id);

/// The set of entry versions that this node's adoptions and evaluations refer to. Each row counts
/// as a reference in [`ENTRY_PLACES`], so the version stays stored after its publisher replaces or
/// withdraws it.
pub(crate) const KEPT: TableDefinition<'_, Version, ()> = TableDefinition::new("kept_entries_1");

/// The set of blocked entries, as (publisher, slug) pairs. The contents of these entries are not
/// stored. A block is permanent unless it is also listed in [`INHERITED`].
pub(crate) const BLOCKED: TableDefinition<'_, (Id, &str), ()> =
    TableDefinition::new("blocked_entries_1");

/// The rows of [`BLOCKED`] that were copied from another identity of the same county. These blocks
/// end when the publisher's catalog is deleted.
///
/// Maps (publisher, slug) to the digest of the publisher's catalog head at the time of the block.
pub(crate) const INHERITED: TableDefinition<'_, (Id, &str), Id> =
    TableDefinition::new("inherited_blocks_1");

/// Maps an erased entry version to the Unix time at which the erasure was received.
///
/// Each update that erases entries also adds one row that has an empty slug and the digest of the
/// replaced catalog head. This row ensures that the file is rewritten later, even if the erased
/// data remains only in free pages.
pub(crate) const ERASURES: TableDefinition<'_, Version, u64> = TableDefinition::new("erasures_1");

/// Maps an erased entry version to its bytes, which are kept for a limited time for recovery. An
/// entry is kept only if [`SNAPSHOTS`] or [`TRUSTED`] lists it.
pub(crate) const QUARANTINE: TableDefinition<'_, Version, &[u8]> =
    TableDefinition::new("quarantine_1");

/// Maps (publisher, digest of a catalog head) to that catalog, as it was before some of its entries
/// were erased.
pub(crate) const SNAPSHOTS: TableDefinition<'_, (Id, Id), SupersededRow<'_>> =
    TableDefinition::new("snapshots_1");

/// Maps each former member that still has a stored catalog to the Unix time at which its membership
/// ended.
pub(crate) const FORMER: TableDefinition<'_, Id, u64> = TableDefinition::new("former_members_1");

/// Maps each publisher to its signed identity document.
pub(crate) const IDENTITIES: TableDefinition<'_, Id, &[u8]> = TableDefinition::new("identities_1");

/// Maps a name to opaque state about peers, such as retry delays and reputation. Losing this state
/// affects performance but not correctness.
pub(crate) const PEER_MEMORY: TableDefinition<'_, &str, &[u8]> =
    TableDefinition::new("peer_memory_1");

/// Maps a publisher to evidence that it signed two catalog heads with the same sequence number. The
/// evidence always concerns the signing key of the publisher's current head in [`HEADS`].
pub(crate) const CONFLICTS: TableDefinition<'_, Id, &[u8]> = TableDefinition::new("conflicts_1");

/// Maps (publisher, digest of a catalog head) to a catalog version that a forked version has
/// replaced.
pub(crate) const LOSERS: TableDefinition<'_, (Id, Id), SupersededRow<'_>> =
    TableDefinition::new("losers_1");

/// A replaced catalog version, as stored in a table. The four fields are:
///
/// - The Unix time at which the retention period started, or `None` if it has not started yet.
/// - The signed head.
/// - The encoded leaves.
/// - The blocked or erased slugs.
pub(crate) type SupersededRow<'a> = (Option<u64>, &'a [u8], Vec<&'a [u8]>, Vec<&'a str>);

/// Maps the digest of a catalog head to whether this machine has signed or merged that head. The
/// table contains only heads that were signed with this node's key.
pub(crate) const OWN_HEADS: TableDefinition<'_, Id, bool> = TableDefinition::new("own_heads_1");

/// The recovery copy of this node's catalog, which excludes the changes that another machine
/// signed. The table is filled only while the alarm about such changes is active.
///
/// Maps a slug to the encoded leaf and to whether the leaf counts as a reference in
/// [`ENTRY_PLACES`].
pub(crate) const TRUSTED: TableDefinition<'_, &str, (&[u8], bool)> =
    TableDefinition::new("trusted_1");

/// This node's entries that a merge discarded and that have not been saved as drafts yet. Maps the
/// entry's digest to its encoded leaf.
pub(crate) const LOST: TableDefinition<'_, Id, &[u8]> = TableDefinition::new("lost_1");

/// Metadata of the store. The `META_…` constants define the keys and the formats of their values.
pub(crate) const META: TableDefinition<'_, &str, &[u8]> = TableDefinition::new("meta_1");

/// The change log, which holds at least the last [`CHANGES_MAX`](crate::CHANGES_MAX) changes.
///
/// Each row contains a publisher, the time at which it signed its catalog, and a list of changes.
/// The key is the sequence number of the last change in the row.
pub(crate) const CHANGES: TableDefinition<'_, u64, (Id, u64, Vec<LoggedChange<'_>>)> =
    TableDefinition::new("changes_1");

/// One item of the change log, as stored in a table. The four fields are:
///
/// - The slug.
/// - The revision number of the new leaf, or 0 if there is no new leaf.
/// - Whether the change replaces a live entry.
/// - The reason, if the change is a withdrawal.
pub(crate) type LoggedChange<'a> = (&'a str, u64, bool, Option<&'a str>);

/// Maps (epoch, sequence number) to a catalog head that this machine signed and whose version
/// vector is stored. Only the last [`OWN_FRONTIERS_MAX`] heads are kept.
pub(crate) const OWN_FRONTIERS: TableDefinition<'_, (u64, u64), &[u8]> =
    TableDefinition::new("own_frontiers_1");

/// The version vector of the oldest head in [`OWN_FRONTIERS`]. Maps each publisher to the encoded
/// description of the catalog head that this node had seen from it.
pub(crate) const OWN_FRONTIER_BASE: TableDefinition<'_, Id, &[u8]> =
    TableDefinition::new("own_frontier_base_1");

/// The changes that each of this node's heads made to the version vector, on top of
/// [`OWN_FRONTIER_BASE`].
///
/// Maps (epoch, sequence number, publisher) to the new encoded item for that publisher. An empty
/// value means that the item was removed.
pub(crate) const OWN_FRONTIER_CHANGES: TableDefinition<'_, (u64, u64, Id), &[u8]> =
    TableDefinition::new("own_frontier_changes_1");

/// Maps (publisher, witnessing county) to the county's signed statement that it has seen the
/// publisher's catalog. At most [`WITNESSES_MAX`] statements are stored per publisher.
pub(crate) const WITNESSES: TableDefinition<'_, (Id, Id), &[u8]> =
    TableDefinition::new("witnesses_1");

/// Metadata key for the layout version of the store, a `u64`. The current version is [`FORMAT`].
pub(crate) const META_FORMAT: &str = "format";
/// Metadata key for the alarm about catalog heads that another machine signed, encoded as CBOR. The
/// key is absent if there is no alarm.
pub(crate) const META_ALARM: &str = "alarm";
/// Metadata key that is present while the file may contain data that must be destroyed. Its value
/// is empty.
pub(crate) const META_REWRITE: &str = "rewrite";
/// Metadata key for the 32-byte network ID.
pub(crate) const META_NETWORK: &str = "network";
/// Metadata key for the 32-byte ID of this node's publisher. The key is absent until the ID is set.
pub(crate) const META_OWN: &str = "own";
/// Metadata key for the sum of the reference counts in [`ENTRY_PLACES`], a `u64`. If the key is
/// absent, it is written the next time that the sum changes.
pub(crate) const META_REFERENCES: &str = "references";
/// Metadata key for the sequence number of the last change, a `u64` that starts at 0.
pub(crate) const META_SEQUENCE: &str = "sequence";

/// Current layout version.
pub const FORMAT: u64 = 1;

/// Maximum number of heads retained per remote publisher.
pub const HISTORY_HEADS_MAX: usize = 64;

/// Number of this node's recent catalog heads for which the version vector is kept.
pub const OWN_FRONTIERS_MAX: u64 = 64;

/// Maximum number of counties whose statements that they have seen a publisher's catalog are
/// stored. It is larger than the number of counties in Germany.
pub const WITNESSES_MAX: usize = 512;
