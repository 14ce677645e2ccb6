//! Applies a delta to a stored catalog and verifies the result against the signed head.

use std::cell::LazyCell;
use std::collections::{BTreeMap, BTreeSet};

use kreisnetz_cbor::text;
use kreisnetz_entries::{ENTRY_BYTES_MAX, Slug};
use kreisnetz_identity::{Digest, Verified};

use crate::{ENTRIES_MAX, Head, LEAVES_MAX, Leaf, LeafTree};

/// The head that a delta is relative to.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub enum Since {
    /// The delta contains the whole catalog. Any stored leaves are ignored.
    Start,
    /// The delta contains only the leaves that changed after this sequence number.
    Seq(u64),
}

impl Since {
    /// Returns the sequence number that the delta starts from, or 0 if the delta contains the whole
    /// catalog.
    pub const fn seq(self) -> u64 {
        match self {
            Self::Start => 0,
            Self::Seq(seq) => seq,
        }
    }
}

/// A catalog update from a peer. Only its signed head has been verified.
#[derive(Clone, Debug)]
pub struct Delta {
    pub head: Verified<Head>,
    pub since: Since,
    /// The Merkle leaves of the changed entries.
    pub leaves: Vec<Leaf>,
    /// The encoded entries, in any order. Entries that the receiver already has may be omitted.
    pub entries: Vec<Vec<u8>>,
}

/// Error verifying a delta against its head.
#[derive(Clone, Debug, Eq, PartialEq, thiserror::Error)]
pub enum CatalogError {
    /// The leaves are unsorted or contain a duplicate slug.
    #[error("the leaves are not sorted and unique")]
    Unsorted,
    /// The catalog has too many leaves or live entries.
    #[error("too many leaves in the catalog")]
    TooManyLeaves,
    /// A leaf's revision is outside the range of versions that the delta covers.
    #[error("entry {0} has a `rev` out of range")]
    InvalidRev(Slug),
    /// The resulting catalog does not match its signed head. Retry with the full catalog.
    #[error("the leaves do not match the head's Merkle root")]
    RootMismatch,
    /// The delta contains an entry without a matching leaf.
    #[error("received an entry that the catalog does not list")]
    UnlistedEntry,
    /// An entry is neither in the delta nor in the store. The sender is not at fault.
    #[error("content of entry {0} is missing")]
    MissingEntry(Slug),
    /// An entry is malformed, or its slug or kind differs from its leaf.
    #[error("entry {0} does not match its leaf")]
    InvalidEntry(Slug),
}

/// A catalog update that has been verified against its signed head.
#[derive(Clone, Debug)]
pub struct VerifiedUpdate {
    head: Verified<Head>,
    tree: LeafTree,
    changed: Vec<Leaf>,
    removed: Vec<Slug>,
    lost: BTreeSet<Slug>,
    entries: BTreeMap<Digest, Vec<u8>>,
}

impl Delta {
    /// Applies the delta to the `stored` leaves and verifies the result against the signed head.
    ///
    /// `stored` must be sorted by slug. `lookup_entry` loads a stored entry by its digest.
    ///
    /// # Errors
    ///
    /// If an incremental delta fails with [`CatalogError::RootMismatch`], the caller should request
    /// the full catalog once. [`CatalogError::MissingEntry`] is not the sender's fault, but all
    /// other errors are.
    pub fn verify(
        self,
        stored: &[Leaf],
        lookup_entry: impl Fn(&Digest) -> Option<Vec<u8>>,
    ) -> Result<VerifiedUpdate, CatalogError> {
        self.verify_with_tree(&LeafTree::new(stored), lookup_entry)
    }

    /// Like [`Self::verify`], but reuses the hashes cached in `stored`.
    pub fn verify_with_tree(
        self,
        stored: &LeafTree,
        lookup_entry: impl Fn(&Digest) -> Option<Vec<u8>>,
    ) -> Result<VerifiedUpdate, CatalogError> {
        self.verify_excluding(stored, &BTreeSet::new(), lookup_entry)
    }

    /// Like [`Self::verify_with_tree`], but skips the entries in `blocked`.
    pub fn verify_excluding(
        self,
        stored: &LeafTree,
        blocked: &BTreeSet<Slug>,
        lookup_entry: impl Fn(&Digest) -> Option<Vec<u8>>,
    ) -> Result<VerifiedUpdate, CatalogError> {
        self.check_leaves()?;
        let Self {
            head,
            since,
            leaves: listed,
            entries,
        } = self;

        let base = if since == Since::Start {
            &LeafTree::default()
        } else {
            stored
        };
        let tree = base.merge(listed.iter(), head.purge_floor);
        check_summary(&head, &tree)?;

        let entries = check_entries(&listed, entries, blocked, lookup_entry)?;
        let (changed, removed) = difference(stored, &tree);
        Ok(VerifiedUpdate {
            head,
            tree,
            changed,
            removed,
            lost: BTreeSet::new(),
            entries,
        })
    }

