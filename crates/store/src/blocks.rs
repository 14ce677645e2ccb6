//! Deletes the entries that the charter blocks, and takes them back when their block has ended.
//!
//! The leaf of a blocked entry stays, so its catalog still verifies. The node's own blocked entries
//! are moved to [`OWN_BLOCKED`], where only backups and `recover` read them.

use std::collections::{BTreeMap, BTreeSet};

use kreisnetz_catalog::Leaf;
use kreisnetz_entries::{EntryKey, Slug};
use kreisnetz_identity::{Digest, PublisherId};
use redb::{ReadableTable, WriteTransaction};

use crate::rows::{decode_leaf, decode_slug, read_leaves, stored_head, with_releases};
use crate::tables::{BLOCKED, ENTRIES, ENTRY_PLACES, Id, LAST_OWN, LEAVES, OWN_BLOCKED};
use crate::{
    ReadError, StorageError, Store, StoreReader, alarm, database, entries, erasure, superseded,
};

impl Store {
    /// Deletes all versions of the `blocked` entries and of their releases, and lifts all other blocks.
    /// Returns the entries that were deleted or have returned.
    ///
    /// An entry returns only if it is this node's own, or among the encoded entries in `received`.
    /// Until then, it stays among the [omitted entries](StoreReader::omitted_entries).
    ///
    /// # Errors
    ///
    /// If storage fails. Nothing is written.
    pub fn set_blocked(
        &mut self,
        blocked: &BTreeSet<EntryKey>,
        received: Vec<Vec<u8>>,
    ) -> Result<Vec<EntryKey>, StorageError> {
        let transaction = database::begin_write(self.database())?;
        let blocked = &with_releases(&transaction.open_table(LEAVES)?, blocked)?;
        let omitted = blocked_keys(&transaction.open_table(BLOCKED)?)?;
        let mut available = own_blocked(&transaction.open_table(OWN_BLOCKED)?)?;
        available.extend(
            received
                .into_iter()
                .map(|entry| (Digest::of(&entry), entry)),
        );

        let mut changed: Vec<EntryKey> = blocked.difference(&omitted).cloned().collect();
        for batch in
            changed.chunk_by(|EntryKey { publisher: a, .. }, EntryKey { publisher: b, .. }| a == b)
        {
            let EntryKey { publisher, .. } = &batch[0];
            let slugs = batch
                .iter()
                .map(|EntryKey { slug, .. }| slug.clone())
                .collect();
            block(&transaction, publisher, &slugs)?;
        }
        for key in omitted.difference(blocked) {
            if unblock(&transaction, key, &available)? {
                changed.push(key.clone());
            }
        }

        if !changed.is_empty() {
            transaction.commit()?;
        }
        Ok(changed)
    }
}

impl StoreReader {
    /// Returns the entries that are blocked, or have not returned since their block ended. Their leaves
    /// appear as tombstones.
    pub fn omitted_entries(&self) -> Result<BTreeSet<EntryKey>, ReadError> {
        let mut omitted = blocked_keys(&self.begin()?.open_table(BLOCKED)?)?;
        omitted.extend(self.hidden_entries().iter().cloned());
        Ok(omitted)
    }

    /// Returns the signed leaf of an omitted entry, unless its publisher has withdrawn it.
    pub fn omitted_leaf(
        &self,
        publisher: &PublisherId,
        slug: &Slug,
    ) -> Result<Option<Leaf>, ReadError> {
        let transaction = self.begin()?;
        if !self.is_blocked_in(&transaction, publisher, slug)? {
            return Ok(None);
        }
        let leaves = transaction.open_table(LEAVES)?;
        Ok(live_leaf(&leaves, publisher, slug)?)
    }

    /// Returns this node's own blocked entries by digest. They must never be shown or sent to a peer.
    pub fn own_blocked_entries(&self) -> Result<BTreeMap<Digest, Vec<u8>>, ReadError> {
        Ok(own_blocked(&self.begin()?.open_table(OWN_BLOCKED)?)?)
    }
}

