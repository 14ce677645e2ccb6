//! Finds the files that a reference means.

use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_entries::entry::Entry;
use kreisnetz_identity::Digest;

use super::QueryView;
use crate::assets::NamedAsset;
use crate::home::store::read_failure;

impl QueryView {
    /// Returns the entry that a reference means: the present one, or the one with these bytes,
    /// which was adopted once.
    ///
    /// # Errors
    ///
    /// `not_found`, `withdrawn`, `ambiguous`, `usage`, `not_admitted`, `store_damaged`.
    pub(crate) fn asset(&self, text: &str, digest: Option<Digest>) -> Result<NamedAsset, Failure> {
        let Some(digest) = digest else {
            let found = self.find(text)?;
            return Ok(NamedAsset::of(
                found.reference(),
                found.known.log.publisher(),
                &found.entry,
                None,
            ));
        };
        let (known, reference) = self.catalog_of(text)?;
        let name = format!("{}/{}", known.slug(), reference.slug());
        let missing = || Failure::new(ErrorCode::NotFound).with("ref", &name);
        let bytes = self
            .reader
            .entry(&digest)
            .map_err(read_failure)?
            .ok_or_else(missing)?;
        let entry = Entry::parse(&bytes)
            .map_err(|_| Failure::new(ErrorCode::StoreDamaged).with("ref", &name))?;
        if entry.slug() != reference.slug() {
            Err(missing())
        } else {
            Ok(NamedAsset::of(
                name,
                known.log.publisher(),
                &entry,
                Some(digest),
            ))
        }
    }
}
