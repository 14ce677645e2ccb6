//! Implements [`Service`] for the running node. Queries read from a [`QueryView`]; changes go
//! through the storage thread and then to the network.

use std::collections::BTreeMap;
use std::fmt;
use std::fs::File;
use std::ops::Deref;
use std::path::PathBuf;
use std::sync::Arc;
use std::time::{Duration, Instant};

use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::health::Part;
use kreisnetz_api::{
    AcknowledgeData, AcknowledgeRequest, AdoptData, AdoptRequest, Answer, CatalogueRequest,
    CharterData, CharterOperation, DialRequest, EventsData, EventsRequest, ExportRequest,
    FetchData, FetchProgress, FetchRequest, ImportData, ImportEnd, ImportRequest, InboxData,
    InboxRequest, Moment, PeerItem, PeersData, PeersRequest, PubliccodeRequest, PublishData,
    PublishRequest, Publisher, ReachData, ReadRequest, Source, TrafficStatus, TrustData,
    TrustRequest, VouchData, VouchRequest, WithdrawRequest,
};
use kreisnetz_catalog::admission::Register;
use kreisnetz_catalog::{Head, Position, Rank};
use kreisnetz_entries::ThisNode;
use kreisnetz_identity::{Digest, PublisherId, Timestamp, Verified};
use kreisnetz_net::handle::{NetworkHandle, NetworkStatus, NetworkStopped};
use kreisnetz_net::peer_address::Contact;
use libp2p::PeerId;
use tokio::runtime::Handle;
use tokio::sync::{Semaphore, watch};

use super::admission::AskedFor;
use super::announcer::Announcer;
use super::parts::Parts;
use super::settings::{InForce, Settings};
use super::{Stored, dial_back, network_memory, peers, take_over};
use crate::assets::{Assets, Chosen};
use crate::service::{Reading, Service};
use kreisnetz_authoring::Authoring;
use kreisnetz_authoring::drafts::{DraftsFolder, Intake};
use kreisnetz_home::charter_file::Update;
use kreisnetz_home::policy;
use kreisnetz_home::system::clock::{Clock, moment_of};
use kreisnetz_home::{Home, Room};
use kreisnetz_query::{
    Answered, ChangedSettings, Context, HomeView, NetworkView, Page, PageRequest, PublisherItem,
    QuerySettings, QueryView, Question, READ_MEMORY, Rdf, RunningNode, SignedBytes, SoftwareItem,
};
use kreisnetz_replica::address_book::AddressBook;
use kreisnetz_replica::bundle::chunks::ChunkReader;
use kreisnetz_replica::bundle::{Export, Importing};
use kreisnetz_replica::files::{NamedAsset, OwnFiles};
use kreisnetz_replica::storage::{Import, Imported, StorageHandle, StoreView};

/// Maximum number of concurrent queries. Each occupies a blocking thread.
const READERS_MAX: usize = 8;
/// Maximum number of concurrent bundle exports.
const EXPORTS_MAX: usize = 2;
/// Bundles are imported one at a time, since concurrent imports would see each other's partial
/// state.
const IMPORTS_MAX: usize = 1;

/// Maximum number of concurrent user-requested fetches.
const FETCHES_MAX: usize = 4;
/// Maximum duration of a long poll in seconds, as documented in `docs/api.md`.
const EVENTS_WAIT_MAX: u64 = 60;

/// Timeout for fetching the identity of an unknown publisher by id.
const SOUGHT_WITHIN: Duration = Duration::from_secs(10);
/// Timeout for collecting witnesses. The network layer's own timeout is shorter.
const WITNESSES_WITHIN: Duration = Duration::from_secs(5);

/// The running node. Clones refer to the same node.
#[derive(Clone)]
pub(super) struct Node(Arc<NodeState>);

impl Deref for Node {
    type Target = NodeState;

    fn deref(&self) -> &NodeState {
        &self.0
    }
}

