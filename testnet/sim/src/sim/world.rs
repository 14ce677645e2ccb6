//! The simulation's state and event loop. Events are dispatched to the submodules.

mod admitting;
mod charters;
mod connections;
mod copying;
mod decade;
mod delivery;
mod dialling;
mod files;
mod final_checks;
mod forging;
mod gossip;
mod hostility;
mod operators;
mod outages;
mod outputs;
mod publishing;
mod recalling;
mod restoring;
mod setup;
mod storing;
mod streams;
mod sybil;

pub(crate) use self::setup::{Side, initial_state};

use std::collections::BTreeMap;
use std::sync::Arc;

use kreisnetz_protocol::Input;

use super::acknowledged::Acknowledged;
use super::cast::{Cast, NodeId};
use super::catalog_cache::CatalogCache;
use super::check::CachedHeadCheck;
use super::clock::{MILLISECOND, Micros, SECOND, day, moment};
use super::convergence::Convergence;
use super::event::{Event, Requester};
use super::firewalls::Connectivity;
use super::invariants::{Checker, Checkpoint, Invariant, Violation};
use super::messages::{MessageId, Messages};
use super::node::Node;
use super::partition::Cut;
use super::propagation::Propagation;
use super::queue::Queue;
use super::recall::Recall;
use super::rng::SimRng;
use super::scenario::Scenario;
use super::trace::{Trace, TracedEvent};
use super::trust::Outcomes;
use super::vouch_schedule::VouchSchedule;

/// Number of times that a run reports its progress.
pub(crate) const PARTS: u64 = 20;

/// The complete state of a run.
#[derive(Debug)]
pub(crate) struct World {
    pub(crate) scenario: Arc<Scenario>,
    pub(crate) cast: Arc<Cast>,
    pub(crate) seed: u64,
    pub(crate) now: Micros,
    pub(crate) nodes: Vec<Node>,
    pub(crate) catalog_cache: CatalogCache,
    pub(crate) convergence: Convergence,
    pub(crate) checker: Checker,
    pub(crate) propagation: Propagation,
    pub(crate) trace: Trace,
    /// Number of offences reported by honest nodes, by reason.
    pub(crate) offences: BTreeMap<&'static str, u64>,
    /// The scenario's recall, if any.
    pub(crate) recall: Option<Recall>,
    /// The schedule on which new counties receive their vouches, if any.
    vouch_schedule: Option<VouchSchedule>,
    outcomes: Outcomes,
    /// Highest number of fake counties and partners that any honest node has treated as members.
    false_members: usize,
    /// See [`Report::figures`](super::report::Report::figures).
    pub(crate) figures: BTreeMap<&'static str, u64>,
    /// Connectivity of firewalled counties.
    pub(crate) connectivity: Connectivity,
    pub(crate) counts: Counts,
    /// The changes that were confirmed to users. They are tracked only in scenarios that restore or
    /// clone nodes.
    pub(crate) acknowledged: Acknowledged,
    /// The last time that an honest node signed or pulled a catalog.
    pub(crate) last_activity: Option<(Micros, NodeId, &'static str)>,
    /// Two isolated nodes that can reach only each other.
    island: Option<[NodeId; 2]>,
    /// Number of publications that did not happen, because they failed or the node was down.
    pub(crate) unpublished: u64,
    deliveries: delivery::Deliveries,
    queue: Queue<Event>,
    messages: Messages,
    /// The publisher and sequence number that each message announces.
    announces: BTreeMap<MessageId, (NodeId, u64)>,
    validating: BTreeMap<u64, (NodeId, MessageId)>,
    streams: BTreeMap<u64, Stream>,
    next_token: u64,
    cuts: Vec<Cut>,
    check: Arc<CachedHeadCheck>,
    rngs: Rngs,
    side: Side,
    /// A deliberate bug, for testing that the invariant checker detects it.
    #[cfg(test)]
    pub(crate) injected_bug: Option<InjectedBug>,
}

/// Counters for the [`Report`](super::report::Report).
#[derive(Debug, Default)]
pub(crate) struct Counts {
    pub(crate) restored: u64,
    pub(crate) merges: u64,
    pub(crate) losers_pulled: u64,
    pub(crate) forgeries_stored: u64,
    pub(crate) intakes_used_up: u64,
}

/// A deliberate bug, injected to test the checker.
#[cfg(test)]
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub(crate) enum InjectedBug {
    /// On restart, a store loses the newest version of its own catalog.
    ForgetsAcknowledged,
    /// A store discards the losing catalog of a fork, which it should keep.
    KeepsNoLosers,
    /// A node penalizes every peer that sends it gossip.
    PenalisesAllPeers,
    /// A node treats a fake identity as a member.
    AdmitsFalseIdentity,
    /// Vouches from counties that have stopped publishing are ignored, and so is the charter's list.
    IgnoresSilentVouchers,
    /// The members that the charter lists still need vouches.
    IgnoresListedMembers,
    /// Keepers that go offline are never replaced.
    ReplacesNoKeeper,
    /// Nodes do not store the charters that peers send.
    DropsCharters,
    /// A node whose connection slots are full never makes room for a new peer.
    NeverEvicts,
}

/// A stream with a pending response.
#[derive(Debug)]
struct Stream {
    peer: NodeId,
    requester: Requester,
    kind: super::traffic::Kind,
}

/// Random number generators, one per purpose.
#[derive(Debug)]
struct Rngs {
    links: SimRng,
    peers: SimRng,
    starts: SimRng,
    stores: SimRng,
    crashes: SimRng,
    snapshots: SimRng,
    hostile: SimRng,
}

impl World {
    /// Runs the scenario to its end, calling `on_progress` [`PARTS`] times to report progress.
    ///
    /// # Errors
    ///
    /// The first invariant violation, which ends the run.
    pub(crate) fn run(&mut self, mut on_progress: impl FnMut()) -> Result<(), Violation> {
        if let Some(plan) = self.scenario.decade {
            decade::run(self, plan, &mut on_progress)?;
        } else if let Some(plan) = self.scenario.sybil.clone() {
            sybil::run(self, &plan)?;
            for _ in 0..PARTS {
                on_progress();
            }
        } else {
            let until = self.scenario.until();
            for part in 1..=PARTS {
                self.run_until(until / PARTS * part)?;
                on_progress();
            }
            self.run_until(until)?;
            self.connectivity.end(until);
            self.check_admission()?;
        }

        self.check_end();
        self.violation()
    }

