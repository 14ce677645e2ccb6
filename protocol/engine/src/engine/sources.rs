//! Ranks the neighbours that offer a catalog, so that no source can withhold what another can
//! deliver.
//!
//! Sources take turns by [`Party`]: the one that was asked longest ago goes first. Among those that
//! were not asked yet, members come before guests, and a source that has timed out comes last. A slow
//! source also loses its pull to a member.

use kreisnetz_catalog::Rank;
use kreisnetz_identity::PublisherId;
use rand_core::Rng;

use super::Engine;
use crate::limits::{
    DELTAS_PER_PEER, GUESSES_MAX, GUEST_PULL_MS, MEMBER_PULL_MS, PULL_BYTES_PER_PEER, TIMED_OUT_MS,
};
use crate::need::Need;
use crate::neighbour::Neighbour;
use crate::requests::{Load, Pool, Sent};
use crate::turns::{LastTurn, Party, Turns};

/// How much a source is relied on, best first.
#[derive(Clone, Copy, Debug, Eq, Ord, PartialEq, PartialOrd)]
pub(super) enum Standing {
    Member,
    /// A member that has not said that it has the catalog.
    Guess,
    /// It still comes before guests. Otherwise one bad line would hand all pulls to them.
    TimedOutMember,
    Guest,
    TimedOutGuest,
}

/// A neighbour that can take another request for a catalog.
#[derive(Debug)]
pub(super) struct Source<P> {
    pub(super) peer: P,
    pub(super) standing: Standing,
    pub(super) parties: Vec<Party>,
}

/// A source's place in the queue for one catalog. The lowest goes first.
#[derive(Debug, Eq, Ord, PartialEq, PartialOrd)]
struct Place {
    last_turn: LastTurn,
    /// The order within a party. A new peer ID or a renewed offer queues behind the others. `None` at a
    /// member's first try, which goes to whichever source has the least load.
    waiting_since: Option<u64>,
    standing: Standing,
}

impl<P> Source<P> {
    fn last_turn(&self, turns: &Turns) -> LastTurn {
        let last = self.parties.iter().map(|party| turns.last(*party));
        last.min().unwrap_or_default()
    }
}

impl<P: Clone + Ord> Engine<P> {
    pub(super) fn standing(&self, peer: &P) -> Standing {
        let timed_out_at = self.sessions.timed_out_at(peer);
        let has_timed_out = timed_out_at.is_some_and(|at| self.now.millis < at + TIMED_OUT_MS);
        match (self.is_members_node(peer), has_timed_out) {
            (true, false) => Standing::Member,
            (true, true) => Standing::TimedOutMember,
            (false, false) => Standing::Guest,
            (false, true) => Standing::TimedOutGuest,
        }
    }

    /// Returns the parties of `peer`. Any member can list an honest peer as its own, so a peer has the
    /// best place of all its parties.
    pub(super) fn parties(&self, peer: &P) -> Vec<Party> {
        let owners = self
            .owners
            .of(peer)
            .filter(|owner| self.is_other_member(owner) && !self.is_recovering(owner));
        let mut parties: Vec<Party> = owners.copied().map(Party::Member).collect();
        if parties.is_empty() {
            parties.push(Party::Guests);
        }
        parties
    }

    /// Returns how often the party of `peer` was asked since a catalog of `publisher` was last stored.
    pub(super) fn tries(&self, peer: &P, publisher: &PublisherId) -> u32 {
        let turns = self.pulls.turns(publisher);
        let tries = self
            .parties(peer)
            .into_iter()
            .map(|party| turns.tries(party));
        tries.min().unwrap_or_default()
    }

    /// Counts a pull that ends after a silent one would have timed out as a timeout. Otherwise a
    /// source could drip each catalog, and stop just in time.
    pub(super) fn demote_if_slow(&mut self, sent: &Sent<P>) {
        let now = self.now.millis;
        if now >= sent.first_frame_deadline() {
            self.sessions.timed_out(&sent.peer, now);
        }
    }

    /// Returns the wanted neighbours that have a free slot, the least loaded first,
    /// and otherwise in turn. Unless `is_urgent`, a neighbour that is sending large catalogs has none.
    pub(super) fn free_sources(
        &self,
        is_urgent: bool,
        is_wanted: impl Fn(&Neighbour) -> bool,
    ) -> Vec<Source<P>> {
        let loads = self.requests.loads();
        let mut sources = Vec::new();
        for (peer, neighbour) in &self.neighbours {
            if neighbour.offers.is_empty() || !is_wanted(neighbour) {
                continue;
            }
            let load = loads.get(peer).copied().unwrap_or_default();
            let is_free = load.requests < DELTAS_PER_PEER
                && (is_urgent || has_room(load, neighbour.catalog_bytes));
            if is_free {
                let source = Source {
                    peer: peer.clone(),
                    standing: self.standing(peer),
                    parties: self.parties(peer),
                };
                sources.push((load.requests, source));
            }
        }

        sources.sort_by_cached_key(|(load, source)| {
            (
                *load,
                source.last_turn(&self.pulls.request_turns),
                source.standing,
            )
        });
        sources.into_iter().map(|(_, source)| source).collect()
    }

    /// Whether none of `sources` should be asked for the catalog of `publisher` before `source`.
    pub(super) fn is_first(
        &self,
        source: &Source<P>,
        sources: &[Source<P>],
        publisher: PublisherId,
    ) -> bool {
        let own = self.place(source, publisher);
        let mut others = sources
            .iter()
            .filter_map(|other| self.place(other, publisher));
        own.is_some_and(|own| others.all(|other| own <= other))
    }

