//! Text for notices about the support and succession of adopted entries.

use super::solution;
use super::text::join_nonempty;
use super::text::quoted;
use super::text::{entry_name, line};
use super::{adopters, labels};
use kreisnetz_api::InboxEvent;
use kreisnetz_api::UntrustedText;
use kreisnetz_api::i18n::{Language, Message, msg};
use kreisnetz_api::{
    AdoptionCounts, AdoptionItem, BlockSource, Entry, Freshness, InboxItem, InboxKind,
    ProviderState, SearchHit,
};
use kreisnetz_entries::vocabulary::Stage;
use kreisnetz_entries::vocabulary::State;

/// Maximum number of email addresses in a notice.
const ADDRESSES_MAX: usize = 20;

/// Maximum length of a quoted question or answer.
const QUOTE_CHARS_MAX: usize = 1_200;

/// The reasons for a withdrawal that ask everybody to delete their copies.
const ERASING_REASONS: [&str; 2] = ["legal", "personal-data"];

/// Summarises an inbox item. `about` is the name of the entry concerned.
pub fn summary(language: Language, item: &InboxItem, about: &str) -> String {
    let notice = text(language, item).or_else(|| super::recalls::release_notes(language, item));
    notice.unwrap_or_else(|| language.say(news(language, item, about)))
}

/// Describes an item that has no notice.
fn news(language: Language, item: &InboxItem, about: &str) -> Message {
    let name = publisher_name(item);
    let title = entry_name(language, item.title.as_ref(), &item.reference);
    match item.event {
        InboxEvent::Adoption { stage } => match stage {
            Stage::Interest => msg!("web-news-text-adoption-interest", name, about),
            Stage::Introduction => msg!("web-news-text-adoption-introduction", name, about),
            Stage::Operation => msg!("web-news-text-adoption-operation", name, about),
            Stage::Ended => msg!("web-news-text-adoption-ended", name, about),
        },
        InboxEvent::Answer { .. } => msg!("web-news-text-answer", about, name),
        InboxEvent::NewVersion { .. } => msg!("web-news-text-new_version", name),
        InboxEvent::Offer => msg!("web-news-text-offer", about, name, title),
        InboxEvent::Refused { .. } => msg!("web-news-text-refused"),
        InboxEvent::Report => msg!("web-news-text-report", about, name, title),
        InboxEvent::Request { .. } => msg!("web-news-text-request", about, name, title),
        InboxEvent::Revised => msg!("web-news-text-revised", name),
        InboxEvent::Variant => msg!("web-news-text-variant", about, name, title),
        InboxEvent::Withdrawn { .. } => msg!("web-news-text-withdrawn", name),
        _ => item.what().label(),
    }
}

fn publisher_name(item: &InboxItem) -> String {
    let publisher = item.publisher.as_ref();
    publisher.map_or_else(String::new, |publisher| line(&publisher.name))
}

/// Returns the text of a notice, such as a recall. Returns `None` for other inbox items.
pub fn text(language: Language, item: &InboxItem) -> Option<String> {
    let notice = notice(language, item);
    // The notices speak of an adoption, so they do not explain a warning about a mere download.
    let event = item.about.as_ref().and(notice.clone());
    super::recalls::warning(language, item, event).or(notice)
}

fn notice(language: Language, item: &InboxItem) -> Option<String> {
    if let Some(text) = super::recalls::message(language, item) {
        return Some(text);
    }
    let text = match &item.event {
        InboxEvent::Charter { charter, .. } => super::charter::notice(language, charter.as_ref()?),
        InboxEvent::Questions { text, .. } => line(text),
        _ => language.say(event(language, item)?),
    };
    let others = item
        .event
        .other_users()
        .map(|users| other_users(language, users));
    Some(join_nonempty([Some(text), others], " "))
}

