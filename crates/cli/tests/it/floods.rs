//! A flood of bad packets must not fill the disk with log messages.

use std::net::UdpSocket;
use std::thread::sleep;
use std::time::Duration;

use crate::town::Town;

/// Two QUIC Initial packets of 1200 bytes each. The second is invalid and causes a log message.
///
/// Both can be reused across runs, because Initial packets need no secret keys (RFC 9001, section
/// 5.2).
const PACKETS: &[u8; 2400] = include_bytes!("../data/quic-flood.bin");

#[test]
fn logging_of_bad_packets_is_rate_limited() {
    let mut town = Town::founded(1);
    let node = &mut town.nodes[0];
    node.start();
    node.wait_ready();
    let (initial, bad) = PACKETS.split_at(1200);
    let socket = UdpSocket::bind("127.0.0.1:0").unwrap();
    for _ in 0..100 {
        socket.send_to(initial, ("127.0.0.1", node.port)).unwrap();
        sleep(Duration::from_millis(5));
        for _ in 0..100 {
            socket.send_to(bad, ("127.0.0.1", node.port)).unwrap();
        }
        sleep(Duration::from_millis(10));
    }
    assert_eq!(node.stop(), 0);
    let log = node.log();
    let (messages, counts): (Vec<&str>, Vec<&str>) = log
        .lines()
        .filter(|line| line.contains("illegal packet"))
        .partition(|line| !line.contains("repeated"));
    assert!(
        (1..50).contains(&messages.len()),
        "{} lines",
        messages.len()
    );
    assert!(!counts.is_empty(), "{log}");
}
