//! Requests: the parameters of each command, named like its flags with `-` replaced by `_`.
//!
//! A GET request carries them as its query string ([`super::Query`]), a POST request as its JSON
//! body. Values are passed on as typed. The receiver parses references and vocabularies, and
//! answers `usage` or `not_found` if they are wrong.

use std::path::PathBuf;

use serde::{Deserialize, Serialize};

use crate::i18n::Language;

/// `GET /v1/search`.
#[derive(Clone, Debug, Default, Deserialize, Eq, PartialEq, Serialize)]
#[serde(default, deny_unknown_fields)]
pub struct SearchRequest {
    /// The words; empty lists all.
    pub q: String,
    /// Kinds, any of them.
    pub kind: Vec<String>,
    /// Fields of action, any of them.
    pub topic: Vec<String>,
    /// Länder by their two digits, any of them.
    pub land: Vec<String>,
    /// Licences or families of licences, any of them.
    pub licence: Vec<String>,
    /// Publishers, any of them.
    pub publisher: Vec<String>,
    /// Adopted by this county.
    pub adopted_by: Option<String>,
    /// Confirmed adopters at least.
    pub min_adopters: Option<u64>,
    /// `files`, `cost` or `evaluation`, all of them.
    pub has: Vec<String>,
    /// `facet=value`, any value of one facet, all facets.
    #[serde(rename = "where")]
    pub facet: Vec<String>,
    /// Changed within this time, such as `1y`, or since a date.
    pub since: Option<String>,
    /// Whether offers, requests and calls past their last day are included.
    pub all: bool,
    /// `relevance`, `fresh`, `adopters` or `similar`.
    pub sort: Option<String>,
    /// Items in the answer; the setting `search.limit` if absent.
    pub limit: Option<u64>,
    /// Items left out at the beginning.
    pub offset: u64,
    /// Language for titles, `de` or `en`.
    pub lang: Option<String>,
}

/// `GET /v1/entries/{county}/{slug}`; an own entry has the county `self` there.
#[derive(Clone, Debug, Default, Deserialize, Eq, PartialEq, Serialize)]
#[serde(default, deny_unknown_fields)]
pub struct ShowRequest {
    /// The entry, `[county/]slug[@version or @seq]`.
    #[serde(rename = "ref")]
    pub reference: String,
    /// What changed between the version that this county adopted and the present one.
    pub diff: bool,
    /// Language for titles, `de` or `en`.
    pub lang: Option<String>,
}

