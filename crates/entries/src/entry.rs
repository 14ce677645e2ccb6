//! Entries: the records that a publisher signs as part of its catalog.
//!
//! An entry is deterministic CBOR of the form `{v, kind, slug, title, …, body}`. Fields common to
//! all kinds are at the top level; kind-specific fields are under `body`. An entry has no signature
//! or author of its own; both come from the catalog.
//!
//! A *well-formed* entry ([`Entry::parse`]) may be part of a catalog, and is stored and relayed
//! because the Merkle root covers it. Authors publish only *conforming* entries
//! ([`Entry::conformance`]). Readers are more tolerant: [`Entry::read`] removes the fields they
//! cannot use.

mod assessment;
mod prose;
mod reading;
mod recall;
mod views;

pub use assessment::{EvaluationView, FeedbackView, Metric, PilotView};
use jiff::civil::Date;
use kreisnetz_canonical::DecodeError;
use kreisnetz_identity::Digest;
pub use reading::{SanitisedEntry, Status};
pub use recall::RecallView;
pub use views::{
    AdoptionView, AssetView, Contact, Cost, CountyView, FileView, Link, ManifestSummary,
    MirrorView, NodeView, PeerView, ProductView, ServiceView,
};

pub use crate::{
    entry_ref::EntryRef,
    version::{VERSION_CHARS_MAX, Version, VersionError},
    writer::Writer,
};

use crate::{
    ENTRY_BYTES_MAX, Slug,
    kind::Kind,
    language::LangMap,
    scalar,
    schema::{self, Issue, Level, Schema, ValidationContext},
    tree::{Tree, TreeMap},
};

/// A parsed entry together with its original bytes.
#[derive(Clone, Debug, Eq, PartialEq)]
pub struct Entry {
    bytes: Vec<u8>,
    root: TreeMap,
    version: u64,
    kind: String,
    slug: Slug,
}

/// Error parsing an entry. A catalog that contains such an entry is rejected.
#[derive(Clone, Debug, Eq, PartialEq, thiserror::Error)]
pub enum EntryParseError {
    /// The input exceeds [`ENTRY_BYTES_MAX`] or is not deterministic CBOR.
    #[error("malformed entry: {0}")]
    Encoding(#[from] DecodeError),
    /// The top-level value is not a map.
    #[error("malformed entry: not a map")]
    NotAMap,
    /// The named field (`v`, `kind` or `slug`) is missing or malformed.
    #[error("malformed entry: `{0}` is missing or invalid")]
    Envelope(&'static str),
}

/// The result of strictly validating an entry before publication.
#[derive(Clone, Debug, Eq, PartialEq)]
pub enum Conformance {
    /// The entry satisfies all rules, possibly with warnings.
    Conforming,
    /// The kind is unknown to this version.
    UnknownKind,
    /// The entry uses a newer format version.
    NewerVersion,
    /// The entry violates at least one rule.
    Nonconforming(Vec<Issue>),
}

impl Entry {
    /// Parses an entry without checking it against the schema of its kind.
    pub fn parse(bytes: &[u8]) -> Result<Self, EntryParseError> {
        let Some(Tree::Map(root)) = Tree::decode_lossy(bytes, ENTRY_BYTES_MAX)? else {
            return Err(EntryParseError::NotAMap);
        };
        let version = root
            .uint("v")
            .filter(|version| *version > 0)
            .ok_or(EntryParseError::Envelope("v"))?;
        // Even future kinds must be valid slugs, because the kind appears in leaves and file names.
        let kind: Slug = root
            .text("kind")
            .and_then(|kind| kind.parse().ok())
            .ok_or(EntryParseError::Envelope("kind"))?;
        let slug = root
            .text("slug")
            .and_then(|slug| slug.parse().ok())
            .ok_or(EntryParseError::Envelope("slug"))?;
        Ok(Self {
            bytes: bytes.to_vec(),
            version,
            kind: kind.to_string(),
            slug,
            root,
        })
    }

    /// Returns the original encoding.
    pub fn bytes(&self) -> &[u8] {
        &self.bytes
    }

    pub fn digest(&self) -> Digest {
        Digest::of(&self.bytes)
    }

    /// Checks the entry against its schema, skipping the rules that need a `ValidationContext`.
    pub fn conformance(&self) -> Conformance {
        self.conformance_with(ValidationContext::default())
    }

    /// Checks the entry against its schema. `context` supplies facts that some rules need, such as
    /// the author.
    ///
    /// The result does not depend on the current date.
    pub fn conformance_with(&self, context: ValidationContext<'_>) -> Conformance {
        if self.version > schema::VERSION {
            return Conformance::NewerVersion;
        }
        let Some(kind) = self.kind() else {
            return Conformance::UnknownKind;
        };
        let mut issues = schema::check(schema::of(kind), &self.root, context);
        issues.retain(|issue| issue.level() == Level::Error);
        if issues.is_empty() {
            Conformance::Conforming
        } else {
            Conformance::Nonconforming(issues)
        }
    }

    /// Returns the format version, starting at 1.
    pub const fn version(&self) -> u64 {
        self.version
    }

    /// Returns the kind, or `None` if it is unknown to this version.
    pub fn kind(&self) -> Option<Kind> {
        Kind::ALL
            .iter()
            .copied()
            .find(|kind| kind.name() == self.kind)
    }

    /// Returns the schema of the kind, or `None` if it is unknown to this version.
    pub fn schema(&self) -> Option<&'static Schema> {
        self.kind().map(schema::of)
    }

    /// Returns the name of the kind, even if it is unknown to this version.
    pub fn kind_name(&self) -> &str {
        &self.kind
    }

    /// Returns the slug, which identifies the entry within its catalog.
    pub const fn slug(&self) -> &Slug {
        &self.slug
    }

    /// Returns the title, or `None` for kinds that have no title, such as adoptions.
    pub fn title(&self) -> Option<LangMap<'_>> {
        if self.schema().is_some_and(|schema| !schema.has_title) {
            return None;
        }
        self.root.get("title").and_then(LangMap::from_tree)
    }

