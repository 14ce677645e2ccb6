//! The table of the control API's endpoints, and their request types.
//!
//! Fields are named after the command's flags, with `-` replaced by `_`. GET requests encode them
//! as a query string, POST requests as a JSON body. Every field needs a default.
//!
//! Values are passed on unparsed. The receiver parses references and vocabulary values, and returns
//! `usage` or `not_found` if they are invalid. `#[schemars]` attributes only describe these rules in
//! the OpenAPI document.

use std::borrow::Cow;
use std::collections::BTreeSet;

use kreisnetz_entries::reference::Reference;
use kreisnetz_entries::vocabulary;
use schemars::{JsonSchema, Schema, SchemaGenerator};
use serde::{Deserialize, Serialize};

use crate::endpoint::{Body, Bundle, Cbor, Concatenated, Download, Json, Route, Tar, endpoints};
use crate::i18n::Language;
use crate::schema::{entry_ref, like, one_of};
use crate::{
    AcknowledgeData, AdoptData, AdoptersData, AdoptionsData, ApiResponse, CharterData,
    CharterOperation, CharterRequest, CompareData, FetchLine, HandoverData, ImportData, InboxData,
    OverviewData, PeersData, PendingData, PublishData, PublisherData, ReachData, SearchData,
    ShowData, StatusData, SyncData, TrustData, VersionData, VouchData, VouchesData,
};

