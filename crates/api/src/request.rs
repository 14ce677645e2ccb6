//! Request types. Fields are named after the command's flags, with `-` replaced by `_`.
//!
//! GET requests encode them as a query string ([`super::Query`]), POST requests as a JSON body.
//! Values are passed on unparsed. The receiver parses references and vocabulary values, and returns
//! `usage` or `not_found` if they are invalid.

use std::path::PathBuf;

use serde::{Deserialize, Serialize};

use crate::i18n::Language;

/// `GET /v1/search`.
#[derive(Clone, Debug, Default, Deserialize, Eq, PartialEq, Serialize)]
#[serde(default, deny_unknown_fields)]
pub struct SearchRequest {
    /// Search words; empty matches everything.
    pub q: String,
    /// Matches any of these kinds.
    pub kind: Vec<String>,
    /// Matches any of these topics.
    pub topic: Vec<String>,
    /// Matches any of these two-digit Land codes.
    pub land: Vec<String>,
    /// Matches any of these licences or licence families.
    pub licence: Vec<String>,
    /// Matches any of these publishers.
    pub publisher: Vec<String>,
    /// Only entries adopted by the given county.
    pub adopted_by: Option<String>,
    /// Minimum number of confirmed adopters.
    pub min_adopters: Option<u64>,
    /// Required properties: `files`, `cost` or `evaluation`.
    pub has: Vec<String>,
    /// `facet=value` filters, combined with OR within a facet and AND across facets.
    #[serde(rename = "where")]
    pub facet: Vec<String>,
    /// Changed within this time, such as `1y`, or since a date.
    pub since: Option<String>,
    /// Whether to include expired offers, requests and calls.
    pub all: bool,
    /// `relevance`, `fresh`, `adopters` or `similar`.
    pub sort: Option<String>,
    /// Maximum number of hits. Defaults to the `search.limit` setting.
    pub limit: Option<u64>,
    /// Number of hits to skip.
    pub offset: u64,
    /// Language for titles, `de` or `en`.
    pub lang: Option<String>,
}

/// `GET /v1/entries/{county}/{slug}`. The county is `self` for local entries.
#[derive(Clone, Debug, Default, Deserialize, Eq, PartialEq, Serialize)]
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

/// `GET /v1/compare`.
#[derive(Clone, Debug, Default, Deserialize, Eq, PartialEq, Serialize)]
#[serde(default, deny_unknown_fields)]
pub struct CompareRequest {
    /// `[county/]slug` of 2 to 6 entries of the same kind.
    #[serde(rename = "ref")]
    pub references: Vec<String>,
    /// Only rows whose cells differ.
    pub only_diff: bool,
    /// Language for titles, `de` or `en`.
    pub lang: Option<String>,
}

/// `GET /v1/paper`.
#[derive(Clone, Debug, Default, Deserialize, Eq, PartialEq, Serialize)]
#[serde(default, deny_unknown_fields)]
pub struct PaperRequest {
    /// `[county/]slug` of 1 to 4 solutions.
    #[serde(rename = "ref")]
    pub references: Vec<String>,
    /// Language for titles, `de` or `en`.
    pub lang: Option<String>,
}

/// `GET /v1/overview`.
#[derive(Clone, Debug, Default, Deserialize, Eq, PartialEq, Serialize)]
#[serde(default, deny_unknown_fields)]
pub struct OverviewRequest {
    /// Language for titles, `de` or `en`.
    pub lang: Option<String>,
}

/// `GET /v1/inbox`.
#[derive(Clone, Debug, Default, Deserialize, Eq, PartialEq, Serialize)]
#[serde(default, deny_unknown_fields)]
pub struct InboxRequest {
    /// Language for titles, `de` or `en`.
    pub lang: Option<String>,
}

/// `POST /v1/inbox/{id}`. The id `all` selects every message.
#[derive(Clone, Debug, Default, Deserialize, Eq, PartialEq, Serialize)]
#[serde(default, deny_unknown_fields)]
pub struct ReadRequest {
    /// Id of the message.
    pub id: String,
    /// Language for titles, `de` or `en`.
    pub lang: Option<String>,
    pub dry_run: bool,
}

