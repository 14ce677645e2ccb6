//! Text for recalls and releases.

use kreisnetz_api::i18n::{Language, Message, Value, msg};
use kreisnetz_api::{
    InboxEvent, InboxItem, InboxKind, RecallInfo, ReleaseInfo, ReleaseLabel, ReleaseState, ShowData,
};
use kreisnetz_api::{Unresolved, UntrustedText, terminal};
use kreisnetz_entries::markdown;
use kreisnetz_entries::text::shorten;

use super::text::{capitalize, entry_name, join_nonempty, line, quoted};

/// Maximum length of a recall's reason. Equals the limit in the schema.
const REASON_CHARS_MAX: usize = 500;
/// Maximum number of releases that a sentence names.
const NAMED_MAX: usize = 10;
const NOTES_CHARS_MAX: usize = 200;

/// Returns the notices to show next to an entry: our open warnings, and the recalls of its release.
/// Each comes with a flag that is `false` for an all-clear.
pub fn beside_entry(language: Language, data: &ShowData) -> impl Iterator<Item = (String, bool)> {
    let warnings = data.unresolved.iter().filter_map(move |item| {
        let text = warning(language, item, None)?;
        if item.reference == data.entry.reference {
            return Some((text, true));
        }
        let base = entry_name(language, item.title.as_ref(), &item.reference);
        let link = language.say(msg!("recall-of-base", entry = base));
        Some((format!("{link} {text}"), true))
    });

    let is_new = |recall: &&RecallInfo| {
        data.unresolved
            .iter()
            .all(|item| item.event.recall() != Some(recall))
    };
    let recalls = data.recalls.iter().filter(is_new);
    warnings.chain(recalls.map(move |recall| (text(language, recall), recall.all_clear.is_none())))
}

/// Describes the recalls that [`beside_entry`] leaves out.
pub fn of_other_releases(language: Language, data: &ShowData) -> impl Iterator<Item = String> {
    let others = data.other_recalls.iter().filter(|recall| {
        data.unresolved
            .iter()
            .all(|item| item.event.recall() != Some(recall))
    });
    let mut releases = data.releases.iter();
    let offer = releases.find(|release| release.state == ReleaseState::Offered);
    others.map(move |recall| {
        let offer = offer.filter(|_| recall.all_clear.is_none());
        let offer = offer.map(|offer| msg!("recall-offer", release = offer.label.name()));
        let offer = offer.map(|message| language.say(message));
        join_nonempty([Some(text(language, recall)), offer], " · ")
    })
}

/// Describes a recall, or its all-clear.
pub fn text(language: Language, recall: &RecallInfo) -> String {
    let entry = entry_name(language, recall.title.as_ref(), &recall.reference);
    sentence(language, recall, &entry)
}

/// Describes what has happened to a release that we have, if `item` is about that. `event` is what an adopter is told about an
/// erasure or a block.
pub(crate) fn warning(
    language: Language,
    item: &InboxItem,
    event: Option<String>,
) -> Option<String> {
    if item.unresolved.is_none() && item.browser_downloads.is_empty() {
        return None;
    }
    let entry = entry_name(language, item.title.as_ref(), &item.reference);

    let mut sentences = vec![match (item.event.recall(), item.what()) {
        (Some(recall), _) => describe(language, recall, &entry),
        (None, InboxKind::Withdrawn) => {
            event.unwrap_or_else(|| language.say(msg!("recall-erased", entry)))
        }
        (None, InboxKind::Blocked) => {
            event.unwrap_or_else(|| language.say(msg!("recall-blocked", entry)))
        }
        (None, InboxKind::Unavailable) => language.say(msg!("notice-unavailable", entry)),
        (None, InboxKind::Unlisted) => {
            let name = item
                .publisher
                .as_ref()
                .map(|publisher| line(&publisher.name))
                .unwrap_or_default();
            language.say(match item.event {
                InboxEvent::Unlisted { has_new_keys: true } => msg!("recall-disowned", name, entry),
                _ => msg!("recall-unlisted", name, entry),
            })
        }
        (None, _) => language.say(msg!("recall-vanished", entry)),
    }];
    if let Some(unresolved) = &item.unresolved {
        sentences.extend(open_warning(language, item, unresolved, &entry));
    }
    sentences.extend(browser_downloads(language, item));
    sentences.extend(dependents(language, item));
    if item.unresolved.is_none() && item.what() == InboxKind::Withdrawn {
        sentences.push(language.say(msg!("recall-delete-downloads")));
    }
    Some(sentences.join(" "))
}

