//! Renders a problem in a user-edited file.

use std::path::Path;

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

    let message = screen.say(&problem.message);
    let text = if names_its_location(problem) {
        message
    } else {
        format!("{}: {message}", problem.location())
    };
    hanging(screen, &format!("  {mark}"), 4, &text, None)
}

/// Whether the problem concerns a whole file, which its message names already.
fn names_its_location(problem: &Problem) -> bool {
    let is_whole_file = problem.line.is_none() && problem.key.is_none();
    let file = Path::new(&problem.file);
    is_whole_file && problem.names().is_some_and(|name| file.ends_with(name))
}
