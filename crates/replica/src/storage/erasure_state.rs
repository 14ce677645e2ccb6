//! The state of erasure between two sweeps.

use std::collections::BTreeMap;
use std::ops::Range;
use std::sync::Arc;
use std::sync::atomic::AtomicBool;
use std::time::{Duration, Instant};

use kreisnetz_api::failure::Failure;
use kreisnetz_identity::{Digest, PublisherId, Timestamp};
use kreisnetz_store::{Reader, ReplacedFile};

use kreisnetz_home::Home;
use kreisnetz_home::store::read_failure;

/// State kept between the periodic runs that delete entries.
#[derive(Debug)]
pub(crate) struct ErasureState {
    pub(super) home: Home,
    /// Digest of the last charter whose list of blocked entries was applied.
    pub(super) charter: Option<Digest>,
    /// The inputs that were last used to apply a member's erasures and blocks to its former
    /// identity. Keyed by the former identity, and used to skip repeated work.
    pub(super) inherited: BTreeMap<PublisherId, Inheritance>,
    /// The period during which no erased entry is due for final deletion. Valid only until the
    /// store changes.
    pub(super) quiet: Range<Timestamp>,
    /// The store's sequence number when `quiet` was computed.
    pub(super) sequence: u64,
    pub(super) former_members: BTreeMap<PublisherId, Timestamp>,
    /// Deleted catalogs that the network task has not been told about yet.
    pub(super) deleted: Vec<PublisherId>,
    pub(super) rewrite_after: Instant,
    pub(super) rewrite_pause: Duration,
    pub(super) replaced: Vec<(Instant, ReplacedFile)>,
    pub(super) is_overdue: Arc<AtomicBool>,
}

/// The inputs for applying a member's erasures and blocks to its former identity. This is only
/// redone when the inputs change.
#[derive(Debug, Eq, PartialEq)]
pub(super) struct Inheritance {
    pub(super) member: PublisherId,
    pub(super) charter: Digest,
    /// The head digests of the old and the new identity.
    pub(super) heads: [Option<Digest>; 2],
}

impl ErasureState {
    pub(super) fn new(home: &Home, reader: &Reader) -> Result<Self, Failure> {
        let zero = Timestamp::from_seconds(0);
        Ok(Self {
            home: home.clone(),
            charter: None,
            inherited: BTreeMap::new(),
            quiet: zero..zero,
            sequence: 0,
            former_members: reader.former_members().map_err(read_failure)?,
            deleted: Vec::new(),
            rewrite_after: Instant::now(),
            rewrite_pause: Duration::ZERO,
            replaced: Vec::new(),
            is_overdue: Arc::default(),
        })
    }
}
