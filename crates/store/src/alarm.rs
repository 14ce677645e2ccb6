//! The alarm for foreign heads. A head is foreign if it uses this node's delegation but this
//! machine did not sign it.
//!
//! A foreign head comes from a restored snapshot, a cloned node or a stolen key. Only the operator
//! can determine the cause. Until the alarm is acknowledged, the store keeps a copy of the catalog
//! without the foreign changes, for use by `recover`.

use std::collections::{BTreeMap, BTreeSet};

use kreisnetz_catalog::{Head, Leaf, Rank, Ranked, VerifiedUpdate};
use kreisnetz_entries::Slug;
use kreisnetz_identity::{Digest, Identity, PublisherId, Signed, Timestamp, Verified};
use redb::{ReadTransaction, ReadableTable, WriteTransaction};
use serde::{Deserialize, Serialize};

use crate::rows::{blocked_slugs, decode_leaf, mask_blocked, read_leaves, stored_head};
use crate::tables::{BLOCKED, Id, LAST_OWN, LEAVES, LOST, META, META_ALARM, OWN_HEADS, TRUSTED};
use crate::{
    DeltaStream, ReadError, StorageError, StoreReader, entries, erasure, record, superseded,
};

/// Maximum number of heads that the alarm lists.
const LISTED_MAX: usize = 32;
/// Maximum number of slugs in each of the alarm's lists.
const SLUGS_MAX: usize = 100;
/// Maximum number of entries that are kept after a merge has discarded them, per alarm. Stops an
/// attacker with a stolen key from filling the disk.
const LOST_MAX: usize = 1_000;
const ALARM_BYTES_MAX: usize = LISTED_MAX * (2 * SLUGS_MAX * 84 + 256) + 64;

/// Heads that another machine signed with this node's key, and that the operator has not
/// yet acknowledged.
#[derive(Clone, Debug, Default, Deserialize, Eq, PartialEq, Serialize)]
pub struct ForeignHeads {
    /// Number of heads that another machine signed, or 0 if there is no alarm. Once `listed` is
    /// full, only heads whose catalog has been merged are added to the count.
    pub count: u64,
    /// The first 16 and the last 16 heads, oldest first.
    pub listed: Vec<ForeignHead>,
}

impl ForeignHeads {
    /// Lists a head. One that is already listed is updated, but keeps the time of its first sighting.
    fn insert(&mut self, head: ForeignHead) {
        if let Some(listed) = self
            .listed
            .iter_mut()
            .find(|listed| listed.rank == head.rank)
        {
            let seen = listed.seen;
            *listed = ForeignHead { seen, ..head };
            return;
        }

        self.count += 1;
        self.listed.push(head);
        if self.listed.len() > LISTED_MAX {
            self.listed.remove(LISTED_MAX / 2);
        }
    }
}

/// A head that another machine signed with this node's key.
#[derive(Clone, Debug, Deserialize, Eq, PartialEq, Serialize)]
pub struct ForeignHead {
    /// Slugs of up to 100 changes that the merge discarded.
    pub lost: Vec<Slug>,
    pub rank: Rank,
    /// When this node first saw the head.
    pub seen: Timestamp,
    /// Time at which the head was signed, according to the head itself.
    pub issued: Timestamp,
    /// The first 100 slugs that the merge changed.
    pub changed: Vec<Slug>,
    /// Number of heads that this node missed between its stored head and this one.
    pub skipped: u64,
    /// Whether this head's changes have been merged into the local catalog.
    pub is_merged: bool,
    /// Number of changes that the merge discarded. At most 1,000 are counted per alarm, across all
    /// of its heads.
    pub lost_count: u64,
    /// Number of slugs that the merge changed.
    pub changed_count: u64,
}

impl ForeignHead {
    /// Describes an unmerged head that arrived while the stored one had the number `stored_seq`.
    fn unmerged(head: &Verified<Head>, stored_seq: u64, seen: Timestamp) -> Self {
        Self {
            rank: head.rank(),
            issued: head.issued,
            seen,
            skipped: head.seq.saturating_sub(stored_seq).saturating_sub(1),
            is_merged: false,
            changed: Vec::new(),
            changed_count: 0,
            lost: Vec::new(),
            lost_count: 0,
        }
    }

    fn set_merged(&mut self, merged: MergeOutcome<'_>) {
        self.is_merged = true;
        self.changed_count = merged.changed.len() as u64;
        self.changed = merged.changed.into_iter().take(SLUGS_MAX).collect();
        self.lost_count = merged.lost.len() as u64;
        let lost = merged.lost.iter().take(SLUGS_MAX);
        self.lost = lost.map(Leaf::slug).cloned().collect();
    }
}

