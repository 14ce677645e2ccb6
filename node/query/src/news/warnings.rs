//! The open warnings about releases that this home has saved or uses, and the lesser news about those
//! that were saved only in a browser.

use std::collections::{BTreeMap, BTreeSet};

use kreisnetz_api::failure::{Failure, failure};
use kreisnetz_api::i18n::{Language, SuggestedCommand, msg};
use kreisnetz_api::{
    BrowserDownload, InboxEvent, InboxItem, InboxKind, Moment, ReleaseLabel, UNKNOWN_VERSION,
    moment_of,
};
use kreisnetz_entries::EntryKey;
use kreisnetz_entries::reference::{EntryName, Parts, Reference};
use kreisnetz_entries::release::Release;
use kreisnetz_home::store::read_failure;
use kreisnetz_replica::KnownReleases;
use kreisnetz_replica::derived::{LocalRelease, Objection};

use crate::QueryView;
use crate::news::inbox::message_id;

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
        lang: Language,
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
        lang: Language,
    ) -> Result<(), Failure> {
        for (entry_key, local_release) in self.derived.local_releases.iter() {
            let Some(warning) = &local_release.warning else {
                continue;
            };
            let current = self.derived.current_key(entry_key);
            if !is_wanted(&current) {
                continue;
            }

            let in_force = self.standing_objections(entry_key, local_release)?;
            let label = self.label(entry_key, local_release)?;
            let is_recalled = warning
                .causes
                .iter()
                .any(|cause| cause.is_recall() && in_force.contains(cause));
            let last_unlisting = warning
                .causes
                .iter()
                .rfind(|cause| matches!(cause, Objection::Unlisted { .. }));

            for cause in &warning.causes {
                let message = self.cause_message(
                    &current,
                    local_release,
                    cause,
                    moment_of(warning.since),
                    lang,
                )?;
                let is_superseded = match cause {
                    Objection::Recall(_) => {
                        is_recalled
                            && message
                                .event
                                .recall()
                                .is_some_and(|recall| recall.all_clear.is_some())
                    }
                    Objection::Unlisted { .. } => last_unlisting != Some(cause),
                    _ => false,
                };
                if is_superseded {
                    continue;
                }

                let item = find_or_add(items, message);
                note_browser_download(item, local_release, &label);
                item.folders.extend(local_release.folder_paths());
                item.folders.sort();
                item.folders.dedup();

                let unresolved = item.unresolved.get_or_insert_default();
                unresolved.offered = self.offered_release(&current)?;
                unresolved.is_in_force |= in_force.contains(cause);
                if !unresolved.releases.contains(&label) {
                    unresolved.releases.push(label.clone());
                }
            }
        }
        Ok(())
    }

    /// Returns a message for each objection to a download in a browser that has raised no warning.
    pub(crate) fn browser_messages(&self, lang: Language) -> Result<Vec<InboxItem>, Failure> {
        let mut items = Vec::new();
        for (entry_key, held) in self.derived.local_releases.iter() {
            let Some(cause) = held.mere_news() else {
                continue;
            };

            let current = self.derived.current_key(entry_key);
            let at = match (&held.release, self.derived.publisher(&current.publisher)) {
                (Some(release), Some(known)) => {
                    let slug = current.slug.of_release(release.id());
                    let leaf = self
                        .db
                        .leaf(&current.publisher, &slug)
                        .map_err(read_failure)?;
                    leaf.map(|leaf| moment_of(known.updated_at(leaf.rev(), None)))
                }
                _ => None,
            };
            let mut item =
                self.cause_message(&current, held, cause, at.unwrap_or(self.as_of), lang)?;
            // Each release is news of its own.
            item.id = message_id(
                item.what(),
                &item.reference,
                &format!("{:?}", held.manifest()),
            );
            item.next = SuggestedCommand::new(["show", &item.reference]);
            note_browser_download(&mut item, held, &self.label(entry_key, held)?);
            items.push(item);
        }
        Ok(items)
    }

    /// Returns the release of `entry_key` that is on offer, if nothing speaks against it.
    fn offered_release(&self, entry_key: &EntryKey) -> Result<Option<ReleaseLabel>, Failure> {
        let Some(live) = self.live_entry(entry_key)? else {
            return Ok(None);
        };
        let offer = self.offer(&live)?.filter(|offer| offer.release.is_some());
        offer.map(|offer| self.label(entry_key, &offer)).transpose()
    }

    fn cause_message(
        &self,
        entry_key: &EntryKey,
        held: &LocalRelease,
        cause: &Objection,
        since: Moment,
        lang: Language,
    ) -> Result<InboxItem, Failure> {
        let mut key = String::new();
        let event = match cause {
            Objection::Recall(slug) => {
                return self.recall_message(entry_key, slug, since, lang);
            }
            Objection::Unlisted { epoch, .. } => {
                key = format!("{epoch} {:?}", held.digest());
                InboxEvent::Unlisted {
                    has_new_keys: held.is_disowned_by(cause),
                }
            }
            Objection::Erasure => InboxEvent::Withdrawn {
                withdrawal_reason: None,
            },
            Objection::Lapse => InboxEvent::Unavailable {
                other_users: Vec::new(),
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
            title: self
                .live_entry(entry_key)?
                .map(|found| self.title(&found, lang)),
            next: SuggestedCommand::new(["help", "resolve"]),
            ..self.message(event, &self.current_name(entry_key), known, since, &key)
        })
    }

    /// Returns the local releases that `resolve` means by `text`: those of one version, or else those of
    /// an entry or a publisher that have an open warning. So resolving twice never forgets the fix.
    /// For a publisher, only the blocks and lapses among the causes are meant.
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
            return Err(failure!("error-not_found-local_release", ref = %name)
                .hint(msg!("hint-not_found-local_release")));
        }

        let entry = Reference::qualified(name);
        if entry.is_none() {
            for (_, held) in &mut found {
                held.warning.take_if(|warning| {
                    warning
                        .causes
                        .retain(|cause| cause.is_block() || *cause == Objection::Lapse);
                    warning.causes.is_empty()
                });
            }
        }
        let id = entry.and_then(|entry| Some(entry.slug().release_id()?.to_string()));
        let Some(version) = version.or(id.as_deref()) else {
            found.retain(|(_, local_release)| local_release.warning.is_some());
            return Ok(found);
        };

        let described = self.describe_local_releases(&found)?;
        let recorded: Vec<_> = described.iter().map(|held| held.label.pin()).collect();
        let releases: BTreeMap<_, _> = found
            .iter()
            .filter_map(|(_, held)| held.digest().zip(held.release.clone()))
            .collect();
        let known = KnownReleases {
            asset: name.to_owned(),
            all: releases.into_values().collect(),
        };
        if Release::named(&known.all, version).is_empty() {
            found.retain(|(_, held)| {
                held.release.is_none() && held.version().unwrap_or(UNKNOWN_VERSION) == version
            });
        } else {
            let manifest = known.select(version)?.manifest;
            found.retain(|(_, held)| held.digest() == Some(manifest));
        }
        if found.is_empty() {
            return Err(
                failure!("error-not_found-held_version", ref = %text).hint(msg!(
                    "hint-not_found-held_version",
                    versions = recorded.join(", ")
                )),
            );
        }
        Ok(found)
    }
}

fn note_browser_download(item: &mut InboxItem, held: &LocalRelease, label: &ReleaseLabel) {
    let Some(day) = held.browser_day else {
        return;
    };
    let download = BrowserDownload {
        release: label.clone(),
        day: day.into(),
    };
    if !item.browser_downloads.contains(&download) {
        item.browser_downloads.push(download);
    }
}

/// Returns the message in `items` that reports the same event as `message`, adding it if necessary.
fn find_or_add(items: &mut Vec<InboxItem>, message: InboxItem) -> &mut InboxItem {
    // An entry can have many recalls, but only one message about its block or withdrawal.
    let is_same = |item: &InboxItem| match message.what() {
        InboxKind::Recall | InboxKind::Unlisted => item.id == message.id,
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
