//! `publish`: shares files and folders, and signs drafts into the catalog.
//!
//! Signed entries are public, so every writing command shows its changes and asks first.

use std::path::PathBuf;

use kreisnetz_api::ApiResult;
use kreisnetz_api::failure::{Cause, ErrorCode, Failure, failure};
use kreisnetz_api::i18n::msg;
use kreisnetz_api::{
    ApiResponse, AssetDraftsRequest, Finding, FindingKind, ProblemLevel, PublishData,
    PublishRequest,
};
use kreisnetz_authoring::share::{OwnAsset, Share};
use kreisnetz_entries::path::{SafePath, SafePathError};

use self::answers::Answers;
use self::consent::DryRun;
use self::input::Input;
use self::questions::Description;
use crate::args::{parse_bool, parse_number};
use crate::connect::Node;
use crate::handover::{self, Goal};
use crate::output::OutputFormat;
use crate::progress::waiting;
use crate::prompts::{Choice, yes_or_no};
use crate::render::layout::message_line;
use crate::render::preview;
use crate::render::screen::Screen;
use crate::session::Session;
use crate::signing::{Dialogue, Outcome, confirm_changes, sign};

mod answers;
mod consent;
pub(super) mod input;
mod latest;
mod questions;

/// The answers by which the author goes back to the questions.
const CORRECT: [&str; 4] = ["c", "correct", "k", "korrigieren"];

#[derive(clap::Parser, Debug)]
#[command(name = "publish", aliases = ["veroeffentlichen", "veroeffentliche"])]
pub(super) struct PublishArgs {
    #[arg(value_name = "PATH")]
    paths: Vec<PathBuf>,
    #[command(flatten)]
    answers: Answers,
    #[arg(long, value_name = "KIND:PATH", requires = "paths")]
    allow: Vec<String>,
    #[arg(long, value_name = "PATH", requires = "paths", value_parser = parse_path)]
    allow_secret: Vec<SafePath>,
    #[arg(long, requires = "paths")]
    allow_repeat: bool,
    #[arg(long, requires = "paths", conflicts_with = "from", value_name = "BOOL", num_args = 0..=1,
        require_equals = true, default_missing_value = "yes", value_parser = parse_bool)]
    latest: Option<bool>,
    #[arg(long, conflicts_with = "from")]
    starter: bool,
    #[arg(long, value_name = "N", value_parser = parse_number)]
    wait: Option<u64>,
    #[arg(long, value_name = "COUNTY")]
    from: Option<String>,
    #[arg(long, requires = "from")]
    offline: bool,
}

pub(super) async fn run(session: &mut Session<'_>, args: PublishArgs) -> Result<u8, Failure> {
    let outcome = sign(session, async |session, node| {
        let (input, shares) = read_input(session, node, &args).await?;
        let (request, mut publication) = Publication::prepare(session, input, Some(&args))?;
        publication.shares = shares;
        Ok((request, publication))
    })
    .await?;

    // Scripts rely on the exit code to decide whether it is safe to shut down the machine.
    if outcome.is_incomplete && args.wait.is_some_and(|wait| wait > 0) {
        Ok(ErrorCode::Partial.exit())
    } else {
        Ok(0)
    }
}

async fn read_input(
    session: &mut Session<'_>,
    node: &Node,
    args: &PublishArgs,
) -> Result<(Input, Vec<Described>), Failure> {
    let allowed: Vec<Finding> = args
        .allow
        .iter()
        .map(|text| parse_finding(text))
        .collect::<Result<_, _>>()?;
    let mut input = Input::new(session);
    let shares = add_paths(session, &mut input, args)?;

    args.answers.check_count(shares.len())?;
    let mut described = Vec::new();
    let mut assets = Vec::new();
    if !shares.is_empty() {
        assets = node.call(&AssetDraftsRequest {}).await?.data.items;
    }
    let parsed: Vec<_> = assets.iter().map(OwnAsset::new).collect();
    for share in shares {
        let mut description =
            questions::describe(session, node, (&assets, &parsed), &share, &args.answers).await?;
        let index = input.add_share(&share, &mut description)?;
        described.push(Described {
            share,
            description,
            index,
        });
    }

    for draft in &mut input.request.drafts {
        draft
            .allow_secrets
            .extend(args.allow_secret.iter().map(SafePath::to_string));
        draft.allow.extend(allowed.iter().cloned());
        draft.allow_repeat = args.allow_repeat;
        draft.latest = args.latest;
    }
    input.request.from.clone_from(&args.from);
    input.request.offline = args.offline;
    input.request.starter = args.starter;
    Ok((input, described))
}

