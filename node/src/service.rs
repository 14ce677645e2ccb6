//! The interface of a node: [`Reading`] for questions, [`Service`] for everything that a running
//! node serves.
//!
//! The running node, the client of the control API and the reader of a stopped node's store all
//! implement [`Reading`], so the command line does not need to know which one answers.

mod stopped_node;
mod superseded;

pub use stopped_node::StoppedNode;
pub use superseded::mark_superseded;

use std::fs::File;
use std::future::Future;

use kreisnetz_api::failure::Failure;
use kreisnetz_api::{
    AcknowledgeData, AcknowledgeRequest, AdoptData, AdoptRequest, CatalogueRequest, CharterData,
    CharterOperation, DialRequest, EventsData, EventsRequest, ExportRequest, FetchData,
    FetchProgress, FetchRequest, ImportData, ImportRequest, InboxData, PeersData,
    PubliccodeRequest, PublishData, PublishRequest, ReachData, ReadRequest, TrustData,
    TrustRequest, VouchData, VouchRequest, WithdrawRequest,
};
use kreisnetz_identity::Digest;
use tokio::sync::watch;

use crate::bundle::Export;
use crate::bundle::chunks::ChunkReader;
use crate::query::{
    Answered, Page, PageRequest, PublisherItem, Question, Rdf, SignedBytes, SoftwareItem,
};

/// Answers questions. Nothing is changed.
pub trait Reading: Send + Sync {
    /// Answers a question.
    fn ask<Q: Question>(&self, question: Q) -> impl Future<Output = Answered<Q::Data>> + Send;
    /// Returns the proof file of a reference, `[county/]slug`.
    fn proof(&self, reference: String) -> impl Future<Output = Result<Vec<u8>, Failure>> + Send;
    /// Returns catalogs as RDF.
    fn catalogue(
        &self,
        request: CatalogueRequest,
    ) -> impl Future<Output = Result<Rdf, Failure>> + Send;
    /// Returns an asset as publiccode.yml: as it came, where that is held and still holds; else
    /// written from its entry.
    fn publiccode(
        &self,
        request: PubliccodeRequest,
    ) -> impl Future<Output = Result<Vec<u8>, Failure>> + Send;
    /// Begins to write catalogs as one file.
    fn export(
        &self,
        request: ExportRequest,
    ) -> impl Future<Output = Result<Export, Failure>> + Send;
}

/// Everything else that a running node serves: publication, local policy, files and raw bytes.
pub trait Service: Reading + 'static {
    /// Returns signed or hashed bytes of a publisher, named as people name it.
    fn signed_bytes(
        &self,
        county: String,
        which: SignedBytes,
    ) -> impl Future<Output = Result<Vec<u8>, Failure>> + Send;
    /// Returns the bytes of an entry as they were hashed, by their digest.
    fn entry_bytes(&self, digest: Digest) -> impl Future<Output = Result<Vec<u8>, Failure>> + Send;
    /// Returns a page of the software that is searched here.
    fn software(
        &self,
        page: PageRequest,
    ) -> impl Future<Output = Result<Page<SoftwareItem>, Failure>> + Send;
    /// Returns one piece of it by its id.
    fn one_software(
        &self,
        id: String,
    ) -> impl Future<Output = Result<Option<SoftwareItem>, Failure>> + Send;
    /// Returns a page of those who publish software.
    fn software_publishers(
        &self,
        page: PageRequest,
    ) -> impl Future<Output = Result<Page<PublisherItem>, Failure>> + Send;
    /// Returns one of them by its id or its official key.
    fn software_publisher(
        &self,
        id: String,
    ) -> impl Future<Output = Result<Option<PublisherItem>, Failure>> + Send;
    /// Returns a page for the staff.
    fn page(
        &self,
        request: kreisnetz_web::Request,
    ) -> impl Future<Output = Result<kreisnetz_web::Response, Failure>> + Send;
    /// Returns the page that lists an entry's files, or says why they cannot be had.
    fn files_page(
        &self,
        request: kreisnetz_web::Request,
        list: Result<FetchData, Failure>,
    ) -> impl Future<Output = Result<kreisnetz_web::Response, Failure>> + Send;

    /// Returns a form for the staff, or stores what they propose with it.
    fn contribute(
        &self,
        request: kreisnetz_web::Request,
        visit: Result<kreisnetz_web::Visit, kreisnetz_web::Refusal>,
    ) -> impl Future<Output = Result<kreisnetz_web::Outcome, Failure>> + Send;
    /// Plans or publishes drafts.
    fn publish(
        &self,
        request: PublishRequest,
    ) -> impl Future<Output = Answered<PublishData>> + Send;
    /// Plans or makes a withdrawal.
    fn withdraw(
        &self,
        request: WithdrawRequest,
    ) -> impl Future<Output = Answered<PublishData>> + Send;
    /// Ends the alarm about own heads that this machine did not sign.
    fn acknowledge(
        &self,
        request: AcknowledgeRequest,
    ) -> impl Future<Output = Answered<AcknowledgeData>> + Send;
    /// Examines, proposes or takes a charter.
    fn charter(
        &self,
        operation: CharterOperation,
    ) -> impl Future<Output = Answered<CharterData>> + Send;
    /// Plans or declares an adoption.
    fn adopt(&self, request: AdoptRequest) -> impl Future<Output = Answered<AdoptData>> + Send;
    /// Plans or gives a vouch.
    fn vouch(&self, request: VouchRequest) -> impl Future<Output = Answered<VouchData>> + Send;
    /// Writes what the local policy says of a publisher, and goes by it.
    fn set_trust(&self, request: TrustRequest) -> impl Future<Output = Answered<TrustData>> + Send;
    /// Plans or makes a fetch of an asset's files; `progress` says how far it has come.
    fn fetch(
        &self,
        request: FetchRequest,
        progress: watch::Sender<FetchProgress>,
    ) -> impl Future<Output = Answered<FetchData>> + Send;
    /// Returns the list of files of an asset that is kept here; `entry` is as in [`FetchRequest`].
    fn manifest(
        &self,
        reference: String,
        entry: Option<String>,
    ) -> impl Future<Output = Result<Vec<u8>, Failure>> + Send;
    /// Opens one file of an asset that is here whole, and says its size.
    fn file(
        &self,
        reference: String,
        entry: Option<String>,
        path: String,
    ) -> impl Future<Output = Result<(File, u64), Failure>> + Send;
    /// Notes that a message was read, and answers with those that are left.
    fn read_message(
        &self,
        request: ReadRequest,
    ) -> impl Future<Output = Answered<InboxData>> + Send;
    /// Tells what changed, and waits for it where the request says so.
    fn events(&self, request: EventsRequest) -> impl Future<Output = Answered<EventsData>> + Send;
    /// Dials an address, and answers with the peers as they are then.
    fn dial(&self, request: DialRequest) -> impl Future<Output = Answered<PeersData>> + Send;
    /// Has other nodes dial this one, and says where they reached it.
    fn reach(&self) -> impl Future<Output = Answered<ReachData>> + Send;
    /// Verifies the catalogs of a bundle and stores what is newer; the bundle is read on a thread
    /// that may block.
    fn import(
        &self,
        request: ImportRequest,
        bundle: ChunkReader,
    ) -> impl Future<Output = Answered<ImportData>> + Send;
    /// Begins an orderly stop.
    fn stop(&self) -> impl Future<Output = Result<(), Failure>> + Send;
}
