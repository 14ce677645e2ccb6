//! The differences between two versions of a text file.

use std::time::Duration;

use kreisnetz_api::terminal;
use similar::TextDiff;

/// After this time, the comparison settles for a longer result.
const TIME_MAX: Duration = Duration::from_secs(1);

/// Returns the lines of a unified diff, without the names of the files.
pub fn lines(before: &str, after: &str) -> Vec<String> {
    let diff = TextDiff::configure()
        .timeout(TIME_MAX)
        .diff_lines(before, after);
    let text = diff.unified_diff().context_radius(1).to_string();
    let lines = text.lines().map(|line| line.replace('\t', "    "));
    lines.map(|line| terminal::line(&line)).collect()
}
