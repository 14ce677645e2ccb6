//! Text for the versions of a charter and their changes.

use std::collections::BTreeSet;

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
    let values = args![
        "version" => notice.version,
        "digits" => &notice.check_digits,
        "signers" => notice.signed.len(),
        "signed" => names(&notice.signed),
    ];
    let opening = language.text(&format!("notice-{}", kind.name()), &values);
    if kind == InboxKind::RivalCharter {
        return opening;
    }

    // Pages and mails turn the line breaks into spaces, so the lines need punctuation too.
    let changes = summarise(language, &notice.changes).join(";\n");
    let advice = language.say("notice-charter-advice");
    format!("{opening}\n{changes}.\n{advice}")
}

/// Returns a line for each of the most important changes. Addresses are left to `charter`.
fn summarise(language: Language, changes: &[CharterChange]) -> Vec<String> {
    // No number of blocks may push a change of the trustees out of the message.
    let mut changes: Vec<_> = changes.iter().collect();
    changes.sort_by_key(|change| !change.kind.starts_with("trustee"));

    let mut lines = Vec::new();
    let mut readdressed = BTreeSet::new();
    for one in changes {
        match &one.party {
            Some(party) if one.kind.starts_with("address") => {
                if readdressed.insert(&party.id) {
                    let party = args!["party" => name(party)];
                    lines.push(language.text("notice-charter-address", &party));
                }
            }
            _ => lines.push(change(language, one)),
        }
    }

    if lines.len() > CHANGES_MAX {
        let more = args!["count" => lines.len() - CHANGES_MAX];
        lines.truncate(CHANGES_MAX);
        lines.push(language.text("notice-charter-more", &more));
    }
    lines
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn notice_has_a_line_for_each_change_and_no_addresses() {
        let changed = |kind: &str| CharterChange {
            kind: kind.to_owned(),
            party: Some(CharterParty {
                id: "celle".to_owned(),
                check_digits: "1234".to_owned(),
                publisher: None,
            }),
            value: Some("/ip4/192.0.2.1/tcp/4480".to_owned()),
        };
        let kinds = ["address_removed", "address_added", "trustee_added"];
        let version = CharterNotice {
            version: 2,
            check_digits: "5678".to_owned(),
            signed: Vec::new(),
            changes: kinds.map(changed).into(),
        };

        let text = notice(Language::English, InboxKind::Charter, &version);
        let lines: Vec<_> = text.lines().collect();
        assert_eq!(
            lines[1..3],
            ["+ trustee: celle · 1234;", "addresses of celle updated."]
        );
    }
}
