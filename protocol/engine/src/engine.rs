//! The replication engine. Routes each input to its handler and queues the outputs.

mod announcements;
mod batches;
mod changes;
mod charters;
mod clocks;
mod fetching;
mod forks;
mod greetings;
mod identities;
mod inquiries;
mod later_versions;
mod lists;
mod missing_entries;
mod needs;
mod offers;
mod responses;
mod scheduling;
mod serving;
mod sources;
mod stored;
mod syncing;
mod views;

pub use announcements::Behind;
pub use syncing::{PeerOffer, SyncStatus};

use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::sync::Arc;

use kreisnetz_catalog::{Admission, Conflict, Rank, Ranked};
use kreisnetz_entries::Slug;
use kreisnetz_identity::{Digest, Identity, PublisherId};
use rand_chacha::ChaCha8Rng;
use rand_chacha::rand_core::SeedableRng;

use crate::clocks::Clocks;
use crate::followed::Followed;
use crate::handbacks::Handbacks;
use crate::head_validator::HeadValidator;
use crate::intake::Intake;
use crate::limits::ROUND_MS;
use crate::need::Need;
use crate::neighbour::Neighbour;
use crate::newcomers::Newcomers;
use crate::parked_requests::ParkedRequests;
use crate::pulls::Pulls;
use crate::recent::Recent;
use crate::relays::Relays;
use crate::requests::Requests;
use crate::session::Sessions;
use crate::verdict_cache::VerdictCache;
use crate::{
    ClockDifference, Config, Frontier, Input, Knowledge, Moment, NodeOwners, Notice, Offence,
    Output, Reason, View,
};

/// The phase of the engine's startup.
#[derive(Clone, Copy, Debug)]
enum Startup {
    Comparing,
    /// The node is fetching a newer version of its own catalog. The value is the deadline.
    Pulling(u64),
    Done,
}

/// The replication engine of one node. `P` identifies a peer.
#[derive(Debug)]
pub struct Engine<P> {
    config: Config,
    now: Moment,
    outbox: VecDeque<Output<P>>,
    entropy: ChaCha8Rng,

    // What this node has and wants, from the latest view.
    knowledge: Knowledge,
    admission: Arc<Admission>,
    /// Number of members, including the local publisher if it is one.
    member_count: usize,
    charters: charters::Charters,
    owners: NodeOwners<P>,
    newcomers: Newcomers,
    /// The wanted identities that neighbours are asked for, even if they do not offer them.
    guessed_identities: BTreeSet<PublisherId>,
    followed: Followed<P>,
    handbacks: Handbacks,
    missing_entries: BTreeMap<Digest, (PublisherId, Slug)>,
    is_intake_open: bool,
    /// The publishers whose catalog was stored since the last view. The next one may still lack it.
    stored_since_view: BTreeSet<PublisherId>,

    // What other nodes have.
    neighbours: BTreeMap<P, Neighbour>,
    /// Each publisher's newest head that was verified, but whose catalog is not stored yet.
    awaited: BTreeMap<PublisherId, announcements::Awaited>,
    /// Heads of our own catalog that need no merge, or no longer.
    merged: Recent<Digest>,
    unreadable: later_versions::Unreadable,
    clocks: Clocks<P>,

    // Work in progress.
    requests: Requests<P>,
    pulls: Pulls<P>,
    merging: Option<forks::Merging<P>>,
    relays: Relays<P>,
    parked_requests: ParkedRequests,
    /// When to greet all neighbours, because we have something that gossip may not bring them.
    news_at: Option<u64>,
    /// Until this time further news waits, so that a burst of changes shares its greetings.
    news_paused_until: u64,
    next_round: u64,
    startup: Startup,
    sync: Option<syncing::Sync<P>>,

    // Limits on peers and publishers.
    sessions: Sessions<P>,
    intake: Intake,
    head_verdicts: VerdictCache,
}

