//! `publish`: signs the drafts into the local catalog.
//!
//! Signed entries are public and cannot be silently retracted, so the user reviews and confirms the
//! changes first.

use std::time::Duration;

use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::i18n::Language;
use kreisnetz_api::{DraftText, PublishRequest};
use kreisnetz_authoring::drafts;
use kreisnetz_authoring::drafts::published::{Published, read_drafts};
use kreisnetz_home::config::Loaded;
use kreisnetz_home::system::clock::Clock;
use kreisnetz_home::{PLAIN_MODE, replace};

use crate::args::{Global, PublishArgs};
use crate::backend::Backend;
use crate::connect::{node, node_of};
use crate::draft_paths::DraftPaths;
use crate::process::Process;
use crate::runtime::runtime;
use crate::session::Session;
use crate::{prompts, render, style};

/// Timeout for the node's response to `publish --wait`.
const WAITED_FOR_OTHERS_MAX: Duration = Duration::from_secs(90);
/// Timeout for `publish --from`, which fetches all files of a county.
const TAKE_OVER_MAX: Duration = Duration::from_secs(6 * 60 * 60);

/// Shows what would become public and asks for confirmation, unless `--yes` is set or there are no
/// changes.
///
/// # Errors
///
/// Any error from planning, `missing_input` if the session is not interactive, or `declined`.
pub(crate) fn confirm<B: Backend>(
    backend: &B,
    process: &mut Process<'_>,
    global: &Global,
    loaded: &Loaded,
    given: PublishArgs,
    language: Language,
) -> Result<PublishArgs, Failure> {
    if global.yes || global.dry_run {
        return Ok(given);
    }
    let runtime = runtime()?;
    let screen = style::screen(process, global, &loaded.config);
    let client = || runtime.block_on(node_of(backend, loaded, global));
    let plan = PublishRequest {
        dry_run: true,
        ..request(loaded, &given)?
    };
    let mut plan = runtime.block_on(client()?.publish(&plan))?;
    DraftPaths::new(loaded, global).complete_problems(&mut plan.data.problems);
    if !plan.data.changes.is_empty() {
        prompts::confirm_shown(
            process,
            global,
            language,
            &(render::publish::plan(&plan.data, &screen)
                + &render::publish::confirmation(given.confirm, &screen)),
            "publish-go-on",
        )?;
    }
    Ok(PublishArgs {
        shown: Some(plan.data.shown),
        ..given
    })
}

/// Builds the request from the drafts. With `--confirm`, updates the `county` draft in the request
/// to today's date.
fn request(loaded: &Loaded, given: &PublishArgs) -> Result<PublishRequest, Failure> {
    let mut request = PublishRequest {
        slugs: given.slugs.clone(),
        from: given.from.clone(),
        expect: given.expect,
        ..PublishRequest::default()
    };
    if given.from.is_none() {
        request.drafts = read_drafts(loaded.home(), &loaded.config.node.drafts)?;
    }
    if given.confirm {
        let county = drafts::confirm(&mut request.drafts, Clock::of_environment()?.today())?;
        request.slugs = vec![county.slug.clone()];
    }
    Ok(request)
}

pub(crate) async fn run<B: Backend>(
    session: &mut Session<'_, B>,
    given: PublishArgs,
) -> Result<u8, Failure> {
    session.start("publish")?;
    let client = node(session).await?;
    let patience = (given.from.as_ref().map(|_| TAKE_OVER_MAX))
        .or(given.wait.map(|_| WAITED_FOR_OTHERS_MAX))
        .filter(|_| session.global.timeout.is_none());
    let client = match patience {
        Some(timeout) => client.with_timeout(timeout),
        None => client,
    };
    let folder = session.home().join(&session.config().node.drafts);
    let request = PublishRequest {
        // Without `--wait`, send 0, which makes the node wait briefly for the first replica.
        wait: match given.wait {
            None => Some(0),
            Some(0) => None,
            wait => wait,
        },
        shown: given.shown.clone(),
        dry_run: session.global.dry_run,
        ..request(session.loaded, &given)?
    };
    if request.from.is_some() {
        // With `--from`, the node itself writes the drafts and the list of published drafts.
        let (answer, screen) = (client.publish(&request).await?, session.screen);
        session.output.answer(&answer, &session.global.fields, || {
            if answer.data.dry_run {
                render::publish::plan(&answer.data, screen)
            } else {
                render::publish::text(&answer, screen)
            }
        })?;
        return Ok(0);
    }
    let is_county = |draft: &&DraftText| given.confirm && request.slugs.contains(&draft.slug);
    if let Some(county) = request
        .drafts
        .iter()
        .find(is_county)
        .filter(|_| !request.dry_run)
    {
        replace(
            &session.home().join(&county.path),
            PLAIN_MODE,
            county.text.as_bytes(),
        )?;
    }
    // Mark the drafts' state as unknown until the response arrives, in case we are interrupted.
    let before = Published::of(&folder);
    if !request.dry_run {
        // Publishing must go ahead even if the list of published drafts cannot be written, e.g. on
        // a full disk.
        let _ = before.forget_entries(&folder, &request.drafts, &request.slugs);
    }
    let mut published = client.publish(&request).await;
    // An error with `held_by` means that the head was signed and stored, but has too few replicas.
    let is_signed = published.as_ref().map_or_else(
        |failure| failure.context().contains_key("held_by"),
        |answer| !answer.data.dry_run,
    );
    let data = published.as_ref().ok().map(|answer| &answer.data);
    // An explicit rejection means that nothing changed. Without a response, the outcome is unknown.
    let is_refused = published.as_ref().is_err_and(|failure| {
        !matches!(
            failure.slug(),
            ErrorCode::Internal | ErrorCode::Timeout | ErrorCode::OutcomeUnknown
        )
    });
    if is_refused && !request.dry_run {
        let _ = before.write(&folder);
    }
    if is_signed && let Err(failure) = before.note(&folder, &request.drafts, &request.slugs, data) {
        published = published.map(|answer| {
            answer.warn(
                "drafts_not_noted",
                Some(failure.message(session.output.language)),
            )
        });
    }
    let (mut answer, screen) = (published?, session.screen);
    DraftPaths::new(session.loaded, session.global).complete_problems(&mut answer.data.problems);
    session.output.answer(&answer, &session.global.fields, || {
        if given.confirm && answer.data.dry_run {
            render::publish::plan(&answer.data, screen)
                + &render::publish::confirmation(true, screen)
        } else {
            render::publish::text(&answer, screen)
                + &render::publish::confirmation(given.confirm, screen)
        }
    })?;
    Ok(0)
}
