//! `kreisnetz.show/1`: one entry in full.

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use serde_json::{Map, Value};

use super::Document;
use crate::{
    Admission, Contract, CostSummary, Costs, Day, Entry, File, Moment, Publisher, ReportedCosts,
    Sourcing, UntrustedText,
};

/// One entry in full.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct ShowData {
    #[serde(flatten)]
    pub entry: Entry,
    /// The description, in Markdown.
    pub description: Option<UntrustedText>,
    /// Kind-specific fields, keyed as in the schema.
    pub body: Map<String, Value>,
    /// The entry's contact, falling back to the one in the publisher's profile.
    pub contact: Option<ContactInfo>,
    /// Links to websites, documentation and source code.
    pub links: Vec<Link>,
    /// The files of an asset.
    #[serde(rename = "files_list")]
    pub files: Vec<File>,
    /// The confirmed copies of the files; `null` without an audit in the last 30 days.
    pub copies: Option<crate::Copies>,
    /// The counties that use the entry.
    pub adopters_list: Vec<Adopter>,
    /// The counties that stopped using it.
    #[serde(default)]
    pub ended_list: Vec<Adopter>,
    /// Reported costs.
    #[serde(default)]
    pub costs: CostSummary,
    /// Offers to operate the solution, and papers about it.
    #[serde(flatten)]
    pub sourcing: Sourcing,
    /// `county/slug` of another entry that is worth comparing with this one.
    pub alternative: Option<String>,
    pub evaluations_list: Vec<EvaluationInfo>,
    /// Evaluations, pilots and feedback about the entry, newest first. Lists up to five for each
    /// county.
    pub judgements_list: Vec<JudgementInfo>,
    /// For an asset, judgements of the services that use it. Only covers services run by the
    /// asset's publisher or by an adopter.
    #[serde(default)]
    pub service_judgements_list: Vec<JudgementInfo>,
    /// Supporting evidence: `own-operation`, `piloted`, `adopted`, `evaluated`.
    pub evidence: Vec<String>,
    /// Cost and effort reported by adopters, if any.
    pub stated: Option<ReportedCosts>,
    /// For a county, the most similar counties and their adoptions.
    pub similar_list: Vec<SimilarCounty>,
    /// When another county is shown, its size relative to this node's county.
    pub size: Option<CountySize>,
    /// For a strategy, its measures and the entries that implement them.
    pub measures_list: Vec<MeasureInfo>,
    /// The entries that match an open support request, or the requests that match an open offer.
    pub matches_list: Vec<crate::MatchInfo>,
    /// For an open support request, the counties that have this need. If the request joins another
    /// one, this describes the other.
    pub need: Option<crate::Need>,
    /// For an asset, equivalent entries and URLs. Lists up to 20 entries for each reason of
    /// equivalence (see `Equivalence::why`), and one entry per publisher.
    pub same_list: Vec<Equivalence>,
    /// All entries that describe the same product; `null` if this is the only one.
    #[serde(default)]
    pub solution: Option<crate::Solution>,
    /// Recalls of the entry and, for a service, of the software that it runs. Those in force come
    /// first. An all-clear is listed for 90 days. A use or mirror also lists unverified ones.
    #[serde(default)]
    pub recalls: Vec<crate::RecallInfo>,
    /// Changes since the version that this county adopted; `null` unless requested.
    pub diff: Option<Vec<Difference>>,
    /// Versions seen by this node, newest first.
    pub versions: Vec<VersionInfo>,
    /// The head that signs the entry.
    pub signed: SigningHead,
}

impl ShowData {
    /// Returns current adopters, followed by former ones.
    pub fn all_adopters(&self) -> impl Iterator<Item = &Adopter> {
        self.adopters_list.iter().chain(&self.ended_list)
    }

