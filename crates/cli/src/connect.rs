//! Connects a command to the running node, or to the store if no node is running.

use std::time::{Duration, Instant};

use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::{ExportRequest, ProofContents, Source};
use kreisnetz_home::Home;
use kreisnetz_home::config::LoadedConfig;
use kreisnetz_home::system::clock::Clock;
use kreisnetz_query::{Query, StoppedNode};
use kreisnetz_replica::bundle::Export;

use crate::client::{Client, FromBody};
use crate::session::Session;

/// Polling interval while waiting for the node to start.
const START_POLL_INTERVAL: Duration = Duration::from_millis(200);

/// The running node, or the store of a stopped one.
pub(super) enum Backend {
    Node(Client),
    Store(Box<StoppedNode>),
}

impl Backend {
    pub(super) const fn source(&self) -> Source {
        match self {
            Self::Node(_) => Source::Node,
            Self::Store(_) => Source::Store,
        }
    }

    /// Runs a query. Other requests need a running node; see [`require_node`].
    pub(super) async fn call<Q>(&self, request: &Q) -> Result<Q::Response, Failure>
    where
        Q: Query<Response: FromBody>,
    {
        match self {
            Self::Node(client) => client.call(request).await,
            Self::Store(store) => store.query(request),
        }
    }

    pub(super) async fn export(&self, request: &ExportRequest) -> Result<Export, Failure> {
        match self {
            Self::Node(client) => client.export(request).await,
            Self::Store(store) => store.export(request),
        }
    }
}

/// Connects to the node, or opens the store if no node is running.
pub(super) async fn open(session: &Session<'_>) -> Result<Backend, Failure> {
    let client = session.client();
    if client.is_running().await {
        return Ok(Backend::Node(client));
    }
    match open_store(session.loaded) {
        Ok(store) => Ok(Backend::Store(Box::new(store))),
        // Another process has locked the store but is not serving requests yet.
        Err(failure) if failure.code() == ErrorCode::HomeInUse => {
            Err(ErrorCode::NodeStarting.into())
        }
        Err(failure) => Err(failure),
    }
}

/// Like [`open`], but waits up to `--timeout` for a node that is still starting.
pub(super) async fn open_after_start(session: &Session<'_>) -> Result<Backend, Failure> {
    let start = Instant::now();
    let has_time = || {
        session
            .timeout()
            .is_none_or(|limit| start.elapsed() < limit)
    };
    loop {
        match open(session).await {
            Err(failure) if failure.code() == ErrorCode::NodeStarting && has_time() => {}
            result => return result,
        }
        tokio::time::sleep(START_POLL_INTERVAL).await;
    }
}

/// Connects to the node. Fails if it is not running.
pub(super) async fn require_node(session: &Session<'_>) -> Result<Client, Failure> {
    use ErrorCode::{NodeNotRunning, NodeStarting, NotInitialised, PermissionDenied};
    match open(session).await {
        Ok(Backend::Node(client)) => Ok(client),
        Err(failure)
            if matches!(
                failure.code(),
                NotInitialised | PermissionDenied | NodeStarting
            ) =>
        {
            Err(failure)
        }
        _ => {
            Err(Failure::new(NodeNotRunning).with("socket", session.loaded.read_socket().display()))
        }
    }
}

/// Opens the store of a home whose node is not running.
pub(super) fn open_store(loaded: &LoadedConfig) -> Result<StoppedNode, Failure> {
    let home = Home::new(loaded.home());
    home.require_initialised()?;
    StoppedNode::open(&home, &loaded.config, Clock::from_env()?.now())
}

/// Marks each signature in a proof as superseded if the node knows that its key has been replaced.
pub(super) async fn mark_superseded(
    shown: &mut ProofContents,
    backend: &Backend,
) -> Result<(), Failure> {
    kreisnetz_query::mark_superseded(shown, async |request| backend.call(&request).await).await
}
