//! Exchanges charter versions with peers whose greeting advertises a different charter.

use std::collections::BTreeSet;
use std::sync::Arc;

use kreisnetz_catalog::{Chain, Charter, CharterError};
use kreisnetz_identity::{Digest, PublisherId};

use super::Engine;
use crate::limits::{
    CHARTER_DIGESTS_MAX, CHARTER_GUEST_PAUSE_MS, CHARTER_MEMBER_PAUSE_MS, CHARTERS_PER_FRAME,
    FRAME_BYTES_MAX,
};
use crate::need::Need;
use crate::neighbour::Neighbour;
use crate::{Output, Reason, Request, Response};

/// The local charter, and when peers may next be asked for other versions.
#[derive(Debug, Default)]
pub(super) struct Charters {
    pub(super) chain: Option<Arc<Chain>>,
    members_paused_until: u64,
    guests_paused_until: u64,
}

impl Charters {
    /// Returns the first 8 bytes of the current charter's digest.
    pub(super) fn prefix(&self) -> Option<u64> {
        prefix_of(self.chain.as_ref()?.digest())
    }

    /// Whether we have a charter version whose digest starts with `prefix`.
    fn has_version(&self, prefix: u64) -> bool {
        let mut digests = self.chain.iter().flat_map(|chain| chain.digests());
        digests.any(|digest| prefix_of(digest) == Some(prefix))
    }

    /// Builds a response with the charter versions that a peer lacks. `held` lists the versions
    /// that it has.
    pub(super) fn response(&self, held: &[Digest]) -> Response {
        // The list and each version take up to five bytes of framing.
        let mut size = 5;
        let versions: Vec<Vec<u8>> = self
            .chain
            .iter()
            .flat_map(|chain| chain.missing(held))
            .take(CHARTERS_PER_FRAME)
            .take_while(|version| {
                size += version.bytes().len() + 5;
                size <= FRAME_BYTES_MAX
            })
            .map(|version| version.bytes().to_vec())
            .collect();
        if versions.is_empty() {
            Response::Absent
        } else {
            Response::Charters(versions)
        }
    }

    /// Returns when the next pause ends.
    pub(super) fn deadline(&self, now: u64) -> u64 {
        let ends = [self.members_paused_until, self.guests_paused_until];
        let next = ends.into_iter().filter(|end| *end > now).min();
        next.unwrap_or(u64::MAX)
    }
}

impl<P: Clone + Ord> Engine<P> {
    /// Whether a neighbour's charter is none of the versions that we have.
    pub(super) fn has_other_charter(&self, neighbour: &Neighbour) -> bool {
        let is_unknown = |prefix| !self.charters.has_version(prefix);
        self.charters.chain.is_some() && neighbour.charter().is_some_and(is_unknown)
    }

    /// Returns the members whose connected nodes follow a charter that ours does not lead to.
    pub fn on_other_charter(&self) -> BTreeSet<PublisherId> {
        let mut members = BTreeSet::new();
        for (peer, neighbour) in &self.neighbours {
            if neighbour.is_charter_exhausted && self.has_other_charter(neighbour) {
                let owners = self.owners.of(peer);
                members.extend(owners.filter(|owner| self.is_other_member(owner)));
            }
        }
        members
    }

    /// Whether `peer` may be asked now. Verifying a response is expensive, so only one member and
    /// one guest are asked at a time.
    pub(super) fn may_request_charter(&self, peer: &P) -> bool {
        let is_member = self.is_members_node(peer);
        let paused_until = if is_member {
            self.charters.members_paused_until
        } else {
            self.charters.guests_paused_until
        };
        let mut asked = self.requests.sent_for(Need::Charter);
        paused_until <= self.now.millis
            && asked.all(|sent| self.is_members_node(&sent.peer) != is_member)
    }

    pub(super) fn charter_request(&self) -> Option<Request> {
        let chain = self.charters.chain.as_ref()?;
        let rival = chain.rival().map(Charter::digest);
        let held = rival.into_iter().chain(chain.digests());
        Some(Request::Charter(held.take(CHARTER_DIGESTS_MAX).collect()))
    }

    pub(super) fn charter_received(&mut self, peer: &P, versions: Vec<Vec<u8>>) {
        if !self.extend_charter(peer, versions) {
            self.pause_charter_requests(peer);
        }
    }

    /// Pauses the requests to peers like `peer`, whose response was unusable.
    pub(super) fn pause_charter_requests(&mut self, peer: &P) {
        let now = self.now.millis;
        if self.is_members_node(peer) {
            self.charters.members_paused_until = now + CHARTER_MEMBER_PAUSE_MS;
        } else {
            self.charters.guests_paused_until = now + CHARTER_GUEST_PAUSE_MS;
        }
    }

    /// Records that `peer` has no charter version that we can use, so that a sync does not wait.
    pub(super) fn charter_exhausted(&mut self, peer: &P) {
        if let Some(neighbour) = self.neighbours.get_mut(peer) {
            neighbour.is_charter_exhausted = true;
        }
    }

    /// Adds a peer's charter versions to our chain. Returns `false` if they were unusable.
    ///
    /// The peer is not penalised for a version that lacks signatures, because the peer's operator
    /// may have installed that version manually.
    fn extend_charter(&mut self, peer: &P, mut versions: Vec<Vec<u8>>) -> bool {
        let Some(mut chain) = self.charters.chain.as_deref().cloned() else {
            return false;
        };
        // Another peer may have sent the same versions since the request.
        versions.retain(|bytes| !chain.versions().any(|held| held.bytes() == bytes));

        let mut parsed = Vec::new();
        for bytes in &versions {
            match Charter::parse(bytes) {
                Ok(version) => parsed.push(version),
                Err(error) => {
                    if error.needs_newer_version() {
                        self.charter_unreadable(peer);
                    }
                    self.refused(peer, None, refusal(&error));
                    break;
                }
            }
        }

        let current = chain.digest();
        let is_changed = chain.extend(parsed);
        if chain.digest() == current && !versions.is_empty() {
            self.charter_exhausted(peer);
        }
        if is_changed {
            let chain = Arc::new(chain);
            self.out(Output::StoreCharter { chain });
        }
        is_changed || versions.is_empty()
    }
}

fn prefix_of(digest: Digest) -> Option<u64> {
    Some(u64::from_be_bytes(*digest.as_bytes().first_chunk()?))
}

const fn refusal(error: &CharterError) -> Reason {
    if error.needs_newer_version() {
        Reason::UnknownVersion
    } else {
        Reason::Malformed
    }
}
