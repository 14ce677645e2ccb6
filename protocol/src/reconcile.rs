//! Frontier reconciliation: a greeting, followed by either the full list or only the differing
//! buckets.

use std::collections::BTreeSet;

use kreisnetz_catalog::{Fingerprint, FrontierItem, Rank};
use kreisnetz_identity::PublisherId;

use crate::frontier::bucket_of;
use crate::limits::{BUCKETS, COMPARISONS_MAX, PUBLISHERS_MAX};
use crate::{Buckets, Frontier, Reason, Request};

/// Scheduled reconciliations.
#[derive(Debug)]
pub(crate) struct Reconciles<P> {
    /// Waiting peers in order of arrival, each at most once.
    due: Vec<(P, ReconcileStep)>,
    next_round: u64,
}

/// Next step of a reconciliation.
#[derive(Clone, Copy, Debug, Eq, Ord, PartialEq, PartialOrd)]
pub(crate) enum ReconcileStep {
    /// Request the buckets of the peer's frontier that differ from ours.
    Lists(Buckets),
    /// Request the peer's whole frontier.
    FullList,
    /// Request the peer's frontier or its hashes, without a handshake.
    List,
    /// Start with a handshake.
    Greet,
}

/// The part of a reconciliation response received so far.
#[derive(Debug)]
pub(crate) struct Reconciliation {
    /// The requested buckets, or `None` if the whole frontier was requested.
    pub(crate) buckets: Option<Buckets>,
    /// Whether the request was a `Hello`.
    is_greeting: bool,
    /// Whether the request was `Fingerprints`.
    is_fingerprint_request: bool,
    pub(crate) is_greeted: bool,
    pub(crate) items: Vec<FrontierItem>,
    /// The buckets whose hashes differ from ours. `None` until the peer's hashes arrive.
    pub(crate) differing: Option<Buckets>,
}

/// The differences between a peer's frontier and ours.
#[derive(Debug, Default)]
pub(crate) struct Difference {
    /// The peer's heads that are newer than ours.
    pub(crate) remote_newer: Vec<(PublisherId, Rank)>,
    /// Number of publishers for which the peer has an older head or none.
    pub(crate) local_newer: usize,
    /// Publishers for which the peer knows of a conflict that we do not.
    pub(crate) conflicts: Vec<PublisherId>,
}

impl<P: Ord + Clone> Reconciles<P> {
    pub(crate) const fn new(first_round: u64) -> Self {
        Self {
            due: Vec::new(),
            next_round: first_round,
        }
    }

    /// Schedules a reconciliation step with a peer. Each peer has at most one scheduled step.
    pub(crate) fn plan(&mut self, peer: &P, step: ReconcileStep) {
        match self.due.iter_mut().find(|(waiting, _)| waiting == peer) {
            Some((_, planned)) => *planned = (*planned).min(step),
            None => self.due.push((peer.clone(), step)),
        }
    }

    pub(crate) fn forget(&mut self, peer: &P) {
        self.due.retain(|(waiting, _)| waiting != peer);
    }

    /// Dequeues the reconciliations that can start now, in order of arrival.
    ///
    /// At most [`COMPARISONS_MAX`] run at once, but priority peers may exceed this limit.
    /// Guests do not count against the limit for members, or slow guests could hold every slot.
    pub(crate) fn take_due<'a>(
        &mut self,
        active: impl Iterator<Item = &'a P>,
        is_ready: impl Fn(&P) -> bool,
        has_priority: impl Fn(&P) -> bool,
        is_member: impl Fn(&P) -> bool,
    ) -> Vec<(P, ReconcileStep)>
    where
        P: 'a,
    {
        if self.due.is_empty() {
            return Vec::new();
        }
        let active: Vec<&P> = active.collect();
        let mut slots = COMPARISONS_MAX.saturating_sub(active.len());
        let members = active.iter().filter(|peer| is_member(peer)).count();
        let mut member_slots = COMPARISONS_MAX.saturating_sub(members);
        let can_start = |(peer, _): &mut (P, ReconcileStep)| {
            let peer = &*peer;
            let free = if is_member(peer) { member_slots } else { slots };
            let can_start =
                is_ready(peer) && !active.contains(&peer) && (free > 0 || has_priority(peer));
            slots = slots.saturating_sub(usize::from(can_start));
            member_slots = member_slots.saturating_sub(usize::from(can_start && is_member(peer)));
            can_start
        };
        self.due.extract_if(.., can_start).collect()
    }

    /// Returns whether a round is due, and if so schedules the next one.
    pub(crate) fn is_round_due(&mut self, now: u64, every: u64) -> bool {
        let is_due = self.next_round <= now;
        if is_due {
            self.next_round = now + every;
        }
        is_due
    }

    /// Returns the time of the next round.
    pub(crate) const fn deadline(&self) -> u64 {
        self.next_round
    }
}

