//! Basic behaviour of a single engine.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use kreisnetz_catalog::{Admission, FrontierItem, Head, fingerprint};
use kreisnetz_identity::{NetworkId, PublisherId, Timestamp, Verified};
use kreisnetz_protocol::{
    Buckets, Config, Engine, Hello, Input, Knowledge, Moment, Output, Reason, Request, RequestId,
    Response, ResponseFrames, StoreOutcome, StreamToken, Verdict, View,
};
use kreisnetz_testkit::{County, START, network, put};

pub(crate) const UELZEN: usize = 0;
pub(crate) const COESFELD: usize = 1;
pub(crate) const LOERRACH: usize = 2;

pub(crate) fn admission(numbers: impl IntoIterator<Item = usize>) -> Admission {
    let id = |number| County::new(number).publisher();
    Admission::starting_from(numbers.into_iter().map(id))
}

fn uelzen() -> Engine<usize> {
    engine_of(&County::new(UELZEN))
}

/// Creates an engine for `county` in a network of three members.
pub(crate) fn engine_of(county: &County) -> Engine<usize> {
    let identities =
        [UELZEN, COESFELD, LOERRACH].map(|number| County::new(number).identity().clone());
    Engine::new(
        Config::new(network(), Some(county.signer.delegation().clone()), 1),
        View::new(
            Knowledge::new(network(), identities, [], []),
            Arc::new(admission(0..3)),
        ),
        moment(0),
    )
}

/// Returns the time `millis` after the start of the test.
pub(crate) fn moment(millis: u64) -> Moment {
    Moment {
        millis,
        wall: START.plus(millis / 1_000),
    }
}

fn coesfeld() -> County {
    County::new(COESFELD)
}

pub(crate) fn outputs(engine: &mut Engine<usize>, input: Input<usize>) -> Vec<Output<usize>> {
    outputs_at(engine, 0, input)
}

pub(crate) fn outputs_at(
    engine: &mut Engine<usize>,
    millis: u64,
    input: Input<usize>,
) -> Vec<Output<usize>> {
    engine.handle(moment(millis), input);
    std::iter::from_fn(|| engine.next_output()).collect()
}

pub(crate) fn gossip(
    engine: &mut Engine<usize>,
    peer: usize,
    bytes: &[u8],
) -> (Verdict, Vec<Output<usize>>) {
    let all = outputs(
        engine,
        Input::Gossip {
            peer,
            token: 1,
            bytes: bytes.to_vec(),
        },
    );
    let verdict = all.iter().find_map(|output| {
        if let Output::Verdict { verdict, .. } = output {
            Some(*verdict)
        } else {
            None
        }
    });
    (verdict.expect("every message gets a verdict"), all)
}

pub(crate) fn requests(outputs: &[Output<usize>]) -> Vec<(usize, Request)> {
    let of = |output: &Output<usize>| match output {
        Output::Request { peer, bytes, .. } => Some((*peer, Request::decode(bytes).unwrap())),
        _ => None,
    };
    outputs.iter().filter_map(of).collect()
}

pub(crate) fn connect(engine: &mut Engine<usize>, peer: usize) {
    outputs(
        engine,
        Input::Connected {
            peer,
            outbound: false,
        },
    );
}

/// Sends the engine a view of what it holds and of its members, after `change` has completed it.
pub(crate) fn update(
    engine: &mut Engine<usize>,
    change: impl FnOnce(&mut View<usize>),
) -> Vec<Output<usize>> {
    let mut view = View::new(engine.knowledge().clone(), engine.sync_status().admission);
    change(&mut view);
    outputs(engine, Input::View(Box::new(view)))
}

/// Stores a catalog that did not come from a peer.
pub(crate) fn import(engine: &mut Engine<usize>, head: &Verified<Head>) -> Vec<Output<usize>> {
    let identities = engine.identity(&head.publisher).cloned();
    let knowledge = Knowledge::new(network(), identities, [Arc::new(head.clone())], []);
    update(engine, |view| view.knowledge = knowledge)
}

