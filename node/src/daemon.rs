//! Startup, wiring and shutdown of the running node.
//!
//! Storage starts first. The network follows, so that a busy port aborts startup before anything is
//! served. The control API comes last. Shutdown is in reverse order: stop accepting requests,
//! disconnect, drain the storage queue. A task that fails is either restarted or terminates the
//! process; see `supervisor`.

mod admission;
mod advertise;
mod disk;
mod embedded;
mod erasure;
mod forks;
mod isolation;
mod log;
mod notify;
mod readers;
mod renewal;
mod settings;
mod signals;
mod status_line;
pub mod storing;
mod sweeping;
mod watchdog;

pub use embedded::Embedded;
pub use kreisnetz_net::peer_address::Contact;
pub use log::{Verbosity, as_journal_error};
pub(crate) use log::{last_lines, without_addresses};

use std::collections::BTreeMap;
use std::sync::Arc;
use std::thread::JoinHandle;
use std::time::Duration;

use ipnet::IpNet;
use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::health::Component;
use kreisnetz_authoring::drafts::schema_files;
use kreisnetz_entries::LocalNode;
use kreisnetz_entries::entry::Entry;
use kreisnetz_identity::{Delegation, KeyRole, PublisherId, Signed};
use kreisnetz_net::addresses::AddressSource;
use kreisnetz_net::driver::{self, DriverSettings};
use kreisnetz_net::gossip;
use kreisnetz_net::https::WebServers;
use kreisnetz_net::limits::{CONNECTIONS_IN_MAX, CONNECTIONS_OUT_MAX, MEMORY_BYTES_MAX};
use kreisnetz_net::listening::{ListenError, ListenReason};
use kreisnetz_net::proxy::Proxy;
use kreisnetz_net::swarm::{HttpsSettings, NetworkSettings, StartError, dial_rules};
use kreisnetz_protocol::{Config as EngineConfig, Knowledge};
use rand_core::Rng;
use tokio::net::TcpListener;
use tokio::sync::{Notify, mpsc, watch};

use crate::assets::{self, Assets, FileServer};
use crate::http::control::{self, Sockets};
use crate::http::metrics;
use crate::http::portal::{self, Hosts, public};
use crate::http::socket;
use crate::network_memory;
use crate::service::{Announcer, Node};
use crate::supervisor::{self, Supervisor};
use admission::PolicyFile;
use advertise::AddressConfig;
use isolation::IsolationMonitor;
use kreisnetz_home::config::{Config, LoadedConfig, Web};
use kreisnetz_home::policy;
use kreisnetz_home::system::clock::Clock;
use kreisnetz_home::system::entropy::Entropy;
use kreisnetz_home::{DiskSpace, Home, charter_file, io_failure, peer_id, read_key, read_text};
use kreisnetz_replica::address_book::{AddressBook, NODE_SLUG, forward_silent_peers};
use kreisnetz_replica::derived::MembershipView;
use kreisnetz_replica::storage::{self, StorageHandle, StoreView};
use log::LogControl;
use log::rate_limit::LogLimiter;
use notify::{Notifier, StartupGuard};
use readers::{lock_after_commands, open_after_readers, retry_while_in_use};
use signals::Signals;

/// Maximum size of the metrics token file.
const TOKEN_BYTES_MAX: u64 = 4 * 1024;
/// Number of async worker threads.
///
/// One is enough, because storage, search and hashing have their own threads. A second worker
/// increased CPU time by a third when starting 400 nodes.
pub const WORKER_THREADS: usize = 1;
/// Capacity of the storage job queue. Large enough for two full download batches.
pub const STORE_JOBS_MAX: usize = 4 * kreisnetz_protocol::limits::BATCH_CATALOGS_MAX;
/// How long shutdown waits for leftover blocking tasks.
const RUNTIME_SHUTDOWN_TIMEOUT: Duration = Duration::from_secs(5);

