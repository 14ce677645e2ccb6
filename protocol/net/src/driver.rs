//! The network task, which owns the swarm and the engine and connects the two.
//!
//! Each iteration executes the engine's outputs and then waits for one event, giving local work
//! priority over new remote work. The driver has no replication logic and passes received bytes to
//! the engine unparsed.

mod arrivals;
mod commands;
mod connections;
mod dial_back;
mod events;
mod files;
mod member_responses;
mod outputs;
mod peers;
mod trace;
mod visits;

use std::collections::{BTreeMap, VecDeque};
use std::sync::Arc;
use std::time::Duration;

use futures::StreamExt;
use futures::future::BoxFuture;
use futures::stream::FuturesUnordered;
use kreisnetz_address::Contact;
use kreisnetz_identity::{NetworkId, SecretKey, Timestamp};
use kreisnetz_protocol::{Config, Engine, Input, Moment, RequestId, StreamToken, View};
use libp2p::gossipsub::MessageId;
use libp2p::swarm::{ConnectionId, SwarmEvent};
use libp2p::{Multiaddr, PeerId, Swarm};
use rand_chacha::ChaCha8Rng;
use rand_core::{Rng, SeedableRng};
use tokio::sync::{broadcast, mpsc, watch};
use tokio::task::{AbortHandle, JoinError, JoinSet};
use tokio::time::{Instant, Interval, MissedTickBehavior, interval, sleep_until, timeout};
use tokio_util::sync::CancellationToken;

use super::addresses::AddressSource;
use super::behaviour::{Behaviour, Event};
use super::clock::Clock;
use super::compressors::Compressors;
use super::dial_failure::DialOutcome;
use super::dial_rules::DialRules;
use super::dialler::Dialler;
use super::exchange::{FrameSink, TASK_EVENTS_MAX, TaskEvent};
use super::handle::{COMMANDS_MAX, Command, EVENTS_MAX, NetworkEvent, NetworkHandle};
use super::limits::{LARGE_RESPONSES_TO_GUESTS_MAX, SERVED_FILE_STREAMS_MAX};
use super::memory::NetworkMemory;
use super::slots::Slots;
use super::storing::{FileSource, NoCatalogs, NoFiles, StoreJob, StoreSource};
use super::streams::OpenId;
use super::swarm::{DialRefused, NetworkSettings, StartError, build, dial_rules};
use arrivals::Arrivals;
use connections::Connections;
use dial_back::DialBacks;
use member_responses::MemberResponses;
use peers::PeerTable;
use trace::Trace;
use visits::Visits;

/// Interval for polling the dialler.
const TICK: Duration = Duration::from_secs(1);

/// Number of ticks between gossip score updates.
const SCORES_EVERY: u64 = 60;

/// Maximum time that the main loop sleeps.
const SLEEP_MAX: Duration = Duration::from_secs(3600);

/// Timeout for closing connections at shutdown.
const SHUTDOWN_TIMEOUT: Duration = Duration::from_millis(500);

/// Configuration and initial state of the network task.
pub struct DriverSettings {
    pub network: NetworkSettings,
    pub engine: Config,
    /// What the node holds at startup.
    pub view: View<PeerId>,
    /// Known peer addresses, by source.
    pub contacts: BTreeMap<AddressSource, Vec<Contact>>,
    /// State persisted by the previous run.
    pub memory: NetworkMemory,
    /// Wall clock for validating signed data.
    pub wall: Clock,
    /// Randomness for jitter. Need not be cryptographically secure.
    pub entropy: Box<dyn FnMut() -> u64 + Send>,
    pub store: mpsc::Sender<StoreJob>,
    /// The source of the catalogs served to peers.
    pub source: Arc<dyn StoreSource>,
    /// The source of the files served to peers.
    pub files: Arc<dyn FileSource>,
}

impl DriverSettings {
    /// Returns the settings of a node that only reads: it has a random transport key, accepts no
    /// connections, serves nothing and knows no peers yet. Change the fields for anything else.
    ///
    /// # Errors
    ///
    /// Fails if the operating system provides no randomness.
    pub fn new(
        network: NetworkId,
        view: View<PeerId>,
        store: mpsc::Sender<StoreJob>,
    ) -> std::io::Result<Self> {
        let mut key = [0; 32];
        getrandom::fill(&mut key).map_err(std::io::Error::other)?;
        let seed = getrandom::u64().map_err(std::io::Error::other)?;
        let mut jitter =
            ChaCha8Rng::seed_from_u64(getrandom::u64().map_err(std::io::Error::other)?);

        Ok(Self {
            network: NetworkSettings::new(SecretKey::from_seed(&key), network),
            engine: Config::new(network, None, seed),
            view,
            contacts: BTreeMap::new(),
            memory: NetworkMemory::default(),
            wall: Clock::wall(),
            entropy: Box::new(move || jitter.next_u64()),
            store,
            source: Arc::new(NoCatalogs),
            files: Arc::new(NoFiles),
        })
    }
}

