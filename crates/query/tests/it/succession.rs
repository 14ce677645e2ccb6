//! References across mergers, splits and new identities.

use kreisnetz_api::{
    AdoptionsRequest, InboxKind, InboxRequest, PendingStatus, ShowData, ShowRequest,
};
use kreisnetz_catalog::Change;
use kreisnetz_catalog::admission::Policy;
use kreisnetz_entries::entry::EntryRef;
use kreisnetz_entries::tree::Tree;
use kreisnetz_identity::{Digest, PublisherId};
use kreisnetz_query::page_source::PageSource;

use kreisnetz_query::PublicViews;
use kreisnetz_testworld::entries::{
    adoption, asset, county, evaluation, kuubu, with_envelope, with_field,
};
use kreisnetz_testworld::status::status;
use kreisnetz_testworld::world::{
    BEVENSEN, COESFELD, LUECHOW, UELZEN, UELZEN_RIVAL, World, references, search,
};

const CELLE: &str = "03351";

fn lineage(predecessors: &[&str], successors: &[&str]) -> Change {
    let lists = [("predecessors", predecessors), ("successors", successors)];
    let lists = lists.into_iter().filter(|(_, keys)| !keys.is_empty());
    lists.fold(county(90_000), |entry, (field, keys)| {
        with_field(
            entry,
            field,
            Tree::List(keys.iter().map(|key| Tree::from(*key)).collect()),
        )
    })
}

fn continuing(change: Change, old: &EntryRef) -> Change {
    with_envelope(change, "continues", old.to_tree())
}

