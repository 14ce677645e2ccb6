//! Shows a Markdown or text file of an entry.

use std::sync::{Mutex, MutexGuard, PoisonError};

use askama::Template;
use kreisnetz_api::failure::Failure;
use kreisnetz_api::i18n::msg;
use kreisnetz_entries::markdown::is_markdown;
use kreisnetz_wording::text::line;

use crate::exchange::{Response, TextFile};
use crate::links::encode_segments;
use crate::pictures::file_label;
use crate::rich_text::{self, Token};
use crate::ui::{Ui, full_name};

/// Maximum number of source bytes shown.
pub(super) const SHOWN_BYTES_MAX: usize = 48 * 1024;

/// Ensures that only one document is rendered at a time, because a malicious one can use about 10
/// MB of memory.
pub(super) fn lock_rendering() -> MutexGuard<'static, ()> {
    static RENDERING: Mutex<()> = Mutex::new(());
    RENDERING.lock().unwrap_or_else(PoisonError::into_inner)
}

#[derive(Template)]
#[template(path = "document.html")]
struct Page<'a> {
    ui: &'a Ui<'a>,
    title: String,
    origin: String,
    entry_href: String,
    download_href: String,
    note: Option<String>,
    tokens: Vec<Token>,
}

pub(crate) fn page(ui: &Ui<'_>, file: &TextFile) -> Result<Response, Failure> {
    let data = ui.show(&file.reference)?.data;
    let entry = &data.entry;
    let text = file.text.as_deref().unwrap_or_default();
    let shown = &text[..text.floor_char_boundary(SHOWN_BYTES_MAX)];

    let _guard = lock_rendering();
    let content = if is_markdown(&file.path) {
        rich_text::document(shown, &ui.say(msg!("web-read-picture")))
    } else {
        rich_text::preformatted(shown)
    };

    let note = match file.text {
        None => Some(msg!("web-read-unreadable")),
        Some(_) => (shown.len() < text.len() || content.is_cut).then_some(msg!("web-read-cut")),
    };
    let name = full_name(&entry.publisher);
    let origin = msg!(
        "web-read-origin",
        path = file.path,
        title = entry.title,
        name
    );
    let download = format!("/entries/{}/files/{}", entry.reference, file.path);
    Response::html(&Page {
        ui,
        title: file_label(ui, &data, &file.path).unwrap_or_else(|| line(&entry.title)),
        origin: ui.say(origin),
        entry_href: ui.entry_href(&entry.reference),
        download_href: ui.to(&encode_segments(&download)),
        note: note.map(|note| ui.say(note)),
        tokens: content.tokens,
    })
}
