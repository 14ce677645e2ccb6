//! An in-process kreisnetz node with its own runtime.
//!
//! The storage thread, network task and engine are wired up as in the daemon. The user-facing parts
//! are omitted: control sockets, drafts and the address book.

use std::sync::Arc;
use std::thread::JoinHandle;
use std::time::{Duration, Instant};

use anyhow::{Context, anyhow};
use kreisnetz_address::Contact;
use kreisnetz_api::failure::Failure;
use kreisnetz_catalog::admission::Policy;
use kreisnetz_catalog::{Chain, Change, Ranked};
use kreisnetz_daemon::daemon::{STORE_JOBS_MAX, WORKER_THREADS, storing};
use kreisnetz_home::clock::Clock;
use kreisnetz_home::{Home, peer_id, read_key};
use kreisnetz_identity::{KeyRole, PublisherId};
use kreisnetz_net::driver::{self, DriverSettings};
use kreisnetz_net::gossip;
use kreisnetz_net::handle::{NetworkEvent, NetworkHandle, NetworkStatus};
use kreisnetz_net::memory::NetworkMemory;
use kreisnetz_net::storing::NoFiles;
use kreisnetz_net::swarm::NetworkSettings;
use kreisnetz_protocol::Config;
use kreisnetz_replica::address_book::AddressBook;
use kreisnetz_replica::network_view;
use kreisnetz_replica::storage::{self, PublishCommand, PublishedHead, StorageHandle, StoreView};
use kreisnetz_search::{Query, Tier};
use tokio::runtime::Runtime;
use tokio::sync::broadcast::Receiver;
use tokio::sync::broadcast::error::RecvError;
use tokio::sync::mpsc;
use tokio_util::sync::CancellationToken;

/// How long to wait for an event, or for an entry to appear in search results.
const PATIENCE: Duration = Duration::from_secs(600);

/// Handle of the network task. It must be awaited on shutdown, so that no stale connections count
/// against the peer's connection limit.
type JoinDriver = tokio::task::JoinHandle<Result<NetworkMemory, driver::DriverError>>;

/// Whether the search index is updated while the node runs.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub(crate) enum Index {
    /// The index is updated as entries are stored, as in the daemon.
    Follows,
    Paused,
}

/// A running node.
pub(crate) struct County {
    pub(crate) runtime: Runtime,
    pub(crate) shelf: StoreView,
    publisher: PublisherId,
    peer: String,
    storage: StorageHandle,
    network: NetworkHandle,
    stop: CancellationToken,
    driving: JoinDriver,
    thread: JoinHandle<Result<(), Failure>>,
}

impl County {
    /// Starts a node on `home` with indexing enabled.
    pub(crate) fn start(home: &Home, network: &Chain) -> anyhow::Result<Self> {
        Self::start_with(home, network, Index::Follows)
    }

    /// Starts a node on `home` with the given indexing mode.
    pub(crate) fn start_with(home: &Home, network: &Chain, index: Index) -> anyhow::Result<Self> {
        let runtime = tokio::runtime::Builder::new_multi_thread()
            .worker_threads(WORKER_THREADS)
            .enable_all()
            .build()?;

        let (storage, shelf) = storage::open(
            home,
            Arc::new(network.clone()),
            Policy::default(),
            Clock::System,
        )?;
        if index == Index::Paused {
            storage.pause_index();
        }

        let delegation = storage.delegation().cloned();
        let delegation = delegation.ok_or_else(kreisnetz_home::store::needs_identity)?;
        let publisher = delegation.claims().publisher;
        let (storage, thread) = storage.start()?;
        let (jobs, queue) = mpsc::channel(STORE_JOBS_MAX);

        let key = read_key(&home.transport_key(), KeyRole::Transport)?;
        let peer = peer_id(&key);
        let mut drawn = u64::from(publisher.as_bytes()[0]);
        let settings = DriverSettings {
            network: NetworkSettings {
                transport_key: key,
                listen: vec!["/ip4/127.0.0.1/tcp/0".parse()?],
                external: Vec::new(),
                proxy: kreisnetz_net::proxy::Proxy::none(),
                https: None,
                private_ranges: vec![
                    "127.0.0.0/8"
                        .parse()
                        .map_err(|_| anyhow!("the range of the loopback"))?,
                ],
                inbound: true,
                connections_in: 128,
                connections_out: 48,
                // The limit is high because both nodes, their test data and the implementation
                // being compared share one process.
                memory_bytes_max: 16 * 1024 * 1024 * 1024,
                awaits_gossip: true,
                topic: gossip::topic(&network.network()),
            },
            engine: Config::new(network.network(), Some(delegation), drawn),
            view: network_view::read(&AddressBook::new(shelf.clone())),
            contacts: std::collections::BTreeMap::new(),
            memory: NetworkMemory::default(),
            wall: kreisnetz_net::clock::Clock::wall(),
            entropy: Box::new(move || {
                drawn += 1;
                drawn
            }),
            store: jobs,
            source: Arc::new(storing::CatalogServer::new(shelf.clone())),
            files: Arc::new(NoFiles),
        };
        let (network, driver) = {
            let _guard = runtime.enter();
            driver::start(settings)?
        };

        let stop = CancellationToken::new();
        runtime.spawn(storing::run(queue, storage.clone()));
        let driving = runtime.spawn(driver.run(stop.clone()));
        Ok(Self {
            runtime,
            shelf,
            publisher,
            peer,
            storage,
            network,
            stop,
            driving,
            thread,
        })
    }

