//! Decides which leaves a recovery publishes, and describes them for the preview.

use std::collections::{BTreeMap, BTreeSet};

use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::i18n::Language;
use kreisnetz_api::{IgnoredChange, LeafChange, RecoveredEntry};
use kreisnetz_catalog::{Content, ENTRIES_MAX, LEAVES_MAX, Leaf, Ranked, Revision};
use kreisnetz_entries::entry::Entry;
use kreisnetz_entries::{Slug, Vouch};

use super::Catalog;

/// Slug of the entry that describes the county's node. A recovery drops this entry, because it
/// contains the old transport key.
pub(super) const NODE_SLUG: &str = "node";
/// Maximum number of tombstones kept during a recovery, in case an attacker has filled the catalog
/// with them.
const TOMBSTONES_MAX: usize = (LEAVES_MAX - ENTRIES_MAX) / 2;
/// Maximum number of slugs in an error message.
const REPORTED_SLUGS_MAX: usize = 20;

type Leaves<'a> = BTreeMap<&'a Slug, &'a Leaf>;

/// The catalog entries that a recovery will publish. Dropped entries need no tombstone, because
/// peers fetch the whole catalog again after a recovery.
#[derive(Debug)]
pub(super) struct Selection<'a> {
    chosen: Leaves<'a>,
    base: Leaves<'a>,
    newest: Leaves<'a>,
    catalogs: Vec<&'a Catalog>,
}

impl<'a> Selection<'a> {
    /// Selects the entries of `base` to publish.
    ///
    /// - Blocked entries and entries that match `drop` are left out.
    /// - Entries that match `keep` are taken from the newest known catalog.
    /// - If several patterns match, the most specific one wins.
    ///
    /// Fails if the content of a selected entry is missing. Skipping the entry instead would let
    /// any peer remove it by withholding the content.
    pub(super) fn new(
        base: Option<&'a Catalog>,
        known: &[&'a Catalog],
        drop: &[String],
        keep: &[String],
        is_blocked: impl Fn(&Slug) -> bool,
    ) -> Result<Self, Failure> {
        let newest = known
            .iter()
            .copied()
            .max_by_key(|catalog| catalog.head.rank());
        let mut selection = Self {
            chosen: leaves_of(base),
            base: leaves_of(base),
            newest: leaves_of(newest),
            catalogs: base.into_iter().chain(known.iter().copied()).collect(),
        };
        let keeps = keep.iter().map(|pattern| (pattern, false));
        let mut rules: Vec<_> = keeps
            .chain(drop.iter().map(|pattern| (pattern, true)))
            .collect();
        rules.sort_by_key(|(pattern, _)| (!pattern.ends_with('*'), pattern.len()));
        for (pattern, drops) in rules {
            for slug in selection.matching(pattern)? {
                match selection.newest.get(slug).filter(|_| !drops) {
                    Some(leaf) => selection.chosen.insert(slug, leaf),
                    None => selection.chosen.remove(slug),
                };
            }
        }
        (selection.chosen).retain(|slug, leaf| leaf.entry().is_none() || !is_blocked(slug));
        selection.require_bytes()?;
        let chosen = &mut selection.chosen;
        let is_flooded = |chosen: &Leaves<'_>| {
            chosen
                .values()
                .filter(|leaf| leaf.entry().is_none())
                .count()
                > TOMBSTONES_MAX
        };
        if is_flooded(chosen) {
            chosen.retain(|_, leaf| leaf.entry().is_some() || leaf.is_permanent());
        }
        if is_flooded(chosen) {
            chosen.retain(|_, leaf| leaf.entry().is_some());
        }
        Revision::first_of_epoch(&selection.leaves(), Vec::new()).map_err(|error| {
            Failure::new(ErrorCode::Usage)
                .detail("reason")
                .with("reason", error)
        })?;
        Ok(selection)
    }

    fn require_bytes(&self) -> Result<(), Failure> {
        let is_absent = |leaf: &&Leaf| leaf.entry().is_some() && self.bytes_of(leaf).is_none();
        let absent = self.chosen.values().copied().filter(is_absent);
        let absent: Vec<&str> = absent.map(|leaf| leaf.slug().as_str()).collect();
        if absent.is_empty() {
            return Ok(());
        }
        Err(Failure::new(ErrorCode::ImportInvalid)
            .detail("absent_entries")
            .hint("absent_entries")
            .with("missing", absent.len())
            .with(
                "slugs",
                absent[..absent.len().min(REPORTED_SLUGS_MAX)].join(", "),
            ))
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
        slugs.retain(|slug| match pattern.strip_suffix('*') {
            Some(prefix) => slug.as_str().starts_with(prefix),
            None => slug.as_str() == pattern,
        });
        if slugs.is_empty() {
            let failure = Failure::new(ErrorCode::NotFound)
                .detail("pattern")
                .hint("pattern");
            return Err(failure.with("pattern", pattern));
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
    }

    pub(super) fn entries(&self, language: Language) -> Vec<RecoveredEntry> {
        let title = |leaf: &Leaf| {
            let entry = Entry::parse(self.bytes_of(leaf)?).ok()?;
            Some(entry.title()?.best(language.tag())?.1.into())
        };
        let entry = |leaf: &&Leaf| RecoveredEntry {
            slug: leaf.slug().to_string(),
            kind: leaf.kind().to_owned(),
            title: title(leaf),
            withdrawn: reason(leaf),
        };
        self.chosen.values().map(entry).collect()
    }

    /// Returns the county's vouches before and after the recovery, sorted by slug.
    pub(super) fn vouches(&self) -> (Vec<Vouch>, Vec<Vouch>) {
        let vouch = |leaf: &&Leaf| Vouch::from_entry(&Entry::parse(self.bytes_of(leaf)?).ok()?);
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
    pub(super) fn ignored(&self) -> Vec<IgnoredChange> {
        let slugs: BTreeSet<&Slug> = self
            .base
            .keys()
            .chain(self.newest.keys())
            .copied()
            .collect();
        let change = |slug: &Slug| {
            let [chosen, base, newest] = [&self.chosen, &self.base, &self.newest]
                .map(|leaves| leaves.get(slug).map(|leaf| leaf.content()));
            let change = match newest {
                _ if newest == chosen || newest == base => return None,
                None => LeafChange::Removed,
                Some(Content::Withdrawn { .. }) => LeafChange::Withdrawn,
                Some(Content::Live { .. }) if base.is_none() => LeafChange::Added,
                Some(Content::Live { .. }) => LeafChange::Changed,
            };
            Some(IgnoredChange {
                slug: slug.to_string(),
                change,
                reason: self.newest.get(slug).and_then(|leaf| reason(leaf)),
            })
        };
        slugs.into_iter().filter_map(change).collect()
    }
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
