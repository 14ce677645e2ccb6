//! The running node and the handlers of its endpoints.
//!
//! Queries read from a [`QueryView`] and are implemented in `kreisnetz-query`. Every other endpoint
//! implements [`Handler`] in one of the submodules. Changes go through the storage thread and then
//! to the network.

mod announcer;
mod bundles;
pub(crate) mod dial_back;
mod editing;
mod files;
mod folders;
mod forwarding;
mod handover;
mod lookups;
mod membership;
mod operations;
mod pages;
mod peers;
mod publish_from;
mod publishing;
mod site;
mod status;
mod sync;

pub(crate) use announcer::Announcer;
pub(crate) use lookups::Lookups;

use std::fmt;
use std::ops::Deref;
use std::sync::Arc;
use std::time::{Duration, Instant};

use kreisnetz_api::endpoint::Endpoint;
use kreisnetz_api::failure::{Failure, failure};
use kreisnetz_api::i18n::msg;
use kreisnetz_api::{AnswerSource, ApiResponse, Document, moment_of};
use kreisnetz_authoring::Authoring;
use kreisnetz_authoring::proposals::Proposals;
use kreisnetz_catalog::{Head, Rank};
use kreisnetz_entries::LocalNode;
use kreisnetz_files::{Assets, Handles};
use kreisnetz_home::blocking::spawn_blocking;
use kreisnetz_home::clock::Clock;
use kreisnetz_home::config::LoadedConfig;
use kreisnetz_home::timing::Timing;
use kreisnetz_home::{DiskSpace, Home};
use kreisnetz_identity::{PublisherId, Timestamp, Verified};
use kreisnetz_net::handle::{NetworkHandle, NetworkStopped};
use kreisnetz_query::{Context, HomeView, Query, QueryView};
use kreisnetz_replica::address_book::AddressBook;
use kreisnetz_replica::files::OwnFiles;
use kreisnetz_replica::storage::{StorageHandle, StoreView};
use tokio::sync::{Semaphore, watch};

use crate::supervisor::Supervisor;

/// Default limit on the JSON body of a request.
pub(crate) const BODY_BYTES_MAX: usize = 1024 * 1024;
/// Maximum number of concurrent queries. Each occupies a blocking thread.
const READERS_MAX: usize = 8;
/// Maximum number of concurrent bundle exports.
const EXPORTS_MAX: usize = 2;
/// Maximum number of concurrent bundle imports. Must be 1, because concurrent imports would
/// interfere with each other.
const IMPORTS_MAX: usize = 1;

/// Age at which our catalog is re-signed to show that the county is active.
pub(crate) const RENEW_AFTER: Duration = Duration::from_hours(7 * 24);
/// Maximum number of concurrent user-requested fetches.
const FETCHES_MAX: usize = 4;
/// Timeout for fetching the identity of an unknown publisher by id.
const LOOKUP_TIMEOUT: Duration = Duration::from_secs(10);

/// Handles an API request that is not a read-only query.
pub(crate) trait Handler: Endpoint {
    /// Maximum size of the JSON body.
    const BODY_BYTES_MAX: usize = BODY_BYTES_MAX;

    /// Handles the request. The future is cancelled if the client disconnects. Steps that must all
    /// complete belong in a spawned task.
    fn handle(self, node: &Node) -> impl Future<Output = Result<Self::Response, Failure>> + Send;
}

/// A shared handle to the running node. In an editing session, the second field holds the session's
/// secret URL prefix.
#[derive(Clone)]
pub(crate) struct Node(Arc<NodeState>, Option<Arc<str>>);

impl Deref for Node {
    type Target = NodeState;

    fn deref(&self) -> &NodeState {
        &self.0
    }
}