impl Reconciliation {
    pub(crate) const fn new(request: &Request) -> Self {
        Self {
            buckets: match request {
                Request::Lists(buckets) => Some(*buckets),
                _ => None,
            },
            is_greeting: matches!(request, Request::Hello(_)),
            is_fingerprint_request: matches!(request, Request::Fingerprints),
            is_greeted: false,
            items: Vec::new(),
            differing: None,
        }
    }

    /// Appends a part of the peer's frontier. Fails if the items are invalid.
    pub(crate) fn add_items(&mut self, items: Vec<FrontierItem>) -> Result<(), Reason> {
        let is_requested = |item: &FrontierItem| {
            (self.buckets).is_none_or(|buckets| buckets.contains(bucket_of(&item.publisher)))
        };
        let is_valid = (self.items.last().into_iter().chain(&items))
            .is_sorted_by(|a, b| a.publisher < b.publisher)
            && items.iter().all(is_requested)
            && self.items.len() + items.len() <= PUBLISHERS_MAX
            && self.differing.is_none();
        self.items.extend(items);
        is_valid.then_some(()).ok_or(Reason::Malformed)
    }

    /// Records which of the peer's bucket hashes differ from ours.
    ///
    /// Fails unless the hashes were requested or follow the peer's response to our greeting. They
    /// trigger another request, so a peer could otherwise keep us in a loop.
    pub(crate) fn set_fingerprints(
        &mut self,
        ours: &[Fingerprint],
        theirs: &[Fingerprint],
    ) -> Result<(), Reason> {
        let is_expected = self.is_fingerprint_request || (self.is_greeting && self.is_greeted);
        if !is_expected || self.differing.is_some() || !self.items.is_empty() {
            return Err(Reason::UnexpectedResponse);
        }
        let differing = (0..=u8::MAX)
            .zip(ours.iter().zip(theirs))
            .filter(|(_, (ours, theirs))| ours != theirs)
            .map(|(bucket, _)| bucket);
        self.differing = Some(differing.collect());
        Ok(())
    }
}

impl ReconcileStep {
    /// Chooses the cheapest way to fetch the buckets in which the peer's frontier differs
    /// from ours.
    pub(crate) fn after(differing: Buckets) -> Self {
        if differing.count() as usize * 2 > BUCKETS {
            Self::FullList
        } else {
            Self::Lists(differing)
        }
    }
}

impl Difference {
    /// Compares a peer's frontier, or a part of it, with ours.
    pub(crate) fn between(
        ours: &Frontier,
        counts: impl Fn(&PublisherId) -> bool,
        theirs: &[FrontierItem],
        of: Option<Buckets>,
    ) -> Self {
        let mut difference = Self::default();
        let theirs: Vec<&FrontierItem> = theirs
            .iter()
            .filter(|item| counts(&item.publisher))
            .collect();
        for item in &theirs {
            difference.add(ours.item(&item.publisher), item);
        }
        let listed: BTreeSet<PublisherId> = theirs.iter().map(|item| item.publisher).collect();
        let is_unlisted = |item: &&FrontierItem| !listed.contains(&item.publisher);
        difference.local_newer += match of {
            None => ours.items().filter(is_unlisted).count(),
            Some(buckets) => buckets
                .iter()
                .flat_map(|bucket| ours.bucket_items(bucket))
                .filter(is_unlisted)
                .count(),
        };
        difference
    }

    fn add(&mut self, ours: Option<&FrontierItem>, theirs: &FrontierItem) {
        match Some(theirs.rank).cmp(&ours.map(|ours| ours.rank)) {
            std::cmp::Ordering::Greater => self.remote_newer.push((theirs.publisher, theirs.rank)),
            std::cmp::Ordering::Less => self.local_newer += 1,
            std::cmp::Ordering::Equal => {}
        }
        let differs = |ours: &FrontierItem| {
            ours.rank.epoch == theirs.rank.epoch && ours.conflict != theirs.conflict
        };
        if theirs.conflict.is_some() && ours.is_some_and(differs) {
            self.conflicts.push(theirs.publisher);
        }
    }
}
