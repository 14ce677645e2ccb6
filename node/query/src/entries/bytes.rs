//! Serves signed and hashed data verbatim, for independent verification.

use kreisnetz_api::endpoint::Cbor;
use kreisnetz_api::failure::{Failure, failure};
use kreisnetz_api::i18n::msg;
use kreisnetz_api::{EntryBytesRequest, HeadRequest, InceptionRequest, LeavesRequest};
use kreisnetz_catalog::Leaf;
use kreisnetz_entries::entry::Entry;
use kreisnetz_home::store::read_failure;
use kreisnetz_identity::Digest;
use kreisnetz_replica::storage::pinned_versions;

use crate::{Context, Query, QueryView};

impl Query for HeadRequest {
    fn run(&self, context: &Context<'_>) -> Result<Cbor, Failure> {
        context.catalogs.head_bytes(&self.county).map(Cbor)
    }
}

impl Query for LeavesRequest {
    fn run(&self, context: &Context<'_>) -> Result<Cbor, Failure> {
        context.catalogs.leaves_cbor(&self.county).map(Cbor)
    }
}

impl Query for InceptionRequest {
    fn run(&self, context: &Context<'_>) -> Result<Cbor, Failure> {
        context.catalogs.inception_bytes(&self.county).map(Cbor)
    }
}

impl Query for EntryBytesRequest {
    fn run(&self, context: &Context<'_>) -> Result<Cbor, Failure> {
        let digest = self
            .digest
            .parse()
            .map_err(|_| failure!("error-not_found-route", route = %self.digest))?;
        let bytes = context.catalogs.entry_bytes(&digest)?;
        if !context.catalogs.is_visible(&bytes)? {
            return Err(failure!("error-not_found-ref", ref = %digest));
        }
        Ok(Cbor(bytes))
    }
}

impl QueryView {
    /// Returns the encoded, signed head of a publisher's catalog.
    pub fn head_bytes(&self, county: &str) -> Result<Vec<u8>, Failure> {
        let known = self.publisher(county)?;
        let head = known.head.as_ref().ok_or_else(|| {
            failure!("error-not_found-county", county = %known.slug())
                .hint(msg!("hint-not_found-county"))
        })?;
        Ok(head.bytes().to_vec())
    }

    /// Returns the Merkle tree leaves of a publisher's catalog as a CBOR array, sorted by slug.
    pub fn leaves_cbor(&self, county: &str) -> Result<Vec<u8>, Failure> {
        let id = self.publisher(county)?.identity.publisher();
        let leaves: Vec<Leaf> = self
            .db
            .catalog(&id)
            .map_err(read_failure)?
            .leaves()
            .to_vec();
        Ok(kreisnetz_cbor::encode(&leaves))
    }

    pub fn inception_bytes(&self, county: &str) -> Result<Vec<u8>, Failure> {
        Ok(self.publisher(county)?.identity.bytes().to_vec())
    }

    /// Whether the entry is current, or a version that we have adopted, at a publisher that is not blocked.
    fn is_visible(&self, bytes: &[u8]) -> Result<bool, Failure> {
        let Ok(entry) = Entry::parse(bytes) else {
            return Ok(true);
        };
        let pinned = pinned_versions(&self.derived, self.own_id());
        let publishers = self.derived.publishers.keys();
        for id in publishers.filter(|id| !self.membership.blocks_catalog(id)) {
            if self.is_current(id, &entry)?
                || pinned.contains(&(*id, entry.slug().clone(), entry.digest()))
            {
                return Ok(true);
            }
        }
        Ok(false)
    }

    /// Returns the raw bytes of the entry with this digest.
    pub fn entry_bytes(&self, digest: &Digest) -> Result<Vec<u8>, Failure> {
        let bytes = self.db.entry(digest).map_err(read_failure)?;
        bytes.ok_or_else(|| failure!("error-not_found-ref", ref = %digest))
    }
}
