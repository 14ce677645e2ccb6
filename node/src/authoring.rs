//! Writes the county's own catalog: publishes drafts, withdraws entries, and declares adoptions and
//! vouches.
//!
//! Every command first makes a plan from the stored catalog and then signs only what the plan
//! changes. Entries without a draft stay as they are, so publishing never withdraws anything. Files
//! of assets are copied into the store and are durable before the entry that lists them is signed.

mod acknowledge;
mod adopt;
mod adoption;
mod announce;
mod changes;
mod confirmation;
mod draft_context;
pub mod drafts;
mod files;
mod lost_entries;
mod missing_drafts;
mod node_entry;
mod plan;
mod problems;
mod publish;
pub mod skipped_drafts;
mod take_over;
#[cfg(test)]
mod tests;
mod vouch;
mod withdraw;

pub(crate) use crate::authoring::problems::problem;
pub use acknowledge::acknowledge_stopped;
pub use announce::{Announce, NoNetwork};
pub(crate) use draft_context::DraftContext;
pub(crate) use files::FileLister;
pub use lost_entries::save_lost_entries;
pub(crate) use missing_drafts::write_missing_drafts;

use std::path::PathBuf;
use std::sync::Arc;

use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::{Answer, Document, Expected, Moment, Publisher, Source};
use kreisnetz_catalog::{Change, Rank, Ranked};
use kreisnetz_entries::ThisNode;
use kreisnetz_identity::{PublisherId, Timestamp};
use kreisnetz_store::Reader;
use tokio::sync::watch;

use crate::assets::OwnFiles;
use crate::derived::{Derived, MembershipView, RECALL, Suggester};
use crate::storage::{PublishOrder, Signed, StorageHandle, StoreView};
use crate::system::clock::{Clock, moment_of};

/// Times that a plan is made again because the catalog moved on under it.
const PLANS_MAX: usize = 4;

/// Writes the county's own catalog.
#[derive(Clone, Debug)]
pub struct Authoring<N> {
    sources: PlanSources,
    storage: StorageHandle,
    network: N,
    /// Where the files of own assets go; without, they are only listed.
    files: Option<OwnFiles>,
}

/// Everything that a plan is made from. It can neither sign nor reach the network.
#[derive(Clone, Debug)]
pub(crate) struct PlanSources {
    /// The folder of drafts.
    pub(crate) drafts: PathBuf,
    pub(crate) store_view: StoreView,
    pub(crate) clock: Clock,
    /// This node as its entry is to name it; none where that is for the draft to say.
    node: Option<watch::Receiver<ThisNode>>,
}

impl<N: Announce> Authoring<N> {
    /// Puts the parts together; `drafts` is the folder in which drafts and their files lie.
    pub fn new(
        drafts: PathBuf,
        store_view: StoreView,
        storage: StorageHandle,
        clock: Clock,
        network: N,
    ) -> Self {
        Self {
            sources: PlanSources {
                drafts,
                store_view,
                clock,
                node: None,
            },
            storage,
            network,
            files: None,
        }
    }

    /// Takes over the files of assets when they are published.
    #[must_use]
    pub(crate) fn with_files(self, files: OwnFiles) -> Self {
        Self {
            files: Some(files),
            ..self
        }
    }

    /// Has the entry `node` name this node as it is now, whatever its draft says; without, the
    /// draft says it.
    #[must_use]
    pub(crate) fn with_node(mut self, node: Option<watch::Receiver<ThisNode>>) -> Self {
        self.sources.node = node;
        self
    }

    /// Signs a new head over the unchanged catalog of the head `based_on`.
    ///
    /// # Errors
    ///
    /// Those of [`StorageHandle::publish`].
    pub async fn renew(&self, based_on: Rank) -> Result<Signed, Failure> {
        self.sign(PublishOrder {
            changes: Vec::new(),
            based_on: Some(based_on),
        })
        .await
    }

