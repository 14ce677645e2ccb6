//! Schedules a download: which groups of which files to request from which peer.
//!
//! Scheduling is rarest-first. Each peer is asked for the file with the fewest holders, starting
//! with the groups that only this peer has. A peer that sends a corrupt group is dropped, and the
//! requests of a slow peer are reassigned.

use std::collections::{BTreeMap, BTreeSet, VecDeque};

use kreisnetz_catalog::groups::Groups;

use super::Have;
use super::holder::{Holder, HolderState, PendingRequest, TransferId};
use crate::limits::{
    BUSY_MS_MAX, GROUPS_PER_HOLDER, GROUPS_PER_REQUEST, HOLDERS_MAX, IDLE_MS_MAX,
    REQUESTS_PER_HOLDER, TRANSFER_BACKOFF_MS, TRANSFER_STALLED_MS, TRANSFER_STEAL_MS,
};
use crate::output::{Offence, Reason};

/// An event reported to a download.
#[derive(Clone, Debug, Eq, PartialEq)]
pub enum DownloadInput<P> {
    /// A peer that may have the files was found.
    Holder { peer: P },
    /// A peer reported which files it has.
    Has { peer: P, have: Have },
    /// Some groups (16 KiB pieces) of a file were received, verified and written.
    Verified {
        peer: P,
        request: TransferId,
        groups: Groups,
    },
    /// A response is complete.
    Completed { peer: P, request: TransferId },
    /// A peer does not have the requested groups.
    Absent { peer: P, request: TransferId },
    /// A peer sent file data that failed verification.
    WrongGroup { peer: P },
    /// A peer responded with BUSY and will not serve its outstanding requests.
    Busy {
        peer: P,
        /// Requested delay.
        millis: u64,
    },
    /// A peer is unreachable, or its stream broke.
    Lost { peer: P },
    /// Asks the idle peers again which files they have.
    Refresh,
    /// [`Download::deadline`] has passed.
    DeadlineReached,
}

/// An action for the caller to perform.
#[derive(Clone, Debug, Eq, PartialEq)]
pub enum DownloadOutput<P> {
    /// Ask a peer which files it has.
    RequestHave { peer: P },
    /// Request some groups (16 KiB pieces) of a file from a peer.
    Request {
        peer: P,
        /// Identifies the request in later inputs.
        request: TransferId,
        /// Index of the file in the manifest.
        file: usize,
        groups: Groups,
    },
    /// Close the stream to a peer and discard any further data.
    Drop { peer: P },
    /// Penalise a peer.
    Offence { peer: P, offence: Offence },
    /// A file is complete.
    FileComplete {
        /// Index of the file in the manifest.
        file: usize,
    },
}

#[derive(Clone, Debug)]
struct WantedFile {
    size: u64,
    /// The groups (16 KiB pieces) of the file that have not been received yet.
    missing: Groups,
    /// The missing groups (16 KiB pieces) that have not been requested yet.
    unrequested: Groups,
}

/// Download of one asset's files.
#[derive(Clone, Debug)]
pub struct Download<P> {
    files: Vec<WantedFile>,
    holders: BTreeMap<P, Holder>,
    /// The files left to request, rarest first, as `(number of sources, file index)`.
    rarest: BTreeSet<(usize, usize)>,
    rarity: Vec<usize>,
    missing: u64,
    now: u64,
    next_id: u64,
    steal_after_ms: u64,
    outbox: VecDeque<DownloadOutput<P>>,
}

impl<P: Copy + Ord> Download<P> {
    /// Creates a download. `files` gives the size and the missing pieces of each file.
    #[must_use]
    pub fn new(files: impl IntoIterator<Item = (u64, Groups)>) -> Self {
        let files: Vec<WantedFile> = files
            .into_iter()
            .map(|(size, missing)| WantedFile {
                size,
                unrequested: missing.clone(),
                missing,
            })
            .collect();
        let missing = files.iter().map(|file| file.missing.bytes(file.size)).sum();
        let rarity = vec![0; files.len()];
        let (holders, rarest, outbox) = (BTreeMap::new(), BTreeSet::new(), VecDeque::new());
        let mut download = Self {
            files,
            holders,
            rarest,
            rarity,
            missing,
            now: 0,
            next_id: 0,
            steal_after_ms: TRANSFER_STEAL_MS,
            outbox,
        };
        download.rank();
        download
    }

