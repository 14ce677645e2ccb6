//! The address block that one party is assumed to control: an IPv4 address or an IPv6 /48.

use std::net::IpAddr;

use ipnet::IpNet;
use kreisnetz_address::ip_of;
use libp2p::Multiaddr;

/// An IPv4 address or an IPv6 /48, which counts as one client for limits.
#[derive(Clone, Copy, Debug, Eq, Hash, Ord, PartialEq, PartialOrd)]
pub(super) enum IpBlock {
    /// An IPv4 address, or an IPv6 /48 prefix with the remaining bits zeroed.
    Ip(IpAddr),
    /// The block shared by all connections that have no IP address, such as relayed ones.
    NoIp,
}

impl IpBlock {
    /// Returns the block that a remote address belongs to.
    pub(super) fn of(remote: &Multiaddr) -> Self {
        ip_of(remote).map_or(Self::NoIp, Self::of_ip)
    }

    pub(super) fn of_ip(ip: IpAddr) -> Self {
        Self::Ip(network(ip.to_canonical(), 32, 48))
    }

    /// Returns a number that uniquely identifies the block.
    pub(super) fn number(self) -> u64 {
        match self {
            Self::Ip(IpAddr::V4(ip)) => u64::from(ip.to_bits()),
            Self::Ip(IpAddr::V6(ip)) => (ip.to_bits() >> 64) as u64,
            Self::NoIp => 0,
        }
    }
}

/// Masks `ip` to a prefix of `v4` or `v6` bits, depending on its family.
pub(super) fn network(ip: IpAddr, v4: u8, v6: u8) -> IpAddr {
    let bits = if ip.is_ipv4() { v4 } else { v6 };
    IpNet::new(ip, bits).map_or(ip, |range| range.network())
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::IpBlock;

    fn block(text: &str) -> IpBlock {
        IpBlock::of(&text.parse().unwrap())
    }

    #[test]
    fn ipv6_addresses_are_grouped_by_prefix() {
        assert_eq!(block("/ip4/127.0.0.9/tcp/1"), block("/ip4/127.0.0.9/tcp/2"));
        assert_ne!(block("/ip4/127.0.0.9/tcp/1"), block("/ip4/127.0.0.8/tcp/1"));
        assert_eq!(
            block("/ip6/2a02:2e0:7:1::1/tcp/1"),
            block("/ip6/2a02:2e0:7:ffff::2/tcp/1")
        );
        assert_ne!(
            block("/ip6/2a02:2e0:7::1/tcp/1"),
            block("/ip6/2a02:2e0:8::1/tcp/1")
        );
        assert_eq!(
            block("/ip6/::ffff:127.0.0.9/tcp/1"),
            block("/ip4/127.0.0.9/tcp/1")
        );
        assert_eq!(block("/memory/1"), IpBlock::NoIp);
    }
}
