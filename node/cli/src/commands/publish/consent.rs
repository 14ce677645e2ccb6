//! The confirmations that `--yes` does not give: for private content, suspected secrets, a repeated
//! version or release, an incomplete tree, and a lower version as the latest.

use std::collections::BTreeSet;

use kreisnetz_api::failure::{ErrorCode, Failure, failure};
use kreisnetz_api::i18n::{Message, msg, shell_quote};
use kreisnetz_api::{
    ApiResponse, ApiResult, DraftText, Finding, FindingKind, Problem, ProblemKind, ProblemLevel,
    PublishData,
};

use super::input::Input;
use crate::render::{preview, problem};
use crate::session::Session;

/// How far a dry run has got.
pub(super) enum DryRun {
    Planned(Box<ApiResponse<PublishData>>),
    /// Only the author's consent stands between the drafts and a plan.
    NeedsConsent(Needs),
}

impl DryRun {
    /// Reads the node's answer. The API reports a missing consent as an error in the drafts.
    pub(super) fn read(answer: ApiResult<PublishData>) -> Result<Self, Failure> {
        let refusal = match answer {
            Ok(planned) => return Ok(Self::Planned(Box::new(planned))),
            Err(failure) => failure,
        };
        let items: Option<Vec<Need>> = errors(&refusal).map(Need::of).collect();
        match items {
            Some(items) if refusal.code() == ErrorCode::DraftInvalid => {
                Ok(Self::NeedsConsent(Needs { items, refusal }))
            }
            _ => Err(refusal),
        }
    }
}

/// The consents that a publication lacks.
pub(super) struct Needs {
    items: Vec<Need>,
    /// What the command ends with if nobody gives them.
    pub(super) refusal: Failure,
}

impl Needs {
    /// Fails unless the author gives each consent.
    pub(super) fn ask(&self, session: &mut Session<'_>) -> Result<(), Failure> {
        let private = self.problems(|consent| matches!(consent, Consent::Private(_)));
        confirm(
            session,
            &private,
            msg!("publish-findings"),
            msg!("publish-findings-go-on"),
        )?;

        let licence = self.problems(|consent| matches!(consent, Consent::Licence(_)));
        confirm(
            session,
            &licence,
            msg!("publish-licence"),
            msg!("publish-licence-go-on"),
        )?;

        // Secrets have a question of their own, so that allowing a comment never lets a key through.
        let secrets = self.problems(|consent| matches!(consent, Consent::Secret { .. }));
        confirm(
            session,
            &secrets,
            msg!("publish-secrets"),
            msg!("publish-secrets-go-on"),
        )?;

        for repeat in self.problems(|consent| matches!(consent, Consent::Repeat)) {
            let statement = format!("{}\n", session.say(&repeat.message));
            session.confirm_statement(&statement, msg!("publish-repeat-go-on"))?;
        }
        Ok(())
    }

    /// Records each consent in its draft.
    pub(super) fn allow(&self, drafts: &mut [DraftText]) {
        for Need { consent, problem } in &self.items {
            for draft in drafts.iter_mut().filter(|draft| draft.path == problem.file) {
                match consent {
                    Consent::Private(finding) | Consent::Licence(finding) => {
                        draft.allow.insert(finding.clone());
                    }
                    Consent::Secret { path } => {
                        draft.allow_secrets.insert(path.clone());
                    }
                    Consent::Repeat => draft.allow_repeat = true,
                }
            }
        }
    }

    /// Whether `--allow` is all that the publication lacks.
    pub(super) fn are_findings(&self) -> bool {
        self.items.iter().all(|need| need.finding().is_some())
    }

    pub(super) fn flags(&self) -> String {
        flags(&self.items)
    }

    fn problems(&self, is_wanted: fn(&Consent) -> bool) -> Vec<Problem> {
        let wanted = self.items.iter().filter(|need| is_wanted(&need.consent));
        wanted.map(|need| need.problem.clone()).collect()
    }
}

/// An error that the author may allow.
struct Need {
    consent: Consent,
    problem: Problem,
}

enum Consent {
    Private(Finding),
    Licence(Finding),
    Secret { path: String },
    Repeat,
}

impl Need {
    /// Returns `None` for an error that the author has to correct.
    fn of(problem: &Problem) -> Option<Self> {
        let consent = match problem.kind.clone()? {
            ProblemKind::Private { finding } if finding.kind == FindingKind::Licence => {
                Consent::Licence(finding)
            }
            ProblemKind::Private { finding } => Consent::Private(finding),
            ProblemKind::Secret { path, .. } => Consent::Secret { path },
            ProblemKind::Repeat => Consent::Repeat,
            _ => return None,
        };
        Some(Self {
            consent,
            problem: problem.clone(),
        })
    }

    const fn finding(&self) -> Option<&Finding> {
        match &self.consent {
            Consent::Private(finding) | Consent::Licence(finding) => Some(finding),
            Consent::Secret { .. } | Consent::Repeat => None,
        }
    }
}

/// Asks one `question` about all of `problems`, if there are any.
fn confirm(
    session: &mut Session<'_>,
    problems: &[Problem],
    heading: Message,
    question: Message,
) -> Result<(), Failure> {
    if problems.is_empty() {
        return Ok(());
    }
    session.explain(heading);
    session.confirm_statement(&preview::problems(problems, session.screen), question)
}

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

/// Names the flags that give the missing consent, also where the drafts have other errors too.
pub(super) fn with_flags(failure: Failure) -> Failure {
    let needs: Vec<Need> = errors(&failure).filter_map(Need::of).collect();
    let has = |is_wanted: fn(&Consent) -> bool| needs.iter().any(|need| is_wanted(&need.consent));
    let mut hints = Vec::new();
    let flags = flags(&needs);
    if has(|consent| matches!(consent, Consent::Private(_))) {
        hints.push(msg!("hint-draft_invalid-findings", flags));
    } else if has(|consent| matches!(consent, Consent::Licence(_))) {
        hints.push(msg!("hint-draft_invalid-licence", flags));
    }
    if has(|consent| matches!(consent, Consent::Secret { .. })) {
        hints.push(msg!("hint-draft_invalid-secrets"));
    }
    if has(|consent| matches!(consent, Consent::Repeat)) {
        hints.push(msg!("hint-draft_invalid-repeat"));
    }
    if hints.is_empty() {
        return failure;
    }
    failure.with_hints(hints)
}

/// Returns the options that allow the findings among `needs`, ready for a shell.
fn flags(needs: &[Need]) -> String {
    let findings = needs.iter().filter_map(Need::finding);
    let distinct: BTreeSet<String> = findings
        .map(|finding| format!("--allow {}", shell_quote(&finding.to_string())))
        .collect();
    distinct.into_iter().collect::<Vec<_>>().join(" ")
}

fn errors(failure: &Failure) -> impl Iterator<Item = &Problem> {
    let problems = failure.problems().iter();
    problems.filter(|problem| problem.level == ProblemLevel::Error)
}
