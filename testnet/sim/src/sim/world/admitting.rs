//! Runs admission on each node, lets a network grow by vouches, and compares the nodes' results.

use std::sync::Arc;

use kreisnetz_catalog::Admission;
use kreisnetz_catalog::admission::{Register, VOUCHES_MAX};
use kreisnetz_entries::Vouch;

use super::{World, checkpoint};
use crate::sim::cast::NodeId;
use crate::sim::clock::{DAY, Micros, SECOND};
use crate::sim::event::Event;
use crate::sim::invariants::{Invariant, Violation};
use crate::sim::rng::SimRng;
use crate::sim::trust::Trust;
use crate::sim::vouch_schedule::{Author, VouchSchedule};
use crate::sim::vouches;

/// Delay before a node recomputes the membership. The real node uses the same delay to batch
/// changes.
const GATHERED: Micros = SECOND;

impl World {
    pub(super) fn plan_vouching(&mut self, rng: &mut SimRng) {
        if self.scenario.synced {
            return;
        }
        let Some(vouching) = self.scenario.vouching.clone() else {
            return;
        };

        let newcomers: Vec<NodeId> = self.cast.initial().skip(vouching.founders).collect();
        let newcomers = rng.draw(&newcomers, newcomers.len());
        self.vouch_schedule = Some(VouchSchedule::new(&newcomers, vouching.arrive_over_days));
        self.plan(DAY, Event::VouchingDay);
    }

    /// Computes membership from the store when a node starts.
    pub(super) fn load_trust(&mut self, node: NodeId) {
        let store = &self.nodes[node.index()].store;
        let Some(chain) = &store.charter else {
            return;
        };

        let mut trust = Trust::new(chain.current());
        for publisher in self.cast.all().filter(|other| store.knows(*other)) {
            trust.learn(&self.cast.part(publisher).identity);
            if let Some(held) = store.catalog(publisher) {
                trust.set_vouches(held.head.publisher, held.vouches());
            }
        }
        #[cfg(test)]
        if self.injected_bug == Some(super::InjectedBug::AdmitsFalseIdentity) {
            let sybil = self.cast.publisher(NodeId::of(self.cast.real()));
            trust.admit_falsely(chain.current(), sybil);
        }
        trust.run(&mut self.outcomes);
        self.node_mut(node).trust = Some(trust);
    }

    pub(super) fn admission(&self, node: NodeId) -> Arc<Admission> {
        let trust = self.node(node).trust.as_ref();
        Arc::clone(trust.map_or(&self.cast.admission, |trust| &trust.outcome().admission))
    }

    /// Returns a copy of the data from which `node` computes the membership.
    pub(super) fn register(&self, node: NodeId) -> Register {
        let trust = self.node(node).trust.as_ref();
        trust.map(Trust::register).cloned().unwrap_or_default()
    }

    pub(super) fn is_member(&self, admission: &Admission, node: NodeId) -> bool {
        admission.membership(&self.cast.publisher(node)).is_member()
    }

    pub(super) fn members(&self, admission: &Admission) -> Vec<NodeId> {
        let members = admission.members();
        members.filter_map(|id| self.cast.number(&id)).collect()
    }

    pub(super) fn keep_identity(&mut self, node: NodeId, publisher: NodeId) {
        let state = &mut self.nodes[node.index()];
        state.store.keep_identity(publisher);
        let identity = &self.cast.part(publisher).identity;
        if state
            .trust
            .as_mut()
            .is_some_and(|trust| trust.learn(identity))
        {
            self.plan_admission(node);
        }
    }

    pub(super) fn set_vouches(&mut self, node: NodeId, author: NodeId, vouches: &[Vouch]) {
        let author = self.cast.publisher(author);
        let trust = self.node_mut(node).trust.as_mut();
        if trust.is_some_and(|trust| trust.set_vouches(author, vouches)) {
            self.plan_admission(node);
        }
    }

    fn plan_admission(&mut self, node: NodeId) {
        if let Some(trust) = &mut self.node_mut(node).trust
            && !trust.is_planned
        {
            trust.is_planned = true;
            self.plan(self.now + GATHERED, Event::Admit { node });
        }
    }

    /// Recomputes the membership on a node, and notifies its engine of the changes.
    pub(super) fn admit(&mut self, node: NodeId) {
        let Some(trust) = self.nodes[node.index()].trust.as_mut() else {
            return;
        };
        let before = trust.run(&mut self.outcomes);
        let after = trust.outcome().clone();

        let has_other_members = before.admission != after.admission;
        if has_other_members && !self.node(node).is_suspect {
            self.check_members(node, &before.admission, &after.admission);
        }
        if has_other_members || before.needed_identities != after.needed_identities {
            self.send_view(node);
        }
    }