    /// Returns the most similar other county in the `rollout` or `operation` stage.
    #[must_use]
    pub fn closest_adopter(&self) -> Option<&Adopter> {
        let distance = |adopter: &Adopter| adopter.distance.unwrap_or(f64::INFINITY);
        self.adopters_list
            .iter()
            .filter(|adopter| adopter.publisher.admission != Admission::Own)
            .filter(|adopter| matches!(adopter.stage.as_str(), "rollout" | "operation"))
            .min_by(|a, b| distance(a).total_cmp(&distance(b)))
    }

    /// Returns the most significant judgement of each county, most significant first: failed
    /// pilots, independent evaluations, other results of evaluations and pilots, then the rest.
    /// Other judgements by the publisher's own county come last.
    #[must_use]
    pub fn findings(&self) -> Vec<&JudgementInfo> {
        self.partition_findings().0
    }

    /// Returns the judgements that [`Self::findings`] leaves out.
    #[must_use]
    pub fn further_findings(&self) -> Vec<&JudgementInfo> {
        self.partition_findings().1
    }

    fn partition_findings(&self) -> (Vec<&JudgementInfo>, Vec<&JudgementInfo>) {
        let significance = |note: &&JudgementInfo| {
            let state = note.state.as_deref();
            let has_failed =
                state == Some("aborted") || note.recommendation.as_deref() == Some("stop");
            (
                !has_failed,
                note.independent == Some(false),
                note.independent != Some(true),
                note.text.is_none(),
                note.kind == "feedback",
                state != Some("final"),
            )
        };
        let all = self.judgements_list.iter();
        let mut notes: Vec<_> = all.chain(&self.service_judgements_list).collect();
        // A municipality speaks for its county only if the county has published no judgement.
        notes.sort_by_key(|note| {
            let is_municipality = note.publisher.kind == crate::PublisherKind::Municipality;
            (is_municipality, significance(note))
        });
        let mut voices = std::collections::BTreeSet::new();
        let (mut first, further): (Vec<&JudgementInfo>, _) =
            (notes.into_iter()).partition(|&note| voices.insert(note.publisher.voice()));
        first.sort_by_key(significance);
        (first, further)
    }
}

/// Usage summary shown in entry lists.
#[derive(Clone, Debug, Default, Deserialize, JsonSchema, PartialEq, Serialize)]
#[serde(default)]
pub struct Usage {
    /// Reported costs.
    pub costs: CostSummary,
    /// Names of the counties that have it in operation, sorted.
    pub used_by: Vec<UntrustedText>,
    /// The publisher's contact.
    pub contact: Option<ContactInfo>,
    /// Whether the entry's stated end of maintenance has passed.
    #[serde(default)]
    pub maintenance_ended: bool,
}

/// A measure of a strategy.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct MeasureInfo {
    /// The part after `#` in a reference.
    pub id: String,
    pub title: UntrustedText,
    /// `planned`, `running`, `done` or `dropped`.
    pub state: String,
    /// Ids of the goals that it serves.
    pub goals: Vec<String>,
    pub budget_cents: Option<u64>,
    /// Entries that implement the measure, including pilots that refer to it.
    pub refs: Vec<RefInfo>,
}

/// An entry that another entry refers to.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct RefInfo {
    /// Reference of the entry, `county/slug`.
    #[serde(rename = "ref")]
    pub reference: String,
    /// Entry kind; `null` if the entry is not stored.
    pub kind: Option<String>,
    pub title: Option<UntrustedText>,
    pub state: Option<String>,
}

/// The office to contact. It is never a person.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct ContactInfo {
    /// `county/slug` of the entry that contains the contact.
    #[serde(rename = "ref")]
    pub reference: String,
    /// Name of the office.
    pub role: UntrustedText,
    pub email: UntrustedText,
    /// In international format.
    pub phone: Option<UntrustedText>,
    /// Never fetched by the node.
    pub url: Option<UntrustedText>,
}

