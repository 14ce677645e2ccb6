//! The confirmations that `--yes` does not give: for private content, suspected secrets, a repeated
//! version or release, an incomplete tree, and a lower version as the latest.

use std::collections::BTreeSet;

use kreisnetz_api::failure::{ErrorCode, Failure, failure};
use kreisnetz_api::i18n::{msg, shell_quote};
use kreisnetz_api::{DraftText, FindingKind, Problem, ProblemKind, ProblemLevel, PublishData};

use super::input::Input;
use crate::render::{preview, problem};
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
    let may_be_allowed =
        |problem: &Problem| is_finding(problem) || is_secret(problem) || is_repeat(problem);
    if !session.is_interactive()
        || failure.code() != ErrorCode::DraftInvalid
        || !errors(failure.problems()).all(may_be_allowed)
    {
        return Err(with_flags(failure));
    }

    // Secrets have a question of their own, so that allowing a comment never lets a key through.
    for (is_asked, heading, question) in [
        (
            is_private as fn(&Problem) -> bool,
            msg!("publish-findings"),
            msg!("publish-findings-go-on"),
        ),
        (
            is_licence,
            msg!("publish-licence"),
            msg!("publish-licence-go-on"),
        ),
        (
            is_secret,
            msg!("publish-secrets"),
            msg!("publish-secrets-go-on"),
        ),
    ] {
        let asked = errors(failure.problems()).filter(|problem| is_asked(problem));
        let asked: Vec<Problem> = asked.cloned().collect();
        if !asked.is_empty() {
            session.explain(heading);
            session.confirm_statement(&preview::problems(&asked, session.screen), question)?;
        }
    }
    for repeat in errors(failure.problems()).filter(|problem| is_repeat(problem)) {
        let statement = format!("{}\n", session.say(&repeat.message));
        session.confirm_statement(&statement, msg!("publish-repeat-go-on"))?;
    }

    allow(&mut input.request.drafts, failure.problems());
    Ok(())
}

/// Records in each of `drafts` that its errors among `problems` are allowed.
pub(super) fn allow(drafts: &mut [DraftText], problems: &[Problem]) {
    for problem in errors(problems) {
        for draft in drafts.iter_mut().filter(|draft| draft.path == problem.file) {
            match &problem.kind {
                Some(ProblemKind::Private { finding }) => {
                    draft.allow.insert(finding.clone());
                }
                Some(ProblemKind::Secret { path, .. }) => {
                    draft.allow_secrets.insert(path.clone());
                }
                Some(ProblemKind::Repeat) => draft.allow_repeat = true,
                _ => {}
            }
        }
    }
}

/// Whether `--allow` is all that the publication lacks.
pub(super) fn has_only_findings(failure: &Failure) -> bool {
    failure.code() == ErrorCode::DraftInvalid && errors(failure.problems()).all(is_finding)
}

/// Returns the options that allow the findings among `problems`, ready for a shell.
pub(super) fn flags(problems: &[Problem]) -> String {
    let flags = errors(problems).filter_map(|problem| match &problem.kind {
        Some(ProblemKind::Private { finding }) => {
            Some(format!("--allow {}", shell_quote(&finding.to_string())))
        }
        _ => None,
    });
    let distinct: BTreeSet<String> = flags.collect();
    distinct.into_iter().collect::<Vec<_>>().join(" ")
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

/// Names the flags that give the missing consent.
pub(super) fn with_flags(failure: Failure) -> Failure {
    let has = |is_wanted: fn(&Problem) -> bool| errors(failure.problems()).any(is_wanted);
    let mut hints = Vec::new();
    let flags = flags(failure.problems());
    if has(is_private) {
        hints.push(msg!("hint-draft_invalid-findings", flags));
    } else if has(is_licence) {
        hints.push(msg!("hint-draft_invalid-licence", flags));
    }
    if has(is_secret) {
        hints.push(msg!("hint-draft_invalid-secrets"));
    }
    if has(is_repeat) {
        hints.push(msg!("hint-draft_invalid-repeat"));
    }
    if hints.is_empty() {
        return failure;
    }
    failure.with_hints(hints)
}

fn errors(problems: &[Problem]) -> impl Iterator<Item = &Problem> {
    problems
        .iter()
        .filter(|problem| problem.level == ProblemLevel::Error)
}

fn is_finding(problem: &Problem) -> bool {
    matches!(problem.kind, Some(ProblemKind::Private { .. }))
}

fn is_licence(problem: &Problem) -> bool {
    matches!(&problem.kind, Some(ProblemKind::Private { finding }) if finding.kind == FindingKind::Licence)
}

fn is_private(problem: &Problem) -> bool {
    is_finding(problem) && !is_licence(problem)
}

fn is_secret(problem: &Problem) -> bool {
    matches!(problem.kind, Some(ProblemKind::Secret { .. }))
}

fn is_repeat(problem: &Problem) -> bool {
    problem.kind == Some(ProblemKind::Repeat)
}
