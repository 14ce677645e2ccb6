//! Limits the large responses that are being sent to members. No I/O.
//!
//! When a large catalog changes, hundreds of members ask a reachable node for it at once. The only
//! response to a member is never interrupted, so such a crowd makes progress. A member that reads
//! many responses slowly loses them to the others.

use kreisnetz_identity::PublisherId;
use libp2p::PeerId;
use tokio_util::sync::CancellationToken;

use crate::limits::LARGE_RESPONSES_TO_MEMBERS_MAX;

/// The responses in progress, the oldest first.
#[derive(Debug, Default)]
pub(super) struct MemberResponses(Vec<Response>);

#[derive(Debug)]
struct Response {
    peer: PeerId,
    owner: PublisherId,
    ended: CancellationToken,
}

impl MemberResponses {
    /// Takes a slot, or returns `None` if the peer has to ask again.
    ///
    /// The caller cancels the token when it has finished, and stops if the token is cancelled.
    pub(super) fn begin(&mut self, peer: PeerId, owner: PublisherId) -> Option<CancellationToken> {
        self.0.retain(|response| !response.ended.is_cancelled());
        let ended = CancellationToken::new();
        self.0.push(Response {
            peer,
            owner,
            ended: ended.clone(),
        });

        if self.0.len() > LARGE_RESPONSES_TO_MEMBERS_MAX {
            // On a tie this is the newest, which may be the one just added.
            let greediest = self.0.iter().max_by_key(|response| self.shares(response))?;
            greediest.ended.cancel();
        }
        (!ended.is_cancelled()).then_some(ended)
    }

    /// Counts the responses to the same member, and those to the same peer.
    fn shares(&self, response: &Response) -> (usize, usize) {
        let of_owner = self.0.iter().filter(|other| other.owner == response.owner);
        let of_peer = self.0.iter().filter(|other| other.peer == response.peer);
        (of_owner.count(), of_peer.count())
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;
    use crate::test_peers::{numbered, owner};

    fn begin(responses: &mut MemberResponses, node: u64, county: u64) -> Option<CancellationToken> {
        responses.begin(numbered(node), owner(numbered(county)))
    }

    #[test]
    fn crowd_waits_for_a_response_to_end() {
        let mut responses = MemberResponses::default();
        let begun: Vec<_> = (0..400)
            .filter_map(|county| begin(&mut responses, county, county))
            .collect();
        assert_eq!(begun.len(), LARGE_RESPONSES_TO_MEMBERS_MAX);
        assert!(!begun.iter().any(CancellationToken::is_cancelled));
        begun[0].cancel();
        assert!(begin(&mut responses, 399, 399).is_some());
    }

    #[test]
    fn slow_readers_yield_to_other_members() {
        let mut responses = MemberResponses::default();
        let flood = |responses: &mut MemberResponses| {
            for request in 0..100 {
                begin(responses, request % 4, 0);
            }
        };
        flood(&mut responses);
        let to_own_county = begin(&mut responses, 8, 0).unwrap();
        let to_other_county = begin(&mut responses, 9, 9).unwrap();
        flood(&mut responses);
        assert!(!to_own_county.is_cancelled() && !to_other_county.is_cancelled());
    }
}
