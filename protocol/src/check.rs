//! The signature check of heads, as a trait, so that a simulator with thousands of nodes can check
//! each head only once.

use std::fmt;
use std::sync::Arc;

use kreisnetz_catalog::{Head, HeadRefused, verify_head};
use kreisnetz_identity::{Identity, Signed, Verified};

/// Checks the signatures of heads against the identity of their publisher.
///
/// A [`Verified`] comes out of a true check only, so another implementation can remember and can
/// refuse, and can never believe more.
pub trait HeadCheck: fmt::Debug + Send + Sync {
    /// Verifies the head and its delegation, as [`verify_head`] does.
    ///
    /// # Errors
    ///
    /// [`HeadRefused`].
    fn check(&self, head: Signed<Head>, identity: &Identity)
    -> Result<Verified<Head>, HeadRefused>;
}

/// Checks every head anew.
#[derive(Clone, Copy, Debug, Default)]
pub struct UncachedHeadCheck;

impl HeadCheck for UncachedHeadCheck {
    fn check(
        &self,
        head: Signed<Head>,
        identity: &Identity,
    ) -> Result<Verified<Head>, HeadRefused> {
        verify_head(head, identity)
    }
}

impl UncachedHeadCheck {
    /// Returns it as the engine wants it.
    #[must_use]
    pub fn shared() -> Arc<dyn HeadCheck> {
        Arc::new(Self)
    }
}
