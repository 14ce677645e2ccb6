//! Converts the reason for a failed dial, because the API does not depend on the network's crate.

use kreisnetz_api::UnreachedReason;
use kreisnetz_net::dial_failure::DialFailure;

/// Returns the API's name for `failure`, which has a label.
pub const fn unreached_reason(failure: DialFailure) -> UnreachedReason {
    match failure {
        DialFailure::OtherPeer => UnreachedReason::OtherPeer,
        DialFailure::Ourselves => UnreachedReason::Ourselves,
        DialFailure::ProxyPassword => UnreachedReason::ProxyPassword,
        DialFailure::Certificate => UnreachedReason::Certificate,
        DialFailure::CertificateDate => UnreachedReason::CertificateDate,
        DialFailure::CertificateName => UnreachedReason::CertificateName,
        DialFailure::NoNode => UnreachedReason::NoNode,
        DialFailure::ProxyRefused => UnreachedReason::ProxyRefused,
        DialFailure::ProxyUnreachable => UnreachedReason::ProxyUnreachable,
        DialFailure::UnknownName => UnreachedReason::UnknownName,
        DialFailure::Refused => UnreachedReason::Refused,
        DialFailure::Broken => UnreachedReason::Broken,
        DialFailure::Unreachable => UnreachedReason::Unreachable,
        DialFailure::TimedOut => UnreachedReason::TimedOut,
        DialFailure::NoIpv6 => UnreachedReason::NoIpv6,
        DialFailure::OwnLimit => UnreachedReason::OwnLimit,
        DialFailure::NotAllowed => UnreachedReason::NotAllowed,
        DialFailure::NoAddress => UnreachedReason::NoAddress,
    }
}