pub(super) struct NodeState {
    settings: InForce,
    home: Home,
    room: Room,
    store_view: StoreView,
    authoring: Authoring<Announcer>,
    assets: Assets,
    fetches: Semaphore,
    net: NetworkHandle,
    book: AddressBook,
    clock: Clock,
    started: Instant,
    readers: Semaphore,
    exports: Arc<Semaphore>,
    imports: Arc<Semaphore>,
    storage: StorageHandle,
    parts: Parts,
    asked_for: AskedFor,
}

impl Node {
    /// Runs `read` against one snapshot, on a blocking thread.
    async fn with_context<T: Send + 'static>(
        &self,
        read: impl FnOnce(&Context<'_>) -> Result<T, Failure> + Send + 'static,
    ) -> Result<T, Failure> {
        let node = self.clone();
        let config = &self.settings().loaded.config;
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

    pub(super) fn new(
        settings: InForce,
        home: Home,
        stored: &Stored,
        (net, announcer, assets, book, this_node): (
            NetworkHandle,
            Announcer,
            Assets,
            AddressBook,
            Option<watch::Receiver<ThisNode>>,
        ),
        clock: Clock,
        parts: Parts,
    ) -> Self {
        let (store_view, room) = (stored.store_view.clone(), Room::of(&home));
        let drafts = home.resolve(&settings.borrow().loaded.config.node.drafts);
        let authoring = Authoring::new(
            drafts,
            store_view.clone(),
            stored.handle.clone(),
            clock,
            announcer,
        )
        .with_files(OwnFiles::new(Arc::clone(assets.store())))
        .with_node(this_node);
        let storage = stored.handle.clone();
        let started = Instant::now();
        Self(Arc::new(NodeState {
            settings,
            home,
            room,
            store_view,
            authoring,
            assets,
            fetches: Semaphore::new(FETCHES_MAX),
            net,
            book,
            clock,
            started,
            readers: Semaphore::new(READERS_MAX),
            exports: Arc::new(Semaphore::new(EXPORTS_MAX)),
            imports: Arc::new(Semaphore::new(IMPORTS_MAX)),
            storage,
            parts,
            asked_for: AskedFor::default(),
        }))
    }

    /// Returns the publishers that local users looked up by id.
    pub(super) fn asked_for(&self) -> AskedFor {
        self.asked_for.clone()
    }

    /// If `county` is an unknown publisher id, requests its identity from peers and waits briefly
    /// for it.
    async fn seek(&self, county: &str) {
        let Ok(id) = county.parse::<PublisherId>() else {
            return;
        };
        let mut changed = self.store_view.changes();
        let is_known = || self.store_view.derived().publisher(&id).is_some();
        let coming = async { while !is_known() && changed.changed().await.is_ok() {} };
        if !is_known() {
            self.asked_for.add(id);
            // On timeout, the query reports the publisher as unknown.
            let _ = tokio::time::timeout(SOUGHT_WITHIN, coming).await;
        }
    }

    fn web_settings(&self) -> kreisnetz_web::Settings {
        let config = &self.settings().loaded.config;
        let feedback = [&config.web.feedback, &config.node.contact]
            .into_iter()
            .find(|address| !address.is_empty());
        kreisnetz_web::Settings {
            language: config.web.lang.parse().ok(),
            feedback: feedback.cloned().unwrap_or_default(),
            notices: kreisnetz_search::THESAURUS_NOTICE,
        }
    }

    fn policy_file(&self) -> PathBuf {
        policy::path(&self.home, &self.settings().loaded.config)
    }

    pub(super) fn now(&self) -> Timestamp {
        self.clock.now()
    }

    pub(super) fn own_head(&self) -> Option<Verified<Head>> {
        let own = self.store_view.membership().own;
        self.store_view.derived().head(&own).cloned()
    }

    /// Returns the age at which our head is renewed.
    pub(super) fn head_renew(&self) -> Duration {
        self.settings()
            .loaded
            .config
            .replication
            .head_renew
            .duration()
    }

    /// Re-signs the catalog at head `based_on` without changes, and returns the new sequence
    /// number.
    pub(super) async fn renew(&self, based_on: Rank) -> Result<u64, Failure> {
        Ok(self.authoring.renew(based_on).await?.head.seq)
    }

    /// Whether there are unacknowledged foreign heads. Also `true` if the store cannot be read.
    pub(super) async fn has_alarm(&self) -> bool {
        let reader = self.store_view.reader.clone();
        let heads = tokio::task::spawn_blocking(move || reader.foreign_heads()).await;
        !matches!(heads, Ok(Ok(heads)) if heads.count == 0)
    }

    /// Republishes the `node` entry if it is out of date. Returns the new head's sequence number,
    /// if one was signed.
    pub(super) async fn correct_entry(&self) -> Result<Option<u64>, Failure> {
        self.authoring.correct_node_entry().await
    }

    /// Runs `read` against the catalogs, on a blocking thread.
    pub(super) async fn read<T: Send + 'static>(
        &self,
        read: impl FnOnce(&QueryView) -> Result<T, Failure> + Send + 'static,
    ) -> Result<T, Failure> {
        let _place = self.readers.acquire().await.map_err(Failure::internal)?;
        let catalogs = QueryView::of_node(
            &self.store_view,
            QuerySettings::from(&self.settings().loaded.config.search),
            self.clock.now(),
        );
        tokio::task::spawn_blocking(move || read(&catalogs))
            .await
            .map_err(Failure::internal)?
    }

