//! Providers, offers, papers and notes beside a solution.

use kreisnetz_api::i18n::Language;
use kreisnetz_api::{AdoptionsRequest, ShowData, ShowRequest};
use kreisnetz_entries::kind::Kind;
use kreisnetz_testworld::entries::kuubu;
use kreisnetz_testworld::scenarios::sourcing::{
    DETAILS, PRODUCT, offer, paper, product_use, product_world, with_ref,
};
use kreisnetz_testworld::world::{COESFELD, LUECHOW, UELZEN, World};

fn request(reference: &str) -> ShowRequest {
    ShowRequest {
        reference: reference.to_owned(),
        lang: Language::default(),
        diff: false,
    }
}

fn show(world: &World, days: u64, reference: &str) -> ShowData {
    world.view(days).show(&request(reference)).unwrap().data
}

fn offers(data: &ShowData) -> Vec<&str> {
    let offers = data
        .related_list
        .iter()
        .filter(|related| related.kind == Kind::Offer);
    offers.map(|offer| offer.reference.as_str()).collect()
}

fn papers(data: &ShowData) -> Vec<&str> {
    let papers = data
        .related_list
        .iter()
        .filter(|related| related.kind == Kind::Asset);
    papers.map(|paper| paper.reference.as_str()).collect()
}

#[test]
fn page_includes_providers_offers_and_papers() {
    let world = product_world();
    let page = super::output::page(&world, 5, &format!("/entries/{PRODUCT}")).to_lowercase();

    for expected in DETAILS {
        // The page gives what stands in brackets a line of its own.
        for part in expected.split(['(', ')']) {
            assert!(page.contains(part.trim()), "{part} in {page}");
        }
    }
}

#[test]
fn product_details_omit_expired_and_withdrawn_entries() {
    let mut world = product_world();
    assert_eq!(offers(&show(&world, 5, PRODUCT)), ["coesfeld/betrieb"]);
    world.withdraw(COESFELD, "vergabe", "legal");
    let later = show(&world, 100, PRODUCT);
    assert_eq!(offers(&later), [""; 0]);
    assert_eq!(papers(&later), ["luechow-dannenberg/dsfa"]);
}

#[test]
fn spam_does_not_hide_legitimate_related_entries() {
    let mut world = World::new(LUECHOW, &[UELZEN, COESFELD, LUECHOW]);
    world.publish(UELZEN, vec![kuubu("2.1.0")]);
    let about = world.entry_ref(UELZEN, "kuubu");
    let flood = (0..300).map(|n| match n % 2 {
        0 => with_ref(paper(&format!("x{n}"), "contract"), "about", &about),
        _ => offer(&format!("x{n}"), "operation", &about),
    });
    world.publish(COESFELD, flood.collect());
    let honest = with_ref(paper("leitfaden", "main"), "about", &about);
    world.publish(LUECHOW, vec![honest, offer("betrieb", "operation", &about)]);
    let shown = show(&world, 5, "uelzen/kuubu");
    assert!(shown.related_list.len() <= 6);
    assert!(offers(&shown).contains(&"luechow-dannenberg/betrieb"));
    assert!(papers(&shown).contains(&"luechow-dannenberg/leitfaden"));
}

#[test]
fn external_products_have_no_update_notifications() {
    let mut world = World::with_kuubu();
    world.publish(COESFELD, vec![product_use("Rechenzentrum Nord", "gut")]);
    let listed = world.view(400).adoptions(&AdoptionsRequest::default());
    let [item] = &listed.unwrap().data.items[..] else {
        panic!("expected one adoption")
    };
    assert_eq!(item.product, Some("Aktenwerk".into()));
    assert_eq!(
        (item.newer, item.since, item.notices.len()),
        (false, None, 0)
    );
    assert_eq!((&item.provider_state, item.silent_since), (&None, None));
}
