//! `withdraw`: removes an entry from the local catalog after confirmation.

use kreisnetz_api::failure::Failure;
use kreisnetz_api::i18n::Language;
use kreisnetz_api::{MirrorsRequest, PublishData, WithdrawRequest, choice};
use kreisnetz_authoring::drafts::mirror;
use kreisnetz_authoring::drafts::published::Published;
use kreisnetz_entries::vocabulary::WITHDRAW_REASON;
use kreisnetz_home::config::Loaded;
use kreisnetz_node::service::Reading;

use crate::args::{Global, WithdrawArgs};
use crate::backend::Backend;
use crate::connect::{node, node_of};
use crate::node_backend::place;
use crate::process::Process;
use crate::runtime::runtime;
use crate::session::Session;
use crate::{prompts, render, style};

/// Shows what the withdrawal would make public and asks for confirmation, unless `--yes` is set.
///
/// # Errors
///
/// Any error from planning, `missing_input` if the session is not interactive, or `declined`.
pub(crate) fn confirm<B: Backend>(
    backend: &B,
    process: &mut Process<'_>,
    global: &Global,
    loaded: &Loaded,
    given: WithdrawArgs,
    language: Language,
) -> Result<WithdrawArgs, Failure> {
    if global.yes || global.dry_run {
        return Ok(given);
    }
    let runtime = runtime()?;
    let screen = style::screen(process, global, &loaded.config);
    let client = || runtime.block_on(node_of(backend, loaded, global));
    let request = request(&given, true)?;
    let plan = runtime.block_on(client()?.withdraw(&request))?;
    let mut shown = render::publish::plan(&plan.data, &screen);
    if plan
        .warnings
        .iter()
        .any(|warning| warning.slug == "erasure_limits")
    {
        shown += &render::publish::erasure_limits(&screen);
    }
    prompts::confirm_shown(process, global, language, &shown, "withdraw-go-on")?;
    Ok(WithdrawArgs {
        shown: Some(plan.data.shown),
        ..given
    })
}

pub(crate) async fn run<B: Backend>(
    session: &mut Session<'_, B>,
    given: WithdrawArgs,
) -> Result<u8, Failure> {
    session.start("withdraw")?;
    let request = request(&given, session.global.dry_run)?;
    let client = node(session).await?;
    // Query before withdrawing. Afterwards, the entries withdrawn now could not be told apart from
    // those withdrawn earlier.
    let mirror = match request.source.as_deref().filter(|_| !request.dry_run) {
        Some(source) => Some((source, client.ask(MirrorsRequest {}).await?.data)),
        None => None,
    };
    let mut answer = client.withdraw(&request).await?;
    if let Some((source, before)) = mirror
        && let Err(failure) =
            place(session.loaded).and_then(|place| mirror::delete_drafts(&place, source, &before))
    {
        let why = failure.message(session.output.language);
        answer = answer.warn("mirror_drafts_kept", Some(why));
    }
    if !has_published_drafts(session, &answer.data) {
        answer.data.undo = None;
    }
    let screen = session.screen;
    session.output.answer(&answer, &session.global.fields, || {
        match request.source.as_deref().filter(|_| request.dry_run) {
            Some(source) => render::publish::mirror_end_plan(&answer.data, source, screen),
            None => render::publish::text(&answer, screen),
        }
    })?;
    Ok(0)
}

/// Whether `publish` would restore the withdrawn entries: their drafts exist and were not edited.
fn has_published_drafts<B>(session: &Session<'_, B>, withdrawn: &PublishData) -> bool {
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
fn request(given: &WithdrawArgs, dry_run: bool) -> Result<WithdrawRequest, Failure> {
    let reason = given
        .reason
        .clone()
        .ok_or_else(|| choice::missing("--reason", &WITHDRAW_REASON))?;
    Ok(WithdrawRequest {
        slug: given.slug.clone().unwrap_or_default(),
        source: given.source.clone(),
        shown: given.shown.clone(),
        reason,
        expect: given.expect,
        dry_run,
    })
}
