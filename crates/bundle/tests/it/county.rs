//! Fixtures: counties with keys and a signed catalog, and bundles of them.

use std::convert::Infallible;
use std::sync::Arc;

use kreisnetz_bundle::{Totals, Writer};
use kreisnetz_catalog::{Change, Head, Leaf, LeafTree, Revision, seen_root};
use kreisnetz_identity::{
    Class, FIRST_EPOCH, Identity, NetworkId, SecretKey, Signer, Timestamp, Verified,
};

pub(crate) const START: Timestamp = Timestamp::from_seconds(1_795_000_000);
/// AGS codes of the first model regions.
pub(crate) const COUNTIES: [&str; 8] = [
    "03360", "03354", "05558", "08336", "07231", "12069", "13075", "09374",
];

#[derive(Clone)]
pub(crate) struct County {
    pub(crate) identity: Arc<Identity>,
    pub(crate) signer: Arc<Signer>,
    pub(crate) head: Option<Verified<Head>>,
    pub(crate) leaves: Vec<Leaf>,
    pub(crate) entries: Vec<Vec<u8>>,
}

pub(crate) fn network() -> NetworkId {
    NetworkId::derive("kreisnetz", &[0x42; 16])
}

impl County {
    pub(crate) fn of(ags: &str) -> Self {
        Self::in_network(ags, network())
    }

    pub(crate) fn in_network(ags: &str, network: NetworkId) -> Self {
        let key = |purpose: u8| {
            let mut seed = [purpose; 32];
            seed[..5].copy_from_slice(ags.as_bytes());
            SecretKey::from_seed(&seed)
        };
        let (root, name) = (key(1), format!("Landkreis {ags}"));
        let ags = ags.parse().ok();
        let identity = Identity::create(network, Class::County, ags, &name, &[&root], 1);
        let identity = Arc::new(identity.unwrap());
        let signer = Signer::delegate(Arc::clone(&identity), &[&root], key(2), FIRST_EPOCH);
        Self {
            identity,
            signer: Arc::new(signer.unwrap()),
            head: None,
            leaves: Vec::new(),
            entries: Vec::new(),
        }
    }

    /// Publishes `count` entries with `length` bytes of text each, under one head.
    pub(crate) fn with_entries(mut self, count: usize, length: usize) -> Self {
        let changes = (0..count)
            .map(|number| put(&format!("eintrag-{number:05}"), &"ä".repeat(length / 2)))
            .collect();
        self.publish(changes, START);
        self
    }

    pub(crate) fn publish(&mut self, changes: Vec<Change>, issued: Timestamp) {
        let held = LeafTree::new(&self.leaves);
        let update = Revision::after(self.head.as_ref(), &held, changes, 0)
            .unwrap()
            .sign(&self.signer, issued, seen_root(&[]), &held, |_| None)
            .unwrap();
        self.head = Some(update.head().clone());
        self.leaves = update.leaves().to_vec();
        self.entries.extend(update.entries().values().cloned());
    }

    pub(crate) fn write(&self, writer: &mut Writer<&mut Vec<u8>>) {
        let live: Vec<_> = self
            .leaves
            .iter()
            .filter_map(Leaf::entry)
            .map(|(digest, _)| digest)
            .collect();
        let entries = self
            .entries
            .iter()
            .filter(|entry| live.contains(&kreisnetz_identity::Digest::of(entry)));
        let entries = entries.cloned().map(Ok::<_, Infallible>);
        writer
            .catalog(
                &self.identity,
                self.head.as_ref().unwrap(),
                &self.leaves,
                entries,
            )
            .unwrap();
    }
}

pub(crate) fn put(slug: &str, title: &str) -> Change {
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
        title,
    });
    Change::Put {
        slug: slug.parse().unwrap(),
        kind: "asset".into(),
        entry,
    }
}

/// Returns `count` counties with a few entries each, sorted by publisher.
pub(crate) fn counties(count: usize) -> Vec<County> {
    let mut counties: Vec<_> = COUNTIES
        .iter()
        .take(count)
        .enumerate()
        .map(|(number, ags)| County::of(ags).with_entries(number + 1, 300))
        .collect();
    sort(&mut counties);
    counties
}

pub(crate) fn sort(counties: &mut [County]) {
    counties.sort_by_key(|county| county.identity.publisher());
}

/// Writes a bundle. `counties` must be sorted.
pub(crate) fn bundle(counties: &[County]) -> (Vec<u8>, Totals) {
    let mut bytes = Vec::new();
    let mut writer = Writer::begin(&mut bytes, network()).unwrap();
    for county in counties {
        county.write(&mut writer);
    }
    let totals = writer.finish().unwrap();
    (bytes, totals)
}
