//! The open warnings about releases that this home has saved or uses.

use std::collections::BTreeSet;

use kreisnetz_api::InboxEvent;
use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::i18n::{SuggestedCommand, msg};
use kreisnetz_api::{InboxItem, InboxKind, Moment, UNKNOWN_VERSION, UntrustedText, moment_of};
use kreisnetz_entries::EntryKey;
use kreisnetz_entries::reference::EntryName;
use kreisnetz_entries::reference::Parts;
use kreisnetz_entries::reference::Reference;
use kreisnetz_replica::derived::{Holding, Objection};

use crate::QueryView;

impl QueryView {
    /// Returns the references of the entries with an open warning.
    pub fn unresolved(&self) -> BTreeSet<EntryName> {
        let holdings = self.derived.holdings.iter();
        holdings
            .filter(|(_, holding)| holding.warning.is_some())
            .map(|(subject, _)| self.current_name(subject))
            .collect()
    }

    /// Returns the messages with an open warning about `subject` or, if it is ours, about what it
    /// builds on.
    pub(crate) fn unresolved_about(
        &self,
        subject: &EntryKey,
        lang: &str,
    ) -> Result<Vec<InboxItem>, Failure> {
        let mut subjects = vec![subject.clone()];
        if subject.publisher == self.membership.own
            && let Some(row) = self.derived.model.row(subject)
        {
            subjects.extend(self.derived.bases_of(row));
        }
        let mut items = Vec::new();
        self.add_warnings(&mut items, |warned| subjects.contains(warned), lang)?;
        Ok(items)
    }

    /// Attaches each open warning about a wanted entry to the message about its cause. Adds that
    /// message if `items` lack it, because we are no adopter or the cause has vanished.
    pub(crate) fn add_warnings(
        &self,
        items: &mut Vec<InboxItem>,
        is_wanted: impl Fn(&EntryKey) -> bool,
        lang: &str,
    ) -> Result<(), Failure> {
        for (subject, holding) in self.derived.holdings.iter() {
            let Some(warning) = &holding.warning else {
                continue;
            };
            let current = self.derived.resolve_subject(subject);
            if !is_wanted(&current) {
                continue;
            }

            let release = holding.release();
            let in_force = self.objections(subject, &release)?;
            let version = release.name().map(Into::into);
            for cause in &warning.causes {
                let message =
                    self.cause_message(&current, cause, moment_of(warning.since), lang)?;
                let item = find_or_add(items, message);

                let unresolved = item.unresolved.get_or_insert_default();
                unresolved.unaffected = self.unaffected_version(&current)?;
                unresolved.is_in_force |= in_force.contains(cause);
                if !unresolved.versions.contains(&version) {
                    unresolved.versions.push(version.clone());
                }
            }
        }
        Ok(())
    }

    /// Returns the version of `subject` that is on offer, if nothing speaks against it.
    fn unaffected_version(&self, subject: &EntryKey) -> Result<Option<UntrustedText>, Failure> {
        let Some(live) = self.live_entry(subject)? else {
            return Ok(None);
        };
        let offered = live.entry.release();
        let held = self.derived.holdings.of_entry(subject, &self.derived);
        let mut warned = held.iter().filter(|holding| holding.warning.is_some());
        let is_warned = warned.any(|holding| holding.release().name() == offered.name());
        if is_warned || !self.objections(subject, &offered)?.is_empty() {
            return Ok(None);
        }
        Ok(offered.name().map(Into::into))
    }

    fn cause_message(
        &self,
        subject: &EntryKey,
        cause: &Objection,
        since: Moment,
        lang: &str,
    ) -> Result<InboxItem, Failure> {
        let event = match cause {
            Objection::Recall(slug) => {
                return self.recall_message(subject, slug, since, lang);
            }
            Objection::Erasure => InboxEvent::Withdrawn {
                withdrawal_reason: None,
            },
            Objection::EntryBlock | Objection::PublisherBlock | Objection::Hidden => {
                InboxEvent::Blocked {
                    blocked_by: None,
                    other_users: Vec::new(),
                }
            }
        };
        let known = self.derived.publisher(&subject.publisher);
        Ok(InboxItem {
            next: SuggestedCommand::new(["help", "resolve"]),
            ..self.message(event, &self.current_name(subject), known, since, "")
        })
    }

    /// Returns the holdings that `resolve` means by `text`: those of one version, or else those of
    /// an entry or a publisher that have an open warning. So resolving twice never forgets the fix.
    ///
    /// # Errors
    ///
    /// `not_found` if nothing of that name is recorded.
    pub fn holdings_to_resolve(&self, text: &str) -> Result<Vec<(EntryKey, Holding)>, Failure> {
        let Parts { name, version, .. } = Reference::split(text);
        let mut found = self.holdings_named(name);
        if found.is_empty() {
            return Err(Failure::new(
                ErrorCode::NotFound,
                msg!("error-not_found-holding", ref = %name),
            )
            .hint(msg!("hint-not_found-holding")));
        }

        let Some(version) = version else {
            found.retain(|(_, holding)| holding.warning.is_some());
            return Ok(found);
        };

        let version_of = |holding: &Holding| {
            let release = holding.release();
            release.name().unwrap_or(UNKNOWN_VERSION).to_owned()
        };
        let mut recorded: Vec<_> = found.iter().map(|(_, held)| version_of(held)).collect();
        recorded.dedup();
        found.retain(|(_, holding)| version_of(holding) == version);
        if found.is_empty() {
            return Err(Failure::new(
                ErrorCode::NotFound,
                msg!("error-not_found-held_version", ref = %text),
            )
            .hint(msg!(
                "hint-not_found-held_version",
                versions = recorded.join(", ")
            )));
        }
        Ok(found)
    }
}

/// Returns the message in `items` that reports the same event as `message`, adding it if necessary.
fn find_or_add(items: &mut Vec<InboxItem>, message: InboxItem) -> &mut InboxItem {
    // An entry can have many recalls, but only one message about its block or withdrawal.
    let is_same = |item: &InboxItem| match message.what() {
        InboxKind::Recall => item.id == message.id,
        what => item.what() == what && item.reference == message.reference,
    };
    let index = items.iter().position(is_same).unwrap_or(items.len());
    match items.get_mut(index) {
        Some(item) if item.what() == InboxKind::RecallOther => item.event = message.event,
        Some(_) => {}
        None => items.push(message),
    }
    &mut items[index]
}
