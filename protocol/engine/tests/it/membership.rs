//! Catalogs of publishers whose membership changes.

use std::sync::Arc;

use kreisnetz_catalog::FrontierItem;
use kreisnetz_catalog::admission::{Policy, Register};
use kreisnetz_protocol::limits::{HOUR_MS, LATE_MS};
use kreisnetz_protocol::{Engine, Input, Knowledge, Output, Reason, Request, Response, Verdict};
use kreisnetz_testkit::{County, network};

use crate::behaviour::{
    COESFELD, UELZEN, admission, connect, engine_of, find, gossip, import, list, outputs,
    outputs_at, requests, store, update,
};

fn admit(engine: &mut Engine<usize>, members: std::ops::Range<usize>) -> Vec<Output<usize>> {
    update(engine, |view| view.admission = Arc::new(admission(members)))
}

/// Returns an engine that stores the catalog of a former member.
fn after_lapse(coesfeld: &County) -> Engine<usize> {
    let mut engine = engine_of(&County::new(UELZEN));
    import(&mut engine, &coesfeld.head_at(1));
    admit(&mut engine, UELZEN..COESFELD);
    connect(&mut engine, COESFELD);
    engine
}

#[test]
fn takes_no_heads_from_former_members() {
    let coesfeld = County::new(COESFELD);
    let mut engine = after_lapse(&coesfeld);
    let head = coesfeld.head_at(2);
    let (verdict, pulled) = gossip(&mut engine, COESFELD, head.bytes());
    assert_eq!(verdict, Verdict::Ignore(Reason::Unadmitted));
    assert!(requests(&pulled).is_empty());
    assert!(engine.frontier().is_empty());
}

#[test]
fn blocked_catalog_is_not_fetched() {
    let coesfeld = County::new(COESFELD);
    let mut register = Register::default();
    register.set_policy(Policy::default().blocking([coesfeld.publisher()]));
    let mut engine = after_lapse(&coesfeld);
    update(&mut engine, |view| {
        view.admission = Arc::new(register.admit())
    });

    let (_, pulled) = gossip(&mut engine, COESFELD, coesfeld.head_at(2).bytes());
    assert!(requests(&pulled).is_empty());
}

#[test]
fn deleted_catalog_is_fetched_again() {
    let head = County::new(COESFELD).head_at(1);
    let items = [FrontierItem::from_head(&head)];
    let mut engine = engine_of(&County::new(UELZEN));
    connect(&mut engine, COESFELD);
    import(&mut engine, &head);
    assert_eq!(requests(&list(&mut engine, COESFELD, &items)), []);

    let asked = update(&mut engine, |view| {
        view.knowledge = Knowledge::empty(network())
    });
    assert_eq!(requests(&asked), [(COESFELD, Request::Frontier)]);
}

#[test]
fn lagging_view_does_not_undo_a_stored_catalog() {
    let coesfeld = County::new(COESFELD);
    let mut engine = engine_of(&County::new(UELZEN));
    let lagging = engine.knowledge().clone();
    store(&mut engine, &coesfeld.head_at(1));
    update(&mut engine, |view| view.knowledge = lagging);
    assert_eq!(engine.frontier().len(), 1);
}

#[test]
fn fetches_announced_catalog_after_its_publisher_joins() {
    let mut engine = engine_of(&County::new(UELZEN));
    admit(&mut engine, 0..1);
    connect(&mut engine, COESFELD);
    gossip(
        &mut engine,
        COESFELD,
        County::new(COESFELD).head_at(1).bytes(),
    );

    let sent = requests(&admit(&mut engine, 0..2));
    assert!(matches!(sent[..], [(COESFELD, Request::Delta { .. })]));
}

#[test]
fn absent_does_not_end_the_search_for_an_identity() {
    let mut engine = engine_of(&County::new(UELZEN));
    connect(&mut engine, COESFELD);
    let mut asked = update(&mut engine, |view| {
        view.owners = [(COESFELD, County::new(COESFELD).publisher())]
            .into_iter()
            .collect();
        view.wanted_identities = vec![County::new(40).publisher()];
    });

    let mut times = Vec::new();
    let mut now = 0;
    while now < 4 * HOUR_MS {
        if let Some((_, request)) = find(&asked, |request| {
            matches!(request, Request::Identity { .. })
        }) {
            times.push(now);
            let frame = Response::Absent.encode();
            outputs(&mut engine, Input::Received { request, frame });
        }
        now = engine.deadline();
        asked = outputs_at(&mut engine, now, Input::DeadlineReached);
    }
    assert!(times[1] < LATE_MS, "{times:?}");
    assert!(matches!(times[..], [.., before, last] if last - before == HOUR_MS));
}

#[test]
fn crowded_node_guesses_identities_only_at_peers_that_it_dialled() {
    const DIALLED: usize = 400;
    let mut engine = engine_of(&County::new(UELZEN));
    for peer in 0..DIALLED {
        connect(&mut engine, peer);
    }
    outputs(
        &mut engine,
        Input::Connected {
            peer: DIALLED,
            outbound: true,
        },
    );

    let owner = County::new(COESFELD).publisher();
    let publisher = County::new(40).publisher();
    let all = update(&mut engine, |view| {
        view.owners = (0..DIALLED).map(|peer| (peer, owner)).collect();
        view.wanted_identities = vec![publisher];
    });
    let mut asked = requests(&all);
    asked.retain(|(_, request)| matches!(request, Request::Identity { .. }));
    assert_eq!(asked, [(DIALLED, Request::Identity { publisher })]);
}

#[test]
fn newcomer_applies_to_each_peer_that_it_dials() {
    let newcomer = County::new(UELZEN);
    let mut engine = engine_of(&newcomer);
    let admission = Arc::new(admission(COESFELD..3));
    update(&mut engine, |view| view.admission = admission);
    // The first announcement is due before there is a peer.
    outputs(&mut engine, Input::DeadlineReached);
    let peer = COESFELD;
    let outbound = true;
    let sent = requests(&outputs(&mut engine, Input::Connected { peer, outbound }));
    let application = Request::Introduce(newcomer.identity().bytes().to_vec());
    assert!(sent.contains(&(COESFELD, application)), "{sent:?}");
}

#[test]
fn newcomer_repeats_a_lost_application_until_admitted() {
    let newcomer = County::new(UELZEN);
    let mut engine = engine_of(&newcomer);
    admit(&mut engine, COESFELD..3);
    connect(&mut engine, COESFELD);
    let inception = newcomer.identity().bytes().to_vec();
    let application = (COESFELD, Request::Introduce(inception));

    // Every request times out.
    let applies = |engine: &mut Engine<usize>, round: u64| {
        outputs_at(engine, round * HOUR_MS, Input::DeadlineReached);
        let later = outputs_at(
            engine,
            round * HOUR_MS + HOUR_MS / 2,
            Input::DeadlineReached,
        );
        requests(&later).contains(&application)
    };
    assert!(applies(&mut engine, 1));
    assert!(applies(&mut engine, 2));
    admit(&mut engine, UELZEN..3);
    assert!(!applies(&mut engine, 3));
}
