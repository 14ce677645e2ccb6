//! What lists, filters and counts need to know of one entry.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Arc, LazyLock};

use jiff::civil::Date;
use kreisnetz_api::facets::OTHER_KINDS;
use kreisnetz_entries::entry::{Entry, EntryRef};
use kreisnetz_entries::kind::Kind;
use kreisnetz_entries::release::Release;
use kreisnetz_entries::schema::{self, FieldName, Listing, Schema, licence};
use kreisnetz_entries::task::{self, Task};
use kreisnetz_entries::vocabulary::{AssetType, ReportType, State};
use kreisnetz_entries::{EntryKey, ProductKey};
use kreisnetz_identity::{Digest, PublisherId};
use kreisnetz_search::DocumentId;
use serde::{Deserialize, Serialize};

use super::Adoption;

/// Ends each name and each value in [`Row::packed_facets`].
const SEPARATOR: char = '\n';

/// The values of the facet `year`, for all valid dates.
static YEARS: LazyLock<BTreeMap<i16, String>> =
    LazyLock::new(|| (1990..2100).map(|year| (year, year.to_string())).collect());

/// The summary of one valid entry. Apart from `release`, it depends on no other entry.
#[derive(Clone, Debug, Deserialize, Eq, PartialEq, Serialize)]
pub struct Row {
    pub entry_key: EntryKey,
    /// The id of the entry's words in the search index.
    pub document: DocumentId,
    /// Sequence number of the head that last changed the entry.
    pub rev: u64,
    /// `None` for a kind that this version does not know.
    pub kind: Option<Kind>,
    pub state: Option<State>,
    pub asset_type: Option<AssetType>,
    pub report_type: Option<ReportType>,
    /// The modification date stated in the entry.
    pub modified: Option<Date>,
    /// The last day on which the entry is listed.
    pub expires: Option<Date>,
    has_attachments: bool,
    pub has_costs: bool,
    pub is_joinable: bool,
    licence: Option<Box<Licence>>,
    /// The latest release of an asset, or its last if all are set aside. A mirror has none.
    #[serde(skip)]
    pub release: Option<Arc<ListedRelease>>,
    /// The tasks that this version knows.
    pub tasks: Box<[&'static Task]>,
    /// The entries that this one adopts, runs on or is about, as it names them.
    pub about: Box<[EntryRef]>,
    /// The outside product that this adoption or mirror names.
    pub(crate) product: Option<SharedKey>,
    pub adoption: Option<Box<Adoption>>,
    pub mirror: Option<Box<Mirrored>>,
    funding: Box<[EntryKey]>,
    /// The address of an asset's repository, in one spelling.
    pub repository: Option<Box<str>>,
    /// The remaining facets as one string, because a node holds up to 120,000 rows.
    packed_facets: Box<str>,
}

/// A valid release in a catalog. It has no row, so it is in no list or count.
#[derive(Debug, Deserialize, Eq, PartialEq, Serialize)]
pub struct ListedRelease {
    pub release: Release,
    /// The digest of its entry.
    pub revision: Digest,
    /// Sequence number of the head that last changed it.
    pub rev: u64,
    modified: Option<Date>,
    licence: Option<Box<Licence>>,
}

impl ListedRelease {
    /// Returns `None` for another kind of entry. `entry` must be readable.
    pub fn new(rev: u64, entry: &Entry) -> Option<Self> {
        Some(Self {
            release: Release::from_entry(entry)?,
            revision: entry.digest(),
            rev,
            modified: entry.modified(),
            licence: Licence::of(entry),
        })
    }
}

/// What filters need to know of a licence.
#[derive(Clone, Debug, Deserialize, Eq, PartialEq, Serialize)]
pub struct Licence {
    expression: Box<str>,
    /// `None` for an expression that this version does not know.
    family: Option<Box<str>>,
    pub is_open: bool,
}

impl Licence {
    fn of(entry: &Entry) -> Option<Box<Self>> {
        let expression = entry.licence()?;
        let family = licence::family(expression);
        Some(Box::new(Self {
            expression: expression.into(),
            family: licence::is_known(expression).then(|| family.name().into()),
            is_open: family != licence::Family::NotOpen,
        }))
    }

    pub fn is_proprietary(&self) -> bool {
        &*self.expression == licence::PROPRIETARY
    }

