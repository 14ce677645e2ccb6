//! The reasons not to use a release.

use std::collections::BTreeSet;

use kreisnetz_api::failure::Failure;
use kreisnetz_entries::EntryKey;
use kreisnetz_entries::release::Release;

use super::Snapshot;
use crate::derived::Objection;
use crate::derived::erasure::is_erased;

impl Snapshot {
    /// Returns all objections to `release` of the entry `entry_key`, recalls first.
    pub fn objections(
        &self,
        entry_key: &EntryKey,
        release: &Release,
    ) -> Result<BTreeSet<Objection>, Failure> {
        // A county's new identity also speaks for what its earlier one has published.
        let current = self.derived.current_key(entry_key);
        let recalls = self.derived.recalls_of(&current, &self.membership);
        let mut objections: BTreeSet<_> = recalls
            .filter(|recall| recall.covers(release))
            .map(|recall| Objection::Recall(recall.entry.slug.clone()))
            .collect();

        for entry_key @ EntryKey { publisher, slug } in BTreeSet::from([entry_key, &current]) {
            if is_erased(&self.db, entry_key)? {
                objections.insert(Objection::Erasure);
            }
            if self.membership.charter.blocks_entry(publisher, slug) {
                objections.insert(Objection::EntryBlock);
            }
            if self.membership.blocks_catalog(publisher) {
                objections.insert(Objection::PublisherBlock);
            }
            if self.membership.hidden().contains(entry_key) {
                objections.insert(Objection::Hidden);
            }
        }
        Ok(objections)
    }
}
