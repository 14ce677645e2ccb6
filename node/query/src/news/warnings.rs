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
use kreisnetz_replica::derived::{LocalRelease, Objection};

use crate::QueryView;

impl QueryView {
    /// Returns the references of the entries with an open warning.
    pub fn unresolved(&self) -> BTreeSet<EntryName> {
        let local_releases = self.derived.local_releases.iter();
        local_releases
            .filter(|(_, local_release)| local_release.warning.is_some())
            .map(|(entry_key, _)| self.current_name(entry_key))
            .collect()
    }

    /// Returns the messages with an open warning about `entry_key` or, if it is ours, about what it
    /// builds on.
    pub(crate) fn unresolved_about(
        &self,
        entry_key: &EntryKey,
        lang: &str,
    ) -> Result<Vec<InboxItem>, Failure> {
        let mut entry_keys = vec![entry_key.clone()];
        if entry_key.publisher == self.membership.own
            && let Some(row) = self.derived.model.row(entry_key)
        {
            entry_keys.extend(self.derived.bases_of(row));
        }
        let mut items = Vec::new();
        self.add_warnings(&mut items, |warned| entry_keys.contains(warned), lang)?;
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
        for (entry_key, local_release) in self.derived.local_releases.iter() {
            let Some(warning) = &local_release.warning else {
                continue;
            };
            let current = self.derived.current_key(entry_key);
            if !is_wanted(&current) {
                continue;
            }

            let release = local_release.release();
            let in_force = self.objections(entry_key, &release)?;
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

    /// Returns the version of `entry_key` that is on offer, if nothing speaks against it.
    fn unaffected_version(&self, entry_key: &EntryKey) -> Result<Option<UntrustedText>, Failure> {
        let Some(live) = self.live_entry(entry_key)? else {
            return Ok(None);
        };
        let offered = live.entry.release();
        let held = self
            .derived
            .local_releases
            .of_entry(entry_key, &self.derived);
        let mut warned = held
            .iter()
            .filter(|local_release| local_release.warning.is_some());
        let is_warned =
            warned.any(|local_release| local_release.release().name() == offered.name());
        if is_warned || !self.objections(entry_key, &offered)?.is_empty() {
            return Ok(None);
        }
        Ok(offered.name().map(Into::into))
    }

    fn cause_message(
        &self,
        entry_key: &EntryKey,
        cause: &Objection,
        since: Moment,
        lang: &str,
    ) -> Result<InboxItem, Failure> {
        let event = match cause {
            Objection::Recall(slug) => {
                return self.recall_message(entry_key, slug, since, lang);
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
        let known = self.derived.publisher(&entry_key.publisher);
        Ok(InboxItem {
            next: SuggestedCommand::new(["help", "resolve"]),
            ..self.message(event, &self.current_name(entry_key), known, since, "")
        })
    }

    /// Returns the local releases that `resolve` means by `text`: those of one version, or else those of
    /// an entry or a publisher that have an open warning. So resolving twice never forgets the fix.
    ///
    /// # Errors
    ///
    /// `not_found` if nothing of that name is recorded.
    pub fn local_releases_to_resolve(
        &self,
        text: &str,
    ) -> Result<Vec<(EntryKey, LocalRelease)>, Failure> {
        let Parts { name, version, .. } = Reference::split(text);
        let mut found = self.local_releases_named(name);
        if found.is_empty() {
            return Err(Failure::new(
                ErrorCode::NotFound,
                msg!("error-not_found-holding", ref = %name),
            )
            .hint(msg!("hint-not_found-holding")));
        }

        let Some(version) = version else {
            found.retain(|(_, local_release)| local_release.warning.is_some());
            return Ok(found);
        };

        let version_of = |local_release: &LocalRelease| {
            let release = local_release.release();
            release.name().unwrap_or(UNKNOWN_VERSION).to_owned()
        };
        let mut recorded: Vec<_> = found.iter().map(|(_, held)| version_of(held)).collect();
        recorded.dedup();
        found.retain(|(_, local_release)| version_of(local_release) == version);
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