    /// Requests witnesses from peers and stores the valid ones. A witness is a peer's head that
    /// attests to a head of `publisher`. On timeout, only previously stored witnesses are
    /// available.
    async fn gather_witnesses(&self, publisher: PublisherId) -> Result<(), Failure> {
        let came = match tokio::time::timeout(WITNESSES_WITHIN, self.net.witnesses(publisher)).await
        {
            Ok(came) => came.map_err(stopping)?,
            Err(_) => Vec::new(),
        };
        for bytes in came {
            let taken = self.storage.keep_witness(bytes).await?;
            tracing::debug!(%publisher, ?taken, "a peer gave a witness");
        }
        Ok(())
    }

    /// Resolves a reference to an asset. `entry` optionally selects a specific revision by digest.
    async fn asset(&self, reference: String, entry: Option<String>) -> Result<NamedAsset, Failure> {
        let digest = entry
            .map(|digest| {
                digest
                    .parse()
                    .map_err(|_| Failure::new(ErrorCode::NotFound).with("ref", &digest))
            })
            .transpose()?;
        self.read(move |catalogs| catalogs.asset(&reference, digest))
            .await
    }
}

impl NodeState {
    /// Returns the current settings.
    fn settings(&self) -> Arc<Settings> {
        self.settings.borrow().clone()
    }

    fn view(&self, status: &NetworkStatus) -> NetworkView {
        let settings = self.settings();
        let peers_min =
            usize::try_from(settings.loaded.config.health.peers_min).unwrap_or(usize::MAX);
        let mut failed = self.parts.failed();
        if !settings.loaded.control_socket().exists() {
            // The socket file was deleted and cannot be recreated.
            failed.push(Part::Control);
        }
        NetworkView {
            uptime_seconds: self.started.elapsed().as_secs(),
            connected: status.connected as u64,
            connected_members: status.company.connected() as u64,
            known: status.known as u64,
            lonely_seconds: status
                .company
                .fewer_than(peers_min)
                .unwrap_or_default()
                .as_secs(),
            unreached: status.unreached.iter().map(peers::unreached).collect(),
            proxy: status.proxy.clone(),
            left_out: status.left_out,
            held_by: Some(self.authoring.holders() as u64),
            reconciled_at: status.reconciled_at,
            clock: status.clock,
            traffic: TrafficStatus {
                requests: status.traffic.asked,
                stream_sent_bytes: status.traffic.stream_out,
                stream_received_bytes: status.traffic.stream_in,
                gossip_sent_bytes: status.traffic.gossip_out,
                gossip_received_bytes: status.traffic.gossip_in,
            },
            failed,
            lost_files: self.lost_files(),
            is_erasure_overdue: self.store_view.is_erasure_overdue(),
            space: self.room.space(),
            changed_settings: settings.loaded.reload().ok().map(|read| ChangedSettings {
                to_reload: read.changed,
                to_restart: read.waiting,
            }),
        }
    }

