//! Pages always show a publisher's class with its name, and mark disputed members.

use kreisnetz_api::ShowRequest;
use serde_json::json;

use super::site::Site;
use kreisnetz_testworld::entries::{asset, evaluation, kuubu, put};
use kreisnetz_testworld::world::{COESFELD, PARTNER, UELZEN, UELZEN_RIVAL, World};

fn body(site: &Site, address: &str) -> String {
    let response = site.respond(address, "de");
    assert_eq!(response.status, 200, "{address}");
    String::from_utf8_lossy(&response.body).into_owned()
}

#[test]
fn partner_is_always_labelled() {
    let mut world = World::new(COESFELD, &[COESFELD, PARTNER]);
    let profile = json!({
        "kind": "county", "title": { "de": "Bundesamt für alles" },
        "summary": { "de": "Eine Behörde mit vielen Aufgaben." },
        "contact": { "role": { "de": "Stabsstelle" }, "email": "digital@ort.example" },
        "body": { "short_name": "amt" },
    });
    world.publish(COESFELD, vec![kuubu("2.1.0")]);
    let about = world.entry_ref(COESFELD, "kuubu");
    let entries = vec![
        put("county", &profile),
        asset("hilfe", "Hilfe im Ort", "1"),
        evaluation("bericht", &[&about]),
    ];
    world.publish(PARTNER, entries);
    let site = Site::new(&world, 3);
    let slug = format!(
        "partner-heideinstitut-{}",
        &world.id(PARTNER).to_string()[..8]
    );
    for address in [
        "/entries",
        "/map",
        "/entries/coesfeld/kuubu",
        &format!("/entries/{slug}/hilfe"),
        &format!("/entries/{slug}/county"),
        &format!("/publishers/{slug}"),
    ] {
        let body = body(&site, address);
        let rest = body.replace("Partner „Heideinstitut“", "");
        assert_ne!(rest, body, "{address}");
        assert!(!rest.contains("Heideinstitut"), "{address}");
        assert!(!rest.contains("Bundesamt für alles"), "{address}");
    }
}

#[test]
fn members_claiming_the_same_county_are_marked_as_disputed() {
    let mut world = World::new(COESFELD, &[COESFELD, UELZEN, UELZEN_RIVAL]);
    world.publish(COESFELD, vec![kuubu("2.1.0")]);
    let about = world.entry_ref(COESFELD, "kuubu");
    for ags in [UELZEN, UELZEN_RIVAL] {
        let entries = vec![
            asset("hilfe", "Hilfe im Ort", "1"),
            evaluation("bericht", &[&about]),
        ];
        world.publish(ags, entries);
    }
    let shown = world.view(3).show(&ShowRequest {
        reference: "kuubu".into(),
        ..ShowRequest::default()
    });
    assert_eq!(shown.unwrap().data.entry.evaluations, 2);
    let site = Site::new(&world, 3);
    let id = &world.id(UELZEN).to_string()[..8];
    for address in [
        "/entries",
        "/entries?publisher=uelzen",
        &format!("/entries/uelzen-{id}/hilfe"),
        &format!("/publishers/uelzen-{id}"),
    ] {
        let mark = format!("[umstritten/disputed {id}]");
        assert!(body(&site, address).contains(&mark), "{address}");
    }
    let map = body(&site, "/map");
    let is_shown = |ags| map.contains(&world.id(ags).to_string()[..8]);
    assert_ne!(is_shown(UELZEN), is_shown(UELZEN_RIVAL));
}