// A row is `Request => Response, route;`. Its doc comment is the summary in the OpenAPI document.
// GET routes are served on every socket, POST routes only on `control.sock`. The sections are
// explained in `endpoint::kind`, and `check` in `Endpoint::check_command`.
endpoints! {
    Query {
        /// Reports the state of the node and its health checks.
        StatusRequest => ApiResponse<StatusData>, Route::get("/v1/status");
        /// Lists the network's members and recent messages for this county.
        OverviewRequest => ApiResponse<OverviewData>, Route::get("/v1/overview");
        /// Searches all catalogs.
        SearchRequest => ApiResponse<SearchData>, Route::get("/v1/search");
        /// Returns what counties use for a task, and what else is listed for it.
        TaskRequest => ApiResponse<crate::TaskData>, Route::get("/v1/task");
        /// Lists all tasks, and who has something for each.
        TasksRequest => ApiResponse<crate::TasksData>, Route::get("/v1/tasks");
        /// Returns who a publisher is, and what it offers and uses.
        CountyRequest => ApiResponse<crate::CountyData>, Route::get("/v1/counties/{county}");
        /// Returns an entry with its adopters, costs and evaluations.
        ShowRequest => ApiResponse<ShowData>, Route::get("/v1/entries/{county}/{slug}");
        /// Lists the counties that use an entry.
        AdoptersRequest => ApiResponse<AdoptersData>, Route::get("/v1/entries/{county}/{slug}/adopters");
        /// Compares entries field by field.
        CompareRequest => ApiResponse<CompareData>, Route::get("/v1/compare");
        /// Lists this county's adoptions.
        AdoptionsRequest => ApiResponse<AdoptionsData>, Route::get("/v1/adoptions");
        /// Lists the folders in which releases were saved, with the releases on offer.
        FoldersRequest => ApiResponse<crate::FoldersData>, Route::get("/v1/folders");
        /// Lists the unread messages.
        InboxRequest => ApiResponse<InboxData>, Route::get("/v1/inbox");

        /// Lists the known peers.
        PeersRequest => ApiResponse<PeersData>, Route::get("/v1/peers");
        /// Lists the publishers that this county vouches for.
        VouchesRequest => ApiResponse<VouchesData>, Route::get("/v1/vouch");
        /// Lists the publishers that wait for admission.
        PendingRequest => ApiResponse<PendingData>, Route::get("/v1/pending");
        /// Explains why a publisher is or is not a member.
        TrustRequest => ApiResponse<TrustData>, Route::get("/v1/trust/{county}");
        /// Returns an invitation for `kreisnetz connect`.
        InvitationRequest => ApiResponse<crate::InvitationData>, Route::get("/v1/invitation");
        /// Lists the members that this county should ask for a vouch.
        VouchersRequest => ApiResponse<crate::VouchersData>, Route::get("/v1/vouchers");
        /// Describes the current charter.
        CharterRequest => ApiResponse<CharterData>, Route::get("/v1/charter");
        /// Describes a publisher and the versions of its catalog.
        PublisherRequest => ApiResponse<PublisherData>, Route::get("/v1/publishers/{county}");
        /// Returns the signed head of a publisher's catalog.
        HeadRequest => Cbor, Route::get("/v1/publishers/{county}/head");
        /// Returns the Merkle leaves of a publisher's catalog.
        LeavesRequest => Cbor, Route::get("/v1/publishers/{county}/leaves");
        /// Returns a publisher's signed identity document.
        InceptionRequest => Cbor, Route::get("/v1/publishers/{county}/inception");
        /// Returns the encoded entry that has the given digest.
        EntryBytesRequest => Cbor, Route::get("/v1/bytes/{digest}");
    }
    Operation {
        /// Returns the version of the program.
        VersionRequest => ApiResponse<VersionData>, Route::get("/v1/version");
        /// Responds once every part of the node has shown progress. A stuck node does not respond.
        AliveRequest => ApiResponse<VersionData>, Route::get("/v1/alive");
        /// Returns the OpenAPI description of this API.
        OpenApiRequest => Json, Route::get("/v1/openapi.json");
        /// Returns the encoded list of an asset's files.
        ManifestRequest => Cbor, Route::get("/v1/entries/{county}/{slug}/manifest");
        /// Returns one of this county's entries as a draft.
        DraftRequest => ApiResponse<DraftText>, Route::post("/v1/draft");
        /// Returns this county's own assets as drafts.
        AssetDraftsRequest => ApiResponse<AssetDrafts>, Route::post("/v1/draft/assets").body(Body::None);
        /// Validates drafts or a software directory, and publishes the changes.
        PublishRequest => ApiResponse<PublishData>, Route::post("/v1/publish"),
            check: |request| unless_dry_run(request.dry_run, &["list", "mine"]);
        /// Makes a release the latest.
        LatestRequest => ApiResponse<PublishData>, Route::post("/v1/latest"),
            check: |request| unless_dry_run(request.dry_run, &["list", "mine"]);
        /// Reverts the last publication.
        UndoRequest => ApiResponse<PublishData>, Route::post("/v1/undo"),
            check: |request| unless_dry_run(request.dry_run, &["list", "mine"]);
        /// Withdraws entries.
        WithdrawRequest => ApiResponse<PublishData>, Route::post("/v1/withdraw"),
            check: |request| unless_dry_run(request.dry_run, &["list", "mine"]);
        /// Recalls versions of a local entry, or lifts an earlier recall.
        RecallRequest => ApiResponse<PublishData>, Route::post("/v1/recall"),
            check: RecallRequest::check;
        /// Publishes this county's adoption of an entry. It fetches no files; `/v1/fetch` does that.
        AdoptRequest => ApiResponse<AdoptData>, Route::post("/v1/adopt"),
            check: |request| unless_dry_run(request.dry_run, &["adoptions"]);
        /// Ends the warnings about releases that this home has saved or uses.
        ResolveRequest => ApiResponse<crate::ResolveData>, Route::post("/v1/resolve"),
            check: |request| unless_dry_run(request.dry_run, &["inbox"]);
        /// Records what a client has written to a folder. The node itself never opens that folder.
        FolderRequest => ApiResponse<crate::FolderData>, Route::post("/v1/folders");
        /// Returns the encoded list of the files that a recorded folder holds or is getting.
        FolderManifestRequest => Cbor, Route::post("/v1/folders/manifest");
        /// Vouches for a publisher.
        VouchRequest => ApiResponse<VouchData>, Route::post("/v1/vouch"),
            check: |request| unless_dry_run(request.dry_run, &["vouch"]);
        /// Clears the alarm about another machine using this county's key.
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
        /// Offers the local catalog and its files to other members. The response lists the members
        /// that already have a copy.
        HandoverRequest => ApiResponse<HandoverData>, Route::post("/v1/handover").body(Body::None);
        /// Fetches new catalog data from peers. Fails if no peer responds, or after 30 seconds
        /// without progress.
        SyncRequest => ApiResponse<SyncData>, Route::post("/v1/sync").body(Body::None).long();
        /// Reports the progress of the current sync, or the result of the last one.
        SyncProgressRequest => ApiResponse<SyncData>, Route::get("/v1/sync");
        /// Returns a one-time link to the web editor on the loopback interface. Any previous
        /// editing session ends.
        EditRequest => ApiResponse<crate::WebData>, Route::post("/v1/edit").body(Body::None);
    }
    Stream {
        /// Lists all entries that a search finds, in JSON Lines. It ranks them once, whereas a search does
        /// that for each page.
        ListRequest => crate::ListLine, Route::get("/v1/list");
        /// Downloads one file of an asset. Fails with status 409 if the node has not fetched the
        /// file yet.
        FileRequest => Download, Route::get("/v1/entries/{county}/{slug}/files/{*path}").long();
        /// Downloads the files that make up an asset's folder, one after the other, in the order and with
        /// the sizes of its manifest. Fails with status 409 unless the node has them all. The node does not
        /// verify these bytes, so compare each file with the SHA-256 in the manifest.
        ContentRequest => Concatenated, Route::get("/v1/entries/{county}/{slug}/content").long();
        /// Exports catalogs as a bundle.
        ExportRequest => Bundle, Route::get("/v1/export").long();
        /// Exports the public page as plain files, in a tar archive.
        SiteRequest => Tar, Route::post("/v1/export/site").long();
        /// Verifies a bundle of up to 8 GiB and stores its newer catalogs.
        ImportRequest => ApiResponse<ImportData>, Route::post("/v1/import").body(Body::Bundle);
        /// Fetches an asset's files from peers. Reports the progress in JSON Lines.
        FetchRequest => FetchLine, Route::post("/v1/fetch");
    }
}

