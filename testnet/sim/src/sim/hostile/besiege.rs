//! One of a county's many nodes, which together try to keep every pull to themselves.
//!
//! Each lists invented heads, and withdraws and renews them in turn with the others. When it is
//! asked for a catalog, it wastes as much time or as many bytes as it can.

use kreisnetz_identity::PublisherId;
use kreisnetz_protocol::limits::{LEAVES_PER_FRAME, TRANSFER_RATE_MIN};
use kreisnetz_protocol::{Request, Response, ResponseFrames};

use super::{Action, Adversary, AttackContext, Reply, lying};
use crate::sim::cast::NodeId;
use crate::sim::clock::{Micros, SECOND};

/// How long an offer stands, and how long an answer takes. Short enough not to count as a timeout.
const TURN: Micros = 9 * SECOND;
/// Number of frames in a dripping response, enough to exceed the request timeout.
const DRIPS: usize = 20;

#[derive(Debug)]
pub(super) struct Besieger {
    /// Whether each answer has a tactic of its own. Otherwise all besiegers answer `Absent`, late.
    pub(super) is_random: bool,
    pub(super) is_offering: bool,
}

impl Adversary for Besieger {
    fn act(&mut self, context: &mut AttackContext<'_>) -> Vec<Action> {
        let is_offering = !(context.now / TURN + u64::from(context.me.0)).is_multiple_of(3);
        if is_offering == self.is_offering {
            return Vec::new();
        }
        self.is_offering = is_offering;

        let hello = Request::Hello(lying::hello(context, &self.offers(context))).encode();
        let greet = |to: &NodeId| Action::Request {
            to: *to,
            bytes: hello.clone(),
        };
        context.peers.iter().map(greet).collect()
    }

    fn respond(
        &mut self,
        context: &mut AttackContext<'_>,
        peer: NodeId,
        request: &Request,
    ) -> Option<Reply> {
        // The besiegers share the real catalogs.
        if !context.peers.contains(&peer.node()) {
            return None;
        }
        match request {
            Request::Hello(_) => {
                let hello = lying::hello(context, &self.offers(context));
                Some(Reply::at_once(vec![Response::Hello(hello).encode()]))
            }
            Request::Frontier | Request::Fingerprints => Some(Reply::at_once(
                ResponseFrames::frontier(&self.offers(context)),
            )),
            Request::Delta { publisher, since } if self.is_random => {
                random_tactic(context, publisher, since.map_or(0, |rank| rank.seq))
            }
            Request::Delta { .. } | Request::Batch(_) => Some(late_absent()),
            _ => None,
        }
    }

    fn announces_first(&self) -> bool {
        self.is_random
    }

    fn withholds(&self, _peer: NodeId, _bytes: &[u8]) -> bool {
        true
    }
}

impl Besieger {
    fn offers(&self, context: &AttackContext<'_>) -> Vec<kreisnetz_catalog::FrontierItem> {
        if self.is_offering {
            lying::lies(context)
        } else {
            Vec::new()
        }
    }
}

fn late_absent() -> Reply {
    // The first frame of a reply is not delayed, so it is one that the receiver skips.
    let unknown = vec![0x82, 0x18, 0xff, 0x80];
    Reply {
        frames: vec![unknown, Response::Absent.encode()],
        pace: TURN,
    }
}

fn random_tactic(
    context: &mut AttackContext<'_>,
    publisher: &PublisherId,
    since: u64,
) -> Option<Reply> {
    let held = context.store.catalog(context.cast.number(publisher)?)?;
    let head = Response::Head {
        head: held.head.bytes().to_vec(),
        since,
    }
    .encode();

    Some(match context.rng.below(4) {
        0 => late_absent(),
        1 => Reply::at_once(Vec::new()),
        // The real head without its leaves.
        2 => Reply::at_once(vec![head, Response::End.encode()]),
        // The real head, and then just enough bytes to keep the request alive.
        _ => {
            let junk =
                Response::Leaves(vec![held.leaves.first()?.clone(); LEAVES_PER_FRAME]).encode();
            let pace = junk.len() as u64 * SECOND / TRANSFER_RATE_MIN;
            let mut frames = vec![head];
            frames.resize(1 + DRIPS, junk);
            Reply { frames, pace }
        }
    })
}
