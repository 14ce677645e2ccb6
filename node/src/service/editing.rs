//! Renders the pages below `/edit/` and gives them access to the proposals.

use std::sync::{Arc, Mutex, PoisonError};

use kreisnetz_api::failure::Failure;
use kreisnetz_authoring::proposals::{ProposalDesk, Proposals, ReceivedFile};
use kreisnetz_web::desk::{Rejection, Submission, User};
use kreisnetz_web::{Outcome, Request, Response};
use tokio::runtime::Handle;
use tokio::sync::Semaphore;
use tokio_util::sync::CancellationToken;

use super::Node;

/// Maximum number of concurrent editing requests. Must be 1 to keep proposals consistent.
const RENDERING_MAX: usize = 1;

pub(super) struct Editing {
    proposals: Proposals,
    slots: Semaphore,
    /// Token that cancels the operator's current editing session.
    session: Mutex<CancellationToken>,
}

impl Editing {
    pub(super) fn new(proposals: Proposals) -> Self {
        Self {
            proposals,
            slots: Semaphore::new(RENDERING_MAX),
            session: Mutex::default(),
        }
    }
}

impl Node {
    pub(crate) fn proposals(&self) -> &Proposals {
        &self.editing.proposals
    }

    /// Renders a page or handles a form. A client disconnect does not cancel the form.
    pub(crate) async fn edit(
        &self,
        request: Request,
        user: User,
        form: Option<(Submission, Vec<ReceivedFile>)>,
    ) -> Result<Outcome, Failure> {
        self.home.require_publisher()?;
        let (node, settings, runtime) = (self.clone(), self.web_settings(), Handle::current());
        let handled = tokio::spawn(async move {
            let _permit = (node.editing.slots.acquire().await).map_err(Failure::internal)?;
            let (inner, (form, uploads)) = (node.clone(), form.unzip());
            let page = node.with_context(move |context| {
                let desk = ProposalDesk {
                    proposals: inner.proposals(),
                    authoring: &inner.authoring,
                    context,
                    runtime,
                    user,
                    uploads: uploads.as_deref().unwrap_or_default(),
                };
                let page = kreisnetz_web::edit(context, &desk, &settings, &request, form.as_ref());
                if form.is_some() && request.path == "/edit/searches" {
                    inner.search_saved.notify_one();
                }
                page
            });
            page.await
        });
        handled.await.map_err(Failure::internal)?
    }

    pub(crate) async fn rejection_page(
        &self,
        request: Request,
        reason: Rejection,
    ) -> Result<Response, Failure> {
        let _permit = (self.editing.slots.acquire().await).map_err(Failure::internal)?;
        let settings = self.web_settings();
        self.with_context(move |context| {
            kreisnetz_web::reject(context, &settings, &request, reason)
        })
        .await
    }

    /// Starts a new editing session and ends the previous one.
    ///
    /// Returns a handle that renders pages below `base_path`, and a token. The token is cancelled
    /// when the next session starts.
    pub(crate) fn start_session(
        &self,
        base_path: &str,
    ) -> Result<(Self, CancellationToken), Failure> {
        self.home.require_publisher()?;
        let (session, end) = (self.editing.session.lock(), CancellationToken::new());
        let mut session = session.unwrap_or_else(PoisonError::into_inner);
        std::mem::replace(&mut *session, end.clone()).cancel();
        Ok((Self(Arc::clone(&self.0), Some(base_path.into())), end))
    }

    /// Waits until the node shuts down.
    pub(crate) async fn stopping(&self) {
        self.supervisor.stopping().await;
    }
}
