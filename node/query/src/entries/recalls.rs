//! Recalls: shown with an entry, and delivered to its adopters.
//!
//! Every adopter gets every recall, because the record of what it runs may be out of date.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use jiff::ToSpan;
use kreisnetz_api::failure::Failure;
use kreisnetz_api::i18n::{Language, SuggestedCommand};
use kreisnetz_api::{
    AllClear, Day, InboxEvent, InboxItem, InboxKind, Moment, RecallInfo, RefInfo, UntrustedText,
    moment_of,
};
use kreisnetz_entries::kind::{EntryKind, Kind};
use kreisnetz_entries::language::LangMap;
use kreisnetz_entries::release::ReleaseId;
use kreisnetz_entries::vocabulary::Stage;
use kreisnetz_entries::{EntryKey, Slug};
use kreisnetz_identity::Digest;
use kreisnetz_replica::LiveEntry;
use kreisnetz_replica::derived::update::readable_entry;
use kreisnetz_replica::derived::{Adoption, Objection, Recall, Row, in_use};

use crate::QueryView;
use crate::news::inbox::message_id;
use crate::solutions::item::title;

/// Maximum number of recalls reported for one entry.
const RECALLS_MAX: usize = 5;
/// Number of days for which a lifted recall is still shown.
pub(crate) const ALL_CLEAR_DAYS: i32 = 90;

/// A recall of an entry, in relation to some of its releases.
struct Listed {
    slug: Slug,
    /// Whether the recall names one of the releases. It may have been lifted.
    is_relevant: bool,
}

impl QueryView {
    /// Whether the release that is shown is recalled.
    pub(crate) fn is_recalled(&self, found: &LiveEntry<'_>) -> bool {
        let release = found.release_id();
        self.derived
            .is_recalled(&found.key(), release, &self.membership)
    }

    pub(crate) fn is_release_recalled(
        &self,
        entry_key: &EntryKey,
        release: Option<Digest>,
    ) -> Result<bool, Failure> {
        let objections = self.objections(entry_key, release)?;
        Ok(objections.iter().any(Objection::is_recall))
    }

    /// Returns the recalls that name the release that is shown, and those of the other releases.
    pub(crate) fn recalls(
        &self,
        found: &LiveEntry<'_>,
        lang: Language,
    ) -> Result<(Vec<RecallInfo>, Vec<RecallInfo>), Failure> {
        let entry_key = found.key();
        let mut relevant = Vec::new();
        let mut others = Vec::new();
        for listed in self.list_recalls(&entry_key, &[found.release_id()]) {
            match self.read_recall(&entry_key, &listed.slug, lang)? {
                Some((info, _)) if listed.is_relevant => relevant.push(info),
                Some((info, _)) => others.push(info),
                None => {}
            }
        }
        Ok((relevant, others))
    }

    /// Lists the active and the recently lifted recalls that matter most to a user of `releases`.
    fn list_recalls(&self, entry_key: &EntryKey, releases: &[Option<ReleaseId>]) -> Vec<Listed> {
        let is_relevant =
            |recall: &Recall| releases.iter().any(|release| recall.concerns(*release));
        let recent = Some(self.today().saturating_sub(ALL_CLEAR_DAYS.days()));
        let mut recalls: Vec<&Recall> = self
            .derived
            .recalls_of(entry_key, &self.membership)
            .filter(|recall| !recall.is_cleared || recall.modified >= recent)
            .collect();
        recalls.sort_by_key(|recall| {
            (
                recall.is_cleared,
                !is_relevant(recall),
                Reverse(recall.modified),
            )
        });

        // Beside an open recall, the all-clear of another would seem to lift it.
        recalls.truncate(RECALLS_MAX);
        if recalls.first().is_some_and(|recall| !recall.is_cleared) {
            recalls.retain(|recall| !recall.is_cleared);
        }

        let mut listed = Vec::new();
        for recall in recalls {
            listed.push(Listed {
                slug: recall.entry.slug.clone(),
                is_relevant: is_relevant(recall),
            });
        }
        listed
    }

