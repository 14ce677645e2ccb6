//! Typed access to the fields of each kind of entry.
//!
//! Views do not rely on the schema: a field that is missing or has another type is `None`.

use jiff::civil::Date;
use kreisnetz_identity::{Ags, Digest, Signature};

use super::EntryRef;
use crate::language::LangMap;
use crate::scalar;
use crate::schema::node::NODES_MAX;
use crate::tree::{Tree, TreeMap};

/// Generates a getter for each listed entry field.
macro_rules! getters {
    ($($(#[doc = $doc:literal])* $name:ident: $get:ident;)*) => {
        $($(#[doc = $doc])* #[must_use] pub fn $name(&self) -> getters!(@type $get) { getters!(@read self, $name, $get) })*
    };
    (@type text) => { Option<&'a str> };
    (@type uint) => { Option<u64> };
    (@type date) => { Option<Date> };
    (@type lang) => { Option<LangMap<'a>> };
    (@type texts) => { Vec<&'a str> };
    (@type langs) => { Vec<LangMap<'a>> };
    (@type costs) => { Vec<Cost<'a>> };
    (@type refs) => { Vec<EntryRef> };
    (@type reference) => { Option<EntryRef> };
    (@read $self:ident, $name:ident, text) => { $self.0.text(stringify!($name)) };
    (@read $self:ident, $name:ident, uint) => { $self.0.uint(stringify!($name)) };
    (@read $self:ident, $name:ident, date) => { $self.0.text(stringify!($name)).and_then(scalar::date) };
    (@read $self:ident, $name:ident, lang) => { $self.0.get(stringify!($name)).and_then(LangMap::from_tree) };
    (@read $self:ident, $name:ident, texts) => { $self.0.texts(stringify!($name)).collect() };
    (@read $self:ident, $name:ident, langs) => { $self.0.items(stringify!($name)).iter().filter_map(LangMap::from_tree).collect() };
    (@read $self:ident, $name:ident, costs) => { $self.0.items(stringify!($name)).iter().filter_map(Cost::from_tree).collect() };
    (@read $self:ident, $name:ident, refs) => {
        $self.0.items(stringify!($name)).iter().filter_map(|item| EntryRef::from_map(item.as_map()?)).collect()
    };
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

#[derive(Clone, Copy, Debug)]
pub struct Cost<'a>(&'a TreeMap);

impl<'a> Cost<'a> {
    fn from_tree(tree: &'a Tree) -> Option<Self> {
        tree.as_map().map(Self)
    }

    getters! {
        what: lang;
        /// Returns the billing basis (vocabulary `cost-basis`).
        basis: text;
        year: uint;
        /// Returns the reliability of the amount (vocabulary `cost-confidence`).
        confidence: text;
    }

    /// Returns the gross amount in euro cents.
    pub fn cents(&self) -> Option<u64> {
        self.0.uint("eur")
    }
}

/// Typed view of a county's profile.
#[derive(Clone, Copy, Debug)]
pub struct CountyView<'a>(&'a TreeMap);

impl<'a> CountyView<'a> {
    pub(super) fn from_body(body: &'a TreeMap) -> Option<Self> {
        body.text("level").map(|_| Self(body))
    }

    getters! {
        /// Returns the administrative level (vocabulary `level`).
        level: text;
        /// Returns the publisher's short name, a slug.
        short_name: text;
        /// Returns the area in km², as a decimal string.
        area_km2: text;
        /// Returns the day on which the publisher last confirmed its entries.
        confirmed_on: date;
        /// Returns the day on which the publisher left the network.
        left: date;
    }

    /// Returns the AGS, or `None` for a partner organisation.
    pub fn ags(&self) -> Option<Ags> {
        self.0.text("ags")?.parse().ok()
    }

    pub fn nuts3(&self) -> Option<&'a str> {
        self.0.map("nuts3")?.text("code")
    }

    /// Returns the number of inhabitants and the date of that count.
    pub fn population(&self) -> Option<(u64, Date)> {
        let population = self.0.map("population")?;
        Some((
            population.uint("value")?,
            scalar::date(population.text("date")?)?,
        ))
    }

    /// Returns the type of rural area as `(scheme, code)`.
    pub fn rural_type(&self) -> Option<(&'a str, &'a str)> {
        let rural = self.0.map("rural_type")?;
        Some((rural.text("scheme")?, rural.text("code")?))
    }

    /// Returns the official codes of the former counties that were merged into this one.
    pub fn predecessors(&self) -> impl Iterator<Item = Ags> {
        self.0
            .texts("predecessors")
            .filter_map(|ags| ags.parse().ok())
    }

    /// Returns the official codes of the counties that replace this one after a merger or a split.
    pub fn successors(&self) -> impl Iterator<Item = Ags> {
        self.0
            .texts("successors")
            .filter_map(|ags| ags.parse().ok())
    }

    /// Returns the publisher's funding programmes and its role in each.
    pub fn programmes(&self) -> impl Iterator<Item = (EntryRef, &'a str)> {
        let body: &'a TreeMap = self.0;
        body.items("programmes").iter().filter_map(|item| {
            let item = item.as_map()?;
            Some((
                EntryRef::from_map(item.map("programme")?)?,
                item.text("role")?,
            ))
        })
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
        export_url: text;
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
        /// Returns how much storage the node offers for other publishers' files, in GiB.
        storage_gib: uint;
    }
}

/// A service available to residents or offices.
#[derive(Clone, Copy, Debug)]
pub struct ServiceView<'a>(&'a TreeMap);

impl<'a> ServiceView<'a> {
    pub(super) fn from_body(body: &'a TreeMap) -> Option<Self> {
        body.get("channels").map(|_| Self(body))
    }

    getters! {
        since: date;
        /// Returns the last day of operation.
        until: date;
        /// Returns the target groups (vocabulary `audience`).
        audience: texts;
        /// Returns the operating model (vocabulary `operating-model`).
        operating_model: text;
        uses: refs;
        /// Returns the fees charged to users.
        fees: costs;
        /// Returns the accessibility level (vocabulary `accessibility`).
        accessibility: text;
        /// Returns the service's keys in LeiKa, the German catalog of public services.
        leika: texts;
        /// Returns the service's ids under the German Online Access Act (OZG).
        ozg: texts;
    }
}

/// Software, a document or another resource that other counties can reuse.
#[derive(Clone, Copy, Debug)]
pub struct AssetView<'a>(&'a TreeMap);

/// A file or folder listed by the author.
#[derive(Clone, Copy, Debug)]
pub struct FileView<'a>(&'a TreeMap);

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

    /// Returns the type (vocabulary `asset-type`).
    pub fn asset_type(&self) -> Option<&'a str> {
        self.0.text("type")
    }

    getters! {
        /// Returns the licence, an SPDX expression.
        licence: text;
        copyright: text;
        /// Returns the version. Versions are opaque and have no order.
        version: text;
        released: date;
        /// Returns the URL of the source repository.
        repository: text;
        features: langs;
        standards: texts;
        /// Returns the related keys in LeiKa, the German catalog of public services.
        leika: texts;
        /// Returns the prerequisites for adopting the asset.
        requirements: lang;
        /// Returns the supported operating models (vocabulary `operating-model`).
        operating_models: texts;
        /// Returns the accessibility level (vocabulary `accessibility`).
        accessibility: text;
        costs: costs;
        /// Returns the category of personal data processed (vocabulary `privacy`).
        privacy: text;
        /// Returns what is new in this version.
        release_notes: lang;
        /// Returns the rollout effort in person-days.
        effort_days: uint;
        /// Returns the entries that describe the same asset. For URLs, see
        /// [`AssetView::same_as_urls`].
        same_as: refs;
        /// Returns the entries that this asset is based on. For URLs, see
        /// [`AssetView::based_on_urls`].
        based_on: refs;
    }

    /// Returns the URLs at which this asset is also published.
    pub fn same_as_urls(&self) -> Vec<&'a str> {
        self.0.texts("same_as").collect()
    }

    /// Returns the URLs of works that this asset is based on.
    pub fn based_on_urls(&self) -> Vec<&'a str> {
        self.0.texts("based_on").collect()
    }

    /// Returns the maintenance type (vocabulary `maintenance`) and its optional end date.
    pub fn maintenance(&self) -> Option<(&'a str, Option<Date>)> {
        let maintenance = self.0.map("maintenance")?;
        Some((
            maintenance.text("type")?,
            maintenance.text("until").and_then(scalar::date),
        ))
    }

    pub fn maintainer(&self) -> Option<EntryRef> {
        EntryRef::from_map(self.0.map("maintenance")?.map("by")?.map("ref")?)
    }

    /// Returns the maintainer's name, if it is given as plain text.
    pub fn maintainer_name(&self) -> Option<&'a str> {
        self.0.map("maintenance")?.map("by")?.text("name")
    }

    /// Returns the fields taken from publiccode.yml: platforms, type, categories and so on.
    pub fn software(&self) -> Option<&'a TreeMap> {
        self.0.map("software")
    }

    /// Returns the files and folders listed by the author.
    pub fn files(&self) -> impl Iterator<Item = FileView<'a>> + use<'a> {
        self.0
            .items("files")
            .iter()
            .filter_map(|item| item.as_map().map(FileView))
    }

    /// Returns the manifest digest, total size and file count.
    pub fn manifest(&self) -> Option<ManifestSummary> {
        ManifestSummary::from_body(self.0)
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
        let manifest = body.map("manifest")?;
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

/// Typed view of a third-party product, as described by an adopter.
#[derive(Clone, Copy, Debug)]
pub struct ProductView<'a>(&'a TreeMap);

