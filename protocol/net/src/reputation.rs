//! Peer reputation: decaying penalty points and timed bans. No I/O.
//!
//! Reputation belongs to a transport key, never to a publisher.

use std::cmp::Ordering;
use std::collections::BTreeMap;
use std::time::Duration;

use libp2p::PeerId;
use serde::{Deserialize, Serialize};

use super::clock::millis;

/// Lower bound on a peer's points.
pub const POINTS_MIN: f64 = -100.0;

/// The score at or below which a peer is disconnected and banned.
pub const POINTS_BANNED: f64 = -50.0;

/// Half-life of a peer's score, which decays towards 0.
const HALF_LIFE: Duration = Duration::from_secs(600);

/// Duration of the first ban. Doubles with each further ban.
const BAN_MIN: Duration = Duration::from_secs(12 * 3600);

const BAN_MAX: Duration = Duration::from_secs(7 * 24 * 3600);

/// Time after a peer's last ban at which its ban count resets.
const BAN_COUNT_RESET: Duration = Duration::from_secs(30 * 24 * 3600);

/// Maximum number of peers whose reputation is tracked.
const PEERS_MAX: usize = 2_048;

/// A score that is closer to zero than this counts as zero.
const POINTS_NEGLIGIBLE: f64 = 0.5;

#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Penalty {
    /// The peer may stay connected.
    Kept {
        /// Points after the penalty.
        points: f64,
    },
    /// The peer is banned. The caller must disconnect it.
    Banned {
        /// End of the ban, in wall time.
        until: Duration,
    },
}

/// The persisted form of a peer's reputation.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
#[serde(deny_unknown_fields)]
pub struct ReputationRecord {
    /// Peer ID in base58.
    pub peer: String,
    /// The peer's score at the time of recording.
    pub points: f64,
    /// When `points` was recorded, in wall-clock milliseconds.
    pub at_ms: u64,
    /// Number of bans so far.
    pub refusals: u32,
    /// End of the last ban in wall-clock milliseconds, or 0 if there was none.
    pub refused_until_ms: u64,
}

#[derive(Clone, Copy, Debug, Default)]
struct Score {
    points: f64,
    at: Duration,
    refusals: u32,
    banned_until: Duration,
}

impl Score {
    fn points_at(&self, now: Duration) -> f64 {
        let elapsed = now.saturating_sub(self.at).as_secs_f64();
        self.points * 0.5_f64.powf(elapsed / HALF_LIFE.as_secs_f64())
    }

    fn is_banned(&self, now: Duration) -> bool {
        now < self.banned_until
    }

    fn is_forgettable(&self, now: Duration) -> bool {
        let ban_expired = self.refusals == 0 || now > self.banned_until + BAN_COUNT_RESET;
        ban_expired && self.points_at(now).abs() < POINTS_NEGLIGIBLE
    }

    fn ban(&mut self, now: Duration) -> Duration {
        if now > self.banned_until + BAN_COUNT_RESET {
            self.refusals = 0;
        }
        let doubled = BAN_MIN.saturating_mul(1 << self.refusals.min(8));
        self.refusals = self.refusals.saturating_add(1);
        self.banned_until = now + doubled.min(BAN_MAX);
        self.banned_until
    }

    /// Orders records for eviction. When the table is full, the least record is dropped first.
    fn cmp_weight(&self, other: &Self, now: Duration) -> Ordering {
        let ban_left = |score: &Self| score.banned_until.saturating_sub(now);
        let penalty = |score: &Self| score.points_at(now).abs();
        ban_left(self)
            .cmp(&ban_left(other))
            .then(self.refusals.cmp(&other.refusals))
            .then(penalty(self).total_cmp(&penalty(other)))
    }
}

/// Reputation of all tracked peers.
#[derive(Debug, Default)]
pub struct Reputation {
    peers: BTreeMap<PeerId, Score>,
}

impl Reputation {
    pub fn penalise(&mut self, now: Duration, peer: PeerId, points: u32) -> Penalty {
        let score = self.score(now, peer);
        score.points = (score.points - f64::from(points)).max(POINTS_MIN);
        if score.points > POINTS_BANNED {
            return Penalty::Kept {
                points: score.points,
            };
        }
        // Offences that were still in flight must not extend an active ban.
        let until = if score.is_banned(now) {
            score.banned_until
        } else {
            score.ban(now)
        };
        Penalty::Banned { until }
    }

    /// Clears a peer's points and bans at the operator's request.
    pub fn pardon(&mut self, peer: &PeerId) {
        self.peers.remove(peer);
    }

    /// Returns whether a peer is banned, i.e. neither dialled nor accepted.
    pub fn is_banned(&self, now: Duration, peer: &PeerId) -> bool {
        self.peers
            .get(peer)
            .is_some_and(|score| score.is_banned(now))
    }

    /// Returns a peer's points, 0 for an unknown one.
    pub fn points(&self, now: Duration, peer: &PeerId) -> f64 {
        self.peers
            .get(peer)
            .map_or(0.0, |score| score.points_at(now))
    }

    pub fn records(&self, now: Duration) -> Vec<ReputationRecord> {
        self.peers
            .iter()
            .filter(|(_, score)| !score.is_forgettable(now))
            .map(|(peer, score)| ReputationRecord {
                peer: peer.to_base58(),
                points: score.points_at(now),
                at_ms: millis(now),
                refusals: score.refusals,
                refused_until_ms: millis(score.banned_until),
            })
            .collect()
    }

