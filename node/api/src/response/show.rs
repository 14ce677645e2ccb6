//! `kreisnetz.show/1`: one entry in full.

use kreisnetz_entries::kind::EntryKind;
use kreisnetz_entries::reference::EntryName;
use kreisnetz_entries::schema::FieldName;
use kreisnetz_entries::vocabulary::{AssetType, PACKAGE_ROLE};
use kreisnetz_entries::vocabulary::{ReportType, Stage};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use serde_json::{Map, Value};

use super::Document;
use crate::i18n::Label;
use crate::{
    Admission, CostSummary, Costs, Day, Difference, Entry, File, Moment, Publisher, Related,
    TaskInfo, UntrustedText,
};

/// One entry in full.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct ShowData {
    #[serde(flatten)]
    pub entry: Entry,
    /// The description, in Markdown.
    pub description: Option<UntrustedText>,
    /// The README of software that has no description, if this node holds it.
    pub readme: Option<Readme>,
    /// Kind-specific fields, keyed as in the schema.
    pub body: Map<String, Value>,
    /// The entry's contact, falling back to the one in the publisher's profile.
    pub contact: Option<ContactInfo>,
    /// Links to websites, documentation and source code.
    pub links: Vec<Link>,
    /// The files of an asset.
    #[serde(rename = "files_list")]
    pub files: Vec<File>,
    /// The path that the entry lists as its first documentation, or the only one that it lists.
    pub first_file: Option<UntrustedText>,
    /// The counties that use the entry.
    pub adopters_list: Vec<Adopter>,
    /// Sorted names of the counties that have it in operation.
    pub used_by: Vec<UntrustedText>,
    /// The counties that stopped using the entry.
    pub ended_list: Vec<Adopter>,
    /// Reported costs.
    pub costs: CostSummary,
    pub tasks_list: Vec<TaskInfo>,
    /// At most four for each county.
    pub related_list: Vec<Related>,
    /// The reports about the entry, newest first. At most five for each county.
    pub reports_list: Vec<ReportInfo>,
    /// The most similar counties and their adoptions, if the entry is a county profile.
    pub similar_list: Vec<SimilarCounty>,
    /// Size of the county relative to this node's county. Only set for county profiles.
    pub size: Option<CountySize>,

    /// The recalls of this release, with active ones first. A lifted recall stays listed for 90 days.
    pub recalls: Vec<crate::RecallInfo>,
    /// The recalls of other releases.
    pub other_recalls: Vec<crate::RecallInfo>,
    /// The messages with an open warning about this entry or, if it is ours, about what it builds on.
    pub unresolved: Vec<crate::InboxItem>,
    pub own_use: OwnUse,
    /// Changes since the version that this county adopted; `null` unless requested.
    pub diff: Option<Vec<Difference>>,
    /// The releases and files behind `diff`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub update: Option<crate::Update>,
    /// The releases of an asset, newest first.
    pub releases: Vec<crate::ReleaseInfo>,
    /// The ID of the release that is shown, if the request has named one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub pinned: Option<String>,
    /// Why the files that are shown cannot be downloaded here. Omitted if they can.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub withheld: Option<Withheld>,
    /// The signed head of the catalog that contains the entry.
    pub signed: SigningHead,
    /// Why the signature counts.
    pub trust: TrustChain,
}

/// A file or folder as an entry names it.
#[derive(Clone, Copy, Debug)]
pub struct StatedFile<'a> {
    pub path: &'a str,
    pub role: &'a str,
    /// The label in each language, or `null`.
    pub label: &'a Value,
}

/// How this county uses an entry.
#[derive(Clone, Copy, Debug, Default, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum OwnUse {
    /// It has no adoption of the entry, or has ended it.
    #[default]
    None,
    Current,
    /// It uses another release than the one on offer.
    Outdated,
}

/// Why a node does not hand out the files of an entry.
#[derive(Clone, Copy, Debug, Deserialize, Eq, JsonSchema, Label, PartialEq, Serialize)]
#[serde(rename_all = "snake_case")]
#[label(explanation = "web-withheld-{}")]
pub enum Withheld {
    /// They are recalled or blocked, or their publisher is no longer a member.
    Objection,
    /// All releases are set aside, and the request names none.
    AllAside,
    /// They are on offer again, but this county has not ended its warning about them.
    OpenWarning,
}