/// Runs the node until shutdown is requested.
///
/// # Errors
///
/// At startup: `permission_denied` if the user does not own the home, `home_in_use`,
/// `address_in_use`, `network_mismatch`, or a key, store or configuration error. While running:
/// `disk_full`, `store_damaged` or `internal`.
pub fn run(loaded: LoadedConfig, verbosity: Verbosity) -> Result<(), Failure> {
    let home = Home::new(loaded.home()).with_credential(loaded.variables());
    home.require_owner()?;
    let log = log::init(&loaded.config.log, verbosity, &home)?;
    supervisor::log_panics();
    if std::env::var_os("SSLKEYLOGFILE").is_some() {
        return Err(Failure::new(ErrorCode::ConfigInvalid)
            .detail("key_log")
            .with("key", "SSLKEYLOGFILE"));
    }
    let proxy = loaded.proxy()?;
    home.require_initialised()?;
    let notifier = Notifier::new(loaded.variables());
    let starting = notifier.starting();
    let _lock = lock_after_commands(&home)?;
    // Opening the store writes to disk. If the disk is full, release the reserve so that the node
    // can start.
    DiskSpace::new(&home).make_space();
    let role = Role::Service(log);
    block_on(serve(loaded, home, proxy, role, notifier, starting))
}

fn block_on(node: impl Future<Output = Result<(), Failure>>) -> Result<(), Failure> {
    let runtime = tokio::runtime::Builder::new_multi_thread()
        .worker_threads(WORKER_THREADS)
        .enable_all()
        .build()
        .map_err(Failure::internal)?;
    let result = runtime.block_on(node);
    runtime.shutdown_timeout(RUNTIME_SHUTDOWN_TIMEOUT);
    result
}

/// How the node runs: as a service in its own process, or inside a command's process.
enum Role {
    Service(LogControl),
    Embedded(embedded::Link),
}

/// The storage thread and its handles.
struct StorageThread {
    handle: StorageHandle,
    store_view: StoreView,
    thread: JoinHandle<Result<(), Failure>>,
}

