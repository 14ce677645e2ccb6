//! Who counts as a user of a solution, under which tasks it stands, and how it is named.

use kreisnetz_api::{Adopter, SearchRequest, ShowRequest, TaskData, TaskRequest};
use kreisnetz_catalog::Change;
use kreisnetz_replica::derived::rows_touched;
use kreisnetz_testworld::demo;
use kreisnetz_testworld::entries::{
    adoption, asset, county, evaluation, kuubu, product, product_use, service_on, tree,
    with_envelope, with_field,
};
use kreisnetz_testworld::scenarios::products::mirror;
use kreisnetz_testworld::world::{COESFELD, LUECHOW, UELZEN, World};
use serde_json::json;

use crate::output::{compared, page_in, page_of, show};

const CELLE: &str = "03351";

fn world() -> World {
    World::new(LUECHOW, &[UELZEN, COESFELD, LUECHOW, CELLE])
}

fn for_task(change: Change, task: &str) -> Change {
    with_envelope(change, "tasks", tree(&json!([task])))
}

fn mirrored(name: &str) -> Change {
    product(name, "Uhrwerk GmbH", "sonstiges")
}

/// The mirrors have only a catch-all task, so their users say what they are for.
fn with_mirrors() -> World {
    let mut world = world();
    world.publish(LUECHOW, vec![mirrored("Terminus"), mirrored("Aufruf")]);
    world
}

fn used(name: &str) -> Change {
    product_use(&name.to_lowercase(), name, "Uhrwerk GmbH", Some(900))
}

fn task(world: &World, id: &str) -> TaskData {
    let request = TaskRequest {
        task: id.into(),
        ..TaskRequest::default()
    };
    world.view(9).task(&request).unwrap()
}

fn in_use(world: &World, id: &str) -> Vec<kreisnetz_api::TaskSolution> {
    task(world, id).used().cloned().collect()
}

fn slugs(users: &[Adopter]) -> Vec<&str> {
    let mut slugs: Vec<_> = users.iter().map(|user| &*user.publisher.slug).collect();
    slugs.sort_unstable();
    slugs
}

/// Uelzen has built kuubu, and runs it as the service `portal`.
fn with_portal(state: &str) -> World {
    let mut world = world();
    world.publish(UELZEN, vec![kuubu("1")]);
    let kuubu = world.entry_ref(UELZEN, "kuubu");
    world.publish(UELZEN, vec![service_on("portal", &kuubu, state)]);
    world
}

#[test]
fn service_in_operation_answers_its_task() {
    let world = with_portal("operation");
    let used = in_use(&world, "ehrenamt");
    let answers: Vec<_> = used
        .iter()
        .map(|solution| (&*solution.entry.reference, slugs(&solution.users)))
        .collect();
    assert_eq!(answers, [("uelzen/kuubu", vec!["uelzen"])]);

    let users = compared(&world, &["uelzen/kuubu", "uelzen/portal"], "used_by");
    // The service counts as a use of kuubu, not of itself.
    assert_eq!(users.unwrap(), "Uelzen|keine Meldung");
}

#[test]
fn planned_or_discontinued_service_is_no_use() {
    for state in ["planned", "discontinued"] {
        let world = with_portal(state);
        assert_eq!(in_use(&world, "ehrenamt"), []);
        assert_eq!(show(&world, "uelzen/kuubu").adopters_list, []);
    }
}

#[test]
fn services_add_their_county_once_and_without_a_price() {
    let mut world = with_portal("operation");
    let kuubu = world.entry_ref(UELZEN, "kuubu");
    let service = |slug| service_on(slug, &kuubu, "operation");
    world.publish(CELLE, vec![service("nord"), service("sued")]);
    world.publish(
        COESFELD,
        vec![service("hilfe"), adoption("kuubu", &kuubu, "operation")],
    );

    let shown = show(&world, "uelzen/kuubu");
    assert_eq!(slugs(&shown.adopters_list), ["celle", "coesfeld", "uelzen"]);
    assert_eq!(shown.entry.adopters.in_use, 3);
    let mut priced = shown.adopters_list;
    priced.retain(|user| user.costs.year_cents.is_some());
    assert_eq!(slugs(&priced), ["coesfeld"]);
}

