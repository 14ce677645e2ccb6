//! Verifies each head's signature only once per run.
//!
//! Valid heads are cached by digest and shared by all nodes. Invalid ones are not cached.

use std::collections::BTreeMap;
use std::sync::{Mutex, PoisonError};

use kreisnetz_catalog::{Head, HeadVerifyError, verify_head};
use kreisnetz_identity::{Digest, Identity, Signed, Verified};
use kreisnetz_protocol::HeadCheck;

/// Cache of the heads verified in this run.
#[derive(Debug, Default)]
pub(crate) struct CachedHeadCheck(Mutex<BTreeMap<Digest, Verified<Head>>>);

impl CachedHeadCheck {
    /// Caches a head that the simulator itself has signed. The head's delegation must be valid.
    pub(crate) fn insert(&self, head: &Verified<Head>) {
        let mut known = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        known.insert(head.digest(), head.clone());
    }
}

impl HeadCheck for CachedHeadCheck {
    fn check(
        &self,
        head: Signed<Head>,
        identity: &Identity,
    ) -> Result<Verified<Head>, HeadVerifyError> {
        let mut known = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        let digest = head.digest();
        if let Some(verified) = known.get(&digest) {
            return Ok(verified.clone());
        }
        let verified = verify_head(head, identity)?;
        known.insert(digest, verified.clone());
        Ok(verified)
    }
}
