//! Converts draft diagnostics into API problems.

use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::{Problem, ProblemLevel};
use kreisnetz_entries::draft;
use kreisnetz_entries::schema::Level;

/// Converts a draft diagnostic into an API problem. Returns `None` for notes.
pub fn problem(diagnostic: draft::Problem) -> Option<Problem> {
    let level = match diagnostic.level {
        Level::Error => ProblemLevel::Error,
        Level::Warning => ProblemLevel::Warning,
        Level::Note => return None,
    };
    let args = diagnostic
        .args
        .into_iter()
        .map(|(name, value)| (name.to_owned(), value))
        .collect();
    let to_u32 = |number: usize| u32::try_from(number).ok();
    let mut problem = Problem::new(level, diagnostic.file, diagnostic.slug, args)
        .at(to_u32(diagnostic.line), to_u32(diagnostic.column));
    problem.key = Some(diagnostic.key).filter(|key| !key.is_empty());
    // Render the message after setting `key`, which it may mention.
    problem.message = problem.text(kreisnetz_api::i18n::Language::English);
    Some(problem)
}

/// Builds a `draft_invalid` error that lists all `problems`.
pub(super) fn draft_invalid(problems: Vec<Problem>) -> Failure {
    let errors = problems
        .iter()
        .filter(|problem| problem.level == ProblemLevel::Error)
        .count();
    Failure::new(ErrorCode::DraftInvalid)
        .with("errors", errors)
        .with_problems(problems)
}
