//! Streams of our own protocol between two nodes.

use std::time::Duration;

use futures::{AsyncWriteExt, FutureExt, StreamExt};
use libp2p::identity::Keypair;
use libp2p::swarm::{Config, SwarmEvent, dummy};
use libp2p::{Swarm, ping};
use tokio::time::Instant;

use super::swarms::{Node, PATIENCE, connect, run_for, until};
use crate::behaviour::Event;
use crate::dial_rules::DialRules;
use crate::limits::{BUSY_STREAMS_MAX, OPENED_STREAMS_MAX, SERVED_STREAMS_MAX};
use crate::streams::{OpenError, StreamEvent, SyncStream, refuse};
use crate::{frames, pings, transport};

fn soon() -> Instant {
    Instant::now() + PATIENCE
}

/// Drives a node in the background and returns its stream events.
fn keep_running(mut node: Node) -> tokio::sync::mpsc::Receiver<StreamEvent> {
    let (events, received) = tokio::sync::mpsc::channel(64);
    tokio::spawn(async move {
        until(&mut [&mut node], |_, _, event| {
            if let SwarmEvent::Behaviour(Event::Stream(event)) = event {
                return events.try_send(event).err().map(|_| ());
            }
            None
        })
        .await;
    });
    received
}

async fn next(events: &mut tokio::sync::mpsc::Receiver<StreamEvent>) -> StreamEvent {
    tokio::time::timeout(PATIENCE, events.recv())
        .await
        .unwrap()
        .unwrap()
}

async fn arrived(events: &mut tokio::sync::mpsc::Receiver<StreamEvent>) -> SyncStream {
    match next(events).await {
        StreamEvent::Arrived { stream, .. } => stream,
        other => unreachable!("{other:?}"),
    }
}

async fn opened(events: &mut tokio::sync::mpsc::Receiver<StreamEvent>) -> SyncStream {
    match next(events).await {
        StreamEvent::Opened { stream, .. } => stream,
        other => unreachable!("{other:?}"),
    }
}

/// Sends the name of the protocol, which otherwise waits for the first request.
fn announced(mut stream: SyncStream) -> SyncStream {
    stream.flush().now_or_never().unwrap().unwrap();
    stream
}

#[tokio::test]
async fn request_receives_its_response() {
    let mut uelzen = Node::tcp("Uelzen");
    let mut coesfeld = Node::tcp("Coesfeld");
    connect(&mut uelzen, &mut coesfeld).await;
    coesfeld
        .swarm
        .behaviour_mut()
        .streams
        .open(uelzen.id())
        .unwrap();
    let (mut uelzen, mut coesfeld) = (keep_running(uelzen), keep_running(coesfeld));
    let mut requester = opened(&mut coesfeld).await;
    // The peer sees a new stream only once its first bytes arrive.
    frames::write(&mut requester, b"frontier?", 100, soon())
        .await
        .unwrap();
    frames::finish(&mut requester, soon()).await.unwrap();
    let mut responder = arrived(&mut uelzen).await;
    let request = frames::read(&mut responder, 100, soon()).await.unwrap();
    assert_eq!(request.unwrap(), b"frontier?");
    frames::finished(&mut responder, soon()).await.unwrap();
    let response = vec![5; 200_000];
    frames::write(&mut responder, &response, 256 * 1024, soon())
        .await
        .unwrap();
    frames::finish(&mut responder, soon()).await.unwrap();
    let received = frames::read(&mut requester, 256 * 1024, soon())
        .await
        .unwrap();
    assert_eq!(received, Some(response));
    let end = frames::read(&mut requester, 256 * 1024, soon())
        .await
        .unwrap();
    assert_eq!(end, None);
}

