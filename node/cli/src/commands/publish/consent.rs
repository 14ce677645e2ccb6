//! The confirmations that `--yes` does not give: for suspected secrets, a repeated version or release,
//! an incomplete tree, and a lower version as the latest.

use kreisnetz_api::failure::{ErrorCode, Failure, failure};
use kreisnetz_api::i18n::msg;
use kreisnetz_api::{Problem, ProblemKind, ProblemLevel, PublishData, terminal};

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
        return Err(failure!("error-missing_input-incomplete")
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
        || others.iter().any(|problem| !is_repeat(problem))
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
    for repeat in &others {
        let statement = format!("{}\n", session.say(&repeat.message));
        session.confirm_statement(&statement, msg!("publish-repeat-go-on"))?;
    }

    for draft in &mut input.request.drafts {
        let own = secrets.iter().filter(|secret| secret.file == draft.path);
        let paths = own.filter_map(|secret| match &secret.kind {
            Some(ProblemKind::Secret { path, .. }) => Some(path.clone()),
            _ => None,
        });
        draft.allow_secrets.extend(paths);
        draft.allow_repeat |= others.iter().any(|repeat| repeat.file == draft.path);
    }
    Ok(())
}

/// Asks whether each release that `planned` sets aside should be the latest, and records that in `input`.
pub(super) fn ask_latest(
    session: &mut Session<'_>,
    input: &mut Input,
    planned: &PublishData,
) -> Result<(), Failure> {
    if !session.is_interactive() {
        return Ok(());
    }
    for draft in &mut input.request.drafts {
        let mut problems = planned.problems.iter();
        let set_aside = problems.find(|problem| {
            problem.kind == Some(ProblemKind::SetAside) && problem.file == draft.path
        });
        if let Some(set_aside) = set_aside
            && draft.latest.is_none()
        {
            session.show(&problem::line(set_aside, session.screen));
            draft.latest = Some(session.ask(Some(false), msg!("publish-latest-instead"))?);
        }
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
    } else if has(is_repeat) {
        failure.hint(msg!("hint-draft_invalid-repeat"))
    } else {
        failure
    }
}

fn is_secret(problem: &Problem) -> bool {
    matches!(problem.kind, Some(ProblemKind::Secret { .. }))
}

fn is_repeat(problem: &Problem) -> bool {
    problem.kind == Some(ProblemKind::Repeat)
}
