//! Inline changes in gossip, and batch requests.

use std::sync::Arc;

use kreisnetz_catalog::{Chain, Change, Head, Leaf, Since, Terms};
use kreisnetz_entries::EntryKey;
use kreisnetz_identity::{PublisherId, Verified};
use kreisnetz_protocol::limits::{
    BATCH_CATALOGS_MAX, CATCH_UP_AFTER, CATCH_UP_NEWS_MS, CHANGE_BYTES_MAX, DELTAS_PER_TEN_SECONDS,
    FRAME_BYTES_MAX, IDLE_MS_MAX, LATE_MS,
};
use kreisnetz_protocol::{
    Announcement, BatchPart, Config, Engine, Input, Knowledge, Output, Reason, Request, RequestId,
    Response, ResponseFrames, SmallDelta, StoreOutcome, StoreRead, StreamToken, Verdict, View,
};
use kreisnetz_testkit::{County, network, put};
use proptest::prelude::*;
use serde_bytes::Bytes;

use crate::behaviour::{
    admission, connect, greeted, list, moment, outputs, outputs_at, requests, update,
};

const COESFELD: usize = 1;
const LOERRACH: usize = 2;

type Outputs = Vec<Output<usize>>;

/// A county with its newest head and the corresponding delta.
struct Published {
    county: County,
    head: Verified<Head>,
    delta: SmallDelta,
}

impl Published {
    fn by(mut county: County, text: &str) -> Self {
        let change = put("kuubu", text);
        let head = county.publish(vec![change.clone()]);
        let Change::Put { slug, kind, entry } = change else {
            unreachable!()
        };
        let leaves = [Leaf::live(slug, kind, head.seq, &entry)];
        let delta =
            SmallDelta::collect(&head, Since::Seq(head.seq - 1), &leaves, usize::MAX, |_| {
                Some(entry.clone())
            })
            .unwrap();
        Self {
            county,
            head,
            delta,
        }
    }

    fn message(&self) -> Vec<u8> {
        Announcement::Change(self.delta.clone()).encode()
    }

    fn part(&self) -> BatchPart {
        BatchPart {
            inception: Some(self.county.signer.identity().bytes().to_vec()),
            delta: Some(self.delta.clone()),
        }
    }

    fn stored(&self) -> Input<usize> {
        Input::Stored {
            publisher: self.head.publisher,
            outcome: StoreOutcome::Stored(self.head.clone()),
        }
    }
}

/// Returns a DEFLATE stream without compression (RFC 1951 §3.2.4).
fn stored_block(plain: &[u8]) -> Vec<u8> {
    let length = u16::try_from(plain.len()).unwrap();
    [
        &[1][..],
        &length.to_le_bytes(),
        &(!length).to_le_bytes(),
        plain,
    ]
    .concat()
}

fn change_message(stream: &[u8]) -> Vec<u8> {
    kreisnetz_cbor::encode(&(19, Bytes::new(stream)))
}

fn first_catalogs(count: usize, text: &str) -> Vec<Published> {
    let mut all: Vec<_> = (0..count)
        .map(|number| Published::by(County::new(number), text))
        .collect();
    all.sort_by_key(|published| published.head.publisher);
    all
}

fn ask(engine: &mut Engine<usize>, peer: usize, request: &Request) -> Outputs {
    outputs(
        engine,
        Input::Requested {
            peer,
            stream: StreamToken(1),
            request: request.encode(),
        },
    )
}

/// Returns an engine with the given catalogs and two peers.
fn uelzen(members: usize, held: &[Published]) -> Engine<usize> {
    let identities = held
        .iter()
        .map(|held| Arc::clone(held.county.signer.identity()));
    let heads = held.iter().map(|held| Arc::new(held.head.clone()));
    let mut engine = Engine::new(
        Config::new(network(), None, 1),
        View::new(
            Knowledge::new(network(), identities, heads, []),
            Arc::new(admission(0..members)),
        ),
        moment(0),
    );
    connect(&mut engine, COESFELD);
    connect(&mut engine, LOERRACH);
    engine
}

/// Returns an engine that stores one catalog, and an update to that catalog that the engine has not
/// seen yet.
fn before_a_change(text: &str) -> (Engine<usize>, Published) {
    let mut first = first_catalogs(1, "first");
    (
        uelzen(1, &first),
        Published::by(first.remove(0).county, text),
    )
}

