//! The reasons not to use a release.

use std::collections::BTreeSet;

use kreisnetz_api::failure::Failure;
use kreisnetz_entries::EntryKey;
use kreisnetz_entries::release::Release;

use super::Objection;
use super::erasure::is_erased;
use crate::Snapshot;

impl Snapshot {
    /// Returns all objections to `release` of the entry `subject`, recalls first.
    pub fn objections(
        &self,
        subject: &EntryKey,
        release: &Release,
    ) -> Result<BTreeSet<Objection>, Failure> {
        // A county's new identity also speaks for what its earlier one has published.
        let current = self.derived.resolve_subject(subject);
        let recalls = self.derived.recalls_of(&current, &self.membership);
        let mut objections: BTreeSet<_> = recalls
            .filter(|recall| recall.covers(release))
            .map(|recall| Objection::Recall(recall.entry.slug.clone()))
            .collect();

        for subject @ EntryKey { publisher, slug } in BTreeSet::from([subject, &current]) {
            if is_erased(&self.reader, subject)? {
                objections.insert(Objection::Erasure);
            }
            if self.membership.charter.blocks_entry(publisher, slug) {
                objections.insert(Objection::EntryBlock);
            }
            if self.membership.blocks_catalog(publisher) {
                objections.insert(Objection::PublisherBlock);
            }
            if self.membership.hidden().contains(subject) {
                objections.insert(Objection::Hidden);
            }
        }
        Ok(objections)
    }
}