/// Returns the greeting of a peer that lists `items`.
pub(crate) fn hello_of(items: &[FrontierItem]) -> Hello {
    Hello {
        network: Hello::network_prefix(&network()),
        fingerprint: fingerprint(items),
        count: items.len() as u64,
        charter: None,
    }
}

/// Delivers the greeting of a peer that lists `items`.
pub(crate) fn greet(
    engine: &mut Engine<usize>,
    peer: usize,
    items: &[FrontierItem],
) -> Vec<Output<usize>> {
    let greeting = Input::Requested {
        peer,
        stream: StreamToken(1),
        request: Request::Hello(hello_of(items)).encode(),
    };
    outputs(engine, greeting)
}

/// Lets `peer` greet the engine, and answers its request with the list `items`.
pub(crate) fn list(
    engine: &mut Engine<usize>,
    peer: usize,
    items: &[FrontierItem],
) -> Vec<Output<usize>> {
    let asked = greet(engine, peer, items);
    let (_, request) = find(&asked, |request| *request == Request::Frontier).expect("a list");
    let frames = ResponseFrames::frontier(items).into_iter();
    frames
        .flat_map(|frame| outputs(engine, Input::Received { request, frame }))
        .collect()
}

/// Returns the peer and the ID of the first request that `is_wanted`.
pub(crate) fn find(
    outputs: &[Output<usize>],
    is_wanted: impl Fn(&Request) -> bool,
) -> Option<(usize, RequestId)> {
    outputs.iter().find_map(|output| match output {
        Output::Request {
            peer,
            request,
            bytes,
        } if is_wanted(&Request::decode(bytes).unwrap()) => Some((*peer, *request)),
        _ => None,
    })
}

/// Returns the peers that are greeted.
pub(crate) fn greeted(outputs: &[Output<usize>]) -> Vec<usize> {
    let all = requests(outputs).into_iter();
    all.filter(|(_, request)| matches!(request, Request::Hello(_)))
        .map(|(peer, _)| peer)
        .collect()
}

fn first_head(county: &mut County) -> Verified<Head> {
    county.publish(vec![put("kuubu", "kuubu")])
}

#[test]
fn duplicate_announcements_cause_only_one_download() {
    let mut engine = uelzen();
    let mut coesfeld = coesfeld();
    connect(&mut engine, COESFELD);
    connect(&mut engine, LOERRACH);
    let head = first_head(&mut coesfeld);
    let (verdict, first) = gossip(&mut engine, COESFELD, head.bytes());
    assert_eq!(verdict, Verdict::Accept);
    assert_eq!(
        requests(&first),
        [(
            COESFELD,
            Request::Delta {
                publisher: coesfeld.publisher(),
                since: None
            }
        )]
    );
    let (verdict, second) = gossip(&mut engine, LOERRACH, head.bytes());
    assert_eq!(verdict, Verdict::Accept, "the verdict is cached");
    assert!(
        requests(&second).is_empty(),
        "one fetch per county at a time"
    );
}

#[test]
fn no_catalog_is_requested_while_fetching_is_paused() {
    let mut engine = uelzen();
    let mut coesfeld = coesfeld();
    connect(&mut engine, COESFELD);
    update(&mut engine, |view| view.is_intake_open = false);
    let (verdict, all) = gossip(&mut engine, COESFELD, first_head(&mut coesfeld).bytes());
    assert_eq!(
        (verdict, requests(&all)),
        (Verdict::Accept, vec![]),
        "the head is still relayed"
    );
    let resumed = update(&mut engine, |view| view.is_intake_open = true);
    assert_eq!(
        requests(&resumed),
        [(
            COESFELD,
            Request::Delta {
                publisher: coesfeld.publisher(),
                since: None
            }
        )]
    );
}

