//! Query results after a fork, a key theft and a recovery.

use kreisnetz_api::{
    Admission, AdmissionRule, HeadLink, InboxItem, InboxKind, InboxRequest, NodeState,
    PublisherData, PublisherRequest, ShowRequest, midnight,
};
use kreisnetz_identity::Timestamp;

use super::status::running;
use kreisnetz_testworld::entries::{adoption, asset, kuubu};
use kreisnetz_testworld::status::{status, warnings};
use kreisnetz_testworld::world::{
    COESFELD, DAY, LUECHOW, START, UELZEN, World, at, references, search,
};

fn publisher(world: &World, county: &str) -> PublisherData {
    let county = county.to_owned();
    let answer = world
        .view(3)
        .describe_publisher(&PublisherRequest { county });
    answer.unwrap().data
}

fn inbox(world: &World) -> Vec<InboxItem> {
    let answer = world.view(20).inbox(&InboxRequest::default());
    answer.unwrap().data.items
}

#[test]
fn entries_stay_searchable_when_a_catalog_is_forked() {
    let mut world = World::with_kuubu();
    world.publish(UELZEN, vec![asset("neues", "Ehrenamt neu gedacht", "1")]);
    world.fork(UELZEN);
    let shown = publisher(&world, "03360");
    let links: Vec<_> = shown
        .heads
        .iter()
        .map(|head| (head.seq, head.link))
        .collect();
    assert_eq!(links, [(2, HeadLink::Linked), (1, HeadLink::First)]);
    let note = shown.conflict.unwrap();
    assert_eq!((note.epoch, note.seq), (1, 2));
    assert!(note.heads[0].digest < note.heads[1].digest);

    let catalogs = world.view(1);
    assert_eq!(references(&search(&catalogs, "Ehrenamt")).len(), 2);
    assert!(warnings(&status(&world, &catalogs, Some(&running()))).is_empty());
}

#[test]
fn key_recovery_clears_recorded_conflict() {
    let mut world = World::with_kuubu();
    world.publish(UELZEN, Vec::new());
    let id = world.id(UELZEN);
    let conflict = world.fork(UELZEN);
    let mut running = world.derived().publishers[&id].clone();
    world.recover(UELZEN, 3);
    let restarted = world.derived().publishers[&id].clone();
    running.set_head(restarted.head.clone().unwrap(), 0);
    running.set_conflict(conflict);
    for known in [running, restarted] {
        assert_eq!(known.conflict, None);
        assert_eq!(*known.issued, [(1, START.plus(3 * DAY))].into());
    }
}

#[test]
fn recovery_preserves_entry_age() {
    let mut world = World::with_kuubu();
    let updated = |world: &World| {
        let request = ShowRequest {
            reference: "uelzen/kuubu".to_owned(),
            ..ShowRequest::default()
        };
        world.view(20).show(&request).unwrap().data.entry.updated
    };
    world.recover(UELZEN, 10);
    assert_eq!(updated(&world), midnight(at(0).day().date()));
    world.publish(UELZEN, vec![kuubu("2.2.0")]);
    assert_eq!(updated(&world), at(11));
}

#[test]
fn recovery_preserves_message_ids() {
    let mut world = World::with_kuubu();
    world.publish(UELZEN, vec![asset("alt", "Alter Baustein", "1")]);
    let about = world.entry_ref(UELZEN, "kuubu");
    let old = world.entry_ref(UELZEN, "alt");
    world.publish(COESFELD, vec![asset("hilfe", "Hilfe im Ort", "1")]);
    let own = world.entry_ref(COESFELD, "hilfe");
    let adopted = |slug, about| adoption(slug, about, "operation");
    world.publish(COESFELD, vec![adopted("a", &about), adopted("b", &old)]);
    world.publish(UELZEN, vec![kuubu("2.2.0"), adopted("c", &own)]);
    world.withdraw(UELZEN, "alt", "replaced");
    let before = inbox(&world);
    let kinds: Vec<_> = before.iter().map(|item| item.what()).collect();
    assert_eq!(
        kinds,
        [
            InboxKind::Withdrawn,
            InboxKind::NewVersion,
            InboxKind::Adoption
        ]
    );

    world.recover(UELZEN, 10);
    let ids = |items: Vec<InboxItem>| items.into_iter().map(|item| item.id).collect::<Vec<_>>();
    assert_eq!(ids(inbox(&world)), ids(before));
}

#[test]
fn key_misuse_warning_persists_until_acknowledged() {
    let mut world = World::with_kuubu();
    world.publish(COESFELD, vec![asset("hilfe", "Hilfe im Ort", "1")]);
    world.receive_foreign_head(
        vec![asset("falle", "Falle", "1")],
        Timestamp::from_seconds(u64::MAX),
    );
    let alarmed = status(&world, &world.view(0), Some(&running()));
    assert_eq!(
        (alarmed.state, warnings(&alarmed)),
        (NodeState::Degraded, vec!["foreign_head"])
    );
    let head = &alarmed.keys.foreign_heads.listed[0];
    assert_eq!((head.seq, head.seen, head.merged), (2, at(0), true));
    assert_eq!(head.changed, ["falle"]);
    let stopped = status(&world, &world.view(0), None);
    assert_eq!(warnings(&stopped), ["stopped", "foreign_head"]);

    assert!(world.store.acknowledge_alarm(1).unwrap());
    assert!(warnings(&status(&world, &world.view(0), Some(&running()))).is_empty());
}

#[test]
fn status_reports_that_our_key_was_replaced() {
    let mut world = World::with_kuubu();
    world.publish(COESFELD, Vec::new());
    world.recover(COESFELD, 0);
    let moved = status(&world, &world.view(0), Some(&running()));
    assert_eq!(
        (moved.state, warnings(&moved)),
        (NodeState::NotReady, vec!["moved"])
    );
    assert_eq!((moved.keys.moved, moved.keys.epoch), (true, Some(1)));
    assert_eq!(
        moved.keys.check_digits,
        publisher(&world, "self").check_digits
    );
}

#[test]
fn unadmitted_publisher_is_shown_as_pending() {
    let mut world = World::with_kuubu();
    world.publish(LUECHOW, vec![asset("hilfe", "Hilfe im Wendland", "1")]);
    let shown = publisher(&world, "luechow-dannenberg");
    assert_eq!(
        (shown.path.rule, shown.publisher.admission),
        (AdmissionRule::None, Admission::Pending)
    );
}