    pub fn summary(&self) -> Option<LangMap<'_>> {
        self.root.get("summary").and_then(LangMap::from_tree)
    }

    /// Returns the description, in Markdown limited to paragraphs and lists.
    pub fn description(&self) -> Option<LangMap<'_>> {
        self.root.get("description").and_then(LangMap::from_tree)
    }

    /// Returns the topics (vocabulary `topic`).
    pub fn topics(&self) -> impl Iterator<Item = &str> {
        self.root.texts("topics")
    }

    pub fn keywords(&self) -> impl Iterator<Item = &str> {
        self.root.texts("keywords")
    }

    /// Returns the lifecycle state, or the stage of an adoption.
    pub fn state(&self) -> Option<&str> {
        let key = self
            .schema()
            .and_then(|schema| schema.lifecycle)
            .map_or("state", |lifecycle| lifecycle.key);
        if key == "state" {
            self.root.text(key)
        } else {
            self.body()?.text(key)
        }
    }

    /// Returns the version of an asset, such as `2.1.0`, or `None` for other kinds.
    pub fn content_version(&self) -> Option<&str> {
        if self.kind() == Some(Kind::Asset) {
            self.body()?.text("version")
        } else {
            None
        }
    }

    pub fn links(&self) -> impl Iterator<Item = Link<'_>> {
        self.root.items("links").iter().filter_map(Link::from_tree)
    }

    /// Returns the public directory that the entry was copied from, if any.
    pub fn mirror(&self) -> Option<MirrorView<'_>> {
        self.body()?.map(schema::mirror::KEY).map(MirrorView)
    }

    /// Returns the digest, total size and number of the entry's files. This works even if the
    /// entry's kind or format version is unknown.
    pub fn manifest(&self) -> Option<ManifestSummary> {
        ManifestSummary::from_body(self.body()?)
    }

    pub fn contact(&self) -> Option<Contact<'_>> {
        self.root.get("contact").and_then(Contact::from_tree)
    }

    /// Returns references to the funding programmes.
    pub fn funding(&self) -> impl Iterator<Item = EntryRef> {
        self.root
            .items("funding")
            .iter()
            .filter_map(|item| EntryRef::from_map(item.as_map()?))
    }

    /// Returns the predecessor county's entry that this entry continues.
    pub fn continues(&self) -> Option<EntryRef> {
        EntryRef::from_map(self.root.map("continues")?)
    }

    /// Whether the publisher has discontinued this asset or service.
    pub fn is_discontinued(&self) -> bool {
        self.state() == Some("discontinued")
    }

    /// Returns the date on which the slug was first published.
    pub fn issued(&self) -> Option<Date> {
        self.root.text("issued").and_then(scalar::date)
    }

    /// Returns the date of the last change.
    pub fn modified(&self) -> Option<Date> {
        self.root.text("modified").and_then(scalar::date)
    }

    /// Returns the last day on which the entry appears in search results, if it expires.
    pub fn expiry_date(&self) -> Option<Date> {
        let expiry = self.schema()?.expiry?;
        if expiry.only_if_open && self.state() != Some("open") {
            return None;
        }
        let dates = self.body()?.select(expiry.path).into_iter();
        dates.filter_map(|date| scalar::date(date.as_text()?)).max()
    }

    /// Iterates over the entry's kind-specific search facets and their values. The values may
    /// contain duplicates.
    pub fn facets(&self) -> impl Iterator<Item = (&'static str, Vec<String>)> {
        let context = self
            .kind()
            .and_then(|kind| Some((schema::of(kind), self.body_of(kind)?)));
        context.into_iter().flat_map(move |(schema, body)| {
            let facets = schema.facets.iter();
            facets.map(move |facet| (facet.name, facet.extract(schema, body, self.state())))
        })
    }

    pub fn documents(&self) -> Vec<EntryRef> {
        let field = self.schema().and_then(|schema| schema.documents);
        let values = self
            .body()
            .zip(field)
            .map(|(body, field)| body.select(field));
        let references = values
            .into_iter()
            .flatten()
            .filter_map(|value| EntryRef::from_map(value.as_map()?));
        references.filter(|to| to.part().is_some()).collect()
    }

    /// Whether the entry has the given `part`, which is the text after `#` in a reference.
    ///
    /// A part is the `id` of a list item, a listed file, or a path inside a listed folder.
    pub fn has_part(&self, part: &str) -> bool {
        let values = self.body().into_iter().flat_map(TreeMap::iter);
        let mut items = values
            .flat_map(|(_, list)| list.items())
            .filter_map(Tree::as_map);
        items.any(|item| {
            let rest = item.text("path").and_then(|path| part.strip_prefix(path));
            item.text("id") == Some(part)
                || rest.is_some_and(|rest| rest.is_empty() || rest.starts_with('/'))
        })
    }

    /// Returns the top-level map, including `body`.
    pub const fn root(&self) -> &TreeMap {
        &self.root
    }

    /// Returns the kind-specific fields.
    pub fn body(&self) -> Option<&TreeMap> {
        self.root.map("body")
    }

    /// Returns a typed view if this is an adoption with a valid target and a stage.
    pub fn adoption(&self) -> Option<AdoptionView<'_>> {
        AdoptionView::from_body(self.body_of(Kind::Adoption)?)
    }

    /// Returns a typed view if this is an asset.
    pub fn asset(&self) -> Option<AssetView<'_>> {
        AssetView::from_body(self.body_of(Kind::Asset)?)
    }

    /// Returns a typed view if this is a county profile.
    pub fn county(&self) -> Option<CountyView<'_>> {
        CountyView::from_body(self.body_of(Kind::County)?)
    }

    /// Returns a typed view if this is a `node` entry.
    pub fn node(&self) -> Option<NodeView<'_>> {
        NodeView::from_body(self.body_of(Kind::Node)?)
    }

    /// Returns a typed view if this is an evaluation.
    pub fn evaluation(&self) -> Option<EvaluationView<'_>> {
        EvaluationView::from_body(self.body_of(Kind::Evaluation)?)
    }

    /// Returns a typed view if this is a feedback entry.
    pub fn feedback(&self) -> Option<FeedbackView<'_>> {
        FeedbackView::from_body(self.body_of(Kind::Feedback)?)
    }

    /// Returns a typed view if this is a recall.
    pub fn recall(&self) -> Option<RecallView<'_>> {
        self.body_of(Kind::Recall).map(RecallView)
    }

    /// Returns a typed view if this is a pilot.
    pub fn pilot(&self) -> Option<PilotView<'_>> {
        PilotView::from_body(self.body_of(Kind::Pilot)?)
    }

    /// Returns a typed view if this is a service.
    pub fn service(&self) -> Option<ServiceView<'_>> {
        ServiceView::from_body(self.body_of(Kind::Service)?)
    }

    fn body_of(&self, kind: Kind) -> Option<&TreeMap> {
        if self.version == schema::VERSION && self.kind() == Some(kind) {
            self.body()
        } else {
            None
        }
    }
}