    /// Like [`Self::verify_excluding`], but also accepts the absence of entries in `ever_blocked`.
    pub fn verify_tolerating(
        self,
        stored: &LeafTree,
        blocked: &BTreeSet<Slug>,
        ever_blocked: &BTreeSet<Slug>,
        lookup_entry: impl Fn(&Digest) -> Option<Vec<u8>>,
    ) -> Result<VerifiedUpdate, CatalogError> {
        let absent = LazyCell::new(|| self.absent_slugs());
        let is_lost = |leaf: &&Leaf| {
            leaf.slug().is_covered_by(ever_blocked)
                && !leaf.slug().is_covered_by(blocked)
                && absent.contains(leaf.slug())
                && leaf
                    .entry()
                    .is_some_and(|(digest, _)| lookup_entry(&digest).is_none())
        };
        let lost: BTreeSet<Slug> = self
            .leaves
            .iter()
            .filter(is_lost)
            .map(Leaf::slug)
            .cloned()
            .collect();

        let update = self.verify_excluding(stored, &(blocked | &lost), lookup_entry)?;
        Ok(VerifiedUpdate { lost, ..update })
    }

    /// Returns the slugs of the entries whose content is missing from the delta.
    pub fn absent_slugs(&self) -> BTreeSet<Slug> {
        let received: BTreeSet<Digest> =
            self.entries.iter().map(|entry| Digest::of(entry)).collect();
        let is_absent = |leaf: &&Leaf| {
            leaf.entry()
                .is_some_and(|(digest, _)| !received.contains(&digest))
        };
        let absent_slugs = self.leaves.iter().filter(is_absent);
        absent_slugs.map(Leaf::slug).cloned().collect()
    }

    /// Returns the total size of the entries in the delta.
    pub fn entry_bytes(&self) -> u64 {
        self.entries.iter().map(|entry| entry.len() as u64).sum()
    }

    fn check_leaves(&self) -> Result<(), CatalogError> {
        if self.leaves.len() > LEAVES_MAX {
            return Err(CatalogError::TooManyLeaves);
        }
        if !self.leaves.is_sorted_by(|a, b| a.slug() < b.slug()) {
            return Err(CatalogError::Unsorted);
        }

        let floor = self.since.seq();
        match self
            .leaves
            .iter()
            .find(|leaf| leaf.rev() <= floor || leaf.rev() > self.head.seq)
        {
            Some(leaf) => Err(CatalogError::InvalidRev(leaf.slug().clone())),
            None => Ok(()),
        }
    }
}

impl VerifiedUpdate {
    /// Creates the update for a catalog that this node has just signed.
    pub(crate) fn from_local(
        head: Verified<Head>,
        stored: &LeafTree,
        tree: LeafTree,
        entries: Vec<Vec<u8>>,
        blocked: &BTreeSet<Slug>,
        lookup_entry: impl Fn(&Digest) -> Option<Vec<u8>>,
    ) -> Result<Self, CatalogError> {
        check_summary(&head, &tree)?;
        let (changed, removed) = difference(stored, &tree);

        let referenced: BTreeSet<Digest> = changed
            .iter()
            .filter_map(Leaf::entry)
            .map(|(digest, _)| digest)
            .collect();
        let entries = entries
            .into_iter()
            .filter(|entry| referenced.contains(&Digest::of(entry)));
        let entries = check_entries(&changed, entries.collect(), blocked, lookup_entry)?;
        Ok(Self {
            head,
            tree,
            changed,
            removed,
            lost: BTreeSet::new(),
            entries,
        })
    }

    pub const fn head(&self) -> &Verified<Head> {
        &self.head
    }

    /// Returns all leaves of the catalog, sorted by slug.
    pub fn leaves(&self) -> &[Leaf] {
        self.tree.leaves()
    }

    /// Returns the catalog's Merkle tree.
    pub const fn tree(&self) -> &LeafTree {
        &self.tree
    }

    /// Returns the leaves that were added or changed.
    pub fn changed(&self) -> &[Leaf] {
        &self.changed
    }

    /// Returns the entries that were once blocked, and that the sender did not have.
    pub const fn lost(&self) -> &BTreeSet<Slug> {
        &self.lost
    }

    pub fn removed(&self) -> &[Slug] {
        &self.removed
    }

    pub const fn entries(&self) -> &BTreeMap<Digest, Vec<u8>> {
        &self.entries
    }