#[test]
fn penalises_peer_for_gossip_with_invalid_signature() {
    let mut engine = uelzen();
    let mut coesfeld = coesfeld();
    let mut bytes = first_head(&mut coesfeld).bytes().to_vec();
    *bytes.last_mut().unwrap() ^= 1;
    let (verdict, all) = gossip(&mut engine, LOERRACH, &bytes);
    assert_eq!(verdict, Verdict::Reject(Reason::BadSignature));
    let blamed = all.iter().any(|output| matches!(output, Output::Offence { peer: LOERRACH, offence } if offence.points == 50));
    assert!(blamed, "{all:?}");
}

#[test]
fn rejects_gossip_from_another_network() {
    let other = NetworkId::derive("another", &[7; 16]);
    assert_ne!(
        County::in_network(COESFELD, other).publisher(),
        County::new(COESFELD).publisher(),
        "the network is in the inception"
    );
    let mut engine = uelzen();
    let mut coesfeld = coesfeld();
    let head = first_head(&mut coesfeld);
    let mut elsewhere: Engine<usize> = Engine::new(
        Config::new(other, None, 1),
        View::new(Knowledge::empty(other), Arc::new(admission(0..3))),
        moment(0),
    );
    let all = outputs(
        &mut elsewhere,
        Input::Gossip {
            peer: 5,
            token: 1,
            bytes: head.bytes().to_vec(),
        },
    );
    assert!(all.iter().any(|output| matches!(
        output,
        Output::Verdict {
            verdict: Verdict::Reject(Reason::WrongNetwork),
            ..
        }
    )));
    assert_eq!(gossip(&mut engine, 5, head.bytes()).0, Verdict::Accept);
}

#[test]
fn ignores_non_member_announcement_without_penalty() {
    let mut engine = uelzen();
    let mut stranger = County::new(40);
    let (verdict, all) = gossip(&mut engine, COESFELD, first_head(&mut stranger).bytes());
    assert_eq!(verdict, Verdict::Ignore(Reason::Unadmitted));
    assert!(
        !all.iter()
            .any(|output| matches!(output, Output::Offence { .. }))
    );
}

#[test]
fn accepts_any_timestamp() {
    for issued in [0, u64::MAX] {
        let head = coesfeld().forge(|head| head.issued = Timestamp::from_seconds(issued));
        assert_eq!(gossip(&mut uelzen(), COESFELD, &head).0, Verdict::Accept);
    }
}

#[test]
fn gossip_is_rate_limited() {
    let mut engine = uelzen();
    let mut coesfeld = coesfeld();
    connect(&mut engine, COESFELD);
    let verdicts: Vec<Verdict> = (0..12)
        .map(|number| {
            let head = coesfeld.publish(vec![put("kuubu", &format!("kuubu {number}"))]);
            gossip(&mut engine, COESFELD, head.bytes()).0
        })
        .collect();
    assert_eq!(
        verdicts
            .iter()
            .filter(|verdict| **verdict == Verdict::Accept)
            .count(),
        10
    );
    assert_eq!(verdicts[11], Verdict::Ignore(Reason::Rate));
}

#[test]
fn nodes_with_identical_state_reconcile_in_one_round_trip() {
    let mut engine = uelzen();
    let sent = outputs(
        &mut engine,
        Input::Connected {
            peer: COESFELD,
            outbound: true,
        },
    );
    let Some(Output::Request { request, bytes, .. }) = sent.first() else {
        panic!("a greeting: {sent:?}")
    };
    let Request::Hello(hello) = Request::decode(bytes).unwrap() else {
        panic!("a greeting")
    };

    let mut other = uelzen();
    let answer = outputs(
        &mut other,
        Input::Requested {
            peer: 0,
            stream: StreamToken(1),
            request: bytes.clone(),
        },
    );
    let Some(Output::Respond { frames, .. }) = answer.first() else {
        panic!("an answer: {answer:?}")
    };
    assert_eq!(
        Response::decode(&frames[0]).unwrap(),
        Response::Hello(hello)
    );
    assert_eq!(requests(&answer), [], "no request is needed");

    let done = outputs(
        &mut engine,
        Input::Received {
            request: *request,
            frame: frames[0].clone(),
        },
    );
    assert!(requests(&done).is_empty());
    assert!(done.iter().any(|output| matches!(
        output,
        Output::Notice(kreisnetz_protocol::Notice::Reconciled {
            behind: 0,
            ahead: 0,
            ..
        })
    )));
}

