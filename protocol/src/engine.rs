//! The replication engine. Routes each input to the state machines in the other modules and queues
//! their outputs.

mod announcements;
mod batches;
mod changes;
mod charters;
mod clocks;
mod fallback;
mod fetching;
mod forks;
mod inquiries;
mod later_versions;
mod reconciling;
mod responses;
mod scheduling;
mod serving;
mod stored;
mod syncing;
mod unknown_identities;

pub use syncing::{PeerOffer, SyncStatus};

use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::sync::Arc;

use kreisnetz_catalog::{Admission, Conflict, Head, Rank, Ranked};
use kreisnetz_identity::{Identity, PublisherId, Verified, Voice};
use rand_chacha::ChaCha8Rng;
use rand_chacha::rand_core::SeedableRng;

use crate::backoff::Backoff;
use crate::catch_up::CatchUp;
use crate::clocks::Clocks;
use crate::fetch::Fetches;
use crate::followed::Followed;
use crate::head_validator::HeadValidator;
use crate::inquiries::{InquiryKind, InquiryQueue};
use crate::intake::Intake;
use crate::limits::{PEERS_MAX, SELF_ANNOUNCE_MS_MIN};
use crate::losers::{LoserPulls, Offers};
use crate::newcomers::Newcomers;
use crate::parked_requests::ParkedRequests;
use crate::reconcile::{ReconcileStep, Reconciles};
use crate::relays::Relays;
use crate::requests::Requests;
use crate::session::Sessions;
use crate::unknown_identities::UnknownIdentities;
use crate::verdict_cache::VerdictCache;
use crate::{
    BackoffState, ClockDifference, Config, Frontier, Hello, Input, Knowledge, Moment, NodeOwners,
    Notice, Offence, Output, Reason,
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
    admission: Arc<Admission>,
    charters: charters::Charters<P>,
    owners: NodeOwners<P>,
    /// Number of members, excluding the local publisher.
    other_members: usize,
    clocks: Clocks<P>,
    knowledge: Knowledge,
    /// Each publisher's newest head that was announced but is not stored yet.
    announced: BTreeMap<PublisherId, Verified<Head>>,
    /// The latest head announced for each non-member, and the peer that announced it.
    /// The catalog is fetched if its publisher becomes a member.
    announced_too_early: BTreeMap<PublisherId, (P, Rank)>,
    head_verdicts: VerdictCache,
    relays: Relays<P>,
    catch_up: CatchUp,
    sessions: Sessions<P>,
    backoff: Backoff<P>,
    reconciles: Reconciles<P>,
    /// Peers whose next reconciliation must start with a handshake.
    to_notify: BTreeSet<P>,
    fetches: Fetches<P>,
    /// Timers for switching slow catalog downloads to another peer.
    fallbacks: BTreeMap<PublisherId, fallback::Fallback>,
    next_fallback_comparison: u64,
    inquiries: InquiryQueue<P>,
    unknown_identities: UnknownIdentities<P>,
    newcomers: Newcomers,
    unreadable: later_versions::Unreadable,
    intake: Intake,
    /// Time at which this node next announces itself, if it is not a member.
    next_self_announcement: u64,
    /// Number of times that this node has announced itself since the last new connection.
    self_announcements: u32,
    parked_requests: ParkedRequests,
    followed: Followed<P>,
    offers: Offers,
    loser_pulls: LoserPulls<P>,
    startup: Startup,
    syncing: syncing::Syncing<P>,
    is_pulling_enabled: bool,
    requests: Requests<P>,
    entropy: ChaCha8Rng,
}

