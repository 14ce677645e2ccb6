//! Maps libp2p and OS dial errors to reasons that an operator can act on.

use std::error::Error;
use std::fmt;
use std::io::{self, ErrorKind};

use hyper::StatusCode;
use kreisnetz_address::Refusal;
use libp2p::core::transport::TransportError;
use libp2p::swarm::DialError;
use libp2p::{Multiaddr, PeerId};

use super::https::{CertificateProblem, HttpsError};
use super::proxy::ProxyError;
use super::swarm::DialRefused;

/// The reason why a dial failed. The most informative variants come first.
#[derive(Clone, Copy, Debug, Eq, Ord, PartialEq, PartialOrd)]
pub enum DialFailure {
    /// A node with a different key responded.
    OtherPeer,
    /// The address leads to this node itself.
    Ourselves,
    /// Proxy credentials are missing or wrong.
    ProxyPassword,
    /// The proxy demands a login other than Basic, such as NTLM.
    ProxyScheme,
    /// The certificate of a web address is not trusted.
    Certificate,
    /// The certificate has expired or is not valid yet.
    CertificateDate,
    /// The certificate was issued for another name.
    CertificateName,
    /// A web server responded with this status, but there is no node behind it.
    NoNode(StatusCode),
    /// The proxy denied access to the address.
    ProxyRefused,
    ProxyUnreachable,
    /// The host name could not be resolved.
    UnknownName,
    /// The connection was refused: the port is closed.
    Refused,
    /// A web server responded with status 429. That is how a busy node turns a connection away.
    TooManyRequests,
    /// The remote side aborted the connection or spoke a different protocol.
    Broken,
    /// There is no route to the address, or outbound traffic is blocked locally.
    Unreachable,
    TimedOut,
    /// The address is IPv6, and this machine has no route to it.
    NoIpv6,
    /// This node has reached its connection limit.
    OwnLimit,
    /// The address is private and in no configured range, or its port is reserved for the system.
    NotAllowed,
    /// No usable address is known for the peer.
    NoAddress,
}

impl DialFailure {
    /// One failure of each kind.
    pub const ALL: [Self; 20] = [
        Self::OtherPeer,
        Self::Ourselves,
        Self::ProxyPassword,
        Self::ProxyScheme,
        Self::Certificate,
        Self::CertificateDate,
        Self::CertificateName,
        Self::NoNode(StatusCode::NOT_FOUND),
        Self::ProxyRefused,
        Self::ProxyUnreachable,
        Self::UnknownName,
        Self::Refused,
        Self::TooManyRequests,
        Self::Broken,
        Self::Unreachable,
        Self::TimedOut,
        Self::NoIpv6,
        Self::OwnLimit,
        Self::NotAllowed,
        Self::NoAddress,
    ];

    /// Whether another dial may succeed soon. A busy node closes the connection without saying why.
    pub const fn is_transient(self) -> bool {
        matches!(self, Self::TooManyRequests | Self::Broken)
    }

    /// Whether a web server was reached, and the fault is in its answer or its certificate.
    pub const fn is_at_web_server(self) -> bool {
        matches!(
            self,
            Self::NoNode(_) | Self::Certificate | Self::CertificateDate | Self::CertificateName
        )
    }

    /// Whether our own proxy could not be used.
    pub const fn is_at_proxy(self) -> bool {
        matches!(
            self,
            Self::ProxyPassword | Self::ProxyScheme | Self::ProxyRefused | Self::ProxyUnreachable
        )
    }

    /// Returns the status with which a web server has answered.
    pub const fn http_status(self) -> Option<StatusCode> {
        match self {
            Self::NoNode(status) => Some(status),
            Self::TooManyRequests => Some(StatusCode::TOO_MANY_REQUESTS),
            _ => None,
        }
    }

    /// Reads what [`Display`](fmt::Display) has written.
    pub fn parse(text: &str) -> Option<Self> {
        match text.strip_prefix("no_node:") {
            Some(status) => status.parse().ok().map(Self::NoNode),
            None => Self::ALL
                .into_iter()
                .find(|known| known.to_string() == text),
        }
    }

