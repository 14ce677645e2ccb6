//! A publisher that signs its catalog in memory.

use std::collections::BTreeMap;
use std::sync::Arc;

use kreisnetz_catalog::{
    Change, Delta, Head, Leaf, LeafTree, Revision, Since, VerifiedUpdate, parse_head, verify_head,
};
use kreisnetz_identity::{
    Digest, FIRST_EPOCH, Identity, NetworkId, PublisherId, SecretKey, Signer, Timestamp, Verified,
    cose,
};

use super::{START, network};
use crate::keys::{identity, key, numbered_key, signer};

/// A test publisher with its keys and its catalog. A clone simulates a second machine with the same
/// keys.
#[derive(Clone, Debug)]
pub struct County {
    root: Arc<SecretKey>,
    pub signer: Arc<Signer>,
    update: Option<VerifiedUpdate>,
    /// The Merkle leaves of the current catalog.
    pub leaves: Vec<Leaf>,
    /// Every entry that was ever published.
    pub entries: BTreeMap<Digest, Vec<u8>>,
}

/// Returns Uelzen, the example county of the golden files and the documentation.
pub fn uelzen() -> County {
    County::with_keys(network(), "03360", "Landkreis Uelzen", key(1), key(7))
}

pub fn coesfeld() -> County {
    County::with_keys(network(), "05558", "Kreis Coesfeld", key(20), key(21))
}

/// Signs `head` without checking it against any catalog.
pub fn sign_head(head: &Head, signer: &Signer) -> Verified<Head> {
    verified(&cose::sign1(head, signer.key()), signer)
}

fn verified(head: &[u8], signer: &Signer) -> Verified<Head> {
    let head = parse_head(head).expect("well-formed head");
    verify_head(head, signer.identity()).expect("valid head")
}

impl County {
    /// Returns county `number` of the default network. `number` must be below 1,000.
    pub fn new(number: usize) -> Self {
        Self::in_network(number, network())
    }

    pub fn in_network(number: usize, network: NetworkId) -> Self {
        let ags = format!("03{number:03}");
        let name = format!("County {number}");
        let [root, key] = [0, FIRST_EPOCH].map(|epoch| numbered_key(number, epoch));
        Self::with_keys(network, &ags, &name, root, key)
    }

    /// Creates a publisher with the given root key and signing key.
    ///
    /// `ags` is an AGS, or empty for a partner organisation.
    pub fn with_keys(
        network: NetworkId,
        ags: &str,
        name: &str,
        root: SecretKey,
        key: SecretKey,
    ) -> Self {
        let identity = identity(network, ags, name, &root);
        Self {
            signer: Arc::new(signer(&identity, &root, key, FIRST_EPOCH)),
            root: Arc::new(root),
            update: None,
            leaves: Vec::new(),
            entries: BTreeMap::new(),
        }
    }

    /// Returns a copy of this publisher with a new signing key and an empty catalog.
    pub fn in_epoch(&self, epoch: u64) -> Self {
        if epoch == self.signer.epoch() {
            return self.without_catalog(Arc::clone(&self.signer));
        }
        let seed = Digest::of_parts(&[&*self.root.seed(), &epoch.to_be_bytes()]);
        let key = SecretKey::from_seed(seed.as_bytes());
        self.without_catalog(Arc::new(signer(self.identity(), &self.root, key, epoch)))
    }

    fn without_catalog(&self, signer: Arc<Signer>) -> Self {
        Self {
            root: Arc::clone(&self.root),
            signer,
            update: None,
            leaves: Vec::new(),
            entries: BTreeMap::new(),
        }
    }

    pub fn identity(&self) -> &Arc<Identity> {
        self.signer.identity()
    }

    pub fn publisher(&self) -> PublisherId {
        self.signer.publisher()
    }

    /// Returns the most recent catalog update.
    pub fn update(&self) -> &VerifiedUpdate {
        self.update.as_ref().expect("published catalog")
    }

    pub fn head(&self) -> &Verified<Head> {
        self.update().head()
    }

    fn seq(&self) -> u64 {
        self.update.as_ref().map_or(0, |update| update.head().seq)
    }

    /// Applies `changes` to the catalog and signs the new head with the timestamp [`START`].
    pub fn publish(&mut self, changes: Vec<Change>) -> Verified<Head> {
        self.publish_at(changes, START)
    }

    pub fn publish_at(&mut self, changes: Vec<Change>, issued: Timestamp) -> Verified<Head> {
        self.sign(self.revise(changes, 0), issued)
    }

    /// Publishes `changes` and returns them as a delta. The head's timestamp is [`START`] plus one
    /// second per sequence number.
    pub fn publish_delta(&mut self, changes: Vec<Change>, purge_floor: u64) -> Delta {
        let seq = self.seq();
        let revision = self.revise(changes, purge_floor);
        self.sign(revision, START.plus(seq + 1));
        self.delta(match seq {
            0 => Since::Start,
            _ => Since::Seq(seq),
        })
    }

    /// Applies `changes` without signing them. Pass the result to [`Self::sign`].
    pub fn revise(&self, changes: Vec<Change>, purge_floor: u64) -> Revision {
        let prev = self.update.as_ref();
        let empty = LeafTree::default();
        let stored = prev.map_or(&empty, VerifiedUpdate::tree);
        Revision::next(prev.map(VerifiedUpdate::head), stored, changes, purge_floor)
            .expect("valid changes")
    }

    /// Signs `revision` and makes it the current catalog.
    pub fn sign(&mut self, revision: Revision, issued: Timestamp) -> Verified<Head> {
        let empty = LeafTree::default();
        let stored = self.update.as_ref().map_or(&empty, VerifiedUpdate::tree);
        let entry = |digest: &Digest| self.entries.get(digest).cloned();
        let update = revision.sign(&self.signer, issued, stored, entry);
        let update = self.update.insert(update.expect("valid catalog"));
        self.leaves = update.leaves().to_vec();
        self.entries.extend(update.entries().clone());
        update.head().clone()
    }

    /// Signs the current catalog again with a new `key`.
    pub fn recover(&mut self, epoch: u64, key: SecretKey) {
        self.signer = Arc::new(signer(self.identity(), &self.root, key, epoch));
        let revision = Revision::first_of_epoch(&self.leaves, Vec::new());
        self.sign(revision.expect("valid leaves"), START);
    }

    /// Returns an edited copy of the latest head, signed but not validated.
    pub fn forge(&self, edit: impl FnOnce(&mut Head)) -> Vec<u8> {
        let mut head = match &self.update {
            Some(update) => Head::clone(update.head()),
            None => Head::first(&self.signer, START),
        };
        edit(&mut head);
        cose::sign1(&head, self.signer.key())
    }

    /// Verifies an encoded head of this publisher.
    pub fn verify(&self, head: &[u8]) -> Verified<Head> {
        verified(head, &self.signer)
    }

    /// Returns a valid head with the sequence number `seq`. Its catalog is empty.
    pub fn head_at(&self, seq: u64) -> Verified<Head> {
        let mut head = Head::first(&self.signer, START);
        head.seq = seq;
        head.prev = (seq > 1).then(Digest::default);
        sign_head(&head, &self.signer)
    }

    /// Returns the delta that an honest peer would send.
    pub fn delta(&self, since: Since) -> Delta {
        let mut leaves = self.leaves.clone();
        leaves.retain(|leaf| leaf.rev() > since.seq());
        let live = leaves.iter().filter_map(Leaf::entry);
        let entries = live.map(|(digest, _)| self.entries[&digest].clone());
        Delta {
            head: self.head().clone(),
            since,
            entries: entries.collect(),
            leaves,
        }
    }
}
