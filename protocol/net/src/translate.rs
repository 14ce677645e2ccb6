//! Conversions between libp2p types and engine types.

use kreisnetz_identity::cose::STATEMENT_BYTES_MAX;
use kreisnetz_protocol::{Failure, Offence, Reason, Verdict};
use libp2p::Multiaddr;
use libp2p::core::ConnectedPoint;
use libp2p::gossipsub::MessageAcceptance;
use libp2p::multiaddr::Protocol;

use super::frames::FrameError;
use super::streams::OpenError;

#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub enum Direction {
    /// The peer dialled us.
    Inbound,
    /// We dialled.
    Outbound,
}

/// The transport of a connection.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub enum Carrier {
    /// TCP with TLS 1.3 and yamux.
    Tcp,
    /// TLS 1.3 and yamux through a proxy tunnel.
    Tunnel,
    /// TLS 1.3 and yamux inside HTTPS requests.
    Https,
}

/// Converts our validation result for a gossip message into gossipsub's type.
pub fn acceptance(verdict: Verdict) -> MessageAcceptance {
    match verdict {
        Verdict::Accept => MessageAcceptance::Accept,
        Verdict::Ignore(_) => MessageAcceptance::Ignore,
        Verdict::Reject(_) => MessageAcceptance::Reject,
    }
}

/// Converts a frame error into a request failure.
pub fn failure(error: &FrameError) -> Failure {
    match error {
        FrameError::Deadline => Failure::Timeout,
        FrameError::TooLarge { .. } => Failure::TooLarge,
        FrameError::Truncated | FrameError::Trailing | FrameError::Io(_) => Failure::Broken,
    }
}

/// Converts an error from opening a stream into a request failure.
///
/// A local limit or a version mismatch is not blamed on the peer.
pub fn open_failure(error: &OpenError) -> Failure {
    match error {
        OpenError::Timeout => Failure::Timeout,
        OpenError::NotConnected | OpenError::TooMany | OpenError::Failed(_) => Failure::Broken,
    }
}

/// Returns the protocol violation behind `error`, if the peer is to blame.
pub fn request_offence(error: &FrameError) -> Option<Offence> {
    match error {
        // The request may contain a head from a later protocol version.
        FrameError::TooLarge { bytes, .. } if *bytes <= STATEMENT_BYTES_MAX + 1024 => None,
        FrameError::TooLarge { .. } => Some(Offence::of(Reason::TooLarge)),
        FrameError::Deadline => Some(Offence::of(Reason::Timeout)),
        FrameError::Truncated | FrameError::Trailing | FrameError::Io(_) => None,
    }
}

pub fn direction(endpoint: &ConnectedPoint) -> Direction {
    if endpoint.is_dialer() {
        Direction::Outbound
    } else {
        Direction::Inbound
    }
}

/// Determines the transport from an address.
pub fn carrier(address: &Multiaddr) -> Carrier {
    address
        .iter()
        .find_map(|part| match part {
            Protocol::Http => Some(Carrier::Tunnel),
            Protocol::Https => Some(Carrier::Https),
            _ => None,
        })
        .unwrap_or(Carrier::Tcp)
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use kreisnetz_protocol::{Failure, Reason, Verdict};
    use libp2p::gossipsub::MessageAcceptance;

    use super::{Carrier, acceptance, carrier, failure, open_failure, request_offence};
    use crate::frames::FrameError;
    use crate::streams::OpenError;

    #[test]
    fn validation_results_map_to_gossipsub_types() {
        for (verdict, expected) in [
            (Verdict::Accept, MessageAcceptance::Accept),
            (Verdict::Ignore(Reason::Old), MessageAcceptance::Ignore),
            (
                Verdict::Ignore(Reason::UnknownVersion),
                MessageAcceptance::Ignore,
            ),
            (
                Verdict::Reject(Reason::BadSignature),
                MessageAcceptance::Reject,
            ),
        ] {
            assert_eq!(acceptance(verdict), expected);
        }
    }

    #[test]
    fn frame_errors_map_to_distinct_failures() {
        let too_large = FrameError::TooLarge {
            bytes: 1 << 20,
            limit: 5,
        };
        assert_eq!(failure(&FrameError::Deadline), Failure::Timeout);
        assert_eq!(failure(&too_large), Failure::TooLarge);
        assert_eq!(failure(&FrameError::Truncated), Failure::Broken);
        assert_eq!(open_failure(&OpenError::NotConnected), Failure::Broken);
        assert_eq!(open_failure(&OpenError::Timeout), Failure::Timeout);
        assert_eq!(request_offence(&too_large).unwrap().points, 20);
        assert_eq!(request_offence(&FrameError::Deadline).unwrap().points, 2);
        assert_eq!(request_offence(&FrameError::Truncated), None);
    }

    #[test]
    fn transport_is_derived_from_address() {
        assert_eq!(
            carrier(&"/ip4/84.10.0.1/tcp/443/http".parse().unwrap()),
            Carrier::Tunnel
        );
        assert_eq!(
            carrier(&"/dns/kreisnetz.de/tcp/443/https".parse().unwrap()),
            Carrier::Https
        );
        assert_eq!(
            carrier(&"/ip4/127.0.0.1/tcp/4480".parse().unwrap()),
            Carrier::Tcp
        );
    }
}
