//! A test county with keys, an in-memory store and a running network task.

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex};
use std::time::Duration;

use futures::FutureExt;
use futures::future::BoxFuture;
use kreisnetz_address::Contact;
use kreisnetz_catalog::{
    Admission, Chain, Delta, Head, Leaf, LeafTree, Ranked, Revision, Since, VerifiedUpdate,
};
use kreisnetz_identity::{Digest, Identity, PublisherId, Signer, Verified};
use kreisnetz_protocol::{
    Config, DeltaFrames, Knowledge, NodeOwners, ResponseFrames, SmallDelta, StoreOutcome,
    StoreRead, View,
};
use kreisnetz_testkit::{START, network, put};
use tokio::sync::{broadcast, mpsc};
use tokio::task::JoinHandle;
use tokio::time::timeout;
use tokio_util::sync::CancellationToken;

use super::swarms::{PATIENCE, settings};
use crate::addresses::AddressSource;
use crate::clock::Clock;
use crate::driver::{DriverError, DriverSettings, start};
use crate::exchange::FrameSink;
use crate::frames::FrameError;
use crate::handle::{NetworkEvent, NetworkHandle};
use crate::memory::NetworkMemory;
use crate::storing::{Examined, NoFiles, StoreJob, StoreSource};

/// The counties of the test network, all of them founders.
const FOUNDERS: [&str; 4] = ["Uelzen", "Coesfeld", "Heidekreis", "Rostock"];

#[derive(Debug, Default)]
struct MemoryStore {
    held: BTreeMap<PublisherId, (Verified<Head>, Vec<Leaf>)>,
    identities: BTreeMap<PublisherId, Arc<Identity>>,
    entries: BTreeMap<Digest, Vec<u8>>,
    served_pulls: usize,
}

impl MemoryStore {
    fn store(&mut self, delta: Delta) -> StoreOutcome {
        let held = match self.held.get(&delta.head.publisher) {
            Some((head, _)) if head.rank() >= delta.head.rank() => {
                return StoreOutcome::Superseded;
            }
            Some((_, leaves)) => leaves.clone(),
            None => Vec::new(),
        };
        let since = delta.since;
        match delta.verify(&held, |digest| self.entries.get(digest).cloned()) {
            Ok(update) => {
                self.keep(&update);
                StoreOutcome::Stored(update.head().clone())
            }
            Err(error) => StoreOutcome::of_error(&error, since),
        }
    }

    fn keep(&mut self, update: &VerifiedUpdate) {
        self.entries.extend(update.entries().clone());
        self.held.insert(
            update.head().publisher,
            (update.head().clone(), update.leaves().to_vec()),
        );
    }

    fn frames(&mut self, publisher: &PublisherId, since: Since) -> Vec<Vec<u8>> {
        self.served_pulls += 1;
        let Some((head, leaves)) = self.held.get(publisher) else {
            return ResponseFrames::absent();
        };
        let floor = if let Since::Seq(seq) = since { seq } else { 0 };
        let leaves: Vec<Leaf> = leaves
            .iter()
            .filter(|leaf| leaf.rev() > floor)
            .cloned()
            .collect();
        let mut frames = DeltaFrames::opening(head.bytes(), since, &leaves);
        let mut body = DeltaFrames::entries();
        for (digest, _) in leaves.iter().filter_map(Leaf::entry) {
            frames.extend(body.push(self.entries[&digest].clone()));
        }
        frames.extend(body.finish());
        frames
    }
}

#[derive(Clone, Default)]
struct SharedStore(Arc<Mutex<MemoryStore>>);

impl StoreSource for SharedStore {
    fn serve(
        &self,
        reading: StoreRead,
        mut sink: FrameSink,
    ) -> BoxFuture<'static, Result<(), FrameError>> {
        let frames = match reading {
            StoreRead::Delta { publisher, since } => {
                self.0.lock().unwrap().frames(&publisher, since)
            }
            StoreRead::Batch(reads) => ResponseFrames::batch(reads, |_, _| None),
            StoreRead::Loser { .. } | StoreRead::Entries(_) => ResponseFrames::absent(),
        };
        async move {
            for frame in frames {
                sink.send(frame).await?;
            }
            sink.finish().await
        }
        .boxed()
    }
}

