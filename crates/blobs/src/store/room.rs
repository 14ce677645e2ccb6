//! How much room there is for copies, and which copies give way when it runs out.
//!
//! The *room* is [`Limits::total`], or less if the disk is too small. One publisher's *quota* is a
//! quarter of it. The quota counts the sizes that manifests claim, since a false claim then displaces
//! only that publisher's files. The room counts the bytes that have arrived.
//!
//! All copies stand in one order (see [`Place`]), and a new copy displaces only those that go before
//! it. A displaced copy therefore cannot displace it in turn.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};
use std::time::{Duration, Instant};

use kreisnetz_identity::{Digest, PublisherId};
use rustix::fs::statvfs;

use super::record::{FileSet, Kept, Purpose, Records, claimed_bytes};
use super::{BlobStore, lock};
use crate::{ManifestSummary, WriteError};

/// Number of publishers that it takes to fill the room.
const QUOTAS_PER_ROOM: u64 = 4;
/// Number of quotas that are fetched for one publisher in a day. A release that fills the quota can
/// thus be replaced by its fix.
const QUOTAS_PER_DAY: u64 = 2;
const DAY: Duration = Duration::from_hours(24);

#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub struct Limits {
    /// Maximum bytes of all copies kept for others.
    pub total: u64,
    /// Bytes to keep free on the disk. Only our own files may use them.
    pub free_min: u64,
}

impl Default for Limits {
    fn default() -> Self {
        Self {
            total: 64 << 30,
            free_min: 1 << 30,
        }
    }
}

/// Why there is no room for files. Limits are in bytes.
#[derive(Debug, thiserror::Error)]
pub enum RoomError {
    #[error("publisher quota of {limit} bytes exceeded")]
    Quota { limit: u64 },
    #[error("publisher's daily limit of {limit} bytes exceeded")]
    Daily { limit: u64 },
    #[error("total quota of {limit} bytes exceeded")]
    Total { limit: u64 },
    #[error(transparent)]
    Write(#[from] WriteError),
}

/// The bytes that each publisher has made this node fetch. The count restarts daily, and with the node.
#[derive(Debug, Default)]
pub(super) struct Intake {
    since: Option<Instant>,
    bytes: BTreeMap<PublisherId, u64>,
}

impl Intake {
    fn of(&mut self, publisher: PublisherId, now: Instant) -> &mut u64 {
        if self.since.is_none_or(|since| now - since >= DAY) {
            self.since = Some(now);
            self.bytes.clear();
        }
        self.bytes.entry(publisher).or_default()
    }
}

/// A copy that is stored, or about to be fetched.
#[derive(Clone, Copy, Debug)]
struct Occupant {
    id: Digest,
    publisher: PublisherId,
    purpose: Purpose,
    /// Bytes that count against the quota.
    claimed: u64,
    /// Bytes that count against the room.
    size: u64,
}

/// Where a copy stands in the order of eviction. The lowest goes first.
#[derive(Clone, Copy, Debug, Eq, Ord, PartialEq, PartialOrd)]
struct Place {
    /// It depends on this node's rank, so full nodes give up different sets.
    priority: (u8, u64),
    /// What its publisher still takes when this copy's turn has come.
    publisher_bytes: Reverse<u64>,
}

/// What the disk has free, and what it lacks, beyond a reserve. One of the two is 0.
struct Disk {
    spare: u64,
    lacking: u64,
}

impl BlobStore {
    /// Returns how many bytes of one publisher's files this node keeps.
    pub fn quota(&self) -> Result<u64, WriteError> {
        Ok(self.room(&copies(&lock(&self.kept)))? / QUOTAS_PER_ROOM)
    }

    /// Returns those of the sets, which are grouped by publisher, that cannot all be kept: each that exceeds
    /// the quota, and all of a publisher whose other sets exceed it, or the room that is left.
    pub fn unfitting<'a>(
        &self,
        by_publisher: impl Iterator<Item = Vec<(Digest, &'a ManifestSummary)>>,
    ) -> Result<BTreeSet<Digest>, WriteError> {
        let mut room = self.room(&copies(&lock(&self.kept)))?;
        let quota = room / QUOTAS_PER_ROOM;
        let claim = |summary: &ManifestSummary| claimed_bytes(summary.bytes, summary.files);

        let mut unfitting = BTreeSet::new();
        for mut sets in by_publisher {
            let claims = sets.iter().map(|(_, summary)| claim(summary));
            let total: u64 = claims.filter(|bytes| *bytes <= quota).sum();
            if total <= quota.min(room) {
                room -= total;
                sets.retain(|(_, summary)| claim(summary) > quota);
            }
            unfitting.extend(sets.into_iter().map(|(id, _)| id));
        }
        Ok(unfitting)
    }