#[derive(Default, Deserialize, Serialize)]
struct Alarm {
    /// Number of changes that were lost in merges since the alarm was raised.
    lost: usize,
    heads: ForeignHeads,
    /// Whether a copy of the local catalog was saved in the [`TRUSTED`] table for recovery.
    has_trusted: bool,
}

/// The result of merging the local catalog with a version that another machine signed.
pub(crate) struct MergeOutcome<'a> {
    pub(crate) changed: Vec<Slug>,
    /// Entries and withdrawals that the merge discarded.
    pub(crate) lost: Vec<Leaf>,
    /// The encoded entries received from the other machine, by digest.
    pub(crate) entries: &'a BTreeMap<Digest, Vec<u8>>,
}

/// Records that another machine signed `head` with this node's key. Returns whether anything was
/// written.
///
/// Call this before applying the head's changes.
pub(crate) fn record(
    transaction: &WriteTransaction,
    head: &Verified<Head>,
    now: Timestamp,
    merged: Option<MergeOutcome<'_>>,
) -> Result<bool, StorageError> {
    let mut alarm = read(&transaction.open_table(META)?)?;
    let is_merged = merged.is_some();
    let is_known = transaction
        .open_table(OWN_HEADS)?
        .get(head.digest().as_bytes())?
        .is_some();
    let is_list_full = alarm.heads.listed.len() >= LISTED_MAX;
    if !is_merged && (is_known || is_list_full) {
        return Ok(false);
    }
    mark_known(transaction, head, is_merged)?;

    let stored = stored_head(transaction, &head.publisher)?;
    if let Some(stored) = &stored
        && alarm.heads.count == 0
    {
        save_for_recovery(transaction, &head.publisher, stored)?;
        alarm.has_trusted = true;
    }

    let stored_seq = stored.map_or(0, |stored| stored.claims().seq);
    let mut foreign = ForeignHead::unmerged(head, stored_seq, now);
    if let Some(mut merged) = merged {
        merged.lost.truncate(LOST_MAX.saturating_sub(alarm.lost));
        alarm.lost += merged.lost.len();
        retain_lost(transaction, &merged)?;
        foreign.set_merged(merged);
    }
    alarm.heads.insert(foreign);

    let bytes = kreisnetz_cbor::encode(&alarm);
    record::write(&mut transaction.open_table(META)?, META_ALARM, &bytes)?;
    Ok(true)
}

/// Adds a foreign head to the known heads of our catalog.
fn mark_known(
    transaction: &WriteTransaction,
    head: &Verified<Head>,
    is_merged: bool,
) -> Result<(), StorageError> {
    let mut own_heads = transaction.open_table(OWN_HEADS)?;
    own_heads.insert(head.digest().as_bytes(), is_merged)?;
    if is_merged && let Some(prev) = head.prev {
        // Mark the previous head as merged too. Otherwise a peer could replay the previous head to
        // restore a recall that the new head has lifted.
        own_heads.insert(prev.as_bytes(), true)?;
    }
    Ok(())
}

/// Copies our catalog before the first foreign change reaches it.
fn save_for_recovery(
    transaction: &WriteTransaction,
    own: &PublisherId,
    stored: &Signed<Head>,
) -> Result<(), StorageError> {
    let leaves = read_leaves(&transaction.open_table(LEAVES)?, own)?;
    add_trusted(transaction, own, &leaves)?;
    let key = (*own, stored.digest());
    superseded::insert(transaction, LAST_OWN, key, (stored.bytes(), leaves))
}

/// Returns the first number under which the key of `head` has signed although a key of `epoch` had already
/// replaced it, as a snapshot does that is put back after a recovery. An epoch is the time at which its key was made.
pub fn first_late_seq(history: &[Verified<Head>], head: &Head, epoch: u64) -> Option<u64> {
    let epochs = history.iter().map(|other| other.epoch).chain([epoch]);
    let replaced_at = epochs.filter(|other| *other > head.epoch).min()?;
    let late = history
        .iter()
        .filter(|own| own.epoch == head.epoch && own.issued.as_seconds() > replaced_at);
    late.map(|own| own.seq).min()
}