fn parse_path(text: &str) -> Result<SafePath, SafePathError> {
    SafePath::parse_lenient(text.trim_end_matches('/'))
}

/// Parses the value of `--allow`.
fn parse_finding(text: &str) -> Result<Finding, Failure> {
    let finding = text.split_once(':').and_then(|(name, path)| {
        let mut kinds = FindingKind::ALL.into_iter();
        Some(Finding {
            kind: kinds.find(|kind| kind.name().eq_ignore_ascii_case(name))?,
            path: parse_path(path).ok()?.to_string(),
        })
    });
    finding.ok_or_else(|| {
        let kinds = FindingKind::ALL.map(FindingKind::name).join(", ");
        failure!("error-usage-allow", value = text).hint(msg!("hint-usage-allow", kinds))
    })
}

/// Adds the paths on the command line to `input`. Returns those that are no drafts, which the user
/// has to describe first.
fn add_paths(
    session: &mut Session<'_>,
    input: &mut Input,
    args: &PublishArgs,
) -> Result<Vec<Share>, Failure> {
    let mut shares = Vec::new();
    if args.from.is_some() {
        // With `--from`, the arguments are slugs.
        let slugs = args.paths.iter().map(|path| path.display().to_string());
        input.request.slugs = slugs.collect();
    } else {
        for path in &args.paths {
            shares.extend(input.add(session, path)?);
        }
    }
    Share::attach_packages(shares)
}

/// Renders the note below the result. Empty if there is nothing to explain.
fn closing_note(args: &PublishArgs, data: &PublishData, screen: &Screen) -> String {
    if args.paths.is_empty() && !args.starter && data.changes.is_empty() {
        message_line(screen, msg!("publish-what"))
    } else {
        String::new()
    }
}

/// A file or a folder, with what its author has said about it.
struct Described {
    share: Share,
    description: Description,
    /// The place of its draft in the request.
    index: usize,
}

/// The dialogue that publishes drafts.
pub(super) struct Publication<'a> {
    input: Input,
    /// `None` for a text that `new` or `edit` has written.
    args: Option<&'a PublishArgs>,
    shares: Vec<Described>,
    /// What is printed below the result.
    note: String,
    /// Whether the warnings were printed before signing, although nobody was asked to confirm them.
    has_warned: bool,
}

impl<'a> Publication<'a> {
    pub(super) fn prepare(
        session: &mut Session<'_>,
        input: Input,
        args: Option<&'a PublishArgs>,
    ) -> Result<(PublishRequest, Self), Failure> {
        if input
            .problems
            .iter()
            .any(|problem| problem.level == ProblemLevel::Error)
        {
            return Err(
                Failure::from(ErrorCode::DraftInvalid).with_problems(input.problems.clone())
            );
        }
        consent::ask_incomplete(session, &input)?;

        let request = input.request.clone();
        let publication = Self {
            input,
            args,
            shares: Vec::new(),
            note: String::new(),
            has_warned: false,
        };
        Ok((request, publication))
    }

    /// Says how many of the files replace no entry.
    fn new_entry_note(&self, screen: &Screen) -> String {
        let shares = self.shares.iter();
        let count = shares.filter(|one| one.description.is_new()).count();
        if count == 0 {
            return String::new();
        }
        message_line(screen, msg!("publish-new-entry", count))
    }

