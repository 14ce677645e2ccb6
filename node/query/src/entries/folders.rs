//! The `folders` query: where releases were saved, and what `update` would do there.

use kreisnetz_api::failure::Failure;
use kreisnetz_api::{
    ApiResult, FolderItem, FolderState, FoldersData, FoldersRequest, NamedRelease,
};
use kreisnetz_blobs::{FileSet, Purpose, read_record};
use kreisnetz_entries::EntryKey;
use kreisnetz_entries::vocabulary::Stage;
use kreisnetz_replica::derived::{Folder, LocalRelease, Objection};

use crate::{Context, Query, QueryView};

impl Query for FoldersRequest {
    fn run(&self, context: &Context<'_>) -> ApiResult<FoldersData> {
        let view = context.catalogs;
        let records = &view.derived.local_releases;
        let mut items = Vec::new();
        for (key, held, folder) in records.folders() {
            items.push(view.folder_item(key, held, Some(folder))?);
        }

        let unknown = LocalRelease::default();
        let mut adopted = Vec::new();
        for (key, adoption) in view.derived.adoptions_by(view.own_id()) {
            let held = records.adopted(adoption).unwrap_or(&unknown);
            let is_listed = adoption.stage != Stage::Ended && !adoption.names_product();
            if is_listed && held.folders.is_empty() {
                let mut item = view.folder_item(&adoption.target, held, None)?;
                if let Some(live) = view.valid_entry(key)?
                    && view.has_other_offer(&live, adoption)?
                {
                    item.state = FolderState::Outdated;
                }
                items.push(item);
                adopted.push((&adoption.target, held));
            }
        }
        for (key, held) in records.iter() {
            if held.warning.is_some() && held.folders.is_empty() && !adopted.contains(&(key, held))
            {
                let mut item = view.folder_item(key, held, None)?;
                if view
                    .current_offer(key)?
                    .is_some_and(|offer| !offer.is_same(held))
                {
                    item.state = FolderState::Outdated;
                }
                items.push(item);
            }
        }

        items.sort_by(|a, b| (&a.reference, &a.folder).cmp(&(&b.reference, &b.folder)));
        Ok(view.respond(FoldersData { items }))
    }
}

impl QueryView {
    pub fn folder_item(
        &self,
        key: &EntryKey,
        held: &LocalRelease,
        folder: Option<&Folder>,
    ) -> Result<FolderItem, Failure> {
        let name = |key: &EntryKey, release: &LocalRelease| {
            Ok::<_, Failure>(NamedRelease {
                label: self.label(key, release)?,
                manifest: release.manifest().map(|digest| digest.to_string()),
            })
        };
        let offer = self.current_offer(key)?;
        let unfinished = folder.and_then(|folder| folder.unfinished.as_deref());
        let NamedRelease { label, manifest } = name(key, held)?;
        Ok(FolderItem {
            folder: folder.map(|folder| folder.path.clone()),
            reference: self.current_name(key),
            release: label,
            manifest,
            state: match folder {
                Some(folder) => self.folder_state(key, held, folder)?,
                None => FolderState::Current,
            },
            offer: offer.map(|offer| name(key, &offer)).transpose()?,
            unfinished: unfinished.map(|(key, next)| name(key, next)).transpose()?,
            has_warning: held.warning.is_some(),
            is_stored: self.is_stored(key, held),
        })
    }

    /// Returns what the entry offers under its publisher's present identity.
    pub fn current_offer(&self, key: &EntryKey) -> Result<Option<LocalRelease>, Failure> {
        match self.valid_entry(&self.derived.current_key(key))? {
            Some(live) => self.offer(&live),
            None => Ok(None),
        }
    }

    /// Returns the folders that `update` would bring to the offer of `entry_key`.
    pub(crate) fn outdated_folders(&self, entry_key: &EntryKey) -> Result<Vec<String>, Failure> {
        let mut paths = Vec::new();
        for (key, held, folder) in self.derived.local_releases.folders() {
            if self.derived.current_key(key) == *entry_key
                && self.folder_state(key, held, folder)? == FolderState::Outdated
            {
                paths.push(folder.path.clone());
            }
        }
        Ok(paths)
    }

    fn folder_state(
        &self,
        key: &EntryKey,
        held: &LocalRelease,
        folder: &Folder,
    ) -> Result<FolderState, Failure> {
        if folder.is_unconfirmed {
            return Ok(FolderState::Unconfirmed);
        }
        if folder.unfinished.is_some() {
            return Ok(FolderState::Interrupted);
        }
        let is_other = |offer: &LocalRelease| offer.manifest().is_some() && !offer.is_same(held);
        let Some(offer) = self.current_offer(key)?.filter(is_other) else {
            return Ok(FolderState::Current);
        };

        let objections = self.standing_objections(key, held)?;
        Ok(if objections.iter().any(Objection::is_recall) {
            FolderState::Outdated
        } else if offer.precedes(held) {
            FolderState::Current
        } else if folder.declined == offer.manifest() {
            FolderState::Declined
        } else {
            FolderState::Outdated
        })
    }

    fn is_stored(&self, key: &EntryKey, held: &LocalRelease) -> bool {
        let record = held.manifest().and_then(|manifest| {
            let set = FileSet {
                publisher: key.publisher,
                slug: key.slug.clone(),
                manifest,
            };
            read_record(&self.blobs, &set.id()).ok()?
        });
        record.is_some_and(|(kept, _)| {
            kept.valid == Some(true) || kept.retention.purpose == Purpose::Own
        })
    }
}
