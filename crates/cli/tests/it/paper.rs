//! Synthetic counties that consist only of a signed catalog, for building bundles of any size.

use std::convert::Infallible;
use std::path::Path;
use std::sync::Arc;

use kreisnetz_bundle::{Totals, Writer};
use kreisnetz_catalog::{Chain, Change, Head, Leaf, LeafTree, Revision, Terms, seen_root};
use kreisnetz_identity::{
    Ags, Class, FIRST_EPOCH, Identity, NetworkId, SecretKey, Signer, Timestamp, Verified,
};

pub(crate) struct Paper {
    pub(crate) identity: Arc<Identity>,
    signer: Arc<Signer>,
    pub(crate) head: Verified<Head>,
    pub(crate) leaves: Vec<Leaf>,
    pub(crate) entries: Vec<Vec<u8>>,
}

fn now() -> Timestamp {
    let since = std::time::SystemTime::now()
        .duration_since(std::time::UNIX_EPOCH)
        .unwrap();
    Timestamp::from_seconds(since.as_secs())
}

pub(crate) fn charter_of(home: &Path) -> Chain {
    Chain::parse(&std::fs::read(home.join("charter.cbor")).unwrap()).unwrap()
}

pub(crate) fn network_of(home: &Path) -> NetworkId {
    charter_of(home).network()
}

/// Returns the TCP address of a trustee's node, which ends in its peer id.
pub(crate) fn address_of(node: &crate::town::Node) -> String {
    let charter = charter_of(&node.home);
    let mut addresses = charter.trustees.iter().flat_map(|it| &it.addresses);
    let own = format!("/tcp/{}/", node.port);
    addresses.find(|it| it.contains(&own)).unwrap().clone()
}

/// Replaces the charter of a stopped node with an edited version 1.
pub(crate) fn edit_charter(home: &Path, edit: impl FnOnce(&mut Terms)) {
    let mut terms = charter_of(home).terms().clone();
    edit(&mut terms);
    let charter = Chain::found(network_of(home), terms).unwrap();
    std::fs::write(home.join("charter.cbor"), charter.encode()).unwrap();
}

/// Removes the addresses of the trustees that listen on these ports.
pub(crate) fn forget_addresses(home: &Path, ports: &[u16]) {
    let is_named = |address: &String| {
        ports
            .iter()
            .any(|port| address.contains(&format!("/{port}/")))
    };
    edit_charter(home, |terms| {
        for trustee in &mut terms.trustees {
            trustee.addresses.retain(|address| !is_named(address));
        }
    });
}

/// Generates `count` counties with `entries` entries each, sorted by publisher id.
pub(crate) fn counties(network: NetworkId, count: usize, entries: usize) -> Vec<Paper> {
    let mut counties: Vec<_> = (0..count)
        .map(|number| Paper::new(network, number, entries))
        .collect();
    counties.sort_by_key(|county| county.identity.publisher());
    counties
}

/// Makes the counties members by adding them as former trustees to the charter of a stopped node.
pub(crate) fn found(home: &Path, counties: &[Paper]) {
    let ids = counties.iter().map(|county| county.identity.publisher());
    edit_charter(home, |terms| terms.former_trustees.extend(ids));
}

/// Writes a bundle. `counties` must be sorted by publisher id.
pub(crate) fn bundle(path: &Path, network: NetworkId, counties: &[Paper]) -> Totals {
    let file = std::io::BufWriter::new(std::fs::File::create(path).unwrap());
    let mut writer = Writer::begin(file, network).unwrap();
    for county in counties {
        let entries = county.entries.iter().cloned().map(Ok::<_, Infallible>);
        writer
            .catalog(&county.identity, &county.head, &county.leaves, entries)
            .unwrap();
    }
    writer.finish().unwrap()
}

impl Paper {
    fn new(network: NetworkId, number: usize, entries: usize) -> Self {
        let key = |purpose: u8| {
            let mut seed = [purpose; 32];
            seed[..8].copy_from_slice(&(number as u64).to_be_bytes());
            SecretKey::from_seed(&seed)
        };
        let ags: Ags = format!("16{number:03}").parse().unwrap();
        let (name, root) = (format!("Papierkreis {number}"), key(1));
        let identity = Identity::create(network, Class::County, Some(ags), &name, &[&root], 1);
        let signer = Signer::delegate(Arc::new(identity.unwrap()), &[&root], key(2), FIRST_EPOCH);
        let changes = (0..entries)
            .map(|entry| {
                put(
                    &format!("eintrag-{entry:04}"),
                    &format!("{number} {}", "ä".repeat(550)),
                )
            })
            .collect();
        Self::signed(Arc::new(signer.unwrap()), changes)
    }

    /// Returns a fork: a different catalog with the same sequence number.
    pub(crate) fn otherwise(&self, title: &str) -> Self {
        Self::signed(Arc::clone(&self.signer), vec![put("anders", title)])
    }

    fn signed(signer: Arc<Signer>, changes: Vec<Change>) -> Self {
        let (mut leaves, mut entries) = (Vec::new(), Vec::new());
        for change in &changes {
            if let Change::Put { slug, kind, entry } = change {
                leaves.push(Leaf::live(slug.clone(), kind.clone(), 1, entry));
                entries.push(entry.clone());
            }
        }
        let empty = LeafTree::new(&[]);
        let revision = Revision::after(None, &empty, changes, 0).unwrap();
        let update = revision.sign(&signer, now(), seen_root(&[]), &empty, |_| None);
        Self {
            identity: Arc::clone(signer.identity()),
            signer,
            head: update.unwrap().head().clone(),
            leaves,
            entries,
        }
    }
}

fn put(slug: &str, title: &str) -> Change {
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
