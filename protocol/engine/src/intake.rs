//! Per-publisher quotas on heads and bytes. If a publisher floods the network with updates, it
//! delays only itself.
//!
//! A new epoch starts with fresh quotas, so that a key thief cannot exhaust the quotas of the
//! rightful owner.
//!
//! Only four new epochs a day get fresh quotas. Otherwise a member could escape its quotas by
//! starting one epoch after another.

use std::collections::BTreeMap;

use kreisnetz_catalog::Head;
use kreisnetz_identity::PublisherId;

use crate::limits::{DAY_MS, HEADS_BURST, HEADS_REFILL_MS, QUOTA_RENEWALS_PER_DAY};
use crate::quota::{Bucket, Taken};
use crate::turns::Party;

/// Per-publisher quotas on heads and downloaded bytes.
#[derive(Debug)]
pub(crate) struct Intake {
    bytes_per_day: u64,
    quotas: BTreeMap<PublisherId, Quota>,
    /// The bytes of each catalog that a party sent although we had them. They count for each
    /// catalog, since a publisher that forks could otherwise use up an honest sender's quota.
    repeated: BTreeMap<(Party, PublisherId), Day>,
}

#[derive(Debug)]
struct Quota {
    /// Generation number of the publisher's newest known signing key.
    epoch: u64,
    /// The heads that may be relayed.
    relays: Bucket,
    /// The heads whose catalogs may be fetched, however we learnt of them.
    ///
    /// If only gossip were limited, a publisher could flood the network through the lists of heads.
    pulls: Bucket,
    day: Day,
    /// Bytes downloaded today for catalogs that the publisher signed with an older key.
    older_day: Day,
    renewals: Bucket,
}

#[derive(Clone, Copy, Debug, Default)]
struct Day {
    ends: u64,
    bytes: u64,
}

impl Intake {
    pub(crate) const fn new(bytes_per_day: u64) -> Self {
        Self {
            bytes_per_day,
            quotas: BTreeMap::new(),
            repeated: BTreeMap::new(),
        }
    }

    /// Counts a verified announcement against its publisher's rate limit.
    pub(crate) fn take_relay(&mut self, head: &Head, now: u64) -> Taken {
        let quota = self.quota(head.publisher, head.epoch, now);
        quota.relays.take(now)
    }

    /// Counts a verified catalog against its publisher's quotas. Returns `true` if its bytes used
    /// up the daily quota.
    pub(crate) fn charge(
        &mut self,
        publisher: PublisherId,
        epoch: u64,
        bytes: u64,
        now: u64,
    ) -> bool {
        let limit = self.bytes_per_day;
        let quota = self.quota(publisher, epoch, now);
        let day = if epoch < quota.epoch {
            &mut quota.older_day
        } else {
            quota.pulls.take(now);
            &mut quota.day
        };

        if day.ends <= now {
            *day = Day {
                ends: now + DAY_MS,
                bytes: 0,
            };
        }
        let was_open = day.bytes < limit;
        day.bytes = day.bytes.saturating_add(bytes);
        was_open && day.bytes >= limit
    }

    pub(crate) fn charge_repeated(
        &mut self,
        sender: Party,
        publisher: PublisherId,
        bytes: u64,
        now: u64,
    ) {
        self.repeated.retain(|_, day| day.ends > now);
        let day = self.repeated.entry((sender, publisher)).or_insert(Day {
            ends: now + DAY_MS,
            bytes: 0,
        });
        day.bytes = day.bytes.saturating_add(bytes);
    }

    /// Whether `sender` may still send the whole catalog of `publisher` instead of a delta.
    pub(crate) fn may_repeat(&self, sender: Party, publisher: PublisherId, now: u64) -> bool {
        let day = self.repeated.get(&(sender, publisher));
        day.is_none_or(|day| day.ends <= now || day.bytes < self.bytes_per_day)
    }

    /// Returns when the publisher's quota next allows a download.
    pub(crate) fn available_at(&mut self, head: &Head, now: u64) -> u64 {
        self.quota(head.publisher, head.epoch, now);
        self.available_at_unverified(&head.publisher, head.epoch, now)
    }

