//! What a node knows at one moment.

mod entry;
mod history;
mod local_releases_file;
mod objections;
mod offer;
mod releases;
mod resolve;
mod review;
mod solution;
mod suggestions;

use std::sync::Arc;

pub use entry::{EntryState, LiveEntry};
use kreisnetz_api::Publisher;
use kreisnetz_api::failure::Failure;
use kreisnetz_catalog::admission::Policy;
use kreisnetz_catalog::{Chain, Head, Rank, Ranked};
use kreisnetz_home::Home;
use kreisnetz_identity::{PublisherId, Timestamp, Verified};
use kreisnetz_store::StoreReader;
pub use offer::Obstacle;
pub use releases::{KnownReleases, offer_change};
pub use resolve::{ResolveError, Resolved, Scope, naming_failure};
pub use solution::{Solution, SolutionId, Solutions, Use};

use crate::derived::{Derived, KnownPublisher, LocalReleases, MembershipView};

/// The catalogs and the membership at one moment. It is read-only and cheap to clone.
///
/// It holds no database transaction, because an erasure replaces the database file. What `db`
/// returns may therefore be newer than `derived`.
#[derive(Clone, Debug)]
pub struct Snapshot {
    pub db: StoreReader,
    pub derived: Arc<Derived>,
    pub membership: Arc<MembershipView>,
    /// The publisher that runs this node. A public page keeps it, although its visitor is nobody.
    pub operator: PublisherId,
}

impl Snapshot {
    /// Computes the membership from the catalogs in `derived`, as the publisher `own` sees it.
    pub fn new(
        db: StoreReader,
        mut derived: Derived,
        own: PublisherId,
        charter: Arc<Chain>,
        policy: Policy,
    ) -> Self {
        let register = Arc::new(derived.register(&charter, policy));
        let membership = MembershipView::new(own, charter, register);
        derived.mark_disputes(&membership.admission);
        derived.redirect(&membership);
        Self {
            db,
            derived: Arc::new(derived),
            membership: Arc::new(membership),
            operator: own,
        }
    }

    /// Adds the releases that `home` has saved or uses. See [`LocalReleases::load`].
    pub fn with_local_releases(mut self, home: &Home, now: Timestamp) -> Result<Self, Failure> {
        let local_releases = LocalReleases::load(home, &self, now)?;
        Arc::make_mut(&mut self.derived).local_releases = Arc::new(local_releases);
        Ok(self)
    }

    pub fn own_id(&self) -> PublisherId {
        self.membership.own
    }

    /// Returns our own publisher. Fails in a home without an identity.
    pub fn own(&self) -> Result<&KnownPublisher, Failure> {
        let known = self.derived.publisher(&self.membership.own);
        known.ok_or_else(kreisnetz_home::store::needs_identity)
    }

    /// Whether `known` is our present identity as a county, or another one of that county.
    pub fn is_of_own_county(&self, known: &KnownPublisher) -> bool {
        let ags = self.own().ok().and_then(|own| own.identity.ags());
        ags.is_some() && known.identity.ags() == ags
    }

    /// Like [`Self::own`], in the form of a response.
    pub fn own_publisher(&self) -> Result<Publisher, Failure> {
        Ok(self.membership.publisher(self.own()?))
    }

    pub fn own_head(&self) -> Option<&Verified<Head>> {
        self.derived.head(&self.membership.own)
    }

    pub fn own_rank(&self) -> Option<Rank> {
        self.own_head().map(Ranked::rank)
    }

    /// Whether our catalog is at least `age_seconds` old, or is dated that far in the future.
    pub fn is_renewal_due(&self, now: Timestamp, age_seconds: u64) -> bool {
        self.own_head()
            .is_some_and(|head| now.as_seconds().abs_diff(head.issued.as_seconds()) >= age_seconds)
    }
}