/// Clears the alarm, before `update` replaces our catalog with one that a later key has signed.
///
/// `late` is our head if it has a [`first_late_seq`]. That catalog is kept for `recover`, without the entries that
/// the later key erases. The asset of an erased release stays, because the later version of it may be a thief's. It
/// only loses its search words, which may come from that release.
pub(crate) fn before_new_key(
    transaction: &WriteTransaction,
    late: Option<&Verified<Head>>,
    update: &VerifiedUpdate,
) -> Result<(), ReadError> {
    let own = update.head().publisher;
    let leaves = read_leaves(&transaction.open_table(LEAVES)?, &own)?;
    let erased = |leaves: &[Leaf]| -> BTreeSet<Slug> {
        let erased = leaves.iter().filter(|leaf| leaf.is_erased());
        erased.map(Leaf::slug).cloned().collect()
    };
    let newly_erased = &erased(update.leaves()) - &erased(&leaves);

    let is_alarmed = read(&transaction.open_table(META)?)?.heads.count > 0;
    if is_alarmed {
        clear(transaction, None)?;
    } else if let Some(head) = late {
        let key = (own, head.digest());
        superseded::insert(transaction, LAST_OWN, key, (head.bytes(), leaves))?;
    }
    superseded::omit(transaction, LAST_OWN, &own, &newly_erased)?;

    let assets: BTreeSet<Slug> = newly_erased.iter().map(Slug::asset).collect();
    let is_still_published = |leaf: &Leaf| {
        let mut later = update.leaves().iter();
        later.any(|other| other.content() == leaf.content())
    };
    superseded::drop_words(transaction, LAST_OWN, &own, |leaf| {
        assets.contains(leaf.slug()) && !is_still_published(leaf)
    })
}

/// Applies published changes to the recovery copy of the catalog, if there is one.
pub(crate) fn apply_published(
    transaction: &WriteTransaction,
    own: &PublisherId,
    changed: &[Leaf],
) -> Result<(), StorageError> {
    let erased = changed.iter().filter(|leaf| leaf.is_erased());
    drop_lost(transaction, &erased.map(Leaf::slug).cloned().collect())?;
    if read(&transaction.open_table(META)?)?.has_trusted {
        add_trusted(transaction, own, changed)?;
    }
    Ok(())
}

/// Clears the alarm and returns whether it did.
///
/// If `count` is given and differs from the number of recorded heads, nothing changes.
pub(crate) fn clear(
    transaction: &WriteTransaction,
    count: Option<u64>,
) -> Result<bool, StorageError> {
    let mut meta = transaction.open_table(META)?;
    let actual = read(&meta)?.heads.count;
    if count.is_some_and(|count| count != actual) {
        return Ok(false);
    }
    meta.remove(META_ALARM)?;
    drop(meta);

    let mut trusted = transaction.open_table(TRUSTED)?;
    entries::release(transaction, &trusted_rows(&trusted)?)?;
    trusted.retain(|_, _| false)?;

    let last_own = superseded::list(&transaction.open_table(LAST_OWN)?, None)?;
    for (key, _) in last_own {
        superseded::remove(transaction, LAST_OWN, key)?;
        // It may have contained entries that have been erased since.
        erasure::require_rewrite(transaction)?;
    }
    Ok(true)
}

/// Deletes all that the alarm knows about the own catalog, which another one replaces.
pub(crate) fn forget_own_catalog(transaction: &WriteTransaction) -> Result<(), StorageError> {
    clear(transaction, None)?;
    let lost = lost_leaves(&transaction.open_table(LOST)?)?;
    release_lost(transaction, &lost)?;
    Ok(transaction.open_table(OWN_HEADS)?.retain(|_, _| false)?)
}

pub(crate) fn release_lost(
    transaction: &WriteTransaction,
    saved: &[Leaf],
) -> Result<(), StorageError> {
    let mut table = transaction.open_table(LOST)?;
    let mut removed = Vec::new();
    for (digest, _) in saved.iter().filter_map(Leaf::entry) {
        if let Some(leaf) = table.remove(digest.as_bytes())? {
            removed.push(decode_leaf(leaf.value())?);
        }
    }
    entries::release(transaction, &removed)
}

fn retain_lost(
    transaction: &WriteTransaction,
    merged: &MergeOutcome<'_>,
) -> Result<(), StorageError> {
    let mut table = transaction.open_table(LOST)?;
    let mut added = Vec::new();
    for leaf in &merged.lost {
        if let Some((digest, _)) = leaf.entry()
            && table
                .insert(digest.as_bytes(), leaf.encode().as_slice())?
                .is_none()
        {
            added.push(leaf.clone());
        }
    }
    entries::retain(transaction, &added, merged.entries)
}

/// Adds `leaves` to the trusted copy of our catalog, which is kept for recovery. Their entries must
/// already be stored, unless they are blocked.
fn add_trusted(
    transaction: &WriteTransaction,
    own: &PublisherId,
    leaves: &[Leaf],
) -> Result<(), StorageError> {
    let blocked = blocked_slugs(&transaction.open_table(BLOCKED)?, own)?;
    let leaves: Vec<_> = leaves
        .iter()
        .map(|leaf| mask_blocked(leaf.clone(), &blocked))
        .collect();

    let mut table = transaction.open_table(TRUSTED)?;
    let mut replaced = Vec::new();
    for leaf in &leaves {
        if let Some(old) = table.insert(leaf.slug().as_str(), leaf.encode().as_slice())? {
            replaced.push(decode_leaf(old.value())?);
        }
    }

    entries::retain(transaction, &leaves, &BTreeMap::new())?;
    entries::release(transaction, &replaced)
}

