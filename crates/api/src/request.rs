//! The table of the control API's endpoints, and their request types.
//!
//! Fields are named after the command's flags, with `-` replaced by `_`. GET requests encode them
//! as a query string, POST requests as a JSON body. Every field needs a default.
//!
//! Values are passed on unparsed. The receiver parses references and vocabulary values, and returns
//! `usage` or `not_found` if they are invalid. `#[schemars]` attributes only describe these rules in
//! the OpenAPI document.

use std::path::PathBuf;

use kreisnetz_entries::vocabulary;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::endpoint::{Body, Bundle, Cbor, Download, Json, Rdf, Route, Yaml, endpoints};
use crate::i18n::Language;
use crate::schema::{entry_ref, like, one_of};
use crate::{
    AcknowledgeData, AdoptData, AdoptersData, AdoptionsData, ApiResponse, CharterData,
    CharterOperation, CharterRequest, CompareData, EventsData, FetchData, HandoverData, ImportData,
    InboxData, MirrorsData, OverviewData, PaperData, PeersData, PendingData, PublishData,
    PublisherData, ReachData, SearchData, ShowData, StatusData, SyncData, TrustData, VersionData,
    VouchData,
};

// A row is `Request => Response, route;`. Its doc comment is the summary in the OpenAPI document.
// GET routes are served on every socket, POST routes only on `control.sock`. The sections are
// explained in `endpoint::kind`, and `check` in `Endpoint::check_command`.
endpoints! {
    Query {
        /// Reports the state of the node and its health checks.
        StatusRequest => ApiResponse<StatusData>, Route::get("/v1/status");
        /// Lists the members and the news.
        OverviewRequest => ApiResponse<OverviewData>, Route::get("/v1/overview");
        /// Searches all catalogs.
        SearchRequest => ApiResponse<SearchData>, Route::get("/v1/search");
        /// Returns an entry with its adopters, costs and evaluations.
        ShowRequest => ApiResponse<ShowData>, Route::get("/v1/entries/{county}/{slug}");
        /// Lists the counties that use an entry.
        AdoptersRequest => ApiResponse<AdoptersData>, Route::get("/v1/entries/{county}/{slug}/adopters");
        /// Returns an asset's publiccode.yml: the imported original if it is still current, or else
        /// a file generated from the entry.
        PubliccodeRequest => Yaml, Route::get("/v1/entries/{county}/{slug}/publiccode");
        /// Compares entries field by field.
        CompareRequest => ApiResponse<CompareData>, Route::get("/v1/compare");
        /// Returns the facts for a council paper.
        PaperRequest => ApiResponse<PaperData>, Route::get("/v1/paper");
        /// Lists this county's adoptions.
        AdoptionsRequest => ApiResponse<AdoptionsData>, Route::get("/v1/adoptions");
        /// Lists the unread messages.
        InboxRequest => ApiResponse<InboxData>, Route::get("/v1/inbox");
        /// Lists the entries that this county mirrors.
        MirrorsRequest => ApiResponse<MirrorsData>, Route::get("/v1/mirrors");
        /// Lists the known solutions that match a product.
        KnownRequest => ApiResponse<crate::KnownData>, Route::get("/v1/known");
        /// Lists the known peers.
        PeersRequest => ApiResponse<PeersData>, Route::get("/v1/peers");
        /// Lists this county's vouches.
        VouchesRequest => ApiResponse<VouchData>, Route::get("/v1/vouch");
        /// Lists the publishers that wait for admission.
        PendingRequest => ApiResponse<PendingData>, Route::get("/v1/pending");
        /// Explains why a publisher is or is not a member.
        TrustRequest => ApiResponse<TrustData>, Route::get("/v1/trust/{county}");
        /// Returns an invitation for `kreisnetz connect`.
        InvitationRequest => ApiResponse<crate::InvitationData>, Route::get("/v1/invitation");
        /// Describes the current charter.
        CharterRequest => ApiResponse<CharterData>, Route::get("/v1/charter");
        /// Describes a publisher and its heads.
        PublisherRequest => ApiResponse<PublisherData>, Route::get("/v1/publishers/{county}");
        /// Returns a publisher's signed head.
        HeadRequest => Cbor, Route::get("/v1/publishers/{county}/head");
        /// Returns the Merkle leaves of a publisher's catalog.
        LeavesRequest => Cbor, Route::get("/v1/publishers/{county}/leaves");
        /// Returns a publisher's signed inception.
        InceptionRequest => Cbor, Route::get("/v1/publishers/{county}/inception");
        /// Returns two heads that a publisher signed with the same number, or `not_found`.
        ConflictRequest => Cbor, Route::get("/v1/publishers/{county}/conflict");
        /// Returns an entry exactly as it was hashed.
        EntryBytesRequest => Cbor, Route::get("/v1/bytes/{digest}");
        /// Exports catalogs as RDF.
        CatalogueRequest => Rdf, Route::get("/v1/export/dcat").long();
    }
    Operation {
        /// Returns the version of the program.
        VersionRequest => ApiResponse<VersionData>, Route::get("/v1/version");
        /// Returns the OpenAPI description of this API.
        OpenApiRequest => Json, Route::get("/v1/openapi.json");
        /// Lists changes to the catalogs, optionally waiting for the next one.
        EventsRequest => ApiResponse<EventsData>, Route::get("/v1/events").long();
        /// Returns a proof file for `kreisnetz verify`.
        ProofRequest => Cbor, Route::get("/v1/entries/{county}/{slug}/proof");
        /// Returns the list of an asset's files, exactly as it was hashed.
        ManifestRequest => Cbor, Route::get("/v1/entries/{county}/{slug}/manifest");
        /// Signs and publishes drafts.
        PublishRequest => ApiResponse<PublishData>, Route::post("/v1/publish").idempotent().conditional(),
            check: |request| unless_dry_run(request.dry_run, &["draft", "list"]);
        /// Withdraws an entry, or all entries of a mirror.
        WithdrawRequest => ApiResponse<PublishData>, Route::post("/v1/withdraw").idempotent().conditional(),
            check: WithdrawRequest::check;
        /// Recalls versions of a local entry, or gives the all-clear.
        RecallRequest => ApiResponse<PublishData>, Route::post("/v1/recall").idempotent(),
            check: RecallRequest::check;
        /// Declares or updates an adoption, after fetching the entry's files.
        AdoptRequest => ApiResponse<AdoptData>, Route::post("/v1/adopt").idempotent(),
            check: |request| unless_dry_run(request.dry_run, &["adoptions"]);
        /// Vouches for a publisher.
        VouchRequest => ApiResponse<VouchData>, Route::post("/v1/vouch").idempotent().conditional(),
            check: |request| unless_dry_run(request.dry_run, &["vouch"]);
        /// Clears the alarm that is raised when another machine signs a head for this county.
        AcknowledgeRequest => ApiResponse<AcknowledgeData>, Route::post("/v1/acknowledge"),
            check: |request| unless_dry_run(request.dry_run, &["status"]);
        /// Sets the local policy for a publisher.
        SetTrustRequest => ApiResponse<TrustData>, Route::post("/v1/trust"),
            check: |request| unless_dry_run(request.dry_run, &["trust", &request.county]);
        /// Examines, proposes or installs a charter.
        CharterOperation => ApiResponse<CharterData>, Route::post("/v1/charter/file"),
            check: |operation| match operation {
                CharterOperation::Take(take) => unless_dry_run(take.dry_run, &["charter", "show"]),
                CharterOperation::Examine(_) | CharterOperation::Propose(_) => None,
            };
        /// Marks a message as read and lists the remaining ones.
        ReadRequest => ApiResponse<InboxData>, Route::post("/v1/inbox/{id}"),
            check: |request| unless_dry_run(request.dry_run, &["inbox"]);
        /// Connects to a peer and lists the known peers.
        DialRequest => ApiResponse<PeersData>, Route::post("/v1/peers/dial");
        /// Asks other nodes whether they can reach this one. Takes up to 25 seconds.
        ReachRequest => ApiResponse<ReachData>, Route::post("/v1/reach").body(Body::None);
        /// Offers the local catalog and its files to other members, and reports which members have
        /// them so far.
        HandoverRequest => ApiResponse<HandoverData>, Route::post("/v1/handover").body(Body::None);
        /// Compares catalogs with peers, fetches what is missing and indexes it. Fails if no peer
        /// responds, or after 30 seconds without progress.
        SyncRequest => ApiResponse<SyncData>, Route::post("/v1/sync").body(Body::None).long();
        /// Reports the progress of the current sync, or the result of the last one.
        SyncProgressRequest => ApiResponse<SyncData>, Route::get("/v1/sync");
        /// Returns a one-time link to the editing pages on loopback, and ends any earlier session.
        EditRequest => ApiResponse<crate::WebData>, Route::post("/v1/edit").body(Body::None);
        /// Shuts the node down gracefully.
        StopRequest => (), Route::post("/v1/stop").body(Body::None);
    }
    Stream {
        /// Downloads a stored file of an asset. Fails with 409 if it must be fetched first.
        FileRequest => Download, Route::get("/v1/entries/{county}/{slug}/files/{*path}").long();
        /// Exports catalogs as a bundle.
        ExportRequest => Bundle, Route::get("/v1/export").long();
        /// Verifies a bundle of up to 8 GiB and stores its newer catalogs.
        ImportRequest => ApiResponse<ImportData>, Route::post("/v1/import").body(Body::Bundle);
        /// Fetches an asset's files from peers. Reports progress with `Accept: application/jsonl`.
        FetchRequest => ApiResponse<FetchData>, Route::post("/v1/fetch");
    }
}

