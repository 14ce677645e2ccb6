//! Events of the simulated world.

use std::sync::Arc;

use kreisnetz_catalog::{Chain, Delta, Head};
use kreisnetz_identity::Verified;
use kreisnetz_protocol::RequestId;

use super::cast::NodeId;
use super::messages::MessageId;
use super::traffic::Kind;

#[derive(Debug)]
pub(crate) enum Event {
    /// A node starts for the first time.
    Join {
        node: NodeId,
    },
    /// A node dials a peer.
    Dial {
        node: NodeId,
        peer: NodeId,
        run: u32,
    },
    /// A node looks for more peers.
    Seek {
        node: NodeId,
        run: u32,
    },
    /// A gossip message arrives.
    Gossip {
        to: NodeId,
        from: NodeId,
        message: MessageId,
    },
    Request {
        to: NodeId,
        from: NodeId,
        requester: Requester,
        bytes: Arc<[u8]>,
    },
    /// A response frame or a stream error arrives.
    Frame {
        to: NodeId,
        requester: Requester,
        part: Part,
    },
    /// An engine's timer fires.
    Deadline {
        node: NodeId,
    },
    /// A node's store finishes processing a fetched catalog, either committing or rejecting it.
    Commit {
        node: NodeId,
        run: u32,
        delta: Box<Delta>,
    },
    /// A node's store finishes merging a fork of its own catalog.
    Merge {
        node: NodeId,
        run: u32,
        delta: Box<Delta>,
    },
    /// A node's store has finished checking whether a head belongs to a fork.
    Examined {
        node: NodeId,
        run: u32,
        peer: NodeId,
        head: Box<Verified<Head>>,
    },
    /// A user publishes a change.
    Publish {
        node: NodeId,
        number: u64,
        measured: bool,
    },
    /// A node's store has signed and committed a new head.
    Published {
        node: NodeId,
        run: u32,
        number: u64,
        measured: bool,
    },
    /// A partition begins or ends.
    Cut {
        number: usize,
        active: bool,
    },
    /// Connections that cross a network partition time out.
    CutNoticed {
        number: usize,
    },
    /// A node stops or crashes.
    Stop {
        node: NodeId,
        away: u64,
        crash: bool,
    },
    /// A node stops, and will restart from an older snapshot.
    StopForRestore {
        node: NodeId,
        away: u64,
    },
    /// A node publishes changes that reach only one peer. The node is then restored from a
    /// snapshot.
    Strand {
        node: NodeId,
        away: u64,
    },
    /// A county replaces its signing key with the `recover` command.
    Recover {
        node: NodeId,
    },
    /// A new node has had enough time to catch up and must now be up to date.
    Informed {
        node: NodeId,
    },
    /// A county recalls one of its entries.
    Recall {
        node: NodeId,
    },
    Back {
        node: NodeId,
    },
    /// A periodic tick on which a hostile node may send messages.
    Action {
        node: NodeId,
    },
    /// A running node is cloned and the copy starts.
    Copy {
        copy: NodeId,
    },
    /// A cloned node is shut down permanently.
    Retire {
        copy: NodeId,
    },
    /// A node recomputes membership from its stored data.
    Admit {
        node: NodeId,
    },
    /// A node stores the charter versions that its engine received.
    Charter {
        node: NodeId,
        run: u32,
        chain: Arc<Chain>,
    },
    /// Members vouch for newly arrived counties.
    VouchingDay,
}

/// Recipient of a response: an engine, or a hostile peer that discards it.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Requester {
    Engine { request: RequestId, run: u32 },
    Nobody,
}

/// A part of a response stream.
#[derive(Clone, Debug)]
pub(crate) enum Part {
    /// A response frame and its simulated size on the wire.
    Frame {
        bytes: Arc<[u8]>,
        wire: u64,
        is_last: bool,
        kind: Kind,
    },
    /// The stream failed.
    Broken,
}

impl Event {
    /// Returns the node, label and detail to record in the trace.
    pub(crate) fn trace(&self) -> (NodeId, &'static str, u64) {
        match self {
            Self::Join { node } => (*node, "join", 0),
            Self::Dial { node, peer, .. } => (*node, "dial", peer.0.into()),
            Self::Seek { node, .. } => (*node, "seek", 0),
            Self::Gossip { to, from, message } => {
                (*to, "gossip", message.number() << 32 | u64::from(from.0))
            }
            Self::Request {
                to, from, bytes, ..
            } => (
                *to,
                "request",
                (bytes.len() as u64) << 32 | u64::from(from.0),
            ),
            Self::Frame {
                to,
                part: Part::Frame { wire, .. },
                ..
            } => (*to, "frame", *wire),
            Self::Frame {
                to,
                part: Part::Broken,
                ..
            } => (*to, "broken", 0),
            Self::Deadline { node } => (*node, "deadline", 0),
            Self::Commit { node, delta, .. } => {
                (*node, "commit", begin(delta.head.digest().as_bytes()))
            }
            Self::Examined { node, peer, .. } => (*node, "examined", peer.0.into()),
            Self::Publish { node, number, .. } => (*node, "publish", *number),
            Self::Merge { node, delta, .. } => {
                (*node, "merge", begin(delta.head.digest().as_bytes()))
            }
            Self::Published { node, number, .. } => (*node, "sealed", *number),
            Self::Cut { number, active } => (
                NodeId(0),
                if *active { "cut" } else { "heal" },
                *number as u64,
            ),
            Self::CutNoticed { number } => (NodeId(0), "cut noticed", *number as u64),
            Self::Stop { node, crash, .. } => (*node, if *crash { "crash" } else { "stop" }, 0),
            Self::StopForRestore { node, .. } => (*node, "set back", 0),
            Self::Strand { node, .. } => (*node, "strand", 0),
            Self::Recover { node } => (*node, "recover", 0),
            Self::Informed { node } => (*node, "informed", 0),
            Self::Retire { copy } => (*copy, "retire", 0),
            Self::Recall { node } => (*node, "recall", 0),
            Self::Back { node } => (*node, "back", 0),
            Self::Action { node } => (*node, "act", 0),
            Self::Copy { copy } => (*copy, "copy", 0),
            Self::Admit { node } => (*node, "admit", 0),
            Self::Charter { node, chain, .. } => (*node, "charter", chain.number()),
            Self::VouchingDay => (NodeId(0), "vouching day", 0),
        }
    }
}

fn begin(digest: &[u8; 32]) -> u64 {
    digest[..8]
        .iter()
        .fold(0, |number, byte| number << 8 | u64::from(*byte))
}