impl<P: Clone + Ord> Engine<P> {
    /// Creates an engine from the node's stored state.
    pub fn new(config: Config, view: View<P>, now: Moment) -> Self {
        let mut engine = Self {
            now,
            outbox: VecDeque::new(),
            entropy: ChaCha8Rng::seed_from_u64(config.seed),

            knowledge: view.knowledge.clone(),
            admission: Arc::clone(&view.admission),
            member_count: 0,
            charters: charters::Charters::default(),
            owners: NodeOwners::default(),
            newcomers: Newcomers::default(),
            guessed_identities: BTreeSet::new(),
            followed: Followed::new(),
            handbacks: Handbacks::default(),
            missing_entries: BTreeMap::new(),
            is_intake_open: true,
            stored_since_view: BTreeSet::new(),

            neighbours: BTreeMap::new(),
            awaited: BTreeMap::new(),
            merged: Recent::default(),
            unreadable: later_versions::Unreadable::default(),
            clocks: Clocks::new(),

            requests: Requests::new(),
            pulls: Pulls::new(),
            merging: None,
            relays: Relays::new(),
            parked_requests: ParkedRequests::default(),
            news_at: None,
            news_paused_until: 0,
            next_round: now.millis + config.reconcile_every_ms.max(ROUND_MS),
            startup: Startup::Comparing,
            sync: None,

            sessions: Sessions::new(),
            intake: Intake::new(config.intake_bytes_per_day),
            head_verdicts: VerdictCache::default(),
            config,
        };

        engine.adopt_wishes(view);
        engine.restore_newcomers();
        engine.pump();
        engine
    }

    /// Processes an input. Poll [`Self::next_output`] for the resulting outputs.
    pub fn handle(&mut self, now: Moment, input: Input<P>) {
        self.now = Moment {
            millis: self.now.millis.max(now.millis),
            wall: now.wall,
        };

        match input {
            Input::View(view) => self.view_changed(*view),
            Input::Connected { peer, outbound } => self.connected(&peer, outbound),
            Input::Located { peer, block } => self.sessions.located(&peer, block, self.now.millis),
            Input::Disconnected { peer } => self.disconnected(&peer),
            Input::Gossip { peer, token, bytes } => self.head_gossip(peer, token, &bytes),
            Input::Requested {
                peer,
                stream,
                request,
            } => self.requested(&peer, stream, &request),
            Input::Received { request, frame } => self.received(request, &frame),
            Input::Failed { request, failure } => self.request_failed(request, failure),
            Input::Stored { publisher, outcome } => self.stored(publisher, outcome),
            Input::Published { head, change } => self.published(head, change),
            Input::Examined {
                peer,
                head,
                conflict,
                is_unmerged,
            } => self.examined(&peer, *head, conflict, is_unmerged),
            Input::Merged { outcome } => self.merged(outcome),
            Input::ReconcileNow { peer } => self.plan_greeting(&peer),
            Input::Sync(command) => self.sync(command),
            Input::DeadlineReached => self.expire(),
        }

        self.pump();
    }

    /// Pops the next queued output.
    pub fn next_output(&mut self) -> Option<Output<P>> {
        self.outbox.pop_front()
    }

    /// Returns the monotonic time at which to send [`Input::DeadlineReached`].
    pub fn deadline(&self) -> u64 {
        let now = self.now.millis;
        let startup = match self.startup {
            Startup::Pulling(deadline) => deadline,
            Startup::Comparing | Startup::Done => u64::MAX,
        };
        let neighbours = self.neighbours.values();
        neighbours
            .map(|neighbour| neighbour.deadline(now))
            .fold(startup, u64::min)
            .min(self.next_round)
            .min(self.requests.deadline())
            .min(self.pulls.window.deadline())
            .min(self.parked_requests.deadline())
            .min(self.handbacks.deadline())
            .min(self.relays.deadline())
            .min(self.charters.deadline(now))
            .min(self.news_deadline())
            .min(self.list_deadline())
            .min(self.slow_pull_deadline())
    }

    /// Returns the node's frontier: the newest stored head of each member, and its own.
    pub const fn frontier(&self) -> &Frontier {
        &self.knowledge.frontier
    }

    /// Returns the known heads and identities. Cheap to clone.
    pub const fn knowledge(&self) -> &Knowledge {
        &self.knowledge
    }