impl std::fmt::Debug for DriverSettings {
    fn fmt(&self, formatter: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        formatter
            .debug_struct("DriverSettings")
            .field("network", &self.network.listen)
            .finish_non_exhaustive()
    }
}

/// A fatal error of the network task.
#[derive(Clone, Copy, Debug, Eq, PartialEq, thiserror::Error)]
pub enum DriverError {
    /// The store closed its job queue.
    #[error("the store has stopped")]
    StoreStopped,
}

/// The network task.
pub struct Driver {
    engine: Engine<PeerId>,
    swarm: Swarm<Behaviour>,
    topic: super::gossip::Topic,
    awaits_gossip: bool,
    rules: DialRules,
    dialler: Dialler,
    /// Dials in progress. Bounded by the limit on pending connections.
    dials: BTreeMap<ConnectionId, PeerId>,
    peers: PeerTable,
    connections: Connections,
    entropy: Box<dyn FnMut() -> u64 + Send>,
    clocks: Clocks,
    commands: mpsc::Receiver<Command>,
    events: broadcast::Sender<NetworkEvent>,
    is_caught_up: watch::Sender<bool>,
    store: mpsc::Sender<StoreJob>,
    /// Jobs waiting for room in the store's queue. The engine's in-flight limits bound their
    /// number.
    to_store: VecDeque<StoreJob>,
    storing: FuturesUnordered<BoxFuture<'static, Input<PeerId>>>,
    source: Arc<dyn StoreSource>,
    files: Arc<dyn FileSource>,
    /// Callers waiting for a file stream to open.
    opening_files: BTreeMap<OpenId, files::Waiting>,
    tasks: JoinSet<()>,
    task_sender: mpsc::Sender<TaskEvent>,
    task_events: mpsc::Receiver<TaskEvent>,
    /// Requests whose stream is being opened.
    opening: BTreeMap<OpenId, (RequestId, Vec<u8>)>,
    /// Callers waiting for a sync stream to open, so that they can send their own request.
    opening_direct: BTreeMap<OpenId, files::Waiting>,
    in_flight: BTreeMap<RequestId, AbortHandle>,
    /// Inbound streams awaiting the engine's response.
    waiting: BTreeMap<StreamToken, (PeerId, FrameSink)>,
    compressors: Compressors,
    member_responses: MemberResponses,
    guest_responses: Arc<Slots>,
    /// Limits how many file streams non-members may open from each IP block.
    guest_file_streams: Arc<Slots>,
    /// Gossip messages awaiting the engine's verdict, by token. The engine gives each one a verdict
    /// within seconds.
    validating: BTreeMap<u64, MessageId>,
    arrivals: Arrivals,
    trace: Trace,
    visits: Visits,
    dial_backs: DialBacks,
    next_number: u64,
    ticks: u64,
}

impl std::fmt::Debug for Driver {
    fn fmt(&self, formatter: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        formatter
            .debug_struct("Driver")
            .field("engine", &self.engine)
            .finish_non_exhaustive()
    }
}

/// The clocks for timeouts, validation and persisted state.
#[derive(Debug)]
struct Clocks {
    start: Instant,
    /// When the engine was last told that its deadline is reached.
    last_deadline: Instant,
    waiting: Clock,
    signed: Clock,
    wall: Clock,
}

impl Clocks {
    fn moment(&self) -> Moment {
        let millis = u64::try_from(self.waiting.now().as_millis()).unwrap_or(u64::MAX);
        Moment {
            millis,
            wall: self.timestamp(),
        }
    }

    fn timestamp(&self) -> Timestamp {
        Timestamp::from_seconds(self.signed.now().as_secs())
    }

    /// Converts a deadline in milliseconds to an `Instant`.
    ///
    /// It is at least 1 ms after the last deadline, which prevents a busy loop. Counting that
    /// millisecond from now would let a stream of events put off every deadline.
    fn instant(&self, millis: u64) -> Instant {
        let latest = Instant::now() + SLEEP_MAX;
        let due = self.start.checked_add(Duration::from_millis(millis));
        let earliest = self.last_deadline + Duration::from_millis(1);
        due.unwrap_or(latest).clamp(earliest, latest)
    }
}

