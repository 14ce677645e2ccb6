//! Tests for suggested vouchers and for vouch requests in the inbox.

use kreisnetz_api::{InboxData, InboxKind, InboxRequest, VouchersRequest};
use kreisnetz_entries::county;
use kreisnetz_home::config::Config;

use kreisnetz_query::{Context, HomeView, Query};
use kreisnetz_testworld::world::{COESFELD, LUECHOW, UELZEN, World, signer};

const LUENEBURG: &str = "03355";
const CELLE: &str = "03351";
const MEMBERS: [&str; 7] = [
    LUECHOW, LUENEBURG, CELLE, "03151", "03358", COESFELD, "08336",
];

fn run<Q: Query>(world: &World, request: &Q) -> Q::Response {
    let context = Context {
        catalogs: &world.view(0),
        home: &HomeView::new(&world.home(), &Config::default()),
        node: None,
    };
    request.run(&context).unwrap()
}

fn asked(world: &World) -> Vec<String> {
    let vouchers = run(world, &VouchersRequest {}).data.members.unwrap();
    vouchers.into_iter().map(|member| member.land).collect()
}

fn inbox(world: &World) -> InboxData {
    run(world, &InboxRequest::default()).data
}

#[test]
fn suggested_endorsers_come_from_two_regions() {
    let (own, other) = ("Niedersachsen", "Nordrhein-Westfalen");
    let mut world = World::new(UELZEN, &MEMBERS);
    for ags in MEMBERS {
        world.store.put_identity(signer(ags).identity()).unwrap();
    }
    assert_eq!(asked(&world), [own, own, other, own, own]);
}

#[test]
fn join_request_reaches_only_selected_members() {
    for (member, count) in [(CELLE, 1), (COESFELD, 1), ("08336", 0)] {
        let mut world = World::new(member, &MEMBERS);
        for ags in MEMBERS.into_iter().chain([UELZEN]) {
            world.store.put_identity(signer(ags).identity()).unwrap();
        }
        assert_eq!(inbox(&world).items.len(), count, "{member}");
    }
}

#[test]
fn inbox_shows_at_most_five_membership_requests() {
    let mut world = World::new(COESFELD, &[COESFELD]);
    for county in county::all().iter().take(50) {
        let stranger = signer(county.ags().as_str().to_owned().leak());
        world.store.put_identity(stranger.identity()).unwrap();
    }
    let items = inbox(&world).items;
    let kinds: Vec<_> = items.iter().map(|item| item.what()).collect();
    assert_eq!(kinds, [InboxKind::VouchRequest; 5]);
    let ids = world.view(0).read_ids_after("all").unwrap();
    world.mark_read(&ids);
    assert_eq!(inbox(&world).unread, 0);
}