impl<'a> ProductView<'a> {
    fn from_map(map: &'a TreeMap) -> Option<Self> {
        map.text("name").map(|_| Self(map))
    }

    pub fn name(&self) -> &'a str {
        self.0.text("name").unwrap_or_default()
    }

    getters! {
        /// Returns the URL of the product page or repository. The node never fetches it.
        url: text;
        /// Returns the name of the maker.
        vendor: text;
    }
}

/// Typed view of an adoption, which states that a publisher uses an entry or a product.
#[derive(Clone, Debug)]
pub struct AdoptionView<'a>(&'a TreeMap, Option<EntryRef>, &'a str);

impl<'a> AdoptionView<'a> {
    pub(super) fn from_body(body: &'a TreeMap) -> Option<Self> {
        let about = body.map("about").and_then(EntryRef::from_map);
        let view = Self(body, about, body.text("stage")?);
        (view.about().is_some() != view.product().is_some()).then_some(view)
    }

    /// Returns the adopted entry, or `None` for a third-party product.
    pub const fn about(&self) -> Option<&EntryRef> {
        self.1.as_ref()
    }

    /// Returns the adopted product, or `None` if the adoption refers to an entry.
    pub fn product(&self) -> Option<ProductView<'a>> {
        ProductView::from_map(self.0.map("product")?)
    }

    /// Returns the current stage (vocabulary `stage`).
    pub const fn stage(&self) -> &'a str {
        self.2
    }

    /// Returns the start date of each stage, in vocabulary order.
    pub fn dates(&self) -> impl Iterator<Item = (&'static str, Date)> + use<'a> {
        let dates = self.0.map("dates");
        crate::vocabulary::STAGE
            .values()
            .filter_map(move |stage| Some((stage, scalar::date(dates?.text(stage)?)?)))
    }

    getters! {
        /// Returns the version in use, if the adopter chose to publish it.
        version: text;
        /// Returns the date on which the adopter last confirmed its use.
        confirmed_on: date;
        /// Returns the operating model (vocabulary `operating-model`).
        operating_model: text;
        /// Returns the name of the organisation that operates or supplies the solution.
        provider: text;
        /// Returns the procurement procedure (vocabulary `procurement`).
        procurement: text;
        /// Returns the last day of the contract.
        contract_until: date;
        /// Returns the assets that contain the adopter's documents, such as its tender.
        documents: refs;
        /// Returns the type of integration with existing software (vocabulary `connection`).
        connection: text;
        /// Returns the reason the adoption ended (vocabulary `ended-reason`).
        ended_reason: text;
        /// Returns the entry that replaced the adopted one.
        replaced_by: reference;
        costs: costs;
        /// Returns the effort in person-days.
        effort_days: uint;
        /// Returns the adopter's free-text note.
        note: lang;
        lessons: lang;
    }
}
