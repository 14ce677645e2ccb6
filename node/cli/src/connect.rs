//! Connects a command to the running node, or to the store if no node is running.

use std::ops::Deref;
use std::pin::pin;
use std::time::{Duration, Instant};

use kreisnetz_api::failure::{ErrorCode, Failure, failure};
use kreisnetz_api::i18n::msg;
use kreisnetz_api::{
    ApiResult, Entry, ExportRequest, ListRequest, SyncData, SyncProgressRequest, SyncRequest,
};
use kreisnetz_daemon::daemon::Contact;
use kreisnetz_home::blocking::spawn_blocking;
use kreisnetz_home::config::LoadedConfig;
use kreisnetz_home::{Home, HomeLock};
use kreisnetz_query::{List, Query, StoppedNode};
use kreisnetz_replica::bundle::Export;
use tokio::time::sleep;

use crate::client::{Client, FromBody};
use crate::embedded::{Guard, is_running};
use crate::output::Output;
use crate::progress::{Progress, Unit};
use crate::session::Session;

/// Polling interval while waiting for a sync or a lock.
const POLL_INTERVAL: Duration = Duration::from_millis(100);

/// A client for a running node. If the node is embedded in this process, dropping the client stops
/// it.
pub(super) struct Node {
    client: Client,
    /// The in-process node, if any, and the lock on its home. The lock must be dropped last.
    embedded: Option<(Guard, Option<HomeLock>)>,
}

impl Deref for Node {
    type Target = Client;

    fn deref(&self) -> &Client {
        &self.client
    }
}

impl Node {
    const fn running(client: Client) -> Self {
        Self {
            client,
            embedded: None,
        }
    }

    pub(super) const fn is_embedded(&self) -> bool {
        self.embedded.is_some()
    }

    /// Stops the in-process node, if any. Returns an error if the node had failed.
    pub(super) fn stop(self) -> Result<(), Failure> {
        self.embedded.map_or(Ok(()), |(node, _lock)| node.stop())
    }

    /// Fetches the latest catalogs from peers, calling `on_progress` periodically.
    pub(super) async fn sync(&self, mut on_progress: impl FnMut(&SyncData)) -> ApiResult<SyncData> {
        let request = SyncRequest {};
        let mut sync = pin!(self.call(&request));
        loop {
            let progress = async {
                tokio::time::sleep(POLL_INTERVAL).await;
                self.call(&SyncProgressRequest {}).await
            };
            tokio::select! {
                result = &mut sync => return result.map_err(|failure| self.cause_of(failure)),
                // If the node has failed, the sync reports it.
                progress = progress => if let Ok(progress) = progress {
                    on_progress(&progress.data);
                },
            }
        }
    }

    /// Returns the root cause of `failure`. If the in-process node has failed, this is the node's
    /// error. Otherwise it is `failure` itself.
    fn cause_of(&self, failure: Failure) -> Failure {
        use ErrorCode::{NodeNotRunning, NodeStarting, OutcomeUnknown};
        match (&self.embedded, failure.code()) {
            (Some((node, _)), NodeNotRunning | NodeStarting | OutcomeUnknown) => {
                node.stop().err().unwrap_or(failure)
            }
            _ => failure,
        }
    }
}

/// Connects to the running node, or starts one in this process.
///
/// Waits up to `--timeout` if another command is using the home.
pub(super) async fn node_or_embedded(session: &Session<'_>) -> Result<Node, Failure> {
    let home = Home::new(session.home());
    let client = session.client();
    if is_running(home.root()) {
        return Ok(Node::running(client));
    }
    // Members of the node's group can query the node but not access its home.
    if !home.is_own() || !home.is_initialised() {
        return require_node(session).await.map(Node::running);
    }

    let start = Instant::now();
    loop {
        let lock = HomeLock::try_acquire_for_command(&home)?;
        if lock.is_some() && client.is_running().await {
            return Ok(Node::running(client));
        }

        let attempt = try_start(session.loaded, &home, lock);
        let has_time = client.timeout().is_none_or(|limit| start.elapsed() < limit);
        match attempt {
            Ok(started) => {
                return Ok(Node {
                    client,
                    embedded: Some(started),
                });
            }
            Err(failure) if failure.code() == ErrorCode::HomeInUse && has_time => {
                sleep(POLL_INTERVAL).await;
            }
            Err(failure) => return Err(failure),
        }
    }
}

/// Whether [`node_or_embedded`] would have to wait for another command.
pub(super) fn is_used_by_command(session: &Session<'_>) -> bool {
    let home = Home::new(session.home());
    let is_ours = home.is_own() && home.is_initialised() && !is_running(home.root());
    is_ours && matches!(HomeLock::try_acquire_for_command(&home), Ok(None))
}

/// Starts an in-process node. Fails with `home_in_use` if another command has the `lock`.
fn try_start(
    loaded: &LoadedConfig,
    home: &Home,
    lock: Option<HomeLock>,
) -> Result<(Guard, Option<HomeLock>), Failure> {
    if lock.is_none() {
        return Err(failure!(
            "error-home_in_use-home",
            home = home.root().display()
        ));
    }
    // Without this check, a service that is starting would delay the attempt.
    HomeLock::require_no_writer(home)?;
    Ok((Guard::start(loaded, Vec::new())?, lock))
}

