//! Typed access to the fields of each kind of entry.
//!
//! Views do not rely on the schema: a field that is missing or has another type is `None`.

use jiff::civil::Date;
use kreisnetz_identity::{Digest, Signature};

use super::EntryRef;
use crate::language::LangMap;
use crate::schema::node::NODES_MAX;
use crate::tree::{Tree, TreeMap};
use crate::vocabulary::{AssetType, ReportType, Stage};
use crate::{ProductKey, scalar};

/// Generates a getter for each listed entry field.
macro_rules! getters {
    ($($(#[doc = $doc:literal])* $name:ident: $get:ident;)*) => {
        $($(#[doc = $doc])* #[must_use] pub fn $name(&self) -> getters!(@type $get) { getters!(@read self, $name, $get) })*

        /// The name and the type of each getter.
        #[cfg(test)]
        pub(super) const GETTERS: &'static [(&'static str, &'static str)] = &[$((stringify!($name), stringify!($get))),*];
    };
    (@type text) => { Option<&'a str> };
    (@type uint) => { Option<u64> };
    (@type flag) => { Option<bool> };
    (@type date) => { Option<Date> };
    (@type lang) => { Option<LangMap<'a>> };
    (@type texts) => { Vec<&'a str> };
    (@type langs) => { Vec<LangMap<'a>> };
    (@type reference) => { Option<EntryRef> };
    (@read $self:ident, $name:ident, text) => { $self.0.text(stringify!($name)) };
    (@read $self:ident, $name:ident, uint) => { $self.0.uint(stringify!($name)) };
    (@read $self:ident, $name:ident, flag) => { $self.0.get(stringify!($name))?.as_bool() };
    (@read $self:ident, $name:ident, date) => { $self.0.text(stringify!($name)).and_then(scalar::date) };
    (@read $self:ident, $name:ident, lang) => { $self.0.get(stringify!($name)).and_then(LangMap::from_tree) };
    (@read $self:ident, $name:ident, texts) => { $self.0.texts(stringify!($name)).collect() };
    (@read $self:ident, $name:ident, langs) => { $self.0.items(stringify!($name)).iter().filter_map(LangMap::from_tree).collect() };
    (@read $self:ident, $name:ident, reference) => { EntryRef::from_map($self.0.map(stringify!($name))?) };
}
pub(super) use getters;

/// Contact details of an office.
#[derive(Clone, Copy, Debug)]
pub struct Contact<'a>(&'a TreeMap);

impl<'a> Contact<'a> {
    pub(super) fn from_tree(tree: &'a Tree) -> Option<Self> {
        tree.as_map().map(Self)
    }

    getters! {
        /// Returns the name of the office.
        role: lang;
        /// Returns the office's email address.
        email: text;
        /// Returns the phone number in international format.
        phone: text;
        /// Returns the URL of the web page. The node never fetches it.
        url: text;
    }
}

/// Describes the public software directory that an asset was copied from.
#[derive(Clone, Copy, Debug)]
pub struct MirrorView<'a>(pub(super) &'a TreeMap);

impl<'a> MirrorView<'a> {
    getters! {
        /// Returns the name or URL of the public directory.
        source: text;
        /// Returns the date on which the entry was last compared with the public directory.
        as_of: date;
        /// Returns the day on which the software was last worked on, according to the source.
        last_activity: date;
        vendor: text;
        /// Returns the users that the source names. They count nowhere.
        used_by: texts;
    }

    /// Returns whether the software has been removed from the directory.
    pub fn is_delisted(&self) -> bool {
        self.0.get("delisted").and_then(Tree::as_bool) == Some(true)
    }
}

/// A link to further information. The node never fetches it.
#[derive(Clone, Copy, Debug)]
pub struct Link<'a>(&'a TreeMap);

impl<'a> Link<'a> {
    pub(super) fn from_tree(tree: &'a Tree) -> Option<Self> {
        tree.as_map().map(Self)
    }

    getters! {
        /// Returns the link relation (vocabulary `rel`).
        rel: text;
        url: text;
        label: lang;
    }
}

/// What an adopter paid, or what a publisher expects adopters to pay.
#[derive(Clone, Copy, Debug)]
pub struct CostsView<'a>(pub(super) &'a TreeMap);

impl<'a> CostsView<'a> {
    getters! {
        /// Returns the one-off amount in cents, gross.
        once: uint;
        /// Returns the yearly amount in cents, gross.
        yearly: uint;
        covers: lang;
    }

    pub fn is_estimate(&self) -> bool {
        self.0.get("estimate").and_then(Tree::as_bool) == Some(true)
    }
}

/// Typed view of a county's profile.
#[derive(Clone, Copy, Debug)]
pub struct CountyView<'a>(pub(super) &'a TreeMap);

impl<'a> CountyView<'a> {
    getters! {
        population: uint;
        /// Returns the day on which the publisher left the network.
        left: date;
    }
}

/// The list of a publisher's nodes and their addresses.
#[derive(Clone, Copy, Debug)]
pub struct NodeView<'a>(&'a TreeMap);

/// One node of a publisher.
#[derive(Clone, Copy, Debug)]
pub struct PeerView<'a>(&'a TreeMap);

impl<'a> NodeView<'a> {
    pub(super) fn from_body(body: &'a TreeMap) -> Option<Self> {
        body.get("nodes").map(|_| Self(body))
    }

    getters! {
        page: text;
    }

    /// Returns the listed nodes. Those beyond the schema's limit are ignored, because each costs
    /// every member a signature check and connection attempts.
    pub fn nodes(&self) -> impl Iterator<Item = PeerView<'a>> + use<'a> {
        self.0
            .items("nodes")
            .iter()
            .take(NODES_MAX)
            .filter_map(|item| item.as_map().map(PeerView))
    }
}

impl<'a> PeerView<'a> {
    /// Returns the node's signature over the [statement](crate::LocalNode::statement) that the node
    /// belongs to the publisher.
    pub fn proof(&self) -> Option<Signature> {
        let Tree::Bytes(bytes) = self.0.get("proof")? else {
            return None;
        };
        bytes[..].try_into().ok().map(Signature::from_bytes)
    }

    getters! {
        /// Returns the peer id in base58.
        peer_id: text;
        /// Returns the node's addresses. Empty if the node only makes outbound connections.
        addresses: texts;
    }

    /// Whether the node runs as a service, and is willing to keep other publishers' files.
    pub fn keeps_copies(&self) -> bool {
        self.0.get("keeps_copies").and_then(Tree::as_bool) == Some(true)
    }
}

/// An answer, or a standing offer of help.
#[derive(Clone, Copy, Debug)]
pub struct OfferView<'a>(pub(super) &'a TreeMap);

