//! Test counties that sign valid catalogs.

use std::collections::BTreeMap;
use std::sync::{Arc, LazyLock};

use kreisnetz_catalog::{Admission, Change, Head, Leaf, LeafTree, Revision, seen_root};
use kreisnetz_identity::{
    Class, Digest, FIRST_EPOCH, Identity, NetworkId, PublisherId, SecretKey, Signer, Timestamp,
    Verified,
};

/// The fixed current time in every run.
pub const START: Timestamp = Timestamp::from_seconds(1_795_000_000);

/// Number of counties that founded the network.
const FOUNDERS: u8 = 3;

/// A county in the test network. Its keys are derived from its number, so runs are reproducible.
#[derive(Clone, Debug)]
pub struct County {
    /// The county's identity, delegation and signing key.
    pub signer: Arc<Signer>,
    /// Encoded entries by digest.
    pub entries: BTreeMap<Digest, Vec<u8>>,
    /// Leaves of the latest catalog.
    pub leaves: Vec<Leaf>,
    newest: Option<Verified<Head>>,
}

/// Returns the ID of the test network.
#[must_use]
pub fn network() -> NetworkId {
    NetworkId::derive("fuzzed", &[7; 16])
}

/// Returns an `Admission` in which all founders are members.
#[must_use]
pub fn admission() -> Admission {
    Admission::starting_from((0..FOUNDERS).map(|number| County::of(number).publisher()))
}

/// Returns a minimal encoded entry.
#[must_use]
pub fn entry(slug: &str) -> Vec<u8> {
    #[derive(serde::Serialize)]
    struct Entry<'a> {
        v: u64,
        kind: &'a str,
        slug: &'a str,
    }
    kreisnetz_canonical::encode(&Entry {
        v: 1,
        kind: "asset",
        slug,
    })
}

impl County {
    /// Returns county `number`, which has not published anything yet.
    #[must_use]
    pub fn of(number: u8) -> Self {
        // Cached because signing an identity takes longer than most fuzz iterations.
        static COUNTIES: LazyLock<[County; FOUNDERS as usize]> =
            LazyLock::new(|| std::array::from_fn(|number| County::make(number as u8)));
        COUNTIES[usize::from(number)].clone()
    }

    fn make(number: u8) -> Self {
        let network = NetworkId::derive("fuzzed", &[7; 16]);
        let key = |purpose: u8| SecretKey::from_seed(&[number * 16 + purpose; 32]);
        let (root, name) = (key(1), format!("County {number}"));
        let ags = format!("03{:03}", 351 + u16::from(number)).parse().ok();
        let identity = Identity::create(network, Class::County, ags, &name, &[&root], 1);
        let identity = Arc::new(identity.expect("an inception"));
        let signer = Signer::delegate(identity, &[&root], key(7), FIRST_EPOCH);
        Self {
            signer: Arc::new(signer.expect("a delegation")),
            entries: BTreeMap::new(),
            leaves: Vec::new(),
            newest: None,
        }
    }

    #[must_use]
    pub fn publisher(&self) -> PublisherId {
        self.signer.publisher()
    }

    #[must_use]
    pub fn identity(&self) -> &Arc<Identity> {
        self.signer.identity()
    }

    /// Adds entries, given as `(slug, kind, bytes)`, to the catalog and returns the new signed
    /// head.
    pub fn publish(&mut self, changes: Vec<(String, String, Vec<u8>)>) -> Verified<Head> {
        self.entries.extend(
            changes
                .iter()
                .map(|(_, _, entry)| (Digest::of(entry), entry.clone())),
        );
        let put = |(slug, kind, entry): (String, String, _)| Change::Put {
            slug: slug.parse().expect("a slug"),
            kind,
            entry,
        };
        let (held, changes) = (LeafTree::new(&self.leaves), changes.into_iter().map(put));
        let update = Revision::after(self.newest.as_ref(), &held, changes.collect(), 0)
            .and_then(|revision| revision.sign(&self.signer, START, seen_root([]), &held, |_| None))
            .expect("a valid catalog");
        let head = update.head().clone();
        self.leaves = update.leaves().to_vec();
        self.newest = Some(head.clone());
        head
    }
}
