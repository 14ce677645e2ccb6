//! Compares the local releases with the catalogs: raises warnings, and ends them on the user's word.

use std::collections::BTreeSet;

use kreisnetz_api::Resolution;
use kreisnetz_api::failure::Failure;
use kreisnetz_entries::EntryKey;
use kreisnetz_entries::vocabulary::Stage;
use kreisnetz_identity::Timestamp;
use kreisnetz_store::StoreReader;

use super::Snapshot;
use crate::derived::{Adoption, Derived, LocalRelease, LocalReleases, Objection, pinned_entry};

impl LocalReleases {
    /// Returns the local releases of `entry_key` under all identities of its publisher.
    pub fn of_entry(&self, entry_key: &EntryKey, derived: &Derived) -> Vec<&LocalRelease> {
        let current = derived.current_key(entry_key);
        self.0
            .iter()
            .filter(|(held, _)| held.slug == current.slug && derived.current_key(held) == current)
            .flat_map(|(_, all)| all)
            .collect()
    }

    /// Adds what our own catalog says we use, and raises a warning for each new objection.
    pub fn review(&mut self, snapshot: &Snapshot, now: Timestamp) -> Result<(), Failure> {
        let used = self.add_used(snapshot)?;
        for (entry_key, all) in &mut self.0 {
            let current = snapshot.derived.current_key(entry_key);
            let is_used = used.contains(&current);
            // A use that has ended without saving any files has left nothing behind.
            for local_release in all.iter_mut().filter(|held| is_used || held.has_files) {
                let release = local_release.release();
                let objections = standing_objections(snapshot, entry_key, local_release)?;
                local_release.notice(objections, now);
                if let Some(warning) = &mut local_release.warning {
                    let mut recalls = snapshot.derived.recalls_of(&current, &snapshot.membership);
                    warning.is_about_files |=
                        recalls.any(|recall| recall.condemns_files_of(&release));
                }
            }
        }
        Ok(())
    }

    /// Ends the warnings of the `selected` local releases, and forgets those that are gone. A local release that
    /// has changed since it was selected stays as it is, because the user has not seen its warning.
    pub fn resolve(
        &mut self,
        selected: &[(EntryKey, LocalRelease)],
        resolution: Resolution,
        snapshot: &Snapshot,
    ) -> Result<(), Failure> {
        for (entry_key, local_release) in selected {
            let all = self.0.entry(entry_key.clone()).or_default();
            let is_selected = |known: &LocalRelease| {
                known.has_same_content(local_release) && known.warning == local_release.warning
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

        // What is still in use gets a local release again, which only later objections concern.
        self.add_used(snapshot)?;
        let resolve = |entry_key| snapshot.derived.current_key(entry_key);
        let answered: BTreeSet<_> = selected
            .iter()
            .map(|(entry_key, _)| resolve(entry_key))
            .collect();
        for (entry_key, all) in &mut self.0 {
            if answered.contains(&snapshot.derived.current_key(entry_key)) {
                for local_release in all {
                    local_release.seen = standing_objections(snapshot, entry_key, local_release)?;
                }
            }
        }
        Ok(())
    }

    /// Gives each entry that we use at least one local release, and returns these entries.
    pub(super) fn add_used(&mut self, snapshot: &Snapshot) -> Result<BTreeSet<EntryKey>, Failure> {
        let derived = &snapshot.derived;
        let own = snapshot.membership.own;

        let rows = derived.model.catalog(own);
        let mut used: BTreeSet<_> = rows.flat_map(|row| derived.bases_of(row)).collect();
        for (entry_key, adoption) in derived.adoptions_by(own) {
            if adoption.stage != Stage::Ended && !adoption.names_product() {
                self.add_stated(adoption, &snapshot.db)?;
                used.insert(entry_key.clone());
            }
        }
        used.retain(|EntryKey { publisher, .. }| *publisher != own);

        for entry_key in &used {
            if !self.0.contains_key(entry_key) && self.of_entry(entry_key, derived).is_empty() {
                self.add(entry_key, &LocalRelease::default());
            }
        }
        Ok(used)
    }

    /// Records the version that `adoption` states in public, if any.
    fn add_stated(&mut self, adoption: &Adoption, db: &StoreReader) -> Result<(), Failure> {
        let recorded = self.adopted(adoption).cloned().unwrap_or_default();
        let mut stated = self.version_in_use(adoption);
        if stated.pin == recorded.pin && stated.name == recorded.version {
            return Ok(());
        }

        if adoption.version().is_none() {
            let pinned = pinned_entry(stated.pin, db)?;
            stated.name = pinned.and_then(|entry| entry.release().version);
        }
        self.adopt(&adoption.target, &LocalRelease::of_version(stated, db)?);
        Ok(())
    }
}

/// Returns the objections to `local_release`, including earlier ones that cannot be checked yet.
///
/// After a restore, the publisher's catalog is missing for a while. If its recalls were forgotten
/// in that time, they would return as new ones and reopen warnings that the user has resolved.
fn standing_objections(
    snapshot: &Snapshot,
    entry_key: &EntryKey,
    local_release: &LocalRelease,
) -> Result<BTreeSet<Objection>, Failure> {
    let mut objections = snapshot.objections(entry_key, &local_release.release())?;

    let EntryKey { publisher, .. } = snapshot.derived.current_key(entry_key);
    let is_awaited = snapshot.derived.head(&publisher).is_none()
        && !snapshot.membership.blocks_catalog(&publisher);
    if is_awaited {
        let is_from_catalog = |seen: &&Objection| seen.is_recall() || **seen == Objection::Erasure;
        objections.extend(local_release.seen.iter().filter(is_from_catalog).cloned());
    }
    Ok(objections)
}
