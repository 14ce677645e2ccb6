//! End-to-end tests of the network task and engine: replication and hostile peers.

use std::time::Duration;

use futures::FutureExt;
use kreisnetz_address::Contact;
use kreisnetz_protocol::{Request, Response};
use libp2p::swarm::SwarmEvent;
use tokio::time::{Instant, timeout};

use super::county::County;
use super::swarms::{Node, PATIENCE, peer_of, run_for, settings, topic, until};
use crate::behaviour::Event;
use crate::client::Client;
use crate::frames;
use crate::handle::{Link, NetworkEvent};
use crate::memory::NetworkMemory;
use crate::streams::{StreamEvent, SyncStream};
use crate::swarm::dial_rules;

#[tokio::test]
async fn replicates_published_catalog() {
    let uelzen = County::start("Uelzen", Vec::new());
    uelzen.publish(&["kuubu"], 300).await;
    let mut coesfeld = County::start("Coesfeld", vec![uelzen.contact().await]);
    coesfeld.replicated(uelzen.publisher(), 1).await;
    assert_eq!(
        coesfeld.holds(&uelzen.publisher()),
        uelzen.holds(&uelzen.publisher())
    );
    uelzen.publish(&["mobil"], 300).await;
    coesfeld.replicated(uelzen.publisher(), 2).await;
    assert_eq!(coesfeld.holds(&uelzen.publisher()).len(), 2);
    assert_eq!(coesfeld.handle.status().await.unwrap().publishers, 1);
}

#[tokio::test]
async fn compresses_only_for_a_peer_that_asks() {
    let uelzen = County::start("Uelzen", Vec::new());
    uelzen.publish(&["kuubu"], 30_000).await;
    let publisher = uelzen.publisher();
    let contact = uelzen.contact().await;
    let mut coesfeld = County::start("Coesfeld", vec![contact.clone()]);
    coesfeld.replicated(publisher, 1).await;
    let traffic = coesfeld.handle.status().await.unwrap().traffic;
    assert!(traffic.stream_in < 10_000, "{traffic:?}");

    let rules = dial_rules(&settings("Rostock", &[]));
    let mut client = Client::connect(&rules, contact.addresses()).await.unwrap();
    let request = Request::Delta {
        publisher,
        since: None,
    };
    let (_head, mut stream) = client.ask(&request.encode()).await.unwrap();
    let _leaves = client.next_frame(&mut stream).await.unwrap();
    let entries = client.next_frame(&mut stream).await.unwrap();
    assert_eq!(entries, Response::Entries(uelzen.holds(&publisher)));
}

#[tokio::test]
async fn replicates_multi_frame_catalog() {
    let uelzen = County::start("Uelzen", Vec::new());
    let slugs: Vec<String> = (0..1500).map(|number| format!("entry-{number}")).collect();
    let slugs: Vec<&str> = slugs.iter().map(String::as_str).collect();
    uelzen.publish(&slugs, 1_200).await;
    let mut coesfeld = County::start("Coesfeld", vec![uelzen.contact().await]);
    coesfeld.replicated(uelzen.publisher(), 1).await;
    assert_eq!(
        coesfeld.holds(&uelzen.publisher()),
        uelzen.holds(&uelzen.publisher())
    );
}

#[tokio::test]
async fn catalog_stays_available_after_publisher_stops() {
    let uelzen = County::start("Uelzen", Vec::new());
    let publisher = uelzen.publisher();
    uelzen.publish(&["kuubu"], 300).await;
    let mut coesfeld = County::start("Coesfeld", vec![uelzen.contact().await]);
    coesfeld.replicated(publisher, 1).await;
    uelzen.stop().await;
    let mut heidekreis = County::start("Heidekreis", vec![coesfeld.contact().await]);
    heidekreis.replicated(publisher, 1).await;
    assert_eq!(heidekreis.holds(&publisher).len(), 1);
}

#[tokio::test]
async fn new_node_replicates_all_catalogs_through_one_peer() {
    let mut coesfeld = County::start("Coesfeld", Vec::new());
    coesfeld.publish(&["baeder"], 300).await;
    let others = [
        County::start("Uelzen", vec![coesfeld.contact().await]),
        County::start("Rostock", vec![coesfeld.contact().await]),
    ];
    for other in &others {
        other.publish(&["kuubu", "mobil"], 300).await;
    }
    for _ in &others {
        coesfeld
            .until(|event| matches!(event, NetworkEvent::Replicated { .. }).then_some(()))
            .await;
    }
    let mut heidekreis = County::start("Heidekreis", vec![coesfeld.contact().await]);
    for _ in 0..3 {
        heidekreis
            .until(|event| matches!(event, NetworkEvent::Replicated { .. }).then_some(()))
            .await;
    }
    assert_eq!(heidekreis.identities(), 3);
}

