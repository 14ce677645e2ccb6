//! Decides which leaves a recovery publishes, and describes them for the preview.

mod answers;
mod patterns;

use std::collections::{BTreeMap, BTreeSet};

use jiff::civil::Date;
use kreisnetz_api::failure::{Failure, failure};
use kreisnetz_api::i18n::{Language, msg};
use kreisnetz_api::{LeafChange, OfferChange, RecentChange, RecoveredEntry, UntrustedText};
use kreisnetz_catalog::{CatalogLimits, Content, ENTRIES_MAX, Leaf, Ranked, Revision};
use kreisnetz_entries::entry::Entry;
use kreisnetz_entries::kind::Kind;
use kreisnetz_entries::release::{History, Release};
use kreisnetz_entries::schema::FieldName;
use kreisnetz_entries::tree::Tree;
use kreisnetz_entries::{Slug, Vouch, county};
use kreisnetz_replica::offer_change;

use super::Catalog;
pub(super) use answers::as_problems;
pub use answers::{Answer, Question};
pub use patterns::Patterns;

/// Slug of the entry that describes the county's node. A recovery drops this entry, because it
/// contains the old transport key.
pub(super) const NODE_SLUG: &str = "node";
/// Maximum number of slugs in an error message.
const REPORTED_SLUGS_MAX: usize = 20;

type Leaves<'a> = BTreeMap<&'a Slug, &'a Leaf>;

/// How much the catalog that a recovery starts from knows.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub(super) enum BaseAge {
    /// It has all that the county has signed.
    Current,
    /// It comes from a backup or a snapshot, so the county may have signed more since.
    Earlier,
    /// It is the newest one, and comes from other nodes. A thief may have signed any part of it.
    Fetched,
}

/// The catalog entries that a recovery will publish. Dropped entries need no tombstone, because
/// peers fetch the whole catalog again after a recovery.
#[derive(Debug)]
pub(super) struct Selection<'a> {
    chosen: Leaves<'a>,
    base: Leaves<'a>,
    newest: Leaves<'a>,
    /// The differences to ask about that the user has not answered.
    unanswered: BTreeMap<&'a Slug, Question>,
    catalogs: Vec<&'a Catalog>,
    /// The entries that the recovery writes itself.
    added: &'a [(Leaf, Vec<u8>)],
}

impl<'a> Selection<'a> {
    /// Selects the entries of `base` to publish.
    ///
    /// The `patterns` answer first, and `is_own` is asked about the remaining differences. Blocked entries of
    /// which no copy is left are left out.
    ///
    /// Fails if a difference without a default has no answer.
    ///
    /// Also fails if the content of a selected entry is missing. Skipping the entry instead would let
    /// any peer remove it by withholding the content.
    pub(super) fn new(
        base: Option<&'a Catalog>,
        age: BaseAge,
        known: &[&'a Catalog],
        patterns: &Patterns,
        is_blocked: impl Fn(&Slug) -> bool,
        is_own: impl FnMut(&RecentChange, Question) -> Result<Answer, Failure>,
    ) -> Result<Self, Failure> {
        let mut selection = Self::unchanged(base, known);
        selection.take_defaults(age);
        selection.apply_patterns(patterns)?;
        selection.ask(age, is_own)?;
        selection.erase_releases_with_their_assets();
        selection.keep_aside_with_erasures();
        selection.require_answers()?;

        for slug in selection.absent() {
            if is_blocked(slug) {
                selection.chosen.remove(slug);
            }
        }
        selection.require_bytes()?;
        selection.limit_tombstones();
        Ok(selection)
    }

    /// Selects all entries of `base`, even if their content is missing.
    pub(super) fn unchanged(base: Option<&'a Catalog>, known: &[&'a Catalog]) -> Self {
        let newest = known
            .iter()
            .copied()
            .max_by_key(|catalog| catalog.head.rank());
        Self {
            chosen: leaves_of(base),
            base: leaves_of(base),
            newest: leaves_of(newest),
            catalogs: base.into_iter().chain(known.iter().copied()).collect(),
            unanswered: BTreeMap::new(),
            added: &[],
        }
    }

