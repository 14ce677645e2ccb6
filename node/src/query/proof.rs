//! Builds the proof file for one name in a catalog: that it is listed, withdrawn or absent.

use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_catalog::{Evidence, Leaf, Proof, Since};
use kreisnetz_entries::Slug;
use kreisnetz_identity::PublisherId;

use super::QueryView;
use crate::home::store::read_failure;

impl QueryView {
    /// Returns whose catalog a reference means, for collecting what others said about it.
    ///
    /// # Errors
    ///
    /// `usage`, `not_found`, `ambiguous`, `not_admitted`.
    pub fn subject_of(&self, text: &str) -> Result<PublisherId, Failure> {
        Ok(self.subject(text)?.0)
    }

    /// Returns the proof file of a reference. A name that is not listed, or was withdrawn, has one
    /// too, unless a version is asked for.
    ///
    /// # Errors
    ///
    /// `not_found` for a publisher without a catalog here or a version that is not held, `usage`,
    /// `ambiguous`, `not_admitted`, `store_damaged`.
    pub fn proof(&self, text: &str) -> Result<Vec<u8>, Failure> {
        let (publisher, slug) = self.subject(text)?;
        let (known, reference) = self.catalog_of(text)?;
        self.membership
            .require_unblocked(&(publisher, slug.clone()), &self.name_of(&publisher, &slug))?;
        if reference.pin().is_some() {
            self.find(text)?;
        }
        let missing = || Failure::new(ErrorCode::NotFound).with("county", known.slug());
        // Head and leaves of one state of the store, whatever is published meanwhile.
        let serving = self
            .reader
            .delta(&publisher, Since::Nothing)
            .map_err(read_failure)?
            .ok_or_else(missing)?;
        let entry = self.bytes_of(serving.leaves(), &slug)?;
        let witnesses = self
            .witnesses(serving.head())?
            .into_iter()
            .map(|(witness, identity)| (witness, identity.clone()));
        let proof = Proof::of(Evidence {
            head: serving.head(),
            identity: &known.identity,
            leaves: serving.leaves(),
            slug: &slug,
            entry: entry.as_deref(),
            witnesses: witnesses.collect(),
        });
        proof
            .map(Proof::into_bytes)
            .map_err(|error| Failure::internal(format!("the proof: {error}")))
    }

    fn bytes_of(&self, leaves: &[Leaf], slug: &Slug) -> Result<Option<Vec<u8>>, Failure> {
        let leaf = leaves.iter().find(|leaf| leaf.slug() == slug);
        let Some((digest, _)) = leaf.and_then(|leaf| leaf.entry()) else {
            return Ok(None);
        };
        // The entry may be replaced between the two readings; then it is not there for a moment.
        let bytes = self.reader.entry(&digest).map_err(read_failure)?;
        bytes
            .map(Some)
            .ok_or_else(|| Failure::new(ErrorCode::NotFound).with("ref", slug))
    }
}
