//! A node that runs inside another process: for the duration of one command, or in a test.
//!
//! The node of a command takes the home lock and serves the control API like any node. It accepts no connection from
//! the network, logs nothing, fetches no files as a keeper, and signs nothing unasked except the
//! merge after a fork.

use std::fs::File;
use std::net::SocketAddr;
use std::path::PathBuf;
use std::sync::mpsc;
use std::thread::JoinHandle;

use kreisnetz_address::Contact;
use kreisnetz_api::failure::Failure;
use kreisnetz_api::health::Component;
use kreisnetz_home::config::{Config, LoadedConfig};
use kreisnetz_home::{DiskSpace, Home, HomeLock};
use tokio_util::sync::CancellationToken;

use super::other_commands::retry_while_in_use;
use super::startup::Startup;
use super::{
    Host, Timing, Verbosity, block_on, erasure, log, run_service, shut_down, spawn_common_tasks,
    watchdog,
};

/// A temporary node that runs on a thread of the current process. Dropping this value stops the
/// node.
#[derive(Debug)]
pub struct Embedded {
    stop: CancellationToken,
    thread: Option<JoinHandle<Result<(), Failure>>>,
}

/// The channels for the thread of an [`Embedded`] node.
struct Link {
    stop: CancellationToken,
    /// Signals that the node has started. Carries the address of its web server, if any.
    ready: mpsc::Sender<Option<SocketAddr>>,
}

impl Embedded {
    /// Starts a node, which also dials `extra_contacts`. Blocks until the control API is served.
    pub fn start(loaded: LoadedConfig, extra_contacts: Vec<Contact>) -> Result<Self, Failure> {
        Self::spawn(|link| run(loaded, extra_contacts, false, link)).map(|(node, _)| node)
    }

    /// Starts a node that also serves the staff pages. Returns the node and the pages' address.
    pub fn start_with_web(loaded: LoadedConfig) -> Result<(Self, SocketAddr), Failure> {
        let (node, address) = Self::spawn(|link| run(loaded, Vec::new(), true, link))?;
        let address = address.ok_or_else(|| Failure::internal("the pages have no address"))?;
        Ok((node, address))
    }

    /// Starts the whole service, for tests. It logs to `log` and handles no signals.
    pub fn start_service(loaded: LoadedConfig, timing: Timing, log: File) -> Result<Self, Failure> {
        Self::spawn(move |link| run_as_service(loaded, timing, log, link)).map(|(node, _)| node)
    }

    /// Stops the node and waits until it has shut down.
    ///
    /// # Errors
    ///
    /// If the node had already failed, returns that error, such as `disk_full`.
    pub fn stop(mut self) -> Result<(), Failure> {
        self.join()
    }

    /// Asks the node to stop, but does not wait for it. A stuck node would never finish.
    pub fn abandon(mut self) {
        self.thread = None;
    }

    fn spawn(
        run: impl FnOnce(Link) -> Result<(), Failure> + Send + 'static,
    ) -> Result<(Self, Option<SocketAddr>), Failure> {
        let stop = CancellationToken::new();
        let (ready, started) = mpsc::channel();
        let link = Link {
            stop: stop.clone(),
            ready,
        };

        let thread = std::thread::Builder::new()
            .name("node".to_owned())
            .stack_size(STACK_BYTES)
            .spawn(move || run(link));
        let node = Self {
            stop,
            thread: Some(thread.map_err(Failure::internal)?),
        };

        match started.recv() {
            Ok(address) => Ok((node, address)),
            Err(_) => {
                node.stop()?;
                Err(Failure::internal("the node ended during startup"))
            }
        }
    }

    fn join(&mut self) -> Result<(), Failure> {
        self.stop.cancel();
        let Some(thread) = self.thread.take() else {
            return Ok(());
        };
        let ended = thread.join();
        ended.map_err(|_| Failure::internal("the node panicked"))?
    }
}

impl Drop for Embedded {
    fn drop(&mut self) {
        // Callers that have no error of their own use `stop`.
        let _ = self.join();
    }
}

/// Stack size of the node's thread. Matches the main thread, where a standalone node runs.
const STACK_BYTES: usize = 8 * 1024 * 1024;

fn run_as_service(
    loaded: LoadedConfig,
    timing: Timing,
    log: File,
    link: Link,
) -> Result<(), Failure> {
    let home = Home::new(loaded.home()).with_credential(loaded.variables());
    let (logger, limiter) = log::new(&loaded.config.log, Verbosity::Normal, &home, Some(log))?;
    let _logger = tracing::dispatcher::set_default(&logger);

    let mut startup = Startup::new(loaded, home)?;
    startup.stop = link.stop;
    startup.timing = timing;
    // The process holds many other nodes.
    startup.memory_bytes_max = usize::MAX;

    let host = Host::Thread {
        on_ready: Box::new(move || link.ready.send(None).unwrap_or_default()),
    };
    run_service(startup, limiter, host)
}

fn run(
    loaded: LoadedConfig,
    contacts: Vec<Contact>,
    has_web: bool,
    link: Link,
) -> Result<(), Failure> {
    let home = Home::new(loaded.home()).with_credential(loaded.variables());
    home.require_owner()?;

    let mut startup = Startup::new(loaded, home.clone())?;
    startup.stop = link.stop;
    startup.contacts = contacts;
    startup.awaits_gossip = has_web;
    close_listeners(&mut startup.loaded.config, has_web);

    let _mark = kreisnetz_home::EmbeddedMark::set(&home)?;
    let _lock = retry_while_in_use(|| HomeLock::acquire(&home))?;
    DiskSpace::new(&home).make_space();

    block_on(async {
        let mut opened = retry_while_in_use(|| startup.open_storage())?;
        opened.0.save_received_rows();
        // Otherwise the end of the command would wait for an index that it does not use.
        if !has_web {
            opened.0.pause_index();
        }
        let started = Box::pin(startup.start(opened)).await?;
        let node = started.node;
        let web_address = started.tasks.listeners.web_address();
        node.mark_embedded();
        if let Some(addresses) = &started.addresses {
            addresses.keep_published(&node.store_view);
        }

        spawn_common_tasks(&node, started.tasks);
        let tasks = &node.supervisor;
        tasks.spawn_until_stop("watchdog", watchdog::run(node.clone(), None));
        if !home.is_reader() {
            tasks.spawn_until_stop("files", kreisnetz_files::serve_only(node.assets.clone()));
        } else if has_web {
            tasks.spawn_until_stop("sync", node.clone().keep_synced());
            // A laptop has no service that could send its mail.
            if node.settings.config.mail.is_enabled() {
                tasks.spawn_restartable(Component::Mail, &node, crate::mail::run);
            }
        }

        let _ = link.ready.send(web_address);
        tasks.stop_token().cancelled().await;
        erasure::finish(&node).await;
        shut_down(node, started.storage_thread).await
    })
}

/// Turns off all listeners, except the web listener if `has_web` is set.
fn close_listeners(config: &mut Config, has_web: bool) {
    config.network.inbound = false;
    config.metrics.enabled = false;
    config.web.enabled = has_web;
    config.web.socket = PathBuf::new();
    config.web.proposals = PathBuf::new();
    config.web.public.clear();
}
