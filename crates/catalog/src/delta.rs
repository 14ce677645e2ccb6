//! Applies a delta to a stored catalog and verifies the result against the signed head.

use std::collections::{BTreeMap, BTreeSet};

use kreisnetz_canonical::text;
use kreisnetz_entries::{ENTRY_BYTES_MAX, Slug};
use kreisnetz_identity::{Digest, Verified};

use crate::{ENTRIES_MAX, Head, LEAVES_MAX, Leaf, LeafTree};

/// The base of a delta.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub enum Since {
    /// No base: the delta lists all leaves, and the stored leaves are ignored.
    Nothing,
    /// The stored catalog, whose head has this `seq`. The delta lists only leaves with a higher
    /// `rev`.
    Held(u64),
}

impl Since {
    /// Returns the `seq` of the base, or 0 if there is none.
    #[must_use]
    pub const fn seq(self) -> u64 {
        match self {
            Self::Nothing => 0,
            Self::Held(seq) => seq,
        }
    }
}

/// A catalog update from a peer. Only the head has been verified.
#[derive(Clone, Debug)]
pub struct Delta {
    pub head: Verified<Head>,
    pub since: Since,
    /// The leaves that changed since the base.
    pub leaves: Vec<Leaf>,
    /// Encoded entries for these leaves, in any order. Entries that are already stored may be
    /// omitted.
    pub entries: Vec<Vec<u8>>,
}

/// Error verifying a delta against its head.
#[derive(Clone, Debug, Eq, PartialEq, thiserror::Error)]
pub enum BadCatalog {
    /// The leaves are unsorted or contain a duplicate slug.
    #[error("the leaves are not sorted and unique")]
    Order,
    /// The catalog has too many leaves or live entries.
    #[error("more leaves than a catalog may have")]
    TooMany,
    /// A leaf is newer than the head, or not newer than the base.
    #[error("the entry {0} has a `rev` that does not fit")]
    Rev(Slug),
    /// The leaves do not match the head's root, count or size. Retry once with the full leaf list.
    #[error("the leaves do not give the root of the head")]
    Root,
    /// The delta contains an entry that none of its leaves references.
    #[error("bytes of an entry that the catalog does not list")]
    Unlisted,
    /// A listed entry was neither sent nor is it stored. This is not misbehaviour, since the
    /// sender's charter may block the entry.
    #[error("the bytes of the entry {0} are missing")]
    Missing(Slug),
    /// An entry is malformed, or its slug or kind differs from its leaf.
    #[error("the bytes of the entry {0} are not those of its leaf")]
    Entry(Slug),
}

/// A catalog verified against its head. The store accepts updates only in this form.
#[derive(Clone, Debug)]
pub struct VerifiedUpdate {
    head: Verified<Head>,
    tree: LeafTree,
    changed: Vec<Leaf>,
    removed: Vec<Slug>,
    entries: BTreeMap<Digest, Vec<u8>>,
}

impl Delta {
    /// Applies the delta to the sorted leaves `held` and verifies the result against the head.
    ///
    /// `held_entry` looks up stored entries by digest. These are checked against their leaves too.
    ///
    /// # Errors
    ///
    /// If an incremental delta fails with [`BadCatalog::Root`], the caller should request the full
    /// leaf list once. All other errors except [`BadCatalog::Missing`] are the sender's fault.
    pub fn verify(
        self,
        held: &[Leaf],
        held_entry: impl Fn(&Digest) -> Option<Vec<u8>>,
    ) -> Result<VerifiedUpdate, BadCatalog> {
        self.verify_on(&LeafTree::new(held), held_entry)
    }

    /// Like [`Self::verify`], but reuses the hashes cached in `held`.
    ///
    /// # Errors
    ///
    /// See [`Self::verify`].
    pub fn verify_on(
        self,
        held: &LeafTree,
        held_entry: impl Fn(&Digest) -> Option<Vec<u8>>,
    ) -> Result<VerifiedUpdate, BadCatalog> {
        self.verify_without(held, &BTreeSet::new(), held_entry)
    }

