//! Resolves a reference to an asset's files, and checks whether they may be fetched and served.

use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_entries::Slug;
use kreisnetz_entries::entry::Entry;
use kreisnetz_identity::{Digest, PublisherId};

use crate::QueryView;
use kreisnetz_home::store::read_failure;
use kreisnetz_replica::derived::{KnownPublisher, in_use};
use kreisnetz_replica::files::NamedAsset;
use kreisnetz_replica::storage::referenced_versions;

impl QueryView {
    /// Looks up an asset and checks that its files may be accessed. The web pages, the control API
    /// and `adopt` access files only through this function.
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
        let requested = (current.identity.publisher(), reference.slug().clone());
        let adoption = in_use(&self.derived, self.membership.own, &requested);
        let adopted_digest = adoption.and_then(|adoption| self.derived.versions.digest(adoption));
        let adopted_name =
            adoption.and_then(|adoption| self.derived.versions.of(adoption).name.clone());
        let names_adopted = reference
            .pin()
            .is_some_and(|pin| Some(pin.version()) == adopted_name.as_deref());
        let is_replaced = names_adopted
            && self
                .find_entry(text)
                .is_err_and(|failure| failure.code() == ErrorCode::NotFound);
        let digest = if self.membership.is_member_or_own(&requested.0) && !is_replaced {
            digest
        } else {
            digest.or(adopted_digest)
        };

        // The adopted version may belong to an earlier identity.
        let is_adopted_version = digest.is_some() && digest == adopted_digest;
        let (known, slug) = if is_adopted_version
            && let Some(adoption) = adoption
            && let Some(original) = self.derived.publisher(&adoption.target.0)
        {
            (original, &adoption.target.1)
        } else {
            (current, reference.slug())
        };
        let publisher = known.identity.publisher();
        let name = format!("{}/{slug}", known.slug());

        // An adopted version stays accessible if its publisher is blocked, but not if the entry is.
        let is_exempt = adoption.is_some()
            && digest.is_some()
            && !self.membership.charter.blocks_entry(&publisher, slug);
        if !is_exempt {
            self.membership
                .require_unblocked(&(publisher, slug.clone()), &name)?;
        }

        let entry = match &digest {
            None => self.find_entry(text)?.entry,
            Some(digest) => self.load_version(digest, slug, &name)?,
        };
        self.check_file_access(known, &entry, &name)?;
        let version = entry.content_version().map(Into::into);
        let is_recalled = self.is_version_recalled(&requested, version.as_ref())?;
        Ok(NamedAsset::new(
            name,
            publisher,
            &entry,
            digest,
            is_recalled,
        ))
    }

    /// Loads the entry with `digest`, which must be a version of `slug`.
    fn load_version(&self, digest: &Digest, slug: &Slug, name: &str) -> Result<Entry, Failure> {
        let entry = Entry::parse(&self.entry_bytes(digest)?)
            .map_err(|_| Failure::new(ErrorCode::StoreDamaged).with("ref", name))?;
        if entry.slug() != slug {
            return Err(Failure::new(ErrorCode::NotFound).with("ref", name));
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
            Err(Failure::new(ErrorCode::NotFound).with("ref", name))
        } else if id == own {
            Ok(())
        } else if !is_pinned && !self.membership.is_member_or_own(&id) {
            Err(self.membership.admission_failure(&id, &known.slug()))
        } else if !entry.clone().read(&known.writer()).status.is_readable() {
            Err(Failure::new(ErrorCode::EncodingInvalid)
                .detail("entry_files")
                .with("ref", name))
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
            &(*publisher, entry.slug().clone()),
        )
        .iter()
        .flatten()
        .any(|(_, digest)| *digest == entry.digest())
    }
}
