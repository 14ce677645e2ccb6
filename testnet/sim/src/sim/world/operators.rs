//! Operator actions in scripted scenarios.
//!
//! Operators base their decisions on what a running node shows. They act one at a time, and the
//! network converges before each action. Silent counties take no action.

use std::cmp::Reverse;
use std::collections::BTreeSet;
use std::sync::Arc;

use kreisnetz_catalog::admission::{Profile, Register, VOUCHES_MAX};
use kreisnetz_catalog::{Admission, Chain, Change, Terms};
use kreisnetz_identity::{SecretKey, Timestamp, next_epoch};

use super::World;
use crate::sim::cast::NodeId;
use crate::sim::clock::{HOUR, Micros, SECOND, moment};
use crate::sim::invariants::{Invariant, Violation};
use crate::sim::rng::SimRng;
use crate::sim::signed_catalog::{Draft, SignedCatalog};
use crate::sim::store::{InitialState, Store};
use crate::sim::vouch_schedule::{LAENDER, VOUCHERS};
use crate::sim::vouches;

/// Maximum time for all running nodes to converge after a step.
const CONVERGED_WITHIN: Micros = 2 * HOUR;
/// Pause before the next step, once the nodes have converged.
const PAUSE: Micros = 30 * SECOND;

pub(super) struct Operators<'a> {
    pub(super) world: &'a mut World,
    pub(super) rng: SimRng,
    /// The current identities of all honest counties, including those that are offline.
    pub(super) counties: BTreeSet<NodeId>,
    /// How long the nodes took to converge after the last step.
    pub(super) took: Micros,
}

impl<'a> Operators<'a> {
    /// Starts the initial nodes.
    pub(super) fn new(world: &'a mut World) -> Result<Self, Violation> {
        world.run_until(PAUSE)?;
        let mut operators = Self {
            rng: SimRng::of(world.seed, "people"),
            counties: world.cast.initial().collect(),
            took: 0,
            world,
        };
        operators.expect_members()?;
        Ok(operators)
    }

    pub(super) fn running(&self) -> Vec<NodeId> {
        self.counties
            .iter()
            .copied()
            .filter(|county| self.world.node(*county).is_up())
            .collect()
    }

    /// Returns an arbitrary running node. After [`Self::converge`], they all have the same state.
    pub(super) fn observer(&self) -> Result<NodeId, Violation> {
        let first = self.running().first().copied();
        first.ok_or_else(|| self.impossible(NodeId(0), "no node is left"))
    }

    pub(super) fn impossible(&self, node: NodeId, why: impl std::fmt::Display) -> Violation {
        self.world
            .failure(Invariant::Script, node, &why.to_string())
    }

    pub(super) fn charter(&self, node: NodeId) -> Result<Arc<Chain>, Violation> {
        let chain = self.world.node(node).store.charter.clone();
        chain.ok_or_else(|| self.impossible(node, "it has no charter"))
    }

    /// Returns a copy of the current charter terms.
    pub(super) fn terms(&self) -> Result<Terms, Violation> {
        Ok(Terms::clone(self.charter(self.observer()?)?.current()))
    }

    pub(super) fn catalog(
        &self,
        node: NodeId,
        of: NodeId,
    ) -> Result<Arc<SignedCatalog>, Violation> {
        let held = self.world.node(node).store.catalog(of).cloned();
        let name = self.world.cast.name(of);
        held.ok_or_else(|| self.impossible(node, format!("it lacks the catalog of {name}")))
    }

    pub(super) fn wall(&self, node: NodeId) -> Timestamp {
        moment(self.world.now, self.world.node(node).skew).wall
    }

    /// Runs the network until all running nodes agree on charter, members and catalogs.
    pub(super) fn converge(&mut self) -> Result<(), Violation> {
        let began = self.world.now;
        loop {
            let step = ((self.world.now - began) / 8).clamp(SECOND, 60 * SECOND);
            self.world.run_until(self.world.now + step)?;
            self.took = self.world.now - began;
            match self.world.disagreement() {
                None => return self.world.run_until(self.world.now + PAUSE),
                Some((node, what)) if self.took > CONVERGED_WITHIN => {
                    return Err(self.world.failure(Invariant::Agreement, node, &what));
                }
                Some(_) => {}
            }
        }
    }

    /// Returns the honest counties that are not members.
    pub(super) fn lapsed(&self) -> Result<Vec<NodeId>, Violation> {
        let admission = self.world.admission(self.observer()?);
        let is_lapsed = |county: &NodeId| !self.world.is_member(&admission, *county);
        Ok(self.counties.iter().copied().filter(is_lapsed).collect())
    }

    /// Runs the network until it has converged, and checks that every honest county is a member.
    pub(super) fn expect_members(&mut self) -> Result<(), Violation> {
        self.converge()?;
        let Some(lapsed) = self.lapsed()?.first().copied() else {
            return Ok(());
        };
        let admission = self.world.admission(self.observer()?);
        let reason = admission.reason(&self.world.cast.publisher(lapsed));
        let what = format!("it is not a member: {reason:?}");
        Err(self.world.failure(Invariant::StaysMember, lapsed, &what))
    }