#[derive(Clone, Copy, Debug, Default, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(default, deny_unknown_fields)]
pub struct SyncRequest {}

/// The settings under `web` that a site uses. A running node may have read older ones.
#[derive(Clone, Debug, Default, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(default, deny_unknown_fields)]
pub struct SiteRequest {
    /// The setting `web.lang`, which may also be `auto`.
    pub lang: String,
    pub legal_notice: String,
    pub privacy_statement: String,
}

/// The member of an exported site's archive that names the publishers which its bundle omits.
pub const SITE_OMITTED: &str = ".omitted";

/// The last member of an exported site's archive. It belongs in the home, not in the site.
pub const SITE_RECORD: &str = ".record";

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
    /// Entry kinds to search for. Defaults to all except `node`, `recall`, `release` and `vouch`. Without
    /// words, adoptions are left out too.
    #[schemars(transform = like("asset"))]
    pub kind: Vec<String>,
    /// Topics to search for. An entry must match at least one.
    #[schemars(transform = one_of(vocabulary::TOPIC.values()))]
    pub topic: Vec<String>,
    /// Federal states to search in, as two-digit codes.
    #[schemars(transform = like("03"))]
    pub land: Vec<String>,
    /// Licences or licence families to search for. An entry must match at least one.
    #[schemars(transform = like("EUPL-1.2"))]
    pub licence: Vec<String>,
    /// Publishers whose catalogs are searched.
    pub publisher: Vec<String>,
    /// Only entries adopted by the given county.
    pub adopted_by: Option<String>,

    /// Minimum number of counties that use the entry.
    #[schemars(range(max = 100))]
    pub min_adopters: Option<u64>,
    /// Only entries that have all of these: `files`, `cost` or `evaluation`.
    #[schemars(transform = one_of(["files", "cost", "evaluation"]))]
    pub has: Vec<String>,
    /// `facet=value` filters, combined with OR within a facet and AND across facets.
    #[serde(rename = "where")]
    #[schemars(transform = like("state=operation"))]
    pub facet: Vec<String>,
    /// Only entries that changed within this period, such as `1y`, or since this date.
    #[schemars(transform = like("1y"))]
    pub since: Option<String>,
    /// Whether to include expired offers, requests and calls.
    pub all: bool,
    /// Sort order: `relevance`, `fresh`, `adopters` or `similar`.
    #[schemars(transform = one_of(["relevance", "fresh", "adopters", "similar"]))]
    pub sort: Option<String>,
    /// Maximum number of hits. By default, a search has 20 and a list has all.
    #[schemars(range(max = 1000))]
    pub limit: Option<u64>,
    /// Number of hits to skip.
    #[schemars(range(max = 10_000))]
    pub offset: u64,
    /// Reference of the last hit of the previous page. The hits begin after it, which reaches the
    /// end of a list of any length.
    pub after: Option<String>,
    /// Language for titles, `de` or `en` (the default).
    pub lang: Language,
    /// Leaves `facets` empty, which is quicker.
    pub no_facets: bool,
    /// The facets to count, for a page that does not show all of them.
    #[serde(skip)]
    pub counted_facets: Option<&'static [&'static str]>,
}