    /// Checks that a copy may be kept, and that its `missing` bytes may be fetched. Evicts nothing,
    /// since the files may never arrive.
    pub fn admit_copy(
        &self,
        set: &FileSet,
        summary: &ManifestSummary,
        purpose: Purpose,
        missing: u64,
    ) -> Result<(), RoomError> {
        // Another program may have taken the space. No copy gives way to that, since it may be the last.
        self.require_free_space(0)?;

        let id = set.id();
        let kept = self.get(&id);
        let mut copies = copies(&lock(&self.kept));
        let room = self.room(&copies)?;
        let limit = room / QUOTAS_PER_ROOM;

        let new = Occupant {
            id,
            publisher: set.publisher,
            purpose,
            claimed: claimed_bytes(summary.bytes, summary.files),
            size: summary
                .bytes
                .saturating_add(kept.as_ref().map_or(0, |kept| kept.manifest_bytes)),
        };
        if new.claimed > limit {
            return Err(RoomError::Quota { limit });
        }
        copies.retain(|copy| copy.id != id);
        copies.push(new);
        beyond_quota(&copies, &new, limit).ok_or(RoomError::Quota { limit })?;
        beyond_room(&copies, &new, room).ok_or(RoomError::Total { limit: room })?;

        let daily = limit * QUOTAS_PER_DAY;
        if *lock(&self.intake).of(set.publisher, Instant::now()) + missing > daily {
            return Err(RoomError::Daily { limit: daily });
        }
        Ok(())
    }

    /// Evicts what has to give way to the verified bytes of the file set `id`.
    pub fn fit(&self, id: &Digest) -> Result<(), RoomError> {
        let mut records = lock(&self.kept);
        let Some(retention) = records.get(id).map(|kept| kept.retention) else {
            return Ok(());
        };

        // What the disk lacks beyond this set's bytes was taken by another program.
        let lacking = self.disk(self.limits.free_min)?.lacking;
        if retention.purpose != Purpose::Own && lacking > records[id].size() {
            return Err(WriteError::DiskFull.into());
        }

        if !retention.is_evictable() {
            drop(records);
            // Only the disk limits a user's download, even if the set is also a copy.
            let purpose = match retention.requested {
                Some(_) => Purpose::Unassigned,
                None => retention.purpose,
            };
            return self.make_room(purpose, 0);
        }

        // A victim frees less than expected if it shares files with another set.
        loop {
            let copies = copies(&records);
            let room = self.room(&copies)?;
            let new = occupant(id, &records[id]);

            // The copy was admitted, so a quota that has shrunk since then does not stop it.
            let mut victims =
                beyond_quota(&copies, &new, room / QUOTAS_PER_ROOM).unwrap_or_default();
            if victims.is_empty() {
                victims =
                    beyond_room(&copies, &new, room).ok_or(RoomError::Total { limit: room })?;
            }
            if victims.is_empty() {
                return Ok(());
            }
            self.evict(&mut records, &victims)?;
        }
    }

    /// Evicts copies until they fit into [`Limits::total`], which may have been lowered.
    pub fn fit_total(&self) -> Result<(), WriteError> {
        let mut records = lock(&self.kept);
        loop {
            let copies = copies(&records);
            let excess = total_size(&copies).saturating_sub(self.limits.total);
            if excess == 0 {
                return Ok(());
            }
            let victims = victims(&eviction_order(&copies), excess, |copy| copy.size);
            let victims = victims.expect("all copies together are larger than their excess");
            self.evict(&mut records, &victims)?;
        }
    }

    /// Fails with [`WriteError::DiskFull`] if writing `bytes` would touch the disk's reserve.
    pub fn require_free_space(&self, bytes: u64) -> Result<(), WriteError> {
        match self
            .disk(bytes.saturating_add(self.limits.free_min))?
            .lacking
        {
            0 => Ok(()),
            _ => Err(WriteError::DiskFull),
        }
    }

