//! The confirmations that `--yes` does not give: for suspected secrets, an older version, and an
//! incomplete tree.

use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::i18n::Args;
use kreisnetz_api::{Problem, ProblemLevel, terminal};

use super::input::Input;
use crate::render::problem;
use crate::session::Session;

const SECRET: &str = "file_secret";
const OLDER: &str = "version_older";
const INCOMPLETE: [&str; 2] = ["files_lfs", "files_submodules"];

/// Asks whether to publish a commit that lacks some content. Adopters could not tell that it does.
pub(super) fn ask_incomplete(session: &mut Session<'_>, input: &Input) -> Result<(), Failure> {
    let mut gaps = input.problems.clone();
    gaps.retain(|problem| INCOMPLETE.contains(&problem.slug.as_str()));
    if gaps.is_empty() || session.global.dry_run {
        return Ok(());
    }
    if !session.is_interactive() {
        return Err(Failure::new(ErrorCode::MissingInput)
            .detail("incomplete")
            .with_problems(gaps));
    }
    let statement: String = gaps
        .iter()
        .map(|gap| problem::line(gap, session.screen))
        .collect();
    session.confirm_statement(&statement, "publish-incomplete-go-on")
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
        errors.partition(|problem| problem.slug == SECRET);
    if !session.is_interactive()
        || failure.code() != ErrorCode::DraftInvalid
        || others.iter().any(|problem| problem.slug != OLDER)
    {
        return Err(with_flags(failure));
    }

    if !secrets.is_empty() {
        session.explain("publish-secrets", &Args::default());
        for secret in &secrets {
            session.show(&format!(
                "  {}\n",
                terminal::line(argument(secret, "detail"))
            ));
        }
        session.confirm("publish-secrets-go-on")?;
    }
    for older in &others {
        let statement = format!("{}\n", older.text(session.screen.language));
        session.confirm_statement(&statement, "publish-older-go-on")?;
    }

    for draft in &mut input.request.drafts {
        let own = secrets.iter().filter(|secret| secret.file == draft.path);
        draft
            .allow_secrets
            .extend(own.map(|secret| argument(secret, "path").to_owned()));
        draft.allow_older |= others.iter().any(|older| older.file == draft.path);
    }
    Ok(())
}

/// Names the flag that gives the missing consent.
pub(super) fn with_flags(failure: Failure) -> Failure {
    let has = |slug| {
        failure
            .problems()
            .iter()
            .any(|problem| problem.slug == slug && problem.level == ProblemLevel::Error)
    };
    if has(SECRET) {
        failure.hint("secrets")
    } else if has(OLDER) {
        failure.hint("older")
    } else {
        failure
    }
}

fn argument<'a>(problem: &'a Problem, name: &str) -> &'a str {
    problem.args.get(name).map_or("", String::as_str)
}
