//! Request, response and error types of the node, shared by the command line, the control API and
//! all code that reads a stopped node's store.
//!
//! These are plain data types whose field names match the JSON documents. An optional field without
//! a value is serialised as `null` rather than omitted, and within version `/1` of a document
//! fields are only added. This crate does not contact a node, sign or print.
//!
//! It depends on `kreisnetz-entries` and `kreisnetz-identity` for vocabularies and ids, but not on
//! the node.
//!
//! `request` has one type per request, and `answer` one module per response. [`failure`] defines
//! the error type and codes, and [`i18n`] the German and English messages.

mod answer;
pub mod choice;
mod entry;
mod event;
pub mod facets;
pub mod failure;
mod foreign;
pub mod health;
pub mod i18n;
mod problem;
mod query;
mod request;
pub mod terminal;
mod time;

pub use answer::acknowledge::AcknowledgeData;
pub use answer::admission::{
    LackNote, LackWhat, LocalRule, PendingData, PendingNote, PendingStanding, TrustData,
    VouchCounts, VouchData, VouchGiven, VouchNote,
};
pub use answer::adopt::AdoptData;
pub use answer::adopters::{AdopterCounts, AdopterItem, AdoptersData};
pub use answer::adoptions::{AdoptionCost, AdoptionItem, AdoptionsData};
pub use answer::backup::{BackupData, BackupListData, BackupNote};
pub use answer::bundle::{
    DerivedData, ExportData, ImportCounts, ImportData, ImportEnd, ImportOld, ImportRefused,
    ImportStored, Skipped,
};
pub use answer::charter::{
    CharterChange, CharterData, CharterEffect, CharterEntry, CharterOperation, CharterParty,
    CharterPredecessor, CharterProposal, CharterRelation, CharterRequest, CharterTaking,
    CharterTrustee, CharterVersion,
};
pub use answer::compare::{CompareData, CompareRow};
pub use answer::config::{ConfigData, ConfigKey, ConfigOrigin};
pub use answer::costs::{Amount, CostRange, CostSummary, Costs, MissingCosts, Sureness, UnitPrice};
pub use answer::doctor::DoctorData;
pub use answer::draft::{DraftData, DraftItem, DraftListData, DraftState, LintData};
pub use answer::events::{EventItem, EventKind, EventsData};
pub use answer::fetch::{FetchData, FetchProgress};
pub use answer::inbox::{InboxData, InboxItem, InboxKind};
pub use answer::init::{InitData, InitFile, InitNetwork};
pub use answer::migrate::MigrateData;
pub use answer::mirror::{MirrorImportData, MirrorItem, MirrorOutcome, MirrorsData};
pub use answer::overview::OverviewData;
pub use answer::paper::{OpenPoint, PaperData, PaperItem};
pub use answer::peers::{PeerItem, PeerPath, PeerState, PeerTransport, PeersData, Unreached};
pub use answer::proof::{
    Claim, DigitsState, FileState, ProofData, ProofFault, Shown, ShownHead, ShownPublisher,
    ShownWitness, VerifiedFile, VerifyData,
};
pub use answer::proposal::{ProposalData, ProposalItem};
pub use answer::publish::{Change, Operation, PlannedFile, PublishData};
pub use answer::publisher::{
    AdmissionPath, AdmissionRule, ConflictHead, ConflictNote, HeadLink, HeadNote, PublisherData,
};
pub use answer::reach::ReachData;
pub use answer::recover::{CatalogSource, IgnoredChange, LeafChange, RecoverData, RecoveredEntry};
pub use answer::search::{FacetValue, HitReason, SearchData, SearchHit, Substitute, quoted_words};
pub use answer::show::{
    Adopter, ContactNote, CountySize, Difference, EvaluationNote, Experience, JudgementNote, Link,
    MatchNote, MeasureNote, RefNote, ReplyNote, SaidBy, SameNote, ShowData, Signed, SimilarCounty,
    SimilarParts, StageDate, Usage, VersionNote,
};
pub use answer::stated::{Stated, StatedRange};
pub use answer::status::{
    BackupStatus, CatalogStatus, CharterStatus, Check, ForeignHead, ForeignHeads, Inbox,
    KeysStatus, Level, Members, Network, NodeState, PeerCounts, Replica, StatusData, StoreStatus,
    TrafficStatus,
};
pub use answer::version::VersionData;
pub use answer::web::WebData;
pub use answer::{Answer, Document, Source, Warning};
pub use entry::{
    Admission, AdoptionCounts, Copies, DISPUTED_INFIX, Entry, File, FileCounts, Freshness, Mirror,
    Publisher, PublisherKind,
};
pub use event::{Event, Unit};
pub use foreign::Foreign;
pub use problem::{Problem, ProblemLevel};
pub use query::encode as encode_path;
pub use query::{Query, path_of_entry};
pub use request::{
    AcknowledgeRequest, AdoptRequest, AdoptersRequest, AdoptionsRequest, CatalogueRequest,
    CompareRequest, DialRequest, DraftImportRequest, DraftNewRequest, DraftText, EventsRequest,
    Expected, ExportRequest, FetchRequest, ImportRequest, InboxRequest, LintRequest,
    MirrorsRequest, OverviewRequest, PaperRequest, PeersRequest, PendingRequest, PubliccodeRequest,
    PublishRequest, PublisherRequest, ReadRequest, SearchRequest, ShowRequest, StatusRequest,
    TrustRequest, VouchRequest, VouchesRequest, WithdrawRequest,
};
pub use time::{Day, Moment, NotATime};
