//! Hostile peers. Each attack has its own module. The honest engine handles everything that the
//! attack does not override.

mod besiege;
mod endless;
mod equivocate;
mod flood;
mod foreign;
mod forger;
mod freeze;
mod junk;
mod lying;
mod mixed;
mod replay;
mod stall;
mod suppress;

use std::fmt::Debug;

use kreisnetz_protocol::Request;

use super::cast::{Cast, NodeId};
use super::catalog_cache::CatalogCache;
use super::check::CachedHeadCheck;
use super::clock::Micros;
use super::rng::SimRng;
use super::scenario::Mode;
use super::store::Store;

pub(crate) use self::forger::Forger;

/// Context available to a hostile node.
#[derive(Debug)]
pub(crate) struct AttackContext<'a> {
    pub(crate) now: Micros,
    pub(crate) me: NodeId,
    pub(crate) cast: &'a Cast,
    pub(crate) store: &'a Store,
    pub(crate) peers: Vec<NodeId>,
    pub(crate) catalog_cache: &'a mut CatalogCache,
    pub(crate) check: &'a CachedHeadCheck,
    pub(crate) rng: &'a mut SimRng,
}

/// An unsolicited message from a hostile node.
#[derive(Debug)]
pub(crate) enum Action {
    Gossip { to: NodeId, bytes: Vec<u8> },
    Request { to: NodeId, bytes: Vec<u8> },
}

/// A hostile node's response frames and the delay between them.
#[derive(Debug)]
pub(crate) struct Reply {
    pub(crate) frames: Vec<Vec<u8>>,
    pub(crate) pace: Micros,
}

/// The behaviour of a hostile node. It works with raw bytes, so it can send invalid messages.
pub(crate) trait Adversary: Debug + Send {
    /// Returns unsolicited messages to send. Called four times per second.
    fn act(&mut self, _stage: &mut AttackContext<'_>) -> Vec<Action> {
        Vec::new()
    }

    /// Returns the attacker's response to a request, or `None` to respond honestly.
    fn respond(
        &mut self,
        _stage: &mut AttackContext<'_>,
        _peer: NodeId,
        _request: &Request,
    ) -> Option<Reply> {
        None
    }

    /// Observes an incoming gossip message.
    fn on_gossip(&mut self, _bytes: &[u8]) {}

    /// Whether the attacker gets each head to its peers before the publisher does.
    fn announces_first(&self) -> bool {
        false
    }

    fn withholds(&self, _peer: NodeId, _bytes: &[u8]) -> bool {
        false
    }
}

impl Mode {
    /// Creates this mode's attack for a network with `nodes` nodes.
    pub(crate) fn adversary(self, nodes: usize) -> Box<dyn Adversary> {
        match self {
            Self::Replay => Box::new(replay::Replay::default()),
            Self::Foreign => Box::new(foreign::Foreign::default()),
            Self::Equivocate => Box::new(equivocate::Equivocator::single_head()),
            Self::SplitView => Box::new(equivocate::Equivocator::several_heads(nodes)),
            Self::Freeze => Box::new(freeze::Freeze::default()),
            Self::Suppress => Box::new(suppress::Suppress),
            Self::Mixed => Box::new(mixed::Mixed),
            Self::LyingFrontier => Box::new(lying::LyingFrontier),
            Self::Flood => Box::new(flood::Flood),
            Self::Junk => Box::new(junk::Junk),
            Self::Endless => Box::new(endless::Endless),
            Self::Stall => Box::new(stall::Stall),
            Self::Besiege | Self::BesiegeAtRandom => Box::new(besiege::Besieger {
                is_random: self == Self::BesiegeAtRandom,
                is_offering: false,
            }),
        }
    }
}

impl Reply {
    fn at_once(frames: Vec<Vec<u8>>) -> Self {
        Self { frames, pace: 0 }
    }
}
