//! The reasons not to use a release.

use std::collections::BTreeSet;

use kreisnetz_api::failure::Failure;
use kreisnetz_entries::EntryKey;
use kreisnetz_entries::release::ReleaseId;
use kreisnetz_home::store::read_failure;
use kreisnetz_identity::Digest;

use super::Snapshot;
use crate::derived::erasure::is_erased;
use crate::derived::{LocalRelease, Objection, Sighting};

impl Snapshot {
    /// Returns all objections to a release of `entry_key`, recalls first. `manifest` is `None` for an
    /// unknown release.
    pub fn objections(
        &self,
        entry_key: &EntryKey,
        manifest: Option<Digest>,
    ) -> Result<BTreeSet<Objection>, Failure> {
        // A county's new identity also speaks for what its earlier one has published.
        let current = self.derived.current_key(entry_key);
        let id = self.recall_id(entry_key, manifest)?;
        let recalls = self.derived.recalls_of(&current, &self.membership);
        let mut objections: BTreeSet<_> = recalls
            .filter(|recall| recall.covers(id))
            .map(|recall| Objection::Recall(recall.entry.slug.clone()))
            .collect();
        if let Some(manifest) = &manifest {
            objections.extend(self.unlisted(entry_key, manifest)?);
        }

        for asset in BTreeSet::from([entry_key, &current]) {
            let key = match &manifest {
                Some(manifest) => asset.of_release(ReleaseId::of(manifest)),
                None => asset.clone(),
            };
            if is_erased(&self.db, &key)? {
                objections.insert(Objection::Erasure);
            }
            if self
                .membership
                .charter
                .blocks_entry(&key.publisher, &key.slug)
            {
                objections.insert(Objection::EntryBlock);
            }
            if key.is_covered_by(self.membership.hidden()) {
                objections.insert(Objection::Hidden);
            }
        }

        // What has become of an earlier identity no longer matters once the new one has the entry.
        let publisher = self.deciding_key(entry_key)?.publisher;
        let is_former = self.derived.former.contains_key(&publisher);
        if self.membership.blocks_catalog(&publisher) {
            objections.insert(Objection::PublisherBlock);
        } else if is_former && !self.membership.is_member_or_own(&publisher) {
            objections.insert(Objection::Lapse);
        }
        Ok(objections)
    }

    /// Returns the ID by which recalls know a release, or `None` if it is unknown or unlisted.
    pub fn recall_id(
        &self,
        entry_key: &EntryKey,
        manifest: Option<Digest>,
    ) -> Result<Option<ReleaseId>, Failure> {
        match manifest {
            Some(manifest) if self.unlisted(entry_key, &manifest)?.is_none() => {
                Ok(Some(ReleaseId::of(&manifest)))
            }
            _ => Ok(None),
        }
    }

    /// Returns the objection to a release that is known to be missing from its catalog.
    fn unlisted(
        &self,
        entry_key: &EntryKey,
        manifest: &Digest,
    ) -> Result<Option<Objection>, Failure> {
        let asset = self.deciding_key(entry_key)?;
        let Some(head) = self.derived.head(&asset.publisher) else {
            return Ok(None);
        };
        if self.listed_release(&asset, manifest)?.is_some() {
            return Ok(None);
        }
        // A block deletes the entry, but the catalog still lists it.
        let slug = asset.slug.of_release(ReleaseId::of(manifest));
        if self
            .db
            .omitted_leaf(&asset.publisher, &slug)
            .map_err(read_failure)?
            .is_some()
        {
            return Ok(None);
        }
        Ok(Some(Objection::Unlisted {
            epoch: head.epoch,
            publisher: head.publisher,
        }))
    }

    /// Returns the asset whose releases count: that of the county's new identity, once it has one.
    pub(super) fn deciding_key(&self, entry_key: &EntryKey) -> Result<EntryKey, Failure> {
        let current = self.derived.current_key(entry_key);
        if current != *entry_key
            && self
                .db
                .leaf(&current.publisher, &current.slug)
                .map_err(read_failure)?
                .is_some()
        {
            return Ok(current);
        }
        Ok(entry_key.clone())
    }

