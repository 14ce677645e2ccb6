//! Finds the keepers of a file set, and this node's rank among them.

use std::collections::BTreeMap;

use kreisnetz_catalog::{Keeper, keepers};
use kreisnetz_identity::{Digest, PublisherId};
use kreisnetz_replica::files::AssetFiles;

/// How many of a set's keepers a node dials when no user is waiting for the files.
pub(super) const FIRST_KEEPERS: usize = 5;
/// Maximum number of cached ranks.
const CACHED_MAX: usize = 1 << 18;

/// Caches this node's rank for each set, because finding it takes one hash for each member.
#[derive(Debug, Default)]
pub(super) struct OwnRanks {
    candidates: Vec<Keeper>,
    ranks: BTreeMap<(PublisherId, Digest), Option<u16>>,
}

impl OwnRanks {
    pub(super) fn set_candidates(&mut self, candidates: Vec<Keeper>) {
        if candidates != self.candidates || self.ranks.len() > CACHED_MAX {
            self.candidates = candidates;
            self.ranks.clear();
        }
    }

    /// Returns the rank of `own` among the keepers of `asset`, from 0, if it is one.
    pub(super) fn of(&mut self, asset: &AssetFiles, own: PublisherId) -> Option<u16> {
        *self.ranks.entry(asset.key()).or_insert_with(|| {
            let rank = keepers_of(asset, &self.candidates)
                .iter()
                .position(|keeper| keeper.member == own)?;
            rank.try_into().ok()
        })
    }
}

pub(super) fn keepers_of(asset: &AssetFiles, candidates: &[Keeper]) -> Vec<Keeper> {
    keepers(
        &asset.summary.digest,
        &asset.entry_key.publisher,
        candidates,
    )
}