impl ShowData {
    pub const fn can_download(&self) -> bool {
        self.withheld.is_none()
    }

    /// Returns the reference with the release that the request has named, if any.
    pub fn pinned_reference(&self) -> String {
        match &self.pinned {
            Some(id) => format!("{}@{id}", self.entry.reference),
            None => self.entry.reference.to_string(),
        }
    }

    pub fn field(&self, name: FieldName) -> Option<&Value> {
        self.body.get(name.as_str())
    }

    /// Returns the path of the README, if this is software that has one.
    pub fn readme_path(&self) -> Option<&str> {
        self.field(FieldName::Readme)?.as_str()
    }

    pub fn stated_files(&self) -> impl Iterator<Item = StatedFile<'_>> {
        let files = self.field(FieldName::Files).and_then(Value::as_array);
        files.into_iter().flatten().filter_map(|file| {
            Some(StatedFile {
                path: file["path"].as_str()?,
                role: file["role"].as_str()?,
                label: &file["label"],
            })
        })
    }

    /// Returns the paths of the files that are ready to install.
    pub fn packages(&self) -> impl Iterator<Item = &str> {
        let packages = self.stated_files().filter(|file| file.role == PACKAGE_ROLE);
        packages.map(|file| file.path)
    }

    /// Whether this is software with files that does not say what it takes to run.
    pub fn lacks_requirements(&self) -> bool {
        self.entry.asset_type() == Some(AssetType::Software)
            && self.entry.files.is_some()
            && self.field(FieldName::Requirements).is_none()
    }

    /// Returns the entry that an adoption or a recall is about.
    pub fn about(&self) -> Option<EntryName> {
        self.field(FieldName::About)?["ref"].as_str()?.parse().ok()
    }

    /// Returns the first asset that a service uses.
    pub fn runs_on(&self) -> Option<EntryName> {
        self.field(FieldName::Uses)?[0]["ref"]
            .as_str()?
            .parse()
            .ok()
    }

    pub fn deadline(&self) -> Option<Day> {
        self.field(FieldName::Deadline)?.as_str()?.parse().ok()
    }

    /// Returns what a programme grants, in cents.
    pub fn amount(&self) -> Option<u64> {
        self.field(FieldName::Amount)?.as_u64()
    }

    pub fn recommendation(&self) -> Option<&str> {
        self.field(FieldName::Recommendation)?.as_str()
    }

    pub fn privacy(&self) -> Option<&str> {
        self.field(FieldName::Privacy)?.as_str()
    }

    /// Whether the entry states that nobody maintains it.
    pub fn is_unmaintained(&self) -> bool {
        self.field(FieldName::Maintenance)
            .is_some_and(|maintenance| maintenance["type"] == "none")
    }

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
            .filter(|adopter| Some(&adopter.publisher) != self.entry.author())
            .filter(|adopter| adopter.stage.is_acquired())
            .min_by(|a, b| distance(a).total_cmp(&distance(b)))
    }

    /// Returns the reports, split into the most significant one of each county and the rest.
    ///
    /// Reports that advise against the solution come first, and those of its maker last.
    pub fn findings(&self) -> (Vec<&ReportInfo>, Vec<&ReportInfo>) {
        let significance = |report: &&ReportInfo| {
            (
                !report.advises_against(),
                report.is_by_maker,
                report.report_type != ReportType::Evaluation,
            )
        };

        let mut reports: Vec<_> = self.reports_list.iter().collect();
        reports.sort_by_key(significance);

        let mut authors = std::collections::BTreeSet::new();
        reports
            .into_iter()
            .partition(|&report| authors.insert(&report.publisher.id))
    }
}

/// The file that introduces a piece of software. It is not part of the catalog.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct Readme {
    /// Relative path in the asset. Its extension says whether the text is Markdown.
    pub path: UntrustedText,
    pub text: UntrustedText,
}

/// Summary of who uses an entry and what it costs, as shown in entry lists.
#[derive(Clone, Debug, Default, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct Usage {
    /// Reported costs.
    pub costs: CostSummary,
    /// Sorted names of the counties that operate the solution.
    pub used_by: Vec<UntrustedText>,
    /// The publisher's contact.
    pub contact: Option<ContactInfo>,
    /// Whether the entry's stated end of maintenance has passed.
    pub maintenance_ended: bool,
}

