//! The tables of `store.redb` and their formats.
//!
//! A changed layout is a new table with a higher number and a migration (see the module
//! `migrations`). Numbers in values are big-endian. A publisher is the 32 bytes of its id, a digest
//! 32 bytes of SHA-256.

use redb::TableDefinition;

/// Key of a publisher or of an entry.
pub(crate) type Id = &'static [u8; 32];

/// publisher → bytes of the newest head, as signed. The frontier is read from here at the start.
pub(crate) const HEADS: TableDefinition<'_, Id, &[u8]> = TableDefinition::new("heads_1");

/// (publisher, epoch, seq) → bytes of a head, as signed. The last 64 of each publisher, and all of
/// the own ones: they date the entries, and reveal conflicts.
pub(crate) const HEAD_HISTORY: TableDefinition<'_, (Id, u64, u64), &[u8]> =
    TableDefinition::new("head_history_1");

/// (publisher, slug) → canonical bytes of the leaf. All leaves of a publisher give the root of its
/// newest head.
pub(crate) const LEAVES: TableDefinition<'_, (Id, &str), &[u8]> = TableDefinition::new("leaves_1");

/// digest → (place, reference count). Live leaves in [`LEAVES`], [`LOSERS`], [`SNAPSHOTS`],
/// [`TRUSTED`] and [`LOST`] count unless they are blocked or erased, and so do rows in [`KEPT`].
pub(crate) const ENTRY_PLACES: TableDefinition<'_, Id, (u64, u64)> =
    TableDefinition::new("entry_places_1");

/// place → bytes of an entry. Once, whoever lists it; gone with its last use. Keyed by a growing
/// number and not by the digest: new bytes come to lie behind each other, where in the random order
/// of digests each would have a page of old ones written anew.
pub(crate) const ENTRIES: TableDefinition<'_, u64, &[u8]> = TableDefinition::new("entries_1");

/// Key of one version of an entry: publisher, slug, digest.
pub(crate) type Version = (Id, &'static str, Id);

/// version → nothing. Entries of others that own adoptions and judgements name. Each is a use in
/// [`ENTRY_PLACES`], so that its bytes stay when its publisher replaces or withdraws it.
pub(crate) const KEPT: TableDefinition<'_, Version, ()> = TableDefinition::new("kept_entries_1");

/// (publisher, slug) → nothing. Entries whose bytes are not stored. A row is permanent unless
/// [`INHERITED`] has it too.
pub(crate) const BLOCKED: TableDefinition<'_, (Id, &str), ()> =
    TableDefinition::new("blocked_entries_1");

/// (publisher, slug) → digest of the publisher's head at the time. Rows of [`BLOCKED`] that stem from
/// an erasure or block of the same slug at another identity of the county. They go with the catalog.
pub(crate) const INHERITED: TableDefinition<'_, (Id, &str), Id> =
    TableDefinition::new("inherited_blocks_1");

/// version → Unix time of receipt of its erasure. Each head that erases something also has a row,
/// with an empty slug and its own digest, since freed pages may contain earlier versions.
pub(crate) const ERASURES: TableDefinition<'_, Version, u64> = TableDefinition::new("erasures_1");

/// version → bytes of an erased entry that [`SNAPSHOTS`] or [`TRUSTED`] lists.
pub(crate) const QUARANTINE: TableDefinition<'_, Version, &[u8]> =
    TableDefinition::new("quarantine_1");

/// (publisher, digest of a head) → a catalog as it was before an erasure.
pub(crate) const SNAPSHOTS: TableDefinition<'_, (Id, Id), PastRow<'_>> =
    TableDefinition::new("snapshots_1");

/// publisher → Unix time since when it has been no member. Only for stored catalogs.
pub(crate) const FORMER: TableDefinition<'_, Id, u64> = TableDefinition::new("former_members_1");

/// publisher → bytes of its inception, as signed.
pub(crate) const IDENTITIES: TableDefinition<'_, Id, &[u8]> = TableDefinition::new("identities_1");

/// name → opaque bytes that the node keeps about its peers: back-off, anchors, standing. Losing
/// them costs time, never truth.
pub(crate) const PEER_MEMORY: TableDefinition<'_, &str, &[u8]> =
    TableDefinition::new("peer_memory_1");

/// publisher → encoded conflict, of the epoch of its head in [`HEADS`].
pub(crate) const CONFLICTS: TableDefinition<'_, Id, &[u8]> = TableDefinition::new("conflicts_1");

/// (publisher, digest of a head) → a catalog that lost a fork.
pub(crate) const LOSERS: TableDefinition<'_, (Id, Id), PastRow<'_>> =
    TableDefinition::new("losers_1");

/// (Unix time since when it is kept, or `None` until the next expiry run; bytes of the head; encoded
/// leaves; slugs whose bytes are blocked or erased).
pub(crate) type PastRow<'a> = (Option<u64>, &'a [u8], Vec<&'a [u8]>, Vec<&'a str>);

