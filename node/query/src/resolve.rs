//! Looks up what a user wants to see. The rules are those of [`Scope::Browse`].

use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::i18n::msg;
use kreisnetz_entries::entry::EntryRef;
use kreisnetz_entries::reference::EntryName;
use kreisnetz_entries::reference::Pin;
use kreisnetz_replica::derived::KnownPublisher;
use kreisnetz_replica::{EntryState, LiveEntry, Resolved, Scope, naming_failure};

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
        // A recall says more than the reason of a withdrawal.
        if matches!(state, EntryState::Withdrawn { .. })
            && let Some(text) = self.recall_reason(&resolved.key)?
        {
            let message = msg!("error-withdrawn-recall", ref = self.name(&resolved.key), text);
            return Err(Failure::new(ErrorCode::Withdrawn, message));
        }

        let found = self.require_live(resolved, state)?;
        match resolved.pin() {
            Some(pin) if !found.matches(Some(pin)) => Err(no_such_version(&found.reference(), pin)),
            _ => Ok(found),
        }
    }

    /// Returns the live entry that `text` names, or says what has become of it.
    pub fn find_text(&self, text: &str) -> Result<LiveEntry<'_>, Failure> {
        self.find(&self.resolve_text(text, Scope::Browse)?)
    }
}

pub(crate) fn no_such_version(name: &str, pin: &Pin) -> Failure {
    Failure::new(
        ErrorCode::NotFound,
        msg!("error-not_found-version", ref = name, version = %pin.version()),
    )
}