/// `GET /v1/events`.
#[derive(Clone, Debug, Default, Deserialize, Eq, PartialEq, Serialize)]
#[serde(default, deny_unknown_fields)]
pub struct EventsRequest {
    /// Returns changes after this change number. If absent, only future changes are returned.
    pub after: Option<u64>,
    /// Long-poll timeout in seconds, up to 60.
    pub wait: u64,
    /// Only changes by these publishers.
    pub publisher: Vec<String>,
    /// Only entries of these kinds.
    pub kind: Vec<String>,
    /// Only changes to this entry.
    #[serde(rename = "ref")]
    pub reference: Option<String>,
    /// Only changes that concern this county's entries and adoptions.
    pub mine: bool,
}

/// `GET /v1/status`.
#[derive(Clone, Debug, Default, Deserialize, Eq, PartialEq, Serialize)]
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

/// `GET /v1/peers`.
#[derive(Clone, Debug, Default, Deserialize, Eq, PartialEq, Serialize)]
#[serde(default, deny_unknown_fields)]
pub struct PeersRequest {}

/// `GET /v1/adoptions`.
#[derive(Clone, Debug, Default, Deserialize, Eq, PartialEq, Serialize)]
#[serde(default, deny_unknown_fields)]
pub struct AdoptionsRequest {
    /// Only adoptions for which the publisher has a newer version.
    pub newer: bool,
    /// Only adoptions at this stage.
    pub stage: Option<String>,
}

/// `GET /v1/entries/{county}/{slug}/adopters`.
#[derive(Clone, Debug, Default, Deserialize, Eq, PartialEq, Serialize)]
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

/// `GET /v1/entries/{county}/{slug}/publiccode`.
#[derive(Clone, Debug, Default, Deserialize, Eq, PartialEq, Serialize)]
#[serde(default, deny_unknown_fields)]
pub struct PubliccodeRequest {
    /// The entry, `[county/]slug`.
    #[serde(rename = "ref")]
    pub reference: String,
    /// Generates the file from the entry even if the imported original is still current.
    pub native: bool,
}

/// `GET /v1/publishers/{county}`.
#[derive(Clone, Debug, Default, Deserialize, Eq, PartialEq, Serialize)]
#[serde(default, deny_unknown_fields)]
pub struct PublisherRequest {
    /// Slug, AGS, name or id; `self` for the local publisher.
    pub county: String,
}

/// `GET /v1/export`. The response body is a bundle.
#[derive(Clone, Debug, Default, Deserialize, Eq, PartialEq, Serialize)]
#[serde(default, deny_unknown_fields)]
pub struct ExportRequest {
    /// Publishers to export. If empty, all searchable catalogs are exported.
    pub publisher: Vec<String>,
    /// Used by `recover`, with exactly one `publisher`. Exports the catalog as it was just before
    /// the first erasure that happened on or after this day.
    pub before_erasure: Option<String>,
}

/// `GET /v1/export/dcat`. The response body is RDF.
#[derive(Clone, Debug, Default, Deserialize, Eq, PartialEq, Serialize)]
#[serde(default, deny_unknown_fields)]
pub struct CatalogueRequest {
    /// `ttl`, `jsonld` or `rdfxml`; Turtle if absent.
    pub format: Option<String>,
    /// `de3`, `cpsv`, `adms` or `full`; `de3` if absent.
    pub profile: Option<String>,
    /// Publishers to export. If empty, all searchable catalogs are exported.
    pub publisher: Vec<String>,
    /// Only entries of these kinds.
    pub kind: Vec<String>,
    /// Only entries funded by the programme with this reference.
    pub programme: Option<String>,
    /// Only the entry with this slug.
    pub slug: Option<String>,
    /// Pagination cursor for a single publisher: returns the page after this slug, or the first
    /// page for an empty string.
    pub after: Option<String>,
}

/// `POST /v1/import`, whose body is a bundle.
#[derive(Clone, Copy, Debug, Default, Deserialize, Eq, PartialEq, Serialize)]
#[serde(default, deny_unknown_fields)]
pub struct ImportRequest {
    /// Checks the bundle without importing it.
    pub check: bool,
}

