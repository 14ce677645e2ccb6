//! Decides which leaves a recovery publishes, and describes them for the preview.

use std::collections::{BTreeMap, BTreeSet};

use jiff::civil::Date;
use kreisnetz_api::failure::{Failure, failure};
use kreisnetz_api::i18n::{Language, msg};
use kreisnetz_api::{
    LeafChange, OfferChange, Problem, ProblemLevel, RecentChange, RecoveredEntry, UntrustedText,
};
use kreisnetz_catalog::{CatalogLimits, Content, ENTRIES_MAX, Leaf, Ranked, Revision};
use kreisnetz_entries::entry::Entry;
use kreisnetz_entries::kind::Kind;
use kreisnetz_entries::reference::{Parts, Reference};
use kreisnetz_entries::release::{History, Release};
use kreisnetz_entries::schema::FieldName;
use kreisnetz_entries::tree::Tree;
use kreisnetz_entries::{Slug, Vouch, county};
use kreisnetz_replica::{KnownReleases, offer_change};

use super::Catalog;

/// Slug of the entry that describes the county's node. A recovery drops this entry, because it
/// contains the old transport key.
pub(super) const NODE_SLUG: &str = "node";
/// Maximum number of slugs in an error message.
const REPORTED_SLUGS_MAX: usize = 20;

type Leaves<'a> = BTreeMap<&'a Slug, &'a Leaf>;

/// What a pattern does to the entries that it matches.
#[derive(Clone, Copy)]
enum Action {
    Keep,
    Drop,
}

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
    /// The erasures, and the differences about releases and recalls, that the user has not answered.
    unanswered: BTreeSet<&'a Slug>,
    /// The vouches that only the newest catalog has, and that may be the county's own.
    open_vouches: BTreeSet<&'a Slug>,
    catalogs: Vec<&'a Catalog>,
    /// The entries that the recovery writes itself.
    added: &'a [(Leaf, Vec<u8>)],
}

impl<'a> Selection<'a> {
    /// Selects the entries of `base` to publish.
    ///
    /// - Entries that match `drop` are left out, and so are blocked ones of which no copy is left.
    /// - Entries that match `keep` are taken from the newest known catalog.
    /// - If several patterns match, the most specific one wins.
    /// - For each other erasure, release or recall that differs, `is_own` says whether the change is the
    ///   county's. Without an answer, [`Self::default_side`] decides.
    ///
    /// Fails if the content of a selected entry is missing. Skipping the entry instead would let
    /// any peer remove it by withholding the content.
    pub(super) fn new(
        base: Option<&'a Catalog>,
        age: BaseAge,
        known: &[&'a Catalog],
        drop: &[String],
        keep: &[String],
        is_blocked: impl Fn(&Slug) -> bool,
        is_own: impl FnMut(&RecentChange) -> Result<Option<bool>, Failure>,
    ) -> Result<Self, Failure> {
        let mut selection = Self::unchanged(base, known);
        if age == BaseAge::Fetched {
            selection.distrust_later_vouches();
        }
        for slug in selection.differing() {
            let [trusted, newest] = selection.sides(slug);
            if is_vouch(newest) && age != BaseAge::Current {
                selection.open_vouches.insert(slug);
            // Even an erasure does not end a vouch, or a thief could expel a member.
            } else if selection.needs_caution(slug) && !is_vouch(trusted) {
                selection.choose(slug, selection.default_side(slug, age));
                selection.unanswered.insert(slug);
            }
        }
        selection.apply_patterns(keep, drop)?;
        selection.ask(is_own)?;
        selection.erase_releases_with_their_assets();
        selection.keep_aside_with_erasures();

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
            unanswered: BTreeSet::new(),
            open_vouches: BTreeSet::new(),
            added: &[],
        }
    }

    /// Removes the vouches from a fetched `base` that no older catalog has, so that they need an answer.
    fn distrust_later_vouches(&mut self) {
        let ranks = self.catalogs.iter().map(|catalog| catalog.head.rank());
        let newest = ranks.max();
        let older = self
            .catalogs
            .iter()
            .filter(|catalog| Some(catalog.head.rank()) < newest);
        let known: BTreeSet<_> = older
            .flat_map(|catalog| &catalog.leaves)
            .filter_map(Leaf::entry)
            .collect();

        let is_known = |leaf: &Leaf| leaf.entry().is_some_and(|entry| known.contains(&entry));
        self.base
            .retain(|_, leaf| !is_vouch(Some(leaf)) || is_known(leaf));
    }

