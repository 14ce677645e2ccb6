//! Connects a command to the running node, or to the store if no node is running.

use std::time::{Duration, Instant};

use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::{CatalogueRequest, ExportRequest, PubliccodeRequest, Source};
use kreisnetz_home::config::Loaded;
use kreisnetz_node::service::Reading;
use kreisnetz_query::{Answered, Question, Rdf};
use kreisnetz_replica::bundle::Export;

use super::args::Global;
use super::backend::Backend;
use super::session::{Session, client};
use crate::client::Client;

/// Polling interval while waiting for the node to start.
const START_LOOK_EVERY: Duration = Duration::from_millis(200);

/// The running node, or the store of a stopped one.
pub(super) enum Access<L> {
    Node(Client),
    Store(L),
}

impl<L> Access<L> {
    pub(super) const fn source(&self) -> Source {
        match self {
            Self::Node(_) => Source::Node,
            Self::Store(_) => Source::Store,
        }
    }
}

impl<L: Reading> Reading for Access<L> {
    async fn ask<Q: Question>(&self, question: Q) -> Answered<Q::Data> {
        match self {
            Self::Node(client) => client.ask(question).await,
            Self::Store(store) => store.ask(question).await,
        }
    }

    async fn proof(&self, reference: String) -> Result<Vec<u8>, Failure> {
        match self {
            Self::Node(client) => client.proof(reference).await,
            Self::Store(store) => store.proof(reference).await,
        }
    }

    async fn catalogue(&self, request: CatalogueRequest) -> Result<Rdf, Failure> {
        match self {
            Self::Node(client) => client.catalogue(request).await,
            Self::Store(store) => store.catalogue(request).await,
        }
    }

    async fn publiccode(&self, request: PubliccodeRequest) -> Result<Vec<u8>, Failure> {
        match self {
            Self::Node(client) => client.publiccode(request).await,
            Self::Store(store) => store.publiccode(request).await,
        }
    }

    async fn export(&self, request: ExportRequest) -> Result<Export, Failure> {
        match self {
            Self::Node(client) => client.export(request).await,
            Self::Store(store) => store.export(request).await,
        }
    }
}

/// Connects to the node, or opens the store if no node is running.
pub(super) async fn open<B: Backend>(
    session: &Session<'_, B>,
) -> Result<Access<B::Local>, Failure> {
    let client = session.client();
    if client.is_running().await {
        return Ok(Access::Node(client));
    }
    let store = session.backend.local(session.loaded);
    store
        .map(Access::Store)
        .map_err(|failure| match failure.slug() {
            // Another process has locked the store but is not serving requests yet.
            ErrorCode::HomeInUse => Failure::new(ErrorCode::NodeStarting),
            _ => failure,
        })
}

/// Like [`open`], but waits up to `--timeout` for a node that is still starting.
pub(super) async fn open_after_start<B: Backend>(
    session: &Session<'_, B>,
) -> Result<Access<B::Local>, Failure> {
    let began = Instant::now();
    let has_time = || {
        session
            .timeout()
            .is_none_or(|limit| began.elapsed() < limit)
    };
    loop {
        match open(session).await {
            Err(failure) if failure.slug() == ErrorCode::NodeStarting && has_time() => {}
            opened => return opened,
        }
        tokio::time::sleep(START_LOOK_EVERY).await;
    }
}

/// Connects to the node. Fails if it is not running.
pub(super) async fn node<B: Backend>(session: &Session<'_, B>) -> Result<Client, Failure> {
    node_of(session.backend, session.loaded, session.global).await
}

/// Connects to the node without a session. Fails if it is not running.
pub(super) async fn node_of<B: Backend>(
    backend: &B,
    loaded: &Loaded,
    global: &Global,
) -> Result<Client, Failure> {
    let client = client(loaded, global);
    if client.is_running().await {
        return Ok(client);
    }
    // Report a more specific cause if there is one, such as an uninitialised home.
    match backend.local(loaded) {
        Err(failure)
            if matches!(
                failure.slug(),
                ErrorCode::NotInitialised | ErrorCode::PermissionDenied
            ) =>
        {
            Err(failure)
        }
        Err(failure) if failure.slug() == ErrorCode::HomeInUse => {
            Err(Failure::new(ErrorCode::NodeStarting))
        }
        _ => {
            Err(Failure::new(ErrorCode::NodeNotRunning)
                .with("socket", loaded.read_socket().display()))
        }
    }
}
