//! The running node: its tasks, and their startup and shutdown.
//!
//! Storage starts first. The network follows, so that a busy port aborts startup before anything is
//! served. The control API comes last. Shutdown is in reverse order: stop accepting requests,
//! disconnect, drain the storage queue. A task that fails is either restarted or terminates the
//! process; see `supervisor`.

mod activity;
mod admission;
mod advertise;
mod disk;
mod embedded;
mod erasure;
mod forks;
mod isolation;
mod listeners;
mod network;
mod notify;
mod other_commands;
mod renewal;
mod signals;
mod silence;
mod startup;
mod status_line;
pub mod storing;
mod sweeping;
mod watchdog;

pub use crate::log::{Verbosity, as_journal_error};
pub use embedded::Embedded;
pub use kreisnetz_address::Contact;
pub use kreisnetz_home::timing::Timing;
pub use listeners::metrics_token;

use std::time::Duration;

use kreisnetz_api::failure::Failure;
use kreisnetz_api::health::Component;
use kreisnetz_home::blocking::spawn_blocking;
use kreisnetz_home::config::LoadedConfig;
use kreisnetz_home::{DiskSpace, Home};
use rustix::process::{Resource, getrlimit, setrlimit};
use tracing_subscriber::util::SubscriberInitExt;

use crate::log::rate_limit::LogLimiter;
use crate::service::Node;
use crate::{log, mail, network_memory, supervisor};
use advertise::OwnAddresses;
use notify::{Notifier, StartupGuard};
use other_commands::{lock_after_commands, open_when_free};
use startup::{Startup, StorageThread, Tasks};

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
    let (logger, limiter) = log::new(&loaded.config.log, verbosity, &home, None)?;
    logger.try_init().map_err(Failure::internal)?;
    supervisor::log_panics();
    raise_open_files_limit();
    run_service(Startup::new(loaded, home)?, limiter, Host::Process)
}

/// Raises the soft limit on open files to the hard one. Outside of our unit it is often 1,024,
/// which is too few for a node that serves all counties.
fn raise_open_files_limit() {
    let mut limit = getrlimit(Resource::Nofile);
    limit.current = limit.maximum;
    if let Err(error) = setrlimit(Resource::Nofile, limit) {
        tracing::warn!(%error, "the limit on open files was not raised");
    }
}

/// What a service runs in.
enum Host {
    /// A process of its own, which is controlled by signals.
    Process,
    /// A thread of a test.
    Thread { on_ready: Box<dyn FnOnce()> },
}

fn run_service(startup: Startup, limiter: LogLimiter, host: Host) -> Result<(), Failure> {
    let notifier = Notifier::new(startup.loaded.variables());
    let starting = notifier.starting();
    let _lock = lock_after_commands(&startup.home)?;
    // Opening the store writes to disk. If the disk is full, release the reserve so that the node
    // can start.
    DiskSpace::new(&startup.home).make_space();
    block_on(serve(startup, limiter, host, notifier, starting))
}

async fn serve(
    startup: Startup,
    limiter: LogLimiter,
    host: Host,
    notifier: Notifier,
    starting: StartupGuard,
) -> Result<(), Failure> {
    let home = &startup.home;
    let stop = startup.stop.clone();
    mark_service(home);
    if matches!(host, Host::Process) {
        signals::spawn(&stop)?;
    }

    let Some(opened) = open_when_free(home, &stop, || startup.open_storage())? else {
        return Ok(());
    };
    home.update_credential_marker();
    let started = Box::pin(startup.start(opened)).await?;
    let node = started.node;

    node.supervisor
        .spawn_until_stop("activity", activity::run(node.clone()));
    spawn_common_tasks(&node, started.tasks);
    spawn_service_tasks(&node, started.addresses, &limiter, &notifier);
    drop(starting);
    notifier.ready();
    if let Host::Thread { on_ready } = host {
        on_ready();
    }

    stop.cancelled().await;
    notifier.stopping();
    shut_down(node, started.storage_thread).await
}

