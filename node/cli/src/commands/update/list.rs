//! `update` without a folder: lists what is saved where, and changes nothing.

use kreisnetz_api::failure::Failure;
use kreisnetz_api::i18n::{Language, msg};
use kreisnetz_api::{FolderItem, FolderState, FoldersRequest, ReleaseLabel, Warning};
use kreisnetz_wording::recalls::short_name;

use super::exit_code;
use crate::commands::sync::refresh_from_site;
use crate::folders::is_missing;
use crate::handover::connect_for_files;
use crate::render::layout::{command, message_line};
use crate::render::page::{Page, Row};
use crate::render::screen::{Layout, Screen};
use crate::session::Session;

pub(super) async fn run(session: &mut Session<'_>) -> Result<u8, Failure> {
    let node = connect_for_files(session).await?;
    let has_site = !session.config().network.site.is_empty();
    if session.is_stale && has_site && !session.global.dry_run {
        // The list says so if this fails too.
        session.is_stale = refresh_from_site(session, &node).await != Ok(true);
    }
    let mut response = node.call(&FoldersRequest {}).await?;
    let mut items = std::mem::take(&mut response.data.items);
    for item in &mut items {
        let folder = item.folder.as_deref();
        if folder.is_some_and(|folder| session.as_user(folder.as_ref(), || is_missing(folder))) {
            item.state = FolderState::Missing;
        }
    }

    let mut rows: Vec<_> = items
        .iter()
        .map(|item| (item, counts(item, &items)))
        .collect();
    let is_stale = session.is_stale && !items.is_empty();
    let needs_attention = is_stale || rows.iter().any(|(_, counts)| *counts);
    let is_quiet = session.global.quiet;
    rows.retain(|(_, counts)| *counts || !is_quiet);

    let mut page = render(&rows, session.screen);
    if rows.is_empty() && !is_quiet && session.screen.layout() != Layout::Pipe {
        page.text = message_line(session.screen, msg!("update-none"));
    }
    if is_stale && session.global.json {
        response
            .warnings
            .push(Warning::new(msg!("warning-stale_folders")));
    } else if is_stale && is_quiet {
        // Cron mails only what is printed.
        page.text += &message_line(session.screen, msg!("warning-stale_folders"));
    }
    response.data.items = rows.iter().map(|(item, _)| (*item).clone()).collect();
    session.print_page("update", &response, page)?;
    Ok(exit_code(needs_attention))
}

/// Whether `item`, which is one of `all`, needs the user's attention.
fn counts(item: &FolderItem, all: &[FolderItem]) -> bool {
    // A county may keep an old version beside the current one.
    let has_current_folder = all.iter().any(|other| {
        other.reference == item.reference
            && other.folder.is_some()
            && matches!(other.state, FolderState::Current | FolderState::Declined)
    });
    item.has_warning
        || match item.state {
            FolderState::Interrupted => true,
            FolderState::Outdated | FolderState::Unconfirmed => !has_current_folder,
            FolderState::Current | FolderState::Declined | FolderState::Missing => false,
        }
}

fn render(rows: &[(&FolderItem, bool)], screen: &Screen) -> Page {
    let shown = rows.iter().map(|(item, counts)| row(item, *counts, screen));
    let page = Page::new(screen, String::new(), shown.collect());
    page.or_records(screen, rows.iter().map(|(item, _)| record(item)))
}

fn row(item: &FolderItem, needs_action: bool, screen: &Screen) -> Row {
    let language = screen.language;
    let folder = item.folder.as_deref().unwrap_or_default();
    let reference = &item.reference;
    let has_offer = item.offer.is_some();
    let (state, step) = match item.state {
        FolderState::Current if has_offer => (msg!("update-state-current"), None),
        FolderState::Current => (msg!("update-state-no-offer"), None),
        // It may be a mere download, and the inbox has the steps.
        FolderState::Outdated if item.folder.is_none() && item.has_warning => {
            (msg!("update-state-outdated"), None)
        }
        FolderState::Outdated if item.folder.is_none() => (
            msg!("update-state-outdated"),
            Some(msg!("download-next-update", ref = reference)),
        ),
        FolderState::Outdated => (
            msg!("update-state-outdated"),
            Some(msg!("update-command", folder)),
        ),
        FolderState::Declined => (msg!("update-state-declined"), None),
        FolderState::Interrupted => (
            msg!("update-state-interrupted"),
            Some(msg!("update-command", folder)),
        ),
        FolderState::Unconfirmed => (
            msg!("update-state-unconfirmed"),
            Some(msg!("hint-not_found-saved_folder", folder)),
        ),
        FolderState::Missing => (
            msg!("update-state-missing"),
            Some(msg!("update-forget", folder)),
        ),
    };

    let mut steps = step.map(|step| command(screen, step)).unwrap_or_default();
    if item.has_warning {
        steps += &command(screen, msg!("update-warned"));
    }
    if item.has_warning && item.folder.is_none() {
        let release = format!("{reference}@{}", item.release.pin());
        steps += &command(screen, msg!("adopt-resolve", release));
    }
    Row {
        reference: reference.to_string(),
        needs_action,
        title: match &item.folder {
            Some(folder) => folder.clone(),
            None => screen.say(msg!("update-no-folder")),
        },
        sort: screen.say(state),
        texts: Vec::new(),
        details: vec![reference.to_string(), versions(item, language)],
        steps,
    }
}

/// Names the release, and the offer if that is another.
fn versions(item: &FolderItem, language: Language) -> String {
    let name = |label: &ReleaseLabel| {
        let known = label.is_known().then(|| short_name(language, label));
        known.unwrap_or_default()
    };
    match &item.offer {
        Some(offer) if offer.label != item.release && offer.label.is_known() => language.say(msg!(
            "update-versions",
            version = short_name(language, &item.release),
            offer = name(&offer.label)
        )),
        _ => name(&item.release),
    }
}

/// Returns the columns of a row in a pipe.
fn record(item: &FolderItem) -> Vec<String> {
    let offer = item.offer.as_ref().map(|offer| offer.label.pin());
    let columns = [
        item.folder.as_deref().unwrap_or_default(),
        item.reference.as_str(),
        item.release.pin(),
        offer.unwrap_or_default(),
        item.state.name(),
        if item.has_warning { "warning" } else { "" },
    ];
    columns.map(str::to_owned).into()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::commands::tests::screen;

    #[test]
    fn warned_download_is_not_advised_to_report_an_adoption() {
        let steps = |has_warning: bool| {
            let item = serde_json::json!({
                "ref": "uelzen/akte", "state": "outdated", "has_warning": has_warning, "is_stored": false,
            });
            let item = serde_json::from_value(item).unwrap();
            row(&item, true, &screen(Language::English)).steps
        };
        assert!(steps(false).contains("adopt uelzen/akte --update"));
        assert!(!steps(true).contains("--update"));
    }
}
