//! Writes the county's own catalog. The signed catalog is the only copy of an entry.
//!
//! Files, flags and forms all become drafts. `Planner` validates them and collects the
//! changes in a `Plan`, which is previewed and then signed by `Authoring::apply`. Vouches, recalls
//! and withdrawals add their changes to a plan directly.

// Tests may read back the files they wrote.
#![cfg_attr(test, allow(clippy::disallowed_methods))]

mod acknowledge;
mod adopt;
mod announce;
pub mod draft_text;
pub mod editing;
pub mod files;
pub mod form_values;
mod inherit;
pub mod lost_entries;
mod node_entry;
pub mod owner;
mod plan;
mod planner;
pub mod proposals;
pub mod publiccode;
mod publish;
mod recall;
pub mod share;
pub mod starter;
#[cfg(test)]
mod tests;
pub mod undo;
mod vouch;
mod withdraw;

use std::path::{Component, Path, PathBuf};
use std::sync::Arc;

pub use acknowledge::acknowledge_stopped;
pub use announce::{Announce, NoNetwork};
use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::i18n::msg;
use kreisnetz_api::{AnswerSource, ApiResponse, Document, Moment, moment_of};
use kreisnetz_catalog::{Leaf, Rank};
use kreisnetz_entries::entry::Entry;
use kreisnetz_entries::kind::Kind;
use kreisnetz_entries::manifest::ManifestFile;
use kreisnetz_entries::release::{Release, ReleaseId};
use kreisnetz_entries::{EntryKey, LocalNode, Slug};
use kreisnetz_home::Home;
use kreisnetz_home::blocking::spawn_blocking;
use kreisnetz_home::clock::Clock;
use kreisnetz_home::store::read_failure;
use kreisnetz_identity::PublisherId;
use kreisnetz_query::QueryView;
use kreisnetz_replica::files::OwnFiles;
use kreisnetz_replica::storage::{PublishCommand, PublishedHead, StorageHandle, StoreView};
use kreisnetz_replica::{KnownReleases, Snapshot, load_revision};
use tokio::sync::{Mutex, watch};

/// Maximum number of planning attempts if the catalog changes concurrently.
const PLAN_ATTEMPTS_MAX: usize = 4;

/// Publishes changes to the county's own catalog.
#[derive(Clone, Debug)]
pub struct Authoring<N> {
    sources: PlanSources,
    storage: StorageHandle,
    network: N,
    /// Held from planning until signing has ended, because a plan replaces the record for `undo`.
    writing: Arc<Mutex<()>>,
}

/// The read-only data needed to plan a publication.
#[derive(Clone, Debug)]
pub(crate) struct PlanSources {
    pub home: Home,
    pub files: OwnFiles,
    /// The mailbox for the first profile.
    contact: String,
    pub store_view: StoreView,
    pub clock: Clock,
    /// This node's current peer ID and addresses, if they are published automatically.
    node: Option<watch::Receiver<LocalNode>>,
}

impl<N: Announce> Authoring<N> {
    /// Creates a writer for the county's catalog. `contact` is the mailbox for its first profile.
    pub fn new(
        home: Home,
        contact: String,
        store_view: StoreView,
        files: OwnFiles,
        storage: StorageHandle,
        clock: Clock,
        network: N,
    ) -> Self {
        Self {
            sources: PlanSources {
                home,
                files,
                contact,
                store_view,
                clock,
                node: None,
            },
            storage,
            network,
            writing: Arc::default(),
        }
    }

    /// Sets where the published peer ID and addresses come from.
    pub fn with_node(mut self, node: Option<watch::Receiver<LocalNode>>) -> Self {
        self.sources.node = node;
        self
    }

    /// Signs the catalog again without changing any entries. `based_on` is its current version.
    pub async fn renew(&self, based_on: Rank) -> Result<PublishedHead, Failure> {
        self.sign(PublishCommand {
            changes: Vec::new(),
            based_on: Some(based_on),
        })
        .await
    }

    /// Returns the number of other nodes known to have our latest head.
    pub fn holder_count(&self) -> usize {
        self.network.holder_count()
    }

    /// Signs and announces a new head.
    async fn sign(&self, order: PublishCommand) -> Result<PublishedHead, Failure> {
        let storage = self.storage.clone();
        let network = self.network.clone();
        // This future is cancelled if the client disconnects. Use a separate task, because a stored
        // head must still be announced.
        let signing = tokio::spawn(async move {
            let signed = storage.publish(order).await?;
            network.announce(&signed);
            Ok::<_, Failure>(signed)
        });

        let signed = signing.await.map_err(Failure::internal)??;
        self.sources.store_view.index().hurry();
        Ok(signed)
    }
}

impl PlanSources {
    pub(crate) fn snapshot(&self) -> Snapshot {
        self.store_view.snapshot()
    }

