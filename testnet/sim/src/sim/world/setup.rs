//! Builds the initial world and schedules the scenario's events.

use std::collections::BTreeMap;
use std::sync::Arc;

use kreisnetz_catalog::{Rank, RevisionError};

use super::delivery::Deliveries;
use super::{Counts, Rngs, World};
use crate::sim::acknowledged::Acknowledged;
use crate::sim::cast::{Cast, NodeId};
use crate::sim::catalog_cache::CatalogCache;
use crate::sim::clock::{Micros, SECOND, START};
use crate::sim::convergence::Convergence;
use crate::sim::entries;
use crate::sim::event::Event;
use crate::sim::firewalls::Connectivity;
use crate::sim::invariants::Checker;
use crate::sim::messages::Messages;
use crate::sim::node::Node;
use crate::sim::partition::Cut;
use crate::sim::propagation::Propagation;
use crate::sim::queue::Queue;
use crate::sim::rng::SimRng;
use crate::sim::scenario::{RESTORED, Scenario};
use crate::sim::signed_catalog::{Draft, SignedCatalog};
use crate::sim::store::{InitialState, Store};
use crate::sim::trace::Trace;
use crate::sim::trust::Outcomes;
use crate::sim::vouch_schedule::grown;
use crate::sim::vouches;

/// Nodes start at random times within a window of at least this length.
const AT_ONCE: Micros = SECOND;

/// Whether the scenario's hostile nodes misbehave, or act honestly for the control run.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub(crate) enum Side {
    Hostile,
    Honest,
}

/// Returns the catalogs that all nodes start with, or no catalogs if the scenario is not `synced`.
/// `seed` is only used to generate vouches.
///
/// # Errors
///
/// [`RevisionError`], which indicates a bug.
pub(crate) fn initial_state(
    cast: &Cast,
    scenario: &Scenario,
    seed: u64,
) -> Result<Arc<InitialState>, RevisionError> {
    if !scenario.synced {
        return Ok(InitialState::new(cast, Vec::new()));
    }

    let given = scenario
        .vouching
        .as_ref()
        .map(|vouching| grown(cast, vouching.founders, &mut SimRng::of(seed, "vouches")));
    let signed = cast.initial().map(|node| {
        let changes = match &given {
            None => entries::first(scenario.entries),
            Some(given) => {
                let assets = (0..scenario.entries as u64).filter_map(|number| {
                    let title = format!("{} {number}", cast.name(node));
                    Some(entries::put(entries::slug(number)?, &title))
                });
                let subjects = given[node.index()].iter();
                let vouches = subjects.filter_map(|subject| vouches::put(cast, *subject));
                assets.chain(vouches).collect()
            }
        };
        let draft = Draft {
            changes,
            issued: START,
        };
        SignedCatalog::sign(&cast.part(node).signer, None, draft).map(Arc::new)
    });
    Ok(InitialState::new(cast, signed.collect::<Result<_, _>>()?))
}

impl World {
    pub(crate) fn new(
        scenario: &Arc<Scenario>,
        cast: &Arc<Cast>,
        initial_state: &Arc<InitialState>,
        seed: u64,
        side: Side,
    ) -> Self {
        let rngs = Rngs {
            links: SimRng::of(seed, "links"),
            peers: SimRng::of(seed, "peers"),
            starts: SimRng::of(seed, "starts"),
            stores: SimRng::of(seed, "stores"),
            crashes: SimRng::of(seed, "fuses"),
            snapshots: SimRng::of(seed, "images"),
            hostile: SimRng::of(seed, "hostile"),
        };
        let ranks: Vec<Rank> = initial_state
            .catalogs()
            .iter()
            .map(|held| held.rank())
            .collect();
        let nodes = nodes(scenario, cast, initial_state, seed);
        let honest = nodes.iter().filter(|node| !node.is_suspect).count();

        let mut world = Self {
            scenario: Arc::clone(scenario),
            cast: Arc::clone(cast),
            seed,
            now: 0,
            nodes,
            catalog_cache: CatalogCache::default(),
            convergence: Convergence::new(cast.len(), cast.real(), honest, &ranks),
            checker: Checker::default(),
            propagation: Propagation::default(),
            trace: Trace::default(),
            offences: BTreeMap::new(),
            recall: None,
            vouch_schedule: None,
            outcomes: Outcomes::default(),
            figures: BTreeMap::new(),
            false_members: 0,
            connectivity: Connectivity::default(),
            counts: Counts::default(),
            acknowledged: Acknowledged::default(),
            last_activity: None,
            island: None,
            unpublished: 0,
            deliveries: Deliveries::default(),
            queue: Queue::new(),
            messages: Messages::default(),
            announces: BTreeMap::new(),
            validating: BTreeMap::new(),
            streams: BTreeMap::new(),
            next_token: 0,
            cuts: Vec::new(),
            check: Arc::default(),
            rngs,
            side,
            #[cfg(test)]
            injected_bug: None,
        };

        world.plan_all(side);
        world
    }

