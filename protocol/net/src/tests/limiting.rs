//! Connection limits, tested without sockets.

use std::ops::Range;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::task::{Context, Poll, Waker};
use std::time::Duration;

use libp2p::core::ConnectedPoint;
use libp2p::swarm::behaviour::{ConnectionClosed, ConnectionEstablished, ListenFailure};
use libp2p::swarm::{ConnectionId, FromSwarm, ListenError, NetworkBehaviour, ToSwarm};
use libp2p::{Multiaddr, PeerId};

use crate::clock::Clock;
use crate::connection_limits::ConnectionLimits;
use crate::dial_rules::DialRules;
use crate::limits::{CONNECTIONS_IN_MAX, GUESTS_MAX};
use crate::reputation::Reputation;
use crate::test_peers::{COESFELD, UELZEN, counties, numbered, owner, peer};

const EXEMPT: &str = "127.0.0.0/8";

/// Creates connection limits that exempt the IP range `exempt`.
fn limits(exempt: &str, clock: Clock) -> ConnectionLimits {
    let rules = DialRules::new(&[exempt.parse().unwrap()], &[]);
    ConnectionLimits::new(45, 40, usize::MAX, rules, Reputation::default(), clock)
}

fn address(ip: &str) -> Multiaddr {
    format!("/ip4/{ip}/tcp/4480").parse().unwrap()
}

/// Returns whether a handshake may begin.
fn begins(limits: &mut ConnectionLimits, number: usize, remote: &Multiaddr) -> bool {
    limits
        .handle_pending_inbound_connection(ConnectionId::new_unchecked(number), remote, remote)
        .is_ok()
}

fn is_admitted(limits: &mut ConnectionLimits, ip: &str, number: usize, peer: PeerId) -> bool {
    let remote = address(ip);
    limits
        .handle_established_inbound_connection(
            ConnectionId::new_unchecked(number),
            peer,
            &remote,
            &remote,
        )
        .is_ok()
}

/// Simulates a completed handshake. Returns whether the peer was accepted.
fn arrives(limits: &mut ConnectionLimits, ip: &str, number: usize, peer: PeerId) -> bool {
    let is_admitted = is_admitted(limits, ip, number, peer);
    if is_admitted {
        limits.on_swarm_event(FromSwarm::ConnectionEstablished(ConnectionEstablished {
            peer_id: peer,
            connection_id: ConnectionId::new_unchecked(number),
            endpoint: &ConnectedPoint::Listener {
                local_addr: address(ip),
                send_back_addr: address(ip),
            },
            failed_addresses: &[],
            other_established: 0,
        }));
    }
    is_admitted
}

/// Returns the peers evicted since the last call.
fn yielded(limits: &mut ConnectionLimits) -> Vec<PeerId> {
    let mut context = Context::from_waker(Waker::noop());
    std::iter::from_fn(|| match limits.poll(&mut context) {
        Poll::Ready(ToSwarm::CloseConnection { peer_id, .. }) => Some(peer_id),
        _ => None,
    })
    .collect()
}

#[test]
fn limits_handshakes_per_address() {
    let mut limits = limits("10.0.0.0/8", Clock::monotonic());
    let stranger = address("127.0.0.9");
    for number in 0..24 {
        assert!(begins(&mut limits, number, &stranger));
    }
    assert!(!begins(&mut limits, 28, &stranger));
    assert!(
        begins(&mut limits, 29, &address("127.0.0.8")),
        "another address passes"
    );
    let https = "/ip4/127.0.0.9/https".parse().unwrap();
    assert!(begins(&mut limits, 30, &https), "HTTPS is counted apart");
    limits.on_swarm_event(FromSwarm::ListenFailure(ListenFailure {
        local_addr: &stranger,
        send_back_addr: &stranger,
        error: &ListenError::Aborted,
        connection_id: ConnectionId::new_unchecked(0),
        peer_id: None,
    }));
    assert!(begins(&mut limits, 31, &stranger));
}

#[test]
fn limits_non_member_connections_per_ip() {
    let mut limits = limits("10.0.0.0/8", Clock::monotonic());
    limits.set_members(Arc::new(counties([peer(UELZEN)])));
    for number in 0..24 {
        assert!(arrives(
            &mut limits,
            "127.0.0.9",
            number,
            numbered(number as u64)
        ));
    }
    assert!(!arrives(&mut limits, "127.0.0.9", 26, numbered(26)));
    assert!(arrives(&mut limits, "127.0.0.8", 27, numbered(27)));
    assert!(arrives(&mut limits, "127.0.0.9", 28, peer(UELZEN)));
}