/// `GET /v1/compare`.
#[derive(Clone, Debug, Default, Deserialize, Eq, PartialEq, Serialize)]
#[serde(default, deny_unknown_fields)]
pub struct CompareRequest {
    /// `[county/]slug`, 2 to 6 of one kind.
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

/// `POST /v1/inbox/{id}`; the id `all` stands for every message.
#[derive(Clone, Debug, Default, Deserialize, Eq, PartialEq, Serialize)]
#[serde(default, deny_unknown_fields)]
pub struct ReadRequest {
    /// Id of the message.
    pub id: String,
    /// Language for titles, `de` or `en`.
    pub lang: Option<String>,
    /// Whether only a plan is made and nothing changes.
    pub dry_run: bool,
}

/// `GET /v1/events`.
#[derive(Clone, Debug, Default, Deserialize, Eq, PartialEq, Serialize)]
#[serde(default, deny_unknown_fields)]
pub struct EventsRequest {
    /// Number of the last change that was seen; what came after it is told. Without one, what comes
    /// from now on.
    pub after: Option<u64>,
    /// Seconds to wait for something to tell, 60 at most.
    pub wait: u64,
    /// Only of these publishers.
    pub publisher: Vec<String>,
    /// Only entries of these kinds.
    pub kind: Vec<String>,
    /// Only of this entry.
    #[serde(rename = "ref")]
    pub reference: Option<String>,
    /// Only what concerns own entries and adoptions.
    pub mine: bool,
}

/// `GET /v1/status`.
#[derive(Clone, Debug, Default, Deserialize, Eq, PartialEq, Serialize)]
#[serde(default, deny_unknown_fields)]
pub struct StatusRequest {
    /// Language of the checks' sentences, `de` or `en`.
    pub lang: Option<String>,
}

impl StatusRequest {
    /// Returns the language that is asked for, else English.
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
    /// Only those with another version at the publisher.
    pub newer: bool,
    /// Only those at this stage.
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
    /// Written from the entry, also where the file that came in still holds.
    pub native: bool,
}

/// `GET /v1/publishers/{county}`.
#[derive(Clone, Debug, Default, Deserialize, Eq, PartialEq, Serialize)]
#[serde(default, deny_unknown_fields)]
pub struct PublisherRequest {
    /// Slug, AGS, name or id; `self` for one's own.
    pub county: String,
}

/// `GET /v1/export`, answered by the bytes of a bundle.
#[derive(Clone, Debug, Default, Deserialize, Eq, PartialEq, Serialize)]
#[serde(default, deny_unknown_fields)]
pub struct ExportRequest {
    /// Only the catalogs of these; all that are searched here if empty.
    pub publisher: Vec<String>,
    /// A day. Selects the catalog of the one `publisher` as it was before the first erasure on or
    /// after that day, for `recover`.
    pub before_erasure: Option<String>,
}

/// `GET /v1/export/dcat`, answered by RDF.
#[derive(Clone, Debug, Default, Deserialize, Eq, PartialEq, Serialize)]
#[serde(default, deny_unknown_fields)]
pub struct CatalogueRequest {
    /// `ttl`, `jsonld` or `rdfxml`; Turtle if absent.
    pub format: Option<String>,
    /// `de3`, `cpsv`, `adms` or `full`; `de3` if absent.
    pub profile: Option<String>,
    /// Only the catalogs of these; all that are searched here if empty.
    pub publisher: Vec<String>,
    /// Only entries of these kinds.
    pub kind: Vec<String>,
    /// Only what this programme funds, by its reference.
    pub programme: Option<String>,
    /// Only the entry with this slug.
    pub slug: Option<String>,
    /// Only a page of the one publisher's entries, behind this slug; behind an empty text the first
    /// one.
    pub after: Option<String>,
}

/// `POST /v1/import`, whose body is a bundle.
#[derive(Clone, Copy, Debug, Default, Deserialize, Eq, PartialEq, Serialize)]
#[serde(default, deny_unknown_fields)]
pub struct ImportRequest {
    /// Look at it only.
    pub check: bool,
}

/// The own head that a request is based on: `SEQ` or `EPOCH.SEQ` as text, a number or an object
/// in JSON.
#[derive(Clone, Copy, Debug, Deserialize, Eq, PartialEq, Serialize)]
#[serde(untagged)]
pub enum Expected {
    /// A number in any epoch. Numbers restart after a recovery.
    Seq(u64),
    /// A number in one epoch.
    Position {
        /// Epoch of the head.
        epoch: u64,
        /// Number of the head within its epoch.
        seq: u64,
    },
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
    /// All drafts of the home, read by the command line; the node needs no right to read them.
    pub drafts: Vec<DraftText>,
    /// Only these; all that changed if empty.
    pub slugs: Vec<String>,
    /// Publishes the entries of a predecessor or an earlier identity in place of `drafts`. `slugs`
    /// then selects among its entries.
    pub from: Option<String>,
    /// The request fails if the own catalog has another head.
    pub expect: Option<Expected>,
    /// Wait until this many nodes hold the new head. With 0, wait briefly for the first one if a
    /// peer is connected. Without it, `held_by` stays empty.
    pub wait: Option<u64>,
    /// Digest of the changes that a person has seen and agreed to: others are not signed.
    pub shown: Option<String>,
    /// Whether only a plan is made and nothing changes.
    pub dry_run: bool,
}

/// The text of a draft on the disk.
#[derive(Clone, Debug, Deserialize, Eq, PartialEq, Serialize)]
#[serde(deny_unknown_fields)]
pub struct DraftText {
    /// Its file, relative to the home where it lies in it; the files of an asset lie beside it in a
    /// folder named as the slug.
    pub path: String,
    /// Its slug: the file's name without `.toml`.
    pub slug: String,
    /// Content of the file, in TOML.
    pub text: String,
    /// Whether it lies as it was when it was last published. Such a draft undoes no `adopt` and no
    /// `withdraw`, unless it is named.
    #[serde(default)]
    pub published: bool,
    /// Digest of the entry that it became when it was last published, where that is known. A draft
    /// that was changed since then undoes nothing that was published in between from elsewhere,
    /// unless it is named. Empty if it was never published: it then replaces no entry.
    #[serde(default)]
    pub entry: Option<String>,
}

/// `POST /v1/withdraw`.
#[derive(Clone, Debug, Default, Deserialize, Eq, PartialEq, Serialize)]
#[serde(default, deny_unknown_fields)]
pub struct WithdrawRequest {
    /// Slug of the own entry, also behind the county's own name.
    pub slug: String,
    /// Instead of a slug: all entries that are mirrored from this source.
    pub source: Option<String>,
    /// Code of the reason.
    pub reason: String,
    /// As [`PublishRequest::shown`].
    pub shown: Option<String>,
    /// The request fails if the own catalog has another head.
    pub expect: Option<Expected>,
    /// Whether only a plan is made and nothing changes.
    pub dry_run: bool,
}

/// `POST /v1/acknowledge`.
#[derive(Clone, Copy, Debug, Default, Deserialize, Eq, PartialEq, Serialize)]
#[serde(default, deny_unknown_fields)]
pub struct AcknowledgeRequest {
    /// Number of foreign heads that the person has seen. With any other number, nothing changes.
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
    /// The stage; without one, `interest` the first time, else as it is.
    pub stage: Option<String>,
    /// Who runs it.
    pub operating_model: Option<String>,
    /// Why it ended, with the stage `ended`.
    pub ended_reason: Option<String>,
    /// A note that everybody can read.
    pub note: Option<String>,
    /// Euro once, a decimal as typed.
    pub cost_once: Option<String>,
    /// Euro a year, a decimal as typed.
    pub cost_year: Option<String>,
    /// Effort of the introduction in person days.
    pub effort_days: Option<u64>,
    /// Go on to the version that its publisher offers now.
    pub update: bool,
    /// Adopt, or go on with, what its publisher recalled.
    pub despite_recall: bool,
    /// Do not fetch the files.
    pub no_files: bool,
    /// Digest of the adoption that a person has seen and agreed to: no other one is signed.
    pub shown: Option<String>,
    /// Language of what the plan quotes.
    pub lang: Option<String>,
    /// Whether only a plan is made and nothing changes.
    pub dry_run: bool,
}

/// `GET /v1/vouch`: the own vouches.
#[derive(Clone, Debug, Default, Deserialize, Eq, PartialEq, Serialize)]
#[serde(default, deny_unknown_fields)]
pub struct VouchesRequest {}

/// `POST /v1/vouch`.
#[derive(Clone, Debug, Default, Deserialize, Eq, PartialEq, Serialize)]
#[serde(default, deny_unknown_fields)]
pub struct VouchRequest {
    /// For whom: slug, AGS, name or id.
    pub county: String,
    /// How the check digits were compared: `phone`, `letter`, `meeting`, several of them; `phone`
    /// if empty.
    pub method: Vec<String>,
    /// The request fails if the own catalog has another head.
    pub expect: Option<Expected>,
    /// Whether only a plan is made and nothing changes.
    pub dry_run: bool,
}

/// `GET /v1/pending`.
#[derive(Clone, Debug, Default, Deserialize, Eq, PartialEq, Serialize)]
#[serde(default, deny_unknown_fields)]
pub struct PendingRequest {
    /// Those too that were put off, ignored, or left unanswered for long.
    pub all: bool,
}

/// `GET /v1/trust/{county}`, and with a rule `POST /v1/trust`.
#[derive(Clone, Debug, Default, Deserialize, Eq, PartialEq, Serialize)]
#[serde(default, deny_unknown_fields)]
pub struct TrustRequest {
    /// Slug, AGS, name or id.
    pub county: String,
    /// `allow`, `block`, `confirm`, `ignore`, `later` or `forget`; absent: show.
    pub rule: Option<String>,
    /// Whether only a plan is made and nothing changes.
    pub dry_run: bool,
}

/// `POST /v1/fetch`.
#[derive(Clone, Debug, Default, Deserialize, Eq, PartialEq, Serialize)]
#[serde(default, deny_unknown_fields)]
pub struct FetchRequest {
    /// The entry, `county/slug[@version or @seq]`.
    #[serde(rename = "ref")]
    pub reference: String,
    /// SHA-256 of the entry's bytes, where not the present ones are meant.
    pub entry: Option<String>,
    /// The one file that is wanted, by its path; all where none is named.
    pub path: Option<String>,
    /// Plan only; the list of files is fetched all the same.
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
    /// The title; for a support request, what is looked for.
    pub title: Option<String>,
    /// Topics, by value or label.
    pub topics: Vec<String>,
    /// Whether only a plan is made and nothing changes.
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
    /// Whether the logo and the screenshots that it names come along from beside it.
    pub with_images: bool,
    /// Whether only a plan is made and nothing changes.
    pub dry_run: bool,
}
