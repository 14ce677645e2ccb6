//! Decides which entries are erased or blocked.

use std::collections::BTreeSet;

use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_catalog::BLOCKED_REASON;
use kreisnetz_identity::PublisherId;
use kreisnetz_store::Reader;

use super::{Derived, MembershipView, Subject};
use kreisnetz_home::store::read_failure;

/// How long the files and drafts of a removed entry are kept for recovery.
pub const GRACE_SECONDS: u64 = kreisnetz_store::QUARANTINE_SECONDS;

/// Whether withdrawing an entry with this `reason` also erases its content.
pub fn is_erasure(reason: &str) -> bool {
    matches!(reason, "personal-data" | "legal")
}

/// Whether withdrawing an entry for this `reason` also deletes its stored content.
pub fn is_deletion(reason: &str) -> bool {
    is_erasure(reason) || reason == BLOCKED_REASON
}

/// Whether an entry has been erased by its publisher. An erasure made under a newer identity of the
/// publisher also counts.
pub fn is_erased(reader: &Reader, (publisher, slug): &Subject) -> Result<bool, Failure> {
    let leaf = reader.leaf(publisher, slug).map_err(read_failure)?;
    Ok(leaf.is_some_and(|leaf| leaf.is_erased())
        || reader
            .has_inherited_block(publisher, slug)
            .map_err(read_failure)?)
}

impl MembershipView {
    /// Returns the member that has replaced the non-member `publisher`. This is the member with the
    /// same AGS, provided that there is exactly one.
    pub fn replacement(&self, publisher: &PublisherId) -> Option<PublisherId> {
        if self.is_member_or_own(publisher) {
            return None;
        }
        match self
            .admission
            .with_ags(self.register.identity(publisher)?.ags()?)
        {
            [only] => Some(*only),
            _ => None,
        }
    }

    /// Returns the entries that the charter blocks. A block on a member's entry also covers the
    /// same slug under that member's former identities.
    pub fn blocked_entries(&self, derived: &Derived) -> BTreeSet<Subject> {
        let named = &self.charter.blocked_entries;
        let mut blocked = named.clone();
        for former in derived.publishers.keys().filter(|_| !named.is_empty()) {
            if let Some(member) = self.replacement(former) {
                let inherited = named.iter().filter(|(publisher, _)| *publisher == member);
                blocked.extend(inherited.map(|(_, slug)| (*former, slug.clone())));
            }
        }
        blocked
    }

    /// Whether an entry is blocked, either individually or because its whole catalog is.
    ///
    /// Blocking an entry also blocks the same slug under the publisher's former identities. Our own
    /// catalog is never blocked as a whole.
    pub fn blocks(&self, (publisher, slug): &Subject) -> bool {
        let is_named = |publisher: &PublisherId| self.charter.blocks_entry(publisher, slug);
        is_named(publisher)
            || self.blocks_catalog(publisher)
            || self.replacement(publisher).as_ref().is_some_and(is_named)
    }

    pub fn blocks_catalog(&self, publisher: &PublisherId) -> bool {
        *publisher != self.own && self.is_blocked(publisher)
    }

    /// Fails if the entry is blocked. `name` is shown in the error.
    pub fn require_unblocked(&self, subject: &Subject, name: &str) -> Result<(), Failure> {
        if self.blocks_catalog(&subject.0) {
            let publisher = name.split('/').next().unwrap_or(name);
            Err(self.admission_failure(&subject.0, publisher))
        } else if self.blocks(subject) {
            Err(Failure::new(ErrorCode::Blocked)
                .detail("entry")
                .with("ref", name))
        } else {
            Ok(())
        }
    }
}
