//! Text for an entry's state, warnings and signature.

use kreisnetz_entries::vocabulary::STATE;

use super::{Fact, labels};
use kreisnetz_api::i18n::{Language, Value, msg, utc_day};
use kreisnetz_api::{Admission, Freshness, ShowData, terminal};

/// Returns the label of an entry's state, for use inside a sentence.
pub fn state(language: Language, entry: &kreisnetz_api::Entry) -> Option<String> {
    let state = entry
        .state
        .map(|state| labels::inline(&STATE, language, state.value()));
    state.or(entry
        .stage
        .map(|stage| super::adopters::stage(language, stage, entry.adopts_document, None)))
}

/// Returns the warnings to show for an entry, such as a recall.
pub fn warnings(language: Language, data: &ShowData) -> Vec<String> {
    let mut warnings = Vec::new();
    warnings.extend(super::recalls::beside_entry(language, data).map(|(text, _)| text));
    let publisher = &data.entry.publisher;
    if matches!(publisher.admission, Admission::Pending | Admission::Blocked) {
        warnings.push(language.say(msg!("view-not-admitted", name = publisher.name)));
    }
    warnings.extend(age_warnings(language, &data.entry));
    if is_altered(data) {
        warnings.push(language.say(msg!("show-altered")));
    }
    warnings
}

/// Returns warnings if the entry is old or expired, or if its publisher is inactive.
pub fn age_warnings(language: Language, entry: &kreisnetz_api::Entry) -> Vec<String> {
    let age = match entry.freshness {
        Freshness::Unchanged => Some(language.say(msg!(
            "freshness-unchanged",
            day = utc_day(language, entry.updated)
        ))),
        Freshness::Expired => Some(language.say(msg!("show-expired"))),
        Freshness::Current | Freshness::Silent => None,
    };
    let silence = entry
        .silent_since
        .map(|since| language.say(msg!("show-silent", day = utc_day(language, since))));
    silence.into_iter().chain(age).collect()
}

/// Returns a `REFERENCE: note` line for each entry that may be outdated.
pub fn age_notes(language: Language, entries: &[kreisnetz_api::Entry]) -> Vec<String> {
    let outdated = entries
        .iter()
        .filter(|entry| entry.freshness != Freshness::Current);
    outdated
        .map(|entry| {
            let note = labels::freshness(language, entry);
            format!("{}: {note}", terminal::line(&entry.reference))
        })
        .collect()
}

/// Describes an entry's files: their number and their total size.
pub fn files(language: Language, data: &ShowData) -> Option<Fact> {
    let files = data.entry.files?;
    let text = language.say(msg!(
        "show-files-known",
        count = files.count,
        size = Value::size(files.bytes)
    ));
    Some(Fact::new(language, msg!("show-files"), text))
}

/// Says who has signed an entry, and why that signature counts.
pub fn signature(language: Language, data: &ShowData) -> Vec<Fact> {
    let mut facts = vec![Fact::new(
        language,
        msg!("show-signed"),
        signature_text(language, data),
    )];
    facts.extend(trust_chain(language, &data.trust));
    facts.retain(|fact| !fact.text.is_empty());
    facts
}

fn signature_text(language: Language, data: &ShowData) -> String {
    let head = &data.signed;
    let name = &data.entry.publisher.name;
    let day = utc_day(language, head.issued);
    language.say(msg!("show-signature", name, seq = %head.seq, day))
}

fn trust_chain(language: Language, trust: &kreisnetz_api::TrustChain) -> [Fact; 4] {
    let key: String = trust.signing_key.chars().take(16).collect();
    let key = language.say(msg!("show-key-value", key, digits = trust.check_digits));
    let basis = language.say(trust.basis.label());
    let vouchers: Vec<String> = trust.vouchers.iter().map(labels::publisher).collect();
    let charter = language.say(msg!(
        "show-charter-value",
        version = trust.charter_version,
        digits = trust.charter_check_digits
    ));
    [
        (msg!("show-key"), key),
        (msg!("show-member"), basis),
        (msg!("show-vouchers"), vouchers.join(", ")),
        (msg!("status-charter"), charter),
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
