//! What the engine records during a sync.

use std::sync::Arc;

use kreisnetz_catalog::{FrontierItem, Ranked};
use kreisnetz_protocol::{Engine, Input, Output, Request, Response, SyncCommand};
use kreisnetz_testkit::{County, put};

use crate::behaviour::{
    COESFELD, LOERRACH, UELZEN, admission, connect, engine_of, find, outputs, requests, update,
};

/// Starts a sync in which a peer offers the catalog of a non-member.
fn offered_stranger() -> (Engine<usize>, County) {
    let mut engine = engine_of(&County::new(UELZEN));
    let admission = Arc::new(admission([UELZEN, COESFELD]));
    update(&mut engine, |view| view.admission = admission);
    outputs(&mut engine, Input::Sync(SyncCommand::Start));
    let peer = COESFELD;
    let outbound = true;
    let sent = outputs(&mut engine, Input::Connected { peer, outbound });
    let greeting = sent.iter().find_map(|output| match output {
        Output::Request { request, bytes, .. } => match Request::decode(bytes) {
            Ok(Request::Hello(hello)) => Some((*request, hello)),
            _ => None,
        },
        _ => None,
    });
    let (request, mut hello) = greeting.unwrap();
    assert_eq!(engine.sync_status().awaited, 1);

    let mut loerrach = County::new(LOERRACH);
    let item = FrontierItem {
        publisher: loerrach.publisher(),
        rank: loerrach.publish(vec![put("kuubu", "kuubu")]).rank(),
        conflict: None,
    };
    hello.fingerprint = kreisnetz_catalog::fingerprint([&item]);
    let frame = Response::Hello(hello).encode();
    let sent = outputs(&mut engine, Input::Received { request, frame });
    let (_, request) = find(&sent, |request| *request == Request::Frontier).unwrap();
    for response in [Response::Frontier(vec![item]), Response::End] {
        let frame = response.encode();
        outputs(&mut engine, Input::Received { request, frame });
    }
    (engine, loerrach)
}

#[test]
fn fetches_catalog_after_its_publisher_becomes_a_member() {
    let (mut engine, loerrach) = offered_stranger();
    let publisher = loerrach.publisher();
    assert_eq!(engine.sync_status().peers[0].strangers, [publisher]);
    let admission = Arc::new(admission(0..3));
    let sent = update(&mut engine, |view| view.admission = admission);
    let since = None;
    assert!(requests(&sent).contains(&(COESFELD, Request::Delta { publisher, since })));
    assert_eq!(engine.sync_status().peers[0].members, [publisher]);
}

#[test]
fn disconnected_peer_remains_in_the_sync_status() {
    let (mut engine, loerrach) = offered_stranger();
    assert!(!engine.sync_status().peers[0].has_failed);
    outputs(&mut engine, Input::Disconnected { peer: COESFELD });
    let offer = &engine.sync_status().peers[0];
    assert!(offer.has_failed);
    assert_eq!(offer.strangers, [loerrach.publisher()]);
}

#[test]
fn sync_skips_inbound_connections_from_non_members() {
    let mut engine = engine_of(&County::new(UELZEN));
    connect(&mut engine, LOERRACH);
    let sent = outputs(&mut engine, Input::Sync(SyncCommand::Start));
    assert_eq!(requests(&sent), []);
    assert_eq!(engine.sync_status().awaited, 0);
}
