//! Creates home directories for the benchmark nodes, using the regular `init` code.

use std::path::Path;

use kreisnetz_api::i18n::Language;
use kreisnetz_catalog::{Chain, LeafTree, Terms, VerifiedUpdate};
use kreisnetz_home::Home;
use kreisnetz_home::clock::Clock;
use kreisnetz_home::entropy::Entropy;
use kreisnetz_identity::{PublisherId, Timestamp};
use kreisnetz_lifecycle::init::{InitRequest, NonInteractive, RootKeys, init_with};
use kreisnetz_store::Store;

use crate::catalogs::Sizes;
use crate::publisher::{NETWORK, Publisher, network_id};

/// Number of catalogs stored per transaction when filling a home.
const JOBS_IN_FLIGHT_MAX: usize = 8;

/// Creates a county's home like `kreisnetz init`, but derives the keys from the county's name.
pub(crate) fn make(folder: &Path, county: &str) -> anyhow::Result<Home> {
    let root = folder.join(county);
    std::fs::create_dir_all(folder)?;
    let network = folder.join("charter.cbor");
    std::fs::write(&network, charter([])?.encode())?;
    let request = InitRequest {
        home: root.clone(),
        county: county.to_owned(),
        partner: None,
        root_keys: RootKeys::default(),
        contact: "digital@kreis.example".to_owned(),
        sheet: Some(folder.join(format!("{county}.sheet.txt"))),
        language: Language::English,
        network: Some(network),
        found: None,
        proxy: "none".to_owned(),
        dry_run: false,
    };
    init_with(
        &request,
        Clock::System,
        |whose| Ok(Entropy::from_seed(b"compare", whose)),
        &mut NonInteractive,
    )?;
    Ok(Home::new(root))
}

/// Returns a charter with `founders` as the initial members.
pub(crate) fn charter(founders: impl IntoIterator<Item = PublisherId>) -> anyhow::Result<Chain> {
    let terms = Terms {
        name: NETWORK.to_owned(),
        further_members: founders.into_iter().collect(),
        ..Terms::default()
    };
    Ok(Chain::found(network_id(), terms)?)
}

/// Creates a synthetic publisher for each catalog except the first.
pub(crate) fn publishers(sizes: &Sizes) -> Vec<Publisher> {
    let network = network_id();
    (1..sizes.count())
        .map(|catalog| Publisher::new(catalog, network))
        .collect()
}

/// Signs a catalog for each publisher and stores it in all `homes`.
pub(crate) fn fill(
    homes: &[Home],
    publishers: &mut [Publisher],
    sizes: &Sizes,
    now: Timestamp,
) -> anyhow::Result<()> {
    let mut stores = homes
        .iter()
        .map(|home| Store::open(&home.store()))
        .collect::<Result<Vec<_>, _>>()?;
    let mut waiting: Vec<VerifiedUpdate> = Vec::new();
    for (publisher, (catalog, _)) in publishers.iter_mut().zip(sizes.iter().skip(1)) {
        for store in &mut stores {
            store.put_identity(publisher.signer.identity())?;
        }
        waiting.push(publisher.sign(&LeafTree::default(), sizes.filling(catalog), now)?);
        if waiting.len() == JOBS_IN_FLIGHT_MAX {
            put(&mut stores, &mut waiting)?;
        }
    }
    put(&mut stores, &mut waiting)
}

fn put(stores: &mut [Store], waiting: &mut Vec<VerifiedUpdate>) -> anyhow::Result<()> {
    for store in stores {
        for outcome in store.put_all(waiting.iter())? {
            outcome?;
        }
    }
    waiting.clear();
    Ok(())
}

/// Reads the ID of the publisher that owns `home`. The node must not be running.
pub(crate) fn own(home: &Home) -> anyhow::Result<PublisherId> {
    Ok(kreisnetz_home::own_identity(home)?.publisher())
}
