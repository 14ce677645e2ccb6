//! Advertises heads that do not exist, to make peers request them repeatedly.

use kreisnetz_catalog::FrontierItem;
use kreisnetz_identity::Digest;
use kreisnetz_protocol::{Answer, Request, Response};

use super::{Act, Misdeed, Reply, Stage};
use crate::sim::cast::NodeId;

/// Offset added to the real sequence numbers.
const AHEAD: u64 = 1_000;

/// Advertises a nonexistent newer head for every publisher.
#[derive(Debug)]
pub(super) struct LyingFrontier;

impl Misdeed for LyingFrontier {
    /// Sends a greeting whose fingerprint matches no peer's, so that every peer requests the
    /// frontier.
    fn act(&mut self, stage: &mut Stage<'_>) -> Vec<Act> {
        if stage.dice.below(120) > 0 {
            return Vec::new();
        }
        let greeting = Request::Hello(hello(stage)).encode();
        stage
            .peers
            .iter()
            .map(|to| Act::Request {
                to: *to,
                bytes: greeting.clone(),
            })
            .collect()
    }

    fn answer(&mut self, stage: &mut Stage<'_>, _peer: NodeId, request: &Request) -> Option<Reply> {
        let frames = match request {
            Request::Hello(_) => [
                vec![Response::Hello(hello(stage)).encode()],
                Answer::frontier(&lies(stage)),
            ]
            .concat(),
            Request::Frontier => Answer::frontier(&lies(stage)),
            Request::Delta { .. } => Answer::absent(),
            _ => return None,
        };
        Some(Reply::at_once(frames))
    }
}

fn lies(stage: &Stage<'_>) -> Vec<FrontierItem> {
    let lie = |node: NodeId| {
        let held = stage.store.catalog(node)?;
        let mut item = FrontierItem::of(&held.head);
        item.rank.seq += AHEAD;
        item.rank.digest = Digest::of(&held.head.digest().as_bytes()[1..]);
        Some(item)
    };
    let mut lies: Vec<FrontierItem> = stage.cast.all().filter_map(lie).collect();
    lies.sort_by_key(|item| item.publisher);
    lies
}

fn hello(stage: &Stage<'_>) -> kreisnetz_protocol::Hello {
    let network = kreisnetz_protocol::Hello::network_prefix(&stage.cast.network);
    let items = lies(stage);
    kreisnetz_protocol::Hello {
        network,
        fingerprint: kreisnetz_catalog::fingerprint(&items),
        count: items.len() as u64,
        charter: None,
    }
}
