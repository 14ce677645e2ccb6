//! Read access to the index for queries.

use std::panic::{AssertUnwindSafe, catch_unwind};
use std::sync::{Arc, LazyLock};

use kreisnetz_api::failure::Failure;
use kreisnetz_search::{DocumentId, Query, SearchError, SearchResults, Searcher, Snippet};
use tokio::sync::watch;

use super::IndexProgress;
use super::backlog::Backlog;
use super::updater::{IndexUpdater, panic_message};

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
}

type Opened = Result<IndexView, Failure>;

#[derive(Debug)]
struct OnDemand {
    index: LazyLock<Opened, Box<dyn FnOnce() -> Opened + Send>>,
    progress: watch::Receiver<IndexProgress>,
}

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
        }
    }

    /// Creates a view that opens the index on the first call to [`Self::ensure_open`].
    pub fn on_demand(
        open: impl FnOnce(watch::Sender<IndexProgress>) -> Result<Searcher, Failure> + Send + 'static,
    ) -> Self {
        let (sender, progress) = watch::channel(IndexProgress::default());
        let index = OnDemand {
            index: LazyLock::new(Box::new(|| open(sender).map(Self::from_searcher))),
            progress,
        };
        Self {
            searcher: None,
            state: IndexState::Complete,
            backlog: None,
            on_demand: Some(Arc::new(index)),
        }
    }

    /// Returns a searchable view, opening the index if necessary.
    pub fn ensure_open(&self) -> Result<&Self, Failure> {
        match &self.on_demand {
            Some(on_demand) => LazyLock::force(&on_demand.index)
                .as_ref()
                .map_err(Failure::clone),
            None => Ok(self),
        }
    }

    /// Returns the progress of [`Self::ensure_open`]. The channel closes when the index is open.
    pub fn progress(&self) -> Option<watch::Receiver<IndexProgress>> {
        Some(self.on_demand.as_ref()?.progress.clone())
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

    /// Has the pending changes indexed now instead of at the next search. Does not wait.
    pub fn hurry(&self) {
        if let Some(backlog) = &self.backlog {
            backlog.hurry();
        }
    }

    /// Blocks until the changes stored so far are searchable, for up to 20 seconds. Returns whether
    /// they are.
    pub fn catch_up(&self) -> bool {
        self.backlog.as_ref().is_none_or(Backlog::catch_up)
    }

    pub const fn state(&self) -> IndexState {
        self.state
    }

    /// Searches what has been indexed so far.
    pub fn search(&self, query: &Query) -> Result<SearchResults, SearchError> {
        self.with_searcher(|searcher| searcher.search(query))
    }

    /// See [`Searcher::snippet`].
    pub fn snippet(
        &self,
        id: DocumentId,
        results: &SearchResults,
        lang: Option<&str>,
    ) -> Result<Snippet, SearchError> {
        self.with_searcher(|searcher| searcher.snippet(id, results, lang))
    }

    fn with_searcher<T>(
        &self,
        run: impl FnOnce(&Searcher) -> Result<T, SearchError>,
    ) -> Result<T, SearchError> {
        let Some(searcher) = &self.searcher else {
            return Err(SearchError::Unreadable("it is being rebuilt".to_owned()));
        };
        let found = catch_unwind(AssertUnwindSafe(|| run(searcher)));
        let found =
            found.unwrap_or_else(|panic| Err(SearchError::Unreadable(panic_message(&*panic))));
        if let (Err(SearchError::Unreadable(reason)), Some(backlog)) = (&found, &self.backlog) {
            backlog.report_search_error(reason);
        }
        found
    }
}