#[tokio::test]
async fn client_that_offers_no_protocol_refuses_at_the_first_read() {
    let mut uelzen = Node::tcp("Uelzen");
    let key = Keypair::generate_ed25519();
    let client_id = key.public().to_peer_id();
    let rules = DialRules::new(&["127.0.0.0/8".parse().unwrap()], &[]);
    let transport = transport::build(&key, &rules, Default::default()).unwrap();
    let config = Config::with_tokio_executor().with_idle_connection_timeout(PATIENCE);
    let mut client = Swarm::new(transport, dummy::Behaviour, client_id, config);
    client.dial(uelzen.address().await).unwrap();
    tokio::spawn(client.for_each(|_| async {}));

    let mut stream = until(&mut [&mut uelzen], |_, node, event| match event {
        SwarmEvent::ConnectionEstablished { .. } => {
            node.swarm.behaviour_mut().streams.open(client_id).unwrap();
            None
        }
        SwarmEvent::Behaviour(Event::Stream(StreamEvent::Opened { stream, .. })) => Some(stream),
        SwarmEvent::Behaviour(Event::Stream(event)) => unreachable!("{event:?}"),
        _ => None,
    })
    .await;
    frames::write(&mut stream, b"hello?", 100, soon())
        .await
        .unwrap();
    let Err(frames::FrameError::Io(error)) = frames::read(&mut stream, 100, soon()).await else {
        unreachable!("the client has not refused the stream")
    };

    // A ping fails with the same error, which must not cost the client its connection.
    let failure = |error| ping::Failure::Other {
        error: Box::new(error),
    };
    assert!(pings::is_refusal(&failure(error)));
    let reset = std::io::Error::from(std::io::ErrorKind::ConnectionReset);
    assert!(!pings::is_refusal(&failure(reset)));
}

#[tokio::test]
async fn opening_a_stream_does_not_dial() {
    let uelzen = Node::tcp("Uelzen").id();
    let mut coesfeld = Node::tcp("Coesfeld");
    let refused = coesfeld.swarm.behaviour_mut().streams.open(uelzen);
    assert_eq!(refused, Err(OpenError::NotConnected));
    run_for(
        &mut [&mut coesfeld],
        Duration::from_millis(100),
        |_, _, event| {
            assert!(!matches!(event, SwarmEvent::Dialing { .. }));
        },
    )
    .await;
}

#[tokio::test]
async fn refuses_inbound_streams_over_the_limit() {
    let mut uelzen = Node::tcp("Uelzen");
    let mut hostile = Node::tcp("Hostile");
    hostile.swarm.behaviour_mut().streams.lift_opening_bound();
    connect(&mut uelzen, &mut hostile).await;
    let id = uelzen.id();
    let mut opened = Vec::new();
    let mut served = Vec::new();
    let mut excess = Vec::new();
    for number in 0..SERVED_STREAMS_MAX + BUSY_STREAMS_MAX + 1 {
        hostile.swarm.behaviour_mut().streams.open(id).unwrap();
        until(&mut [&mut uelzen, &mut hostile], |_, _, event| {
            match event {
                SwarmEvent::Behaviour(Event::Stream(StreamEvent::Opened { stream, .. })) => {
                    opened.push(announced(stream))
                }
                SwarmEvent::Behaviour(Event::Stream(StreamEvent::Arrived { stream, .. })) => {
                    served.push(stream)
                }
                SwarmEvent::Behaviour(Event::Stream(StreamEvent::Excess { stream, .. })) => {
                    excess.push(stream)
                }
                _ => {}
            }
            let taken = served.len() + excess.len();
            (opened.len() == number + 1
                && taken == (number + 1).min(SERVED_STREAMS_MAX + BUSY_STREAMS_MAX))
            .then_some(())
        })
        .await;
    }
    assert_eq!(
        (served.len(), excess.len()),
        (SERVED_STREAMS_MAX, BUSY_STREAMS_MAX)
    );

    let mut nothing = opened.pop().unwrap();
    assert!(
        !matches!(frames::read(&mut nothing, 100, soon()).await, Ok(Some(_))),
        "reset or ended"
    );
    for (stream, requester) in excess.into_iter().zip(&mut opened[SERVED_STREAMS_MAX..]) {
        let responder = tokio::spawn(refuse(stream, b"BUSY", soon()));
        frames::write(requester, b"delta?", 100, soon())
            .await
            .unwrap();
        frames::finish(requester, soon()).await.unwrap();
        assert_eq!(
            frames::read(requester, 100, soon()).await.unwrap().unwrap(),
            b"BUSY"
        );
        assert!(
            frames::read(requester, 100, soon())
                .await
                .unwrap()
                .is_none()
        );
        responder.await.unwrap().unwrap();
    }
    drop(served.pop());
    drop(opened.drain(SERVED_STREAMS_MAX..));
    hostile.swarm.behaviour_mut().streams.open(id).unwrap();
    until(&mut [&mut uelzen, &mut hostile], |_, _, event| {
        match event {
            SwarmEvent::Behaviour(Event::Stream(StreamEvent::Opened { stream, .. })) => {
                opened.push(announced(stream));
            }
            SwarmEvent::Behaviour(Event::Stream(StreamEvent::Arrived { .. })) => return Some(()),
            _ => {}
        }
        None
    })
    .await;
}

