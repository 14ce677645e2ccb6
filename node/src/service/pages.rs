//! Renders the pages for the staff and for the public, each from one snapshot.

use std::fs::File;
use std::sync::Arc;

use kreisnetz_api::FetchData;
use kreisnetz_api::failure::Failure;
use kreisnetz_authoring::drafts::{DraftsFolder, ProposalIntake};
use kreisnetz_home::config::Web;
use kreisnetz_query::{PublicView, PublicViews, QueryView};

use super::Node;

impl Node {
    pub(crate) async fn page(
        &self,
        request: kreisnetz_web::Request,
    ) -> Result<kreisnetz_web::Response, Failure> {
        let settings = self.web_settings();
        self.with_context(move |context| kreisnetz_web::respond(context, &settings, &request))
            .await
    }

    /// Renders an entry's file list, or the error in `list`.
    pub(crate) async fn files_page(
        &self,
        request: kreisnetz_web::Request,
        list: Result<FetchData, Failure>,
    ) -> Result<kreisnetz_web::Response, Failure> {
        let settings = self.web_settings();
        self.with_context(move |context| {
            kreisnetz_web::respond_with_files(context, &settings, &request, list)
        })
        .await
    }

    /// Renders the proposal form or stores a submitted proposal.
    pub(crate) async fn contribute(
        &self,
        request: kreisnetz_web::Request,
        form_request: Result<kreisnetz_web::FormRequest, kreisnetz_web::Rejection>,
    ) -> Result<kreisnetz_web::Outcome, Failure> {
        let (settings, web, clock) = (self.settings(), self.web_settings(), self.clock);
        self.with_context(move |context| {
            let folder = DraftsFolder {
                loaded: &settings.loaded,
                clock,
            };
            let intake = ProposalIntake {
                workspace: folder,
                catalogs: context,
            };
            kreisnetz_web::contribute(context, &intake, &web, &request, form_request)
        })
        .await
    }

    pub(crate) async fn public_page(
        &self,
        views: &Arc<PublicViews>,
        request: kreisnetz_web::Request,
    ) -> Result<kreisnetz_web::Response, Failure> {
        let web = self.web_config();
        self.read_in_public(views, move |view| {
            let (origin, base_path) = web.public_site().unwrap_or_default();
            let settings = kreisnetz_web::Settings {
                language: web.lang.parse().ok(),
                feedback: String::new(),
                notices: kreisnetz_search::THESAURUS_NOTICE,
                base_path: base_path.to_owned(),
                public: Some(kreisnetz_web::PublicSettings {
                    origin: origin.to_owned(),
                    operator: view.operator().unwrap_or_default(),
                    legal_notice: web.legal_notice.clone(),
                    privacy_statement: web.privacy_statement.clone(),
                }),
            };
            kreisnetz_web::respond_in_public(view, &settings, &request)
        })
        .await
    }

    /// Opens a stored file that the public page offers.
    pub(crate) async fn public_file(
        &self,
        views: &Arc<PublicViews>,
        reference: String,
        path: &str,
    ) -> Result<(File, u64), Failure> {
        let asset = self.read_in_public(views, move |view| view.asset(&reference));
        self.assets.open_stored(&asset.await?, path).await
    }

    /// Like `read`, but bypasses the limit on concurrent queries. The public page has its own
    /// limit.
    async fn read_in_public<T: Send + 'static>(
        &self,
        views: &Arc<PublicViews>,
        read: impl FnOnce(&PublicView) -> Result<T, Failure> + Send + 'static,
    ) -> Result<T, Failure> {
        let views = Arc::clone(views);
        let local = QueryView::from_node(&self.store_view, self.clock.now());
        tokio::task::spawn_blocking(move || read(&views.of(local)?))
            .await
            .map_err(Failure::internal)?
    }

    pub(crate) fn web_config(&self) -> Web {
        self.settings().loaded.config.web.clone()
    }

    fn web_settings(&self) -> kreisnetz_web::Settings {
        let config = &self.settings().loaded.config;
        let feedback = [&config.web.feedback, &config.node.contact]
            .into_iter()
            .find(|address| !address.is_empty());
        kreisnetz_web::Settings {
            language: config.web.lang.parse().ok(),
            feedback: feedback.cloned().unwrap_or_default(),
            base_path: config.web.base_path.trim_end_matches('/').to_owned(),
            public: None,
            notices: kreisnetz_search::THESAURUS_NOTICE,
        }
    }
}
