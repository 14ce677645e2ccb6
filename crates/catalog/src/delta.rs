//! Turns a held catalog into the publisher's newer one, and verifies that the result matches the
//! signed head.

use std::collections::{BTreeMap, BTreeSet};

use kreisnetz_canonical::text;
use kreisnetz_entries::{ENTRY_BYTES_MAX, Slug};
use kreisnetz_identity::{Digest, Verified};

use crate::{ENTRIES_MAX, Head, LEAVES_MAX, Leaf, LeafTree};

/// What a delta counts from.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub enum Since {
    /// From nothing: the list of leaves is whole, and what is held is not looked at.
    Nothing,
    /// From the held catalog, whose head has this `seq`: only leaves with a higher `rev` are
    /// listed.
    Held(u64),
}

impl Since {
    /// Returns the `seq` after which leaves are listed; 0 if all are.
    #[must_use]
    pub const fn seq(self) -> u64 {
        match self {
            Self::Nothing => 0,
            Self::Held(seq) => seq,
        }
    }
}

/// A newer head with what changed, as a holder sent it: the head is verified, the rest is not.
#[derive(Clone, Debug)]
pub struct Delta {
    /// The newer head.
    pub head: Verified<Head>,
    /// What the leaves are counted from.
    pub since: Since,
    /// Leaves that changed, or all.
    pub leaves: Vec<Leaf>,
    /// Bytes of the entries of these leaves, in any order; those that are held need not be there.
    pub entries: Vec<Vec<u8>>,
}

/// Why a delta does not give the catalog that the head commits to.
#[derive(Clone, Debug, Eq, PartialEq, thiserror::Error)]
pub enum BadCatalog {
    /// Two leaves of one slug, or one out of order.
    #[error("the leaves are not sorted and unique")]
    Order,
    /// More leaves than a catalog may have.
    #[error("more leaves than a catalog may have")]
    TooMany,
    /// A leaf that is newer than the head, or not newer than what the delta counts from.
    #[error("the entry {0} has a `rev` that does not fit")]
    Rev(Slug),
    /// The leaves do not give the head's root, count or bytes: ask for the whole list once.
    #[error("the leaves do not give the root of the head")]
    Root,
    /// Bytes that no listed leaf names.
    #[error("bytes of an entry that the catalog does not list")]
    Unlisted,
    /// The bytes of a listed entry were not sent and are not held. This is no offence: the sender's
    /// charter may block the entry.
    #[error("the bytes of the entry {0} are missing")]
    Missing(Slug),
    /// The bytes of an entry are not well-formed, or name another slug or kind than the leaf.
    #[error("the bytes of the entry {0} are not those of its leaf")]
    Entry(Slug),
}

/// A catalog that was verified against its head: the only thing that a store takes.
#[derive(Clone, Debug)]
pub struct VerifiedUpdate {
    head: Verified<Head>,
    tree: LeafTree,
    changed: Vec<Leaf>,
    removed: Vec<Slug>,
    entries: BTreeMap<Digest, Vec<u8>>,
}

impl Delta {
    /// Checks that the delta, on top of the sorted leaves held, gives exactly the catalog of its
    /// head.
    ///
    /// `held_entry` gives the bytes of a digest that are held already; they too must be those of
    /// the leaf that now names them.
    ///
    /// # Errors
    ///
    /// [`BadCatalog`]. After [`BadCatalog::Root`] of a delta since a held head the whole list is
    /// asked for once; any other but [`BadCatalog::Missing`] is the sender's fault.
    pub fn verify(
        self,
        held: &[Leaf],
        held_entry: impl Fn(&Digest) -> Option<Vec<u8>>,
    ) -> Result<VerifiedUpdate, BadCatalog> {
        self.verify_on(&LeafTree::new(held), held_entry)
    }

    /// Checks as [`Self::verify`] does, and reuses the hashes of the tree.
    ///
    /// # Errors
    ///
    /// As [`Self::verify`].
    pub fn verify_on(
        self,
        held: &LeafTree,
        held_entry: impl Fn(&Digest) -> Option<Vec<u8>>,
    ) -> Result<VerifiedUpdate, BadCatalog> {
        self.verify_without(held, &BTreeSet::new(), held_entry)
    }

    /// Checks as [`Self::verify_on`] does, but needs no bytes for the `blocked` slugs, and drops
    /// those that came.
    ///
    /// # Errors
    ///
    /// As [`Self::verify`].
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

    /// Returns the slugs of the live leaves whose bytes did not come with it.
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

    /// Returns the bytes of the entries that came with it.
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
    /// Returns the update for a head that was just signed over this tree.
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

    /// Returns the head.
    #[must_use]
    pub const fn head(&self) -> &Verified<Head> {
        &self.head
    }

    /// Returns all leaves of the catalog, sorted by slug.
    #[must_use]
    pub fn leaves(&self) -> &[Leaf] {
        self.tree.leaves()
    }

    /// Returns the leaves with their hashes, on which the next update can be verified.
    #[must_use]
    pub const fn tree(&self) -> &LeafTree {
        &self.tree
    }

    /// Returns the leaves that differ from those held before.
    #[must_use]
    pub fn changed(&self) -> &[Leaf] {
        &self.changed
    }

    /// Returns the slugs that were held before and are not listed any more.
    #[must_use]
    pub fn removed(&self) -> &[Slug] {
        &self.removed
    }

    /// Returns the bytes that came with the delta, by digest.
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
    // An entry has a version, and agrees with its leaf on kind and slug.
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

/// Checks the bytes of all listed entries that are not blocked, and returns those that came along;
/// they are hashed once and not copied.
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
    // A blocked leaf is not checked against its bytes, so it may name those of another leaf.
    for digest in dropped.iter().filter(|digest| !is_named(digest)) {
        came.remove(digest);
    }
    if came.keys().all(is_named) {
        Ok(came)
    } else {
        Err(BadCatalog::Unlisted)
    }
}

/// Returns the leaves that are not held as they are, and the slugs held that are not listed any
/// more; both lists are sorted.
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

/// The root is checked first: after a fork, an honest delta can turn the held catalog into anything,
/// which must not count against the sender.
fn check_summary(head: &Head, tree: &LeafTree) -> Result<(), BadCatalog> {
    let summary = (tree.root(), tree.count() as u64, tree.bytes());
    // Leaves held from another epoch can have a `rev` that a peer would refuse in the whole list.
    if summary != (head.root, head.count, head.bytes) || tree.highest_rev() > head.seq {
        return Err(BadCatalog::Root);
    }
    if tree.live() > ENTRIES_MAX {
        return Err(BadCatalog::TooMany);
    }
    Ok(())
}