    /// Like [`Self::verify_on`], but entries for `blocked` slugs are not required, and are
    /// discarded if present.
    ///
    /// # Errors
    ///
    /// See [`Self::verify`].
    pub fn verify_without(
        self,
        held: &LeafTree,
        blocked: &BTreeSet<Slug>,
        held_entry: impl Fn(&Digest) -> Option<Vec<u8>>,
    ) -> Result<VerifiedUpdate, BadCatalog> {
        self.check_leaves()?;
        let Self {
            head,
            since,
            leaves: listed,
            entries,
        } = self;
        let base = if since == Since::Nothing {
            &LeafTree::default()
        } else {
            held
        };
        let tree = base.merge(listed.iter(), head.purge_floor);
        check_summary(&head, &tree)?;
        let entries = check_entries(&listed, entries, blocked, held_entry)?;
        let (changed, removed) = difference(held, &tree);
        Ok(VerifiedUpdate {
            head,
            tree,
            changed,
            removed,
            entries,
        })
    }

    /// Returns the slugs of live leaves whose entries are not in the delta.
    #[must_use]
    pub fn absent(&self) -> BTreeSet<Slug> {
        let came: BTreeSet<Digest> = self.entries.iter().map(|entry| Digest::of(entry)).collect();
        let is_absent = |leaf: &&Leaf| {
            leaf.entry()
                .is_some_and(|(digest, _)| !came.contains(&digest))
        };
        let absent = self.leaves.iter().filter(is_absent);
        absent.map(Leaf::slug).cloned().collect()
    }

    /// Returns the total size of the entries in the delta.
    #[must_use]
    pub fn entry_bytes(&self) -> u64 {
        self.entries.iter().map(|entry| entry.len() as u64).sum()
    }

    fn check_leaves(&self) -> Result<(), BadCatalog> {
        if self.leaves.len() > LEAVES_MAX {
            return Err(BadCatalog::TooMany);
        }
        if !self.leaves.is_sorted_by(|a, b| a.slug() < b.slug()) {
            return Err(BadCatalog::Order);
        }
        let floor = self.since.seq();
        match self
            .leaves
            .iter()
            .find(|leaf| leaf.rev() <= floor || leaf.rev() > self.head.seq)
        {
            Some(leaf) => Err(BadCatalog::Rev(leaf.slug().clone())),
            None => Ok(()),
        }
    }
}

impl VerifiedUpdate {
    /// Creates the update for a head that was just signed locally over `tree`.
    pub(crate) fn signed(
        head: Verified<Head>,
        held: &LeafTree,
        tree: LeafTree,
        entries: Vec<Vec<u8>>,
        blocked: &BTreeSet<Slug>,
        held_entry: impl Fn(&Digest) -> Option<Vec<u8>>,
    ) -> Result<Self, BadCatalog> {
        check_summary(&head, &tree)?;
        let (changed, removed) = difference(held, &tree);
        let named: BTreeSet<Digest> = changed
            .iter()
            .filter_map(|leaf| Some(leaf.entry()?.0))
            .collect();
        let entries = entries
            .into_iter()
            .filter(|entry| named.contains(&Digest::of(entry)));
        let entries = check_entries(&changed, entries.collect(), blocked, held_entry)?;
        Ok(Self {
            head,
            tree,
            changed,
            removed,
            entries,
        })
    }

    #[must_use]
    pub const fn head(&self) -> &Verified<Head> {
        &self.head
    }

    /// Returns all leaves of the catalog, sorted by slug.
    #[must_use]
    pub fn leaves(&self) -> &[Leaf] {
        self.tree.leaves()
    }

    /// Returns the leaves with their cached hashes, for verifying the next update.
    #[must_use]
    pub const fn tree(&self) -> &LeafTree {
        &self.tree
    }

    /// Returns the leaves that were added or changed.
    #[must_use]
    pub fn changed(&self) -> &[Leaf] {
        &self.changed
    }

    /// Returns the slugs that are no longer listed.
    #[must_use]
    pub fn removed(&self) -> &[Slug] {
        &self.removed
    }

    /// Returns the entries from the delta, by digest.
    #[must_use]
    pub const fn entries(&self) -> &BTreeMap<Digest, Vec<u8>> {
        &self.entries
    }
}