    /// Returns our entry `slug` as its author sees it: an asset together with its newest release.
    fn published(&self, slug: &Slug) -> Result<Option<Entry>, Failure> {
        let Some(entry) = self.signed(slug)? else {
            return Ok(None);
        };
        let release = match self.releases(slug)?.all.last() {
            Some(newest) => self.signed(&slug.of_release(newest.id()))?,
            None => None,
        };
        Ok(Some(plan::joined(entry, release.as_ref())))
    }

    /// Returns the releases that our catalog lists for the asset `slug`.
    fn releases(&self, slug: &Slug) -> Result<KnownReleases, Failure> {
        self.snapshot()
            .listed_releases(&EntryKey::new(self.own(), slug.clone()))
    }

    /// Returns the leaves of all releases of our asset `slug`, including withdrawn ones.
    fn release_leaves(&self, slug: &Slug) -> Result<Vec<Leaf>, Failure> {
        let asset = EntryKey::new(self.own(), slug.clone());
        self.store_view
            .db
            .release_leaves(&asset)
            .map_err(read_failure)
    }

    /// Returns the release of our asset `slug` that `pin` names: one of `listed`, or else a withdrawn one.
    /// That has no version any more, so only its ID names it.
    fn release_id(
        &self,
        slug: &Slug,
        listed: &KnownReleases,
        pin: &str,
    ) -> Result<ReleaseId, Failure> {
        if !Release::named(&listed.all, pin).is_empty() {
            return Ok(listed.select(pin)?.id());
        }
        if let Ok(id) = pin.parse()
            && self.leaf(&slug.of_release(id))?.is_some()
        {
            return Ok(id);
        }

        let mut withdrawn = self.release_leaves(slug)?;
        withdrawn.retain(|leaf| leaf.entry().is_none() && !leaf.is_erased());
        let last = withdrawn.iter().max_by_key(|leaf| leaf.rev());
        let failure = listed.not_found(pin);
        Err(match last.and_then(|leaf| leaf.slug().release_id()) {
            Some(id) => failure.hint(msg!(
                "hint-not_found-unlisted",
                last = format!("{slug}@{id}")
            )),
            None => failure,
        })
    }

    /// Returns the entry that our catalog has under `slug`.
    fn signed(&self, slug: &Slug) -> Result<Option<Entry>, Failure> {
        let Some((digest, _)) = self.leaf(slug)?.as_ref().and_then(Leaf::entry) else {
            return Ok(None);
        };
        load_revision(&self.store_view.db, &digest).map_err(read_failure)
    }

    /// Returns our published entries of `kind`.
    fn all_published(&self, kind: Kind) -> Result<Vec<Entry>, Failure> {
        let leaves = self
            .store_view
            .db
            .leaves(&self.own())
            .map_err(read_failure)?;
        let leaves = leaves.iter().filter(|leaf| leaf.kind() == kind.name());
        leaves
            .filter_map(|leaf| self.published(leaf.slug()).transpose())
            .collect()
    }

    /// Returns the files of `entry`, including the pictures of an asset.
    fn published_files(&self, entry: Option<&Entry>) -> Vec<ManifestFile> {
        let sets = entry.into_iter().flat_map(|entry| {
            [entry.pictures(), entry.manifest()]
                .map(|set| self.files.of(self.own(), entry.slug(), set))
        });
        plan::distinct_files(sets.flatten())
    }

    fn leaf(&self, slug: &Slug) -> Result<Option<Leaf>, Failure> {
        self.store_view
            .db
            .leaf(&self.own(), slug)
            .map_err(read_failure)
    }

    fn own(&self) -> PublisherId {
        self.store_view.membership().own
    }

    fn query(&self) -> QueryView {
        QueryView::from_node(&self.store_view, self.clock.now())
    }

    /// Resolves a path that is relative to the folder of proposals.
    fn upload(&self, path: &str) -> Result<PathBuf, Failure> {
        let is_safe = Path::new(path)
            .components()
            .all(|component| matches!(component, Component::Normal(_)));
        if !is_safe {
            return Err(Failure::new(
                ErrorCode::NotFound,
                msg!("error-not_found-file", file = path),
            )
            .hint(msg!("hint-not_found-file")));
        }
        let folder = self.home.resolve(kreisnetz_home::proposals::FOLDER);
        Ok(folder.join(path))
    }

    fn this_node(&self) -> Option<LocalNode> {
        self.node.as_ref().map(|node| node.borrow().clone())
    }

    fn respond<T: Document>(&self, data: T) -> ApiResponse<T> {
        ApiResponse::new(data, self.now(), AnswerSource::Node)
    }

    fn now(&self) -> Moment {
        moment_of(self.clock.now())
    }
}

/// Runs `work` on the blocking thread pool.
async fn blocking<T: Send + 'static>(
    work: impl FnOnce() -> Result<T, Failure> + Send + 'static,
) -> Result<T, Failure> {
    spawn_blocking(work)
        .await
        .map_err(|_| Failure::internal("planning task failed"))?
}
