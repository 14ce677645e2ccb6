//! Catalogs of publishers whose membership changes.

use std::sync::Arc;

use kreisnetz_catalog::admission::{Policy, Register};
use kreisnetz_protocol::limits::SELF_ANNOUNCE_MS_MAX;
use kreisnetz_protocol::{Engine, Input, Reason, Request, StoreOutcome, Verdict};
use kreisnetz_testkit::County;

use crate::behaviour::{
    COESFELD, UELZEN, admission, connect, engine_of, gossip, outputs, outputs_at, requests,
};

/// Returns an engine that stores the catalog of a former member.
fn after_lapse(coesfeld: &County) -> Engine<usize> {
    let mut engine = engine_of(&County::new(UELZEN));
    let (head, admission) = (coesfeld.head_at(1), Arc::new(admission([UELZEN])));
    outputs(&mut engine, Input::Imported { head });
    outputs(&mut engine, Input::AdmissionChanged { admission });
    connect(&mut engine, COESFELD);
    engine
}

#[test]
fn takes_no_heads_from_former_members() {
    let coesfeld = County::new(COESFELD);
    let (mut engine, head) = (after_lapse(&coesfeld), coesfeld.head_at(2));
    let (verdict, pulled) = gossip(&mut engine, COESFELD, head.bytes());
    assert_eq!(verdict, Verdict::Ignore(Reason::Unadmitted));
    assert!(requests(&pulled).is_empty());
    assert!(engine.frontier().is_empty());
}

#[test]
fn blocked_or_deleted_catalog_is_not_fetched() {
    let coesfeld = County::new(COESFELD);
    let publisher = coesfeld.publisher();
    let mut register = Register::default();
    register.set_policy(Policy::default().blocking([publisher]));
    let admission = Arc::new(register.admit());
    for input in [
        Input::AdmissionChanged { admission },
        Input::CatalogDeleted { publisher },
    ] {
        let mut engine = after_lapse(&coesfeld);
        outputs(&mut engine, input);
        let (_, pulled) = gossip(&mut engine, COESFELD, coesfeld.head_at(2).bytes());
        assert!(requests(&pulled).is_empty());
    }
}

#[test]
fn syncs_after_storing_catalog_of_new_member() {
    let (mut engine, coesfeld) = (engine_of(&County::new(UELZEN)), County::new(COESFELD));
    let members = |count| Input::AdmissionChanged {
        admission: Arc::new(admission(0..count)),
    };
    outputs(&mut engine, members(1));
    gossip(&mut engine, COESFELD, coesfeld.head_at(1).bytes());
    outputs(&mut engine, members(2));
    connect(&mut engine, 7);
    let (publisher, outcome) = (
        coesfeld.publisher(),
        StoreOutcome::Stored(coesfeld.head_at(1)),
    );
    let stored = outputs(&mut engine, Input::Stored { publisher, outcome });
    assert!(matches!(requests(&stored)[..], [(7, Request::Hello(_))]));
}

#[test]
fn fetches_announced_catalog_after_its_publisher_joins() {
    let (mut engine, coesfeld) = (engine_of(&County::new(UELZEN)), County::new(COESFELD));
    let members = |count| Input::AdmissionChanged {
        admission: Arc::new(admission(0..count)),
    };
    outputs(&mut engine, members(1));
    connect(&mut engine, COESFELD);
    gossip(&mut engine, COESFELD, coesfeld.head_at(1).bytes());
    let sent = requests(&outputs(&mut engine, members(2)));
    let is_pull = |(_, request): &(usize, Request)| !matches!(request, Request::Hello(_));
    assert!(sent.iter().any(is_pull), "{sent:?}");
}

#[test]
fn newcomer_applies_to_each_peer_that_it_dials() {
    let newcomer = County::new(UELZEN);
    let mut engine = engine_of(&newcomer);
    let admission = Arc::new(admission(COESFELD..3));
    outputs(&mut engine, Input::AdmissionChanged { admission });
    // The first announcement is due before there is a peer.
    outputs(&mut engine, Input::DeadlineReached);
    let (peer, outbound) = (COESFELD, true);
    let sent = requests(&outputs(&mut engine, Input::Connected { peer, outbound }));
    let application = Request::Introduce(newcomer.identity().bytes().to_vec());
    assert!(sent.contains(&(COESFELD, application)), "{sent:?}");
}

#[test]
fn newcomer_repeats_a_lost_application_until_admitted() {
    let newcomer = County::new(UELZEN);
    let mut engine = engine_of(&newcomer);
    let members = |first| Input::AdmissionChanged {
        admission: Arc::new(admission(first..3)),
    };
    outputs(&mut engine, members(COESFELD));
    connect(&mut engine, COESFELD);
    let inception = newcomer.identity().bytes().to_vec();
    let application = (COESFELD, Request::Introduce(inception));
    // Every request is dropped: the member disconnects without a response, and comes back.
    let applies = |engine: &mut Engine<usize>, round: u64| {
        let now = round * SELF_ANNOUNCE_MS_MAX;
        let sent = requests(&outputs_at(engine, now, Input::DeadlineReached));
        let (peer, outbound) = (COESFELD, false);
        outputs_at(engine, now, Input::Disconnected { peer });
        outputs_at(engine, now, Input::Connected { peer, outbound });
        sent.contains(&application)
    };
    assert!(applies(&mut engine, 1));
    assert!(applies(&mut engine, 2));
    outputs_at(&mut engine, 2 * SELF_ANNOUNCE_MS_MAX, members(UELZEN));
    assert!(!applies(&mut engine, 3));
}