#[test]
fn twenty_non_members_can_share_one_address() {
    const CENTRE: &str = "84.10.0.1";
    let mut limits = limits(EXEMPT, Clock::new(|| Duration::ZERO));
    limits.set_members(Arc::new(counties([peer(UELZEN)])));
    // The second start follows at once, as after an upgrade.
    for numbers in [0..20, 20..40] {
        for number in numbers.clone() {
            assert!(begins(&mut limits, number, &address(CENTRE)), "{number}");
        }
        for number in numbers.clone() {
            let peer = numbered(number as u64 % 20);
            assert!(arrives(&mut limits, CENTRE, number, peer), "{number}");
        }
        for (offset, other) in [(100, numbered(100)), (200, peer(UELZEN))] {
            let number = offset + numbers.start;
            assert!(begins(&mut limits, number, &address("84.10.0.2")));
            assert!(arrives(&mut limits, "84.10.0.2", number, other));
        }
        assert_eq!(yielded(&mut limits), []);
        for number in numbers {
            limits.on_swarm_event(FromSwarm::ConnectionClosed(ConnectionClosed {
                peer_id: numbered(number as u64 % 20),
                connection_id: ConnectionId::new_unchecked(number),
                endpoint: &ConnectedPoint::Listener {
                    local_addr: address(CENTRE),
                    send_back_addr: address(CENTRE),
                },
                cause: None,
                remaining_established: 0,
            }));
        }
    }
}

#[test]
fn idle_non_member_is_evicted_to_admit_a_newcomer() {
    let seconds = Arc::new(AtomicU64::new(0));
    let source = Arc::clone(&seconds);
    let clock = Clock::new(move || Duration::from_secs(source.load(Ordering::Relaxed)));
    let mut limits = limits(EXEMPT, clock);
    let comes = |number: usize, limits: &mut ConnectionLimits| {
        arrives(limits, "127.0.0.9", number, numbered(number as u64))
    };
    for number in 0..GUESTS_MAX {
        assert!(comes(number, &mut limits));
    }
    assert!(!comes(90, &mut limits));
    seconds.store(601, Ordering::Relaxed);
    for number in 1..GUESTS_MAX {
        limits.active(&numbered(number as u64));
    }
    assert!(is_admitted(&mut limits, "127.0.0.9", 91, numbered(91)));
    assert!(
        yielded(&mut limits).is_empty(),
        "a rejected peer evicts nobody"
    );
    assert!(comes(91, &mut limits));
    assert_eq!(yielded(&mut limits), [numbered(0)]);
    assert!(!comes(92, &mut limits), "the others are busy");
    assert_eq!(limits.guests().count(), GUESTS_MAX);
}

#[test]
fn address_with_most_connections_is_evicted_first() {
    let mut limits = limits(EXEMPT, Clock::monotonic());
    let first: Vec<PeerId> = (0..GUESTS_MAX as u64).map(numbered).collect();
    for (number, peer) in first.iter().enumerate() {
        let ip = ["127.0.0.1", "127.0.0.2"][number % 2];
        assert!(arrives(&mut limits, ip, number, *peer));
    }
    assert!(
        !arrives(&mut limits, "127.0.0.1", 90, numbered(90)),
        "it holds its share"
    );
    for number in 0..20 {
        let ip = format!("127.0.1.{number}");
        let newcomer = numbered(100 + number as u64);
        assert!(arrives(&mut limits, &ip, 100 + number, newcomer), "{ip}");
    }
    let yielded = yielded(&mut limits);
    assert_eq!(yielded.len(), 20);
    assert!(
        yielded.iter().all(|peer| first.contains(peer)),
        "no new guest is evicted"
    );
    assert_eq!(limits.guests().count(), GUESTS_MAX);
}

#[test]
fn attacker_with_many_addresses_cannot_block_newcomer() {
    let mut limits = limits(EXEMPT, Clock::monotonic());
    for number in 0..=GUESTS_MAX {
        let ip = format!("127.0.1.{number}");
        assert!(arrives(&mut limits, &ip, number, numbered(number as u64)));
    }
    assert_eq!(yielded(&mut limits), [numbered(0)]);
}

