//! Stores catalogs from a bundle.
//!
//! Other publishers' catalogs have already been verified by the thread that reads the file, and
//! share one transaction. Our own catalog is merged as if it came from a peer.

use std::sync::Arc;

use kreisnetz_api::failure::Failure;
use kreisnetz_catalog::VerifiedUpdate;
use kreisnetz_identity::Identity;
use kreisnetz_protocol::StoreOutcome;
use kreisnetz_store::{ApplyOutcome, Base, Rejection, StorageError};

use super::{ImportOutcome, ImportPart, Storage};
use kreisnetz_home::store;

impl Storage {
    /// Stores the parts of a bundle. Returns the outcome of each part, in order.
    pub(super) fn import(&mut self, parts: Vec<ImportPart>) -> Result<Vec<ImportOutcome>, Failure> {
        let (mut others, mut own) = (Vec::new(), Vec::new());
        for (index, part) in parts.into_iter().enumerate() {
            match part {
                ImportPart::Catalog { identity, update } => others.push((identity, update)),
                ImportPart::Own(delta) => own.push((index, delta)),
            }
        }
        let outcomes = self.write_all(&others);
        let mut outcomes = outcomes.map_err(|error| store::storage_failure(&error))?;
        let stored = others
            .iter()
            .zip(&outcomes)
            .filter(|(_, outcome)| outcome.head().is_some());
        self.apply_stored(
            others.iter().map(|(identity, _)| Arc::clone(identity)),
            stored.map(|((_, update), _)| update),
        )?;
        self.expire_losers()?;
        for (index, delta) in own {
            let outcome = match self.repair(*delta)? {
                StoreOutcome::Stored(head) | StoreOutcome::Repaired(head) => {
                    ImportOutcome::Stored(head)
                }
                StoreOutcome::Superseded => ImportOutcome::AlreadyStored,
                StoreOutcome::RootMismatch
                | StoreOutcome::BadCatalog
                | StoreOutcome::Incomplete => ImportOutcome::Rejected("hash_mismatch"),
                StoreOutcome::Failed => ImportOutcome::Rejected("internal"),
            };
            outcomes.insert(index, outcome);
        }
        Ok(outcomes)
    }

    fn write_all(
        &mut self,
        catalogs: &[(Arc<Identity>, VerifiedUpdate)],
    ) -> Result<Vec<ImportOutcome>, StorageError> {
        let refused = Vec::from_iter(catalogs.iter().map(|(id, _)| self.rejects(&id.publisher())));
        self.store.set_time(self.clock.now());
        let mut group = self.store.batch()?;
        let mut outcomes = Vec::new();
        for ((identity, update), is_refused) in catalogs.iter().zip(refused) {
            if is_refused {
                outcomes.push(ImportOutcome::Rejected(
                    kreisnetz_bundle::Refusal::NotAdmitted.code(),
                ));
                continue;
            }
            group.put_identity(identity)?;
            outcomes.push(match group.put(update, Base::UNKNOWN)? {
                Ok(ApplyOutcome::Stored { .. }) => ImportOutcome::Stored(update.head().clone()),
                Ok(ApplyOutcome::AlreadyStored) | Err(Rejection::Superseded { .. }) => {
                    ImportOutcome::AlreadyStored
                }
                Err(Rejection::EntryMissing(_)) => ImportOutcome::Rejected("hash_mismatch"),
                Err(Rejection::IdentityMissing) => ImportOutcome::Rejected("bad_identity"),
            });
        }
        group.commit()?;
        Ok(outcomes)
    }
}
