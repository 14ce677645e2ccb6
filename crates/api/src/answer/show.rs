//! `kreisnetz.show/1`: one entry in full.

use serde::{Deserialize, Serialize};
use serde_json::{Map, Value};

use super::Document;
use crate::{Admission, CostSummary, Costs, Day, Entry, File, Foreign, Moment, Publisher, Stated};

/// One entry in full.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub struct ShowData {
    /// The entry as in lists.
    #[serde(flatten)]
    pub entry: Entry,
    /// The description, in Markdown.
    pub description: Option<Foreign>,
    /// The fields of its kind, as its schema names them.
    pub body: Map<String, Value>,
    /// Whom to ask: the office that the entry names, else that of its publisher's profile; `null`
    /// where neither names one.
    pub contact: Option<ContactNote>,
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
    /// What it would cost this county.
    #[serde(default)]
    pub costs: CostSummary,
    /// `county/slug` of an entry that is worth comparing it with.
    pub alternative: Option<String>,
    /// What was found about it.
    pub evaluations_list: Vec<EvaluationNote>,
    /// What evaluations, pilots and feedback say of it; the latest first.
    pub judgements_list: Vec<JudgementNote>,
    /// For an asset, the same about services that its publisher and its adopters run on it.
    #[serde(default)]
    pub service_judgements_list: Vec<JudgementNote>,
    /// What speaks for it beside its publisher's word: `own-operation`, `piloted`, `adopted`,
    /// `evaluated`.
    pub evidence: Vec<String>,
    /// What it takes, as those say who use it; `null` where nobody says.
    pub stated: Option<Stated>,
    /// For a county: the counties most like it, and what they adopted.
    pub similar_list: Vec<SimilarCounty>,
    /// For another county: its size, compared with this node's county.
    pub size: Option<CountySize>,
    /// Of a strategy, its measures with what carries them out.
    pub measures_list: Vec<MeasureNote>,
    /// Of a support offer the requests that it fits, of a request the offers.
    pub matches_list: Vec<MatchNote>,
    /// Of an asset, the entries and addresses that are the same thing, and why; of entries at most
    /// 20 for each reason, one a publisher.
    pub same_list: Vec<SameNote>,
    /// What changed since the version that this county adopted; `null` unless it was asked for.
    pub diff: Option<Vec<Difference>>,
    /// Its versions, newest first, as far as this node has seen them.
    pub versions: Vec<VersionNote>,
    /// The head that signs it.
    pub signed: Signed,
}

impl ShowData {
    /// Returns all adopters, those that stopped last.
    pub fn all_adopters(&self) -> impl Iterator<Item = &Adopter> {
        self.adopters_list.iter().chain(&self.ended_list)
    }

    /// Returns the other county that is most like this one among those that run the entry or are
    /// rolling it out.
    #[must_use]
    pub fn closest_adopter(&self) -> Option<&Adopter> {
        let distance = |adopter: &Adopter| adopter.distance.unwrap_or(f64::INFINITY);
        self.adopters_list
            .iter()
            .filter(|adopter| adopter.publisher.admission != Admission::Own)
            .filter(|adopter| matches!(adopter.stage.as_str(), "rollout" | "operation"))
            .min_by(|a, b| distance(a).total_cmp(&distance(b)))
    }

    /// Returns all judgements, the weightiest first: failed pilots, independent evaluations, other
    /// results of evaluations and pilots, then the rest.
    #[must_use]
    pub fn findings(&self) -> Vec<&JudgementNote> {
        let mut notes: Vec<_> = self
            .judgements_list
            .iter()
            .chain(&self.service_judgements_list)
            .collect();
        notes.sort_by_key(|note| {
            let state = note.state.as_deref();
            let has_failed =
                state == Some("aborted") || note.recommendation.as_deref() == Some("stop");
            (
                !has_failed,
                note.independent != Some(true),
                note.text.is_none(),
                note.kind == "feedback",
                state != Some("final"),
            )
        });
        notes
    }
}

/// What lists say about the use of an entry.
#[derive(Clone, Debug, Default, Deserialize, PartialEq, Serialize)]
#[serde(default)]
pub struct Usage {
    /// What it would cost this county.
    pub costs: CostSummary,
    /// Names of the counties that have it in operation, sorted.
    pub used_by: Vec<Foreign>,
    /// Whom to ask at its publisher.
    pub contact: Option<ContactNote>,
    /// Whether the last day of maintenance that the entry states has passed.
    #[serde(default)]
    pub maintenance_ended: bool,
}