#[test]
fn request_flood_is_throttled_and_then_penalised() {
    let mut engine = uelzen();
    let ask = |engine: &mut Engine<usize>| {
        outputs(
            engine,
            Input::Requested {
                peer: COESFELD,
                stream: StreamToken(1),
                request: Request::Frontier.encode(),
            },
        )
    };
    let answers: Vec<Vec<Output<usize>>> = (0..200).map(|_| ask(&mut engine)).collect();
    let busy = |all: &[Output<usize>]| matches!(all, [.., Output::Respond { frames, .. }] if matches!(Response::decode(&frames[0]), Ok(Response::Busy(_))));
    assert!(
        !busy(&answers[9]) && busy(&answers[10]),
        "ten within ten seconds"
    );
    assert!(
        answers[199]
            .iter()
            .any(|output| matches!(output, Output::Offence { .. }))
    );
}

#[test]
fn malformed_request_gets_response_and_penalty() {
    let mut engine = uelzen();
    let all = outputs(
        &mut engine,
        Input::Requested {
            peer: COESFELD,
            stream: StreamToken(1),
            request: vec![0xff; 20],
        },
    );
    assert!(
        all.iter()
            .any(|output| matches!(output, Output::Respond { .. })),
        "every stream gets a response"
    );
    assert!(
        all.iter()
            .any(|output| matches!(output, Output::Offence { peer: COESFELD, .. }))
    );
}

#[test]
fn unknown_catalog_is_reported_as_not_found() {
    let mut engine = uelzen();
    let ask = Request::Delta {
        publisher: PublisherId::from_bytes([9; 32]),
        since: Some((1, 4, Default::default()).into()),
    };
    let all = outputs(
        &mut engine,
        Input::Requested {
            peer: COESFELD,
            stream: StreamToken(1),
            request: ask.encode(),
        },
    );
    assert!(
        matches!(&all[..], [Output::Respond { frames, .. }] if Response::decode(&frames[0]) == Ok(Response::Absent))
    );
}

/// Reports to the engine that this head's catalog was stored.
pub(crate) fn store(engine: &mut Engine<usize>, head: &Verified<Head>) {
    outputs(
        engine,
        Input::Stored {
            publisher: head.publisher,
            outcome: StoreOutcome::Stored(head.clone()),
        },
    );
}

#[test]
fn repeated_stale_announcement_is_examined_only_once() {
    let mut engine = uelzen();
    let mut coesfeld = coesfeld();
    let first = coesfeld.publish(vec![put("kuubu", "kuubu")]);
    let second = coesfeld.publish(vec![put("huhu", "huhu")]);
    store(&mut engine, &second);
    let (verdict, all) = gossip(&mut engine, LOERRACH, first.bytes());
    assert_eq!(verdict, Verdict::Ignore(Reason::Old));
    assert!(all.iter().any(|output| matches!(output, Output::Examine { peer: LOERRACH, head } if head.digest() == first.digest())));
    let (_, again) = gossip(&mut engine, LOERRACH, first.bytes());
    assert!(
        !again
            .iter()
            .any(|output| matches!(output, Output::Examine { .. })),
        "the same bytes are looked up once"
    );
}

