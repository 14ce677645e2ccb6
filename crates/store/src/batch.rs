//! Group commit: batches changes into one transaction to share the cost of syncing.

use kreisnetz_catalog::VerifiedUpdate;
use kreisnetz_identity::Identity;
use redb::WriteTransaction;

use crate::apply::OnFork;
use crate::leaf_cache::LeafCache;
use crate::{ApplyOutcome, Base, Rejection, StorageError, apply, identities};

/// A write transaction. Dropping it without calling [`commit`](Self::commit) discards all changes.
pub struct WriteBatch<'store> {
    transaction: WriteTransaction,
    is_changed: bool,
    leaf_cache: &'store LeafCache,
}

impl<'store> WriteBatch<'store> {
    pub(crate) const fn new(transaction: WriteTransaction, leaf_cache: &'store LeafCache) -> Self {
        Self {
            transaction,
            is_changed: false,
            leaf_cache,
        }
    }

    /// Stores an identity and returns whether it is new.
    ///
    /// # Errors
    ///
    /// If storage fails. The batch must then be dropped.
    pub fn put_identity(&mut self, identity: &Identity) -> Result<bool, StorageError> {
        let is_new = identities::insert(&self.transaction, identity)?;
        self.is_changed |= is_new;
        Ok(is_new)
    }

    /// Stores a verified catalog, or returns the reason for rejecting it.
    ///
    /// `base` is the version that `update` was verified against. If it is no longer current, the
    /// call is slower but still correct.
    ///
    /// # Errors
    ///
    /// If storage fails. The batch must then be dropped.
    pub fn put(
        &mut self,
        update: &VerifiedUpdate,
        base: Base,
    ) -> Result<Result<ApplyOutcome, Rejection>, StorageError> {
        self.apply(update, base, OnFork::KeepLoser)
    }

    /// Stores a merged version of this node's own catalog.
    pub(crate) fn put_merged(
        &mut self,
        update: &VerifiedUpdate,
        base: Base,
    ) -> Result<Result<ApplyOutcome, Rejection>, StorageError> {
        self.apply(update, base, OnFork::Replace)
    }

    fn apply(
        &mut self,
        update: &VerifiedUpdate,
        base: Base,
        on_fork: OnFork,
    ) -> Result<Result<ApplyOutcome, Rejection>, StorageError> {
        let applied = apply::apply(&self.transaction, update, base, on_fork)?;
        if matches!(applied, Ok(ApplyOutcome::Stored { .. })) {
            self.is_changed = true;
            self.leaf_cache.insert(update);
        }
        Ok(applied)
    }

    /// Returns the write transaction and marks the batch as changed.
    pub(crate) const fn transaction(&mut self) -> &WriteTransaction {
        self.is_changed = true;
        &self.transaction
    }

    /// Commits all changes durably. Does not write to disk if nothing changed.
    ///
    /// # Errors
    ///
    /// If storage fails. Either all accepted changes were stored or none.
    pub fn commit(self) -> Result<(), StorageError> {
        if self.is_changed {
            Ok(self.transaction.commit()?)
        } else {
            Ok(self.transaction.abort()?)
        }
    }
}

impl std::fmt::Debug for WriteBatch<'_> {
    fn fmt(&self, formatter: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        formatter
            .debug_struct("WriteBatch")
            .field("is_changed", &self.is_changed)
            .finish_non_exhaustive()
    }
}
