//! Resolves a reference to an asset's files, and checks whether they may be fetched and served.

use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_entries::Slug;
use kreisnetz_entries::entry::Entry;
use kreisnetz_entries::reference::Reference;
use kreisnetz_identity::{Digest, PublisherId};

use super::QueryView;
use kreisnetz_home::store::read_failure;
use kreisnetz_replica::derived::{KnownPublisher, in_use};
use kreisnetz_replica::files::NamedAsset;
use kreisnetz_replica::storage::referenced_versions;

impl QueryView {
    /// Looks up an asset and checks that its files may be accessed. The web pages, the control API
    /// and `adopt` access files only through this function or [`Self::own_asset`].
    ///
    /// `digest` selects a version that we have adopted. The default is the current
    /// version, or the adopted one if its publisher is no longer a member.
    ///
    /// # Errors
    ///
    /// `blocked`, `not_admitted` or `encoding_invalid` if access is denied;
    /// `not_found`, `withdrawn`, `ambiguous`, `usage`, `store_damaged`.
    pub fn asset(&self, text: &str, digest: Option<Digest>) -> Result<NamedAsset, Failure> {
        let (mut known, mut reference) = self.current_reference(text)?;

        // The adopted version may belong to a predecessor or an earlier identity.
        let subject = (known.identity.publisher(), reference.slug().clone());
        let adoption = in_use(&self.derived, self.membership.own, &subject);
        let digest = digest.or_else(|| {
            if self.membership.is_member_or_own(&subject.0) {
                return None;
            }
            self.derived.versions.digest(adoption?)
        });
        if let Some(adoption) = adoption
            && digest.is_some()
            && digest == self.derived.versions.digest(adoption)
            && let Some(named) = self.derived.publisher(&adoption.target.0)
        {
            known = named;
            reference = Reference::new(None, adoption.target.1.clone());
        }

        let name = format!("{}/{}", known.slug(), reference.slug());
        let subject = (known.identity.publisher(), reference.slug().clone());
        // An adopted version stays accessible if its publisher is blocked, but not if the entry is.
        if adoption.is_none()
            || digest.is_none()
            || self.membership.charter.blocks_entry(&subject.0, &subject.1)
        {
            self.membership.require_unblocked(&subject, &name)?;
        }

        let entry = match digest {
            None => self.find_entry(text)?.entry,
            Some(digest) => {
                let entry = Entry::parse(&self.entry_bytes(&digest)?)
                    .map_err(|_| Failure::new(ErrorCode::StoreDamaged).with("ref", &name))?;
                if entry.slug() != reference.slug() {
                    return Err(Failure::new(ErrorCode::NotFound).with("ref", name));
                }
                entry
            }
        };

        self.check_file_access(known, &entry, &name)?;
        let publisher = known.identity.publisher();
        Ok(NamedAsset::new(name, publisher, &entry, digest))
    }

    /// Looks up an exportable asset in the own catalog. Unlike [`Self::asset`], it does not follow
    /// the entry to a successor, and its errors contain no suggestions.
    pub fn own_asset(&self, slug: &Slug) -> Result<NamedAsset, Failure> {
        let known = self.own()?;
        let name = format!("{}/{slug}", known.slug());
        let Some(found) = self.exportable_entry(known, slug)? else {
            return Err(Failure::new(ErrorCode::NotFound).with("ref", name));
        };
        self.check_file_access(known, &found.entry, &name)?;
        let publisher = known.identity.publisher();
        Ok(NamedAsset::new(name, publisher, &found.entry, None))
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
    pub(super) fn is_current(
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
    pub(super) fn is_pinned(&self, publisher: &PublisherId, entry: &Entry) -> bool {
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
