//! Simulates years of operation. See `testnet/sim/scenarios/decade.toml` for how time is compressed.
//!
//! After every step, all running nodes must converge. An honest county's membership may only lapse
//! between a key theft and the response to it.

use std::collections::BTreeSet;
use std::sync::Arc;

use kreisnetz_catalog::admission::{VOUCHES_MAX, VOUCHES_RECOMMENDED};
use kreisnetz_catalog::{Chain, Change, Membership, Terms};
use kreisnetz_entries::EntryKey;

use super::operators::{Operators, withdraw_vouches};
use super::{PARTS, World};
use crate::sim::cast::{Cast, NodeId};
use crate::sim::invariants::{Invariant, Violation};
use crate::sim::scenario::DecadePlan;
use crate::sim::store::Holding;
use crate::sim::{entries, vouches};

const YEAR_SECONDS: u64 = 365 * 86_400;
const TRUSTEES: usize = 5;
/// Average number of periods between rare events, such as a trustee resigning.
const RARELY: u64 = 5;
/// Title of the entries that thieves publish.
const FORGED: &str = "forged";

struct Decade<'a> {
    operators: Operators<'a>,
    cast: Arc<Cast>,
    plan: DecadePlan,
    /// Nodes that are down, each with the period in which it will be restored.
    broken: Vec<(u64, NodeId)>,
    /// Identities that were abandoned because their root keys were lost.
    replaced: Vec<NodeId>,
    /// Identities that the trustees have been asked to block.
    to_block: BTreeSet<NodeId>,
    /// Counties that leave at the end of the current period.
    leaving: Vec<NodeId>,
}

pub(super) fn run(
    world: &mut World,
    plan: DecadePlan,
    mut progress: impl FnMut(),
) -> Result<(), Violation> {
    let mut decade = Decade {
        cast: Arc::clone(&world.cast),
        operators: Operators::new(world)?,
        plan,
        broken: Vec::new(),
        replaced: Vec::new(),
        to_block: BTreeSet::new(),
        leaving: Vec::new(),
    };
    decade.store_first_files()?;

    let periods = plan.years * plan.periods_per_year;
    for period in 0..periods {
        decade.period(period)?;
        for _ in period * PARTS / periods..(period + 1) * PARTS / periods {
            progress();
        }
    }
    decade.last_day()
}