    fn lost_files(&self) -> Vec<String> {
        let needed = [
            self.home.signing_key_in_use(),
            self.home.transport_key(),
            self.home.charter(),
            self.home.blobs(),
        ];
        let lost = self
            .store_view
            .files
            .lost()
            .into_iter()
            .chain(needed.into_iter().filter(|path| !path.exists()));
        lost.map(|path| path.display().to_string()).collect()
    }
}

impl fmt::Debug for NodeState {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.debug_struct("NodeState").finish_non_exhaustive()
    }
}

impl RunningNode for NodeState {
    fn status(&self) -> Result<NetworkView, Failure> {
        let status = Handle::current().block_on(self.net.status());
        Ok(self.view(&status.map_err(stopping)?))
    }

    fn peers(&self) -> Result<Vec<PeerItem>, Failure> {
        let reports = Handle::current().block_on(self.net.peers());
        let owners = owners(&self.store_view, &self.book);
        Ok(peers::items(&reports.map_err(stopping)?, &owners))
    }

    fn heard(&self, publisher: PublisherId) -> Result<Vec<(Position, Duration)>, Failure> {
        Handle::current()
            .block_on(self.net.heard(publisher))
            .map_err(stopping)
    }

    fn files(&self, asset: NamedAsset) -> Result<Vec<kreisnetz_api::File>, Failure> {
        Handle::current().block_on(self.assets.known_files(asset))
    }
}

impl Reading for Node {
    async fn ask<Q: Question>(&self, question: Q) -> Answered<Q::Data> {
        if let Some(publisher) = question.sought() {
            self.seek(publisher).await;
        }
        self.with_context(move |context| question.answer(context))
            .await
    }

    async fn catalogue(&self, request: CatalogueRequest) -> Result<Rdf, Failure> {
        self.read(move |catalogs| catalogs.catalogue(&request))
            .await
    }

    async fn proof(&self, reference: String) -> Result<Vec<u8>, Failure> {
        let named = reference.clone();
        let publisher = self
            .read(move |catalogs| catalogs.subject_of(&named))
            .await?;
        self.gather_witnesses(publisher).await?;
        self.read(move |catalogs| catalogs.proof(&reference)).await
    }

    async fn publiccode(&self, request: PubliccodeRequest) -> Result<Vec<u8>, Failure> {
        self.read(move |catalogs| catalogs.publiccode(&request))
            .await
    }

    async fn export(&self, request: ExportRequest) -> Result<Export, Failure> {
        let place = Arc::clone(&self.exports)
            .try_acquire_owned()
            .map_err(|_| ErrorCode::NodeBusy)?;
        self.read(move |catalogs| catalogs.export(&request, place))
            .await
    }
}

impl Service for Node {
    async fn page(
        &self,
        request: kreisnetz_web::Request,
    ) -> Result<kreisnetz_web::Response, Failure> {
        let settings = self.web_settings();
        self.with_context(move |context| kreisnetz_web::respond(context, &settings, &request))
            .await
    }

    async fn files_page(
        &self,
        request: kreisnetz_web::Request,
        list: Result<FetchData, Failure>,
    ) -> Result<kreisnetz_web::Response, Failure> {
        let settings = self.web_settings();
        self.with_context(move |context| {
            kreisnetz_web::respond_with_files(context, &settings, &request, list)
        })
        .await
    }

    async fn contribute(
        &self,
        request: kreisnetz_web::Request,
        visit: Result<kreisnetz_web::Visit, kreisnetz_web::Refusal>,
    ) -> Result<kreisnetz_web::Outcome, Failure> {
        let (settings, web, clock) = (self.settings(), self.web_settings(), self.clock);
        self.with_context(move |context| {
            let place = DraftsFolder {
                loaded: &settings.loaded,
                clock,
            };
            let intake = Intake {
                place,
                catalogs: context,
            };
            kreisnetz_web::contribute(context, &intake, &web, &request, visit)
        })
        .await
    }