#[derive(Clone, Copy, Debug, Default, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(default, deny_unknown_fields)]
pub struct SyncRequest {}

#[derive(Clone, Copy, Debug, Default, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(default, deny_unknown_fields)]
pub struct SyncProgressRequest {}

fn unless_dry_run(dry_run: bool, command: &[&str]) -> Option<Vec<String>> {
    (!dry_run).then(|| command.iter().map(|word| (*word).to_owned()).collect())
}

#[derive(Clone, Debug, Default, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(default, deny_unknown_fields)]
pub struct SearchRequest {
    /// Search words; empty matches everything.
    #[schemars(length(max = 512))]
    pub q: String,
    /// Matches any of these kinds. Defaults to all except `node` and `vouch`.
    #[schemars(transform = like("asset"))]
    pub kind: Vec<String>,
    /// Matches any of these topics.
    #[schemars(transform = one_of(vocabulary::TOPIC.values()))]
    pub topic: Vec<String>,
    /// Matches any of these two-digit Land codes.
    #[schemars(transform = like("03"))]
    pub land: Vec<String>,
    /// Matches any of these licences or licence families.
    #[schemars(transform = like("EUPL-1.2"))]
    pub licence: Vec<String>,
    /// Matches any of these publishers.
    pub publisher: Vec<String>,
    /// Only entries adopted by the given county.
    pub adopted_by: Option<String>,
    /// Only what the members most similar to this county use, the most widespread first. Accepts
    /// any county of the official list, or `self`.
    #[schemars(transform = like("uelzen"))]
    pub like: Option<String>,
    /// Minimum number of confirmed adopters.
    #[schemars(range(max = 100))]
    pub min_adopters: Option<u64>,
    /// Required properties: `files`, `cost` or `evaluation`.
    #[schemars(transform = one_of(["files", "cost", "evaluation"]))]
    pub has: Vec<String>,
    /// `facet=value` filters, combined with OR within a facet and AND across facets.
    #[serde(rename = "where")]
    #[schemars(transform = like("state=operation"))]
    pub facet: Vec<String>,
    /// Changed within this time, such as `1y`, or since a date.
    #[schemars(transform = like("1y"))]
    pub since: Option<String>,
    /// Whether to include expired offers, requests and calls.
    pub all: bool,
    /// `relevance`, `fresh`, `adopters` or `similar`.
    #[schemars(transform = one_of(["relevance", "fresh", "adopters", "similar"]))]
    pub sort: Option<String>,
    /// Maximum number of hits. Defaults to 20.
    #[schemars(range(max = 1000))]
    pub limit: Option<u64>,
    /// Number of hits to skip.
    #[schemars(range(max = 10_000))]
    pub offset: u64,
    /// Language for titles, `de` or `en`.
    pub lang: Option<String>,
}