/// A measure of a strategy.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub struct MeasureNote {
    /// Its id, the part behind `#` of a reference.
    pub id: String,
    /// Title of the measure.
    pub title: Foreign,
    /// `planned`, `running`, `done` or `dropped`.
    pub state: String,
    /// Ids of the goals that it serves.
    pub goals: Vec<String>,
    /// Budget of the measure in cents.
    pub budget_cents: Option<u64>,
    /// What carries it out, pilots that name the measure among them.
    pub refs: Vec<RefNote>,
}

/// An entry that another entry refers to.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub struct RefNote {
    /// Reference of the entry, `county/slug`.
    #[serde(rename = "ref")]
    pub reference: String,
    /// Its kind; `null` where it is not held.
    pub kind: Option<String>,
    /// Title of the entry.
    pub title: Option<Foreign>,
    /// State of the entry.
    pub state: Option<String>,
}

/// An offer that matches a request, or a request that matches an offer.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub struct MatchNote {
    /// Reference of the entry, `county/slug`.
    #[serde(rename = "ref")]
    pub reference: String,
    /// Title of the entry.
    pub title: Foreign,
    /// Who offers or asks.
    pub publisher: Publisher,
    /// Forms of support that both name.
    pub forms: Vec<String>,
    /// Fields of action that both name.
    pub topics: Vec<String>,
    /// Number of entries that both are about.
    pub about: u64,
    /// Last day on which the offer or request is valid.
    pub until: Option<Day>,
}

/// The office to contact. It is never a person.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub struct ContactNote {
    /// `county/slug` of the entry that names it.
    #[serde(rename = "ref")]
    pub reference: String,
    /// Name of the office.
    pub role: Foreign,
    /// Mailbox of the office.
    pub email: Foreign,
    /// Its telephone number, international.
    pub phone: Option<Foreign>,
    /// Its web page; never fetched.
    pub url: Option<Foreign>,
}

/// Another entry or address that describes the same thing as an asset.
#[derive(Clone, Debug, Default, Deserialize, PartialEq, Serialize)]
pub struct SameNote {
    /// `county/slug`; `null` for an address.
    #[serde(rename = "ref")]
    pub reference: Option<String>,
    /// The address; never fetched.
    pub url: Option<Foreign>,
    /// Its title, where the entry is held.
    pub title: Option<Foreign>,
    /// Who publishes it, where it is an entry.
    #[serde(default)]
    pub publisher: Option<Publisher>,
    /// Who says so; `null` where neither does, and only the source code is the same.
    pub said_by: Option<SaidBy>,
    /// Whether both name the same repository.
    #[serde(default)]
    pub same_source: bool,
}

impl SameNote {
    /// Returns what the strongest reason is called: `both`, `source`, `this` or `other`.
    #[must_use]
    pub const fn why(&self) -> &'static str {
        match (self.said_by, self.same_source) {
            (Some(SaidBy::Both), _) => "both",
            (_, true) | (None, _) => "source",
            (Some(SaidBy::This), _) => "this",
            (Some(SaidBy::Other), _) => "other",
        }
    }
}

/// The side that says that two entries describe the same thing. Both must say so for it to be
/// agreed.
#[derive(Clone, Copy, Debug, Deserialize, Eq, PartialEq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum SaidBy {
    /// Both entries refer to each other.
    Both,
    /// The entry that is shown.
    This,
    /// Only the other entry refers to this one.
    Other,
}

/// A link of an entry.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub struct Link {
    /// What it leads to.
    pub rel: String,
    /// The address; never fetched.
    pub url: Foreign,
    /// Text of the link.
    pub label: Option<Foreign>,
}

/// A county that uses an entry.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub struct Adopter {
    /// The publisher.
    pub publisher: Publisher,
    /// Stage of the adoption, such as `operation`.
    pub stage: String,
    /// Since when at this stage.
    pub since: Option<Day>,
    /// Version in use, as its publisher calls it.
    pub version: Option<Foreign>,
    /// How much it differs from this node's county, 0 or more; `null` where that is not known.
    pub distance: Option<f64>,
    /// What it reports.
    #[serde(flatten)]
    pub experience: Experience,
}

/// What a county reports in its adoption of an entry.
#[derive(Clone, Debug, Default, Deserialize, PartialEq, Serialize)]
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
    /// Who runs it, such as `it-provider`.
    pub operating_model: Option<String>,
    /// Its figures, worked out for this node's county.
    pub costs: Costs,
    /// Whom to ask there.
    pub contact: Option<ContactNote>,
    /// What it has learned, in Markdown.
    pub lessons: Option<Foreign>,
    /// Why it stopped, such as `cost`.
    pub ended_reason: Option<String>,
    /// `county/slug` of what it uses instead.
    pub replaced_by: Option<String>,
}

