//! Stores catalogs from a bundle.
//!
//! Other publishers' catalogs have already been verified by the thread that reads the file, and
//! share one transaction. Our own catalog is merged as if it came from a peer.

use std::sync::Arc;

use kreisnetz_api::failure::Failure;
use kreisnetz_catalog::{Delta, Head, VerifiedUpdate};
use kreisnetz_identity::{Identity, Verified};
use kreisnetz_protocol::StoreOutcome;
use kreisnetz_store::{ApplyOutcome, Base, Rejection, StorageError};

use super::Storage;
use kreisnetz_home::store;

/// One publisher's catalog from a bundle.
#[allow(
    clippy::large_enum_variant,
    reason = "the usual variant is the large one"
)]
#[derive(Debug)]
pub enum ImportPart {
    /// The catalog of another publisher.
    Catalog {
        identity: Arc<Identity>,
        update: VerifiedUpdate,
        /// The encoded entries that the store omits although their block has ended.
        unblocked: Vec<Vec<u8>>,
    },
    /// A complete version of our own catalog, to be verified and merged with the stored one.
    Own(Box<Delta>),
}

/// The outcome for one publisher of a bundle.
#[allow(
    clippy::large_enum_variant,
    reason = "a few at a time, and the usual variant is the large one"
)]
#[derive(Clone, Debug)]
pub enum ImportOutcome {
    /// The catalog was stored with this head. For our own catalog, the head may be the result of a
    /// merge.
    Stored(Verified<Head>),
    /// The same or a newer version is already stored.
    AlreadyStored,
    /// Rejected, with the reason code.
    Rejected(&'static str),
}

impl ImportPart {
    pub(super) fn entry_bytes(&self) -> u64 {
        match self {
            Self::Catalog { update, .. } => update.entry_bytes(),
            Self::Own(delta) => delta.entry_bytes(),
        }
    }
}

impl ImportOutcome {
    /// Returns the newly stored head, if any.
    pub const fn head(&self) -> Option<&Verified<Head>> {
        match self {
            Self::Stored(head) => Some(head),
            Self::AlreadyStored | Self::Rejected(_) => None,
        }
    }
}

impl Storage {
    /// Stores the parts of a bundle. Returns the outcome of each part, in order.
    pub(super) fn import(&mut self, parts: Vec<ImportPart>) -> Result<Vec<ImportOutcome>, Failure> {
        let mut others = Vec::new();
        let mut own = Vec::new();
        let mut restored = Vec::new();
        for (index, part) in parts.into_iter().enumerate() {
            match part {
                ImportPart::Catalog {
                    identity,
                    update,
                    unblocked,
                } => {
                    others.push((identity, update));
                    restored.extend(unblocked);
                }
                ImportPart::Own(delta) => own.push((index, delta)),
            }
        }

        let mut outcomes = self.import_others(&others)?;
        self.restore_entries(restored)?;
        for (index, delta) in own {
            outcomes.insert(index, self.import_own(*delta)?);
        }
        Ok(outcomes)
    }

    /// Stores other publishers' catalogs in one transaction. Returns their outcomes, in order.
    fn import_others(
        &mut self,
        catalogs: &[(Arc<Identity>, VerifiedUpdate)],
    ) -> Result<Vec<ImportOutcome>, Failure> {
        let outcomes = self
            .write_all(catalogs)
            .map_err(|error| store::storage_failure(&error))?;

        let identities = catalogs.iter().map(|(identity, _)| Arc::clone(identity));
        let stored = catalogs
            .iter()
            .zip(&outcomes)
            .filter(|(_, outcome)| outcome.head().is_some())
            .map(|((_, update), _)| update);
        self.apply_stored(identities, stored)?;
        self.expire_losers()?;
        Ok(outcomes)
    }

    /// Merges a version of our own catalog with the stored one.
    fn import_own(&mut self, delta: Delta) -> Result<ImportOutcome, Failure> {
        Ok(match self.repair(delta)? {
            StoreOutcome::Stored(head) | StoreOutcome::Repaired(head) => {
                ImportOutcome::Stored(head)
            }
            StoreOutcome::Superseded => ImportOutcome::AlreadyStored,
            StoreOutcome::RootMismatch | StoreOutcome::BadCatalog | StoreOutcome::Incomplete => {
                ImportOutcome::Rejected("hash_mismatch")
            }
            StoreOutcome::Failed => ImportOutcome::Rejected("internal"),
        })
    }

    fn write_all(
        &mut self,
        catalogs: &[(Arc<Identity>, VerifiedUpdate)],
    ) -> Result<Vec<ImportOutcome>, StorageError> {
        let refused: Vec<_> = catalogs
            .iter()
            .map(|(_, update)| self.refuses(update))
            .collect();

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
