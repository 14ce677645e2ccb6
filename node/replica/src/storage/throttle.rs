//! Throttles work that is triggered by changes. During a sync, changes arrive every few
//! milliseconds.

use std::time::Duration;

/// Ratio of pause to work time. Limits the work to 5% of one CPU.
const PAUSE_FACTOR: u32 = 19;
const PAUSE_MAX: Duration = Duration::from_secs(60);

/// Returns how long to pause after work that took `elapsed`. The pause is at least `min`.
pub fn pause_after(elapsed: Duration, min: Duration) -> Duration {
    (elapsed * PAUSE_FACTOR).min(PAUSE_MAX).max(min)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn pause_duration_scales_with_work_duration() {
        let min = Duration::from_secs(3);
        let pause = |millis: u64| pause_after(Duration::from_millis(millis), min).as_millis();
        assert_eq!(
            [pause(1), pause(1_000), pause(3_600_000)],
            [3_000, 19_000, 60_000]
        );
    }
}
