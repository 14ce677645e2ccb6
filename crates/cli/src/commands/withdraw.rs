//! `withdraw`: removes an entry from the local catalog after confirmation.

use kreisnetz_api::failure::Failure;
use kreisnetz_api::i18n::{Args, args};
use kreisnetz_api::{MirrorsRequest, PublishData, WithdrawRequest, choice};
use kreisnetz_authoring::drafts::mirror;
use kreisnetz_authoring::drafts::published::PublishedDrafts;
use kreisnetz_entries::vocabulary::WITHDRAW_REASON;

use super::publish;
use crate::client::Client;
use crate::handover;
use crate::page_url;
use crate::render::layout::{command, marked_line};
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
}

pub(super) async fn run(session: &mut Session<'_>, args: WithdrawArgs) -> Result<u8, Failure> {
    let request = request(&args, session.global.dry_run)?;
    let client = handover::connect(session).await?;
    let plan_digest = if session.needs_confirmation() {
        Some(confirm(session, &client, &request).await?)
    } else {
        None
    };
    let request = WithdrawRequest {
        shown: plan_digest,
        ..request
    };
    // Query before withdrawing. Afterwards, the entries withdrawn now could not be told apart from
    // those withdrawn earlier.
    let mirror = match request.source.as_deref().filter(|_| !request.dry_run) {
        Some(source) => Some((source, client.call(&MirrorsRequest {}).await?.data)),
        None => None,
    };
    let mut response = client.call(&request).await?;
    if let Some((source, before)) = mirror
        && let Err(failure) = session
            .drafts()
            .and_then(|drafts_folder| mirror::delete_drafts(&drafts_folder, source, &before))
    {
        let reason = failure.message(session.output.language);
        response = response.warn("mirror_drafts_kept", Some(reason));
    }
    if !has_published_drafts(session, &response.data) {
        response.data.undo = None;
    }
    let handover = publish::hand_over(session, client, &mut response).await;
    session.print(&response, |_, screen| {
        match request.source.as_deref().filter(|_| request.dry_run) {
            Some(source) => render_mirror_plan(&response.data, source, screen),
            None => publish::render_handover(&response, handover.as_ref(), screen),
        }
    })?;
    Ok(0)
}

/// Shows what the withdrawal would make public and asks for confirmation. Returns the plan's
/// digest.
async fn confirm(
    session: &mut Session<'_>,
    client: &Client,
    request: &WithdrawRequest,
) -> Result<String, Failure> {
    let preview = WithdrawRequest {
        dry_run: true,
        ..request.clone()
    };
    let planned = client.call(&preview).await?;
    let mut summary = publish::render_plan(&planned.data, session.screen);
    if planned
        .warnings
        .iter()
        .any(|warning| warning.slug == "erasure_limits")
    {
        summary += &erasure_limits(session.screen);
    }
    session.confirm_plan(&summary, "withdraw-go-on")?;
    Ok(planned.data.shown)
}

/// Whether the withdrawn entries still have unedited drafts.
fn has_published_drafts(session: &Session<'_>, withdrawn: &PublishData) -> bool {
    let folder = session.home().join(&session.config().node.drafts);
    let published = PublishedDrafts::load(&folder);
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
    let slug = args.slug.clone().unwrap_or_default();
    Ok(WithdrawRequest {
        slug: page_url::reference(&slug)?.unwrap_or(slug),
        source: args.source.clone(),
        shown: None,
        reason,
        dry_run,
    })
}

/// Renders a warning that erasure cannot reach every copy of an entry.
fn erasure_limits(screen: &Screen) -> String {
    let key = "warning-erasure_limits";
    marked_line(screen, Mark::Warning, key, &Args::default())
}

/// Renders a dry run of `withdraw --source`, with the command that applies it.
fn render_mirror_plan(data: &PublishData, source: &str, screen: &Screen) -> String {
    let target = format!("--source {}", crate::shell::shell_quote(source));
    let arguments = args!["slug" => target];
    publish::render_plan(data, screen) + &command(screen, "publish-how-withdraw", &arguments)
}