    /// Checks that there is room for `bytes`, or that copies could give way to them. Evicts nothing.
    pub fn check_room(&self, purpose: Purpose, bytes: u64) -> Result<(), RoomError> {
        // As in `admit_copy`, no copy gives way to another program.
        if purpose != Purpose::Own {
            self.require_free_space(0)?;
        }
        self.displaced(&lock(&self.kept), purpose, bytes).map(drop)
    }

    /// Evicts copies of a lower priority than `purpose` until `bytes` fit on the disk.
    pub fn make_room(&self, purpose: Purpose, bytes: u64) -> Result<(), RoomError> {
        let mut records = lock(&self.kept);
        loop {
            match &self.displaced(&records, purpose, bytes)?[..] {
                [] => return Ok(()),
                victims => self.evict(&mut records, victims)?,
            }
        }
    }

    /// Counts `bytes` against the publisher's daily limit, unless a local user wants the set.
    pub(super) fn count_intake(&self, kept: &Kept, bytes: u64) {
        if kept.retention.is_evictable() {
            *lock(&self.intake).of(kept.set.publisher, Instant::now()) += bytes;
        }
    }

    fn displaced(
        &self,
        records: &Records,
        purpose: Purpose,
        bytes: u64,
    ) -> Result<Vec<Digest>, RoomError> {
        let copies = copies(records);
        let excess = match purpose {
            Purpose::Own => self.disk(bytes)?.lacking,
            _ => {
                self.disk(bytes.saturating_add(self.limits.free_min))?
                    .lacking
            }
        };
        if excess == 0 {
            return Ok(Vec::new());
        }

        let mut order = eviction_order(&copies);
        order.retain(|(place, _)| place.priority < purpose.priority());
        victims(&order, excess, |copy| copy.size).ok_or(WriteError::DiskFull.into())
    }

    fn room(&self, copies: &[Occupant]) -> Result<u64, WriteError> {
        let disk = self.disk(self.limits.free_min)?;
        let on_disk = total_size(copies)
            .saturating_add(disk.spare)
            .saturating_sub(disk.lacking);
        Ok(on_disk.min(self.limits.total))
    }

