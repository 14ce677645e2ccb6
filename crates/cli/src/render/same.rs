//! Who else publishes the same thing as a hit.

use kreisnetz_api::i18n::args;
use kreisnetz_api::{SaidBy, SameNote, terminal};

use super::screen::Screen;

/// Returns who else publishes a hit; nothing where nobody does.
pub(super) fn publishers(notes: &[SameNote], screen: &Screen) -> String {
    let names: Vec<String> = notes
        .iter()
        .filter_map(|note| Some(terminal::line(note.publisher.as_ref()?.name.as_untrusted())))
        .collect();
    let Some(first) = names.first() else {
        return String::new();
    };
    let key = if notes.iter().all(|note| note.said_by == Some(SaidBy::Both)) {
        "search-same"
    } else {
        "search-same-source"
    };
    screen
        .language
        .text(key, &args!["publisher" => first, "more" => names.len() - 1])
}