#[tokio::test]
async fn replicates_through_common_neighbour() {
    let mut coesfeld = County::start("Coesfeld", Vec::new());
    let contact = coesfeld.contact().await;
    let mut uelzen = County::start("Uelzen", vec![contact.clone()]);
    let mut rostock = County::start("Rostock", vec![contact]);
    uelzen.connected().await;
    rostock.connected().await;
    uelzen.publish(&["kuubu"], 300).await;
    rostock.publish(&["hafen"], 300).await;
    rostock.replicated(uelzen.publisher(), 1).await;
    uelzen.replicated(rostock.publisher(), 1).await;
    for whose in [uelzen.publisher(), rostock.publisher()] {
        if coesfeld.holds(&whose).is_empty() {
            coesfeld.replicated(whose, 1).await;
        }
    }
}

#[tokio::test]
async fn node_reconnects_to_its_peers_after_restart() {
    let uelzen = County::start("Uelzen", Vec::new());
    let mut coesfeld = County::start("Coesfeld", vec![uelzen.contact().await]);
    coesfeld.connected().await;
    let member = (uelzen.contact().await.peer(), uelzen.publisher());
    coesfeld.set_owners([member].into_iter().collect()).await;
    let memory = coesfeld.stop().await;
    assert_eq!(memory.anchors.len(), 1);
    let kept = serde_json::to_string(&memory).unwrap();
    let memory: NetworkMemory = serde_json::from_str(&kept).unwrap();
    let mut again = County::start_with("Coesfeld", Vec::new(), memory);
    again.connected().await;
}

/// The crash is simulated by no longer polling the peer's swarm. As after a power loss, its
/// connection stays open.
#[tokio::test]
async fn gossip_resumes_after_peer_crashes_and_restarts() {
    let mut coesfeld = County::start("Coesfeld", Vec::new());
    let contact = coesfeld.contact().await;
    let mut before = Node::tcp("Uelzen");
    before.dial(contact.peer(), &contact.addresses()[0]);
    until(&mut [&mut before], |_, _, event| {
        matches!(event, SwarmEvent::ConnectionEstablished { .. }).then_some(())
    })
    .await;
    coesfeld.connected().await;

    let mut after = Node::tcp("Uelzen");
    after.dial(contact.peer(), &contact.addresses()[0]);
    until(&mut [&mut after], |_, _, event| match event {
        SwarmEvent::Behaviour(Event::Gossip(event)) => {
            matches!(*event, libp2p::gossipsub::Event::Subscribed { .. }).then_some(())
        }
        _ => None,
    })
    .await;
    drop(before);
}

/// Simulates a simultaneous dial by using two swarms with the same key.
#[tokio::test]
async fn sync_starts_after_both_sides_dial() {
    let mut dialled = Node::tcp("Uelzen");
    let address = dialled.address().await;
    let coesfeld = County::start("Coesfeld", vec![Contact::new(dialled.id(), vec![address])]);
    let contact = coesfeld.contact().await;
    let mut dialling = Node::tcp("Uelzen");
    dialling.dial(contact.peer(), &contact.addresses()[0]);
    until(&mut [&mut dialling], |_, _, event| {
        matches!(event, SwarmEvent::ConnectionEstablished { .. }).then_some(())
    })
    .await;
    until(&mut [&mut dialled, &mut dialling], |_, _, event| {
        matches!(
            event,
            SwarmEvent::Behaviour(Event::Stream(StreamEvent::Arrived { .. }))
        )
        .then_some(())
    })
    .await;

    // Only a connection that takes an outbound slot can be an anchor.
    let member = (dialled.id(), crate::test_peers::owner(dialled.id()));
    coesfeld.set_owners([member].into_iter().collect()).await;
    assert_eq!(coesfeld.stop().await.anchors().len(), 1);
}

