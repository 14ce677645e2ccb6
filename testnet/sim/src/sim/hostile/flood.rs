//! Request flooding, far beyond all quotas.

use kreisnetz_protocol::Request;

use super::{Action, Adversary, AttackContext};

/// Number of requests that each peer receives in one burst.
const AT_ONCE: usize = 60;

/// An attacker that sends each peer a burst of requests four times per second.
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

        let mut actions = Vec::new();
        for &to in &context.peers {
            for number in 0..AT_ONCE {
                let bytes = requests[number % 2].clone();
                actions.push(Action::Request { to, bytes });
            }
        }
        actions
    }
}