    fn disk(&self, reserve: u64) -> Result<Disk, WriteError> {
        let disk = statvfs(&self.folder).map_err(|error| WriteError::at(&self.folder, error))?;
        let free = disk.f_bavail.saturating_mul(disk.f_frsize);
        Ok(Disk {
            spare: free.saturating_sub(reserve),
            lacking: reserve.saturating_sub(free),
        })
    }
}

fn occupant(id: &Digest, kept: &Kept) -> Occupant {
    Occupant {
        id: *id,
        publisher: kept.set.publisher,
        purpose: kept.retention.purpose,
        claimed: kept.claimed,
        size: kept.size(),
    }
}

fn copies(records: &Records) -> Vec<Occupant> {
    let evictable = records
        .iter()
        .filter(|(_, kept)| kept.retention.is_evictable());
    evictable.map(|(id, kept)| occupant(id, kept)).collect()
}

fn total_size(copies: &[Occupant]) -> u64 {
    copies.iter().map(|copy| copy.size).sum()
}

/// Returns `copies` with their places, the first to go first.
fn eviction_order(copies: &[Occupant]) -> Vec<(Place, Occupant)> {
    let mut by_worth = copies.to_vec();
    by_worth.sort_by_key(|copy| (Reverse(copy.purpose.priority()), copy.claimed, copy.id));

    // A copy's place depends only on those that outlast it, so evicting the others does not move it.
    let mut taken: BTreeMap<PublisherId, u64> = BTreeMap::new();
    let mut order = Vec::new();
    for copy in by_worth {
        let bytes = taken.entry(copy.publisher).or_default();
        *bytes += copy.claimed;
        let place = Place {
            priority: copy.purpose.priority(),
            publisher_bytes: Reverse(*bytes),
        };
        order.push((place, copy));
    }
    order.sort_by_key(|(place, _)| *place);
    order
}

/// Returns what must go to keep the publisher of `new` within its `quota`, or `None` if its less
/// important copies are not enough. `copies` includes `new`.
fn beyond_quota(copies: &[Occupant], new: &Occupant, quota: u64) -> Option<Vec<Digest>> {
    let mut siblings: Vec<Occupant> = copies
        .iter()
        .filter(|copy| copy.publisher == new.publisher)
        .copied()
        .collect();
    let claimed: u64 = siblings.iter().map(|copy| copy.claimed).sum();
    if claimed <= quota {
        return Some(Vec::new());
    }

    siblings.retain(|copy| copy.purpose.priority() < new.purpose.priority());
    victims(&eviction_order(&siblings), claimed - quota, |copy| {
        copy.claimed
    })
}

/// Returns what must go so that `copies` fit into `room`, or `None` if `new` would have to go too.
fn beyond_room(copies: &[Occupant], new: &Occupant, room: u64) -> Option<Vec<Digest>> {
    let size = total_size(copies);
    if size <= room {
        return Some(Vec::new());
    }

    let mut order = eviction_order(copies);
    let (new_place, _) = *order.iter().find(|(_, copy)| copy.id == new.id)?;
    order.retain(|(place, _)| *place < new_place);
    victims(&order, size - room, |copy| copy.size)
}

/// Returns the first copies in `order` whose `bytes` add up to `excess`, if there are enough.
fn victims(
    order: &[(Place, Occupant)],
    mut excess: u64,
    bytes: impl Fn(&Occupant) -> u64,
) -> Option<Vec<Digest>> {
    let mut victims = Vec::new();
    while excess > 0 {
        let (_, copy) = order.get(victims.len())?;
        excess = excess.saturating_sub(bytes(copy));
        victims.push(copy.id);
    }
    Some(victims)
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    const ROOM: u64 = 400;
    const QUOTA: u64 = ROOM / QUOTAS_PER_ROOM;

    /// Creates copies from their publisher, this node's rank, and their size.
    fn sets(sets: &[(u8, u16, u64)]) -> Vec<Occupant> {
        let set = |(number, &(publisher, rank, size)): (u8, _)| Occupant {
            id: Digest::of(&[number]),
            publisher: PublisherId::from_bytes([publisher; 32]),
            purpose: Purpose::Keeper { rank },
            claimed: size,
            size,
        };
        (0..).zip(sets).map(set).collect()
    }

    /// Returns what is stored after fetching `new`, or `None` if it is not fetched.
    fn fetch(stored: &[Occupant], new: &Occupant) -> Option<Vec<Occupant>> {
        if stored.iter().any(|copy| copy.id == new.id) {
            return None;
        }
        let mut copies = [stored, &[*new]].concat();
        let victims = beyond_quota(&copies, new, QUOTA)?;
        copies.retain(|copy| !victims.contains(&copy.id));
        let victims = beyond_room(&copies, new, ROOM)?;
        copies.retain(|copy| !victims.contains(&copy.id));
        Some(copies)
    }

    proptest! {
        #[test]
        fn full_node_comes_to_rest(
            wanted in prop::collection::vec((0..9_u8, 0..3_u16, 1..QUOTA), 1..60),
        ) {
            let wanted = sets(&wanted);
            let mut stored = Vec::new();
            for new in wanted.iter().cycle().take(wanted.len() * wanted.len()) {
                stored = fetch(&stored, new).unwrap_or(stored);
                let siblings = stored.iter().filter(|copy| copy.publisher == new.publisher);
                prop_assert!(siblings.map(|copy| copy.size).sum::<u64>() <= QUOTA);
                prop_assert!(total_size(&stored) <= ROOM);
            }
            prop_assert!(wanted.iter().all(|new| fetch(&stored, new).is_none()));
        }
    }

    #[test]
    fn rank_decides_before_the_publishers_share() {
        let copies = sets(&[(1, 0, 40), (1, 0, 30), (2, 0, 50), (3, 1, 10)]);
        let sizes: Vec<u64> = eviction_order(&copies)
            .iter()
            .map(|(_, copy)| copy.size)
            .collect();
        assert_eq!(sizes, [10, 40, 50, 30]);
    }

    #[test]
    fn intake_restarts_after_a_day() {
        let publisher = PublisherId::from_bytes([1; 32]);
        let start = Instant::now();
        let mut intake = Intake::default();
        *intake.of(publisher, start) += 7;
        assert_eq!(*intake.of(publisher, start + DAY / 2), 7);
        assert_eq!(*intake.of(publisher, start + DAY), 0);
    }
}