async fn serve(
    configured: LoadedConfig,
    home: Home,
    proxy: Proxy,
    role: Role,
    notifier: Notifier,
    starting: StartupGuard,
) -> Result<(), Failure> {
    let link = match &role {
        Role::Embedded(link) => Some(link),
        Role::Service(_) => None,
    };
    let stop = link.map(|link| link.stop.clone()).unwrap_or_default();
    let (reload, is_reader) = (Arc::new(Notify::new()), home.is_reader());
    let mut loaded = configured.clone();
    if let Some(link) = link {
        embedded::close_listeners(&mut loaded.config, link.has_web);
    } else {
        let marker = home.service_marker();
        if !marker.exists()
            && let Err(failure) = kreisnetz_home::replace(&marker, kreisnetz_home::PLAIN_MODE, b"")
        {
            tracing::warn!(%failure, "status will not report it if this node stops");
        }
        // These two tasks are not supervised by `Supervisor`: signals must also be handled during
        // startup and shutdown.
        drop(tokio::spawn(
            Signals::install()?.run(stop.clone(), Arc::clone(&reload)),
        ));
        drop(tokio::spawn(signals::enforce_shutdown_timeout(
            stop.clone(),
        )));
    }
    // A reader publishes no address or peer id, so it cannot be dialled.
    loaded.config.network.inbound &= !is_reader;
    let clock = Clock::from_env()?;
    let charter = charter_file::load(&home)?;
    let policy = policy::read(&policy::path(&home))?;
    let open = || storage::open(&home, Arc::clone(&charter), policy.clone(), clock);
    let opened = match link {
        Some(_) => Some(retry_while_in_use(open)?),
        None => open_after_readers(&home, &stop, open)?,
    };
    let Some((storage, store_view)) = opened else {
        return Ok(());
    };
    if link.is_none() {
        home.update_credential_marker();
    }
    let identity = storage.identity().cloned();
    let delegation = storage.delegation().cloned();
    let (handle, thread) = storage.start()?;
    let storage_thread = StorageThread {
        handle,
        store_view,
        thread,
    };

    let (jobs, queue) = mpsc::channel(STORE_JOBS_MAX);
    let book = AddressBook::new(storage_thread.store_view.clone());
    let files = kreisnetz_replica::files::open_store(&home, &loaded.config.assets)?;
    let file_server = FileServer::new(Arc::clone(&files), loaded.config.assets.upload_rate.bytes());
    let withheld = file_server.withheld();
    let mut engine = driver_settings(
        &loaded.config,
        &home,
        (&storage_thread.store_view, &book),
        (clock, delegation),
        (jobs, file_server),
    )?;
    engine.network.proxy = proxy;
    if let Some(link) = link {
        let contacts = engine.contacts.entry(AddressSource::Settings).or_default();
        contacts.extend(link.contacts.iter().cloned());
    }
    let rules = dial_rules(&engine.network);
    let (net, driver) = driver::start(engine).map_err(start_failure)?;
    let isolation = identity.clone().map(|identity| IsolationMonitor {
        identity,
        rules,
        net: net.clone(),
        book: book.clone(),
        store_view: storage_thread.store_view.clone(),
        storage: storage_thread.handle.clone(),
    });
    let sockets = Sockets::open(&loaded).await?;
    let web = bind_web(&loaded.config.web).await?;
    let web_address = web.as_ref().and_then(|web| web.local_addr().ok());
    let web_socket = match loaded.web_socket() {
        Some(path) => Some(socket::open(path, "web.socket", socket::GROUP_MODE).await?),
        None => None,
    };
    let (public, public_socket) = bind_public(&loaded).await?;
    let proposals_socket = match loaded.proposals_socket() {
        Some(path) => Some(socket::open(path, "web.proposals", socket::GROUP_MODE).await?),
        None => None,
    };
    let drafts = home.resolve(&loaded.config.node.drafts);
    // An upgrade or a restore leaves the schemas outdated or missing.
    if !is_reader {
        let folder = drafts.clone();
        tokio::task::spawn_blocking(move || schema_files::refresh(&folder));
    }
    let metrics_listener = bind_metrics(&loaded.config, &home).await?;
    let own = identity.map(|identity| identity.publisher());
    tracing::info!(
        event = "started",
        publisher = own.map(tracing::field::display),
        network = charter.name,
        "node started"
    );

    let assets = Assets::new(
        files,
        net.clone(),
        storage_thread.store_view.clone(),
        book.clone(),
        withheld,
        (storage_thread.handle.clone(), clock),
    );
    let (announcer, announcing) = Announcer::new(
        net.clone(),
        book.clone(),
        storage_thread.store_view.clone(),
        stop.clone(),
    );
    let is_steward = loaded.config.assets.steward && !is_reader;
    let reach = match &own {
        Some(own) => Some(advertised_addresses(&loaded.config, &home, own)?),
        None => None,
    };
    if let (Some((_, known)), Some(_)) = (&reach, link) {
        known.send_modify(|node| keep_published_addresses(node, &storage_thread.store_view));
    }
    let this_node = reach.as_ref().map(|(_, known)| known.subscribe());
    let handles = (
        net.clone(),
        announcer,
        assets.clone(),
        book.clone(),
        this_node,
    );
    let supervisor = Supervisor::new(stop.clone());
    let settings = settings::channel(configured);
    let node = Node::new(
        Arc::clone(&settings),
        home.clone(),
        (
            storage_thread.handle.clone(),
            storage_thread.store_view.clone(),
        ),
        handles,
        clock,
        supervisor.clone(),
    );
    if link.is_some() {
        node.mark_embedded();
    }

    let (storage, shutdown) = (storage_thread.handle.clone(), stop.clone());
    supervisor.spawn_critical("network", async move {
        match Box::pin(driver.run(shutdown)).await {
            Ok(memory) => network_memory::write(&storage, &memory).await,
            Err(error) => tracing::error!(%error, "network task failed"),
        }
    });
    let (storage, shutdown) = (storage_thread.handle.clone(), stop.clone());
    supervisor.spawn_critical("storage", async move {
        tokio::select! {
            () = storage.stopped() => {}
            () = shutdown.cancelled() => {}
        }
    });
    supervisor.spawn_critical(
        "storing",
        storing::run(queue, storage_thread.handle.clone()),
    );
    supervisor.spawn_critical("announcing", announcing);
    supervisor.spawn_critical_until_stop(
        "silence",
        forward_silent_peers(book.clone(), net.clone(), clock),
    );
    if let Some(isolation) = isolation {
        supervisor.spawn_critical_until_stop("isolation", isolation.run());
    } else if link.is_none_or(|link| link.has_web) {
        supervisor.spawn_critical_until_stop("sync", node.clone().keep_synced());
    }
    supervisor.spawn_critical_until_stop(
        "losers",
        forks::offer_losers(storage_thread.store_view.clone(), net.clone()),
    );
    supervisor.spawn_critical_until_stop(
        "sweeping",
        sweeping::run(
            storage_thread.handle.clone(),
            storage_thread.store_view.clone(),
            net.clone(),
        ),
    );
    supervisor.spawn_critical_until_stop(
        "lost_entries",
        forks::save_lost_entries(
            home.clone(),
            storage_thread.store_view.clone(),
            storage_thread.handle.clone(),
        ),
    );
    supervisor.spawn_critical(
        "control",
        control::serve(sockets, node.clone(), stop.clone()),
    );
    if let Some((listener, guards)) = metrics_listener {
        supervisor.spawn_critical(
            "metrics",
            metrics::serve(listener, node.clone(), guards, stop.clone()),
        );
    }
    let fetches = Arc::new(portal::Fetches::default());
    if let Some(socket) = proposals_socket {
        supervisor.spawn_critical(
            "proposals",
            portal::editing::login::serve(socket, node.clone(), Arc::clone(&fetches), stop.clone()),
        );
    }
    supervisor.spawn_critical_until_stop(
        "erasure",
        erasure::run(
            node.clone(),
            drafts,
            home.conflicts(),
            storage_thread.store_view.clone(),
            clock,
        ),
    );
    if let Some(socket) = web_socket {
        supervisor.spawn_critical(
            "web_socket",
            portal::serve(socket, node.clone(), Arc::clone(&fetches), stop.clone()),
        );
    }
    if let Some(listener) = web {
        supervisor.spawn_critical(
            "web",
            portal::serve(listener, node.clone(), fetches, stop.clone()),
        );
    }
    if let Some(listener) = public {
        supervisor.spawn_critical(
            "public",
            public::serve(listener, node.clone(), stop.clone()),
        );
    }
    if let Some(socket) = public_socket {
        supervisor.spawn_critical("public", public::serve(socket, node.clone(), stop.clone()));
    }

    if let Some(limit) = notifier.watchdog() {
        let probes = watchdog::probes(
            net.clone(),
            storage_thread.handle.clone(),
            storage_thread.store_view.index(),
            node.clone(),
            settings.borrow().loaded.control_socket(),
        );
        supervisor
            .spawn_critical_until_stop("watchdog", watchdog::feed(notifier.clone(), limit, probes));
    }
    if notifier.is_connected() {
        let line = status_line::run(notifier.clone(), node.clone(), Arc::clone(&settings));
        supervisor.spawn_critical_until_stop("status_line", line);
    }

    supervisor.spawn_critical_until_stop("pictures", assets::pictures::run(assets.clone()));
    match link {
        None => supervisor.spawn_restartable(Component::Files, assets, move |assets, stop| {
            assets::run(assets, is_steward, stop)
        }),
        Some(_) if is_reader => drop(assets),
        Some(_) => {
            supervisor.spawn_critical_until_stop("files", assets::serve_only(assets, is_steward));
        }
    }
    supervisor.spawn_restartable(
        Component::Addresses,
        (book, net.clone(), charter),
        |(book, net, charter), stop| {
            kreisnetz_replica::address_book::forward_changes(book, net, charter, stop)
        },
    );
    let admission_handles = (
        storage_thread.store_view.clone(),
        storage_thread.handle.clone(),
        net.clone(),
        node.lookups(),
    );
    let rules = PolicyFile {
        home: home.clone(),
        settings: Arc::clone(&settings),
        current: policy,
    };
    supervisor.spawn_restartable(
        Component::Admission,
        (admission_handles, rules),
        |(admission_handles, rules), stop| admission::run(admission_handles, rules, stop),
    );
    let log = match role {
        Role::Service(log) => log,
        Role::Embedded(link) => {
            // The storage thread ends once all its handles are gone.
            drop(node);
            let _ = link.ready.send(web_address);
            stop.cancelled().await;
            return shut_down(&supervisor, storage_thread).await;
        }
    };
    supervisor.spawn_restartable(
        Component::PeerMemory,
        (net.clone(), storage_thread.handle.clone()),
        |(net, storage), stop| network_memory::save_periodically(net, storage, stop),
    );
    let store_view = storage_thread.store_view.clone();
    let handles = (node.clone(), Arc::clone(&settings), store_view, net.clone());
    supervisor.spawn_restartable(Component::Mail, handles, crate::mail::run);
    if let Some(reach) = reach {
        let context = (node.clone(), net.clone(), reach);
        supervisor.spawn_restartable(
            Component::OwnAddresses,
            context,
            |(node, net, reach), stop| advertise::run(node, net, reach, stop),
        );
    }
    if is_reader {
        drop(node);
    } else {
        supervisor.spawn_restartable(
            Component::Renewal,
            (node, net.clone()),
            |(node, net), stop| renewal::run(node, net, stop),
        );
    }
    supervisor.spawn_restartable(Component::Log, log.limiter.clone(), LogLimiter::run);
    supervisor.spawn_restartable(
        Component::Storage,
        (storage_thread.handle.clone(), supervisor.clone()),
        |(storage, supervisor), stop| disk::watch_storage(storage, supervisor, stop),
    );
    let disk = (DiskSpace::new(&home), Arc::clone(&settings), net.clone());
    supervisor.spawn_restartable(Component::Disk, disk, |(disk, settings, net), stop| {
        disk::watch_space(disk, settings, net, stop)
    });
    drop(starting);
    notifier.ready();
    let targets = (log, notifier.clone());
    let context = (settings, reload, targets);
    supervisor.spawn_restartable(
        Component::Settings,
        context,
        |(settings, reload, targets), stop| {
            settings::reload_on_request(settings, reload, targets, stop)
        },
    );
    stop.cancelled().await;
    notifier.stopping();
    shut_down(&supervisor, storage_thread).await
}

