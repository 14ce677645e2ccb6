//! Read access to the index for queries.

use super::backlog::Scope;
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::sync::{Arc, LazyLock, OnceLock};

use kreisnetz_api::failure::Failure;
use kreisnetz_identity::PublisherId;
use kreisnetz_search::{PublisherKey, Query, SearchError, SearchResults, Searcher};

use super::backlog::Backlog;
use super::updater::{IndexUpdater, panic_message};
use crate::derived::Subject;

#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub enum IndexState {
    /// Up to date, except possibly for the most recent changes.
    Complete,
    /// Being rebuilt, so results may be incomplete.
    Rebuilding,
    /// Failed and about to be reopened. Previously indexed entries may still be searchable.
    Failed,
}

/// A searchable snapshot of the index; cheap to clone.
#[derive(Clone, Debug)]
pub struct IndexView {
    /// The searcher, or `None` if the index could not be opened.
    searcher: Option<Searcher>,
    state: IndexState,
    /// Handle to the index thread. `None` for a stopped node.
    backlog: Option<Backlog>,
    /// The search index, opened on first use. Only set if the node is not running.
    on_demand: Option<Arc<OnDemand>>,
    /// Whether this view has already waited for pending changes to be indexed.
    caught_up: OnceLock<()>,
}

type Opened = Result<IndexView, Failure>;
type OnDemand = LazyLock<Opened, Box<dyn FnOnce() -> Opened + Send>>;

impl IndexView {
    pub(crate) fn new(indexing: Option<&IndexUpdater>, backlog: Backlog) -> Self {
        let state = match indexing {
            None => IndexState::Failed,
            Some(indexing) if indexing.is_complete() => IndexState::Complete,
            Some(_) => IndexState::Rebuilding,
        };
        Self {
            searcher: indexing.map(IndexUpdater::searcher),
            state,
            backlog: Some(backlog),
            on_demand: None,
            caught_up: OnceLock::new(),
        }
    }

    pub const fn mark_failed(&mut self) {
        self.state = IndexState::Failed;
    }

    /// Creates a view of an index that is not being updated because the node is stopped.
    pub const fn from_searcher(searcher: Searcher) -> Self {
        Self {
            searcher: Some(searcher),
            state: IndexState::Complete,
            backlog: None,
            on_demand: None,
            caught_up: OnceLock::new(),
        }
    }

    /// Creates a view that opens the index on the first call to [`Self::ensure_open`].
    pub fn on_demand(open: impl FnOnce() -> Result<Searcher, Failure> + Send + 'static) -> Self {
        let index = OnDemand::new(Box::new(|| open().map(Self::from_searcher)));
        Self {
            searcher: None,
            state: IndexState::Complete,
            backlog: None,
            on_demand: Some(Arc::new(index)),
            caught_up: OnceLock::new(),
        }
    }

    /// Returns a searchable view, opening the index if necessary.
    pub fn ensure_open(&self) -> Result<&Self, Failure> {
        match &self.on_demand {
            Some(index) => LazyLock::force(index).as_ref().map_err(Failure::clone),
            None => Ok(self),
        }
    }

    /// Waits for the index thread, if there is one, to respond to a liveness check.
    pub async fn ping(&self) {
        if let Some(backlog) = &self.backlog {
            let (reply, done) = tokio::sync::oneshot::channel();
            backlog.ping(Box::new(move || {
                let _ = reply.send(());
            }));
            let _ = done.await;
        }
    }

    /// Waits until our own catalog is indexed, or the index fails.
    pub async fn wait_own_indexed(&self) {
        if let Some(backlog) = &self.backlog {
            let (reply, done) = tokio::sync::oneshot::channel::<()>();
            backlog.when_indexed(Scope::Own, Box::new(move || drop(reply)));
            let _ = done.await;
        }
    }

    /// Waits for pending changes to be indexed, if there are only a few. Only the first call on a
    /// view waits.
    fn catch_up(&self) {
        if let Some(backlog) = &self.backlog {
            self.caught_up.get_or_init(|| backlog.catch_up());
        }
    }

    pub const fn state(&self) -> IndexState {
        self.state
    }

    /// Runs a search. May block for up to one second while pending changes are indexed.
    pub fn search(&self, query: &Query) -> Result<SearchResults, SearchError> {
        self.with_searcher(|searcher| searcher.search(query))
    }

    /// Returns up to `limit` entries for each of `links`, from publishers that pass `filter`.
    pub fn all_linked(
        &self,
        links: impl IntoIterator<Item = impl AsRef<str>>,
        limit: usize,
        mut filter: impl FnMut(&PublisherId) -> bool,
    ) -> Result<Vec<Subject>, SearchError> {
        let mut is_wanted = |key: &PublisherKey| filter(&PublisherId::from_bytes(*key));
        let found = self.with_searcher(|searcher| {
            let mut found = Vec::new();
            for link in links {
                found.extend(searcher.linked(link.as_ref(), limit, &mut is_wanted)?);
            }
            Ok(found)
        })?;
        Ok(found
            .into_iter()
            .filter_map(|(key, slug)| Some((PublisherId::from_bytes(key), slug.parse().ok()?)))
            .collect())
    }

    /// Returns the publishers of the entries that have `link`.
    pub fn publishers_linked(&self, link: &str) -> Result<Vec<PublisherId>, SearchError> {
        let mut publishers = Vec::new();
        // Rejecting each entry saves reading its slug.
        self.all_linked([link], 1, |id| {
            publishers.push(*id);
            false
        })?;
        Ok(publishers)
    }

    fn with_searcher<T>(
        &self,
        run: impl FnOnce(&Searcher) -> Result<T, SearchError>,
    ) -> Result<T, SearchError> {
        let Some(searcher) = &self.searcher else {
            return Err(SearchError::Unreadable("it is being rebuilt".to_owned()));
        };
        self.catch_up();
        let found = catch_unwind(AssertUnwindSafe(|| run(searcher)));
        let found =
            found.unwrap_or_else(|panic| Err(SearchError::Unreadable(panic_message(&*panic))));
        if let (Err(SearchError::Unreadable(reason)), Some(backlog)) = (&found, &self.backlog) {
            backlog.report_search_error(reason);
        }
        found
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use kreisnetz_search::Index;

    use super::*;
    use crate::index::backlog::Work;

    #[test]
    fn only_the_first_search_waits_for_indexing() {
        let (index, backlog) = (Index::in_memory().unwrap(), Backlog::default());
        let view = IndexView {
            backlog: Some(backlog.clone()),
            ..IndexView::from_searcher(index.searcher())
        };
        backlog.record(1);
        view.search(&Query::default()).unwrap();
        assert_eq!(backlog.next(0, false), Work::Compare(1));
        backlog.set_indexed(1, Scope::All);
        backlog.record(1);
        let start = std::time::Instant::now();
        view.search(&Query::default()).unwrap();
        assert!(
            start.elapsed().as_secs() < 1,
            "nobody indexes, so a wait would time out"
        );
    }
}
