//! Builds a node from its parts, for the service and for an embedded node alike.

use std::thread::JoinHandle;

use futures::FutureExt;
use futures::future::BoxFuture;
use kreisnetz_address::Contact;
use kreisnetz_api::failure::{Failure, failure};
use kreisnetz_api::i18n::msg;
use kreisnetz_files::{Assets, FileServer, Handles};
use kreisnetz_home::clock::Clock;
use kreisnetz_home::config::LoadedConfig;
use kreisnetz_home::timing::Timing;
use kreisnetz_home::{Home, charter_file, policy};
use kreisnetz_lifecycle::outbound;
use kreisnetz_net::addresses::AddressSource;
use kreisnetz_net::driver::{self, Driver};
use kreisnetz_net::limits::MEMORY_BYTES_MAX;
use kreisnetz_net::proxy::Proxy;
use kreisnetz_net::storing::StoreJob;
use kreisnetz_net::swarm::dial_rules;
use kreisnetz_replica::address_book::AddressBook;
use kreisnetz_replica::storage::{self, Storage, StoreView};
use tokio::sync::mpsc;
use tokio_util::sync::CancellationToken;

use super::advertise::OwnAddresses;
use super::isolation::IsolationMonitor;
use super::listeners::Listeners;
use super::{STORE_JOBS_MAX, network};
use crate::service::{Announcer, Node};
use crate::supervisor::Supervisor;

/// What a node starts from.
pub(super) struct Startup {
    pub(super) home: Home,
    /// The settings to start with. An embedded node turns its listeners off here.
    pub(super) loaded: LoadedConfig,
    /// Peers to dial besides those of the settings, the charter and the catalogs.
    pub(super) contacts: Vec<Contact>,
    pub(super) stop: CancellationToken,
    pub(super) timing: Timing,
    /// The memory use of the process at which the node refuses guests.
    pub(super) memory_bytes_max: usize,
    pub(super) awaits_gossip: bool,
    /// The settings as the administrator wrote them.
    configured: LoadedConfig,
    proxy: Proxy,
    clock: Clock,
}

/// A node whose storage thread runs and whose ports are bound, but which has no tasks yet.
pub(super) struct Started {
    pub(super) node: Node,
    pub(super) storage_thread: StorageThread,
    pub(super) tasks: Tasks,
    /// `None` if the node publishes no addresses.
    pub(super) addresses: Option<OwnAddresses>,
}

pub(super) type StorageThread = JoinHandle<Result<(), Failure>>;

/// The state of the tasks that every node runs.
pub(super) struct Tasks {
    pub(super) driver: Driver,
    pub(super) store_jobs: mpsc::Receiver<StoreJob>,
    pub(super) announcing: BoxFuture<'static, ()>,
    pub(super) listeners: Listeners,
    /// `None` on a reader.
    pub(super) isolation: Option<IsolationMonitor>,
}

impl Startup {
    pub(super) fn new(loaded: LoadedConfig, home: Home) -> Result<Self, Failure> {
        // libp2p would write the secrets of every connection to this file.
        if std::env::var_os("SSLKEYLOGFILE").is_some() {
            return Err(
                failure!("error-config_invalid-key_log", key = "SSLKEYLOGFILE")
                    .hint(msg!("hint-config_invalid-key_log", key = "SSLKEYLOGFILE")),
            );
        }
        let proxy = outbound::proxy(&loaded)?;
        home.require_initialised()?;
        Ok(Self {
            home,
            clock: loaded.clock()?,
            configured: loaded.clone(),
            loaded,
            contacts: Vec::new(),
            stop: CancellationToken::new(),
            proxy,
            timing: Timing::DEFAULT,
            memory_bytes_max: MEMORY_BYTES_MAX,
            awaits_gossip: true,
        })
    }

    pub(super) fn open_storage(&self) -> Result<(Storage, StoreView), Failure> {
        let charter = charter_file::load(&self.home)?;
        let policy = policy::read(&policy::path(&self.home))?;
        storage::open(&self.home, charter, policy, self.clock)
    }

    pub(super) async fn start(self, opened: (Storage, StoreView)) -> Result<Started, Failure> {
        let home = self.home;
        let config = &self.loaded.config;
        let clock = self.clock;
        let (storage, store_view) = opened;
        let identity = storage.identity().cloned();
        let delegation = storage.delegation().cloned();
        let (storage, storage_thread) = storage
            .with_rewrite_pause(self.timing.rewrite_pause)
            .start()?;

        let book = AddressBook::new(store_view.clone());
        let files = kreisnetz_replica::files::open_store(&home, &config.assets)?;
        let server = FileServer::new(files, &self.loaded);

        let (jobs, store_jobs) = mpsc::channel(STORE_JOBS_MAX);
        let mut settings = network::driver_settings(
            config,
            &home,
            &book,
            clock,
            delegation,
            jobs,
            server.clone(),
        )?;
        settings.network.proxy = self.proxy;
        settings.network.memory_bytes_max = self.memory_bytes_max;
        settings.network.awaits_gossip = self.awaits_gossip;
        let contacts = settings
            .contacts
            .entry(AddressSource::Settings)
            .or_default();
        contacts.extend(self.contacts);
        let rules = dial_rules(&settings.network);
        let (net, driver) = driver::start(settings).map_err(network::start_failure)?;
        let listeners = Listeners::bind(&self.loaded, &home).await?;

        let own = identity.as_ref().map(|identity| identity.publisher());
        let mut addresses = None;
        if let Some(own) = &own {
            addresses = Some(OwnAddresses::new(config, &home, own)?);
        }
        tracing::info!(
            event = "started",
            publisher = own.map(tracing::field::display),
            network = store_view.snapshot().membership.charter.name,
            "node started"
        );

        let (announcer, announcing) = Announcer::new(
            net.clone(),
            book.clone(),
            store_view.clone(),
            self.stop.clone(),
        );
        let handles = Handles {
            net,
            store_view,
            book,
            storage,
            clock,
            timing: self.timing,
        };
        let assets = Assets::new(server, handles, config);
        let node = Node::new(
            self.configured,
            home,
            assets,
            announcer,
            addresses.as_ref().map(OwnAddresses::subscribe),
            Supervisor::new(self.stop),
        );
        let tasks = Tasks {
            driver,
            store_jobs,
            announcing: announcing.boxed(),
            listeners,
            isolation: identity.map(|identity| IsolationMonitor {
                identity,
                rules,
                node: node.clone(),
            }),
        };
        Ok(Started {
            node,
            storage_thread,
            tasks,
            addresses,
        })
    }
}