/// An entry or URL that is equivalent to an asset.
#[derive(Clone, Debug, Default, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct Equivalence {
    /// `county/slug`; `null` for a URL.
    #[serde(rename = "ref")]
    pub reference: Option<String>,
    /// Never fetched by the node.
    pub url: Option<UntrustedText>,
    /// `null` unless the entry is stored.
    pub title: Option<UntrustedText>,
    /// `null` for a URL.
    #[serde(default)]
    pub publisher: Option<Publisher>,
    /// The side that declares the equivalence; `null` if only the repository matches.
    pub said_by: Option<DeclaredBy>,
    /// Whether both have the same repository.
    #[serde(default)]
    pub same_source: bool,
}

impl Equivalence {
    /// Returns the strongest evidence for the equivalence:
    ///
    /// - `both`: both entries declare it.
    /// - `source`: the entries have the same repository.
    /// - `this` or `other`: only that entry declares it.
    #[must_use]
    pub const fn why(&self) -> &'static str {
        match (self.said_by, self.same_source) {
            (Some(DeclaredBy::Both), _) => "both",
            (_, true) | (None, _) => "source",
            (Some(DeclaredBy::This), _) => "this",
            (Some(DeclaredBy::Other), _) => "other",
        }
    }
}

/// The side that declares two entries equivalent. Equivalence is confirmed only if both do.
#[derive(Clone, Copy, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum DeclaredBy {
    /// Both entries refer to each other.
    Both,
    /// Only this entry refers to the other one.
    This,
    /// Only the other entry refers to this one.
    Other,
}

/// A link of an entry.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct Link {
    /// Link relation type.
    pub rel: String,
    /// Never fetched by the node.
    pub url: UntrustedText,
    /// Text of the link.
    pub label: Option<UntrustedText>,
}

/// A county that uses an entry.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct Adopter {
    pub publisher: Publisher,
    /// Stage of the adoption, such as `operation`.
    pub stage: String,
    /// Day on which this stage began.
    pub since: Option<Day>,
    /// The publisher's version string for the version in use.
    pub version: Option<UntrustedText>,
    /// How much the adopter differs from this node's county; `null` unless the two are similar.
    pub distance: Option<f64>,
    #[serde(flatten)]
    pub experience: Experience,
}

/// What a county reports in its adoption of an entry.
#[derive(Clone, Debug, Default, Deserialize, JsonSchema, PartialEq, Serialize)]
#[serde(default)]
pub struct Experience {
    /// `county/slug` of the adoption.
    pub adoption_ref: String,
    /// SHA-256 of the adoption, 64 hex digits.
    pub digest: String,
    /// Time of its last signed change.
    pub updated: Option<Moment>,
    /// The stages that it went through, the earliest first.
    pub stages: Vec<StageDate>,
    /// Operating model, such as `it-provider`.
    pub operating_model: Option<String>,
    #[serde(flatten)]
    pub contract: Contract,
    /// The adopter's public note, in Markdown.
    pub note: Option<UntrustedText>,
    /// The adopter's costs. Only prices per inhabitant are scaled to this node's county.
    pub costs: Costs,
    pub contact: Option<ContactInfo>,
    /// Lessons learned, in Markdown.
    pub lessons: Option<UntrustedText>,
    /// Why the adoption ended, such as `cost`.
    pub ended_reason: Option<String>,
    /// `county/slug` of the replacement.
    pub replaced_by: Option<String>,
}

/// The beginning of a stage of an adoption.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct StageDate {
    /// The stage, such as `rollout`.
    pub stage: String,
    pub day: Day,
}

/// An evaluation of an entry.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct EvaluationInfo {
    /// `county/slug` of the evaluation.
    #[serde(rename = "ref")]
    pub reference: String,
    pub title: UntrustedText,
    /// Time of the last signed change.
    pub at: Moment,
}

