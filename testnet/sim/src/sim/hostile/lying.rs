//! Advertises heads that do not exist, to make peers request them repeatedly.

use kreisnetz_catalog::FrontierItem;
use kreisnetz_identity::Digest;
use kreisnetz_protocol::{Request, Response, ResponseFrames};

use super::{Action, Adversary, AttackContext, Reply};
use crate::sim::cast::NodeId;

/// Offset added to the real sequence numbers.
const AHEAD: u64 = 1_000;

/// An attacker that claims to have a newer catalog of every publisher.
#[derive(Debug)]
pub(super) struct LyingFrontier;

impl Adversary for LyingFrontier {
    /// Sends each peer a bogus handshake to trigger a reconciliation.
    fn act(&mut self, context: &mut AttackContext<'_>) -> Vec<Action> {
        if context.rng.below(120) > 0 {
            return Vec::new();
        }
        let greeting = Request::Hello(hello(context, &lies(context))).encode();
        context
            .peers
            .iter()
            .map(|to| Action::Request {
                to: *to,
                bytes: greeting.clone(),
            })
            .collect()
    }

    fn respond(
        &mut self,
        context: &mut AttackContext<'_>,
        _peer: NodeId,
        request: &Request,
    ) -> Option<Reply> {
        let frames = match request {
            Request::Hello(_) => vec![Response::Hello(hello(context, &lies(context))).encode()],
            Request::Frontier | Request::Fingerprints => ResponseFrames::frontier(&lies(context)),
            Request::Delta { .. } => ResponseFrames::absent(),
            _ => return None,
        };
        Some(Reply::at_once(frames))
    }
}

pub(super) fn lies(context: &AttackContext<'_>) -> Vec<FrontierItem> {
    let lie = |node: NodeId| {
        let held = context.store.catalog(node)?;
        let mut item = FrontierItem::from_head(&held.head);
        item.rank.seq += AHEAD;
        item.rank.digest = Digest::of(&held.head.digest().as_bytes()[1..]);
        Some(item)
    };
    let mut lies: Vec<FrontierItem> = context.cast.all().filter_map(lie).collect();
    lies.sort_by_key(|item| item.publisher);
    lies
}

pub(super) fn hello(
    context: &AttackContext<'_>,
    items: &[FrontierItem],
) -> kreisnetz_protocol::Hello {
    let network = kreisnetz_protocol::Hello::network_prefix(&context.cast.network);

    kreisnetz_protocol::Hello {
        network,
        fingerprint: kreisnetz_catalog::fingerprint(items),
        count: items.len() as u64,
        charter: None,
    }
}
