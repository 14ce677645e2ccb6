//! Renders the pages for the staff from one snapshot.

use kreisnetz_api::FetchData;
use kreisnetz_api::failure::Failure;
use kreisnetz_authoring::drafts::{DraftsFolder, ProposalIntake};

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

    fn web_settings(&self) -> kreisnetz_web::Settings {
        let config = &self.settings().loaded.config;
        let feedback = [&config.web.feedback, &config.node.contact]
            .into_iter()
            .find(|address| !address.is_empty());
        kreisnetz_web::Settings {
            language: config.web.lang.parse().ok(),
            feedback: feedback.cloned().unwrap_or_default(),
            notices: kreisnetz_search::THESAURUS_NOTICE,
        }
    }
}
