//! A source that stalls does not delay a catalog that members can deliver.

use std::sync::Arc;

use kreisnetz_catalog::{
    Change, FrontierItem, Head, Leaf, Since, combine_fingerprints, fingerprint,
};
use kreisnetz_identity::Verified;
use kreisnetz_protocol::limits::{
    BUCKETS, COMPARISONS_MAX, GUEST_PULL_MS, IDLE_MS_MAX, LATE_MS, LEAVES_PER_FRAME,
    MEMBER_PULL_MS, RETRY_MS_MIN,
};
use kreisnetz_protocol::{
    Announcement, Config, Engine, Input, Knowledge, Output, Reason, Request, RequestId, Response,
    SmallDelta, StoreOutcome, View,
};
use kreisnetz_testkit::{County, network, put};

use crate::behaviour::{
    admission, connect, greet, import, list, moment, outputs, outputs_at, requests, update,
};

const MEMBER: usize = 50;
const OTHER_MEMBER: usize = 51;
const GUEST: usize = 0;
/// Number of peers with which an attacker tries to crowd out a member.
const CROWD: usize = 20;

/// Returns an engine connected to two peers, and the head of a catalog that it does not have yet.
fn engine() -> (Engine<usize>, Verified<Head>) {
    let mut county = County::new(0);
    let identities = [0, 1].map(|number| County::new(number).identity().clone());
    let mut engine = Engine::new(
        Config::new(network(), None, 1),
        View::new(
            Knowledge::new(network(), identities, [], []),
            Arc::new(admission(0..2)),
        ),
        moment(0),
    );
    let owner = County::new(1).publisher();
    let owners = [(MEMBER, owner), (OTHER_MEMBER, owner)]
        .into_iter()
        .collect();
    update(&mut engine, |view| view.owners = owners);
    connect(&mut engine, GUEST);
    connect(&mut engine, MEMBER);
    let entries = (0..20).map(|number| put(&format!("entry-{number}"), "text"));
    (engine, county.publish(entries.collect()))
}

fn announce(engine: &mut Engine<usize>, peer: usize, head: &Verified<Head>) -> Vec<Output<usize>> {
    let gossip = Input::Gossip {
        peer,
        token: peer as u64,
        bytes: head.bytes().to_vec(),
    };
    outputs(engine, gossip)
}

/// Returns the first delta request among the outputs.
fn pull(all: &[Output<usize>]) -> Option<(usize, RequestId)> {
    all.iter().find_map(|output| match output {
        Output::Request {
            peer,
            request,
            bytes,
            ..
        } if matches!(Request::decode(bytes), Ok(Request::Delta { .. })) => Some((*peer, *request)),
        _ => None,
    })
}

fn first_request(all: &[Output<usize>]) -> RequestId {
    let request = all.iter().find_map(|output| match output {
        Output::Request { request, .. } => Some(*request),
        _ => None,
    });
    request.unwrap()
}

fn answer(
    engine: &mut Engine<usize>,
    millis: u64,
    request: RequestId,
    frame: &Response,
) -> Vec<Output<usize>> {
    let frame = frame.encode();
    outputs_at(engine, millis, Input::Received { request, frame })
}

/// Completes a comparison in which `peer` lists `head`.
fn offer(engine: &mut Engine<usize>, peer: usize, head: &Verified<Head>) -> Vec<Output<usize>> {
    list(engine, peer, &[FrontierItem::from_head(head)])
}

#[test]
fn retries_stalled_download_with_another_peer() {
    let (mut engine, head) = engine();
    let (peer, stalled) = pull(&announce(&mut engine, GUEST, &head)).unwrap();
    assert_eq!((peer, engine.deadline()), (GUEST, GUEST_PULL_MS));
    let later = outputs_at(&mut engine, GUEST_PULL_MS, Input::DeadlineReached);
    assert_eq!(pull(&later).unwrap().0, MEMBER);
    assert!(
        later
            .iter()
            .any(|output| matches!(output, Output::Cancel { request } if *request == stalled))
    );
}

