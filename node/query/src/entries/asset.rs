//! Resolves a reference to an asset's files.

use kreisnetz_api::FileOrigin;
use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::i18n::msg;
use kreisnetz_blobs::{FileSet, ManifestSummary, read_manifest};
use kreisnetz_entries::EntryKey;
use kreisnetz_entries::Slug;
use kreisnetz_entries::entry::Entry;
use kreisnetz_identity::{Digest, PublisherId};
use kreisnetz_replica::EntryState;
use kreisnetz_replica::Resolved;

use crate::QueryView;
use crate::resolve::no_such_version;
use kreisnetz_home::store::read_failure;
use kreisnetz_replica::derived::{KnownPublisher, LocalRelease, in_use, pinned_entry};
use kreisnetz_replica::files::{AssetFiles, NamedAsset};
use kreisnetz_replica::storage::referenced_versions;

impl QueryView {
    /// Looks up an asset in order to list its files. To open them, use [`Self::open_asset`].
    ///
    /// `digest` selects a version that we have adopted. The default is the current
    /// version, or the adopted one if `resolved` names it or its publisher is no longer a member.
    ///
    /// # Errors
    ///
    /// `blocked`, `not_admitted` or `encoding_invalid` if access is denied;
    /// `not_found`, `withdrawn`, `store_damaged`.
    pub fn asset(
        &self,
        resolved: &Resolved,
        digest: Option<Digest>,
    ) -> Result<NamedAsset, Failure> {
        let adoption = in_use(&self.derived, self.own_id(), &resolved.key);
        let adopted_digest =
            adoption.and_then(|adoption| self.derived.local_releases.adopted_digest(adoption));
        let is_replaced = self.names_replaced_version(resolved)?;
        let digest = if self.membership.is_member_or_own(&resolved.key.publisher) && !is_replaced {
            digest
        } else {
            digest.or(adopted_digest)
        };

        // The adopted version may belong to an earlier identity.
        let is_adopted_version = digest.is_some() && digest == adopted_digest;
        let key = match adoption {
            Some(adoption)
                if is_adopted_version
                    && self.derived.publisher(&adoption.target.publisher).is_some() =>
            {
                &adoption.target
            }
            _ => &resolved.key,
        };
        let publisher = key.publisher;
        let name = self.name(key);
        self.require_unblocked(key)?;

        let entry = match &digest {
            None => self.find(resolved)?.entry,
            Some(digest) => self.load_version(digest, &key.slug, &name)?,
        };
        let known = self
            .derived
            .publisher(&publisher)
            .ok_or(ErrorCode::NotFound)?;
        self.check_file_access(known, &entry, &name)?;
        // Our adoption may name an earlier version than the entry that it pins.
        if is_replaced
            && let Some(pin) = resolved.pin()
            && entry.release().name() != Some(pin.version())
        {
            return Err(no_such_version(&name, pin));
        }

        let leaf = self.db.leaf(&publisher, &key.slug).map_err(read_failure)?;
        let pin = leaf.map(|leaf| (leaf.rev(), entry.digest()));
        let manifest = entry.manifest().map(|files| files.digest());
        Ok(NamedAsset {
            reference: name,
            entry_key: key.clone(),
            local_release: LocalRelease::new(entry.release(), manifest, pin),
            origin: FileOrigin::Entry,
            files: AssetFiles::from_entry(publisher, &entry),
            entry: digest,
        })
    }

    /// Returns the files that we adopted of an entry, if they are stored here, and if `resolved`
    /// and `digest` name no other version.
    pub(super) fn adopted_copy(
        &self,
        resolved: &Resolved,
        digest: Option<Digest>,
    ) -> Result<Option<NamedAsset>, Failure> {
        let Some((entry_key, held)) = self.adopted_local_release(resolved) else {
            return Ok(None);
        };
        let pinned = held.pin.map(|(_, digest)| digest);
        if digest.is_some() && digest != pinned {
            return Ok(None);
        }
        let Some(files) = held
            .manifest
            .and_then(|manifest| self.stored_files(entry_key, manifest))
        else {
            return Ok(None);
        };

        // Whoever can edit a backup can swap the files together with the records that name them.
        let signed = pinned_entry(held.pin, &self.db)?.and_then(|entry| entry.manifest());
        let origin = if signed.map(|files| files.digest()) == held.manifest {
            FileOrigin::AdoptedCopy
        } else {
            FileOrigin::UnverifiedCopy
        };
        Ok(Some(NamedAsset {
            reference: self.name(entry_key),
            entry_key: entry_key.clone(),
            local_release: LocalRelease::new(held.release(), held.manifest, held.pin),
            origin,
            files: Some(files),
            entry: pinned,
        }))
    }

    /// Whether `resolved` names the version that we have adopted, and the catalog no longer has that.
    fn names_replaced_version(&self, resolved: &Resolved) -> Result<bool, Failure> {
        if resolved.pin().is_none() || self.adopted_local_release(resolved).is_none() {
            return Ok(false);
        }
        Ok(match self.state(resolved)? {
            EntryState::Live(found) => !found.matches(resolved.pin()),
            EntryState::Missing | EntryState::NotMember => true,
            _ => false,
        })
    }

    fn adopted_local_release(&self, resolved: &Resolved) -> Option<(&EntryKey, &LocalRelease)> {
        let adoption = in_use(&self.derived, self.own_id(), &resolved.key)?;
        let held = self.derived.local_releases.adopted(adoption)?;
        let is_named = resolved
            .pin()
            .is_none_or(|pin| held.release().name() == Some(pin.version()));
        is_named.then_some((&adoption.target, held))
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

    /// Loads the entry with `digest`, which must be a version of `slug`.
    fn load_version(&self, digest: &Digest, slug: &Slug, name: &str) -> Result<Entry, Failure> {
        let entry = Entry::parse(&self.entry_bytes(digest)?).map_err(|_| {
            Failure::new(
                ErrorCode::StoreDamaged,
                msg!("error-store_damaged-ref", ref = %name),
            )
        })?;
        if entry.slug() != slug {
            return Err(Failure::new(
                ErrorCode::NotFound,
                msg!("error-not_found-ref", ref = %name),
            ));
        }
        Ok(entry)
    }

    fn check_file_access(
        &self,
        known: &KnownPublisher,
        entry: &Entry,
        name: &str,
    ) -> Result<(), Failure> {
        let id = known.identity.publisher();
        let own = self.membership.own;
        let is_pinned = self.is_pinned(&id, entry);
        if !is_pinned && !self.is_current(&id, entry)? {
            // The store looks up entries by digest only, so the entry may belong to another publisher.
            Err(Failure::new(
                ErrorCode::NotFound,
                msg!("error-not_found-ref", ref = %name),
            ))
        } else if id == own {
            Ok(())
        } else if !is_pinned && !self.membership.is_member_or_own(&id) {
            Err(self.admission_failure(&id))
        } else if !entry.clone().read(&known.writer()).status.is_readable() {
            Err(Failure::new(
                ErrorCode::EncodingInvalid,
                msg!("error-encoding_invalid-entry_files", ref = %name),
            )
            .hint(msg!("hint-encoding_invalid-entry_files", ref = %name)))
        } else {
            Ok(())
        }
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

    /// Whether we have adopted this version of an entry of `publisher`.
    pub(crate) fn is_pinned(&self, publisher: &PublisherId, entry: &Entry) -> bool {
        referenced_versions(
            &self.derived,
            self.membership.own,
            &EntryKey::new(*publisher, entry.slug().clone()),
        )
        .iter()
        .flatten()
        .any(|(_, digest)| *digest == entry.digest())
    }
}
