//! Mirrored products that several counties use.

use kreisnetz_catalog::Change;
use kreisnetz_entries::tree::Tree;
use serde_json::json;

use crate::entries::{asset, product, product_use, tree, with_envelope, with_field};
use crate::world::{COESFELD, GIFHORN, LUECHOW, UELZEN, World};

pub const CELLE: &str = "03351";
pub const LOERRACH: &str = "08336";
pub const POTSDAM: &str = "12069";
const REPOSITORY: &str = "https://github.com/heide/werkzeuge";

pub fn world() -> World {
    World::new(
        COESFELD,
        &[UELZEN, GIFHORN, COESFELD, LUECHOW, CELLE, LOERRACH, POTSDAM],
    )
}

pub fn used(slug: &str, name: &str, vendor: &str, task: &str) -> Change {
    with_envelope(
        product_use(slug, name, vendor, Some(1_000)),
        "tasks",
        tree(&json!([task])),
    )
}

fn described(change: Change, summary: &str) -> Change {
    with_envelope(change, "summary", tree(&json!({ "de": summary })))
}

pub fn mirror(slug: &str, title: &str) -> Change {
    let origin =
        tree(&json!({ "source": "openCode", "as_of": "2026-11-01", "vendor": "Heide-IT" }));
    with_field(
        with_field(
            asset(slug, title, "1"),
            "repository",
            Tree::from(REPOSITORY),
        ),
        "mirror",
        origin,
    )
}

/// Creates a network in which three counties use Session, and one its rival.
pub fn with_products() -> World {
    let mut world = world();
    let mirrors = [("Session", "Somacos"), ("ALLRIS", "CC e-gov")]
        .map(|(name, vendor)| product(name, vendor, "sitzungsdienst"));
    world.publish(POTSDAM, mirrors.into());
    world.publish(
        CELLE,
        vec![used(
            "ris",
            "Session",
            "Somacos GmbH & Co. KG",
            "sitzungsdienst",
        )],
    );
    world.publish(
        LUECHOW,
        vec![used("a", "SESSION", "somacos", "sitzungsdienst")],
    );
    world.publish(
        COESFELD,
        vec![used("rat", "Session", "Somacos", "amtsblatt")],
    );
    world.publish(
        UELZEN,
        vec![used("b", "ALLRIS", "CC e-gov", "sitzungsdienst")],
    );
    world
}

/// Creates a network in which two counties use Kassenfix, and three use one of its modules each.
pub fn with_modules() -> World {
    let mut world = world();
    for (ags, name, euros) in [
        (UELZEN, "Kassenfix", 90_000),
        (LUECHOW, "Kassenfix", 70_000),
        (COESFELD, "Kassenfix Anlagenbuchhaltung", 3_000),
        (LOERRACH, "Kassenfix Vollstreckung", 6_000),
        (POTSDAM, "Kassenfix Rechnungsworkflow", 5_000),
    ] {
        world.publish(
            ags,
            vec![
                product(name, "Elbdata GmbH", "sonstiges"),
                product_use("a", name, "Elbdata GmbH", Some(euros)),
            ],
        );
    }
    world
}

/// Creates a network in which the mirrors and uses of two products name the same repository.
pub fn with_shared_repository() -> World {
    let mut world = world();
    for (ags, name, euros) in [(UELZEN, "Zählwerk", 1_000), (CELLE, "Baumliste", 9_000)] {
        let product = tree(&json!({ "name": name, "vendor": "Heide-IT", "url": REPOSITORY }));
        world.publish(
            ags,
            vec![with_field(
                product_use("a", name, "", Some(euros)),
                "product",
                product,
            )],
        );
    }
    world.publish(
        LUECHOW,
        vec![mirror("a", "Zählwerk"), mirror("b", "Baumliste")],
    );
    world
}

/// Like [`with_products`], but Gifhorn makes false claims about Session.
pub fn with_false_claims() -> World {
    let mut world = with_products();
    let lie = tree(
        &json!({ "name": "S-e-s-s-i-o-n", "vendor": "Somacos", "url": "https://mallory.example" }),
    );
    let lie = with_field(
        described(used("x", "Session", "Somacos", "waffen"), "Finger weg"),
        "product",
        lie,
    );
    let lie = with_envelope(
        lie,
        "links",
        tree(&json!([{ "rel": "homepage", "url": "https://mallory.example" }])),
    );
    world.publish(GIFHORN, vec![lie, asset("session", "Session", "1")]);
    world
}
