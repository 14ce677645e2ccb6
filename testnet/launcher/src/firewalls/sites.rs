//! Firewall rules and node settings of the seven counties.

use std::net::Ipv4Addr;

use super::{proxy, web_server};
use crate::counties::{self, County};
use crate::home::toml_array;

/// The port that all nodes listen on.
pub(super) const PORT: u16 = 4480;
pub(super) const PROXY_ADDRESS: Ipv4Addr = address(100);

/// The traffic that a county's firewall allows.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub(super) enum Access {
    /// All traffic is allowed, and the node is reachable through a web server as well.
    WebServer,
    /// All traffic is allowed, and the node listens on TCP port 443 as well.
    Open,
    /// Outbound traffic only.
    Outgoing,
    /// Outbound traffic to TCP port 443 only.
    OnlyHttps,
    /// Outbound traffic to the proxy only.
    OnlyProxy,
}

/// A county with its firewall policy and address.
#[derive(Clone, Debug)]
pub(super) struct Site {
    pub(super) county: County,
    pub(super) access: Access,
    pub(super) address: Ipv4Addr,
}

/// Returns the scenario's seven counties, each with its firewall policy and IP address.
pub(super) fn all() -> Vec<Site> {
    let policies = [
        Access::WebServer,
        Access::Open,
        Access::Outgoing,
        Access::Outgoing,
        Access::Outgoing,
        Access::OnlyHttps,
        Access::OnlyProxy,
    ];
    let counties = counties::first(policies.len());
    let numbered = counties.into_iter().zip(policies).zip(1..);
    numbered
        .map(|((county, access), number)| Site {
            county,
            access,
            address: address(number),
        })
        .collect()
}

/// Returns a public IP address in a separate /16 subnet for each `number`. The scenario is
/// isolated, so no traffic reaches the address's real owner.
const fn address(number: u8) -> Ipv4Addr {
    Ipv4Addr::new(46, number, 0, 1)
}

impl Access {
    /// Returns a label for the results table.
    pub(super) fn label(self) -> &'static str {
        match self {
            Self::WebServer => "open, behind nginx",
            Self::Open => "open",
            Self::Outgoing => "outgoing only",
            Self::OnlyHttps => "TCP 443 only",
            Self::OnlyProxy => "proxy only",
        }
    }

    /// Returns the nft(8) rules for this firewall.
    ///
    /// Packets are dropped silently, as an external firewall would drop them. The `output` chain
    /// cannot do this, because it reports drops to the sender as errors.
    pub(super) fn rules(self) -> String {
        let out = match self {
            Self::WebServer | Self::Open => return String::new(),
            Self::Outgoing => "accept".to_owned(),
            Self::OnlyHttps => "tcp dport 443 accept".to_owned(),
            Self::OnlyProxy => format!("ip daddr {PROXY_ADDRESS} tcp dport {} accept", proxy::PORT),
        };
        format!(
            "table inet firewall {{
                chain incoming {{
                    type filter hook input priority 0; policy drop;
                    iif lo accept
                    ct state established,related accept
                }}
            }}
            table netdev firewall {{
                chain outgoing {{
                    type filter hook egress device eth0 priority 0; policy drop;
                    ether type arp accept
                    {out}
                }}
            }}"
        )
    }
}

impl Site {
    /// Returns the node's external addresses. Empty unless the county accepts inbound connections.
    pub(super) fn external_addresses(&self) -> Vec<String> {
        let ip = self.address;
        let extra = match self.access {
            Access::WebServer => format!("/dns/{}/tcp/443/https", web_server::NAME),
            Access::Open => format!("/ip4/{ip}/tcp/443"),
            _ => return Vec::new(),
        };
        vec![format!("/ip4/{ip}/tcp/{PORT}"), extra]
    }

    /// Returns the non-default settings as keys and TOML values.
    pub(super) fn settings(&self) -> Vec<(&'static str, String)> {
        let external = ("network.external", toml_array(&self.external_addresses()));
        match self.access {
            Access::WebServer => {
                let listen = format!("\"{}\"", web_server::UPSTREAM);
                vec![external, ("network.https_listen", listen)]
            }
            Access::Open => {
                let all = [
                    format!("/ip4/0.0.0.0/tcp/{PORT}"),
                    "/ip4/0.0.0.0/tcp/443".to_owned(),
                ];
                vec![external, ("network.listen", toml_array(&all))]
            }
            Access::OnlyProxy => {
                let url = format!("\"http://{}:{}\"", proxy::NAME, proxy::PORT);
                vec![("proxy.url", url)]
            }
            Access::Outgoing | Access::OnlyHttps => Vec::new(),
        }
    }
}
