//! The README, which takes the place of a missing description.

use kreisnetz_api::ShowData;
use kreisnetz_wording::text::line;

use crate::pages::document::{self, SHOWN_BYTES_MAX, lock_rendering};
use crate::rich_text::Rendered;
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

        let _guard = lock_rendering();
        let mut content = document::render(ui, data, path, shown);
        content.is_cut |= shown.len() < text.len();
        Some(Self {
            path: line(&readme.path),
            content,
        })
    }
}
