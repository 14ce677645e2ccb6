//! Names the other publishers that offer an entry equivalent to a search hit.

use kreisnetz_api::i18n::args;
use kreisnetz_api::{SaidBy, SameNote, terminal};

use super::screen::Screen;

/// Names the first other publisher and counts the rest. Empty if there are none.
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
