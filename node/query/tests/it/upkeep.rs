//! Notices about entries that lose support.

use kreisnetz_api::{AdoptionsRequest, InboxItem, InboxKind, InboxRequest};
use kreisnetz_catalog::Change;
use kreisnetz_entries::tree::Tree;

use super::output::page;
use kreisnetz_testworld::entries::{adoption, county, kuubu, with_envelope, with_field};
use kreisnetz_testworld::status::{status, warnings};
use kreisnetz_testworld::world::{COESFELD, DAY, LUECHOW, START, UELZEN, World};

const MAILBOX: &str = "digital@kreis.example";

/// Creates a network in which two counties have adopted `entry`.
fn adopted(own: &'static str, entry: Change) -> World {
    let mut world = World::new(own, &[UELZEN, COESFELD, LUECHOW]);
    world.publish(UELZEN, vec![entry]);
    let about = world.entry_ref(UELZEN, "kuubu");
    for ags in [COESFELD, LUECHOW] {
        world.publish(ags, vec![adoption("nutzung", &about, "introduction")]);
    }
    world.publish(LUECHOW, vec![county(48_000)]);
    world
}

fn maintained_for_200_days() -> Change {
    with_field(kuubu("1.4.0"), "maintained_until", "2027-06-08".into())
}

fn renew_heads(world: &mut World, counties: &[&str], day: u64) {
    for ags in counties {
        world.publish_at(ags, Vec::new(), START.plus(day * DAY));
    }
}

fn inbox(world: &World, day: u64) -> Vec<InboxItem> {
    let catalogs = world.view(day);
    catalogs.inbox(&InboxRequest::default()).unwrap().data.items
}

fn failing_checks(world: &World, day: u64) -> Vec<String> {
    let status = status(world, &world.view(day), None);
    let mut failing = warnings(&status);
    failing.retain(|id| *id == "support_ending");
    failing.into_iter().map(str::to_owned).collect()
}

/// Asserts that all views report the given notice.
#[track_caller]
fn assert_notice_everywhere(world: &World, day: u64, what: InboxKind, words: &str) {
    let items = inbox(world, day);
    assert_eq!(
        items.iter().map(|item| item.what()).collect::<Vec<_>>(),
        [what]
    );
    assert_eq!(items[0].event.other_users().unwrap(), [MAILBOX.into()]);
    let catalogs = world.view(day);
    let adoptions = catalogs
        .adoptions(&AdoptionsRequest::default())
        .unwrap()
        .data
        .items;
    assert_eq!(
        (adoptions[0].notices[0].what(), adoptions[0].newer),
        (what, false)
    );
    assert_eq!(failing_checks(world, day), ["support_ending"]);
    for path in ["/new", "/new.atom"] {
        let page = page(world, day, path);
        assert!(page.contains(words) && page.contains(MAILBOX), "{page}");
    }
}

fn is_listed_as_used(world: &World, day: u64) -> bool {
    let start = page(world, day, "/");
    let (_, lists) = start.split_once("To reuse").unwrap_or_default();
    let (cards, _) = lists.split_once("</section>").unwrap_or_default();
    cards.contains("/uelzen/kuubu")
}

#[test]
fn notifies_users_when_software_is_discontinued() {
    let mut world = adopted(COESFELD, kuubu("1.4.0"));
    world.publish(
        UELZEN,
        vec![with_field(kuubu("1.4.0"), "state", "discontinued".into())],
    );
    assert_notice_everywhere(&world, 3, InboxKind::Discontinued, "has discontinued");
}

#[test]
fn inbox_reports_edits_that_keep_the_version_number() {
    let mut world = adopted(COESFELD, kuubu("1.4.0"));
    world.publish(
        UELZEN,
        vec![with_field(kuubu("1.4.0"), "state", "planned".into())],
    );
    let items = inbox(&world, 3);
    assert_eq!(
        (items[0].what(), &crate::inbox::offered_version(&items[0])),
        (InboxKind::Revised, &None)
    );
}

#[test]
fn warns_about_end_of_software_maintenance() {
    let mut world = adopted(COESFELD, maintained_for_200_days());
    assert!(inbox(&world, 19).is_empty());
    assert_notice_everywhere(&world, 20, InboxKind::MaintenanceEnding, "ends on");
    world.mark_read(&world.view(20).read_ids_after("all").unwrap());
    renew_heads(&mut world, &[UELZEN], 199);
    assert!(inbox(&world, 200).is_empty() && failing_checks(&world, 200).is_empty());
    assert_notice_everywhere(&world, 201, InboxKind::MaintenanceEnded, "ended on");
}

#[test]
fn warns_about_inactive_publisher() {
    let mut world = adopted(COESFELD, kuubu("1.4.0"));
    assert!(inbox(&world, 31).is_empty());
    renew_heads(&mut world, &[LUECHOW], 28);
    assert!(inbox(&world, 30).is_empty());
    assert_notice_everywhere(&world, 31, InboxKind::PublisherSilent, "has been silent");
    renew_heads(&mut world, &[UELZEN], 32);
    assert!(inbox(&world, 32).is_empty());
}

#[test]
fn start_page_omits_entry_that_is_no_longer_maintained() {
    let mut world = adopted(COESFELD, maintained_for_200_days());
    let about = world.entry_ref(UELZEN, "kuubu");
    world.publish(LUECHOW, vec![adoption("nutzung", &about, "operation")]);
    assert!(is_listed_as_used(&world, 200));
    assert!(!is_listed_as_used(&world, 201));
    world.publish(
        UELZEN,
        vec![with_field(kuubu("1.4.0"), "state", "discontinued".into())],
    );
    assert!(!is_listed_as_used(&world, 3));
}

#[test]
fn repeated_usage_report_creates_no_notification() {
    let mut world = adopted(UELZEN, kuubu("1.4.0"));
    let operation = adoption("nutzung", &world.entry_ref(UELZEN, "kuubu"), "operation");
    world.publish(COESFELD, vec![operation.clone()]);
    world.mark_read(&world.view(3).read_ids_after("all").unwrap());
    let confirmed = with_field(operation, "effort_days", Tree::Uint(20));
    let confirmed = with_envelope(confirmed, "modified", "2027-11-21");
    world.publish_at(COESFELD, vec![confirmed], START.plus(366 * DAY));
    assert!(inbox(&world, 366).is_empty());
    assert!(!page(&world, 366, "/new").contains("reports the stage"));
}
