//! Converts draft diagnostics into API problems.

use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::{Problem, ProblemLevel};
use kreisnetz_entries::draft;
use kreisnetz_entries::schema::Level;

/// Converts a draft diagnostic into an API problem. Returns `None` for notes, which do not concern
/// the draft itself.
pub fn problem(fault: draft::Problem) -> Option<Problem> {
    let level = match fault.level {
        Level::Error => ProblemLevel::Error,
        Level::Warning => ProblemLevel::Warning,
        Level::Note => return None,
    };
    let args = fault
        .args
        .into_iter()
        .map(|(name, value)| (name.to_owned(), value))
        .collect();
    let place = |number: usize| u32::try_from(number).ok();
    let mut problem = Problem::new(level, fault.file, fault.slug, args)
        .at(place(fault.line), place(fault.column));
    problem.key = Some(fault.key).filter(|key| !key.is_empty());
    // Render the message after setting `key`, which it may mention.
    problem.message = problem.text(kreisnetz_api::i18n::Language::English);
    Some(problem)
}

/// Builds a `draft_invalid` error that lists all `problems`.
pub(super) fn invalid(problems: Vec<Problem>) -> Failure {
    let errors = problems
        .iter()
        .filter(|problem| problem.level == ProblemLevel::Error)
        .count();
    Failure::new(ErrorCode::DraftInvalid)
        .with("errors", errors)
        .with_problems(problems)
}