    async fn signed_bytes(&self, county: String, which: SignedBytes) -> Result<Vec<u8>, Failure> {
        self.read(move |catalogs| catalogs.signed_bytes(&county, which))
            .await
    }

    async fn software(&self, page: PageRequest) -> Result<Page<SoftwareItem>, Failure> {
        self.read(move |catalogs| catalogs.software(&page)).await
    }

    async fn one_software(&self, id: String) -> Result<Option<SoftwareItem>, Failure> {
        self.read(move |catalogs| catalogs.one_software(&id)).await
    }

    async fn software_publishers(&self, page: PageRequest) -> Result<Page<PublisherItem>, Failure> {
        self.read(move |catalogs| catalogs.software_publishers(&page))
            .await
    }

    async fn software_publisher(&self, id: String) -> Result<Option<PublisherItem>, Failure> {
        self.read(move |catalogs| catalogs.software_publisher(&id))
            .await
    }

    async fn entry_bytes(&self, digest: Digest) -> Result<Vec<u8>, Failure> {
        self.read(move |catalogs| catalogs.entry_bytes(&digest))
            .await
    }

    async fn publish(&self, request: PublishRequest) -> Answered<PublishData> {
        let Some(from) = request.from.clone() else {
            return self.authoring.publish(request).await;
        };
        let (mut answer, entries) = self.authoring.take_over(from, request).await?;
        if !answer.data.dry_run {
            let drafts = self
                .home
                .resolve(&self.settings().loaded.config.node.drafts);
            let warnings = take_over::complete(entries, &self.assets, &self.store_view, drafts);
            answer.warnings.extend(warnings.await);
        }
        Ok(answer)
    }

    async fn withdraw(&self, request: WithdrawRequest) -> Answered<PublishData> {
        self.authoring.withdraw(request).await
    }

    async fn acknowledge(&self, request: AcknowledgeRequest) -> Answered<AcknowledgeData> {
        self.authoring.acknowledge(request).await
    }

    async fn charter(&self, operation: CharterOperation) -> Answered<CharterData> {
        let (answer, update) = self
            .read(move |catalogs| catalogs.charter(&operation))
            .await?;
        if let Some(update) = update {
            self.storage.update_charter(update).await?;
        }
        Ok(answer)
    }

    async fn adopt(&self, request: AdoptRequest) -> Answered<AdoptData> {
        if request.dry_run || request.no_files {
            return self.authoring.adopt(request).await;
        }
        let plan = self
            .authoring
            .adopt(AdoptRequest {
                dry_run: true,
                ..request.clone()
            })
            .await?
            .data;
        if plan.total_bytes == 0 {
            return self.authoring.adopt(request).await;
        }
        // An adoption claims that the files are stored here. Sign it only after they are fully on
        // disk, and only for the version that was fetched.
        let files = FetchRequest {
            reference: plan.reference,
            entry: Some(plan.digest),
            path: None,
            dry_run: false,
        };
        let fetched = self.fetch(files, watch::Sender::default()).await?.data;
        let mut answer = self
            .authoring
            .adopt(AdoptRequest {
                shown: request.shown.or(Some(plan.entry)),
                ..request
            })
            .await?;
        answer.data.brought(fetched);
        Ok(answer)
    }

    async fn vouch(&self, request: VouchRequest) -> Answered<VouchData> {
        self.seek(&request.county).await;
        self.authoring.vouch(request).await
    }