#[test]
fn later_adoption_replaces_an_earlier_one() {
    let mut world = with_portal("planned");
    let kuubu = world.entry_ref(UELZEN, "kuubu");
    world.publish(CELLE, vec![adoption("a", &kuubu, "operation")]);
    world.publish(CELLE, vec![adoption("b", &kuubu, "ended")]);
    assert_eq!(slugs(&show(&world, "uelzen/kuubu").ended_list), ["celle"]);

    world.withdraw(CELLE, "b", "mistake");
    assert_eq!(
        slugs(&show(&world, "uelzen/kuubu").adopters_list),
        ["celle"]
    );
}

#[test]
fn report_about_a_service_stands_beside_its_software() {
    let mut world = with_portal("operation");
    let portal = world.entry_ref(UELZEN, "portal");
    world.publish(CELLE, vec![evaluation("bericht", &[&portal])]);

    let shown = show(&world, "uelzen/kuubu");
    assert_eq!(shown.reports_list[0].reference, "celle/bericht");
    assert_eq!(
        shown.entry.evaluations, 0,
        "the software itself was not evaluated"
    );
    assert_eq!(show(&world, "uelzen/portal").reports_list[0].service, None);
    let page = page_in("de", &world, 9, "/entries/uelzen/kuubu");
    assert!(page.contains("zum Dienst „Hilfe im Alltag“"), "{page}");
}

#[test]
fn user_without_a_task_is_shown_apart() {
    let mut world = with_mirrors();
    let booking = |name| for_task(used(name), "terminvergabe");
    world.publish(UELZEN, vec![booking("Terminus"), booking("Aufruf")]);
    world.publish(COESFELD, vec![booking("Terminus"), used("Aufruf")]);
    world.publish(CELLE, vec![used("Aufruf")]);

    let used = in_use(&world, "terminvergabe");
    let rows: Vec<_> = used
        .iter()
        .map(|one| {
            (
                one.entry.title.as_untrusted(),
                slugs(&one.users),
                slugs(&one.without_task),
            )
        })
        .collect();
    assert_eq!(
        rows,
        [
            ("Terminus", vec!["coesfeld", "uelzen"], vec![]),
            ("Aufruf", vec!["uelzen"], vec!["celle", "coesfeld"]),
        ]
    );
    let page = page_in("de", &world, 9, "/tasks/terminvergabe");
    assert!(
        page.contains("ohne Angabe einer Aufgabe") && page.contains("Celle"),
        "{page}"
    );
}

#[test]
fn product_stands_under_each_task_that_a_county_gave_it() {
    let mut world = with_mirrors();
    world.publish(UELZEN, vec![for_task(used("Terminus"), "terminvergabe")]);
    world.publish(COESFELD, vec![for_task(used("Terminus"), "terminvergabe")]);
    world.publish(CELLE, vec![for_task(used("Terminus"), "rufbus")]);
    assert_eq!(slugs(&in_use(&world, "rufbus")[0].users), ["celle"]);
}

#[test]
fn price_for_another_task_does_not_count() {
    let paying = |euros| product_use("a", "Terminus", "Uhrwerk GmbH", Some(euros));
    let mut world = with_mirrors();
    world.publish(UELZEN, vec![for_task(paying(1_000), "terminvergabe")]);
    world.publish(COESFELD, vec![paying(2_000)]);
    world.publish(CELLE, vec![for_task(paying(77_777), "rufbus")]);

    let page = page_in("de", &world, 9, "/tasks/terminvergabe");
    assert!(page.contains("1.000–2.000"), "{page}");
    assert!(!page.contains("77.777"), "{page}");
}

#[test]
fn county_that_still_introduces_a_product_is_marked() {
    let mut world = with_mirrors();
    let introduced = with_field(used("Terminus"), "stage", "introduction".into());
    world.publish(CELLE, vec![for_task(introduced, "rufbus")]);
    world.publish(UELZEN, vec![for_task(used("Terminus"), "rufbus")]);

    let text = crate::output::page_in("de", &world, 9, "/tasks/rufbus");
    assert!(text.contains("Einführung"), "{text}");
}

#[test]
fn adoption_cannot_make_any_entry_a_solution() {
    let mut world = world();
    world.publish(UELZEN, vec![county(90_000)]);
    let forged = adoption("a", &world.entry_ref(UELZEN, "county"), "operation");
    world.publish(CELLE, vec![for_task(forged, "rufbus")]);
    assert_eq!(in_use(&world, "rufbus"), []);
}