    /// Processes an input. `now` is in milliseconds since an arbitrary origin.
    pub fn handle(&mut self, now: u64, input: DownloadInput<P>) {
        self.now = self.now.max(now);
        match input {
            DownloadInput::Holder { peer } => self.found(peer),
            DownloadInput::Has { peer, have } => self.has(peer, have),
            DownloadInput::Verified {
                peer,
                request,
                groups,
            } => self.verified(peer, request, &groups),
            DownloadInput::Completed { peer, request } => self.completed(peer, request),
            DownloadInput::Absent { peer, request } => self.absent(peer, request),
            DownloadInput::WrongGroup { peer } => self.wrong_group(peer),
            DownloadInput::Busy { peer, millis } => self.busy(peer, millis),
            DownloadInput::Lost { peer } => self.lost(peer),
            DownloadInput::Refresh => self.refresh(),
            DownloadInput::DeadlineReached => self.deadline_reached(),
        }
        self.fill();
    }

    /// Pops the next queued output.
    pub fn next_output(&mut self) -> Option<DownloadOutput<P>> {
        self.outbox.pop_front()
    }

    /// Returns the time at which the caller should pass in [`DownloadInput::DeadlineReached`].
    #[must_use]
    pub fn deadline(&self) -> u64 {
        let of = |holder: &Holder| match holder.state {
            HolderState::AwaitingHave => Some(holder.last_progress + IDLE_MS_MAX),
            HolderState::BackingOff { until } => Some(until),
            // Reassignment is checked by polling rather than at its exact deadline.
            HolderState::Ready if !holder.pending.is_empty() => {
                Some(self.now + TRANSFER_STEAL_MS / 4)
            }
            HolderState::Ready | HolderState::Dropped => None,
        };
        self.holders
            .values()
            .filter_map(of)
            .min()
            .unwrap_or(u64::MAX)
    }

    #[must_use]
    pub const fn is_complete(&self) -> bool {
        self.missing == 0
    }

    #[must_use]
    pub const fn missing_bytes(&self) -> u64 {
        self.missing
    }

    /// Whether the download is stuck because no peer can supply the missing data.
    #[must_use]
    pub fn is_starved(&self) -> bool {
        let is_pending = |holder: &Holder| {
            matches!(
                holder.state,
                HolderState::AwaitingHave | HolderState::BackingOff { .. }
            ) || !holder.pending.is_empty()
        };
        !self.is_complete() && self.outbox.is_empty() && !self.holders.values().any(is_pending)
    }

