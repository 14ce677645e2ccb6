//! Text for recalls and releases.

use kreisnetz_api::i18n::{Language, args, day};
use kreisnetz_api::{Freshness, InboxItem, InboxKind, RecallInfo, ShowData};

use super::text::{entry_name, join_nonempty, line, quoted};

/// Maximum length of a recall's reason. Equals the limit in the schema.
const REASON_CHARS_MAX: usize = 500;
const NOTES_CHARS_MAX: usize = 400;

/// Returns a description of each recall of an entry, paired with `true` if the recall is
/// still in force.
pub fn of_entry(language: Language, data: &ShowData) -> impl Iterator<Item = (String, bool)> {
    data.recalls.iter().map(move |recall| {
        let entry = entry_name(language, recall.title.as_ref(), &recall.reference);

        let is_in_force = recall.all_clear.is_none();
        let software = (is_in_force && recall.reference != data.entry.reference)
            .then(|| language.text("recall-of-software", &args!["entry" => &entry]));
        let text = join_nonempty([software, Some(sentence(language, recall, &entry))], " ");
        (text, is_in_force)
    })
}

/// Returns the recall notices to show next to an entry. Each comes with a flag that is `true` if
/// the recall is in force.
///
/// Omits a notice that would only repeat that the entry is withdrawn.
pub fn beside_entry(language: Language, data: &ShowData) -> impl Iterator<Item = (String, bool)> {
    let is_repeated = data.entry.freshness == Freshness::Withdrawn
        && data
            .recalls
            .first()
            .is_some_and(|recall| recall.reason.is_none());
    let skipped = if is_repeated { 1 } else { 0 };
    of_entry(language, data).skip(skipped)
}

/// Appends "(recalled)" to the name of a solution if it is recalled.
pub fn marked(language: Language, name: String, is_recalled: bool) -> String {
    if is_recalled {
        language.text("recall-marked", &args!["name" => name])
    } else {
        name
    }
}

/// Formats a message about a recall or about changed files. Returns `None` for other messages.
pub fn message(language: Language, item: &InboxItem) -> Option<String> {
    let version = item.version_before.as_ref().map(line).unwrap_or_default();
    let entry = entry_name(language, item.title.as_ref(), &item.reference);
    let values = args!["entry" => &entry, "version" => &version];
    if item.what == InboxKind::FilesChanged {
        return Some(language.text("notice-files_changed", &values));
    }

    let recall = item.recall.as_ref()?;
    let key = match item.what {
        InboxKind::RecallOther => Some("recall-other"),
        _ if recall.versions.is_empty() || recall.all_clear.is_some() => None,
        _ if version.is_empty() => Some("recall-unknown"),
        _ => Some("recall-affected"),
    };
    let ours = key.map(|key| language.text(key, &values));
    let sentence = sentence(language, recall, &entry);
    Some(join_nonempty([Some(sentence), ours], " "))
}

/// Formats the release notes of a message about a new version.
pub fn release_notes(language: Language, item: &InboxItem) -> Option<String> {
    let name = item
        .publisher
        .as_ref()
        .map(|publisher| line(&publisher.name));
    let values = args![
        "entry" => entry_name(language, item.title.as_ref(), &item.reference),
        "name" => name.unwrap_or_default(),
        "version" => item.version_after.as_ref().map(line).unwrap_or_default(),
        "notes" => quoted(language, item.release_notes.as_ref()?, NOTES_CHARS_MAX),
    ];
    Some(language.text("notice-release", &values))
}

fn sentence(language: Language, recall: &RecallInfo, entry: &str) -> String {
    let Some(all_clear) = &recall.all_clear else {
        return describe(language, recall, entry);
    };
    let values = args![
        "entry" => entry,
        "versions" => versions(language, recall),
        "day" => day(language, all_clear.day),
        "text" => quoted(language, &all_clear.text, REASON_CHARS_MAX),
    ];
    language.text("recall-cleared", &values)
}

fn describe(language: Language, recall: &RecallInfo, entry: &str) -> String {
    let reason = recall.reason.as_ref().map_or_else(
        || language.say("recall-no-reason"),
        |reason| quoted(language, reason, REASON_CHARS_MAX),
    );
    let values = args![
        "entry" => entry,
        "name" => &recall.by,
        "versions" => versions(language, recall),
        "day" => day(language, recall.day),
        "reason" => reason,
    ];
    language.text("recall-text", &values)
}

fn versions(language: Language, recall: &RecallInfo) -> String {
    let names: Vec<String> = recall.versions.iter().map(line).collect();
    if names.is_empty() {
        return language.say("recall-all-versions");
    }
    let values = args!["count" => names.len(), "versions" => names.join(", ")];
    language.text("recall-versions", &values)
}
