//! The README, which takes the place of a missing description.

use std::collections::BTreeMap;

use kreisnetz_api::i18n::msg;
use kreisnetz_api::{File, ShowData};
use kreisnetz_entries::markdown::is_markdown;
use kreisnetz_entries::readme::resolve;
use kreisnetz_wording::text::line;
use percent_encoding::percent_decode_str;

use crate::pages::document::{SHOWN_BYTES_MAX, lock_rendering};
use crate::pages::files::{download_href, list_href, read_href};
use crate::rich_text::{self, Rendered};
use crate::ui::Ui;

pub(super) struct Readme {
    pub(super) path: String,
    pub(super) content: Rendered,
}

impl Readme {
    pub(super) fn new(ui: &Ui<'_>, data: &ShowData) -> Option<Self> {
        let readme = data.readme.as_ref()?;
        let path = readme.path.as_untrusted();
        let text = readme.text.as_untrusted();
        let shown = &text[..text.floor_char_boundary(SHOWN_BYTES_MAX)];

        let files: BTreeMap<&str, &File> = data
            .files
            .iter()
            .map(|file| (file.path.as_untrusted(), file))
            .collect();
        let locate = |address: &str| {
            let target = address.split(['#', '?']).next()?;
            let target = percent_decode_str(target).decode_utf8().ok()?;
            href(ui, &data.entry.reference, &files, &resolve(path, &target)?)
        };

        let _guard = lock_rendering();
        let mut content = if is_markdown(path) {
            rich_text::readme::render(shown, &ui.say(msg!("web-read-picture")), &locate)
        } else {
            rich_text::preformatted(shown)
        };
        content.is_cut |= shown.len() < text.len();
        Some(Self {
            path: line(&readme.path),
            content,
        })
    }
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