#[test]
fn waits_full_timeout_if_no_other_source_exists() {
    let (mut engine, head) = engine();
    announce(&mut engine, GUEST, &head);
    let later = outputs_at(&mut engine, GUEST_PULL_MS, Input::DeadlineReached);
    answer(
        &mut engine,
        GUEST_PULL_MS,
        pull(&later).unwrap().1,
        &Response::Absent,
    );
    let again = GUEST_PULL_MS + RETRY_MS_MIN;
    let retried = outputs_at(&mut engine, again, Input::DeadlineReached);
    assert_eq!(pull(&retried).unwrap().0, GUEST);
    let patient = outputs_at(&mut engine, again + IDLE_MS_MAX - 1, Input::DeadlineReached);
    assert!(pull(&patient).is_none());
}

#[test]
fn prefers_members_as_download_sources() {
    let (mut engine, _) = engine();
    let mut county = County::new(0);
    let mut next_head = |number: usize| county.publish(vec![put("kuubu", &number.to_string())]);
    for guest in 0..CROWD {
        connect(&mut engine, guest);
        announce(&mut engine, guest, &next_head(guest));
    }
    announce(&mut engine, MEMBER, &next_head(MEMBER));
    let later = outputs_at(&mut engine, GUEST_PULL_MS, Input::DeadlineReached);
    assert_eq!(pull(&later).unwrap().0, MEMBER);
}

#[test]
fn nodes_of_one_county_cannot_take_all_turns() {
    let (mut engine, head) = engine();
    let owner = |peer| County::new(usize::from(peer != MEMBER)).publisher();
    let owners = (0..CROWD).chain([MEMBER]);
    let owners = owners.map(|peer| (peer, owner(peer))).collect();
    update(&mut engine, |view| view.owners = owners);
    let mut next = None;
    for peer in (0..CROWD).chain([MEMBER]) {
        connect(&mut engine, peer);
        next = next.or(pull(&offer(&mut engine, peer, &head)));
    }

    let mut asked = Vec::new();
    for turn in 0..=CROWD as u64 {
        let (peer, request) = next.unwrap();
        asked.push(peer);
        next = pull(&answer(
            &mut engine,
            turn * LATE_MS,
            request,
            &Response::Absent,
        ));
    }
    assert!(asked.contains(&MEMBER), "{asked:?}");
}

#[test]
fn source_that_timed_out_ranks_last_for_other_catalogs() {
    let (mut engine, head) = engine();
    announce(&mut engine, MEMBER, &head);
    let timed_out = outputs_at(&mut engine, IDLE_MS_MAX, Input::DeadlineReached);
    let is_offence = |output: &Output<usize>| matches!(output, Output::Offence { .. });
    assert!(!timed_out.iter().any(is_offence));

    connect(&mut engine, OTHER_MEMBER);

    // The other member is only assumed to have this head, and is still asked after half a second.
    let other = County::new(1).head_at(1);
    assert_eq!(
        pull(&announce(&mut engine, MEMBER, &other)).unwrap().0,
        MEMBER
    );
    let later = outputs_at(
        &mut engine,
        IDLE_MS_MAX + GUEST_PULL_MS,
        Input::DeadlineReached,
    );
    let taken_over = Request::Delta {
        publisher: other.publisher,
        since: None,
    };
    assert!(requests(&later).contains(&(OTHER_MEMBER, taken_over)));
}

