//! Freeze attack: withholds all updates from one victim and claims that there are none.

use kreisnetz_protocol::{Request, Response, ResponseFrames};

use super::{Action, Adversary, AttackContext, Reply};
use crate::sim::cast::NodeId;

/// An attacker that withholds all updates from one victim. The victim is its first peer.
#[derive(Debug, Default)]
pub(super) struct Freeze {
    victim: Option<NodeId>,
}

impl Adversary for Freeze {
    fn act(&mut self, context: &mut AttackContext<'_>) -> Vec<Action> {
        self.victim = self.victim.or_else(|| context.peers.first().copied());
        Vec::new()
    }

    fn respond(
        &mut self,
        _stage: &mut AttackContext<'_>,
        peer: NodeId,
        request: &Request,
    ) -> Option<Reply> {
        if self.victim != Some(peer) {
            return None;
        }
        let frames = match request {
            // Echo the greeting, to claim that both sides are in sync.
            Request::Hello(hello) => vec![Response::Hello(hello.clone()).encode()],
            Request::Frontier | Request::Fingerprints => vec![Response::End.encode()],
            _ => ResponseFrames::absent(),
        };
        Some(Reply::at_once(frames))
    }

    fn withholds(&self, peer: NodeId, _bytes: &[u8]) -> bool {
        self.victim == Some(peer)
    }
}