impl Decade<'_> {
    fn store_first_files(&mut self) -> Result<(), Violation> {
        for node in self.cast.initial() {
            let own = self.operators.catalog(node, node)?;
            let files = &mut self.operators.world.node_mut(node).store.files;
            files.extend(own.assets().map(|asset| (asset.file, Holding::Own)));
        }
        let observer = self.operators.observer()?;
        self.operators
            .world
            .keep_files(observer, self.plan.files_per_gib);
        Ok(())
    }

    fn period(&mut self, period: u64) -> Result<(), Violation> {
        self.stop_nodes(period);
        let skipped = (YEAR_SECONDS / self.plan.periods_per_year).cast_signed();
        for node in &mut self.operators.world.nodes {
            node.skew += skipped;
        }

        self.restore(period)?;
        self.sign_heads()?;
        self.review_charter(period.is_multiple_of(self.plan.periods_per_year))?;
        self.block_entry()?;

        for old in self.draw_incidents(self.plan.lost_sheets, &self.operators.running()) {
            self.replace_identity(old)?;
        }
        let has_key = |node: &NodeId| {
            self.operators.world.node(*node).signer.is_some() && !self.is_broken(*node)
        };
        let with_key: Vec<NodeId> = self
            .operators
            .counties
            .iter()
            .copied()
            .filter(has_key)
            .collect();
        for victim in self.draw_incidents(self.plan.thefts, &with_key) {
            self.steal_key(victim)?;
        }
        self.block_publishers()?;

        self.leave()?;
        self.operators.expect_members()?;
        self.clean_up()
    }

    /// Randomly picks which of `nodes` are affected by an event in one period.
    ///
    /// `rate` is the yearly number of events per thousand nodes.
    fn draw(&mut self, rate: u64, nodes: &[NodeId]) -> Vec<NodeId> {
        let rng = &mut self.operators.rng;
        let scale = 1_000 * self.plan.periods_per_year;
        let count = (nodes.len() as u64 * rate + rng.below(scale)) / scale;
        rng.draw(nodes, count as usize)
    }

    fn draw_incidents(&mut self, rate: u64, nodes: &[NodeId]) -> Vec<NodeId> {
        let mut drawn = self.draw(rate, nodes);
        drawn.truncate(self.plan.incidents_max);
        drawn
    }

    /// Picks one of `nodes` with a probability of one in [`RARELY`].
    fn pick_rarely(&mut self, nodes: &[NodeId]) -> Option<NodeId> {
        let rng = &mut self.operators.rng;
        let node = *rng.pick(nodes)?;
        (rng.below(RARELY) == 0).then_some(node)
    }

    fn is_broken(&self, node: NodeId) -> bool {
        self.broken.iter().any(|(_, broken)| *broken == node)
    }

    fn stop_nodes(&mut self, period: u64) {
        for node in self.draw(self.plan.silent, &self.operators.running()) {
            self.operators.stop_node(node);
            self.operators.world.count("counties that fell silent", 1);
        }

        let mut with_snapshot = self.operators.running();
        with_snapshot.retain(|node| !self.operators.world.node(*node).snapshots.is_empty());
        let wanted = self
            .draw_incidents(self.plan.restores, &self.operators.running())
            .len();
        for node in self.operators.rng.draw(&with_snapshot, wanted) {
            self.operators.stop_node(node);
            self.broken.push((period + 1, node));
        }

        // Take more snapshots than there are restores, so that some snapshots are old by the time
        // they are used.
        for node in self.draw(3 * self.plan.restores, &self.operators.running()) {
            let node = self.operators.world.node_mut(node);
            node.snapshots = vec![node.store.clone()];
        }
    }

    /// Restores the nodes that are due in `period` or earlier from their snapshots. Each node then
    /// publishes before it reconnects, which forks its catalog.
    fn restore(&mut self, period: u64) -> Result<(), Violation> {
        let due = self.broken.extract_if(.., |(due, _)| *due <= period);
        for (_, node) in due.collect::<Vec<_>>() {
            self.operators.world.node_mut(node).restores_snapshot = true;
            self.operators.world.restore(node);

            let own = self.operators.catalog(node, node)?;
            let changes: Vec<Change> = self.new_file(node).into_iter().collect();
            let forked = self.operators.sign(node, Some(&own), changes)?;
            self.operators.world.keep_signed(node, forked);
            self.operators.start_node(node);
        }
        self.operators.converge()
    }

    /// Stores a new file on a node, and returns the change that publishes the file.
    fn new_file(&mut self, node: NodeId) -> Option<Change> {
        let rng = &mut self.operators.rng;
        let slug = entries::slug(rng.below(2))?;
        let title = rng.number().to_string();
        let files = &mut self.operators.world.node_mut(node).store.files;
        files.insert(entries::file(&title), Holding::Own);
        Some(entries::put(slug, &title))
    }

    /// Makes every running node sign a new head. Some counties also publish a file or ask for an
    /// extra vouch.
    fn sign_heads(&mut self) -> Result<(), Violation> {
        let running = self.operators.running();
        for node in &running {
            self.operators.world.submit(*node, []);
        }
        for node in self.draw(self.plan.publications, &running) {
            let change = self.new_file(node);
            self.operators.world.submit(node, change);
        }

        for node in self.draw(self.plan.follow_advice, &running) {
            let admission = self.operators.world.admission(node);
            let own = self.cast.publisher(node);
            let register = self.operators.world.register(node);
            if admission.membership(&own) == Membership::Admitted
                && admission.vouchers(&own).len() < VOUCHES_RECOMMENDED
                && let Some(author) = self.operators.find_voucher(&register, &admission, node)
            {
                self.operators.world.vouch(author, node);
                self.operators.world.count("vouches on advice", 1);
            }
        }

        #[cfg(test)]
        if self.operators.world.injected_bug == Some(super::InjectedBug::IgnoresSilentVouchers) {
            self.ignore_listed_members()?;
            for silent in self.cast.initial().filter(|node| !running.contains(node)) {
                for node in &running {
                    self.operators.world.set_vouches(*node, silent, &[]);
                }
            }
        }
        self.operators.expect_members()
    }

    /// Makes all nodes require vouches from the members that the charter has listed since its founding.
    #[cfg(test)]
    fn ignore_listed_members(&mut self) -> Result<(), Violation> {
        let mut terms = self.operators.terms()?;
        let founding = self
            .cast
            .charter
            .iter()
            .flat_map(|first| first.starting_points());
        terms.further_members = founding.collect();
        for node in &mut self.operators.world.nodes {
            if let Some(trust) = &mut node.trust {
                trust.misread(&terms);
            }
        }
        Ok(())
    }

    /// Replaces the trustees that are no longer available. That, or a new year, also lists all members.
    fn review_charter(&mut self, is_new_year: bool) -> Result<(), Violation> {
        let cast = Arc::clone(&self.cast);
        let observer = self.operators.observer()?;
        let chain = self.operators.charter(observer)?;
        let mut terms = Terms::clone(&chain);
        let mut trustees = trustees(&cast, &chain);

        let resigning = self.pick_rarely(&trustees);
        let leaves = |trustee: &mut NodeId| {
            self.operators.world.is_silent(observer, *trustee)
                || self.replaced.contains(trustee)
                || resigning == Some(*trustee)
        };
        for trustee in trustees.extract_if(.., leaves) {
            terms.remove_trustee(&cast.publisher(trustee));
        }

        let mut others = self.operators.running();
        others.retain(|node| !trustees.contains(node));
        let mut others = self.operators.rng.draw(&others, others.len());
        while trustees.len() < TRUSTEES && !others.is_empty() {
            let is_from_new_land = |node: &NodeId| {
                trustees
                    .iter()
                    .all(|had| cast.land(*had) != cast.land(*node))
            };
            let next = others.swap_remove(others.iter().position(is_from_new_land).unwrap_or(0));
            terms.add_trustee(cast.part(next).trustee());
            trustees.push(next);
        }

        if is_new_year || terms != **chain.current() {
            self.operators.list_members(&mut terms)?;
        }
        if terms != **chain.current() {
            self.operators.amend(terms)?;
        }
        Ok(())
    }

    /// Occasionally blocks an entry of a county that is permanently offline.
    fn block_entry(&mut self) -> Result<(), Violation> {
        let is_gone =
            |node: &NodeId| !self.operators.world.node(*node).is_up() && !self.is_broken(*node);
        let gone: Vec<NodeId> = self
            .operators
            .counties
            .iter()
            .copied()
            .filter(is_gone)
            .collect();
        let Some(publisher) = self.pick_rarely(&gone) else {
            return Ok(());
        };

        let observer = self.operators.observer()?;
        let Some(asset) = self.operators.catalog(observer, publisher)?.assets().next() else {
            return Ok(());
        };

        let mut terms = self.operators.terms()?;
        terms
            .blocked_entries
            .insert(EntryKey::new(self.cast.publisher(publisher), asset.slug));
        self.operators.amend(terms).map(drop)
    }

    /// Gives a county that has lost its root keys a new identity.
    fn replace_identity(&mut self, old: NodeId) -> Result<(), Violation> {
        let cast = Arc::clone(&self.cast);
        let new = NodeId::of(old.index() + self.operators.world.scenario.publishers);
        if new.index() >= cast.real() {
            return Ok(());
        }

        let catalog = self.operators.catalog(old, old)?;
        let chain = self.operators.charter(old)?;
        let copies = catalog
            .live(entries::KIND)
            .map(|(slug, entry)| Change::Put {
                slug: slug.clone(),
                kind: entries::KIND.into(),
                entry: entry.to_vec(),
            });

        self.operators.stop_node(old);
        self.operators.counties.remove(&old);
        self.replaced.push(old);

        self.operators.init(new, chain, copies.collect())?;
        let world = &mut *self.operators.world;
        world.node_mut(new).store.files = world.node(old).store.files.clone();
        self.join(new)?;

        for voucher in self.operators.running() {
            let given = self.operators.catalog(voucher, voucher)?;
            let given = given.vouches();
            if given.contains(&vouches::of(&cast, old)) && given.len() < VOUCHES_MAX {
                self.operators.world.vouch(voucher, new);
            }
        }
        self.operators.expect_members()?;
        let register = self.operators.world.register(new);
        self.operators
            .secure(register, &[new], "vouches for new identities")?;
        self.operators.counties.insert(new);
        self.operators.world.count("new identities", 1);
        self.operators.expect_members()
    }

    /// Starts a new node and connects it to the network.
    fn join(&mut self, node: NodeId) -> Result<(), Violation> {
        let mut known = self.running_trustees(&*self.operators.charter(node)?);
        if known.is_empty() {
            known.push(self.operators.observer()?);
        }
        let anchors = known.into_iter().map(|peer| (peer, 0));
        self.operators.world.node_mut(node).anchors = anchors.collect();
        self.operators.start_node(node);
        self.operators.converge()
    }

    fn running_trustees(&self, chain: &Chain) -> Vec<NodeId> {
        let mut trustees = trustees(&self.cast, chain);
        trustees.retain(|trustee| self.operators.world.node(*trustee).is_up());
        trustees
    }

    /// Simulates the theft of a signing key and the recovery from it. A running victim replaces its
    /// key. An offline victim is blocked by the trustees.
    fn steal_key(&mut self, victim: NodeId) -> Result<(), Violation> {
        let mut others = self.operators.running();
        others.retain(|node| *node != victim);
        let via = self.operators.rng.pick(&others).copied();
        let via = via.ok_or_else(|| self.operators.impossible(victim, "no other node is left"))?;
        let genuine = self.operators.forge(victim, via, |genuine| {
            let entry = entries::slug(u64::MAX).map(|slug| entries::put(slug, FORGED));
            withdraw_vouches(genuine).into_iter().chain(entry).collect()
        })?;
        #[cfg(test)]
        if self.operators.world.injected_bug == Some(super::InjectedBug::IgnoresListedMembers) {
            self.ignore_listed_members()?;
        }
        self.operators.converge()?;
        self.operators.expect_listed_members(victim, &genuine)?;

        let lapsed = self.operators.lapsed()?;
        let world = &mut *self.operators.world;
        let silent = lapsed
            .iter()
            .filter(|county| !world.node(**county).is_up())
            .count();
        world.count("counties that a thief made lapse for a while", lapsed.len());
        world.count(
            "counties that a thief made lapse while they were silent",
            silent,
        );

        if world.node(victim).is_up() {
            world.count("thefts ended by recovery", 1);
            self.operators.recover(victim, &genuine)?;
            return self.operators.expect_members();
        }

        world.count("thefts from silent counties", 1);
        self.operators.counties.remove(&victim);
        self.to_block.insert(victim);
        self.block_publishers()?;
        self.operators.readmit()
    }

    /// Amends the charter to block compromised and abandoned identities.
    fn block_publishers(&mut self) -> Result<(), Violation> {
        let observer = self.operators.observer()?;
        let admission = self.operators.world.admission(observer);
        let is_disputed =
            |old: &&NodeId| !admission.disputes(&self.cast.publisher(**old)).is_empty();
        self.to_block
            .extend(self.replaced.iter().filter(is_disputed));
        if self.to_block.is_empty() {
            return Ok(());
        }

        let mut terms = self.operators.terms()?;
        for publisher in &self.to_block {
            terms.block(self.cast.publisher(*publisher));
        }
        // No thief in this scenario admits false members, so the trustees give `--keep-members`.
        self.operators.list_members(&mut terms)?;
        if self.operators.amend(terms)? {
            self.to_block.clear();
        }
        Ok(())
    }

    /// Lets counties leave. Another county publishes their assets as its own.
    fn leave(&mut self) -> Result<(), Violation> {
        let mut running = self.operators.running();
        self.leaving = self.draw_incidents(self.plan.departures, &running);
        running.retain(|node| !self.leaving.contains(node));
        for old in self.leaving.clone() {
            let own = self.operators.catalog(old, old)?;
            self.operators.recover(old, &own)?;
            let continued = own.assets().filter_map(|asset| {
                let slug = format!("{}-{}", asset.slug, old.0).parse().ok()?;
                Some(entries::put(slug, &asset.title))
            });
            if let Some(successor) = self.operators.rng.pick(&running) {
                self.operators.world.submit(*successor, continued);
                self.operators.world.count("departures", 1);
            }
        }
        Ok(())
    }

    /// Finishes a period by deleting expired data and redistributing file copies.
    fn clean_up(&mut self) -> Result<(), Violation> {
        let observer = self.operators.observer()?;
        self.expire_former_members(observer);

        let world = &mut *self.operators.world;
        #[cfg(test)]
        if world.injected_bug == Some(super::InjectedBug::ReplacesNoKeeper) {
            self.plan.files_per_gib = 0;
        }
        world.keep_files(observer, self.plan.files_per_gib);

        for node in std::mem::take(&mut self.leaving) {
            self.operators.stop_node(node);
            self.operators.world.node_mut(node).signer = None;
        }
        Ok(())
    }

    /// Makes every running node delete the catalogs of publishers that left at least a year ago.
    fn expire_former_members(&mut self, observer: NodeId) {
        let now = self.operators.wall(observer);
        let running = self.operators.running();
        let world = &mut *self.operators.world;
        let admission = world.admission(observer);
        let non_members: Vec<NodeId> = self
            .cast
            .all()
            .filter(|node| !world.is_member(&admission, *node))
            .collect();

        for node in running {
            let store = &mut world.node_mut(node).store;
            let before = std::mem::take(&mut store.former);
            let former: Vec<_> = non_members
                .iter()
                .filter(|publisher| store.catalog(**publisher).is_some())
                .map(|publisher| (*publisher, *before.get(publisher).unwrap_or(&now)))
                .collect();
            store.former.extend(former.iter().copied());

            for (publisher, since) in former {
                if now.since(since) >= YEAR_SECONDS {
                    world.delete_catalog(node, publisher);
                }
            }
        }
    }

    /// Lets one last county join, and then runs the final checks.
    fn last_day(&mut self) -> Result<(), Violation> {
        self.restore(u64::MAX)?;

        let late = NodeId::of(self.operators.world.scenario.publishers - 1);
        let current = self.operators.charter(self.operators.observer()?)?;
        let first = self.cast.charter.clone();
        let first = first.filter(|first| !self.running_trustees(first).is_empty());
        let has_first = usize::from(first.is_some());
        self.operators
            .init(late, first.unwrap_or(current), Vec::new())?;
        self.join(late)?;

        let register = self.operators.world.register(late);
        self.operators
            .secure(register, &[late], "vouches for new identities")?;
        self.operators.counties.insert(late);

        self.operators.expect_members()?;
        self.check_members(late)?;
        self.check_files(late)?;

        let chain = self.operators.charter(late)?;
        let running = self.operators.running().len();
        let world = &mut *self.operators.world;
        world.count("last county joined with the first charter", has_first);
        world.count(
            "at the end: members",
            world.admission(late).members().count(),
        );
        world.count("at the end: running nodes", running);
        world.count("at the end: charter versions", chain.versions().count());
        world.count("at the end: blocked publishers", chain.blocked.len());
        world.count("at the end: blocked entries", chain.blocked_entries.len());
        Ok(())
    }

    /// Checks that all running nodes agree on the members and store no blocked data.
    fn check_members(&self, late: NodeId) -> Result<(), Violation> {
        let world = &*self.operators.world;
        let chain = self.operators.charter(late)?;
        for county in &self.operators.counties {
            self.operators.catalog(late, *county)?;
        }

        let admission = world.admission(late);
        for node in self.operators.running() {
            let catalog = |id| world.node(node).store.catalog(self.cast.number(id)?);
            let holds_blocked = chain.blocked.iter().any(|id| catalog(id).is_some())
                || chain.blocked_entries.iter().any(
                    |EntryKey {
                         publisher: id,
                         slug,
                     }| {
                        catalog(id)
                            .is_some_and(|held| held.assets().any(|asset| asset.slug == *slug))
                    },
                );
            if holds_blocked {
                return Err(world.failure(Invariant::Agreement, node, "it stores blocked data"));
            }

            let recomputed = world.register(node).admit();
            if !recomputed.members().eq(admission.members()) {
                return Err(world.failure(Invariant::Agreement, node, "its members differ"));
            }
        }

        if world.unpublished > 0 {
            return Err(self.operators.impossible(late, "a publication failed"));
        }
        Ok(())
    }

    fn check_files(&mut self, late: NodeId) -> Result<(), Violation> {
        let world = &mut *self.operators.world;
        let mut files = world.live_files(late);
        files.retain(|(_, file)| *file != entries::file(FORGED));

        let mut scarce = 0;
        for (publisher, file) in &files {
            let copies = world.holders(late, file).count();
            if copies == 0 {
                let what = format!(
                    "no running node has a file of {}",
                    self.cast.name(*publisher)
                );
                return Err(world.failure(Invariant::Files, late, &what));
            }
            if copies < 3 {
                scarce += 1;
            }
        }

        world.count("at the end: files", files.len());
        world.count("at the end: files with fewer than three copies", scarce);
        Ok(())
    }
}

fn trustees(cast: &Cast, chain: &Chain) -> Vec<NodeId> {
    chain
        .trustees
        .iter()
        .filter_map(|trustee| cast.number(&trustee.publisher()))
        .collect()
}
