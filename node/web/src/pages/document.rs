//! Shows a Markdown or text file of an entry.

use std::collections::BTreeMap;
use std::sync::{Mutex, MutexGuard, PoisonError};

use askama::Template;
use kreisnetz_api::failure::Failure;
use kreisnetz_api::i18n::msg;
use kreisnetz_api::{File, ShowData};
use kreisnetz_entries::markdown::is_markdown;
use kreisnetz_entries::readme;
use kreisnetz_wording::text::line;
use percent_encoding::percent_decode_str;

use super::files::{download_href, list_href, read_href};
use crate::exchange::{Response, TextFile};
use crate::links::encode_segments;
use crate::pictures::file_label;
use crate::rich_text::{self, Rendered, Token};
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
    let content = render(ui, &data, &file.path, shown);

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
    let download = format!(
        "{}/files/{}",
        super::files::release_path(ui, &entry.reference),
        encode_segments(&file.path)
    );
    Response::html(&Page {
        ui,
        title: file_label(ui, &data, &file.path).unwrap_or_else(|| line(&entry.title)),
        origin: ui.say(origin),
        entry_href: ui.entry_href(&entry.reference),
        download_href: ui.to(&download),
        note: note.map(|note| ui.say(note)),
        tokens: content.tokens,
    })
}

/// Renders `text`, the content of the entry's file `path`. The caller holds [`lock_rendering`].
pub(super) fn render(ui: &Ui<'_>, data: &ShowData, path: &str, text: &str) -> Rendered {
    if !is_markdown(path) {
        return rich_text::preformatted(text);
    }
    let picture = ui.say(msg!("web-read-picture"));
    if readme::pick([path]).is_none() {
        return rich_text::document(text, &picture);
    }

    let files: BTreeMap<&str, &File> = data
        .files
        .iter()
        .map(|file| (file.path.as_untrusted(), file))
        .collect();
    let locate = |address: &str| {
        let target = address.split(['#', '?']).next()?;
        let target = percent_decode_str(target).decode_utf8().ok()?;
        href(
            ui,
            &data.entry.reference,
            &files,
            &readme::resolve(path, &target)?,
        )
    };
    rich_text::readme::render(text, &picture, &locate)
}

/// Returns the URL for the file or folder `path`, if the entry has one.
fn href(ui: &Ui<'_>, reference: &str, files: &BTreeMap<&str, &File>, path: &str) -> Option<String> {
    if let Some(file) = files.get(path) {
        return read_href(ui, reference, file).or_else(|| download_href(ui, reference, file));
    }

    let folder = format!("{path}/");
    let (first, _) = files.range(folder.as_str()..).next()?;
    first.starts_with(&folder).then(|| list_href(ui, reference))
}