#[test]
fn name_with_one_match_needs_no_county() {
    let mut world = with_portal("operation");
    for county in [COESFELD, CELLE] {
        world.publish(
            county,
            vec![mirror("bus", "Rufbus"), asset("zweimal", "Zweimal", "1")],
        );
    }
    assert_eq!(show(&world, "kuubu").entry.reference, "uelzen/kuubu");
    assert_eq!(show(&world, "kuubu@1").entry.reference, "uelzen/kuubu");
    assert!(show(&world, "bus").entry.mirror.is_some());
    assert!(compared(&world, &["kuubu", "portal"], "used_by").is_some());

    let view = world.view(9);
    let ambiguous = ShowRequest {
        reference: "zweimal".into(),
        ..ShowRequest::default()
    };
    assert_eq!(view.show(&ambiguous).unwrap_err().suggestions().len(), 2);
}

#[test]
fn withdrawn_own_entry_keeps_its_name() {
    let mut world = with_portal("operation");
    world.publish(LUECHOW, vec![kuubu("1")]);
    world.withdraw(LUECHOW, "kuubu", "mistake");
    assert!(world.view(9).find_text("kuubu").is_err());
}

#[test]
fn pages_are_complete_without_the_index() {
    let world = demo::world();
    let with_index = world.view(demo::DAYS);
    let without_index = world.view_without_index(demo::DAYS);
    let request = SearchRequest {
        q: "Ehrenamt".into(),
        ..SearchRequest::default()
    };
    assert!(without_index.search(&request).is_err());

    for address in [
        "/",
        "/tasks",
        "/tasks/ehrenamt",
        "/entries",
        "/entries/uelzen/heidehelfer",
        "/publishers/uelzen",
    ] {
        let page = page_of(&without_index, "de", &world, address);
        assert!(
            page.contains("Ehrenamt") || page.contains("Heidehelfer"),
            "{address}: {page}"
        );
        assert_eq!(
            page,
            page_of(&with_index, "de", &world, address),
            "{address}"
        );
    }
}

#[test]
fn page_of_a_small_task_touches_as_many_rows_with_ten_times_the_entries() {
    let touched = [10, 100].map(|others| {
        let mut world = with_mirrors();
        world.publish(LUECHOW, vec![county(48_000)]);
        world.publish(
            CELLE,
            (0..others)
                .map(|number| product(&format!("P{number}"), "Uhrwerk GmbH", "rufbus"))
                .collect(),
        );
        for county in [UELZEN, COESFELD, CELLE] {
            let others = (0..others).map(|number| for_task(used(&format!("P{number}")), "rufbus"));
            let own = for_task(used("Terminus"), "terminvergabe");
            world.publish(county, others.chain([own]).collect());
        }

        let view = world.view_without_index(9);
        let before = rows_touched();
        assert!(page_of(&view, "de", &world, "/tasks/terminvergabe").contains("Terminus"));
        rows_touched() - before
    });
    assert!(touched[0] > 0);
    assert_eq!(touched[0], touched[1]);
}

#[test]
fn adoptions_account_for_every_use_of_the_county() {
    use kreisnetz_testworld::entries::{adoption, asset, service_on};

    let mut world = World::with_kuubu();
    world.publish(COESFELD, vec![asset("deck", "Dienstedeck", "1")]);
    let foreign = world.entry_ref(UELZEN, "kuubu");
    let own = world.entry_ref(COESFELD, "deck");
    world.publish(
        COESFELD,
        vec![
            adoption("nutzung", &foreign, "interest"),
            service_on("hilfe", &foreign, "operation"),
            service_on("portal", &own, "operation"),
        ],
    );

    let view = world.view(3);
    let listed = view.adoptions(&Default::default()).unwrap().data;
    assert_eq!(listed.items.len(), 1);
    assert_eq!(listed.through_services, ["coesfeld/deck"]);
    let used = kreisnetz_api::SearchRequest {
        adopted_by: Some("coesfeld".to_owned()),
        ..Default::default()
    };
    assert_eq!(view.search(&used).unwrap().data.total, 2);
}