    pub(crate) const fn publisher(&self) -> PublisherId {
        self.publisher
    }

    /// Returns the node's peer ID and listen addresses.
    pub(crate) fn contact(&self) -> anyhow::Result<Contact> {
        let listening = self.status()?.listening;
        let addresses: Vec<String> = listening.iter().map(ToString::to_string).collect();
        Ok(Contact::of(
            &self.peer,
            addresses.iter().map(String::as_str),
        )?)
    }

    pub(crate) fn status(&self) -> anyhow::Result<NetworkStatus> {
        Ok(self.runtime.block_on(self.network.status())?)
    }

    pub(crate) fn events(&self) -> anyhow::Result<Receiver<NetworkEvent>> {
        Ok(self.network.events()?)
    }

    /// Starts dialing `contact` without waiting for the connection.
    pub(crate) fn dial(&self, contact: Contact) -> anyhow::Result<()> {
        self.runtime
            .block_on(self.network.dial(contact))?
            .map_err(|why| anyhow!("not dialled: {why}"))
    }

    /// Signs, stores and announces changes to this node's catalog.
    pub(crate) fn publish(&self, changes: Vec<Change>) -> anyhow::Result<PublishedHead> {
        let based_on = self
            .shelf
            .snapshot()
            .derived
            .head(&self.publisher)
            .map(|head| head.rank());
        self.runtime.block_on(async {
            let signed = self
                .storage
                .publish(PublishCommand { changes, based_on })
                .await?;
            self.network
                .published(signed.head.clone(), signed.change.clone())
                .await?;
            // Like the daemon, index the change while the head propagates.
            self.shelf.index().hurry();
            Ok(signed)
        })
    }

    /// Waits for the first event for which `found` returns `Some`.
    pub(crate) fn until<T>(
        &self,
        events: &mut Receiver<NetworkEvent>,
        mut found: impl FnMut(NetworkEvent) -> Option<T>,
    ) -> anyhow::Result<T> {
        let waiting = async {
            loop {
                match events.recv().await {
                    Ok(event) => {
                        if let Some(found) = found(event) {
                            return Ok(found);
                        }
                    }
                    Err(RecvError::Lagged(missed)) => {
                        return Err(anyhow!("{missed} events were missed"));
                    }
                    Err(RecvError::Closed) => return Err(anyhow!("the network has stopped")),
                }
            }
        };
        self.runtime
            .block_on(async { tokio::time::timeout(PATIENCE, waiting).await })
            .context("nothing came within ten minutes")?
    }

    /// Repeats a search for `words` until it finds the entry `slug`. Returns the time at which it
    /// appeared.
    pub(crate) fn found(&self, words: &str, slug: &str) -> anyhow::Result<Instant> {
        let query = Query {
            text: words.to_owned(),
            ..Query::default()
        };
        let is_found = || -> anyhow::Result<bool> {
            let index = self.shelf.index();
            index.catch_up();
            let matches = index.search(&query)?.matches;
            let derived = self.shelf.snapshot().derived;
            let mut rows = derived.model.rows();
            Ok(rows.any(|row| {
                let found = matches.get(&row.document);
                row.entry_key.slug.as_str() == slug
                    && found.is_some_and(|found| found.tier >= Tier::Hit)
            }))
        };

        let begun = Instant::now();
        while !is_found()? {
            anyhow::ensure!(begun.elapsed() < PATIENCE, "{slug} is not found");
            std::thread::sleep(Duration::from_millis(5));
        }
        Ok(Instant::now())
    }

    /// Waits until all stored entries are searchable.
    pub(crate) fn settle(&self) -> anyhow::Result<()> {
        Ok(self.runtime.block_on(self.storage.wait_indexed())?)
    }

    /// Shuts the node down gracefully.
    pub(crate) fn stop(self) -> anyhow::Result<()> {
        self.stop.cancel();
        let Self {
            runtime,
            shelf,
            storage,
            network,
            driving,
            thread,
            ..
        } = self;
        runtime.block_on(driving)?.context("the network task")?;
        drop((network, storage, shelf));
        runtime.shutdown_timeout(Duration::from_secs(10));
        thread
            .join()
            .map_err(|_| anyhow!("the storage thread failed"))??;
        Ok(())
    }
}
