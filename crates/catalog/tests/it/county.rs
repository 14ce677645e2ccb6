//! A test county with deterministic keys and a signed catalog. Cloning it simulates a second
//! machine with the same key.

use std::collections::BTreeMap;
use std::sync::Arc;

use kreisnetz_catalog::{
    Change, Delta, Head, Leaf, LeafTree, Revision, Since, parse_head, seen_root, verify_head,
};
use kreisnetz_identity::{
    Class, Digest, FIRST_EPOCH, Identity, NetworkId, SecretKey, Signer, Timestamp, Verified, cose,
};

pub(crate) const CREATED: Timestamp = Timestamp::from_seconds(1_795_000_000);

#[derive(Clone, Debug)]
pub(crate) struct County {
    root_seed: u8,
    pub(crate) signer: Arc<Signer>,
    pub(crate) head: Option<Verified<Head>>,
    pub(crate) leaves: Vec<Leaf>,
    /// Every entry that was ever published.
    pub(crate) entries: BTreeMap<Digest, Vec<u8>>,
}

pub(crate) fn network() -> NetworkId {
    NetworkId::derive("kreisnetz", &[0x42; 16])
}

pub(crate) fn key(seed: u8) -> SecretKey {
    SecretKey::from_seed(&[seed; 32])
}

/// The county used in the examples in docs/protocol.md.
pub(crate) fn uelzen() -> County {
    County::new(1, 7, "03360", "Landkreis Uelzen")
}

pub(crate) fn coesfeld() -> County {
    County::new(20, 21, "05558", "Kreis Coesfeld")
}

pub(crate) fn entry(slug: &str, title: &str) -> Vec<u8> {
    #[derive(serde::Serialize)]
    struct Small<'a> {
        v: u64,
        kind: &'a str,
        slug: &'a str,
        title: &'a str,
    }
    kreisnetz_canonical::encode(&Small {
        v: 1,
        kind: "asset",
        slug,
        title,
    })
}

pub(crate) fn put(slug: &str, title: &str) -> Change {
    Change::Put {
        slug: slug.parse().unwrap(),
        kind: "asset".into(),
        entry: entry(slug, title),
    }
}

pub(crate) fn withdraw(slug: &str, reason: &str) -> Change {
    Change::Withdraw {
        slug: slug.parse().unwrap(),
        reason: reason.into(),
    }
}

impl County {
    pub(crate) fn new(root_seed: u8, signing_seed: u8, ags: &str, name: &str) -> Self {
        let (root, ags) = (key(root_seed), ags.parse().ok());
        let identity = Identity::create(network(), Class::County, ags, name, &[&root], 1).unwrap();
        let signer = Signer::delegate(identity.into(), &[&root], key(signing_seed), FIRST_EPOCH);
        Self {
            root_seed,
            signer: Arc::new(signer.unwrap()),
            head: None,
            leaves: Vec::new(),
            entries: BTreeMap::new(),
        }
    }

    pub(crate) fn identity(&self) -> &Identity {
        self.signer.identity()
    }

    pub(crate) fn head(&self) -> &Verified<Head> {
        self.head.as_ref().unwrap()
    }

    /// Publishes `changes` and returns the delta from the previous head.
    pub(crate) fn publish(&mut self, changes: Vec<Change>, purge_floor: u64) -> Delta {
        let seq = self.head.as_ref().map_or(0, |head| head.seq);
        let revision = self.revise(changes, purge_floor);
        self.sign(revision, CREATED.plus(seq + 1), seen_root(&[]));
        self.delta(if seq == 0 {
            Since::Nothing
        } else {
            Since::Held(seq)
        })
    }

    pub(crate) fn revise(&self, changes: Vec<Change>, purge_floor: u64) -> Revision {
        let held = LeafTree::new(&self.leaves);
        Revision::after(self.head.as_ref(), &held, changes, purge_floor).unwrap()
    }

    pub(crate) fn sign(&mut self, revision: Revision, issued: Timestamp, seen: Digest) {
        let held = LeafTree::new(&self.leaves);
        let entry = |digest: &Digest| self.entries.get(digest).cloned();
        let update = revision
            .sign(&self.signer, issued, seen, &held, entry)
            .unwrap();
        self.head = Some(update.head().clone());
        self.leaves = update.leaves().to_vec();
        self.entries.extend(update.entries().clone());
    }

    /// Publishes the same leaves under a new delegation.
    pub(crate) fn recover(&mut self, epoch: u64, signing_seed: u8) {
        let (identity, root) = (Arc::clone(self.signer.identity()), key(self.root_seed));
        let signer = Signer::delegate(identity, &[&root], key(signing_seed), epoch);
        self.signer = Arc::new(signer.unwrap());
        let revision = Revision::first_of_epoch(&self.leaves, Vec::new()).unwrap();
        self.sign(revision, CREATED, seen_root(&[]));
    }

    /// Signs an edited copy of the head, without any check.
    pub(crate) fn forge(&self, edit: impl FnOnce(&mut Head)) -> Vec<u8> {
        let mut head = Head::clone(self.head());
        edit(&mut head);
        cose::sign1(&head, self.signer.key())
    }

    pub(crate) fn verify(&self, head: &[u8]) -> Verified<Head> {
        verify_head(parse_head(head).unwrap(), self.identity()).unwrap()
    }

    /// Returns the delta that an honest peer would send.
    pub(crate) fn delta(&self, since: Since) -> Delta {
        let mut leaves = self.leaves.clone();
        leaves.retain(|leaf| leaf.rev() > since.seq());
        let live = leaves.iter().filter_map(Leaf::entry);
        Delta {
            head: self.head().clone(),
            since,
            entries: live
                .map(|(digest, _)| self.entries[&digest].clone())
                .collect(),
            leaves,
        }
    }
}
