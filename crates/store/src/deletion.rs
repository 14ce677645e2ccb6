//! Deletes blocked entries. Also deletes the catalogs of blocked publishers and of former members.

use std::collections::{BTreeMap, BTreeSet};

use kreisnetz_catalog::Leaf;
use kreisnetz_entries::Slug;
use kreisnetz_identity::{Digest, PublisherId, Timestamp};
use redb::{ReadableTable, WriteTransaction};

use crate::difference::Difference;
use crate::rows::{
    blocked_slugs, leaf_range, mask_blocked, read_leaves, stored_head, version_range,
};
use crate::tables::{
    BLOCKED, CONFLICTS, ERASURES, FORMER, HEAD_HISTORY, HEADS, INHERITED, LEAVES, LOSERS,
    QUARANTINE, SNAPSHOTS,
};
use crate::{
    ReadError, Reader, StorageError, Store, changes, database, entries, erasure, pins, superseded,
};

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
        let (mut added, mut has_bytes) = (Vec::new(), false);
        for (publisher, slug) in blocked {
            let key = (publisher.as_bytes(), slug.as_str());
            has_bytes |= transaction.open_table(INHERITED)?.remove(key)?.is_some();
            if transaction.open_table(BLOCKED)?.insert(key, ())?.is_none() {
                added.push((*publisher, slug.clone()));
            }
        }
        for batch in added.chunk_by(|a, b| a.0 == b.0) {
            let slugs = batch.iter().map(|(_, slug)| slug.clone()).collect();
            delete_entries(&transaction, &batch[0].0, &slugs)?;
            has_bytes |= stored_head(&transaction, &batch[0].0)?.is_some();
        }
        if has_bytes {
            erasure::require_rewrite(&transaction)?;
        }
        if has_bytes || !added.is_empty() {
            transaction.commit()?;
        }
        Ok(added)
    }

    /// Blocks and deletes entries in the catalog of a county's former identity. The blocks last
    /// until that catalog is deleted.
    ///
    /// `erased` is the time of erasure, if any. The deleted data then stays in the database file
    /// for a quarantine period from that time. With `None`, the store [needs a
    /// rewrite](Reader::needs_rewrite) immediately.
    ///
    /// # Errors
    ///
    /// If storage fails. Nothing is written.
    pub fn inherit_blocks(
        &mut self,
        publisher: &PublisherId,
        slugs: &BTreeSet<Slug>,
        erased: Option<Timestamp>,
    ) -> Result<(), StorageError> {
        let transaction = database::begin_write(self.database())?;
        let Some(head) = stored_head(&transaction, publisher)?.map(|head| head.digest()) else {
            return Ok(());
        };
        let slugs = slugs - &blocked_slugs(&transaction.open_table(BLOCKED)?, publisher)?;
        for slug in &slugs {
            let key = (publisher.as_bytes(), slug.as_str());
            transaction.open_table(BLOCKED)?.insert(key, ())?;
            transaction
                .open_table(INHERITED)?
                .insert(key, head.as_bytes())?;
            if let Some(time) = erased {
                let version = (key.0, key.1, head.as_bytes());
                transaction
                    .open_table(ERASURES)?
                    .insert(version, time.as_seconds())?;
            }
        }
        delete_entries(&transaction, publisher, &slugs)?;
        if erased.is_none() {
            erasure::require_rewrite(&transaction)?;
        }
        Ok(transaction.commit()?)
    }

    /// Deletes a publisher's catalog and returns its slugs. The identity is kept.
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
        let Some(head) = stored_head(&transaction, publisher)? else {
            return Ok(None);
        };
        if erasure::is_own(&transaction, publisher)? {
            return Ok(None);
        }
        let blocked = blocked_slugs(&transaction.open_table(BLOCKED)?, publisher)?;
        let leaves = read_leaves(&transaction.open_table(LEAVES)?, publisher)?;
        let leaves = Vec::from_iter(leaves.into_iter().map(|leaf| mask_blocked(leaf, &blocked)));
        entries::release(&transaction, &leaves)?;
        pins::release(&transaction, publisher, |_| true)?;
        superseded::trim(&transaction, LOSERS, publisher, 0)?;
        superseded::trim(&transaction, SNAPSHOTS, publisher, 0)?;
        remove_rows(&transaction, publisher)?;
        let difference = Difference {
            removed: leaves.iter().map(Leaf::slug).cloned().collect(),
            ..Difference::default()
        };
        changes::append(&transaction, head.claims(), &difference, &blocked)?;
        erasure::require_rewrite(&transaction)?;
        transaction.commit()?;
        Ok(Some(difference.removed))
    }

    /// Replaces the list of [former members](Reader::former_members).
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