    /// Returns the total size of [`Self::entries`].
    pub fn entry_bytes(&self) -> u64 {
        self.entries.values().map(|entry| entry.len() as u64).sum()
    }
}

impl Leaf {
    /// Whether `bytes` are a well-formed entry, and the one that this leaf names.
    pub fn names_entry(&self, bytes: &[u8]) -> bool {
        self.entry().is_some_and(|(digest, length)| {
            check_entry(self, length, bytes).is_ok() && digest == Digest::of(bytes)
        })
    }
}

fn check_entry(leaf: &Leaf, length: u64, bytes: &[u8]) -> Result<(), CatalogError> {
    let invalid = || CatalogError::InvalidEntry(leaf.slug().clone());
    if bytes.len() as u64 != length {
        return Err(invalid());
    }

    // An entry must have a version, and the same kind and slug as its leaf.
    let [version, kind, slug] =
        kreisnetz_cbor::fields(bytes, ENTRY_BYTES_MAX, ["v", "kind", "slug"])
            .map_err(|_| invalid())?;
    let has_version = version
        .is_some_and(|version| kreisnetz_cbor::decode::<u64>(version, version.len()).is_ok());
    let matches_leaf = kind.and_then(text) == Some(leaf.kind())
        && slug.and_then(text) == Some(leaf.slug().as_str());
    if has_version && matches_leaf {
        Ok(())
    } else {
        Err(invalid())
    }
}

/// Checks the `received` entries against their leaves, and returns them keyed by digest.
fn check_entries(
    listed: &[Leaf],
    received: Vec<Vec<u8>>,
    blocked: &BTreeSet<Slug>,
    lookup_entry: impl Fn(&Digest) -> Option<Vec<u8>>,
) -> Result<BTreeMap<Digest, Vec<u8>>, CatalogError> {
    let mut received: BTreeMap<Digest, Vec<u8>> = received
        .into_iter()
        .map(|entry| (Digest::of(&entry), entry))
        .collect();

    let mut referenced: Vec<Digest> = Vec::with_capacity(listed.len());
    let mut dropped = Vec::new();
    for leaf in listed {
        let Some((digest, length)) = leaf.entry() else {
            continue;
        };
        if leaf.slug().is_covered_by(blocked) {
            dropped.push(digest);
            continue;
        }
        if let Some(bytes) = received.get(&digest) {
            check_entry(leaf, length, bytes)?;
        } else {
            let bytes = lookup_entry(&digest)
                .ok_or_else(|| CatalogError::MissingEntry(leaf.slug().clone()))?;
            check_entry(leaf, length, &bytes)?;
        }
        referenced.push(digest);
    }

    referenced.sort_unstable();
    let is_referenced = |digest: &Digest| referenced.binary_search(digest).is_ok();
    // A blocked leaf is not checked against its entry, so it may have the same digest as an
    // unblocked leaf. In that case, keep the entry.
    for digest in dropped.iter().filter(|digest| !is_referenced(digest)) {
        received.remove(digest);
    }

    if received.keys().all(is_referenced) {
        Ok(received)
    } else {
        Err(CatalogError::UnlistedEntry)
    }
}

/// Returns the added or changed leaves and the removed slugs, both sorted.
fn difference(stored: &LeafTree, tree: &LeafTree) -> (Vec<Leaf>, Vec<Slug>) {
    let mut changed = Vec::new();
    let mut removed = Vec::new();
    let leaves = tree.unshared(stored);
    let mut stored = stored.unshared(tree).peekable();

    for leaf in leaves {
        if stored.next_if_eq(&leaf).is_some() {
            continue;
        }
        while let Some(older) = stored.next_if(|older| older.slug() < leaf.slug()) {
            removed.push(older.slug().clone());
        }
        if stored.next_if(|older| older.slug() == leaf.slug()) != Some(leaf) {
            changed.push(leaf.clone());
        }
    }
    removed.extend(stored.map(Leaf::slug).cloned());
    (changed, removed)
}

/// Checks that `tree` matches the signed head and is within the entry limit.
///
/// The limit is checked last, because a valid delta can exceed it when applied to the wrong fork.
/// That case must be reported as a mismatch.
fn check_summary(head: &Head, tree: &LeafTree) -> Result<(), CatalogError> {
    let summary = (tree.root(), tree.count() as u64, tree.bytes());
    // Stored leaves from another epoch may have a `rev` that peers would reject in a full list.
    if summary != (head.root, head.count, head.bytes) || tree.highest_rev() > head.seq {
        return Err(CatalogError::RootMismatch);
    }
    if tree.live_count() > ENTRIES_MAX {
        return Err(CatalogError::TooManyLeaves);
    }
    Ok(())
}