#[derive(Clone, Debug, Default, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(default, deny_unknown_fields)]
pub struct ShowRequest {
    /// The entry, `[county/]slug[@version or @seq]`.
    #[serde(rename = "ref")]
    pub reference: String,
    /// Whether to include the changes since the version that this county adopted.
    pub diff: bool,
    /// Language for titles, `de` or `en`.
    pub lang: Option<String>,
}

#[derive(Clone, Debug, Default, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(default, deny_unknown_fields)]
#[schemars(extend("required" = ["ref"]))]
pub struct CompareRequest {
    /// `[county/]slug` of 2 to 6 entries of the same kind.
    #[serde(rename = "ref")]
    #[schemars(length(min = 2, max = 6), transform = entry_ref)]
    pub references: Vec<String>,
    /// Only rows whose cells differ.
    pub only_diff: bool,
    /// Language for titles, `de` or `en`.
    pub lang: Option<String>,
}

#[derive(Clone, Debug, Default, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(default, deny_unknown_fields)]
#[schemars(extend("required" = ["ref"]))]
pub struct PaperRequest {
    /// `[county/]slug` of 1 to 4 solutions.
    #[serde(rename = "ref")]
    #[schemars(length(min = 1, max = 4), transform = entry_ref)]
    pub references: Vec<String>,
    /// Language for titles, `de` or `en`.
    pub lang: Option<String>,
}

