//! A change arrives without gossip, and the engine knows when it has not.

use kreisnetz_catalog::{FrontierItem, Since};
use kreisnetz_protocol::limits::{
    BEHIND_AFTER_MS, GUEST_OFFERS_MAX, HEADS_BURST, HEADS_REFILL_MS, HOUR_MS, NEWS_PAUSE_MS_MAX,
    RELAY_LEAD_MS, RETRY_MS_MAX, RETRY_MS_MIN, ROUND_MS,
};
use kreisnetz_protocol::{
    DeltaFrames, Engine, Input, Output, Request, Response, StoreOutcome, StreamToken,
};
use kreisnetz_testkit::{County, START};

use crate::behaviour::{
    COESFELD, LOERRACH, UELZEN, admission, connect, engine_of, find, gossip, greet, greeted,
    hello_of, import, list, outputs, outputs_at, requests, store, update,
};
use crate::forks::{answer, offence};

/// Returns an engine that the nodes of the two other members have dialled.
fn uelzen() -> Engine<usize> {
    let mut engine = engine_of(&County::new(UELZEN));
    let owners = [COESFELD, LOERRACH].map(|peer| (peer, County::new(peer).publisher()));
    update(&mut engine, |view| {
        view.owners = owners.into_iter().collect()
    });
    connect(&mut engine, COESFELD);
    connect(&mut engine, LOERRACH);
    engine
}

fn item(seq: u64) -> FrontierItem {
    FrontierItem::from_head(&County::new(COESFELD).head_at(seq))
}

fn is_pull(request: &Request) -> bool {
    matches!(request, Request::Delta { .. })
}

fn dial(engine: &mut Engine<usize>, peer: usize) -> Vec<Output<usize>> {
    let connected = Input::Connected {
        peer,
        outbound: true,
    };
    outputs(engine, connected)
}

#[test]
fn only_the_dialling_side_greets_every_two_minutes() {
    let mut engine = engine_of(&County::new(UELZEN));
    connect(&mut engine, LOERRACH);
    let mut sent = dial(&mut engine, COESFELD);

    let mut last = 0;
    // The next round of clocks has a deadline of its own.
    for _ in 0..ROUND_MS / 132_000 {
        let [(COESFELD, Request::Hello(same))] = &requests(&sent)[..] else {
            panic!("{sent:?}")
        };
        answer(
            &mut engine,
            &sent,
            vec![Response::Hello(same.clone()).encode()],
        );

        let now = engine.deadline();
        assert!((108_000..=132_000).contains(&(now - last)));
        sent = outputs_at(&mut engine, now, Input::DeadlineReached);
        last = now;
    }
}

/// Returns an engine that has relayed a head and stored its catalog.
fn after_relaying() -> Engine<usize> {
    let mut engine = uelzen();
    let head = County::new(COESFELD).head_at(1);
    let (_, asked) = gossip(&mut engine, COESFELD, head.bytes());
    let (_, request) = find(&asked, is_pull).unwrap();
    let mut frames = DeltaFrames::opening(head.bytes(), Since::Start, &[]);
    frames.push(Response::End.encode());
    for frame in frames {
        outputs(&mut engine, Input::Received { request, frame });
    }
    store(&mut engine, &head);
    engine
}

#[test]
fn relayed_change_is_told_to_all_neighbours() {
    let mut engine = after_relaying();
    assert_eq!(engine.deadline(), RELAY_LEAD_MS);
    let later = outputs_at(&mut engine, RELAY_LEAD_MS, Input::DeadlineReached);
    assert_eq!(greeted(&later), [COESFELD, LOERRACH]);
}

#[test]
fn neighbour_that_has_asked_is_not_told_again() {
    let mut engine = after_relaying();
    greet(&mut engine, LOERRACH, &[]);
    let later = outputs_at(&mut engine, RELAY_LEAD_MS, Input::DeadlineReached);
    assert_eq!(greeted(&later), [COESFELD]);
}

#[test]
fn source_is_told_that_its_change_has_arrived() {
    let (_, from_source) = requests(&dial(&mut after_relaying(), 9)).remove(0);
    let mut engine = uelzen();
    let greeting = Input::Requested {
        peer: COESFELD,
        stream: StreamToken(1),
        request: from_source.encode(),
    };
    outputs(&mut engine, greeting);

    let sent = outputs(&mut engine, stored(1));
    assert!(requests(&sent).contains(&(COESFELD, from_source)));
}

