//! Compares the local releases with the catalogs: raises warnings, and ends them on the user's word.

use std::collections::BTreeSet;

use kreisnetz_api::Resolution;
use kreisnetz_api::failure::Failure;
use kreisnetz_entries::EntryKey;
use kreisnetz_entries::vocabulary::Stage;
use kreisnetz_identity::Timestamp;

use super::Snapshot;
use crate::derived::{Derived, LocalRelease, LocalReleases, Objection};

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
        let used = self.add_used(snapshot);
        for (entry_key, all) in &mut self.0 {
            let current = snapshot.derived.current_key(entry_key);
            let is_used = used.contains(&current);
            let publisher = snapshot.deciding_key(entry_key)?.publisher;
            let is_member = snapshot.membership.is_member_or_own(&publisher);
            // A use that has ended without saving any files has left nothing behind.
            for local_release in all.iter_mut().filter(|held| is_used || held.is_saved()) {
                let objections = snapshot.standing_objections(entry_key, local_release)?;
                snapshot.record_sighting(entry_key, local_release)?;
                snapshot.record_facts(entry_key, local_release)?;
                local_release.notice(objections, now);

                // The publisher's recalls arrive again.
                if is_member {
                    local_release.end_warning(&Objection::Lapse);
                }
                // The block of an earlier identity can arrive before the catalog of the new one.
                if publisher != entry_key.publisher && is_member {
                    local_release.end_warning(&Objection::PublisherBlock);
                }
            }
        }
        Ok(())
    }

    /// Ends the causes that the warnings of the `selected` releases list, and forgets those that are gone.
    /// A release with a further cause stays, because the user has not answered that.
    pub fn resolve(
        &mut self,
        selected: &[(EntryKey, LocalRelease)],
        resolution: Resolution,
        snapshot: &Snapshot,
    ) -> Result<(), Failure> {
        for (entry_key, local_release) in selected {
            let all = self.0.entry(entry_key.clone()).or_default();
            let Some(index) = all.iter().position(|known| known.is_same(local_release)) else {
                continue;
            };
            if let Some(warning) = &mut all[index].warning {
                let answered = local_release
                    .warning
                    .as_ref()
                    .map_or(&[][..], |shown| &shown.causes);
                warning.causes.retain(|cause| !answered.contains(cause));
                if !warning.causes.is_empty() {
                    continue;
                }
            }

            match resolution {
                Resolution::Keep => all[index].warning = None,
                Resolution::Gone => {
                    let was_adopted = all.remove(index).is_adopted;
                    let newest = all.iter_mut().rfind(|held| !held.is_only_in_browser());
                    if was_adopted && let Some(newest) = newest {
                        newest.is_adopted = true;
                    }
                }
            }
        }
        self.0.retain(|_, all| !all.is_empty());

        // What is still in use gets a local release again, which only later objections concern.
        self.add_used(snapshot);
        let resolve = |entry_key| snapshot.derived.current_key(entry_key);
        let answered: BTreeSet<_> = selected
            .iter()
            .map(|(entry_key, _)| resolve(entry_key))
            .collect();
        for (entry_key, all) in &mut self.0 {
            if answered.contains(&snapshot.derived.current_key(entry_key)) {
                for local_release in all {
                    local_release.seen = snapshot.standing_objections(entry_key, local_release)?;
                }
            }
        }
        Ok(())
    }

    /// Gives each entry that we use at least one local release. Returns these entries, and those in which
    /// we are only interested.
    pub(super) fn add_used(&mut self, snapshot: &Snapshot) -> BTreeSet<EntryKey> {
        let derived = &snapshot.derived;
        let own = snapshot.membership.own;

        let rows = derived.model.catalog(own);
        let mut used: BTreeSet<_> = rows.flat_map(|row| derived.bases_of(row)).collect();
        let mut considered = BTreeSet::new();
        for (entry_key, adoption) in derived.adoptions_by(own) {
            if adoption.stage == Stage::Ended || adoption.names_product() {
                continue;
            }
            // Interest means no release, whereas an unknown release would attract every recall.
            if adoption.stage == Stage::Interest && !snapshot.has_no_releases(entry_key) {
                considered.insert(entry_key.clone());
            } else {
                used.insert(entry_key.clone());
            }
        }
        for entries in [&mut used, &mut considered] {
            entries.retain(|EntryKey { publisher, .. }| *publisher != own);
        }

        for entry_key in &used {
            let is_ours = |held: &LocalRelease| !held.is_only_in_browser();
            let mut under_this_key = self.0.get(entry_key).into_iter().flatten();
            if !under_this_key.any(is_ours)
                && !self.of_entry(entry_key, derived).into_iter().any(is_ours)
            {
                self.add(entry_key, &LocalRelease::default());
            }
        }
        used.extend(considered);
        used
    }
}