    /// Asks again about one of the files.
    async fn correct(
        &mut self,
        session: &mut Session<'_>,
        node: &Node,
        args: &PublishArgs,
    ) -> Result<(), Failure> {
        let chosen = self.choose_share(session)?;
        let Described {
            share,
            description,
            index,
        } = &mut self.shares[chosen];

        let mut corrected =
            questions::correct(session, node, share, &args.answers, description).await?;
        let problems = &mut self.input.problems;
        problems.retain(|problem| !description.problems.contains(problem));
        self.input.replace_share(*index, share, &mut corrected)?;
        // Whether it is the latest release depends on its version.
        self.input.request.drafts[*index].latest = args.latest;
        *description = corrected;
        Ok(())
    }

    fn choose_share(&self, session: &mut Session<'_>) -> Result<usize, Failure> {
        if self.shares.len() == 1 {
            return Ok(0);
        }
        let choices = self.shares.iter().enumerate().map(|(number, one)| {
            let label = format!("{} ({})", one.description.title(), one.share.name());
            Choice::new(&number.to_string(), &label)
        });
        let question = msg!("publish-correct-which");
        let number = session.choose_or_insist(question, choices.collect(), false, |_| {
            Err(failure!("error-usage-choice_number"))
        })?;
        number.parse().map_err(Failure::internal)
    }

    async fn call(
        &self,
        session: &mut Session<'_>,
        node: &Node,
        request: &PublishRequest,
    ) -> ApiResult<PublishData> {
        let phase = if request.dry_run {
            msg!("progress-check")
        } else {
            msg!("progress-publish")
        };
        waiting(&mut session.output, phase, self.input.call(node, request)).await
    }

    /// Sends the dry run `request`, and asks for the consent that it lacks.
    async fn plan_with_consent(
        &mut self,
        session: &mut Session<'_>,
        node: &Node,
        request: &mut PublishRequest,
    ) -> ApiResult<PublishData> {
        let answer = self.call(session, node, request).await;
        match DryRun::read(answer).map_err(consent::with_flags)? {
            DryRun::Planned(planned) => Ok(*planned),
            DryRun::NeedsConsent(needs) if session.is_interactive() => {
                needs.ask(session)?;
                needs.allow(&mut self.input.request.drafts);
                request.drafts.clone_from(&self.input.request.drafts);
                self.call(session, node, request).await
            }
            DryRun::NeedsConsent(needs) => Err(consent::with_flags(needs.refusal)),
        }
    }

    /// For `--yes`: prints the warnings while nothing is signed yet.
    async fn warn_first(
        &mut self,
        session: &mut Session<'_>,
        node: &Node,
        request: &mut PublishRequest,
    ) -> Result<(), Failure> {
        request.dry_run = true;
        let planned = self.plan_with_consent(session, node, request).await?;
        request.dry_run = false;

        // JSON is one document, which has the warnings too.
        if session.output.format == OutputFormat::Text {
            session
                .output
                .wrapped_text(&preview::cautions(&planned.data, session.screen))?;
            self.has_warned = true;
        }
        Ok(())
    }

    /// For `--dry-run`: previews the publication as it would be once its findings are allowed.
    async fn rehearse(
        &mut self,
        session: &mut Session<'_>,
        node: &Node,
        mut request: PublishRequest,
    ) -> ApiResult<PublishData> {
        match DryRun::read(self.call(session, node, &request).await)? {
            DryRun::Planned(planned) => Ok(*planned),
            DryRun::NeedsConsent(needs) if needs.are_findings() => {
                needs.allow(&mut request.drafts);
                let response = self.call(session, node, &request).await?;
                Ok(response.warn(msg!("warning-publish_stops", flags = needs.flags())))
            }
            DryRun::NeedsConsent(needs) => Err(needs.refusal),
        }
    }
}