/// Returns the address settings and a channel for address changes.
fn advertised_addresses(
    config: &Config,
    home: &Home,
    own: &PublisherId,
) -> Result<(AddressConfig, watch::Sender<LocalNode>), Failure> {
    let key = read_key(&home.transport_key(), KeyRole::Transport)?;
    let reach = AddressConfig::new(config, peer_id(&key), key.sign(&LocalNode::statement(own)))?;
    let known = watch::Sender::new(reach.this_node(&[]));
    Ok((reach, known))
}

/// Sets the addresses of `node` to the ones we last published. This keeps a node that runs for a
/// single command from erasing the published addresses.
fn keep_published_addresses(node: &mut LocalNode, store_view: &StoreView) {
    let (reader, own) = (&store_view.reader, store_view.membership().own);
    let published = || {
        let leaf = reader.leaf(&own, &NODE_SLUG.parse().ok()?).ok()??;
        let entry = Entry::parse(&reader.entry(&leaf.entry()?.0).ok()??).ok()?;
        let view = entry.node()?;
        let listed = (view.nodes()).find(|listed| listed.peer_id() == Some(&node.peer_id))?;
        Some(listed.addresses().into_iter().map(str::to_owned).collect())
    };
    node.addresses = published().unwrap_or_default();
}

/// Binds the portal's listener, if enabled.
async fn bind_web(web: &Web) -> Result<Option<TcpListener>, Failure> {
    if !web.enabled {
        return Ok(None);
    }
    bind("web.listen", &web.listen).await.map(Some)
}

