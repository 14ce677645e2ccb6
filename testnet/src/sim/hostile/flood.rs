//! Request flooding, far beyond all quotas.

use kreisnetz_protocol::Request;

use super::{Action, Adversary, AttackContext};

/// Requests per peer and burst.
const AT_ONCE: usize = 60;

/// Sends each peer a burst of frontier and catalog requests, four times per second.
#[derive(Debug)]
pub(super) struct Flood;

impl Adversary for Flood {
    fn act(&mut self, context: &mut AttackContext<'_>) -> Vec<Action> {
        let publisher = context.cast.publisher(context.me);
        let requests = [
            Request::Frontier.encode(),
            Request::Delta {
                publisher,
                since: None,
            }
            .encode(),
        ];
        let all = context
            .peers
            .iter()
            .flat_map(|to| (0..AT_ONCE).map(|number| (*to, number)));
        all.map(|(to, number)| Action::Request {
            to,
            bytes: requests[number % 2].clone(),
        })
        .collect()
    }
}
