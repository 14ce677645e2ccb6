//! A publisher must not be able to inflate its own adopter count.

use kreisnetz_api::i18n::Language;
use kreisnetz_api::{AdoptersRequest, AdoptionCounts, SearchRequest};

use kreisnetz_testworld::entries::{adoption, forged_adoption, kuubu};
use kreisnetz_testworld::world::{COESFELD, LUECHOW, UELZEN, World};

/// Returns the test asset's adoption counts, and asserts that all views agree.
fn counts(world: &World, days: u64) -> AdoptionCounts {
    let catalogs = world.view(days);
    let list = catalogs
        .adopters(&AdoptersRequest {
            lang: Language::default(),
            reference: format!("{}/kuubu", world.id(UELZEN)),
            all: true,
        })
        .unwrap()
        .data;
    let assets = vec!["asset".to_owned()];
    let search = catalogs
        .search(&SearchRequest {
            kind: assets,
            all: true,
            ..Default::default()
        })
        .unwrap()
        .data;
    let hit = search
        .items
        .iter()
        .find(|hit| hit.entry.reference.ends_with("/kuubu"))
        .unwrap();
    assert_eq!(
        hit.entry.adopters, list.counts,
        "search and adopter list agree"
    );
    assert_eq!(
        list.items.len() as u64,
        list.counts.in_use + list.counts.on_the_way + list.counts.ended
    );
    let found = catalogs
        .search(&SearchRequest {
            min_adopters: Some(1),
            all: true,
            ..Default::default()
        })
        .unwrap()
        .data
        .total;
    assert_eq!(
        found > 0,
        list.counts.in_use > 0,
        "index and adopter list agree"
    );
    list.counts
}

fn world() -> World {
    let mut world = World::new(COESFELD, &[UELZEN, COESFELD]);
    world.publish(UELZEN, vec![kuubu("2.1.0")]);
    world
}

const NO_ADOPTERS: AdoptionCounts = AdoptionCounts {
    in_use: 0,
    on_the_way: 0,
    ended: 0,
};

#[test]
fn user_count_excludes_the_publisher() {
    let mut world = world();
    let about = world.entry_ref(UELZEN, "kuubu");
    world.publish(UELZEN, vec![adoption("selbst", &about, "operation")]);
    assert_eq!(counts(&world, 3), NO_ADOPTERS);
}

#[test]
fn ignores_usage_reported_by_non_members() {
    let mut world = world();
    let about = world.entry_ref(UELZEN, "kuubu");
    world.publish(LUECHOW, vec![adoption("erfunden", &about, "operation")]);
    assert_eq!(counts(&world, 3), NO_ADOPTERS);
}

#[test]
fn ignores_forged_usage_reports() {
    let mut world = world();
    let about = world.entry_ref(UELZEN, "kuubu");
    world.publish(
        UELZEN,
        vec![forged_adoption("fuer-coesfeld", &about, "05558")],
    );
    assert_eq!(counts(&world, 3), NO_ADOPTERS);
    assert!(
        world
            .view(3)
            .adoptions(&Default::default())
            .unwrap()
            .data
            .items
            .is_empty(),
        "Coesfeld adopted nothing"
    );
}

#[test]
fn usage_count_includes_each_county_only_once() {
    let mut world = world();
    let about = world.entry_ref(UELZEN, "kuubu");
    let many = |count: usize| {
        (0..count)
            .map(|number| adoption(&format!("nutzung-{number}"), &about, "operation"))
            .collect()
    };
    world.publish(UELZEN, many(20));
    world.publish(COESFELD, many(20));
    assert_eq!(
        counts(&world, 3),
        AdoptionCounts {
            in_use: 1,
            ..NO_ADOPTERS
        }
    );
}

#[test]
fn counts_current_and_former_users_separately() {
    let mut world = world();
    let about = world.entry_ref(UELZEN, "kuubu");
    world.publish(COESFELD, vec![adoption("nutzung", &about, "operation")]);
    assert_eq!(
        counts(&world, 3),
        AdoptionCounts {
            in_use: 1,
            ..NO_ADOPTERS
        }
    );
    assert_eq!(counts(&world, 800).in_use, 1, "a use does not expire");
    world.publish(COESFELD, vec![adoption("nutzung", &about, "ended")]);
    assert_eq!(
        counts(&world, 3),
        AdoptionCounts {
            ended: 1,
            ..NO_ADOPTERS
        }
    );
    world.withdraw(COESFELD, "nutzung", "mistake");
    assert_eq!(counts(&world, 3), NO_ADOPTERS);
}