    fn answer(&mut self, slug: &'a Slug, leaf: Option<&'a Leaf>) {
        self.choose(slug, leaf);
        self.unanswered.remove(slug);
    }

    fn choose(&mut self, slug: &'a Slug, leaf: Option<&'a Leaf>) {
        match leaf {
            Some(leaf) => self.chosen.insert(slug, leaf),
            None => self.chosen.remove(slug),
        };
    }

    /// Keeps the asset of `release` if that is chosen. The trusted version of the asset comes first.
    fn keep_asset_of(&mut self, release: &Slug) {
        let is_chosen = |slug: &Slug| live(self.chosen.get(slug).copied()).is_some();
        let asset = release.asset();
        let [trusted, newest] = self.sides(&asset);
        if is_chosen(release)
            && !is_chosen(&asset)
            && let Some(leaf) = live(trusted).or(live(newest))
        {
            self.answer(leaf.slug(), Some(leaf));
        }
    }

    /// Returns the leaves of `slug` in the trusted catalog and in the newest one.
    fn sides(&self, slug: &Slug) -> [Option<&'a Leaf>; 2] {
        [&self.base, &self.newest].map(|leaves| leaves.get(slug).copied())
    }

    fn differs(&self, slug: &Slug) -> bool {
        let [trusted, newest] = self.sides(slug);
        trusted.map(Leaf::content) != newest.map(Leaf::content)
    }

