//! Serves queries directly from the home of a stopped node.

use kreisnetz_api::failure::Failure;
use kreisnetz_api::{
    CatalogueRequest, CharterData, CharterOperation, ExportRequest, PubliccodeRequest,
};
use kreisnetz_identity::Timestamp;

use crate::Reading;
use crate::{Answered, Context, HomeView, QuerySettings, QueryView, Question, Rdf, open_stopped};
use kreisnetz_home::config::Config;
use kreisnetz_home::policy;
use kreisnetz_home::store::ask_store;
use kreisnetz_home::{Home, HomeLock, charter_file};
use kreisnetz_replica::bundle::Export;

/// The home of a stopped node. Queries block the calling thread.
#[derive(Debug)]
pub struct StoppedNode {
    home: Home,
    catalogs: QueryView,
    view: HomeView,
}

impl StoppedNode {
    /// Opens a home.
    ///
    /// # Errors
    ///
    /// Same as [`open_stopped`].
    pub fn open(home: &Home, config: &Config, now: Timestamp) -> Result<Self, Failure> {
        let charter = charter_file::of_home(home)?;
        let policy = policy::read(&policy::path(home, config))?;
        let settings = QuerySettings::from(&config.search);
        Ok(Self {
            catalogs: ask_store(home, || open_stopped(home, charter, policy, settings, now))?,
            view: HomeView::new(home, config),
            home: home.clone(),
        })
    }

    /// Inspects, proposes or installs a charter. A new charter is applied to the store at the next
    /// start.
    ///
    /// # Errors
    ///
    /// Same as for a running node, plus `home_in_use`.
    pub fn charter(&self, operation: &CharterOperation) -> Answered<CharterData> {
        let (answer, update) = self.read(|catalogs| catalogs.charter(operation))?;
        if let Some(update) = update {
            let _lock = HomeLock::acquire(&self.home)?;
            let current = charter_file::of_home(&self.home)?;
            update.store(&current, &self.home.charter())?;
        }
        Ok(answer)
    }

    fn read<T>(&self, ask: impl FnOnce(&QueryView) -> Result<T, Failure>) -> Result<T, Failure> {
        ask_store(&self.home, || ask(&self.catalogs))
    }
}

impl Reading for StoppedNode {
    async fn ask<Q: Question>(&self, question: Q) -> Answered<Q::Data> {
        self.read(|catalogs| {
            question.answer(&Context {
                catalogs,
                home: &self.view,
                node: None,
            })
        })
    }

    async fn export(&self, request: ExportRequest) -> Result<Export, Failure> {
        self.read(|catalogs| catalogs.export(&request, ()))
    }

    async fn catalogue(&self, request: CatalogueRequest) -> Result<Rdf, Failure> {
        self.read(|catalogs| catalogs.catalogue(&request))
    }

    async fn proof(&self, reference: String) -> Result<Vec<u8>, Failure> {
        self.read(|catalogs| catalogs.proof(&reference))
    }

    async fn publiccode(&self, request: PubliccodeRequest) -> Result<Vec<u8>, Failure> {
        self.read(|catalogs| catalogs.publiccode(&request))
    }
}
