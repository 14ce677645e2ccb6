//! Equivocation: signs two branches with the same sequence numbers, one for each half of the
//! network.

use std::collections::BTreeMap;

use kreisnetz_catalog::Since;
use kreisnetz_protocol::Request;

use super::{Action, Adversary, AttackContext, Reply};
use crate::sim::cast::NodeId;
use crate::sim::clock::{Micros, SECOND, moment};
use crate::sim::entries;
use crate::sim::signed_catalog::{Draft, SignedCatalog};

/// Delay between consecutive heads of a branch.
const PACE: Micros = 20 * SECOND;

/// An attacker that shows each half of the network a different version of its catalog.
#[derive(Debug)]
pub(super) struct Equivocator {
    branches: [Vec<SignedCatalog>; 2],
    heads: usize,
    /// Nodes below this index see one branch of the fork, and the rest see the other. If `None`,
    /// even and odd nodes see different branches.
    border: Option<NodeId>,
    next: Micros,
    /// Length of the branch last announced to each peer.
    announced: BTreeMap<NodeId, usize>,
}

impl Equivocator {
    /// Creates an attacker that forks its catalog into two branches of one head each.
    pub(super) const fn single_head() -> Self {
        Self {
            branches: [Vec::new(), Vec::new()],
            heads: 1,
            border: None,
            next: 0,
            announced: BTreeMap::new(),
        }
    }

    /// Creates an attacker that forks its catalog into two branches of three heads each.
    pub(super) fn several_heads(nodes: usize) -> Self {
        Self {
            branches: [Vec::new(), Vec::new()],
            heads: 3,
            border: Some(NodeId::of(nodes / 2)),
            next: 0,
            announced: BTreeMap::new(),
        }
    }

    fn half(&self, peer: NodeId) -> usize {
        let is_first = self
            .border
            .map_or(peer.0.is_multiple_of(2), |border| peer < border);
        if is_first { 0 } else { 1 }
    }

    fn extend_branches(&mut self, context: &AttackContext<'_>) {
        for (number, branch) in self.branches.iter_mut().enumerate() {
            let before = branch
                .last()
                .or_else(|| context.store.catalog(context.me).map(AsRef::as_ref));
            let Some(before) = before else { return };

            let title = ["die eine Fassung", "die andere Fassung"][number];
            let draft = Draft {
                changes: before
                    .leaves
                    .first()
                    .map(|leaf| entries::put(leaf.slug().clone(), title))
                    .into_iter()
                    .collect(),
                issued: moment(context.now, 0).wall,
            };
            if let Ok(held) =
                SignedCatalog::sign(&context.cast.part(context.me).signer, Some(before), draft)
            {
                branch.push(held);
            }
        }
    }

    /// Announces the newest head of the branch assigned to peer `to`, unless that peer has already
    /// been told about it.
    fn announce(&mut self, to: NodeId) -> Option<Action> {
        let branch = &self.branches[self.half(to)];
        let bytes = branch.last()?.head.bytes().to_vec();
        if self.announced.insert(to, branch.len()) == Some(branch.len()) {
            return None;
        }
        Some(Action::Gossip { to, bytes })
    }

    fn newest(&self, peer: NodeId) -> Option<&SignedCatalog> {
        self.branches[self.half(peer)].last()
    }
}

impl Adversary for Equivocator {
    fn act(&mut self, context: &mut AttackContext<'_>) -> Vec<Action> {
        if context.now >= self.next && self.branches[0].len() < self.heads {
            self.next = context.now + PACE;
            self.extend_branches(context);
        }
        context
            .peers
            .iter()
            .filter_map(|to| self.announce(*to))
            .collect()
    }

    fn respond(
        &mut self,
        context: &mut AttackContext<'_>,
        peer: NodeId,
        request: &Request,
    ) -> Option<Reply> {
        let Request::Delta { publisher, since } = request else {
            return None;
        };
        let held = self
            .newest(peer)
            .filter(|held| held.head.publisher == *publisher)?;

        // Scenarios require the engine's merge of the branches to reach every node.
        let is_merged = context
            .store
            .rank(context.me)
            .is_some_and(|own| own.seq > held.head.seq);
        if is_merged || *since >= Some(held.rank()) {
            return None;
        }

        let since = since
            .filter(|since| since.seq < held.head.seq)
            .map_or(Since::Start, |since| Since::Seq(since.seq));
        let respond = context.catalog_cache.serve(held, since);
        Some(Reply::at_once(
            respond.frames.iter().map(|frame| frame.to_vec()).collect(),
        ))
    }
}
