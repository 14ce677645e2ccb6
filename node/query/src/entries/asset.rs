//! Resolves a reference to an asset's files.

use kreisnetz_api::FileOrigin;
use kreisnetz_api::failure::{Failure, failure};
use kreisnetz_api::i18n::msg;
use kreisnetz_blobs::{FileSet, ManifestSummary, read_manifest};
use kreisnetz_entries::EntryKey;
use kreisnetz_entries::entry::Entry;
use kreisnetz_home::store::read_failure;
use kreisnetz_identity::{Digest, PublisherId};
use kreisnetz_replica::Resolved;
use kreisnetz_replica::derived::{LocalRelease, in_use};
use kreisnetz_replica::files::{AssetFiles, NamedAsset, entry_changed};

use crate::QueryView;

impl QueryView {
    /// Looks up an asset in order to list its files. To open them, use [`Self::open_asset`].
    ///
    /// `manifest` selects a release. The default is the one that `resolved` names, or else the one that
    /// pages show. Of a former member, only adopted files can be had.
    ///
    /// # Errors
    ///
    /// `blocked`, `not_admitted` or `encoding_invalid` if access is denied;
    /// `not_found`, `withdrawn`, `store_damaged`.
    pub fn asset(
        &self,
        resolved: &Resolved,
        mut manifest: Option<Digest>,
    ) -> Result<NamedAsset, Failure> {
        let key = &resolved.key;
        let name = self.name(key);
        let mut found = self.find(resolved)?;
        if !self.membership.is_member_or_own(&key.publisher) {
            let Some((_, held)) = self.adopted_release(resolved, manifest)? else {
                return Err(self.admission_failure(&key.publisher));
            };
            manifest = held.manifest();
        }
        if key.publisher != self.own_id() && !found.status.is_readable() {
            return Err(failure!("error-encoding_invalid-entry_files", ref = %name)
                .hint(msg!("hint-encoding_invalid-entry_files", ref = %name)));
        }

        if let Some(manifest) = manifest
            && found.to_local().manifest() != Some(manifest)
        {
            let listed = self.listed_release(key, &manifest)?;
            if listed.is_none() || found.release.is_none() {
                return Err(entry_changed(&name));
            }
            found = self.require_live(resolved, self.with_release(found, listed)?)?;
        }

        let local_release = found.to_local();
        let is_named = resolved.pin().is_some() || manifest.is_some();
        Ok(NamedAsset {
            lacks_offer: !is_named && self.history(key)?.are_all_aside(),
            reference: name,
            entry_key: key.clone(),
            label: self.label(key, &local_release)?,
            local_release,
            origin: FileOrigin::Entry,
            files: AssetFiles::from_entry(key.publisher, &found.entry),
        })
    }

    /// Returns the files that we adopted of an entry, if they are stored here, and if `resolved`
    /// and `manifest` name no others.
    pub(super) fn adopted_copy(
        &self,
        resolved: &Resolved,
        manifest: Option<Digest>,
    ) -> Result<Option<NamedAsset>, Failure> {
        let Some((entry_key, held)) = self.adopted_release(resolved, manifest)? else {
            return Ok(None);
        };
        let Some(files) = held
            .manifest()
            .and_then(|manifest| self.stored_files(entry_key, manifest))
        else {
            return Ok(None);
        };

        // Whoever can edit a backup can swap the files together with the records that name them.
        let is_signed = self.signed_files(entry_key, held)?.is_some();
        Ok(Some(NamedAsset {
            reference: self.name(entry_key),
            entry_key: entry_key.clone(),
            label: self.label(entry_key, held)?,
            local_release: held.clone(),
            origin: if is_signed {
                FileOrigin::AdoptedCopy
            } else {
                FileOrigin::UnverifiedCopy
            },
            files: Some(files),
            lacks_offer: false,
        }))
    }

    fn adopted_release(
        &self,
        resolved: &Resolved,
        manifest: Option<Digest>,
    ) -> Result<Option<(&EntryKey, &LocalRelease)>, Failure> {
        let Some(adoption) = in_use(&self.derived, self.own_id(), &resolved.key) else {
            return Ok(None);
        };
        let Some(held) = self.derived.local_releases.adopted(adoption) else {
            return Ok(None);
        };
        let known = self.known_releases(&adoption.target)?;
        let is_named = resolved.pin().is_none_or(|pin| {
            known
                .select(&pin)
                .is_ok_and(|release| Some(release.manifest) == held.digest())
        });
        let has_files = manifest.is_none() || manifest == held.manifest();
        Ok((is_named && has_files).then_some((&adoption.target, held)))
    }

    fn stored_files(&self, entry_key: &EntryKey, digest: Digest) -> Option<AssetFiles> {
        let set = FileSet {
            publisher: entry_key.publisher,
            slug: entry_key.slug.clone(),
            manifest: digest,
        };
        let manifest = read_manifest(&self.blobs, &set.id()).ok()??;
        Some(AssetFiles {
            entry_key: entry_key.clone(),
            summary: ManifestSummary {
                digest,
                bytes: manifest.bytes(),
                files: manifest.files().len() as u64,
            },
            is_free: false,
        })
    }

    /// Whether `entry` is in the stored catalog of `publisher`.
    pub(crate) fn is_current(
        &self,
        publisher: &PublisherId,
        entry: &Entry,
    ) -> Result<bool, Failure> {
        let leaf = self
            .db
            .leaf(publisher, entry.slug())
            .map_err(read_failure)?;
        Ok(leaf
            .and_then(|leaf| leaf.entry())
            .is_some_and(|(digest, _)| digest == entry.digest()))
    }
}
