//! The durable state of a simulated node. It models `kreisnetz-store`, and a test in
//! `store/repair.rs` compares the model with the real store.
//!
//! The initial catalogs are shared through one [`InitialState`], and each node keeps only what it
//! has stored during the run. Otherwise thousands of nodes with all catalogs would not fit into
//! memory.

mod repair;

use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::sync::Arc;

use kreisnetz_catalog::{Chain, Conflict, Head, Rank, is_fork, parse_head};
use kreisnetz_entries::EntryKey;
use kreisnetz_entries::Slug;
use kreisnetz_identity::{Digest, PublisherId, Signed, Timestamp, Verified};
use kreisnetz_protocol::Knowledge;
use kreisnetz_store::{HISTORY_HEADS_MAX, LOSERS_MAX};

use super::cast::{Cast, NodeId};
use super::signed_catalog::SignedCatalog;

pub(crate) use self::repair::Repair;

/// The catalogs that every node starts with.
#[derive(Debug)]
pub(crate) struct InitialState {
    catalogs: Vec<Arc<SignedCatalog>>,
    /// The engine state that corresponds to the initial catalogs, or `None` if nodes start empty.
    knowledge: Option<Knowledge>,
    digest: Digest,
}

/// One node's durable state.
#[derive(Clone, Debug)]
pub(crate) struct Store {
    initial_state: Arc<InitialState>,
    /// Catalogs stored during the run, per publisher, oldest first.
    catalogs: BTreeMap<NodeId, VecDeque<Arc<SignedCatalog>>>,
    identities: BTreeSet<NodeId>,
    conflicts: BTreeMap<NodeId, Conflict>,
    /// Catalogs that lost a fork, by publisher, oldest first. They never expire here, because
    /// simulations are shorter than the retention period.
    losers: BTreeMap<NodeId, VecDeque<Arc<SignedCatalog>>>,
    /// Digests of the heads that this machine has signed or merged.
    merged: BTreeSet<Digest>,
    /// Publishers whose initial catalog was deleted.
    deleted: BTreeSet<NodeId>,
    /// The stored charter, if the scenario uses one.
    pub(crate) charter: Option<Arc<Chain>>,
    /// Former members whose catalog is still stored, and when this node noticed that each had left.
    pub(crate) former: BTreeMap<NodeId, Timestamp>,
    pub(crate) files: BTreeMap<Digest, Holding>,
}

/// Reason for storing a file.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub(crate) enum Holding {
    Own,
    /// A keeper's copy, with its rank among the keepers.
    Keeper(usize),
    /// A spare copy, which is deleted if space runs short.
    Spare,
}

impl InitialState {
    /// Creates the initial state. `catalogs` must be empty, or contain one catalog per publisher in
    /// index order.
    pub(crate) fn new(cast: &Cast, catalogs: Vec<Arc<SignedCatalog>>) -> Arc<Self> {
        let digests: Vec<u8> = catalogs
            .iter()
            .flat_map(|held| *held.head.digest().as_bytes())
            .collect();
        let identities = cast
            .all()
            .take(catalogs.len())
            .map(|node| Arc::clone(&cast.part(node).identity));
        let heads = catalogs.iter().map(|held| Arc::clone(&held.head));
        let knowledge =
            (!catalogs.is_empty()).then(|| Knowledge::new(cast.network, identities, heads, []));
        Arc::new(Self {
            knowledge,
            digest: Digest::of(&digests),
            catalogs,
        })
    }

    pub(crate) fn catalogs(&self) -> &[Arc<SignedCatalog>] {
        &self.catalogs
    }
}

impl Store {
    pub(crate) fn new(initial_state: Arc<InitialState>, own: NodeId) -> Self {
        let first = initial_state.catalogs.get(own.index());
        Self {
            merged: first.map(|own| own.head.digest()).into_iter().collect(),
            initial_state,
            catalogs: BTreeMap::new(),
            identities: BTreeSet::from([own]),
            conflicts: BTreeMap::new(),
            losers: BTreeMap::new(),
            deleted: BTreeSet::new(),
            charter: None,
            former: BTreeMap::new(),
            files: BTreeMap::new(),
        }
    }

    /// Stores a newer version of a publisher's catalog.
    pub(crate) fn put(&mut self, publisher: NodeId, catalog: Arc<SignedCatalog>) {
        if self
            .rank(publisher)
            .is_some_and(|held| held.epoch < catalog.head.epoch)
        {
            self.conflicts.remove(&publisher);
            self.losers.remove(&publisher);
        }
        push(
            self.catalogs.entry(publisher).or_default(),
            catalog,
            HISTORY_HEADS_MAX,
        );
    }

    /// Deletes a publisher's catalog but keeps its identity. Returns whether a catalog was stored.
    pub(crate) fn delete(&mut self, publisher: NodeId) -> bool {
        let was_held = self.catalog(publisher).is_some();
        self.deleted.insert(publisher);
        self.catalogs.remove(&publisher);
        self.conflicts.remove(&publisher);
        self.losers.remove(&publisher);
        self.former.remove(&publisher);
        was_held
    }

    pub(crate) fn blocked_slugs(&self, publisher: &PublisherId) -> BTreeSet<Slug> {
        let blocked = self.charter.iter().flat_map(|chain| &chain.blocked_entries);
        blocked
            .filter(
                |EntryKey {
                     publisher: blocked, ..
                 }| blocked == publisher,
            )
            .map(|EntryKey { slug, .. }| slug.clone())
            .collect()
    }

    pub(crate) fn delete_blocked_entries(&mut self, publisher: NodeId) {
        if let Some(held) = self.catalog(publisher) {
            let rest = Arc::new(held.without(&self.blocked_slugs(&held.head.publisher)));
            self.catalogs.insert(publisher, VecDeque::from([rest]));
        }
    }