/// Creates an engine with one head for each of `count` counties. It is Uelzen's.
fn holding(count: usize) -> Engine<usize> {
    let mut counties: Vec<County> = (0..count).map(County::new).collect();
    let heads: Vec<_> = counties
        .iter_mut()
        .map(|county| Arc::new(county.publish(vec![put("county", "Landkreis")])))
        .collect();
    let admission = admission(0..count);
    let knowledge = Knowledge::new(
        network(),
        counties
            .iter()
            .map(|county| county.signer.identity().clone()),
        heads,
        [],
    );
    Engine::new(
        Config::new(
            network(),
            Some(counties[UELZEN].signer.delegation().clone()),
            1,
        ),
        View::new(knowledge, Arc::new(admission)),
        moment(0),
    )
}

#[test]
fn large_networks_exchange_only_the_differing_and_the_own_bucket() {
    const COUNT: usize = 400;
    let mut ahead = holding(COUNT);
    let mut behind = holding(COUNT);
    let newer = {
        let mut county = County::new(7);
        county.publish(vec![put("county", "Landkreis")]);
        county.publish(vec![put("county", "Kreis")])
    };
    store(&mut ahead, &newer);
    let mut to_send = outputs(
        &mut behind,
        Input::Connected {
            peer: 1,
            outbound: true,
        },
    );
    let mut trips = 0;
    let mut bytes = 0;
    let mut asked = Vec::new();
    while let Some((id, request)) = to_send.iter().find_map(|output| match output {
        Output::Request { request, bytes, .. } => Some((*request, bytes.clone())),
        _ => None,
    }) {
        asked.push(Request::decode(&request).unwrap());
        if matches!(asked.last(), Some(Request::Delta { .. })) {
            break;
        }
        trips += 1;
        bytes += request.len();
        let answer = outputs(
            &mut ahead,
            Input::Requested {
                peer: 0,
                stream: StreamToken(trips),
                request,
            },
        );
        let Some(Output::Respond { frames, .. }) = answer.first() else {
            panic!("an answer: {answer:?}")
        };
        bytes += frames.iter().map(Vec::len).sum::<usize>();
        to_send = frames
            .iter()
            .flat_map(|frame| {
                outputs(
                    &mut behind,
                    Input::Received {
                        request: id,
                        frame: frame.clone(),
                    },
                )
            })
            .collect();
    }
    assert_eq!(trips, 3, "{asked:?}");
    let bucket = |number| County::new(number).publisher().as_bytes()[0];
    let expected: Buckets = [7, UELZEN].map(bucket).into_iter().collect();
    assert!(
        matches!(asked[..], [Request::Hello(_), Request::Fingerprints, Request::Lists(buckets), Request::Delta { .. }] if buckets == expected),
        "{asked:?}"
    );
    assert!(
        bytes < 7_000,
        "the plain list would be {} bytes, this was {bytes}",
        COUNT * 121
    );
}

#[test]
fn short_list_is_requested_whole_in_a_large_network() {
    let mut engine = holding(kreisnetz_protocol::limits::PLAIN_LIST_MAX + 1);
    connect(&mut engine, COESFELD);
    let asked = greet(&mut engine, COESFELD, &[]);
    assert_eq!(requests(&asked), [(COESFELD, Request::Frontier)]);
}

#[test]
fn catalog_import_ends_the_need() {
    let mut engine = uelzen();
    connect(&mut engine, LOERRACH);
    let head = first_head(&mut coesfeld());
    gossip(&mut engine, LOERRACH, head.bytes());
    assert_eq!(engine.lag(), 1);

    import(&mut engine, &head);
    assert_eq!(
        engine.frontier().position(&head.publisher),
        Some(head.position())
    );
    assert_eq!(engine.lag(), 0);
}

