//! Exchanges charter versions with peers whose greeting advertises a different charter.

use std::collections::VecDeque;
use std::sync::Arc;

use kreisnetz_catalog::{Chain, Charter, CharterError};
use kreisnetz_identity::Digest;

use super::Engine;
use super::responses::{Flow, Handled};
use crate::limits::{
    CHARTER_DIGESTS_MAX, CHARTER_GUEST_PAUSE_MS, CHARTER_MEMBER_PAUSE_MS, CHARTERS_PER_FRAME,
    FRAME_BYTES_MAX,
};
use crate::requests::{Pool, Purpose};
use crate::{Hello, Output, Reason, Request, Response};

/// Index of the request queue for members. Non-members have a separate queue.
const MEMBERS: usize = 0;
const GUESTS: usize = 1;

/// The local charter, and the peers that we will query for newer versions.
#[derive(Debug)]
pub(super) struct Charters<P> {
    chain: Option<Arc<Chain>>,
    queues: [Queue<P>; 2],
}

/// A queue of peers to ask for newer charter versions. They are asked one at a time, because
/// verifying a response is expensive.
#[derive(Debug)]
struct Queue<P> {
    waiting: VecDeque<P>,
    paused_until: u64,
}

impl<P: Ord> Charters<P> {
    pub(super) fn new() -> Self {
        let queue = || Queue {
            waiting: VecDeque::new(),
            paused_until: 0,
        };
        Self {
            chain: None,
            queues: [queue(), queue()],
        }
    }

    pub(super) fn chain(&self) -> Option<&Chain> {
        self.chain.as_deref()
    }

    /// Returns the first 8 bytes of the current charter's digest.
    pub(super) fn prefix(&self) -> Option<u64> {
        prefix_of(self.chain.as_ref()?.digest())
    }

    /// Whether we have a charter version whose digest starts with `prefix`.
    pub(super) fn has_version(&self, prefix: u64) -> bool {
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

    pub(super) fn pause(&mut self, queue: usize, now: u64) {
        let pause = if queue == MEMBERS {
            CHARTER_MEMBER_PAUSE_MS
        } else {
            CHARTER_GUEST_PAUSE_MS
        };
        self.queues[queue].paused_until = now + pause;
    }

    pub(super) fn forget(&mut self, peer: &P) {
        for queue in &mut self.queues {
            queue.waiting.retain(|waiting| waiting != peer);
        }
    }
}

impl<P: Clone + Ord> Engine<P> {
    pub(super) fn charter_changed(&mut self, chain: Arc<Chain>) {
        let previous = self.charters.prefix();
        self.charters.chain = Some(chain);
        if self.charters.prefix() != previous {
            self.notify_all();
            self.request_offered_charters();
        }
    }

    /// Schedules a charter request if the peer's charter differs from ours.
    pub(super) fn compare_charter(&mut self, peer: &P, hello: &Hello) {
        self.record_greeting(peer, hello.charter);
        let charters = hello.charter.zip(self.charters.prefix());
        if charters.is_some_and(|(theirs, ours)| theirs != ours) {
            self.queue_charter_request(peer);
        }
    }

    pub(super) fn queue_charter_request(&mut self, peer: &P) {
        let index = if self.is_members_node(peer) {
            MEMBERS
        } else {
            GUESTS
        };
        let waiting = &mut self.charters.queues[index].waiting;
        if self.sessions.is_connected(peer) && !waiting.contains(peer) {
            waiting.push_back(peer.clone());
        }
    }

    /// Returns the time at which the queue at `index` may send its next charter request. Returns
    /// `None` if the queue is empty or has a request in flight.
    fn next_charter_request(&self, index: usize) -> Option<u64> {
        let queue = &self.charters.queues[index];
        let can_send = !queue.waiting.is_empty() && self.requests.is_idle(Pool::Charter(index));
        can_send.then_some(queue.paused_until)
    }

    pub(super) fn charter_deadline(&self) -> u64 {
        let due = |index| self.next_charter_request(index).unwrap_or(u64::MAX);
        due(MEMBERS).min(due(GUESTS))
    }

    pub(super) fn start_charter_requests(&mut self) {
        for index in [MEMBERS, GUESTS] {
            if let Some(due) = self.next_charter_request(index)
                && due <= self.now.millis
                && let Some(chain) = &self.charters.chain
                && let Some(peer) = self.charters.queues[index].waiting.pop_front()
            {
                let rival = chain.rival().map(Charter::digest);
                let held = rival.into_iter().chain(chain.digests());
                let request = Request::Charter(held.take(CHARTER_DIGESTS_MAX).collect());
                self.send(&peer, &request, Purpose::Charter(index));
            }
        }
    }

    pub(super) fn charter_response(
        &mut self,
        peer: &P,
        queue: usize,
        response: Response,
    ) -> Handled {
        match response {
            Response::Absent => self.syncing.charter_exhausted(peer),
            Response::Busy(_) => {}
            Response::Charters(versions) => {
                if !self.extend_charter(peer, versions) {
                    self.charters.pause(queue, self.now.millis);
                }
            }
            _ => return Err(Reason::UnexpectedResponse),
        }
        Ok(Flow::Close)
    }

    /// Adds a peer's charter versions to our chain. Returns `false` if they were unusable.
    ///
    /// The peer is not penalised for a version that lacks signatures, because the peer's operator
    /// may have installed that version manually.
    fn extend_charter(&mut self, peer: &P, mut versions: Vec<Vec<u8>>) -> bool {
        let Some(mut chain) = self.charters.chain().cloned() else {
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
            self.syncing.charter_exhausted(peer);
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