fn hear(engine: &mut Engine<usize>, peer: usize, bytes: &[u8]) -> Outputs {
    outputs(
        engine,
        Input::Gossip {
            peer,
            token: peer as u64,
            bytes: bytes.to_vec(),
        },
    )
}

/// Responds with `frame` to the first request in `asked`.
fn answer(engine: &mut Engine<usize>, asked: &Outputs, frame: &Response) -> Outputs {
    let request: Option<RequestId> = asked.iter().find_map(|output| match output {
        Output::Request { request, .. } => Some(*request),
        _ => None,
    });
    outputs(
        engine,
        Input::Received {
            request: request.unwrap(),
            frame: frame.encode(),
        },
    )
}

/// Runs a reconciliation in which `peer` claims to have the catalogs in `all`.
fn compare(engine: &mut Engine<usize>, peer: usize, all: &[Published]) -> Outputs {
    let items: Vec<_> = all
        .iter()
        .map(|held| kreisnetz_catalog::FrontierItem::from_head(&held.head))
        .collect();
    list(engine, peer, &items)
}

fn batch_of(all: &[Published]) -> Request {
    Request::Batch(all.iter().map(|held| (held.head.publisher, None)).collect())
}

fn verdict(all: &Outputs) -> Option<Verdict> {
    all.iter().find_map(|output| match output {
        Output::Verdict { verdict, .. } => Some(*verdict),
        _ => None,
    })
}

fn announced(all: &Outputs) -> Vec<&[u8]> {
    all.iter()
        .filter_map(|output| match output {
            Output::Announce { bytes, .. } => Some(bytes.as_slice()),
            _ => None,
        })
        .collect()
}

fn stores(all: &Outputs) -> usize {
    all.iter()
        .filter(|output| matches!(output, Output::Store { .. }))
        .count()
}

fn offences(all: &Outputs) -> Vec<(usize, Reason)> {
    all.iter()
        .filter_map(|output| match output {
            Output::Offence { peer, offence } => Some((*peer, offence.reason)),
            _ => None,
        })
        .collect()
}

/// Asserts that the engine waits until exactly `millis`, and then relays only the head of `change`.
fn assert_head_alone(engine: &mut Engine<usize>, change: &Published, millis: u64) {
    assert_eq!(
        verdict(&outputs_at(engine, millis - 1, Input::DeadlineReached)),
        None
    );
    let due = outputs_at(engine, millis, Input::DeadlineReached);
    assert_replaced_by_head(&due, change);
}

fn assert_replaced_by_head(all: &Outputs, change: &Published) {
    assert!(matches!(verdict(all), Some(Verdict::Ignore(_))));
    assert_eq!(announced(all), [change.head.bytes()]);
}

#[test]
fn change_is_relayed_only_after_it_is_stored() {
    let (mut uelzen, change) = before_a_change("second");
    let heard = hear(&mut uelzen, COESFELD, &change.message());
    assert_eq!(
        (stores(&heard), requests(&heard), verdict(&heard)),
        (1, vec![], None)
    );
    assert!(outputs_at(&mut uelzen, 1_000, Input::DeadlineReached).is_empty());
    let stored = outputs(&mut uelzen, change.stored());
    assert_eq!(
        (verdict(&stored), announced(&stored)),
        (Some(Verdict::Accept), vec![])
    );
}

#[test]
fn rejects_decompression_bomb() {
    let (mut uelzen, change) = before_a_change(&"x".repeat(CHANGE_BYTES_MAX));
    assert!(change.message().len() < 1_000);
    assert_eq!(
        offences(&hear(&mut uelzen, COESFELD, &change.message())),
        [(COESFELD, Reason::Malformed)]
    );
}

#[test]
fn rejects_truncated_or_padded_deflate_stream() {
    let stream = stored_block(&kreisnetz_cbor::encode(&before_a_change("second").1.delta));
    let is_read = |stream: &[u8]| Announcement::decode(&change_message(stream)).is_ok();
    assert!(is_read(&stream));
    assert!(!is_read(&stream[..stream.len() - 1]));
    assert!(!is_read(&[&stream[..], &[0]].concat()));
}

