//! Frontier reconciliation: a greeting, followed by either the full list or only the differing
//! buckets.

use std::collections::{BTreeMap, BTreeSet};

use kreisnetz_catalog::{Fingerprint, FrontierItem, Rank};
use kreisnetz_identity::PublisherId;

use crate::frontier::bucket_of;
use crate::limits::{BUCKETS, COMPARISONS_MAX, PUBLISHERS_MAX};
use crate::{Buckets, Frontier, RequestId};

/// Scheduled and active reconciliations.
#[derive(Debug)]
pub(crate) struct Reconciles<P> {
    due: BTreeMap<P, ReconcileStep>,
    asking: BTreeMap<RequestId, Asking<P>>,
    next_round: u64,
}

/// Next step of a reconciliation.
#[derive(Clone, Copy, Debug, Eq, Ord, PartialEq, PartialOrd)]
pub(crate) enum ReconcileStep {
    /// Request these buckets, whose fingerprints differ.
    Lists(Buckets),
    /// Request the full list.
    Whole,
    /// Skip the greeting and request the list, or the fingerprints if the list would be long.
    List,
    /// Start with a greeting.
    Greet,
}

#[derive(Debug)]
struct Asking<P> {
    peer: P,
    due: u64,
    items: Vec<FrontierItem>,
    greeted: bool,
    /// The requested buckets, or `None` for the full list.
    buckets: Option<Buckets>,
    /// Buckets whose fingerprints differ. Set once the peer's fingerprints arrive.
    differing: Option<Buckets>,
}

/// Data received in a finished reconciliation request.
#[derive(Debug)]
pub(crate) struct Compared<P> {
    pub(crate) peer: P,
    pub(crate) items: Vec<FrontierItem>,
    pub(crate) buckets: Option<Buckets>,
    pub(crate) differing: Option<Buckets>,
}

/// Difference between a peer's list and our frontier.
#[derive(Debug, Default)]
pub(crate) struct Difference {
    /// Heads that are newer than ours, or that we lack.
    pub(crate) newer_there: Vec<(PublisherId, Rank)>,
    /// Number of publishers for which the peer has an older head or none.
    pub(crate) newer_here: usize,
    /// Publishers for which the peer has a different conflict.
    pub(crate) conflicts: Vec<PublisherId>,
}

impl<P: Ord + Clone> Reconciles<P> {
    pub(crate) const fn new(first_round: u64) -> Self {
        Self {
            due: BTreeMap::new(),
            asking: BTreeMap::new(),
            next_round: first_round,
        }
    }

    /// Schedules a reconciliation with a peer. A list request takes precedence over a greeting.
    pub(crate) fn plan(&mut self, peer: &P, step: ReconcileStep) {
        let planned = self.due.entry(peer.clone()).or_insert(step);
        *planned = (*planned).min(step);
    }

    pub(crate) fn forget(&mut self, peer: &P) {
        self.due.remove(peer);
        self.asking.retain(|_, asking| asking.peer != *peer);
    }

    /// Takes the reconciliations that can start now, up to [`COMPARISONS_MAX`] in flight. Peers
    /// matching `always` bypass the limit.
    pub(crate) fn take_due(
        &mut self,
        may: impl Fn(&P) -> bool,
        always: impl Fn(&P) -> bool,
    ) -> Vec<(P, ReconcileStep)> {
        let busy: BTreeSet<P> = self
            .asking
            .values()
            .map(|asking| asking.peer.clone())
            .collect();
        let may_begin = |(peer, _): &(&P, &ReconcileStep)| may(peer) && !busy.contains(peer);
        let mut places = COMPARISONS_MAX.saturating_sub(self.asking.len());
        let mut has_place = |peer: &P| {
            let has_place = always(peer) || places > 0;
            places = places.saturating_sub(1);
            has_place
        };
        let can_begin = self
            .due
            .iter()
            .filter(may_begin)
            .filter(|(peer, _)| has_place(peer));
        let ready: Vec<(P, ReconcileStep)> = can_begin
            .map(|(peer, step)| (peer.clone(), *step))
            .collect();
        for (peer, _) in &ready {
            self.due.remove(peer);
        }
        ready
    }

    /// Records a sent request, for the full list or the given buckets.
    pub(crate) fn asked(
        &mut self,
        request: RequestId,
        peer: P,
        due: u64,
        buckets: Option<Buckets>,
    ) {
        self.asking.insert(
            request,
            Asking {
                peer,
                due,
                items: Vec::new(),
                greeted: false,
                buckets,
                differing: None,
            },
        );
    }

    pub(crate) fn is_busy(&self) -> bool {
        !self.asking.is_empty()
    }