fn stored(seq: u64) -> Input<usize> {
    let head = County::new(COESFELD).head_at(seq);
    Input::Stored {
        publisher: head.publisher,
        outcome: StoreOutcome::Stored(head),
    }
}

#[test]
fn burst_in_a_large_network_shares_one_greeting() {
    let mut engine = engine_of(&County::new(UELZEN));
    outputs(&mut engine, stored(1));
    update(&mut engine, |view| {
        view.admission = admission(0..500).into()
    });
    connect(&mut engine, LOERRACH);

    let start = 1_000;
    let first = outputs_at(&mut engine, start, stored(2));
    let [(LOERRACH, Request::Hello(same))] = &requests(&first)[..] else {
        panic!("{first:?}")
    };
    answer(
        &mut engine,
        &first,
        vec![Response::Hello(same.clone()).encode()],
    );

    for seq in 3..8 {
        let during = outputs_at(&mut engine, start + 500 * seq, stored(seq));
        assert!(greeted(&during).is_empty());
    }
    let later = outputs_at(
        &mut engine,
        start + NEWS_PAUSE_MS_MAX,
        Input::DeadlineReached,
    );
    assert_eq!(greeted(&later), [LOERRACH]);
}

#[test]
fn refused_greeting_is_repeated_soon() {
    for refusal in [Response::Absent, Response::Busy(0)] {
        let mut engine = engine_of(&County::new(UELZEN));
        let sent = dial(&mut engine, COESFELD);
        assert_eq!(
            offence(&answer(&mut engine, &sent, vec![refusal.encode()])),
            None
        );
        let again = outputs_at(&mut engine, RETRY_MS_MIN, Input::DeadlineReached);
        assert_eq!(greeted(&again), [COESFELD]);
    }
}

#[test]
fn peer_of_another_network_is_not_greeted_again_soon() {
    let mut engine = engine_of(&County::new(UELZEN));
    let sent = dial(&mut engine, COESFELD);
    let mut foreign = hello_of(&[]);
    foreign.network = [0; 8];
    answer(&mut engine, &sent, vec![Response::Hello(foreign).encode()]);
    let later = outputs_at(&mut engine, 60_000, Input::ReconcileNow { peer: COESFELD });
    assert!(greeted(&later).is_empty());
}

#[test]
fn lasting_difference_costs_no_further_list() {
    let mut engine = uelzen();
    let stranger = [FrontierItem::from_head(&County::new(40).head_at(1))];
    list(&mut engine, COESFELD, &stranger);
    assert_eq!(requests(&greet(&mut engine, COESFELD, &stranger)), []);

    let changed = greet(&mut engine, COESFELD, &[item(1)]);
    assert_eq!(requests(&changed), [(COESFELD, Request::Frontier)]);
}

#[test]
fn offered_catalog_is_never_given_up() {
    let mut engine = uelzen();
    let mut sent = list(&mut engine, COESFELD, &[item(1)]);

    for turn in 1..100 {
        let (_, request) = find(&sent, is_pull).expect("another try");
        let frame = Response::Absent.encode();
        assert_eq!(
            offence(&outputs(&mut engine, Input::Received { request, frame })),
            None
        );
        sent = outputs_at(&mut engine, turn * RETRY_MS_MAX, Input::DeadlineReached);
    }
}

#[test]
fn offer_ends_with_the_next_list_or_the_connection() {
    let mut engine = uelzen();
    list(&mut engine, COESFELD, &[item(1)]);
    list(&mut engine, LOERRACH, &[item(1)]);
    outputs(&mut engine, Input::Disconnected { peer: COESFELD });
    assert_eq!(engine.lag(), 1);

    outputs_at(&mut engine, HOUR_MS, Input::DeadlineReached);
    list(&mut engine, LOERRACH, &[]);
    assert_eq!(engine.lag(), 0);
}

#[test]
fn offers_of_a_guest_are_limited() {
    let members = 0..2 * GUEST_OFFERS_MAX;
    let mut engine = engine_of(&County::new(UELZEN));
    update(&mut engine, |view| {
        view.admission = admission(members.clone()).into()
    });
    let claim = |number| FrontierItem {
        publisher: County::new(number).publisher(),
        ..item(1)
    };
    let mut items: Vec<FrontierItem> = members.map(claim).collect();
    items.sort_unstable();

    connect(&mut engine, 9);
    list(&mut engine, 9, &items);
    assert_eq!(engine.lag(), GUEST_OFFERS_MAX);
}