    /// Returns the recall `slug` and the time of its last change, unless it is withdrawn or
    /// blocked.
    pub(crate) fn read_recall(
        &self,
        entry_key: &EntryKey,
        slug: &Slug,
        lang: Language,
    ) -> Result<Option<(RecallInfo, Moment)>, Failure> {
        // A blocked publisher's recalls are not loaded, but one of them may explain an open warning.
        let mut loaded = self.derived.recalls_of(entry_key, &self.membership);
        let author = loaded
            .find(|recall| recall.entry.slug == *slug)
            .map_or(entry_key.publisher, |recall| recall.entry.publisher);
        let key = EntryKey::new(author, slug.clone());
        let Some(known) = self.derived.publisher(&author) else {
            return Ok(None);
        };
        let Some((leaf, entry)) = readable_entry(known, &key, &self.db)? else {
            return Ok(None);
        };
        let Some((view, recall)) = entry.recall().zip(Recall::from_entry(author, &entry)) else {
            return Ok(None);
        };
        if self.membership.blocks_entry(&key) {
            return Ok(None);
        }

        let at = moment_of(known.updated_at(leaf.rev(), Some(&entry)));
        let best = |text: Option<LangMap<'_>>| Some(UntrustedText::from(text?.best(lang.tag())?.1));
        let Some(reason) = best(view.reason()) else {
            return Ok(None);
        };
        let day = |date: Option<jiff::civil::Date>| date.map_or(at.day(), Into::into);
        let info = RecallInfo {
            reference: self.name(entry_key),
            title: self
                .live_entry(entry_key)?
                .map(|found| self.title(&found, lang)),
            by: known.name().into_owned().into(),
            day: day(entry.issued()),
            releases: self.known_releases(entry_key)?.labels(&recall.releases),
            reason,
            all_clear: best(view.all_clear()).map(|text| AllClear {
                day: day(entry.modified()),
                text,
            }),
        };
        Ok(Some((info, at)))
    }

    /// Returns the messages about the recalls of what this county has adopted or builds on, and of what
    /// those entries build on.
    pub(crate) fn recall_messages(&self, lang: Language) -> Result<Vec<InboxItem>, Failure> {
        let derived = &self.derived;
        let own = self.membership.own;
        let mut items = Vec::new();
        // The entries that we have or use, each with the entry of ours that says so.
        let mut used: BTreeMap<EntryKey, Option<EntryKey>> = BTreeMap::new();

        for row in derived.model.catalog(own) {
            for base in derived.bases_of(row) {
                // The record does not say from which release a variant was made.
                let releases = match row.kind {
                    Some(Kind::Service) => self.held_releases(&base)?,
                    _ => vec![None],
                };
                let messages = self.user_messages(&base, &releases, Some(&row.entry_key), lang)?;
                items.extend(self.name_dependent(messages, row, lang)?);
                used.insert(base, Some(row.entry_key.clone()));
            }
        }

        let adoptions = derived.adoptions_by(own);
        for (entry_key, adoption) in
            adoptions.filter(|(_, adoption)| adoption.stage != Stage::Ended)
        {
            let about = adoption.key();
            let held = self.held_releases(entry_key)?;
            if held.is_empty() {
                items.extend(self.interest_messages(entry_key, adoption, &about, lang)?);
            } else {
                items.extend(self.user_messages(entry_key, &held, Some(&about), lang)?);
            }
            used.insert(entry_key.clone(), Some(about));
        }

        for (entry_key, held) in derived.local_releases.iter() {
            if held.is_saved() {
                used.entry(derived.current_key(entry_key)).or_default();
            }
        }
        used.retain(|entry_key, _| entry_key.publisher != own);
        for (entry_key, about) in &used {
            let Some(row) = derived.model.row(entry_key) else {
                continue;
            };
            // Only its publisher knows which release a service runs, or a variant contains.
            let mut pending = derived.bases_for_users(row);
            let mut seen = BTreeSet::from([entry_key.clone()]);
            while let Some(base) = pending.pop() {
                if seen.insert(base.clone()) {
                    let messages = self.user_messages(&base, &[None], about.as_ref(), lang)?;
                    items.extend(self.name_dependent(messages, row, lang)?);
                    let further = derived.model.row(&base).into_iter();
                    pending.extend(further.flat_map(|base| derived.bases_for_users(base)));
                }
            }
        }
        Ok(merged(items))
    }