/// A list takes the same parameters as a search.
#[derive(Clone, Debug, Default, Deserialize, Eq, PartialEq, Serialize)]
#[serde(transparent)]
pub struct ListRequest(pub SearchRequest);

// The derived schema would take the name of the search too, and the name identifies the operation.
impl JsonSchema for ListRequest {
    fn schema_name() -> Cow<'static, str> {
        "ListRequest".into()
    }

    fn json_schema(generator: &mut SchemaGenerator) -> Schema {
        SearchRequest::json_schema(generator)
    }
}

#[derive(Clone, Debug, Default, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(default, deny_unknown_fields)]
pub struct ShowRequest {
    /// The entry, `[county/]slug[@version or @ID]`, or the title of a mirror.
    #[serde(rename = "ref")]
    pub reference: String,
    /// Whether to include the changes since the version that this county adopted.
    pub diff: bool,
    /// Language for titles, `de` or `en` (the default).
    pub lang: Language,
}

#[derive(Clone, Debug, Default, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(default, deny_unknown_fields)]
#[schemars(extend("required" = ["ref"]))]
pub struct CompareRequest {
    /// The entries to compare, each as `[county/]slug`. There must be 2 to 6, all of the same kind.
    #[serde(rename = "ref")]
    #[schemars(length(min = 2, max = 6), transform = entry_ref)]
    pub references: Vec<String>,
    /// Whether to return only the rows in which the entries differ.
    pub only_diff: bool,
    /// Language for titles, `de` or `en` (the default).
    pub lang: Language,
}

#[derive(Clone, Debug, Default, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(default, deny_unknown_fields)]
pub struct TaskRequest {
    /// Id or label of the task.
    #[schemars(transform = like("terminvergabe"))]
    pub task: String,
    /// Whether to list everything instead of a selection, up to 500 items in each list.
    pub all: bool,
    /// The county to compare with, which need not be a member. Defaults to our own.
    #[schemars(transform = like("uelzen"))]
    pub like: Option<String>,
    /// Language for titles, `de` or `en` (the default).
    pub lang: Language,
}

#[derive(Clone, Debug, Default, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(default, deny_unknown_fields)]
pub struct TasksRequest {
    /// The county to compare with, which need not be a member. Defaults to our own.
    #[schemars(transform = like("uelzen"))]
    pub like: Option<String>,
}

#[derive(Clone, Debug, Default, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(default, deny_unknown_fields)]
pub struct CountyRequest {
    /// The publisher's slug, AGS, name or id. `self` means the local publisher.
    pub county: String,
    /// Maximum number of its own entries. Defaults to 20.
    #[schemars(range(max = 1000))]
    pub limit: Option<u64>,
    /// Number of its own entries to skip.
    #[schemars(range(max = 10_000))]
    pub offset: u64,
    /// Language for titles, `de` or `en` (the default).
    pub lang: Language,
}

#[derive(Clone, Debug, Default, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(default, deny_unknown_fields)]
pub struct OverviewRequest {
    /// Language for titles, `de` or `en` (the default).
    pub lang: Language,
}

#[derive(Clone, Debug, Default, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(default, deny_unknown_fields)]
pub struct InboxRequest {
    /// Language for titles, `de` or `en` (the default).
    pub lang: Language,
}

#[derive(Clone, Debug, Default, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(default, deny_unknown_fields)]
pub struct ReadRequest {
    /// Id of the message, or `all`.
    #[schemars(transform = like("all"))]
    pub id: String,
    /// Language for titles, `de` or `en` (the default).
    pub lang: Language,
    pub dry_run: bool,
}

#[derive(Clone, Debug, Default, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(default, deny_unknown_fields)]
pub struct StatusRequest {}

#[derive(Clone, Debug, Default, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(default, deny_unknown_fields)]
pub struct PeersRequest {}

#[derive(Clone, Debug, Default, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(default, deny_unknown_fields)]
pub struct InvitationRequest {}

#[derive(Clone, Debug, Default, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(default, deny_unknown_fields)]
pub struct VouchersRequest {}

