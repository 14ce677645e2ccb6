//! Finds the members that are willing to keep copies, and this node's rank among them.

use std::collections::BTreeMap;
use std::time::Duration;

use kreisnetz_catalog::{Keeper, keepers};
use kreisnetz_identity::{Digest, PublisherId};
use kreisnetz_replica::Snapshot;
use kreisnetz_replica::address_book::MemberNode;
use kreisnetz_replica::files::AssetFiles;

use super::Assets;

/// How many of a set's keepers a node dials when no user is waiting for the files.
pub(super) const FIRST_KEEPERS: usize = 5;
/// For this long after the start, members whose catalogs have not arrived count as willing.
const WARM_UP: Duration = Duration::from_secs(600);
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

impl Assets {
    /// Whether too few members are known to rank the keepers. The node would then take itself for
    /// a keeper of most sets, so it postpones new duties. It keeps the copies that it has.
    pub(super) fn is_ranking_incomplete(&self) -> bool {
        self.started.elapsed() < WARM_UP
            && self
                .store_view
                .snapshot()
                .membership
                .register
                .lacks_many_founders()
    }

    /// Returns the members that are willing to keep copies, and are not silent.
    pub(super) fn candidates(&self) -> Vec<Keeper> {
        let Snapshot {
            derived,
            membership,
            ..
        } = self.store_view.snapshot();
        let mut nodes = self.nodes();
        let now = self.clock.now();
        let is_warming_up = self.started.elapsed() < WARM_UP;

        let mut candidates = Vec::new();
        for member in membership.admission.members() {
            let mut willing = nodes.remove(&member).unwrap_or_default();
            willing.retain(|node| node.keeps_copies);
            // A new node has only a few catalogs. If only those counted, it would keep every set.
            let is_awaited = is_warming_up && derived.head(&member).is_none();
            let is_silent = derived
                .publisher(&member)
                .is_some_and(|known| known.is_silent(now));

            if !is_silent && (is_awaited || !willing.is_empty()) {
                let has_address = willing
                    .iter()
                    .any(|node| !node.contact.addresses().is_empty());
                candidates.push(Keeper {
                    member,
                    has_address,
                });
            }
        }
        candidates
    }

    /// Returns the nodes of each member. The charter supplies what a trustee's entry does not say.
    pub(super) fn nodes(&self) -> BTreeMap<PublisherId, Vec<MemberNode>> {
        let snapshot = self.store_view.snapshot();
        let mut nodes = self.book.member_nodes();
        for (publisher, contact) in &self.book.trustee_nodes(&snapshot) {
            let publisher_nodes = nodes.entry(*publisher).or_default();
            match publisher_nodes
                .iter_mut()
                .find(|node| node.contact.peer() == contact.peer())
            {
                Some(node) if node.contact.addresses().is_empty() => {
                    node.contact = contact.clone();
                }
                Some(_) => {}
                None => publisher_nodes.push(MemberNode {
                    contact: contact.clone(),
                    // A founder passes files on before it has published anything.
                    keeps_copies: snapshot.derived.head(publisher).is_none(),
                }),
            }
        }
        nodes
    }
}
