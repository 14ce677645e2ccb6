//! Stores catalogs from a bundle.
//!
//! Other publishers' catalogs have already been verified by the thread that reads the file, and
//! share one transaction. Our own catalog is merged as if it came from a peer.

use std::sync::Arc;

use kreisnetz_api::failure::Failure;
use kreisnetz_catalog::VerifiedUpdate;
use kreisnetz_identity::Identity;
use kreisnetz_protocol::StoreOutcome;
use kreisnetz_store::{Applied, Base, Refusal, StorageFault};

use super::{Import, Imported, Storage};
use kreisnetz_home::store;

impl Storage {
    /// Returns the outcome of each part, in order.
    pub(super) fn import(&mut self, parts: Vec<Import>) -> Result<Vec<Imported>, Failure> {
        let (mut others, mut own) = (Vec::new(), Vec::new());
        for (index, part) in parts.into_iter().enumerate() {
            match part {
                Import::Catalog { identity, update } => others.push((identity, update)),
                Import::Own(delta) => own.push((index, delta)),
            }
        }
        let outcomes = self.write_all(&others);
        let mut outcomes = outcomes.map_err(|fault| store::fault_failure(&fault))?;
        let stored = others
            .iter()
            .zip(&outcomes)
            .filter(|(_, outcome)| outcome.head().is_some());
        self.follow_all(
            others.iter().map(|(identity, _)| Arc::clone(identity)),
            stored.map(|((_, update), _)| update),
        )?;
        self.expire_losers()?;
        for (index, delta) in own {
            let outcome = match self.repair(*delta)? {
                StoreOutcome::Stored(head) | StoreOutcome::Repaired(head) => Imported::Stored(head),
                StoreOutcome::Superseded => Imported::Held,
                StoreOutcome::RootMismatch
                | StoreOutcome::BadCatalog
                | StoreOutcome::Incomplete => Imported::Refused("hash_mismatch"),
                StoreOutcome::Failed => Imported::Refused("internal"),
            };
            outcomes.insert(index, outcome);
        }
        Ok(outcomes)
    }

    fn write_all(
        &mut self,
        catalogs: &[(Arc<Identity>, VerifiedUpdate)],
    ) -> Result<Vec<Imported>, StorageFault> {
        let refused = Vec::from_iter(catalogs.iter().map(|(id, _)| self.refuses(&id.publisher())));
        self.store.set_time(self.clock.now());
        let mut group = self.store.group()?;
        let mut outcomes = Vec::new();
        for ((identity, update), is_refused) in catalogs.iter().zip(refused) {
            if is_refused {
                outcomes.push(Imported::Refused(
                    kreisnetz_bundle::Refusal::Unadmitted.code(),
                ));
                continue;
            }
            group.put_identity(identity)?;
            outcomes.push(match group.put(update, Base::UNKNOWN)? {
                Ok(Applied::Newer { .. }) => Imported::Stored(update.head().clone()),
                Ok(Applied::Held) | Err(Refusal::Superseded { .. }) => Imported::Held,
                Err(Refusal::EntryMissing(_)) => Imported::Refused("hash_mismatch"),
                Err(Refusal::IdentityMissing) => Imported::Refused("bad_identity"),
            });
        }
        group.commit()?;
        Ok(outcomes)
    }
}
