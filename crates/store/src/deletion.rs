//! Deletes the catalogs of former members.

use std::collections::BTreeMap;

use kreisnetz_catalog::Leaf;
use kreisnetz_entries::Slug;
use kreisnetz_identity::{PublisherId, Timestamp};
use redb::{ReadableTable, WriteTransaction};

use crate::rows::{blocked_slugs, leaf_range, mask_blocked, read_leaves, stored_head};
use crate::tables::{BLOCKED, CONFLICTS, FORMER, HEAD_HISTORY, HEADS, LEAVES, LOSERS};
use crate::{ReadError, StorageError, Store, StoreReader, database, entries, erasure, superseded};

impl Store {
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