/// Returns an engine that a peer has asked for a catalog it is still fetching. Also returns that
/// catalog's head.
fn asked_too_early() -> (Engine<usize>, Verified<Head>) {
    let mut engine = uelzen();
    let mut coesfeld = coesfeld();
    connect(&mut engine, COESFELD);
    let head = first_head(&mut coesfeld);
    gossip(&mut engine, COESFELD, head.bytes());
    let ask = Request::Delta {
        publisher: head.publisher,
        since: None,
    };
    let all = outputs(
        &mut engine,
        Input::Requested {
            peer: LOERRACH,
            stream: StreamToken(9),
            request: ask.encode(),
        },
    );
    assert!(
        !all.iter()
            .any(|output| matches!(output, Output::Respond { .. } | Output::Serve { .. })),
        "not yet: {all:?}"
    );
    (engine, head)
}

#[test]
fn pending_request_is_answered_when_catalog_arrives() {
    let (mut engine, head) = asked_too_early();
    let stored = Input::Stored {
        publisher: head.publisher,
        outcome: StoreOutcome::Stored(head),
    };
    let all = outputs(&mut engine, stored);
    assert!(
        all.iter().any(|output| matches!(
            output,
            Output::Serve {
                stream: StreamToken(9),
                ..
            }
        )),
        "{all:?}"
    );
}

#[test]
fn importing_a_catalog_answers_pending_requests() {
    let (mut engine, head) = asked_too_early();
    let all = import(&mut engine, &head);
    assert!(
        all.iter().any(|output| matches!(
            output,
            Output::Serve {
                stream: StreamToken(9),
                ..
            }
        )),
        "{all:?}"
    );
}

#[test]
fn mutual_requests_do_not_deadlock() {
    let (mut engine, head) = asked_too_early();
    let ask = Request::Delta {
        publisher: head.publisher,
        since: None,
    };
    let all = outputs(
        &mut engine,
        Input::Requested {
            peer: COESFELD,
            stream: StreamToken(10),
            request: ask.encode(),
        },
    );
    let absent = |frames: &[Vec<u8>]| Response::decode(&frames[0]) == Ok(Response::Absent);
    assert!(all.iter().any(|output| matches!(output, Output::Respond { stream: StreamToken(10), frames } if absent(frames))), "{all:?}");
}

#[test]
fn deferred_request_times_out_with_not_found() {
    let (mut engine, _) = asked_too_early();
    let all = outputs_at(
        &mut engine,
        kreisnetz_protocol::limits::PARKED_MS_MAX,
        Input::DeadlineReached,
    );
    let absent = |frames: &[Vec<u8>]| Response::decode(&frames[0]) == Ok(Response::Absent);
    assert!(all.iter().any(|output| matches!(output, Output::Respond { stream: StreamToken(9), frames } if absent(frames))), "{all:?}");
}

/// Makes an engine follow `publisher`, whose node is `peer`.
fn follow(view: &mut View<usize>, publisher: PublisherId, peer: usize) {
    view.followed = BTreeMap::from([(publisher, BTreeSet::from([peer]))]);
}

#[test]
fn dials_followed_publishers_in_every_round() {
    let dials =
        |outputs: Vec<Output<usize>>| matches!(outputs[..], [Output::Connect { peer: COESFELD }]);
    let mut engine = uelzen();
    let publisher = coesfeld().publisher();
    assert!(dials(update(&mut engine, |view| follow(
        view, publisher, COESFELD
    ))));

    for round in 1..=5 {
        let now = round * kreisnetz_protocol::limits::ROUND_MS;
        assert!(dials(outputs_at(&mut engine, now, Input::DeadlineReached)));
    }
}

#[test]
fn prioritises_catalogs_of_followed_publishers() {
    let heads = [COESFELD, LOERRACH].map(|number| first_head(&mut County::new(number)));
    for followed in &heads {
        let mut engine = uelzen();
        connect(&mut engine, 9);
        update(&mut engine, |view| view.is_intake_open = false);
        for head in &heads {
            gossip(&mut engine, 9, head.bytes());
        }

        let asked = update(&mut engine, |view| {
            follow(view, followed.publisher, COESFELD)
        });
        let first = Request::Delta {
            publisher: followed.publisher,
            since: None,
        };
        assert_eq!(requests(&asked)[0], (9, first));
    }
}