/// Binds the port or the socket of the public page, if it is enabled.
async fn bind_public(
    loaded: &LoadedConfig,
) -> Result<(Option<TcpListener>, Option<socket::SocketListener>), Failure> {
    const KEY: &str = "web.public_listen";
    loaded.require_public_links()?;
    let web = &loaded.config.web;
    Ok(match loaded.public_socket() {
        Some(path) => (
            None,
            Some(socket::open(path, KEY, socket::GROUP_MODE).await?),
        ),
        None if web.public.is_empty() => (None, None),
        None => (Some(bind(KEY, &web.public_listen).await?), None),
    })
}

/// Binds the metrics listener and reads its token, if enabled.
async fn bind_metrics(
    config: &Config,
    home: &Home,
) -> Result<Option<(TcpListener, (Option<String>, Hosts))>, Failure> {
    let metrics = &config.metrics;
    if !metrics.enabled {
        return Ok(None);
    }
    let token = metrics_token(config, home)?;
    Ok(Some((
        bind("metrics.listen", &metrics.listen).await?,
        (token, Hosts::new(&config.web.allowed_hosts)),
    )))
}

/// Reads the token that metrics clients must present, if one is configured.
///
/// # Errors
///
/// Returns `config_invalid` if the file is empty, or an I/O failure if it cannot be read.
pub fn metrics_token(config: &Config, home: &Home) -> Result<Option<String>, Failure> {
    let file = &config.metrics.token_file;
    if file.as_os_str().is_empty() {
        return Ok(None);
    }
    let path = home.resolve(file);
    let token = read_text(&path, TOKEN_BYTES_MAX)
        .map_err(|error| io_failure(&path, &error))?
        .trim()
        .to_owned();
    if token.is_empty() {
        return Err(Failure::new(ErrorCode::ConfigInvalid)
            .detail("value")
            .with("key", "metrics.token_file")
            .with("value", path.display()));
    }
    Ok(Some(token))
}

