//! The `known` query.

use kreisnetz_api::KnownRequest;
use kreisnetz_home::config::Config;
use serde_json::json;

use kreisnetz_query::{Context, HomeView, Query};
use kreisnetz_testworld::entries::put;
use kreisnetz_testworld::world::{COESFELD, UELZEN, World};

#[test]
fn matches_usage_records_by_product_and_vendor() {
    let mut world = World::new(COESFELD, &[UELZEN, COESFELD]);
    let product = json!({ "name": "Vois", "vendor": "HSH" });
    let body = json!({ "product": product, "stage": "operation", "confirmed_on": "2026-11-01" });
    let root = json!({ "kind": "adoption", "body": body });
    world.publish(COESFELD, vec![put("nutzung-vois", &root)]);
    let context = Context {
        catalogs: &world.view(1),
        home: &HomeView::new(&world.home(), &Config::default()),
        node: None,
    };
    let own_adoption = |vendor: Option<&str>| {
        let row = KnownRequest {
            name: "VOIS".to_owned(),
            url: Some("https://vois.org".to_owned()),
            vendor: vendor.map(str::to_owned),
        };
        row.run(&context).unwrap().data.own_adoption
    };
    assert_eq!(own_adoption(None).as_deref(), Some("nutzung-vois"));
    assert_eq!(own_adoption(Some("Andere AG")), None);
}
