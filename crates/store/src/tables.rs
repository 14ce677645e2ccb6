//! The tables of `store.redb` and their formats.
//!
//! To change a format, add a table with a higher version suffix and a migration (see the
//! `migrations` module). Integers in values are big-endian. Publishers are stored as 32-byte IDs,
//! digests as 32-byte SHA-256 hashes.

use redb::TableDefinition;

/// Key of a publisher or of an entry.
pub(crate) type Id = &'static [u8; 32];

/// publisher → newest signed head. The frontier is loaded from this table at startup.
pub(crate) const HEADS: TableDefinition<'_, Id, &[u8]> = TableDefinition::new("heads_1");

/// (publisher, epoch, seq) → signed head. Contains all of this node's heads and the last 64 of
/// every other publisher. Used to date entries and detect conflicts.
pub(crate) const HEAD_HISTORY: TableDefinition<'_, (Id, u64, u64), &[u8]> =
    TableDefinition::new("head_history_1");

/// (publisher, slug) → encoded leaf. A publisher's leaves hash to the root in its newest head.
pub(crate) const LEAVES: TableDefinition<'_, (Id, &str), &[u8]> = TableDefinition::new("leaves_1");

/// digest → (key in `ENTRIES`, reference count). These count as references:
///
/// - Each row in [`KEPT`].
/// - Each live leaf in [`LEAVES`], [`LOSERS`], [`SNAPSHOTS`], [`TRUSTED`] and [`LOST`]. Leaves of
///   blocked or erased entries do not count.
pub(crate) const ENTRY_PLACES: TableDefinition<'_, Id, (u64, u64)> =
    TableDefinition::new("entry_places_1");

/// position → entry bytes. Each entry is stored once and deleted with its last reference.
///
/// The key is a counter, so new entries are appended. Keying by digest would insert at random
/// positions and rewrite one page per entry.
pub(crate) const ENTRIES: TableDefinition<'_, u64, &[u8]> = TableDefinition::new("entries_1");

/// Key of one version of an entry: publisher, slug, digest.
pub(crate) type Version = (Id, &'static str, Id);

/// Set of pinned versions, which this node's adoptions and evaluations refer to. Each holds a
/// reference in [`ENTRY_PLACES`], so the entry survives being replaced or withdrawn.
pub(crate) const KEPT: TableDefinition<'_, Version, ()> = TableDefinition::new("kept_entries_1");

/// Set of blocked (publisher, slug) pairs, whose entries are not stored. A row is permanent unless
/// it is also in [`INHERITED`].
pub(crate) const BLOCKED: TableDefinition<'_, (Id, &str), ()> =
    TableDefinition::new("blocked_entries_1");

/// (publisher, slug) → digest of the publisher's head at the time of the block.
///
/// Lists the rows of [`BLOCKED`] that were copied from another identity of the same county. These
/// rows are deleted with the publisher's catalog.
pub(crate) const INHERITED: TableDefinition<'_, (Id, &str), Id> =
    TableDefinition::new("inherited_blocks_1");

/// entry version → Unix time at which its erasure was received.
///
/// Each erasing update also adds a row with an empty slug and the digest of the replaced head. That
/// row schedules the cleanup of older versions that may remain in freed pages.
pub(crate) const ERASURES: TableDefinition<'_, Version, u64> = TableDefinition::new("erasures_1");

/// version → bytes of an erased entry. Only contains entries that are listed in [`SNAPSHOTS`] or
/// [`TRUSTED`].
pub(crate) const QUARANTINE: TableDefinition<'_, Version, &[u8]> =
    TableDefinition::new("quarantine_1");

/// (publisher, digest of a head) → a catalog as it was before an erasure.
pub(crate) const SNAPSHOTS: TableDefinition<'_, (Id, Id), SupersededRow<'_>> =
    TableDefinition::new("snapshots_1");

/// publisher → Unix time at which its membership ended. Only covers publishers with a stored
/// catalog.
pub(crate) const FORMER: TableDefinition<'_, Id, u64> = TableDefinition::new("former_members_1");

/// publisher → bytes of its inception, as signed.
pub(crate) const IDENTITIES: TableDefinition<'_, Id, &[u8]> = TableDefinition::new("identities_1");

/// name → opaque peer state, such as back-off, anchors and reputation. Losing it affects
/// performance but not correctness.
pub(crate) const PEER_MEMORY: TableDefinition<'_, &str, &[u8]> =
    TableDefinition::new("peer_memory_1");

/// publisher → encoded conflict. The conflict belongs to the epoch of the publisher's head in
/// [`HEADS`].
pub(crate) const CONFLICTS: TableDefinition<'_, Id, &[u8]> = TableDefinition::new("conflicts_1");

/// (publisher, digest of a head) → a catalog that lost a fork.
pub(crate) const LOSERS: TableDefinition<'_, (Id, Id), SupersededRow<'_>> =
    TableDefinition::new("losers_1");

/// A row with four fields:
///
/// - The Unix time at which retention started, or `None` until the next expiry run.
/// - The signed head.
/// - The encoded leaves.
/// - The blocked or erased slugs.
pub(crate) type SupersededRow<'a> = (Option<u64>, &'a [u8], Vec<&'a [u8]>, Vec<&'a str>);