impl<'a> OfferView<'a> {
    getters! {
        /// Returns the form of help (vocabulary `support-form`).
        form: text;
        paid: flag;
    }
}

/// A funding programme.
#[derive(Clone, Copy, Debug)]
pub struct ProgrammeView<'a>(pub(super) &'a TreeMap);

impl<'a> ProgrammeView<'a> {
    getters! {
        funder: text;
    }
}

/// A trial, an evaluation, a participation or feedback.
#[derive(Clone, Copy, Debug)]
pub struct ReportView<'a>(pub(super) &'a TreeMap);

impl<'a> ReportView<'a> {
    pub fn report_type(&self) -> Option<ReportType> {
        ReportType::from_value(self.0.text("type")?)
    }

    /// Returns the first and the last day.
    pub fn period(&self) -> [Option<Date>; 2] {
        ["from", "until"].map(|end| scalar::date(self.0.map("period")?.text(end)?))
    }

    getters! {
        partners: lang;
        participants: uint;
        /// Returns the recommendation (vocabulary `recommendation`).
        recommendation: text;
        limits: lang;
    }
}

/// Software, a document or another resource that other counties can reuse.
#[derive(Clone, Copy, Debug)]
pub struct AssetView<'a>(&'a TreeMap);

/// A file or folder listed by the author.
#[derive(Clone, Copy, Debug)]
pub struct FileView<'a>(pub(super) &'a TreeMap);

/// Digest, total size and file count of an asset.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub struct ManifestSummary {
    digest: Digest,
    bytes: u64,
    files: u64,
}

impl<'a> AssetView<'a> {
    pub(super) fn from_body(body: &'a TreeMap) -> Option<Self> {
        body.text("type").map(|_| Self(body))
    }

    pub fn asset_type(&self) -> Option<AssetType> {
        AssetType::from_value(self.0.text("type")?)
    }

    getters! {
        /// Returns the licence, an SPDX expression.
        licence: text;
        version: text;
        released: date;
        /// Returns the URL of the source repository.
        repository: text;
        features: langs;
        maintained_until: date;
        /// Returns the asset that takes the place of this one.
        successor: reference;
        /// Returns the prerequisites for adopting the asset.
        requirements: lang;
        /// Returns the accessibility level (vocabulary `accessibility`).
        accessibility: text;
        /// Returns the category of personal data processed (vocabulary `privacy`).
        privacy: text;
        /// Returns what is new in this version.
        release_notes: lang;
    }
}

/// Typed view of a release.
#[derive(Clone, Copy, Debug)]
pub struct ReleaseView<'a>(pub(super) &'a TreeMap);

impl<'a> ReleaseView<'a> {
    getters! {
        number: uint;
        aside: flag;
        version: text;
        released: date;
        licence: text;
        release_notes: lang;
    }
}

impl<'a> FileView<'a> {
    getters! {
        path: text;
        /// Returns the purpose of the file (vocabulary `file-role`).
        role: text;
        label: lang;
    }
}

impl ManifestSummary {
    pub(super) fn from_body(body: &TreeMap) -> Option<Self> {
        Self::from_map(body.map("manifest")?)
    }

    pub(super) fn from_map(manifest: &TreeMap) -> Option<Self> {
        Some(Self {
            digest: Digest::from_bytes(manifest.get("digest")?.as_bytes32()?),
            bytes: manifest.uint("bytes")?,
            files: manifest.uint("files")?,
        })
    }