    /// Returns the earliest time at which the publisher's quota allows a download.
    ///
    /// This does not modify the quota, so it is safe to pass an unverified `epoch`.
    pub(crate) fn available_at_unverified(
        &self,
        publisher: &PublisherId,
        epoch: u64,
        now: u64,
    ) -> u64 {
        let (day, next_head) = match self.quotas.get(publisher) {
            Some(quota) if epoch < quota.epoch => (quota.older_day, now),
            Some(quota) if epoch == quota.epoch => (quota.day, quota.pulls.available_at(now)),
            _ => return now,
        };
        if day.bytes >= self.bytes_per_day {
            day.ends.max(next_head)
        } else {
            next_head
        }
    }

    fn quota(&mut self, publisher: PublisherId, epoch: u64, now: u64) -> &mut Quota {
        let heads = Bucket::full(HEADS_BURST, HEADS_REFILL_MS, now);
        let renewal_ms = DAY_MS / u64::from(QUOTA_RENEWALS_PER_DAY);
        let quota = self.quotas.entry(publisher).or_insert_with(|| Quota {
            epoch,
            relays: heads,
            pulls: heads,
            day: Day::default(),
            older_day: Day::default(),
            renewals: Bucket::full(QUOTA_RENEWALS_PER_DAY, renewal_ms, now),
        });

        if epoch > quota.epoch {
            quota.epoch = epoch;
            if quota.renewals.take(now) == Taken::Yes {
                quota.relays = heads;
                quota.pulls = heads;
                quota.older_day = std::mem::take(&mut quota.day);
            }
        }
        quota
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::limits::INTAKE_BYTES_PER_DAY;

    const LOUD: PublisherId = PublisherId::from_bytes([1; 32]);
    const QUIET: PublisherId = PublisherId::from_bytes([2; 32]);

    #[test]
    fn exhausted_quota_resets_after_a_day() {
        let mut intake = Intake::new(INTAKE_BYTES_PER_DAY);
        assert!(!intake.charge(LOUD, 1, INTAKE_BYTES_PER_DAY - 1, 5));
        assert_eq!(intake.available_at_unverified(&LOUD, 1, 6), 6);
        assert!(
            intake.charge(LOUD, 1, 1, 7) && !intake.charge(LOUD, 1, 1, 8),
            "reported once"
        );
        assert_eq!(intake.available_at_unverified(&LOUD, 1, 9), 5 + DAY_MS);
        assert_eq!(intake.available_at_unverified(&QUIET, 1, 9), 9);
        assert!(!intake.charge(LOUD, 1, 1, 6 + DAY_MS));
        assert_eq!(
            intake.available_at_unverified(&LOUD, 1, 7 + DAY_MS),
            7 + DAY_MS
        );
    }

    #[test]
    fn pulls_are_delayed_after_a_burst() {
        let mut intake = Intake::new(INTAKE_BYTES_PER_DAY);
        for _ in 0..HEADS_BURST {
            assert_eq!(intake.available_at_unverified(&LOUD, 1, 0), 0);
            intake.charge(LOUD, 1, 1, 0);
        }
        assert_eq!(intake.available_at_unverified(&LOUD, 1, 0), HEADS_REFILL_MS);
    }

    #[test]
    fn old_and_new_keys_have_separate_quotas() {
        let mut intake = Intake::new(INTAKE_BYTES_PER_DAY);
        intake.charge(LOUD, 1, INTAKE_BYTES_PER_DAY, 0);
        intake.charge(LOUD, 2, 1, 1);
        intake.charge(LOUD, 1, INTAKE_BYTES_PER_DAY, 2);
        assert_eq!(intake.available_at_unverified(&LOUD, 1, 3), DAY_MS);
        assert_eq!(intake.available_at_unverified(&LOUD, 2, 3), 3);
    }

    #[test]
    fn key_rotation_cannot_reset_quota_indefinitely() {
        let mut intake = Intake::new(INTAKE_BYTES_PER_DAY);
        let fresh = (1..100).filter(|epoch| intake.charge(LOUD, *epoch, INTAKE_BYTES_PER_DAY, 0));
        assert_eq!(fresh.count(), 1 + QUOTA_RENEWALS_PER_DAY as usize);
    }
}