    /// Returns the peers that have some of the files and are available for requests.
    pub fn sources(&self) -> impl Iterator<Item = P> + '_ {
        self.holders
            .iter()
            .filter(|(_, holder)| {
                holder.state == HolderState::Ready && holder.have != Have::default()
            })
            .map(|(peer, _)| *peer)
    }

    fn found(&mut self, peer: P) {
        // Holders without data must not crowd out one that has the files.
        let is_useless = |holder: &&Holder| match holder.state {
            HolderState::Ready => holder.have == Have::default(),
            state => state == HolderState::Dropped,
        };
        let useless = self.holders.values().filter(is_useless).count();
        if self.holders.len() >= HOLDERS_MAX + useless || self.holders.contains_key(&peer) {
            return;
        }
        self.holders.insert(peer, Holder::new(self.now));
        self.outbox.push_back(DownloadOutput::RequestHave { peer });
    }

    fn has(&mut self, peer: P, have: Have) {
        if let Some(holder) = self
            .holders
            .get_mut(&peer)
            .filter(|holder| holder.state == HolderState::AwaitingHave)
        {
            holder.have = have;
            holder.state = HolderState::Ready;
            self.rank();
        }
    }

    fn verified(&mut self, peer: P, request: TransferId, groups: &Groups) {
        let Some(holder) = self.holders.get_mut(&peer) else {
            return;
        };
        let Some(pending) = holder.pending.get_mut(&request) else {
            return;
        };
        let file = pending.file;
        let wanted = &mut self.files[file];
        pending.groups = pending.groups.difference(groups);
        let new = wanted.missing.intersection(groups);
        let bytes = new.bytes(wanted.size);
        wanted.missing = wanted.missing.difference(&new);
        wanted.unrequested = wanted.unrequested.difference(&new);
        self.missing -= bytes;
        holder.record_progress(self.now, groups.bytes(wanted.size));
        if wanted.missing.is_empty() && !new.is_empty() {
            self.outbox.push_back(DownloadOutput::FileComplete { file });
        }
        self.update_rarest(file);
    }

    /// Ends a request and requeues any data that it did not deliver.
    fn completed(&mut self, peer: P, request: TransferId) {
        let Some(pending) = self
            .holders
            .get_mut(&peer)
            .and_then(|holder| holder.pending.remove(&request))
        else {
            return;
        };
        self.requeue(&pending);
    }

    fn absent(&mut self, peer: P, request: TransferId) {
        let Some(holder) = self.holders.get_mut(&peer) else {
            return;
        };
        let Some(pending) = holder.pending.remove(&request) else {
            return;
        };
        holder.have.remove(
            pending.file as u64,
            self.files[pending.file].size,
            &pending.groups,
        );
        holder.last_progress = self.now;
        self.requeue(&pending);
        self.rank();
    }

    fn wrong_group(&mut self, peer: P) {
        if self.release(peer) {
            self.drop_holder(peer, |holder| holder.state = HolderState::Dropped);
            self.outbox.push_back(DownloadOutput::Offence {
                peer,
                offence: Offence::of(Reason::WrongGroup),
            });
        }
    }

    fn busy(&mut self, peer: P, millis: u64) {
        let until = self.now + millis.clamp(TRANSFER_STEAL_MS / 4, BUSY_MS_MAX);
        if self.release(peer) {
            self.drop_holder(peer, |holder| {
                holder.state = HolderState::BackingOff { until }
            });
        }
    }

    fn lost(&mut self, peer: P) {
        if self.release(peer) {
            let now = self.now;
            self.drop_holder(peer, |holder| {
                holder.failed(now + (TRANSFER_BACKOFF_MS << holder.failures.min(4)))
            });
        }
    }

    fn refresh(&mut self) {
        let idle =
            |holder: &Holder| holder.state == HolderState::Ready && holder.pending.is_empty();
        let peers: Vec<P> = self
            .holders
            .iter()
            .filter(|(_, holder)| idle(holder))
            .map(|(peer, _)| *peer)
            .collect();
        if !self.is_complete() {
            peers.into_iter().for_each(|peer| self.request_have(peer));
        }
    }

    fn deadline_reached(&mut self) {
        let peers: Vec<P> = self.holders.keys().copied().collect();
        for peer in peers {
            let Some(holder) = self.holders.get_mut(&peer) else {
                continue;
            };
            let quiet = self.now - holder.last_progress.min(self.now);
            match holder.state {
                HolderState::AwaitingHave if quiet >= IDLE_MS_MAX => self.slow(peer),
                HolderState::BackingOff { until } if until <= self.now => self.request_have(peer),
                HolderState::Ready if !holder.pending.is_empty() => {
                    let is_too_slow = holder.is_too_slow(self.now);
                    if is_too_slow
                        || quiet >= IDLE_MS_MAX
                        || quiet >= TRANSFER_STALLED_MS && self.is_available_elsewhere(peer, false)
                    {
                        self.slow(peer);
                    } else if self.should_steal(peer) {
                        self.steal_after_ms *= 2;
                        self.release(peer);
                        let until = self.now + TRANSFER_BACKOFF_MS;
                        self.drop_holder(peer, |holder| {
                            holder.state = HolderState::BackingOff { until }
                        });
                    }
                }
                _ => {}
            }
        }
    }

    /// Gives a slow peer a small penalty, and retries it later.
    fn slow(&mut self, peer: P) {
        self.release(peer);
        let until = self.now + 4 * TRANSFER_BACKOFF_MS;
        self.drop_holder(peer, |holder| holder.failed(until));
        self.outbox.push_back(DownloadOutput::Offence {
            peer,
            offence: Offence::of(Reason::Timeout),
        });
    }

    /// Whether an idle peer should take over the overdue requests of `peer`.
    fn should_steal(&self, peer: P) -> bool {
        let oldest = self.holders.get(&peer).and_then(Holder::oldest);
        self.rarest.is_empty()
            && oldest.is_some_and(|since| self.now >= since + self.steal_after_ms)
            && self.is_available_elsewhere(peer, true)
    }

    /// Whether another peer can supply data that we have requested from `peer`.
    fn is_available_elsewhere(&self, peer: P, only_idle: bool) -> bool {
        let Some(holder) = self.holders.get(&peer) else {
            return false;
        };
        let can_serve = |other: &Holder| {
            let is_responsive = other.pending.is_empty()
                || !only_idle && self.now < other.last_progress + TRANSFER_STALLED_MS;
            let has = |pending: &PendingRequest| {
                !other
                    .have
                    .groups(pending.file as u64, self.files[pending.file].size)
                    .intersection(&pending.groups)
                    .is_empty()
            };
            other.state == HolderState::Ready && is_responsive && holder.pending.values().any(has)
        };
        self.holders
            .iter()
            .any(|(other, held)| *other != peer && can_serve(held))
    }

    fn request_have(&mut self, peer: P) {
        let now = self.now;
        if let Some(holder) = self.holders.get_mut(&peer) {
            (holder.state, holder.last_progress) = (HolderState::AwaitingHave, now);
            self.outbox.push_back(DownloadOutput::RequestHave { peer });
        }
    }

    /// Requeues all outstanding requests of `peer`. Returns `false` if the peer is unknown or
    /// dropped.
    fn release(&mut self, peer: P) -> bool {
        let Some(holder) = self
            .holders
            .get_mut(&peer)
            .filter(|holder| holder.state != HolderState::Dropped)
        else {
            return false;
        };
        for pending in std::mem::take(&mut holder.pending).into_values() {
            self.requeue(&pending);
        }
        true
    }

    fn drop_holder(&mut self, peer: P, change: impl FnOnce(&mut Holder)) {
        if let Some(holder) = self.holders.get_mut(&peer) {
            change(holder);
            self.outbox.push_back(DownloadOutput::Drop { peer });
            self.rank();
        }
    }

    fn requeue(&mut self, pending: &PendingRequest) {
        let wanted = &mut self.files[pending.file];
        wanted
            .unrequested
            .extend(&pending.groups.intersection(&wanted.missing));
        self.update_rarest(pending.file);
    }

    /// Updates a file's entry in the rarest-first queue.
    fn update_rarest(&mut self, file: usize) {
        let key = (self.rarity[file], file);
        if self.files[file].unrequested.is_empty() {
            self.rarest.remove(&key)
        } else {
            self.rarest.insert(key)
        };
    }

    /// Recounts how many peers have each file, and rebuilds the rarest-first queue.
    fn rank(&mut self) {
        self.rarest.clear();
        for file in 0..self.files.len() {
            let has = |holder: &&Holder| {
                holder.state == HolderState::Ready
                    && !holder
                        .have
                        .groups(file as u64, self.files[file].size)
                        .is_empty()
            };
            self.rarity[file] = self.holders.values().filter(has).count();
            self.update_rarest(file);
        }
    }

    /// Sends requests to the available peers in turn, until none of them can take more.
    fn fill(&mut self) {
        loop {
            let can = |holder: &Holder| {
                holder.state == HolderState::Ready
                    && holder.pending.len() < REQUESTS_PER_HOLDER
                    && holder.pending_groups() < GROUPS_PER_HOLDER
            };
            let peers: Vec<P> = self
                .holders
                .iter()
                .filter(|(_, holder)| can(holder))
                .map(|(peer, _)| *peer)
                .collect();
            let started = peers
                .into_iter()
                .filter(|peer| self.request_groups(*peer))
                .count();
            if started == 0 {
                return;
            }
        }
    }

    fn request_groups(&mut self, peer: P) -> bool {
        let Some((file, groups)) = self.choose(peer) else {
            return false;
        };
        let wanted = &mut self.files[file];
        wanted.unrequested = wanted.unrequested.difference(&groups);
        self.update_rarest(file);
        let request = TransferId(self.next_id);
        self.next_id += 1;
        let Some(holder) = self.holders.get_mut(&peer) else {
            return false;
        };
        holder.add_request(
            self.now,
            request,
            PendingRequest {
                file,
                groups: groups.clone(),
                since: self.now,
            },
        );
        self.outbox.push_back(DownloadOutput::Request {
            peer,
            request,
            file,
            groups,
        });
        true
    }

    fn choose(&self, peer: P) -> Option<(usize, Groups)> {
        let holder = self.holders.get(&peer)?;
        let available = |file: usize| {
            holder
                .have
                .groups(file as u64, self.files[file].size)
                .intersection(&self.files[file].unrequested)
        };
        let (rarity, file, groups) = self
            .rarest
            .iter()
            .map(|(rarity, file)| (*rarity, *file, available(*file)))
            .find(|(_, _, groups)| !groups.is_empty())?;
        let mut rare = groups.clone();
        if rarity > 1 {
            for (_, other) in self
                .holders
                .iter()
                .filter(|(other, holder)| **other != peer && holder.state == HolderState::Ready)
            {
                rare = rare.difference(&other.have.groups(file as u64, self.files[file].size));
            }
        }
        Some((
            file,
            if rare.is_empty() { groups } else { rare }.first(GROUPS_PER_REQUEST),
        ))
    }
}