/// An entry that another entry refers to.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct RefInfo {
    /// Reference of the entry, `county/slug`.
    #[serde(rename = "ref")]
    pub reference: EntryName,
    /// Entry kind; `null` if the entry is not stored.
    pub kind: Option<EntryKind>,
    pub title: Option<UntrustedText>,
}

/// Contact details of an office.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct ContactInfo {
    /// `county/slug` of the entry that contains the contact.
    #[serde(rename = "ref")]
    pub reference: EntryName,
    /// Name of the office to contact.
    pub role: UntrustedText,
    pub email: UntrustedText,
    /// Phone number, as it was typed.
    pub phone: Option<UntrustedText>,
    /// URL of the office's web page. The node never fetches it.
    pub url: Option<UntrustedText>,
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

/// A county that uses an entry, and what it says in its adoption.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct Adopter {
    pub publisher: Publisher,
    pub inhabitants: Option<u64>,
    /// How much the adopter differs from this node's county; `null` unless the two are similar.
    pub distance: Option<f64>,
    /// `county/slug` of the adoption.
    pub adoption_ref: EntryName,

    /// Time of the last signed change to the adoption.
    pub updated: Moment,
    pub stage: Stage,
    /// Whether the adopted entry is a document. The stage `operation` then means that it is reused.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub is_document: bool,
    /// Day on which this stage began.
    pub since: Option<Day>,
    /// Whether the entry has an open recall. Which release the county uses is not public.
    pub recalled: bool,
    /// Operating model, such as `it-provider`.
    pub operating_model: Option<String>,
    /// The organisation that operates or supplies the solution.
    pub provider: Option<UntrustedText>,
    pub costs: Costs,
    /// Effort in person-days.
    pub effort_days: Option<u64>,
    /// The description of the adoption, in Markdown.
    pub note: Option<UntrustedText>,
    /// In Markdown.
    pub experience: Option<UntrustedText>,
    pub contact: Option<ContactInfo>,
}

/// A report about an entry.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct ReportInfo {
    /// `county/slug` of the report.
    #[serde(rename = "ref")]
    pub reference: EntryName,
    /// The type, as the author chose it.
    #[serde(rename = "type")]
    pub report_type: ReportType,
    pub title: UntrustedText,
    pub publisher: Publisher,
    /// Whether the author belongs to the county that offers the entry.
    pub is_by_maker: bool,
    /// Title of the service that the report is about, if it stands beside that service's software.
    pub service: Option<UntrustedText>,
    /// Time of the last signed change.
    pub at: Moment,
    /// The summary, or else the description.
    pub text: Option<UntrustedText>,
    pub recommendation: Option<String>,
    pub participants: Option<u64>,
    pub limits: Option<UntrustedText>,
    pub from: Option<Day>,
    pub until: Option<Day>,

    /// Number of this county's reports that are omitted from the list. It is given with the first.
    pub more: u64,
}

impl ReportInfo {
    /// Whether the report recommends giving the solution up.
    pub fn advises_against(&self) -> bool {
        self.recommendation.as_deref() == Some("stop")
    }
}

/// A county that is similar to another one.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct SimilarCounty {
    pub publisher: Publisher,
    /// Dissimilarity; 0 means identical.
    pub distance: f64,
    /// Components of `distance`.
    pub parts: DistanceComponents,
    /// References (`county/slug`) to the entries that the county has in operation.
    pub adopted: Vec<EntryName>,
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

/// The way from a catalog's signature to the charter.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct TrustChain {
    /// The key that signed the catalog, 64 hex digits.
    pub signing_key: String,
    /// Check digits of the identity whose root key authorised that key.
    pub check_digits: String,
    pub basis: MembershipBasis,
    pub vouchers: Vec<Publisher>,
    pub charter_version: u64,
    pub charter_check_digits: String,
}

/// Why a publisher is a member.
#[derive(Clone, Copy, Debug, Deserialize, Eq, JsonSchema, Label, PartialEq, Serialize)]
#[serde(rename_all = "snake_case")]
#[label(label = "show-basis-{}")]
pub enum MembershipBasis {
    Trustee,
    /// The charter names it, but not as a trustee.
    Charter,
    Vouches,
    /// It is not a member.
    None,
}

impl Document for ShowData {
    const SCHEMA: &'static str = "kreisnetz.show/1";
}
