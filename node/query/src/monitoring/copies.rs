//! Reports how many confirmed copies of an asset's files exist.

use std::collections::BTreeSet;

use kreisnetz_api::health::{CheckId, Checks};
use kreisnetz_api::i18n::msg;
use kreisnetz_api::{Copies, moment_of};

use crate::QueryView;
use crate::resolve::ResolvedEntry;
use kreisnetz_entries::schema::{self, Schema};
use kreisnetz_identity::{Digest, PublisherId};
use kreisnetz_replica::derived::copies::{self, Audit, COPIES_MIN};
use kreisnetz_replica::derived::{Subject, in_use};

/// Grace period before warning that an asset has too few copies. It gives other nodes time to fetch
/// a new asset.
pub(crate) const LOW_COPIES_GRACE_SECONDS: u64 = 120;
/// Maximum number of entries listed in the warning.
pub(crate) const LISTED_MAX: usize = 5;

impl QueryView {
    /// Returns the number of recently confirmed copies of an entry's files.
    pub(crate) fn copies(&self, found: &ResolvedEntry<'_>) -> Option<Copies> {
        let digest = found.entry.manifest()?.digest();
        let audit = copies::read(&self.reader, &found.subject().0).remove(&digest)?;
        Some(Copies {
            confirmed: audit.copies(&self.membership, self.now)? as u64,
            checked: moment_of(audit.at),
        })
    }

    /// Warns if published or adopted assets have too few copies.
    pub(crate) fn check_copies(&self, checks: &mut Checks) {
        let own = self.membership.own;
        let mut subjects: Vec<Subject> = self
            .derived
            .adoptions_by(own)
            .map(|(subject, _)| subject)
            .filter(|subject| in_use(&self.derived, own, subject).is_some())
            .cloned()
            .collect();

        let publishers: BTreeSet<_> = subjects.iter().map(|(id, _)| *id).chain([own]).collect();
        let low = self.manifests_with_few_copies(publishers);
        if low.is_empty() {
            return;
        }
        if low.iter().any(|(id, _)| *id == own) {
            subjects.extend(self.own_subjects_with_files());
        }

        let names: Vec<String> = subjects
            .iter()
            .filter_map(|subject| {
                let found = self.live_entry(subject).ok()??;
                let digest = found.entry.manifest()?.digest();
                low.contains(&(subject.0, digest))
                    .then(|| found.reference())
            })
            .collect();
        if let Some(first) = names.first() {
            let named = names[..names.len().min(LISTED_MAX)].join(", ");
            checks.report(
                CheckId::FewCopies,
                msg!("check-few_copies", names = named, count = names.len()),
                msg!("check-few_copies-hint", first),
            );
        }
    }

    /// Returns the publisher and the digest of each manifest whose files have too few copies.
    fn manifests_with_few_copies(
        &self,
        publishers: BTreeSet<PublisherId>,
    ) -> BTreeSet<(PublisherId, Digest)> {
        let mut low = BTreeSet::new();
        for id in publishers {
            for (digest, audit) in copies::read(&self.reader, &id) {
                if self.is_low(&audit) {
                    low.insert((id, digest));
                }
            }
        }
        low
    }

    /// Returns our entries of the kinds that can have files.
    fn own_subjects_with_files(&self) -> Vec<Subject> {
        let own = self.membership.own;
        let leaves = self.reader.leaves(&own).unwrap_or_default();
        leaves
            .iter()
            .filter(|leaf| schema::by_name(leaf.kind()).is_some_and(Schema::has_files))
            .map(|leaf| (own, leaf.slug().clone()))
            .collect()
    }

    /// Whether the files are known to have had too few copies for longer than the grace period.
    fn is_low(&self, audit: &Audit) -> bool {
        let Some(confirmed) = audit.copies(&self.membership, self.now) else {
            return false;
        };
        // Members that this node cannot ask may have fetched the files from another holder.
        let own = self.membership.own;

        let copies = if audit.has_holder_besides(&own) {
            audit.copies_at_most(&self.membership)
        } else {
            confirmed
        };

        let is_past_grace = |since| self.now.since(since) >= LOW_COPIES_GRACE_SECONDS;
        audit.low_since.is_none_or(is_past_grace) && copies < self.possible_copies()
    }

    /// Returns how many copies are enough. A small network cannot have [`COPIES_MIN`].
    pub(crate) fn possible_copies(&self) -> usize {
        let live = self
            .searched()
            .filter(|(_, known)| !known.is_silent(self.now));
        live.count().clamp(1, COPIES_MIN)
    }
}