#[test]
fn abandons_download_from_slow_peer() {
    let (mut engine, head) = engine();
    connect(&mut engine, OTHER_MEMBER);
    let (_, request) = pull(&announce(&mut engine, MEMBER, &head)).unwrap();
    offer(&mut engine, OTHER_MEMBER, &head);
    let first = Response::Head {
        head: head.bytes().to_vec(),
        since: 0,
    };
    answer(&mut engine, 0, request, &first);
    let leaf = Leaf::live("entry-0".parse().unwrap(), "asset".into(), 1, b"x");
    let dripped = answer(
        &mut engine,
        IDLE_MS_MAX - 1,
        request,
        &Response::Leaves(vec![leaf]),
    );
    assert!(dripped.is_empty());
    let later = outputs_at(&mut engine, IDLE_MS_MAX + 1_000, Input::DeadlineReached);
    assert_eq!(pull(&later).unwrap().0, OTHER_MEMBER);
}

/// Returns an engine to which a member has been sending junk for almost a minute, just fast enough.
fn dripped_on() -> (Engine<usize>, Verified<Head>) {
    let (mut engine, head) = engine();
    // An unanswered question for its clock would count as a timeout.
    outputs(&mut engine, Input::Disconnected { peer: MEMBER });
    let connected = Input::Connected {
        peer: MEMBER,
        outbound: false,
    };
    let clock = first_request(&outputs(&mut engine, connected));
    answer(&mut engine, 0, clock, &Response::Absent);

    let (_, request) = pull(&announce(&mut engine, MEMBER, &head)).unwrap();
    answer(&mut engine, 0, request, &head_frame(&head, 0));

    let leaf = Leaf::live("x".repeat(64).parse().unwrap(), "asset".into(), 1, b"x");
    let junk = Response::Leaves(vec![leaf; LEAVES_PER_FRAME]);
    for millis in (0..MEMBER_PULL_MS).step_by(10_000) {
        answer(&mut engine, millis, request, &junk);
    }
    (engine, head)
}

#[test]
fn dripping_member_gives_way_after_a_minute() {
    let (mut engine, head) = dripped_on();
    connect(&mut engine, OTHER_MEMBER);
    assert_eq!(pull(&offer(&mut engine, OTHER_MEMBER, &head)), None);

    assert_eq!(engine.deadline(), MEMBER_PULL_MS);
    let later = outputs_at(&mut engine, MEMBER_PULL_MS, Input::DeadlineReached);
    assert_eq!(pull(&later).unwrap().0, OTHER_MEMBER);
}

#[test]
fn only_source_may_take_longer_than_a_minute() {
    let (mut engine, _) = dripped_on();
    let later = outputs_at(&mut engine, MEMBER_PULL_MS, Input::DeadlineReached);
    assert!(later.is_empty(), "{later:?}");
}

#[test]
fn source_that_gives_up_late_ranks_last() {
    let (mut engine, head) = engine();
    let (_, request) = pull(&announce(&mut engine, MEMBER, &head)).unwrap();
    let first = Response::Head {
        head: head.bytes().to_vec(),
        since: 0,
    };
    answer(&mut engine, IDLE_MS_MAX - 1, request, &first);
    let late = IDLE_MS_MAX + 1_000;
    answer(&mut engine, late, request, &Response::Absent);

    connect(&mut engine, OTHER_MEMBER);
    announce(&mut engine, MEMBER, &County::new(1).head_at(1));
    let later = outputs_at(&mut engine, late + GUEST_PULL_MS, Input::DeadlineReached);
    assert_eq!(pull(&later).unwrap().0, OTHER_MEMBER);
}