    pub(crate) fn peer(&self, request: RequestId) -> Option<&P> {
        self.asking.get(&request).map(|asking| &asking.peer)
    }

    pub(crate) fn is_greeted(&self, request: RequestId) -> bool {
        self.asking
            .get(&request)
            .is_some_and(|asking| asking.greeted)
    }

    /// Records the peer's greeting and extends the deadline to `due`.
    pub(crate) fn greeted(&mut self, request: RequestId, due: u64) {
        if let Some(asking) = self.asking.get_mut(&request) {
            asking.due = due;
            asking.greeted = true;
        }
    }

    /// Appends a chunk of the peer's list. Returns whether it is sorted, within the requested
    /// buckets and within the size limit.
    pub(crate) fn list(&mut self, request: RequestId, items: Vec<FrontierItem>, due: u64) -> bool {
        let Some(asking) = self.asking.get_mut(&request) else {
            return false;
        };
        let last = asking.items.last().map(|item| item.publisher);
        let follows =
            last.is_none_or(|last| items.first().is_none_or(|first| last < first.publisher));
        let wanted = asking.buckets.is_none_or(|buckets| {
            items
                .iter()
                .all(|item| buckets.contains(bucket_of(&item.publisher)))
        });
        let sorted = items.is_sorted_by(|a, b| a.publisher < b.publisher);
        asking.items.extend(items);
        asking.due = due;
        follows
            && wanted
            && sorted
            && asking.items.len() <= PUBLISHERS_MAX
            && asking.differing.is_none()
    }

    /// Records the peer's bucket fingerprints. Returns `false` if they were unexpected.
    pub(crate) fn fingerprints(
        &mut self,
        request: RequestId,
        ours: &[Fingerprint],
        theirs: &[Fingerprint],
        due: u64,
    ) -> bool {
        let Some(asking) = self.asking.get_mut(&request) else {
            return false;
        };
        asking.due = due;
        let differing = (0..=u8::MAX)
            .zip(ours.iter().zip(theirs))
            .filter(|(_, (ours, theirs))| ours != theirs)
            .map(|(bucket, _)| bucket);
        let is_first = asking.differing.replace(differing.collect()).is_none();
        is_first && asking.items.is_empty() && asking.buckets.is_none()
    }

    /// Ends a reconciliation request and returns the received data.
    pub(crate) fn end(&mut self, request: RequestId) -> Option<Compared<P>> {
        let Asking {
            peer,
            items,
            buckets,
            differing,
            ..
        } = self.asking.remove(&request)?;
        Some(Compared {
            peer,
            items,
            buckets,
            differing,
        })
    }

    /// Returns the requests that have timed out.
    pub(crate) fn overdue(&self, now: u64) -> Vec<RequestId> {
        self.asking
            .iter()
            .filter(|(_, asking)| asking.due <= now)
            .map(|(request, _)| *request)
            .collect()
    }

    /// Returns whether a round is due, and if so schedules the next one.
    pub(crate) fn is_round_due(&mut self, now: u64, every: u64) -> bool {
        let is_due = self.next_round <= now;
        if is_due {
            self.next_round = now + every;
        }
        is_due
    }

    /// Ensures that the next round starts no later than `latest`.
    pub(crate) fn begin_round_by(&mut self, latest: u64) {
        self.next_round = self.next_round.min(latest);
    }

    /// Returns the time of the next timeout or round.
    pub(crate) fn deadline(&self) -> u64 {
        self.asking
            .values()
            .map(|asking| asking.due)
            .min()
            .unwrap_or(u64::MAX)
            .min(self.next_round)
    }
}

impl ReconcileStep {
    /// Returns the step that fetches the differing buckets, or the full list if more than half
    /// differ.
    pub(crate) fn after(differing: Buckets) -> Self {
        if differing.count() as usize * 2 > BUCKETS {
            Self::Whole
        } else {
            Self::Lists(differing)
        }
    }
}

impl Difference {
    /// Compares a peer's full or partial list with our frontier.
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
        let lacking = |item: &&FrontierItem| !listed.contains(&item.publisher);
        difference.newer_here += match of {
            None => ours.items().filter(lacking).count(),
            Some(buckets) => buckets
                .iter()
                .flat_map(|bucket| ours.bucket_items(bucket))
                .filter(lacking)
                .count(),
        };
        difference
    }

    fn add(&mut self, ours: Option<&FrontierItem>, theirs: &FrontierItem) {
        match Some(theirs.rank).cmp(&ours.map(|ours| ours.rank)) {
            std::cmp::Ordering::Greater => self.newer_there.push((theirs.publisher, theirs.rank)),
            std::cmp::Ordering::Less => self.newer_here += 1,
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