    /// Returns how many other nodes were seen to hold the newest own head; asks nobody.
    #[must_use]
    pub fn holders(&self) -> usize {
        self.network.holders()
    }

    /// Signs, tells the network, and then waits until a search finds the changes.
    async fn sign(&self, order: PublishOrder) -> Result<Signed, Failure> {
        let is_recall = order
            .changes
            .iter()
            .any(|change| matches!(change, Change::Withdraw { reason, .. } if reason == RECALL));
        let slugs = order.changes.iter().map(Change::slug).cloned().collect();
        let (storage, network) = (self.storage.clone(), self.network.clone());
        // A client that disconnects cancels this future; a stored head must still be announced.
        let signing = tokio::spawn(async move {
            let signed = storage.publish(order).await?;
            network.announce(&signed);
            if is_recall {
                network.urge();
            }
            Ok::<_, Failure>(signed)
        });
        let signed = signing.await.map_err(Failure::internal)??;
        self.sources
            .store_view
            .index()
            .indexed(signed.head.publisher, slugs)
            .await;
        Ok(signed)
    }
}

/// A snapshot of the stored catalogs on which one plan is made.
#[derive(Clone, Debug)]
pub(crate) struct View {
    pub(crate) derived: Arc<Derived>,
    pub(crate) membership: Arc<MembershipView>,
}

impl PlanSources {
    pub(crate) fn view(&self) -> View {
        View {
            derived: self.store_view.derived(),
            membership: self.store_view.membership(),
        }
    }

    fn this_node(&self) -> Option<ThisNode> {
        self.node.as_ref().map(|node| node.borrow().clone())
    }

    fn answer<T: Document>(&self, data: T) -> Answer<T> {
        Answer::new(data, self.now(), Source::Node)
    }

    fn now(&self) -> Moment {
        moment_of(self.clock.now())
    }
}

impl View {
    /// Returns what suggests entries for a reference that names none.
    fn suggester<'a>(&'a self, reader: &'a Reader) -> Suggester<'a> {
        Suggester {
            reader,
            derived: &self.derived,
            membership: &self.membership,
        }
    }

    pub(crate) fn own(&self) -> PublisherId {
        self.membership.own
    }

    fn rank(&self) -> Option<Rank> {
        self.derived.head(&self.own()).map(Ranked::rank)
    }

    /// Whether the own head is `age_seconds` old, or dated that far in the future.
    fn is_renewal_due(&self, now: Timestamp, age_seconds: u64) -> bool {
        self.derived
            .head(&self.own())
            .is_some_and(|head| now.as_seconds().abs_diff(head.issued.as_seconds()) >= age_seconds)
    }

    fn own_publisher(&self) -> Result<Publisher, Failure> {
        let known = self
            .derived
            .publisher(&self.own())
            .ok_or(Failure::new(ErrorCode::NotInitialised))?;
        Ok(self.membership.publisher(known))
    }

    /// Fails unless the own head is the expected one. An empty catalog has number 0 in any epoch.
    fn expect(&self, expected: Option<Expected>) -> Result<(), Failure> {
        let Some(expected) = expected else {
            return Ok(());
        };
        let seq = self.rank().map_or(0, |rank| rank.seq);
        let actual = match expected {
            Expected::Seq(_) => Expected::Seq(seq),
            Expected::Position { epoch, .. } => Expected::Position {
                epoch: self.rank().map_or(epoch, |rank| rank.epoch),
                seq,
            },
        };
        if actual == expected {
            return Ok(());
        }
        Err(Failure::new(ErrorCode::ExpectationFailed)
            .with("expected", expected)
            .with("actual", actual))
    }
}

/// Runs work that reads files and the store on a thread for such work.
async fn blocking<T: Send + 'static>(
    work: impl FnOnce() -> Result<T, Failure> + Send + 'static,
) -> Result<T, Failure> {
    tokio::task::spawn_blocking(work)
        .await
        .map_err(|_| Failure::internal("the plan was not made"))?
}
