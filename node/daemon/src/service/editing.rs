//! Renders the pages below `/edit/` and gives them access to the proposals.

use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Mutex, PoisonError};

use kreisnetz_api::failure::Failure;
use kreisnetz_api::moment_of;
use kreisnetz_authoring::editing::{Action, Rejection, Submission, User};
use kreisnetz_authoring::proposals::{Proposals, ReceivedFile, UserProposals};
use kreisnetz_authoring::{lost_entries, undo};
use kreisnetz_entries::EntryKey;
use kreisnetz_entries::Slug;
use kreisnetz_home::blocking::spawn_blocking;
use kreisnetz_web::{Outcome, Request, Response, Settings};
use tokio::runtime::Handle;
use tokio::sync::{Semaphore, SemaphorePermit};
use tokio_util::sync::CancellationToken;

use super::Node;

/// Maximum number of concurrent editing requests. Must be 1 to keep proposals consistent.
const RENDERING_MAX: usize = 1;

pub(super) struct Editing {
    proposals: Proposals,
    slots: Semaphore,
    has_erasure_failed: AtomicBool,
    /// Cancellation token of the current `web --edit` session.
    session: Mutex<CancellationToken>,
}

impl Editing {
    pub(super) fn new(proposals: Proposals) -> Self {
        Self {
            proposals,
            slots: Semaphore::new(RENDERING_MAX),
            has_erasure_failed: AtomicBool::new(false),
            session: Mutex::default(),
        }
    }

    pub(super) fn has_erasure_failed(&self) -> bool {
        self.has_erasure_failed.load(Ordering::Relaxed)
    }
}

impl Node {
    pub(crate) fn proposals(&self) -> &Proposals {
        &self.editing.proposals
    }

    /// Renders a page or processes a submitted form. Processing continues even if the client
    /// disconnects.
    pub(crate) async fn edit(
        &self,
        request: Request,
        user: User,
        form: Option<(Submission, Vec<ReceivedFile>)>,
    ) -> Result<Outcome, Failure> {
        self.home.require_publisher()?;
        let node = self.clone();
        let settings = self.web_settings();

        let handled = tokio::spawn(async move {
            let (_permit, action) = node.wait_for_slot(proposal_id(&request.path)).await?;
            let may_erase = form.is_some() && matches!(action, Some(Action::Withdraw { .. }));
            if form.is_some() {
                node.disk_space.make_space();
            }

            let page = node.run_editing_page(settings, request, user, form).await;
            if may_erase {
                node.erase_copies().await;
            }
            page
        });
        handled.await.map_err(Failure::internal)?
    }

    /// Runs the page for `request` on a blocking thread. The caller must hold a slot.
    async fn run_editing_page(
        &self,
        settings: Settings,
        request: Request,
        user: User,
        mut form: Option<(Submission, Vec<ReceivedFile>)>,
    ) -> Result<Outcome, Failure> {
        let node = self.clone();
        let runtime = Handle::current();
        self.with_context(move |context| {
            if let Some((submission, files)) = &mut form {
                assign_names(submission, files);
            }

            let (submission, uploads) = form.unzip();
            let service = UserProposals {
                proposals: node.proposals(),
                authoring: &node.authoring,
                context,
                runtime,
                user,
                uploads: uploads.as_deref().unwrap_or_default(),
            };
            kreisnetz_web::edit(context, &service, &settings, &request, submission.as_ref())
        })
        .await
    }

    /// Acquires a permit to work on the proposal `id`.
    ///
    /// Also returns the proposal's action, or `None` if the proposal is not stored.
    async fn wait_for_slot(
        &self,
        id: &str,
    ) -> Result<(SemaphorePermit<'_>, Option<Action>), Failure> {
        let permit = self.editing.slots.acquire().await;
        let permit = permit.map_err(Failure::internal)?;

        let node = self.clone();
        let id = id.to_owned();
        let action = spawn_blocking(move || node.proposals().action(&id));
        Ok((permit, action.await.map_err(Failure::internal)?))
    }

    /// Removes erased and blocked entries from the proposals, the record for `undo` and the entries
    /// that lost a merge. Also deletes expired proposals. If that fails, `status` reports it.
    pub(crate) async fn erase_copies(&self) {
        let node = self.clone();
        let now = moment_of(self.now());
        // The erasure may have been signed with a stolen key.
        let has_alarm = self.has_alarm().await;
        let erased = self.read(move |view| {
            let is_erased = |slug: Slug| {
                Ok(!has_alarm && view.must_delete(&EntryKey::new(view.own_id(), slug))?)
            };
            let others =
                undo::erase(&node.home, is_erased).and(lost_entries::erase(&node.home, is_erased));
            node.proposals().sweep(view, now).and(others)
        });
        let erased = erased.await.inspect_err(|failure| {
            tracing::error!(event = "erasure_overdue", %failure, "failed to remove deleted entries from local copies");
        });
        self.editing
            .has_erasure_failed
            .store(erased.is_err(), Ordering::Relaxed);
    }

    pub(crate) async fn rejection_page(
        &self,
        request: Request,
        reason: Rejection,
        form: Submission,
    ) -> Result<Response, Failure> {
        let _permit = self
            .editing
            .slots
            .acquire()
            .await
            .map_err(Failure::internal)?;
        let settings = self.web_settings();
        self.with_context(move |context| {
            kreisnetz_web::reject(context, &settings, &request, reason, &form)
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
        let session = self.editing.session.lock();
        let mut session = session.unwrap_or_else(PoisonError::into_inner);
        let end = CancellationToken::new();
        std::mem::replace(&mut *session, end.clone()).cancel();
        Ok((Self(Arc::clone(&self.0), Some(base_path.into())), end))
    }

    /// Waits until the node shuts down.
    pub(crate) async fn stopping(&self) {
        self.supervisor.stopping().await;
    }
}

/// Returns the id in `/edit/proposals/ID` or a path below it, or an empty string.
fn proposal_id(path: &str) -> &str {
    let rest = path.strip_prefix("/edit/proposals/").unwrap_or_default();
    // The pages ignore trailing backslashes.
    rest.split(['/', '\\']).next().unwrap_or_default()
}

/// Renames the files that have the same name as an earlier one, and records the new names in `form`.
fn assign_names(form: &mut Submission, files: &mut [ReceivedFile]) {
    // The form lists the files that are published or were uploaded before.
    let is_listed = |name: &str| form.fields.iter().any(|(_, value)| value == name);
    let mut names: Vec<_> = files.iter().map(|file| file.name().to_owned()).collect();

    let stored = form
        .uploads
        .iter_mut()
        .filter(|upload| upload.refusal.is_none());
    for (index, (upload, file)) in stored.zip(files).enumerate() {
        if names[..index].contains(&names[index]) {
            file.rename(|name| is_listed(name) || names.iter().any(|other| other == name));
            file.name().clone_into(&mut names[index]);
            upload.renamed_from = Some(std::mem::replace(&mut upload.name, file.name().into()));
        }
    }
}
