//! How each node is connected, by its index in the network.

use std::ops::Range;

pub(super) const NODES: usize = 20;
/// Nodes that accept connections, directly and over HTTPS.
pub(super) const REACHABLE: Range<usize> = 0..3;
/// Nodes that accept no connections, and dial directly.
pub(super) const HIDDEN: Range<usize> = 3..15;
/// Nodes that accept no connections, and reach others only over HTTPS through a proxy.
pub(super) const PROXIED: Range<usize> = 15..NODES;
