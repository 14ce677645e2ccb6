//! Resolves a reference to an asset's files, and checks whether they may be fetched and served.

use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_catalog::Leaf;
use kreisnetz_entries::Slug;
use kreisnetz_entries::entry::Entry;
use kreisnetz_entries::reference::Reference;
use kreisnetz_identity::{Digest, PublisherId};

use super::QueryView;
use kreisnetz_home::store::read_failure;
use kreisnetz_replica::derived::{KnownPublisher, in_use};
use kreisnetz_replica::files::{NamedAsset, unconfirmed};
use kreisnetz_replica::storage::referenced_versions;

impl QueryView {
    /// Looks up an asset and checks that its files may be accessed. The web pages, the control API
    /// and `adopt` access files only through this function or [`Self::own_asset`].
    ///
    /// `digest` selects a version that we have adopted or reviewed. The default is the current
    /// version.
    ///
    /// # Errors
    ///
    /// `blocked`, `not_admitted`, `files_unconfirmed` or `encoding_invalid` if access is denied;
    /// `not_found`, `withdrawn`, `ambiguous`, `usage`, `store_damaged`.
    pub fn asset(&self, text: &str, digest: Option<Digest>) -> Result<NamedAsset, Failure> {
        let (mut known, mut reference) = self.current_reference(text)?;
        // The adopted version may belong to a predecessor or an earlier identity.
        let subject = (known.identity.publisher(), reference.slug().clone());
        if let Some(adoption) = in_use(&self.derived, self.membership.own, &subject)
            && digest.is_some()
            && digest == self.derived.versions.digest(adoption)
            && let Some(named) = self.derived.publisher(&adoption.target.0)
        {
            (known, reference) = (named, Reference::new(None, adoption.target.1.clone()));
        }
        let name = format!("{}/{}", known.slug(), reference.slug());
        self.membership.require_unblocked(
            &(known.identity.publisher(), reference.slug().clone()),
            &name,
        )?;
        let entry = match digest {
            None => match self.find(text) {
                Err(failure) if failure.code() == ErrorCode::NotFound => {
                    let subject = (known.identity.publisher(), reference.slug());
                    let mut sightings = unconfirmed(&self.reader, &self.derived)?.into_iter();
                    let is_unconfirmed =
                        sightings.any(|seen| (seen.publisher, &seen.slug) == subject);
                    return Err(if is_unconfirmed {
                        files_unconfirmed(&name)
                    } else {
                        failure
                    });
                }
                found => found?.entry,
            },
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
        let epoch = known.head.as_ref().map_or(0, |head| head.epoch);
        let publisher = known.identity.publisher();
        Ok(NamedAsset::new(name, publisher, &entry, digest, epoch))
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
        let (publisher, epoch) = (known.identity.publisher(), found.head.epoch);
        Ok(NamedAsset::new(name, publisher, &found.entry, None, epoch))
    }

    /// Whether the files of `entry` may have been published with a stolen key. Files are suspect
    /// from the time the key is replaced until they are published again.
    pub(super) fn has_unconfirmed_files(
        &self,
        publisher: PublisherId,
        entry: &Entry,
    ) -> Result<bool, Failure> {
        let Some(manifest) = entry.asset().and_then(|asset| asset.manifest()) else {
            return Ok(false);
        };
        Ok(unconfirmed(&self.reader, &self.derived)?
            .iter()
            .any(|seen| (seen.publisher, seen.manifest) == (publisher, manifest.digest())))
    }

    fn check_file_access(
        &self,
        known: &KnownPublisher,
        entry: &Entry,
        name: &str,
    ) -> Result<(), Failure> {
        let (id, own) = (known.identity.publisher(), self.membership.own);
        let leaf = self.reader.leaf(&id, entry.slug()).map_err(read_failure)?;
        let is_current = |leaf: &Leaf| {
            leaf.entry()
                .is_some_and(|(digest, _)| digest == entry.digest())
        };
        let current = leaf.filter(is_current);
        let is_pinned = referenced_versions(&self.derived, own, &(id, entry.slug().clone()))
            .iter()
            .flatten()
            .any(|(_, digest)| *digest == entry.digest());
        let refused = || Err(self.membership.admission_failure(&id, &known.slug()));
        match current {
            // The store looks up entries by digest only, so the entry found may belong to another
            // publisher.
            None if !is_pinned => Err(Failure::new(ErrorCode::NotFound).with("ref", name)),
            None if self.has_unconfirmed_files(id, entry)? => Err(files_unconfirmed(name)),
            _ if id == own => Ok(()),
            _ if self.membership.is_blocked(&id) => refused(),
            _ if !is_pinned && !self.membership.is_member_or_own(&id) => refused(),
            _ if !entry.clone().read(&known.writer()).status.is_readable() => {
                Err(Failure::new(ErrorCode::EncodingInvalid)
                    .detail("entry_files")
                    .with("ref", name))
            }
            _ => Ok(()),
        }
    }
}

fn files_unconfirmed(name: &str) -> Failure {
    Failure::new(ErrorCode::FilesUnconfirmed).with("ref", name)
}
