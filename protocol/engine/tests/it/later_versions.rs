//! Statements in a newer format carry no penalty, are pulled only once, and are counted only if a
//! member offers them.

use kreisnetz_catalog::{FrontierItem, Since};
use kreisnetz_identity::{Digest, PublisherId, cose};
use kreisnetz_protocol::{
    BatchPart, DeltaFrames, Engine, Input, Output, Reason, Request, Response, ResponseFrames,
    SmallDelta, Verdict, View,
};
use kreisnetz_testkit::{County, key, put};
use serde::{Deserialize, Serialize};
use serde_bytes::{ByteBuf, Bytes};

use crate::behaviour::{
    COESFELD, LOERRACH, UELZEN, connect, engine_of, gossip, list, outputs_at, requests, store,
    update,
};
use crate::forks::{answer, catalog_frames, offence};

const GUEST: usize = 9;

#[derive(Deserialize, Serialize)]
struct Later {
    v: u64,
    new: ByteBuf,
}

impl cose::Payload for Later {
    const DOMAIN: &'static str = "kreisnetz/later";
    const BYTES_MAX: usize = cose::STATEMENT_BYTES_MAX;
}

fn later(bytes: usize) -> Vec<u8> {
    let new = ByteBuf::from(vec![0; bytes]);
    cose::sign1(&Later { v: 3, new }, &key(1))
}

fn coesfeld() -> PublisherId {
    County::new(COESFELD).publisher()
}

/// Returns an engine that is connected to one member and one non-member.
fn uelzen() -> Engine<usize> {
    let mut engine = engine_of(&County::new(UELZEN));
    let owners = [(LOERRACH, County::new(LOERRACH).publisher())];
    let owners = owners.into_iter().collect();
    update(&mut engine, |view| view.owners = owners);
    connect(&mut engine, GUEST);
    connect(&mut engine, LOERRACH);
    engine
}

/// Runs a reconciliation with a peer that claims to have `heads`.
fn offer(
    engine: &mut Engine<usize>,
    peer: usize,
    heads: &[(PublisherId, &[u8])],
) -> Vec<Output<usize>> {
    let item = |(publisher, head): &(PublisherId, &[u8])| FrontierItem {
        publisher: *publisher,
        rank: (1, 1, Digest::of(head)).into(),
        conflict: None,
    };
    let mut items = heads.iter().map(item).collect::<Vec<_>>();
    items.sort_unstable();
    list(engine, peer, &items)
}

fn head_frame(head: &[u8]) -> Vec<Vec<u8>> {
    DeltaFrames::opening(head, Since::Start, &[])
}

fn is_stored(all: &[Output<usize>]) -> bool {
    all.iter()
        .any(|output| matches!(output, Output::Store { .. }))
}

#[test]
fn ignores_unknown_gossip_unless_oversized() {
    let message = |kind: u64| kreisnetz_cbor::encode(&(kind, Bytes::new(&[0; 60_000]), 0));
    for bytes in [later(65_000), message(99), message(19)] {
        let (verdict, all) = gossip(&mut uelzen(), GUEST, &bytes);
        assert_eq!(
            (verdict, all.len()),
            (Verdict::Ignore(Reason::UnknownVersion), 1)
        );
    }
    let (verdict, _) = gossip(&mut uelzen(), GUEST, &later(66_000));
    assert_eq!(verdict, Verdict::Reject(Reason::TooLarge));
}

#[test]
fn unknown_frames_are_skipped() {
    let mut engine = uelzen();
    let mut county = County::new(COESFELD);
    let head = county.publish(vec![put("kuubu", "kuubu")]);
    let (_, asked) = gossip(&mut engine, GUEST, head.bytes());
    let unknown = kreisnetz_cbor::encode(&(99, "new"));
    let frames = catalog_frames(&county).into_iter();
    let frames = frames.flat_map(|frame| [unknown.clone(), frame]).collect();
    assert!(is_stored(&answer(&mut engine, &asked, frames)));
}

#[test]
fn unsupported_update_is_not_requested_again() {
    let mut engine = uelzen();
    let head = later(65_000);
    let offered = [(coesfeld(), &head[..])];
    let asked = offer(&mut engine, GUEST, &offered);
    let all = answer(&mut engine, &asked, head_frame(&head));
    assert_eq!((offence(&all), engine.lag()), (None, 0));
    let later = outputs_at(&mut engine, 10_000, Input::DeadlineReached);
    assert_eq!(requests(&later), []);
    assert_eq!(engine.left_out(), 0);

    assert_eq!(requests(&offer(&mut engine, LOERRACH, &offered)), []);
    assert_eq!(engine.left_out(), 1);
    store(&mut engine, &County::new(COESFELD).head_at(2));
    assert_eq!(engine.left_out(), 0);
}

#[test]
fn retries_fetch_after_an_unreadable_response() {
    let mut engine = uelzen();
    let head = County::new(COESFELD).head_at(1);
    let (_, asked) = gossip(&mut engine, GUEST, head.bytes());
    answer(&mut engine, &asked, head_frame(&later(1)));
    let retried = requests(&outputs_at(&mut engine, 1_000, Input::DeadlineReached));
    let is_pull = |(peer, request): &(usize, Request)| {
        *peer == LOERRACH && matches!(request, Request::Delta { .. })
    };
    assert!(retried.iter().any(is_pull), "{retried:?}");
}

#[test]
fn skips_unsupported_update_in_a_batch() {
    let mut engine = uelzen();
    let mut loerrach = County::new(LOERRACH);
    let readable = loerrach.publish(vec![put("kuubu", "kuubu")]);
    let unreadable = later(1);
    let offered = [
        (coesfeld(), &unreadable[..]),
        (loerrach.publisher(), readable.bytes()),
    ];
    let asked = offer(&mut engine, LOERRACH, &offered);
    let [(_, Request::Batch(wanted))] = &requests(&asked)[..] else {
        panic!("{asked:?}")
    };
    let part = |(publisher, _): &(PublisherId, _)| {
        let row = kreisnetz_cbor::encode(&(Bytes::new(&unreadable), 0, [0; 0], [0; 0]));
        let delta = if *publisher == coesfeld() {
            kreisnetz_cbor::decode(&row, row.len()).ok()
        } else {
            SmallDelta::for_gossip(loerrach.update(), 0)
        };
        BatchPart {
            inception: None,
            delta,
        }
    };
    let frame = Response::Batch(wanted.iter().map(part).collect()).encode();
    let all = answer(&mut engine, &asked, vec![frame]);
    assert!(is_stored(&all));
    assert_eq!((offence(&all), requests(&all)), (None, vec![]));
    assert_eq!(engine.left_out(), 1);
}

#[test]
fn unsupported_identity_is_skipped_without_penalty() {
    let mut engine = uelzen();
    let inception = later(65_000);
    let want = |view: &mut View<usize>| {
        view.owners = [(LOERRACH, County::new(LOERRACH).publisher())]
            .into_iter()
            .collect();
        view.wanted_identities = vec![Digest::of(&inception).into()];
    };
    let asked = update(&mut engine, want);
    let all = answer(&mut engine, &asked, ResponseFrames::identity(&inception));
    assert_eq!((offence(&all), engine.left_out()), (None, 1));
    assert_eq!(requests(&all), []);
    assert_eq!(requests(&update(&mut engine, want)), []);

    update(&mut engine, |view| view.wanted_identities.clear());
    assert_eq!(engine.left_out(), 0);
}