/// head digest → whether this machine has signed or merged the head. Only covers heads that use
/// this node's delegation.
pub(crate) const OWN_HEADS: TableDefinition<'_, Id, bool> = TableDefinition::new("own_heads_1");

/// slug → (encoded leaf, whether it holds a reference in [`ENTRY_PLACES`]). During an alarm,
/// contains this node's catalog without the changes from foreign heads.
pub(crate) const TRUSTED: TableDefinition<'_, &str, (&[u8], bool)> =
    TableDefinition::new("trusted_1");

/// entry digest → encoded leaf. This node's entries that lost a merge and have not been saved as
/// drafts yet.
pub(crate) const LOST: TableDefinition<'_, Id, &[u8]> = TableDefinition::new("lost_1");

/// name → bytes: see the constants `META_…`.
pub(crate) const META: TableDefinition<'_, &str, &[u8]> = TableDefinition::new("meta_1");

/// Change log: sequence number of the row's last change → (publisher, issue time of the head,
/// changes). Holds at least the last [`CHANGES_MAX`](crate::CHANGES_MAX) changes.
pub(crate) const CHANGES: TableDefinition<'_, u64, (Id, u64, Vec<LoggedChange<'_>>)> =
    TableDefinition::new("changes_1");

/// A change with four fields:
///
/// - The slug.
/// - The `rev` of the new leaf, or 0 if there is no new leaf.
/// - Whether the change replaces a live entry.
/// - The reason, if the change is a withdrawal.
pub(crate) type LoggedChange<'a> = (&'a str, u64, bool, Option<&'a str>);

/// (epoch, seq) → bytes of a head that this machine signed. Only the last [`OWN_FRONTIERS_MAX`]
/// heads are kept.
pub(crate) const OWN_FRONTIERS: TableDefinition<'_, (u64, u64), &[u8]> =
    TableDefinition::new("own_frontiers_1");

/// publisher → encoded frontier item. Contains the frontier of the oldest head in
/// [`OWN_FRONTIERS`].
pub(crate) const OWN_FRONTIER_BASE: TableDefinition<'_, Id, &[u8]> =
    TableDefinition::new("own_frontier_base_1");

/// (epoch, seq, publisher) → encoded frontier item. Stores how each of this node's heads changed
/// the frontier. An empty value marks a removed item. The changes apply on top of
/// [`OWN_FRONTIER_BASE`].
pub(crate) const OWN_FRONTIER_CHANGES: TableDefinition<'_, (u64, u64, Id), &[u8]> =
    TableDefinition::new("own_frontier_changes_1");

/// (publisher, witnessing county) → verified witness, as received. Limited to [`WITNESSES_MAX`] per
/// publisher.
pub(crate) const WITNESSES: TableDefinition<'_, (Id, Id), &[u8]> =
    TableDefinition::new("witnesses_1");

/// `u64`: version of the layout, [`FORMAT`].
pub(crate) const META_FORMAT: &str = "format";
/// CBOR: the unacknowledged foreign heads; absent if there are none.
pub(crate) const META_ALARM: &str = "alarm";
/// Empty marker, present while the file may contain data that must be destroyed.
pub(crate) const META_REWRITE: &str = "rewrite";
/// 32 bytes: the network ID.
pub(crate) const META_NETWORK: &str = "network";
/// 32 bytes: this node's publisher ID. Absent until set.
pub(crate) const META_OWN: &str = "own";
/// `u64`: sum of the reference counts in [`ENTRY_PLACES`]. May be absent, in which case it is
/// written when a count next changes.
pub(crate) const META_REFERENCES: &str = "references";
/// `u64`: sequence number of the last change, initially 0. The index stores it as its watermark.
pub(crate) const META_SEQUENCE: &str = "sequence";

/// Current layout version.
pub const FORMAT: u64 = 1;

/// Maximum number of heads retained per remote publisher.
pub const HISTORY_HEADS_MAX: usize = 64;

/// Number of this node's heads whose frontiers are retained.
pub const OWN_FRONTIERS_MAX: u64 = 64;

/// Maximum number of witnesses per publisher. Exceeds the number of counties in Germany.
pub const WITNESSES_MAX: usize = 512;