    async fn set_trust(&self, request: TrustRequest) -> Answered<TrustData> {
        let decision = policy::decision(request.rule.as_deref())?;
        let before = self.ask(request.clone()).await?;
        let id = before
            .data
            .publisher
            .id
            .parse()
            .map_err(|_| Failure::internal("an id that is none"))?;
        if id == self.store_view.membership().own {
            return Err(Failure::new(ErrorCode::Usage).detail("vouch_self"));
        }
        let path = self.policy_file();
        let (file, view, today) = (path.clone(), self.store_view.clone(), self.clock.today());
        let lapsing = tokio::task::spawn_blocking(move || {
            let (policy, _) = policy::plan(&file, id, decision, today)?;
            let change = |register: &mut Register| register.set_policy(policy);
            Ok::<_, Failure>(view.membership().lapsing(&view.derived(), change))
        });
        let mut lapsing = lapsing.await.map_err(Failure::internal)??;
        lapsing.retain(|other| other.id != before.data.publisher.id);
        if !request.dry_run {
            let storage = self.storage.clone();
            // Run in a separate task: a client disconnect cancels this future, but once the policy
            // is written, it must also be applied.
            let applying = tokio::spawn(async move {
                let decide = move || policy::decide(&path, id, decision, today);
                let policy = tokio::task::spawn_blocking(decide).await;
                storage.admit(policy.map_err(Failure::internal)??).await
            });
            applying.await.map_err(Failure::internal)??;
        }
        let mut answer = if request.dry_run {
            before.clone()
        } else {
            self.ask(request.clone()).await?
        };
        if request.dry_run {
            decision.foresee(&mut answer.data, self.clock.today());
        }
        answer.data.dry_run = request.dry_run;
        answer.data.decided = request.rule;
        answer.data.lapsing = lapsing;
        answer.data.undo = policy::undo(&before.data, decision);
        Ok(answer)
    }

    async fn fetch(
        &self,
        request: FetchRequest,
        progress: watch::Sender<FetchProgress>,
    ) -> Answered<FetchData> {
        let _place = self
            .fetches
            .try_acquire()
            .map_err(|_| ErrorCode::NodeBusy)?;
        let asset = self.asset(request.reference, request.entry).await?;
        let data = self
            .assets
            .answer(asset, Chosen::of(request.path), request.dry_run, &progress)
            .await?;
        Ok(Answer::new(data, moment_of(self.clock.now()), Source::Node))
    }

    async fn manifest(&self, reference: String, entry: Option<String>) -> Result<Vec<u8>, Failure> {
        self.assets
            .list_of(self.asset(reference, entry).await?)
            .await
    }

    async fn file(
        &self,
        reference: String,
        entry: Option<String>,
        path: String,
    ) -> Result<(File, u64), Failure> {
        self.assets
            .open_file(self.asset(reference, entry).await?, path)
            .await
    }

    async fn read_message(&self, request: ReadRequest) -> Answered<InboxData> {
        if !request.dry_run {
            let id = request.id.clone();
            let ids = self.read(move |catalogs| catalogs.read_ids(&id)).await?;
            let bytes = serde_json::to_vec(&ids).map_err(Failure::internal)?;
            self.storage.remember(READ_MEMORY, bytes).await?;
        }
        self.ask(InboxRequest { lang: request.lang }).await
    }

    async fn events(&self, request: EventsRequest) -> Answered<EventsData> {
        let until =
            tokio::time::Instant::now() + Duration::from_secs(request.wait.min(EVENTS_WAIT_MAX));
        let mut changed = self.store_view.changes();
        let mut request = request;
        loop {
            let asked = request.clone();
            let answer = self.read(move |catalogs| catalogs.events(&asked)).await?;
            let is_told = request.after.is_none()
                || !answer.data.items.is_empty()
                || !answer.warnings.is_empty();
            let went_on = request.after != Some(answer.data.next);
            if is_told || tokio::time::Instant::now() >= until {
                return Ok(answer);
            }
            request.after = Some(answer.data.next);
            if !went_on
                && tokio::time::timeout_at(until, changed.changed())
                    .await
                    .is_ok_and(|told| told.is_err())
            {
                return Ok(answer);
            }
        }
    }

    async fn dial(&self, request: DialRequest) -> Answered<PeersData> {
        let wrong = |why: String| {
            Failure::new(ErrorCode::Usage)
                .detail("address")
                .with("address", &request.address)
                .with("why", why)
        };
        let contact = Contact::parse(&request.address).map_err(|error| wrong(error.to_string()))?;
        self.net
            .dial(contact)
            .await
            .map_err(stopping)?
            .map_err(|failure| wrong(failure.as_str().to_owned()))?;
        network_memory::write(&self.storage, &self.net.memory().await.map_err(stopping)?).await;
        self.ask(PeersRequest::default()).await
    }