    /// Processes events up to and including time `until`.
    ///
    /// # Errors
    ///
    /// The first invariant violation.
    pub(crate) fn run_until(&mut self, until: Micros) -> Result<(), Violation> {
        while let Some((at, event)) = self.queue.take(until) {
            self.check_deliveries(at);
            self.now = at;
            let (node, what, detail) = event.trace();
            self.trace.add(TracedEvent {
                at,
                node,
                what,
                detail,
            });
            self.dispatch(event);
            self.violation()?;
        }
        self.now = until;
        Ok(())
    }

    fn violation(&self) -> Result<(), Violation> {
        self.checker
            .violation()
            .map_or(Ok(()), |violation| Err(violation.clone()))
    }

    /// Creates a violation at a node, annotated with the date on that node's clock.
    fn failure(&self, invariant: Invariant, node: NodeId, what: &str) -> Violation {
        let skew = self.node(node).skew.saturating_mul(SECOND.cast_signed());
        Violation {
            invariant,
            node: self.cast.name(node).to_owned(),
            at: self.now,
            what: format!("{what} ({})", day(self.now.saturating_add_signed(skew))),
        }
    }

    /// Increments a named counter in the report.
    fn count(&mut self, figure: &'static str, amount: usize) {
        *self.figures.entry(figure).or_default() += amount as u64;
    }