/// A change between the first greeting and the subscription would reach the county in neither way.
#[tokio::test]
async fn dialled_peer_is_greeted_again_once_it_gossips() {
    let mut dialled = Node::tcp("Uelzen");
    let address = dialled.address().await;
    let _coesfeld = County::start("Coesfeld", vec![Contact::new(dialled.id(), vec![address])]);

    let (sender, mut greetings) = tokio::sync::mpsc::unbounded_channel();
    let mut nodes = [&mut dialled];
    let serving = until(&mut nodes, |_, _, event| {
        if let SwarmEvent::Behaviour(Event::Stream(StreamEvent::Arrived { stream, .. })) = event {
            tokio::spawn(echo_greeting(stream, sender.clone()));
        }
        None::<()>
    });
    tokio::select! {
        () = serving => {}
        () = async { greetings.recv().await; greetings.recv().await; } => {}
    }
}

async fn echo_greeting(mut stream: SyncStream, greeted: tokio::sync::mpsc::UnboundedSender<()>) {
    let soon = Instant::now() + PATIENCE;
    let frame = frames::read(&mut stream, 64 * 1024, soon).await.unwrap();
    if let Ok(Request::Hello(hello)) = Request::decode(&frame.unwrap()) {
        let response = Response::Hello(hello).encode();
        let _ = frames::write(&mut stream, &response, response.len(), soon).await;
        let _ = frames::finish(&mut stream, soon).await;
        let _ = greeted.send(());
    }
}

#[tokio::test]
async fn dropping_handle_stops_task() {
    let uelzen = County::start("Uelzen", Vec::new());
    assert_eq!(uelzen.release().await, NetworkMemory::default());
}

#[tokio::test]
async fn reports_peers_and_status() {
    let uelzen = County::start("Uelzen", Vec::new());
    let mut coesfeld = County::start("Coesfeld", vec![uelzen.contact().await]);
    coesfeld
        .until(|event| matches!(event, NetworkEvent::Reconciled { .. }).then_some(()))
        .await;
    let peers = coesfeld.handle.peers().await.unwrap();
    assert_eq!(peers.len(), 1);
    assert_eq!(peers[0].peer, peer_of("Uelzen"));
    assert!(
        matches!(peers[0].link, Link::Connected { .. }),
        "{:?}",
        peers[0].link
    );
    assert_eq!(peers[0].compared, Some((0, 0)));
    let status = coesfeld.handle.status().await.unwrap();
    assert_eq!((status.connected, status.known, status.lag), (1, 1, 0));
    assert_eq!(
        (status.reconciled_at, status.alone_for.is_some()),
        (None, true)
    );
    let owners = [(peer_of("Uelzen"), uelzen.publisher())].into_iter();
    coesfeld.set_owners(owners.collect()).await;
    let status = coesfeld.handle.status().await.unwrap();
    assert!(status.reconciled_at.is_some() && status.alone_for.is_none());
    assert_eq!(coesfeld.handle.reconcile_now().await.unwrap(), 1);

    coesfeld.handle.refuse(peer_of("Uelzen")).await.unwrap();
    coesfeld
        .until(|event| matches!(event, NetworkEvent::Disconnected { .. }).then_some(()))
        .await;
    assert_eq!(
        coesfeld.handle.peers().await.unwrap()[0].link,
        Link::Refused
    );
    assert!(
        coesfeld
            .handle
            .dial(uelzen.contact().await)
            .await
            .unwrap()
            .is_err()
    );
    coesfeld.handle.pardon(peer_of("Uelzen")).await.unwrap();
    assert_eq!(
        coesfeld.handle.dial(uelzen.contact().await).await.unwrap(),
        Ok(())
    );
    coesfeld.connected().await;
}

#[tokio::test]
async fn backs_off_from_offline_peer() {
    let absent = {
        let uelzen = County::start("Uelzen", Vec::new());
        let contact = uelzen.contact().await;
        uelzen.stop().await;
        contact
    };
    let coesfeld = County::start("Coesfeld", vec![absent]);
    let waiting = async {
        loop {
            let peers = coesfeld.handle.peers().await.unwrap();
            if matches!(peers[0].link, Link::Backoff { .. }) {
                return;
            }
            tokio::time::sleep(Duration::from_millis(20)).await;
        }
    };
    tokio::time::timeout(PATIENCE, waiting).await.unwrap();
}

async fn hostile(county: &County) -> Node {
    let mut hostile = Node::tcp("Hostile");
    let contact = county.contact().await;
    hostile.dial(contact.peer(), &contact.addresses()[0]);
    until(&mut [&mut hostile], |_, _, event| {
        matches!(event, SwarmEvent::ConnectionEstablished { .. }).then_some(())
    })
    .await;
    hostile
}