    /// Applies the patterns from the least to the most specific, so that the latter wins.
    fn apply_patterns(&mut self, keep: &[String], drop: &[String]) -> Result<(), Failure> {
        let keeps = keep.iter().map(|pattern| (pattern, Action::Keep));
        let drops = drop.iter().map(|pattern| (pattern, Action::Drop));
        let mut rules: Vec<_> = keeps.chain(drops).collect();
        rules.sort_by_key(|(pattern, _)| {
            let is_exact = !pattern.ends_with('*');
            (is_exact, pattern.len())
        });

        for (pattern, action) in rules {
            // A prefix stands for changes. A release or an erased entry that is named is listed again.
            let is_named = !pattern.ends_with('*') || Reference::split(pattern).version.is_some();
            for slug in self.matching(pattern)? {
                // A membership may rest on it.
                let [trusted, _] = self.sides(slug);
                if !is_named && is_vouch(trusted) {
                    self.answer(slug, trusted);
                    continue;
                }
                self.apply(action, slug, is_named);
            }
        }
        Ok(())
    }

    fn apply(&mut self, action: Action, slug: &'a Slug, is_named: bool) {
        let [trusted, newest] = self.sides(slug);
        let is_release = slug.release_id().is_some();
        let leaf = match action {
            Action::Keep
                if is_named
                    && (is_release || self.is_recall(slug) || erasure(newest).is_some()) =>
            {
                live(newest).or(live(trusted)).or(newest)
            }
            Action::Keep => newest,
            // Dropping a thief's all-clear must not drop the recall.
            Action::Drop if self.is_recall(slug) && self.differs(slug) => trusted,
            Action::Drop => erasure(trusted).or(erasure(newest)),
        };
        self.answer(slug, leaf);

        if is_named && is_release {
            self.keep_asset_of(slug);
        }
        // If they stayed listed, their holders would not be warned.
        if !is_release && (matches!(action, Action::Drop) || leaf.is_none()) {
            let releases = [&self.base, &self.newest]
                .into_iter()
                .flat_map(|leaves| leaves.range::<Slug, _>(slug.releases()));
            for release in releases.map(|(slug, _)| *slug).collect::<Vec<_>>() {
                self.apply(Action::Drop, release, false);
            }
        }
    }

    /// Asks about the differences that no pattern has answered.
    fn ask(
        &mut self,
        mut is_own: impl FnMut(&RecentChange) -> Result<Option<bool>, Failure>,
    ) -> Result<(), Failure> {
        for slug in self.unanswered.clone() {
            let [trusted, newest] = self.sides(slug);
            let change = self.change(slug);
            let Some(is_own) = is_own(&change)? else {
                continue;
            };
            // The answer is about the all-clear. The recall may be ours, and newer than the backup.
            if !is_own && change.change == LeafChange::Cleared && live(trusted).is_none() {
                continue;
            }
            self.answer(slug, if is_own { newest } else { trusted });
            // After a fork, an erased asset can still have a listed release.
            if !self.is_confirmed_erasure(&slug.asset()) {
                self.keep_asset_of(slug);
            }
        }
        Ok(())
    }

    /// Asks about each vouch that only the newest catalog has, unless a pattern has answered.
    ///
    /// There is no default. Dropping a vouch may expel a member, and keeping it may admit a thief's fake.
    pub(super) fn ask_about_vouches(
        &mut self,
        mut is_own: impl FnMut(&RecentChange) -> Result<Option<bool>, Failure>,
    ) -> Result<(), Failure> {
        let mut problems = Vec::new();
        for slug in self.open_vouches.clone() {
            let [trusted, newest] = self.sides(slug);
            let change = self.change(slug);
            match is_own(&change)? {
                Some(is_own) => self.answer(slug, if is_own { newest } else { trusted }),
                None => {
                    let subject = change.detail.unwrap_or_default();
                    let message = msg!("problem-vouch_unconfirmed", subject);
                    problems.push(Problem::new(ProblemLevel::Warning, slug.as_str(), message));
                }
            }
        }
        if problems.is_empty() {
            return self.require_bytes();
        }

        let failure = failure!("error-missing_input-vouches");
        Err(failure
            .hint(msg!("hint-missing_input-vouches"))
            .with_problems(problems))
    }

    /// Takes the erasure of each release that nobody has answered for, if that of its asset is taken.
    fn erase_releases_with_their_assets(&mut self) {
        for slug in self.unanswered.clone() {
            let [_, newest] = self.sides(slug);
            let asset = self.chosen.get(&slug.asset()).copied();
            if erasure(asset).is_some() && erasure(newest).is_some() {
                self.choose(slug, newest);
            }
        }
    }

