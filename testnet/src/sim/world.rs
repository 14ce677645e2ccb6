//! The simulated world of nodes, links and time. It passes each event to the submodule that handles
//! it.

mod admitting;
mod answers;
mod charters;
mod connections;
mod copying;
mod decade;
mod dialling;
mod files;
mod forging;
mod gossip;
mod hostility;
mod outages;
mod outputs;
mod people;
mod publishing;
mod recalling;
mod restoring;
mod setting;
mod storing;
mod sybil;
mod verdict;

pub(crate) use self::setting::{Side, initial_state};

use std::collections::BTreeMap;
use std::sync::Arc;

use kreisnetz_protocol::Input;

use super::acknowledged::Acknowledged;
use super::agreement::Agreement;
use super::cast::{Cast, NodeId};
use super::check::Once;
use super::clock::{MILLISECOND, Micros, SECOND, day, moment};
use super::cut::Cut;
use super::dice::Dice;
use super::event::{Asker, Event};
use super::firewalls::Company;
use super::invariants::{Checker, Checkpoint, Invariant, Violation};
use super::library::Library;
use super::matchmaking::Matchmaking;
use super::messages::{MessageId, Messages};
use super::node::Node;
use super::propagation::Propagation;
use super::queue::Queue;
use super::recall::Recall;
use super::scenario::Scenario;
use super::trace::{Trace, TracedEvent};
use super::trust::Outcomes;

/// Parts of a run's time that are told.
pub(crate) const PARTS: u64 = 20;

/// Everything there is in one run.
#[derive(Debug)]
pub(crate) struct World {
    pub(crate) scenario: Arc<Scenario>,
    pub(crate) cast: Arc<Cast>,
    pub(crate) seed: u64,
    pub(crate) now: Micros,
    pub(crate) nodes: Vec<Node>,
    pub(crate) library: Library,
    pub(crate) agreement: Agreement,
    pub(crate) checker: Checker,
    pub(crate) propagation: Propagation,
    pub(crate) trace: Trace,
    /// Offences told by honest nodes, by reason.
    pub(crate) offences: BTreeMap<&'static str, u64>,
    /// The recall of the scenario, where it has one.
    pub(crate) recall: Option<Recall>,
    /// Who vouches for whom next, where the network grows.
    matchmaking: Option<Matchmaking>,
    outcomes: Outcomes,
    /// The highest number of false counties and partners that an honest node had as members.
    false_members: usize,
    /// See [`Report::figures`](super::report::Report::figures).
    pub(crate) figures: BTreeMap<&'static str, u64>,
    /// How many connections counties behind firewalls had.
    pub(crate) company: Company,
    pub(crate) counts: Counts,
    /// Kept only if the scenario forks.
    pub(crate) acknowledged: Acknowledged,
    /// The last time that an honest node signed or pulled a catalog.
    pub(crate) last_activity: Option<(Micros, NodeId, &'static str)>,
    /// Two nodes that reach only each other.
    island: Option<[NodeId; 2]>,
    /// Publications that failed, or whose node was away.
    pub(crate) unpublished: u64,
    queue: Queue<Event>,
    messages: Messages,
    /// Which publication a message announces.
    announces: BTreeMap<MessageId, (NodeId, u64)>,
    judging: BTreeMap<u64, (NodeId, MessageId)>,
    streams: BTreeMap<u64, Stream>,
    next_token: u64,
    cuts: Vec<Cut>,
    check: Arc<Once>,
    chance: Chance,
    side: Side,
    /// What a test breaks on purpose, to see the checker find it.
    #[cfg(test)]
    pub(crate) fault: Option<Fault>,
}

/// Figures of a run; see [`Report`](super::report::Report).
#[derive(Debug, Default)]
pub(crate) struct Counts {
    pub(crate) restored: u64,
    pub(crate) merges: u64,
    pub(crate) losers_pulled: u64,
    pub(crate) forgeries_stored: u64,
    pub(crate) intakes_used_up: u64,
}

/// A fault that no node of ours has.
#[cfg(test)]
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub(crate) enum Fault {
    /// A store forgets its newest own catalog when the node starts again.
    ForgetsAcknowledged,
    /// A store keeps no losing catalog.
    KeepsNoLosers,
    /// A node takes points from everybody who sends it anything.
    BlamesEverybody,
    /// A node takes an identity that is nobody's.
    TakesAFalseIdentity,
    /// The vouches of silent counties do not count.
    IgnoresSilentVouchers,
    /// The first stewards of a file are never replaced.
    ReplacesNoSteward,
    /// Nodes do not store the charters that peers send.
    TakesNoCharter,
    /// Nobody gives way where all places are taken.
    KeepsPlaces,
}

/// A stream on which somebody waits for an answer.
#[derive(Debug)]
struct Stream {
    peer: NodeId,
    asker: Asker,
    kind: super::ledger::Kind,
}

/// Sources of chance.
#[derive(Debug)]
struct Chance {
    links: Dice,
    peers: Dice,
    starts: Dice,
    stores: Dice,
    fuses: Dice,
    images: Dice,
    hostile: Dice,
}

impl World {
    /// Runs until the end of the scenario, or until an invariant does not hold; `told` hears of
    /// each of [`PARTS`] parts of the time.
    ///
    /// # Errors
    ///
    /// The violation.
    pub(crate) fn run(&mut self, mut told: impl FnMut()) -> Result<(), Violation> {
        if let Some(plan) = self.scenario.decade {
            decade::run(self, plan, &mut told)?;
        } else if let Some(plan) = self.scenario.sybil.clone() {
            sybil::run(self, &plan)?;
            (0..PARTS).for_each(|_| told());
        } else {
            let until = self.scenario.until();
            for part in 1..=PARTS {
                self.run_until(until / PARTS * part)?;
                told();
            }
            self.run_until(until)?;
            self.company.end(until);
            self.check_admission()?;
        }
        self.check_end();
        self.violation()
    }

