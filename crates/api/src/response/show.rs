//! `kreisnetz.show/1`: one entry in full.

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use serde_json::{Map, Value};

use super::Document;
use crate::{
    Admission, Contract, CostSummary, Costs, Day, Difference, Entry, File, Moment, Publisher,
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
    /// Number of members that store the files; `null` if not checked in the last 30 days.
    pub copies: Option<crate::Copies>,
    /// The counties that use the entry.
    pub adopters_list: Vec<Adopter>,
    /// The counties that stopped using the entry.
    #[serde(default)]
    pub ended_list: Vec<Adopter>,
    /// Reported costs.
    #[serde(default)]
    pub costs: CostSummary,
    /// Service offers and procurement documents for the solution.
    #[serde(flatten)]
    pub sourcing: Sourcing,
    /// `county/slug` of another entry that is worth comparing with this one.
    pub alternative: Option<String>,
    pub evaluations_list: Vec<EvaluationInfo>,
    /// Evaluations, pilots and feedback, newest first. At most five per county.
    pub judgements_list: Vec<JudgementInfo>,
    /// Evaluations, pilots and feedback about services that use this asset. A service is included
    /// only if the asset's publisher or an adopter operates it.
    #[serde(default)]
    pub service_judgements_list: Vec<JudgementInfo>,
    /// The kinds of evidence that the solution works: any of `own-operation`, `piloted`, `adopted`
    /// and `evaluated`.
    pub evidence: Vec<String>,
    /// The most similar counties and their adoptions, if the entry is a county profile.
    pub similar_list: Vec<SimilarCounty>,
    /// Size of the county relative to this node's county. Only set for county profiles.
    pub size: Option<CountySize>,
    /// For a strategy, its measures and the entries that implement them.
    pub measures_list: Vec<MeasureInfo>,
    /// The matches for an open support request or offer.
    pub matches_list: Vec<crate::MatchInfo>,
    /// The counties that have made or joined this support request, if it is open. If this request
    /// joins another one, lists the counties of that request instead.
    pub need: Option<crate::Need>,
    /// Entries and URLs that describe the same asset.
    ///
    /// The list has at most one entry per publisher, and at most 20 entries for each value of
    /// `Equivalence::why`.
    pub same_list: Vec<Equivalence>,
    /// All entries that describe the same product; `null` if this is the only one.
    #[serde(default)]
    pub solution: Option<crate::Solution>,
    /// Recalls that may affect the entry, with active ones first. A lifted recall stays listed for
    /// 90 days.
    ///
    /// For a service, recalls of its underlying software are included. For a third-party product or
    /// a mirrored entry, unverified recalls are included.
    #[serde(default)]
    pub recalls: Vec<crate::RecallInfo>,
    /// Changes since the version that this county adopted; `null` unless requested.
    pub diff: Option<Vec<Difference>>,
    /// Versions seen by this node, newest first.
    pub versions: Vec<VersionInfo>,
    /// The signed head of the catalog that contains the entry.
    pub signed: SigningHead,
}

impl ShowData {
    /// Returns current adopters, followed by former ones.
    pub fn all_adopters(&self) -> impl Iterator<Item = &Adopter> {
        self.adopters_list.iter().chain(&self.ended_list)
    }

    /// Returns the adopter that is most similar to this node's county. Considers only other
    /// counties that are operating or rolling out the solution.
    pub fn closest_adopter(&self) -> Option<&Adopter> {
        let distance = |adopter: &Adopter| adopter.distance.unwrap_or(f64::INFINITY);
        self.adopters_list
            .iter()
            .filter(|adopter| adopter.publisher.admission != Admission::Own)
            .filter(|adopter| matches!(adopter.stage.as_str(), "rollout" | "operation"))
            .min_by(|a, b| distance(a).total_cmp(&distance(b)))
    }

    /// Returns each county's most significant evaluation, pilot or feedback.
    ///
    /// Failed pilots come first, followed by independent evaluations.
    pub fn findings(&self) -> Vec<&JudgementInfo> {
        self.partition_findings().0
    }

    /// Returns the evaluations, pilots and feedback that [`Self::findings`] omits.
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

/// Summary of who uses an entry and what it costs, as shown in entry lists.
#[derive(Clone, Debug, Default, Deserialize, JsonSchema, PartialEq, Serialize)]
#[serde(default)]
pub struct Usage {
    /// Reported costs.
    pub costs: CostSummary,
    /// Sorted names of the counties that operate the solution.
    pub used_by: Vec<UntrustedText>,
    /// The publisher's contact.
    pub contact: Option<ContactInfo>,
    /// Whether the entry's stated end of maintenance has passed.
    #[serde(default)]
    pub maintenance_ended: bool,
}

/// A measure, which is one planned action in a county's strategy.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct MeasureInfo {
    /// Id of the measure within its strategy.
    pub id: String,
    pub title: UntrustedText,
    /// `planned`, `running`, `done` or `dropped`.
    pub state: String,
    /// Ids of the strategy goals that the measure serves.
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

/// Contact details of an office.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct ContactInfo {
    /// `county/slug` of the entry that contains the contact.
    #[serde(rename = "ref")]
    pub reference: String,
    /// Name of the office to contact.
    pub role: UntrustedText,
    pub email: UntrustedText,
    /// Phone number in international format.
    pub phone: Option<UntrustedText>,
    /// URL of the office's web page. The node never fetches it.
    pub url: Option<UntrustedText>,
}

