//! `withdraw`: removes an entry from the local catalog after confirmation.

use kreisnetz_api::failure::Failure;
use kreisnetz_api::i18n::{Args, args};
use kreisnetz_api::{Expected, MirrorsRequest, PublishData, WithdrawRequest, choice};
use kreisnetz_authoring::drafts::mirror;
use kreisnetz_authoring::drafts::published::Published;
use kreisnetz_entries::vocabulary::WITHDRAW_REASON;

use super::publish;
use crate::args::expected;
use crate::connect::node;
use crate::render::layout::{command, marked};
use crate::render::screen::{Mark, Screen};
use crate::session::Session;

#[derive(clap::Parser, Debug)]
#[command(name = "withdraw", alias = "zurueckziehen")]
pub(super) struct WithdrawArgs {
    #[arg(value_name = "SLUG", required_unless_present = "source")]
    slug: Option<String>,
    #[arg(long, value_name = "NAME", conflicts_with = "slug")]
    source: Option<String>,
    #[arg(long, value_name = "CODE")]
    reason: Option<String>,
    #[arg(long, value_name = "SEQ", value_parser = expected)]
    expect: Option<Expected>,
}

pub(super) async fn run(session: &mut Session<'_>, args: WithdrawArgs) -> Result<u8, Failure> {
    let shown = if session.needs_confirmation() {
        Some(confirm(session, &args).await?)
    } else {
        None
    };
    session.start("withdraw")?;
    let request = WithdrawRequest {
        shown,
        ..request(&args, session.global.dry_run)?
    };
    let client = node(session).await?;
    // Query before withdrawing. Afterwards, the entries withdrawn now could not be told apart from
    // those withdrawn earlier.
    let mirror = match request.source.as_deref().filter(|_| !request.dry_run) {
        Some(source) => Some((source, client.call(&MirrorsRequest {}).await?.data)),
        None => None,
    };
    let mut answer = client.call(&request).await?;
    if let Some((source, before)) = mirror
        && let Err(failure) = session
            .drafts()
            .and_then(|place| mirror::delete_drafts(&place, source, &before))
    {
        let why = failure.message(session.output.language);
        answer = answer.warn("mirror_drafts_kept", Some(why));
    }
    if !has_published_drafts(session, &answer.data) {
        answer.data.undo = None;
    }
    session.print(&answer, |_, screen| {
        match request.source.as_deref().filter(|_| request.dry_run) {
            Some(source) => mirror_end_plan(&answer.data, source, screen),
            None => publish::text(&answer, screen),
        }
    })?;
    Ok(0)
}

/// Shows what the withdrawal would make public and asks for confirmation. Returns the plan's
/// digest.
async fn confirm(session: &mut Session<'_>, args: &WithdrawArgs) -> Result<String, Failure> {
    let preview = request(args, true)?;
    let planned = node(session).await?.call(&preview).await?;
    let mut shown = publish::plan(&planned.data, session.screen);
    if planned
        .warnings
        .iter()
        .any(|warning| warning.slug == "erasure_limits")
    {
        shown += &erasure_limits(session.screen);
    }
    session.confirm_plan(&shown, "withdraw-go-on")?;
    Ok(planned.data.shown)
}

/// Whether `publish` would restore the withdrawn entries: their drafts exist and were not edited.
fn has_published_drafts(session: &Session<'_>, withdrawn: &PublishData) -> bool {
    let folder = session.home().join(&session.config().node.drafts);
    let published = Published::of(&folder);
    withdrawn.changes.iter().all(|change| {
        let slug = change.reference.rsplit('/').next().unwrap_or_default();
        published.is_unedited(&folder, slug)
    })
}

/// Builds the request from the arguments.
///
/// # Errors
///
/// `missing_input` if `--reason` is missing.
fn request(args: &WithdrawArgs, dry_run: bool) -> Result<WithdrawRequest, Failure> {
    let reason = args
        .reason
        .clone()
        .ok_or_else(|| choice::missing("--reason", &WITHDRAW_REASON))?;
    Ok(WithdrawRequest {
        slug: args.slug.clone().unwrap_or_default(),
        source: args.source.clone(),
        shown: None,
        reason,
        expect: args.expect,
        dry_run,
    })
}

/// Renders a warning about the limits of erasure, shown before the confirmation prompt.
fn erasure_limits(screen: &Screen) -> String {
    let key = "warning-erasure_limits";
    marked(screen, Mark::Warning, key, &Args::default())
}

/// Renders a dry run of `withdraw --source`, with the command that applies it.
fn mirror_end_plan(data: &PublishData, source: &str, screen: &Screen) -> String {
    let target = format!("--source {}", crate::shell::shell_word(source));
    let arguments = args!["slug" => target, "before" => publish::expected(data)];
    publish::plan(data, screen) + &command(screen, "publish-how-withdraw", &arguments)
}