/// Creates a node that has adopted the test asset. Also returns a reference to the asset.
fn adopted(members: &[&'static str]) -> (World, EntryRef) {
    let mut world = World::new(COESFELD, &[members, &[COESFELD, LUECHOW, CELLE]].concat());
    world.publish(UELZEN, vec![kuubu("2.1.0")]);
    let old = world.entry_ref(UELZEN, "kuubu");
    let own = vec![
        adoption("nutzung", &old, "operation"),
        evaluation("bericht", &[&old]),
    ];
    world.publish(COESFELD, own);
    (world, old)
}

fn merged() -> (World, EntryRef) {
    let (mut world, old) = adopted(&[UELZEN]);
    world.publish(UELZEN, vec![lineage(&[], &[LUECHOW])]);
    let portal = continuing(
        asset("portal", "kuubu: Portal für ehrenamtliche Hilfe", "2.1.0"),
        &old,
    );
    world.publish(LUECHOW, vec![lineage(&[UELZEN], &[]), portal]);
    (world, old)
}

fn target(world: &World, reference: &EntryRef) -> PublisherId {
    world.derived().resolve(reference).0
}

fn show(world: &World, reference: &str) -> ShowData {
    let request = ShowRequest {
        reference: reference.to_owned(),
        ..ShowRequest::default()
    };
    world.view(9).show(&request).unwrap().data
}

fn inbox(world: &World) -> Vec<InboxKind> {
    let inbox = world.view(9).inbox(&InboxRequest::default()).unwrap();
    inbox.data.items.iter().map(|item| item.what).collect()
}

#[test]
fn county_merger_transfers_usage_data_to_successor() {
    let (world, _) = merged();
    let shown = show(&world, "uelzen/kuubu");
    assert_eq!(shown.entry.reference, "luechow-dannenberg/portal");
    assert_eq!(
        (shown.entry.adopters.confirmed, shown.entry.evaluations),
        (1, 1)
    );
    assert!(shown.costs.year.is_some(), "the adopter's costs");
    assert_eq!(
        show(&world, "uelzen/kuubu@2.1.0").entry.reference,
        "uelzen/kuubu"
    );

    let catalogs = world.view(9);
    assert_eq!(
        references(&search(&catalogs, "kuubu")),
        ["luechow-dannenberg/portal", "coesfeld/bericht"]
    );
    assert_eq!(inbox(&world), [InboxKind::Continued]);
    let adoptions = catalogs
        .adoptions(&AdoptionsRequest::default())
        .unwrap()
        .data
        .items;
    assert_eq!(
        (adoptions[0].reference.as_str(), adoptions[0].newer),
        ("luechow-dannenberg/portal", false)
    );
}

#[test]
fn own_asset_is_not_redirected_to_successor() {
    let mut world = World::new(UELZEN, &[UELZEN, LUECHOW]);
    world.publish(UELZEN, vec![kuubu("2.1.0"), lineage(&[], &[LUECHOW])]);
    let portal = continuing(
        asset("portal", "Portal für ehrenamtliche Hilfe", "2.1.0"),
        &world.entry_ref(UELZEN, "kuubu"),
    );
    world.publish(LUECHOW, vec![lineage(&[UELZEN], &[]), portal]);
    let catalogs = world.view(9);
    let redirected = catalogs.asset("self/kuubu", None).unwrap();
    assert_eq!(redirected.reference, "luechow-dannenberg/portal");
    let own = catalogs.own_asset(&"kuubu".parse().unwrap()).unwrap();
    assert_eq!(own.reference, "uelzen/kuubu");
}

#[test]
fn inbox_includes_notifications_about_successor_entries() {
    let (mut world, old) = merged();
    world.publish(
        LUECHOW,
        vec![continuing(asset("portal", "Portal", "3.0.0"), &old)],
    );
    world.withdraw(UELZEN, "kuubu", "recall");
    assert_eq!(
        inbox(&world),
        [
            InboxKind::Recall,
            InboxKind::Continued,
            InboxKind::NewVersion
        ]
    );
}

#[test]
fn county_merger_requires_confirmation_from_both_sides() {
    for (successors, predecessors) in [
        (&[][..], &[UELZEN][..]),
        (&[LUECHOW], &[]),
        (&[LUECHOW], &[CELLE]),
        (&[CELLE], &[UELZEN]),
    ] {
        let (mut world, old) = adopted(&[UELZEN]);
        world.publish(UELZEN, vec![lineage(&[], successors)]);
        world.publish(
            LUECHOW,
            vec![lineage(predecessors, &[]), continuing(kuubu("2.1.0"), &old)],
        );
        assert_eq!(target(&world, &old), world.id(UELZEN));
        assert!(references(&search(&world.view(9), "kuubu")).contains(&"uelzen/kuubu"));
        assert_eq!(
            show(&world, "luechow-dannenberg/kuubu")
                .entry
                .adopters
                .confirmed,
            0
        );
    }
}

#[test]
fn references_to_former_members_are_not_redirected() {
    let (mut world, old) = adopted(&[]);
    world.publish(UELZEN, vec![lineage(&[], &[LUECHOW])]);
    world.publish(
        LUECHOW,
        vec![lineage(&[UELZEN], &[]), continuing(kuubu("2.1.0"), &old)],
    );
    assert_eq!(target(&world, &old), world.id(UELZEN));
    assert_eq!(inbox(&world), [InboxKind::Unavailable]);
}

#[test]
fn follows_successor_chains_without_looping() {
    let (mut world, old) = merged();
    let middle = world.entry_ref(LUECHOW, "portal");
    world.publish(LUECHOW, vec![lineage(&[UELZEN], &[CELLE])]);
    world.publish(
        CELLE,
        vec![
            lineage(&[LUECHOW], &[UELZEN]),
            continuing(kuubu("2.1.0"), &middle),
        ],
    );
    assert_eq!(target(&world, &old), world.id(CELLE));
    assert_eq!(
        references(&search(&world.view(9), "kuubu")),
        ["celle/kuubu", "coesfeld/bericht"]
    );

    let last = world.entry_ref(CELLE, "kuubu");
    world.publish(
        UELZEN,
        vec![
            lineage(&[CELLE], &[LUECHOW]),
            continuing(kuubu("2.1.0"), &last),
        ],
    );
    for reference in [old, middle, last] {
        assert_eq!(target(&world, &reference), reference.publisher());
    }
}

#[test]
fn successor_chains_are_limited() {
    let (mut world, old) = adopted(&[UELZEN]);
    let turns = [(LUECHOW, UELZEN), (UELZEN, LUECHOW)];
    for (ags, other) in turns {
        world.publish(ags, vec![lineage(&[other], &[other])]);
    }
    let mut last = old.clone();
    for step in 0..18 {
        let ags = turns[step % 2].0;
        let slug = format!("kopie-{}", step + 1);
        let copy = continuing(asset(&slug, "Portal", "1"), &last);
        world.publish(ags, vec![copy]);
        last = world.entry_ref(ags, &slug);
    }
    assert_eq!(world.derived().resolve(&old).1.as_str(), "kopie-16");
}

#[test]
fn reference_resolves_to_the_first_listed_successor() {
    let (mut world, old) = merged();
    world.publish(
        CELLE,
        vec![lineage(&[UELZEN], &[]), continuing(kuubu("2.1.0"), &old)],
    );
    for successors in [[CELLE, LUECHOW], [LUECHOW, CELLE]] {
        world.publish(UELZEN, vec![lineage(&[], &successors)]);
        assert_eq!(target(&world, &old), world.id(successors[0]));
    }
}

#[test]
fn merged_counties_are_not_counted_twice() {
    let (mut world, old) = merged();
    world.publish(UELZEN, vec![evaluation("eigenlob", &[&old])]);
    let shown = show(&world, "uelzen/kuubu");
    let own = shown
        .reports_list
        .iter()
        .find(|note| note.reference == "uelzen/eigenlob");
    assert!(own.unwrap().is_by_maker);

    world.publish(CELLE, vec![asset("rufbus", "Rufbus", "1")]);
    let used = adoption("rufbus", &world.entry_ref(CELLE, "rufbus"), "operation");
    world.publish(UELZEN, vec![used.clone()]);
    world.publish(
        LUECHOW,
        vec![continuing(used, &world.entry_ref(UELZEN, "rufbus"))],
    );
    assert_eq!(show(&world, "celle/rufbus").entry.adopters.confirmed, 1);
}

#[test]
fn references_resolve_to_the_new_identity_of_a_county() {
    let (mut world, _) = adopted(&[UELZEN_RIVAL]);
    world.publish(UELZEN_RIVAL, vec![asset("rufbus", "Rufbus", "1")]);
    assert_eq!(inbox(&world), [InboxKind::Unavailable]);
    world.withdraw(UELZEN_RIVAL, "rufbus", "mistake");
    world.publish(UELZEN_RIVAL, vec![kuubu("2.1.0")]);
    let shown = show(&world, &format!("{}/kuubu", world.id(UELZEN)));
    assert_eq!(
        shown.entry.publisher.as_ref().unwrap().id,
        world.id(UELZEN_RIVAL).to_string()
    );
    assert_eq!(
        (shown.entry.adopters.confirmed, shown.entry.evaluations),
        (1, 1)
    );
    assert_eq!(
        references(&search(&world.view(9), "kuubu")),
        ["uelzen/kuubu", "coesfeld/bericht"]
    );
    assert_eq!(inbox(&world), [InboxKind::NewIdentity]);
}

#[test]
fn unknown_publisher_is_resolved_by_municipality_code() {
    let (mut world, old) = adopted(&[UELZEN_RIVAL]);
    for ags in [UELZEN_RIVAL, CELLE] {
        world.publish(ags, vec![kuubu("2.1.0")]);
    }
    let forged = old.clone().with_ags(CELLE.parse().ok());
    assert_eq!(target(&world, &forged), world.id(UELZEN_RIVAL));

    let unknown = PublisherId::from_bytes([9; 32]);
    let partner = EntryRef::new(unknown, old.slug().clone(), 1, Digest::default());
    assert_eq!(target(&world, &partner), unknown);
    assert_eq!(
        target(&world, &partner.with_ags(UELZEN.parse().ok())),
        world.id(UELZEN_RIVAL)
    );
}

#[test]
fn twin_does_not_take_over_from_a_blocked_municipality() {
    let mut world = World::new(COESFELD, &[COESFELD, BEVENSEN]);
    world.publish(BEVENSEN, vec![kuubu("2.1.0")]);
    let old = PublisherId::from_bytes([9; 32]);
    let named =
        EntryRef::any_version(old, "kuubu".parse().unwrap()).with_ags(BEVENSEN.parse().ok());
    assert_eq!(target(&world, &named), world.id(BEVENSEN));

    let mut terms = world.charter.terms().clone();
    terms.block(old);
    world.charter = world.charter.propose(terms).unwrap().into();
    assert_eq!(target(&world, &named), old);
}

#[test]
fn conflicting_successor_cannot_take_over_references() {
    let (mut world, old) = adopted(&[UELZEN, UELZEN_RIVAL]);
    world.publish(UELZEN_RIVAL, vec![kuubu("2.1.0")]);
    assert_eq!(target(&world, &old), world.id(UELZEN));
    let unknown = PublisherId::from_bytes([9; 32]);
    let third = EntryRef::new(unknown, old.slug().clone(), 1, Digest::default());
    assert_eq!(target(&world, &third.with_ags(old.ags())), unknown);

    world.publish(
        CELLE,
        vec![lineage(&[], &[UELZEN]), asset("rufbus", "Rufbus", "1")],
    );
    let rufbus = world.entry_ref(CELLE, "rufbus");
    let copy = continuing(asset("rufbus", "Rufbus", "1"), &rufbus);
    world.publish(UELZEN_RIVAL, vec![lineage(&[CELLE], &[]), copy]);
    assert_eq!(target(&world, &rufbus), world.id(CELLE));
}

#[test]
fn does_not_suggest_endorsing_a_replaced_identity() {
    let members = [UELZEN_RIVAL, COESFELD];
    // In the last case, the local node is the new identity and not yet admitted.
    for (own, members, standing) in [
        (COESFELD, &members[..], PendingStatus::Replaced),
        (UELZEN_RIVAL, &members[..], PendingStatus::Replaced),
        (UELZEN_RIVAL, &members[1..], PendingStatus::Lapsed),
    ] {
        let mut world = World::new(own, members);
        for ags in [UELZEN, UELZEN_RIVAL, COESFELD] {
            world.publish(ags, Vec::new());
        }
        let catalogs = world.view(1);
        let items = catalogs.pending().data.items;
        let old = items
            .iter()
            .find(|item| item.id == world.id(UELZEN).to_string())
            .unwrap();
        assert_eq!((old.standing, &old.next), (standing, &None));
        let pending = status(&world, &catalogs, None).members.pending;
        assert_eq!(pending == 0, standing == PendingStatus::Replaced);
    }
}

#[test]
fn public_page_ignores_an_allowlisted_successor() {
    let mut world = World::new(COESFELD, &[UELZEN, COESFELD]);
    world.publish(UELZEN, vec![kuubu("2.1.0"), lineage(&[], &[LUECHOW])]);
    let old = world.entry_ref(UELZEN, "kuubu");
    let portal = continuing(asset("portal", "Portal", "2.1.0"), &old);
    world.publish(LUECHOW, vec![lineage(&[UELZEN], &[]), portal]);
    let local = world.view_with(9, Policy::default().allowing([world.id(LUECHOW)]));
    let request = ShowRequest {
        reference: "uelzen/kuubu".to_owned(),
        ..ShowRequest::default()
    };
    let shown = local.show(&request).unwrap().data;
    assert!(shown.entry.reference.ends_with("/portal"));
    let public = PublicViews::default().of(local).unwrap();
    let shown = public.show(&request).unwrap().data;
    assert_eq!(shown.entry.reference, "uelzen/kuubu");
}