#[derive(Clone, Debug, Default, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(default, deny_unknown_fields)]
pub struct AdoptionsRequest {
    /// Whether to list only adopted entries that have a newer version.
    pub newer: bool,
    /// Only adoptions at this stage.
    #[schemars(transform = one_of(vocabulary::STAGE.values()))]
    pub stage: Option<String>,
    /// Language for titles, `de` or `en` (the default).
    pub lang: Language,
}

#[derive(Clone, Debug, Default, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(default, deny_unknown_fields)]
pub struct AdoptersRequest {
    /// The entry, `[county/]slug`.
    #[serde(rename = "ref")]
    pub reference: String,
    /// Whether ended adoptions are included.
    pub all: bool,
    /// Language for the adopters' texts, `de` or `en` (the default).
    pub lang: Language,
}

#[derive(Clone, Debug, Default, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(default, deny_unknown_fields)]
pub struct PublisherRequest {
    /// The publisher's slug, AGS, name or id. `self` means the local publisher.
    pub county: String,
}

#[derive(Clone, Debug, Default, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(default, deny_unknown_fields)]
pub struct HeadRequest {
    /// The publisher's slug, AGS, name or id. `self` means the local publisher.
    pub county: String,
}

#[derive(Clone, Debug, Default, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(default, deny_unknown_fields)]
pub struct LeavesRequest {
    /// The publisher's slug, AGS, name or id. `self` means the local publisher.
    pub county: String,
}

