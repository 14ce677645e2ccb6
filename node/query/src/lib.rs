//! Read-only queries over the stored catalogs.
//!
//! Each request type implements [`Query`] next to its handler. Handlers read from a
//! [`QueryView`], a snapshot of the store, the index and the derived state. A running node creates
//! one view per query. For a stopped node, the CLI opens one with [`open_stopped`]. Queries never
//! write, sign or contact a peer.

pub mod charter;
mod entries;
mod exports;
mod monitoring;
mod network;
mod news;
pub mod page_source;
mod resolve;
mod search;
mod solutions;
mod sources;

pub use entries::gate::{PermittedAsset, Requester};
pub use entries::pictures::{
    GALLERY_FILE, Gallery, MANIFEST_FILE, Picture, PictureSource, README_FILE,
};
pub use entries::recall_news::RecallNews;
pub use exports::public::{Offer, PublicView, PublicViews};
pub use monitoring::status::{StatusContext, foreign_heads};
pub use news::inbox::READ_IDS_KEY;
pub use search::list::{List, describe_listed};
pub use solutions::start_page::StartData;
pub use solutions::tasks::suggest_task;
pub use sources::context::{Context, Query};
pub use sources::home_view::HomeView;
pub use sources::running_node::{
    Connectivity, FilesStatus, MailCause, MailError, MailProblem, RunningNode, RuntimeStatus,
    describe_file,
};
pub use sources::stopped::open_stopped;
pub use sources::stopped_node::StoppedNode;

use std::ops::Deref;
use std::path::Path;
use std::sync::Arc;

use jiff::civil::Date;
use kreisnetz_api::{AnswerSource, ApiResponse, Document, Moment, Publisher, moment_of};
use kreisnetz_identity::Timestamp;
use kreisnetz_replica::Snapshot;

use kreisnetz_home::clock::day_of;
use kreisnetz_replica::index::IndexView;
use kreisnetz_replica::storage::StoreView;
use solutions::alternatives::Rankings;

/// A [`Snapshot`], and what else a query reads.
#[derive(Clone, Debug)]
pub struct QueryView {
    snapshot: Snapshot,
    index: IndexView,
    /// Directory containing the asset files.
    blobs: Arc<Path>,
    now: Timestamp,
    as_of: Moment,
    source: AnswerSource,
    rankings: Rankings,
}

impl Deref for QueryView {
    type Target = Snapshot;

    fn deref(&self) -> &Snapshot {
        &self.snapshot
    }
}

impl QueryView {
    /// Creates a view of a store that is current at `now`. `blobs` is the folder of the blob store.
    pub fn new(snapshot: Snapshot, index: IndexView, blobs: Arc<Path>, now: Timestamp) -> Self {
        Self {
            snapshot,
            index,
            blobs,
            now,
            as_of: moment_of(now),
            source: AnswerSource::Node,
            rankings: Rankings::default(),
        }
    }

    /// Takes a snapshot of a running node.
    pub fn from_node(view: &StoreView, now: Timestamp) -> Self {
        Self::new(view.snapshot(), view.index(), Arc::clone(&view.blobs), now)
    }

    /// Returns all known publishers, members first, then sorted by slug.
    pub fn publishers(&self) -> Vec<Publisher> {
        let mut publishers: Vec<_> = self
            .derived
            .publishers
            .values()
            .map(|known| self.membership.publisher(known))
            .collect();
        publishers
            .sort_by(|a, b| (a.admission, &a.slug, &a.id).cmp(&(b.admission, &b.slug, &b.id)));
        publishers
    }

    /// Whether this is a reader.
    pub fn is_reader(&self) -> bool {
        self.membership.is_reader()
    }

    /// Returns the time at which the data was current.
    pub const fn as_of(&self) -> Moment {
        self.as_of
    }

    /// Returns the date of the query, in UTC.
    fn today(&self) -> Date {
        day_of(self.now)
    }

    fn respond<T: Document>(&self, data: T) -> ApiResponse<T> {
        ApiResponse::new(data, self.as_of, self.source)
    }
}
