//! `publish`: shares files and folders, and signs drafts into the catalog.
//!
//! Signed entries are public, so every writing command shows its changes and asks first.

use std::collections::BTreeMap;
use std::path::PathBuf;

use kreisnetz_api::endpoint::Endpoint;
use kreisnetz_api::failure::{Cause, ErrorCode, Failure};
use kreisnetz_api::i18n::{Message, msg};
use kreisnetz_api::{
    ApiResponse, ProblemLevel, PublishData, PublishRequest, WarningKind, terminal,
};
use kreisnetz_authoring::share::Share;
use kreisnetz_entries::path::{SafePath, SafePathError};
use kreisnetz_home::Home;

use self::input::Input;
use self::questions::Answers;
use crate::args::parse_number;
use crate::client::Client;
use crate::connect::Node;
use crate::handover::{self, Handover};
use crate::progress::waiting;
use crate::render::layout::{hanging, marked_line, message_line, next_hint, undo};
use crate::render::preview;
use crate::render::screen::{Mark, Screen};
use crate::session::Session;

mod consent;
pub(super) mod input;
mod questions;

#[derive(clap::Parser, Debug)]
#[command(name = "publish", aliases = ["veroeffentlichen", "veroeffentliche"])]
pub(super) struct PublishArgs {
    #[arg(value_name = "PATH")]
    paths: Vec<PathBuf>,
    #[command(flatten)]
    answers: Answers,
    #[arg(long, value_name = "PATH", requires = "paths", value_parser = parse_path)]
    allow_secret: Vec<SafePath>,
    #[arg(long, requires = "paths")]
    allow_older: bool,
    #[arg(long, conflicts_with = "from")]
    starter: bool,
    #[arg(long, value_name = "N", value_parser = parse_number)]
    wait: Option<u64>,
    #[arg(long, value_name = "COUNTY")]
    from: Option<String>,
}

pub(super) async fn run(session: &mut Session<'_>, args: PublishArgs) -> Result<u8, Failure> {
    let node = handover::connect(session).await?;
    let mut input = Input::new(session);
    let shares = add_paths(session, &mut input, &args)?;

    args.answers.check_count(shares.len())?;
    for share in &shares {
        let draft =
            questions::describe(session, &node, share, &args.answers, &mut input.problems).await?;
        input.add_share(share, draft)?;
    }

    for draft in &mut input.request.drafts {
        draft
            .allow_secrets
            .extend(args.allow_secret.iter().map(SafePath::to_string));
        draft.allow_older = args.allow_older;
    }
    input.request.from.clone_from(&args.from);
    input.request.starter = args.starter;

    let response = sign(session, &node, &mut input, args.wait).await?;
    if !response.data.dry_run {
        input.mark_published(session, &node).await;
    }

    let mut note = closing_note(&args, &response.data, session.screen);
    note += &start_hint(session, &node, &response.data);
    let is_refused = response
        .warnings
        .iter()
        .any(|warning| warning.kind == Some(WarningKind::NoRoom));
    let handover = finish(session, node, response, &note).await?;

    // Scripts rely on the exit code to decide whether it is safe to shut down the machine.
    let is_incomplete = is_refused || handover.is_some_and(|handover| !handover.is_complete());
    if is_incomplete && args.wait.is_some_and(|wait| wait > 0) {
        Ok(ErrorCode::Partial.exit())
    } else {
        Ok(0)
    }
}

fn parse_path(text: &str) -> Result<SafePath, SafePathError> {
    SafePath::parse_lenient(text.trim_end_matches('/'))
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
    Ok(shares)
}

/// Renders the note below the result. Empty if there is nothing to explain.
fn closing_note(args: &PublishArgs, data: &PublishData, screen: &Screen) -> String {
    if args.paths.is_empty() && !args.starter && data.changes.is_empty() {
        message_line(screen, msg!("publish-what"))
    } else {
        String::new()
    }
}

/// Renders the last step of setting up a server. `init` leads only to the first publication.
fn start_hint(session: &Session<'_>, node: &Node, data: &PublishData) -> String {
    let home = Home::new(session.home());
    let is_first = data.seq_before == 0 && !data.dry_run;
    if is_first && home.expects_service() && handover::is_temporary(session, node) {
        let command = home.start_command();
        next_hint(session.screen, msg!("publish-next-start", command))
    } else {
        String::new()
    }
}

