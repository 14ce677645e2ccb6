//! Erases entries that are withdrawn for `personal-data` or `legal`.
//!
//! The withdrawal removes all versions of the entry from the regular tables. However, the
//! withdrawal may have been signed with a stolen key. A snapshot of the previous catalog is
//! therefore kept for [`QUARANTINE_SECONDS`], and the erased entries are quarantined. Only
//! `recover` and its export read the quarantine.

use std::collections::BTreeSet;

use kreisnetz_catalog::{Head, Leaf};
use kreisnetz_entries::Slug;
use kreisnetz_identity::{Digest, Identity, PublisherId, Signed, Timestamp};
use redb::{ReadableTable, WriteTransaction};

use crate::difference::Difference;
use crate::rows::{read_leaves, verified_head, verify_entry};
use crate::tables::{
    ENTRIES, ENTRY_PLACES, ERASURES, LEAVES, LOSERS, META, META_OWN, META_REWRITE, QUARANTINE,
    SNAPSHOTS, Version,
};
use crate::{
    DeltaStream, ReadError, Reader, StorageError, alarm, entries, pins, record, superseded,
};

const DAY: u64 = 24 * 60 * 60;
/// How long an erased entry stays in quarantine before it is destroyed.
pub const QUARANTINE_SECONDS: u64 = 30 * DAY;
/// Maximum time by which a quarantine may be cut short, so that file rewrites can be batched.
pub const QUARANTINE_SLACK_SECONDS: u64 = DAY / 4;
/// Maximum number of catalog snapshots per publisher. A snapshot is taken before entries are
/// erased.
///
/// Old snapshots are never evicted to make room. Otherwise, an attacker could push them out by
/// triggering new ones.
pub const SNAPSHOTS_MAX: usize = 8;
/// Earliest plausible Unix time (2020-01-01). An earlier time means that the system clock was not
/// set.
const TIME_MIN: u64 = 1_577_836_800;

/// Quarantines the entries that a catalog update erases. Call this before storing the update.
pub(crate) fn erase(
    transaction: &WriteTransaction,
    previous: &Signed<Head>,
    difference: &Difference<'_>,
    now: Timestamp,
) -> Result<(), StorageError> {
    let erased = difference.put.iter().filter(|leaf| leaf.is_erased());
    let mut slugs: BTreeSet<Slug> = erased.map(|leaf| leaf.slug().clone()).collect();
    slugs.retain(|slug| !difference.renumbered.contains(slug));
    if slugs.is_empty() {
        return Ok(());
    }
    let (publisher, now) = (previous.claims().publisher, now.as_seconds());
    if !slugs.is_disjoint(&difference.replaced) {
        take_snapshot(transaction, previous, now)?;
    }
    let recoverable = detach(transaction, &publisher, &slugs)?;
    quarantine(transaction, &publisher, &recoverable, now)?;
    let head = previous.digest();
    transaction
        .open_table(ERASURES)?
        .insert((publisher.as_bytes(), "", head.as_bytes()), now)?;
    entries::release(transaction, &recoverable)
}

/// Removes the given slugs from all old copies of a publisher's catalog.
///
/// Returns the leaves whose reference counts the caller must decrement.
pub(crate) fn detach(
    transaction: &WriteTransaction,
    publisher: &PublisherId,
    slugs: &BTreeSet<Slug>,
) -> Result<Vec<Leaf>, StorageError> {
    pins::release(transaction, publisher, |slug| slugs.contains(slug))?;
    let losing = superseded::omit(transaction, LOSERS, publisher, slugs)?;
    entries::release(transaction, &losing)?;
    let mut recoverable = superseded::omit(transaction, SNAPSHOTS, publisher, slugs)?;
    if is_own(transaction, publisher)? {
        alarm::drop_lost(transaction, slugs)?;
        recoverable.extend(alarm::omit_trusted(transaction, slugs)?);
    }
    Ok(recoverable)
}

pub(crate) fn is_own(
    transaction: &WriteTransaction,
    publisher: &PublisherId,
) -> Result<bool, StorageError> {
    Ok(record::read(&transaction.open_table(META)?, META_OWN)? == Some(*publisher.as_bytes()))
}

/// Marks the database file as needing a rewrite. Call this after deleting data that must not remain
/// in the file's free pages.
pub(crate) fn require_rewrite(transaction: &WriteTransaction) -> Result<(), StorageError> {
    record::write(&mut transaction.open_table(META)?, META_REWRITE, &[])
}

fn take_snapshot(
    transaction: &WriteTransaction,
    head: &Signed<Head>,
    now: u64,
) -> Result<(), StorageError> {
    let publisher = head.claims().publisher;
    let existing = superseded::list(&transaction.open_table(SNAPSHOTS)?, Some(&publisher))?;
    let mut days = existing.iter().map(|(_, since)| since.unwrap_or(0) / DAY);
    if existing.len() >= SNAPSHOTS_MAX || days.any(|day| day == now / DAY) {
        return Ok(());
    }
    let leaves = read_leaves(&transaction.open_table(LEAVES)?, &publisher)?;
    let (key, catalog) = ((publisher, head.digest()), (head.bytes(), leaves));
    superseded::insert(transaction, SNAPSHOTS, key, catalog, Some(now))
}

fn quarantine(
    transaction: &WriteTransaction,
    publisher: &PublisherId,
    leaves: &[Leaf],
    now: u64,
) -> Result<(), StorageError> {
    let index = transaction.open_table(ENTRY_PLACES)?;
    let entries = transaction.open_table(ENTRIES)?;
    let mut quarantine = transaction.open_table(QUARANTINE)?;
    let mut erasures = transaction.open_table(ERASURES)?;
    let missing = || StorageError::corrupt("inconsistent entry index");
    for leaf in leaves {
        let Some((digest, _)) = leaf.entry() else {
            continue;
        };
        let (position, _) = index.get(digest.as_bytes())?.ok_or_else(missing)?.value();
        let key = (
            publisher.as_bytes(),
            leaf.slug().as_str(),
            digest.as_bytes(),
        );
        quarantine.insert(key, entries.get(position)?.ok_or_else(missing)?.value())?;
        erasures.insert(key, now)?;
    }
    Ok(())
}