    /// Restores the records saved by [`Reputation::records`]. Skips invalid records and caps the
    /// duration of bans.
    pub fn restore(&mut self, now: Duration, records: impl IntoIterator<Item = ReputationRecord>) {
        for record in records.into_iter().take(PEERS_MAX) {
            let Ok(peer) = record.peer.parse() else {
                continue;
            };
            if !record.points.is_finite() {
                continue;
            }
            let score = Score {
                points: record.points.clamp(POINTS_MIN, 0.0),
                at: Duration::from_millis(record.at_ms).min(now),
                refusals: record.refusals,
                banned_until: Duration::from_millis(record.refused_until_ms).min(now + BAN_MAX),
            };
            self.peers.insert(peer, score);
        }
    }

    fn score(&mut self, now: Duration, peer: PeerId) -> &mut Score {
        if !self.peers.contains_key(&peer) && self.peers.len() >= PEERS_MAX {
            self.evict_one(now);
        }
        let score = self.peers.entry(peer).or_default();
        score.points = score.points_at(now);
        score.at = now;
        score
    }

    fn evict_one(&mut self, now: Duration) {
        let least = self
            .peers
            .iter()
            .min_by(|(_, one), (_, other)| one.cmp_weight(other, now))
            .map(|(peer, _)| *peer);
        if let Some(peer) = least {
            self.peers.remove(&peer);
        }
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use std::time::Duration;

    use libp2p::PeerId;

    use super::{PEERS_MAX, Penalty, Reputation};
    use crate::test_peers::{COESFELD, UELZEN, numbered, peer};

    const HOUR: u64 = 3600;

    fn at(seconds: u64) -> Duration {
        Duration::from_secs(1_800_000_000 + seconds)
    }

    fn refused(seconds: u64) -> Penalty {
        Penalty::Banned { until: at(seconds) }
    }

    #[test]
    fn penalty_points_are_halved_every_ten_minutes() {
        let mut standing = Reputation::default();
        let uelzen = peer(UELZEN);
        assert_eq!(
            standing.penalise(at(0), uelzen, 20),
            Penalty::Kept { points: -20.0 }
        );
        assert!((standing.points(at(600), &uelzen) + 10.0).abs() < 1e-9);
        assert!((standing.points(at(1200), &uelzen) + 5.0).abs() < 1e-9);
        assert!(
            (standing.points(at(0) - Duration::from_secs(99), &uelzen) + 20.0).abs() < 1e-9,
            "a clock set back changes nothing"
        );
    }

    #[test]
    fn ban_duration_doubles_until_it_reaches_one_week() {
        let mut standing = Reputation::default();
        let peer = peer(COESFELD);
        let mut now = 0;
        for hours in [12, 24, 48, 96, 168, 168] {
            assert_eq!(
                standing.penalise(at(now), peer, 50),
                refused(now + hours * HOUR)
            );
            assert!(standing.is_banned(at(now + hours * HOUR - 1), &peer));
            now += hours * HOUR;
            assert!(!standing.is_banned(at(now), &peer));
        }
        now += 31 * 24 * HOUR;
        assert_eq!(
            standing.penalise(at(now), peer, 50),
            refused(now + 12 * HOUR),
            "the ban count resets after a month"
        );
    }

    #[test]
    fn offence_during_a_ban_does_not_extend_it() {
        let mut standing = Reputation::default();
        let peer = peer(COESFELD);
        assert_eq!(standing.penalise(at(0), peer, 50), refused(12 * HOUR));
        assert_eq!(standing.penalise(at(1), peer, 50), refused(12 * HOUR));
        assert!(standing.points(at(1), &peer) >= -100.0);
    }

    #[test]
    fn small_penalties_cause_a_ban_only_when_frequent() {
        let mut standing = Reputation::default();
        let (fast, slow) = (peer(UELZEN), peer(COESFELD));
        for second in 0..12 {
            standing.penalise(at(second), fast, 5);
            standing.penalise(at(second * 600), slow, 5);
        }
        assert!(standing.is_banned(at(12), &fast));
        assert!(!standing.is_banned(at(12 * 600), &slow));
    }

    #[test]
    fn bans_are_restored_from_saved_records() {
        let mut before = Reputation::default();
        before.penalise(at(0), peer(COESFELD), 50);
        before.penalise(at(0), peer(UELZEN), 20);
        let mut records = before.records(at(60));
        let json = serde_json::to_string(&records).unwrap();
        records = serde_json::from_str(&json).unwrap();
        records.push(super::ReputationRecord {
            peer: "nobody".into(),
            points: -100.0,
            at_ms: 0,
            refusals: 1,
            refused_until_ms: u64::MAX,
        });
        let mut eternal = records[0].clone();
        eternal.peer = numbered(7).to_base58();
        eternal.refused_until_ms = u64::MAX;
        records.push(eternal);

        let mut after = Reputation::default();
        after.restore(at(60), records);
        assert!(after.is_banned(at(60), &peer(COESFELD)));
        assert!(!after.is_banned(at(60), &peer(UELZEN)));
        assert!(after.points(at(60), &peer(UELZEN)) < -18.0);
        assert!(!after.is_banned(at(60 + 8 * 24 * HOUR), &numbered(7)));
        assert_eq!(after.peers.len(), 3);
    }

    #[test]
    fn ban_is_kept_when_the_peer_table_overflows() {
        let mut standing = Reputation::default();
        standing.penalise(at(0), peer(COESFELD), 50);
        let crowd: Vec<PeerId> = (0..u64::try_from(PEERS_MAX).unwrap() + 50)
            .map(numbered)
            .collect();
        for stranger in &crowd {
            standing.penalise(at(1), *stranger, 2);
        }
        assert_eq!(standing.peers.len(), PEERS_MAX);
        assert!(standing.is_banned(at(2), &peer(COESFELD)));
    }
}
