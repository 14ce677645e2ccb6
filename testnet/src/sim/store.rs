//! The durable state of a simulated node, which survives a crash. It follows the rules of
//! `kreisnetz-store`; a test in `store/repair.rs` compares the two.
//!
//! Catalogs that everybody held when the run began lie in one [`InitialState`]; a node keeps only what it
//! stored since. Eleven thousand nodes with eleven thousand catalogs each fit into memory only so.

mod repair;

use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::sync::Arc;

use kreisnetz_catalog::{Chain, Conflict, Head, Rank, is_fork, parse_head};
use kreisnetz_entries::Slug;
use kreisnetz_identity::{Digest, PublisherId, Signed, Timestamp, Verified};
use kreisnetz_protocol::Knowledge;
use kreisnetz_store::{HISTORY_HEADS_MAX, LOSERS_MAX};

use super::cast::{Cast, NodeId};
use super::signed_catalog::SignedCatalog;

pub(crate) use self::repair::Repair;

/// What every node held at the beginning.
#[derive(Debug)]
pub(crate) struct InitialState {
    catalogs: Vec<Arc<SignedCatalog>>,
    /// The same as an engine knows it; nothing where nodes begin empty.
    knowledge: Option<Knowledge>,
    digest: Digest,
}

/// One node's durable state.
#[derive(Clone, Debug)]
pub(crate) struct Store {
    initial_state: Arc<InitialState>,
    /// The catalogs kept of each publisher since, the newest last.
    catalogs: BTreeMap<NodeId, VecDeque<Arc<SignedCatalog>>>,
    identities: BTreeSet<NodeId>,
    conflicts: BTreeMap<NodeId, Conflict>,
    /// Catalogs that lost a fork, oldest first. No run lasts until they expire.
    losers: BTreeMap<NodeId, VecDeque<Arc<SignedCatalog>>>,
    /// Digests of the own heads that this machine has signed or merged.
    merged: BTreeSet<Digest>,
    /// Publishers whose initial catalog was deleted.
    deleted: BTreeSet<NodeId>,
    /// `None` if the nodes do not run admission.
    pub(crate) charter: Option<Arc<Chain>>,
    /// Former members whose catalogs are held, with the time at which that was first noticed.
    pub(crate) former: BTreeMap<NodeId, Timestamp>,
    pub(crate) files: BTreeMap<Digest, Holding>,
}

/// Why a node holds a file.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub(crate) enum Holding {
    Own,
    Stewarded,
    /// The copy of a former steward, which is deleted if space is short.
    Spare,
}

impl InitialState {
    /// Takes one catalog of every publisher, in the order of the cast; or none.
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

    /// Replaces the catalog of a publisher by a higher one.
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

    /// Deletes the catalog of a publisher, but not its identity. Returns whether one was held.
    pub(crate) fn delete(&mut self, publisher: NodeId) -> bool {
        let was_held = self.catalog(publisher).is_some();
        self.deleted.insert(publisher);
        self.catalogs.remove(&publisher);
        self.conflicts.remove(&publisher);
        self.losers.remove(&publisher);
        self.former.remove(&publisher);
        was_held
    }

    /// Returns the slugs of a publisher that the charter blocks.
    pub(crate) fn blocked_slugs(&self, publisher: &PublisherId) -> BTreeSet<Slug> {
        let blocked = self.charter.iter().flat_map(|chain| &chain.blocked_entries);
        blocked
            .filter(|(blocked, _)| blocked == publisher)
            .map(|(_, slug)| slug.clone())
            .collect()
    }

    /// Deletes the bytes of a publisher's blocked entries.
    pub(crate) fn delete_blocked_entries(&mut self, publisher: NodeId) {
        if let Some(held) = self.catalog(publisher) {
            let rest = Arc::new(held.without(&self.blocked_slugs(&held.head.publisher)));
            self.catalogs.insert(publisher, VecDeque::from([rest]));
        }
    }

    /// Keeps the held catalog as a loser if `winner` does not descend from it.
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
                .is_none_or(|held| conflict.replaces(held))
        {
            self.conflicts.insert(publisher, conflict);
        }
    }

    pub(crate) fn conflict(&self, publisher: NodeId) -> Option<&Conflict> {
        self.conflicts.get(&publisher)
    }

    /// Returns the conflict between a head and the one at its position in the history.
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
        Conflict::of(head, &other.head)
    }

    /// Returns what an engine starts with. It shares memory with all others if nothing was stored.
    pub(crate) fn knowledge(&self, cast: &Cast) -> Knowledge {
        let is_untouched = self.catalogs.is_empty()
            && self.conflicts.is_empty()
            && self.deleted.is_empty()
            && self.identities.len() == 1;
        if let Some(shared) = self
            .initial_state
            .knowledge
            .as_ref()
            .filter(|_| is_untouched)
        {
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
        let since = self.catalogs.get(&publisher).and_then(VecDeque::back);
        since.or_else(|| {
            let initial = self.initial_state.catalogs.get(publisher.index());
            initial.filter(|_| !self.deleted.contains(&publisher))
        })
    }

    pub(crate) fn rank(&self, publisher: NodeId) -> Option<Rank> {
        self.catalog(publisher).map(|held| held.rank())
    }

    pub(crate) fn knows(&self, publisher: NodeId) -> bool {
        self.identities.contains(&publisher)
            || publisher.index() < self.initial_state.catalogs.len()
    }

    /// Returns what this node stored since the beginning, the newest of each publisher.
    pub(crate) fn since_ground(&self) -> impl Iterator<Item = (NodeId, &Arc<SignedCatalog>)> {
        self.catalogs
            .iter()
            .filter_map(|(publisher, kept)| Some((*publisher, kept.back()?)))
    }

    /// Returns the digest of all that is durable.
    pub(crate) fn state(&self) -> Digest {
        let mut bytes = self.initial_state.digest.as_bytes().to_vec();
        for (publisher, held) in self.since_ground() {
            bytes.extend(publisher.0.to_be_bytes());
            bytes.extend(held.head.digest().as_bytes());
        }
        bytes.extend(
            self.identities
                .iter()
                .flat_map(|publisher| publisher.0.to_be_bytes()),
        );
        bytes.extend(
            self.conflicts
                .values()
                .flat_map(|conflict| *conflict.id().as_bytes()),
        );
        bytes.extend(
            self.charter
                .iter()
                .flat_map(|chain| *chain.digest().as_bytes()),
        );
        bytes.extend(self.files.keys().flat_map(|file| *file.as_bytes()));
        Digest::of(&bytes)
    }

    /// Loses the newest catalog of a publisher as no store may: for the tests of the checker alone.
    #[cfg(test)]
    pub(crate) fn lose_newest(&mut self, publisher: NodeId) {
        if let Some(kept) = self.catalogs.get_mut(&publisher) {
            kept.pop_back();
        }
    }
}

/// Appends a catalog, and drops the oldest one beyond the limit.
fn push(list: &mut VecDeque<Arc<SignedCatalog>>, catalog: Arc<SignedCatalog>, limit: usize) {
    list.push_back(catalog);
    if list.len() > limit {
        list.pop_front();
    }
}