async fn bind(key: &str, address: &str) -> Result<TcpListener, Failure> {
    TcpListener::bind(address)
        .await
        .map_err(|error| match error.kind() {
            std::io::ErrorKind::AddrInUse => Failure::new(ErrorCode::AddressInUse)
                .hint("listener")
                .with("key", key)
                .with("address", address),
            _ => Failure::new(ErrorCode::ConfigInvalid)
                .detail("value")
                .with("key", key)
                .with("value", address),
        })
}

/// Waits for shutdown, then for all tasks, then for the storage thread.
async fn shut_down(supervisor: &Supervisor, storage_thread: StorageThread) -> Result<(), Failure> {
    let ended = supervisor.join().await;
    let StorageThread {
        handle,
        store_view,
        thread,
    } = storage_thread;
    drop((handle, store_view));
    match tokio::task::spawn_blocking(move || thread.join()).await {
        // A storage error takes precedence, since it is the cause of any other failure.
        Ok(Ok(result)) => result?,
        _ => return Err(Failure::internal("the storage thread failed")),
    }
    ended.map_or_else(
        || {
            tracing::info!(event = "stopped", "the node has stopped");
            Ok(())
        },
        Err,
    )
}

fn driver_settings(
    config: &Config,
    home: &Home,
    (store_view, book): (&StoreView, &AddressBook),
    (clock, delegation): (Clock, Option<Signed<Delegation>>),
    (store, files): (mpsc::Sender<kreisnetz_net::storing::StoreJob>, FileServer),
) -> Result<DriverSettings, Failure> {
    let mut entropy = Entropy::system()?;
    let derived = store_view.derived();
    let membership = store_view.membership();
    let network = membership.charter.network();
    let identities = derived
        .publishers
        .values()
        .map(|known| known.identity.clone());
    let heads = derived
        .publishers
        .values()
        .filter_map(|known| known.head.clone())
        .map(Arc::new);
    let conflicts = derived
        .publishers
        .values()
        .filter_map(|known| known.conflict.as_deref().cloned());
    let knowledge = Knowledge::new(network, identities, heads, conflicts);
    let key = match delegation {
        Some(_) => read_key(&home.transport_key(), KeyRole::Transport)?,
        None => entropy.secret_key(),
    };
    let engine = EngineConfig::new(network, delegation, entropy.next_u64());
    Ok(DriverSettings {
        network: NetworkSettings {
            transport_key: key,
            listen: parse_all("network.listen", &config.network.listen)?,
            external: parse_all("network.external", &config.network.external)?,
            proxy: Proxy::none(),
            https: https_settings(config)?,
            private_ranges: parse_all::<IpNet>(
                "network.private_ranges",
                &config.network.private_ranges,
            )?,
            inbound: config.network.inbound,
            connections_in: CONNECTIONS_IN_MAX,
            connections_out: CONNECTIONS_OUT_MAX,
            memory_bytes_max: MEMORY_BYTES_MAX,
            topic: gossip::topic(&network),
        },
        engine,
        admission: Arc::new(membership.admission.clone()),
        charter: Arc::clone(&membership.charter),
        owners: book.owners(&membership),
        knowledge,
        contacts: contacts(config, &membership, book)?,
        memory: network_memory::read(store_view),
        wall: kreisnetz_net::clock::Clock::new(move || {
            Duration::from_secs(clock.now().as_seconds())
        }),
        entropy: Box::new(move || entropy.next_u64()),
        store,
        source: Arc::new(storing::CatalogServer::new(store_view.clone())),
        files: Arc::new(files),
    })
}

