//! Rate-limits inbound connections per IP block. No I/O.
//!
//! TCP and HTTPS have separate budgets, because the sender of an HTTPS request can be forged if the
//! web server passes `X-Forwarded-For` on unchanged. With a shared budget, an attacker could exhaust
//! a county's TCP budget that way.

use std::collections::BTreeMap;
use std::time::Duration;

use super::ip_block::IpBlock;
use super::translate::Carrier;

/// Rate limit for new connections from one IP block, as an average interval.
const ARRIVAL_EVERY: Duration = Duration::from_secs(3);

/// Average interval allowed between new connections from a member's IP block. It is shorter than
/// for other blocks, because all counties may share a proxy, and reconnect when this node restarts.
const ARRIVAL_EVERY_NEAR_MEMBER: Duration = Duration::from_millis(250);

/// Burst allowance of the rate limiter. The number of connections accepted at once is this duration
/// divided by the interval between connections.
const ARRIVAL_BURST: Duration = Duration::from_secs(120);

/// How long an IP block is remembered after a member has connected from it.
const MEMBER_REMEMBERED: Duration = Duration::from_secs(24 * 3600);

/// Maximum number of tracked IP blocks. While the table is full, connections from other blocks are
/// refused.
const BLOCKS_MAX: usize = 16_384;

/// Minimum interval between sweeps for idle IP blocks.
const SWEEP_EVERY: Duration = Duration::from_secs(1);

#[derive(Debug, Default)]
struct BlockState {
    /// The "theoretical arrival time" (GCRA, ITU-T I.371) for each `Carrier`.
    tat: [Duration; 3],
    near_member_until: Duration,
}

/// Limits the rate of new inbound connections from each IP block.
#[derive(Debug, Default)]
pub(super) struct AcceptRate {
    blocks: BTreeMap<IpBlock, BlockState>,
    swept: Duration,
}

impl AcceptRate {
    /// Returns whether a new connection is within the rate limit, and counts it if so.
    pub(super) fn take(&mut self, now: Duration, block: IpBlock, carrier: Carrier) -> bool {
        let Some(state) = self.state(now, block) else {
            return false;
        };
        let every = if now < state.near_member_until {
            ARRIVAL_EVERY_NEAR_MEMBER
        } else {
            ARRIVAL_EVERY
        };

        let tat = &mut state.tat[carrier as usize];
        let next = (*tat).max(now) + every;
        let is_conforming = next - now <= ARRIVAL_BURST;
        if is_conforming {
            *tat = next;
        }
        is_conforming
    }

    /// Records that a member connected from `block`.
    pub(super) fn member_seen(&mut self, now: Duration, block: IpBlock) {
        if let Some(state) = self.state(now, block) {
            state.near_member_until = now + MEMBER_REMEMBERED;
        }
    }

    /// Whether a member has recently been connected from an address in `block`.
    pub(super) fn is_near_member(&self, now: Duration, block: IpBlock) -> bool {
        let state = self.blocks.get(&block);
        state.is_some_and(|state| now < state.near_member_until)
    }

    fn state(&mut self, now: Duration, block: IpBlock) -> Option<&mut BlockState> {
        if self.blocks.len() >= BLOCKS_MAX && !self.blocks.contains_key(&block) {
            if now.saturating_sub(self.swept) >= SWEEP_EVERY {
                self.swept = now;
                self.blocks.retain(|_, state| {
                    state.near_member_until > now || state.tat.iter().any(|tat| *tat > now)
                });
            }
            if self.blocks.len() >= BLOCKS_MAX {
                return None;
            }
        }
        Some(self.blocks.entry(block).or_default())
    }
}

#[cfg(test)]
mod tests {
    use std::net::{IpAddr, Ipv4Addr};
    use std::time::Duration;

    use super::{AcceptRate, BLOCKS_MAX};
    use crate::ip_block::IpBlock;
    use crate::translate::Carrier;

    const STRANGER: IpBlock = IpBlock::Ip(IpAddr::V4(Ipv4Addr::new(127, 0, 0, 9)));

    fn at(seconds: u64) -> Duration {
        Duration::from_secs(seconds)
    }

    /// Returns how many connections are accepted before the first refusal.
    fn arrived(arrivals: &mut AcceptRate, now: Duration, carrier: Carrier) -> usize {
        std::iter::from_fn(|| arrivals.take(now, STRANGER, carrier).then_some(())).count()
    }

    #[test]
    fn allows_burst_then_steady_rate() {
        let mut arrivals = AcceptRate::default();
        for (second, expected) in [(100, 40), (102, 0), (103, 1), (112, 3), (1000, 40)] {
            assert_eq!(arrived(&mut arrivals, at(second), Carrier::Tcp), expected);
        }
    }

    #[test]
    fn https_and_tcp_budgets_are_separate() {
        let mut arrivals = AcceptRate::default();
        assert_eq!(arrived(&mut arrivals, at(0), Carrier::Https), 40);
        assert_eq!(arrived(&mut arrivals, at(0), Carrier::Tcp), 40);
    }

    #[test]
    fn member_addresses_get_a_higher_burst_limit() {
        let mut arrivals = AcceptRate::default();
        arrivals.member_seen(at(0), STRANGER);
        assert_eq!(arrived(&mut arrivals, at(10), Carrier::Tcp), 480);
        assert_eq!(
            arrived(&mut arrivals, at(24 * 3600 + 1), Carrier::Tcp),
            40,
            "the higher rate expires after a day"
        );
    }

    #[test]
    fn new_addresses_are_refused_while_the_table_is_full() {
        let mut arrivals = AcceptRate::default();
        for number in 0..2 * u32::try_from(BLOCKS_MAX).unwrap() {
            let block = IpBlock::Ip(IpAddr::V4(Ipv4Addr::from(number)));
            arrivals.take(at(5), block, Carrier::Https);
        }
        assert_eq!(arrivals.blocks.len(), BLOCKS_MAX);
        assert!(!arrivals.take(at(5), STRANGER, Carrier::Https));
        assert!(arrivals.take(at(9), STRANGER, Carrier::Https));
        assert_eq!(arrivals.blocks.len(), 1, "idle blocks are evicted");
    }

    #[test]
    fn all_counties_return_through_one_proxy_in_ninety_seconds() {
        let mut arrivals = AcceptRate::default();
        let mut count = arrived(&mut arrivals, at(0), Carrier::Https);
        arrivals.member_seen(at(0), STRANGER);
        for second in 1..=90 {
            count += arrived(&mut arrivals, at(second), Carrier::Https);
        }
        assert_eq!(count, 400);
    }
}
