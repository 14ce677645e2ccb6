//! Lists the releases of an asset, and compares the one that this county runs with the one on offer.

use std::collections::BTreeMap;

use kreisnetz_api::failure::Failure;
use kreisnetz_api::i18n::{Language, SuggestedCommand};
use kreisnetz_api::{InboxEvent, InboxItem, ReleaseInfo, UntrustedText, moment_of};
use kreisnetz_entries::EntryKey;
use kreisnetz_entries::language::LangMap;
use kreisnetz_entries::text::unescape_markup;
use kreisnetz_entries::vocabulary::Stage;
use kreisnetz_replica::LiveEntry;
use kreisnetz_replica::derived::{Adoption, LocalRelease, in_use};

use crate::QueryView;
use crate::solutions::item::{best_text, title};

/// How an entry has changed since we adopted it.
struct Change {
    event: InboxEvent,
    /// Distinguishes this change from others of the same `event`.
    key: String,
}

impl Change {
    /// Announces the release that `live` offers to a county that has `held`.
    fn new_version(live: &LiveEntry<'_>, held: Option<&LocalRelease>, lang: Language) -> Self {
        let offer = live.to_local();
        // An offer is announced once, unless the county has moved past it and has to go back.
        let later = held.filter(|held| !held.precedes(&offer));
        let notes = live.entry.asset().and_then(|asset| asset.release_notes());
        Self {
            event: InboxEvent::NewVersion {
                version_after: offer.version().map(Into::into),
                release_notes: best_notes(notes, lang),
            },
            key: format!(
                "{:?}",
                (
                    later.and_then(LocalRelease::manifest),
                    offer.manifest(),
                    offer.version()
                )
            ),
        }
    }
}

impl QueryView {
    /// Announces the releases on offer that follow one that was only downloaded.
    pub(crate) fn download_messages(&self, lang: Language) -> Result<Vec<InboxItem>, Failure> {
        let derived = &self.derived;
        let mut by_entry: BTreeMap<EntryKey, Vec<&LocalRelease>> = BTreeMap::new();
        for (entry_key, local) in derived.local_releases.iter() {
            if local.is_only_in_browser() {
                continue;
            }
            let records = by_entry.entry(derived.current_key(entry_key)).or_default();
            records.push(local);
        }
        // An adoption has messages of its own, and an ended one wants none.
        for (entry_key, adoption) in derived.adoptions_by(self.own_id()) {
            let has_release = derived.local_releases.adopted_files(adoption).is_some();
            if has_release || adoption.stage == Stage::Ended {
                by_entry.remove(entry_key);
            }
        }
        by_entry.retain(|entry_key, _| entry_key.publisher != self.own_id());

        let mut items = Vec::new();
        for (entry_key, records) in by_entry {
            let Some(live) = self.valid_entry(&entry_key)? else {
                continue;
            };
            let Some(offer) = self.offer(&live)? else {
                continue;
            };
            let is_saved = records.iter().any(|held| !held.differs_from(&offer));
            if is_saved || live.entry.is_discontinued() {
                continue;
            }
            let earlier = records.into_iter().filter(|held| held.precedes(&offer));
            let Some(saved) = LocalRelease::newest_saved(earlier) else {
                continue;
            };

            let Change { event, key } = Change::new_version(&live, Some(saved), lang);
            let name = live.reference();
            let at = moment_of(live.updated_at());
            items.push(InboxItem {
                title: Some(title(&live.entry, lang)),
                version_before: saved.version().map(Into::into),
                folders: self.outdated_folders(&entry_key)?,
                next: SuggestedCommand::new(["download", &name]),
                ..self.message(event, &name, Some(live.known), at, &key)
            });
        }
        Ok(items)
    }

    /// Returns the version that our county uses. It must not be published.
    pub(crate) fn own_version(&self, adoption: &Adoption) -> Option<UntrustedText> {
        Some(
            self.derived
                .local_releases
                .adopted(adoption)?
                .version()?
                .into(),
        )
    }

