//! The confirmations that `--yes` does not give: for suspected secrets, an older version, and an
//! incomplete tree.

use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::i18n::msg;
use kreisnetz_api::{Problem, ProblemKind, ProblemLevel, terminal};

use super::input::Input;
use crate::render::problem;
use crate::session::Session;

/// Asks whether to publish a commit that lacks some content. Adopters could not tell that it does.
pub(super) fn ask_incomplete(session: &mut Session<'_>, input: &Input) -> Result<(), Failure> {
    let mut gaps = input.problems.clone();
    gaps.retain(|problem| problem.kind == Some(ProblemKind::MissingContent));
    if gaps.is_empty() || session.global.dry_run {
        return Ok(());
    }
    if !session.is_interactive() {
        return Err(Failure::new(
            ErrorCode::MissingInput,
            msg!("error-missing_input-incomplete"),
        )
        .hint(msg!("hint-missing_input-incomplete"))
        .with_problems(gaps));
    }
    let statement: String = gaps
        .iter()
        .map(|gap| problem::line(gap, session.screen))
        .collect();
    session.confirm_statement(&statement, msg!("publish-incomplete-go-on"))
}

/// Asks whether to publish despite `failure`, and records that in `input`. Returns the failure if
/// consent cannot resolve it.
pub(super) fn ask(
    session: &mut Session<'_>,
    input: &mut Input,
    failure: Failure,
) -> Result<(), Failure> {
    let errors = failure
        .problems()
        .iter()
        .filter(|problem| problem.level == ProblemLevel::Error);
    let (secrets, others): (Vec<&Problem>, Vec<&Problem>) =
        errors.partition(|problem| is_secret(problem));
    if !session.is_interactive()
        || failure.code() != ErrorCode::DraftInvalid
        || others.iter().any(|problem| !is_older(problem))
    {
        return Err(with_flags(failure));
    }

    if !secrets.is_empty() {
        session.explain(msg!("publish-secrets"));
        for secret in &secrets {
            if let Some(ProblemKind::Secret { place, .. }) = &secret.kind {
                session.show(&format!("  {}\n", terminal::line(place)));
            }
        }
        session.confirm(msg!("publish-secrets-go-on"))?;
    }
    for older in &others {
        let statement = format!("{}\n", session.say(&older.message));
        session.confirm_statement(&statement, msg!("publish-older-go-on"))?;
    }

    for draft in &mut input.request.drafts {
        let own = secrets.iter().filter(|secret| secret.file == draft.path);
        let paths = own.filter_map(|secret| match &secret.kind {
            Some(ProblemKind::Secret { path, .. }) => Some(path.clone()),
            _ => None,
        });
        draft.allow_secrets.extend(paths);
        draft.allow_older |= others.iter().any(|older| older.file == draft.path);
    }
    Ok(())
}

/// Names the flag that gives the missing consent.
pub(super) fn with_flags(failure: Failure) -> Failure {
    let has = |is_wanted: fn(&Problem) -> bool| {
        failure
            .problems()
            .iter()
            .any(|problem| is_wanted(problem) && problem.level == ProblemLevel::Error)
    };
    if has(is_secret) {
        failure.hint(msg!("hint-draft_invalid-secrets"))
    } else if has(is_older) {
        failure.hint(msg!("hint-draft_invalid-older"))
    } else {
        failure
    }
}

fn is_secret(problem: &Problem) -> bool {
    matches!(problem.kind, Some(ProblemKind::Secret { .. }))
}

fn is_older(problem: &Problem) -> bool {
    problem.kind == Some(ProblemKind::OlderVersion)
}