/// Each member outbids the other on the catalogs that the other has offered first.
#[test]
fn sources_cannot_yield_to_each_other_for_ever() {
    let (mut engine, head) = engine();
    let publishers = 0..600;
    let set_intake = |engine: &mut Engine<usize>, is_open| {
        let owner = County::new(1).publisher();
        update(engine, |view| {
            view.admission = Arc::new(admission(publishers.clone()));
            view.owners = [(MEMBER, owner), (OTHER_MEMBER, owner)]
                .into_iter()
                .collect();
            view.is_intake_open = is_open;
        })
    };
    set_intake(&mut engine, false);
    connect(&mut engine, OTHER_MEMBER);

    let claim = |number: usize, is_higher: bool| {
        let mut item = FrontierItem::from_head(&head);
        item.publisher = County::new(number).publisher();
        if is_higher {
            item.rank.seq += 1;
        }
        item
    };
    for (millis, has_bids) in [(0, false), (LATE_MS, true)] {
        outputs_at(&mut engine, millis, Input::DeadlineReached);
        for (parity, peer) in [(0, MEMBER), (1, OTHER_MEMBER)] {
            let listed = publishers.clone().filter(|n| has_bids || n % 2 == parity);
            let mut items: Vec<_> = listed.map(|n| claim(n, n % 2 != parity)).collect();
            items.sort_unstable();
            list(&mut engine, peer, &items);
        }
    }

    assert!(!requests(&set_intake(&mut engine, true)).is_empty());
}

#[test]
fn guests_cannot_hold_back_a_question_to_a_member() {
    let (mut engine, head) = engine();
    import(&mut engine, &head);
    let mut item = FrontierItem::from_head(&head);
    item.conflict = Some(head.digest());
    let question = Request::Conflict {
        publisher: head.publisher,
    };

    for peer in [GUEST, MEMBER] {
        let owners = [(MEMBER, County::new(1).publisher())];
        update(&mut engine, |view| {
            view.owners = owners.into_iter().collect()
        });
        let asked = requests(&list(&mut engine, peer, &[item]));
        assert!(asked.contains(&(peer, question.clone())), "{asked:?}");
    }
}

#[test]
fn slow_guests_do_not_block_comparisons() {
    let (mut engine, _) = engine();
    for peer in 0..=COMPARISONS_MAX {
        connect(&mut engine, peer);
        let all = greet(&mut engine, peer, &[]);
        assert_eq!(requests(&all).len(), usize::from(peer < COMPARISONS_MAX));
    }
    let all = greet(&mut engine, MEMBER, &[]);
    assert_eq!(requests(&all), [(MEMBER, Request::Frontier)]);
}

#[test]
fn slow_county_does_not_block_comparisons() {
    let (mut engine, _) = engine();
    let slow = (0..CROWD).map(|peer| (peer, County::new(0).publisher()));
    let owners = slow.chain([(MEMBER, County::new(1).publisher())]).collect();
    update(&mut engine, |view| view.owners = owners);
    for peer in 0..CROWD {
        connect(&mut engine, peer);
        greet(&mut engine, peer, &[]);
    }
    let all = greet(&mut engine, MEMBER, &[]);
    assert_eq!(requests(&all), [(MEMBER, Request::Frontier)]);
}

#[test]
fn waiting_comparisons_start_in_order_of_arrival() {
    let (mut engine, _) = engine();
    let mut request = first_request(&greet(&mut engine, GUEST, &[]));
    let waiting = [COMPARISONS_MAX + 1, COMPARISONS_MAX];
    for (millis, peer) in (1..).zip((1..COMPARISONS_MAX).chain(waiting)) {
        outputs_at(&mut engine, millis, Input::DeadlineReached);
        connect(&mut engine, peer);
        greet(&mut engine, peer, &[]);
    }
    for peer in waiting {
        let all = answer(&mut engine, 0, request, &Response::End);
        assert_eq!(requests(&all), [(peer, Request::Frontier)]);
        request = first_request(&all);
    }
}

#[test]
fn guests_cannot_crowd_out_member() {
    let (mut engine, head) = engine();
    let (_, request) = pull(&offer(&mut engine, GUEST, &head)).unwrap();
    for guest in 1..CROWD {
        connect(&mut engine, guest);
        offer(&mut engine, guest, &head);
    }
    offer(&mut engine, MEMBER, &head);
    let next = answer(&mut engine, 0, request, &Response::Absent);
    assert_eq!(pull(&next).unwrap().0, MEMBER);
}

