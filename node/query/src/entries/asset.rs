//! Resolves a reference to an asset's files.

use kreisnetz_api::FileOrigin;
use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::i18n::msg;
use kreisnetz_blobs::{FileSet, ManifestSummary, read_manifest};
use kreisnetz_entries::EntryKey;
use kreisnetz_entries::Slug;
use kreisnetz_entries::entry::Entry;
use kreisnetz_identity::{Digest, PublisherId};

use crate::QueryView;
use kreisnetz_home::store::read_failure;
use kreisnetz_replica::derived::{Holding, KnownPublisher, in_use, pinned_entry};
use kreisnetz_replica::files::{AssetFiles, NamedAsset};
use kreisnetz_replica::storage::referenced_versions;

impl QueryView {
    /// Looks up an asset in order to list its files. To open them, use [`Self::open_asset`].
    ///
    /// `digest` selects a version that we have adopted. The default is the current
    /// version, or the adopted one if `text` names it or its publisher is no longer a member.
    ///
    /// # Errors
    ///
    /// `blocked`, `not_admitted` or `encoding_invalid` if access is denied;
    /// `not_found`, `withdrawn`, `ambiguous`, `usage`, `store_damaged`.
    pub fn asset(&self, text: &str, digest: Option<Digest>) -> Result<NamedAsset, Failure> {
        let text = &self.qualify(text);
        let (current, reference) = self.current_reference(text)?;
        let requested = EntryKey::new(current.identity.publisher(), reference.slug().clone());
        let adoption = in_use(&self.derived, self.membership.own, &requested);
        let adopted_digest =
            adoption.and_then(|adoption| self.derived.holdings.adopted_digest(adoption));
        let names_adopted = reference.pin().is_some() && self.adopted_holding(text).is_some();
        let is_replaced = names_adopted
            && self
                .find_entry(text)
                .is_err_and(|failure| failure.code() == ErrorCode::NotFound);
        let digest = if self.membership.is_member_or_own(&requested.publisher) && !is_replaced {
            digest
        } else {
            digest.or(adopted_digest)
        };

        // The adopted version may belong to an earlier identity.
        let is_adopted_version = digest.is_some() && digest == adopted_digest;
        let (known, slug) = if is_adopted_version
            && let Some(adoption) = adoption
            && let Some(original) = self.derived.publisher(&adoption.target.publisher)
        {
            (original, &adoption.target.slug)
        } else {
            (current, reference.slug())
        };
        let publisher = known.identity.publisher();
        let name = format!("{}/{slug}", known.slug());

        let subject = EntryKey::new(publisher, slug.clone());
        self.membership.require_unblocked(&subject, &name)?;

        let entry = match &digest {
            None => self.find_entry(text)?.entry,
            Some(digest) => self.load_version(digest, slug, &name)?,
        };
        self.check_file_access(known, &entry, &name)?;
        // Our adoption may name an earlier version than the entry that it pins.
        if is_replaced
            && let Some(pin) = reference.pin()
            && entry.release().name() != Some(pin.version())
        {
            return Err(Failure::new(
                ErrorCode::NotFound,
                msg!("error-not_found-version", ref = %name, version = %pin.version()),
            ));
        }

        let leaf = self.reader.leaf(&publisher, slug).map_err(read_failure)?;
        let pin = leaf.map(|leaf| (leaf.rev(), entry.digest()));
        let manifest = entry.manifest().map(|files| files.digest());
        Ok(NamedAsset {
            reference: name,
            subject,
            holding: Holding::new(entry.release(), manifest, pin),
            origin: FileOrigin::Entry,
            files: AssetFiles::from_entry(publisher, &entry),
            entry: digest,
        })
    }

    /// Returns the files that we adopted of the entry `text`, if they are stored here, and if `text`
    /// and `digest` name no other version.
    pub(super) fn adopted_copy(
        &self,
        text: &str,
        digest: Option<Digest>,
    ) -> Result<Option<NamedAsset>, Failure> {
        let Some((subject, held)) = self.adopted_holding(text) else {
            return Ok(None);
        };
        let pinned = held.pin.map(|(_, digest)| digest);
        if digest.is_some() && digest != pinned {
            return Ok(None);
        }
        let Some(files) = held
            .manifest
            .and_then(|manifest| self.stored_files(subject, manifest))
        else {
            return Ok(None);
        };

        // Whoever can edit a backup can swap the files together with the records that name them.
        let signed = pinned_entry(held.pin, &self.reader)?.and_then(|entry| entry.manifest());
        let origin = if signed.map(|files| files.digest()) == held.manifest {
            FileOrigin::AdoptedCopy
        } else {
            FileOrigin::UnverifiedCopy
        };
        Ok(Some(NamedAsset {
            reference: self.qualified_name(&subject.publisher, &subject.slug),
            subject: subject.clone(),
            holding: Holding::new(held.release(), held.manifest, held.pin),
            origin,
            files: Some(files),
            entry: pinned,
        }))
    }

    fn adopted_holding(&self, text: &str) -> Option<(&EntryKey, &Holding)> {
        let (known, reference) = self.current_reference(&self.qualify(text)).ok()?;
        let subject = EntryKey::new(known.identity.publisher(), reference.slug().clone());
        let adoption = in_use(&self.derived, self.membership.own, &subject)?;
        let held = self.derived.holdings.adopted(adoption)?;
        let is_named = reference
            .pin()
            .is_none_or(|pin| held.release().name() == Some(pin.version()));
        is_named.then_some((&adoption.target, held))
    }

    fn stored_files(&self, subject: &EntryKey, digest: Digest) -> Option<AssetFiles> {
        let set = FileSet {
            publisher: subject.publisher,
            slug: subject.slug.clone(),
            manifest: digest,
        };
        let manifest = read_manifest(&self.blobs, &set.id()).ok()??;
        Some(AssetFiles {
            subject: subject.clone(),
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
            Err(self.membership.admission_failure(&id, &known.slug()))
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
            .reader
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