    /// Picks a random running member who can give `subject` a vouch that counts towards its
    /// admission.
    pub(super) fn find_voucher(
        &mut self,
        register: &Register,
        admission: &Admission,
        subject: NodeId,
    ) -> Option<NodeId> {
        let cast = &self.world.cast;
        let vouchers = admission.vouchers(&cast.publisher(subject));
        let laender: BTreeSet<_> = vouchers
            .iter()
            .filter_map(|voucher| cast.land(cast.number(voucher)?))
            .collect();
        let needs_land = vouchers.len() + 1 >= VOUCHERS && laender.len() < LAENDER;

        let may_vouch = |author: &NodeId| {
            let given = register.vouches_by(&cast.publisher(*author));
            let drafts = self.world.node(*author).drafts.as_ref().map_or(0, Vec::len);
            self.world.is_member(admission, *author)
                && cast.ags(*author) != cast.ags(subject)
                && given.len() + drafts < VOUCHES_MAX
                && !given.contains(&vouches::of(cast, subject))
        };
        let adds_no_land = |author: &NodeId| {
            cast.land(*author)
                .is_some_and(|land| laender.contains(&land))
        };

        let mut candidates: Vec<NodeId> = self.running().into_iter().filter(may_vouch).collect();
        if needs_land && candidates.iter().all(adds_no_land) {
            // Enough trustees can admit a county without a second Land.
            let charter = self.charter(*candidates.first()?).ok()?;
            candidates.retain(|author| charter.trustee(&cast.publisher(*author)).is_some());
        } else if needs_land {
            candidates.retain(|author| !adds_no_land(author));
        }
        self.rng.pick(&candidates).copied()
    }

    /// Makes members vouch for `subjects` until all of them are admitted. Returns `true` on
    /// success.
    pub(super) fn secure(
        &mut self,
        mut register: Register,
        subjects: &[NodeId],
        figure: &'static str,
    ) -> Result<bool, Violation> {
        let cast = Arc::clone(&self.world.cast);
        for identity in subjects.iter().map(|subject| &cast.part(*subject).identity) {
            register.set_identity(identity.publisher(), Profile::from_identity(identity));
        }

        let mut given = 0;
        let is_secured = loop {
            let admission = register.admit();
            let mut missing = subjects.to_vec();
            missing.retain(|subject| !self.world.is_member(&admission, *subject));
            missing.sort_by_key(|subject| {
                Reverse(admission.vouchers(&cast.publisher(*subject)).len())
            });
            let found = missing.iter().find_map(|subject| {
                let author = self.find_voucher(&register, &admission, *subject)?;
                Some((author, *subject))
            });
            let Some((author, subject)) = found else {
                break missing.is_empty();
            };

            self.world.vouch(author, subject);
            let author = cast.publisher(author);
            let vouches = [register.vouches_by(&author), &[vouches::of(&cast, subject)]].concat();
            register.set_vouches(author, vouches);
            given += 1;
        };

        if given > 0 {
            self.world.count(figure, given);
            self.converge()?;
        }
        Ok(is_secured)
    }

    /// Checks that nothing in the catalog of `author` hides a listed member that it has vouched for in
    /// `genuine`. Each of them that is running publishes a change, as it would a recall.
    pub(super) fn expect_listed_members(
        &mut self,
        author: NodeId,
        genuine: &SignedCatalog,
    ) -> Result<(), Violation> {
        let cast = Arc::clone(&self.world.cast);
        let terms = self.terms()?;
        let is_listed = |county: &NodeId| {
            terms
                .starting_points()
                .any(|id| id == cast.publisher(*county))
        };
        let mut listed: Vec<NodeId> = self.counties.iter().copied().filter(is_listed).collect();
        listed.retain(|county| *county != author);

        for county in &listed {
            if self.world.node(*county).is_up()
                && genuine.vouches().contains(&vouches::of(&cast, *county))
            {
                self.world.submit(*county, []);
            }
        }
        self.converge()?;

        let observer = self.observer()?;
        let admission = self.world.admission(observer);
        for county in listed {
            let own = self.world.node(county);
            let held = self.world.node(observer).store.rank(county);
            let is_current = held.is_some() && (!own.is_up() || held == own.store.rank(county));
            if !self.world.is_member(&admission, county) || !is_current {
                return Err(self.world.failure(
                    Invariant::ListedStaysVisible,
                    county,
                    "its catalog is hidden",
                ));
            }
        }
        Ok(())
    }

    /// Adds all current members to `terms`, as `charter propose` does.
    pub(super) fn list_members(&self, terms: &mut Terms) -> Result<(), Violation> {
        terms.list_members(self.world.admission(self.observer()?).members());
        Ok(())
    }

