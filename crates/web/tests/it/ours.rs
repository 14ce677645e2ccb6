//! The page "Our entries" and the report for a funder.

use std::collections::BTreeSet;

use kreisnetz_web::{PublicSettings, Request, Settings};
use serde_json::json;

use super::site::{Site, local_links};
use kreisnetz_query::PublicViews;
use kreisnetz_testworld::entries::recall;
use kreisnetz_testworld::entries::{adoption, asset, evaluation, feedback, kuubu, put, with_field};
use kreisnetz_testworld::world::{BEVENSEN, COESFELD, DUELMEN, LUECHOW, UELZEN, World};

/// Creates a node whose two entries are used by other counties and towns.
fn world() -> World {
    let mut world = World::new(UELZEN, &[UELZEN, COESFELD, LUECHOW, BEVENSEN, DUELMEN]);
    world.publish(UELZEN, vec![kuubu("2.1.0"), asset("rad", "Rufrad", "1")]);
    let [kuubu, rad] = ["kuubu", "rad"].map(|slug| world.entry_ref(UELZEN, slug));
    let running = |slug, about| adoption(slug, about, "operation");
    let study = evaluation("studie", &[&kuubu]);
    let bus = asset("bus", "Rufbus", "7.7.7");
    world.publish(COESFELD, vec![running("a", &kuubu), study, bus]);
    world.publish(DUELMEN, vec![running("b", &rad)]);
    world.publish(LUECHOW, vec![adoption("a", &kuubu, "ended")]);
    let praise = feedback("lob", &kuubu);
    world.publish(BEVENSEN, vec![running("a", &kuubu), praise]);
    let bus = world.entry_ref(COESFELD, "bus");
    world.publish(UELZEN, vec![running("nutzung", &bus)]);
    world
}

/// Returns the text of each table row on the page `/ours?list={list}`.
fn rows(site: &Site, list: &str) -> Vec<String> {
    let page = site.page(&format!("/ours?list={list}"), "en");
    let rows = page.all("tbody tr").into_iter();
    rows.map(|row| row.text.clone()).collect()
}

#[test]
fn printed_report_has_figures_sources_and_a_date() {
    let text = Site::new(&world(), 5).page("/ours?view=print", "en").text;
    for expected in [
        "that we offer",
        "Lüchow-Dannenberg",
        "mit dem Freiwilligenverband",
        "2026",
    ] {
        assert!(text.contains(expected), "{expected} in {text}");
    }
}

#[test]
fn todo_list_starts_with_recall_notices() {
    let mut world = world();
    let bus = world.entry_ref(COESFELD, "bus");
    world.publish(COESFELD, vec![recall("r", &bus, "7.7.7")]);
    let waiting = rows(&Site::new(&world, 5), "waiting");
    assert_eq!(waiting.len(), 1, "{waiting:?}");
    assert!(waiting[0].contains("Recall"));
}

#[test]
fn recall_of_one_version_marks_only_that_version() {
    let mut world = world();
    let about = world.entry_ref(UELZEN, "kuubu");
    let offers = |world: &World| rows(&Site::new(world, 5), "offers").concat();
    world.publish(UELZEN, vec![recall("old", &about, "1.0")]);
    assert!(!offers(&world).contains("recalled"));

    world.publish(UELZEN, vec![recall("current", &about, "2.1.0")]);
    let text = offers(&world);
    assert!(text.contains("(version 2.1.0 recalled)"), "{text}");

    let all = json!({ "kind": "recall", "body": { "reason": { "de": "Unsicher." } } });
    let all = with_field(put("all", &all), "about", about.with_pin(None).to_tree());
    world.publish(UELZEN, vec![all]);
    let text = offers(&world);
    assert!(text.contains("(recalled)"), "{text}");
}

#[test]
fn read_only_site_hides_confirmation_links() {
    let world = world();
    assert!(rows(&Site::new(&world, 5), "old").is_empty());
    let forms = |site: Site| {
        assert_eq!(rows(&site, "old").len(), 3);
        let page = site.page("/ours?list=old", "en");
        let links = local_links(page.one("main")).filter(|link| link.ends_with("/confirm"));
        links.map(str::to_owned).collect::<Vec<_>>()
    };
    assert!(forms(Site::new(&world, 400)).is_empty());
    assert_eq!(
        forms(Site::new(&world, 400).with_forms()),
        ["kuubu", "rad", "nutzung"].map(|slug| format!("/edit/entries/{slug}/confirm"))
    );
}

#[test]
fn pages_stay_small_with_500_own_entries() {
    let mut world = World::new(UELZEN, &[UELZEN, COESFELD]);
    let slugs: Vec<_> = (0..500).map(|number| format!("loesung-{number}")).collect();
    let title = "Eine Lösung mit einem recht langen Namen für den ländlichen Raum";
    let offers = slugs.iter().map(|slug| asset(slug, title, "1"));
    world.publish(UELZEN, offers.collect());
    let adopt = |slug: &String| adoption(slug, &world.entry_ref(UELZEN, slug), "operation");
    let adoptions = slugs[..40].iter().map(adopt).collect();
    world.publish(COESFELD, adoptions);
    let site = Site::new(&world, 400).with_forms();
    for address in ["/ours", "/ours?list=old", "/ours?list=adopters"] {
        let bytes = site.respond(address, "de").body.len();
        assert!(bytes <= 60_000, "{address}: {bytes}");
    }
    let mut listed = BTreeSet::new();
    for (number, count) in [(1, 30), (2, 10)] {
        let page = site.page(&format!("/ours?list=adopters&page={number}"), "de");
        assert_eq!(page.all("tbody tr").len(), count);
        listed.extend(local_links(page.one("tbody")).map(str::to_owned));
    }
    assert_eq!(listed.len(), 40);
    let printed = site.page("/ours?view=print", "de");
    let links = local_links(&printed).filter(|link| link.starts_with("/entries/uelzen/loesung-"));
    assert_eq!(links.collect::<std::collections::BTreeSet<_>>().len(), 500);
}

#[test]
fn own_entries_page_is_not_public() {
    let view = PublicViews::default().of(world().view(5)).unwrap();
    let settings = Settings {
        public: Some(PublicSettings::default()),
        ..Settings::default()
    };
    for path in ["/ours", "/ours?view=print"] {
        let request = Request {
            path: path.to_owned(),
            ..Request::default()
        };
        let response = kreisnetz_web::respond_in_public(&view, &settings, &request).unwrap();
        assert_eq!(response.status, 404, "{path}");
    }
}

#[test]
fn county_without_entries_is_told_how_to_begin() {
    let page = Site::new(&World::with_kuubu(), 1).page("/ours", "en");
    assert!(page.text.contains("We have not published a solution yet."));
    assert!(local_links(&page).all(|link| link != "/ours?view=print"));
}