/// Shows the changes that `input` makes, asks for confirmation and signs them.
pub(super) async fn sign(
    session: &mut Session<'_>,
    node: &Node,
    input: &mut Input,
    wait: Option<u64>,
) -> Result<ApiResponse<PublishData>, Failure> {
    if input
        .problems
        .iter()
        .any(|problem| problem.level == ProblemLevel::Error)
    {
        return Err(Failure::from(ErrorCode::DraftInvalid).with_problems(input.problems.clone()));
    }

    consent::ask_incomplete(session, input)?;

    let shown = if session.needs_confirmation() {
        let planned = match plan(session, node, input).await {
            Err(failure) => {
                consent::ask(session, input, failure)?;
                plan(session, node, input).await?
            }
            Ok(planned) => planned,
        };
        Some(confirm(session, planned, msg!("publish-go-on"))?)
    } else {
        None
    };
    let request = PublishRequest {
        wait: replicas_to_await(session, node, wait),
        shown,
        dry_run: session.global.dry_run,
        ..input.request.clone()
    };

    let phase = if request.dry_run {
        msg!("progress-check")
    } else {
        msg!("progress-publish")
    };
    let result = waiting(&mut session.output, phase, input.call(node, &request)).await;
    if result
        .as_ref()
        .is_err_and(|failure| failure.cause() == Some(&Cause::TooFewHolders))
    {
        // Too few nodes have the head for `--wait`, but those that do still need the files.
        input.mark_published(session, node).await;
        handover::run(session, node).await;
    }
    result.map_err(consent::with_flags)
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

/// Asks the node what `input` would change.
async fn plan(
    session: &mut Session<'_>,
    client: &Client,
    input: &Input,
) -> Result<ApiResponse<PublishData>, Failure> {
    let request = PublishRequest {
        dry_run: true,
        ..input.request.clone()
    };
    waiting(
        &mut session.output,
        msg!("progress-check"),
        input.call(client, &request),
    )
    .await
}

/// Shows a plan that changes something, and asks for confirmation. Returns the plan's digest.
pub(super) fn confirm(
    session: &mut Session<'_>,
    planned: ApiResponse<PublishData>,
    prompt: Message,
) -> Result<String, Failure> {
    if !planned.data.changes.is_empty() {
        session.confirm_plan(&preview::with_warnings(&planned, session.screen), prompt)?;
    }
    Ok(planned.data.shown)
}

/// Previews, confirms and sends the request that `request` builds from `shown` and `dry_run`.
pub(super) async fn write<R>(
    session: &mut Session<'_>,
    prompt: Message,
    request: impl Fn(Option<String>, bool) -> R,
) -> Result<u8, Failure>
where
    R: Endpoint<Response = ApiResponse<PublishData>>,
{
    let node = handover::connect(session).await?;
    let shown = if session.needs_confirmation() {
        let planned = node.call(&request(None, true)).await?;
        Some(confirm(session, planned, prompt)?)
    } else {
        None
    };
    let response = node.call(&request(shown, session.global.dry_run)).await?;
    finish(session, node, response, "").await.map(|_| 0)
}

/// Copies the signed change to peers if no node keeps running, and prints it above `note`.
pub(super) async fn finish(
    session: &mut Session<'_>,
    node: Node,
    mut response: ApiResponse<PublishData>,
    note: &str,
) -> Result<Option<Handover>, Failure> {
    let handover = hand_over(session, node, &mut response).await;
    let has_values = !session.needs_confirmation() || response.data.changes.is_empty();
    session.print(&response, |response, screen| {
        render(&response.data, has_values, handover.as_ref(), screen) + note
    })?;
    Ok(handover)
}

/// Copies the published change to peers, and records the outcome in `response`. Returns `None` if
/// no copying is needed.
pub(super) async fn hand_over(
    session: &mut Session<'_>,
    node: Node,
    response: &mut ApiResponse<PublishData>,
) -> Option<Handover> {
    let handover = handover::run(session, &node).await;
    handover::stop(session, node);
    let handover = handover?;
    handover.update(&mut response.data);
    handover.warn(session, response);
    Some(handover)
}

/// Renders the changes, who has received them, and how to undo them.
pub(super) fn render(
    data: &PublishData,
    has_values: bool,
    handover: Option<&Handover>,
    screen: &Screen,
) -> String {
    let mut out = preview::render(data, has_values, screen);
    if let Some(handover) = handover {
        return out + &handover.render(screen) + &undo(screen, data.undo.as_ref());
    }
    if data.changes.is_empty() {
        return out;
    }
    if data.dry_run {
        // The words come first, so that they do not push the warnings off the screen.
        return preview::words(data, screen)
            + &out
            + &message_line(screen, msg!("nothing-written"));
    }
    if data.is_alone {
        return out
            + &undo(screen, data.undo.as_ref())
            + &next_hint(screen, msg!("publish-next-alone"));
    }

    out += &render_replicas(data, screen);
    out + &undo(screen, data.undo.as_ref())
}

/// Renders which peers hold the new head, and how many hold the files of each change.
fn render_replicas(data: &PublishData, screen: &Screen) -> String {
    let mut out = String::new();
    if data.held_by.is_empty() {
        out.push_str(&marked_line(
            screen,
            Mark::Warning,
            msg!("publish-not-held"),
        ));
    } else {
        let names: Vec<String> = data
            .held_by
            .iter()
            .map(|publisher| terminal::line(&publisher.slug))
            .collect();
        let done = msg!(
            "publish-held",
            count = names.len(),
            names = names.join(", ")
        );
        out.push_str(&marked_line(screen, Mark::Success, done));
    }

    let mut by_holders: BTreeMap<u64, Vec<&str>> = BTreeMap::new();
    for change in &data.changes {
        if let Some(count) = change.files_held_by {
            by_holders
                .entry(count)
                .or_default()
                .push(change.reference.slug().as_str());
        }
    }
    for (count, slugs) in by_holders {
        let held = screen.say(msg!("publish-files-held", count, slug = slugs.join(", ")));
        out.push_str(&hanging(screen, "", 0, &held, None));
    }
    out
}