    const fn name(self) -> &'static str {
        match self {
            Self::OtherPeer => "other_peer",
            Self::Ourselves => "ourselves",
            Self::ProxyPassword => "proxy_password",
            Self::ProxyScheme => "proxy_scheme",
            Self::Certificate => "certificate",
            Self::CertificateDate => "certificate_date",
            Self::CertificateName => "certificate_name",
            Self::NoNode(_) => "no_node",
            Self::ProxyRefused => "proxy_refused",
            Self::ProxyUnreachable => "proxy_unreachable",
            Self::UnknownName => "unknown_name",
            Self::Refused => "refused",
            Self::TooManyRequests => "too_many_requests",
            Self::Broken => "broken",
            Self::Unreachable => "unreachable",
            Self::TimedOut => "timed_out",
            Self::NoIpv6 => "no_ipv6",
            Self::OwnLimit => "own_limit",
            Self::NotAllowed => "not_allowed",
            Self::NoAddress => "no_address",
        }
    }
}

impl fmt::Display for DialFailure {
    /// Writes the machine-readable form, such as `refused` or `no_node:403`.
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::NoNode(status) => write!(formatter, "{}:{}", self.name(), status.as_u16()),
            _ => formatter.write_str(self.name()),
        }
    }
}

#[derive(Clone, Debug, Eq, PartialEq)]
pub enum DialOutcome {
    /// Every address failed.
    Failed(Vec<(Multiaddr, DialFailure)>),
    /// The dial was aborted because the wrong peer answered.
    Answered {
        address: Multiaddr,
        /// The peer that responded, or `None` if this node reached itself.
        by: Option<PeerId>,
    },
    /// Denied by local limits.
    Denied,
    /// The dial was no longer needed, or there was no address.
    Aborted,
}

impl From<&DialError> for DialOutcome {
    fn from(error: &DialError) -> Self {
        match error {
            DialError::Transport(errors) => Self::Failed(
                errors
                    .iter()
                    .map(|(address, error)| {
                        (without_peer(address.clone()), transport_failure(error))
                    })
                    .collect(),
            ),
            DialError::WrongPeerId { obtained, address } => Self::Answered {
                address: without_peer(address.clone()),
                by: Some(*obtained),
            },
            DialError::LocalPeerId { address } => Self::Answered {
                address: without_peer(address.clone()),
                by: None,
            },
            DialError::Denied { .. } => Self::Denied,
            DialError::NoAddresses | DialError::DialPeerConditionFalse(_) | DialError::Aborted => {
                Self::Aborted
            }
        }
    }
}

impl From<&DialRefused> for DialOutcome {
    fn from(error: &DialRefused) -> Self {
        match error {
            DialRefused::Swarm(error) => Self::from(error),
            DialRefused::Addresses(_) | DialRefused::NoAddress => Self::Aborted,
        }
    }
}

impl From<Refusal> for DialFailure {
    fn from(refusal: Refusal) -> Self {
        match refusal {
            Refusal::Ourselves => Self::Ourselves,
            Refusal::NotPublic(_) | Refusal::Port(_) => Self::NotAllowed,
            Refusal::NoHost | Refusal::Circuit | Refusal::Transport | Refusal::NoProxy => {
                Self::NoAddress
            }
        }
    }
}

impl From<&DialRefused> for DialFailure {
    fn from(error: &DialRefused) -> Self {
        match error {
            DialRefused::Addresses(refusal) => Self::from(*refusal),
            DialRefused::Swarm(DialError::LocalPeerId { .. }) => Self::Ourselves,
            DialRefused::Swarm(DialError::Denied { .. }) => Self::OwnLimit,
            DialRefused::Swarm(_) | DialRefused::NoAddress => Self::NoAddress,
        }
    }
}

/// Strips the peer ID that libp2p appends to dialled addresses.
pub(super) fn without_peer(address: Multiaddr) -> Multiaddr {
    use libp2p::multiaddr::Protocol;
    address
        .into_iter()
        .filter(|part| !matches!(part, Protocol::P2p(_)))
        .collect()
}

pub(super) fn transport_failure(error: &TransportError<io::Error>) -> DialFailure {
    match error {
        TransportError::MultiaddrNotSupported(_) => DialFailure::NotAllowed,
        TransportError::Other(error) => DialFailure::from(error),
    }
}

