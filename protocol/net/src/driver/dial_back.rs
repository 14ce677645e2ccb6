//! Dial-backs, which let a member check whether it is reachable.
//!
//! The member controls the addresses in its signed entry, so the result must not leak anything
//! about this county's network. A dial-back therefore never uses the proxy, which may resolve a
//! name to an intranet host. The only private address that may be dialled is the one that the
//! member is connected from. The result is cached for a minute.

use std::collections::BTreeMap;
use std::sync::{Arc, OnceLock};
use std::time::Duration;

use futures::FutureExt;
use futures::future::{OptionFuture, join_all};
use kreisnetz_address::ip_of;
use kreisnetz_protocol::{DialBackResult, Response, ResponseFrames, StreamToken};
use libp2p::{Multiaddr, PeerId};

use super::Driver;
use crate::addresses::AddressSource;
use crate::dial_failure::DialFailure;
use crate::dial_rules::DialRules;
use crate::exchange;
use crate::probe::Probe;

/// How long a result is cached.
const VALID: Duration = Duration::from_secs(60);
/// Maximum number of dial-backs, counting both those in progress and cached results.
const PEERS_MAX: usize = 16;
/// Retry delay for a peer whose dial-back is still running, in milliseconds.
const SOON_MS: u64 = 2_000;
/// Retry delay when there are too many dial-backs, in milliseconds.
const LATER_MS: u64 = 30_000;

/// Members that were dialled back in the last minute.
#[derive(Debug, Default)]
pub(super) struct DialBacks(BTreeMap<PeerId, Attempt>);

#[derive(Debug)]
struct Attempt {
    since: Duration,
    found: Arc<OnceLock<Vec<DialBackResult>>>,
}

impl Driver {
    /// Handles a request from `peer` to test whether it is reachable. Responds with `Busy` until
    /// the result is available.
    pub(super) fn dial_back(&mut self, peer: PeerId, stream: StreamToken) {
        let now = self.clocks.waiting.now();
        self.dial_backs
            .0
            .retain(|_, attempt| now.saturating_sub(attempt.since) < VALID);

        let response = match self.dial_backs.0.get(&peer) {
            Some(attempt) => match attempt.found.get() {
                Some(found) => vec![Response::DialBack(found.clone()).encode()],
                None => ResponseFrames::busy(SOON_MS),
            },
            None if !self.swarm.behaviour().limits.is_member(&peer) => ResponseFrames::absent(),
            None if self.dial_backs.0.len() >= PEERS_MAX => ResponseFrames::busy(LATER_MS),
            None => {
                let addresses = self.published_addresses(peer);
                if addresses.is_empty() {
                    vec![Response::DialBack(Vec::new()).encode()]
                } else {
                    self.begin_dial_back(peer, addresses, now);
                    ResponseFrames::busy(SOON_MS)
                }
            }
        };

        if let Some((_, sink)) = self.waiting.remove(&stream) {
            self.tasks
                .spawn(exchange::respond(sink, response).map(drop));
        }
    }

    /// Returns the addresses in the peer's own `node` entry.
    fn published_addresses(&self, peer: PeerId) -> Vec<Multiaddr> {
        let mut named = self.dialler.learned(AddressSource::Entry);
        let addresses = named.find(|(other, _)| *other == peer);
        addresses.map_or_else(Vec::new, |(_, addresses)| addresses.to_vec())
    }

    fn begin_dial_back(&mut self, peer: PeerId, addresses: Vec<Multiaddr>, now: Duration) {
        let found = Arc::new(OnceLock::new());
        let attempt = Attempt {
            since: now,
            found: Arc::clone(&found),
        };
        self.dial_backs.0.insert(peer, attempt);

        let rules = self
            .rules
            .narrowed_to(self.peers.address(&peer).and_then(ip_of));
        self.tasks.spawn(async move {
            let results = dial_all(&rules, peer, &addresses).await;
            let _ = found.set(results);
        });
    }
}

async fn dial_all(rules: &DialRules, peer: PeerId, addresses: &[Multiaddr]) -> Vec<DialBackResult> {
    let Ok(mut probe) = Probe::new(rules.clone()) else {
        return Vec::new();
    };

    let dials = addresses.iter().map(|address| {
        // Behind a proxy, our own firewall blocks direct dials, so their result would be
        // meaningless.
        let is_direct = !rules
            .routes(address)
            .any(|route| rules.is_through_proxy(&route));
        let dial = is_direct.then(|| probe.dial(address));
        async move {
            let outcome = OptionFuture::from(dial).await;
            let failure = failure_of(outcome, peer, address);
            DialBackResult {
                address: address.to_string(),
                failure: failure
                    .map(|failure| failure.to_string())
                    .unwrap_or_default(),
            }
        }
    });
    join_all(dials).await
}

/// Returns the failure to report for `address`, or `None` if `peer` answered there. `outcome` is
/// `None` if the address was not dialled.
fn failure_of(
    outcome: Option<Result<PeerId, DialFailure>>,
    peer: PeerId,
    address: &Multiaddr,
) -> Option<DialFailure> {
    match outcome {
        None => Some(DialFailure::NotAllowed),
        Some(Ok(other)) if other == peer => None,
        Some(Ok(_)) => Some(DialFailure::OtherPeer),
        // If a name resolves to a private address, report the same result as for a name that does
        // not exist.
        Some(Err(DialFailure::Unreachable)) if ip_of(address).is_none() => {
            Some(DialFailure::UnknownName)
        }
        Some(Err(failure)) => Some(failure),
    }
}
