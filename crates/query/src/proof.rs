//! Builds proof files, which show that a slug is live, withdrawn or absent in a catalog.

use kreisnetz_api::ProofRequest;
use kreisnetz_api::endpoint::Cbor;
use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_catalog::{Leaf, Proof, ProofInput, Since};
use kreisnetz_entries::Slug;
use kreisnetz_identity::PublisherId;

use super::{Context, Query, QueryView};
use kreisnetz_home::store::read_failure;

impl Query for ProofRequest {
    fn run(&self, context: &Context<'_>) -> Result<Cbor, Failure> {
        context.catalogs.proof(&self.reference).map(Cbor)
    }
}

impl QueryView {
    /// Returns the publisher of the referenced entry.
    ///
    /// # Errors
    ///
    /// `usage`, `not_found`, `ambiguous`, `not_admitted`.
    pub fn publisher_of(&self, text: &str) -> Result<PublisherId, Failure> {
        Ok(self.subject(text)?.0)
    }

    /// Builds a file that proves the presence, withdrawal or absence of the referenced entry.
    ///
    /// # Errors
    ///
    /// `not_found` if the catalog or the named version is not stored locally, `usage`, `ambiguous`,
    /// `not_admitted`, `store_damaged`.
    pub fn proof(&self, text: &str) -> Result<Vec<u8>, Failure> {
        let (publisher, slug) = self.subject(text)?;
        let (known, reference) = self.parse_reference(text)?;
        self.membership.require_unblocked(
            &(publisher, slug.clone()),
            &self.qualified_name(&publisher, &slug),
        )?;
        if reference.pin().is_some() {
            self.find(text)?;
        }
        let missing = || Failure::new(ErrorCode::NotFound).with("county", known.slug());
        // Read head and leaves from one snapshot, in case of a concurrent publication.
        let serving = self
            .reader
            .delta(&publisher, Since::Start)
            .map_err(read_failure)?
            .ok_or_else(missing)?;
        let entry = self.leaf_entry_bytes(serving.leaves(), &slug)?;
        let witnesses = self
            .witnesses(serving.head())?
            .into_iter()
            .map(|(witness, identity)| (witness, identity.clone()));
        let proof = Proof::build(ProofInput {
            head: serving.head(),
            identity: &known.identity,
            leaves: serving.leaves(),
            slug: &slug,
            entry: entry.as_deref(),
            witnesses: witnesses.collect(),
        });
        proof
            .map(Proof::into_bytes)
            .map_err(|error| Failure::internal(format!("failed to build proof: {error}")))
    }

    fn leaf_entry_bytes(&self, leaves: &[Leaf], slug: &Slug) -> Result<Option<Vec<u8>>, Failure> {
        let leaf = leaves.iter().find(|leaf| leaf.slug() == slug);
        let Some((digest, _)) = leaf.and_then(|leaf| leaf.entry()) else {
            return Ok(None);
        };
        // If the entry is replaced between the two reads, it briefly appears to be missing.
        let bytes = self.reader.entry(&digest).map_err(read_failure)?;
        bytes
            .map(Some)
            .ok_or_else(|| Failure::new(ErrorCode::NotFound).with("ref", slug))
    }
}