/// Says whether the cause of a warning still applies, and which of our releases it concerns.
fn open_warning(
    language: Language,
    item: &InboxItem,
    unresolved: &Unresolved,
    entry: &str,
) -> Vec<String> {
    let mut sentences = Vec::new();
    match item.event.recall() {
        Some(recall) if recall.all_clear.is_some() => {
            sentences.push(sentence(language, recall, entry));
            sentences.push(language.say(msg!("recall-confirm")));
        }
        None if item.what() == InboxKind::Recall => {}
        _ if !unresolved.is_in_force => sentences.push(language.say(msg!("recall-reversed"))),
        _ => {}
    }

    let (named, others): (Vec<_>, Vec<_>) = unresolved.releases.iter().partition(|release| {
        item.event
            .recall()
            .is_none_or(|recall| recall.names(release))
    });
    if !named.is_empty() {
        let versions = Value::list(named.into_iter().map(ReleaseLabel::name));
        sentences.push(language.say(msg!("recall-unresolved", versions)));
    }
    if !others.is_empty() {
        let versions = Value::list(others.into_iter().map(ReleaseLabel::name));
        sentences.push(language.say(msg!("recall-unresolved-unnamed", versions)));
    }
    sentences
}

fn browser_downloads(language: Language, item: &InboxItem) -> impl Iterator<Item = String> {
    item.browser_downloads.iter().map(move |download| {
        let day = download.day;
        let message = if download.release.is_known() {
            msg!("recall-in-browser", release = download.release.name(), day)
        } else {
            msg!("recall-in-browser-files", day)
        };
        capitalize(&language.say(message))
    })
}

/// Returns how to end the open warning of `item`, if it has one.
pub fn steps(item: &InboxItem) -> Option<Message> {
    item.unresolved.as_ref()?;
    let affected = item.affected()?;
    Some(if has_fix(item) {
        msg!("recall-steps", ref = item.reference, affected)
    } else {
        msg!("recall-steps-no-fix", affected)
    })
}

/// Whether a release is on offer that can replace those of the open warning `item`.
pub fn has_fix(item: &InboxItem) -> bool {
    let unresolved = item.unresolved.as_ref();
    // After a block or a lapse, nothing from that publisher is known to be a fix.
    unresolved.is_some_and(|open| open.offered.is_some())
        && !matches!(item.what(), InboxKind::Blocked | InboxKind::Unavailable)
}

/// Returns the affected versions and a short text for a row that already names the entry. `None`
/// unless `item` is an open warning about versions that a recall in force names.
pub fn in_row(language: Language, item: &InboxItem) -> Option<(String, String)> {
    let unresolved = item.unresolved.as_ref().filter(|open| open.is_in_force)?;
    let recall = item
        .event
        .recall()
        .filter(|recall| recall.all_clear.is_none())?;
    if !unresolved
        .releases
        .iter()
        .all(|release| recall.names(release))
    {
        return None;
    }
    let names = unique_versions(&unresolved.releases)?;

    let is_used = matches!(&unresolved.releases[..], [only] if only.version == item.version_before);
    let held = if is_used {
        msg!("recall-row-used")
    } else {
        msg!("recall-row-saved", count = names.len())
    };
    let mut ours = vec![language.say(held)];
    if let Some(release) = &unresolved.offered {
        let version = short_name(language, release);
        ours.push(language.say(msg!("recall-row-offered", version)));
    }

    let reason = &recall.reason;
    let is_sentence = reason.as_untrusted().trim_end().ends_with(['.', '!', '?']);
    let stop = if is_sentence { "" } else { "." };
    let reason = quoted(language, reason, REASON_CHARS_MAX);
    let mut sentences = vec![format!("{reason}{stop} {}.", ours.join("; "))];
    sentences.extend(browser_downloads(language, item));
    sentences.extend(dependents(language, item));
    Some((names.join(", "), sentences.join(" ")))
}

/// Names a release in a list, where its version needs no further word.
pub fn short_name(language: Language, release: &ReleaseLabel) -> String {
    release
        .unique_version()
        .map_or_else(|| language.say(release.name()), line)
}