#[derive(Clone, Debug, Default, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(default, deny_unknown_fields)]
pub struct InceptionRequest {
    /// The publisher's slug, AGS, name or id. `self` means the local publisher.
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
pub struct ManifestRequest {
    /// The entry, `[county/]slug`.
    #[serde(rename = "ref")]
    pub reference: String,
    /// The `manifest` that the fetch has returned. If those files are no longer listed, the request
    /// fails with `expectation_failed`.
    pub manifest: Option<String>,
    /// Whether to ignore a recall, an erasure, a block or an open warning. Only the control socket
    /// accepts this.
    pub despite_recall: bool,
}

#[derive(Clone, Debug, Default, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(default, deny_unknown_fields)]
pub struct ContentRequest {
    /// The entry, `[county/]slug`.
    #[serde(rename = "ref")]
    pub reference: String,
    /// The `manifest` that the fetch has returned. If those files are no longer listed, the request
    /// fails with `expectation_failed`.
    pub manifest: Option<String>,
    /// Whether to ignore a recall, an erasure, a block or an open warning. Only the control socket
    /// accepts this.
    pub despite_recall: bool,
    /// The files to send, as one bit for each file of the manifest, in hex, the highest bit first. The
    /// default is all.
    #[schemars(pattern("^([0-9a-fA-F]{2})*$"))]
    pub only: Option<String>,
}

#[derive(Clone, Debug, Default, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(default, deny_unknown_fields)]
pub struct FileRequest {
    /// The entry, `[county/]slug`.
    #[serde(rename = "ref")]
    pub reference: String,
    /// The `manifest` that the fetch has returned. If those files are no longer listed, the request
    /// fails with `expectation_failed`.
    pub manifest: Option<String>,
    /// Whether to ignore a recall, an erasure, a block or an open warning. Only the control socket
    /// accepts this.
    pub despite_recall: bool,
    /// Path of the file within the asset.
    pub path: String,
}

#[derive(Clone, Debug, Default, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(default, deny_unknown_fields)]
pub struct ExportRequest {
    /// Publishers to export. If empty, all searchable catalogs are exported.
    pub publisher: Vec<String>,
    /// While another machine's heads are unacknowledged, exports the own catalog as it was before them.
    /// Only the control socket accepts this.
    pub for_backup: bool,
}

#[derive(Clone, Copy, Debug, Default, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(default, deny_unknown_fields)]
pub struct ImportRequest {
    /// Whether to only check the bundle, without importing it.
    pub check: bool,
}

#[derive(Clone, Debug, Default, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(default, deny_unknown_fields)]
pub struct PublishRequest {
    pub drafts: Vec<DraftText>,
    /// Whether to mirror the solutions and products that are built into the program.
    pub starter: bool,
    /// An earlier identity of this county whose entries are republished. Excludes the fields above.
    pub from: Option<String>,
    /// With `from`, whether to go on although no other member has answered.
    pub offline: bool,
    /// With `from`, the entries to take. If empty, all are taken.
    pub slugs: Vec<String>,
    /// Number of peers that must receive the new catalog version before the request returns.
    ///
    /// With 0, the request still waits briefly for one peer if any is connected. If the value is
    /// absent, `held_by` in the response is empty.
    pub wait: Option<u64>,
    /// Digest of the changes that the operator approved. If the actual changes differ, nothing is
    /// signed.
    pub shown: Option<String>,
    pub dry_run: bool,
}

/// An entry in TOML.
#[derive(Clone, Debug, Default, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(default, deny_unknown_fields)]
pub struct DraftText {
    /// The name under which problems are reported.
    pub path: String,
    /// Slug of the entry. If absent, the entry is new, and the node chooses a slug. The response names
    /// it in `changes`.
    pub slug: Option<String>,
    /// The fields that `docs/entries.md` lists. `kind` is required.
    pub text: String,
    /// Digests of the entry that the author has seen. Unless the list is empty, the draft is refused
    /// if it changes any other version.
    pub based_on: Vec<String>,
    /// Whether top-level fields that the draft omits keep their published values.
    pub is_partial: bool,
    /// Whether a program wrote the text, so that a problem has no line.
    pub is_generated: bool,
    /// Whether to leave the draft out if its entry was withdrawn.
    pub skip_withdrawn: bool,
    /// The folder with the entry's files, relative to `proposals` in the home. A listed file that
    /// it lacks keeps its published content.
    pub files: Option<String>,
    /// The listed folders whose files keep their bytes. Other pictures lose their metadata.
    pub verbatim: BTreeSet<String>,
    pub executable: BTreeSet<String>,
    /// The files that stand for symbolic links, and contain their targets.
    pub links: BTreeSet<String>,
    /// The git commit that the files come from.
    pub commit: Option<String>,
    /// Only in a response: when a release of the entry was last erased.
    pub erased_at: Option<crate::Moment>,
    /// What only the folder that the files were copied from shows: its dot files and ignored files.
    pub findings: BTreeSet<crate::Finding>,
    /// What the licence file reads like. Another licence in `text` is a finding.
    pub licence_file: Option<crate::LicenceFile>,
    /// The findings that may be published. That of a folder covers the files in it.
    pub allow: BTreeSet<crate::Finding>,
    /// The files and folders that may be published although they look like secrets.
    pub allow_secrets: BTreeSet<String>,
    /// Whether the files may have the version of other files, be those of a withdrawn release, or have
    /// been erased or recalled in another entry.
    pub allow_repeat: bool,
    /// Whether the release becomes the latest. By default, a new one does unless its version is lower or
    /// that of a pre-release. `false` never sets aside files that are already published.
    pub latest: Option<bool>,
}

#[derive(Clone, Debug, Default, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(default, deny_unknown_fields)]
pub struct AssetDraftsRequest {}

/// The assets that are no mirrors.
#[derive(Clone, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
pub struct AssetDrafts {
    pub items: Vec<DraftText>,
}

impl crate::Document for AssetDrafts {
    const SCHEMA: &'static str = "kreisnetz.drafts/1";
}

impl crate::Document for DraftText {
    const SCHEMA: &'static str = "kreisnetz.draft/1";
}

#[derive(Clone, Debug, Default, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(default, deny_unknown_fields)]
pub struct DraftRequest {
    /// Slug of an own entry, optionally prefixed with the county.
    pub slug: String,
}

/// Request to make a release the latest. All later releases are set aside.
#[derive(Clone, Debug, Default, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(default, deny_unknown_fields)]
#[schemars(extend("required" = ["slug"]))]
pub struct LatestRequest {
    /// One of this county's releases, as `slug@version` or `slug@ID`. The county prefix is optional.
    #[schemars(regex(pattern = "^[^@]+@.+$"))]
    pub slug: String,
    /// See [`PublishRequest::shown`].
    pub shown: Option<String>,
    pub dry_run: bool,
}

#[derive(Clone, Debug, Default, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(default, deny_unknown_fields)]
pub struct UndoRequest {
    /// See [`PublishRequest::shown`].
    pub shown: Option<String>,
    pub dry_run: bool,
}

#[derive(Clone, Debug, Default, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(default, deny_unknown_fields)]
#[schemars(extend("required" = ["reason"]))]
pub struct WithdrawRequest {
    /// Slugs of own entries, optionally prefixed with the county. `*` stands for any characters,
    /// but never matches the profile, the node, a vouch or a recall. `slug@version` is one release.
    pub slugs: Vec<String>,
    /// Also withdraws all entries mirrored from this software directory.
    pub source: Option<String>,
    /// Also withdraws this county's vouch for this publisher, which must be pending, blocked by the
    /// charter or listed in it. `slugs` cannot name a vouch.
    pub vouch: Option<String>,
    /// Whether an erasure includes the releases and entries that have its files. With `null`, they stay, and
    /// the response lists them as `leftovers`.
    pub copies: Option<bool>,
    /// Slugs of own assets whose logo and screenshots an erasure removes.
    pub pictures: Vec<String>,
    /// Reason code.
    #[schemars(transform = one_of(vocabulary::WITHDRAW_REASON.values()))]
    pub reason: String,
    /// See [`PublishRequest::shown`].
    pub shown: Option<String>,
    pub dry_run: bool,
}

/// Request to recall an entry, or to lift a recall.
///
/// Exactly one of `reason` and `all_clear` must be set.
#[derive(Clone, Debug, Default, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(default, deny_unknown_fields)]
#[schemars(extend("required" = ["slugs"]))]
pub struct RecallRequest {
    /// One of this county's entries, even a withdrawn one, or all its releases with a version, as
    /// `slug@version`. The county prefix is optional.
    pub slugs: Vec<String>,
    /// What is wrong, and what users should do.
    pub reason: Option<String>,
    /// Selects the releases that precede the one with this version or ID: those with a lower version,
    /// and those that were published earlier and have no higher one.
    pub before: Option<String>,
    /// Versions or IDs of the releases that `before` does not select after all.
    pub spare: Vec<String>,
    /// Selects all releases so far.
    pub all: bool,
    /// Lifts the recalls that name only selected releases, or else all. The text gives the reason.
    pub all_clear: Option<String>,
    /// See [`PublishRequest::shown`].
    pub shown: Option<String>,
    pub dry_run: bool,
}

impl RecallRequest {
    fn check(&self) -> Option<Vec<String>> {
        let slug = Reference::split(self.slugs.first()?).slug;
        unless_dry_run(self.dry_run, &["show", &format!("self/{slug}")])
    }
}

#[derive(Clone, Copy, Debug, Default, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(default, deny_unknown_fields)]
pub struct AcknowledgeRequest {
    /// Number of catalog heads that the operator has reviewed, all signed by another machine. The
    /// request has no effect unless this matches the node's own count of such heads.
    pub count: Option<u64>,
    /// If `true`, only lists the catalog heads signed by another machine. The alarm is not cleared.
    pub dry_run: bool,
}

#[derive(Clone, Debug, Default, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(default, deny_unknown_fields)]
#[schemars(extend("required" = ["ref"]))]
pub struct AdoptRequest {
    /// The entry to adopt (`county/slug[@version or @ID]`), or this county's use of a product.
    #[serde(rename = "ref")]
    pub reference: String,
    /// One sentence that describes what the county uses it for.
    pub summary: Option<String>,
    /// Ids or labels of up to three tasks. Replaces the previous list.
    #[schemars(transform = like("e-akte"))]
    pub tasks: Vec<String>,
    /// The organisation that operates or supplies the solution.
    pub provider: Option<String>,