/// Says what has happened to an entry or its publisher, if that deserves a notice.
fn event(language: Language, item: &InboxItem) -> Option<Message> {
    let name = publisher_name(item);
    let entry = entry_name(language, item.title.as_ref(), &item.reference);
    let quote = |text| quoted(language, text, QUOTE_CHARS_MAX);
    Some(match &item.event {
        InboxEvent::Answer { text: Some(text) } => msg!("notice-answer", name, text = quote(text)),
        InboxEvent::Request { text: Some(text) } => {
            msg!("notice-request", name, text = quote(text))
        }
        InboxEvent::EarlierVersion { .. } => msg!("notice-earlier_offer", entry),
        InboxEvent::Superseded { successor, .. } => {
            let successor = solution::with_maker(&successor.title, successor.maker.as_ref());
            msg!("notice-superseded", name, entry, successor)
        }
        InboxEvent::Withdrawn {
            withdrawal_reason: Some(reason),
        } if ERASING_REASONS.contains(&reason.as_str()) => {
            let reason = labels::withdrawal(language, reason);
            msg!("notice-erased", ref = item.reference, reason)
        }
        InboxEvent::Blocked {
            blocked_by: Some(source),
            ..
        } => {
            let block = match source {
                BlockSource::Charter => msg!("notice-blocked-charter", ref = item.reference),
                BlockSource::Policy => msg!("notice-blocked-policy", ref = item.reference),
            };
            msg!("notice-blocked", block)
        }
        InboxEvent::Discontinued { .. } => msg!("notice-discontinued", name, entry),
        InboxEvent::Unavailable { .. } => msg!("notice-unavailable", entry),
        InboxEvent::MaintenanceEnded { last_day: day, .. } => {
            msg!("notice-maintenance_ended", entry, day)
        }
        InboxEvent::MaintenanceEnding { last_day: day, .. } => {
            msg!("notice-maintenance_ending", entry, day)
        }
        InboxEvent::PublisherSilent { last_day: day, .. } => {
            msg!("notice-publisher_silent", name, entry, day)
        }
        InboxEvent::PublisherReturned { last_day: day } => {
            msg!("notice-publisher_returned", name, entry, day)
        }
        InboxEvent::NewIdentity => msg!("notice-new_identity", name, entry),
        _ => return None,
    })
}

/// Lists the email addresses of the other users of an entry.
fn other_users(language: Language, users: &[UntrustedText]) -> String {
    let listed = users.iter().take(ADDRESSES_MAX);
    let mut mailboxes: Vec<String> = listed.map(line).collect();
    if users.len() > ADDRESSES_MAX {
        mailboxes.push("…".to_owned());
    }
    if mailboxes.is_empty() {
        language.say(msg!("other-users-none"))
    } else {
        language.say(msg!("other-users", mailboxes = mailboxes.join(", ")))
    }
}

/// Says how many further messages from the same county are hidden, if any.
pub fn held_back(language: Language, item: &InboxItem) -> Option<String> {
    if item.more == 0 {
        return None;
    }
    let publisher = item.publisher.as_ref()?;
    Some(language.say(msg!(
        "inbox-held-back",
        count = item.more,
        name = publisher.name
    )))
}

pub fn badges(language: Language, hit: &SearchHit) -> impl Iterator<Item = String> {
    let entry = &hit.entry;
    let mut badges = Vec::new();
    if entry.freshness != Freshness::Current || entry.recalled {
        badges.push(labels::freshness(language, entry));
    }
    badges.extend(unsupported_badge(language, hit));
    if entry.state == Some(State::Planned) {
        badges.push(language.say(msg!("badge-unfinished")));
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
    (entry.state == Some(State::Discontinued))
        .then(|| language.say(InboxKind::Discontinued.label()))
}

/// Returns the badge for a hit that is discontinued or no longer maintained.
pub fn unsupported_badge(language: Language, hit: &SearchHit) -> Option<String> {
    if hit.entry.state == Some(State::Discontinued) {
        return Some(language.say(InboxKind::Discontinued.label()));
    }
    hit.usage
        .maintenance_ended
        .then(|| language.say(InboxKind::MaintenanceEnded.label()))
}

/// Returns why an adopted entry is no longer offered.
pub fn provider_state(language: Language, item: &AdoptionItem) -> Option<String> {
    Some(language.say(match item.provider_state? {
        ProviderState::Blocked => InboxKind::Blocked.label(),
        ProviderState::Recalled => msg!("freshness-recalled"),
        ProviderState::NotAdmitted => msg!("provider-not_admitted"),
        ProviderState::Withdrawn => msg!("freshness-withdrawn"),
        ProviderState::Published(State::Discontinued) => InboxKind::Discontinued.label(),
        ProviderState::Published(_) => return None,
    }))
}

/// Returns a warning badge if the publisher of an adopted entry is inactive.
pub fn silence_badge(language: Language, item: &AdoptionItem) -> Option<String> {
    item.silent_since
        .map(|_| language.say(InboxKind::PublisherSilent.label()))
}
