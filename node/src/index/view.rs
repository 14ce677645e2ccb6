//! The index as queries see it: ready, being rebuilt, or unavailable.

use std::collections::BTreeSet;
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::sync::{Arc, LazyLock, OnceLock};

use kreisnetz_api::failure::Failure;
use kreisnetz_entries::Slug;
use kreisnetz_identity::PublisherId;
use kreisnetz_search::{Answer, PublisherKey, Query, SearchError, Searcher};

use super::backlog::Backlog;
use super::indexing::{Indexing, panic_text};
use crate::derived::Subject;

/// The state of the index.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub enum IndexState {
    /// It finds everything that is stored, but for the changes of the last moments.
    Complete,
    /// It is being made anew and does not find everything yet.
    Filling,
    /// It failed and is about to be opened again. What was in it may still be found.
    Failed,
}

/// A searchable snapshot of the index; cheap to clone.
#[derive(Clone, Debug)]
pub struct IndexView {
    /// Nothing where the index could not be opened.
    searcher: Option<Searcher>,
    state: IndexState,
    /// Who is told that the index does not answer, where somebody can mend it.
    backlog: Option<Backlog>,
    /// The index of a stopped node, which most questions do not need.
    on_demand: Option<Arc<OnDemand>>,
    /// Set by the first search: one question may search many times, while changes keep coming.
    caught_up: OnceLock<()>,
}

type Opened = Result<IndexView, Failure>;
type OnDemand = LazyLock<Opened, Box<dyn FnOnce() -> Opened + Send>>;

impl IndexView {
    pub(crate) fn new(indexing: Option<&Indexing>, backlog: Backlog) -> Self {
        let state = match indexing {
            None => IndexState::Failed,
            Some(indexing) if indexing.is_complete() => IndexState::Complete,
            Some(_) => IndexState::Filling,
        };
        Self {
            searcher: indexing.map(Indexing::searcher),
            state,
            backlog: Some(backlog),
            on_demand: None,
            caught_up: OnceLock::new(),
        }
    }

    pub(crate) const fn fail(&mut self) {
        self.state = IndexState::Failed;
    }

    /// Takes an index that nobody writes.
    pub(crate) const fn of_stopped(searcher: Searcher) -> Self {
        Self {
            searcher: Some(searcher),
            state: IndexState::Complete,
            backlog: None,
            on_demand: None,
            caught_up: OnceLock::new(),
        }
    }

    /// Takes an index that nobody writes and that [`Self::opened`] opens when first called.
    pub(crate) fn on_demand(
        open: impl FnOnce() -> Result<Searcher, Failure> + Send + 'static,
    ) -> Self {
        let index = OnDemand::new(Box::new(|| open().map(Self::of_stopped)));
        Self {
            searcher: None,
            state: IndexState::Complete,
            backlog: None,
            on_demand: Some(Arc::new(index)),
            caught_up: OnceLock::new(),
        }
    }

    /// Returns the index, ready to be searched.
    pub(crate) fn opened(&self) -> Result<&Self, Failure> {
        match &self.on_demand {
            Some(index) => LazyLock::force(index).as_ref().map_err(Failure::clone),
            None => Ok(self),
        }
    }

    /// Waits for a sign of life from the index thread, if there is one.
    pub(crate) async fn ping(&self) {
        if let Some(backlog) = &self.backlog {
            let (reply, answer) = tokio::sync::oneshot::channel();
            backlog.ping(Box::new(move || {
                let _ = reply.send(());
            }));
            let _ = answer.await;
        }
    }

    /// Has these entries indexed before all others, and waits until they are or the index has failed.
    pub async fn indexed(&self, publisher: PublisherId, slugs: Vec<Slug>) {
        if let Some(backlog) = &self.backlog {
            let (reply, answer) = tokio::sync::oneshot::channel();
            let subjects = slugs.into_iter().map(|slug| (publisher, slug));
            backlog.answer_when_indexed(
                subjects,
                Box::new(move || {
                    let _ = reply.send(());
                }),
            );
            let _ = answer.await;
        }
    }

    /// Returns the last change that searches reflect; `None` for a stopped node, which never lags.
    pub(crate) fn visible(&self) -> Option<u64> {
        self.backlog.as_ref().map(Backlog::visible)
    }

    /// Blocks until the index has the latest changes, if it lacks only a few; once for each view.
    pub(crate) fn catch_up(&self) {
        if let Some(backlog) = &self.backlog {
            self.caught_up.get_or_init(|| backlog.catch_up());
        }
    }

    /// Returns how the index was.
    #[must_use]
    pub const fn state(&self) -> IndexState {
        self.state
    }

    /// Answers a query. If the index lacks a few changes, the first query of a view blocks until it
    /// has them, for a second at most. An index that cannot answer is opened again in the background.
    ///
    /// # Errors
    ///
    /// As [`Searcher::search`].
    pub fn search(&self, query: &Query) -> Result<Answer, SearchError> {
        self.ask(|searcher| searcher.search(query))
    }

    /// Returns entries with a link, at most `limit` and one of each publisher that `admits` lets
    /// pass.
    ///
    /// # Errors
    ///
    /// As [`Searcher::linked`].
    pub fn linked(
        &self,
        link: &str,
        limit: usize,
        admits: impl Fn(&PublisherId) -> bool,
    ) -> Result<Vec<Subject>, SearchError> {
        let mut seen = BTreeSet::new();
        let mut is_wanted =
            |key: &PublisherKey| admits(&PublisherId::from_bytes(*key)) && seen.insert(*key);
        let found = self.ask(|searcher| searcher.linked(link, limit, &mut is_wanted))?;
        Ok(found
            .into_iter()
            .filter_map(|(key, slug)| Some((PublisherId::from_bytes(key), slug.parse().ok()?)))
            .collect())
    }

    fn ask<T>(
        &self,
        question: impl FnOnce(&Searcher) -> Result<T, SearchError>,
    ) -> Result<T, SearchError> {
        let Some(searcher) = &self.searcher else {
            return Err(SearchError::Unreadable("it is being made anew".to_owned()));
        };
        self.catch_up();
        let found = catch_unwind(AssertUnwindSafe(|| question(searcher)));
        let found = found.unwrap_or_else(|panic| Err(SearchError::Unreadable(panic_text(&*panic))));
        if let (Err(SearchError::Unreadable(why)), Some(backlog)) = (&found, &self.backlog) {
            backlog.complain(why);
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
    fn a_question_waits_for_the_index_once_however_often_it_searches() {
        let (index, backlog) = (Index::in_memory().unwrap(), Backlog::default());
        let view = IndexView {
            backlog: Some(backlog.clone()),
            ..IndexView::of_stopped(index.searcher())
        };
        backlog.stored(1, []);
        view.search(&Query::default()).unwrap();
        assert!(matches!(backlog.next(1), Work::Now { answers, .. } if answers.len() == 1));
        backlog.shows(1, true);

        backlog.stored(2, []);
        view.search(&Query::default()).unwrap();
        backlog.end();
        assert!(matches!(backlog.next(2), Work::End), "nobody waits");
    }
}
