//! The buttons of an entry, and the selection for a comparison.

use super::html::Element;
use super::site::{Site, local_links};
use kreisnetz_testworld::entries::{adoption, asset, put};
use kreisnetz_testworld::world::{COESFELD, UELZEN, World};
use serde_json::json;

const KUUBU: &str = "/entries/uelzen/kuubu";

fn forms(site: &Site, address: &str) -> Vec<String> {
    let page = site.page(address, "en");
    let buttons = page.all("main a").into_iter();
    buttons
        .filter_map(|link| Some((link.attribute("href")?.strip_prefix("/edit")?, &link.text)))
        .map(|(path, text)| format!("{text}: {path}"))
        .collect()
}

#[test]
fn entry_page_has_links_to_the_applicable_forms() {
    let mut world = World::with_kuubu();
    world.publish(COESFELD, vec![asset("hilfe", "Hilfe im Ort", "1")]);
    let own = "/entries/coesfeld/hilfe";
    let site = Site::new(&world, 0);
    assert!(forms(&site, KUUBU).is_empty() && forms(&site, own).is_empty());

    let site = site.with_forms();
    assert_eq!(
        forms(&site, KUUBU),
        ["Report interest or use: /use?ref=uelzen%2Fkuubu"]
    );
    assert_eq!(
        forms(&site, own),
        [
            "Change: /entries/hilfe",
            "Release a version: /entries/hilfe/release",
            "Warn of a defect (recall): /entries/hilfe/recall",
            "Withdraw from the catalog: /entries/hilfe/withdraw",
        ]
    );

    // After a recall, the adopter must still be able to end its use.
    let about = world.entry_ref(UELZEN, "kuubu");
    world.publish(COESFELD, vec![adoption("nutzung", &about, "operation")]);
    world.recall(UELZEN, "kuubu");
    let site = Site::new(&world, 1).with_forms();
    let form = "/edit/use?ref=uelzen%2Fkuubu";
    for address in [KUUBU, "/new"] {
        let page = site.page(address, "en");
        assert!(local_links(&page).any(|link| link == form), "{address}");
    }
}

#[test]
fn only_our_county_page_links_to_the_forms() {
    let mut world = World::with_kuubu();
    let profile = kreisnetz_testworld::entries::county(220_000);
    world.publish(COESFELD, vec![profile, asset("hilfe", "Hilfe im Ort", "1")]);
    let own = "/publishers/coesfeld";
    let site = Site::new(&world, 0);
    assert!(forms(&site, own).is_empty());
    assert!(local_links(&site.page("/about", "en")).any(|link| link == own));

    let site = site.with_forms();
    let links = forms(&site, own);
    let paths: Vec<_> = links
        .iter()
        .filter_map(|link| link.rsplit(' ').next())
        .collect();
    assert_eq!(paths, ["/entries/hilfe", "/entries/county"]);
    assert!(forms(&site, "/publishers/uelzen").is_empty());
}

/// Returns the query string that the search form submits when the checkbox for `reference` is
/// ticked.
fn submit(page: &Element, reference: &str) -> String {
    let inputs = page.all("input").into_iter();
    let ticked = inputs
        .filter(|input| input.attribute("form") == page.one("#find").attribute("id"))
        .filter(|input| {
            input.attribute("checked").is_some() || input.attribute("value") == Some(reference)
        })
        .filter_map(|input| Some((input.attribute("name")?, input.attribute("value")?)));
    form_urlencoded::Serializer::new(String::new())
        .extend_pairs(ticked)
        .finish()
}

#[test]
fn entries_stay_selected_across_searches() {
    let mut world = World::with_kuubu();
    world.publish(COESFELD, vec![asset("bus", "Rufbus", "1")]);
    let site = Site::new(&world, 0);
    let first = submit(&site.page("/entries?q=kuubu", "de"), "uelzen/kuubu");
    // A comparison of one entry asks for more, and keeps the selection too.
    let kept = submit(&site.expect(400, &format!("/compare?{first}"), "de"), "");
    let both = submit(
        &site.page(&format!("/entries?q=rufbus&{kept}"), "de"),
        "coesfeld/bus",
    );
    let comparison = site.page(&format!("/compare?{both}"), "de");
    let titles = comparison.all("thead a").into_iter().map(|link| &link.text);
    assert_eq!(
        titles.collect::<Vec<_>>(),
        ["kuubu: Portal für ehrenamtliche Hilfe", "Rufbus"]
    );

    let add = comparison.one(".toolbar a").attribute("href").unwrap();
    assert_eq!(submit(&site.page(add, "de"), ""), both);
}

#[test]
fn news_without_editing_say_who_marks_them_as_done() {
    let mut world = World::with_kuubu();
    let adopted = world.entry_ref(UELZEN, "kuubu");
    world.publish(COESFELD, vec![adoption("kuubu", &adopted, "operation")]);
    world.withdraw(UELZEN, "kuubu", "mistake");

    let page = Site::new(&world, 9).page("/new", "en");
    let mut paragraphs = page.all("main p").into_iter();
    assert!(paragraphs.any(|paragraph| paragraph.text.contains("kreisnetz inbox")));
}

#[test]
fn question_is_answered_by_mail_without_editing() {
    let question = json!({
        "kind": "request", "title": { "de": "Wer hat einen Rufbus?" }, "tasks": ["ehrenamt"],
        "contact": { "role": { "de": "Verkehr" }, "email": "bus@kreis.example" }, "body": {},
    });
    let mut world = World::with_kuubu();
    world.publish(UELZEN, vec![put("frage", &question)]);

    let page = Site::new(&world, 1).page("/entries/uelzen/frage", "de");
    let href = page.one(".top .button").attribute("href").unwrap();
    assert!(href.starts_with("mailto:bus"), "{href}");
}
