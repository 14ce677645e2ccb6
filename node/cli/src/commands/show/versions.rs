//! `show --versions`: the releases of an entry, with their notes and recalls.

use kreisnetz_api::i18n::msg;
use kreisnetz_api::{ShowData, terminal};
use kreisnetz_wording::recalls;

use crate::render::layout::{hanging, message_line, paragraphs};
use crate::render::page::joined;
use crate::render::screen::{Mark, Screen};

/// Renders the releases, newest first.
pub(super) fn render(data: &ShowData, screen: &Screen) -> String {
    let language = screen.language;
    let mut text = String::new();
    for release in &data.releases {
        let mut parts = vec![screen.bold(&recalls::short_name(language, &release.label))];
        parts.extend(recalls::release_facts(language, release));
        parts.extend(
            release
                .label
                .release_id
                .iter()
                .map(|id| terminal::line(&format!("@{id}"))),
        );
        text += &hanging(screen, "", 0, &joined(screen, parts), None);
        if let Some(notes) = &release.notes {
            text += &paragraphs(screen, notes.as_untrusted());
        }
    }
    if data.releases.is_empty() {
        text += &message_line(screen, msg!("show-versions-note"));
    }
    for sentence in recalls::of_other_releases(language, data) {
        text += &hanging(screen, &screen.mark(Mark::Warning), 2, &sentence, None);
    }
    format!("\n{text}")
}