    /// Notes in `messages` that `row` builds on the entry that they are about.
    fn name_dependent(
        &self,
        mut messages: Vec<InboxItem>,
        row: &Row,
        lang: Language,
    ) -> Result<Vec<InboxItem>, Failure> {
        for message in &mut messages {
            let live = self.live_entry(&row.entry_key)?;
            message.dependents.push(RefInfo {
                reference: self.name(&row.entry_key),
                kind: row.kind.map(EntryKind::Known),
                title: live.map(|live| self.title(&live, lang)),
            });
        }
        Ok(messages)
    }

    /// Returns the messages for an `adoption` that only states interest, and so means no release. Recalls
    /// from before it are left out.
    fn interest_messages(
        &self,
        entry_key: &EntryKey,
        adoption: &Adoption,
        about: &EntryKey,
        lang: Language,
    ) -> Result<Vec<InboxItem>, Failure> {
        let shown = self.shown_release(entry_key)?;
        let shown = shown.map(|listed| listed.release.id());
        let mut items = self.user_messages(entry_key, &[shown], Some(about), lang)?;

        let since = adoption.modified.map(Day::from);
        items.retain(|item| {
            let day = item.event.recall().map(|recall| recall.day);
            item.what() == InboxKind::Recall || day > since
        });
        Ok(items)
    }

    fn held_releases(&self, entry_key: &EntryKey) -> Result<Vec<Option<ReleaseId>>, Failure> {
        let held = self
            .derived
            .local_releases
            .of_entry(entry_key, &self.derived);
        held.into_iter()
            .filter(|held| !held.is_only_in_browser() && !held.is_only_possible())
            .map(|local_release| self.recall_id(entry_key, local_release.digest()))
            .collect()
    }

    /// Returns a message for each recall of `entry_key`, of which our entry `about` uses `releases`.
    fn user_messages(
        &self,
        entry_key: &EntryKey,
        releases: &[Option<ReleaseId>],
        about: Option<&EntryKey>,
        lang: Language,
    ) -> Result<Vec<InboxItem>, Failure> {
        if entry_key.publisher == self.membership.own {
            return Ok(Vec::new());
        }

        let mut items = Vec::new();
        for Listed { slug, is_relevant } in self.list_recalls(entry_key, releases) {
            let mut item = self.recall_message(entry_key, &slug, self.as_of, lang)?;
            let Some(recall) = item.event.recall().cloned() else {
                continue;
            };
            if recall.all_clear.is_some() {
                item.event = InboxEvent::AllClear { recall };
                item.id = message_id(item.what(), &item.reference, &item.id);
            } else if !is_relevant {
                // The id stays, so that an update does not make the recall news again.
                item.event = InboxEvent::RecallOther { recall };
            }
            item.about = about.map(|about| self.name(about));
            items.push(item);
        }
        Ok(items)
    }

    /// Returns the message about the recall `slug`. It is dated `since` if the recall can no
    /// longer be read.
    pub(crate) fn recall_message(
        &self,
        entry_key: &EntryKey,
        slug: &Slug,
        since: Moment,
        lang: Language,
    ) -> Result<InboxItem, Failure> {
        let (recall, at) = self.read_recall(entry_key, slug, lang)?.unzip();
        let name = self.name(entry_key);
        let known = self.derived.publisher(&entry_key.publisher);

        let mut item = InboxItem {
            next: SuggestedCommand::new(["show", &name, "--versions"]),
            title: recall.as_ref().and_then(|recall| recall.title.clone()),
            ..self.message(
                InboxEvent::Recall { recall },
                &name,
                known,
                at.unwrap_or(since),
                slug.as_str(),
            )
        };
        if let Some(adoption) = in_use(&self.derived, self.membership.own, entry_key) {
            item.version_before = self.own_version(adoption);
            if item.title.is_none() && !self.membership.blocks(entry_key) {
                item.title = self
                    .live_entry(entry_key)?
                    .map(|live| title(&live.entry, lang));
            }
        }
        Ok(item)
    }
}

/// Joins the messages about the same recall, which can reach a county in several ways.
fn merged(items: Vec<InboxItem>) -> Vec<InboxItem> {
    let mut by_id: BTreeMap<String, InboxItem> = BTreeMap::new();
    for item in items {
        let Some(first) = by_id.get_mut(&item.id) else {
            by_id.insert(item.id.clone(), item);
            continue;
        };
        if item.what() < first.what() {
            first.event = item.event;
        }
        for dependent in item.dependents {
            if !first.dependents.contains(&dependent) {
                first.dependents.push(dependent);
            }
        }
    }
    by_id.into_values().collect()
}
