//! Sends random bytes as announcements, requests and responses.

use kreisnetz_protocol::Request;

use super::{Action, Adversary, AttackContext, Reply};
use crate::sim::cast::NodeId;
use crate::sim::rng::SimRng;

/// Maximum length of a junk message.
const LENGTH_MAX: u64 = 3_000;

#[derive(Debug)]
pub(super) struct Junk;

impl Adversary for Junk {
    fn act(&mut self, context: &mut AttackContext<'_>) -> Vec<Action> {
        let gossip = junk(context.rng);
        let request = junk(context.rng);
        let to_all = |to: &NodeId| {
            [
                Action::Gossip {
                    to: *to,
                    bytes: gossip.clone(),
                },
                Action::Request {
                    to: *to,
                    bytes: request.clone(),
                },
            ]
        };
        context.peers.iter().flat_map(to_all).collect()
    }

    fn respond(
        &mut self,
        context: &mut AttackContext<'_>,
        _peer: NodeId,
        _request: &Request,
    ) -> Option<Reply> {
        Some(Reply::at_once(vec![junk(context.rng)]))
    }
}

fn junk(rng: &mut SimRng) -> Vec<u8> {
    let length = rng.below(LENGTH_MAX);
    (0..length).map(|_| rng.number().to_be_bytes()[0]).collect()
}