pub(crate) struct NodeState {
    /// The settings as they were when the node started.
    pub(crate) settings: LoadedConfig,
    pub(crate) home: Home,
    pub(crate) disk_space: DiskSpace,
    pub(crate) store_view: StoreView,
    authoring: Authoring<Announcer>,
    editing: editing::Editing,
    pub(crate) assets: Assets,
    fetches: Semaphore,
    pub(crate) net: NetworkHandle,
    pub(crate) book: AddressBook,
    pub(crate) clock: Clock,
    pub(crate) timing: Timing,
    started: Instant,
    readers: Arc<Semaphore>,
    exports: Arc<Semaphore>,
    imports: Arc<Semaphore>,
    pub(crate) storage: StorageHandle,
    pub(crate) supervisor: Supervisor,
    pub(crate) lookups: Lookups,
    pub(crate) forwarding: forwarding::Forwarding,
    /// The current problem with sending mail, if any.
    pub(crate) mail_problem: watch::Sender<Option<kreisnetz_query::MailProblem>>,
    /// This node's peer id and current addresses. `None` for a reader.
    this_node: Option<watch::Receiver<LocalNode>>,
    /// The configured addresses, if members have failed to reach all of them.
    pub(crate) stale_addresses: watch::Sender<Vec<String>>,
    /// `None` until the first test has ended.
    pub(crate) failing_web_addresses: watch::Sender<Option<Vec<kreisnetz_api::UnreachablePeer>>>,
    /// Asks the watchdog to check the node's parts now.
    pub(crate) check_requested: tokio::sync::Notify,
    /// Changes each time the watchdog has seen every part make progress.
    pub(crate) check_passed: watch::Sender<()>,
    sync: sync::SyncState,
    handover: tokio::sync::Mutex<Option<handover::Handover>>,
}

impl Node {
    /// Runs a query on a blocking thread.
    pub(crate) async fn query<Q: Query>(&self, request: Q) -> Result<Q::Response, Failure> {
        if let Some(publisher) = request.publisher_to_look_up() {
            self.look_up(publisher).await;
        }
        self.with_context(move |context| request.run(context)).await
    }

    /// Whether no other member can have a newer version of our catalog, as far as we can know.
    pub(crate) fn is_caught_up(&self) -> bool {
        self.net.is_caught_up() || self.store_view.snapshot().membership.is_alone()
    }

    /// Wraps `data` in a response envelope.
    fn respond<T: Document>(&self, data: T) -> ApiResponse<T> {
        ApiResponse::new(data, moment_of(self.now()), AnswerSource::Node)
    }

    /// Runs `read` on a blocking thread with a query context.
    async fn with_context<T: Send + 'static>(
        &self,
        read: impl FnOnce(&Context<'_>) -> Result<T, Failure> + Send + 'static,
    ) -> Result<T, Failure> {
        let node = self.clone();
        let config = &self.settings.config;
        let home = HomeView::new(&self.home, config);
        self.read(move |catalogs| {
            read(&Context {
                catalogs,
                home: &home,
                node: Some(&*node),
            })
        })
        .await
    }

    pub(crate) fn new(
        settings: LoadedConfig,
        home: Home,
        assets: Assets,
        announcer: Announcer,
        this_node: Option<watch::Receiver<LocalNode>>,
        supervisor: Supervisor,
    ) -> Self {
        let Handles {
            net,
            book,
            storage,
            store_view,
            clock,
            timing,
        } = assets.handles.clone();
        let disk_space = DiskSpace::new(&home);

        let contact = settings.config.node.contact.clone();
        let files = OwnFiles::new(Arc::clone(assets.store()));
        let authoring = Authoring::new(
            home.clone(),
            contact,
            store_view.clone(),
            files,
            storage.clone(),
            clock,
            announcer,
        )
        .with_node(this_node.clone());

        let proposals = Proposals::new(home.root(), Arc::clone(assets.store()));
        proposals.recover(&authoring);

        let started = Instant::now();
        Self(
            Arc::new(NodeState {
                settings,
                home,
                disk_space,
                store_view,
                authoring,
                editing: editing::Editing::new(proposals),
                assets,
                fetches: Semaphore::new(FETCHES_MAX),
                net,
                book,
                clock,
                timing,
                started,
                readers: Arc::new(Semaphore::new(READERS_MAX)),
                exports: Arc::new(Semaphore::new(EXPORTS_MAX)),
                imports: Arc::new(Semaphore::new(IMPORTS_MAX)),
                storage,
                supervisor,
                lookups: Lookups::default(),
                forwarding: forwarding::Forwarding::default(),
                mail_problem: watch::Sender::new(None),
                this_node,
                stale_addresses: watch::Sender::default(),
                failing_web_addresses: watch::Sender::default(),
                check_requested: tokio::sync::Notify::new(),
                check_passed: watch::Sender::new(()),
                sync: sync::SyncState::default(),
                handover: tokio::sync::Mutex::default(),
            }),
            // Only the handle of an editing session has a secret URL prefix.
            None,
        )
    }

