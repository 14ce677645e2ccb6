//! Generating publiccode.yml from an asset entry.

use kreisnetz_api::PubliccodeRequest;
use serde_json::json;

use kreisnetz_testworld::entries::{kuubu_maintained_by, put};
use kreisnetz_testworld::world::{COESFELD, UELZEN, World};

#[test]
fn generated_file_includes_the_referenced_contractor() {
    let mut world = World::new(COESFELD, &[UELZEN, COESFELD]);
    let actor = json!({
        "kind": "actor", "title": { "de": "Softwarehaus Heide GmbH" }, "summary": { "de": "Entwickelt Software für Landkreise." },
        "state": "active", "body": { "type": "company", "seat": UELZEN },
    });
    world.publish(UELZEN, vec![put("softwarehaus-heide", &actor)]);
    let contractor = world.entry_ref(UELZEN, "softwarehaus-heide");
    world.publish(UELZEN, vec![kuubu_maintained_by(&contractor)]);
    let written = world
        .view(3)
        .publiccode(&PubliccodeRequest {
            reference: "uelzen/kuubu".to_owned(),
        })
        .unwrap();
    let text = String::from_utf8(written).unwrap();
    assert!(
        text.contains("name: Softwarehaus Heide GmbH") && text.contains("2027-12-31"),
        "{text}"
    );
}