impl Dialogue<PublishRequest> for Publication<'_> {
    async fn plan(
        &mut self,
        session: &mut Session<'_>,
        node: &Node,
        request: &mut PublishRequest,
    ) -> ApiResult<PublishData> {
        let planned = self.plan_with_consent(session, node, request).await?;
        consent::ask_latest(session, &mut self.input, &planned.data)?;
        if request.drafts == self.input.request.drafts {
            return Ok(planned);
        }
        request.drafts.clone_from(&self.input.request.drafts);
        self.call(session, node, request).await
    }

    fn confirm(
        &self,
        session: &mut Session<'_>,
        planned: &ApiResponse<PublishData>,
    ) -> Result<(), Failure> {
        confirm_changes(session, planned, &msg!("publish-go-on"))
    }

    async fn agree(
        &mut self,
        session: &mut Session<'_>,
        node: &Node,
        request: &mut PublishRequest,
    ) -> ApiResult<PublishData> {
        loop {
            let planned = self.plan(session, node, request).await?;
            let has_answers = !self.shares.is_empty() && !planned.data.changes.is_empty();
            let (Some(args), true) = (self.args, has_answers && session.is_interactive()) else {
                self.confirm(session, &planned)?;
                return Ok(planned);
            };

            let note = self.new_entry_note(session.screen);
            session.show(&preview::with_values_last(&planned, &note, session.screen));
            if !wants_correction(session)? {
                return Ok(planned);
            }
            self.correct(session, node, args).await?;
            request.drafts.clone_from(&self.input.request.drafts);
        }
    }

    async fn send(
        &mut self,
        session: &mut Session<'_>,
        node: &Node,
        mut request: PublishRequest,
    ) -> ApiResult<PublishData> {
        let is_dry_run = request.dry_run;
        if !is_dry_run && !session.needs_confirmation() && !request.drafts.is_empty() {
            self.warn_first(session, node, &mut request).await?;
        }

        request.wait = replicas_to_await(session, node, self.args.and_then(|args| args.wait));
        let result = if is_dry_run {
            self.rehearse(session, node, request).await
        } else {
            self.call(session, node, &request).await
        };
        if result
            .as_ref()
            .is_err_and(|failure| failure.cause() == Some(&Cause::TooFewHolders))
        {
            // Too few nodes have the head for `--wait`, but those that do still need the files.
            self.input.mark_published(session, node).await;
            handover::run(session, node).await;
        }
        let response = result.map_err(consent::with_flags)?;

        if let Some(args) = self.args {
            if !is_dry_run {
                self.input.mark_published(session, node).await;
            }
            self.note = closing_note(args, &response.data, session.screen);
            if is_dry_run {
                self.note += &self.new_entry_note(session.screen);
            }
        }
        Ok(response)
    }

    fn goal(&self, data: &PublishData) -> Goal {
        let Some(holders @ 1..) = self.args.and_then(|args| args.wait) else {
            return Goal::default();
        };
        // A repeated run changes nothing, and still has to wait.
        let named = self
            .input
            .request
            .drafts
            .iter()
            .filter_map(|draft| draft.slug.clone());
        let changed = data
            .changes
            .iter()
            .map(|change| change.reference.slug().asset().to_string());
        let assets = named.chain(changed).collect();
        Goal { holders, assets }
    }

    fn render(&self, data: &PublishData, outcome: &Outcome, screen: &Screen) -> String {
        let mut data = data.clone();
        if self.has_warned {
            data.contact_details.clear();
            data.problems.clear();
        }
        outcome.render_publication(&data, screen) + &self.note
    }
}

/// Asks whether to sign. Returns `true` if the author wants to correct an answer first.
fn wants_correction(session: &mut Session<'_>) -> Result<bool, Failure> {
    loop {
        let answer = session.prompt(msg!("publish-go-on-or-correct"))?;
        match yes_or_no(&answer) {
            Some(true) => return Ok(false),
            Some(false) => return Err(ErrorCode::Declined.into()),
            None if CORRECT.contains(&answer.to_lowercase().as_str()) => return Ok(true),
            None => session.explain(msg!("publish-yes-no-or-correct")),
        }
    }
}

/// Converts `--wait` to its value in a request, where `None` means not to wait at all.
fn replicas_to_await(session: &Session<'_>, node: &Node, flag: Option<u64>) -> Option<u64> {
    match flag {
        None if handover::is_temporary(session, node) => None,
        // Zero makes the node wait briefly for the first replica.
        None => Some(0),
        Some(0) => None,
        Some(count) => Some(count),
    }
}
