//! Text for the versions of a charter and their changes.

use kreisnetz_api::i18n::{Language, args};
use kreisnetz_api::{CharterChange, CharterNotice, CharterParty, InboxKind};

use super::labels;

/// Maximum number of changes in a message.
const CHANGES_MAX: usize = 10;

pub fn name(party: &CharterParty) -> String {
    let known = party.publisher.as_ref();
    known.map_or_else(|| party.id.clone(), labels::publisher)
}

pub fn names(parties: &[CharterParty]) -> String {
    parties.iter().map(name).collect::<Vec<_>>().join(", ")
}

/// Formats a publisher's name with the check digits of its ID. The digits distinguish identities
/// that claim the same county.
pub fn name_with_digits(party: &CharterParty) -> String {
    format!("{} · {}", name(party), party.check_digits)
}

pub fn change(language: Language, change: &CharterChange) -> String {
    // Omit the check digits for address changes; the trustee list already shows them.
    let describe = if change.kind.starts_with("address") {
        name
    } else {
        name_with_digits
    };
    let values = args![
        "party" => change.party.as_ref().map(describe).unwrap_or_default(),
        "value" => change.value.as_deref().unwrap_or_default(),
    ];
    language.text(&format!("charter-change-{}", change.kind), &values)
}

/// Says who has signed a version of the charter, and what it changes.
pub(super) fn notice(language: Language, kind: InboxKind, notice: &CharterNotice) -> String {
    // No number of blocks may push a change of the trustees out of the message.
    let mut changes: Vec<_> = notice.changes.iter().collect();
    changes.sort_by_key(|change| !change.kind.starts_with("trustee"));
    let shown = changes.iter().take(CHANGES_MAX);
    let shown: Vec<_> = shown.map(|one| change(language, one)).collect();

    let values = args![
        "version" => notice.version,
        "digits" => &notice.check_digits,
        "signers" => notice.signed.len(),
        "signed" => names(&notice.signed),
        "changes" => shown.join("; "),
        "more" => changes.len() - shown.len(),
    ];
    language.text(&format!("notice-{}", kind.name()), &values)
}