/// The event that woke the main loop.
enum Step {
    Stop,
    Stored(Box<Input<PeerId>>),
    StoreReady,
    StoreStopped,
    Command(Command),
    Deadline,
    Tick,
    Task(TaskEvent),
    TaskEnded(Result<(), JoinError>),
    Swarm(Box<SwarmEvent<Event>>),
}

/// Creates the network task and opens its listeners. Call [`Driver::run`] next.
///
/// Must be called within a tokio runtime.
pub fn start(settings: DriverSettings) -> Result<(NetworkHandle, Driver), StartError> {
    let clocks = Clocks {
        start: Instant::now(),
        last_deadline: Instant::now(),
        waiting: Clock::monotonic(),
        signed: settings.wall,
        wall: Clock::wall(),
    };
    let now = clocks.wall.now();

    let mut swarm = build(&settings.network, settings.memory.standing(now))?;
    swarm
        .behaviour_mut()
        .set_members(settings.view.owners.first_owners());

    let rules = dial_rules(&settings.network);
    let mut entropy = settings.entropy;
    let mut dialler = Dialler::new(*swarm.local_peer_id(), rules.clone(), clocks.waiting.now());
    let remembered = settings.memory.addresses();
    for (source, contacts) in remembered.into_iter().chain(settings.contacts) {
        dialler.learn(source, contacts, &mut entropy);
    }
    dialler.remember_owners(settings.memory.owners());
    commands::set_members(
        &mut dialler,
        &settings.view,
        clocks.waiting.now(),
        &mut entropy,
    );
    dialler.restore_anchors(settings.memory.anchors());

    let (sender, commands) = mpsc::channel(COMMANDS_MAX);
    let (events, _) = broadcast::channel(EVENTS_MAX);
    let is_caught_up = watch::Sender::new(false);
    let handle = NetworkHandle {
        commands: sender,
        events: events.downgrade(),
        is_caught_up: is_caught_up.subscribe(),
    };

    let own = settings.engine.own.as_ref();
    let peers = PeerTable::new(own.map(|own| own.claims().publisher), &settings.view.owners);

    let engine = Engine::new(settings.engine, settings.view, clocks.moment());

    let (task_sender, task_events) = mpsc::channel(TASK_EVENTS_MAX);
    let driver = Driver {
        engine,
        swarm,
        topic: settings.network.topic,
        awaits_gossip: settings.network.awaits_gossip,
        rules,
        dialler,
        dials: BTreeMap::new(),
        peers,
        connections: Connections::default(),
        entropy,
        clocks,
        commands,
        events,
        is_caught_up,
        store: settings.store,
        to_store: VecDeque::new(),
        storing: FuturesUnordered::new(),
        source: settings.source,
        files: settings.files,
        opening_files: BTreeMap::new(),
        tasks: JoinSet::new(),
        task_sender,
        task_events,
        opening: BTreeMap::new(),
        opening_direct: BTreeMap::new(),
        in_flight: BTreeMap::new(),
        waiting: BTreeMap::new(),
        compressors: Compressors::new(),
        member_responses: MemberResponses::default(),
        guest_responses: Slots::new(LARGE_RESPONSES_TO_GUESTS_MAX, LARGE_RESPONSES_TO_GUESTS_MAX),
        guest_file_streams: Slots::new(usize::MAX, SERVED_FILE_STREAMS_MAX),
        validating: BTreeMap::new(),
        arrivals: Arrivals::default(),
        trace: Trace::default(),
        visits: Visits::default(),
        dial_backs: DialBacks::default(),
        next_number: 0,
        ticks: 0,
    };
    Ok((handle, driver))
}

impl Driver {
    /// Runs until `stop` is cancelled or the last handle is dropped. Returns the state to persist
    /// for the next run.
    pub async fn run(mut self, stop: CancellationToken) -> Result<NetworkMemory, DriverError> {
        let mut tick = interval(TICK);
        tick.set_missed_tick_behavior(MissedTickBehavior::Delay);
        loop {
            while let Some(output) = self.engine.next_output() {
                let requester = |stream| self.waiting.get(&stream).map(|(peer, _)| *peer);
                self.trace.output(&output, requester);
                self.perform(output);
            }
            match self.wait(&stop, &mut tick).await {
                Step::Stop => return Ok(Box::pin(self.shut_down()).await),
                Step::StoreStopped => return Err(DriverError::StoreStopped),
                step => self.take(step),
            }
        }
    }

