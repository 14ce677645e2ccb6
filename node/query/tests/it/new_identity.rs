//! References to a county's earlier identity.

use kreisnetz_api::{InboxKind, InboxRequest, PendingStatus, ShowData, ShowRequest};
use kreisnetz_entries::entry::EntryRef;
use kreisnetz_identity::PublisherId;

use kreisnetz_testworld::entries::{adoption, asset, evaluation, kuubu};
use kreisnetz_testworld::status::status;
use kreisnetz_testworld::world::{
    COESFELD, LUECHOW, UELZEN, UELZEN_RIVAL, World, references, search,
};

const CELLE: &str = "03351";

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

fn target(world: &World, reference: &EntryRef) -> PublisherId {
    world.derived().resolve(reference).publisher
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
    inbox.data.items.iter().map(|item| item.what()).collect()
}

#[test]
fn references_to_former_members_are_not_redirected() {
    let (world, old) = adopted(&[]);
    assert_eq!(target(&world, &old), world.id(UELZEN));
    assert_eq!(inbox(&world), [InboxKind::Unavailable]);
}

#[test]
fn references_resolve_to_the_new_identity_of_a_county() {
    let (mut world, _) = adopted(&[UELZEN_RIVAL]);
    world.publish(UELZEN_RIVAL, vec![asset("rufbus", "Rufbus", "1")]);
    assert_eq!(inbox(&world), [InboxKind::Unavailable]);
    world.withdraw(UELZEN_RIVAL, "rufbus", "mistake");
    world.publish(UELZEN_RIVAL, vec![kuubu("2.1.0")]);
    let shown = show(&world, &format!("{}/kuubu", world.id(UELZEN)));
    assert_eq!(shown.entry.publisher.id, world.id(UELZEN_RIVAL).to_string());
    assert_eq!(
        (shown.entry.adopters.in_use, shown.entry.evaluations),
        (1, 1)
    );
    assert_eq!(
        references(&search(&world.view(9), "kuubu")),
        ["uelzen/kuubu", "coesfeld/bericht"]
    );
    assert_eq!(inbox(&world), [InboxKind::NewIdentity]);
}

#[test]
fn unknown_publisher_is_resolved_by_ags() {
    let (mut world, old) = adopted(&[UELZEN_RIVAL]);
    for ags in [UELZEN_RIVAL, CELLE] {
        world.publish(ags, vec![kuubu("2.1.0")]);
    }
    let forged = old.clone().with_ags(CELLE.parse().ok());
    assert_eq!(target(&world, &forged), world.id(UELZEN_RIVAL));

    let unknown = PublisherId::from_bytes([9; 32]);
    let partner = EntryRef::new(unknown, old.slug().clone());
    assert_eq!(target(&world, &partner), unknown);
    assert_eq!(
        target(&world, &partner.with_ags(UELZEN.parse().ok())),
        world.id(UELZEN_RIVAL)
    );
}

#[test]
fn second_member_with_the_ags_cannot_take_over_references() {
    let (mut world, old) = adopted(&[UELZEN, UELZEN_RIVAL]);
    world.publish(UELZEN_RIVAL, vec![kuubu("2.1.0")]);
    assert_eq!(target(&world, &old), world.id(UELZEN));
    let unknown = PublisherId::from_bytes([9; 32]);
    let third = EntryRef::new(unknown, old.slug().clone());
    assert_eq!(target(&world, &third.with_ags(old.ags())), unknown);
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
