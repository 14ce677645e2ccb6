//! Renders the pages for the staff and for the public, each from one snapshot.

use std::fs::File;
use std::io::Read;
use std::sync::Arc;

use kreisnetz_api::FetchData;
use kreisnetz_api::Moment;
use kreisnetz_api::failure::Failure;
use kreisnetz_home::blocking::spawn_blocking;
use kreisnetz_home::config::Web;
use kreisnetz_query::{PublicView, PublicViews, QueryView};

use super::Node;

const NOTICES: &[&str] = &[
    kreisnetz_search::THESAURUS_NOTICE,
    kreisnetz_authoring::starter::NOTICE,
];

impl Node {
    pub(crate) async fn page(
        &self,
        request: kreisnetz_web::Request,
    ) -> Result<kreisnetz_web::Response, Failure> {
        let settings = self.web_settings();
        self.with_context(move |context| kreisnetz_web::respond(context, &settings, &request))
            .await
    }

    /// Renders the page that lists an entry's files. If `list` is an error, renders the error
    /// instead.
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

    pub(crate) async fn text_page(
        &self,
        request: kreisnetz_web::Request,
        (reference, path): (String, String),
        file: File,
    ) -> Result<kreisnetz_web::Response, Failure> {
        let settings = self.web_settings();
        self.with_context(move |context| {
            let file = text_file(reference, path, file);
            kreisnetz_web::respond_with_text(context, &settings, &request, &file)
        })
        .await
    }

    /// Renders a page of the public site. If `text` is given, the page displays that text file.
    pub(crate) async fn public_page(
        &self,
        views: &Arc<PublicViews>,
        request: kreisnetz_web::Request,
        text: Option<((String, String), File)>,
    ) -> Result<kreisnetz_web::Response, Failure> {
        let web = self.web_config();
        let contact = self.settings.config.node.contact.clone();
        self.read_in_public(views, move |view| {
            let mut settings = public_settings(&web, view, None);
            // A member has a public address in its profile.
            if view.operator().is_none() {
                settings.contact = contact;
            }
            if let Some(((reference, path), file)) = text {
                let file = text_file(reference, path, file);
                return kreisnetz_web::respond_with_text(view, &settings, &request, &file);
            }
            kreisnetz_web::respond_in_public(view, &settings, &request)
        })
        .await
    }

    /// Opens one of an asset's files, for download from the public page. The file must already be
    /// stored on this node.
    pub(crate) async fn public_file(
        &self,
        views: &Arc<PublicViews>,
        reference: String,
        path: &str,
    ) -> Result<(File, u64), Failure> {
        let asset = self.read_in_public(views, move |view| view.asset(&reference));
        self.assets.open_file(&asset.await?, path).await
    }

    /// Opens an asset's files as an archive, for download from the public page.
    pub(crate) async fn public_archive(
        &self,
        views: &Arc<PublicViews>,
        reference: String,
    ) -> Result<kreisnetz_files::Archive, Failure> {
        let asset = self.read_in_public(views, move |view| view.asset(&reference));
        self.assets.archive(&asset.await?).await
    }

    /// Runs `read` on a blocking thread, with access to public data only. The call does not count
    /// against the limit on concurrent queries.
    pub(crate) async fn read_in_public<T: Send + 'static>(
        &self,
        views: &Arc<PublicViews>,
        read: impl FnOnce(&PublicView) -> Result<T, Failure> + Send + 'static,
    ) -> Result<T, Failure> {
        let views = Arc::clone(views);
        let local = QueryView::from_node(&self.store_view, self.clock.now());
        spawn_blocking(move || read(&views.of(local)?))
            .await
            .map_err(Failure::internal)?
    }

    pub(crate) fn web_config(&self) -> Web {
        self.settings.config.web.clone()
    }

    pub(super) fn web_settings(&self) -> kreisnetz_web::Settings {
        let config = &self.settings.config;
        let base_path = self.1.as_deref().unwrap_or(&config.web.base_path);
        kreisnetz_web::Settings {
            editing: self.1.is_some() || (config.web.is_editing() && !self.is_embedded()),
            language: config.web.lang.parse().ok(),
            contact: config.node.contact.clone(),
            base_path: base_path.trim_end_matches('/').to_owned(),
            public: None,
            notices: NOTICES,
        }
    }
}

/// Returns the settings for the public page, or for a site that is `exported` at that time.
pub(super) fn public_settings(
    web: &Web,
    view: &PublicView,
    exported: Option<Moment>,
) -> kreisnetz_web::Settings {
    let (origin, base_path) = web.public_site().unwrap_or_default();

    kreisnetz_web::Settings {
        language: web.lang.parse().ok(),
        notices: NOTICES,
        base_path: base_path.to_owned(),
        public: Some(kreisnetz_web::PublicSettings {
            origin: origin.to_owned(),
            operator: view.operator(),
            exported,
            legal_notice: web.legal_notice.clone(),
            privacy_statement: web.privacy_statement.clone(),
        }),
        ..kreisnetz_web::Settings::default()
    }
}

/// Reads and decodes a file for display. Blocking.
fn text_file(reference: String, path: String, file: File) -> kreisnetz_web::TextFile {
    let mut bytes = Vec::new();
    let mut file = file.take(kreisnetz_web::TextFile::BYTES_MAX + 1);
    let is_complete = file.read_to_end(&mut bytes).is_ok() && file.limit() > 0;
    let text = if is_complete {
        // A page would show nothing of a binary file but its bytes.
        kreisnetz_entries::encoding::decode(&bytes)
            .ok()
            .filter(|text| !text.contains('\0'))
    } else {
        None
    };
    kreisnetz_web::TextFile {
        reference,
        path,
        text,
    }
}
