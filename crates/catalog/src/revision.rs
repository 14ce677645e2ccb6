//! Applies changes to the own catalog and prepares its next state for signing.

use std::collections::BTreeMap;

use kreisnetz_entries::{ENTRY_BYTES_MAX, Slug};
use kreisnetz_identity::Digest;

use crate::{CATALOG_BYTES_MAX, ENTRIES_MAX, LEAVES_MAX, Leaf, LeafTree};

/// One change to one's own catalog.
#[derive(Clone, Debug, Eq, PartialEq)]
pub enum Change {
    /// An entry is new or has other bytes.
    Put {
        /// The entry's slug.
        slug: Slug,
        /// Its kind.
        kind: String,
        /// The encoded entry.
        entry: Vec<u8>,
    },
    /// An entry is withdrawn.
    Withdraw {
        /// The entry's slug.
        slug: Slug,
        /// Why, as a reason code.
        reason: String,
    },
}

impl Change {
    /// Returns the name of the entry that changes.
    #[must_use]
    pub const fn slug(&self) -> &Slug {
        match self {
            Self::Put { slug, .. } | Self::Withdraw { slug, .. } => slug,
        }
    }
}

/// Why changes cannot be made.
#[derive(Clone, Debug, Eq, PartialEq, thiserror::Error)]
pub enum RevisionError {
    /// An entry is too long.
    #[error("the entry {slug} has {actual} bytes, at most {ENTRY_BYTES_MAX} are allowed")]
    EntryTooLarge {
        /// The entry's slug.
        slug: Slug,
        /// Its length.
        actual: usize,
    },
    /// There are too many entries, or too much is in them.
    #[error("the catalog would have more than {ENTRIES_MAX} entries, {LEAVES_MAX} leaves or {} MiB", CATALOG_BYTES_MAX / 1024 / 1024)]
    TooMany,
    /// What is to be withdrawn is not there.
    #[error("there is no entry {0} to withdraw")]
    NotThere(Slug),
}

/// What a catalog comes to: the figures that its head states.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub struct Summary {
    /// Merkle root over the leaves.
    pub root: Digest,
    /// Number of leaves.
    pub count: u64,
    /// Sum of the lengths of the live entries.
    pub bytes: u64,
    /// Tombstones of this `rev` and before are gone.
    pub purge_floor: u64,
}

impl Summary {
    /// Returns the figures of sorted leaves.
    #[must_use]
    pub fn of(leaves: &[Leaf], purge_floor: u64) -> Self {
        Self::of_tree(&LeafTree::new(leaves), purge_floor)
    }

    pub(crate) fn of_tree(tree: &LeafTree, purge_floor: u64) -> Self {
        Self {
            root: tree.root(),
            count: tree.count() as u64,
            bytes: tree.bytes(),
            purge_floor,
        }
    }
}

/// The next state of one's own catalog.
#[derive(Clone, Debug)]
pub struct Revision {
    tree: LeafTree,
    changed: Vec<Leaf>,
    entries: Vec<Vec<u8>>,
    summary: Summary,
}

impl Revision {
    /// Applies changes to the sorted leaves held now; they are all of the head `seq`.
    ///
    /// # Errors
    ///
    /// [`RevisionError`]; nothing is changed.
    pub fn of(
        held: &[Leaf],
        changes: Vec<Change>,
        seq: u64,
        purge_floor: u64,
    ) -> Result<Self, RevisionError> {
        Self::on(&LeafTree::new(held), changes, seq, purge_floor)
    }

    /// Applies changes as [`Self::of`] does, and reuses the hashes of the tree.
    ///
    /// # Errors
    ///
    /// [`RevisionError`]; nothing is changed.
    pub fn on(
        tree: &LeafTree,
        changes: Vec<Change>,
        seq: u64,
        purge_floor: u64,
    ) -> Result<Self, RevisionError> {
        let mut newest: BTreeMap<Slug, Leaf> = BTreeMap::new();
        let find = |slug: &Slug| {
            let held = tree.leaves();
            held.get(held.binary_search_by_key(&slug, Leaf::slug).ok()?)
        };
        let (mut changed, mut entries) = (Vec::new(), Vec::new());
        for change in changes {
            let leaf = match change {
                Change::Put { slug, kind, entry } => {
                    if entry.len() > ENTRY_BYTES_MAX {
                        return Err(RevisionError::EntryTooLarge {
                            slug,
                            actual: entry.len(),
                        });
                    }
                    let leaf = Leaf::live(slug, kind, seq, &entry);
                    entries.push(entry);
                    leaf
                }
                Change::Withdraw { slug, reason } => {
                    match newest.get(&slug).or_else(|| find(&slug)) {
                        Some(leaf) if leaf.entry().is_some() => {
                            Leaf::withdrawn(slug, leaf.kind().to_owned(), seq, reason)
                        }
                        _ => return Err(RevisionError::NotThere(slug)),
                    }
                }
            };
            newest.insert(leaf.slug().clone(), leaf.clone());
            changed.push(leaf);
        }
        let tree = tree.merge(newest.values(), purge_floor);
        let summary = Summary::of_tree(&tree, purge_floor);
        if tree.live() > ENTRIES_MAX
            || tree.count() > LEAVES_MAX
            || summary.bytes > CATALOG_BYTES_MAX
        {
            return Err(RevisionError::TooMany);
        }
        Ok(Self {
            tree,
            changed,
            entries,
            summary,
        })
    }

    /// Returns the figures for the head.
    #[must_use]
    pub const fn summary(&self) -> Summary {
        self.summary
    }

    /// Returns all leaves, sorted by slug.
    #[must_use]
    pub fn leaves(&self) -> &[Leaf] {
        self.tree.leaves()
    }

    /// Returns the leaves that changed, and the bytes of the new entries, as a delta carries them.
    #[must_use]
    pub fn into_delta_parts(self) -> (Vec<Leaf>, Vec<Vec<u8>>) {
        (self.changed, self.entries)
    }
}