#[test]
fn requests_missing_changes_after_a_gap() {
    let (mut uelzen, missed) = before_a_change("second");
    let change = Published::by(missed.county, "third");
    let heard = hear(&mut uelzen, COESFELD, &change.message());
    assert!(
        matches!(requests(&heard)[..], [(COESFELD, Request::Delta { since: Some(held), .. })] if held.seq == 1)
    );
    assert_replaced_by_head(&heard, &change);
}

#[test]
fn does_not_relay_blocked_entry() {
    let (mut uelzen, change) = before_a_change("second");
    let terms = Terms {
        name: "blocks".into(),
        blocked_entries: [EntryKey::new(
            change.head.publisher,
            "kuubu".parse().unwrap(),
        )]
        .into(),
        ..Terms::default()
    };
    let chain = Arc::new(Chain::found(network(), terms).unwrap());
    update(&mut uelzen, |view| view.charter = Some(chain));
    let heard = hear(&mut uelzen, COESFELD, &change.message());
    assert_eq!(stores(&heard), 0);
    assert_replaced_by_head(&heard, &change);
}

#[test]
fn paused_node_strips_deltas_from_relayed_announcements() {
    let (mut uelzen, change) = before_a_change("second");
    update(&mut uelzen, |view| view.is_intake_open = false);
    let heard = hear(&mut uelzen, COESFELD, &change.message());
    assert_eq!(stores(&heard), 0);
    assert_replaced_by_head(&heard, &change);
}

#[test]
fn forged_delta_is_not_relayed() {
    let (mut uelzen, change) = before_a_change("second");
    let empty =
        SmallDelta::collect(&change.head, Since::Seq(1), &[], usize::MAX, |_| None).unwrap();
    hear(&mut uelzen, COESFELD, &Announcement::Change(empty).encode());
    hear(&mut uelzen, LOERRACH, &change.message());
    let refused = outputs(
        &mut uelzen,
        Input::Stored {
            publisher: change.head.publisher,
            outcome: StoreOutcome::RootMismatch,
        },
    );
    assert_replaced_by_head(&refused, &change);
    assert!(matches!(
        requests(&refused)[..],
        [(LOERRACH, Request::Delta { since: Some(_), .. })]
    ));
}

#[test]
fn rejects_change_with_missing_entry() {
    let (mut uelzen, change) = before_a_change("second");
    let leaf = Leaf::live("kuubu".parse().unwrap(), "asset".into(), 2, b"entry");
    let delta = kreisnetz_cbor::encode(&(Bytes::new(change.head.bytes()), 1, [leaf], [0; 0]));
    let bytes = change_message(&stored_block(&delta));
    assert_eq!(
        offences(&hear(&mut uelzen, COESFELD, &bytes)),
        [(COESFELD, Reason::Malformed)]
    );
}

#[test]
fn gossip_includes_the_delta_only_if_small() {
    for (bytes, is_gossiped) in [(2_000, true), (4_000, false)] {
        let (mut uelzen, change) = before_a_change(&"x".repeat(bytes));
        let published = Input::Published {
            head: change.head.clone(),
            change: Some(change.delta.clone()),
        };
        let expected = if is_gossiped {
            change.message()
        } else {
            change.head.bytes().to_vec()
        };
        assert_eq!(announced(&outputs(&mut uelzen, published)), [expected]);
    }
}

#[test]
fn catalogs_missing_from_a_batch_are_requested_again() {
    let mut uelzen = uelzen(20, &[]);
    let all = first_catalogs(20, "first");
    let asked = compare(&mut uelzen, COESFELD, &all);
    assert_eq!(requests(&asked), [(COESFELD, batch_of(&all))]);
    let mut parts: Vec<_> = all[..15].iter().map(Published::part).collect();
    parts[0].delta = None;
    let came = answer(&mut uelzen, &asked, &Response::Batch(parts));
    assert_eq!(stores(&came), 14);
    let alone = Request::Delta {
        publisher: all[0].head.publisher,
        since: None,
    };
    assert_eq!(requests(&came), [(COESFELD, alone)]);
    outputs_at(&mut uelzen, 1, Input::DeadlineReached);
    let rest = answer(&mut uelzen, &came, &Response::Absent);
    assert_eq!(requests(&rest), [(COESFELD, batch_of(&all[15..]))]);
}