#[derive(Clone, Debug, Default, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(default, deny_unknown_fields)]
pub struct OverviewRequest {
    /// Language for titles, `de` or `en`.
    pub lang: Option<String>,
}

#[derive(Clone, Debug, Default, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(default, deny_unknown_fields)]
pub struct InboxRequest {
    /// Language for titles, `de` or `en`.
    pub lang: Option<String>,
}

#[derive(Clone, Debug, Default, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(default, deny_unknown_fields)]
pub struct ReadRequest {
    /// Id of the message, or `all`.
    #[schemars(transform = like("all"))]
    pub id: String,
    /// Language for titles, `de` or `en`.
    pub lang: Option<String>,
    pub dry_run: bool,
}

#[derive(Clone, Debug, Default, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(default, deny_unknown_fields)]
pub struct EventsRequest {
    /// Returns changes after this change number. If absent, only future changes are returned.
    pub after: Option<u64>,
    /// Long-poll timeout in seconds, up to 60.
    pub wait: u64,
    /// Only changes by these publishers.
    pub publisher: Vec<String>,
    /// Only entries of these kinds.
    #[schemars(transform = like("asset"))]
    pub kind: Vec<String>,
    /// Only changes to this entry.
    #[serde(rename = "ref")]
    #[schemars(transform = entry_ref)]
    pub reference: Option<String>,
    /// Only changes that concern this county's entries and adoptions.
    pub mine: bool,
}

#[derive(Clone, Debug, Default, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(default, deny_unknown_fields)]
pub struct StatusRequest {
    /// Language of the check messages, `de` or `en`.
    pub lang: Option<String>,
}

impl StatusRequest {
    /// Returns the requested language, defaulting to English.
    #[must_use]
    pub fn language(&self) -> Language {
        self.lang
            .as_deref()
            .and_then(Language::from_locale)
            .unwrap_or_default()
    }
}

#[derive(Clone, Debug, Default, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(default, deny_unknown_fields)]
pub struct PeersRequest {}

#[derive(Clone, Debug, Default, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(default, deny_unknown_fields)]
pub struct InvitationRequest {}

#[derive(Clone, Debug, Default, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(default, deny_unknown_fields)]
pub struct AdoptionsRequest {
    /// Only adoptions for which the publisher has a newer version.
    pub newer: bool,
    /// Only adoptions at this stage.
    #[schemars(transform = one_of(vocabulary::STAGE.values()))]
    pub stage: Option<String>,
}

#[derive(Clone, Debug, Default, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(default, deny_unknown_fields)]
pub struct AdoptersRequest {
    /// The entry, `[county/]slug`.
    #[serde(rename = "ref")]
    pub reference: String,
    /// Whether ended adoptions are included.
    pub all: bool,
    /// Language for lessons and offices, `de` (the default) or `en`.
    pub lang: Option<String>,
}