    /// Restores the membership of honest counties by publishing new vouches. Counties whose catalog
    /// has been deleted are skipped.
    pub(super) fn readmit(&mut self) -> Result<(), Violation> {
        let observer = self.observer()?;
        let mut former = self.lapsed()?;
        former.retain(|county| self.world.node(observer).store.catalog(*county).is_some());
        let register = self.world.register(observer);
        self.secure(register, &former, "vouches for former members")?;
        self.expect_members()
    }

    /// Amends the charter to `terms` and has the trustees sign it. Returns `false` if at most half of the
    /// trustees are running.
    pub(super) fn amend(&mut self, terms: Terms) -> Result<bool, Violation> {
        let cast = Arc::clone(&self.world.cast);
        let chain = self.charter(self.observer()?)?;

        let mut signers = self.running();
        signers.retain(|node| chain.trustee(&cast.publisher(*node)).is_some());
        if signers.len() * 2 <= chain.trustees.len() {
            self.world.count("charters without a majority", 1);
            return Ok(false);
        }
        let signers = self.rng.draw(&signers, chain.trustees.len() / 2 + 1);
        let proposer = signers[0];

        let keys: Vec<SecretKey> = signers
            .iter()
            .map(|signer| cast.part(*signer).root_key())
            .collect();
        let proposal = chain.propose(terms).and_then(|mut proposal| {
            keys.iter().try_for_each(|key| proposal.sign(&[key]))?;
            Ok(proposal)
        });
        let proposal = proposal.map_err(|error| self.impossible(proposer, error))?;

        self.world.take_charter(proposer, &proposal);
        if self.charter(proposer)?.digest() != proposal.digest() {
            return Err(self.impossible(proposer, "it refused a charter that a majority signed"));
        }
        self.converge()?;
        Ok(true)
    }

    pub(super) fn sign(
        &self,
        publisher: NodeId,
        before: Option<&SignedCatalog>,
        changes: Vec<Change>,
    ) -> Result<SignedCatalog, Violation> {
        let draft = Draft {
            changes,
            issued: self.wall(publisher),
        };
        let signer = self.world.node(publisher).signer.as_ref();
        let signer = signer.ok_or_else(|| self.impossible(publisher, "its key is destroyed"))?;
        SignedCatalog::sign(signer, before, draft)
            .map_err(|error| self.impossible(publisher, error))
    }

    /// Signs a forged head with the key of `victim`, and stores it on the node `via`.
    /// Returns the victim's real catalog.
    pub(super) fn forge(
        &mut self,
        victim: NodeId,
        via: NodeId,
        changes: impl FnOnce(&SignedCatalog) -> Vec<Change>,
    ) -> Result<Arc<SignedCatalog>, Violation> {
        let genuine = self.catalog(via, victim)?;
        let forged = Arc::new(self.sign(victim, Some(&genuine), changes(&genuine))?);
        self.world.keep(via, victim, forged);
        self.world.send_view(via);
        Ok(genuine)
    }

    /// Restarts a node with a new signing key and the `trusted` catalog.
    pub(super) fn recover(
        &mut self,
        node: NodeId,
        trusted: &SignedCatalog,
    ) -> Result<(), Violation> {
        let now = self.wall(node);
        let known = self.world.node(node).store.rank(node);
        let epoch = next_epoch(now, known.map(|rank| rank.epoch));
        let signer = self.world.cast.part(node).delegate(epoch);
        let recovered = trusted.recovered(&signer, now);
        let recovered = recovered.map_err(|error| self.impossible(node, error))?;

        self.world.end(node);
        let state = self.world.node_mut(node);
        state.signer = Some(signer);
        state.snapshots.clear();
        self.world.keep_signed(node, recovered);
        self.start_node(node);
        Ok(())
    }

    /// Initializes a node with only a charter and its own first catalog.
    pub(super) fn init(
        &mut self,
        node: NodeId,
        charter: Arc<Chain>,
        changes: Vec<Change>,
    ) -> Result<(), Violation> {
        let mut store = Store::new(InitialState::new(&self.world.cast, Vec::new()), node);
        store.charter = Some(charter);
        self.world.node_mut(node).store = store;
        let first = self.sign(node, None, changes)?;
        self.world.keep_signed(node, first);
        Ok(())
    }

    pub(super) fn start_node(&mut self, node: NodeId) {
        self.world.node_mut(node).is_absent = false;
        self.world.start(node);
        self.world.dial_anchors(node);
    }

    pub(super) fn stop_node(&mut self, node: NodeId) {
        self.world.node_mut(node).is_absent = true;
        self.world.end(node);
    }
}

pub(super) fn withdraw_vouches(catalog: &SignedCatalog) -> Vec<Change> {
    let withdraw = |slug| Change::Withdraw {
        slug,
        reason: "mistake".into(),
    };
    let vouches = catalog.live(vouches::KIND);
    vouches.map(|(slug, _)| withdraw(slug.clone())).collect()
}
