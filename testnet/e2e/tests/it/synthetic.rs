//! Synthetic counties that consist only of a signed catalog, for building bundles of any size.

use std::convert::Infallible;
use std::path::Path;

use kreisnetz_bundle::{Totals, Writer};
use kreisnetz_catalog::{Chain, Since, Terms};
use kreisnetz_identity::{FIRST_EPOCH, NetworkId, Timestamp};
use kreisnetz_testkit::{County, numbered_key, put, refounded};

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

/// Returns the node's TCP address, including its peer ID.
pub(crate) fn address_of(node: &crate::town::Node) -> String {
    let charter = charter_of(&node.home);
    let mut addresses = charter
        .trustees
        .iter()
        .flat_map(|trustee| &trustee.addresses);
    let own = format!("/tcp/{}/", node.port);
    addresses
        .find(|address| address.contains(&own))
        .unwrap()
        .clone()
}

/// Replaces the charter of a stopped node with a new initial charter. `edit` modifies its terms.
fn edit_charter(home: &Path, edit: impl FnOnce(&mut Terms)) {
    let charter = refounded(&charter_of(home), edit);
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
pub(crate) fn counties(network: NetworkId, count: usize, entries: usize) -> Vec<County> {
    let mut counties: Vec<_> = (0..count)
        .map(|number| county(network, number, entries))
        .collect();
    counties.sort_by_key(County::publisher);
    counties
}

/// Adds `counties` as members to the charter of a stopped node.
pub(crate) fn add_members(home: &Path, counties: &[County]) {
    let ids = counties.iter().map(County::publisher);
    edit_charter(home, |terms| terms.further_members.extend(ids));
}

/// Writes a bundle. `counties` must be sorted by publisher id.
pub(crate) fn write_bundle(path: &Path, network: NetworkId, counties: &[County]) -> Totals {
    let file = std::io::BufWriter::new(std::fs::File::create(path).unwrap());
    let mut writer = Writer::new(file, network).unwrap();
    for county in counties {
        let entries = county.delta(Since::Start).entries;
        let entries = entries.into_iter().map(Ok::<_, Infallible>);
        writer
            .write_catalog(county.identity(), county.head(), &county.leaves, entries)
            .unwrap();
    }
    writer.finish().unwrap()
}

fn county(network: NetworkId, number: usize, entries: usize) -> County {
    let ags = format!("16{number:03}");
    let name = format!("Papierkreis {number}");
    let [root, key] = [0, 1].map(|epoch| numbered_key(number, epoch));
    let mut county = County::with_keys(network, &ags, &name, root, key);
    let title = format!("{number} {}", "ä".repeat(550));
    let changes = (0..entries).map(|entry| put(&format!("eintrag-{entry:04}"), &title));
    county.publish_at(changes.collect(), now());
    county
}

/// Returns a different catalog with the same sequence number.
pub(crate) fn fork(county: &County, title: &str) -> County {
    let mut fork = county.in_epoch(FIRST_EPOCH);
    fork.publish_at(vec![put("anders", title)], now());
    fork
}
