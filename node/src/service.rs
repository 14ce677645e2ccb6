//! The node's interface: [`Reading`] for queries and [`Service`] for operations that need a running
//! node.
//!
//! [`Reading`] is implemented by the running node, the control API client and the reader of a
//! stopped node's store, so the command line works the same with all three.

pub use kreisnetz_query::{Reading, StoppedNode, mark_superseded};

use std::fs::File;
use std::future::Future;

use kreisnetz_api::failure::Failure;
use kreisnetz_api::{
    AcknowledgeData, AcknowledgeRequest, AdoptData, AdoptRequest, CharterData, CharterOperation,
    DialRequest, EventsData, EventsRequest, FetchData, FetchProgress, FetchRequest, ImportData,
    ImportRequest, InboxData, PeersData, PublishData, PublishRequest, ReachData, ReadRequest,
    TrustData, TrustRequest, VouchData, VouchRequest, WithdrawRequest,
};
use kreisnetz_identity::Digest;
use tokio::sync::watch;

use kreisnetz_query::{Answered, Page, PageRequest, PublisherItem, SignedBytes, SoftwareItem};
use kreisnetz_replica::bundle::chunks::ChunkReader;

/// Operations of a running node: publication, local policy, files and raw bytes.
pub trait Service: Reading + 'static {
    /// Returns a publisher's raw signed or hashed bytes. `county` is a user-supplied name.
    fn signed_bytes(
        &self,
        county: String,
        which: SignedBytes,
    ) -> impl Future<Output = Result<Vec<u8>, Failure>> + Send;
    /// Returns the raw bytes of the entry with the given digest.
    fn entry_bytes(&self, digest: Digest) -> impl Future<Output = Result<Vec<u8>, Failure>> + Send;
    /// Returns a page of the software entries visible on this node.
    fn software(
        &self,
        page: PageRequest,
    ) -> impl Future<Output = Result<Page<SoftwareItem>, Failure>> + Send;
    /// Looks up a software entry by id.
    fn one_software(
        &self,
        id: String,
    ) -> impl Future<Output = Result<Option<SoftwareItem>, Failure>> + Send;
    /// Returns a page of software publishers.
    fn software_publishers(
        &self,
        page: PageRequest,
    ) -> impl Future<Output = Result<Page<PublisherItem>, Failure>> + Send;
    /// Looks up a software publisher by id or AGS.
    fn software_publisher(
        &self,
        id: String,
    ) -> impl Future<Output = Result<Option<PublisherItem>, Failure>> + Send;
    /// Renders a page for staff.
    fn page(
        &self,
        request: kreisnetz_web::Request,
    ) -> impl Future<Output = Result<kreisnetz_web::Response, Failure>> + Send;
    /// Renders an entry's file list, or the error in `list`.
    fn files_page(
        &self,
        request: kreisnetz_web::Request,
        list: Result<FetchData, Failure>,
    ) -> impl Future<Output = Result<kreisnetz_web::Response, Failure>> + Send;

    /// Renders the proposal form or stores a submitted proposal.
    fn contribute(
        &self,
        request: kreisnetz_web::Request,
        visit: Result<kreisnetz_web::Visit, kreisnetz_web::Refusal>,
    ) -> impl Future<Output = Result<kreisnetz_web::Outcome, Failure>> + Send;
    /// Publishes drafts, or plans the publication.
    fn publish(
        &self,
        request: PublishRequest,
    ) -> impl Future<Output = Answered<PublishData>> + Send;
    /// Performs or plans a withdrawal.
    fn withdraw(
        &self,
        request: WithdrawRequest,
    ) -> impl Future<Output = Answered<PublishData>> + Send;
    /// Clears the alarm about heads signed with our key on another machine.
    fn acknowledge(
        &self,
        request: AcknowledgeRequest,
    ) -> impl Future<Output = Answered<AcknowledgeData>> + Send;
    /// Inspects, proposes or installs a charter.
    fn charter(
        &self,
        operation: CharterOperation,
    ) -> impl Future<Output = Answered<CharterData>> + Send;
    /// Plans or declares an adoption.
    fn adopt(&self, request: AdoptRequest) -> impl Future<Output = Answered<AdoptData>> + Send;
    /// Plans or gives a vouch.
    fn vouch(&self, request: VouchRequest) -> impl Future<Output = Answered<VouchData>> + Send;
    /// Records and applies a local policy decision about a publisher.
    fn set_trust(&self, request: TrustRequest) -> impl Future<Output = Answered<TrustData>> + Send;
    /// Performs or plans a fetch of an asset's files, reporting to `progress`.
    fn fetch(
        &self,
        request: FetchRequest,
        progress: watch::Sender<FetchProgress>,
    ) -> impl Future<Output = Answered<FetchData>> + Send;
    /// Returns the manifest of a locally stored asset. See [`FetchRequest`] for `entry`.
    fn manifest(
        &self,
        reference: String,
        entry: Option<String>,
    ) -> impl Future<Output = Result<Vec<u8>, Failure>> + Send;
    /// Opens a fully downloaded asset file and returns it with its size.
    fn file(
        &self,
        reference: String,
        entry: Option<String>,
        path: String,
    ) -> impl Future<Output = Result<(File, u64), Failure>> + Send;
    /// Marks a message as read and returns the remaining ones.
    fn read_message(
        &self,
        request: ReadRequest,
    ) -> impl Future<Output = Answered<InboxData>> + Send;
    /// Returns recent changes, long-polling if requested.
    fn events(&self, request: EventsRequest) -> impl Future<Output = Answered<EventsData>> + Send;
    /// Dials an address and returns the updated peer list.
    fn dial(&self, request: DialRequest) -> impl Future<Output = Answered<PeersData>> + Send;
    /// Asks other nodes to dial back and returns the addresses they reached.
    fn reach(&self) -> impl Future<Output = Answered<ReachData>> + Send;
    /// Verifies a bundle's catalogs and stores the newer ones. The bundle is read on a blocking
    /// thread.
    fn import(
        &self,
        request: ImportRequest,
        bundle: ChunkReader,
    ) -> impl Future<Output = Answered<ImportData>> + Send;
    /// Starts a graceful shutdown.
    fn stop(&self) -> impl Future<Output = Result<(), Failure>> + Send;
}
