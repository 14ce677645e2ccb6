//! Sends heads and greetings that are valid only in another network.

use std::sync::Arc;

use kreisnetz_identity::NetworkId;
use kreisnetz_protocol::{Hello, Request};

use super::{Action, Adversary, AttackContext};
use crate::sim::cast::{Cast, NodeId};
use crate::sim::clock::moment;
use crate::sim::entries;
use crate::sim::signed_catalog::{Draft, SignedCatalog};

/// A member of two networks that replays messages from one into the other.
#[derive(Debug, Default)]
pub(super) struct Foreign {
    elsewhere: Option<Arc<Cast>>,
}

impl Adversary for Foreign {
    fn act(&mut self, context: &mut AttackContext<'_>) -> Vec<Action> {
        let Some(bytes) = self.head(context) else {
            return Vec::new();
        };
        let greeting = greeting(context);
        let gossip = context.peers.iter().map(|to| Action::Gossip {
            to: *to,
            bytes: bytes.clone(),
        });
        let requests = context.peers.iter().map(|to| Action::Request {
            to: *to,
            bytes: greeting.clone(),
        });
        gossip.chain(requests).collect()
    }
}

impl Foreign {
    fn head(&mut self, context: &AttackContext<'_>) -> Option<Vec<u8>> {
        if self.elsewhere.is_none() {
            self.elsewhere = Some(Cast::founding("elsewhere", 1));
        }
        let draft = Draft {
            changes: entries::first(1),
            issued: moment(context.now, 0).wall,
        };
        let part = self.elsewhere.as_ref()?.part(NodeId(0));
        SignedCatalog::sign(&part.signer, None, draft)
            .ok()
            .map(|held| held.head.bytes().to_vec())
    }
}

fn greeting(context: &AttackContext<'_>) -> Vec<u8> {
    let network = Hello::network_prefix(&NetworkId::derive("elsewhere", &[7; 16]));
    let count = context.cast.len() as u64;
    Request::Hello(Hello {
        network,
        fingerprint: kreisnetz_catalog::fingerprint([]),
        count,
        charter: None,
    })
    .encode()
}