#[tokio::test]
async fn outbound_streams_wait_when_limit_is_reached() {
    let mut uelzen = Node::tcp("Uelzen");
    let mut coesfeld = Node::tcp("Coesfeld");
    connect(&mut uelzen, &mut coesfeld).await;
    let id = uelzen.id();
    for _ in 0..OPENED_STREAMS_MAX {
        coesfeld.swarm.behaviour_mut().streams.open(id).unwrap();
    }
    let one_more = coesfeld.swarm.behaviour_mut().streams.open(id);
    assert_eq!(one_more, Err(OpenError::TooMany));
    let mut held = Vec::new();
    until(&mut [&mut uelzen, &mut coesfeld], |_, _, event| {
        if let SwarmEvent::Behaviour(Event::Stream(StreamEvent::Opened { stream, .. })) = event {
            held.push(stream);
        }
        (held.len() == OPENED_STREAMS_MAX).then_some(())
    })
    .await;
    let open_id = coesfeld.swarm.behaviour_mut().streams.open(id).unwrap();
    run_for(
        &mut [&mut uelzen, &mut coesfeld],
        Duration::from_millis(100),
        |_, _, event| {
            let is_reported = matches!(
                event,
                SwarmEvent::Behaviour(Event::Stream(
                    StreamEvent::Opened { .. } | StreamEvent::OpenFailed { .. }
                ))
            );
            assert!(!is_reported, "the stream limit is reached");
        },
    )
    .await;
    drop(held.pop());
    let opened = until(
        &mut [&mut uelzen, &mut coesfeld],
        |_, _, event| match event {
            SwarmEvent::Behaviour(Event::Stream(StreamEvent::Opened { id, .. })) => Some(id),
            _ => None,
        },
    )
    .await;
    assert_eq!(opened, open_id, "it waited until another one was closed");
}

#[tokio::test]
async fn pending_streams_fail_when_connection_closes() {
    let mut uelzen = Node::tcp("Uelzen");
    let mut coesfeld = Node::tcp("Coesfeld");
    connect(&mut uelzen, &mut coesfeld).await;
    let id = uelzen.id();
    let open_id = coesfeld.swarm.behaviour_mut().streams.open(id).unwrap();
    coesfeld.swarm.disconnect_peer_id(id).unwrap();
    let failed = until(
        &mut [&mut uelzen, &mut coesfeld],
        |_, _, event| match event {
            SwarmEvent::Behaviour(Event::Stream(StreamEvent::OpenFailed { id, .. })) => Some(id),
            SwarmEvent::Behaviour(Event::Stream(StreamEvent::Opened { id, .. })) => Some(id),
            _ => None,
        },
    )
    .await;
    assert_eq!(failed, open_id);
    assert_eq!(
        coesfeld.swarm.behaviour_mut().streams.open(id),
        Err(OpenError::NotConnected)
    );
}