    pub const fn digest(&self) -> Digest {
        self.digest
    }

    /// Returns the total size of all files in bytes.
    pub const fn bytes(&self) -> u64 {
        self.bytes
    }

    pub const fn files(&self) -> u64 {
        self.files
    }
}

/// An outside product, as one entry describes it.
#[derive(Clone, Copy, Debug)]
pub struct Product<'a> {
    pub name: &'a str,
    pub vendor: Option<&'a str>,
}

impl Product<'_> {
    pub fn key(&self) -> ProductKey {
        ProductKey::new(self.name, self.vendor)
    }
}

/// Typed view of an adoption, which states that a publisher uses an entry or a product.
#[derive(Clone, Debug)]
pub struct AdoptionView<'a>(&'a TreeMap, Option<EntryRef>, Stage);

impl<'a> AdoptionView<'a> {
    pub(super) fn from_body(body: &'a TreeMap) -> Option<Self> {
        let about = body.map("about").and_then(EntryRef::from_map);
        let stage = Stage::from_value(body.text("stage")?)?;
        (about.is_some() != body.map("product").is_some()).then_some(Self(body, about, stage))
    }

    pub(super) const fn body(&self) -> &'a TreeMap {
        self.0
    }

    /// Returns the adopted entry, or `None` for an outside product.
    pub const fn about(&self) -> Option<&EntryRef> {
        self.1.as_ref()
    }

    pub const fn stage(&self) -> Stage {
        self.2
    }

    getters! {
        /// Returns the first day of the current stage.
        since: date;
        /// Returns the operating model (vocabulary `operating-model`).
        operating_model: text;
        /// Returns the name of the organisation that operates or supplies the solution.
        provider: text;
        /// Returns the effort in person-days.
        effort_days: uint;
        experience: lang;
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::entry::RecallView;
    use crate::schema::{self, Field, Kind, Shape};

    fn fields(kind: Kind) -> Vec<Field> {
        let schema = schema::of(kind);
        [&schema::envelope(schema), schema.body].concat()
    }

    /// Returns the fields of a table, or of the tables in a list.
    fn inner(shape: &Shape) -> &'static [Field] {
        match shape {
            Shape::Table(fields) => fields,
            Shape::List { element, .. } => inner(element),
            _ => &[],
        }
    }

    fn getter_type(shape: &Shape) -> String {
        let name = match shape {
            Shape::List { element, .. } => return getter_type(element) + "s",
            Shape::LangLine { .. } | Shape::LangText { .. } => "lang",
            Shape::Uint { .. } | Shape::Euro => "uint",
            Shape::Date | Shape::PastDate => "date",
            Shape::Bool => "flag",
            Shape::Ref(_) => "reference",
            Shape::Table(_) => "table",
            _ => "text",
        };
        name.to_owned()
    }

    #[test]
    fn generated_getters_match_the_schema() {
        let table = |kind, name| {
            let field = fields(kind).into_iter().find(|field| field.name == name);
            inner(&field.unwrap().shape).to_vec()
        };
        for (getters, fields) in [
            (AdoptionView::GETTERS, fields(Kind::Adoption)),
            (AssetView::GETTERS, fields(Kind::Asset)),
            (CountyView::GETTERS, fields(Kind::County)),
            (NodeView::GETTERS, fields(Kind::Node)),
            (OfferView::GETTERS, fields(Kind::Offer)),
            (ProgrammeView::GETTERS, fields(Kind::Programme)),
            (RecallView::GETTERS, fields(Kind::Recall)),
            (ReleaseView::GETTERS, fields(Kind::Release)),
            (ReportView::GETTERS, fields(Kind::Report)),
            (Contact::GETTERS, table(Kind::Asset, "contact")),
            (CostsView::GETTERS, table(Kind::Adoption, "costs")),
            (FileView::GETTERS, table(Kind::Asset, "files")),
            (Link::GETTERS, table(Kind::Asset, "links")),
            (MirrorView::GETTERS, table(Kind::Asset, "mirror")),
            (PeerView::GETTERS, table(Kind::Node, "nodes")),
        ] {
            for (name, expected) in getters {
                let field = fields.iter().find(|field| field.name == *name).expect(name);
                assert_eq!(getter_type(&field.shape), *expected, "{name}");
            }
        }
    }

    #[test]
    fn other_getters_read_fields_of_the_schema() {
        let outer: Vec<Field> = Kind::ALL.iter().copied().flat_map(fields).collect();
        let nested = outer.iter().flat_map(|field| inner(&field.shape));
        let names: Vec<&str> = nested
            .chain(&outer)
            .map(|field| field.name)
            .chain(["body"])
            .collect();

        for source in [
            include_str!("views.rs"),
            include_str!("recall.rs"),
            include_str!("../entry.rs"),
        ] {
            let code = source.split("mod tests").next().unwrap();
            for method in ["get", "items", "map", "text", "texts", "uint"] {
                for call in code.split(&format!(".{method}(\"")).skip(1) {
                    let name = call.split('"').next().unwrap();
                    assert!(names.contains(&name), "{name}");
                }
            }
        }
    }
}
