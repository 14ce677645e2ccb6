//! Serves queries directly from the home of a stopped node.

use std::sync::Arc;
use std::thread;

use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::i18n::{instant, msg};
use kreisnetz_api::{ApiResult, CharterData, CharterOperation, ExportRequest, moment_of};
use kreisnetz_identity::Timestamp;
use kreisnetz_replica::derived::Derived;
use kreisnetz_replica::index::IndexView;

use crate::{Context, HomeView, Query, QueryView, open_stopped};
use kreisnetz_home::config::Config;
use kreisnetz_home::policy;
use kreisnetz_home::store::query_store;
use kreisnetz_home::{Home, HomeLock, charter_file};
use kreisnetz_replica::bundle::Export;

/// Answers queries from the home directory of a stopped node. Queries block the calling thread.
#[derive(Debug)]
pub struct StoppedNode {
    home: Home,
    catalogs: QueryView,
    view: HomeView,
    /// Declared last, so that it holds the last reference.
    _rows: FreedInBackground,
}

/// Frees the rows on another thread. That takes long with a whole country, and a command that exits
/// need not wait for it.
#[derive(Debug)]
struct FreedInBackground(Option<Arc<Derived>>);

impl Drop for FreedInBackground {
    fn drop(&mut self) {
        let derived = self.0.take();
        // Without a thread, the rows are freed here, along with the closure.
        let _ = thread::Builder::new().spawn(move || drop(derived));
    }
}

impl StoppedNode {
    /// Opens the home directory of a stopped node.
    pub fn open(home: &Home, config: &Config, now: Timestamp) -> Result<Self, Failure> {
        let charter = charter_file::load(home)?;
        let policy = policy::read(&policy::path(home))?;
        let catalogs = query_store(home, || open_stopped(home, charter, policy, now))?;
        Ok(Self {
            _rows: FreedInBackground(Some(Arc::clone(&catalogs.derived))),
            catalogs,
            view: HomeView::new(home, config),
            home: home.clone(),
        })
    }

    /// Returns the search index, which is brought up to date on first use.
    pub fn index(&self) -> IndexView {
        self.catalogs.index.clone()
    }

    /// Runs a query.
    pub fn query<Q: Query>(&self, request: &Q) -> Result<Q::Response, Failure> {
        self.answer(|catalogs| {
            request.run(&Context {
                catalogs,
                home: &self.view,
                node: None,
            })
        })
    }

    /// Answers a user's request from the catalogs.
    pub fn answer<T>(
        &self,
        read: impl FnOnce(&QueryView) -> Result<T, Failure>,
    ) -> Result<T, Failure> {
        self.read(read)
            .map_err(|failure| self.suggest_sync(failure))
    }

    /// Says that what is missing may be newer than the data, in a home that relies on `sync`.
    fn suggest_sync(&self, failure: Failure) -> Failure {
        let relies_on_sync = self.home.is_reader() || !self.home.expects_service();
        let is_alone = self.catalogs.membership.is_alone();
        if failure.code() != ErrorCode::NotFound || !relies_on_sync || is_alone {
            return failure;
        }
        let as_of = instant(self.catalogs.as_of, moment_of(self.catalogs.now));
        let mut hints = failure.hints().to_vec();
        hints.push(msg!("hint-not_found-sync", as_of));
        failure.with_hints(hints)
    }

    /// Starts exporting catalogs as a bundle.
    pub fn export(&self, request: &ExportRequest) -> Result<Export, Failure> {
        self.read(|catalogs| catalogs.export(request, ()))
    }

    /// Inspects, proposes or installs a charter. A new charter takes effect at the next start.
    ///
    /// # Errors
    ///
    /// Same as for a running node, plus `home_in_use`.
    pub fn charter(&self, operation: &CharterOperation) -> ApiResult<CharterData> {
        let (response, update) = self.read(|catalogs| catalogs.charter(operation))?;
        if let Some(update) = update {
            let _lock = HomeLock::acquire(&self.home)?;
            let current = charter_file::load(&self.home)?;
            update.store(&current, &self.home.charter())?;
        }
        Ok(response)
    }

    fn read<T>(&self, read: impl FnOnce(&QueryView) -> Result<T, Failure>) -> Result<T, Failure> {
        query_store(&self.home, || read(&self.catalogs))
    }
}
