//! Slow-drip responses: each frame arrives just in time, but the response never ends.

use kreisnetz_identity::PublisherId;
use kreisnetz_protocol::{Request, Response};

use super::{Adversary, AttackContext, Reply};
use crate::sim::cast::NodeId;
use crate::sim::clock::{Micros, SECOND};

/// Delay between frames. Shorter than the idle timeout of a request.
const PACE: Micros = 10 * SECOND;
/// Number of frames in a response, enough to exceed the request timeout.
const FRAMES: usize = 40;

#[derive(Debug)]
pub(super) struct Endless;

impl Adversary for Endless {
    fn respond(
        &mut self,
        context: &mut AttackContext<'_>,
        _peer: NodeId,
        request: &Request,
    ) -> Option<Reply> {
        match request {
            Request::Delta { publisher, .. } => stall(context, publisher),
            Request::Frontier | Request::Fingerprints => Some(Reply {
                frames: vec![Response::Frontier(Vec::new()).encode(); FRAMES],
                pace: PACE,
            }),
            _ => None,
        }
    }
}

/// Returns a slow response that never completes.
pub(super) fn stall(context: &AttackContext<'_>, publisher: &PublisherId) -> Option<Reply> {
    let held = context.store.catalog(context.cast.number(publisher)?)?;
    let head = held.head.bytes().to_vec();
    let mut frames = vec![Response::Head { head, since: 0 }.encode()];
    frames.resize(1 + FRAMES, Response::Leaves(Vec::new()).encode());
    Some(Reply { frames, pace: PACE })
}