fn block(
    transaction: &WriteTransaction,
    publisher: &PublisherId,
    slugs: &BTreeSet<Slug>,
) -> Result<(), StorageError> {
    for slug in slugs {
        let key = (publisher.as_bytes(), slug.as_str());
        transaction.open_table(BLOCKED)?.insert(key, ())?;
    }
    if stored_head(transaction, publisher)?.is_none() {
        return Ok(());
    }

    let mut live = read_leaves(&transaction.open_table(LEAVES)?, publisher)?;
    live.retain(|leaf| leaf.entry().is_some() && slugs.contains(leaf.slug()));
    erasure::detach(transaction, publisher, slugs)?;
    if erasure::is_own(transaction, publisher)? {
        keep_own(transaction, &live)?;
        alarm::drop_lost(transaction, slugs)?;
        superseded::omit(transaction, LAST_OWN, publisher, slugs)?;
    }

    entries::release(transaction, &live)?;
    erasure::require_rewrite(transaction)
}

/// Copies the entries of `leaves` to [`OWN_BLOCKED`].
fn keep_own(transaction: &WriteTransaction, leaves: &[Leaf]) -> Result<(), StorageError> {
    let index = transaction.open_table(ENTRY_PLACES)?;
    let entries = transaction.open_table(ENTRIES)?;
    let mut kept = transaction.open_table(OWN_BLOCKED)?;
    for leaf in leaves {
        if let Some((digest, _)) = leaf.entry()
            && let Some(place) = index.get(digest.as_bytes())?
            && let Some(bytes) = entries.get(place.value().0)?
        {
            kept.insert(leaf.slug().as_str(), bytes.value())?;
        }
    }
    Ok(())
}

/// Lifts the block of one entry, unless that is needed and not `available`. Returns whether it
/// did.
fn unblock(
    transaction: &WriteTransaction,
    EntryKey { publisher, slug }: &EntryKey,
    available: &BTreeMap<Digest, Vec<u8>>,
) -> Result<bool, StorageError> {
    let leaf = live_leaf(&transaction.open_table(LEAVES)?, publisher, slug)?;
    if let Some(leaf) = leaf {
        let bytes = leaf.entry().and_then(|(digest, _)| available.get(&digest));
        if !bytes.is_some_and(|bytes| leaf.names_entry(bytes)) {
            return Ok(false);
        }
        entries::retain(transaction, &[leaf], available)?;
    }

    if erasure::is_own(transaction, publisher)? {
        transaction.open_table(OWN_BLOCKED)?.remove(slug.as_str())?;
    }
    let key = (publisher.as_bytes(), slug.as_str());
    transaction.open_table(BLOCKED)?.remove(key)?;
    Ok(true)
}

fn live_leaf(
    leaves: &impl ReadableTable<(Id, &'static str), &'static [u8]>,
    publisher: &PublisherId,
    slug: &Slug,
) -> Result<Option<Leaf>, StorageError> {
    let bytes = leaves.get((publisher.as_bytes(), slug.as_str()))?;
    let leaf = bytes.map(|bytes| decode_leaf(bytes.value())).transpose()?;
    Ok(leaf.filter(|leaf| leaf.entry().is_some()))
}

fn blocked_keys(
    blocked: &impl ReadableTable<(Id, &'static str), ()>,
) -> Result<BTreeSet<EntryKey>, StorageError> {
    let mut keys = BTreeSet::new();
    for row in blocked.iter()? {
        let (key, _) = row?;
        let (publisher, slug) = key.value();
        keys.insert(EntryKey::new(
            PublisherId::from_bytes(*publisher),
            decode_slug(slug)?,
        ));
    }
    Ok(keys)
}

fn own_blocked(
    table: &impl ReadableTable<&'static str, &'static [u8]>,
) -> Result<BTreeMap<Digest, Vec<u8>>, StorageError> {
    let mut entries = BTreeMap::new();
    for row in table.iter()? {
        let (_, bytes) = row?;
        entries.insert(Digest::of(bytes.value()), bytes.value().to_vec());
    }
    Ok(entries)
}
