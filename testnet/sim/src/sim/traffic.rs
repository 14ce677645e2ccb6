//! Per-node traffic accounting, in messages and bytes by kind.
//!
//! TCP and TLS overhead and keep-alives are not counted, since they depend on the transport and on
//! concurrent traffic. Entries are counted at their nominal size.

use serde::Serialize;

/// Overhead of gossipsub's framing in bytes, for a message without author or signature.
///
/// It consists of the length prefix (2) and the protobuf headers of `publish` (3), `data` (3) and
/// `topic` (2). See gossipsub's `rpc.proto`.
const GOSSIP_FIELDS: u64 = 2 + 3 + 3 + 2;
/// Length of the topic name, `kreisnetz/2/<16 digits>/heads`.
const TOPIC: u64 = 34;
/// Size of the length prefix of each request and frame.
const FRAME_LENGTH: u64 = 4;

#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub(crate) enum Kind {
    /// Announcements, including duplicates.
    Gossip,
    /// Handshakes and frontiers.
    Reconcile,
    /// Requests for catalogs and identities.
    Pull,
    /// Responses to requests for catalogs and identities.
    Frames,
}

/// A count of messages and their total size.
#[derive(Clone, Copy, Debug, Default, Eq, PartialEq, Serialize)]
pub(crate) struct Sum {
    pub(crate) messages: u64,
    pub(crate) bytes: u64,
}

/// Traffic totals for each kind of message.
#[derive(Clone, Copy, Debug, Default, Serialize)]
pub(crate) struct Sums {
    pub(crate) gossip: Sum,
    pub(crate) reconcile: Sum,
    pub(crate) pull: Sum,
    pub(crate) frames: Sum,
}

#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Traffic {
    pub(crate) sent: Sums,
    pub(crate) received: Sums,
}

impl Sums {
    pub(crate) fn add(&mut self, kind: Kind, bytes: u64) {
        let sum = match kind {
            Kind::Gossip => &mut self.gossip,
            Kind::Reconcile => &mut self.reconcile,
            Kind::Pull => &mut self.pull,
            Kind::Frames => &mut self.frames,
        };
        sum.messages += 1;
        sum.bytes += bytes;
    }

    pub(crate) fn join(&mut self, other: &Self) {
        for (sum, more) in [
            (&mut self.gossip, other.gossip),
            (&mut self.reconcile, other.reconcile),
            (&mut self.pull, other.pull),
            (&mut self.frames, other.frames),
        ] {
            sum.messages += more.messages;
            sum.bytes += more.bytes;
        }
    }

    pub(crate) fn per(&self, nodes: u64) -> Self {
        let of = |sum: Sum| Sum {
            messages: sum.messages / nodes,
            bytes: sum.bytes / nodes,
        };
        Self {
            gossip: of(self.gossip),
            reconcile: of(self.reconcile),
            pull: of(self.pull),
            frames: of(self.frames),
        }
    }

    pub(crate) fn messages(&self) -> u64 {
        self.gossip.messages + self.reconcile.messages + self.pull.messages + self.frames.messages
    }
}

/// Returns the size on the wire of a gossip message with a payload of `length` bytes.
pub(crate) fn gossip_bytes(length: usize) -> u64 {
    length as u64 + GOSSIP_FIELDS + TOPIC
}

/// Returns the size on the wire of a request or frame with a payload of `length` bytes.
pub(crate) fn frame_bytes(length: usize) -> u64 {
    length as u64 + FRAME_LENGTH
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn gossip_overhead_is_44_bytes() {
        assert_eq!("kreisnetz/2/0123456789abcdef/heads".len() as u64, TOPIC);
        assert_eq!(gossip_bytes(415), 459);
    }

    #[test]
    fn traffic_counters_are_summed_when_merged() {
        let (mut all, mut one) = (Sums::default(), Sums::default());
        one.add(Kind::Gossip, 459);
        one.add(Kind::Pull, 60);
        all.join(&one);
        all.join(&one);
        assert_eq!(
            (all.messages(), all.gossip.bytes, all.pull.bytes),
            (4, 918, 120)
        );
    }
}
