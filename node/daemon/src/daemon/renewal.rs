//! Signs a weekly head to show that the county is still active.

use std::time::Duration;

use kreisnetz_api::failure::ErrorCode;
use kreisnetz_catalog::{Rank, Ranked};
use kreisnetz_identity::Timestamp;
use tokio_util::sync::CancellationToken;

use crate::service::{Node, RENEW_AFTER};

const CHECK_INTERVAL: Duration = Duration::from_secs(60);

/// Tracks how long ago our catalog was last signed.
///
/// If a new head appears after startup, its age is measured from when we first saw it rather than
/// from its timestamp. Otherwise, two copies of a node with different clocks could take turns
/// re-signing the catalog forever.
#[derive(Debug, Default)]
struct HeadAge(Option<(Rank, Timestamp)>);

impl HeadAge {
    /// Returns the age of the current head in seconds.
    ///
    /// The age is measured from `issued` for the first head observed, and from the time of first
    /// observation for later heads. If that time is in the future, returns the absolute difference.
    fn observe(&mut self, rank: Rank, issued: Timestamp, now: Timestamp) -> u64 {
        let since = match self.0 {
            None => issued,
            Some((known, since)) if known == rank => since,
            Some(_) => now,
        };
        self.0 = Some((rank, since));
        now.as_seconds().abs_diff(since.as_seconds())
    }
}

/// Re-signs our catalog whenever its signature is older than [`RENEW_AFTER`]. Starts only after the
/// node has synced with a peer.
pub(super) async fn run(node: Node, stop: CancellationToken) {
    let renewing = async {
        if !node.is_caught_up() && node.net.caught_up().await.is_err() {
            return;
        }

        let mut age = HeadAge::default();
        let mut logged = None;
        loop {
            if let Some(head) = node.own_head()
                && age.observe(head.rank(), head.issued, node.now()) >= RENEW_AFTER.as_secs()
            {
                renew(&node, head.rank(), &mut logged).await;
            }
            tokio::time::sleep(CHECK_INTERVAL).await;
        }
    };
    stop.run_until_cancelled(renewing).await;
}

/// Re-signs the head of `rank`. `logged` is the last reported failure, which is not repeated.
async fn renew(node: &Node, rank: Rank, logged: &mut Option<ErrorCode>) {
    match node.renew(rank).await {
        Ok(seq) => {
            *logged = None;
            tracing::info!(event = "head_renewed", seq, "the head was renewed");
        }
        // Already logged by the storage thread.
        Err(failure) if failure.code() == ErrorCode::Moved => {}
        Err(failure) if *logged == Some(failure.code()) => {}
        Err(failure) => {
            *logged = Some(failure.code());
            tracing::warn!(event = "head_not_renewed", %failure, "the head could not be renewed");
        }
    }
}

#[cfg(test)]
mod tests {
    use kreisnetz_identity::Digest;

    use super::*;

    const NOW: Timestamp = Timestamp::from_seconds(1_800_000_000);
    const WEEK: u64 = 7 * 24 * 60 * 60;

    fn rank(seq: u64) -> Rank {
        (1, seq, Digest::of(b"head")).into()
    }

    #[test]
    fn old_and_future_timestamps_are_stale() {
        for issued in [0, NOW.as_seconds() - WEEK, u64::MAX].map(Timestamp::from_seconds) {
            assert!(HeadAge::default().observe(rank(1), issued, NOW) >= WEEK);
        }
        assert_eq!(HeadAge::default().observe(rank(1), NOW, NOW.plus(5)), 5);
    }

    #[test]
    fn update_age_is_measured_with_the_local_clock() {
        for issued in [0, u64::MAX].map(Timestamp::from_seconds) {
            let mut age = HeadAge::default();
            age.observe(rank(1), NOW, NOW);
            assert_eq!(age.observe(rank(2), issued, NOW.plus(60)), 0);
            assert_eq!(age.observe(rank(2), issued, NOW.plus(60 + WEEK)), WEEK);
        }
    }
}
