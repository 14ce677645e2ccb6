//! Throttles work that is triggered by changes. During a sync, changes arrive every few
//! milliseconds.

use std::time::Duration;

/// Ratio of pause to work time. Limits the work to 5% of one CPU.
const REST_FACTOR: u32 = 19;
/// Maximum pause.
const REST_MAX: Duration = Duration::from_secs(60);

/// Returns the pause after work that took `took`, but no less than `least`.
pub fn rest_after(took: Duration, least: Duration) -> Duration {
    (took * REST_FACTOR).min(REST_MAX).max(least)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn pause_is_proportional_and_clamped() {
        let least = Duration::from_secs(3);
        let rest = |millis: u64| rest_after(Duration::from_millis(millis), least).as_millis();
        assert_eq!(
            [rest(1), rest(1_000), rest(3_600_000)],
            [3_000, 19_000, 60_000]
        );
    }
}
