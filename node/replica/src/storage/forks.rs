//! Fork handling: repairs our catalog, raises the alarm for foreign heads, and stores conflicts and
//! losing catalogs.

use kreisnetz_api::failure::Failure;
use kreisnetz_catalog::{Conflict, Delta, Head, Leaf, Ranked};
use kreisnetz_identity::Verified;
use kreisnetz_protocol::StoreOutcome;
use kreisnetz_store::{HeadInspection, PublishError, RepairOutcome, inspect_head, repair};

use super::{Storage, publish};
use kreisnetz_home::failpoint::Failpoint;
use kreisnetz_home::store::{read_failure, storage_failure};

impl Storage {
    /// Merges a received version of our own catalog with the stored version. An error stops the
    /// storage thread.
    pub(super) fn repair(&mut self, delta: Delta) -> Result<StoreOutcome, Failure> {
        if !self.disk_space.make_space() {
            return Ok(StoreOutcome::Failed);
        }

        let head = delta.head.clone();
        let since = delta.since;
        let known = self.foreign_count()?;
        let now = self.clock.now();
        let Some(signer) = &self.signer else {
            return Ok(StoreOutcome::Failed);
        };

        let repaired =
            Failpoint::Replication.during(|| repair(&mut self.store, signer, delta, now));
        let outcome = match repaired {
            Ok(RepairOutcome::Unchanged) => StoreOutcome::Superseded,
            Ok(RepairOutcome::Adopted(update)) => {
                self.apply_stored([], [&update])?;
                self.warn_if_moved();
                StoreOutcome::Stored(update.head().clone())
            }
            Ok(RepairOutcome::Signed(update)) => {
                self.apply_stored([], [&update])?;
                tracing::info!(
                    event = "repaired",
                    seq = update.head().seq,
                    "merged a fork of our catalog"
                );
                StoreOutcome::Repaired(update.head().clone())
            }
            Ok(RepairOutcome::Invalid(error)) => StoreOutcome::of_error(&error, since),
            Err(PublishError::Storage(fault)) => return Err(storage_failure(&fault)),
            Err(error) => {
                let failure = publish::failure(error);
                tracing::warn!(event = "repair_failed", seq = head.seq, %failure, "failed to merge a fork of our catalog");
                StoreOutcome::Failed
            }
        };

        self.warn_if_foreign(&head, known)?;
        self.notify_forks();
        Ok(outcome)
    }

    pub(super) fn examine(&mut self, head: &Verified<Head>) -> Result<HeadInspection, Failure> {
        let known = self.foreign_count()?;
        let Some(signer) = &self.signer else {
            let conflict = self.store.reader().find_conflict(head);
            return Ok(HeadInspection {
                conflict: conflict.map_err(read_failure)?,
                is_unmerged: false,
            });
        };
        let examined = inspect_head(&mut self.store, signer, head, self.clock.now());
        let examined = examined.map_err(publish::failure)?;
        if self.warn_if_foreign(head, known)? {
            self.notify_forks();
        }
        Ok(examined)
    }

    pub(super) fn put_conflict(&mut self, conflict: Conflict) -> Result<(), Failure> {
        let is_stored = self.store.put_conflict(&conflict);
        if is_stored.map_err(|error| storage_failure(&error))? {
            self.modify_derived(|derived| {
                if let Some(known) = derived.publishers.get_mut(&conflict.publisher()) {
                    known.set_conflict(conflict);
                }
            });
        }
        Ok(())
    }

    pub(super) fn acknowledge(&mut self, count: u64) -> Result<bool, Failure> {
        let is_cleared = self
            .store
            .acknowledge_alarm(count)
            .map_err(|error| storage_failure(&error))?;
        if is_cleared {
            tracing::info!(
                event = "acknowledged",
                count,
                "foreign heads were acknowledged"
            );
            self.notify_forks();
        }
        Ok(is_cleared)
    }

    pub(super) fn forget_lost(&mut self, leaves: &[Leaf]) -> Result<(), Failure> {
        self.store
            .release_lost(leaves)
            .map_err(|error| storage_failure(&error))?;
        self.notify_forks();
        Ok(())
    }

    /// Deletes the losing catalogs of forks once their retention period has ended. A
    /// version's period starts when this method first sees it.
    pub(super) fn expire_losers(&mut self) -> Result<(), Failure> {
        let losers = self.store.reader().losers().map_err(read_failure)?;
        if losers.is_empty() {
            return Ok(());
        }
        if self.disk_space.can_write() {
            self.store
                .expire_losers(self.clock.now())
                .map_err(|error| storage_failure(&error))?;
        }
        self.notify_forks();
        Ok(())
    }

    /// Logs a warning at startup if another machine has signed our catalog or our key was replaced.
    pub(super) fn warn_at_start(&self) -> Result<(), Failure> {
        let count = self.foreign_count()?;
        if count > 0 {
            tracing::warn!(
                event = "foreign_head",
                count,
                "unacknowledged heads in our name were not signed by this machine; see `kreisnetz status`"
            );
        }
        self.warn_if_moved();
        Ok(())
    }

    fn warn_if_moved(&self) {
        if let Some(signer) = &self.signer
            && let Some(head) = self.derived().head(&signer.publisher())
            && !head.has_delegation(signer.delegation())
        {
            tracing::warn!(
                event = "moved",
                epoch = head.epoch,
                "the county has moved to another machine; this node signs nothing"
            );
        }
    }

    /// Logs a warning if `head` was just recorded as foreign, that is, signed with our key by
    /// another machine. Returns whether it was.
    ///
    /// `known` is the number of foreign heads before `head` was processed.
    fn warn_if_foreign(&self, head: &Verified<Head>, known: u64) -> Result<bool, Failure> {
        let is_new = self.foreign_count()? > known;
        if is_new {
            let rank = head.rank();
            tracing::warn!(event = "foreign_head", epoch = rank.epoch, seq = rank.seq, digest = %rank.digest, "this machine did not sign this head of ours; unless it was restored or cloned, the key is stolen: run `kreisnetz recover`");
        }
        Ok(is_new)
    }

    fn foreign_count(&self) -> Result<u64, Failure> {
        Ok(self
            .store
            .reader()
            .foreign_heads()
            .map_err(read_failure)?
            .count)
    }

    fn notify_forks(&self) {
        self.forks.send_replace(());
    }
}
