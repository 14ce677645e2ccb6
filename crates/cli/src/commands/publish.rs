//! `publish`: signs the drafts into the own catalog.
//!
//! A signed entry is public and cannot be taken back unseen, so a person first sees the changes and
//! confirms them.

use std::time::Duration;

use kreisnetz_api::PublishRequest;
use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::i18n::Language;
use kreisnetz_node::authoring::drafts::published::{Published, read_drafts};
use kreisnetz_node::config::Loaded;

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

/// Plans it, shows what would become public, and asks; `--yes` has said so before. Where nothing
/// would change, nothing is asked.
///
/// # Errors
///
/// What is wrong with the plan, `missing_input` where nobody is there to be asked, `declined`.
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
    let drafts = read_drafts(loaded.home(), &loaded.config.node.drafts)?;
    let (slugs, expect) = (given.slugs.clone(), given.expect);
    let plan = PublishRequest {
        drafts,
        slugs,
        expect,
        wait: None,
        shown: None,
        dry_run: true,
    };
    let mut plan = runtime.block_on(client()?.publish(&plan))?;
    DraftPaths::new(loaded, global).complete_problems(&mut plan.data.problems);
    if !plan.data.changes.is_empty() {
        prompts::confirm_shown(
            process,
            global,
            language,
            &render::publish::plan(&plan.data, &screen),
            "publish-go-on",
        )?;
    }
    Ok(PublishArgs {
        shown: Some(plan.data.shown),
        ..given
    })
}

pub(crate) async fn run<B: Backend>(
    session: &mut Session<'_, B>,
    given: PublishArgs,
) -> Result<u8, Failure> {
    session.start("publish")?;
    let client = node(session).await?;
    let is_patient = given.wait.is_some() && session.global.timeout.is_none();
    let client = if is_patient {
        client.with_timeout(WAITED_FOR_OTHERS_MAX)
    } else {
        client
    };
    let folder = session.home().join(&session.config().node.drafts);
    let request = PublishRequest {
        drafts: read_drafts(session.home(), &session.config().node.drafts)?,
        slugs: given.slugs,
        expect: given.expect,
        // For the node, 0 is the short wait for a first holder.
        wait: match given.wait {
            None => Some(0),
            Some(0) => None,
            wait => wait,
        },
        shown: given.shown,
        dry_run: session.global.dry_run,
    };
    // Whoever is interrupted does not learn what the drafts became: until the answer is here, it is
    // not known.
    let before = Published::of(&folder);
    if !request.dry_run {
        // A list that cannot be written, as on a full disk, keeps nobody from publishing.
        let _ = before.forget_entries(&folder, &request.drafts, &request.slugs);
    }
    let mut published = client.publish(&request).await;
    // Too few others hold the head so far, but it is signed and kept.
    let is_signed = published.as_ref().map_or_else(
        |failure| failure.context().contains_key("held_by"),
        |answer| !answer.data.dry_run,
    );
    let data = published.as_ref().ok().map(|answer| &answer.data);
    // The node refused, so nothing has changed; where it did not answer, that is not known.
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
        render::publish::text(&answer, screen)
    })?;
    Ok(0)
}
