//! A flood of connections must not fill the disk with log messages.

use std::io::Read;
use std::net::TcpStream;

use kreisnetz_net::limits::PENDING_IN_MAX;

use crate::town::Town;

#[test]
fn logging_of_refused_connections_is_rate_limited() {
    let mut town = Town::founded(1);
    let node = &mut town.nodes[0];
    node.start();
    node.wait_ready();
    let connect = |_| TcpStream::connect(("127.0.0.1", node.port)).unwrap();
    let mut silent: Vec<TcpStream> = (0..PENDING_IN_MAX + 100).map(connect).collect();
    // The node closes the last connection after it has seen all the others.
    let _ = silent.last_mut().unwrap().read_to_end(&mut Vec::new());
    assert_eq!(node.stop(), 0);
    let log = node.log();
    let (messages, counts): (Vec<&str>, Vec<&str>) = log
        .lines()
        .filter(|line| line.contains("too many handshakes"))
        .partition(|line| !line.contains("repeated"));
    assert!(
        (1..50).contains(&messages.len()),
        "{} lines",
        messages.len()
    );
    assert!(!counts.is_empty(), "{log}");
}
