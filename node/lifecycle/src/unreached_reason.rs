//! Converts the reason for a failed dial, because the API does not depend on the network's crate.

use kreisnetz_api::{UnreachablePeer, UnreachedReason};
use kreisnetz_net::dial_failure::DialFailure;

/// Describes a failed dial of `address` for the API.
pub fn unreachable_peer(address: Option<String>, failure: DialFailure) -> UnreachablePeer {
    UnreachablePeer {
        address,
        reason: reason(failure),
        http_status: failure.http_status().map(|status| status.as_u16()),
    }
}

const fn reason(failure: DialFailure) -> UnreachedReason {
    match failure {
        DialFailure::OtherPeer => UnreachedReason::OtherPeer,
        DialFailure::Ourselves => UnreachedReason::Ourselves,
        DialFailure::ProxyPassword => UnreachedReason::ProxyPassword,
        DialFailure::ProxyScheme => UnreachedReason::ProxyScheme,
        DialFailure::Certificate => UnreachedReason::Certificate,
        DialFailure::CertificateDate => UnreachedReason::CertificateDate,
        DialFailure::CertificateName => UnreachedReason::CertificateName,
        DialFailure::NoNode(_) => UnreachedReason::NoNode,
        DialFailure::ProxyRefused => UnreachedReason::ProxyRefused,
        DialFailure::ProxyUnreachable => UnreachedReason::ProxyUnreachable,
        DialFailure::UnknownName => UnreachedReason::UnknownName,
        DialFailure::Refused => UnreachedReason::Refused,
        DialFailure::TooManyRequests | DialFailure::Broken => UnreachedReason::Broken,
        DialFailure::Unreachable => UnreachedReason::Unreachable,
        DialFailure::TimedOut => UnreachedReason::TimedOut,
        DialFailure::NoIpv6 => UnreachedReason::NoIpv6,
        DialFailure::OwnLimit => UnreachedReason::OwnLimit,
        DialFailure::NotAllowed => UnreachedReason::NotAllowed,
        DialFailure::NoAddress => UnreachedReason::NoAddress,
    }
}
