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

mod contact_details;
mod facts;
mod prose;
mod reading;
mod recall;
mod views;

use std::collections::BTreeSet;

use jiff::civil::Date;
use kreisnetz_cbor::DecodeError;
use kreisnetz_identity::Digest;
pub use reading::{SanitisedEntry, Status};
pub use recall::RecallView;
pub use views::{
    AdoptionView, AssetView, Contact, CostsView, CountyView, FileView, Link, ManifestSummary,
    MirrorView, NodeView, OfferView, PeerView, Product, ProgrammeView, ReleaseView, ReportView,
};

pub use crate::entry_ref::EntryRef;
use crate::kind::Kind;
use crate::language::LangMap;
use crate::schema::{self, Issue, Level, Schema, ValidationContext};
use crate::tree::{Tree, TreeMap};
pub use crate::version::{VERSION_CHARS_MAX, Version, VersionError};
use crate::vocabulary::State;
pub use crate::writer::Writer;
use crate::{ENTRY_BYTES_MAX, Slug, scalar, task};

/// A parsed entry together with its original bytes.
#[derive(Clone, Debug, Eq, PartialEq)]
pub struct Entry {
    bytes: Vec<u8>,
    pub(crate) root: TreeMap,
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

    /// Encodes `root` as an entry.
    pub fn from_root(root: TreeMap) -> Result<Self, EntryParseError> {
        Self::parse(&Tree::Map(root).encode())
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

    /// Returns the ids of the tasks, which this version may not know.
    pub fn tasks(&self) -> impl Iterator<Item = &str> {
        self.root.texts("tasks")
    }

    /// Returns the distinct topics of the known tasks.
    pub fn topics(&self) -> impl Iterator<Item = &'static str> + use<> {
        let topics: BTreeSet<_> = self
            .tasks()
            .filter_map(task::by_id)
            .map(|task| task.topic)
            .collect();
        topics.into_iter()
    }

    /// Returns the entries that a report, an offer or an asset is about, or that a service uses.
    pub fn about(&self) -> Vec<EntryRef> {
        let key = if self.kind() == Some(Kind::Service) {
            "uses"
        } else {
            "about"
        };
        let items = self.body().map_or(&[][..], |body| body.items(key));
        items
            .iter()
            .filter_map(|item| EntryRef::from_map(item.as_map()?))
            .collect()
    }

    /// Returns the outside product that this adoption or mirror names.
    pub fn product(&self) -> Option<Product<'_>> {
        if let Some(adoption) = self.adoption() {
            let product = adoption.body().map("product")?;
            return Some(Product {
                name: product.text("name")?,
                vendor: product.text("vendor"),
            });
        }