#[derive(Clone, Debug, Default, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(default, deny_unknown_fields)]
pub struct PubliccodeRequest {
    /// The entry, `[county/]slug`.
    #[serde(rename = "ref")]
    pub reference: String,
    /// Generates the file from the entry even if the imported original is still current.
    pub native: bool,
}

#[derive(Clone, Debug, Default, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(default, deny_unknown_fields)]
pub struct PublisherRequest {
    /// Slug, AGS, name or id; `self` for the local publisher.
    pub county: String,
}

#[derive(Clone, Debug, Default, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(default, deny_unknown_fields)]
pub struct HeadRequest {
    /// Slug, AGS, name or id; `self` for the local publisher.
    pub county: String,
}

#[derive(Clone, Debug, Default, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(default, deny_unknown_fields)]
pub struct LeavesRequest {
    /// Slug, AGS, name or id; `self` for the local publisher.
    pub county: String,
}

#[derive(Clone, Debug, Default, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(default, deny_unknown_fields)]
pub struct InceptionRequest {
    /// Slug, AGS, name or id; `self` for the local publisher.
    pub county: String,
}

#[derive(Clone, Debug, Default, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(default, deny_unknown_fields)]
pub struct ConflictRequest {
    /// Slug, AGS, name or id; `self` for the local publisher.
    pub county: String,
}

#[derive(Clone, Debug, Default, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(default, deny_unknown_fields)]
pub struct EntryBytesRequest {
    /// SHA-256 of the entry, 64 hex digits.
    pub digest: String,
}

#[derive(Clone, Debug, Default, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(default, deny_unknown_fields)]
pub struct ProofRequest {
    /// The entry, `[county/]slug`.
    #[serde(rename = "ref")]
    pub reference: String,
}

#[derive(Clone, Debug, Default, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(default, deny_unknown_fields)]
pub struct ManifestRequest {
    /// The entry, `[county/]slug`.
    #[serde(rename = "ref")]
    pub reference: String,
    /// SHA-256 of the entry, to select an earlier revision that this county adopted.
    pub entry: Option<String>,
}

#[derive(Clone, Debug, Default, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(default, deny_unknown_fields)]
pub struct FileRequest {
    /// The entry, `[county/]slug`.
    #[serde(rename = "ref")]
    pub reference: String,
    /// SHA-256 of the entry, to select an earlier revision that this county adopted.
    pub entry: Option<String>,
    /// Path of the file within the asset.
    pub path: String,
}

#[derive(Clone, Debug, Default, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(default, deny_unknown_fields)]
pub struct ExportRequest {
    /// Publishers to export. If empty, all searchable catalogs are exported.
    pub publisher: Vec<String>,
    /// Exports an earlier state of the catalog, for use with `recover`. The state is the one just
    /// before the first erasure on or after this day. Requires exactly one `publisher`.
    pub before_erasure: Option<String>,
}

#[derive(Clone, Debug, Default, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(default, deny_unknown_fields)]
pub struct CatalogueRequest {
    /// `ttl`, `jsonld` or `rdfxml`; Turtle if absent.
    #[schemars(transform = one_of(["ttl", "jsonld", "rdfxml"]))]
    pub format: Option<String>,
    /// `de3`, `cpsv`, `adms` or `full`; `de3` if absent.
    #[schemars(transform = one_of(["de3", "cpsv", "adms", "full"]))]
    pub profile: Option<String>,
    /// Publishers to export. If empty, all searchable catalogs are exported.
    pub publisher: Vec<String>,
    /// Only entries of these kinds.
    #[schemars(transform = like("asset"))]
    pub kind: Vec<String>,
    /// Only entries funded by the programme with this reference.
    #[schemars(transform = entry_ref)]
    pub programme: Option<String>,
    /// Only the entry with this slug.
    pub slug: Option<String>,
    /// Pagination cursor for a single publisher: returns the page after this slug, or the first
    /// page for an empty string.
    pub after: Option<String>,
}

#[derive(Clone, Copy, Debug, Default, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(default, deny_unknown_fields)]
pub struct ImportRequest {
    /// Checks the bundle without importing it.
    pub check: bool,
}