/// Spawns the tasks of every node, including an [`Embedded`] one.
fn spawn_common_tasks(node: &Node, parts: Tasks) {
    let tasks = &node.supervisor;
    let storage = || node.storage.clone();
    let book = || node.book.clone();
    let net = || node.net.clone();

    tasks.spawn_critical("network", run_network(parts.driver, node.clone()));
    tasks.spawn_critical("storing", storing::run(parts.store_jobs, storage()));
    tasks.spawn_critical("announcing", parts.announcing);

    let handle = storage();
    tasks.spawn_until_stop("storage", async move { handle.stopped().await });
    tasks.spawn_until_stop(
        "silence",
        silence::forward_silent_peers(book(), net(), node.clock),
    );
    tasks.spawn_until_stop("lost_entries", forks::save_lost_entries(node.clone()));
    tasks.spawn_until_stop("sweeping", sweeping::run(node.clone()));
    tasks.spawn_until_stop("erasure", erasure::run(node.clone()));
    tasks.spawn_until_stop("pictures", node.assets.pictures.clone().run());
    if let Some(isolation) = parts.isolation {
        tasks.spawn_until_stop("isolation", isolation.run());
    }

    tasks.spawn_restartable(Component::Admission, node, admission::run);
    tasks.spawn_restartable(Component::Addresses, node, Node::forward_changes);

    parts.listeners.serve(node);
}

/// Spawns the tasks that only a service runs.
fn spawn_service_tasks(
    node: &Node,
    addresses: Option<OwnAddresses>,
    limiter: &LogLimiter,
    notifier: &Notifier,
) {
    let tasks = &node.supervisor;

    tasks.spawn_restartable(Component::Files, &node.assets, kreisnetz_files::run);
    tasks.spawn_restartable(Component::PeerMemory, node, |node, stop| {
        network_memory::save_periodically(
            node.net.clone(),
            node.storage.clone(),
            node.store_view.clone(),
            stop,
        )
    });
    if node.settings.config.mail.is_enabled() {
        tasks.spawn_restartable(Component::Mail, node, mail::run);
    }
    tasks.spawn_restartable(Component::Log, limiter, LogLimiter::run);
    tasks.spawn_restartable(Component::Storage, node, disk::watch_storage);
    tasks.spawn_restartable(Component::Disk, node, disk::watch_space);

    if node.home.is_reader() {
        tasks.spawn_until_stop("sync", node.clone().keep_synced());
    } else {
        tasks.spawn_restartable(Component::Renewal, node, renewal::run);
    }
    if let Some(addresses) = addresses {
        tasks.spawn_restartable(Component::OwnAddresses, node, move |node, stop| {
            advertise::run(node, addresses.clone(), stop)
        });
    }

    let watchdog = watchdog::run(node.clone(), Some(notifier.clone()));
    tasks.spawn_until_stop("watchdog", watchdog);
    if notifier.is_connected() {
        tasks.spawn_until_stop(
            "status_line",
            status_line::run(notifier.clone(), node.clone()),
        );
    }
}

/// Runs the network until shutdown, then stores what it has learnt about peers.
async fn run_network(driver: kreisnetz_net::driver::Driver, node: Node) {
    match Box::pin(driver.run(node.supervisor.stop_token())).await {
        Ok(memory) => network_memory::write(&node.storage, &memory).await,
        Err(error) => tracing::error!(%error, "network task failed"),
    }
}

/// Records that this home runs a service, so that `status` reports it as stopped when it is not
/// running.
fn mark_service(home: &Home) {
    let marker = home.service_marker();
    if !marker.exists()
        && let Err(failure) = kreisnetz_home::replace(&marker, kreisnetz_home::PLAIN_MODE, b"")
    {
        tracing::warn!(%failure, "status will not report it if this node stops");
    }
}

/// Waits for shutdown, then for all tasks, then for the storage thread.
async fn shut_down(node: Node, storage_thread: StorageThread) -> Result<(), Failure> {
    let failure = node.supervisor.join().await;
    // The storage thread ends once all its handles are gone.
    drop(node);
    match spawn_blocking(move || storage_thread.join()).await {
        // A storage error takes precedence, since it is the cause of any other failure.
        Ok(Ok(result)) => result?,
        _ => return Err(Failure::internal("the storage thread failed")),
    }
    if let Some(failure) = failure {
        return Err(failure);
    }

    tracing::info!(event = "stopped", "the node has stopped");
    Ok(())
}

fn block_on(node: impl Future<Output = Result<(), Failure>>) -> Result<(), Failure> {
    let log = tracing::dispatcher::get_default(Clone::clone);
    let runtime = tokio::runtime::Builder::new_multi_thread()
        .on_thread_start(move || std::mem::forget(tracing::dispatcher::set_default(&log)))
        .worker_threads(WORKER_THREADS)
        .enable_all()
        .build()
        .map_err(Failure::internal)?;
    let result = runtime.block_on(node);
    runtime.shutdown_timeout(RUNTIME_SHUTDOWN_TIMEOUT);
    result
}
