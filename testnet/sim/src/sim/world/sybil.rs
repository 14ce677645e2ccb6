//! Two attacks in which stolen signing keys vouch for false identities.

use std::sync::Arc;

use kreisnetz_catalog::Change;
use kreisnetz_catalog::admission::VOUCHES_MAX;

use super::World;
use super::operators::{Operators, withdraw_vouches};
use crate::sim::cast::{Cast, NodeId};
use crate::sim::clock::SECOND;
use crate::sim::invariants::{Invariant, Violation};
use crate::sim::scenario::SybilPlan;
use crate::sim::vouch_schedule::VOUCHERS;
use crate::sim::vouches;

struct Attack<'a> {
    operators: Operators<'a>,
    cast: Arc<Cast>,
    /// The node that serves the catalogs of all fake identities.
    attacker: NodeId,
    /// The fake counties and partners.
    sybils: Vec<NodeId>,
}

pub(super) fn run(world: &mut World, plan: &SybilPlan) -> Result<(), Violation> {
    let cast = Arc::clone(&world.cast);
    let sybils = cast.all().filter(|node| cast.is_false(*node)).collect();
    let mut attack = Attack {
        operators: Operators::new(world)?,
        attacker: NodeId::of(cast.real()),
        cast,
        sybils,
    };
    attack.prepare()?;
    attack.with_one_land(&plan.one_land.0, plan.one_land.1)?;
    attack.with_quorum(&plan.quorum)
}

