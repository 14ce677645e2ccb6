//! Establishing and refusing connections.

use std::net::TcpListener;
use std::time::Duration;

use kreisnetz_address::Refusal;
use libp2p::core::ConnectedPoint;
use libp2p::swarm::{DialError, ListenError, SwarmEvent};
use tokio::io::AsyncReadExt;
use tokio::net::TcpSocket;

use super::swarms::{Node, connect, port, run_for, settings, until};
use crate::listening::ListenReason;
use crate::reputation::{Penalty, Reputation};
use crate::swarm::{DialRefused, StartError, build, dial, dial_rules};
use crate::test_peers::counties;

#[tokio::test]
async fn connects_over_tcp() {
    let mut uelzen = Node::tcp("Uelzen");
    let mut coesfeld = Node::new(settings("Coesfeld", &[]));
    let address = uelzen.address().await;
    coesfeld.dial(uelzen.id(), &address);
    let (peer, endpoint) = until(
        &mut [&mut uelzen, &mut coesfeld],
        |number, _, event| match event {
            SwarmEvent::ConnectionEstablished {
                peer_id, endpoint, ..
            } if number == 0 => Some((peer_id, endpoint)),
            _ => None,
        },
    )
    .await;
    assert_eq!(peer, coesfeld.id());
    assert!(matches!(endpoint, ConnectedPoint::Listener { .. }));
}

#[tokio::test]
async fn shortage_of_memory_refuses_only_guests() {
    let mut short = settings("Uelzen", &["/ip4/127.0.0.1/tcp/0"]);
    short.memory_bytes_max = 0;
    let mut uelzen = Node::new(short);
    let [mut member, mut guest, mut dialled] = ["Coesfeld", "Stade", "Heidekreis"].map(Node::tcp);
    uelzen
        .swarm
        .behaviour_mut()
        .set_members(counties([member.id()]));
    let address = connect(&mut uelzen, &mut member).await;
    connect(&mut dialled, &mut uelzen).await;

    guest.dial(uelzen.id(), &address);
    let is_refused = until(
        &mut [&mut uelzen, &mut guest],
        |number, _, event| match event {
            SwarmEvent::IncomingConnectionError { .. } if number == 0 => Some(true),
            SwarmEvent::ConnectionEstablished { .. } if number == 0 => Some(false),
            _ => None,
        },
    )
    .await;
    assert!(is_refused);
}

#[tokio::test]
async fn full_node_accepts_member_on_second_attempt() {
    let mut full = settings("Uelzen", &["/ip4/127.0.0.1/tcp/0"]);
    full.connections_in = 1;
    let mut uelzen = Node::new(full);
    let mut coesfeld = Node::new(settings("Coesfeld", &[]));
    let mut stade = Node::new(settings("Stade", &[]));
    let members = [coesfeld.id(), stade.id()];
    uelzen.swarm.behaviour_mut().set_members(counties(members));
    let address = connect(&mut uelzen, &mut coesfeld).await;

    // A refused member must see the connection open and close. A failed dial would not show
    // that the node is full.
    for is_back in [false, true] {
        stade.dial(uelzen.id(), &address);
        let mut is_reached = false;
        let closed = until(
            &mut [&mut uelzen, &mut coesfeld, &mut stade],
            |number, _, event| match event {
                SwarmEvent::ConnectionEstablished { .. } if number == 2 => {
                    is_reached = true;
                    None
                }
                SwarmEvent::ConnectionClosed { .. } if number > 0 => Some(number),
                _ => None,
            },
        )
        .await;
        assert_eq!(closed, if is_back { 1 } else { 2 });
        assert!(is_reached);
        tokio::time::sleep(Duration::from_millis(1_100)).await;
    }
}

