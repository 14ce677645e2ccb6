//! Inbox messages about the charter: one for each new version.

use kreisnetz_api::InboxEvent;
use kreisnetz_api::InboxRef;
use kreisnetz_api::i18n::SuggestedCommand;
use kreisnetz_api::{CharterNotice, InboxItem, midnight};
use kreisnetz_catalog::Charter;

use super::report::NameResolver;
use crate::QueryView;

/// Number of the latest versions that have a message.
const VERSIONS_MAX: usize = 20;

impl QueryView {
    pub(crate) fn charter_messages(&self) -> Vec<InboxItem> {
        let chain = &self.membership.charter;
        let mut items = Vec::new();
        for version in chain.versions().rev().take(VERSIONS_MAX) {
            if version.predecessor().is_some() {
                items.push(self.charter_message(version));
            }
        }
        items
    }

    fn charter_message(&self, version: &Charter) -> InboxItem {
        let key = version.digest().to_string();
        // A charter has no date.
        let at = midnight(self.today());
        let event = InboxEvent::Charter {
            charter_version: version.number(),
            charter: None,
        };
        InboxItem {
            next: SuggestedCommand::new(["help", "charter"]),
            ..self.message(event, InboxRef::Other("charter".to_owned()), None, at, &key)
        }
    }

    /// Describes the version `number`.
    pub(crate) fn charter_notice(&self, number: u64) -> Option<CharterNotice> {
        let chain = &self.membership.charter;
        let numbered = |number: u64| chain.versions().find(|held| held.number() == number);
        let version = numbered(number)?;

        let names = NameResolver::new(&self.derived, &self.membership, &[]);
        let mut notice = CharterNotice {
            version: number,
            check_digits: version.check_digits().to_string(),
            signed: Vec::new(),
            changes: Vec::new(),
        };
        if let Some(predecessor) = numbered(number - 1) {
            let signers = version.signers(predecessor);
            notice.signed = signers.into_iter().map(|id| names.party(id)).collect();
            notice.changes = names.changes(predecessor, version);
        }
        Some(notice)
    }
}
