//! Signs and stores new heads of this node's catalog.
//!
//! A head is only returned once it is durable, so a crash cannot produce two heads with the same
//! sequence number.

use kreisnetz_catalog::{
    Change, FrontierItem, Head, Leaf, LeafTree, Revision, RevisionError, TOMBSTONE_SECONDS,
    VerifiedUpdate, seen_root,
};
use kreisnetz_entries::Slug;
use kreisnetz_identity::{Signer, Timestamp};

use crate::tables::{META, META_OWN, OWN_HEADS};
use crate::{
    Base, Group, HeldCatalog, ReadError, Reader, Refusal, StorageFault, Store, alarm,
    own_frontiers, record,
};

/// The content of a new head.
#[derive(Debug)]
pub struct Publication {
    /// May be empty for a heartbeat.
    pub changes: Vec<Change>,
    /// The current time.
    pub issued: Timestamp,
    /// The newest known heads of all other publishers. The store keeps this frontier, and the new
    /// head commits to its root.
    pub seen: Vec<FrontierItem>,
}

/// Error changing this node's catalog.
///
/// Nothing was stored, except after [`Storage`](Self::Storage), where the outcome is unknown until
/// the store is reopened.
#[derive(Debug, thiserror::Error)]
pub enum PublishError {
    /// The stored catalog was signed under another delegation.
    #[error("the catalog is signed with another key, in epoch {epoch}")]
    Moved {
        /// Epoch of the stored catalog.
        epoch: u64,
    },
    /// The charter blocks this slug, so it can only be withdrawn.
    #[error("the entry {0} is blocked")]
    Blocked(Slug),
    /// The changes are invalid or exceed a limit.
    #[error(transparent)]
    Revision(#[from] RevisionError),
    /// The store rejected the catalog.
    #[error(transparent)]
    Refused(#[from] Refusal),
    /// Stored data cannot be read.
    #[error(transparent)]
    Read(#[from] ReadError),
    /// An I/O error or data corruption.
    #[error(transparent)]
    Storage(#[from] StorageFault),
}

/// Publishes changes to this node's catalog and purges tombstones older than 180 days.
///
/// # Errors
///
/// [`PublishError`].
pub fn publish(
    store: &mut Store,
    signer: &Signer,
    publication: Publication,
) -> Result<VerifiedUpdate, PublishError> {
    let Publication {
        changes,
        issued,
        seen,
    } = publication;
    store.set_time(issued);
    let reader = store.reader();
    let blocked = reader.blocked_slugs(&signer.publisher())?;
    let mut puts = changes
        .iter()
        .filter(|change| matches!(change, Change::Put { .. }));
    if let Some(put) = puts.find(|put| blocked.contains(put.slug())) {
        return Err(PublishError::Blocked(put.slug().clone()));
    }
    let (prev, held) = (
        reader.head_of(signer.identity())?,
        reader.held(&signer.publisher())?,
    );
    let floor = match &prev {
        Some(prev) if prev.is_under(signer.delegation()) => {
            purge_floor(reader, prev, held.tree(), issued)?
        }
        Some(prev) => return Err(PublishError::Moved { epoch: prev.epoch }),
        None => 0,
    };
    let revision = Revision::after(prev.as_ref(), held.tree(), changes, floor)?;
    let own = OwnUpdate::sign(reader, signer, revision, &held, issued, seen)?;
    let mut group = store.group()?;
    own.put(&mut group, signer)?;
    alarm::published(
        group.transaction(),
        &signer.publisher(),
        own.update.changed(),
    )?;
    group.commit()?;
    Ok(own.update)
}

/// Publishes exactly these leaves as the first head of the signer's epoch, and ends the alarm.
/// `entries` are the bytes that are not stored yet.
///
/// # Errors
///
/// [`PublishError`]; [`Refusal::Superseded`] unless the epoch is higher than the stored one.
pub fn recover(
    store: &mut Store,
    signer: &Signer,
    leaves: &[Leaf],
    entries: Vec<Vec<u8>>,
    issued: Timestamp,
) -> Result<VerifiedUpdate, PublishError> {
    store.set_time(issued);
    let reader = store.reader();
    if let Some(head) = reader
        .head_of(signer.identity())?
        .filter(|head| head.epoch >= signer.epoch())
    {
        return Err(Refusal::Superseded {
            held: head.position(),
        }
        .into());
    }
    let (revision, held) = (
        Revision::first_of_epoch(leaves, entries)?,
        reader.held(&signer.publisher())?,
    );
    let own = OwnUpdate::sign(reader, signer, revision, &held, issued, Vec::new())?;
    let mut group = store.group()?;
    own.put(&mut group, signer)?;
    alarm::end(group.transaction(), None)?;
    group.commit()?;
    Ok(own.update)
}

/// A head that this machine has signed and not stored yet.
pub(crate) struct OwnUpdate {
    pub(crate) update: VerifiedUpdate,
    base: Base,
    seen: Vec<FrontierItem>,
}

impl OwnUpdate {
    pub(crate) fn sign(
        reader: &Reader,
        signer: &Signer,
        revision: Revision,
        held: &HeldCatalog,
        issued: Timestamp,
        mut seen: Vec<FrontierItem>,
    ) -> Result<Self, PublishError> {
        let revision = revision.without(reader.blocked_slugs(&signer.publisher())?);
        seen.sort_by_key(|item| item.publisher);
        let entry = |digest: &_| reader.entry(digest).ok().flatten();
        let update = revision.sign(signer, issued, seen_root(&seen), held.tree(), entry)?;
        Ok(Self {
            update,
            base: held.base(),
            seen,
        })
    }

    pub(crate) fn put(&self, group: &mut Group<'_>, signer: &Signer) -> Result<(), PublishError> {
        group.put_identity(signer.identity())?;
        mark_own(group, signer)?;
        group.put_merged(&self.update, self.base)??;
        Ok(self.record(group)?)
    }

    fn record(&self, group: &mut Group<'_>) -> Result<(), StorageFault> {
        let (head, transaction) = (self.update.head(), group.transaction());
        transaction
            .open_table(OWN_HEADS)?
            .insert(head.digest().as_bytes(), true)?;
        own_frontiers::keep(transaction, head, &self.seen)
    }
}

fn mark_own(group: &mut Group<'_>, signer: &Signer) -> Result<(), StorageFault> {
    let mut meta = group.transaction().open_table(META)?;
    record::write(&mut meta, META_OWN, signer.publisher().as_bytes())
}

/// Returns the new purge floor, i.e. the `rev` of the newest tombstone old enough to be purged.
///
/// The floor is raised no further than necessary, because it affects merges: if one catalog lacks
/// an entry whose `rev` is at or below that catalog's floor, the merge drops the entry.
fn purge_floor(
    reader: &Reader,
    prev: &Head,
    held: &LeafTree,
    now: Timestamp,
) -> Result<u64, ReadError> {
    let aged = match held.oldest_tombstone() {
        Some(rev) => reader.last_issued_before(prev, rev, now, TOMBSTONE_SECONDS)?,
        None => None,
    };
    let purged = aged.and_then(|aged| {
        held.iter()
            .filter(|leaf| leaf.is_purged(aged))
            .map(Leaf::rev)
            .max()
    });
    Ok(purged.unwrap_or(0).max(prev.purge_floor))
}