async fn open(hostile: &mut Node, county: &County) -> Option<SyncStream> {
    let peer = county.contact().await.peer();
    hostile.swarm.behaviour_mut().streams.open(peer).ok()?;
    until(&mut [hostile], |_, _, event| match event {
        SwarmEvent::Behaviour(Event::Stream(StreamEvent::Opened { stream, .. })) => {
            Some(Some(stream))
        }
        SwarmEvent::Behaviour(Event::Stream(StreamEvent::OpenFailed { .. })) => Some(None),
        _ => None,
    })
    .await
}

#[tokio::test]
async fn malformed_requests_lead_to_ban() {
    let mut uelzen = County::start("Uelzen", Vec::new());
    let mut hostile = hostile(&uelzen).await;
    let soon = || Instant::now() + PATIENCE;
    for number in 0..3 {
        let Some(mut stream) = open(&mut hostile, &uelzen).await else {
            break;
        };
        if number == 1 {
            // An oversized length prefix, with no body.
            let _ = futures::AsyncWriteExt::write_all(&mut stream, &u32::MAX.to_be_bytes()).await;
            let _ = futures::AsyncWriteExt::flush(&mut stream).await;
        } else {
            let _ = frames::write(&mut stream, &[0xff; 50], 100, soon()).await;
            let _ = frames::finish(&mut stream, soon()).await;
        }
        let _ = frames::read(&mut stream, 256 * 1024, soon()).await;
    }
    let refused = uelzen
        .until(|event| match event {
            NetworkEvent::PeerRefused { peer, .. } => Some(peer),
            _ => None,
        })
        .await;
    assert_eq!(refused, peer_of("Hostile"));
    let counters = uelzen.handle.status().await.unwrap().traffic;
    assert!(counters.bans == 1 && counters.rejections > 1);
    uelzen
        .until(|event| matches!(event, NetworkEvent::Disconnected { .. }).then_some(()))
        .await;
    let memory = uelzen.stop().await;
    assert_eq!(memory.standing.len(), 1);
}

#[tokio::test]
async fn rejects_malformed_gossip_messages() {
    let mut uelzen = County::start("Uelzen", Vec::new());
    let mut hostile = hostile(&uelzen).await;
    until(&mut [&mut hostile], |_, _, event| match event {
        SwarmEvent::Behaviour(Event::Gossip(event)) => {
            matches!(*event, libp2p::gossipsub::Event::Subscribed { .. }).then_some(())
        }
        _ => None,
    })
    .await;
    for forgery in [&b"no head 1"[..], b"no head 2", b"no head 3"] {
        hostile
            .swarm
            .behaviour_mut()
            .announce(&topic(), forgery.to_vec());
    }
    run_for(
        &mut [&mut hostile],
        Duration::from_millis(500),
        |_, _, _| {},
    )
    .await;
    let reason = uelzen
        .until(|event| match event {
            NetworkEvent::Refused { reason, .. } => Some(reason),
            _ => None,
        })
        .await;
    assert_eq!(reason.code(), "malformed");
    // The other messages may still be in flight.
    let penalised = async {
        loop {
            let peers = uelzen.handle.peers().await.unwrap();
            if peers.iter().all(|peer| peer.points < -30.0) {
                return;
            }
            tokio::time::sleep(Duration::from_millis(20)).await;
        }
    };
    timeout(PATIENCE, penalised).await.unwrap();
}

#[tokio::test]
async fn initial_sync_completes_only_after_a_peer_connects() {
    let uelzen = County::start("Uelzen", Vec::new());
    uelzen.publish(&["kuubu"], 300).await;
    let contact = uelzen.contact().await;
    assert!(uelzen.handle.caught_up().now_or_never().is_none());
    let coesfeld = County::start("Coesfeld", vec![contact]);
    for county in [&coesfeld, &uelzen] {
        let caught_up = timeout(PATIENCE, county.handle.caught_up()).await;
        assert_eq!(caught_up, Ok(Ok(())));
    }
}

#[tokio::test]
async fn small_change_arrives_by_gossip() {
    let uelzen = County::start("Uelzen", Vec::new());
    uelzen.publish(&["kuubu"], 300).await;
    let mut coesfeld = County::start("Coesfeld", vec![uelzen.contact().await]);
    coesfeld.replicated(uelzen.publisher(), 1).await;
    let pulls_before = uelzen.served_pulls();
    uelzen.publish(&["mobil"], 2_400).await;
    coesfeld.replicated(uelzen.publisher(), 2).await;
    assert_eq!(uelzen.served_pulls(), pulls_before);
}