/// Returns the date and the state of a release, for the line after its name.
pub fn release_facts(language: Language, release: &ReleaseInfo) -> Vec<String> {
    let mut facts = Vec::new();
    if release.label.version.is_some()
        && let Some(day) = release.label.released
    {
        facts.push(language.say(msg!("show-release-date", day)));
    }
    let version = release.label.version.as_ref();
    let is_preliminary = release.state == kreisnetz_api::ReleaseState::Aside
        && version.is_some_and(|version| {
            kreisnetz_entries::release::is_pre_release(version.as_untrusted())
        });
    facts.push(language.say(if is_preliminary {
        msg!("show-release-preliminary")
    } else {
        release.state.label()
    }));
    if release.is_adopted {
        facts.push(language.say(msg!("show-release-ours")));
    }
    facts
}

fn unique_versions(releases: &[ReleaseLabel]) -> Option<Vec<String>> {
    releases
        .iter()
        .map(|release| release.unique_version().map(line))
        .collect()
}

/// Appends "(recalled)" to the name of a solution if it is recalled.
pub fn marked(language: Language, name: String, is_recalled: bool) -> String {
    if is_recalled {
        language.say(msg!("recall-marked", name))
    } else {
        name
    }
}

/// Formats a message about a recall. Returns `None` for other messages.
pub fn message(language: Language, item: &InboxItem) -> Option<String> {
    let entry = entry_name(language, item.title.as_ref(), &item.reference);
    let recall = item.event.recall()?;
    let advice = match item.what() {
        InboxKind::RecallOther => Some(msg!("recall-other")),
        InboxKind::Recall => Some(msg!("recall-check")),
        _ => None,
    };
    let ours = advice.map(|advice| language.say(advice));
    let sentence = sentence(language, recall, &entry);
    Some(join_nonempty(
        [Some(sentence), dependents(language, item), ours],
        " ",
    ))
}

/// Names the services and variants through which a recall concerns us.
fn dependents(language: Language, item: &InboxItem) -> Option<String> {
    if item.dependents.is_empty() || item.what() == InboxKind::AllClear {
        return None;
    }
    let named = item.dependents.iter().take(NAMED_MAX);
    let names = named.map(|one| entry_name(language, one.title.as_ref(), &one.reference));
    let count = item.dependents.len();
    Some(language.say(msg!("recall-dependents", count, names = Value::list(names))))
}

/// Formats the release notes of a message about a new version.
pub fn release_notes(language: Language, item: &InboxItem) -> Option<String> {
    let InboxEvent::NewVersion {
        version_after,
        release_notes,
    } = &item.event
    else {
        return None;
    };
    let notes = notes_excerpt(release_notes.as_ref()?);
    let name = item
        .publisher
        .as_ref()
        .map(|publisher| line(&publisher.name));
    Some(language.say(msg!(
        "notice-release",
        entry = entry_name(language, item.title.as_ref(), &item.reference),
        name = name.unwrap_or_default(),
        version = version_after.as_ref().map(line).unwrap_or_default(),
        notes = quoted(language, &notes.as_str().into(), NOTES_CHARS_MAX)
    )))
}

/// Returns the beginning of release notes, as text.
pub fn notes_excerpt(notes: &UntrustedText) -> String {
    let text = markdown::as_one_line(notes.as_untrusted());
    shorten(&terminal::line(&text), NOTES_CHARS_MAX)
}

fn sentence(language: Language, recall: &RecallInfo, entry: &str) -> String {
    let Some(all_clear) = &recall.all_clear else {
        return describe(language, recall, entry);
    };
    language.say(msg!(
        "recall-cleared",
        entry,
        versions = versions(language, recall),
        day = all_clear.day,
        text = quoted(language, &all_clear.text, REASON_CHARS_MAX)
    ))
}

fn describe(language: Language, recall: &RecallInfo, entry: &str) -> String {
    let reason = quoted(language, &recall.reason, REASON_CHARS_MAX);
    language.say(msg!(
        "recall-text",
        entry,
        name = recall.by,
        versions = versions(language, recall),
        day = recall.day,
        reason
    ))
}

fn versions(language: Language, recall: &RecallInfo) -> String {
    if recall.releases.is_empty() {
        return language.say(msg!("recall-no-release"));
    }
    let (named, others) = recall
        .releases
        .split_at(recall.releases.len().min(NAMED_MAX));
    let names = match unique_versions(named) {
        Some(names) => language.say(msg!(
            "recall-versions",
            count = names.len(),
            versions = names.join(", ")
        )),
        None => join_nonempty(
            named.iter().map(|release| language.say(release.name())),
            ", ",
        ),
    };
    if others.is_empty() {
        names
    } else {
        format!("{names}, …")
    }
}