        let mirror = self.asset().and(self.mirror())?;
        let (_, name) = self.title()?.best("de")?;
        Some(Product {
            name,
            vendor: mirror.vendor(),
        })
    }

    /// Whether this is a service that is open to other counties.
    pub fn is_joinable(&self) -> bool {
        let joinable = self
            .body_of(Kind::Service)
            .and_then(|body| body.get("joinable")?.as_bool());
        joinable == Some(true)
    }

    /// Returns the costs that an asset or an adoption states, or those of joining a service.
    pub fn costs(&self) -> Option<CostsView<'_>> {
        self.body()?.map("costs").map(CostsView)
    }

    /// Returns the files and folders listed by the author.
    pub fn files(&self) -> impl Iterator<Item = FileView<'_>> {
        let files = self.body().map_or(&[][..], |body| body.items("files"));
        files.iter().filter_map(|item| item.as_map().map(FileView))
    }

    pub fn keywords(&self) -> impl Iterator<Item = &str> {
        self.root.texts("keywords")
    }

    /// Returns the state of an asset, a service or a request.
    pub fn state(&self) -> Option<State> {
        match self.body().and_then(|body| body.text("state")) {
            Some(state) => State::from_value(state),
            None => (self.kind() == Some(Kind::Request)).then_some(State::Open),
        }
    }

    /// Returns the git commit that the publisher names as the source of the files.
    pub fn commit(&self) -> Option<&str> {
        self.body()?.text("commit")
    }

    /// Returns the words of the entry's documents, between spaces.
    pub fn words(&self) -> &str {
        let words = self
            .body()
            .and_then(|body| body.text("words"))
            .unwrap_or_default();
        &words[..words.floor_char_boundary(crate::WORDS_BYTES_MAX)]
    }

    /// Returns the number of pages of the main files.
    pub fn pages(&self) -> Option<u64> {
        self.body()?.uint("pages")
    }

    /// Whether the author has ruled out that the words of the files become searchable.
    pub fn declines_words(&self) -> bool {
        self.body()
            .and_then(|body| body.get("searchable")?.as_bool())
            == Some(false)
    }

    /// Iterates over those for whom the entry is meant (vocabulary `audience`).
    pub fn audiences(&self) -> impl Iterator<Item = &str> {
        self.body()
            .into_iter()
            .flat_map(|body| body.texts("audience"))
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

    /// Returns a digest of what a mirror says, without its slug and its dates. It is equal for all
    /// publishers that have copied the same description.
    pub fn mirrored_content(&self) -> Option<Digest> {
        let mut body = self.body()?.clone();
        let mut mirror = body.map(schema::mirror::KEY)?.clone();
        mirror.remove("as_of");
        body.insert(schema::mirror::KEY, Tree::Map(mirror));

        let mut root = self.root.clone();
        root.insert("body", Tree::Map(body));
        for key in ["slug", "issued", "modified"] {
            root.remove(key);
        }
        Some(Digest::of(&Tree::Map(root).encode()))
    }

    /// Returns the digest, total size and number of the entry's files. This works even if the
    /// entry's kind or format version is unknown.
    pub fn manifest(&self) -> Option<ManifestSummary> {
        ManifestSummary::from_body(self.body()?)
    }

    /// Like [`Self::manifest`], for the logo and the screenshots of an asset.
    pub fn pictures(&self) -> Option<ManifestSummary> {
        ManifestSummary::from_map(self.body()?.map("pictures")?)
    }

    /// Returns the licence of an asset or a release, an SPDX expression.
    pub fn licence(&self) -> Option<&str> {
        match self.release() {
            Some(release) => release.licence(),
            None => self.asset()?.licence(),
        }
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

    /// Whether the publisher has discontinued this asset or service.
    pub fn is_discontinued(&self) -> bool {
        self.state() == Some(State::Discontinued)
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
        scalar::date(self.body()?.text(self.schema()?.expiry?)?)
    }

    /// Iterates over the entry's kind-specific search facets and their values. The values may
    /// contain duplicates.
    pub fn facets(&self) -> impl Iterator<Item = (&'static str, Vec<String>)> {
        let context = self
            .kind()
            .and_then(|kind| Some((schema::of(kind), self.body_of(kind)?)));
        context.into_iter().flat_map(move |(schema, body)| {
            let facets = schema.facets.iter();
            facets.map(move |facet| (facet.name, facet.extract(body)))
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
        self.body_of(Kind::County).map(CountyView)
    }

    /// Returns a typed view if this is a `node` entry.
    pub fn node(&self) -> Option<NodeView<'_>> {
        NodeView::from_body(self.body_of(Kind::Node)?)
    }

    /// Returns a typed view if this is a recall.
    pub fn recall(&self) -> Option<RecallView<'_>> {
        self.body_of(Kind::Recall).map(RecallView)
    }

    /// Returns a typed view if this is a release.
    pub fn release(&self) -> Option<ReleaseView<'_>> {
        self.body_of(Kind::Release).map(ReleaseView)
    }

    /// Returns a typed view if this is a report.
    pub fn report(&self) -> Option<ReportView<'_>> {
        self.body_of(Kind::Report).map(ReportView)
    }

    pub fn offer(&self) -> Option<OfferView<'_>> {
        self.body_of(Kind::Offer).map(OfferView)
    }

    pub fn programme(&self) -> Option<ProgrammeView<'_>> {
        self.body_of(Kind::Programme).map(ProgrammeView)
    }

    fn body_of(&self, kind: Kind) -> Option<&TreeMap> {
        if self.version == schema::VERSION && self.kind() == Some(kind) {
            Some(self.body().unwrap_or(const { &TreeMap::EMPTY }))
        } else {
            None
        }
    }
}
