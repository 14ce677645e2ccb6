//! Connects to a host name that has several IP addresses, of which some may be dead (RFC 8305).
//!
//! A dead address often does not answer at all, and waiting for it would use up the time of the
//! whole dial. [`crate::staggered_dial`] does the same for the several addresses of a peer.

use std::io::{self, ErrorKind};
use std::net::SocketAddr;
use std::time::Duration;

use futures::StreamExt;
use futures::stream::FuturesUnordered;
use kreisnetz_address::ADDRESSES_PER_DIAL_MAX;
use tokio::time::timeout;

/// Delay between attempts: the Connection Attempt Delay of RFC 8305 §5.
pub(super) const ATTEMPT_DELAY: Duration = Duration::from_millis(250);

/// Returns the first connection that `connect` opens to one of `sockets`, or else the most
/// informative error.
///
/// The next attempt starts when one fails, or after [`ATTEMPT_DELAY`]. Earlier ones keep running.
pub(super) async fn race<T, F>(
    sockets: Vec<SocketAddr>,
    connect: impl Fn(SocketAddr) -> F,
) -> io::Result<T>
where
    F: Future<Output = io::Result<T>>,
{
    let mut untried = dial_order(sockets).into_iter();
    let mut attempts: FuturesUnordered<F> = FuturesUnordered::new();
    let mut errors: Vec<io::Error> = Vec::new();
    loop {
        if let Some(socket) = untried.next() {
            attempts.push(connect(socket));
        }
        match timeout(ATTEMPT_DELAY, attempts.next()).await {
            Ok(Some(Ok(connection))) => return Ok(connection),
            Ok(Some(Err(error))) => errors.push(error),
            Ok(None) => break,
            Err(_elapsed) => {}
        }
    }

    // That this machine lacks IPv6, for example, says nothing about the host.
    let is_local = |error: &io::Error| {
        matches!(
            error.kind(),
            ErrorKind::NetworkUnreachable | ErrorKind::AddrNotAvailable
        )
    };
    let error = errors.into_iter().min_by_key(is_local);
    Err(error.unwrap_or_else(|| ErrorKind::AddrNotAvailable.into()))
}

/// Alternates between IPv6 and IPv4, starting with the first socket (RFC 8305 §4).
///
/// The number is limited, since whoever owns a name can give it any number of addresses.
fn dial_order(sockets: Vec<SocketAddr>) -> Vec<SocketAddr> {
    let prefers_ipv6 = sockets.first().is_some_and(SocketAddr::is_ipv6);
    let (preferred, others): (Vec<SocketAddr>, Vec<SocketAddr>) = sockets
        .into_iter()
        .partition(|socket| socket.is_ipv6() == prefers_ipv6);

    let mut others = others.into_iter();
    let mut ordered = Vec::new();
    for socket in preferred {
        ordered.push(socket);
        if let Some(other) = others.next() {
            ordered.push(other);
        }
    }
    ordered.extend(others);
    ordered.truncate(ADDRESSES_PER_DIAL_MAX);
    ordered
}

#[cfg(test)]
mod tests {
    use std::io::{self, ErrorKind};
    use std::net::{Ipv4Addr, Ipv6Addr, SocketAddr};

    use super::{ADDRESSES_PER_DIAL_MAX, dial_order, race};

    fn ipv4(port: u16) -> SocketAddr {
        SocketAddr::from((Ipv4Addr::LOCALHOST, port))
    }

    fn ipv6(port: u16) -> SocketAddr {
        SocketAddr::from((Ipv6Addr::LOCALHOST, port))
    }

    #[test]
    fn ipv4_is_tried_second_despite_many_ipv6_addresses() {
        let mut sockets: Vec<SocketAddr> = (1..100).map(ipv6).collect();
        sockets.push(ipv4(1));

        let ordered = dial_order(sockets);
        assert_eq!(ordered[..4], [ipv6(1), ipv4(1), ipv6(2), ipv6(3)]);
        assert_eq!(ordered.len(), ADDRESSES_PER_DIAL_MAX);
    }

    #[tokio::test]
    async fn most_informative_error_is_reported() {
        let fail = |socket: SocketAddr| async move {
            let kind = if socket.is_ipv4() {
                ErrorKind::ConnectionRefused
            } else {
                ErrorKind::NetworkUnreachable
            };
            Err::<(), io::Error>(kind.into())
        };
        let raced = race(vec![ipv6(1), ipv4(1), ipv6(2)], fail).await;
        assert_eq!(raced.unwrap_err().kind(), ErrorKind::ConnectionRefused);
    }
}