    async fn reach(&self) -> Answered<ReachData> {
        let data = dial_back::ask_peers(&self.net).await.map_err(stopping)?;
        Ok(Answer::new(data, moment_of(self.clock.now()), Source::Node))
    }

    async fn import(&self, request: ImportRequest, bundle: ChunkReader) -> Answered<ImportData> {
        let place = Arc::clone(&self.imports)
            .try_acquire_owned()
            .map_err(|_| ErrorCode::NodeBusy)?;
        let (store_view, storage, net, now) = (
            self.store_view.clone(),
            self.storage.clone(),
            self.net.clone(),
            self.clock.now(),
        );
        let runtime = Handle::current();
        // The import continues with the data it has received even if the caller disconnects.
        let data = tokio::task::spawn_blocking(move || {
            let bundle = Importing::open(&store_view.reader, bundle)?;
            // Apply the charter first, because it determines which catalogs are accepted.
            let has_new_charter = match bundle.charter().filter(|_| !request.check) {
                Some(chain) => {
                    runtime.block_on(storage.update_charter(Update::Extend(chain.into())))?
                }
                None => false,
            };
            let (derived, membership) = (store_view.derived(), store_view.membership());
            let mut deliver = |parts| runtime.block_on(deliver(&storage, &net, parts));
            let importing = Importing::new(
                &store_view.reader,
                (&derived, &membership),
                (!request.check).then_some(&mut deliver),
            );
            let data = importing.run(bundle)?;
            runtime.block_on(storage.settled())?;
            drop(place);
            Ok::<_, Failure>((data, has_new_charter))
        });
        let (data, has_new_charter) = data.await.map_err(Failure::internal)??;
        let answer = import_answer(data, moment_of(now));
        Ok(if has_new_charter {
            answer.warn("bundle_charter", None)
        } else {
            answer
        })
    }

    async fn stop(&self) -> Result<(), Failure> {
        self.parts.stop();
        Ok(())
    }
}

/// Stores parts of a bundle durably, then notifies the network of the new heads and identities.
async fn deliver(
    storage: &StorageHandle,
    net: &NetworkHandle,
    parts: Vec<Import>,
) -> Result<Vec<Imported>, Failure> {
    let identities = parts
        .iter()
        .filter_map(|part| match part {
            Import::Catalog { identity, .. } => Some(Arc::clone(identity)),
            Import::Own(_) => None,
        })
        .collect();
    let outcomes = storage.import(parts).await?;
    let heads = outcomes
        .iter()
        .filter_map(Imported::head)
        .cloned()
        .collect();
    net.imported(heads, identities).await.map_err(stopping)?;
    Ok(outcomes)
}

/// Wraps the result in a response, with a warning if the bundle was truncated or altered.
fn import_answer(data: ImportData, as_of: Moment) -> Answer<ImportData> {
    let end = data.end;
    let answer = Answer::new(data, as_of, Source::Node);
    match end {
        ImportEnd::Whole => answer,
        ImportEnd::CutOff => answer.warn("bundle_cut_off", None),
        ImportEnd::Altered => answer.warn("bundle_altered", None),
    }
}

fn stopping(_: NetworkStopped) -> Failure {
    Failure::new(ErrorCode::NodeStarting).detail("stopping")
}

/// Maps peer ids to their publishers.
fn owners(store_view: &StoreView, book: &AddressBook) -> BTreeMap<String, Publisher> {
    let (derived, membership) = (store_view.derived(), store_view.membership());
    let owners = book.owners(&membership);
    let of = |peer| {
        Some((
            PeerId::to_string(peer),
            membership.publisher(derived.publisher(owners.of(peer).next()?)?),
        ))
    };
    owners.peers().filter_map(of).collect()
}
