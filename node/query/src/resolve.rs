//! Looks up what a user wants to see. The rules are those of [`Scope::Browse`].

use kreisnetz_api::failure::Failure;
use kreisnetz_entries::entry::EntryRef;
use kreisnetz_entries::reference::EntryName;
use kreisnetz_replica::derived::KnownPublisher;
use kreisnetz_replica::{LiveEntry, Resolved, Scope, naming_failure};

use crate::QueryView;

impl QueryView {
    /// Resolves the name of a member, or the id of any publisher.
    pub(crate) fn publisher(&self, name: &str) -> Result<&KnownPublisher, Failure> {
        let known = self.any_publisher(name)?;
        let id = known.identity.publisher();
        if self.membership.is_member_or_own(&id) || name.parse() == Ok(id) {
            return Ok(known);
        }
        Err(self.admission_failure(&id))
    }

    /// Resolves the name of any publisher, including non-members.
    pub(crate) fn any_publisher(&self, name: &str) -> Result<&KnownPublisher, Failure> {
        self.resolve_publisher(name, Scope::Browse)
            .map_err(|error| naming_failure(name, error))
    }

    /// Resolves a reference from a signed entry and formats it as `county/slug`.
    pub(crate) fn target_name(&self, reference: &EntryRef) -> EntryName {
        self.name(&self.derived.resolve(reference))
    }

    /// Returns the live entry that a user has named, or says what has become of it.
    pub(crate) fn find(&self, resolved: &Resolved) -> Result<LiveEntry<'_>, Failure> {
        let state = self.state(resolved)?;
        self.require_pinned(resolved, self.require_live(resolved, state)?)
    }

    /// Returns the live entry that `text` names, or says what has become of it.
    pub fn find_text(&self, text: &str) -> Result<LiveEntry<'_>, Failure> {
        self.find(&self.resolve_text(text, Scope::Browse)?)
    }
}
