//! Exchanges fingerprints with neighbours: at intervals, and when there is news.
//!
//! One greeting informs both sides. Nothing else is needed for a change to arrive, so a greeting
//! that is lost or skipped only costs time until the next.

use std::collections::BTreeSet;

use rand_core::Rng;

use super::Engine;
use super::responses::{Flow, Handled};
use crate::backoff::Pace;
use crate::limits::{NEWS_PAUSE_MS_MAX, NEWS_PAUSE_MS_PER_MEMBER, ROUND_MS, SETTLE_MS};
use crate::need::Need;
use crate::quota::Taken;
use crate::requests::{Pool, Purpose, Sent};
use crate::{Hello, Reason, Request, Response, StreamToken};

impl<P: Clone + Ord> Engine<P> {
    pub(super) fn hello(&self) -> Hello {
        let frontier = &self.knowledge.frontier;
        Hello {
            network: Hello::network_prefix(&self.config.network),
            fingerprint: frontier.fingerprint(),
            count: frontier.len() as u64,
            charter: self.charters.prefix(),
        }
    }

    pub(super) fn plan_greeting(&mut self, peer: &P) {
        if let Some(neighbour) = self.neighbours.get_mut(peer) {
            neighbour.greeting.plan(self.now.millis);
        }
    }

    /// Plans to greet all neighbours at `at`, unless that is planned for an earlier time.
    ///
    /// This includes those in the gossip mesh. A greeting is small, and gives a second source to a
    /// neighbour that got the head from a peer which does not deliver.
    pub(super) fn plan_news(&mut self, at: u64) {
        self.news_at = Some(self.news_at.map_or(at, |planned| planned.min(at)));
    }

    /// Returns when to tell the news. While more catalogs are arriving, it waits for them.
    pub(super) fn news_deadline(&self) -> u64 {
        let settled = match self.news_at {
            Some(at) if self.pulls.is_busy() => at + SETTLE_MS,
            Some(at) => at,
            None => u64::MAX,
        };
        settled.max(self.news_paused_until)
    }

    /// Plans to greet each neighbour that has not heard what we hold now.
    ///
    /// That includes the one from which the news came. It learns that its change has arrived, and
    /// needs no list from us when it next has news.
    fn tell_news(&mut self) {
        let now = self.now.millis;
        let pause = self.member_count as u64 * NEWS_PAUSE_MS_PER_MEMBER;
        self.news_paused_until = now + pause.min(NEWS_PAUSE_MS_MAX);
        self.news_at = None;

        let ours = Some(self.hello());
        for neighbour in self.neighbours.values_mut() {
            if neighbour.told != ours {
                neighbour.greeting.plan(now);
            }
        }
    }

    pub(super) fn start_greetings(&mut self) {
        let now = self.now.millis;
        if self.news_deadline() <= now {
            self.tell_news();
        }

        let mut due: BTreeSet<P> = self
            .neighbours
            .iter()
            .filter(|(_, neighbour)| neighbour.greeting.due.is_some_and(|due| due <= now))
            .map(|(peer, _)| peer.clone())
            .collect();
        if due.is_empty() {
            return;
        }
        for unanswered in self.requests.in_pool(Pool::Greeting) {
            due.remove(&unanswered.sent.peer);
        }
        for peer in due {
            self.greet(&peer);
        }
    }

    fn greet(&mut self, peer: &P) {
        let now = self.now.millis;
        let ours = self.hello();
        let interval = self.config.reconcile_every_ms;
        let jittered = interval - interval / 10 + self.entropy.next_u64() % (interval / 5 + 1);
        let Some(neighbour) = self.neighbours.get_mut(peer) else {
            return;
        };

        if now < neighbour.left_alone_until {
            neighbour.greeting.due = Some(neighbour.left_alone_until);
            return;
        }
        if let Taken::Wait(millis) = self.sessions.take_greeting(peer, now) {
            neighbour.greeting.due = Some(now + millis);
            return;
        }
        neighbour.greeting.due = neighbour.is_dialled.then_some(now + jittered);
        neighbour.told = Some(ours.clone());
        self.send(peer, &Request::Hello(ours), Purpose::Greeting);
    }

    pub(super) fn greeting_response(&mut self, sent: &Sent<P>, response: &Response) -> Handled {
        let Response::Hello(hello) = response else {
            return Flow::declined(response);
        };
        if hello.network != Hello::network_prefix(&self.config.network) {
            return Err(Reason::WrongNetwork);
        }

        if let Some(neighbour) = self.neighbours.get_mut(&sent.peer) {
            neighbour.greeting.failures = 0;
        }
        self.greeted(&sent.peer, hello, sent.at);
        Ok(Flow::Close)
    }

    /// Plans another greeting after one has failed, no earlier than `not_before`.
    pub(super) fn greeting_failed(&mut self, peer: &P, not_before: u64) {
        let now = self.now.millis;
        let is_known = self.is_known_node(peer);
        let Some(neighbour) = self.neighbours.get_mut(peer) else {
            return;
        };
        neighbour.left_alone_until = not_before;

        // A guest need not be a node at all. If it is one, it greets us.
        if is_known {
            let greeting = &mut neighbour.greeting;
            greeting.plan(now + Pace::SOON.wait(greeting.failures));
            greeting.failures = greeting.failures.saturating_add(1);
        }
    }

    /// Leaves a peer alone for a round, because its response was invalid. Each one costs it points,
    /// and a node that is merely in the wrong network should not be banned within seconds.
    pub(super) fn greeting_rejected(&mut self, peer: &P) {
        self.greeting_failed(peer, self.now.millis + ROUND_MS);
    }

    /// Responds to a greeting with ours, also to a node of another network, so that it stops.
    pub(super) fn handle_hello(&mut self, peer: &P, stream: StreamToken, hello: &Hello) {
        let ours = self.hello();
        if hello.network != ours.network {
            self.refused(peer, None, Reason::WrongNetwork);
        } else if let Some(neighbour) = self.neighbours.get_mut(peer) {
            neighbour.told = Some(ours.clone());
            let connected_at = neighbour.connected_at;
            self.greeted(peer, hello, connected_at);
        }
        self.respond(stream, vec![Response::Hello(ours).encode()]);
    }

    /// Records a peer's greeting, which describes it at the time `as_of` or later.
    fn greeted(&mut self, peer: &P, hello: &Hello, as_of: u64) {
        let now = self.now.millis;
        let Some(neighbour) = self.neighbours.get_mut(peer) else {
            return;
        };
        let is_new_charter = neighbour.charter() != hello.charter;

        let comparison = &mut neighbour.comparison;
        comparison.hello = Some(hello.clone());
        comparison.greeted_as_of = comparison.greeted_as_of.max(as_of);
        comparison.list.due.get_or_insert(now);

        if is_new_charter {
            neighbour.is_charter_exhausted = false;
            neighbour.retries.reset(Need::Charter, now);
            self.review_own_affairs(peer);
        }
    }
}
