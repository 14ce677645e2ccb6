//! Serves a valid head with content that does not match it.

use kreisnetz_catalog::Since;
use kreisnetz_protocol::{Request, Response};

use super::{Adversary, AttackContext, Reply};
use crate::sim::cast::NodeId;

/// An attacker that corrupts every catalog that it serves.
#[derive(Debug)]
pub(super) struct Mixed;

impl Adversary for Mixed {
    fn respond(
        &mut self,
        context: &mut AttackContext<'_>,
        _peer: NodeId,
        request: &Request,
    ) -> Option<Reply> {
        let Request::Delta { publisher, .. } = request else {
            return None;
        };
        let held = context
            .store
            .catalog(context.cast.number(publisher)?)?
            .clone();
        let respond = context.catalog_cache.serve(&held, Since::Start);

        let corrupt = if context.rng.below(2) == 0 {
            with_altered_entry
        } else {
            without_last_leaf
        };
        let frames = respond.frames.iter().map(|frame| {
            Response::decode(frame).map_or_else(|_| frame.to_vec(), |frame| corrupt(frame).encode())
        });
        Some(Reply::at_once(frames.collect()))
    }
}

fn with_altered_entry(frame: Response) -> Response {
    match frame {
        Response::Entries(mut entries) => {
            if let Some(byte) = entries.first_mut().and_then(|entry| entry.last_mut()) {
                *byte ^= 1;
            }
            Response::Entries(entries)
        }
        other => other,
    }
}

fn without_last_leaf(frame: Response) -> Response {
    match frame {
        Response::Leaves(mut leaves) => {
            leaves.pop();
            Response::Leaves(leaves)
        }
        other => other,
    }
}