    /// Stage of the adoption. Defaults to the current stage.
    ///
    /// A new adoption starts at `interest`, or at `operation` for a document.
    #[schemars(transform = one_of(vocabulary::STAGE.values()))]
    pub stage: Option<String>,
    #[schemars(transform = one_of(vocabulary::OPERATING_MODEL.values()))]
    pub operating_model: Option<String>,

    /// A public note.
    pub note: Option<String>,
    /// One-off cost in euros, as an unparsed decimal.
    #[schemars(transform = like("3500.00"))]
    pub cost_once: Option<String>,
    /// Yearly cost in euros, as an unparsed decimal.
    #[schemars(transform = like("1200"))]
    pub cost_year: Option<String>,
    /// Whether the amounts are estimates. Given with an amount, it replaces the previous choice.
    pub estimate: bool,
    /// What the amounts cover.
    pub covers: Option<String>,
    /// Effort in person-days.
    #[schemars(range(max = 5000))]
    pub effort_days: Option<u64>,
    /// Whether to record that this county now uses the entry's current version.
    pub update: bool,
    /// Whether to allow the adoption even if the entry was recalled.
    pub despite_recall: bool,
    /// Whether the county takes no files. With the stage `interest`, no release is then recorded.
    pub no_files: bool,
    /// Digest of the adoption that the operator approved. If the adoption has changed since then,
    /// nothing is signed.
    pub shown: Option<String>,
    /// Language of entry text in the response.
    pub lang: Language,
    pub dry_run: bool,
}

#[derive(Clone, Debug, Default, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(default, deny_unknown_fields)]
#[schemars(extend("required" = ["ref", "resolution"]))]
pub struct ResolveRequest {
    /// One release, as `county/slug@version`. An entry or a publisher stands for all its releases
    /// with an open warning.
    #[serde(rename = "ref")]
    pub reference: String,
    #[schemars(with = "crate::Resolution")]
    pub resolution: Option<crate::Resolution>,
    pub dry_run: bool,
}

#[derive(Clone, Debug, Default, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(default, deny_unknown_fields)]
pub struct FoldersRequest {}

#[derive(Clone, Debug, Default, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(default, deny_unknown_fields)]
#[schemars(extend("required" = ["folder"]))]
pub struct FolderRequest {
    /// An absolute path without links.
    #[schemars(pattern("^/"))]
    pub folder: String,
    pub event: crate::FolderEvent,
    /// For `saved` and `begun`: the entry, `county/slug`.
    #[serde(rename = "ref")]
    pub reference: String,
    /// For `saved` and `begun`: the `manifest` that the fetch has returned.
    pub manifest: Option<String>,
    /// Whether the user has named this release, and so declines another that is on offer.
    pub is_chosen: bool,
}

#[derive(Clone, Debug, Default, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(default, deny_unknown_fields)]
#[schemars(extend("required" = ["manifest"]))]
pub struct FolderManifestRequest {
    /// SHA-256 of the list of files.
    pub manifest: String,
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
    /// The publisher's signed identity document, in hex. It is stored even in a dry run.
    pub identity: Option<String>,
    /// See [`PublishRequest::shown`].
    pub shown: Option<String>,
    pub dry_run: bool,
}

#[derive(Clone, Debug, Default, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(default, deny_unknown_fields)]
pub struct PendingRequest {
    /// Whether to include ignored membership requests.
    pub all: bool,
}

#[derive(Clone, Debug, Default, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(default, deny_unknown_fields)]
pub struct TrustRequest {
    /// The publisher's slug, AGS, name or id. `self` means the local publisher.
    pub county: String,
}

#[derive(Clone, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(deny_unknown_fields)]
pub struct SetTrustRequest {
    /// The publisher's slug, AGS, name or id. With `/SLUG`, one of its entries.
    pub county: String,
    pub rule: crate::Decision,
    #[serde(default)]
    pub dry_run: bool,
}

#[derive(Clone, Debug, Default, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(default, deny_unknown_fields)]
#[schemars(extend("required" = ["ref"]))]
pub struct FetchRequest {
    /// The entry, `county/slug[@version or @ID]`.
    #[serde(rename = "ref")]
    #[schemars(transform = entry_ref)]
    pub reference: String,
    /// SHA-256 of a list of files. It selects a release, or the files that this county has adopted.
    pub manifest: Option<String>,
    /// Whether to ignore a recall, an erasure, a block or an open warning. Only the control socket
    /// accepts this.
    pub despite_recall: bool,
    /// Path of a single file to fetch. If absent, all files are fetched.
    pub path: Option<String>,
    /// Whether the client may not save the files. The release then counts as saved only once
    /// `POST /v1/folders` says so. With `dry_run`, the node keeps the list, so that it can be asked for.
    pub is_tentative: bool,
    /// Whether to fetch only the list of files, without their contents.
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
pub struct HandoverRequest {
    /// The number of members that should have each file. The response leaves out the assets that had
    /// as many before.
    pub holders: Option<u64>,
}

#[derive(Clone, Debug, Default, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(default, deny_unknown_fields)]
pub struct EditRequest {}

#[derive(Clone, Debug, Default, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(default, deny_unknown_fields)]
pub struct VersionRequest {}

#[derive(Clone, Debug, Default, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(default, deny_unknown_fields)]
pub struct AliveRequest {}

#[derive(Clone, Debug, Default, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(default, deny_unknown_fields)]
pub struct OpenApiRequest {}