/// An entry or URL that describes the same asset.
#[derive(Clone, Debug, Default, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct Equivalence {
    /// Reference (`county/slug`) to the equivalent entry; `null` if the equivalent is a URL.
    #[serde(rename = "ref")]
    pub reference: Option<String>,
    /// The equivalent URL. The node never fetches it.
    pub url: Option<UntrustedText>,
    /// Title of the equivalent entry; `null` if this node does not store the entry.
    pub title: Option<UntrustedText>,
    /// Publisher of the equivalent entry; `null` if the equivalent is a URL.
    #[serde(default)]
    pub publisher: Option<Publisher>,
    /// Which entry declares the equivalence; `null` if the entries only share a repository.
    pub said_by: Option<DeclaredBy>,
    /// Whether the two entries have the same source repository.
    #[serde(default)]
    pub same_source: bool,
}

impl Equivalence {
    /// Returns the reason for the equivalence.
    ///
    /// - `both`: both entries declare it.
    /// - `source`: the entries have the same repository.
    /// - `this` or `other`: only one entry declares it.
    pub const fn why(&self) -> &'static str {
        match (self.said_by, self.same_source) {
            (Some(DeclaredBy::Both), _) => "both",
            (_, true) | (None, _) => "source",
            (Some(DeclaredBy::This), _) => "this",
            (Some(DeclaredBy::Other), _) => "other",
        }
    }
}

/// For two equivalent entries, indicates which of them declares the equivalence.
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

/// A URL that an entry links to.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct Link {
    /// Link relation type.
    pub rel: String,
    /// Target of the link. The node never fetches it.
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
    /// Version that the adopter uses. The label is chosen by the entry's publisher.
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
    /// Time of the last signed change to the adoption.
    pub updated: Option<Moment>,
    /// The stages that the adoption has gone through, earliest first.
    pub stages: Vec<StageDate>,
    /// Operating model, such as `it-provider`.
    pub operating_model: Option<String>,
    #[serde(flatten)]
    pub contract: Contract,
    /// The adopter's public note, in Markdown.
    pub note: Option<UntrustedText>,
    /// The costs that the adopter reports. Prices per inhabitant use this county's population.
    pub costs: Costs,
    pub contact: Option<ContactInfo>,
    /// Lessons learned, in Markdown.
    pub lessons: Option<UntrustedText>,
    /// Why the adoption ended, such as `cost`.
    pub ended_reason: Option<String>,
    /// Reference (`county/slug`) to the entry that the county uses instead.
    pub replaced_by: Option<String>,
}

/// The day on which an adoption entered a stage.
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

/// An evaluation, a pilot report or user feedback about an entry.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct JudgementInfo {
    /// `county/slug` of the evaluation, pilot or feedback.
    #[serde(rename = "ref")]
    pub reference: String,
    /// `evaluation`, `pilot` or `feedback`.
    pub kind: String,
    pub title: UntrustedText,
    pub publisher: Publisher,
    /// Lifecycle state of the evaluation or pilot; `null` for feedback.
    pub state: Option<String>,
    /// Time of the last signed change.
    pub at: Moment,
    /// Whether the author is independent of the assessed entry's publisher.
    ///
    /// It is `false` if the author or commissioning party is that publisher or belongs to the same
    /// county. Otherwise it is `true` for an evaluation, and `null` for a pilot or feedback. Other
    /// conflicts of interest are not detected.
    pub independent: Option<bool>,
    /// For a pilot, its recommendation.
    pub recommendation: Option<String>,
    /// The group that was surveyed. Applies only to feedback.
    pub audience: Option<String>,
    /// For feedback, the number of responses.
    pub responses: Option<u64>,
    /// Scores per criterion, from 1 (weak) to 5 (strong).
    pub scores: Map<String, Value>,
    /// An excerpt from the findings, lessons or summary.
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
    /// Replies by the publisher of the assessed entry.
    pub replies: Vec<ReplyInfo>,
    /// Number of this county's assessments that are omitted from the list. The number is reported
    /// on only one of the county's listed assessments.
    #[serde(default)]
    pub more: u64,
}

/// A reply to an evaluation, a pilot report or feedback.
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
    /// References (`county/slug`) to the entries that the county has adopted.
    pub adopted: Vec<String>,
    /// Size of the similar county relative to the shown county.
    pub size: Option<CountySize>,
}

/// A county's population and density, both absolute and relative to another county.
#[derive(Clone, Copy, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct CountySize {
    /// Number of inhabitants.
    pub population: u64,
    /// Inhabitants per km².
    pub density: f64,
    /// Population as a percentage of the other county's population.
    pub population_percent: u64,
    /// Population density as a percentage of the other county's density.
    pub density_percent: u64,
}

/// Breakdown of the distance between two counties, which measures how dissimilar they are.
#[derive(Clone, Copy, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct DistanceComponents {
    /// Distance due to the difference in population.
    pub population: f64,
    /// Component of the distance that reflects the difference in population density.
    pub density: f64,
    /// Extra distance that applies if the counties are in different federal states.
    pub land: f64,
    /// Distance due to the difference in rural area type; `null` if the counties' types cannot be
    /// compared.
    pub rural_type: Option<f64>,
}

/// A version of an entry.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct VersionInfo {
    /// The publisher's version string.
    pub version: Option<UntrustedText>,
    /// Sequence number of the catalog in which this version appeared.
    pub seq: u64,
    /// Time at which this version of the entry was signed.
    pub at: Option<Moment>,
}

/// The signed head of the catalog that contains an entry.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct SigningHead {
    /// Epoch of the publisher's signing key.
    pub epoch: u64,
    pub seq: u64,
    /// Digest of the preceding catalog head; `null` for the first head.
    pub prev: Option<String>,
    /// Merkle root of the catalog, 64 hex digits.
    pub root: String,
    /// Signing time.
    pub issued: Moment,
}

impl Document for ShowData {
    const SCHEMA: &'static str = "kreisnetz.show/1";
}