#[test]
fn new_peer_ids_cannot_starve_a_guest() {
    let (mut engine, head) = engine();
    let (_, honest) = pull(&offer(&mut engine, GUEST, &head)).unwrap();
    answer(&mut engine, 0, honest, &Response::Absent);

    let mut claim = FrontierItem::from_head(&head);
    claim.rank.seq += 1;
    outputs_at(&mut engine, 1, Input::DeadlineReached);
    connect(&mut engine, 1);
    let (_, stalled) = pull(&list(&mut engine, 1, &[claim])).unwrap();
    connect(&mut engine, 2);
    list(&mut engine, 2, &[claim]);

    let next = answer(&mut engine, LATE_MS, stalled, &Response::Absent);
    assert_eq!(pull(&next).unwrap().0, GUEST);
}

#[test]
fn failing_member_cannot_keep_a_guest_from_finishing() {
    let (mut engine, head) = engine();
    offer(&mut engine, GUEST, &head);
    offer(&mut engine, MEMBER, &head);

    let mut taken_over = 0;
    for turn in 1..10 {
        let now = turn * 2 * GUEST_PULL_MS;
        let due = outputs_at(&mut engine, now, Input::DeadlineReached);
        if let Some((MEMBER, request)) = pull(&due) {
            taken_over += 1;
            answer(&mut engine, now, request, &Response::Absent);
        }
    }
    assert_eq!(taken_over, 2);
}

#[test]
fn busy_peer_is_not_retried_immediately() {
    let (mut engine, _) = engine();
    let all = greet(&mut engine, GUEST, &[]);
    let all = answer(&mut engine, 0, first_request(&all), &Response::Busy(0));
    assert_eq!(requests(&all), []);
    let later = outputs_at(&mut engine, RETRY_MS_MIN, Input::DeadlineReached);
    assert_eq!(requests(&later).len(), 1);
}

#[test]
fn rejects_unrequested_fingerprints() {
    let (mut engine, _) = engine();
    let list = greet(&mut engine, GUEST, &[]);
    let greeting = outputs(&mut engine, Input::ReconcileNow { peer: GUEST });

    for request in [first_request(&list), first_request(&greeting)] {
        let differing = vec![combine_fingerprints(&[fingerprint(&[])]); BUCKETS];
        let all = answer(&mut engine, 0, request, &Response::Fingerprints(differing));
        let reason = all.iter().find_map(|output| match output {
            Output::Offence { offence, .. } => Some(offence.reason),
            _ => None,
        });
        assert_eq!(reason, Some(Reason::UnexpectedResponse));
    }
}

/// Returns an engine that holds a catalog of 2 MB, and its publisher.
fn engine_with_catalog() -> (Engine<usize>, County) {
    let (mut engine, _) = engine();
    let mut county = County::new(0);
    let entries = (0..200).map(|number| put(&format!("entry-{number}"), &"x".repeat(10_000)));
    let head = county.publish(entries.collect());
    finish(&mut engine, 0, &head, StoreOutcome::Stored(head.clone()));
    (engine, county)
}

fn finish(
    engine: &mut Engine<usize>,
    millis: u64,
    head: &Head,
    outcome: StoreOutcome,
) -> Vec<Output<usize>> {
    outputs_at(
        engine,
        millis,
        Input::Stored {
            publisher: head.publisher,
            outcome,
        },
    )
}

fn head_frame(head: &Verified<Head>, since: u64) -> Response {
    Response::Head {
        head: head.bytes().to_vec(),
        since,
    }
}

fn stores(all: &[Output<usize>]) -> bool {
    all.iter()
        .any(|output| matches!(output, Output::Store { .. }))
}