    /// Keeps a copy of the publisher's stored catalog if that catalog and `winner` are on different
    /// sides of a fork.
    pub(crate) fn keep_if_forked(&mut self, publisher: NodeId, winner: &SignedCatalog) {
        if let Some(held) = self.catalog(publisher).cloned()
            && is_fork((&held.head, &held.leaves), (&winner.head, &winner.leaves))
        {
            push(self.losers.entry(publisher).or_default(), held, LOSERS_MAX);
        }
    }

    pub(crate) fn losers(&self) -> Vec<Signed<Head>> {
        let losers = self.losers.values().flatten();
        losers
            .filter_map(|loser| parse_head(loser.head.bytes()).ok())
            .collect()
    }

    pub(crate) fn loser_digests(&self, publisher: NodeId) -> Vec<Digest> {
        let losers = self.losers.get(&publisher).into_iter().flatten();
        losers.map(|loser| loser.head.digest()).collect()
    }

    pub(crate) fn loser(&self, head: &Digest) -> Option<&Arc<SignedCatalog>> {
        let mut losers = self.losers.values().flatten();
        losers.find(|loser| loser.head.digest() == *head)
    }

    pub(crate) fn keep_identity(&mut self, publisher: NodeId) {
        self.identities.insert(publisher);
    }

    pub(crate) fn put_conflict(&mut self, publisher: NodeId, conflict: Conflict) {
        let epoch = self.rank(publisher).map(|held| held.epoch);
        if epoch == Some(conflict.position().epoch)
            && self
                .conflict(publisher)
                .is_none_or(|held| conflict.supersedes(held))
        {
            self.conflicts.insert(publisher, conflict);
        }
    }

    pub(crate) fn conflict(&self, publisher: NodeId) -> Option<&Conflict> {
        self.conflicts.get(&publisher)
    }

    /// Returns the conflict between `head` and a stored head, if there is one.
    pub(crate) fn find_conflict(
        &self,
        publisher: NodeId,
        head: &Verified<Head>,
    ) -> Option<Conflict> {
        let first = self.initial_state.catalogs.get(publisher.index());
        let history = first
            .into_iter()
            .chain(self.catalogs.get(&publisher).into_iter().flatten());
        let other = history
            .rev()
            .find(|held| held.head.position() == head.position())?;
        Conflict::between(head, &other.head)
    }

    /// Returns the state with which the node's engine starts.
    pub(crate) fn knowledge(&self, cast: &Cast) -> Knowledge {
        let is_untouched = self.catalogs.is_empty()
            && self.conflicts.is_empty()
            && self.deleted.is_empty()
            && self.identities.len() == 1;
        if is_untouched && let Some(shared) = &self.initial_state.knowledge {
            return shared.clone();
        }

        let identities = cast
            .all()
            .filter(|other| self.knows(*other))
            .map(|other| Arc::clone(&cast.part(other).identity));
        let heads = cast
            .all()
            .filter_map(|other| self.catalog(other))
            .map(|held| Arc::clone(&held.head));
        Knowledge::new(
            cast.network,
            identities,
            heads,
            self.conflicts.values().cloned(),
        )
    }

    pub(crate) fn catalog(&self, publisher: NodeId) -> Option<&Arc<SignedCatalog>> {
        if let Some(newest) = self.catalogs.get(&publisher).and_then(VecDeque::back) {
            return Some(newest);
        }
        if self.deleted.contains(&publisher) {
            return None;
        }
        self.initial_state.catalogs.get(publisher.index())
    }

    pub(crate) fn rank(&self, publisher: NodeId) -> Option<Rank> {
        self.catalog(publisher).map(|held| held.rank())
    }

    pub(crate) fn knows(&self, publisher: NodeId) -> bool {
        self.identities.contains(&publisher)
            || publisher.index() < self.initial_state.catalogs.len()
    }

    /// Returns the newest catalog of each publisher whose catalog changed during the run.
    pub(crate) fn stored_during_run(&self) -> impl Iterator<Item = (NodeId, &Arc<SignedCatalog>)> {
        self.catalogs
            .iter()
            .filter_map(|(publisher, kept)| Some((*publisher, kept.back()?)))
    }

    pub(crate) fn state(&self) -> Digest {
        let mut bytes = self.initial_state.digest.as_bytes().to_vec();
        for (publisher, held) in self.stored_during_run() {
            bytes.extend(publisher.0.to_be_bytes());
            bytes.extend(held.head.digest().as_bytes());
        }
        for publisher in &self.identities {
            bytes.extend(publisher.0.to_be_bytes());
        }
        for conflict in self.conflicts.values() {
            bytes.extend(conflict.id().as_bytes());
        }
        if let Some(chain) = &self.charter {
            bytes.extend(chain.digest().as_bytes());
        }
        for file in self.files.keys() {
            bytes.extend(file.as_bytes());
        }

        Digest::of(&bytes)
    }

    /// Drops a publisher's newest catalog to simulate data loss. Only used to test the checker.
    #[cfg(test)]
    pub(crate) fn lose_newest(&mut self, publisher: NodeId) {
        if let Some(kept) = self.catalogs.get_mut(&publisher) {
            kept.pop_back();
        }
    }
}

/// Appends `catalog` to `list`. Drops the oldest catalog if the list then exceeds `limit`.
fn push(list: &mut VecDeque<Arc<SignedCatalog>>, catalog: Arc<SignedCatalog>, limit: usize) {
    list.push_back(catalog);
    if list.len() > limit {
        list.pop_front();
    }
}
