//! Renders a problem in a user-edited file.

use kreisnetz_api::{Problem, ProblemLevel, terminal};

use super::layout::hanging;
use super::screen::{Mark, Screen};

/// Formats a problem as `! file:line: field: message`.
pub(crate) fn line(problem: &Problem, screen: &Screen) -> String {
    let mark = screen.mark(match problem.level {
        ProblemLevel::Error => Mark::Error,
        ProblemLevel::Warning => Mark::Warning,
        ProblemLevel::Note => Mark::Note,
    });

    let mut prefix = terminal::line(&problem.file);
    for number in [problem.line, problem.column].into_iter().flatten() {
        prefix.push_str(&format!(":{number}"));
    }

    let sentence = problem.text(screen.language);
    let key = problem
        .key
        .as_deref()
        .map(terminal::line)
        .filter(|key| !key.is_empty() && !sentence.contains(key.as_str()));
    prefix.push_str(": ");
    if let Some(key) = key {
        prefix.push_str(&format!("{key}: "));
    }
    hanging(screen, &format!("  {mark}"), 4, &(prefix + &sentence), None)
}