/// The beginning of a stage of an adoption.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub struct StageDate {
    /// The stage, such as `rollout`.
    pub stage: String,
    /// Its first day.
    pub day: Day,
}

/// An evaluation of an entry.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub struct EvaluationNote {
    /// `county/slug` of the evaluation.
    #[serde(rename = "ref")]
    pub reference: String,
    /// Title of the entry.
    pub title: Foreign,
    /// Time of the last signed change.
    pub at: Moment,
}

/// A statement about an entry, made in an entry of another publisher.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub struct JudgementNote {
    /// `county/slug` of what says it.
    #[serde(rename = "ref")]
    pub reference: String,
    /// `evaluation`, `pilot` or `feedback`.
    pub kind: String,
    /// Title of the entry.
    pub title: Foreign,
    /// Publisher of the statement.
    pub publisher: Publisher,
    /// Its state; feedback has none.
    pub state: Option<String>,
    /// Time of the last signed change.
    pub at: Moment,
    /// Of an evaluation, whether neither author nor client publishes what it is about.
    pub independent: Option<bool>,
    /// Of a pilot, what it recommends.
    pub recommendation: Option<String>,
    /// Of feedback, who answered.
    pub audience: Option<String>,
    /// Of feedback, how many answered.
    pub responses: Option<u64>,
    /// Scores by criterion, 1 weak to 5 strong.
    pub scores: Map<String, Value>,
    /// Findings, lessons or summary, in short.
    pub text: Option<Foreign>,
    /// Of an evaluation, the limits of what it says.
    pub limits: Option<Foreign>,
    /// First day of a pilot or an evaluation.
    pub from: Option<Day>,
    /// Its last day.
    pub until: Option<Day>,
    /// SHA-256 of the statement, 64 hex digits.
    #[serde(default)]
    pub digest: String,
    /// What the publisher of the entry answers.
    pub replies: Vec<ReplyNote>,
}

/// A reply to a judgement.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub struct ReplyNote {
    /// `county/slug` of the reply.
    #[serde(rename = "ref")]
    pub reference: String,
    /// Publisher of the reply.
    pub publisher: Publisher,
    /// Text of the reply.
    pub text: Foreign,
}

/// A county that is similar to another one.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub struct SimilarCounty {
    /// The similar county.
    pub publisher: Publisher,
    /// How far it is from being the same; 0 is the same.
    pub distance: f64,
    /// What the distance consists of.
    pub parts: SimilarParts,
    /// `county/slug` of what it adopted and has not ended.
    pub adopted: Vec<String>,
    /// Its size, compared with the county that is shown.
    pub size: Option<CountySize>,
}

/// The size of a county, compared with another one.
#[derive(Clone, Copy, Debug, Deserialize, PartialEq, Serialize)]
pub struct CountySize {
    /// Number of inhabitants.
    pub population: u64,
    /// Inhabitants per km².
    pub density: f64,
    /// Its population in per cent of the other county's.
    pub population_percent: u64,
    /// Its density in per cent of the other county's.
    pub density_percent: u64,
}

/// The components of the distance between two counties.
#[derive(Clone, Copy, Debug, Deserialize, PartialEq, Serialize)]
pub struct SimilarParts {
    /// Distance in population.
    pub population: f64,
    /// Distance in population density.
    pub density: f64,
    /// Distance for being in another Land.
    pub land: f64,
    /// Of the rural type; `null` where it cannot be compared.
    pub rural_type: Option<f64>,
}

/// A field that differs between the adopted version and the current one.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub struct Difference {
    /// The field, such as `version` or `costs[0].eur`.
    pub field: String,
    /// What it said; `null` where it is new.
    pub before: Option<Foreign>,
    /// What it says; `null` where it is gone.
    pub after: Option<Foreign>,
}

/// A version of an entry.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub struct VersionNote {
    /// What the publisher calls it.
    pub version: Option<Foreign>,
    /// Number of the head that brought it.
    pub seq: u64,
    /// When that head was issued.
    pub at: Option<Moment>,
}

/// The head that signs an entry.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub struct Signed {
    /// Epoch of the publisher's keys.
    pub epoch: u64,
    /// Number of the head.
    pub seq: u64,
    /// Digest of the head before; `null` for the first.
    pub prev: Option<String>,
    /// Merkle root of the catalog, 64 hex digits.
    pub root: String,
    /// When it was signed.
    pub issued: Moment,
    /// Number of other counties whose heads name it; `null` where not counted.
    pub witnesses: Option<u64>,
}

impl Document for ShowData {
    const SCHEMA: &'static str = "kreisnetz.show/1";
}
