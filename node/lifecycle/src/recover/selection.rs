//! Decides which leaves a recovery publishes, and describes them for the preview.

use std::collections::{BTreeMap, BTreeSet};

use jiff::civil::Date;
use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::i18n::{Language, msg};
use kreisnetz_api::{IgnoredChange, LeafChange, RecoveredEntry};
use kreisnetz_authoring::{forged_releases, theft_recall};
use kreisnetz_catalog::{CatalogLimits, ENTRIES_MAX};
use kreisnetz_catalog::{Content, Leaf, Ranked, Revision};
use kreisnetz_entries::entry::Entry;
use kreisnetz_entries::entry::EntryRef;
use kreisnetz_entries::kind::Kind;
use kreisnetz_entries::schema::FieldName;
use kreisnetz_entries::tree::Tree;
use kreisnetz_entries::{Slug, Vouch};
use kreisnetz_identity::Identity;

use super::Catalog;

/// Slug of the entry that describes the county's node. A recovery drops this entry, because it
/// contains the old transport key.
pub(super) const NODE_SLUG: &str = "node";
/// Maximum number of slugs in an error message.
const REPORTED_SLUGS_MAX: usize = 20;

type Leaves<'a> = BTreeMap<&'a Slug, &'a Leaf>;

/// What a pattern does to the entries that it matches.
enum Action {
    Keep,
    Drop,
}

/// The catalog entries that a recovery will publish. Dropped entries need no tombstone, because
/// peers fetch the whole catalog again after a recovery.
#[derive(Debug)]
pub(super) struct Selection<'a> {
    chosen: Leaves<'a>,
    base: Leaves<'a>,
    newest: Leaves<'a>,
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
        let mut selection = Self::unchanged(base, known);
        selection.apply_patterns(keep, drop)?;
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
            added: &[],
        }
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
            for slug in self.matching(pattern)? {
                let kept = match action {
                    Action::Keep => self.newest.get(slug).copied(),
                    Action::Drop => None,
                };
                if let Some(leaf) = kept {
                    self.chosen.insert(slug, leaf);
                } else {
                    self.chosen.remove(slug);
                }
            }
        }
        Ok(())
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
                Failure::new(
                    ErrorCode::Usage,
                    msg!("error-usage-reason", reason = %error),
                )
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

    /// Returns recalls of the files that the newest catalog has in place of ours, and of the assets that
    /// only it has or had. Our own entries come first, if there is no room for all.
    pub(super) fn recalls(&self, own: &Identity, today: Date) -> Vec<Vec<u8>> {
        let forged = self
            .newest
            .values()
            .copied()
            .filter(|leaf| self.is_forged(leaf));
        let (replaced, added): (Vec<&Leaf>, Vec<&Leaf>) =
            forged.partition(|leaf| self.chosen.contains_key(leaf.slug()));

        let recall = |leaf: &Leaf| {
            let about = EntryRef::any_version(own.publisher(), leaf.slug().clone());
            let theirs = self.entry_of(leaf);
            let ours = self
                .chosen
                .get(leaf.slug())
                .and_then(|ours| self.entry_of(ours));
            theft_recall(
                &about.with_ags(own.ags()),
                theirs.as_ref(),
                ours.as_ref(),
                today,
            )
        };
        let room = ENTRIES_MAX - CatalogLimits::ORDINARY.entries;
        replaced
            .into_iter()
            .chain(added)
            .take(room / 2)
            .map(recall)
            .collect()
    }

    /// Whether `leaf` of the newest catalog has, or may have had, files that are not ours.
    fn is_forged(&self, leaf: &Leaf) -> bool {
        let theirs = self.entry_of(leaf);
        let their_files = theirs.as_ref().and_then(Entry::manifest);
        let Some(ours) = self.chosen.get(leaf.slug()) else {
            let was_asset = theirs.is_none() && leaf.kind() == Kind::Asset.name();
            return their_files.is_some() || was_asset;
        };
        let ours = self.entry_of(ours);
        let our_files = ours.as_ref().and_then(Entry::manifest);
        // The thief may have gone back to our files after others had saved the forged ones.
        let forged = forged_releases(theirs.as_ref(), ours.as_ref());
        let had_other_files = forged.iter().any(|release| release.digest.is_some());
        had_other_files || (their_files.is_some() && their_files != our_files)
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
        let message = msg!(
            "error-import_invalid-absent_entries",
            missing = %absent.len(),
            slugs = absent[..absent.len().min(REPORTED_SLUGS_MAX)].join(", ")
        );
        Err(Failure::new(ErrorCode::ImportInvalid, message)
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
        slugs.retain(|slug| match pattern.strip_suffix('*') {
            Some(prefix) => slug.as_str().starts_with(prefix),
            None => slug.as_str() == pattern,
        });
        if slugs.is_empty() {
            return Err(Failure::new(
                ErrorCode::NotFound,
                msg!("error-not_found-pattern", pattern),
            )
            .hint(msg!("hint-not_found-pattern")));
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
            Some(entry.title()?.best(language.tag())?.1.into())
        };
        let entry = |leaf: &&Leaf| RecoveredEntry {
            slug: leaf.slug().to_string(),
            kind: leaf.kind().into(),
            title: title(leaf),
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
