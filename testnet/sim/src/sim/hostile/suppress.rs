//! Withholds all updates from all peers: relays no gossip and claims to have nothing new.

use kreisnetz_protocol::{Request, Response, ResponseFrames};

use super::{Adversary, AttackContext, Reply};
use crate::sim::cast::NodeId;

/// An attacker that withholds all updates from all peers.
#[derive(Debug)]
pub(super) struct Suppress;

impl Adversary for Suppress {
    fn respond(
        &mut self,
        _stage: &mut AttackContext<'_>,
        _peer: NodeId,
        request: &Request,
    ) -> Option<Reply> {
        let frames = match request {
            // Echo the greeting, to claim that both sides are in sync.
            Request::Hello(hello) => vec![Response::Hello(hello.clone()).encode()],
            Request::Frontier | Request::Fingerprints => vec![Response::End.encode()],
            _ => ResponseFrames::absent(),
        };
        Some(Reply::at_once(frames))
    }

    fn withholds(&self, _peer: NodeId, _bytes: &[u8]) -> bool {
        true
    }
}