#[tokio::test]
async fn dial_succeeds_if_one_address_responds() {
    let mut uelzen = Node::tcp("Uelzen");
    let mut coesfeld = Node::new(settings("Coesfeld", &[]));
    let address = uelzen.address().await;
    let silent = TcpListener::bind("127.0.0.1:0").unwrap();
    let other = format!("/ip4/127.0.0.1/tcp/{}", silent.local_addr().unwrap().port());
    let addresses = [other.parse().unwrap(), address];
    let rules = dial_rules(&settings("Coesfeld", &[]));
    dial(&mut coesfeld.swarm, &rules, uelzen.id(), &addresses).unwrap();
    until(&mut [&mut uelzen, &mut coesfeld], |number, _, event| {
        matches!(event, SwarmEvent::ConnectionEstablished { .. } if number == 1).then_some(())
    })
    .await;
}

#[tokio::test]
async fn never_dials_unconfigured_private_address() {
    let listener = TcpListener::bind("127.0.0.9:0").unwrap();
    listener.set_nonblocking(true).unwrap();
    let address = format!(
        "/ip4/127.0.0.9/tcp/{}",
        listener.local_addr().unwrap().port()
    );
    let address = address.parse().unwrap();
    let mut careful = settings("Coesfeld", &[]);
    careful.private_ranges = vec!["127.0.0.1/32".parse().unwrap()];
    let rules = dial_rules(&careful);
    let mut coesfeld = Node::new(careful);
    let uelzen = Node::tcp("Uelzen").id();

    let refused = dial(
        &mut coesfeld.swarm,
        &rules,
        uelzen,
        std::slice::from_ref(&address),
    );
    assert!(matches!(
        refused,
        Err(DialRefused::Addresses(Refusal::NotPublic(_)))
    ));

    // Dials that bypass our dialler are stopped by the transport filter.
    let options = libp2p::swarm::dial_opts::DialOpts::peer_id(uelzen)
        .addresses(vec![address])
        .build();
    let failed = match coesfeld.swarm.dial(options) {
        Err(error) => error,
        Ok(()) => {
            until(&mut [&mut coesfeld], |_, _, event| match event {
                SwarmEvent::OutgoingConnectionError { error, .. } => Some(error),
                _ => None,
            })
            .await
        }
    };
    assert!(matches!(failed, DialError::Transport(_)), "{failed:?}");
    assert!(listener.accept().is_err(), "the listener saw nobody");
}

#[tokio::test]
async fn limits_pending_connections_per_address() {
    let mut careful = settings("Uelzen", &["/ip4/0.0.0.0/tcp/0"]);
    careful.private_ranges = vec!["127.0.0.1/32".parse().unwrap()];
    let mut uelzen = Node::new(careful);
    let address = uelzen.address().await;
    let target = ([127, 0, 0, 1], port(&address)).into();
    let mut sockets = Vec::new();
    for _ in 0..25 {
        let socket = TcpSocket::new_v4().unwrap();
        socket.bind(([127, 0, 0, 9], 0).into()).unwrap();
        sockets.push(socket.connect(target).await.unwrap());
    }
    let mut pending = 0;
    let mut refused = 0;
    until(&mut [&mut uelzen], |_, _, event| {
        match event {
            SwarmEvent::IncomingConnection { .. } => pending += 1,
            SwarmEvent::IncomingConnectionError {
                error: ListenError::Denied { .. },
                ..
            } => refused += 1,
            _ => {}
        }
        (pending + refused == 25).then_some(())
    })
    .await;
    assert_eq!((pending, refused), (24, 1));

    let mut coesfeld = Node::new(settings("Coesfeld", &[]));
    let address = format!("/ip4/127.0.0.1/tcp/{}", port(&address));
    coesfeld.dial(uelzen.id(), &address.parse().unwrap());
    until(&mut [&mut uelzen, &mut coesfeld], |number, _, event| {
        matches!(event, SwarmEvent::ConnectionEstablished { .. } if number == 0).then_some(())
    })
    .await;
    drop(sockets);
}

#[tokio::test]
async fn inbound_handshake_times_out() {
    let mut uelzen = Node::tcp("Uelzen");
    let address = uelzen.address().await;
    let mut silent = tokio::net::TcpStream::connect(("127.0.0.1", port(&address)))
        .await
        .unwrap();
    until(&mut [&mut uelzen], |_, _, event| {
        matches!(event, SwarmEvent::IncomingConnectionError { .. }).then_some(())
    })
    .await;
    let mut rest = Vec::new();
    let _ = silent.read_to_end(&mut rest).await;
}

