//! Counties that publish into a store, or sign catalogs with any sequence number.

use std::cell::Cell;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use kreisnetz_catalog::{Change, Delta, Head, Leaf, Since, VerifiedUpdate, merkle_root};
use kreisnetz_entries::Slug;
use kreisnetz_identity::{Digest, Identity, PublisherId, Signer, Timestamp, Verified};
use kreisnetz_store::{DeltaStream, Publication, PublishError, Store, StoreReader, publish};
use kreisnetz_testkit::{START, key, network};
use redb::backends::InMemoryBackend;

pub(crate) struct County {
    pub(crate) signer: Arc<Signer>,
    keys: kreisnetz_testkit::County,
    /// Digest of the head that [`County::full_update`] last signed.
    last: Cell<Digest>,
}

pub(crate) fn uelzen() -> County {
    county(10, "03360", "Landkreis Uelzen")
}

pub(crate) fn coesfeld() -> County {
    county(20, "05558", "Kreis Coesfeld")
}

pub(crate) fn county(seed: u8, ags: &str, name: &str) -> County {
    let root = key(seed);
    let key = key(seed + 1);
    County::new(kreisnetz_testkit::County::with_keys(
        network(),
        ags,
        name,
        root,
        key,
    ))
}

/// Creates an in-memory store containing the identities of these counties.
pub(crate) fn memory_store(counties: &[&County]) -> Store {
    let mut store = Store::create_in(InMemoryBackend::new(), network()).unwrap();
    for county in counties {
        store.put_identity(county.identity()).unwrap();
    }
    store
}

impl County {
    fn new(keys: kreisnetz_testkit::County) -> Self {
        Self {
            signer: Arc::clone(&keys.signer),
            keys,
            last: Cell::default(),
        }
    }

    pub(crate) fn id(&self) -> PublisherId {
        self.signer.publisher()
    }

    pub(crate) fn identity(&self) -> &Identity {
        self.signer.identity()
    }

    /// Returns the same county with a new signing key.
    pub(crate) fn in_epoch(self, epoch: u8) -> Self {
        Self::new(self.keys.in_epoch(epoch.into()))
    }

    /// Signs a head after applying `edit` to it.
    pub(crate) fn sign(&self, edit: impl FnOnce(&mut Head)) -> Verified<Head> {
        self.keys.verify(&self.keys.forge(edit))
    }

    /// Applies `changes` to the `stored` leaves and signs the result as version `seq`.
    pub(crate) fn full_update(
        &self,
        stored: &[Leaf],
        changes: Vec<Change>,
        seq: u64,
        known: &[Vec<u8>],
    ) -> VerifiedUpdate {
        let mut by_slug: BTreeMap<Slug, Leaf> = stored
            .iter()
            .map(|leaf| (leaf.slug().clone(), leaf.clone()))
            .collect();
        let mut entries = known.to_vec();
        for change in changes {
            let leaf = match change {
                Change::Put { slug, kind, entry } => {
                    entries.push(entry.clone());
                    Leaf::live(slug, kind, seq, &entry)
                }
                Change::Tombstone { slug, kind, reason } => {
                    Leaf::withdrawn(slug, kind, seq, reason)
                }
                Change::Withdraw { slug, reason } => {
                    Leaf::withdrawn(slug, "asset".into(), seq, reason)
                }
            };
            by_slug.insert(leaf.slug().clone(), leaf);
        }
        let leaves: Vec<Leaf> = by_slug.into_values().collect();
        let live = || leaves.iter().filter_map(Leaf::entry);
        let referenced: BTreeSet<Digest> = live().map(|(digest, _)| digest).collect();
        entries.retain(|bytes| referenced.contains(&Digest::of(bytes)));
        let head = self.sign(|head| {
            (head.seq, head.prev) = (seq, (seq > 1).then(|| self.last.get()));
            (head.root, head.count) = (
                merkle_root(leaves.iter().map(Leaf::encode)),
                leaves.len() as u64,
            );
            head.bytes = live().map(|(_, length)| length).sum();
        });
        self.last.set(head.digest());
        Delta {
            head,
            since: Since::Start,
            leaves,
            entries,
        }
        .verify(stored, |_| None)
        .unwrap()
    }

    pub(crate) fn publish(
        &self,
        store: &mut Store,
        changes: Vec<Change>,
    ) -> Result<Verified<Head>, PublishError> {
        self.publish_at(store, changes, START)
    }

    pub(crate) fn publish_at(
        &self,
        store: &mut Store,
        changes: Vec<Change>,
        issued: Timestamp,
    ) -> Result<Verified<Head>, PublishError> {
        let update = publish(store, &self.signer, Publication { changes, issued })?;
        Ok(update.head().clone())
    }
}

/// Asserts that a publisher's stored catalog matches its head. Returns its sequence number, or 0 if
/// no catalog is stored.
pub(crate) fn assert_consistent(reader: &StoreReader, publisher: &PublisherId) -> u64 {
    let Some(stream) = reader.delta(publisher, Since::Start).unwrap() else {
        return 0;
    };
    let update = delta(stream).verify(&[], |_| None);
    update
        .expect("stored catalog should match its head")
        .head()
        .seq
}

pub(crate) fn delta(stream: DeltaStream) -> Delta {
    Delta {
        head: stream.head().clone(),
        since: Since::Start,
        leaves: stream.leaves().to_vec(),
        entries: stream.map(Result::unwrap).collect(),
    }
}
