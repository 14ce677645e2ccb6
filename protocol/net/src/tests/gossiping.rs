//! Gossip filtering, relaying and scoring.

use std::time::Duration;

use libp2p::gossipsub::{self, IdentTopic, MessageAcceptance};
use libp2p::swarm::SwarmEvent;

use super::swarms::{Node, PATIENCE, connect, run_for, settings, topic, until};
use crate::behaviour::{Announced, Event};

fn gossip(event: SwarmEvent<Event>) -> Option<gossipsub::Event> {
    match event {
        SwarmEvent::Behaviour(Event::Gossip(event)) => Some(*event),
        _ => None,
    }
}

/// Waits until the first node has seen a subscription from the second.
async fn subscribed(first: &mut Node, second: &mut Node) -> gossipsub::TopicHash {
    until(&mut [first, second], |number, _, event| {
        match gossip(event) {
            Some(gossipsub::Event::Subscribed { topic, .. }) if number == 0 => Some(topic),
            _ => None,
        }
    })
    .await
}

#[tokio::test]
async fn subscription_to_other_topic_is_ignored() {
    let mut foreign = settings("Hostile", &["/ip4/127.0.0.1/tcp/0"]);
    foreign.topic = IdentTopic::new("kreisnetz/2/ffffffffffffffff/heads");
    let mut hostile = Node::new(foreign);
    let mut uelzen = Node::tcp("Uelzen");
    connect(&mut uelzen, &mut hostile).await;
    run_for(
        &mut [&mut uelzen, &mut hostile],
        Duration::from_millis(1500),
        |number, _, event| {
            let subscribed = matches!(gossip(event), Some(gossipsub::Event::Subscribed { .. }));
            assert!(!(subscribed && number == 0), "a foreign topic got through");
        },
    )
    .await;
    let foreign = IdentTopic::new("kreisnetz/2/ffffffffffffffff/heads");
    let sent = uelzen.swarm.behaviour_mut().announce(&foreign, vec![1]);
    assert_ne!(sent, Announced::Sent);
}

#[tokio::test]
async fn message_is_relayed_only_after_validation() {
    let mut uelzen = Node::tcp("Uelzen");
    let mut coesfeld = Node::tcp("Coesfeld");
    let mut heidekreis = Node::tcp("Heidekreis");
    connect(&mut coesfeld, &mut uelzen).await;
    let address = coesfeld.address().await;
    heidekreis.dial(coesfeld.id(), &address);
    let mut known = 0;
    until(
        &mut [&mut uelzen, &mut coesfeld, &mut heidekreis],
        |_, _, event| {
            if let Some(gossipsub::Event::Subscribed { topic, .. }) = gossip(event)
                && topic == super::swarms::topic().hash()
            {
                known += 1;
            }
            (known >= 4).then_some(())
        },
    )
    .await;
    let heads = topic();
    let sent = uelzen
        .swarm
        .behaviour_mut()
        .announce(&heads, b"head of Uelzen".to_vec());
    assert_eq!(sent, Announced::Sent);
    let (message, carrier) = until(
        &mut [&mut uelzen, &mut coesfeld, &mut heidekreis],
        |number, _, event| match gossip(event) {
            Some(gossipsub::Event::Message {
                message_id,
                propagation_source,
                ..
            }) => {
                assert_eq!(number, 1, "relayed before the verdict");
                Some((message_id, propagation_source))
            }
            _ => None,
        },
    )
    .await;
    assert!(coesfeld.swarm.behaviour_mut().gossip_verdict(
        &message,
        &carrier,
        MessageAcceptance::Accept
    ));
    let heard = until(
        &mut [&mut uelzen, &mut coesfeld, &mut heidekreis],
        |number, _, event| match gossip(event) {
            Some(gossipsub::Event::Message { message, .. }) if number == 2 => Some(message),
            _ => None,
        },
    )
    .await;
    assert_eq!(heard.data, b"head of Uelzen");
    assert_eq!(heard.source, None, "the message has no author");
    let again = uelzen
        .swarm
        .behaviour_mut()
        .announce(&heads, b"head of Uelzen".to_vec());
    assert_eq!(again, Announced::Known);
}

#[tokio::test]
async fn sender_is_ignored_after_two_invalid_messages() {
    let mut uelzen = Node::tcp("Uelzen");
    let mut hostile = Node::tcp("Hostile");
    connect(&mut uelzen, &mut hostile).await;
    subscribed(&mut hostile, &mut uelzen).await;
    let heads = topic();
    for forgery in [b"forged 1", b"forged 2"] {
        let sent = hostile
            .swarm
            .behaviour_mut()
            .announce(&heads, forgery.to_vec());
        assert_eq!(sent, Announced::Sent);
        let (message, carrier) =
            until(
                &mut [&mut uelzen, &mut hostile],
                |number, _, event| match gossip(event) {
                    Some(gossipsub::Event::Message {
                        message_id,
                        propagation_source,
                        ..
                    }) if number == 0 => Some((message_id, propagation_source)),
                    _ => None,
                },
            )
            .await;
        uelzen
            .swarm
            .behaviour_mut()
            .gossip_verdict(&message, &carrier, MessageAcceptance::Reject);
    }
    let score = uelzen
        .swarm
        .behaviour()
        .gossip
        .gossip()
        .peer_score(&hostile.id());
    assert!(score.unwrap() < -80.0, "{score:?}");
    let _ = hostile
        .swarm
        .behaviour_mut()
        .announce(&heads, b"forged 3".to_vec());
    run_for(
        &mut [&mut uelzen, &mut hostile],
        Duration::from_millis(1500),
        |number, _, event| {
            let heard = matches!(gossip(event), Some(gossipsub::Event::Message { .. }));
            assert!(!(heard && number == 0), "a graylisted peer was heard");
        },
    )
    .await;
}

#[tokio::test]
async fn rejects_oversized_message() {
    let mut uelzen = Node::tcp("Uelzen");
    let mut coesfeld = Node::tcp("Coesfeld");
    connect(&mut uelzen, &mut coesfeld).await;
    subscribed(&mut uelzen, &mut coesfeld).await;
    let heads = topic();
    let behaviour = uelzen.swarm.behaviour_mut();
    assert_eq!(
        behaviour.announce(&heads, vec![0; 66_000]),
        Announced::Rejected
    );
    assert_eq!(behaviour.announce(&heads, vec![0; 65_536]), Announced::Sent);
}

#[tokio::test]
async fn mesh_holds_every_neighbour() {
    let mut nodes = vec![Node::tcp("Hub")];
    let address = nodes[0].address().await;
    for number in 0..20 {
        let mut node = Node::tcp(&format!("County {number}"));
        node.dial(nodes[0].id(), &address);
        nodes.push(node);
    }

    let mut nodes: Vec<&mut Node> = nodes.iter_mut().collect();
    let mesh = |node: &Node| {
        node.swarm
            .behaviour()
            .gossip
            .gossip()
            .all_mesh_peers()
            .count()
    };
    let forming = async {
        while mesh(nodes[0]) < 20 {
            run_for(&mut nodes, Duration::from_millis(50), |_, _, _| {}).await;
        }
    };
    tokio::time::timeout(PATIENCE, forming).await.unwrap();
}