impl<P: Clone + Ord> Engine<P> {
    /// Creates an engine from the node's stored state.
    pub fn new(
        config: Config,
        admission: Arc<Admission>,
        mut knowledge: Knowledge,
        backoff_states: Vec<BackoffState<P>>,
        now: Moment,
    ) -> Self {
        knowledge.sort(|publisher| admission.membership(publisher).is_member());

        let mut engine = Self {
            now,
            outbox: VecDeque::new(),
            admission,
            charters: charters::Charters::new(),
            owners: NodeOwners::default(),
            other_members: 0,
            clocks: Clocks::new(),
            knowledge,
            announced: BTreeMap::new(),
            announced_too_early: BTreeMap::new(),
            head_verdicts: VerdictCache::default(),
            relays: Relays::new(),
            catch_up: CatchUp::default(),
            sessions: Sessions::new(),
            backoff: Backoff::new(PEERS_MAX),
            reconciles: Reconciles::new(now.millis + config.reconcile_every_ms),
            to_notify: BTreeSet::new(),
            fetches: Fetches::new(),
            fallbacks: BTreeMap::new(),
            next_fallback_comparison: 0,
            inquiries: InquiryQueue::new(),
            unknown_identities: UnknownIdentities::new(),
            newcomers: Newcomers::default(),
            unreadable: later_versions::Unreadable::default(),
            intake: Intake::new(config.intake_bytes_per_day),
            next_self_announcement: now.millis,
            self_announcements: 0,
            parked_requests: ParkedRequests::default(),
            followed: Followed::new(),
            offers: Offers::default(),
            loser_pulls: LoserPulls::new(),
            startup: Startup::Comparing,
            syncing: syncing::Syncing::new(),
            is_pulling_enabled: true,
            requests: Requests::new(),
            entropy: ChaCha8Rng::seed_from_u64(config.seed),
            config,
        };

        engine.backoff.restore(backoff_states, now.millis);
        engine.restore_newcomers();
        engine.count_members();
        engine
    }

