//! Checks the signature of a head once for all nodes of a run.
//!
//! Valid heads are cached by digest. Invalid ones are checked again each time.

use std::collections::BTreeMap;
use std::sync::{Mutex, PoisonError};

use kreisnetz_catalog::{Head, HeadRefused, verify_head};
use kreisnetz_identity::{Digest, Identity, Signed, Verified};
use kreisnetz_protocol::HeadCheck;

/// Heads that were verified in this run.
#[derive(Debug, Default)]
pub(crate) struct Once(Mutex<BTreeMap<Digest, Verified<Head>>>);

impl Once {
    /// Records a head that the simulator has signed under a valid delegation.
    pub(crate) fn insert(&self, head: &Verified<Head>) {
        let mut known = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        known.insert(head.digest(), head.clone());
    }
}

impl HeadCheck for Once {
    fn check(
        &self,
        head: Signed<Head>,
        identity: &Identity,
    ) -> Result<Verified<Head>, HeadRefused> {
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