/// Returns the settings of the listener behind the county's reverse proxy, if configured.
fn https_settings(config: &Config) -> Result<Option<HttpsSettings>, Failure> {
    let listen = &config.network.https_listen;
    if listen.is_empty() {
        return Ok(None);
    }
    let invalid = |_| {
        Failure::new(ErrorCode::ConfigInvalid)
            .detail("value")
            .with("key", "network.https_listen")
            .with("value", listen)
    };
    let servers = parse_all::<IpNet>("network.https_proxies", &config.network.https_proxies)?;
    Ok(Some(HttpsSettings {
        listen: listen.parse().map_err(invalid)?,
        servers: WebServers::new(&servers),
    }))
}

/// Collects peer addresses from the settings, the stored `node` entries and the charter, grouped by
/// source.
fn contacts(
    config: &Config,
    membership: &MembershipView,
    book: &AddressBook,
) -> Result<BTreeMap<AddressSource, Vec<Contact>>, Failure> {
    let read = |key: &str, address: &String| {
        let invalid = |error| {
            Failure::new(ErrorCode::ConfigInvalid)
                .detail("value")
                .with("key", key)
                .with("value", address)
                .with("why", error)
        };
        Contact::parse(address).map_err(invalid)
    };
    let settings: Result<_, _> = config
        .network
        .bootstrap
        .iter()
        .map(|address| read("network.bootstrap", address))
        .collect();
    Ok(BTreeMap::from([
        (AddressSource::Settings, settings?),
        (AddressSource::Entry, book.contacts()),
        (
            AddressSource::Charter,
            AddressBook::charter_contacts(&membership.charter),
        ),
    ]))
}

fn parse_all<T: std::str::FromStr>(key: &str, texts: &[String]) -> Result<Vec<T>, Failure>
where
    T::Err: std::fmt::Display,
{
    let read = |text: &String| {
        text.parse().map_err(|error| {
            Failure::new(ErrorCode::ConfigInvalid)
                .detail("value")
                .with("key", key)
                .with("value", text)
                .with("why", error)
        })
    };
    texts.iter().map(read).collect()
}

fn start_failure(error: StartError) -> Failure {
    match error {
        StartError::Listen(error) => listen_failure(error),
        error => Failure::internal(error),
    }
}

fn listen_failure(error: ListenError) -> Failure {
    let code = if matches!(error.reason, ListenReason::Busy) {
        ErrorCode::AddressInUse
    } else {
        ErrorCode::ConfigInvalid
    };
    let failure = Failure::new(code)
        .detail("listen")
        .with("key", "network.listen");
    failure
        .with("address", error.address)
        .with("why", error.reason)
}

#[cfg(test)]
mod tests {
    use super::MEMORY_BYTES_MAX;

    #[test]
    fn systemd_unit_sets_expected_memory_limit() {
        let unit = include_str!("../../packaging/systemd/kreisnetz.service");
        let limit = format!("MemoryMax={}M", 2 * (MEMORY_BYTES_MAX >> 20));
        assert!(unit.lines().any(|line| line == limit), "{limit}");
    }
}