impl SharedStore {
    /// Spawns a deliberately slow store task, and returns its job queue.
    fn owner(&self) -> mpsc::Sender<StoreJob> {
        let (jobs, mut queue) = mpsc::channel(1);
        let memory_store = self.clone();
        tokio::spawn(async move {
            while let Some(job) = queue.recv().await {
                tokio::time::sleep(Duration::from_millis(20)).await;
                let mut memory_store = memory_store.0.lock().unwrap();
                match job {
                    StoreJob::Identity { identity } => {
                        memory_store
                            .identities
                            .insert(identity.publisher(), identity);
                    }
                    StoreJob::Charter { .. }
                    | StoreJob::Conflict { .. }
                    | StoreJob::Entries { .. }
                    | StoreJob::ForgetIdentity { .. } => {}
                    StoreJob::Examine { reply, .. } => drop(reply.send(Examined::default())),
                    StoreJob::Catalog { delta, reply } => {
                        drop(reply.send(memory_store.store(*delta)))
                    }
                }
            }
        });
        jobs
    }
}

pub(super) struct County {
    name: &'static str,
    signer: Arc<Signer>,
    memory_store: SharedStore,
    pub(super) handle: NetworkHandle,
    pub(super) events: broadcast::Receiver<NetworkEvent>,
    stop: CancellationToken,
    running: JoinHandle<Result<NetworkMemory, DriverError>>,
}

impl County {
    /// Starts a county on a free port with the given contacts.
    pub(super) fn start(name: &'static str, contacts: Vec<Contact>) -> Self {
        Self::start_with(name, contacts, NetworkMemory::default())
    }

    pub(super) fn start_with(
        name: &'static str,
        contacts: Vec<Contact>,
        memory: NetworkMemory,
    ) -> Self {
        let signer = signer(name);
        let memory_store = SharedStore::default();
        let since = std::time::Instant::now();
        let mut drawn = 0;
        let settings = DriverSettings {
            network: settings(name, &["/ip4/127.0.0.1/tcp/0"]),
            engine: Config {
                // No test may pass only because of the periodic greeting.
                reconcile_every_ms: 3_600_000,
                ..Config::new(
                    network(),
                    Some(signer.delegation().clone()),
                    signer.publisher().as_bytes()[0].into(),
                )
            },
            view: View {
                charter: Some(Arc::new(Chain::unfounded(network(), "driver-tests"))),
                ..View::new(
                    Knowledge::new(network(), [Arc::clone(signer.identity())], [], []),
                    Arc::new(admission()),
                )
            },
            contacts: BTreeMap::from([(AddressSource::Charter, contacts)]),
            memory,
            wall: Clock::new(move || Duration::from_secs(START.as_seconds()) + since.elapsed()),
            entropy: Box::new(move || {
                drawn += 1;
                drawn
            }),
            store: memory_store.owner(),
            files: Arc::new(NoFiles),
            source: Arc::new(memory_store.clone()),
        };
        let (handle, driver) = start(settings).unwrap();
        let events = handle.events().unwrap();
        let stop = CancellationToken::new();
        let running = tokio::spawn(driver.run(stop.clone()));
        Self {
            name,
            signer,
            memory_store,
            handle,
            events,
            stop,
            running,
        }
    }

    pub(super) fn publisher(&self) -> PublisherId {
        self.signer.publisher()
    }

    /// Returns the county's address once it is listening.
    pub(super) async fn contact(&self) -> Contact {
        let id = super::swarms::peer_of(self.name);
        let listening = async {
            loop {
                let status = self.handle.status().await.unwrap();
                if let Some(address) = status.listening.first() {
                    return Contact::of(&id.to_string(), [address.to_string().as_str()]).unwrap();
                }
                tokio::time::sleep(Duration::from_millis(10)).await;
            }
        };
        timeout(PATIENCE, listening).await.unwrap()
    }

    /// Signs, stores and announces entries with these slugs.
    pub(super) async fn publish(&self, slugs: &[&str], bytes: usize) {
        let update = self.sign(slugs, bytes);
        let change = SmallDelta::for_gossip(&update, update.head().seq - 1);
        self.handle
            .published(update.head().clone(), change)
            .await
            .unwrap();
    }

