//! Replay attack: announces old heads and serves outdated catalogs.

use kreisnetz_catalog::Since;
use kreisnetz_protocol::Request;

use super::{Action, Adversary, AttackContext, Reply};
use crate::sim::cast::NodeId;

/// Maximum number of messages recorded for replay.
const KEPT: usize = 256;

/// An attacker that records gossip messages and replays them later.
#[derive(Debug, Default)]
pub(super) struct Replay {
    recorded: Vec<Vec<u8>>,
}

impl Adversary for Replay {
    fn act(&mut self, context: &mut AttackContext<'_>) -> Vec<Action> {
        let Some(bytes) = context.rng.pick(&self.recorded).cloned() else {
            return Vec::new();
        };
        context
            .peers
            .iter()
            .map(|to| Action::Gossip {
                to: *to,
                bytes: bytes.clone(),
            })
            .collect()
    }

    fn respond(
        &mut self,
        context: &mut AttackContext<'_>,
        _peer: NodeId,
        request: &Request,
    ) -> Option<Reply> {
        let Request::Delta { publisher, .. } = request else {
            return None;
        };
        let held = context.store.catalog(context.cast.number(publisher)?)?;
        let older = context
            .catalog_cache
            .all()
            .find(|other| other.head.publisher == *publisher && other.head.seq < held.head.seq)
            .cloned()?;

        let respond = context.catalog_cache.serve(&older, Since::Start);
        Some(Reply::at_once(
            respond.frames.iter().map(|frame| frame.to_vec()).collect(),
        ))
    }

    fn on_gossip(&mut self, bytes: &[u8]) {
        if self.recorded.len() < KEPT {
            self.recorded.push(bytes.to_vec());
        }
    }
}
