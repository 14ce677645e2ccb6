//! A complete signed catalog in memory, shared by all simulated nodes that hold it.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Arc, OnceLock};

use kreisnetz_catalog::{
    Change, Head, Leaf, LeafTree, Rank, Ranked, Revision, RevisionError, Since, VerifiedUpdate,
    merkle_root, parse_head,
};
use kreisnetz_entries::entry::Entry;
use kreisnetz_entries::{Slug, Vouch};
use kreisnetz_identity::{Digest, Signer, Timestamp, Verified, cose};

use super::entries::{self, Asset};
use super::vouches;

/// A verified catalog: its head, its leaves, and the bytes of its live entries.
#[derive(Debug)]
pub(crate) struct SignedCatalog {
    pub(crate) head: Arc<Verified<Head>>,
    pub(crate) leaves: Vec<Leaf>,
    pub(crate) entries: BTreeMap<Digest, Arc<[u8]>>,
    /// Whether an attacker signed this catalog with a stolen or replaced key.
    pub(crate) is_forged: bool,
    /// The catalog's vouches, which are parsed on first use.
    vouches: OnceLock<Vec<Vouch>>,
}

/// The contents of a head to be signed.
#[derive(Clone, Debug)]
pub(crate) struct Draft {
    pub(crate) changes: Vec<Change>,
    pub(crate) issued: Timestamp,
}

impl SignedCatalog {
    /// Signs the next state of a publisher's catalog.
    pub(crate) fn sign(
        signer: &Signer,
        before: Option<&Self>,
        draft: Draft,
    ) -> Result<Self, RevisionError> {
        let held = LeafTree::new(before.map_or(&[], |before| &before.leaves));
        let revision = Revision::next(before.map(|before| &*before.head), &held, draft.changes, 0)?;
        let update = revision.sign(signer, draft.issued, &held, |digest| before?.entry(digest))?;
        Ok(Self::of(&update, before))
    }

    /// Signs the same content with a new signing key. The sequence number restarts at 1.
    pub(crate) fn recovered(
        &self,
        signer: &Signer,
        issued: Timestamp,
    ) -> Result<Self, RevisionError> {
        let entries = self.entries.values().map(|entry| entry.to_vec());
        let revision = Revision::first_of_epoch(&self.leaves, entries.collect())?;
        let update = revision.sign(signer, issued, &LeafTree::new(&[]), |_| None)?;
        Ok(Self::of(&update, None))
    }

    /// Returns the catalog without the bytes of blocked entries.
    pub(crate) fn without(&self, blocked: &BTreeSet<Slug>) -> Self {
        let mut entries = self.entries.clone();
        let leaves = self.leaves.iter();
        let leaves = leaves.filter(|leaf| blocked.contains(leaf.slug()));
        for (digest, _) in leaves.filter_map(Leaf::entry) {
            entries.remove(&digest);
        }
        Self {
            head: Arc::clone(&self.head),
            leaves: self.leaves.clone(),
            entries,
            is_forged: self.is_forged,
            vouches: OnceLock::new(),
        }
    }

    /// Signs a catalog with arbitrary content and any sequence number above 1. `entries` must
    /// contain the content of every entry that is not withdrawn.
    pub(crate) fn forge(
        signer: &Signer,
        (seq, prev): (u64, Digest),
        issued: Timestamp,
        leaves: Vec<Leaf>,
        mut entries: BTreeMap<Digest, Arc<[u8]>>,
    ) -> Option<Self> {
        let live: BTreeMap<Digest, u64> = leaves.iter().filter_map(Leaf::entry).collect();
        entries.retain(|digest, _| live.contains_key(digest));

        let mut head = Head::first(signer, issued);
        head.seq = seq;
        head.prev = Some(prev);
        head.root = root(&leaves);
        head.count = leaves.len() as u64;
        head.bytes = live.values().sum();

        let head = parse_head(&cose::sign1(&head, signer.key())).ok()?;
        Some(Self {
            head: Arc::new(head.verify(&signer.key().public()).ok()?),
            leaves,
            entries,
            is_forged: true,
            vouches: OnceLock::new(),
        })
    }

    /// Applies `update` to the previous catalog, if any, and returns the new catalog.
    pub(crate) fn of(update: &VerifiedUpdate, before: Option<&Self>) -> Self {
        let kept = |digest: &Digest| {
            before
                .and_then(|before| before.entries.get(digest))
                .cloned()
        };
        let new = |digest: &Digest| {
            update
                .entries()
                .get(digest)
                .map(|bytes| Arc::from(bytes.as_slice()))
        };
        let named = update.leaves().iter().filter_map(Leaf::entry);
        let entries = named
            .filter_map(|(digest, _)| Some((digest, kept(&digest).or_else(|| new(&digest))?)))
            .collect();

        Self {
            head: Arc::new(update.head().clone()),
            leaves: update.leaves().to_vec(),
            entries,
            is_forged: false,
            vouches: OnceLock::new(),
        }
    }

    /// Returns the catalog's vouches, sorted by slug.
    pub(crate) fn vouches(&self) -> &[Vouch] {
        self.vouches.get_or_init(|| {
            self.live(vouches::KIND)
                .filter_map(|(_, bytes)| Vouch::from_entry(&Entry::parse(bytes).ok()?))
                .collect()
        })
    }

    pub(crate) fn assets(&self) -> impl Iterator<Item = Asset> {
        self.live(entries::KIND)
            .filter_map(|(slug, bytes)| Asset::read(slug, bytes))
    }

    /// Returns the stored live entries of a kind.
    pub(crate) fn live(&self, kind: &'static str) -> impl Iterator<Item = (&Slug, &[u8])> {
        let leaves = self.leaves.iter().filter(move |leaf| leaf.kind() == kind);
        leaves.filter_map(|leaf| {
            let (digest, _) = leaf.entry()?;
            let bytes = self.entries.get(&digest)?;
            Some((leaf.slug(), &**bytes))
        })
    }

    pub(crate) fn rank(&self) -> Rank {
        self.head.rank()
    }

    pub(crate) fn entry(&self, digest: &Digest) -> Option<Vec<u8>> {
        self.entries.get(digest).map(|bytes| bytes.to_vec())
    }

    /// Returns the leaves that have changed after the version `since`.
    pub(crate) fn leaves_since(&self, since: Since) -> Vec<Leaf> {
        self.leaves
            .iter()
            .filter(|leaf| leaf.rev() > since.seq())
            .cloned()
            .collect()
    }

    /// Returns a digest of the catalog's epoch, sequence number and leaves. Unlike the head's
    /// digest, it does not depend on the signing time.
    pub(crate) fn seen(&self) -> Digest {
        let position = [self.head.epoch.to_be_bytes(), self.head.seq.to_be_bytes()].concat();
        let leaves = self.leaves.iter().flat_map(Leaf::encode);
        Digest::of(&position.into_iter().chain(leaves).collect::<Vec<u8>>())
    }
}

pub(crate) fn root(leaves: &[Leaf]) -> Digest {
    merkle_root(leaves.iter().map(Leaf::encode))
}
