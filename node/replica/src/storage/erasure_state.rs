//! The state of erasure between two sweeps.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::sync::atomic::AtomicBool;
use std::time::{Duration, Instant};

use kreisnetz_identity::{Digest, PublisherId};
use kreisnetz_store::ReplacedFile;

use kreisnetz_home::Home;

/// State kept between the periodic runs that delete entries.
#[derive(Debug)]
pub(crate) struct ErasureState {
    pub(super) home: Home,
    /// Digest of the last charter whose list of blocked entries was applied.
    pub(super) charter: Option<Digest>,
    /// When each readmitted publisher's catalog was loaded again.
    pub(super) reloaded: BTreeMap<PublisherId, Instant>,
    /// Whether a catalog has changed since the last sweep.
    pub(super) has_changes: bool,
    /// Deleted catalogs that the network task has not been told about yet.
    pub(super) deleted: Vec<PublisherId>,
    pub(super) rewrite_after: Instant,
    pub(super) rewrite_pause: Duration,
    pub(super) replaced: Vec<(Instant, ReplacedFile)>,
    pub(super) is_overdue: Arc<AtomicBool>,
}

impl ErasureState {
    pub(super) fn new(home: &Home) -> Self {
        Self {
            home: home.clone(),
            charter: None,
            reloaded: BTreeMap::new(),
            has_changes: true,
            deleted: Vec::new(),
            rewrite_after: Instant::now(),
            rewrite_pause: Duration::ZERO,
            replaced: Vec::new(),
            is_overdue: Arc::default(),
        }
    }
}
