//! Signs and stores new heads of this node's catalog.
//!
//! A head is only returned once it is durable, so a crash cannot produce two heads with the same
//! sequence number.

use kreisnetz_catalog::{
    CatalogLimits, Change, Head, Leaf, LeafTree, Revision, RevisionError, TOMBSTONE_SECONDS,
    VerifiedUpdate,
};
use kreisnetz_entries::Slug;
use kreisnetz_identity::{Signer, Timestamp};

use crate::tables::{META, META_OWN, OWN_HEADS};
use crate::{
    Base, ReadError, Rejection, StorageError, Store, StoreReader, StoredCatalog, WriteBatch, alarm,
    record,
};

/// The kinds of entry that may use the last tenth of a catalog.
const RESERVE_KINDS: [&str; 2] = ["recall", "node"];

/// The data for a new version of this node's catalog.
#[derive(Debug)]
pub struct Publication {
    /// The changes to the entries. Empty if the catalog is signed again only to show that the
    /// publisher is active.
    pub changes: Vec<Change>,
    /// Timestamp of the new head, taken from the current time.
    pub issued: Timestamp,
}

/// Error changing this node's catalog.
///
/// After a [`Storage`](Self::Storage) error, the change may or may not be stored. Other errors
/// store nothing.
#[derive(Debug, thiserror::Error)]
pub enum PublishError {
    /// The stored catalog was signed with a different signing key.
    #[error("the catalog is signed with another key, in epoch {epoch}")]
    DelegationChanged {
        /// Epoch of the stored catalog.
        epoch: u64,
    },
    /// The network's charter blocks this slug. The entry can be withdrawn, but not published.
    #[error("the entry {0} is blocked")]
    Blocked(Slug),
    /// The changes are invalid or exceed a limit.
    #[error(transparent)]
    Revision(#[from] RevisionError),
    /// The store rejected the catalog.
    #[error(transparent)]
    Rejected(#[from] Rejection),
    /// Stored data cannot be read.
    #[error(transparent)]
    Read(#[from] ReadError),
    /// An I/O error or data corruption.
    #[error(transparent)]
    Storage(#[from] StorageError),
}

/// Publishes changes to this node's catalog and purges tombstones older than 180 days.
pub fn publish(
    store: &mut Store,
    signer: &Signer,
    publication: Publication,
) -> Result<VerifiedUpdate, PublishError> {
    let Publication { changes, issued } = publication;
    let reader = store.reader();
    let blocked = reader.blocked_slugs(&signer.publisher())?;
    let mut puts = changes
        .iter()
        .filter(|change| matches!(change, Change::Put { .. }));
    if let Some(put) = puts.find(|put| put.slug().is_covered_by(&blocked)) {
        return Err(PublishError::Blocked(put.slug().clone()));
    }

    let prev = reader.head_with_identity(signer.identity())?;
    let stored = reader.catalog(&signer.publisher())?;
    let floor = match &prev {
        Some(prev) if prev.has_delegation(signer.delegation()) => {
            purge_floor(reader, prev, stored.tree(), issued)?
        }
        Some(prev) => return Err(PublishError::DelegationChanged { epoch: prev.epoch }),
        None => 0,
    };

    let is_ordinary = changes.iter().any(|change| match change {
        Change::Put { kind, .. } => !RESERVE_KINDS.contains(&kind.as_str()),
        Change::Tombstone { .. } => true,
        Change::Withdraw { .. } => false,
    });
    let revision = Revision::next(prev.as_ref(), stored.tree(), changes, floor)?;
    if is_ordinary && revision.grows(stored.tree()) {
        revision.check(CatalogLimits::ORDINARY)?;
    }

    let own = OwnUpdate::sign(reader, signer, revision, &stored, issued)?;
    let mut batch = store.batch()?;
    own.put(&mut batch, signer)?;
    alarm::apply_published(
        batch.transaction(),
        &signer.publisher(),
        own.update.changed(),
    )?;
    batch.commit()?;
    Ok(own.update)
}

/// Replaces this node's catalog with `leaves`, signed with a new key. Clears any alarm.
///
/// `entries` must contain the encoded entries that are not stored yet.
///
/// # Errors
///
/// [`PublishError`]. The error is [`Rejection::Superseded`] if the signer's epoch is not higher
/// than that of the stored catalog.
pub fn recover(
    store: &mut Store,
    signer: &Signer,
    leaves: &[Leaf],
    entries: Vec<Vec<u8>>,
    issued: Timestamp,
) -> Result<VerifiedUpdate, PublishError> {
    let reader = store.reader();
    if let Some(head) = reader
        .head_with_identity(signer.identity())?
        .filter(|head| head.epoch >= signer.epoch())
    {
        return Err(Rejection::Superseded {
            current: head.position(),
        }
        .into());
    }

    let revision = Revision::first_of_epoch(leaves, entries)?;
    let stored = reader.catalog(&signer.publisher())?;
    let own = OwnUpdate::sign(reader, signer, revision, &stored, issued)?;

    let mut batch = store.batch()?;
    own.put(&mut batch, signer)?;
    alarm::clear(batch.transaction(), None)?;
    batch.commit()?;
    Ok(own.update)
}

/// A new version of this node's catalog that has been signed but not stored yet.
pub(crate) struct OwnUpdate {
    pub(crate) update: VerifiedUpdate,
    base: Base,
}

impl OwnUpdate {
    pub(crate) fn sign(
        reader: &StoreReader,
        signer: &Signer,
        revision: Revision,
        stored: &StoredCatalog,
        issued: Timestamp,
    ) -> Result<Self, PublishError> {
        let revision = revision.with_blocked(reader.blocked_slugs(&signer.publisher())?);
        let entry = |digest: &_| reader.entry(digest).ok().flatten();
        let update = revision.sign(signer, issued, stored.tree(), entry)?;
        Ok(Self {
            update,
            base: stored.base(),
        })
    }

    pub(crate) fn put(
        &self,
        batch: &mut WriteBatch<'_>,
        signer: &Signer,
    ) -> Result<(), PublishError> {
        batch.put_identity(signer.identity())?;
        mark_own(batch, signer)?;
        batch.put_merged(&self.update, self.base)??;
        Ok(self.record(batch)?)
    }

    fn record(&self, batch: &mut WriteBatch<'_>) -> Result<(), StorageError> {
        let head = self.update.head();
        batch
            .transaction()
            .open_table(OWN_HEADS)?
            .insert(head.digest().as_bytes(), true)?;
        Ok(())
    }
}

fn mark_own(batch: &mut WriteBatch<'_>, signer: &Signer) -> Result<(), StorageError> {
    let mut meta = batch.transaction().open_table(META)?;
    record::write(&mut meta, META_OWN, signer.publisher().as_bytes())
}

/// Returns the revision up to which old tombstones are purged.
///
/// The value is kept as low as possible, because a later merge may drop live entries at or below
/// this revision.
fn purge_floor(
    reader: &StoreReader,
    prev: &Head,
    stored: &LeafTree,
    now: Timestamp,
) -> Result<u64, ReadError> {
    let cutoff = match stored.oldest_tombstone() {
        Some(rev) => reader.last_issued_before(prev, rev, now, TOMBSTONE_SECONDS)?,
        None => None,
    };
    let purged = cutoff.and_then(|cutoff| {
        stored
            .iter()
            .filter(|leaf| leaf.is_purged(cutoff))
            .map(Leaf::rev)
            .max()
    });
    Ok(purged.unwrap_or(0).max(prev.purge_floor))
}