    /// Returns the objections to `local`, including earlier ones that cannot be checked now.
    ///
    /// After a restore, the publisher's catalog is missing or out of date for a while. It would raise
    /// false warnings, and resolved ones would return as new once it has caught up.
    pub fn standing_objections(
        &self,
        entry_key: &EntryKey,
        local: &LocalRelease,
    ) -> Result<BTreeSet<Objection>, Failure> {
        let mut objections = self.objections(entry_key, local.digest())?;
        let head = self.deciding_head(entry_key, local)?;
        if let Some(head) = head {
            objections.extend(self.disowned_attachments(entry_key, local, head)?);
            if let Some(backup) = local.backed_up_at {
                objections = &objections - &self.recalls_until(backup, head, &objections)?;
            }
        } else {
            // The recalls of a new identity need no catalog of the old one.
            let has_moved = self.derived.current_key(entry_key) != *entry_key;
            objections
                .retain(|objection| objection.is_block() || (has_moved && objection.is_recall()));
        }
        // The recalls of a former member are not all loaded.
        if head.is_none_or(|head| !self.membership.is_member_or_own(&head.publisher)) {
            objections.extend(local.seen.iter().filter(|seen| !seen.is_block()).cloned());
        }
        Ok(objections)
    }

    /// Returns the recalls among `objections` that have not changed between the heads `then` and `now`.
    fn recalls_until(
        &self,
        then: Sighting,
        now: Sighting,
        objections: &BTreeSet<Objection>,
    ) -> Result<BTreeSet<Objection>, Failure> {
        let mut known = BTreeSet::new();
        // New keys number the leaves anew.
        if (then.publisher, then.epoch) != (now.publisher, now.epoch) {
            return Ok(known);
        }
        for objection in objections {
            if let Objection::Recall(slug) = objection
                && let Some(leaf) = self.db.leaf(&now.publisher, slug).map_err(read_failure)?
                && leaf.rev() <= then.seq
            {
                known.insert(objection.clone());
            }
        }
        Ok(known)
    }

    /// Returns the objection to attachments that only earlier keys than those of `head` have listed.
    ///
    /// A publisher replaces attachments without withdrawing them, so under the same keys their absence
    /// says nothing.
    fn disowned_attachments(
        &self,
        entry_key: &EntryKey,
        local: &LocalRelease,
        head: Sighting,
    ) -> Result<Option<Objection>, Failure> {
        let objection = Objection::Unlisted {
            epoch: head.epoch,
            publisher: head.publisher,
        };
        let Some(manifest) = &local.attachments else {
            return Ok(None);
        };
        if !local.is_disowned_by(&objection) {
            return Ok(None);
        }

        // A block deletes the entry, so nobody can tell what it lists.
        let key = self.deciding_key(entry_key)?;
        if self.derived.omitted.contains(&key) || self.lists_files(&key, manifest)? {
            return Ok(None);
        }
        Ok(Some(objection))
    }

    /// Whether `manifest` is that of the attachments of the entry `key`, or of one of its releases.
    fn lists_files(&self, key: &EntryKey, manifest: &Digest) -> Result<bool, Failure> {
        let entry = self
            .read_entry(key)?
            .map(|(_, entry)| entry.with_release(None));
        let attachments = entry.and_then(|entry| Some(entry.manifest()?.digest()));
        Ok(attachments == Some(*manifest) || self.listed_release(key, manifest)?.is_some())
    }

    /// Notes the head that decides about `local`, and takes over corrections of its name.
    pub(super) fn record_sighting(
        &self,
        entry_key: &EntryKey,
        local: &mut LocalRelease,
    ) -> Result<(), Failure> {
        let Some(head) = self.deciding_head(entry_key, local)? else {
            return Ok(());
        };
        local.last_seen = Some(head);

        let key = self.deciding_key(entry_key)?;
        if let Some(manifest) = local.digest()
            && let Some(listed) = self.listed_release(&key, &manifest)?
        {
            local.release = Some(listed.release.clone());
            local.listed_at = Some(head);
            local.listed_beside.clear();
            if local.is_adopted {
                let releases = self.releases(&key)?;
                let ids = releases.iter().map(|listed| listed.release.id());
                local.listed_beside.extend(ids);
            }
        } else if let Some(manifest) = &local.attachments
            && local.listed_at != Some(head)
            && self.lists_files(&key, manifest)?
        {
            local.listed_at = Some(head);
        }
        Ok(())
    }

    /// Returns `None` if the catalog is missing, or older than at the last review.
    fn deciding_head(
        &self,
        entry_key: &EntryKey,
        local: &LocalRelease,
    ) -> Result<Option<Sighting>, Failure> {
        let Some(head) = self.derived.head(&self.deciding_key(entry_key)?.publisher) else {
            return Ok(None);
        };
        let is_behind = local.last_seen.is_some_and(|seen| {
            seen.publisher == head.publisher && (head.epoch, head.seq) < (seen.epoch, seen.seq)
        });
        Ok((!is_behind).then(|| Sighting::of(head)))
    }
}