    /// Runs until a moment.
    ///
    /// # Errors
    ///
    /// The violation.
    pub(crate) fn run_until(&mut self, until: Micros) -> Result<(), Violation> {
        while let Some((at, event)) = self.queue.take(until) {
            self.now = at;
            let (node, what, detail) = event.trace();
            self.trace.add(TracedEvent {
                at,
                node,
                what,
                detail,
            });
            self.happen(event);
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

    /// Returns a violation at a node, with the date on that node's clock.
    fn failure(&self, invariant: Invariant, node: NodeId, what: &str) -> Violation {
        let skew = self.node(node).skew.saturating_mul(SECOND.cast_signed());
        Violation {
            invariant,
            node: self.cast.name(node).to_owned(),
            at: self.now,
            what: format!("{what} ({})", day(self.now.saturating_add_signed(skew))),
        }
    }

    /// Adds to a figure of the report.
    fn count(&mut self, figure: &'static str, amount: usize) {
        *self.figures.entry(figure).or_default() += amount as u64;
    }

    fn happen(&mut self, event: Event) {
        match event {
            Event::Join { node } => self.join(node),
            Event::Dial { node, peer, run } => self.dial(node, peer, run),
            Event::Seek { node, run } => self.seek(node, run),
            Event::Gossip { to, from, message } => self.hear(to, from, message),
            Event::Request {
                to,
                from,
                asker,
                bytes,
            } => self.requested(to, from, asker, &bytes),
            Event::Frame { to, asker, part } => self.answered(to, asker, part),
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
            Event::Sealed {
                node,
                run,
                number,
                measured,
            } => self.sealed(node, run, number, measured),
            Event::Merge { node, run, delta } => self.merge(node, run, *delta),
            Event::Cut { number, active } => self.cut(number, active),
            Event::CutNoticed { number } => self.cut_noticed(number),
            Event::Stop { node, away, crash } => self.stop(node, away, crash),
            Event::SetBack { node, away } => self.set_back(node, away),
            Event::Strand { node, away } => self.strand(node, away),
            Event::Recover { node } => self.recover(node),
            Event::Informed { node } => self.informed(node),
            Event::Retire { copy } => self.retire(copy),
            Event::Recall { node } => self.recall(node),
            Event::Back { node } => self.back(node),
            Event::Act { node } => self.act(node),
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

    /// Tells an engine what happened, and does what it wants done; a crash may end that between any
    /// two outputs.
    fn tell(&mut self, node: NodeId, input: Input<NodeId>) {
        let at = moment(self.now, self.node(node).skew);
        let Some(engine) = self.node_mut(node).engine.as_mut() else {
            return;
        };
        engine.handle(at, input);
        let (mut rejected, mut told) = (0, 0);
        while let Some(output) = self
            .node_mut(node)
            .engine
            .as_mut()
            .and_then(kreisnetz_protocol::Engine::next_output)
        {
            if self.burns_down(node) {
                return;
            }
            rejected += usize::from(outputs::is_rejection(&output));
            told += usize::from(outputs::is_told(&output));
            self.perform(node, output);
        }
        self.checker
            .refuses_loudly(place(&self.cast, node, self.now), rejected, told);
        self.checker
            .stays_bounded(place(&self.cast, node, self.now), &self.nodes[node.index()]);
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
            self.tell(node, Input::DeadlineReached);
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

fn place(cast: &Cast, node: NodeId, now: Micros) -> Checkpoint<'_> {
    Checkpoint { cast, node, now }
}
