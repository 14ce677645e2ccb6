//! The preview and the result of `update DIR`.

use std::path::Path;

use kreisnetz_api::i18n::msg;
use kreisnetz_api::{FolderItem, FolderState, FolderUpdate, UpdateData};

use crate::folders::render_earlier;
use crate::render::layout::{command, marked_line, message_line};
use crate::render::screen::{Mark, Screen};
use crate::update::render_notes;

pub(super) fn preview(update: &FolderUpdate, folder: &Path, screen: &Screen) -> String {
    let (before, after) = (update.before.name(), update.after.name());
    let counts = msg!(
        "update-files",
        added = update.added,
        changed = update.changed,
        removed = update.removed
    );
    let mut out = message_line(screen, msg!("update-plan", folder, before, after))
        + &render_notes(&update.releases, screen)
        + &message_line(screen, counts)
        + &exceptions(update, screen);
    if !update.has_way_back {
        out += &marked_line(screen, Mark::Warning, msg!("update-no-way-back", before));
    }
    out
}

/// Names the files that the county has deleted or keeps.
fn exceptions(update: &FolderUpdate, screen: &Screen) -> String {
    let restored = update
        .restored
        .iter()
        .map(|path| msg!("update-restored", path));
    let kept = update.kept.iter().map(|path| msg!("update-kept", path));
    let lines = restored.chain(kept);
    lines
        .map(|message| marked_line(screen, Mark::Warning, message))
        .collect()
}

pub(super) fn result(
    data: &UpdateData,
    folder: &Path,
    was_previewed: bool,
    screen: &Screen,
) -> String {
    let mut out = String::new();
    for update in &data.updates {
        out += &if was_previewed {
            exceptions(update, screen)
        } else {
            preview(update, folder, screen)
        };
        if !data.dry_run {
            let done =
                msg!("update-done", folder, ref = data.item.reference, after = update.after.name());
            out += &marked_line(screen, Mark::Success, done);
        }
    }
    if data.updates.is_empty() {
        out += &unchanged(&data.item, folder, screen);
    } else if data.dry_run {
        return out + &message_line(screen, msg!("nothing-written"));
    }

    if data.item.has_warning {
        let version = data.item.release.name();
        out += &marked_line(screen, Mark::Warning, msg!("adopt-earlier-warned", version));
        out += &command(screen, msg!("update-warned"));
    }
    out + &render_earlier(&data.earlier, screen)
}

/// Says why the folder stays as it is.
fn unchanged(item: &FolderItem, folder: &Path, screen: &Screen) -> String {
    let version = item.release.name();
    let offer = match &item.offer {
        _ if item.state == FolderState::Interrupted => {
            return message_line(screen, msg!("update-would-finish", folder));
        }
        Some(offer) if offer.manifest != item.manifest => &offer.label,
        Some(_) => return message_line(screen, msg!("update-is-current", folder, version)),
        None => return message_line(screen, msg!("update-no-offer", folder, version)),
    };
    let message = match item.state {
        FolderState::Declined => msg!("update-declined", folder, version, offered = offer.name()),
        _ => msg!("update-ahead", folder, version, offered = offer.name()),
    };
    message_line(screen, message)
        + &command(screen, msg!("update-take", folder, version = offer.pin()))
}
