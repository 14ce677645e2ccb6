//! Stores catalogs from a file, several in one transaction, each after its identity.
//!
//! They were verified on the thread that reads the file. This module only checks that they are
//! still newer than what is stored.

use std::sync::Arc;

use kreisnetz_api::failure::Failure;
use kreisnetz_catalog::VerifiedUpdate;
use kreisnetz_identity::IdentityLog;
use kreisnetz_store::{Applied, Base, Refusal, StorageFault};
use tokio::sync::oneshot;

use super::state::{Step, fail};
use super::{Import, Imported, Storage};
use crate::home::store;

impl Storage {
    /// Stores and answers; the index follows.
    pub(crate) fn import(
        &mut self,
        parts: Vec<Import>,
        reply: oneshot::Sender<Result<Vec<Imported>, Failure>>,
    ) -> Step {
        match self.store_all(&parts) {
            Ok(outcomes) => {
                let followed = self.follow_imported(&parts, &outcomes);
                let _ = reply.send(Ok(outcomes));
                followed.map_or_else(Step::Break, Step::Continue)
            }
            Err(failure) => fail(reply, failure),
        }
    }

    fn store_all(&mut self, parts: &[Import]) -> Result<Vec<Imported>, Failure> {
        let mut disputed = Vec::new();
        for part in parts {
            // The identity has to be there before a proof can rest on it, so what disputes the
            // history is looked for first.
            disputed.push(
                part.update
                    .as_ref()
                    .map(|update| self.examine(update.head()))
                    .transpose()?
                    .flatten()
                    .is_some(),
            );
        }
        let stored = self.write_all(parts, &disputed);
        stored.map_err(|fault| store::fault_failure(&fault))
    }

    fn write_all(
        &mut self,
        parts: &[Import],
        disputed: &[bool],
    ) -> Result<Vec<Imported>, StorageFault> {
        let mut group = self.store.group()?;
        let mut outcomes = Vec::new();
        for (part, is_disputed) in parts.iter().zip(disputed) {
            group.put_events(&part.log)?;
            outcomes.push(match &part.update {
                _ if *is_disputed => Imported::Refused("equivocation"),
                None => Imported::Held,
                Some(update) => outcome(update, group.put(update, Base::UNKNOWN)?),
            });
        }
        group.commit()?;
        Ok(outcomes)
    }

    fn follow_imported(&mut self, parts: &[Import], outcomes: &[Imported]) -> Result<(), Failure> {
        let told = parts.iter().zip(outcomes);
        let known = told
            .clone()
            .filter(|(_, outcome)| !matches!(outcome, Imported::Refused(_)))
            .map(|(part, _)| &part.log);
        // A log of the file may be shorter than the one that is known by now.
        let derived = self.derived.borrow().clone();
        let is_longer = |log: &&IdentityLog| {
            derived
                .publisher(&log.publisher())
                .is_none_or(|known| known.log.length() < log.length())
        };
        let stored = told
            .filter(|(_, outcome)| outcome.head().is_some())
            .filter_map(|(part, _)| part.update.as_ref());
        self.follow_all(known.filter(is_longer).cloned().map(Arc::new), stored)
    }
}

fn outcome(update: &VerifiedUpdate, stored: Result<Applied, Refusal>) -> Imported {
    match stored {
        Ok(Applied::Newer { .. }) => Imported::Stored(update.head().clone()),
        Ok(Applied::Held) | Err(Refusal::Superseded { .. }) => Imported::Held,
        Err(Refusal::Conflict { .. }) => Imported::Refused("equivocation"),
        Err(Refusal::EntryMissing(_)) => Imported::Refused("hash_mismatch"),
        Err(Refusal::IdentityMissing) => Imported::Refused("need_identity"),
    }
}
