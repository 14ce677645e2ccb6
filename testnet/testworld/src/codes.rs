//! Finds the codes of the format in German text, which should show labels instead.

use std::collections::BTreeSet;
use std::sync::LazyLock;

use kreisnetz_api::health::CheckId;
use kreisnetz_entries::{schema, vocabulary};

use crate::demo;
use crate::entries::adoption;
use crate::world::{COESFELD, LUECHOW, UELZEN, World};

static CODES: LazyLock<BTreeSet<&str>> = LazyLock::new(|| {
    let terms = vocabulary::ALL.iter().flat_map(|list| list.terms);
    let values = terms
        .filter(|term| term.value != term.de)
        .map(|term| term.value);
    // Platforms, ids in the demo's strategy, and derived states.
    let others = [
        "web",
        "android",
        "m1",
        "m2",
        "z1",
        "withdrawn",
        "blocked",
        "adopted",
    ];
    let mut codes: BTreeSet<_> = values
        .chain(schema::names(|_| true))
        .chain(others)
        .collect();
    codes.extend(CheckId::ALL.iter().map(|id| id.as_str()));
    // Also a German word.
    codes.remove("online");
    codes
});

#[track_caller]
pub fn assert_no_codes(place: &str, text: &str) {
    // References, addresses and options are typed as they are.
    let words = text
        .split_whitespace()
        .filter(|word| !word.contains(['/', '@', '=']));
    for word in words.flat_map(|word| word.split('#')) {
        let word = word.trim_matches(|c: char| !c.is_alphanumeric() && c != '-');
        assert!(!CODES.contains(word), "{place} shows {word:?} in {text:?}");
    }
}

/// Creates the demo network with more stages of adoption and reasons for withdrawal.
pub fn world() -> World {
    let mut world = demo::world();
    for (ags, slug, stage) in [
        (UELZEN, "heidehelfer", "interest"),
        (COESFELD, "raumkauz-software", "introduction"),
        (COESFELD, "huhu-plattform", "ended"),
    ] {
        let about = world.entry_ref(ags, slug);
        world.publish(
            LUECHOW,
            vec![adoption(&format!("nutzung-{slug}"), &about, stage)],
        );
    }
    world.recall(UELZEN, "heidehelfer");
    world.withdraw(COESFELD, "raumkauz-software", "replaced");
    world
}