/// digest of a head under the own delegation → whether this machine has signed or merged it.
pub(crate) const OWN_HEADS: TableDefinition<'_, Id, bool> = TableDefinition::new("own_heads_1");

/// slug → (encoded leaf, whether it is a use in [`ENTRY_PLACES`]). During an alarm, the own catalog
/// without the changes of foreign heads.
pub(crate) const TRUSTED: TableDefinition<'_, &str, (&[u8], bool)> =
    TableDefinition::new("trusted_1");

/// digest of an entry → encoded leaf. Own entries that lost a merge and are not saved as drafts yet.
pub(crate) const LOST: TableDefinition<'_, Id, &[u8]> = TableDefinition::new("lost_1");

/// name → bytes: see the constants `META_…`.
pub(crate) const META: TableDefinition<'_, &str, &[u8]> = TableDefinition::new("meta_1");

/// sequence of the row's last change → (publisher, issue time of the head, changes). Holds at least
/// the last [`CHANGES_MAX`](crate::CHANGES_MAX) changes, so that an index that lags can catch up.
pub(crate) const CHANGES: TableDefinition<'_, u64, (Id, u64, Vec<LoggedChange<'_>>)> =
    TableDefinition::new("changes_1");

/// (slug, `rev` of the new leaf or 0 if there is none, whether it replaces a live entry, reason of
/// a withdrawal).
pub(crate) type LoggedChange<'a> = (&'a str, u64, bool, Option<&'a str>);

/// (epoch, seq) → bytes of a head that this machine signed. The last [`OWN_FRONTIERS_MAX`].
pub(crate) const OWN_FRONTIERS: TableDefinition<'_, (u64, u64), &[u8]> =
    TableDefinition::new("own_frontiers_1");

/// publisher → canonical bytes of its item in the frontier of the oldest head in [`OWN_FRONTIERS`].
pub(crate) const OWN_FRONTIER_BASE: TableDefinition<'_, Id, &[u8]> =
    TableDefinition::new("own_frontier_base_1");

/// (epoch, seq, publisher) → canonical bytes of the item that is new in the frontier of this own
/// head, none where it went. A head with few changes costs few rows; the oldest has its changes in
/// [`OWN_FRONTIER_BASE`].
pub(crate) const OWN_FRONTIER_CHANGES: TableDefinition<'_, (u64, u64, Id), &[u8]> =
    TableDefinition::new("own_frontier_changes_1");

/// (publisher, witness) → bytes of a witness about the publisher, as it came and was verified. At
/// most [`WITNESSES_MAX`] a publisher.
pub(crate) const WITNESSES: TableDefinition<'_, (Id, Id), &[u8]> =
    TableDefinition::new("witnesses_1");

/// `u64`: version of the layout, [`FORMAT`].
pub(crate) const META_FORMAT: &str = "format";
/// CBOR: the unacknowledged foreign heads; absent if there are none.
pub(crate) const META_ALARM: &str = "alarm";
/// Empty: present while the file may contain bytes that have to be destroyed.
pub(crate) const META_REWRITE: &str = "rewrite";
/// 32 bytes: the network whose data this is.
pub(crate) const META_NETWORK: &str = "network";
/// 32 bytes: the publisher whose heads are all kept; absent until there is one.
pub(crate) const META_OWN: &str = "own";
/// `u64`: number of the last change, 0 before the first. The index stores it as its watermark.
pub(crate) const META_SEQUENCE: &str = "sequence";

/// Version of the layout that is read and written here.
pub const FORMAT: u64 = 1;

/// Heads kept of each publisher other than oneself.
pub const HISTORY_HEADS_MAX: usize = 64;

/// Own heads whose frontiers are kept.
pub const OWN_FRONTIERS_MAX: u64 = 64;

/// Witnesses kept of one publisher: more than there are counties in Germany.
pub const WITNESSES_MAX: usize = 512;