    /// Describes the releases of `found` that are listed or recorded here, newest first.
    pub(crate) fn release_list(
        &self,
        found: &LiveEntry<'_>,
        lang: Language,
    ) -> Result<Vec<ReleaseInfo>, Failure> {
        let key = found.key();
        let known = self.known_releases(&key)?;
        let history = self.history(&key)?;
        let adopted = in_use(&self.derived, self.own_id(), &key)
            .and_then(|adoption| self.derived.local_releases.adopted(adoption)?.digest());

        let label = known.labeller();
        let mut list = Vec::new();
        for release in known.all.iter().rev() {
            let live = self.stored_entry(&key.of_release(release.id()))?.live();
            list.push(ReleaseInfo {
                label: label(release),
                notes: live
                    .and_then(|live| best_notes(live.entry.release()?.release_notes(), lang)),
                state: history.state(release).into(),
                is_adopted: adopted == Some(release.manifest),
            });
        }
        Ok(list)
    }

    /// Whether `upstream` offers something to change to. A discontinued entry never does.
    pub(crate) fn has_other_offer(
        &self,
        upstream: &LiveEntry<'_>,
        adoption: &Adoption,
    ) -> Result<bool, Failure> {
        let Some(offer) = self.offer(upstream)? else {
            return Ok(false);
        };
        let is_empty = offer.manifest().is_none() && offer.version().is_none();
        if is_empty || upstream.entry.is_discontinued() {
            return Ok(false);
        }
        Ok(match self.derived.local_releases.adopted(adoption) {
            Some(held) if held.revision.is_some() || held.manifest().is_some() => {
                held.differs_from(&offer) && !self.is_ahead(held, &upstream.key())?
            }
            // Without a record, only the dates can tell.
            _ => {
                let stated = upstream.entry.asset().and_then(|asset| asset.released());
                offer
                    .release
                    .map(|release| release.date)
                    .or(stated)
                    .or(upstream.entry.modified())
                    > adoption.modified
            }
        })
    }

    /// Returns an inbox item if an adopted entry offers another release, or has changed facts.
    /// Changes to the wording are ignored.
    pub(crate) fn release_message(
        &self,
        live: &LiveEntry<'_>,
        adoption: &Adoption,
        lang: Language,
    ) -> Result<Option<InboxItem>, Failure> {
        let Some(Change { event, key }) = self.change_since_adoption(live, adoption, lang)? else {
            return Ok(None);
        };

        let entry = &live.entry;
        let version_before = self.own_version(adoption);
        let name = live.reference();
        let is_recorded = self
            .derived
            .local_releases
            .adopted_digest(adoption)
            .is_some();
        let next = if is_recorded && !matches!(event, InboxEvent::Revised) {
            SuggestedCommand::new(["show", &name, "--diff"])
        } else {
            SuggestedCommand::new(["show", &name])
        };

        let at = moment_of(live.updated_at());
        let item = InboxItem {
            about: Some(self.name(&adoption.key())),
            title: Some(title(entry, lang)),
            version_before,
            folders: self.outdated_folders(&live.key())?,
            next,
            ..self.message(event, &name, Some(live.known), at, &key)
        };
        Ok(Some(item))
    }

    /// Returns the most urgent way in which `live` differs from what we adopted.
    fn change_since_adoption(
        &self,
        live: &LiveEntry<'_>,
        adoption: &Adoption,
        lang: Language,
    ) -> Result<Option<Change>, Failure> {
        let entry = &live.entry;
        let held = self.derived.local_releases.adopted(adoption);
        let offer = live.to_local();
        if self.has_other_offer(live, adoption)? {
            let is_earlier = match held.zip(offer.release.as_ref()) {
                Some((held, offered)) if held.follows(offered) => {
                    !self.objections(&live.key(), held.digest())?.is_empty()
                }
                _ => false,
            };
            let mut change = Change::new_version(live, held, lang);
            if is_earlier {
                let version_after = offer.version().map(Into::into);
                change.event = InboxEvent::EarlierVersion { version_after };
            }
            return Ok(Some(change));
        }

        // A new identity's copy differs from the original in any case.
        let is_comparable =
            adoption.target == live.key() && held.is_some_and(|held| !held.differs_from(&offer));
        let facts = entry.facts();
        let is_revised = is_comparable
            && held
                .and_then(|held| held.facts)
                .is_some_and(|before| before != facts);
        if is_revised && !entry.is_discontinued() && !self.is_recalled(live) {
            return Ok(Some(Change {
                event: InboxEvent::Revised,
                key: hex::encode(entry.encoded_facts()),
            }));
        }
        Ok(None)
    }
}

/// Returns release notes as their changelog has them.
fn best_notes(notes: Option<LangMap<'_>>, lang: Language) -> Option<UntrustedText> {
    best_text(notes, lang).map(|notes| unescape_markup(notes.as_untrusted()).into())
}
