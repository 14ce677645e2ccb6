//! Groups changes into one commit, so that they share the cost of writing to disk.

use kreisnetz_catalog::VerifiedUpdate;
use kreisnetz_identity::{Identity, Timestamp};
use redb::WriteTransaction;

use crate::apply::OnFork;
use crate::leaf_cache::LeafCache;
use crate::{Applied, Base, Refusal, StorageFault, apply, identities};

/// A transaction of the one writer. Dropped without [`commit`](Self::commit), nothing of it was
/// stored.
pub struct Group<'store> {
    transaction: WriteTransaction,
    is_changed: bool,
    leaf_cache: &'store LeafCache,
    now: Timestamp,
}

impl<'store> Group<'store> {
    pub(crate) const fn new(
        transaction: WriteTransaction,
        leaf_cache: &'store LeafCache,
        now: Timestamp,
    ) -> Self {
        Self {
            transaction,
            is_changed: false,
            leaf_cache,
            now,
        }
    }

    /// Stores an identity, and returns whether it is new.
    ///
    /// # Errors
    ///
    /// A failing disk: drop the group.
    pub fn put_identity(&mut self, identity: &Identity) -> Result<bool, StorageFault> {
        let is_new = identities::insert(&self.transaction, identity)?;
        self.is_changed |= is_new;
        Ok(is_new)
    }

    /// Takes a verified catalog, with the state of the store on which it was verified; or says why
    /// not. Where that state still stands, the cost follows what changed; a base that does not fit
    /// costs time and nothing else.
    ///
    /// # Errors
    ///
    /// A failing disk: drop the group.
    pub fn put(
        &mut self,
        update: &VerifiedUpdate,
        base: Base,
    ) -> Result<Result<Applied, Refusal>, StorageFault> {
        self.apply(update, base, OnFork::KeepLoser)
    }

    /// Stores an own catalog into which the previous one has been merged.
    pub(crate) fn put_merged(
        &mut self,
        update: &VerifiedUpdate,
        base: Base,
    ) -> Result<Result<Applied, Refusal>, StorageFault> {
        self.apply(update, base, OnFork::Replace)
    }

    fn apply(
        &mut self,
        update: &VerifiedUpdate,
        base: Base,
        on_fork: OnFork,
    ) -> Result<Result<Applied, Refusal>, StorageFault> {
        let applied = apply::apply(&self.transaction, update, base, on_fork, self.now)?;
        if matches!(applied, Ok(Applied::Newer { .. })) {
            self.is_changed = true;
            self.leaf_cache.insert(update);
        }
        Ok(applied)
    }

    /// Returns the transaction for writing; [`commit`](Self::commit) will flush it.
    pub(crate) const fn transaction(&mut self) -> &WriteTransaction {
        self.is_changed = true;
        &self.transaction
    }

    /// Makes all of it durable; where nothing changed, nothing is flushed.
    ///
    /// # Errors
    ///
    /// A failing disk: none of it was stored, or all that was taken.
    pub fn commit(self) -> Result<(), StorageFault> {
        if self.is_changed {
            Ok(self.transaction.commit()?)
        } else {
            Ok(self.transaction.abort()?)
        }
    }
}

impl std::fmt::Debug for Group<'_> {
    fn fmt(&self, formatter: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        formatter
            .debug_struct("Group")
            .field("is_changed", &self.is_changed)
            .finish_non_exhaustive()
    }
}