    fn plan_all(&mut self, side: Side) {
        let scenario = Arc::clone(&self.scenario);
        let mut rng = SimRng::of(self.seed, "plan");
        self.plan_joins(&mut rng);
        self.plan_publications(&mut rng);
        self.plan_partitions(&scenario);
        self.plan_outages(&mut rng);
        self.plan_recall();
        self.plan_vouching(&mut rng);
        self.plan_copies(&mut rng);
        self.plan_forgers(&mut rng);

        self.empty_newcomers(&mut rng);
        for node in self.cast.all() {
            self.take_snapshot(node);
        }
        if side == Side::Hostile {
            self.arm(&scenario);
        }
    }

    fn plan_partitions(&mut self, scenario: &Scenario) {
        for (number, partition) in scenario.partitions.iter().enumerate() {
            self.cuts.push(Cut::new(partition, self.nodes.len()));

            let cut = |active| Event::Cut { number, active };
            let noticed_s = partition.from_s + partition.noticed_s;
            self.plan(partition.from_s * SECOND, cut(true));
            self.plan(noticed_s * SECOND, Event::CutNoticed { number });
            self.plan(partition.until_s * SECOND, cut(false));
        }
    }

    fn plan_joins(&mut self, rng: &mut SimRng) {
        let over = (self.scenario.join_over_s * SECOND).max(AT_ONCE);
        for node in self.cast.all() {
            if !self.node(node).is_absent {
                self.plan(rng.below(over), Event::Join { node });
            }
        }
    }

    fn plan_publications(&mut self, rng: &mut SimRng) {
        let authors: Vec<NodeId> = self.honest().collect();
        let mut number = 1;
        for publications in self.scenario.publications.clone() {
            for _ in 0..publications.count {
                let at = publications.from_s * SECOND + rng.below(publications.over_s * SECOND);
                if let Some(node) = rng.pick(&authors).copied() {
                    self.plan(
                        at,
                        Event::Publish {
                            node,
                            number,
                            measured: publications.measured,
                        },
                    );
                    number += 1;
                }
            }
        }
    }

    fn plan_outages(&mut self, rng: &mut SimRng) {
        let honest: Vec<NodeId> = self.honest().collect();
        let scenario = Arc::clone(&self.scenario);
        for outages in &scenario.outages {
            for _ in 0..outages.count {
                let at = outages.from_s * SECOND + rng.below(outages.over_s * SECOND);
                let (shortest_s, longest_s) = outages.away_s;
                let away = rng.between((shortest_s * SECOND, longest_s * SECOND));

                let eligible = match scenario.firewalls {
                    Some(firewalls) if outages.open => firewalls.open,
                    _ if outages.restored => RESTORED,
                    _ => honest.len(),
                };
                let Some(node) = rng.pick(&honest[..eligible.min(honest.len())]).copied() else {
                    continue;
                };

                let crash = outages.crash;
                let event = match (outages.restored, outages.stranded) {
                    (true, true) => Event::Strand { node, away },
                    (true, false) => Event::StopForRestore { node, away },
                    (false, _) => Event::Stop { node, away, crash },
                };
                self.plan(at, event);
            }
        }
    }
}

fn nodes(
    scenario: &Scenario,
    cast: &Cast,
    initial_state: &Arc<InitialState>,
    seed: u64,
) -> Vec<Node> {
    let mut rng = SimRng::of(seed, "nodes");
    let seconds = i64::from(scenario.clocks.seconds);
    let node = |id: NodeId| {
        let is_wrong = rng.per_mille(scenario.clocks.wrong);
        let is_slow = rng.per_mille(scenario.links.slow);
        let drawn = rng.between((0, 2 * u64::from(scenario.clocks.seconds)));
        let skew = if is_wrong {
            i64::try_from(drawn).unwrap_or_default() - seconds
        } else {
            0
        };
        let kbit = if is_slow {
            scenario.links.slow_kbit
        } else {
            scenario.links.kbit
        };

        let is_armed = scenario
            .hostile
            .iter()
            .any(|hostile| hostile.node == cast.name(id));
        let is_suspect = is_armed || cast.is_false(id);

        let mut store = Store::new(Arc::clone(initial_state), id);
        store.charter.clone_from(&cast.charter);
        Node {
            is_absent: scenario.is_scripted() && store.catalog(id).is_none(),
            signer: (!cast.is_guest(id)).then(|| Arc::clone(&cast.part(id).signer)),
            ..Node::new(id, store, skew, kbit, is_suspect)
        }
    };
    cast.all().map(node).collect()
}