/// A statement about an entry, made in an entry of another publisher.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct JudgementInfo {
    /// `county/slug` of the judgement.
    #[serde(rename = "ref")]
    pub reference: String,
    /// `evaluation`, `pilot` or `feedback`.
    pub kind: String,
    pub title: UntrustedText,
    pub publisher: Publisher,
    /// `null` for feedback.
    pub state: Option<String>,
    /// Time of the last signed change.
    pub at: Moment,
    /// `false` if the author or its client is the publisher of the judged entry, or is in the same
    /// county. Otherwise `true` for an evaluation, and `null` for other kinds. Other interests of
    /// the author are unknown.
    pub independent: Option<bool>,
    /// For a pilot, its recommendation.
    pub recommendation: Option<String>,
    /// For feedback, the surveyed group.
    pub audience: Option<String>,
    /// For feedback, the number of responses.
    pub responses: Option<u64>,
    /// Scores per criterion, from 1 (weak) to 5 (strong).
    pub scores: Map<String, Value>,
    /// Shortened findings, lessons or summary.
    pub text: Option<UntrustedText>,
    /// For an evaluation, its limitations.
    pub limits: Option<UntrustedText>,
    /// First day of a pilot or an evaluation.
    pub from: Option<Day>,
    /// Last day of a pilot or an evaluation.
    pub until: Option<Day>,
    /// SHA-256 of the statement, 64 hex digits.
    #[serde(default)]
    pub digest: String,
    /// Replies by the publisher of the judged entry.
    pub replies: Vec<ReplyInfo>,
    /// Number of further judgements from the same county that are not listed. Set on only one of
    /// the county's judgements.
    #[serde(default)]
    pub more: u64,
}

/// A reply to a judgement.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct ReplyInfo {
    /// `county/slug` of the reply.
    #[serde(rename = "ref")]
    pub reference: String,
    pub publisher: Publisher,
    pub text: UntrustedText,
}

/// A county that is similar to another one.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct SimilarCounty {
    pub publisher: Publisher,
    /// Dissimilarity; 0 means identical.
    pub distance: f64,
    /// Components of `distance`.
    pub parts: DistanceComponents,
    /// `county/slug` of the entries that it currently adopts.
    pub adopted: Vec<String>,
    /// Its size, compared with the county that is shown.
    pub size: Option<CountySize>,
}

/// The size of a county, compared with another one.
#[derive(Clone, Copy, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct CountySize {
    /// Number of inhabitants.
    pub population: u64,
    /// Inhabitants per km².
    pub density: f64,
    /// Population as a percentage of the other county's.
    pub population_percent: u64,
    /// Density as a percentage of the other county's.
    pub density_percent: u64,
}

/// The components of the distance between two counties.
#[derive(Clone, Copy, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct DistanceComponents {
    /// Distance in population.
    pub population: f64,
    /// Distance in population density.
    pub density: f64,
    /// Distance for being in another Land.
    pub land: f64,
    /// Distance in rural type; `null` if the types are not comparable.
    pub rural_type: Option<f64>,
}

/// A field that differs between the adopted version and the current one.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct Difference {
    /// The field, such as `version` or `costs[0].eur`.
    pub field: String,
    /// `null` if the field was added.
    pub before: Option<UntrustedText>,
    /// `null` if the field was removed.
    pub after: Option<UntrustedText>,
}

/// A version of an entry.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct VersionInfo {
    /// The publisher's version string.
    pub version: Option<UntrustedText>,
    /// Sequence number of the head that introduced it.
    pub seq: u64,
    /// When that head was issued.
    pub at: Option<Moment>,
}

/// The head that signs an entry.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct SigningHead {
    /// Epoch of the publisher's keys.
    pub epoch: u64,
    pub seq: u64,
    /// Digest of the head before; `null` for the first.
    pub prev: Option<String>,
    /// Merkle root of the catalog, 64 hex digits.
    pub root: String,
    /// Signing time.
    pub issued: Moment,
    /// Number of other counties whose heads witness this one; `null` if not counted.
    pub witnesses: Option<u64>,
}

impl Document for ShowData {
    const SCHEMA: &'static str = "kreisnetz.show/1";
}