    /// Verifies and stores a publisher's hex-encoded inception.
    async fn add_identity(&self, inception: &str) -> Result<(), Failure> {
        let network = self.store_view.snapshot().membership.charter.network();
        let invalid = || {
            failure!("error-import_invalid-application")
                .hint(msg!("hint-import_invalid-application"))
        };
        let bytes = hex::decode(inception).map_err(|_| invalid())?;
        let identity =
            kreisnetz_identity::Identity::verify(&bytes, network).map_err(|_| invalid())?;

        self.lookups.add(identity.publisher());
        let stored = self.storage.put_identity(Arc::new(identity)).await;
        stored.map_err(Failure::internal)??;
        self.forward().await
    }

    /// If `county` is an unknown publisher id, requests its identity from peers and waits briefly
    /// for it to arrive.
    async fn look_up(&self, county: &str) {
        let Ok(id) = county.parse::<PublisherId>() else {
            return;
        };
        let mut changed = self.store_view.changes();
        let is_known = || self.store_view.snapshot().derived.publisher(&id).is_some();
        if is_known() {
            return;
        }

        self.lookups.add(id);
        let arrival = async { while !is_known() && changed.changed().await.is_ok() {} };
        // On timeout, the query reports the publisher as unknown.
        let _ = tokio::time::timeout(LOOKUP_TIMEOUT, arrival).await;
    }

    pub(crate) fn now(&self) -> Timestamp {
        self.clock.now()
    }

    pub(crate) fn own_head(&self) -> Option<Verified<Head>> {
        self.store_view.snapshot().own_head().cloned()
    }

    /// Re-signs our unchanged catalog and returns the new sequence number. `based_on` is the
    /// version that the caller expects to be current.
    pub(crate) async fn renew(&self, based_on: Rank) -> Result<u64, Failure> {
        Ok(self.authoring.renew(based_on).await?.head.seq)
    }

    /// Whether there is an unacknowledged alarm about misuse of our key. Also `true` on a read
    /// error.
    pub(crate) async fn has_alarm(&self) -> bool {
        let db = self.store_view.db.clone();
        let heads = spawn_blocking(move || db.foreign_heads()).await;
        !matches!(heads, Ok(Ok(heads)) if heads.count == 0)
    }

    /// Publishes this node's peer id and addresses if they have changed. Returns the new sequence
    /// number.
    pub(crate) async fn update_node_entry(&self) -> Result<Option<u64>, Failure> {
        self.authoring.update_node_entry().await
    }

    /// Runs `read` against the catalogs, on a blocking thread.
    pub(crate) async fn read<T: Send + 'static>(
        &self,
        read: impl FnOnce(&QueryView) -> Result<T, Failure> + Send + 'static,
    ) -> Result<T, Failure> {
        let permit = Arc::clone(&self.readers).acquire_owned().await;
        let permit = permit.map_err(Failure::internal)?;
        let catalogs = QueryView::from_node(&self.store_view, self.clock.now());
        spawn_blocking(move || {
            // The query keeps running if its client disconnects, so it must keep the permit.
            let _permit = permit;
            read(&catalogs)
        })
        .await
        .map_err(Failure::internal)?
    }
}

impl fmt::Debug for NodeState {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.debug_struct("NodeState").finish_non_exhaustive()
    }
}

fn stopping(_: NetworkStopped) -> Failure {
    failure!("error-node_starting-stopping")
}