/// The local head that a request expects. Written as `SEQ` or `EPOCH.SEQ` in text, and as a number
/// or an object in JSON.
#[derive(Clone, Copy, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(untagged)]
pub enum ExpectedHead {
    /// A sequence number in any epoch. Sequence numbers restart after a recovery.
    Seq(u64),
    /// A sequence number in a specific epoch.
    Position { epoch: u64, seq: u64 },
}

impl std::str::FromStr for ExpectedHead {
    type Err = std::num::ParseIntError;

    fn from_str(text: &str) -> Result<Self, Self::Err> {
        Ok(match text.split_once('.') {
            None => Self::Seq(text.parse()?),
            Some((epoch, seq)) => Self::Position {
                epoch: epoch.parse()?,
                seq: seq.parse()?,
            },
        })
    }
}

impl std::fmt::Display for ExpectedHead {
    fn fmt(&self, formatter: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        match self {
            Self::Seq(seq) => write!(formatter, "{seq}"),
            Self::Position { epoch, seq } => write!(formatter, "{epoch}.{seq}"),
        }
    }
}

#[derive(Clone, Debug, Default, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(default, deny_unknown_fields)]
pub struct PublishRequest {
    /// All drafts. The command line reads them, so the node needs no read access.
    pub drafts: Vec<DraftText>,
    /// Slugs to publish. If empty, all changed drafts are published.
    pub slugs: Vec<String>,
    /// A predecessor county or an earlier identity whose entries are republished. If set, `drafts`
    /// is not used, and `slugs` selects among those entries.
    pub from: Option<String>,
    /// If set, the request fails unless the local head is at this position.
    pub expect: Option<ExpectedHead>,
    /// Number of peers that must have the new head before the request returns.
    ///
    /// With 0, the request still waits briefly for one peer if any is connected. If absent,
    /// `held_by` in the response is empty.
    pub wait: Option<u64>,
    /// Digest of the changes that the operator confirmed. If the actual changes differ, nothing is
    /// signed.
    pub shown: Option<String>,
    pub dry_run: bool,
}

/// A draft file and its contents.
#[derive(Clone, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(deny_unknown_fields)]
pub struct DraftText {
    /// Path, relative to the home directory if the file is inside it. An asset's files are in a
    /// sibling directory named after the slug.
    pub path: String,
    /// The file name without `.toml`.
    pub slug: String,
    /// Content of the file, in TOML.
    pub text: String,
    /// Whether the draft is unmodified since it was last published. To let such a draft overwrite a
    /// later `adopt` or `withdraw`, list it in `slugs`.
    #[serde(default)]
    pub published: bool,
    /// Digest of the entry that was last published from this draft, if known.
    ///
    /// This protects changes made to the entry by other means. To overwrite such changes, list the
    /// draft in `slugs`.
    ///
    /// An empty string marks a draft that was never published. Such a draft cannot replace an
    /// entry.
    #[serde(default)]
    pub entry: Option<String>,
}

#[derive(Clone, Debug, Default, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(default, deny_unknown_fields)]
#[schemars(extend("required" = ["reason"]))]
pub struct WithdrawRequest {
    /// Slug of a local entry, optionally prefixed with the county.
    pub slug: String,
    /// Alternative to `slug`: withdraws all entries mirrored from this source.
    pub source: Option<String>,
    /// Reason code.
    #[schemars(transform = one_of(vocabulary::WITHDRAW_REASON.values()))]
    pub reason: String,
    /// See [`PublishRequest::shown`].
    pub shown: Option<String>,
    /// If set, the request fails unless the local head is at this position.
    pub expect: Option<ExpectedHead>,
    pub dry_run: bool,
}

/// Exactly one of `reason` and `all_clear` is required.
#[derive(Clone, Debug, Default, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(default, deny_unknown_fields)]
#[schemars(extend("required" = ["slug"]))]
pub struct RecallRequest {
    /// Slug of a local entry, optionally prefixed with the county. The entry may be withdrawn.
    pub slug: String,
    /// What is wrong, and what users should do.
    pub reason: Option<String>,
    /// The affected versions; empty for all. With `all_clear`, selects the recalls that name them.
    pub versions: Vec<String>,
    /// Why the recall is lifted.
    pub all_clear: Option<String>,
    /// See [`PublishRequest::shown`].
    pub shown: Option<String>,
    pub dry_run: bool,
}