    /// Returns the proof that `publisher` has signed two conflicting catalogs, if there is one.
    pub fn conflict(&self, publisher: &PublisherId) -> Option<&Conflict> {
        self.knowledge.frontier.conflict(publisher)
    }

    /// Returns the offset of the local clock from the members' clocks, if known.
    pub fn clock_difference(&self) -> Option<ClockDifference> {
        let may_vote = |owner: &_| self.is_other_member(owner);
        self.clocks.difference(&self.owners, may_vote, self.now)
    }

    /// Returns the number of catalogs of which a newer version is known or claimed to exist.
    pub fn lag(&self) -> usize {
        let neighbours = self.neighbours.values();
        let needs = neighbours.flat_map(|neighbour| neighbour.retries.needs());
        let offered = needs.filter_map(|need| match need {
            Need::Catalog(publisher) => Some(publisher),
            _ => None,
        });
        let all: BTreeSet<PublisherId> = offered.chain(self.awaited.keys().copied()).collect();
        all.len()
    }

    /// Returns a publisher's identity, if known.
    pub fn identity(&self, publisher: &PublisherId) -> Option<&Arc<Identity>> {
        self.knowledge.identities.get(publisher)
    }

    fn connected(&mut self, peer: &P, outbound: bool) {
        let now = self.now.millis;
        self.sessions.connected(peer, now);
        self.clocks.plan(peer);

        let neighbour = self
            .neighbours
            .entry(peer.clone())
            .or_insert_with(|| Neighbour {
                connected_at: now,
                ..Neighbour::default()
            });
        if outbound {
            neighbour.is_dialled = true;
            neighbour.greeting.plan(now);
        }
        self.review(peer);
    }

    fn disconnected(&mut self, peer: &P) {
        let now = self.now.millis;
        self.sessions.disconnected(peer, now);
        self.drop_requests(peer);
        self.clocks.forget(peer);
        for owner in self.owners.of(peer) {
            self.handbacks.restart(owner, now);
        }
        if let Some(neighbour) = self.neighbours.remove(peer) {
            self.left_during_sync(peer, neighbour);
        }
    }

    fn validator(&self) -> HeadValidator<'_> {
        HeadValidator {
            config: &self.config,
            admission: &self.admission,
            knowledge: &self.knowledge,
        }
    }

    fn own(&self) -> Option<PublisherId> {
        self.config.own.as_ref().map(|own| own.claims().publisher)
    }

    fn held(&self, publisher: &PublisherId) -> Option<Rank> {
        self.knowledge.head(publisher).map(|head| head.rank())
    }

    fn peers(&self) -> Vec<P> {
        self.neighbours.keys().cloned().collect()
    }

    fn is_member(&self, publisher: &PublisherId) -> bool {
        self.admission.membership(publisher).is_member()
    }

    /// Whether a publisher is a member other than the local publisher.
    fn is_other_member(&self, publisher: &PublisherId) -> bool {
        self.own() != Some(*publisher) && self.is_member(publisher)
    }

    /// Whether `peer` is the node of another member.
    ///
    /// Members in the middle of a key change do not count, because their old key may be stolen.
    fn is_members_node(&self, peer: &P) -> bool {
        self.owners
            .of(peer)
            .any(|owner| self.is_other_member(owner) && !self.is_recovering(owner))
    }

    /// Whether `peer` is a member's node, or one that we dialled. Anybody can be any other peer.
    fn is_known_node(&self, peer: &P) -> bool {
        let neighbour = self.neighbours.get(peer);
        neighbour.is_some_and(|neighbour| neighbour.is_dialled) || self.is_members_node(peer)
    }

    fn out(&mut self, output: Output<P>) {
        self.outbox.push_back(output);
    }

    fn respond(&mut self, stream: crate::StreamToken, frames: Vec<Vec<u8>>) {
        self.out(Output::Respond { stream, frames });
    }

    fn refused(&mut self, peer: &P, publisher: Option<PublisherId>, reason: Reason) {
        self.out(Output::Notice(Notice::Refused {
            peer: peer.clone(),
            publisher,
            reason,
        }));
        let offence = Offence::of(reason);
        if offence.points > 0 {
            self.out(Output::Offence {
                peer: peer.clone(),
                offence,
            });
        }
    }
}
