//! Text for an entry's state, warnings and signature.

use kreisnetz_entries::vocabulary::{STAGE, STATE};

use super::{Fact, labels};
use kreisnetz_api::i18n::{Language, args, size, utc_day};
use kreisnetz_api::{Admission, Freshness, ShowData, terminal};

/// Returns the label of an entry's state, for use inside a sentence.
pub fn state(language: Language, entry: &kreisnetz_api::Entry) -> Option<String> {
    let state = entry
        .state
        .map(|state| labels::inline(&STATE, language, state.value()));
    state.or(entry
        .stage
        .map(|stage| labels::inline(&STAGE, language, stage.value())))
}

/// Returns the warnings to show for an entry, such as a recall.
pub fn warnings(language: Language, data: &ShowData) -> Vec<String> {
    let mut warnings = Vec::new();
    if data.entry.freshness == Freshness::Withdrawn {
        let key = if data.entry.recalled {
            "show-recalled"
        } else {
            "show-withdrawn"
        };
        warnings.push(language.say(key));
    }
    warnings.extend(super::recalls::beside_entry(language, data).map(|(text, _)| text));
    let publisher = &data.entry.publisher;
    if matches!(publisher.admission, Admission::Pending | Admission::Blocked) {
        warnings.push(language.text("view-not-admitted", &args!["name" => &publisher.name]));
    }
    warnings.extend(age_warnings(language, &data.entry));
    if let Some(copies) = data.copies
        && copies.confirmed == 0
        && data
            .entry
            .files
            .is_some_and(|files| files.held_bytes < files.bytes)
    {
        warnings.push(language.text(
            "show-no-copy",
            &args!["day" => utc_day(language, copies.checked)],
        ));
    }
    if is_altered(data) {
        warnings.push(language.say("show-altered"));
    }
    warnings
}

/// Returns warnings if the entry is old or expired, or if its publisher is inactive.
pub fn age_warnings(language: Language, entry: &kreisnetz_api::Entry) -> Vec<String> {
    let dated = |key, at| language.text(key, &args!["day" => utc_day(language, at)]);
    let age = match entry.freshness {
        Freshness::Unchanged => Some(dated("freshness-unchanged", entry.updated)),
        Freshness::Expired => Some(language.say("show-expired")),
        Freshness::Current | Freshness::Silent | Freshness::Withdrawn => None,
    };
    let silence = entry.silent_since.map(|since| dated("show-silent", since));
    silence.into_iter().chain(age).collect()
}

/// Returns a `REFERENCE: note` line for each entry that may be outdated.
pub fn age_notes(language: Language, entries: &[kreisnetz_api::Entry]) -> Vec<String> {
    let outdated = entries
        .iter()
        .filter(|entry| !matches!(entry.freshness, Freshness::Current | Freshness::Withdrawn));
    outdated
        .map(|entry| {
            let note = labels::freshness(language, entry);
            format!("{}: {note}", terminal::line(&entry.reference))
        })
        .collect()
}

/// Formats the number of confirmed copies of the entry's files.
pub fn copies(language: Language, data: &ShowData) -> String {
    data.copies.map_or_else(
        || language.say("show-copies-unknown"),
        |copies| {
            let day = utc_day(language, copies.checked);
            language.text(
                "show-copies",
                &args!["count" => copies.confirmed, "day" => day],
            )
        },
    )
}

/// Describes an entry's files: their number and their total size.
pub fn files(language: Language, data: &ShowData) -> Option<Fact> {
    let files = data.entry.files?;
    let args = args!["count" => files.count, "size" => size(language, files.bytes)];
    let text = language.text("show-files-known", &args);
    Some(Fact::new(language, "show-files", text))
}

/// Says who has signed an entry, and why that signature counts.
pub fn signature(language: Language, data: &ShowData) -> Vec<Fact> {
    let mut facts = vec![Fact::new(
        language,
        "show-signed",
        signature_text(language, data),
    )];
    facts.extend(trust_chain(language, &data.trust));
    facts.retain(|fact| !fact.text.is_empty());
    facts
}

fn signature_text(language: Language, data: &ShowData) -> String {
    let head = &data.signed;
    let args = args![
        "name" => &data.entry.publisher.name,
        "seq" => head.seq.to_string(),
        "day" => utc_day(language, head.issued),
    ];
    language.text("show-signature", &args)
}

fn trust_chain(language: Language, trust: &kreisnetz_api::TrustChain) -> [Fact; 4] {
    let key: String = trust.signing_key.chars().take(16).collect();
    let key = language.text(
        "show-key-value",
        &args!["key" => key, "digits" => &trust.check_digits],
    );
    let basis = language.text("show-member-value", &args!["basis" => &trust.basis]);
    let vouchers: Vec<String> = trust.vouchers.iter().map(labels::publisher).collect();
    let charter = language.text(
        "show-charter-value",
        &args!["version" => trust.charter_version, "digits" => &trust.charter_check_digits],
    );
    [
        ("show-key", key),
        ("show-member", basis),
        ("show-vouchers", vouchers.join(", ")),
        ("status-charter", charter),
    ]
    .map(|(name, text)| Fact::new(language, name, text))
}

/// Whether sanitising changes any of the entry's texts.
fn is_altered(data: &ShowData) -> bool {
    let entry = &data.entry;
    let mut texts = vec![
        Some(&entry.title),
        entry.summary.as_ref(),
        entry.version.as_ref(),
        entry.licence.as_ref(),
        data.description.as_ref(),
    ];
    texts.extend(data.links.iter().map(|link| Some(&link.url)));
    texts
        .into_iter()
        .flatten()
        .any(|text| terminal::is_altered(text.as_untrusted()))
}