impl RecallRequest {
    fn check(&self) -> Option<Vec<String>> {
        let slug = self.slug.rsplit('/').next().unwrap_or_default();
        unless_dry_run(self.dry_run, &["show", &format!("self/{slug}")])
    }
}

impl WithdrawRequest {
    fn check(&self) -> Option<Vec<String>> {
        if self.source.is_some() {
            return unless_dry_run(self.dry_run, &["draft", "list"]);
        }
        let slug = self.slug.rsplit('/').next().unwrap_or_default();
        unless_dry_run(self.dry_run, &["show", &format!("self/{slug}")])
    }
}

#[derive(Clone, Copy, Debug, Default, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(default, deny_unknown_fields)]
pub struct AcknowledgeRequest {
    /// Number of heads signed by another machine, as shown to the operator. The request has no
    /// effect if the actual number differs.
    pub count: Option<u64>,
    /// Whether the heads are only listed.
    pub dry_run: bool,
}

#[derive(Clone, Debug, Default, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(default, deny_unknown_fields)]
pub struct AdoptRequest {
    /// The entry, `county/slug[@version or @seq]`, or the URL of a product. Can be omitted if
    /// `title` and `vendor` name the product.
    #[serde(rename = "ref")]
    pub reference: String,
    /// Name of the product.
    pub title: Option<String>,
    /// Maker of the product.
    pub vendor: Option<String>,
    /// One sentence about the purpose.
    pub summary: Option<String>,
    #[schemars(transform = one_of(vocabulary::TOPIC.values()))]
    pub topics: Vec<String>,
    /// The organisation that operates or supplies the solution.
    pub provider: Option<String>,
    #[schemars(transform = one_of(vocabulary::PROCUREMENT.values()))]
    pub procurement: Option<String>,
    /// Last day of the contract, as an unparsed date.
    #[schemars(transform = like("2028-12-31"))]
    pub contract_until: Option<String>,
    /// Slugs of own assets that contain papers such as the tender. They replace the earlier list.
    pub documents: Vec<String>,
    /// A new adoption defaults to `interest`, or to `operation` for a product that is named by URL
    /// or title. An existing one keeps its stage.
    #[schemars(transform = one_of(vocabulary::STAGE.values()))]
    pub stage: Option<String>,
    #[schemars(transform = one_of(vocabulary::OPERATING_MODEL.values()))]
    pub operating_model: Option<String>,
    /// Reason for the stage `ended`.
    #[schemars(transform = one_of(vocabulary::ENDED_REASON.values()))]
    pub ended_reason: Option<String>,
    /// A public note.
    pub note: Option<String>,
    /// One-off cost in euros, as an unparsed decimal.
    #[schemars(transform = like("3500.00"))]
    pub cost_once: Option<String>,
    /// Yearly cost in euros, as an unparsed decimal.
    #[schemars(transform = like("1200"))]
    pub cost_year: Option<String>,
    /// Rollout effort in person-days.
    #[schemars(range(max = 5000))]
    pub effort_days: Option<u64>,
    /// Records the publisher's current version as the one in use.
    pub update: bool,
    /// Whether the adoption states the version in use. By default a new one does not, and an
    /// existing one stays as it is.
    pub publish_version: Option<bool>,
    /// Allows adopting or continuing to use a recalled entry.
    pub despite_recall: bool,
    /// Do not fetch the files.
    pub no_files: bool,
    /// Digest of the adoption that the operator confirmed. If the actual adoption differs, nothing
    /// is signed.
    pub shown: Option<String>,
    /// Language of entry text in the response.
    pub lang: Option<String>,
    pub dry_run: bool,
}

#[derive(Clone, Debug, Default, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(default, deny_unknown_fields)]
pub struct VouchesRequest {}

#[derive(Clone, Debug, Default, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(default, deny_unknown_fields)]
#[schemars(extend("required" = ["county"]))]
pub struct VouchRequest {
    /// Slug, AGS, name or id of the publisher to vouch for.
    pub county: String,
    /// The publisher's signed inception, in hex. The node stores it first, even in a dry run.
    pub identity: Option<String>,
    /// How the check digits were compared: any of `phone`, `letter` and `meeting`. Defaults to
    /// `phone`.
    #[schemars(transform = one_of(vocabulary::VOUCH_METHOD.values()))]
    pub method: Vec<String>,
    /// If set, the request fails unless the local head is at this position.
    pub expect: Option<ExpectedHead>,
    pub dry_run: bool,
}

