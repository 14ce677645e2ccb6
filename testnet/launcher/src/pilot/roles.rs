//! How each node is connected, by its index in the network.

use std::ops::Range;

use clap::{Args, value_parser};
use kreisnetz_catalog::charter::TRUSTEES_MAX;

/// The number of nodes in each role.
#[derive(Args, Clone, Copy, Debug)]
pub(super) struct Roles {
    /// Nodes that publish a host name and accept connections.
    // Only a trustee can have an address in the charter.
    #[arg(long, default_value_t = Self::DEFAULT.reachable, value_name = "NODES", value_parser = value_parser!(u16).range(2..=TRUSTEES_MAX as i64))]
    reachable: u16,
    /// Nodes that accept no connections, and dial the reachable ones directly.
    #[arg(long, default_value_t = Self::DEFAULT.hidden, value_name = "NODES")]
    hidden: u16,
    /// Nodes that accept no connections, and reach others only over HTTPS through a proxy.
    #[arg(long, default_value_t = Self::DEFAULT.proxied, value_name = "NODES", value_parser = value_parser!(u16).range(1..))]
    proxied: u16,
}

impl Roles {
    pub(super) const DEFAULT: Self = Self {
        reachable: 3,
        hidden: 12,
        proxied: 5,
    };

    pub(super) fn count(self) -> usize {
        self.proxied().end
    }

    pub(super) fn reachable(self) -> Range<usize> {
        0..usize::from(self.reachable)
    }

    pub(super) fn hidden(self) -> Range<usize> {
        let start = self.reachable().end;
        start..start + usize::from(self.hidden)
    }

    pub(super) fn proxied(self) -> Range<usize> {
        let start = self.hidden().end;
        start..start + usize::from(self.proxied)
    }

    /// Returns the hidden nodes and those behind a proxy.
    pub(super) fn unreachable(self) -> Range<usize> {
        self.reachable().end..self.count()
    }
}
