//! What commands say and ask about the recorded folders and their releases.

use std::path::Path;

use kreisnetz_api::failure::Failure;
use kreisnetz_api::i18n::{Message, msg};
use kreisnetz_api::{HeldRelease, InboxItem, Resolution, ResolveRequest};
use kreisnetz_home::io_failure;
use kreisnetz_wording::recalls;

use crate::client::Client;
use crate::render::layout::{command, marked_line};
use crate::render::screen::{Mark, Screen};
use crate::session::Session;

/// Returns the name under which the node records a `folder` that the user has named.
pub(crate) fn recorded_path(session: &Session<'_>, folder: &Path) -> Result<String, Failure> {
    let path = session.as_user(folder, || folder.canonicalize());
    let path = path.map_err(|error| io_failure(folder, &error))?;
    Ok(path.display().to_string())
}

/// A folder that we may not look at counts as present.
pub(crate) fn is_missing(folder: &str) -> bool {
    matches!(Path::new(folder).try_exists(), Ok(false))
}

pub(crate) fn present(folders: &[String]) -> impl Iterator<Item = &String> {
    folders.iter().filter(|folder| !is_missing(folder))
}

/// Names each folder that `item` is about, with the command to update it if there is a release to go to.
pub(crate) fn advice(item: &InboxItem) -> impl Iterator<Item = Message> {
    let can_update = recalls::steps(item).is_none() || recalls::has_fix(item);
    present(&item.folders).map(move |folder| {
        if can_update {
            msg!("update-command", folder)
        } else {
            msg!("update-affected", folder)
        }
    })
}

/// Returns what to do about an open warning or a new version, unless `item` is something else.
pub(crate) fn steps(item: &InboxItem, screen: &Screen) -> Option<String> {
    let folders: String = advice(item).map(|step| command(screen, step)).collect();
    let Some(general) = recalls::steps(item) else {
        return Some(folders).filter(|text| !text.is_empty());
    };

    Some(match item.affected() {
        Some(affected) if recalls::has_fix(item) && !folders.is_empty() => {
            folders + &command(screen, msg!("recall-steps-no-fix", affected))
        }
        _ => folders + &command(screen, general),
    })
}

/// Names the folders that hold `release`.
pub(crate) fn render_holders(release: &HeldRelease, screen: &Screen) -> String {
    let version = release.label.name();
    let line = |folder| marked_line(screen, Mark::Warning, msg!("update-holds", folder, version));
    present(&release.folders).map(line).collect()
}

/// Says that the `earlier` releases are still recorded, and how to end that.
pub(crate) fn render_earlier(earlier: &[HeldRelease], screen: &Screen) -> String {
    let mut out = String::new();
    for release in earlier {
        let version = release.label.name();
        let message = if release.has_warning {
            msg!("adopt-earlier-warned", version)
        } else {
            msg!("adopt-earlier", version)
        };
        out += &marked_line(screen, Mark::Warning, message);
        out += &command(screen, msg!("adopt-resolve", release = release.selector()));
    }
    out
}

/// Resolves the `releases` that the user says are gone, and returns the others.
pub(crate) async fn ask_whether_gone(
    session: &mut Session<'_>,
    client: &Client,
    releases: Vec<HeldRelease>,
) -> Result<Vec<HeldRelease>, Failure> {
    // Only a person knows what is installed, so `--yes` is no answer.
    if !session.needs_confirmation() || !session.is_interactive() {
        return Ok(releases);
    }
    let mut present = Vec::new();
    for release in releases {
        let version = release.label.name();
        let holders = render_holders(&release, session.screen);
        session.show(&holders);
        // The work is done by now, so the end of the input only leaves the question open.
        let answer = session.ask(Some(false), msg!("adopt-is-gone", version));
        if answer == Ok(true) {
            let request = ResolveRequest {
                reference: release.selector(),
                resolution: Some(Resolution::Gone),
                dry_run: false,
            };
            client.call(&request).await?;
        } else {
            present.push(release);
        }
    }
    Ok(present)
}
