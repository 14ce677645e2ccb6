//! Read-only queries over the stored catalogs.
//!
//! Each request type implements [`Query`] next to its handler. Handlers read from a
//! [`QueryView`], a snapshot of the store, the index and the derived state. A running node creates
//! one view per query. For a stopped node, the CLI opens one with [`open_stopped`]. Queries never
//! write, sign or contact a peer.

mod admission;
mod adopters;
mod adoptions;
mod alternative;
mod asset;
mod bytes;
mod catalogue;
pub mod charter;
mod compare;
mod contact;
mod context;
mod copies;
mod costs;
mod difference;
mod duplicates;
mod experience;
mod export;
mod fair_share;
mod filters;
mod health;
mod hit_reason;
mod home_view;
mod inbox;
mod index;
mod invitation;
mod item;
mod joining;
mod json;
mod judgements;
mod known;
mod like;
mod matching;
mod measures;
mod mirrors;
mod needs;
mod notices;
mod overview;
mod own_entries;
mod paper;
mod peers;
mod pictures;
mod public;
mod publiccode;
mod publisher;
mod recalls;
mod releases;
mod resolve;
mod running_node;
pub mod same_product;
mod search;
mod show;
mod similar;
mod solutions;
pub mod source;
mod sourcing;
mod status;
mod stopped;
mod stopped_node;
mod support_messages;
mod usage;

pub use admission::vouch_items;
pub use context::{Context, Query};
pub use home_view::HomeView;
pub use inbox::READ_IDS_KEY;
pub use joining::Voucher;
pub use pictures::{GALLERY_FILE, Gallery, Picture, PictureRole, PictureSource};
pub use public::{PublicView, PublicViews};
pub use resolve::naming_failure;
pub use running_node::{
    ChangedSettings, FilesStatus, MailError, MailProblem, RunningNode, RuntimeStatus,
};
pub use status::{StatusContext, foreign_heads};
pub use stopped::open_stopped;
pub use stopped_node::StoppedNode;

use std::path::Path;
use std::sync::Arc;

use jiff::civil::Date;
use kreisnetz_api::{ApiResponse, Document, Moment, Publisher, Source};
use kreisnetz_identity::Timestamp;
use kreisnetz_store::Reader;

use kreisnetz_home::system::clock::{day_of, moment_of};
use kreisnetz_replica::derived::{Derived, MembershipView, Subject, evidence};
use kreisnetz_replica::index::IndexView;
use kreisnetz_replica::storage::StoreView;

/// A snapshot of the state that queries read.
#[derive(Clone, Debug)]
pub struct QueryView {
    reader: Reader,
    index: IndexView,
    /// Directory containing the asset files.
    blobs: Arc<Path>,
    derived: Arc<Derived>,
    membership: Arc<MembershipView>,
    now: Timestamp,
    as_of: Moment,
    source: Source,
}

impl QueryView {
    /// Creates a view of a store that is current at `now`. `blobs` is the folder of the blob store.
    pub fn new(
        reader: Reader,
        index: IndexView,
        blobs: Arc<Path>,
        derived: Arc<Derived>,
        membership: Arc<MembershipView>,
        now: Timestamp,
    ) -> Self {
        Self {
            reader,
            index,
            blobs,
            derived,
            membership,
            now,
            as_of: moment_of(now),
            source: Source::Node,
        }
    }

    /// Takes a snapshot of a running node.
    pub fn from_node(view: &StoreView, now: Timestamp) -> Self {
        let (reader, blobs) = (view.reader.clone(), Arc::clone(&view.blobs));
        Self::new(
            reader,
            view.index(),
            blobs,
            view.derived(),
            view.membership(),
            now,
        )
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

/// Returns the kinds of evidence that back an entry, such as confirmed adoptions.
fn evidence_of(catalogs: &QueryView, subject: &Subject) -> Vec<&'static str> {
    // Buying a product is no reuse.
    let confirmed = match catalogs.derived.is_product_use(subject) {
        true => 0,
        false => catalogs.adoption_counts(subject).confirmed,
    };
    evidence(&catalogs.derived, &catalogs.membership, subject, confirmed)
}
