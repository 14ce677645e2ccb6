//! Text for notices about the support and succession of adopted entries.

use super::solution;
use super::text::quoted;
use super::text::{entry_name, line};
use super::{adopters, labels};
use kreisnetz_api::Entry;
use kreisnetz_api::i18n::{Language, args, day};
use kreisnetz_api::{
    AdoptionCounts, AdoptionItem, Day, Freshness, InboxItem, InboxKind, SearchHit,
};
use kreisnetz_entries::vocabulary::Stage;
use kreisnetz_entries::vocabulary::State;

/// Maximum number of email addresses in a notice.
const ADDRESSES_MAX: usize = 20;

/// Maximum length of a quoted question or answer.
const QUOTE_CHARS_MAX: usize = 1_200;

/// Summarises an inbox item. `about` is the name of the entry concerned.
pub fn summary(language: Language, item: &InboxItem, about: &str) -> String {
    let notice = text(language, item).or_else(|| super::recalls::release_notes(language, item));
    notice.unwrap_or_else(|| {
        let name = item
            .publisher
            .as_ref()
            .map(|publisher| line(&publisher.name));
        let values = args![
            "about" => about,
            "name" => name.unwrap_or_default(),
            "stage" => item.stage.map_or("", Stage::value),
            "title" => entry_name(language, item.title.as_ref(), &item.reference),
        ];
        language.text(&format!("web-news-text-{}", item.what.name()), &values)
    })
}

/// Returns the text of a notice, such as a recall. Returns `None` for other inbox items.
pub fn text(language: Language, item: &InboxItem) -> Option<String> {
    match (&item.unresolved, &item.about) {
        (None, _) => notice(language, item),
        (Some(_), Some(_)) => super::recalls::warning(language, item, notice(language, item)),
        // The notices speak of an adoption, and this home has none.
        (Some(_), None) => super::recalls::warning(language, item, None),
    }
}

fn notice(language: Language, item: &InboxItem) -> Option<String> {
    if let Some(text) = super::recalls::message(language, item) {
        return Some(text);
    }
    if let Some(notice) = &item.charter {
        return Some(super::charter::notice(language, item.what, notice));
    }
    if let Some(text) = handover(language, item).or_else(|| quotation(language, item)) {
        return Some(text);
    }

    let reason = item.reason.as_deref().unwrap_or_default();
    match item.what {
        InboxKind::Withdrawn if matches!(reason, "personal-data" | "legal") => {
            let values =
                args!["ref" => &item.reference, "reason" => labels::withdrawal(language, reason)];
            Some(language.text("notice-erased", &values))
        }
        InboxKind::PublisherReturned | InboxKind::NewIdentity => Some(event(language, item)),
        what if what.is_loss_of_support() => Some(format!(
            "{} {}",
            event(language, item),
            other_users(language, item)
        )),
        _ => None,
    }
}

/// Names the successor of an entry, if `item` has one.
fn handover(language: Language, item: &InboxItem) -> Option<String> {
    let successor = item.successor.as_ref()?;
    let publisher = item.publisher.as_ref()?;
    let values = args![
        "name" => &publisher.name,
        "entry" => entry_name(language, item.title.as_ref(), &item.reference),
        "successor" => solution::with_maker(&successor.title, successor.maker.as_ref()),
    ];
    Some(language.text("notice-handed_over", &values))
}

/// Quotes the question or answer, if `item` has one.
fn quotation(language: Language, item: &InboxItem) -> Option<String> {
    let text = item.text.as_ref()?;
    if item.what == InboxKind::Questions {
        return Some(line(text));
    }
    let publisher = item.publisher.as_ref()?;
    let values =
        args!["name" => &publisher.name, "text" => quoted(language, text, QUOTE_CHARS_MAX)];
    Some(language.text(&format!("notice-{}", item.what.name()), &values))
}

/// Says in one sentence what has happened to an entry or its publisher.
fn event(language: Language, item: &InboxItem) -> String {
    // Depending on the kind of item, the reason is a source or a day.
    let reason = item.reason.as_deref().unwrap_or_default();
    let name = item
        .publisher
        .as_ref()
        .map(|publisher| line(&publisher.name));
    let values = args![
        "name" => name.unwrap_or_default(),
        "ref" => &item.reference,
        "entry" => entry_name(language, item.title.as_ref(), &item.reference),
        "source" => reason,
        "day" => reason.parse::<Day>().map(|date| day(language, date)).unwrap_or_default(),
    ];
    language.text(&format!("notice-{}", item.what.name()), &values)
}

/// Lists the email addresses of the other users of an entry.
fn other_users(language: Language, item: &InboxItem) -> String {
    let listed = item.other_users.iter().take(ADDRESSES_MAX);
    let mut mailboxes: Vec<String> = listed.map(line).collect();
    if item.other_users.len() > ADDRESSES_MAX {
        mailboxes.push("…".to_owned());
    }
    if mailboxes.is_empty() {
        language.say("other-users-none")
    } else {
        language.text("other-users", &args!["mailboxes" => mailboxes.join(", ")])
    }
}

/// Says how many further messages from the same county are hidden, if any.
pub fn held_back(language: Language, item: &InboxItem) -> Option<String> {
    if item.more == 0 {
        return None;
    }
    let publisher = item.publisher.as_ref()?;
    let args = args!["count" => item.more, "name" => &publisher.name];
    Some(language.text("inbox-held-back", &args))
}

pub fn badges(language: Language, hit: &SearchHit) -> impl Iterator<Item = String> {
    let entry = &hit.entry;
    let mut badges = Vec::new();
    if entry.freshness != Freshness::Current || entry.recalled {
        badges.push(labels::freshness(language, entry));
    }
    badges.extend(unsupported_badge(language, hit));
    if entry.state == Some(State::Planned) {
        badges.push(language.say("badge-unfinished"));
    }
    if entry.adopters != AdoptionCounts::default() {
        badges.push(adopters::usage_summary(language, entry.adopters, &[]));
    }
    badges.into_iter()
}

/// Returns the badge for an entry that is recalled, discontinued or out of date.
pub fn warning_badge(language: Language, entry: &Entry) -> Option<String> {
    if entry.freshness != Freshness::Current || entry.recalled {
        return Some(labels::freshness(language, entry));
    }
    (entry.state == Some(State::Discontinued)).then(|| language.say("inbox-what-discontinued"))
}

/// Returns the badge for a hit that is discontinued or no longer maintained.
pub fn unsupported_badge(language: Language, hit: &SearchHit) -> Option<String> {
    if hit.entry.state == Some(State::Discontinued) {
        return Some(language.say("inbox-what-discontinued"));
    }
    hit.usage
        .maintenance_ended
        .then(|| language.say("inbox-what-maintenance_ended"))
}

/// Returns why an adopted entry is no longer offered.
pub fn provider_state(language: Language, item: &AdoptionItem) -> Option<String> {
    Some(language.say(match item.provider_state.as_deref()? {
        "blocked" => "inbox-what-blocked",
        "recalled" => "freshness-recalled",
        "not_admitted" => "provider-not_admitted",
        "withdrawn" => "freshness-withdrawn",
        "discontinued" => "inbox-what-discontinued",
        _ => return None,
    }))
}

/// Returns a warning badge if the publisher of an adopted entry is inactive.
pub fn silence_badge(language: Language, item: &AdoptionItem) -> Option<String> {
    item.silent_since
        .map(|_| language.say("inbox-what-publisher_silent"))
}