#[derive(Clone, Debug, Default, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(default, deny_unknown_fields)]
pub struct PendingRequest {
    /// Whether to include postponed, ignored and long-unanswered requests.
    pub all: bool,
}

#[derive(Clone, Debug, Default, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(default, deny_unknown_fields)]
pub struct TrustRequest {
    /// Slug, AGS, name or id; `self` for the local publisher.
    pub county: String,
}

#[derive(Clone, Debug, Default, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(default, deny_unknown_fields)]
#[schemars(extend("required" = ["county", "rule"]))]
pub struct SetTrustRequest {
    /// Slug, AGS, name or id.
    pub county: String,
    /// `allow`, `block`, `confirm`, `ignore`, `later` or `forget`.
    #[schemars(with = "String", transform = one_of(["allow", "block", "confirm", "ignore", "later", "forget"]))]
    pub rule: Option<String>,
    pub dry_run: bool,
}

#[derive(Clone, Debug, Default, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(default, deny_unknown_fields)]
#[schemars(extend("required" = ["ref"]))]
pub struct FetchRequest {
    /// The entry, `county/slug[@version or @seq]`.
    #[serde(rename = "ref")]
    #[schemars(transform = entry_ref)]
    pub reference: String,
    /// SHA-256 of the entry, to select a revision other than the current one.
    pub entry: Option<String>,
    /// Path of a single file to fetch. If absent, all files are fetched.
    pub path: Option<String>,
    /// A dry run still fetches the list of files.
    pub dry_run: bool,
}

#[derive(Clone, Debug, Default, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(default, deny_unknown_fields)]
#[schemars(extend("required" = ["address"]))]
pub struct DialRequest {
    /// Address of the node, as a libp2p multiaddress.
    pub address: String,
}

#[derive(Clone, Debug, Default, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(default, deny_unknown_fields)]
pub struct ReachRequest {}

#[derive(Clone, Debug, Default, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(default, deny_unknown_fields)]
pub struct HandoverRequest {}

#[derive(Clone, Debug, Default, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(default, deny_unknown_fields)]
pub struct EditRequest {}

#[derive(Clone, Debug, Default, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(default, deny_unknown_fields)]
pub struct StopRequest {}

#[derive(Clone, Debug, Default, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(default, deny_unknown_fields)]
pub struct VersionRequest {}

#[derive(Clone, Debug, Default, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(default, deny_unknown_fields)]
pub struct OpenApiRequest {}

/// `draft new`.
#[derive(Clone, Debug, Default, Eq, PartialEq)]
pub struct DraftNewRequest {
    /// Kind of the entry, such as `asset`.
    pub kind: String,
    /// Slug of the new draft.
    pub slug: String,
    /// The title or, for a support request, the help wanted.
    pub title: Option<String>,
    /// Topics, by value or label.
    pub topics: Vec<String>,
    /// For a support request, `county/slug` of the request that it joins.
    pub joins: Option<String>,
    pub dry_run: bool,
}

/// `draft lint`.
#[derive(Clone, Debug, Default, Eq, PartialEq)]
pub struct LintRequest {
    /// Files or folders; all drafts of the home if empty.
    pub paths: Vec<PathBuf>,
}

#[derive(Clone, Debug, Default, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(default, deny_unknown_fields)]
pub struct MirrorsRequest {}

/// A product as a county's inventory names it.
#[derive(Clone, Debug, Default, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(default, deny_unknown_fields)]
pub struct KnownRequest {
    pub name: String,
    /// Address of the product's web page or repository.
    pub url: Option<String>,
    pub vendor: Option<String>,
}

/// `draft import`.
#[derive(Clone, Debug, Eq, PartialEq)]
pub struct DraftImportRequest {
    /// The file's name as typed, `-` for standard input.
    pub name: String,
    /// Content of the file.
    pub bytes: Vec<u8>,
    /// Whether to also import the logo and screenshots that the file refers to. Their paths are
    /// relative to the file.
    pub with_images: bool,
    pub dry_run: bool,
}
