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

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Component, Path, PathBuf};
use std::sync::Arc;

pub use acknowledge::acknowledge_stopped;
pub use announce::{Announce, NoNetwork};
use kreisnetz_api::failure::{Failure, failure};
use kreisnetz_api::i18n::msg;
use kreisnetz_api::{AnswerSource, ApiResponse, Document, Moment, Warning, moment_of};
use kreisnetz_catalog::{Leaf, Rank};
use kreisnetz_entries::entry::Entry;
use kreisnetz_entries::kind::Kind;
use kreisnetz_entries::manifest::ManifestFile;
use kreisnetz_entries::release::{History, Release, ReleaseId};
use kreisnetz_entries::schema::FieldName;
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

use crate::plan::EntryChange;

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

    /// Returns our entry `slug` as its author sees it: an asset together with its latest release.
    fn published(&self, slug: &Slug) -> Result<Option<Entry>, Failure> {
        let Some(entry) = self.signed(slug)? else {
            return Ok(None);
        };
        let release = match self.history(slug, &[])?.shown() {
            Some(shown) => self.signed(&slug.of_release(shown.id()))?,
            None => None,
        };
        Ok(Some(plan::joined(entry, release.as_ref())))
    }

    /// Returns the releases that our catalog lists for the asset `slug`.
    fn releases(&self, slug: &Slug) -> Result<KnownReleases, Failure> {
        self.snapshot()
            .listed_releases(&EntryKey::new(self.own(), slug.clone()))
    }

    /// Like [`Self::releases`], including those that the charter blocks. They return when the block ends.
    fn releases_with_blocked(&self, slug: &Slug) -> Result<KnownReleases, Failure> {
        let mut listed = self.releases(slug)?;
        listed.all.extend(self.blocked_releases(slug)?);
        listed.all.sort_by_key(Release::order);
        Ok(listed)
    }

    /// Returns the releases that would take the place of `release` when their block ends. While there are
    /// any, the asset does not get its search words, because they would outlast its erasure.
    fn blocked_successors(&self, slug: &Slug, release: &Release) -> Result<Vec<Release>, Failure> {
        let mut blocked = self.blocked_releases(slug)?;
        blocked.retain(|other| !other.is_aside && other.order() > release.order());
        Ok(blocked)
    }

    /// Returns `asset` with the search words that it has in our catalog, unless it declines them.
    fn with_signed_words(&self, asset: &Entry) -> Result<Entry, Failure> {
        let signed = self.signed(asset.slug())?;
        let words = signed.as_ref().map_or("", Entry::words);
        let has_words = !words.is_empty() && !asset.declines_words();
        let kept = asset.with_field(FieldName::Words, has_words.then(|| words.into()));
        kept.map_err(Failure::internal)
    }

    fn blocked_releases(&self, slug: &Slug) -> Result<Vec<Release>, Failure> {
        let db = &self.store_view.db;
        let mut releases = Vec::new();
        let blocked = db.own_blocked_entries().map_err(read_failure)?;
        for entry in blocked
            .values()
            .filter_map(|bytes| Entry::parse(bytes).ok())
        {
            let leaf = db.omitted_leaf(&self.own(), entry.slug());
            if entry.slug().asset() == *slug && leaf.map_err(read_failure)?.is_some() {
                releases.extend(Release::from_entry(&entry));
            }
        }
        Ok(releases)
    }

    /// Returns the history that our asset `slug` has after `changes`.
    fn history(&self, slug: &Slug, changes: &[&EntryChange]) -> Result<History, Failure> {
        let snapshot = self.snapshot();
        let key = EntryKey::new(snapshot.own_id(), slug.clone());
        let blocked = &snapshot.membership.charter.blocked_entries;
        let mut statements = snapshot.statements(&key, blocked)?;

        let changed: BTreeSet<_> = changes.iter().map(|change| change.slug()).collect();
        let is_changed = |release: &Release| changed.contains(&slug.of_release(release.id()));
        statements.listed.retain(|release| !is_changed(release));
        statements.recalled.clear();
        for recall in snapshot.derived.recalls_of(&key, &snapshot.membership) {
            if recall.entry.publisher != key.publisher || !changed.contains(&recall.entry.slug) {
                statements.recalled.extend(recall.open_releases());
            }
        }

        for change in changes {
            if let Some(entry) = &change.after
                && change.asset().as_ref() == Some(slug)
            {
                statements.add(entry);
            }
        }
        Ok(History::new(statements))
    }

    /// Returns the latest release of our asset `slug`, and the one that would be if the charter blocked none.
    fn latest_releases(&self, slug: &Slug) -> Result<BTreeSet<ReleaseId>, Failure> {
        let histories = [
            self.history(slug, &[])?,
            History::of_releases(self.releases_with_blocked(slug)?.all),
        ];
        let latest = histories.iter().filter_map(History::latest);
        Ok(latest.map(Release::id).collect())
    }

    /// Returns our assets that have one of the releases `ids`, even as a withdrawn one, each with those
    /// that it has.
    fn assets_with(
        &self,
        ids: &BTreeSet<ReleaseId>,
    ) -> Result<BTreeMap<Slug, BTreeSet<ReleaseId>>, Failure> {
        let leaves = self.store_view.db.leaves(&self.own());
        let mut assets: BTreeMap<_, BTreeSet<_>> = BTreeMap::new();
        for leaf in leaves.map_err(read_failure)? {
            if let Some(id) = leaf.slug().release_id()
                && ids.contains(&id)
                && !leaf.is_erased()
            {
                assets.entry(leaf.slug().asset()).or_default().insert(id);
            }
        }
        Ok(assets)
    }

    /// Warns if our entries other than `assets` have the files of one of the releases `ids`.
    fn same_files_warning(
        &self,
        assets: &BTreeSet<Slug>,
        ids: &BTreeSet<ReleaseId>,
    ) -> Result<Option<Warning>, Failure> {
        let leaves = self
            .store_view
            .db
            .leaves(&self.own())
            .map_err(read_failure)?;
        let mut others = BTreeSet::new();
        for leaf in leaves.iter().filter(|leaf| leaf.entry().is_some()) {
            let slug = leaf.slug();
            let files = match slug.release_id() {
                Some(id) => Some(id),
                None => {
                    let attachments = self.signed(slug)?.as_ref().and_then(Entry::manifest);
                    attachments.map(|files| ReleaseId::of(&files.digest()))
                }
            };
            if files.is_some_and(|id| ids.contains(&id)) && !assets.contains(&slug.asset()) {
                others.insert(slug.asset().to_string());
            }
        }
        let others: Vec<_> = others.into_iter().collect();
        let warning = || Warning::new(msg!("warning-same_files", where = others.join(", ")));
        Ok((!others.is_empty()).then(warning))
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

        let failure = listed.not_found(pin);
        Err(match self.last_withdrawn(slug)? {
            Some(id) => failure.hint(msg!(
                "hint-not_found-unlisted",
                last = format!("{slug}@{id}")
            )),
            None => failure,
        })
    }

    /// Returns the release of our asset `slug` that was withdrawn last, among those that are not erased.
    fn last_withdrawn(&self, slug: &Slug) -> Result<Option<ReleaseId>, Failure> {
        let mut withdrawn = self.release_leaves(slug)?;
        withdrawn.retain(|leaf| leaf.entry().is_none() && !leaf.is_erased());
        // The leaf of a blocked release looks withdrawn, but we still know its version.
        let known = self.blocked_releases(slug)?;
        let known: BTreeSet<_> = known.iter().map(Release::id).collect();
        withdrawn.retain(|leaf| {
            leaf.slug()
                .release_id()
                .is_none_or(|id| !known.contains(&id))
        });
        let last = withdrawn.iter().max_by_key(|leaf| leaf.rev());
        Ok(last.and_then(|leaf| leaf.slug().release_id()))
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

    /// Returns the SHA-256 of each file of our entries and their releases.
    fn public_digests(&self) -> Result<BTreeSet<[u8; 32]>, Failure> {
        let leaves = self
            .store_view
            .db
            .leaves(&self.own())
            .map_err(read_failure)?;
        let mut digests = BTreeSet::new();
        for leaf in leaves {
            let files = self.published_files(self.signed(leaf.slug())?.as_ref());
            digests.extend(files.iter().map(|file| *file.sha256()));
        }
        Ok(digests)
    }

    fn leaf(&self, slug: &Slug) -> Result<Option<Leaf>, Failure> {
        self.store_view
            .db
            .leaf(&self.own(), slug)
            .map_err(read_failure)
    }

    fn own(&self) -> PublisherId {
        self.store_view.snapshot().own_id()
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
            return Err(
                failure!("error-not_found-file", file = path).hint(msg!("hint-not_found-file"))
            );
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