#[tokio::test]
async fn ban_applies_in_both_directions() {
    let mut uelzen = Node::tcp("Uelzen");
    let mut hostile = Node::tcp("Hostile");
    let address = connect(&mut uelzen, &mut hostile).await;
    let (good, bad) = (uelzen.id(), hostile.id());

    let penalty = uelzen.swarm.behaviour_mut().penalise(bad, 49);
    assert!(matches!(penalty, Penalty::Kept { .. }));
    let penalty = uelzen.swarm.behaviour_mut().penalise(bad, 5);
    assert!(matches!(penalty, Penalty::Banned { .. }));
    let mut closed = [false; 2];
    until(&mut [&mut uelzen, &mut hostile], |number, _, event| {
        if let SwarmEvent::ConnectionClosed { .. } = event {
            closed[number] = true;
        }
        (closed == [true; 2]).then_some(())
    })
    .await;

    hostile.dial(good, &address);
    let refused = until(
        &mut [&mut uelzen, &mut hostile],
        |number, _, event| match event {
            SwarmEvent::IncomingConnectionError { error, .. } if number == 0 => Some(error),
            SwarmEvent::ConnectionEstablished { .. } if number == 0 => {
                unreachable!("connection was accepted")
            }
            _ => None,
        },
    )
    .await;
    assert!(matches!(refused, ListenError::Denied { .. }));

    let theirs = hostile.address().await;
    let rules = dial_rules(&settings("Uelzen", &[]));
    let dialled = dial(&mut uelzen.swarm, &rules, bad, &[theirs]);
    assert!(matches!(
        dialled,
        Err(DialRefused::Swarm(DialError::Denied { .. }))
    ));
}

#[tokio::test]
async fn ban_survives_restart() {
    let mut uelzen = Node::tcp("Uelzen");
    let hostile = Node::tcp("Hostile").id();
    uelzen.swarm.behaviour_mut().penalise(hostile, 50);
    let now = std::time::SystemTime::now()
        .duration_since(std::time::SystemTime::UNIX_EPOCH)
        .unwrap();
    let records = uelzen.swarm.behaviour().limits.standing.records(now);
    drop(uelzen);
    let mut standing = Reputation::default();
    standing.restore(now, records);
    let again = build(&settings("Uelzen", &[]), standing).unwrap();
    assert!(again.behaviour().limits.is_banned(&hostile));
}

#[tokio::test]
async fn busy_port_is_reported_before_listening_starts() {
    let mut uelzen = Node::tcp("Uelzen");
    let busy = uelzen.address().await.to_string();
    let free = TcpListener::bind("127.0.0.1:0").unwrap();
    let other = format!("/ip4/127.0.0.1/tcp/{}", free.local_addr().unwrap().port());
    let port = free.local_addr().unwrap().port();
    drop(free);
    let Err(StartError::Listen(error)) = build(
        &settings("Coesfeld", &[&other, &busy]),
        Reputation::default(),
    ) else {
        unreachable!("the port is busy");
    };
    assert!(matches!(error.reason, ListenReason::Busy));
    assert_eq!(error.address.to_string(), busy);
    assert!(
        TcpListener::bind(("127.0.0.1", port)).is_ok(),
        "no socket stays open"
    );
}

#[tokio::test]
async fn outbound_only_node_does_not_listen() {
    let mut quiet = settings("Coesfeld", &["/ip4/127.0.0.1/tcp/0"]);
    quiet.inbound = false;
    let mut coesfeld = Node::new(quiet);
    let mut listens = false;
    run_for(
        &mut [&mut coesfeld],
        Duration::from_millis(200),
        |_, _, event| {
            listens |= matches!(event, SwarmEvent::NewListenAddr { .. });
        },
    )
    .await;
    assert!(!listens);
}
