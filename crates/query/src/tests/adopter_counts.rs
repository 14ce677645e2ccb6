//! A publisher must not be able to inflate its own adopter count.

use kreisnetz_api::{AdoptersRequest, AdoptionCounts, SearchRequest};

use super::entries::{adoption, forged_adoption, kuubu};
use super::world::{BEVENSEN, COESFELD, LUECHOW, UELZEN, UELZEN_RIVAL, World};

/// Returns the test asset's adoption counts, and asserts that all views agree.
fn counts(world: &World, days: u64) -> AdoptionCounts {
    let catalogs = world.view(days);
    let list = catalogs
        .adopters(&AdoptersRequest {
            lang: None,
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
        list.counts.confirmed
            + list.counts.unconfirmed
            + list.counts.on_the_way
            + list.counts.ended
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
        list.counts.confirmed > 0,
        "index and adopter list agree"
    );
    list.counts
}

fn world() -> World {
    let mut world = World::new(COESFELD, &[UELZEN, UELZEN_RIVAL, BEVENSEN, COESFELD]);
    world.publish(UELZEN, vec![kuubu("2.1.0")]);
    world
}

const NO_ADOPTERS: AdoptionCounts = AdoptionCounts {
    confirmed: 0,
    unconfirmed: 0,
    on_the_way: 0,
    ended: 0,
};

#[test]
fn ignores_adoption_by_the_publisher_itself() {
    let mut world = world();
    let about = world.entry_ref(UELZEN, "kuubu");
    world.publish(UELZEN, vec![adoption("selbst", &about, "operation")]);
    assert_eq!(counts(&world, 3), NO_ADOPTERS);
}

#[test]
fn adoption_by_the_publishers_second_identity_is_not_counted() {
    let mut world = world();
    let about = world.entry_ref(UELZEN, "kuubu");
    world.publish(UELZEN_RIVAL, vec![adoption("zweite", &about, "operation")]);
    assert_eq!(counts(&world, 3), NO_ADOPTERS);
}

#[test]
fn adoption_by_the_publishers_own_municipality_is_not_counted() {
    let mut world = world();
    let about = world.entry_ref(UELZEN, "kuubu");
    world.publish(BEVENSEN, vec![adoption("gemeinde", &about, "operation")]);
    assert_eq!(counts(&world, 3), NO_ADOPTERS);
}

#[test]
fn ignores_adoptions_by_non_members() {
    let mut world = world();
    let about = world.entry_ref(UELZEN, "kuubu");
    world.publish(LUECHOW, vec![adoption("erfunden", &about, "operation")]);
    assert_eq!(counts(&world, 3), NO_ADOPTERS);
}

#[test]
fn ignores_adoption_made_on_behalf_of_another_county() {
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
fn duplicate_adoptions_count_once() {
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
            confirmed: 1,
            ..NO_ADOPTERS
        }
    );
}

#[test]
fn count_drops_when_adoption_ends_or_goes_stale() {
    let mut world = world();
    let about = world.entry_ref(UELZEN, "kuubu");
    world.publish(COESFELD, vec![adoption("nutzung", &about, "operation")]);
    assert_eq!(
        counts(&world, 3),
        AdoptionCounts {
            confirmed: 1,
            ..NO_ADOPTERS
        }
    );
    // Confirmed on 2026-11-01, 19 days before the first head.
    assert_eq!(
        counts(&world, 365 - 19),
        AdoptionCounts {
            confirmed: 1,
            ..NO_ADOPTERS
        }
    );
    assert_eq!(
        counts(&world, 365 - 18),
        AdoptionCounts {
            unconfirmed: 1,
            ..NO_ADOPTERS
        }
    );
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