#[test]
fn rest_of_a_full_frame_is_requested_in_parallel() {
    let mut uelzen = uelzen(20, &[]);
    let all = first_catalogs(20, &"x".repeat(15_000));
    let asked = compare(&mut uelzen, COESFELD, &all);
    let parts = all[..7].iter().map(Published::part).collect();
    answer(&mut uelzen, &asked, &Response::Batch(parts));
    let next = outputs_at(&mut uelzen, 1, Input::DeadlineReached);
    let batches = all[7..].chunks(7).map(|chunk| (COESFELD, batch_of(chunk)));
    assert_eq!(requests(&next), batches.collect::<Vec<_>>());
}

#[test]
fn invalid_batch_causes_only_one_penalty() {
    let all = first_catalogs(3, "first");
    let mut swapped = all[0].part();
    swapped.inception = all[1].part().inception;
    for (parts, reason) in [
        (vec![], Reason::UnexpectedResponse),
        (vec![all[0].part(); 4], Reason::UnexpectedResponse),
        (vec![swapped; 3], Reason::BadIdentity),
    ] {
        let mut uelzen = uelzen(3, &[]);
        let asked = compare(&mut uelzen, COESFELD, &all);
        assert!(requests(&compare(&mut uelzen, LOERRACH, &all)).is_empty());
        let came = answer(&mut uelzen, &asked, &Response::Batch(parts));
        assert_eq!(
            (stores(&came), offences(&came)),
            (0, vec![(COESFELD, reason)])
        );
        assert_eq!(requests(&came)[0].0, LOERRACH);
    }
}

#[test]
fn reassigns_batch_on_timeout_or_disconnect() {
    let all = first_catalogs(3, "first");
    for end in [
        Input::DeadlineReached,
        Input::Disconnected { peer: COESFELD },
    ] {
        let mut uelzen = uelzen(3, &[]);
        compare(&mut uelzen, COESFELD, &all);
        compare(&mut uelzen, LOERRACH, &all);
        let again = outputs_at(&mut uelzen, IDLE_MS_MAX, end);
        assert_eq!(requests(&again), [(LOERRACH, batch_of(&all))]);
    }
}

#[test]
fn requests_are_still_batched_after_non_member_timeouts() {
    let first = first_catalogs(16, "first");
    let mut uelzen = uelzen(16, &first);
    let changes: Vec<_> = first
        .into_iter()
        .map(|held| Published::by(held.county, "second"))
        .collect();
    let (honest, bait) = changes.split_at(2);
    for (guest, pair) in (100..).zip(bait.chunks(2)) {
        connect(&mut uelzen, guest);
        let asked = compare(&mut uelzen, guest, pair);
        assert!(matches!(requests(&asked)[..], [(_, Request::Batch(_))]));
    }
    outputs_at(&mut uelzen, IDLE_MS_MAX, Input::DeadlineReached);
    let asked = compare(&mut uelzen, COESFELD, honest);
    assert!(matches!(
        requests(&asked)[..],
        [(COESFELD, Request::Batch(_))]
    ));
}

#[test]
fn first_catalogs_are_told_later_if_many_are_missing() {
    for (members, news) in [
        (CATCH_UP_AFTER, vec![COESFELD, LOERRACH]),
        (2 * CATCH_UP_AFTER, vec![]),
    ] {
        let mut uelzen = uelzen(members, &[]);
        let all = first_catalogs(5, "first");
        let asked = compare(&mut uelzen, COESFELD, &all);
        let parts = all.iter().map(Published::part).collect();
        answer(&mut uelzen, &asked, &Response::Batch(parts));

        let stored: Outputs = all
            .iter()
            .flat_map(|published| outputs(&mut uelzen, published.stored()))
            .collect();
        assert_eq!(greeted(&stored), news, "one greeting for the whole batch");
        assert!(announced(&stored).is_empty());

        let later = outputs_at(&mut uelzen, CATCH_UP_NEWS_MS, Input::DeadlineReached);
        assert_eq!([news, greeted(&later)].concat(), [COESFELD, LOERRACH]);
    }
}

