//! References to entries, which people choose by title.
//!
//! Until an entry is chosen, the value of a reference holds the words that were searched for.

use kreisnetz_api::i18n::msg;
use kreisnetz_entries::reference::Reference;
use kreisnetz_entries::schema::Targets;
use kreisnetz_wording::labels;
use kreisnetz_wording::text::{join_nonempty, line};

use crate::ui::Ui;

const HITS_MAX: u64 = 8;

/// Returns the title and publisher of the referenced entry, or `None` if `value` is no reference.
pub(super) fn describe(ui: &Ui<'_>, value: &str) -> Option<String> {
    if value.contains("://") {
        return None;
    }

    let reference: Reference = value.parse().ok()?;
    let is_slug = |name: &&str| !name.contains(|c: char| c.is_uppercase() || c == ' ');
    let publisher = reference.publisher().filter(is_slug)?;
    let entry = format!("{publisher}/{}", reference.slug());
    let Some(title) = ui.source.title(&entry, ui.language) else {
        return Some(ui.say(msg!("edit-unavailable", value)));
    };

    let mut text = line(&title);
    if let Some(member) = ui.member(publisher) {
        text = format!("{text} ({})", line(&member.name));
    }
    Some(text)
}

/// Searches for entries that a field can refer to. Returns `(value, label)` pairs.
pub(super) fn search(ui: &Ui<'_>, targets: Targets, words: &str) -> Vec<(String, String)> {
    let mut request = ui.search_request(HITS_MAX);
    let kinds = targets.names();
    if !kinds.is_empty() {
        request.kind = kinds.into_iter().map(str::to_owned).collect();
    }
    words.clone_into(&mut request.q);
    request.all = true;
    let Ok(response) = ui.source.search(&request) else {
        return Vec::new();
    };

    let entries = response.data.items.into_iter().map(|hit| hit.entry);
    let choices = entries.map(|entry| {
        let kind = labels::sort(ui.language, &entry);
        let note = join_nonempty(
            [
                Some(kind),
                entry.maker().map(line),
                labels::variant(ui.language, &entry),
            ],
            ", ",
        );
        let label = format!("{} ({note})", line(&entry.title));
        (entry.reference.to_string(), label)
    });
    choices.collect()
}