/// Removes the given slugs from the list of entries that a merge discarded.
pub(crate) fn drop_lost(
    transaction: &WriteTransaction,
    slugs: &BTreeSet<Slug>,
) -> Result<(), StorageError> {
    let mut lost = lost_leaves(&transaction.open_table(LOST)?)?;
    lost.retain(|leaf| slugs.contains(leaf.slug()));
    release_lost(transaction, &lost)
}

fn trusted_rows(
    table: &impl ReadableTable<&'static str, &'static [u8]>,
) -> Result<Vec<Leaf>, StorageError> {
    table
        .iter()?
        .map(|row| decode_leaf(row?.1.value()))
        .collect()
}

fn read(meta: &impl ReadableTable<&'static str, &'static [u8]>) -> Result<Alarm, StorageError> {
    let Some(bytes) = meta.get(META_ALARM)? else {
        return Ok(Alarm::default());
    };
    kreisnetz_cbor::decode(bytes.value(), ALARM_BYTES_MAX)
        .map_err(|_| StorageError::corrupt("invalid list of foreign heads"))
}

fn lost_leaves(table: &impl ReadableTable<Id, &'static [u8]>) -> Result<Vec<Leaf>, StorageError> {
    table
        .iter()?
        .map(|row| decode_leaf(row?.1.value()))
        .collect()
}

/// Returns the leaves whose entries must not be deleted: those in the recovery copy of the catalog,
/// and those that a merge discarded.
pub(crate) fn retained(transaction: &ReadTransaction) -> Result<Vec<Leaf>, StorageError> {
    let trusted = trusted_rows(&transaction.open_table(TRUSTED)?)?;
    Ok([trusted, lost_leaves(&transaction.open_table(LOST)?)?].concat())
}

impl StoreReader {
    /// Returns the unacknowledged heads that another machine signed with this node's key.
    pub fn foreign_heads(&self) -> Result<ForeignHeads, ReadError> {
        Ok(read(&self.begin()?.open_table(META)?)?.heads)
    }

    /// Returns the leaves of the local catalog, without the changes that another machine signed
    /// with our key. Returns `None` unless such changes have raised an alarm.
    ///
    /// The leaves are sorted by slug, and their entries are kept in the store.
    pub fn trusted_leaves(&self) -> Result<Option<Vec<Leaf>>, ReadError> {
        let transaction = self.begin()?;
        if !read(&transaction.open_table(META)?)?.has_trusted {
            return Ok(None);
        }
        Ok(Some(trusted_rows(&transaction.open_table(TRUSTED)?)?))
    }

    /// Returns the own catalog as it was when the alarm was raised, or `None` if there is no alarm. It
    /// includes entries that were erased since, so it must never be sent to a peer.
    pub fn last_own(&self, identity: &Identity) -> Result<Option<DeltaStream>, ReadError> {
        if self.foreign_heads()?.count == 0 {
            return Ok(None);
        }
        self.saved_own(identity)
    }

    /// Returns the own catalog that a later key has replaced, if this machine had signed it after that key was made.
    /// An erasure may have changed its leaves, so that they no longer match its head.
    pub fn replaced_own(&self, identity: &Identity) -> Result<Option<DeltaStream>, ReadError> {
        if self.foreign_heads()?.count > 0 {
            return Ok(None);
        }
        self.saved_own(identity)
    }

    fn saved_own(&self, identity: &Identity) -> Result<Option<DeltaStream>, ReadError> {
        let table = self.begin()?.open_table(LAST_OWN)?;
        let found = superseded::list(&table, Some(&identity.publisher()))?.pop();
        found.map_or(Ok(None), |((_, head), _)| {
            self.superseded(LAST_OWN, identity, &head)
        })
    }

    /// Returns the entries that a merge discarded.
    ///
    /// They stay stored until [`Store::release_lost`](crate::Store::release_lost) is called.
    pub fn lost_entries(&self) -> Result<Vec<Leaf>, ReadError> {
        Ok(lost_leaves(&self.begin()?.open_table(LOST)?)?)
    }

    /// Whether this machine has already signed or merged `head`.
    pub(crate) fn is_merged(&self, head: &Digest) -> Result<bool, ReadError> {
        let own_heads = self.begin()?.open_table(OWN_HEADS)?;
        Ok(own_heads
            .get(head.as_bytes())?
            .is_some_and(|row| row.value()))
    }
}
