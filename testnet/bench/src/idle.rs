//! Waits for background work to finish, so that each measurement starts with an idle process.

use std::thread::sleep;
use std::time::{Duration, Instant};

use crate::metering::cpu;

/// Interval for sampling CPU time.
const LOOK: Duration = Duration::from_millis(250);
/// Number of consecutive samples with little CPU use after which the process counts as idle.
const IDLE_SAMPLES: u32 = 4;
/// Maximum CPU time per interval that still counts as idle.
const IDLE: Duration = Duration::from_millis(8);
/// Time after which `wait` gives up and prints a warning.
const PATIENCE: Duration = Duration::from_secs(300);

/// Blocks until this process is idle.
pub(crate) fn wait() {
    let end = Instant::now() + PATIENCE;
    let mut quiet = 0;
    while quiet < IDLE_SAMPLES {
        let before = cpu();
        sleep(LOOK);
        quiet = if cpu() - before <= IDLE { quiet + 1 } else { 0 };
        if Instant::now() > end {
            eprintln!(
                "compare: the process did not come to rest within {} s",
                PATIENCE.as_secs()
            );
            return;
        }
    }
}