    fn differing(&self) -> BTreeSet<&'a Slug> {
        self.base
            .keys()
            .chain(self.newest.keys())
            .copied()
            .filter(|slug| self.differs(slug))
            .collect()
    }

    fn is_recall(&self, slug: &Slug) -> bool {
        self.sides(slug)
            .into_iter()
            .flatten()
            .any(|leaf| leaf.kind() == Kind::Recall.name())
    }

    fn is_cleared(&self, leaf: &Leaf) -> bool {
        let entry = self.entry_of(leaf);
        entry.is_some_and(|entry| {
            entry
                .recall()
                .is_some_and(|recall| recall.all_clear().is_some())
        })
    }

    /// Returns the chosen entries that cannot stay as they are: a recall whose all-clear nobody has
    /// confirmed, and an asset whose search words may come from another release than its latest.
    pub(super) fn rewritten(&self) -> BTreeSet<Vec<u8>> {
        let without = |slug: &Slug, field| {
            let entry = self.entry_of(self.chosen.get(slug)?)?;
            Some(entry.without(field)?.bytes().to_vec())
        };
        let mut entries = BTreeSet::new();
        for slug in self.unanswered.keys() {
            if live(self.base.get(slug).copied()).is_none() {
                entries.extend(without(slug, FieldName::AllClear));
            }
        }

        let sides = [&self.base, &self.newest].map(|leaves| (leaves, self.histories(leaves)));
        let chosen = self.histories(&self.chosen);
        // A thief may have set the newest release aside, and left its words.
        let ends_aside = |slug: &Slug| {
            let releases = chosen.get(slug).into_iter().flat_map(History::releases);
            let newest = releases.max_by_key(|release| release.order());
            newest.is_some_and(|release| release.is_aside)
        };
        // He may also have withdrawn a release that the trusted side does not know yet.
        let newly_withdrawn = self.newest.iter().filter(|(slug, leaf)| {
            leaf.kind() == Kind::Release.name() && leaf.entry().is_none() && self.differs(slug)
        });
        let shortened: BTreeSet<Slug> = newly_withdrawn.map(|(slug, _)| slug.asset()).collect();
        // An asset may have lost all its releases.
        for slug in sides.iter().flat_map(|(_, histories)| histories.keys()) {
            let asset_in = |leaves: &Leaves<'a>| leaves.get(slug).map(|leaf| leaf.content());
            let latest_in = |histories: &BTreeMap<Slug, History>| {
                histories.get(slug)?.latest().map(Release::id)
            };
            // The latest release of each side that has this very asset.
            let [trusted, newest] = sides.each_ref().map(|(leaves, histories)| {
                (asset_in(leaves) == asset_in(&self.chosen)).then(|| latest_in(histories))
            });
            // The trusted side decides if it can. A thief may have removed a release and left its words.
            let was_signed_together = match trusted.flatten() {
                Some(source) => Some(source) == latest_in(&chosen),
                None => {
                    [trusted, newest].contains(&Some(latest_in(&chosen)))
                        && !ends_aside(slug)
                        && (trusted.is_some() || !shortened.contains(slug))
                }
            };
            if !was_signed_together {
                entries.extend(without(slug, FieldName::Words));
            }
        }
        entries
    }

    fn histories(&self, leaves: &Leaves<'_>) -> BTreeMap<Slug, History> {
        let entries: Vec<_> = leaves
            .values()
            .filter_map(|leaf| self.entry_of(leaf))
            .collect();
        History::of_catalog(&entries)
    }

    /// Returns the offers that differ from those of the newest catalog, or else of the trusted one.
    pub(super) fn offers(&self) -> Vec<OfferChange> {
        let sides = [&self.newest, &self.base].map(|leaves| self.histories(leaves));
        let empty = History::default();
        let offered = |history: &History| history.offer().map(Release::id);

        let mut offers = Vec::new();
        for (slug, after) in self.histories(&self.chosen) {
            let mut befores = sides.iter().map(|side| side.get(&slug).unwrap_or(&empty));
            if let Some(before) = befores.find(|before| offered(before) != offered(&after)) {
                offers.push(offer_change(&slug, before, &after));
            }
        }
        offers
    }

    /// Removes tombstones if a thief may have filled the catalog with them. Erasures go last.
    fn limit_tombstones(&mut self) {
        let is_flooded = |chosen: &Leaves<'_>| {
            let tombstones = chosen.values().filter(|leaf| leaf.entry().is_none());
            tombstones.count() > ENTRIES_MAX / 2
        };
        if is_flooded(&self.chosen) {
            self.chosen
                .retain(|_, leaf| leaf.entry().is_some() || leaf.is_erased());
        }
        if is_flooded(&self.chosen) {
            self.chosen.retain(|_, leaf| leaf.entry().is_some());
        }
    }

    /// Adds entries, and checks that the catalog is within its limits.
    pub(super) fn add(&mut self, added: &'a [(Leaf, Vec<u8>)]) -> Result<(), Failure> {
        self.chosen
            .extend(added.iter().map(|(leaf, _)| (leaf.slug(), leaf)));
        self.added = added;
        let revision = Revision::first_of_epoch(&self.leaves(), Vec::new());
        revision
            .and_then(|revision| revision.check(CatalogLimits::MAX))
            .map_err(|error| {
                failure!("error-usage-reason", reason = %error)
                    .hint(msg!("hint-usage-recover_limit"))
            })
    }

    /// Returns the profile with `left` set or removed, if that changes it.
    pub(super) fn profile(&self, left: Option<Date>) -> Option<Vec<u8>> {
        let leaf = self
            .chosen
            .values()
            .find(|leaf| leaf.kind() == Kind::County.name())?;
        let mut root = self.entry_of(leaf)?.root().clone();
        let mut body = root.map("body").cloned().unwrap_or_default();

        if let Some(day) = left {
            body.insert(FieldName::Left.as_str(), Tree::from(day.to_string()));
        } else if body.get(FieldName::Left.as_str()).is_some() {
            body.remove(FieldName::Left.as_str());
        } else {
            return None;
        }

        if body.is_empty() {
            root.remove("body");
        } else {
            root.insert("body", Tree::Map(body));
        }
        if let Some(day) = left {
            root.insert("modified", Tree::from(day.to_string()));
        }
        Some(Tree::Map(root).encode())
    }

    /// Returns the `node` entry of the catalog that the recovery starts from.
    pub(super) fn node_entry(&self) -> Option<Vec<u8>> {
        let mut leaves = self.catalogs.first()?.leaves.iter();
        self.bytes_of(leaves.find(|leaf| leaf.slug().as_str() == NODE_SLUG)?)
            .cloned()
    }

    fn entry_of(&self, leaf: &Leaf) -> Option<Entry> {
        Entry::parse(self.bytes_of(leaf)?).ok()
    }

    /// Returns the slugs of the chosen entries whose content no catalog has.
    fn absent(&self) -> Vec<&'a Slug> {
        let is_absent = |leaf: &&Leaf| leaf.entry().is_some() && self.bytes_of(leaf).is_none();
        let absent = self.chosen.values().copied().filter(is_absent);
        absent.map(Leaf::slug).collect()
    }

    fn require_bytes(&self) -> Result<(), Failure> {
        let absent: Vec<&str> = self.absent().into_iter().map(Slug::as_str).collect();
        if absent.is_empty() {
            return Ok(());
        }
        Err(failure!(
            "error-import_invalid-absent_entries",
            missing = %absent.len(),
            slugs = absent[..absent.len().min(REPORTED_SLUGS_MAX)].join(", ")
        )
        .hint(msg!("hint-import_invalid-absent_entries")))
    }

    pub(super) fn leaves(&self) -> Vec<Leaf> {
        self.chosen.values().copied().cloned().collect()
    }

    /// Returns the encoded entries, except withdrawn ones.
    pub(super) fn bytes(&self) -> impl Iterator<Item = &'a Vec<u8>> {
        self.chosen.values().filter_map(|leaf| self.bytes_of(leaf))
    }

    fn bytes_of(&self, leaf: &Leaf) -> Option<&'a Vec<u8>> {
        let (digest, _) = leaf.entry()?;
        self.catalogs
            .iter()
            .find_map(|catalog| catalog.entries.get(&digest))
            .or_else(|| {
                let (_, bytes) = self.added.iter().find(|(added, _)| added == leaf)?;
                Some(bytes)
            })
    }

    pub(super) fn entries(&self, language: Language) -> Vec<RecoveredEntry> {
        let title = |leaf: &Leaf| {
            let entry = self.entry_of(leaf)?;
            detail(&entry).or_else(|| Some(entry.title()?.best(language.tag())?.1.into()))
        };
        let entry = |leaf: &&Leaf| RecoveredEntry {
            slug: leaf.slug().to_string(),
            kind: leaf.kind().into(),
            title: title(leaf),
            is_mirror: self
                .entry_of(leaf)
                .is_some_and(|entry| entry.mirror().is_some()),
            withdrawn: reason(leaf),
        };
        self.chosen.values().map(entry).collect()
    }

    /// Returns the county's vouches before and after the recovery, sorted by slug.
    pub(super) fn vouches(&self) -> (Vec<Vouch>, Vec<Vouch>) {
        let vouch = |leaf: &&Leaf| Vouch::from_entry(&self.entry_of(leaf)?);
        let vouches_in = |leaves: &Leaves<'_>| leaves.values().filter_map(vouch).collect();
        (vouches_in(&self.newest), vouches_in(&self.chosen))
    }

    pub(super) fn dropped(&self) -> Vec<String> {
        let dropped = self
            .base
            .keys()
            .filter(|slug| !self.chosen.contains_key(*slug));
        dropped.map(ToString::to_string).collect()
    }

    /// Returns the catalog changes that the recovery discards.
    pub(super) fn ignored(&self) -> Vec<RecentChange> {
        let ignored = self
            .differing()
            .into_iter()
            .filter(|slug| !self.takes_newest(slug));
        ignored.map(|slug| self.change(slug)).collect()
    }

    /// Returns the changes that stay without an answer.
    pub(super) fn unconfirmed(&self) -> Vec<RecentChange> {
        let taken = self
            .unanswered
            .keys()
            .filter(|slug| self.takes_newest(slug));
        taken.map(|slug| self.change(slug)).collect()
    }

    fn takes_newest(&self, slug: &Slug) -> bool {
        let [chosen, newest] =
            [&self.chosen, &self.newest].map(|leaves| leaves.get(slug).map(|leaf| leaf.content()));
        chosen == newest
    }

    /// Describes what the newest catalog has done to `slug`.
    fn change(&self, slug: &Slug) -> RecentChange {
        let [trusted, newest] = self.sides(slug);
        let entry = self.latest_entry(slug);
        let is_cleared = newest.is_some_and(|leaf| self.is_cleared(leaf));
        let is_aside = |leaf: Option<&Leaf>| {
            let release = leaf.and_then(|leaf| Release::from_entry(&self.entry_of(leaf)?));
            release.is_some_and(|release| release.is_aside)
        };
        let change = match newest.map(Leaf::content) {
            None => LeafChange::Removed,
            Some(Content::Withdrawn { .. }) => LeafChange::Withdrawn,
            Some(Content::Live { .. }) if is_cleared => LeafChange::Cleared,
            Some(Content::Live { .. }) if live(trusted).is_none() => LeafChange::Added,
            Some(Content::Live { .. }) if is_aside(newest) && !is_aside(trusted) => {
                LeafChange::SetAside
            }
            Some(Content::Live { .. }) => LeafChange::Changed,
        };
        RecentChange {
            slug: slug.to_string(),
            detail: entry.as_ref().and_then(detail),
            change,
            reason: newest.and_then(reason),
        }
    }

    fn latest_entry(&self, slug: &Slug) -> Option<Entry> {
        let [trusted, newest] = self.sides(slug);
        self.entry_of(live(newest).or(trusted)?)
    }
}