    fn dispatch(&mut self, event: Event) {
        match event {
            Event::Join { node } => self.join(node),
            Event::Dial { node, peer, run } => self.dial(node, peer, run),
            Event::Seek { node, run } => self.seek(node, run),
            Event::Gossip { to, from, message } => self.receive_gossip(to, from, message),
            Event::Request {
                to,
                from,
                requester,
                bytes,
            } => self.requested(to, from, requester, &bytes),
            Event::Frame {
                to,
                requester,
                part,
            } => self.frame_arrived(to, requester, part),
            Event::Deadline { node } => self.deadline(node),
            Event::Commit { node, run, delta } => self.commit(node, run, *delta),
            Event::Examined {
                node,
                run,
                peer,
                head,
            } => self.examined(node, run, peer, head),
            Event::Publish {
                node,
                number,
                measured,
            } => self.publish(node, number, measured),
            Event::Published {
                node,
                run,
                number,
                measured,
            } => self.publication_committed(node, run, number, measured),
            Event::Merge { node, run, delta } => self.merge(node, run, *delta),
            Event::Cut { number, active } => self.cut(number, active),
            Event::CutNoticed { number } => self.cut_noticed(number),
            Event::Stop { node, away, crash } => self.stop(node, away, crash),
            Event::StopForRestore { node, away } => self.stop_for_restore(node, away),
            Event::Strand { node, away } => self.strand(node, away),
            Event::Recover { node } => self.recover(node),
            Event::Informed { node } => self.informed(node),
            Event::Retire { copy } => self.retire(copy),
            Event::Recall { node } => self.recall(node),
            Event::Back { node } => self.back(node),
            Event::Action { node } => self.act(node),
            Event::Copy { copy } => self.copy(copy),
            Event::Admit { node } => self.admit(node),
            Event::Charter { node, run, chain } => {
                if self.is_running(node, run) {
                    self.take_charter(node, &chain);
                }
            }
            Event::VouchingDay => self.vouching_day(),
        }
    }

    /// Feeds an input to a node's engine and executes its outputs. The node may crash between any
    /// two outputs.
    fn feed(&mut self, node: NodeId, input: Input<NodeId>) {
        let at = moment(self.now, self.node(node).skew);
        let Some(engine) = self.node_mut(node).engine.as_mut() else {
            return;
        };
        engine.handle(at, input);

        let mut rejected = 0;
        let mut reported = 0;
        while let Some(output) = self
            .node_mut(node)
            .engine
            .as_mut()
            .and_then(kreisnetz_protocol::Engine::next_output)
        {
            if self.step_towards_crash(node) {
                return;
            }
            if outputs::is_rejection(&output) {
                rejected += 1;
            }
            if outputs::is_refusal_notice(&output) {
                reported += 1;
            }
            self.perform(node, output);
        }

        let at_node = checkpoint(&self.cast, node, self.now);
        self.checker
            .check_refusals_reported(at_node, rejected, reported);
        self.plan_deadline(node);
    }

    fn deadline(&mut self, node: NodeId) {
        if self.node(node).deadline > self.now {
            return;
        }
        self.node_mut(node).deadline = Micros::MAX;
        let due = self
            .node(node)
            .engine
            .as_ref()
            .map_or(u64::MAX, kreisnetz_protocol::Engine::deadline);
        if due <= self.now / MILLISECOND {
            self.feed(node, Input::DeadlineReached);
            let at_node = checkpoint(&self.cast, node, self.now);
            self.checker
                .check_bounds(at_node, &self.nodes[node.index()]);
        } else {
            self.plan_deadline(node);
        }
    }

    fn plan_deadline(&mut self, node: NodeId) {
        let Some(engine) = &self.node(node).engine else {
            return;
        };
        let due = engine
            .deadline()
            .saturating_mul(MILLISECOND)
            .max(self.now + MILLISECOND);
        if due < self.node(node).deadline && due < Micros::MAX {
            self.node_mut(node).deadline = due;
            self.plan(due, Event::Deadline { node });
        }
    }

    fn plan(&mut self, at: Micros, event: Event) {
        self.queue.plan(at, event);
    }

    pub(crate) fn node(&self, node: NodeId) -> &Node {
        &self.nodes[node.index()]
    }

    fn node_mut(&mut self, node: NodeId) -> &mut Node {
        &mut self.nodes[node.index()]
    }

    fn next_token(&mut self) -> u64 {
        self.next_token += 1;
        self.next_token
    }
}

fn checkpoint(cast: &Cast, node: NodeId, now: Micros) -> Checkpoint<'_> {
    Checkpoint { cast, node, now }
}