#[test]
fn announcements_do_not_raise_the_limit_of_a_guest() {
    let mut engine = engine_of(&County::new(UELZEN));
    let members = 0..2 * GUEST_OFFERS_MAX;
    update(&mut engine, |view| {
        view.admission = admission(members.clone()).into()
    });
    connect(&mut engine, 9);
    let unverifiable = County::new(GUEST_OFFERS_MAX - 1).head_at(1);
    gossip(&mut engine, 9, unverifiable.bytes());

    let claim = |number| FrontierItem {
        publisher: County::new(number).publisher(),
        ..item(1)
    };
    let mut items: Vec<FrontierItem> = members.skip(GUEST_OFFERS_MAX).map(claim).collect();
    items.sort_unstable();
    list(&mut engine, 9, &items);
    assert_eq!(engine.lag(), GUEST_OFFERS_MAX);
}

#[test]
fn readmission_fetches_the_list_again() {
    let mut engine = uelzen();
    import(&mut engine, &County::new(COESFELD).head_at(1));
    update(&mut engine, |view| {
        view.admission = admission([UELZEN, LOERRACH]).into()
    });
    let forked = FrontierItem {
        conflict: Some(County::new(COESFELD).head_at(2).digest()),
        ..item(1)
    };
    list(&mut engine, LOERRACH, &[forked]);

    let readmitted = update(&mut engine, |view| {
        view.admission = admission([UELZEN, COESFELD, LOERRACH]).into()
    });
    assert!(requests(&readmitted).contains(&(LOERRACH, Request::Frontier)));
}

#[test]
fn head_over_the_quota_is_fetched_later_and_passed_on() {
    let coesfeld = County::new(COESFELD);
    let mut engine = uelzen();
    for seq in 1..=HEADS_BURST {
        gossip(&mut engine, 9, coesfeld.head_at(seq.into()).bytes());
        store(&mut engine, &coesfeld.head_at(seq.into()));
    }

    let eleventh = coesfeld.head_at(11);
    let (_, at_once) = gossip(&mut engine, COESFELD, eleventh.bytes());
    assert_eq!(find(&at_once, is_pull), None);

    let asked = outputs_at(&mut engine, HEADS_REFILL_MS, Input::DeadlineReached);
    let (_, request) = find(&asked, is_pull).unwrap();
    let mut frames = DeltaFrames::opening(eleventh.bytes(), Since::Start, &[]);
    frames.push(Response::End.encode());
    for frame in frames {
        outputs(&mut engine, Input::Received { request, frame });
    }

    let stored = Input::Stored {
        publisher: eleventh.publisher,
        outcome: StoreOutcome::Stored(eleventh),
    };
    let later = outputs(&mut engine, stored);
    assert!(greeted(&later).contains(&LOERRACH), "{later:?}");
}

#[test]
fn quota_applies_to_listed_heads() {
    let coesfeld = County::new(COESFELD);
    let mut engine = uelzen();
    for seq in 1..=HEADS_BURST {
        store(&mut engine, &coesfeld.head_at(seq.into()));
    }

    assert_eq!(
        find(&list(&mut engine, COESFELD, &[item(11)]), is_pull),
        None
    );
    let later = outputs_at(&mut engine, HEADS_REFILL_MS, Input::DeadlineReached);
    assert!(find(&later, is_pull).is_some());
}

#[test]
fn node_is_behind_only_on_verified_heads() {
    let head = County::new(LOERRACH).head_at(1);
    let mut engine = uelzen();
    list(&mut engine, COESFELD, &[item(1)]);
    gossip(&mut engine, LOERRACH, head.bytes());
    assert_eq!(engine.behind(), [].into(), "a pull takes a moment");
    assert_eq!(engine.awaited(), [head.publisher].into());

    outputs_at(
        &mut engine,
        BEHIND_AFTER_MS,
        Input::Disconnected { peer: LOERRACH },
    );
    assert_eq!(engine.behind(), [(head.publisher, START)].into());

    store(&mut engine, &head);
    assert_eq!(engine.behind(), [].into());
}