/// Pairs an encoded entry with its leaf in the first head of an epoch.
pub(super) fn with_leaf(bytes: Vec<u8>) -> Option<(Leaf, Vec<u8>)> {
    let entry = Entry::parse(&bytes).ok()?;
    let leaf = Leaf::live(
        entry.slug().clone(),
        entry.kind_name().to_owned(),
        1,
        &bytes,
    );
    Some((leaf, bytes))
}

fn live(leaf: Option<&Leaf>) -> Option<&Leaf> {
    leaf.filter(|leaf| leaf.entry().is_some())
}

fn erasure(leaf: Option<&Leaf>) -> Option<&Leaf> {
    leaf.filter(|leaf| leaf.is_erased())
}

fn is_vouch(leaf: Option<&Leaf>) -> bool {
    live(leaf).is_some_and(|leaf| leaf.kind() == Kind::Vouch.name())
}

/// Returns what its author recognises a vouch, a release or a recall by.
fn detail(entry: &Entry) -> Option<UntrustedText> {
    if let Some(vouch) = Vouch::from_entry(entry) {
        let digits = vouch.publisher().check_digits();
        let text = match vouch.ags().and_then(county::by_ags) {
            Some(county) => format!("{} · {digits}", county.full_name()),
            None => digits.to_string(),
        };
        return Some(text.into());
    }
    if let Some(recall) = entry.recall() {
        return Some(recall.reason()?.best("de")?.1.into());
    }
    let release = Release::from_entry(entry)?;
    let commit = entry.commit().map(|commit| format!("git {commit:.8}"));
    let parts: Vec<_> = [release.version, Some(release.date.to_string()), commit]
        .into_iter()
        .flatten()
        .collect();
    Some(parts.join(", ").into())
}

fn leaves_of(catalog: Option<&Catalog>) -> Leaves<'_> {
    let leaves = catalog.into_iter().flat_map(|catalog| &catalog.leaves);
    let leaves = leaves.filter(|leaf| leaf.slug().as_str() != NODE_SLUG);
    leaves.map(|leaf| (leaf.slug(), leaf)).collect()
}

fn reason(leaf: &Leaf) -> Option<String> {
    match leaf.content() {
        Content::Withdrawn { reason } => Some(reason.clone()),
        Content::Live { .. } => None,
    }
}
