//! Builds and signs the next revision of the local catalog.

use std::collections::{BTreeMap, BTreeSet};

use kreisnetz_entries::{ENTRY_BYTES_MAX, Slug};
use kreisnetz_identity::{Digest, Signer, Timestamp, Verified, cose};

use crate::CatalogLimits;
use crate::{CatalogError, Head, Leaf, LeafTree, Merge, VerifiedUpdate, parse_head};

/// A change to the local catalog.
#[derive(Clone, Debug, Eq, PartialEq)]
pub enum Change {
    /// Adds or replaces an entry.
    Put {
        slug: Slug,
        kind: String,
        /// The encoded entry.
        entry: Vec<u8>,
    },
    /// Withdraws an entry, or turns an existing withdrawal into an [erasure](Leaf::is_erased).
    Withdraw { slug: Slug, reason: String },
    /// Lists an entry as withdrawn that the catalog has never had, because an earlier identity had it.
    Tombstone {
        slug: Slug,
        kind: String,
        reason: String,
    },
}

impl Change {
    pub const fn slug(&self) -> &Slug {
        match self {
            Self::Put { slug, .. } | Self::Withdraw { slug, .. } | Self::Tombstone { slug, .. } => {
                slug
            }
        }
    }
}

#[derive(Clone, Debug, Eq, PartialEq, thiserror::Error)]
pub enum RevisionError {
    #[error("entry {slug} is too large ({actual} bytes, limit {ENTRY_BYTES_MAX})")]
    EntryTooLarge {
        slug: Slug,
        /// Size in bytes.
        actual: usize,
    },
    #[error("the catalog would exceed {} entries or {} bytes", .0.entries, .0.bytes)]
    CatalogTooLarge(CatalogLimits),
    /// The entry to withdraw does not exist or is already withdrawn.
    #[error("there is no entry {0} to withdraw")]
    NotFound(Slug),
    /// The sequence number would overflow. A new signing key resets it.
    #[error("sequence numbers of this epoch are exhausted")]
    SeqExhausted,
    /// An entry is malformed, does not match its leaf, or is missing.
    #[error(transparent)]
    Catalog(#[from] CatalogError),
}

/// The next version of the local catalog, before it is signed.
#[derive(Clone, Debug)]
pub struct Revision {
    seq: u64,
    prev: Option<Digest>,
    tree: LeafTree,
    purge_floor: u64,
    /// Encoded entries that might not be in the store yet.
    entries: Vec<Vec<u8>>,
    blocked: BTreeSet<Slug>,
}

impl Revision {
    /// Creates the next version of a catalog by applying `changes`.
    ///
    /// `prev` and `stored` describe the current version. For a new catalog, pass `None` and an
    /// empty tree.
    ///
    /// `purge_floor` must be in `prev.purge_floor..=prev.seq`.
    ///
    /// # Errors
    ///
    /// Fails if an entry is too large, an entry to withdraw does not exist, or the sequence number
    /// would overflow.
    pub fn next(
        prev: Option<&Verified<Head>>,
        stored: &LeafTree,
        changes: Vec<Change>,
        purge_floor: u64,
    ) -> Result<Self, RevisionError> {
        let seq = next_seq(prev)?;
        let find = |slug: &Slug| {
            let stored = stored.leaves();
            stored.get(stored.binary_search_by_key(&slug, Leaf::slug).ok()?)
        };

        let mut newest: BTreeMap<Slug, Leaf> = BTreeMap::new();
        let mut entries = Vec::new();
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
                    let Some(old) = newest.get(&slug).or_else(|| find(&slug)) else {
                        return Err(RevisionError::NotFound(slug));
                    };
                    tombstone(old, seq, reason)?
                }
                Change::Tombstone { slug, kind, reason } => {
                    Leaf::withdrawn(slug, kind, seq, reason)
                }
            };
            newest.insert(leaf.slug().clone(), leaf);
        }

        let tree = stored.merge(newest.values(), purge_floor);
        Self::new(prev, tree, purge_floor, entries)
    }

    /// Creates the head that merges a fork.
    ///
    /// `winner` is the newer of the two forked heads. `entries` are the entries that are not stored
    /// yet.
    pub fn merged(
        winner: &Verified<Head>,
        merge: &Merge,
        entries: Vec<Vec<u8>>,
    ) -> Result<Self, RevisionError> {
        let tree = LeafTree::new(&merge.leaves);
        Self::new(Some(winner), tree, merge.purge_floor, entries)
    }

    /// Creates the first head for a new signing key.
    ///
    /// All `leaves` are reset to revision 1. `entries` are the entries that are not stored yet.
    pub fn first_of_epoch(leaves: &[Leaf], entries: Vec<Vec<u8>>) -> Result<Self, RevisionError> {
        let by_slug: BTreeMap<_, _> = leaves
            .iter()
            .map(|leaf| (leaf.slug(), leaf.with_rev(1)))
            .collect();
        let leaves: Vec<_> = by_slug.into_values().collect();
        Self::new(None, LeafTree::new(&leaves), 0, entries)
    }

    fn new(
        prev: Option<&Verified<Head>>,
        tree: LeafTree,
        purge_floor: u64,
        entries: Vec<Vec<u8>>,
    ) -> Result<Self, RevisionError> {
        let seq = next_seq(prev)?;
        assert!(
            purge_floor < seq,
            "purge floor must be below the sequence number"
        );
        Ok(Self {
            seq,
            prev: prev.map(Verified::digest),
            tree,
            purge_floor,
            entries,
            blocked: BTreeSet::new(),
        })
    }

    /// Checks that the catalog is within `limits`.
    pub fn check(&self, limits: CatalogLimits) -> Result<(), RevisionError> {
        if limits.allow(&self.tree) {
            Ok(())
        } else {
            Err(RevisionError::CatalogTooLarge(limits))
        }
    }

    /// Whether the catalog has more live entries, leaves or bytes than `stored`.
    pub fn grows(&self, stored: &LeafTree) -> bool {
        let tree = &self.tree;
        tree.live_count() > stored.live_count()
            || tree.count() > stored.count()
            || tree.bytes() > stored.bytes()
    }

    /// Marks entries as blocked, so that their content is left out.
    pub fn with_blocked(self, blocked: BTreeSet<Slug>) -> Self {
        Self { blocked, ..self }
    }

    /// Returns the Merkle root over the leaves.
    pub fn root(&self) -> Digest {
        self.tree.root()
    }

    /// Returns the number of leaves, including tombstones.
    pub fn count(&self) -> usize {
        self.tree.count()
    }

    /// Validates and signs the revision, and returns the update to store.
    ///
    /// `stored` is the previous tree. `lookup_entry` loads a stored entry by its digest.
    ///
    /// # Errors
    ///
    /// If an entry is invalid or missing, or the catalog is too large.
    pub fn sign(
        self,
        signer: &Signer,
        issued: Timestamp,
        stored: &LeafTree,
        lookup_entry: impl Fn(&Digest) -> Option<Vec<u8>>,
    ) -> Result<VerifiedUpdate, RevisionError> {
        self.check(CatalogLimits::MAX)?;

        let mut head = Head::first(signer, issued);
        head.seq = self.seq;
        head.prev = self.prev;
        head.root = self.tree.root();
        head.count = self.tree.count() as u64;
        head.bytes = self.tree.bytes();
        head.purge_floor = self.purge_floor;

        let head = parse_head(&cose::sign1(&head, signer.key()))
            .expect("revision should produce a valid head")
            .verify(&signer.key().public())
            .expect("own signature should verify");
        Ok(VerifiedUpdate::from_local(
            head,
            stored,
            self.tree,
            self.entries,
            &self.blocked,
            lookup_entry,
        )?)
    }
}

/// Returns the leaf that withdraws `old`. Only an erasure with a new reason replaces a tombstone.
fn tombstone(old: &Leaf, seq: u64, reason: String) -> Result<Leaf, RevisionError> {
    let leaf = Leaf::withdrawn(old.slug().clone(), old.kind().to_owned(), seq, reason);
    let is_live = old.entry().is_some();
    let changes_reason = leaf.is_erased() && leaf.content() != old.content();
    if is_live || changes_reason {
        Ok(leaf)
    } else {
        Err(RevisionError::NotFound(old.slug().clone()))
    }
}

fn next_seq(prev: Option<&Verified<Head>>) -> Result<u64, RevisionError> {
    let seq = prev.map_or(0, |prev| prev.seq);
    seq.checked_add(1).ok_or(RevisionError::SeqExhausted)
}
