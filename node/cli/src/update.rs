//! What an update brings: the notes of each release since the adopted one, and the changed files.

use std::collections::BTreeMap;

use kreisnetz_api::failure::Failure;
use kreisnetz_api::i18n::msg;
use kreisnetz_api::{
    FetchRequest, File, FileChange, Operation, ReleaseInfo, ReleaseState, ShowRequest, Update,
    terminal,
};
use kreisnetz_wording::recalls::marked;
use kreisnetz_wording::text::capitalize;

use crate::asset_files::fetch;
use crate::client::Client;
use crate::render::layout::{hanging, message_line};
use crate::render::screen::Screen;
use crate::session::Session;

/// Returns the update of our adoption of `reference`, or `None` if the adopted version is unknown.
pub(crate) async fn load(
    session: &mut Session<'_>,
    client: &Client,
    reference: &str,
) -> Option<Update> {
    let request = ShowRequest {
        reference: reference.to_owned(),
        diff: true,
        lang: session.output.language,
    };
    let mut update = client.call(&request).await.ok()?.data.update?;
    add_files(session, client, reference, &mut update).await;
    Some(update)
}

/// Diffs the two manifests. Leaves `update.files` unset if one cannot be fetched.
pub(crate) async fn add_files(
    session: &mut Session<'_>,
    client: &Client,
    reference: &str,
    update: &mut Update,
) {
    let mut list = async |manifest| {
        let request = FetchRequest {
            reference: reference.to_owned(),
            manifest,
            // Only the list is fetched, and the adopted version may well be recalled.
            despite_recall: true,
            path: None,
            is_tentative: false,
            dry_run: true,
        };
        Ok::<_, Failure>(fetch(session, client, &request).await?.files)
    };
    if update.earlier_files.is_some()
        && let Ok(before) = list(update.earlier_files.clone()).await
        && let Ok(after) = list(None).await
    {
        update.files = Some(changes(&before, &after));
    }
}

/// Returns the removed files first: they are the easiest to overlook in an installation.
fn changes(before: &[File], after: &[File]) -> Vec<FileChange> {
    let mut remaining: BTreeMap<_, _> = before
        .iter()
        .map(|file| (file.path.as_untrusted(), file))
        .collect();
    let mut changes = Vec::new();
    for file in after {
        match remaining.remove(file.path.as_untrusted()) {
            None => changes.push((Operation::Add, file)),
            Some(old)
                if old.sha256 != file.sha256
                    || old.executable != file.executable
                    || old.link != file.link =>
            {
                changes.push((Operation::Change, file))
            }
            Some(_) => {}
        }
    }

    let removed = remaining
        .into_values()
        .map(|file| (Operation::Withdraw, file));
    removed
        .chain(changes)
        .map(|(op, file)| FileChange {
            op,
            path: file.path.clone(),
        })
        .collect()
}

/// Renders the files and then the notes, which a long list would otherwise push off the screen.
pub(crate) fn render(update: &Update, screen: &Screen) -> String {
    let mut text = String::new();
    if let Some(files) = &update.files {
        for file in files {
            let message = match file.op {
                Operation::Add => msg!("update-added"),
                Operation::Change => msg!("update-changed"),
                Operation::Withdraw => msg!("update-removed"),
            };
            text += &format!(
                "  {:9}{}\n",
                screen.say(message),
                terminal::line(file.path.as_untrusted())
            );
        }
        let count = |op| files.iter().filter(|file| file.op == op).count();
        let counts = msg!(
            "update-files",
            added = count(Operation::Add),
            changed = count(Operation::Change),
            removed = count(Operation::Withdraw)
        );
        text += &message_line(screen, counts);
    } else if update.earlier_files.is_some() {
        text += &message_line(screen, msg!("update-files-unknown"));
    }

    text + &render_notes(&update.releases, screen)
}

/// Renders the notes of each release.
pub(crate) fn render_notes(releases: &[ReleaseInfo], screen: &Screen) -> String {
    let mut text = String::new();
    for release in releases {
        let name = capitalize(&screen.say(release.label.name()));
        let is_recalled = release.state == ReleaseState::Recalled;
        let version = marked(screen.language, name, is_recalled);
        let message = if release.notes.is_some() {
            msg!("update-release", version)
        } else if matches!(
            release.state,
            ReleaseState::Unlisted | ReleaseState::Blocked
        ) {
            // It may have had notes.
            continue;
        } else {
            msg!("update-release-bare", version)
        };
        text += &message_line(screen, message);
        for line in release
            .notes
            .iter()
            .flat_map(|notes| notes.as_untrusted().lines())
        {
            text += &hanging(screen, "  ", 2, &terminal::line(line), None);
        }
    }
    text
}