#[test]
fn missing_catalogs_are_requested_from_another_peer() {
    let mut uelzen = uelzen(9, &[]);
    let all = first_catalogs(9, "first");
    let asked = compare(&mut uelzen, COESFELD, &all);
    compare(&mut uelzen, LOERRACH, &all);
    let came = answer(
        &mut uelzen,
        &asked,
        &Response::Batch(vec![BatchPart::default()]),
    );
    assert!(requests(&came).contains(&(LOERRACH, batch_of(&all[1..]))));
}

/// Returns an engine that is waiting for a batch of two changes. Also returns the engine's outputs
/// and the two changes.
fn awaiting_two_changes() -> (Engine<usize>, Outputs, Vec<Published>) {
    let first = first_catalogs(2, "first");
    let mut uelzen = uelzen(2, &first);
    let changes: Vec<_> = first
        .into_iter()
        .map(|held| Published::by(held.county, "second"))
        .collect();
    let asked = compare(&mut uelzen, COESFELD, &changes);
    assert!(matches!(requests(&asked)[..], [(_, Request::Batch(_))]));
    (uelzen, asked, changes)
}

#[test]
fn outdated_batch_response_is_not_penalised() {
    let (mut uelzen, asked, mut changes) = awaiting_two_changes();
    hear(&mut uelzen, COESFELD, &changes[0].message());
    outputs(&mut uelzen, changes[0].stored());
    let mut third = Published::by(changes.remove(0).county, "third");
    third.delta =
        SmallDelta::collect(&third.head, Since::Seq(1), &[], usize::MAX, |_| None).unwrap();
    let came = answer(
        &mut uelzen,
        &asked,
        &Response::Batch(vec![third.part(), changes[0].part()]),
    );
    assert_eq!((stores(&came), offences(&came)), (1, vec![]));
}

#[test]
fn handles_gossip_while_batch_request_is_pending() {
    let (mut uelzen, _, changes) = awaiting_two_changes();
    let heard = hear(&mut uelzen, LOERRACH, changes[0].head.bytes());
    assert!(matches!(
        requests(&heard)[..],
        [(LOERRACH, Request::Delta { .. })]
    ));
}

#[test]
fn announcement_is_relayed_even_if_storage_hangs() {
    let (mut uelzen, change) = before_a_change("second");
    hear(&mut uelzen, COESFELD, &change.message());
    assert_head_alone(&mut uelzen, &change, LATE_MS);
}

/// Returns the parts of a batch response, or an empty list if the request is refused.
fn served(
    engine: &mut Engine<usize>,
    publisher: PublisherId,
    delta: &SmallDelta,
) -> Vec<BatchPart> {
    let request = Request::Batch(vec![(publisher, None); BATCH_CATALOGS_MAX]);
    let Output::Serve {
        reading: StoreRead::Batch(reads),
        ..
    } = ask(engine, COESFELD, &request).remove(0)
    else {
        return Vec::new();
    };
    let frames = ResponseFrames::batch(reads, |_, _| Some(delta.clone()));
    assert!(frames[0].len() <= FRAME_BYTES_MAX);
    let Ok(Response::Batch(parts)) = Response::decode(&frames[0]) else {
        unreachable!()
    };
    parts
}

#[test]
fn batched_catalog_requests_are_rate_limited() {
    let held = first_catalogs(1, "first");
    let mut uelzen = uelzen(1, &held);
    let parts: Vec<_> = (0..20)
        .flat_map(|_| served(&mut uelzen, held[0].head.publisher, &held[0].delta))
        .collect();
    assert_eq!(parts, vec![held[0].part(); DELTAS_PER_TEN_SECONDS as usize]);
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(32))]

    #[test]
    fn batch_response_fits_in_one_frame(bytes in 0_usize..32_000) {
        let (mut uelzen, change) = before_a_change(&"x".repeat(bytes));
        prop_assert!(served(&mut uelzen, change.head.publisher, &change.delta).len() >= 7);
    }

    #[test]
    fn any_decodable_announcement_survives_a_round_trip(place: prop::sample::Index, byte: u8) {
        let mut bytes = first_catalogs(1, "first")[0].message();
        *place.get_mut(&mut bytes) = byte;
        if let Ok(announcement) = Announcement::decode(&bytes) {
            let again = announcement.encode();
            prop_assert_eq!(Announcement::decode(&again).unwrap(), announcement);
        }
    }
}