    fn check_members(&mut self, node: NodeId, before: &Admission, after: &Admission) {
        if self.scenario.sybil.is_some() {
            let is_false = |member: &NodeId| self.cast.is_false(*member);
            let count = self.members(after).into_iter().filter(is_false).count();
            self.false_members = self.false_members.max(count);
        }
        if self.vouch_schedule.is_some()
            && let Some(lapsed) = before.lapsed_in(after).first()
        {
            let what = format!("{lapsed} lapsed: {:?}", after.reason(lapsed));
            let at_node = checkpoint(&self.cast, node, self.now);
            self.checker.violated(Invariant::StaysMember, at_node, what);
        }
    }

    /// Publishes the day's vouches for newly arrived counties.
    pub(super) fn vouching_day(&mut self) {
        let Some(vouching) = self.scenario.vouching.clone() else {
            return;
        };

        let author = |node: NodeId| {
            let trust = self.node(node).trust.as_ref()?;
            let own = self.cast.publisher(node);
            let left = VOUCHES_MAX.saturating_sub(trust.register().vouches_by(&own).len());
            trust.is_member(&own).then_some(Author { node, left })
        };
        let mut authors: Vec<Author> = self.honest().filter_map(author).collect();

        let today = self.now / DAY;
        let matches = match &mut self.vouch_schedule {
            Some(schedule) => schedule.of_day(&self.cast, today, &mut authors),
            None => Vec::new(),
        };
        for (author, newcomer) in matches {
            self.vouch(author, newcomer);
        }
        self.plan(self.now + vouching.every_days * DAY, Event::VouchingDay);
    }

    /// Makes `author` publish a vouch for `subject`.
    pub(super) fn vouch(&mut self, author: NodeId, subject: NodeId) {
        self.keep_identity(author, subject);
        self.send_view(author);
        self.submit(author, vouches::put(&self.cast, subject));
    }

    /// Checks that all nodes agree on the membership and that it includes every honest county. Does
    /// nothing without a vouch schedule.
    pub(super) fn check_admission(&mut self) -> Result<(), Violation> {
        if self.vouch_schedule.is_none() {
            return Ok(());
        }
        if let Some((node, what)) = self.disagreement() {
            return Err(self.failure(Invariant::Agreement, node, &what));
        }
        let admission = self.admission(NodeId(0));
        self.count("members", admission.members().count());
        match self
            .honest()
            .find(|node| !self.is_member(&admission, *node))
        {
            Some(missing) => Err(self.failure(Invariant::StaysMember, missing, "no member")),
            None => Ok(()),
        }
    }

    /// Returns a running node that has not converged yet, and the reason.
    pub(super) fn disagreement(&self) -> Option<(NodeId, String)> {
        let running = || self.cast.all().filter(|node| self.node(*node).is_up());
        let first = running().next()?;
        let charter = |node: NodeId| Some(self.node(node).store.charter.as_ref()?.digest());
        let admission = self.admission(first);
        let name = self.cast.name(first);
        let catalogs: Vec<_> = self
            .members(&admission)
            .into_iter()
            .map(|member| (member, self.node(first).store.rank(member)))
            .collect();

        let difference = |node: NodeId| {
            let state = self.node(node);
            if state.drafts.is_some() || state.trust.iter().any(|trust| trust.is_planned) {
                return Some("it is still busy".to_owned());
            }
            if charter(node) != charter(first) {
                return Some(format!("its charter is not that of {name}"));
            }
            let other = self.admission(node);
            if !Arc::ptr_eq(&other, &admission) && !other.members().eq(admission.members()) {
                return Some(format!("its members are not those of {name}"));
            }
            None
        };

        let other_catalog = |node: NodeId| {
            let store = &self.node(node).store;
            let (member, rank) = catalogs
                .iter()
                .find(|(member, rank)| store.rank(*member) != *rank)?;
            let held = store.rank(*member);
            let member = self.cast.name(*member);
            Some(format!(
                "it holds {held:?} of {member}, {name} holds {rank:?}"
            ))
        };

        // Compare catalogs last, since that is the most expensive check.
        running()
            .find_map(|node| Some((node, difference(node)?)))
            .or_else(|| running().find_map(|node| Some((node, other_catalog(node)?))))
    }
}
