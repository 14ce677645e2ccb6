//! Compares the holdings with the catalogs: raises warnings, and ends them on the user's word.

use std::collections::BTreeSet;

use kreisnetz_api::Resolution;
use kreisnetz_api::failure::Failure;
use kreisnetz_entries::EntryKey;
use kreisnetz_entries::vocabulary::Stage;
use kreisnetz_identity::Timestamp;
use kreisnetz_store::StoreReader;

use super::{Adoption, Derived, Holding, Holdings, Objection, pinned_entry};
use crate::Snapshot;

impl Holdings {
    /// Returns the holdings of `subject` under all identities of its publisher.
    pub fn of_entry(&self, subject: &EntryKey, derived: &Derived) -> Vec<&Holding> {
        let current = derived.resolve_subject(subject);
        self.0
            .iter()
            .filter(|(held, _)| {
                held.slug == current.slug && derived.resolve_subject(held) == current
            })
            .flat_map(|(_, all)| all)
            .collect()
    }

    /// Adds what our own catalog says we use, and raises a warning for each new objection.
    pub fn review(&mut self, snapshot: &Snapshot, now: Timestamp) -> Result<(), Failure> {
        let used = self.add_used(snapshot)?;
        for (subject, all) in &mut self.0 {
            let current = snapshot.derived.resolve_subject(subject);
            let is_used = used.contains(&current);
            // A use that has ended without saving any files has left nothing behind.
            for holding in all.iter_mut().filter(|held| is_used || held.has_files) {
                let release = holding.release();
                let objections = standing_objections(snapshot, subject, holding)?;
                holding.notice(objections, now);
                if let Some(warning) = &mut holding.warning {
                    let mut recalls = snapshot.derived.recalls_of(&current, &snapshot.membership);
                    warning.is_about_files |=
                        recalls.any(|recall| recall.condemns_files_of(&release));
                }
            }
        }
        Ok(())
    }

    /// Ends the warnings of the `selected` holdings, and forgets those that are gone. A holding that
    /// has changed since it was selected stays as it is, because the user has not seen its warning.
    pub fn resolve(
        &mut self,
        selected: &[(EntryKey, Holding)],
        resolution: Resolution,
        snapshot: &Snapshot,
    ) -> Result<(), Failure> {
        for (subject, holding) in selected {
            let all = self.0.entry(subject.clone()).or_default();
            let is_selected = |known: &Holding| {
                known.has_same_content(holding) && known.warning == holding.warning
            };
            let Some(index) = all.iter().position(is_selected) else {
                continue;
            };
            match resolution {
                Resolution::Keep => all[index].warning = None,
                Resolution::Gone => {
                    let was_adopted = all.remove(index).is_adopted;
                    if was_adopted && let Some(newest) = all.last_mut() {
                        newest.is_adopted = true;
                    }
                }
            }
        }
        self.0.retain(|_, all| !all.is_empty());

        // What is still in use gets a holding again, which only later objections concern.
        self.add_used(snapshot)?;
        let resolve = |subject| snapshot.derived.resolve_subject(subject);
        let answered: BTreeSet<_> = selected
            .iter()
            .map(|(subject, _)| resolve(subject))
            .collect();
        for (subject, all) in &mut self.0 {
            if answered.contains(&snapshot.derived.resolve_subject(subject)) {
                for holding in all {
                    holding.seen = standing_objections(snapshot, subject, holding)?;
                }
            }
        }
        Ok(())
    }

    /// Gives each entry that we use at least one holding, and returns these entries.
    pub(super) fn add_used(&mut self, snapshot: &Snapshot) -> Result<BTreeSet<EntryKey>, Failure> {
        let derived = &snapshot.derived;
        let own = snapshot.membership.own;

        let rows = derived.model.catalog(own);
        let mut used: BTreeSet<_> = rows.flat_map(|row| derived.bases_of(row)).collect();
        for (subject, adoption) in derived.adoptions_by(own) {
            if adoption.stage != Stage::Ended && !adoption.names_product() {
                self.add_stated(adoption, &snapshot.reader)?;
                used.insert(subject.clone());
            }
        }
        used.retain(|EntryKey { publisher, .. }| *publisher != own);

        for subject in &used {
            if !self.0.contains_key(subject) && self.of_entry(subject, derived).is_empty() {
                self.add(subject, &Holding::default());
            }
        }
        Ok(used)
    }

    /// Records the version that `adoption` states in public, if any.
    fn add_stated(&mut self, adoption: &Adoption, reader: &StoreReader) -> Result<(), Failure> {
        let recorded = self.adopted(adoption).cloned().unwrap_or_default();
        let mut stated = self.version_in_use(adoption);
        if stated.pin == recorded.pin && stated.name == recorded.version {
            return Ok(());
        }

        if adoption.version().is_none() {
            let pinned = pinned_entry(stated.pin, reader)?;
            stated.name = pinned.and_then(|entry| entry.release().version);
        }
        self.adopt(&adoption.target, &Holding::of_version(stated, reader)?);
        Ok(())
    }
}

/// Returns the objections to `holding`, including earlier ones that cannot be checked yet.
///
/// After a restore, the publisher's catalog is missing for a while. If its recalls were forgotten
/// in that time, they would return as new ones and reopen warnings that the user has resolved.
fn standing_objections(
    snapshot: &Snapshot,
    subject: &EntryKey,
    holding: &Holding,
) -> Result<BTreeSet<Objection>, Failure> {
    let mut objections = snapshot.objections(subject, &holding.release())?;

    let EntryKey { publisher, .. } = snapshot.derived.resolve_subject(subject);
    let is_awaited = snapshot.derived.head(&publisher).is_none()
        && !snapshot.membership.blocks_catalog(&publisher);
    if is_awaited {
        let is_from_catalog = |seen: &&Objection| seen.is_recall() || **seen == Objection::Erasure;
        objections.extend(holding.seen.iter().filter(is_from_catalog).cloned());
    }
    Ok(objections)
}