#[test]
fn member_can_connect_during_a_handshake_flood() {
    let mut limits = limits("10.0.0.0/8", Clock::monotonic());
    limits.set_members(Arc::new(counties([peer(UELZEN)])));
    assert!(arrives(&mut limits, "127.0.0.9", 0, peer(UELZEN)));
    let mut numbers = 1..;
    let mut begin = |remote: Multiaddr| begins(&mut limits, numbers.next().unwrap(), &remote);
    let https = |ip: &str| format!("/ip4/{ip}/https").parse().unwrap();
    for last in 0..=255 {
        begin(https(&format!("127.0.1.{last}")));
    }
    assert!(!begin(https("127.0.2.1")));
    let of_member = (0..24).filter(|_| begin(https("127.0.0.9")));
    assert_eq!(of_member.count(), 8);
    for attempt in 0..256 {
        begin(address(&format!("127.0.1.{}", attempt / 8)));
    }
    assert!(begin(address("127.0.2.1")), "32 addresses are not enough");
}

#[test]
fn member_evicts_non_member_when_node_is_full() {
    let mut limits = limits(EXEMPT, Clock::monotonic());
    limits.set_members(Arc::new(counties((6..=45).map(numbered))));
    for number in 0..=45 {
        let peer = numbered(number as u64);
        assert!(arrives(&mut limits, "127.0.0.9", number, peer));
    }
    assert_eq!(yielded(&mut limits), [numbered(0)]);
}

#[test]
fn network_members_are_exempt_from_connection_limit() {
    let mut limits = limits(EXEMPT, Clock::monotonic());
    limits.set_members(Arc::new(counties([peer(UELZEN)])));
    assert!(arrives(&mut limits, "127.0.0.9", 1, peer(UELZEN)));
    assert_eq!(limits.guests().count(), 0);
    assert!(arrives(&mut limits, "127.0.0.9", 2, numbered(2)));
    assert_eq!(limits.guests().count(), 1);
    limits.set_members(Arc::new(counties([numbered(2), peer(UELZEN)])));
    assert_eq!(limits.guests().count(), 0, "admitted while connected");
}

#[test]
fn established_peer_bypasses_the_global_connection_limit() {
    let mut limits = limits(EXEMPT, Clock::monotonic());
    let members = counties((0..41).map(numbered).chain([peer(COESFELD)]));
    limits.set_members(Arc::new(members));
    for number in 0..40 {
        assert!(arrives(
            &mut limits,
            "127.0.0.9",
            number,
            numbered(number as u64)
        ));
    }
    assert!(!arrives(&mut limits, "127.0.0.9", 40, numbered(40)));
    limits.set_anchors([peer(COESFELD)].into());
    for number in 50..54 {
        assert!(arrives(&mut limits, "127.0.0.9", number, peer(COESFELD)));
    }
    assert!(!arrives(&mut limits, "127.0.0.9", 54, peer(COESFELD)));
}

/// Returns a `ConnectionLimits` whose slots are all taken by 40 members, and the seconds counter
/// that drives its clock.
fn full_of_members() -> (ConnectionLimits, Arc<AtomicU64>) {
    let seconds = Arc::new(AtomicU64::new(0));
    let source = Arc::clone(&seconds);
    let clock = Clock::new(move || Duration::from_secs(source.load(Ordering::Relaxed)));
    let mut limits = limits(EXEMPT, clock);
    let members = (0..40).map(numbered).chain([peer(UELZEN), peer(COESFELD)]);
    limits.set_members(Arc::new(counties(members)));
    for number in 0..40 {
        seconds.store(number as u64, Ordering::Relaxed);
        assert!(arrives(
            &mut limits,
            "127.0.0.9",
            number,
            numbered(number as u64)
        ));
    }
    (limits, seconds)
}

