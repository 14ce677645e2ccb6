//! Announces each head to all peers before any honest node can, and then never delivers it.

use kreisnetz_protocol::Request;

use super::{Adversary, AttackContext, Reply, endless};
use crate::sim::cast::NodeId;

#[derive(Debug)]
pub(super) struct Stall;

impl Adversary for Stall {
    fn respond(
        &mut self,
        context: &mut AttackContext<'_>,
        _peer: NodeId,
        request: &Request,
    ) -> Option<Reply> {
        match request {
            Request::Delta { publisher, .. } => endless::stall(context, publisher),
            Request::Batch(_) => Some(Reply::at_once(Vec::new())),
            _ => None,
        }
    }

    fn announces_first(&self) -> bool {
        true
    }
}