impl From<&io::Error> for DialFailure {
    /// Classifies the root cause, unwrapping the errors of the transport layers.
    fn from(error: &io::Error) -> Self {
        match error.kind() {
            ErrorKind::ConnectionRefused => return DialFailure::Refused,
            ErrorKind::TimedOut => return DialFailure::TimedOut,
            ErrorKind::NetworkUnreachable | ErrorKind::HostUnreachable | ErrorKind::NetworkDown => {
                return DialFailure::Unreachable;
            }
            // A local packet filter, or an unsupported address family.
            ErrorKind::PermissionDenied | ErrorKind::AddrNotAvailable | ErrorKind::Unsupported => {
                return DialFailure::Unreachable;
            }
            _ => {}
        }

        let mut cause: Option<&(dyn Error + 'static)> = error.get_ref().map(|inner| inner as _);
        while let Some(error) = cause {
            if let Some(error) = error.downcast_ref::<ProxyError>() {
                return proxy_failure(error);
            }
            if let Some(error) = error.downcast_ref::<HttpsError>() {
                return https_failure(error);
            }
            if let Some(error) = error.downcast_ref::<io::Error>() {
                return Self::from(error);
            }
            cause = error.source();
        }
        DialFailure::Broken
    }
}

fn proxy_failure(error: &ProxyError) -> DialFailure {
    match error {
        ProxyError::Unreachable(_) | ProxyError::Broken(_) => DialFailure::ProxyUnreachable,
        ProxyError::Password { .. } if error.accepts_basic() => DialFailure::ProxyPassword,
        ProxyError::Password { .. } => DialFailure::ProxyScheme,
        ProxyError::Refused(_) => DialFailure::ProxyRefused,
        ProxyError::NotReached(_) => DialFailure::Unreachable,
    }
}

fn https_failure(error: &HttpsError) -> DialFailure {
    match error {
        HttpsError::Name(_) => DialFailure::UnknownName,
        HttpsError::Certificate { untrusted, .. } => match untrusted.fault {
            CertificateProblem::Time => DialFailure::CertificateDate,
            CertificateProblem::Name => DialFailure::CertificateName,
            CertificateProblem::Issuer | CertificateProblem::Other => DialFailure::Certificate,
        },
        HttpsError::NoNode { status, .. } if *status == StatusCode::TOO_MANY_REQUESTS => {
            DialFailure::TooManyRequests
        }
        HttpsError::NoNode { status, .. } | HttpsError::Status(status) => {
            DialFailure::NoNode(*status)
        }
    }
}

#[cfg(test)]
mod tests {
    use std::io::{self, ErrorKind};

    use libp2p::core::transport::TransportError;
    use libp2p::swarm::DialError;

    use super::{DialFailure, DialOutcome};
    use crate::test_peers::{COESFELD, peer};

    #[test]
    fn every_failure_survives_as_text() {
        for failure in DialFailure::ALL {
            assert_eq!(DialFailure::parse(&failure.to_string()), Some(failure));
        }
        assert_eq!(DialFailure::parse("no_node:call us"), None);
    }

    #[test]
    fn unwraps_nested_io_errors() {
        let wrapped = |kind: ErrorKind| io::Error::other(io::Error::other(io::Error::from(kind)));
        assert_eq!(
            DialFailure::from(&wrapped(ErrorKind::ConnectionRefused)),
            DialFailure::Refused
        );
        assert_eq!(
            DialFailure::from(&wrapped(ErrorKind::TimedOut)),
            DialFailure::TimedOut
        );
        assert_eq!(
            DialFailure::from(&wrapped(ErrorKind::HostUnreachable)),
            DialFailure::Unreachable
        );
        assert_eq!(
            DialFailure::from(&wrapped(ErrorKind::ConnectionReset)),
            DialFailure::Broken
        );
    }

    #[test]
    fn strips_peer_id_from_addresses() {
        let address = |text: &str| {
            text.parse::<libp2p::Multiaddr>()
                .unwrap_or_else(|_| unreachable!("{text}"))
        };
        let plain = address("/ip4/84.10.0.1/tcp/4480");
        let named = address(&format!("{plain}/p2p/{}", peer(COESFELD)));
        let refused = DialError::Transport(vec![(
            named.clone(),
            TransportError::Other(ErrorKind::ConnectionRefused.into()),
        )]);
        assert_eq!(
            DialOutcome::from(&refused),
            DialOutcome::Failed(vec![(plain.clone(), DialFailure::Refused)])
        );
        let other = DialError::WrongPeerId {
            obtained: peer(COESFELD),
            address: named,
        };
        assert_eq!(
            DialOutcome::from(&other),
            DialOutcome::Answered {
                address: plain,
                by: Some(peer(COESFELD))
            }
        );
    }
}
