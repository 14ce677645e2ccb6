//! Models asset files as sets of digests, which keepers copy from running nodes.
//!
//! This model runs only after the network has converged, so the view of any single node is
//! representative.

use std::collections::BTreeMap;

use kreisnetz_catalog::{Keeper, SILENT_AFTER_SECONDS, keepers};
use kreisnetz_identity::Digest;

use super::World;
use crate::sim::cast::NodeId;
use crate::sim::clock::moment;
use crate::sim::store::Holding;

/// The published files. The value is `true` if all publishers of the file have long been inactive.
type Live = BTreeMap<Digest, bool>;

impl World {
    pub(super) fn is_silent(&self, observer: NodeId, publisher: NodeId) -> bool {
        let observer = self.node(observer);
        let now = moment(self.now, observer.skew).wall;
        let held = observer.store.catalog(publisher);
        held.is_none_or(|held| now.since(held.head.issued) > SILENT_AFTER_SECONDS)
    }

    fn candidates(&self, observer: NodeId) -> Vec<Keeper> {
        let members = self.members(&self.admission(observer));
        let active = members
            .into_iter()
            .filter(|member| !self.is_silent(observer, *member));
        let candidate = |member| Keeper {
            member: self.cast.publisher(member),
            has_address: true,
        };
        active.map(candidate).collect()
    }

    /// Returns the publisher and the file of each live entry.
    pub(super) fn live_files(&self, observer: NodeId) -> Vec<(NodeId, Digest)> {
        let mut files = Vec::new();
        for member in self.members(&self.admission(observer)) {
            if let Some(held) = self.node(observer).store.catalog(member) {
                files.extend(held.assets().map(|asset| (member, asset.file)));
            }
        }
        files
    }

    /// Returns the other members that have `file` and are reachable from `node`.
    pub(super) fn holders(&self, node: NodeId, file: &Digest) -> impl Iterator<Item = NodeId> {
        let admission = self.admission(node);
        self.cast.all().filter(move |holder| {
            *holder != node
                && self.node(*holder).store.files.contains_key(file)
                && self.may_connect(node, *holder)
                && self.is_member(&admission, *holder)
        })
    }

    /// Deletes files that are no longer published. Each remaining file is then fetched by the nodes
    /// responsible for it.
    pub(super) fn keep_files(&mut self, observer: NodeId, files_per_gib: u64) {
        let assets = self.live_files(observer);
        let candidates = self.candidates(observer);

        let mut live = Live::new();
        for (publisher, file) in &assets {
            *live.entry(*file).or_insert(true) &= self.is_silent(observer, *publisher);
        }
        for node in self.nodes.iter_mut().filter(|node| node.is_up()) {
            node.store.files.retain(|file, _| live.contains_key(file));
        }

        let mut wanted = BTreeMap::new();
        for (publisher, file) in assets {
            if self.fetch(publisher, file, Holding::Own) {
                wanted.insert((publisher, file), Holding::Own);
            }

            let id = self.cast.publisher(publisher);
            for (rank, keeper) in keepers(&file, &id, &candidates).iter().enumerate() {
                let holding = Holding::Keeper(rank);
                if let Some(node) = self.cast.number(&keeper.member)
                    && self.has_space(node, (&file, rank), &live, files_per_gib)
                    && self.fetch(node, file, holding)
                {
                    wanted.entry((node, file)).or_insert(holding);
                }
            }
        }

        for (id, node) in self.cast.all().zip(&mut self.nodes) {
            if node.is_up() {
                for (file, holding) in &mut node.store.files {
                    *holding = *wanted.get(&(id, *file)).unwrap_or(&Holding::Spare);
                }
            }
        }
    }

    /// Returns whether `node` has room for `file`, deleting a spare copy or one of a later `rank` if
    /// necessary.
    fn has_space(
        &mut self,
        node: NodeId,
        (file, rank): (&Digest, usize),
        live: &Live,
        files_per_gib: u64,
    ) -> bool {
        // The nodes have between 1 and 4 GiB.
        let capacity = (1 + u64::from(node.0 % 4)) * files_per_gib;
        if !self.node(node).is_up() || capacity == 0 {
            return false;
        }

        let files = &mut self.node_mut(node).store.files;
        let used = files
            .values()
            .filter(|holding| **holding != Holding::Own)
            .count();
        if files.contains_key(file) || (used as u64) < capacity {
            return true;
        }

        // The lowest priority is deleted first: spare copies before a keeper's, and among the
        // spare copies, those with an active publisher.
        let priority = |(file, holding): (&Digest, &Holding)| match holding {
            Holding::Spare => Some(((0, usize::from(live.get(file) == Some(&true))), *file)),
            Holding::Keeper(other) if *other > rank => Some(((1, usize::MAX - other), *file)),
            Holding::Keeper(_) | Holding::Own => None,
        };
        let Some((_, spare)) = files.iter().filter_map(priority).min() else {
            self.count("files refused by a full keeper", 1);
            return false;
        };
        files.remove(&spare);
        self.count("spare copies deleted for space", 1);
        true
    }

    /// Fetches a file if it is available. Returns whether the node is running and now has the file.
    fn fetch(&mut self, node: NodeId, file: Digest, holding: Holding) -> bool {
        let state = self.node(node);
        let is_held = state.is_up()
            && (state.store.files.contains_key(&file)
                || self.holders(node, &file).next().is_some());
        if is_held {
            let held = self
                .node_mut(node)
                .store
                .files
                .entry(file)
                .or_insert(holding);
            if *held != Holding::Own {
                *held = holding;
            }
        }
        is_held
    }
}
