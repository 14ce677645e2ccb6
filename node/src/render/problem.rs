//! Renders a problem in a user-edited file.

use kreisnetz_api::{Problem, ProblemLevel};

use super::layout::hanging;
use super::screen::{Mark, Screen};

/// Formats a problem as `! file:line: field: message`.
pub(crate) fn line(problem: &Problem, screen: &Screen) -> String {
    let mark = screen.mark(match problem.level {
        ProblemLevel::Error => Mark::Error,
        ProblemLevel::Warning => Mark::Warning,
        ProblemLevel::Note => Mark::Note,
    });

    let text = format!("{}: {}", problem.location(), screen.say(&problem.message));
    hanging(screen, &format!("  {mark}"), 4, &text, None)
}
