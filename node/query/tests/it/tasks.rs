//! The page of a task, and what others have.

use kreisnetz_api::i18n::Language;
use kreisnetz_api::{TaskRequest, TasksRequest};
use kreisnetz_catalog::Change;
use kreisnetz_testworld::entries::{asset, product, product_use, tree, with_envelope};
use kreisnetz_testworld::world::{COESFELD, GIFHORN, LUECHOW, UELZEN, World, search};
use serde_json::json;

use crate::output::page_in;

const MUENCHEN: &str = "09162";
const TASK: &str = "terminvergabe";

fn for_task(change: Change, task: &str) -> Change {
    with_envelope(change, "tasks", tree(&json!([task])))
}

fn used(name: &str, euros: u64) -> Change {
    for_task(
        product_use(&name.to_lowercase(), name, "Uhrwerk GmbH", Some(euros)),
        TASK,
    )
}

fn mirrored(name: &str) -> Change {
    product(name, "Uhrwerk GmbH", TASK)
}

/// Uelzen is similar to our county, and the city of München is not.
fn world() -> World {
    let mut world = World::new(LUECHOW, &[UELZEN, COESFELD, GIFHORN, LUECHOW, MUENCHEN]);
    world.publish(
        MUENCHEN,
        vec![used("Aufruf", 90_000), used("Terminus", 50_000)],
    );
    world.publish(
        COESFELD,
        vec![
            used("Aufruf", 9_000),
            for_task(asset("leitfaden", "Leitfaden", "1"), TASK),
        ],
    );
    world.publish(
        UELZEN,
        vec![
            used("Terminus", 3_900),
            mirrored("Terminus"),
            mirrored("Aufruf"),
        ],
    );
    world
}

fn task(world: &World, like: Option<&str>) -> Vec<String> {
    let request = TaskRequest {
        task: TASK.into(),
        all: false,
        like: like.map(Into::into),
        lang: Language::default(),
    };
    let used = world.view(9).task(&request).unwrap();
    let first_user = |solution: &kreisnetz_api::TaskSolution| {
        format!(
            "{} {}",
            solution.entry.title.as_untrusted(),
            solution.users[0].publisher.slug
        )
    };
    used.used().map(first_user).collect()
}

#[test]
fn similar_counties_come_first() {
    assert_eq!(task(&world(), Some("Lüneburg"))[1], "Terminus uelzen");
    assert_eq!(
        task(&world(), Some("Lüchow")),
        ["Terminus uelzen", "Aufruf coesfeld"]
    );
    assert!(
        task(&world(), Some("Köln"))
            .iter()
            .all(|line| line.contains("muenchen"))
    );
}

#[test]
fn page_gives_each_user_with_size_and_price() {
    let page = page_in("de", &world(), 9, "/tasks/terminvergabe").replace('\u{a0}', " ");
    for expected in [
        "In den Kreisen im Einsatz",
        "92.572",
        "3.900 €",
        "Zum Nachnutzen",
        "Leitfaden",
    ] {
        assert!(page.contains(expected), "{expected} in {page}");
    }
    assert!(
        !page.contains("Offene Fragen") && !page.contains("Einmalig"),
        "{page}"
    );
}

#[test]
fn user_for_another_task_is_only_counted() {
    let mut world = world();
    world.publish(GIFHORN, vec![for_task(used("Terminus", 1), "rufbus")]);
    let request = TaskRequest {
        task: TASK.into(),
        ..TaskRequest::default()
    };
    let terminus = world
        .view(9)
        .task(&request)
        .unwrap()
        .used()
        .next()
        .unwrap()
        .clone();
    assert_eq!((terminus.users.len(), terminus.more_users), (2, 1));
}

#[test]
fn user_without_a_task_counts_for_the_task_of_the_solution() {
    let mut world = world();
    let about = world.entry_ref(COESFELD, "leitfaden");
    world.publish(
        LUECHOW,
        vec![kreisnetz_testworld::entries::adoption(
            "a",
            &about,
            "operation",
        )],
    );
    assert!(task(&world, None).contains(&"Leitfaden luechow-dannenberg".to_owned()));
    let tasks = world.view(9).tasks(&TasksRequest::default()).unwrap();
    assert!(
        tasks
            .items
            .iter()
            .any(|task| task.id == TASK && task.is_listed)
    );
}

#[test]
fn one_county_cannot_fill_the_page() {
    let mut world = world();
    world.publish(
        GIFHORN,
        (0..40)
            .map(|number| format!("A{number}"))
            .flat_map(|name| [mirrored(&name), used(&name, 1)])
            .collect(),
    );
    let shown = task(&world, None);
    assert_eq!(shown.len(), 2 + 5, "{shown:?}");
}

#[test]
fn entries_of_the_named_task_are_hits() {
    let world = world();
    let found = search(&world.view(9), "Wartemarken").data;
    assert_eq!((found.total, found.task.as_deref()), (3, Some(TASK)));
    let found = search(&world.view(9), "Rufbus").data;
    assert_eq!((found.total, found.task.as_deref()), (0, Some("rufbus")));
}

#[test]
fn others_have_what_we_do_not_list() {
    let mut world = world();
    let others = |world: &World, like: Option<&str>| {
        let data = world
            .view(9)
            .tasks(&TasksRequest {
                like: like.map(Into::into),
            })
            .unwrap();
        data.of_others()
            .into_iter()
            .map(|task| task.id.clone())
            .collect::<Vec<_>>()
    };
    world.publish(
        UELZEN,
        vec![
            mirrored("Ruftaxi"),
            mirrored("Rest"),
            for_task(used("Ruftaxi", 1), "rufbus"),
            for_task(used("Rest", 1), "sonstiges"),
        ],
    );
    assert_eq!(others(&world, None), [TASK, "rufbus"]);
    world.publish(
        LUECHOW,
        vec![for_task(asset("eigen", "Eigenbau", "1"), TASK)],
    );
    assert_eq!(others(&world, None), ["rufbus"]);
    // Gifhorn is no member.
    assert!(others(&world, Some("Gifhorn")).contains(&TASK.to_owned()));
}
