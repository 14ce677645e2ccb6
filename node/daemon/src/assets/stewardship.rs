//! This node's view of each asset's stewards: the shortlist, minus members that fail audits.

use std::collections::{BTreeMap, BTreeSet};

use kreisnetz_catalog::{Candidate, shortlist, stewards};
use kreisnetz_identity::{Digest, PublisherId};

use kreisnetz_replica::files::AssetFiles;

/// Maximum number of assets whose preferred stewards are cached.
const CACHED_MAX: usize = 1 << 18;

#[derive(Debug, Default)]
pub(super) struct Stewardship {
    /// The members that may be chosen to keep replicas, sorted by publisher ID.
    candidates: Vec<Candidate>,
    /// Each asset's preferred stewards, as indices into `candidates`.
    shortlists: BTreeMap<(PublisherId, Digest), Vec<usize>>,
    excluded: BTreeMap<(PublisherId, Digest), BTreeSet<PublisherId>>,
}

impl Stewardship {
    pub(super) fn set_candidates(&mut self, candidates: Vec<Candidate>) {
        if candidates != self.candidates || self.shortlists.len() > CACHED_MAX {
            self.candidates = candidates;
            self.shortlists.clear();
        }
    }

    pub(super) fn is_shortlisted(&mut self, asset: &AssetFiles, member: PublisherId) -> bool {
        self.shortlist(asset)
            .iter()
            .any(|one| one.publisher == member)
    }

    pub(super) fn stewards(&mut self, asset: &AssetFiles) -> Vec<PublisherId> {
        let excluded = self.excluded(asset);
        let mut listed = self.shortlist(asset);
        listed.retain(|one| !excluded.contains(&one.publisher));
        stewards(&asset.summary.digest, &asset.subject.0, listed)
    }

    /// Returns the position of `member` among the stewards of `asset`, from 0.
    pub(super) fn position(&mut self, asset: &AssetFiles, member: PublisherId) -> Option<u8> {
        if !self.is_shortlisted(asset, member) {
            return None;
        }
        (0..)
            .zip(self.stewards(asset))
            .find_map(|(position, id)| (id == member).then_some(position))
    }

    pub(super) fn excluded(&self, asset: &AssetFiles) -> BTreeSet<PublisherId> {
        let members = self.excluded.get(&asset.key());
        members.cloned().unwrap_or_default()
    }

    /// Sets the members that must not be assigned a replica of `asset`. Returns whether the set
    /// changed.
    pub(super) fn set_excluded(
        &mut self,
        asset: &AssetFiles,
        members: BTreeSet<PublisherId>,
    ) -> bool {
        let is_changed = self.excluded(asset) != members;
        if members.is_empty() {
            self.excluded.remove(&asset.key());
        } else {
            self.excluded.insert(asset.key(), members);
        }
        is_changed
    }

    fn shortlist(&mut self, asset: &AssetFiles) -> Vec<Candidate> {
        let (publisher, digest) = asset.key();
        let all = &self.candidates;
        let indices = self.shortlists.entry(asset.key()).or_insert_with(|| {
            let listed = shortlist(&digest, &publisher, all.iter().copied());
            let index = |one: &Candidate| all.binary_search_by_key(&one.publisher, |c| c.publisher);
            listed.iter().filter_map(|one| index(one).ok()).collect()
        });
        indices.iter().map(|index| all[*index]).collect()
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use kreisnetz_blobs::ManifestSummary;
    use kreisnetz_catalog::STEWARDS;

    use super::*;

    #[test]
    fn excluded_replica_hosts_are_replaced() {
        let candidate = |number: u8| Candidate {
            publisher: PublisherId::from_bytes([number; 32]),
            county: Some(format!("03{number:03}").parse().unwrap()),
            is_silent: false,
            gib: 1,
            has_address: true,
            serves_https: false,
        };
        let asset = AssetFiles {
            is_free: false,
            subject: (candidate(0).publisher, "kuubu".parse().unwrap()),
            summary: ManifestSummary {
                digest: Digest::of(b"manifest"),
                bytes: 1,
                files: 1,
            },
        };
        let mut stewardship = Stewardship::default();
        stewardship.set_candidates((1..40).map(candidate).collect());
        let first = stewardship.stewards(&asset);
        assert!(stewardship.set_excluded(&asset, first[..4].iter().copied().collect()));
        let second = stewardship.stewards(&asset);
        assert_eq!((second.len(), second[0]), (STEWARDS, first[4]));
        assert!(second[1..].iter().all(|id| !first.contains(id)));
    }
}
