//! Tests reachability by asking connected peers to dial back.

use std::collections::BTreeMap;

use futures::future::try_join_all;
use kreisnetz_address::display_address;
use kreisnetz_api::ReachData;
use kreisnetz_lifecycle::unreachable_peer;
use kreisnetz_net::dial_failure::DialFailure;
use kreisnetz_net::handle::{Link, NetworkHandle, NetworkStopped};
use kreisnetz_net::translate::Direction;
use kreisnetz_protocol::DialBackResult;
use libp2p::Multiaddr;

/// Maximum number of peers asked to dial back.
const PEERS_MAX: usize = 4;
/// Dial failures that indicate a problem at the peer that dials us, rather than at this node.
const PEER_SIDE_FAILURES: [DialFailure; 9] = [
    DialFailure::ProxyPassword,
    DialFailure::ProxyScheme,
    DialFailure::ProxyRefused,
    DialFailure::ProxyUnreachable,
    DialFailure::OwnLimit,
    DialFailure::NotAllowed,
    DialFailure::NoAddress,
    DialFailure::NoIpv6,
    DialFailure::Unreachable,
];

/// Asks a few peers to dial this node, and returns the result for each address.
///
/// An address is reported as untested if every attempt failed because of a problem at the peer.
pub(crate) async fn test_reachability(net: &NetworkHandle) -> Result<ReachData, NetworkStopped> {
    let mut peers = net.peers().await?;
    peers.retain(|peer| matches!(peer.link, Link::Connected { .. }));
    // Prefer peers that we dialled directly: they are the most likely to be able to dial out.
    peers.sort_by_key(|peer| {
        !matches!(
            peer.link,
            Link::Connected {
                direction: Direction::Outbound,
                is_proxied: false,
                ..
            }
        )
    });

    let requests = peers
        .iter()
        .take(PEERS_MAX)
        .map(|peer| net.request_dial_back(peer.peer));
    let responses = try_join_all(requests).await?;
    Ok(summarise(responses.into_iter().flatten()))
}

/// Keeps the most informative result for each address. Malformed results are ignored.
fn summarise(responses: impl IntoIterator<Item = Vec<DialBackResult>>) -> ReachData {
    let mut data = ReachData::default();
    let mut outcomes: BTreeMap<String, Vec<Result<(), DialFailure>>> = BTreeMap::new();
    for response in responses {
        data.asked += 1;
        for (address, outcome) in response.iter().filter_map(parse_result) {
            outcomes.entry(address).or_default().push(outcome);
        }
    }

    let is_peer_side = |failure: &DialFailure| PEER_SIDE_FAILURES.contains(failure);
    for (address, outcomes) in outcomes {
        // A success says the most, and a problem at the peer the least.
        let best = outcomes
            .into_iter()
            .min_by_key(|outcome| outcome.map_err(|failure| (is_peer_side(&failure), failure)));
        let Some(Err(failure)) = best else {
            data.reached.push(address);
            continue;
        };

        let list = if is_peer_side(&failure) {
            &mut data.untested
        } else {
            &mut data.unreached
        };
        list.push(unreachable_peer(Some(address), failure));
    }
    data
}

/// Returns the readable address and the outcome of a dial, or `None` if the result is malformed.
fn parse_result(result: &DialBackResult) -> Option<(String, Result<(), DialFailure>)> {
    let address: Multiaddr = result.address.parse().ok()?;
    let outcome = if result.failure.is_empty() {
        Ok(())
    } else {
        Err(DialFailure::parse(&result.failure)?)
    };
    Some((display_address(&address), outcome))
}

#[cfg(test)]
mod tests {
    use kreisnetz_api::UnreachedReason;

    use super::*;

    fn summary(failures: &[&str]) -> ReachData {
        summarise(failures.iter().map(|failure| {
            vec![DialBackResult {
                address: "/ip6/2003:e5::1/tcp/4480".to_owned(),
                failure: (*failure).to_owned(),
            }]
        }))
    }

    #[test]
    fn peer_without_ipv6_makes_reachability_check_inconclusive() {
        let alone = summary(&["no_ipv6"]);
        assert_eq!((alone.unreached.len(), alone.untested.len()), (0, 1));
        assert_eq!(
            summary(&["no_ipv6", "timed_out"]).unreached[0].reason,
            UnreachedReason::TimedOut
        );
        assert_eq!(summary(&["no_ipv6", "", "refused"]).reached.len(), 1);
    }

    #[test]
    fn ignores_unknown_reasons() {
        let expected = ReachData {
            asked: 1,
            ..ReachData::default()
        };
        assert_eq!(summary(&["call 0900 123"]), expected);
    }
}
