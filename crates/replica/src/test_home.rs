//! An initialised home for tests. `kreisnetz-authoring` includes this file too.

use std::path::Path;
use std::sync::Arc;

use kreisnetz_admin::init::{InitRequest, RootKeys, Unattended, init};
use kreisnetz_api::i18n::Language;
use kreisnetz_catalog::Chain;
use kreisnetz_home::Home;
use kreisnetz_home::system::clock::Clock;

/// Initialises `folder/home`, with its sheet in `folder/sheet.txt`.
pub(crate) fn test_home(folder: &Path, county: &str, network: Option<&Path>) -> Home {
    let request = InitRequest {
        home: folder.join("home"),
        county: county.to_owned(),
        name: None,
        partner: None,
        root_keys: RootKeys::default(),
        contact: "digital@uelzen.example".to_owned(),
        sheet: Some(folder.join("sheet.txt")),
        language: Language::English,
        network: network.map(Path::to_owned),
        proxy: "none".to_owned(),
        dry_run: false,
    };
    let clock = Clock::standing("2026-11-23T13:00:00Z").unwrap();
    init(&request, clock, &mut Unattended).unwrap();
    Home::new(request.home)
}

/// Founds a test network. The first founder is its trustee; the others become former trustees.
pub(crate) fn founded_by(founders: &[Arc<kreisnetz_identity::Identity>]) -> Arc<Chain> {
    let mut terms = kreisnetz_catalog::Terms {
        name: "testnet".to_owned(),
        former_trustees: founders[1..].iter().map(|it| it.publisher()).collect(),
        ..Default::default()
    };
    terms.add_trustee(kreisnetz_catalog::Trustee {
        identity: Arc::clone(&founders[0]),
        addresses: Vec::new(),
    });
    Arc::new(Chain::found(founders[0].network(), terms).unwrap())
}