    /// Processes an input. Poll [`Self::next_output`] for the resulting outputs.
    pub fn handle(&mut self, now: Moment, input: Input<P>) {
        self.now = Moment {
            millis: self.now.millis.max(now.millis),
            wall: now.wall,
        };

        match input {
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
            Input::Losers { heads } => self.offers.set(&heads, self.now.millis),
            Input::Imported { head } => self.imported(head),
            Input::IdentityAdded { identity } => self.knowledge.add_identity(identity),
            Input::AdmissionChanged { admission } => self.admit(admission),
            Input::CharterChanged { chain } => self.charter_changed(chain),
            Input::CatalogDeleted { publisher } => self.catalog_deleted(&publisher),
            Input::OwnersChanged { owners } => self.owners_changed(owners),
            Input::IdentitiesWanted { publishers } => self.want_identities(publishers),
            Input::Followed { nodes } => self.follow(nodes),
            Input::ReconcileNow { peer } => self.reconciles.plan(&peer, ReconcileStep::List),
            Input::Sync(command) => self.sync(command),
            Input::Unannounced => self.greet_all(),
            Input::Intake { is_open } => self.is_pulling_enabled = is_open,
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
        let startup = match self.startup {
            Startup::Pulling(deadline) => deadline,
            Startup::Comparing | Startup::Done => u64::MAX,
        };
        startup
            .min(self.requests.deadline())
            .min(self.backoff.deadline(self.now.millis))
            .min(self.fetches.deadline(self.now.millis))
            .min(self.reconciles.deadline())
            .min(self.parked_requests.deadline())
            .min(self.offers.deadline())
            .min(self.relays.deadline())
            .min(self.catch_up.deadline())
            .min(self.charter_deadline())
            .min(self.self_announcement_deadline())
            .min(self.fallback_deadline())
    }

    /// Returns the node's frontier: the newest stored head of each member.
    pub const fn frontier(&self) -> &Frontier {
        &self.knowledge.frontier
    }

    /// Returns the known heads and identities. Cheap to clone.
    pub const fn knowledge(&self) -> &Knowledge {
        &self.knowledge
    }

    /// Returns the per-peer back-off state, to be persisted across restarts.
    pub fn backoff_states(&self) -> Vec<BackoffState<P>> {
        self.backoff.backoff_states(self.now.millis)
    }

    /// Returns the proof that `publisher` has signed two conflicting catalogs, if there is one.
    pub fn conflict(&self, publisher: &PublisherId) -> Option<&Conflict> {
        self.knowledge.frontier.conflict(publisher)
    }

    /// Returns the offset of the local clock from the members' clocks, if known.
    pub fn clock_difference(&self) -> Option<ClockDifference> {
        let voice = |owner: &_| self.is_other_member(owner).then(|| self.voice(owner));
        self.clocks.difference(&self.owners, voice, self.now)
    }

    /// Returns the number of catalog updates that are known but not stored yet.
    pub fn lag(&self) -> usize {
        self.fetches.len()
    }

    /// Returns the members for which a newer catalog was announced, but could not be fetched.
    pub fn undelivered(&self) -> impl Iterator<Item = PublisherId> {
        self.fetches
            .undelivered(self.now.millis)
            .filter(|publisher| self.is_member(publisher))
    }

    /// Whether the node is fetching many catalogs for the first time.
    pub const fn is_catching_up(&self) -> bool {
        self.catch_up.is_active()
    }

    /// Returns a publisher's identity, if known.
    pub fn identity(&self, publisher: &PublisherId) -> Option<&Arc<Identity>> {
        self.knowledge.identities.get(publisher)
    }

    fn connected(&mut self, peer: &P, outbound: bool) {
        self.sessions.connected(peer, self.now.millis);

        // The new peer has missed our earlier announcements.
        self.self_announcements = 0;
        self.next_self_announcement = self
            .next_self_announcement
            .min(self.now.millis + SELF_ANNOUNCE_MS_MIN);

        self.clocks.plan(peer);
        for owner in self.owners.of(peer) {
            self.offers.restart(*owner, self.now.millis);
        }

        if outbound {
            self.syncing.dialled.insert(peer.clone());
            self.notify(peer);
            // A node that runs for one command ends before its next announcement is due.
            if let Some(own) = self.own().filter(|own| !self.is_member(own)) {
                self.inquire(peer, own, InquiryKind::Introduce);
            }
        }
    }

    /// Schedules a handshake with every connected peer.
    fn greet_all(&mut self) {
        let peers: Vec<P> = self.sessions.peers().cloned().collect();
        for peer in peers {
            self.reconciles.plan(&peer, ReconcileStep::Greet);
        }
    }

    /// Schedules a handshake that no other reconciliation step replaces.
    fn notify(&mut self, peer: &P) {
        self.to_notify.insert(peer.clone());
        self.reconciles.plan(peer, ReconcileStep::Greet);
    }

    fn notify_all(&mut self) {
        let peers: Vec<P> = self.sessions.peers().cloned().collect();
        for peer in peers {
            self.notify(&peer);
        }
    }

    /// Sets the publishers that this node follows, and reconciles with their nodes.
    fn follow(&mut self, nodes: BTreeMap<PublisherId, BTreeSet<P>>) {
        self.followed.set(nodes);
        self.fetches
            .set_urgent(self.followed.publishers().copied().collect());
        self.reconcile_with_followed();
    }

    fn disconnected(&mut self, peer: &P) {
        self.sessions.disconnected(peer, self.now.millis);
        self.drop_requests(peer);
        self.syncing.dialled.remove(peer);
        self.syncing.failed(peer);
        self.reconciles.forget(peer);
        self.to_notify.remove(peer);
        self.fetches.forget(peer);
        self.unknown_identities.forget(peer);
        self.clocks.forget(peer);
        self.charters.forget(peer);
        self.loser_pulls.forget(peer);
        self.inquiries.forget(peer);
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

    fn hello(&self) -> Hello {
        let frontier = &self.knowledge.frontier;
        let network = Hello::network_prefix(&self.config.network);
        Hello {
            network,
            fingerprint: frontier.fingerprint(),
            count: frontier.len() as u64,
            charter: self.charters.prefix(),
        }
    }

    fn admit(&mut self, admission: Arc<Admission>) {
        let is_grown = admission.members().any(|member| !self.is_member(&member));
        self.knowledge
            .sort(|publisher| admission.membership(publisher).is_member());
        self.newcomers
            .admitted(|publisher| admission.membership(publisher).is_member());

        let lapsed = self.admission.lapsed_in(&admission);
        let before = std::mem::replace(&mut self.admission, admission);
        for publisher in &lapsed {
            if !self.validator().accepts(publisher) {
                self.cancel_fetch(publisher);
            }
        }

        self.count_members();
        if is_grown {
            self.want_offered(|_, publisher| !before.membership(publisher).is_member());
            self.want_announced_too_early();
            // Peers may have the catalogs of the new members, or lack ours.
            self.greet_all();
        }
    }

    fn catalog_deleted(&mut self, publisher: &PublisherId) {
        self.knowledge.forget_catalog(publisher);
        self.announced.remove(publisher);
        self.cancel_fetch(publisher);
        if self.is_member(publisher) {
            self.greet_all();
        }
    }

    fn count_members(&mut self) {
        let counts = |publisher: &_| self.is_other_member(publisher);
        self.other_members = self.admission.members().filter(counts).count();
    }

    /// Records the head of a stored catalog. Returns whether the head is new.
    fn hold(&mut self, head: Verified<Head>) -> bool {
        let is_member = self.is_member(&head.publisher);
        self.knowledge.hold(Arc::new(head), is_member)
    }

    fn is_member(&self, publisher: &PublisherId) -> bool {
        self.admission.membership(publisher).is_member()
    }

    fn voice(&self, publisher: &PublisherId) -> Voice {
        let identity = self.identity(publisher);
        identity.map_or(Voice::Partner(*publisher), |identity| identity.voice())
    }

    /// Whether `peer` is the node of another member.
    ///
    /// Members in the middle of a key change do not count, because their old key may be stolen.
    fn is_members_node(&self, peer: &P) -> bool {
        self.owners
            .of(peer)
            .any(|owner| self.is_other_member(owner) && !self.is_recovering(owner))
    }

    /// Schedules fetching the head `target` from `peer`, unless it is already stored.
    fn want(
        &mut self,
        publisher: PublisherId,
        target: Rank,
        peer: &P,
        not_before: u64,
        by_gossip: bool,
    ) {
        if self.held(&publisher) >= Some(target)
            || self.config.is_former_epoch(&publisher, target.epoch)
            || !self.validator().accepts(&publisher)
            || self.skips_unreadable(publisher, target, peer)
        {
            return;
        }

        let available_at =
            self.intake
                .available_at_unverified(&publisher, target.epoch, self.now.millis);
        let not_before = not_before.max(available_at);

        self.make_room_for(publisher, peer);
        self.fetches
            .want(publisher, target, peer, not_before, by_gossip);
        if self.identity(&publisher).is_none() {
            self.fetches.need_identity(&publisher);
        }

        if not_before <= self.now.millis && !self.awaits_later_epoch(&publisher, target.epoch) {
            self.prefer_member(publisher, peer);
        }
    }

    /// Returns the announced head of a catalog that is being fetched.
    fn awaited(&self, publisher: &PublisherId) -> Option<&Verified<Head>> {
        let target = self.fetches.target(publisher)?;
        self.announced
            .get(publisher)
            .filter(|head| head.rank() <= target)
    }

    /// Whether we are fetching a catalog of `publisher` whose epoch is greater than `epoch`.
    fn awaits_later_epoch(&self, publisher: &PublisherId, epoch: u64) -> bool {
        self.awaited(publisher)
            .is_some_and(|head| head.epoch > epoch)
    }

    /// Whether we are still fetching the first catalog that `publisher` signed with its new key.
    fn is_recovering(&self, publisher: &PublisherId) -> bool {
        let held = self.held(publisher);
        held.is_some_and(|held| self.awaits_later_epoch(publisher, held.epoch))
    }

    /// Cancels any pending or active pull for a publisher.
    fn cancel_fetch(&mut self, publisher: &PublisherId) {
        if let Some(request) = self.fetches.drop_want(publisher) {
            self.cancel(request);
        }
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
