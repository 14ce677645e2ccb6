//! Test fixture: a county with its keys and signed catalog.

use std::sync::Arc;

use kreisnetz_catalog::{
    Change, Head, LeafTree, Revision, VerifiedUpdate, parse_head, seen_root, verify_head,
};
use kreisnetz_identity::{
    Class, Identity, NetworkId, PublisherId, SecretKey, Signer, Timestamp, Verified, cose,
};
use kreisnetz_protocol::Moment;

/// Wall-clock time at the start of every test.
pub(crate) const START: Timestamp = Timestamp::from_seconds(1_795_000_000);

pub(crate) struct County {
    pub(crate) signer: Signer,
    pub(crate) newest: Option<VerifiedUpdate>,
}

pub(crate) fn network() -> NetworkId {
    NetworkId::derive("harness", &[7; 16])
}

pub(crate) fn key(number: usize, epoch: u64) -> SecretKey {
    let mut seed = [0; 32];
    seed[..8].copy_from_slice(&(number as u64).to_be_bytes());
    seed[8..16].copy_from_slice(&epoch.to_be_bytes());
    SecretKey::from_seed(&seed)
}

pub(crate) fn identity(number: usize, network: NetworkId) -> Arc<Identity> {
    let (ags, name) = (
        format!("03{number:03}").parse().ok(),
        format!("County {number}"),
    );
    Arc::new(Identity::create(network, Class::County, ags, &name, &[&key(number, 0)], 1).unwrap())
}

impl County {
    pub(crate) fn new(number: usize) -> Self {
        Self::in_epoch(number, 1, network())
    }

    pub(crate) fn in_epoch(number: usize, epoch: u64, network: NetworkId) -> Self {
        let signer = Signer::delegate(
            identity(number, network),
            &[&key(number, 0)],
            key(number, epoch),
            epoch,
        );
        Self {
            signer: signer.unwrap(),
            newest: None,
        }
    }

    pub(crate) fn publisher(&self) -> PublisherId {
        self.signer.publisher()
    }

    /// Signs a new version of the catalog and returns its head.
    pub(crate) fn publish(&mut self, changes: Vec<Change>, millis: u64) -> Verified<Head> {
        let (prev, empty) = (self.newest.as_ref(), LeafTree::default());
        let held = prev.map_or(&empty, VerifiedUpdate::tree);
        let revision = Revision::after(prev.map(VerifiedUpdate::head), held, changes, 0).unwrap();
        let update = revision.sign(
            &self.signer,
            moment(millis).wall,
            seen_root([]),
            held,
            |_| None,
        );
        self.newest.insert(update.unwrap()).head().clone()
    }

    /// Signs the head of an empty catalog after applying `edit` to its fields.
    pub(crate) fn forge(&self, edit: impl FnOnce(&mut Head)) -> Vec<u8> {
        let mut head = Head::first(&self.signer, START);
        edit(&mut head);
        cose::sign1(&head, self.signer.key())
    }

    pub(crate) fn head_at(&self, seq: u64) -> Verified<Head> {
        let bytes =
            self.forge(|head| (head.seq, head.prev) = (seq, (seq > 1).then(Default::default)));
        verify_head(parse_head(&bytes).unwrap(), self.signer.identity()).unwrap()
    }
}

/// Returns a change that adds a small, well-formed entry.
pub(crate) fn put(slug: &str, text: &str) -> Change {
    #[derive(serde::Serialize)]
    struct Small<'a> {
        v: u64,
        kind: &'a str,
        slug: &'a str,
        title: &'a str,
    }
    let entry = kreisnetz_canonical::encode(&Small {
        v: 1,
        kind: "asset",
        slug,
        title: text,
    });
    Change::Put {
        slug: slug.parse().unwrap(),
        kind: "asset".into(),
        entry,
    }
}

pub(crate) fn moment(millis: u64) -> Moment {
    Moment {
        millis,
        wall: START.plus(millis / 1_000),
    }
}
