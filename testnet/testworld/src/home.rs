//! An initialised home for tests.

use std::path::Path;

use kreisnetz_api::i18n::Language;
use kreisnetz_home::Home;
use kreisnetz_home::clock::Clock;
use kreisnetz_lifecycle::init::{InitRequest, NonInteractive, RootKeys, init};

/// Initialises a node's home directory in `folder/home`.
pub fn test_home(folder: &Path, county: &str, network: Option<&Path>) -> Home {
    let request = InitRequest {
        home: folder.join("home"),
        county: county.to_owned(),
        partner: None,
        root_keys: RootKeys::default(),
        contact: "digital@uelzen.example".to_owned(),
        sheet: Some(folder.join("sheet.txt")),
        language: Language::English,
        network: network.map(Path::to_owned),
        found: network.is_none().then(Default::default),
        proxy: "none".to_owned(),
        dry_run: false,
    };
    let clock = Clock::fixed("2026-11-23T13:00:00Z").unwrap();
    init(&request, clock, &mut NonInteractive).unwrap();
    Home::new(request.home)
}