/// The local head that a request expects. Written as `SEQ` or `EPOCH.SEQ` in text, and as a number
/// or an object in JSON.
#[derive(Clone, Copy, Debug, Deserialize, Eq, PartialEq, Serialize)]
#[serde(untagged)]
pub enum Expected {
    /// A sequence number in any epoch. Sequence numbers restart after a recovery.
    Seq(u64),
    /// A sequence number in a specific epoch.
    Position { epoch: u64, seq: u64 },
}

impl std::str::FromStr for Expected {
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

impl std::fmt::Display for Expected {
    fn fmt(&self, formatter: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        match self {
            Self::Seq(seq) => write!(formatter, "{seq}"),
            Self::Position { epoch, seq } => write!(formatter, "{epoch}.{seq}"),
        }
    }
}

/// `POST /v1/publish`.
#[derive(Clone, Debug, Default, Deserialize, Eq, PartialEq, Serialize)]
#[serde(default, deny_unknown_fields)]
pub struct PublishRequest {
    /// All drafts. The command line reads them, so the node needs no read access.
    pub drafts: Vec<DraftText>,
    /// Slugs to publish. If empty, all changed drafts are published.
    pub slugs: Vec<String>,
    /// Publishes the entries of a predecessor or an earlier identity instead of `drafts`. `slugs`
    /// then selects among those entries.
    pub from: Option<String>,
    /// If set, the request fails unless the local head is at this position.
    pub expect: Option<Expected>,
    /// Waits until this many peers have the new head.
    ///
    /// With 0, waits briefly for one peer, provided that any is connected. If absent, the
    /// response's `held_by` is empty.
    pub wait: Option<u64>,
    /// Digest of the changes that the operator confirmed. If the actual changes differ, nothing is
    /// signed.
    pub shown: Option<String>,
    pub dry_run: bool,
}

/// A draft file and its contents.
#[derive(Clone, Debug, Deserialize, Eq, PartialEq, Serialize)]
#[serde(deny_unknown_fields)]
pub struct DraftText {
    /// Path, relative to the home directory if the file is inside it. An asset's files are in a
    /// sibling directory named after the slug.
    pub path: String,
    /// The file name without `.toml`.
    pub slug: String,
    /// Content of the file, in TOML.
    pub text: String,
    /// Whether the draft is unmodified since it was last published. Unless it is listed in `slugs`,
    /// such a draft does not undo a later `adopt` or `withdraw`.
    #[serde(default)]
    pub published: bool,
    /// Digest of the entry that was last published from this draft, if known.
    ///
    /// If the entry has since been changed from elsewhere, a modified draft overwrites it only when
    /// listed in `slugs`. An empty string means that the draft was never published, in which case
    /// it replaces no entry.
    #[serde(default)]
    pub entry: Option<String>,
}

/// `POST /v1/withdraw`.
#[derive(Clone, Debug, Default, Deserialize, Eq, PartialEq, Serialize)]
#[serde(default, deny_unknown_fields)]
pub struct WithdrawRequest {
    /// Slug of a local entry, optionally prefixed with the county.
    pub slug: String,
    /// Alternative to `slug`: withdraws all entries mirrored from this source.
    pub source: Option<String>,
    /// Reason code.
    pub reason: String,
    /// See [`PublishRequest::shown`].
    pub shown: Option<String>,
    /// If set, the request fails unless the local head is at this position.
    pub expect: Option<Expected>,
    pub dry_run: bool,
}

/// `POST /v1/acknowledge`.
#[derive(Clone, Copy, Debug, Default, Deserialize, Eq, PartialEq, Serialize)]
#[serde(default, deny_unknown_fields)]
pub struct AcknowledgeRequest {
    /// Number of foreign heads shown to the operator. Nothing changes if the actual number differs.
    pub count: Option<u64>,
    /// Whether the heads are only listed.
    pub dry_run: bool,
}

/// `POST /v1/adopt`.
#[derive(Clone, Debug, Default, Deserialize, Eq, PartialEq, Serialize)]
#[serde(default, deny_unknown_fields)]
pub struct AdoptRequest {
    /// The entry, `county/slug[@version or @seq]`.
    #[serde(rename = "ref")]
    pub reference: String,
    /// Defaults to `interest` for a new adoption, and to the current stage otherwise.
    pub stage: Option<String>,
    pub operating_model: Option<String>,
    /// Reason for the stage `ended`.
    pub ended_reason: Option<String>,
    /// A public note.
    pub note: Option<String>,
    /// One-off cost in euros, as an unparsed decimal.
    pub cost_once: Option<String>,
    /// Yearly cost in euros, as an unparsed decimal.
    pub cost_year: Option<String>,
    /// Rollout effort in person-days.
    pub effort_days: Option<u64>,
    /// Updates the adoption to the publisher's current version.
    pub update: bool,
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

/// `GET /v1/vouch`: lists this county's vouches.
#[derive(Clone, Debug, Default, Deserialize, Eq, PartialEq, Serialize)]
#[serde(default, deny_unknown_fields)]
pub struct VouchesRequest {}

/// `POST /v1/vouch`.
#[derive(Clone, Debug, Default, Deserialize, Eq, PartialEq, Serialize)]
#[serde(default, deny_unknown_fields)]
pub struct VouchRequest {
    /// Slug, AGS, name or id of the publisher to vouch for.
    pub county: String,
    /// How the check digits were compared: any of `phone`, `letter` and `meeting`. Defaults to
    /// `phone`.
    pub method: Vec<String>,
    /// If set, the request fails unless the local head is at this position.
    pub expect: Option<Expected>,
    pub dry_run: bool,
}

/// `GET /v1/pending`.
#[derive(Clone, Debug, Default, Deserialize, Eq, PartialEq, Serialize)]
#[serde(default, deny_unknown_fields)]
pub struct PendingRequest {
    /// Whether to include postponed, ignored and long-unanswered requests.
    pub all: bool,
}

/// `GET /v1/trust/{county}`, or `POST /v1/trust` if `rule` is set.
#[derive(Clone, Debug, Default, Deserialize, Eq, PartialEq, Serialize)]
#[serde(default, deny_unknown_fields)]
pub struct TrustRequest {
    /// Slug, AGS, name or id.
    pub county: String,
    /// `allow`, `block`, `confirm`, `ignore`, `later` or `forget`. If absent, the current rule is
    /// returned.
    pub rule: Option<String>,
    pub dry_run: bool,
}

/// `POST /v1/fetch`.
#[derive(Clone, Debug, Default, Deserialize, Eq, PartialEq, Serialize)]
#[serde(default, deny_unknown_fields)]
pub struct FetchRequest {
    /// The entry, `county/slug[@version or @seq]`.
    #[serde(rename = "ref")]
    pub reference: String,
    /// SHA-256 of the entry, to select a revision other than the current one.
    pub entry: Option<String>,
    /// Path of a single file to fetch. If absent, all files are fetched.
    pub path: Option<String>,
    /// A dry run still fetches the list of files.
    pub dry_run: bool,
}

/// `POST /v1/peers/dial`.
#[derive(Clone, Debug, Default, Deserialize, Eq, PartialEq, Serialize)]
#[serde(default, deny_unknown_fields)]
pub struct DialRequest {
    /// Address of the node, as a libp2p multiaddress.
    pub address: String,
}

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
    pub dry_run: bool,
}

/// `draft lint`.
#[derive(Clone, Debug, Default, Eq, PartialEq)]
pub struct LintRequest {
    /// Files or folders; all drafts of the home if empty.
    pub paths: Vec<PathBuf>,
}

/// `GET /v1/mirrors`.
#[derive(Clone, Debug, Default, Deserialize, Eq, PartialEq, Serialize)]
#[serde(default, deny_unknown_fields)]
pub struct MirrorsRequest {}

/// `draft import`.
#[derive(Clone, Debug, Eq, PartialEq)]
pub struct DraftImportRequest {
    /// The file's name as typed, `-` for standard input.
    pub name: String,
    /// Content of the file.
    pub bytes: Vec<u8>,
    /// Whether to also import the logo and screenshots that the file refers to, relative to its
    /// location.
    pub with_images: bool,
    pub dry_run: bool,
}
