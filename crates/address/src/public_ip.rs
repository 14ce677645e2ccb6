//! Classifies IP addresses as public, private or neither.
//!
//! Unlike `global_only` in `libp2p_core`, this also rejects multicast, 6to4, NAT64 and the ranges
//! next to Teredo. IPv4 uses a deny list. For IPv6, only global unicast (`2000::/3`) is public,
//! with listed exceptions. Sources: the IANA special-purpose registries for IPv4 and IPv6 (RFC
//! 6890), as of 2026.

use std::net::{IpAddr, Ipv4Addr, Ipv6Addr};

/// Returns whether `ip` is a public address that is safe to dial.
///
/// IPv6 addresses that embed an IPv4 address are never public.
pub fn is_public(ip: IpAddr) -> bool {
    match ip {
        IpAddr::V4(ip) => is_public_v4(ip),
        IpAddr::V6(ip) => is_public_v6(ip),
    }
}

/// Returns whether `ip` belongs to this machine or its local network.
///
/// Some addresses, such as those of carrier-grade NAT, are neither private nor public.
pub const fn is_private(ip: IpAddr) -> bool {
    match ip {
        IpAddr::V4(ip) => ip.is_loopback() || ip.is_private() || ip.is_link_local(),
        IpAddr::V6(ip) => ip.is_loopback() || ip.is_unique_local() || ip.is_unicast_link_local(),
    }
}

fn is_public_v4(ip: Ipv4Addr) -> bool {
    !matches!(
        ip.octets(),
        [0, ..]                                     // this network
            | [10, ..]                              // private, RFC 1918
            | [100, 64..=127, ..]                   // shared by providers, RFC 6598; one cloud's metadata too
            | [127, ..]                             // loopback
            | [168, 63, 129, 16]                    // public by number, yet one cloud's host agent
            | [169, 254, ..]                        // link-local; metadata of most clouds
            | [172, 16..=31, ..]                    // private, RFC 1918
            | [192, 0, 0 | 2, _]                    // protocol assignments; documentation
            | [192, 88, 99, _]                      // 6to4 relay, RFC 7526
            | [192, 168, ..]                        // private, RFC 1918
            | [198, 18..=19, ..]                    // benchmarks, RFC 2544
            | [198, 51, 100, _]                     // documentation
            | [203, 0, 113, _]                      // documentation
            | [224..=255, ..] // multicast, reserved, broadcast
    )
}

fn is_public_v6(ip: Ipv6Addr) -> bool {
    match ip.segments() {
        [0x2001, 0..=0x01ff, ..] => false, // protocol assignments: Teredo, benchmarks, ORCHID, anycast
        [0x2001, 0x0db8, ..] => false,     // documentation, RFC 3849
        [0x2002, ..] => false,             // 6to4, RFC 3056
        [0x3fff, 0..=0x0fff, ..] => false, // documentation, RFC 9637
        [first, ..] => first & 0xe000 == 0x2000, // global unicast, RFC 4291
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::{is_private, is_public};

    const PUBLIC: &[&str] = &[
        "1.1.1.1",
        "9.255.255.255",
        "11.0.0.1",
        "84.200.69.80",
        "100.63.255.255",
        "100.128.0.0",
        "126.255.255.255",
        "128.0.0.1",
        "168.63.129.15",
        "169.253.255.255",
        "169.255.0.0",
        "172.15.255.255",
        "172.32.0.0",
        "192.0.1.0",
        "192.0.3.0",
        "192.88.98.255",
        "192.167.255.255",
        "192.169.0.0",
        "198.17.255.255",
        "198.20.0.0",
        "198.51.99.255",
        "203.0.112.255",
        "223.255.255.255",
        "2001:200::1",
        "2001:4860:4860::8888",
        "2003:e5:d710::1",
        "2a02:2e0::1",
        "3ffe::1",
        "3fff:1000::1",
    ];

    const NOT_PUBLIC: &[&str] = &[
        "0.0.0.0",
        "0.255.255.255",
        "10.0.0.1",
        "100.64.0.1",
        "100.100.100.200",
        "100.127.255.255",
        "127.0.0.1",
        "127.0.0.9",
        "127.255.255.254",
        "168.63.129.16",
        "169.254.169.254",
        "169.254.170.2",
        "172.16.0.1",
        "172.31.255.255",
        "192.0.0.192",
        "192.0.2.1",
        "192.88.99.1",
        "192.168.178.1",
        "198.18.0.1",
        "198.19.255.255",
        "198.51.100.7",
        "203.0.113.7",
        "224.0.0.251",
        "239.255.255.250",
        "240.0.0.1",
        "255.255.255.255",
        "::",
        "::1",
        "::127.0.0.1",
        "::ffff:127.0.0.1",
        "::ffff:8.8.8.8",
        "::ffff:0:8.8.8.8",
        "64:ff9b::8.8.8.8",
        "64:ff9b::7f00:1",
        "64:ff9b:1::1",
        "100::1",
        "2001::1",
        "2001:1::1",
        "2001:2::1",
        "2001:10::1",
        "2001:20::1",
        "2001:db8::1",
        "2002:7f00:1::1",
        "2002:808:808::1",
        "3fff::1",
        "3fff:fff::1",
        "4000::1",
        "5f00::1",
        "fc00::1",
        "fd00:ec2::254",
        "fdff::1",
        "fe80::1",
        "fec0::1",
        "ff02::fb",
        "ff0e::1",
    ];

    #[test]
    fn accepts_addresses_next_to_reserved_ranges() {
        for text in PUBLIC {
            assert!(is_public(text.parse().unwrap()), "{text} is public");
        }
    }

    #[test]
    fn cgnat_and_6to4_addresses_are_not_private() {
        let others = [
            "100.64.0.1",
            "2001::1",
            "2002:808:808::1",
            "64:ff9b::8.8.8.8",
        ];
        for text in PUBLIC.iter().chain(&others) {
            assert!(!is_private(text.parse().unwrap()), "{text}");
        }
        assert!(is_private("10.0.0.1".parse().unwrap()));
    }

    #[test]
    fn rejects_special_purpose_addresses() {
        for text in NOT_PUBLIC {
            assert!(!is_public(text.parse().unwrap()), "{text} is not public");
        }
    }
}