/// Starts an in-process node with the given settings, and makes it dial `contacts`. `timeout` is
/// the value of `--timeout`, if given.
pub(super) fn embedded(
    loaded: &LoadedConfig,
    contacts: Vec<Contact>,
    timeout: Option<Duration>,
) -> Result<Node, Failure> {
    let lock = HomeLock::try_acquire_for_command(&Home::new(loaded.home()))?;
    Ok(Node {
        client: Client::for_command(loaded.read_socket(), loaded, timeout),
        embedded: Some((Guard::start(loaded, contacts)?, lock)),
    })
}

/// The source that answers queries: a running node, or a stopped node's store.
pub(super) enum Backend {
    /// A node, and the settings for opening the store if the node stops.
    Node(Client, Box<LoadedConfig>),
    Store(Box<StoppedNode>),
}

impl Backend {
    /// Runs a read-only query against the node or the store. For other requests, use
    /// [`require_node`].
    pub(super) async fn call<Q>(&self, request: &Q) -> Result<Q::Response, Failure>
    where
        Q: Query<Response: FromBody>,
    {
        match self {
            Self::Node(client, loaded) => match client.call(request).await {
                Err(failure) => {
                    Box::pin(reopen(failure, client, loaded).await?.call(request)).await
                }
                result => result,
            },
            Self::Store(store) => store.query(request),
        }
    }

    /// Lists all entries that `request` finds.
    pub(super) async fn list(&self, request: &ListRequest) -> Result<List<Entry>, Failure> {
        match self {
            Self::Node(client, loaded) => match client.list(request).await {
                Err(failure) => {
                    Box::pin(reopen(failure, client, loaded).await?.list(request)).await
                }
                result => result,
            },
            Self::Store(store) => store.answer(|view| List::read(view, request)),
        }
    }

    /// Brings the search index of a stopped node up to date, and displays the progress.
    pub(super) async fn update_index(&self, output: &mut Output<'_>) -> Result<(), Failure> {
        let Self::Store(store) = self else {
            return Ok(());
        };
        let index = store.index();
        let Some(mut progress) = index.progress() else {
            return Ok(());
        };
        // The search reports a failure, since the index remembers it.
        let opening = spawn_blocking(move || index.ensure_open().is_ok());

        let total = progress
            .wait_for(|reached| reached.total > 0)
            .await
            .map(|reached| reached.total);
        let mut bar = Progress::start(msg!("progress-index"), Unit::Items, total.ok());
        while progress.changed().await.is_ok() {
            let done = progress.borrow().done;
            bar.update(output, done);
        }
        bar.finish(output, opening.await.map_err(Failure::internal)?);
        Ok(())
    }

    pub(super) async fn export(&self, request: &ExportRequest) -> Result<Export, Failure> {
        match self {
            Self::Node(client, _) => client.export(request).await,
            Self::Store(store) => store.export(request),
        }
    }
}

/// Connects to the node, or opens the store if no node is running. Waits up to `--timeout` while
/// another process has the store but answers no requests.
pub(super) async fn open(session: &Session<'_>) -> Result<Backend, Failure> {
    wait_for(&session.client(), session.loaded).await
}

/// Connects again if `failure` comes from the node of another command, which stops as soon as that command is
/// done. Returns any other failure.
async fn reopen(
    failure: Failure,
    client: &Client,
    loaded: &LoadedConfig,
) -> Result<Backend, Failure> {
    let has_stopped = matches!(
        failure.code(),
        ErrorCode::NodeNotRunning | ErrorCode::NodeStarting
    );
    if !has_stopped || Home::new(loaded.home()).expects_service() {
        return Err(failure);
    }
    sleep(POLL_INTERVAL).await;
    wait_for(client, loaded).await
}

async fn wait_for(client: &Client, loaded: &LoadedConfig) -> Result<Backend, Failure> {
    let start = Instant::now();
    loop {
        let has_time = client.timeout().is_none_or(|limit| start.elapsed() < limit);
        match try_open(client, loaded).await {
            Err(failure) if failure.code() == ErrorCode::NodeStarting && has_time => {
                sleep(POLL_INTERVAL).await
            }
            result => return result,
        }
    }
}

/// Like [`open`], but fails with `node_starting` instead of waiting.
pub(super) async fn try_open(client: &Client, loaded: &LoadedConfig) -> Result<Backend, Failure> {
    if client.is_running().await {
        return Ok(Backend::Node(client.clone(), Box::new(loaded.clone())));
    }
    match open_store(loaded) {
        Ok(store) => Ok(Backend::Store(Box::new(store))),
        Err(failure) if failure.code() == ErrorCode::HomeInUse => {
            Err(ErrorCode::NodeStarting.into())
        }
        Err(failure) => Err(failure),
    }
}

/// Connects to the node. Fails if it is not running.
pub(super) async fn require_node(session: &Session<'_>) -> Result<Client, Failure> {
    use ErrorCode::{NodeStarting, NotInitialised, PermissionDenied};
    match open(session).await {
        Ok(Backend::Node(client, _)) => Ok(client),
        Err(failure)
            if matches!(
                failure.code(),
                NotInitialised | PermissionDenied | NodeStarting
            ) =>
        {
            Err(failure)
        }
        _ => {
            let socket = session.loaded.read_socket();
            Err(failure!("error-node_not_running-socket", socket))
        }
    }
}

/// Opens the store of a home whose node is not running.
pub(super) fn open_store(loaded: &LoadedConfig) -> Result<StoppedNode, Failure> {
    let home = Home::new(loaded.home());
    home.require_initialised()?;
    StoppedNode::open(&home, &loaded.config, loaded.clock()?.now())
}
