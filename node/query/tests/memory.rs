//! The memory of the derived state. The test has a process of its own, so that no other test adds
//! to the figure.
#![cfg(test)]
#![allow(clippy::unwrap_used, clippy::disallowed_methods, clippy::print_stdout)]

use kreisnetz_entries::{county, task};
use kreisnetz_testworld::entries::{product_use, tree, with_envelope, with_field};
use kreisnetz_testworld::world::{UELZEN, World};
use serde_json::json;

const COUNTIES: usize = 20;
const USES: usize = 40_000;

fn resident_bytes() -> usize {
    let status = std::fs::read_to_string("/proc/self/status").unwrap();
    let line = status.lines().find(|line| line.starts_with("RssAnon:"));
    let kib: usize = line
        .unwrap()
        .split_whitespace()
        .nth(1)
        .unwrap()
        .parse()
        .unwrap();
    kib * 1024
}

#[test]
#[ignore = "takes a minute"]
fn derived_state_needs_at_most_one_kilobyte_per_use() {
    let keys = county::all().iter().take(COUNTIES);
    let keys: Vec<_> = keys
        .map(|county| &*county.ags().to_string().leak())
        .collect();
    let mut world = World::new(UELZEN, &keys);
    let text =
        tree(&json!({ "de": "Termine der Zulassungsstelle online buchen. ".repeat(3).trim() }));
    for ags in &keys {
        // No two counties share a product, which is the most expensive case.
        let row = |number: usize| {
            let slug = format!("nutzung-verfahren-{number}");
            let name = format!("Fachverfahren {ags} {number}");
            let used = product_use(&slug, &name, "Elbdata Kommunalsoftware GmbH", Some(4_800));
            let used = with_field(used, "provider", "Rechenzentrum Nord".into());
            let task = task::all()[number % task::all().len()].id();
            with_envelope(
                with_envelope(used, "summary", text.clone()),
                "tasks",
                tree(&json!([task])),
            )
        };
        world.publish(ags, (0..USES / COUNTIES).map(row).collect());
    }
    // The first copies fill the store's cache and the memory that publishing has freed.
    let mut copies = vec![world.derived(), world.derived()];
    let before = resident_bytes();
    copies.push(world.derived());
    let bytes = (resident_bytes() - before) / USES;
    assert_eq!(copies[2].model.rows().count(), USES);
    println!("{bytes} bytes per use");
    assert!((100..=1000).contains(&bytes), "{bytes} bytes per use");
}