    fn sign(&self, slugs: &[&str], bytes: usize) -> VerifiedUpdate {
        let mut memory_store = self.memory_store.0.lock().unwrap();
        let own = self.publisher();
        let (prev, held) = match memory_store.held.get(&own) {
            Some((head, leaves)) => (Some(head.clone()), leaves.clone()),
            None => (None, Vec::new()),
        };
        let held = LeafTree::new(&held);
        let changes = slugs
            .iter()
            .map(|slug| put(slug, &"x".repeat(bytes)))
            .collect();
        let revision = Revision::next(prev.as_ref(), &held, changes, 0).unwrap();
        let update = revision.sign(&self.signer, START, &held, |_| None);
        let update = update.unwrap();
        memory_store.keep(&update);
        update
    }

    /// Tells the network task which peers belong to which county.
    pub(super) async fn set_owners(&self, owners: NodeOwners<libp2p::PeerId>) {
        let knowledge = {
            let store = self.memory_store.0.lock().unwrap();
            let identities = store.identities.values().chain([self.signer.identity()]);
            let heads = store.held.values().map(|(head, _)| Arc::new(head.clone()));
            Knowledge::new(network(), identities.cloned(), heads, [])
        };
        let view = View {
            owners,
            ..View::new(knowledge, Arc::new(admission()))
        };
        self.handle.set_view(view).await.unwrap();
    }

    /// Waits for the first event for which `closure` returns `Some`, and returns that value.
    pub(super) async fn until<T>(
        &mut self,
        mut closure: impl FnMut(NetworkEvent) -> Option<T>,
    ) -> T {
        let waiting = async {
            loop {
                match self.events.recv().await {
                    Ok(event) => {
                        if let Some(found) = closure(event) {
                            return found;
                        }
                    }
                    Err(broadcast::error::RecvError::Lagged(_)) => {}
                    Err(broadcast::error::RecvError::Closed) => {
                        unreachable!("the network has stopped")
                    }
                }
            }
        };
        timeout(PATIENCE, waiting).await.unwrap()
    }

    pub(super) async fn connected(&mut self) {
        self.until(|event| matches!(event, NetworkEvent::Connected { .. }).then_some(()))
            .await;
    }

    /// Waits until a catalog with sequence number `least` or higher is stored.
    pub(super) async fn replicated(&mut self, whose: PublisherId, least: u64) {
        self.until(|event| match event {
            NetworkEvent::Replicated { publisher, seq } if publisher == whose && seq >= least => {
                Some(())
            }
            _ => None,
        })
        .await;
    }

    pub(super) fn served_pulls(&self) -> usize {
        self.memory_store.0.lock().unwrap().served_pulls
    }

    /// Returns the stored entries of `publisher`, excluding withdrawn ones.
    pub(super) fn holds(&self, publisher: &PublisherId) -> Vec<Vec<u8>> {
        let memory_store = self.memory_store.0.lock().unwrap();
        let Some((_, leaves)) = memory_store.held.get(publisher) else {
            return Vec::new();
        };
        leaves
            .iter()
            .filter_map(Leaf::entry)
            .map(|(digest, _)| memory_store.entries[&digest].clone())
            .collect()
    }

    /// Returns the number of stored identities, excluding the county's own.
    pub(super) fn identities(&self) -> usize {
        self.memory_store.0.lock().unwrap().identities.len()
    }

    /// Stops the network task and returns its persistent state.
    pub(super) async fn stop(self) -> NetworkMemory {
        self.stop.cancel();
        timeout(PATIENCE, self.running)
            .await
            .unwrap()
            .unwrap()
            .unwrap()
    }

    /// Drops the handle and waits for the task to exit.
    pub(super) async fn release(self) -> NetworkMemory {
        drop(self.handle);
        timeout(PATIENCE, self.running)
            .await
            .unwrap()
            .unwrap()
            .unwrap()
    }
}

pub(super) fn admission() -> Admission {
    Admission::starting_from(FOUNDERS.map(|name| signer(name).publisher()))
}

fn signer(name: &str) -> Arc<Signer> {
    let number = FOUNDERS.iter().position(|founder| *founder == name);
    kreisnetz_testkit::County::new(number.unwrap()).signer
}
