//! Deletes blocked entries, and the catalogs of former members.

use std::collections::{BTreeMap, BTreeSet};

use kreisnetz_catalog::Leaf;
use kreisnetz_entries::Slug;
use kreisnetz_identity::{PublisherId, Timestamp};
use redb::{ReadableTable, WriteTransaction};

use crate::alarm;
use crate::rows::decode_leaf;
use crate::rows::{blocked_slugs, leaf_range, mask_blocked, read_leaves, stored_head};
use crate::tables::{BLOCKED, CONFLICTS, FORMER, HEAD_HISTORY, HEADS, LAST_OWN, LEAVES, LOSERS};
use crate::{ReadError, StorageError, Store, StoreReader, database, entries, erasure, superseded};

impl Store {
    /// Permanently blocks entries and deletes all their versions. Returns the newly blocked
    /// entries.
    ///
    /// # Errors
    ///
    /// If storage fails. Nothing is written.
    pub fn block_entries(
        &mut self,
        blocked: &BTreeSet<(PublisherId, Slug)>,
    ) -> Result<Vec<(PublisherId, Slug)>, StorageError> {
        let transaction = database::begin_write(self.database())?;
        let mut added = Vec::new();
        for (publisher, slug) in blocked {
            let key = (publisher.as_bytes(), slug.as_str());
            if transaction.open_table(BLOCKED)?.insert(key, ())?.is_none() {
                added.push((*publisher, slug.clone()));
            }
        }

        let mut has_bytes = false;
        for batch in added.chunk_by(|(a, _), (b, _)| a == b) {
            let (publisher, _) = &batch[0];
            let slugs = batch.iter().map(|(_, slug)| slug.clone()).collect();
            delete_entries(&transaction, publisher, &slugs)?;
            has_bytes |= stored_head(&transaction, publisher)?.is_some();
        }
        if has_bytes {
            erasure::require_rewrite(&transaction)?;
        }

        if !added.is_empty() {
            transaction.commit()?;
        }
        Ok(added)
    }

    /// Deletes a publisher's catalog and returns its slugs. The identity and the pinned versions are kept.
    ///
    /// Returns `None` for a missing catalog and for this node's own catalog.
    ///
    /// # Errors
    ///
    /// If storage fails. Nothing is written.
    pub fn delete_catalog(
        &mut self,
        publisher: &PublisherId,
    ) -> Result<Option<Vec<Slug>>, StorageError> {
        let transaction = database::begin_write(self.database())?;
        if stored_head(&transaction, publisher)?.is_none()
            || erasure::is_own(&transaction, publisher)?
        {
            return Ok(None);
        }

        let blocked = blocked_slugs(&transaction.open_table(BLOCKED)?, publisher)?;
        let leaves = read_leaves(&transaction.open_table(LEAVES)?, publisher)?;
        let leaves: Vec<_> = leaves
            .into_iter()
            .map(|leaf| mask_blocked(leaf, &blocked))
            .collect();
        entries::release(&transaction, &leaves)?;
        superseded::trim(&transaction, LOSERS, publisher, 0)?;
        remove_rows(&transaction, publisher)?;

        erasure::require_rewrite(&transaction)?;
        transaction.commit()?;
        Ok(Some(leaves.iter().map(Leaf::slug).cloned().collect()))
    }

    /// Replaces the list of [former members](StoreReader::former_members).
    ///
    /// # Errors
    ///
    /// If storage fails. Nothing is written.
    pub fn set_former_members(
        &mut self,
        former: &BTreeMap<PublisherId, Timestamp>,
    ) -> Result<(), StorageError> {
        let transaction = database::begin_write(self.database())?;
        let mut table = transaction.open_table(FORMER)?;
        table.retain(|_, _| false)?;
        for (publisher, since) in former {
            table.insert(publisher.as_bytes(), since.as_seconds())?;
        }
        drop(table);
        Ok(transaction.commit()?)
    }
}

impl StoreReader {
    /// Whether the charter blocks an entry that its publisher has not withdrawn.
    pub fn is_blocked_but_live(
        &self,
        publisher: &PublisherId,
        slug: &Slug,
    ) -> Result<bool, ReadError> {
        let leaves = self.begin()?.open_table(LEAVES)?;
        let leaf = leaves.get((publisher.as_bytes(), slug.as_str()))?;
        let leaf = leaf.map(|leaf| decode_leaf(leaf.value())).transpose()?;
        Ok(leaf.is_some_and(|leaf| leaf.entry().is_some())
            && self.blocked_slugs(publisher)?.contains(slug))
    }

    /// Returns the former members with a stored catalog, and when each membership ended.
    pub fn former_members(&self) -> Result<BTreeMap<PublisherId, Timestamp>, ReadError> {
        let mut former = BTreeMap::new();
        for row in self.begin()?.open_table(FORMER)?.iter()? {
            let (publisher, since) = row?;
            let since = Timestamp::from_seconds(since.value());
            former.insert(PublisherId::from_bytes(*publisher.value()), since);
        }
        Ok(former)
    }
}

fn delete_entries(
    transaction: &WriteTransaction,
    publisher: &PublisherId,
    slugs: &BTreeSet<Slug>,
) -> Result<(), StorageError> {
    if stored_head(transaction, publisher)?.is_none() {
        return Ok(());
    }

    erasure::detach(transaction, publisher, slugs)?;
    if erasure::is_own(transaction, publisher)? {
        alarm::drop_lost(transaction, slugs)?;
        superseded::omit(transaction, LAST_OWN, publisher, slugs)?;
    }

    let mut live = read_leaves(&transaction.open_table(LEAVES)?, publisher)?;
    live.retain(|leaf| leaf.entry().is_some() && slugs.contains(leaf.slug()));
    entries::release(transaction, &live)
}

fn remove_rows(
    transaction: &WriteTransaction,
    publisher: &PublisherId,
) -> Result<(), StorageError> {
    let id = publisher.as_bytes();
    transaction.open_table(HEADS)?.remove(id)?;
    transaction.open_table(CONFLICTS)?.remove(id)?;
    transaction.open_table(FORMER)?.remove(id)?;
    transaction
        .open_table(HEAD_HISTORY)?
        .retain_in((id, 0, 0)..=(id, u64::MAX, u64::MAX), |_, _| false)?;
    transaction
        .open_table(LEAVES)?
        .retain_in(leaf_range(publisher), |_, _| false)?;
    Ok(())
}
