//! Importing a county's inventory, between real nodes.

use std::fs;
use std::path::Path;

use serde_json::{Value, json};

use crate::prerequisites::test_data;
use crate::town::{Node, Town, wait_for};

fn import(node: &Node, file: &Path) -> Value {
    node.run(&["publish", file.to_str().unwrap(), "--yes", "--json"])
        .ok()
        .json()["data"]
        .take()
}

#[test]
fn import_suggests_the_products_of_other_counties() {
    let town = Town::started(2);
    let first = &town.nodes[0];
    let second = &town.nodes[1];
    let file = town.folder().join("liste.csv");
    fs::write(&file, "Produkt;Hersteller\nRufbus;Heide GmbH\n").unwrap();
    import(first, &file);
    wait_for("the use", || !second.search("Rufbus").is_empty());
    fs::write(&file, "Name\nRUFBUS Plus\n").unwrap();
    let run = |more: &[&str]| {
        second
            .run(&[&["publish", file.to_str().unwrap(), "--json"], more].concat())
            .ok()
            .json()
    };
    let known = run(&["--dry-run"])["data"]["table"]["rows"][0]["known"][0].take();
    run(&[
        "--yes",
        "--map",
        &format!("product:2={}", known["ref"].as_str().unwrap()),
    ]);
    assert!(second.text_of("nutzung-rufbus").contains("Heide GmbH"));
}

#[test]
fn workbook_to_fill_in_has_no_unread_column() {
    let town = Town::founded(1);
    let file = town.folder().join("liste.xlsx").display().to_string();
    town.nodes[0].run(&["new", &file]).ok();
    let read = town.nodes[0]
        .run(&["publish", &file, "--dry-run", "--json"])
        .json();
    let columns = read["data"]["table"]["columns"].as_array().unwrap();
    assert!(
        columns.len() > 5 && columns.iter().all(|column| column["field"].is_string()),
        "{read}"
    );
}

#[test]
#[ignore = "needs test data"]
fn imports_and_publishes_real_world_spreadsheet() {
    let mut town = Town::founded(3);
    town.nodes[0].start();
    let node = &town.nodes[0];
    let folder = test_data("inventories");
    node.wait_ready();
    node.publish();
    let data = import(node, &folder.join("muenchen.xlsx"));
    let rows = data["table"]["rows"].as_array().unwrap();
    let changes = data["changes"].as_array().unwrap();
    let unticked = rows
        .iter()
        .filter(|row| row["reason"]["slug"] == "table_sensitive")
        .count();
    assert!(
        rows.len() == 141 && changes.len() + unticked >= 135,
        "{} changes",
        changes.len()
    );
    assert_eq!(
        import(node, &folder.join("muenchen.csv"))["changes"],
        json!([])
    );
}