    fn facets(&self) -> impl Iterator<Item = (&str, &str)> {
        let family = self
            .family
            .as_deref()
            .map(|family| ("licence_family", family));
        family
            .into_iter()
            .chain([(FieldName::Licence.as_str(), &*self.expression)])
    }
}

/// The key of a product. All its rows share one copy.
#[derive(Clone, Debug, Deserialize, Eq, PartialEq, Serialize)]
pub(crate) struct SharedKey(#[serde(with = "super::cache::shared")] pub(super) Arc<ProductKey>);

/// What is known about an entry that was copied from a directory.
#[derive(Clone, Debug, Deserialize, Eq, PartialEq, Serialize)]
pub struct Mirrored {
    /// See [`Entry::mirrored_content`].
    pub content: Option<Digest>,
    /// The day on which the copy was last compared with the directory.
    pub as_of: Option<Date>,
    pub is_delisted: bool,
    /// Number of users that the directory names.
    pub named_users: usize,
}

/// A value by which rows are looked up.
#[derive(Clone, Debug, Eq, Ord, PartialEq, PartialOrd)]
pub enum Key {
    /// The id of a task.
    Task(&'static str),
    /// A funding programme.
    Funding(EntryKey),
    /// The repository of a member's own asset.
    Repository(Box<str>),
    /// Any question. Every page looks for the open ones.
    Question,
}

impl Row {
    /// Summarises `entry`, which must be readable.
    pub fn new(publisher: PublisherId, rev: u64, entry: &Entry) -> Self {
        let adoption = Adoption::from_entry(publisher, rev, entry);
        let about = match entry.adoption() {
            Some(view) if adoption.is_some() => view.about().cloned().into_iter().collect(),
            Some(_) => Vec::new(),
            None => entry.about(),
        };
        let product = entry
            .product()
            .map(|product| SharedKey(Arc::new(product.key())));
        let mirror = entry.mirror().map(|mirror| Mirrored {
            content: entry.mirrored_content(),
            as_of: mirror.as_of(),
            is_delisted: mirror.is_delisted(),
            named_users: mirror.used_by().len(),
        });

        Self {
            entry_key: EntryKey::new(publisher, entry.slug().clone()),
            document: DocumentId::new(publisher.as_bytes(), entry.slug().as_str()),
            rev,
            kind: entry.kind(),
            state: entry.state(),
            asset_type: entry.asset().and_then(|asset| asset.asset_type()),
            report_type: entry.report().and_then(|report| report.report_type()),
            modified: entry.modified(),
            expires: entry.expiry_date(),
            has_attachments: entry.kind() != Some(Kind::Asset)
                && entry.manifest().is_some()
                && entry.schema().is_some_and(Schema::has_files),
            has_costs: entry.costs().is_some(),
            is_joinable: entry.is_joinable(),
            licence: Licence::of(entry),
            release: None,
            tasks: entry.tasks().filter_map(task::by_id).collect(),
            about: about.into(),
            product,
            adoption: adoption.map(Box::new),
            mirror: mirror.map(Box::new),
            funding: entry
                .funding()
                .map(|programme| EntryKey::new(programme.publisher(), programme.slug().clone()))
                .collect(),
            repository: entry
                .asset()
                .and_then(|asset| asset.repository())
                .map(repository_key),
            packed_facets: packed_facets(entry),
        }
    }

    pub const fn publisher(&self) -> &PublisherId {
        &self.entry_key.publisher
    }

    pub const fn has_files(&self) -> bool {
        self.has_attachments || self.release.is_some()
    }

    pub fn licence(&self) -> Option<&Licence> {
        match &self.release {
            Some(listed) => listed.licence.as_deref(),
            None => self.licence.as_deref(),
        }
    }

    /// Returns `rev` and `modified` of the entry or of its release, whichever has changed last.
    pub fn last_change(&self) -> (u64, Option<Date>) {
        let own = (self.rev, self.modified);
        self.release
            .as_ref()
            .map_or(own, |listed| own.max((listed.rev, listed.modified)))
    }

    pub fn product_key(&self) -> Option<&ProductKey> {
        Some(&self.product.as_ref()?.0)
    }

    /// Whether this is an adoption that names a product. Adopting a mirror signs such an entry.
    pub const fn is_product_use(&self) -> bool {
        self.product.is_some() && self.adoption.is_some()
    }

    /// See [`Entry::mirrored_content`].
    pub fn mirrored_content(&self) -> Option<Digest> {
        self.mirror.as_ref()?.content
    }

    pub fn has_task(&self, task: &Task) -> bool {
        self.tasks.iter().any(|named| named.id() == task.id())
    }

    /// Whether entries of this kind are listed without being asked for. Nodes and vouches are not.
    pub fn has_listed_kind(&self) -> bool {
        self.kind
            .is_none_or(|kind| schema::of(kind).listing != Listing::Hidden)
    }

    /// Whether this is a service that is neither planned nor discontinued.
    pub fn is_running_service(&self) -> bool {
        self.kind == Some(Kind::Service) && self.is_ready()
    }

    /// Whether the entry is neither unfinished nor discontinued.
    pub const fn is_ready(&self) -> bool {
        !matches!(self.state, Some(State::Planned | State::Discontinued))
    }

    /// Whether this is a mirror that its directory no longer lists.
    pub fn is_delisted(&self) -> bool {
        let mirror = self.mirror.as_ref();
        mirror.is_some_and(|mirror| mirror.is_delisted)
    }

    /// Returns the value of the facet `kind`.
    pub fn kind_name(&self) -> &'static str {
        self.kind.map_or(OTHER_KINDS, Kind::name)
    }

    /// Returns the facets that describe the entry, as `(name, value)`. Some may repeat.
    pub fn facets(&self) -> impl Iterator<Item = (&str, &str)> {
        let kind = std::iter::once(("kind", self.kind_name()));
        let tasks = self.tasks.iter();
        let tasks = tasks.flat_map(|task| [("task", task.id()), ("topic", task.topic)]);

        let mut words = self.packed_facets.split(SEPARATOR);
        let packed = std::iter::from_fn(move || words.next().zip(words.next()));
        let licence = self.licence().into_iter().flat_map(Licence::facets);
        let year = self
            .last_change()
            .1
            .and_then(|day| YEARS.get(&day.year()))
            .map(|year| ("year", year.as_str()));
        kind.chain(tasks).chain(packed).chain(licence).chain(year)
    }

    pub(super) fn keys(&self) -> impl Iterator<Item = Key> {
        let tasks = self.tasks.iter().map(|task| Key::Task(task.id()));
        let funding = self.funding.iter().cloned().map(Key::Funding);
        let question = (self.kind == Some(Kind::Request)).then_some(Key::Question);
        let repository = self.repository.clone().filter(|_| self.mirror.is_none());
        tasks
            .chain(funding)
            .chain(question)
            .chain(repository.map(Key::Repository))
    }
}

fn repository_key(address: &str) -> Box<str> {
    let address = address.to_lowercase();
    let rest = address
        .split_once("://")
        .map_or(&*address, |(_, rest)| rest);
    rest.trim_start_matches("www.")
        .trim_end_matches('/')
        .trim_end_matches(".git")
        .into()
}

fn packed_facets(entry: &Entry) -> Box<str> {
    let mut packed = String::new();
    let mut add = |name: &str, value: &str| {
        packed.push_str(name);
        packed.push(SEPARATOR);
        packed.extend(value.split(SEPARATOR));
        packed.push(SEPARATOR);
    };

    if let Some(state) = entry.state() {
        add("state", state.value());
    }
    for programme in entry.funding() {
        add("funding", programme.slug().as_str());
    }
    for language in languages(entry) {
        add("lang", language);
    }
    for (name, values) in entry
        .facets()
        .filter(|(name, _)| *name != FieldName::Licence.as_str())
    {
        for value in values {
            add(name, &value);
        }
    }
    packed.into()
}

/// Returns the languages in which any of the entry's texts is written.
pub(crate) fn languages(entry: &Entry) -> BTreeSet<&str> {
    let texts = [entry.title(), entry.summary(), entry.description()];
    let adoption_texts = entry.adoption().map(|_| entry.body_texts());
    let texts = texts.into_iter().flatten();
    texts
        .chain(adoption_texts.into_iter().flatten())
        .flat_map(|text| text.iter().map(|(language, _)| language))
        .chain(entry.adoption().map(|_| "de"))
        .collect()
}
