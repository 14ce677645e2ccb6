//! `show --versions`: the releases of an entry, with their notes and recalls.

use kreisnetz_api::i18n::msg;
use kreisnetz_api::{AdoptionItem, ShowData, UntrustedText, terminal};
use kreisnetz_wording::{fields, recalls};
use serde_json::Value;

use crate::render::layout::{hanging, message_line, paragraphs};
use crate::render::page::joined;
use crate::render::screen::{Mark, Screen};

/// Renders the releases, newest first. `ours` is our adoption of the entry.
pub(super) fn render(data: &ShowData, ours: Option<&AdoptionItem>, screen: &Screen) -> String {
    let language = screen.language;
    let current = data.entry.version.as_ref().map(UntrustedText::as_untrusted);
    let in_use = ours.and_then(|item| item.version.as_ref());
    let in_use = in_use.map(UntrustedText::as_untrusted);

    let mut releases = Vec::new();
    releases.extend(current.map(|name| (name, data.body.get("release_notes"))));
    let earlier = data.body.get("earlier_releases").and_then(Value::as_array);
    for release in earlier.into_iter().flatten() {
        let name = release["version"].as_str();
        releases.extend(name.map(|name| (name, release.get("notes"))));
    }
    // The entry lists only its last releases.
    if let Some(name) = in_use
        && releases.iter().all(|(listed, _)| *listed != name)
    {
        releases.push((name, None));
    }

    let mut text = String::new();
    for (name, notes) in &releases {
        let is_current = Some(*name) == current;
        let is_ours = Some(*name) == in_use;
        let mut parts = vec![screen.bold(&terminal::line(name))];
        if is_current {
            parts.push(screen.say(msg!("show-version-current")));
        }
        if is_ours {
            parts.push(screen.say(msg!("show-version-ours")));
        }
        let is_ours_recalled = is_ours && ours.is_some_and(AdoptionItem::is_recalled);
        if is_ours_recalled || (is_current && data.entry.recalled) {
            parts.push(screen.say(msg!("freshness-recalled")));
        }

        text += &hanging(screen, "", 0, &joined(screen, parts), None);
        if let Some((_, notes)) = notes.and_then(|all| fields::best_translation(language, all)) {
            text += &paragraphs(screen, notes);
        }
    }

    if releases.len() < 2 {
        text += &message_line(screen, msg!("show-versions-note"));
    }
    format!("\n{text}{}", other_recalls(data, screen))
}

/// Renders the recalls that the heading of the entry does not have.
fn other_recalls(data: &ShowData, screen: &Screen) -> String {
    let mut text = String::new();
    for recall in &data.other_recalls {
        let mut warnings = data.unresolved.iter();
        if !warnings.any(|item| item.event.recall() == Some(recall)) {
            let sentence = recalls::text(screen.language, recall);
            text += &hanging(screen, &screen.mark(Mark::Warning), 2, &sentence, None);
        }
    }
    text
}
