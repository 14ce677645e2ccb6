//! Leads references from a county's earlier identity to its current one.

use std::collections::BTreeMap;

use kreisnetz_entries::EntryKey;
use kreisnetz_entries::entry::EntryRef;
use kreisnetz_identity::{Ags, PublisherId};

use super::{KnownPublisher, MembershipView};

#[derive(Clone, Copy)]
pub(super) struct Resolver<'a> {
    /// Without a membership, no reference is redirected.
    pub(super) membership: Option<&'a MembershipView>,
    pub(super) publishers: &'a BTreeMap<PublisherId, KnownPublisher>,
}

impl Resolver<'_> {
    pub(super) fn resolve(self, reference: &EntryRef) -> EntryKey {
        let publisher = self.current_identity(reference.publisher(), reference.ags());
        EntryKey::new(publisher, reference.slug().clone())
    }

    /// Whether references to `publisher` stay as they are.
    pub(super) fn is_current(self, publisher: &PublisherId) -> bool {
        self.membership
            .is_none_or(|membership| membership.is_member_or_own(publisher))
    }

    /// Returns the current identity of `publisher`. For a non-member, this is the member with the
    /// same AGS, if there is exactly one.
    ///
    /// `ags` supplies the AGS if the publisher's identity is not stored.
    pub(super) fn current_identity(self, publisher: PublisherId, ags: Option<Ags>) -> PublisherId {
        let Some(membership) = self.membership else {
            return publisher;
        };
        if membership.is_member_or_own(&publisher) {
            return publisher;
        }

        let known = self.publishers.get(&publisher);
        let members = known
            .map_or(ags, |known| known.identity.ags())
            .map(|ags| membership.admission.with_ags(ags));
        match members {
            Some([only]) => *only,
            _ => publisher,
        }
    }
}