/// Deletes the entries whose quarantine is over.
///
/// Returns whether anything changed, and when the next quarantine ends.
pub(crate) fn expire(
    transaction: &WriteTransaction,
    now: Timestamp,
) -> Result<(bool, Option<Timestamp>), StorageError> {
    let now = now.as_seconds();
    // Restart the quarantine if its start time is implausible.
    let corrected = |since| Some(since).filter(|since| (TIME_MIN..=now).contains(since));
    let deadline = |since| corrected(since).unwrap_or(now) + QUARANTINE_SECONDS;
    let mut erasures = transaction.open_table(ERASURES)?;
    let mut rows = Vec::new();
    for row in erasures.iter()? {
        let (key, since) = row?;
        let (publisher, slug, digest) = key.value();
        rows.push(((*publisher, slug.to_owned(), *digest), since.value()));
    }
    let is_due = rows.iter().any(|(_, since)| deadline(*since) <= now);
    let is_expired = |since| is_due && deadline(since) <= now + QUARANTINE_SLACK_SECONDS;
    let (mut is_changed, mut ends) = (is_due, Vec::new());
    for ((publisher, slug, digest), since) in &rows {
        let key = (publisher, slug.as_str(), digest);
        if is_expired(*since) {
            erasures.remove(key)?;
            transaction.open_table(QUARANTINE)?.remove(key)?;
            continue;
        }
        ends.push(deadline(*since));
        if corrected(*since).is_none() {
            erasures.insert(key, now)?;
            is_changed = true;
        }
    }
    let snapshots = superseded::list(&transaction.open_table(SNAPSHOTS)?, None)?;
    for (key, since) in snapshots {
        let since = since.unwrap_or(0);
        if is_expired(since) {
            superseded::remove(transaction, SNAPSHOTS, key)?;
        } else if corrected(since).is_none() {
            superseded::set_since(transaction, SNAPSHOTS, key, now)?;
        }
    }
    if is_due {
        require_rewrite(transaction)?;
    }
    let next = ends.into_iter().min().map(Timestamp::from_seconds);
    Ok((is_changed, next))
}

fn read_quarantined(
    table: &impl ReadableTable<Version, &'static [u8]>,
    publisher: &PublisherId,
    leaf: &Leaf,
) -> Result<Option<Vec<u8>>, ReadError> {
    let Some((digest, _)) = leaf.entry() else {
        return Ok(None);
    };
    let key = (
        publisher.as_bytes(),
        leaf.slug().as_str(),
        digest.as_bytes(),
    );
    let row = table.get(key)?;
    row.map(|bytes| verify_entry(&digest, bytes.value()))
        .transpose()
}

impl Reader {
    /// Returns the next time at which the quarantine of an erased entry ends, if any.
    pub fn next_quarantine_end(&self) -> Result<Option<Timestamp>, ReadError> {
        let mut ends = Vec::new();
        for row in self.begin()?.open_table(ERASURES)?.iter()? {
            ends.push(Timestamp::from_seconds(row?.1.value()).plus(QUARANTINE_SECONDS));
        }
        Ok(ends.into_iter().min())
    }

    /// Returns an erased entry that is still in quarantine. Use this only for recovery.
    pub fn quarantined(
        &self,
        publisher: &PublisherId,
        leaf: &Leaf,
    ) -> Result<Option<Vec<u8>>, ReadError> {
        read_quarantined(&self.begin()?.open_table(QUARANTINE)?, publisher, leaf)
    }

    /// Returns the time and head digest of each snapshot of a publisher's catalog, oldest first.
    /// Snapshots preserve the catalog as it was before an erasure.
    pub fn snapshots(
        &self,
        publisher: &PublisherId,
    ) -> Result<Vec<(Timestamp, Digest)>, ReadError> {
        let mut existing =
            superseded::list(&self.begin()?.open_table(SNAPSHOTS)?, Some(publisher))?;
        existing.sort_by_key(|(_, since)| *since);
        let dated = existing
            .into_iter()
            .map(|((_, head), since)| (Timestamp::from_seconds(since.unwrap_or(0)), head));
        Ok(dated.collect())
    }

    /// Returns a catalog as it was before an erasure. The result **includes** the erased entries,
    /// so it must never be sent to a peer.
    pub fn snapshot(
        &self,
        identity: &Identity,
        head: &Digest,
    ) -> Result<Option<DeltaStream>, ReadError> {
        let (transaction, database) = self.begin_with_handle()?;
        let publisher = identity.publisher();
        let Some(past) = superseded::read(&transaction.open_table(SNAPSHOTS)?, (publisher, *head))?
        else {
            return Ok(None);
        };
        let (table, mut quarantined) = (transaction.open_table(QUARANTINE)?, Vec::new());
        let mut blocked = self.blocked_in(&transaction, &publisher)?;
        let is_erased = |slug| past.omitted.contains(slug) && !blocked.contains(slug);
        for leaf in past.leaves.iter().filter(|leaf| is_erased(leaf.slug())) {
            quarantined.extend(read_quarantined(&table, &publisher, leaf)?);
        }
        let head = verified_head(&past.head, identity)?;
        blocked.extend(past.omitted);
        let mut serving = DeltaStream::new(&transaction, database, head, past.leaves, blocked)?;
        serving.quarantined = quarantined;
        Ok(Some(serving))
    }
}
