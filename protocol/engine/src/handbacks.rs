//! The stored catalogs that lost a fork, and when to dial their publishers to hand them back.

use std::collections::BTreeMap;

use kreisnetz_catalog::Head;
use kreisnetz_identity::{Digest, PublisherId, Signed};

use crate::backoff::Pace;

/// The catalogs that lost a fork, by the digest of their head.
#[derive(Debug, Default)]
pub(crate) struct Handbacks(BTreeMap<Digest, Handback>);

#[derive(Debug)]
struct Handback {
    head: Signed<Head>,
    dials: u32,
    /// `None` once the publisher has merged the catalog.
    dial_at: Option<u64>,
}

impl Handbacks {
    /// Replaces the catalogs. Those that were known keep their state.
    pub(crate) fn set(&mut self, heads: Vec<Signed<Head>>, now: u64) {
        let mut before = std::mem::take(&mut self.0);
        for head in heads {
            let digest = head.digest();
            let handback = before.remove(&digest).unwrap_or(Handback {
                head,
                dials: 0,
                dial_at: Some(now),
            });
            self.0.insert(digest, handback);
        }
    }

    /// Returns the digest and the publisher of each head.
    pub(crate) fn all(&self) -> impl Iterator<Item = (Digest, PublisherId)> {
        self.0
            .iter()
            .map(|(digest, handback)| (*digest, handback.head.claims().publisher))
    }

    pub(crate) fn head(&self, digest: &Digest) -> Option<&[u8]> {
        self.0.get(digest).map(|handback| handback.head.bytes())
    }

    /// Stops dialling the publisher for this catalog.
    pub(crate) fn merged(&mut self, digest: &Digest) {
        if let Some(handback) = self.0.get_mut(digest) {
            handback.dial_at = None;
        }
    }

    /// Resets the back-off for dialling `publisher`, because it was connected until `now`.
    pub(crate) fn restart(&mut self, publisher: &PublisherId, now: u64) {
        for handback in self.0.values_mut() {
            if handback.head.claims().publisher == *publisher && handback.dial_at.is_some() {
                handback.dials = 0;
                handback.dial_at = Some(now + Pace::HANDBACK.wait(0));
            }
        }
    }

    /// Returns the publishers to dial now, and schedules their next dials.
    pub(crate) fn take_due(&mut self, now: u64) -> Vec<PublisherId> {
        let mut publishers = Vec::new();
        for handback in self.0.values_mut() {
            if handback.dial_at.is_some_and(|due| due <= now) {
                handback.dial_at = Some(now + Pace::HANDBACK.wait(handback.dials));
                handback.dials = handback.dials.saturating_add(1);
                publishers.push(handback.head.claims().publisher);
            }
        }
        publishers
    }

    pub(crate) fn deadline(&self) -> u64 {
        let due = self.0.values().filter_map(|handback| handback.dial_at);
        due.min().unwrap_or(u64::MAX)
    }
}