    /// Ranks a source. Returns `None` if it cannot be asked for the catalog now.
    fn place(&self, source: &Source<P>, publisher: PublisherId) -> Option<Place> {
        let neighbour = self.neighbours.get(&source.peer)?;
        let next = neighbour.retries.get(Need::Catalog(publisher))?;
        let offer = neighbour.offers.get(&publisher)?;
        if next.due > self.now.millis {
            return None;
        }

        let standing = if offer.is_guess() {
            source.standing.max(Standing::Guess)
        } else {
            source.standing
        };
        let last_turn = source.last_turn(self.pulls.turns(&publisher));
        let is_queued = standing >= Standing::Guest || !last_turn.is_first_try();
        Some(Place {
            last_turn,
            waiting_since: is_queued.then_some(next.waiting_since),
            standing,
        })
    }

    /// Returns the standing of the source of a running pull. One that takes very long counts as timed
    /// out already.
    fn standing_during(&self, sent: &Sent<P>) -> Standing {
        let standing = self.standing(&sent.peer);
        if self.now.millis >= sent.at + MEMBER_PULL_MS {
            standing.max(Standing::TimedOutMember)
        } else {
            standing
        }
    }

    /// Ends each slow pull from a guest or a timed-out source that a better member can take over.
    ///
    /// Letting both pulls race would need a second set of buffers.
    pub(super) fn preempt_slow_pulls(&mut self) {
        let now = self.now.millis;
        let slow: Vec<_> = self
            .requests
            .in_pool(Pool::Fetch)
            .take_while(|pending| pending.sent.at + GUEST_PULL_MS <= now)
            .filter(|pending| self.standing_during(&pending.sent) > Standing::Member)
            .map(|pending| (pending.sent.clone(), pending.purpose.catalogs().to_vec()))
            .collect();
        if slow.is_empty() {
            return;
        }

        let mut members = self.free_sources(false, |_| true);
        members.retain(|source| source.standing < Standing::Guest);
        for (sent, publishers) in slow {
            let standing = self.standing_during(&sent);
            for publisher in self.pulled_by(&sent, &publishers) {
                let is_better = |member: &Source<P>| {
                    member.peer != sent.peer
                        && member.standing < standing
                        && self.may_take_over(member, publisher)
                };
                if members.iter().any(is_better) {
                    self.demote_if_slow(&sent);
                    self.cancel_pull(publisher);
                    self.pull_failed(&sent.peer, publisher, self.pace_of(&sent.peer), now);
                }
            }
        }
    }

    /// A member that keeps failing may not, or it could stop an honest guest from ever finishing.
    fn may_take_over(&self, member: &Source<P>, publisher: PublisherId) -> bool {
        let neighbour = &self.neighbours[&member.peer];
        let next = neighbour.retries.get(Need::Catalog(publisher));
        next.is_some_and(|next| {
            next.due <= self.now.millis && self.tries(&member.peer, &publisher) <= 1
        })
    }

    /// Returns when the next pull starts to count as slow.
    pub(super) fn slow_pull_deadline(&self) -> u64 {
        let pulls = self.requests.in_pool(Pool::Fetch);
        pulls
            .flat_map(|pending| {
                [GUEST_PULL_MS, MEMBER_PULL_MS].map(|limit| pending.sent.at + limit)
            })
            .filter(|at| *at > self.now.millis)
            .min()
            .unwrap_or(u64::MAX)
    }

    /// Assumes that a few members have seen the verified head `rank`, its publisher's nodes first.
    ///
    /// Gossip reports only the first peer that relays a head. If that one stalls, we would know of
    /// no other source until the next greeting. The members are asked once, and only if it does.
    /// With an unverified head, a guest could make us exceed our quota at every member.
    pub(super) fn guess_sources(&mut self, publisher: PublisherId, rank: Rank) {
        let mut members = self.peers();
        members.retain(|peer| {
            let lacks_head = self.neighbours[peer].offered(&publisher) < Some(rank);
            lacks_head && self.standing(peer) == Standing::Member
        });
        members.sort_by_cached_key(|peer| {
            let is_publisher = self.owners.of(peer).any(|owner| *owner == publisher);
            (!is_publisher, self.entropy.next_u32())
        });

        let due = self.now.millis + GUEST_PULL_MS;
        for peer in members.iter().take(GUESSES_MAX) {
            self.add_offer(peer, publisher, rank, true);
            if let Some(neighbour) = self.neighbours.get_mut(peer) {
                neighbour.retries.reschedule(Need::Catalog(publisher), due);
            }
        }
    }
}

/// Whether one more catalog fits beside the bytes that a peer is sending. Its catalogs count as large
/// until `last_bytes`, the size of its last one, is known.
fn has_room(load: Load, last_bytes: Option<u64>) -> bool {
    let estimate = last_bytes.unwrap_or(PULL_BYTES_PER_PEER);
    let unknown = estimate.saturating_mul(load.of_unknown_size + 1);
    load.requests == 0 || load.bytes.saturating_add(unknown) <= PULL_BYTES_PER_PEER
}

#[cfg(test)]
mod tests {
    use super::*;

    const MIB: u64 = 1 << 20;

    fn load(of_unknown_size: u64, bytes: u64) -> Load {
        Load {
            requests: 1,
            of_unknown_size,
            bytes,
        }
    }

    #[test]
    fn pulls_one_at_a_time_until_a_size_is_known() {
        assert!(has_room(Load::default(), None));
        assert!(!has_room(load(1, 0), None));
        assert!(has_room(load(2, MIB / 8), Some(MIB / 8)));
    }

    #[test]
    fn pulls_large_catalogs_one_at_a_time() {
        assert!(has_room(Load::default(), Some(12 * MIB)));
        assert!(!has_room(load(0, 12 * MIB), Some(12 * MIB)));
    }
}
