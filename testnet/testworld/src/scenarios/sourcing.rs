//! Providers, offers, papers and notes beside a solution.

use kreisnetz_catalog::Change;
use kreisnetz_entries::entry::EntryRef;
use kreisnetz_entries::tree::Tree;
use serde_json::json;

use crate::entries::{dataset, product, put, tree, with_field};
use crate::world::{COESFELD, LUECHOW, UELZEN, World};

pub const PRODUCT: &str = "uelzen/verzeichnis-aktenwerk";

/// What every English view of [`PRODUCT`] in [`product_world`] must show, in lower case.
pub const DETAILS: [&str; 6] = [
    "rechenzentrum nord",
    "wir helfen (coesfeld,",
    "(coesfeld, cc-by-4.0, tender documents)",
    "(lüchow-dannenberg, cc-by-4.0, data protection impact assessment)",
    "scanner extra",
    "schulung einplanen",
];

/// The use of Aktenwerk.
pub fn product_use(provider: &str, note: &str) -> Change {
    let body = json!({
        "product": { "name": "Aktenwerk", "vendor": "Elbdata" },
        "stage": "operation", "provider": provider,
    });
    put(
        "nutzung-akte",
        &json!({ "kind": "adoption", "description": { "de": note }, "body": body }),
    )
}

pub fn with_ref(change: Change, key: &str, to: &EntryRef) -> Change {
    with_field(change, key, Tree::List(vec![to.to_tree()]))
}

pub fn offer(slug: &str, form: &str, about: &EntryRef) -> Change {
    let root = json!({
        "kind": "offer", "title": { "de": "Wir helfen" }, "tasks": ["ehrenamt"],
        "summary": { "de": "Unser Rechenzentrum hat noch Platz." },
        "body": { "form": form, "paid": true, "valid_until": "2027-01-31" },
    });
    with_ref(put(slug, &root), "about", about)
}

pub fn paper(slug: &str, role: &str) -> Change {
    let files = json!([{ "path": "unterlage.pdf", "role": role }]);
    with_field(dataset(slug), "files", tree(&files))
}

/// Creates a network with a shared product, a hosting offer and two related documents.
pub fn product_world() -> World {
    let mut world = World::new(LUECHOW, &[UELZEN, COESFELD, LUECHOW]);
    world.publish(
        UELZEN,
        vec![
            product("Aktenwerk", "Elbdata", "e-akte"),
            product_use("Rechenzentrum Nord", "Scanner extra"),
        ],
    );

    let theirs = product_use("RECHENZENTRUM NORD", "Schulung einplanen");
    world.publish(COESFELD, vec![theirs]);
    let mirror = world.entry_ref(UELZEN, "verzeichnis-aktenwerk");
    let offered = vec![
        offer("betrieb", "operation", &mirror),
        with_ref(paper("vergabe", "tender"), "about", &mirror),
    ];
    world.publish(COESFELD, offered);
    let assessment = with_ref(paper("dsfa", "impact-assessment"), "about", &mirror);
    world.publish(LUECHOW, vec![assessment]);
    world
}
