//! Text for the versions of a charter and their changes.

use std::collections::BTreeSet;

use kreisnetz_api::i18n::{Language, Value, msg};
use kreisnetz_api::{CharterChange, CharterChangeKind, CharterNotice, CharterParty};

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
    let describe = if change.kind.is_about_address() {
        name
    } else {
        name_with_digits
    };
    describe_change(language, change, describe)
}

/// Like [`change`], but also says who vouches for a newly listed member.
pub fn change_with_vouchers(language: Language, described: &CharterChange) -> String {
    let change = change(language, described);
    if described.vouchers.is_empty() {
        return change;
    }
    let vouchers = Value::list(described.vouchers.iter().map(|voucher| &voucher.slug));
    language.say(msg!("charter-change-vouched", change, vouchers))
}

fn describe_change(
    language: Language,
    change: &CharterChange,
    describe: fn(&CharterParty) -> String,
) -> String {
    let party = change.party.as_ref().map(describe).unwrap_or_default();
    let value = change.value.as_deref().unwrap_or_default();
    language.say(match change.kind {
        CharterChangeKind::Name => msg!("charter-change-name", value),
        CharterChangeKind::TrusteeAdded => msg!("charter-change-trustee_added", party),
        CharterChangeKind::TrusteeRemoved => msg!("charter-change-trustee_removed", party),
        CharterChangeKind::AddressAdded => msg!("charter-change-address_added", party, value),
        CharterChangeKind::AddressRemoved => msg!("charter-change-address_removed", party, value),
        CharterChangeKind::StartAdded => msg!("charter-change-start_added", party),
        CharterChangeKind::StartDropped => msg!("charter-change-start_dropped", party),
        CharterChangeKind::Blocked => msg!("charter-change-blocked", party),
        CharterChangeKind::Unblocked => msg!("charter-change-unblocked", party),
        CharterChangeKind::EntryBlocked => msg!("charter-change-entry_blocked", party, value),
        CharterChangeKind::EntryUnblocked => msg!("charter-change-entry_unblocked", party, value),
    })
}

/// Says who has signed a version of the charter, and what it changes.
pub(super) fn notice(language: Language, notice: &CharterNotice) -> String {
    let version = notice.version;
    let digits = &notice.check_digits;
    let signed = names(&notice.signed);
    let signers = notice.signed.len();
    let opening = language.say(msg!("notice-charter", version, digits, signers, signed));

    // Pages and mails turn the line breaks into spaces, so the lines need punctuation too.
    let changes = summarise(language, &notice.changes).join(";\n");
    let advice = language.say(msg!("notice-charter-advice"));
    format!("{opening}\n{changes}.\n{advice}")
}

/// Names the most important change of a version, and counts the others.
pub fn main_change(language: Language, notice: &CharterNotice) -> String {
    let change = match notice.changes.iter().min_by_key(|change| rank(change)) {
        Some(CharterChange {
            kind,
            party: Some(party),
            ..
        }) if kind.is_about_address() => {
            language.say(msg!("notice-charter-address", party = name(party)))
        }
        Some(change) => describe_change(language, change, name),
        None => String::new(),
    };
    match notice.changes.len().saturating_sub(1) {
        0 => change,
        count => language.say(msg!("inbox-charter-others", change, count)),
    }
}

/// Orders changes by importance. No number of blocks or members may hide a change of the trustees.
fn rank(change: &CharterChange) -> (bool, bool, bool) {
    (
        change.kind.is_about_address(),
        !change.kind.is_about_trustee(),
        change.kind == CharterChangeKind::StartAdded,
    )
}

/// Returns a line for each of the most important changes. Addresses are left to `charter`.
fn summarise(language: Language, changes: &[CharterChange]) -> Vec<String> {
    let mut changes: Vec<_> = changes.iter().collect();
    changes.sort_by_key(|change| rank(change));

    let mut lines = Vec::new();
    let mut readdressed = BTreeSet::new();
    for one in changes {
        match &one.party {
            Some(party) if one.kind.is_about_address() => {
                if readdressed.insert(&party.id) {
                    lines.push(language.say(msg!("notice-charter-address", party = name(party))));
                }
            }
            _ => lines.push(change(language, one)),
        }
    }

    if lines.len() > CHANGES_MAX {
        let count = lines.len() - CHANGES_MAX;
        lines.truncate(CHANGES_MAX);
        lines.push(language.say(msg!("notice-charter-more", count)));
    }
    lines
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn notice_has_a_line_for_each_change_and_no_addresses() {
        let changed = |kind| CharterChange {
            kind,
            party: Some(CharterParty {
                id: "celle".to_owned(),
                check_digits: "1234".to_owned(),
                publisher: None,
            }),
            value: Some("/ip4/192.0.2.1/tcp/4480".to_owned()),
            vouchers: Vec::new(),
        };
        let kinds = [
            CharterChangeKind::AddressRemoved,
            CharterChangeKind::AddressAdded,
            CharterChangeKind::TrusteeAdded,
        ];
        let version = CharterNotice {
            version: 2,
            check_digits: "5678".to_owned(),
            signed: Vec::new(),
            changes: kinds.map(changed).into(),
        };

        let text = notice(Language::English, &version);
        let lines: Vec<_> = text.lines().collect();
        assert_eq!(
            lines[1..3],
            ["+ trustee: celle · 1234;", "addresses of celle updated."]
        );
    }
}
