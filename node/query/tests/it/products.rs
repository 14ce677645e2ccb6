//! Mirrored products: what joins, and what a false claim cannot do.

use kreisnetz_api::i18n::Language;
use kreisnetz_api::{SearchData, SearchRequest};
use kreisnetz_testworld::entries::{adoption, asset, product, product_use};
use kreisnetz_testworld::scenarios::products::{
    CELLE, LOERRACH, mirror, used, with_false_claims, with_modules, with_products,
    with_shared_repository, world,
};
use kreisnetz_testworld::world::{COESFELD, GIFHORN, UELZEN, World};

use crate::output::{page_in, show};

fn find(world: &World, words: &str, change: impl FnOnce(&mut SearchRequest)) -> SearchData {
    let mut request = SearchRequest {
        q: words.to_owned(),
        lang: Language::German,
        ..SearchRequest::default()
    };
    change(&mut request);
    world.view(9).search(&request).unwrap().data
}

/// Returns the reference and the number of users of each hit, sorted.
fn hits(world: &World, words: &str) -> Vec<String> {
    let entries = find(world, words, |_| {})
        .items
        .into_iter()
        .map(|hit| hit.entry);
    let mut hits: Vec<_> = entries
        .map(|entry| format!("{} {}", entry.reference, entry.adopters.in_use))
        .collect();
    hits.sort();
    hits
}

#[test]
fn uses_of_one_product_are_one_hit() {
    assert_eq!(
        hits(&with_products(), ""),
        [
            "potsdam-mittelmark/verzeichnis-allris 1",
            "potsdam-mittelmark/verzeichnis-session 3"
        ]
    );
}

#[test]
fn modules_are_products_of_their_own() {
    let world = with_modules();
    assert_eq!(hits(&world, "Kassenfix").len(), 4);
    let shown = show(&world, "Kassenfix");
    assert_eq!(shown.adopters_list.len(), 2);
}

#[test]
fn shared_repository_joins_nothing() {
    let world = with_shared_repository();
    assert_eq!(
        hits(&world, ""),
        ["luechow-dannenberg/a 1", "luechow-dannenberg/b 1"]
    );
}

#[test]
fn mirror_joins_by_name_and_vendor() {
    let mut world = world();
    world.publish(CELLE, vec![mirror("bus", "Rufbus")]);
    world.publish(
        COESFELD,
        vec![adoption("bus", &world.entry_ref(CELLE, "bus"), "operation")],
    );
    world.publish(
        UELZEN,
        vec![used("bus", "Ruf-Bus", "Heide IT GmbH", "rufbus")],
    );
    assert_eq!(hits(&world, "Rufbus"), ["celle/bus 2"]);
}

#[test]
fn product_is_found_by_its_task_and_names_its_rivals() {
    let mut world = with_products();
    world.publish(
        CELLE,
        vec![
            product("meldoo", "Leanact", "sonstiges"),
            used("m", "meldoo", "Leanact", "maengelmelder"),
        ],
    );
    let found = find(&world, "Mängelmelder", |_| {});
    assert_eq!(found.items[0].entry.reference, "celle/verzeichnis-meldoo");
    assert!(
        page_in(
            "de",
            &world,
            9,
            "/entries/potsdam-mittelmark/verzeichnis-session"
        )
        .contains("/verzeichnis-allris")
    );
}

#[test]
fn name_alone_lists_all_products_that_have_it() {
    let mut world = with_products();
    world.publish(LOERRACH, vec![product("Session", "Oxen/Labs", "chat")]);
    let failure = world.view(9).find_text("Session").err().unwrap();
    assert_eq!(
        failure.suggestions(),
        [
            "loerrach/verzeichnis-session",
            "potsdam-mittelmark/verzeichnis-session"
        ]
    );
}

#[test]
fn facet_count_equals_number_of_filtered_results() {
    let mut world = with_products();
    // A mirror belongs to no federal state.
    world.publish(UELZEN, vec![asset("portal", "Portal", "1")]);
    let all = find(&world, "", |_| {});
    for facet in ["task", "topic", "land", "publisher", "kind"] {
        for value in &all.facets[facet] {
            let filter = format!("{facet}={}", value.value);
            assert_eq!(
                find(&world, "", |request| request.facet = vec![filter.clone()]).total,
                value.count,
                "{filter}"
            );
        }
    }
}

#[test]
fn dishonest_member_cannot_take_over_a_product() {
    let world = with_false_claims();
    let shown = show(&world, "Session");
    assert!(
        shown
            .entry
            .title
            .as_untrusted()
            .eq_ignore_ascii_case("Session")
    );
    assert_eq!((shown.entry.adopters.in_use, shown.links.len()), (4, 0));
    assert!(
        show(&world, &format!("{}/session", world.id(GIFHORN)))
            .adopters_list
            .is_empty()
    );
}

#[test]
fn renamed_entry_takes_no_uses_or_reports_to_a_product() {
    for bait in [asset("koeder", "Vorlage", "1"), mirror("koeder", "Kasse")] {
        let mut world = world();
        world.publish(LOERRACH, vec![bait]);
        let about = world.entry_ref(LOERRACH, "koeder");
        let report = kreisnetz_testworld::entries::evaluation("studie", &[&about]);
        world.publish(
            CELLE,
            vec![adoption("nutzung", &about, "operation"), report],
        );
        world.publish(UELZEN, vec![product_use("akte", "Akte", "Heide-IT", None)]);
        let counts = |world: &World, reference| {
            let shown = show(world, reference);
            (shown.adopters_list.len(), shown.reports_list.len())
        };
        assert_eq!(counts(&world, "loerrach/koeder"), (1, 1));
        world.publish(LOERRACH, vec![mirror("koeder", "Akte")]);
        assert_eq!(counts(&world, "loerrach/koeder"), (1, 0));
    }
}

/// Somebody who did not know the classifier collected and labelled the rows.
#[test]
fn suggests_tasks_for_real_purposes() {
    let mut right = 0;
    let mut wrong = 0;
    let mut missing = 0;
    for row in include_str!("../data/purposes.tsv").lines().skip(1) {
        let cells: Vec<_> = row.split('\t').collect();
        match kreisnetz_query::suggest_task(cells[2])
            .or_else(|| kreisnetz_query::suggest_task(cells[0]))
        {
            Some(task) if cells[3].split(';').any(|id| id == task.id()) => right += 1,
            Some(_) => wrong += 1,
            None => missing += 1,
        }
    }
    assert!(
        right >= 76 && wrong <= 22,
        "{right} right, {wrong} wrong, {missing} missing"
    );
}
