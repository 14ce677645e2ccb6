//! `sync`: fetches newer catalogs once, and hands over the own one.

use std::collections::BTreeMap;

use kreisnetz_api::failure::{Cause, ErrorCode, Failure, failure};
use kreisnetz_api::i18n::{Message, Value, msg};
use kreisnetz_api::{ApiResponse, ApiResult, Document, InboxRequest, SyncData};
use kreisnetz_api::{OverviewRequest, SyncProgressRequest, Warning, WarningKind};
use kreisnetz_home::config::LoadedConfig;

use super::import;
use crate::bundle_file::Download;
use crate::connect::{self, Node};
use crate::folders::advice;
use crate::handover;
use crate::progress::{Progress, Unit};
use crate::render::layout::marked_line;
use crate::render::screen::{Mark, Screen};
use crate::session::Session;

#[derive(clap::Parser, Debug)]
#[command(name = "sync", alias = "abgleichen")]
pub(super) struct SyncArgs {}

pub(super) async fn run(session: &mut Session<'_>, _: SyncArgs) -> Result<u8, Failure> {
    if session.global.dry_run {
        return Err(failure!("error-usage-sync_dry_run").hint(msg!("hint-usage-sync_dry_run")));
    }

    let node = connect::node_or_embedded(session).await?;
    let site = &session.loaded.config.network.site;
    let mut response = match with_progress(session, &node).await {
        Err(failure) if failure.code() == ErrorCode::Timeout && !site.is_empty() => {
            let bundle = site_instead(session.loaded, site, failure).await?;
            let imported = import::send(session, &node, bundle.path()).await?;
            if imported.data.is_failed() {
                session.print(&imported, import::render)?;
                return Ok(ErrorCode::HashMismatch.exit());
            }
            let response = from_site(node.call(&SyncProgressRequest {}).await?, site, &bundle);
            name_omitted(response, &node, &bundle).await?
        }
        result => result?,
    };

    let items = node.call(&InboxRequest::default()).await?.data.items;
    let unresolved = items.into_iter().filter(|item| item.unresolved.is_some());
    let mut folders: BTreeMap<String, Vec<Message>> = BTreeMap::new();
    for item in unresolved {
        let of_entry = folders.entry(item.reference.to_string()).or_default();
        for step in advice(&item) {
            if !of_entry.contains(&step) {
                of_entry.push(step);
            }
        }
    }
    for (reference, folders) in folders {
        let message = msg!("warning-unresolved", where = reference);
        response
            .warnings
            .push(Warning::of_kind(WarningKind::Unresolved, message));
        for step in folders {
            response = response.warn(step);
        }
    }
    if response.data.withheld.is_empty() {
        return handover::print(session, node, response, render).await;
    }
    let response = response.warn(msg!("warning-sync_withheld"));
    handover::print(session, node, response, render).await?;
    Ok(ErrorCode::Partial.exit())
}

/// Imports the catalogs of `network.site`. Returns whether that has brought all which our county depends on.
pub(super) async fn refresh_from_site(
    session: &mut Session<'_>,
    node: &Node,
) -> Result<bool, Failure> {
    let site = &session.loaded.config.network.site;
    let bundle = Download::of_site(session.loaded, site).await?;
    if import::send(session, node, bundle.path())
        .await?
        .data
        .is_failed()
    {
        return Ok(false);
    }
    let response = node.call(&SyncProgressRequest {}).await?;
    let response = name_omitted(response, node, &bundle).await?;
    Ok(response.data.withheld.is_empty())
}

/// Downloads the bundle of the site at `url`. If that fails too, the error has both causes.
pub(super) async fn site_instead(
    loaded: &LoadedConfig,
    url: &str,
    unreached: Failure,
) -> Result<Download, Failure> {
    let failure = match Download::of_site(loaded, url).await {
        Err(failure) if failure.code() == ErrorCode::ImportInvalid => failure,
        result => return result,
    };

    // Some servers answer every path with a page.
    let Some(cause @ Cause::Download { url, why }) = failure.cause() else {
        return Err(unreached);
    };
    if unreached.code() == ErrorCode::Timeout {
        let hint = msg!("hint-timeout-site", url, why);
        return Err(unreached.hint(hint).with_cause(cause.clone()));
    }
    // A site without a reachable node has no invitation, so the error of its bundle matters more.
    let is_same_cause = match unreached.cause() {
        Some(Cause::Download { why: earlier, .. }) => earlier == why,
        _ => true,
    };
    Err(if is_same_cause { unreached } else { failure })
}

/// Adds warnings that the catalogs come from the site at `url`, and how old they are.
pub(super) fn from_site<T: Document>(
    response: ApiResponse<T>,
    url: &str,
    bundle: &Download,
) -> ApiResponse<T> {
    let response = response.warn(msg!("warning-from_site", where = url));
    match bundle.newest {
        Some(day) => response.warn(msg!("warning-site_date", where = %day)),
        None => response,
    }
}

/// Names the members whose catalogs the site lacks. A site omits a whole catalog if its host hides
/// one entry of it, and the recalls in it then do not arrive.
async fn name_omitted(
    mut response: ApiResponse<SyncData>,
    node: &Node,
    bundle: &Download,
) -> ApiResult<SyncData> {
    let overview = node.call(&OverviewRequest::default()).await?.data;
    let mut omitted = overview.members;
    omitted.retain(|member| {
        !bundle.publishers.contains(&member.id) && overview.own.as_ref() != Some(member)
    });
    if omitted.is_empty() {
        return Ok(response);
    }

    response
        .data
        .set_missing(&omitted.iter().map(|member| member.id.clone()).collect());
    let names = Value::list(omitted.iter().map(|member| &member.slug));
    Ok(response.warn(msg!("warning-sync_undelivered", where = names)))
}

/// Syncs with peers and shows the progress.
pub(super) async fn with_progress(session: &mut Session<'_>, node: &Node) -> ApiResult<SyncData> {
    // The total is unknown, since each catalog can admit further members.
    let mut progress = Progress::start(msg!("progress-sync"), Unit::Items, None);
    let response = node
        .sync(|data: &SyncData| progress.update(&mut session.output, data.updated))
        .await;
    progress.finish(&mut session.output, response.is_ok());
    response
}

/// Formats the number of catalogs and entries as localised text.
pub(super) fn counts(catalogs: u64, entries: u64) -> Message {
    msg!("connect-counts", catalogs, entries)
}

fn render(response: &ApiResponse<SyncData>, screen: &Screen) -> String {
    let data = &response.data;
    let counts = counts(data.catalogs, data.entries);
    if data.missing > 0 {
        let warning = msg!(
            "sync-behind",
            updated = data.updated,
            missing = data.missing,
            counts
        );
        return marked_line(screen, Mark::Warning, warning);
    }
    marked_line(
        screen,
        Mark::Success,
        msg!("sync-done", updated = data.updated, counts),
    )
}

#[cfg(test)]
mod tests {
    use kreisnetz_api::AnswerSource;
    use kreisnetz_api::i18n::Language;

    use super::*;
    use crate::commands::tests::screen;

    #[test]
    fn missing_catalog_is_no_success() {
        let screen = screen(Language::English);
        let rendered = |missing| {
            let data = SyncData {
                updated: 2,
                missing,
                ..SyncData::default()
            };
            render(
                &ApiResponse::new(data, screen.now, AnswerSource::Node),
                &screen,
            )
        };
        assert!(rendered(0).contains('✓'));

        let behind = rendered(1);
        assert!(!behind.contains('✓'), "{behind}");
        assert!(
            behind.contains("1 newer catalog has not arrived"),
            "{behind}"
        );
    }
}
