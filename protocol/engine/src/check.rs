//! Pluggable head verification, so that a simulation of thousands of nodes can verify each head
//! only once.

use std::fmt;
use std::sync::Arc;

use kreisnetz_catalog::{Head, HeadVerifyError, verify_head};
use kreisnetz_identity::{Identity, Signed, Verified};

/// A strategy for verifying the signatures of a head. Implementations may cache results.
pub trait HeadCheck: fmt::Debug + Send + Sync {
    /// Verifies the head and its delegation, as [`verify_head`] does.
    fn check(
        &self,
        head: Signed<Head>,
        identity: &Identity,
    ) -> Result<Verified<Head>, HeadVerifyError>;
}

/// Verifies every head without caching.
#[derive(Clone, Copy, Debug, Default)]
pub struct UncachedHeadCheck;

impl HeadCheck for UncachedHeadCheck {
    fn check(
        &self,
        head: Signed<Head>,
        identity: &Identity,
    ) -> Result<Verified<Head>, HeadVerifyError> {
        verify_head(head, identity)
    }
}

impl UncachedHeadCheck {
    /// Creates the check and wraps it in an `Arc`.
    pub fn shared() -> Arc<dyn HeadCheck> {
        Arc::new(Self)
    }
}