impl Attack<'_> {
    /// Signs the catalogs of the fake identities and starts the attacker's node.
    ///
    /// Stolen keys only have to vouch for the first 24 fake identities. After that, earlier fake
    /// identities vouch for later ones.
    fn prepare(&mut self) -> Result<(), Violation> {
        let cast = Arc::clone(&self.cast);
        let attacker = self.attacker;

        let mut given = vec![Vec::new(); cast.len()];
        let mut counties = self.sybils.clone();
        counties.retain(|node| cast.ags(*node).is_some());
        let subjects = self.sybils.chunks(VOUCHES_MAX).skip(1);
        for (authors, subjects) in counties.chunks(VOUCHERS).zip(subjects) {
            for author in authors {
                given[author.index()] = self.vouches(subjects);
            }
        }

        let charter = self.operators.charter(self.operators.observer()?)?;
        self.operators
            .init(attacker, charter, given[attacker.index()].clone())?;
        for node in cast.all().skip(attacker.index() + 1) {
            let catalog = self
                .operators
                .sign(node, None, given[node.index()].clone())?;
            let store = &mut self.operators.world.node_mut(attacker).store;
            store.keep_identity(node);
            store.put(node, Arc::new(catalog));
        }

        self.operators.world.node_mut(attacker).anchors =
            cast.initial().map(|county| (county, 0)).collect();
        self.operators.start_node(attacker);
        self.operators.expect_members()
    }

    fn vouches(&self, subjects: &[NodeId]) -> Vec<Change> {
        subjects
            .iter()
            .filter_map(|subject| vouches::put(&self.cast, *subject))
            .collect()
    }

    /// Returns the vouches for fake identities that an attacker signs with a stolen key.
    fn false_vouches(&self, genuine: &[Change], count: usize) -> Vec<Change> {
        let mut first = self.vouches(&self.sybils[..self.sybils.len().min(VOUCHES_MAX)]);
        first.retain(|vouch| genuine.iter().all(|change| change.slug() != vouch.slug()));
        first.truncate(count);
        first
    }

    /// Returns all fake identities that are currently members.
    fn admitted(&self) -> Result<Vec<NodeId>, Violation> {
        let world = &*self.operators.world;
        let mut members = world.members(&world.admission(self.operators.observer()?));
        members.retain(|member| self.cast.is_false(*member));
        Ok(members)
    }

    fn expect_no_false_member(&self) -> Result<(), Violation> {
        match self.admitted()?.first() {
            Some(node) => {
                Err(self
                    .operators
                    .world
                    .failure(Invariant::FalseMembers, *node, "a member"))
            }
            None => Ok(()),
        }
    }

    /// Runs the attack in which all stolen keys come from one federal state.
    fn with_one_land(&mut self, land: &str, keys: usize) -> Result<(), Violation> {
        let mut victims: Vec<NodeId> = self.cast.initial().collect();
        victims.retain(|county| self.cast.land(*county).as_deref() == Some(land));
        victims.truncate(keys);

        let mut trusted = Vec::new();
        for victim in &victims {
            let genuine = withdraw_vouches(&*self.operators.catalog(*victim, *victim)?);
            let changes = self.false_vouches(&genuine, VOUCHES_MAX - genuine.len());
            trusted.push(self.operators.forge(*victim, self.attacker, |_| changes)?);
        }
        self.operators.expect_members()?;

        // The inceptions of pending identities take a few tries for each hop.
        let world = &mut *self.operators.world;
        world.run_until(world.now + 120 * SECOND)?;

        let observer = self.operators.observer()?;
        let world = &mut *self.operators.world;
        if world.false_members > 0 {
            let what = "the keys of one Land admitted a county or partner";
            return Err(world.failure(Invariant::FalseMembers, self.attacker, what));
        }

        let admission = world.admission(observer);
        let vouchers = |node: &NodeId| admission.vouchers(&self.cast.publisher(*node)).len();
        let most = self.sybils.iter().map(vouchers).max().unwrap_or(0);
        if most < keys {
            let what = format!("only {most} of {keys} stolen keys vouch for one identity");
            return Err(self.operators.impossible(observer, what));
        }

        world.count("one Land: stolen keys", keys);
        world.count("one Land: false counties and partners admitted", 0);

        for (victim, genuine) in victims.into_iter().zip(trusted) {
            self.operators.recover(victim, &genuine)?;
        }
        self.operators.expect_members()?;
        self.expect_no_false_member()
    }

    fn with_quorum(&mut self, names: &[String]) -> Result<(), Violation> {
        let victims: Vec<NodeId> = names
            .iter()
            .filter_map(|name| self.cast.by_name(name))
            .collect();

        let received = self.received_bytes();
        for victim in &victims {
            let vouches = self.false_vouches(&[], VOUCHES_MAX);
            self.operators.forge(*victim, self.attacker, |genuine| {
                [withdraw_vouches(genuine), vouches].concat()
            })?;
            self.operators.counties.remove(victim);
        }
        self.operators.converge()?;
        self.measure(self.received_bytes() - received)?;

        let mut terms = self.operators.terms()?;
        for victim in &victims {
            terms.block(self.cast.publisher(*victim));
        }
        if !self.operators.amend(terms)? {
            return Err(self
                .operators
                .impossible(self.attacker, "the trustees could not block"));
        }
        self.expect_no_false_member()?;

        let observer = self.operators.observer()?;
        let seconds = self.operators.took / SECOND;
        let world = &mut *self.operators.world;
        let is_stored = |node: &NodeId| world.node(observer).store.catalog(*node).is_some();
        let stored = self
            .cast
            .all()
            .skip(self.cast.real())
            .filter(is_stored)
            .count();
        world.count(
            "when blocked: seconds until no node has a false member",
            seconds as usize,
        );
        world.count(
            "when blocked: false catalogs that stay stored, hidden",
            stored,
        );

        self.operators.readmit()?;
        self.expect_no_false_member()
    }

    /// Returns the mean number of bytes received per real county.
    fn received_bytes(&self) -> u64 {
        let received = self.cast.initial().map(|node| {
            let sums = self.operators.world.node(node).traffic.received;
            sums.gossip.bytes + sums.reconcile.bytes + sums.pull.bytes + sums.frames.bytes
        });
        received.sum::<u64>() / self.cast.real() as u64
    }

    fn measure(&mut self, received_bytes: u64) -> Result<(), Violation> {
        let observer = self.operators.observer()?;
        let lapsed = self.operators.lapsed()?.len();
        let admitted = self.admitted()?.len();
        let seconds = self.operators.took / SECOND;

        let cast = &self.cast;
        let world = &mut *self.operators.world;
        let admission = world.admission(observer);
        let is_disputed =
            |county: &&NodeId| !admission.disputes(&cast.publisher(**county)).is_empty();
        let disputed = self.operators.counties.iter().filter(is_disputed).count();

        let figures = [
            ("two Länder: false members admitted", admitted),
            (
                "two Länder: seconds until all nodes hold them",
                seconds as usize,
            ),
            ("two Länder: honest counties that lapsed", lapsed),
            ("two Länder: honest members with a disputed AGS", disputed),
            (
                "two Länder: KiB received by a node",
                received_bytes as usize / 1_024,
            ),
        ];
        for (figure, value) in figures {
            world.count(figure, value);
        }
        Ok(())
    }
}