    /// Closes all connections and returns the state to persist.
    async fn shut_down(mut self) -> NetworkMemory {
        let memory = self.memory();
        let peers: Vec<PeerId> = self.connections.peers().collect();
        for peer in peers {
            let _ = self.swarm.disconnect_peer_id(peer);
        }

        let closing = async {
            while !self.connections.is_empty() {
                if let SwarmEvent::ConnectionClosed {
                    peer_id,
                    connection_id,
                    ..
                } = self.swarm.select_next_some().await
                {
                    self.connections.closed(peer_id, connection_id);
                }
            }
        };
        let _ = timeout(SHUTDOWN_TIMEOUT, closing).await;
        memory
    }

    async fn wait(&mut self, stop: &CancellationToken, tick: &mut Interval) -> Step {
        let deadline = self.clocks.instant(self.engine.deadline());
        tokio::select! {
            biased;
            () = stop.cancelled() => Step::Stop,
            Some(stored) = self.storing.next() => Step::Stored(Box::new(stored)),
            permit = self.store.reserve(), if !self.to_store.is_empty() => match permit {
                Ok(_) => Step::StoreReady,
                Err(_) => Step::StoreStopped,
            },
            command = self.commands.recv() => command.map_or(Step::Stop, Step::Command),
            () = sleep_until(deadline) => Step::Deadline,
            _ = tick.tick() => Step::Tick,
            Some(event) = self.task_events.recv() => Step::Task(event),
            Some(ended) = self.tasks.join_next() => Step::TaskEnded(ended),
            event = self.swarm.select_next_some() => Step::Swarm(Box::new(event)),
        }
    }

    fn take(&mut self, step: Step) {
        match step {
            Step::Stored(stored) => self.feed(*stored),
            Step::StoreReady => self.fill_store(),
            Step::Command(command) => self.command(command),
            Step::Deadline => {
                self.feed(Input::DeadlineReached);
                self.clocks.last_deadline = Instant::now();
            }
            Step::Tick => self.tick(),
            Step::Task(event) => self.task_event(event),
            Step::TaskEnded(Err(error)) if error.is_panic() => {
                tracing::error!(%error, "stream task panicked")
            }
            Step::TaskEnded(_) | Step::Stop | Step::StoreStopped => {}
            Step::Swarm(event) => self.swarm_event(*event),
        }
    }

    fn feed(&mut self, input: Input<PeerId>) {
        self.trace.input(&input);
        self.engine.handle(self.clocks.moment(), input);
    }

    fn tick(&mut self) {
        self.ticks += 1;
        if self.ticks.is_multiple_of(SCORES_EVERY) {
            self.swarm.behaviour_mut().refresh_scores();
        }

        for dead in self.connections.take_dead(self.clocks.waiting.now()) {
            self.swarm.close_connection(dead);
        }

        for peer in self.dialler.blocked(self.clocks.waiting.now()) {
            let _ = self.swarm.disconnect_peer_id(peer);
        }

        self.repeat_visits();
        self.end_visits();
        self.close_surplus();
        self.dial_due_peers();
    }

    fn dial_due_peers(&mut self) {
        let now = self.clocks.waiting.now();
        loop {
            let limits = &self.swarm.behaviour().limits;
            let Some(dial) = self.dialler.next(now, |peer| limits.is_banned(peer)) else {
                break;
            };
            if let Err(error) = self.dial(dial.peer, &dial.addresses) {
                tracing::debug!(peer = %dial.peer, %error, "not dialled");
                self.dial_ended(dial.peer, DialOutcome::from(&error));
            }
        }
    }

    fn dial(&mut self, peer: PeerId, addresses: &[Multiaddr]) -> Result<(), DialRefused> {
        let connection = super::swarm::dial(&mut self.swarm, &self.rules, peer, addresses)?;
        self.dials.insert(connection, peer);
        Ok(())
    }

    fn dial_ended(&mut self, peer: PeerId, end: DialOutcome) {
        self.dialler
            .failed(self.clocks.waiting.now(), peer, end, &mut self.entropy);
        self.refresh_anchors();
    }

    /// Updates the connection limiter with the current set of long-term peers.
    fn refresh_anchors(&mut self) {
        let anchors = self.dialler.anchors().map(|(peer, _)| peer).collect();
        self.swarm.behaviour_mut().limits.set_anchors(anchors);
    }

    fn memory(&self) -> NetworkMemory {
        NetworkMemory::of(
            self.clocks.wall.now(),
            &self.swarm.behaviour().limits.standing,
            &self.dialler,
        )
    }

    fn emit(&self, event: NetworkEvent) {
        // It is fine to have no subscribers.
        let _ = self.events.send(event);
    }

    fn number(&mut self) -> u64 {
        self.next_number += 1;
        self.next_number
    }
}