fn check_entry(leaf: &Leaf, length: u64, bytes: &[u8]) -> Result<(), BadCatalog> {
    let wrong = || BadCatalog::Entry(leaf.slug().clone());
    if bytes.len() as u64 != length {
        return Err(wrong());
    }
    // An entry must have a version, and the same kind and slug as its leaf.
    let [version, kind, slug] =
        kreisnetz_canonical::fields(bytes, ENTRY_BYTES_MAX, ["v", "kind", "slug"])
            .map_err(|_| wrong())?;
    let has_version = version
        .is_some_and(|version| kreisnetz_canonical::decode::<u64>(version, version.len()).is_ok());
    let agrees = kind.and_then(text) == Some(leaf.kind())
        && slug.and_then(text) == Some(leaf.slug().as_str());
    if has_version && agrees {
        Ok(())
    } else {
        Err(wrong())
    }
}

/// Checks the entries of all unblocked leaves in `listed`, and returns the received ones by digest.
/// Each is hashed once and not copied.
fn check_entries(
    listed: &[Leaf],
    came: Vec<Vec<u8>>,
    blocked: &BTreeSet<Slug>,
    held_entry: impl Fn(&Digest) -> Option<Vec<u8>>,
) -> Result<BTreeMap<Digest, Vec<u8>>, BadCatalog> {
    let mut came: BTreeMap<Digest, Vec<u8>> = came
        .into_iter()
        .map(|entry| (Digest::of(&entry), entry))
        .collect();
    let mut named: Vec<Digest> = Vec::with_capacity(listed.len());
    let mut dropped = Vec::new();
    for leaf in listed {
        let Some((digest, length)) = leaf.entry() else {
            continue;
        };
        if blocked.contains(leaf.slug()) {
            dropped.push(digest);
            continue;
        }
        if let Some(bytes) = came.get(&digest) {
            check_entry(leaf, length, bytes)?;
        } else {
            let bytes =
                held_entry(&digest).ok_or_else(|| BadCatalog::Missing(leaf.slug().clone()))?;
            check_entry(leaf, length, &bytes)?;
        }
        named.push(digest);
    }
    named.sort_unstable();
    let is_named = |digest: &Digest| named.binary_search(digest).is_ok();
    // A blocked leaf is not checked against its entry, so it may have the same digest as an
    // unblocked leaf. In that case, keep the entry.
    for digest in dropped.iter().filter(|digest| !is_named(digest)) {
        came.remove(digest);
    }
    if came.keys().all(is_named) {
        Ok(came)
    } else {
        Err(BadCatalog::Unlisted)
    }
}

/// Returns the added or changed leaves and the removed slugs, both sorted.
fn difference(held: &LeafTree, tree: &LeafTree) -> (Vec<Leaf>, Vec<Slug>) {
    let (mut changed, mut removed) = (Vec::new(), Vec::new());
    let leaves = tree.unshared(held);
    let mut held = held.unshared(tree).peekable();
    for leaf in leaves {
        if held.next_if_eq(&leaf).is_some() {
            continue;
        }
        removed.extend(
            std::iter::from_fn(|| held.next_if(|older| older.slug() < leaf.slug()))
                .map(Leaf::slug)
                .cloned(),
        );
        if held.next_if(|older| older.slug() == leaf.slug()) != Some(leaf) {
            changed.push(leaf.clone());
        }
    }
    removed.extend(held.map(Leaf::slug).cloned());
    (changed, removed)
}

/// Checks the root first, and only then the catalog's size limits. After a fork, applying an honest
/// delta to our catalog can give an arbitrary result, for which the sender must not be blamed.
fn check_summary(head: &Head, tree: &LeafTree) -> Result<(), BadCatalog> {
    let summary = (tree.root(), tree.count() as u64, tree.bytes());
    // Stored leaves from another epoch may have a `rev` that peers would reject in a full list.
    if summary != (head.root, head.count, head.bytes) || tree.highest_rev() > head.seq {
        return Err(BadCatalog::Root);
    }
    if tree.live() > ENTRIES_MAX {
        return Err(BadCatalog::TooMany);
    }
    Ok(())
}
