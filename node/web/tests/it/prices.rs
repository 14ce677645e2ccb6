//! Prices on the page of a task and in a comparison.

use kreisnetz_catalog::Change;
use kreisnetz_testworld::entries::{product, product_use, tree, with_envelope};
use kreisnetz_testworld::scenarios::products;
use kreisnetz_testworld::world::{COESFELD, LUECHOW, UELZEN, World};
use serde_json::json;

use super::html::Element;
use super::site::{Site, local_links};

fn with_mirrors(mut world: World) -> World {
    let mirrors = ["Akte", "Mappe"].map(|name| product(name, "Nord", "e-akte"));
    world.publish(COESFELD, mirrors.into());
    world
}

fn world() -> World {
    with_mirrors(products::world())
}

fn bought(name: &str, task: &str, euros: u64) -> Change {
    let change = product_use(&name.to_lowercase(), name, "Nord", Some(euros));
    with_envelope(change, "tasks", tree(&json!([task])))
}

/// Returns the page of `task`, for which each of `counties` states a price.
fn task_page(task: &str, counties: &[&str]) -> Element {
    let mut world = world();
    for (county, euros) in counties.iter().zip([1_000, 2_000, 3_000]) {
        world.publish(county, vec![bought("Akte", task, euros)]);
    }
    Site::new(&world, 1).page(&format!("/tasks/{task}"), "de")
}

#[test]
fn plot_starts_with_three_prices() {
    let two = task_page("e-akte", &[UELZEN, LUECHOW]);
    assert!(two.all(".chart").is_empty());
    let three = task_page("e-akte", &[UELZEN, LUECHOW, COESFELD]);
    assert_eq!(three.all(".chart .label").len(), 3);
    assert!(three.one(".top").text.contains("1.000–3.000"));
}

#[test]
fn headline_spans_the_prices_without_a_row() {
    // One more than the table has rows for.
    let counties = [
        "03151", "03153", "03154", "03155", "03157", "03158", "03351", "03352", UELZEN, LUECHOW,
        COESFELD,
    ];
    let mut world = with_mirrors(World::new(COESFELD, &counties));
    for (county, thousands) in counties.iter().zip(1..) {
        world.publish(county, vec![bought("Akte", "e-akte", thousands * 1_000)]);
    }
    let page = Site::new(&world, 1).page("/tasks/e-akte", "de");

    assert!(page.text.contains("Eine weitere Verwaltung"));
    assert!(page.one(".top").text.contains("1.000–11.000"));
    assert!(page.one(".top").text.contains("11 Preise"));
}

#[test]
fn compared_county_is_not_the_closest_to_itself() {
    let mut world = world();
    for county in [UELZEN, LUECHOW, COESFELD] {
        world.publish(county, vec![bought("Akte", "e-akte", 1_000)]);
    }
    let page = Site::new(&world, 1).page("/tasks/e-akte?like=uelzen", "de");
    assert!(page.text.contains("Lüchow-Dannenberg hat"), "{}", page.text);
}

#[test]
fn catch_all_task_has_no_range_and_no_plot() {
    let page = task_page("sonstiges", &[UELZEN, LUECHOW, COESFELD]);
    assert!(page.all(".chart").is_empty());
    assert!(!page.one(".top").text.contains('€'));
}

#[test]
fn link_to_a_use_leads_to_its_row() {
    let mut world = world();
    world.publish(UELZEN, vec![bought("Akte", "e-akte", 1_000)]);
    let site = Site::new(&world, 1);
    let task = site.page("/tasks/e-akte", "de");

    let link = task
        .all(".users a")
        .into_iter()
        .find(|link| link.text == "Uelzen");
    let (address, id) = link
        .unwrap()
        .attribute("href")
        .unwrap()
        .split_once('#')
        .unwrap();
    let product = site.page(address, "de");
    assert!(product.one(&format!("#{id}")).text.contains("1.000"));
}

#[test]
fn experience_is_on_the_task_page_and_in_the_comparison() {
    let verdict = "Wir würden es nicht wieder kaufen";
    let regretted = with_envelope(
        bought("Akte", "e-akte", 1_000),
        "description",
        tree(&json!({ "de": verdict })),
    );
    let mut world = world();
    world.publish(UELZEN, vec![regretted, bought("Mappe", "e-akte", 2_000)]);
    let site = Site::new(&world, 1);

    let task = site.page("/tasks/e-akte", "de");
    assert!(task.text.contains(verdict));
    let comparison = local_links(&task).find(|link| link.starts_with("/compare"));
    assert!(site.page(comparison.unwrap(), "de").text.contains(verdict));
}

#[test]
fn comparison_sets_the_source_below_the_price() {
    let mut world = world();
    let uses = vec![
        bought("Akte", "e-akte", 1_000),
        bought("Mappe", "e-akte", 2_000),
    ];
    world.publish(UELZEN, uses);
    let site = Site::new(&world, 1);

    let task = site.page("/tasks/e-akte", "de");
    let address = local_links(&task).find(|link| link.starts_with("/compare"));
    let page = site.page(address.unwrap(), "de");
    let cells = page.all("td");
    let price = cells.iter().find(|cell| cell.text.contains("1.000"));
    assert_eq!(price.unwrap().one("small").text, "Uelzen");
}

#[test]
fn ended_use_shows_its_price_outside_the_range() {
    use kreisnetz_testworld::entries::adoption;

    let mut world = World::with_kuubu();
    let kuubu = world.entry_ref(UELZEN, "kuubu");
    world.publish(COESFELD, vec![adoption("nutzung", &kuubu, "ended")]);
    let page = Site::new(&world, 1).page("/entries/uelzen/kuubu", "de");
    assert_eq!(page.text.matches("3.900").count(), 1, "{}", page.text);
}