#[test]
fn oldest_connection_is_evicted_when_new_peer_retries() {
    let (mut limits, seconds) = full_of_members();
    let mut comes = |second, number, peer| {
        seconds.store(second, Ordering::Relaxed);
        let is_admitted = arrives(&mut limits, "127.0.0.9", number, peer);
        (is_admitted, yielded(&mut limits))
    };
    assert_eq!(comes(100, 50, peer(UELZEN)), (false, vec![]));
    assert_eq!(
        comes(100, 51, peer(UELZEN)),
        (false, vec![]),
        "the same dial over another route"
    );
    assert_eq!(comes(105, 52, peer(UELZEN)), (true, vec![numbered(0)]));
    assert_eq!(comes(106, 53, peer(COESFELD)), (false, vec![]));
    assert_eq!(
        comes(500, 54, peer(COESFELD)),
        (false, vec![]),
        "the retry window has passed"
    );
    assert_eq!(comes(510, 55, peer(COESFELD)), (true, vec![numbered(1)]));
}

#[test]
fn reserves_some_slots_for_non_members() {
    let (mut limits, seconds) = full_of_members();
    let mut guest = |ip, number| arrives(&mut limits, ip, number, numbered(number as u64));
    assert!((100..105).all(|number| guest("127.0.0.7", number)));
    assert!(!guest("127.0.0.7", 105));
    assert!(guest("127.0.0.8", 106), "one address cannot hold them all");
    assert_eq!(yielded(&mut limits), [numbered(100)]);
    for second in [100, 105] {
        seconds.store(second, Ordering::Relaxed);
        arrives(&mut limits, "127.0.0.9", 200, peer(UELZEN));
    }
    assert_eq!(yielded(&mut limits), [numbered(0)], "no guest is evicted");
}

/// Returns the limits of a real node. Its clock advances whenever it is read.
fn real_limits() -> ConnectionLimits {
    let millis = AtomicU64::new(0);
    let clock = Clock::new(move || Duration::from_millis(millis.fetch_add(100, Ordering::Relaxed)));
    let rules = DialRules::new(&[EXEMPT.parse().unwrap()], &[]);
    ConnectionLimits::new(
        CONNECTIONS_IN_MAX as usize,
        40,
        usize::MAX,
        rules,
        Reputation::default(),
        clock,
    )
}

/// Makes the peers below 400 counties, and `nodes` the nodes of Uelzen.
fn list_for_uelzen(limits: &mut ConnectionLimits, nodes: Range<u64>) {
    let mut members = counties((0..400).map(numbered));
    members.extend(nodes.map(|node| (numbered(node), owner(peer(UELZEN)))));
    limits.set_members(Arc::new(members));
}

/// Returns how many of `peers` are accepted.
fn accepted(limits: &mut ConnectionLimits, peers: Range<usize>) -> usize {
    peers
        .filter(|number| arrives(limits, "127.0.0.9", *number, numbered(*number as u64)))
        .count()
}

#[test]
fn county_cannot_crowd_out_another() {
    let mut limits = real_limits();
    list_for_uelzen(&mut limits, 1000..1244);
    assert_eq!(accepted(&mut limits, 0..300), 300);
    accepted(&mut limits, 1000..1244);
    // After a retry, some of Uelzen's connections are in their protected turn.
    assert_eq!(accepted(&mut limits, 1204..1244), 40);
    assert_eq!(accepted(&mut limits, 300..400), 100);
    for _ in 0..2 {
        accepted(&mut limits, 1000..1120);
    }

    let others = counties((0..400).map(numbered));
    assert!(
        yielded(&mut limits)
            .iter()
            .all(|peer| !others.contains_key(peer))
    );
}

#[test]
fn relisting_connected_nodes_gains_no_slots() {
    let mut limits = real_limits();
    list_for_uelzen(&mut limits, 1000..1120);
    assert_eq!(accepted(&mut limits, 1000..1120), 120);
    list_for_uelzen(&mut limits, 2000..2120);
    assert_eq!(limits.guests().count(), GUESTS_MAX);
}

#[test]
fn lack_of_slots_is_counted_and_reported_for_an_hour() {
    let (mut limits, seconds) = full_of_members();
    accepted(&mut limits, 100..110);
    assert!(!limits.is_short_of_slots(), "guests do not count");
    for (second, count) in [(100, 1), (105, 2)] {
        seconds.store(second, Ordering::Relaxed);
        arrives(&mut limits, "127.0.0.9", 200, peer(UELZEN));
        assert_eq!(limits.turned_away, count);
        assert!(limits.is_short_of_slots());
    }
    seconds.store(105 + 3600, Ordering::Relaxed);
    assert!(!limits.is_short_of_slots());
}