#[test]
fn invented_heads_and_new_peer_ids_earn_no_second_turn() {
    let (mut engine, head) = engine();
    let owner = |peer| County::new(usize::from(peer != MEMBER)).publisher();
    let owners = (0..CROWD)
        .chain([MEMBER])
        .map(|peer| (peer, owner(peer)))
        .collect();
    update(&mut engine, |view| view.owners = owners);
    let mut invented = FrontierItem::from_head(&head);
    invented.rank.seq += 1_000;

    let (_, stalled) = pull(&list(&mut engine, 0, std::slice::from_ref(&invented))).unwrap();
    offer(&mut engine, MEMBER, &head);
    for peer in 1..CROWD {
        connect(&mut engine, peer);
        list(&mut engine, peer, std::slice::from_ref(&invented));
    }

    let next = answer(&mut engine, 9_000, stalled, &Response::Absent);
    assert_eq!(pull(&next).unwrap().0, MEMBER);
}

#[test]
fn gossiped_change_is_stored_despite_a_running_pull() {
    let (mut engine, mut county) = engine_with_catalog();
    let change = put("recall", "text");
    let head = county.publish(vec![change.clone()]);
    assert!(pull(&announce(&mut engine, GUEST, &head)).is_some());

    let Change::Put { slug, kind, entry } = change else {
        unreachable!()
    };
    let leaves = [Leaf::live(slug, kind, head.seq, &entry)];
    let delta = SmallDelta::collect(&head, Since::Seq(1), &leaves, usize::MAX, |_| {
        Some(entry.clone())
    });
    let bytes = Announcement::Change(delta.unwrap()).encode();
    assert!(stores(&outputs(
        &mut engine,
        Input::Gossip {
            peer: MEMBER,
            token: 1,
            bytes
        }
    )));
}

#[test]
fn only_the_sender_of_a_misfit_is_asked_for_the_whole_catalog() {
    let (mut engine, mut county) = engine_with_catalog();
    let head = county.publish(vec![put("recall", "text")]);
    let (_, request) = pull(&announce(&mut engine, GUEST, &head)).unwrap();
    offer(&mut engine, MEMBER, &head);
    answer(&mut engine, 0, request, &head_frame(&head, 1));
    answer(&mut engine, 0, request, &Response::End);

    let next = finish(&mut engine, 0, &head, StoreOutcome::RootMismatch);
    assert!(matches!(
        requests(&next)[..],
        [(MEMBER, Request::Delta { since: Some(_), .. })]
    ));

    let last = answer(
        &mut engine,
        RETRY_MS_MIN,
        pull(&next).unwrap().1,
        &Response::Absent,
    );
    assert!(matches!(
        requests(&last)[..],
        [(GUEST, Request::Delta { since: None, .. })]
    ));
}

#[test]
fn repeated_bytes_count_against_their_sender() {
    let (mut engine, mut county) = engine_with_catalog();
    let Change::Put { slug, kind, entry } = put("entry-0", &"x".repeat(10_000)) else {
        unreachable!()
    };
    let old_leaves = vec![Leaf::live(slug, kind, 1, &entry); 200];

    // The guest answers each request for a change with the whole catalog, until that is refused.
    for number in 1..40 {
        let now = number * LATE_MS;
        outputs_at(&mut engine, now, Input::DeadlineReached);
        let head = county.publish(vec![put("news", &number.to_string())]);
        let (_, request) =
            pull(&announce(&mut engine, GUEST, &head)).expect("the publisher has quota left");
        answer(&mut engine, now, request, &head_frame(&head, 0));
        answer(
            &mut engine,
            now,
            request,
            &Response::Leaves(old_leaves.clone()),
        );
        for _ in 0..20 {
            answer(
                &mut engine,
                now,
                request,
                &Response::Entries(vec![entry.clone(); 10]),
            );
        }

        if !stores(&answer(&mut engine, now, request, &Response::End)) {
            assert!(number > 1);
            assert_eq!(pull(&offer(&mut engine, MEMBER, &head)).unwrap().0, MEMBER);
            return;
        }
        finish(&mut engine, now, &head, StoreOutcome::Stored(head.clone()));
    }
    panic!("the guest's bytes have no limit");
}