    /// Keeps the releases aside that nobody has answered for, if a later erasure in their asset is taken. The
    /// erasure has set them aside, because they may hold the same data.
    fn keep_aside_with_erasures(&mut self) {
        let is_newly_erased = |slug: &&Slug| {
            let [trusted, newest] = self.sides(slug);
            erasure(trusted).is_none() && erasure(newest).is_some() && self.takes_newest(slug)
        };
        let erased = self.chosen.keys().copied().filter(is_newly_erased);
        let assets: BTreeSet<Slug> = erased.map(Slug::asset).collect();

        for slug in self.unanswered.clone() {
            let sides = self.sides(slug);
            // Any other difference may be a thief's.
            if assets.contains(&slug.asset())
                && let [Some(trusted), Some(newest)] = sides.map(|leaf| self.entry_of(leaf?))
                && trusted
                    .with_aside(true)
                    .is_ok_and(|aside| aside.digest() == newest.digest())
            {
                self.choose(slug, sides[1]);
            }
        }
    }

    fn is_confirmed_erasure(&self, slug: &Slug) -> bool {
        let [_, newest] = self.sides(slug);
        erasure(newest).is_some() && self.takes_newest(slug) && !self.unanswered.contains(slug)
    }

    fn answer(&mut self, slug: &'a Slug, leaf: Option<&'a Leaf>) {
        self.choose(slug, leaf);
        self.unanswered.remove(slug);
        self.open_vouches.remove(slug);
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

    /// Whether undoing the change of `slug` could make bad files count as fine, or bring erased ones back.
    fn needs_caution(&self, slug: &Slug) -> bool {
        let [trusted, newest] = self.sides(slug);
        let is_listed = live(trusted).or(live(newest)).is_some();
        let is_newly_erased = erasure(newest).is_some() && erasure(trusted).is_none();
        is_newly_erased || (is_listed && (slug.release_id().is_some() || self.is_recall(slug)))
    }

    /// Returns the side of a difference that is taken if nobody knows who has made it.
    ///
    /// New recalls stay. A current base wins otherwise. For an earlier one, the side wins that is safer
    /// for other counties.
    fn default_side(&self, slug: &Slug, age: BaseAge) -> Option<&'a Leaf> {
        let [trusted, newest] = self.sides(slug);
        if erasure(trusted).is_some() {
            return trusted;
        }
        if self.is_recall(slug) && slug.release_id().is_none() {
            // `rewritten` removes an all-clear that only the newest catalog has.
            let recall = live(trusted).or(live(newest));
            // Even an erasure yields to an open recall, or a thief could make bad files count as fine.
            let is_open = recall.is_some_and(|leaf| !self.is_cleared(leaf));
            if is_open || (recall.is_some() && erasure(newest).is_none()) {
                return recall;
            }
        }
        match age {
            BaseAge::Earlier | BaseAge::Fetched if live(newest).is_none() => newest,
            _ => trusted,
        }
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
        for slug in &self.unanswered {
            if live(self.base.get(slug).copied()).is_none() {
                entries.extend(without(slug, FieldName::AllClear));
            }
        }

        let sides = [&self.base, &self.newest].map(|leaves| (leaves, self.histories(leaves)));
        let chosen = self.histories(&self.chosen);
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
                None => [trusted, newest].contains(&Some(latest_in(&chosen))),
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

    /// Returns the slugs that match `pattern`.
    ///
    /// Fails if there are none, because a mistyped pattern could otherwise leave an attacker's
    /// entry in the catalog.
    fn matching(&self, pattern: &str) -> Result<BTreeSet<&'a Slug>, Failure> {
        let slugs = self
            .catalogs
            .iter()
            .flat_map(|catalog| catalog.leaves.iter().map(Leaf::slug));
        let mut slugs: BTreeSet<&Slug> = slugs.collect();
        let Parts {
            slug: name,
            version,
            ..
        } = Reference::split(pattern);
        match (version, name.strip_suffix('*')) {
            (Some(version), _) => {
                slugs.retain(|slug| slug.release_id().is_some() && slug.asset().as_str() == name);
                if version != "*" {
                    let all = slugs
                        .iter()
                        .filter_map(|slug| Release::from_entry(&self.latest_entry(slug)?))
                        .collect();
                    let id = KnownReleases {
                        asset: name.to_owned(),
                        all,
                    }
                    .select(version)?
                    .id();
                    slugs.retain(|slug| slug.release_id() == Some(id));
                }
            }
            (None, Some(prefix)) => slugs.retain(|slug| slug.as_str().starts_with(prefix)),
            (None, None) => slugs.retain(|slug| slug.as_str() == name),
        }

        if slugs.is_empty() {
            return Err(
                failure!("error-not_found-pattern", pattern).hint(msg!("hint-not_found-pattern"))
            );
        }

        slugs.retain(|slug| slug.as_str() != NODE_SLUG);
        Ok(slugs)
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
            .iter()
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