impl Reader {
    /// Whether an entry was deleted by [`Store::inherit_blocks`].
    pub fn has_inherited_block(
        &self,
        publisher: &PublisherId,
        slug: &Slug,
    ) -> Result<bool, ReadError> {
        let table = self.begin()?.open_table(INHERITED)?;
        Ok(table.get((publisher.as_bytes(), slug.as_str()))?.is_some())
    }

    /// Returns the former identities whose entries were blocked by `Store::inherit_blocks`. Each is
    /// paired with the digest of its head at the time of blocking.
    pub fn heads_with_inherited_blocks(
        &self,
    ) -> Result<BTreeSet<(PublisherId, Digest)>, ReadError> {
        let mut heads = BTreeSet::new();
        for row in self.begin()?.open_table(INHERITED)?.iter()? {
            let (key, head) = row?;
            heads.insert((
                PublisherId::from_bytes(*key.value().0),
                Digest::from_bytes(*head.value()),
            ));
        }
        Ok(heads)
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
    let Some(head) = stored_head(transaction, publisher)? else {
        return Ok(());
    };
    let recoverable = erasure::detach(transaction, publisher, slugs)?;
    entries::release(transaction, &recoverable)?;
    let is_spared = |slug: &str| !slug.parse().is_ok_and(|slug: Slug| slugs.contains(&slug));
    transaction
        .open_table(QUARANTINE)?
        .retain_in(version_range(publisher), |(_, slug, _), _| is_spared(slug))?;
    let mut live = read_leaves(&transaction.open_table(LEAVES)?, publisher)?;
    live.retain(|leaf| leaf.entry().is_some() && slugs.contains(leaf.slug()));
    entries::release(transaction, &live)?;
    let difference = Difference {
        put: live.iter().collect(),
        replaced: slugs.clone(),
        ..Difference::default()
    };
    changes::append(transaction, head.claims(), &difference, slugs)?;
    Ok(())
}

fn remove_rows(
    transaction: &WriteTransaction,
    publisher: &PublisherId,
) -> Result<(), StorageError> {
    let id = publisher.as_bytes();
    transaction.open_table(HEADS)?.remove(id)?;
    transaction.open_table(CONFLICTS)?.remove(id)?;
    transaction.open_table(FORMER)?.remove(id)?;
    let mut inherited = transaction.open_table(INHERITED)?;
    for row in inherited.extract_from_if(leaf_range(publisher), |_, _| true)? {
        transaction.open_table(BLOCKED)?.remove(row?.0.value())?;
    }
    transaction
        .open_table(HEAD_HISTORY)?
        .retain_in((id, 0, 0)..=(id, u64::MAX, u64::MAX), |_, _| false)?;
    transaction
        .open_table(LEAVES)?
        .retain_in(leaf_range(publisher), |_, _| false)?;
    transaction
        .open_table(ERASURES)?
        .retain_in(version_range(publisher), |_, _| false)?;
    transaction
        .open_table(QUARANTINE)?
        .retain_in(version_range(publisher), |_, _| false)?;
    Ok(())
}
