//! Charter updates.

use kreisnetz_api::failure::{ErrorCode, Failure};
use tokio::sync::oneshot;

use super::Storage;
use super::state::{Step, respond, respond_or_stop};
use kreisnetz_home::charter_file::Update;

impl Storage {
    /// Persists the new charter and recomputes the membership. The reply says whether the charter
    /// changed.
    pub(super) fn update_charter(
        &mut self,
        update: Update,
        reply: oneshot::Sender<Result<bool, Failure>>,
    ) -> Step {
        if !self.disk_space.make_space() {
            return respond(reply, Err(ErrorCode::DiskFull.into()));
        }

        let current = self.membership().charter.clone();
        let chain = match update.store(&current, &self.charter_file) {
            Ok(Some(chain)) => chain,
            // The store is unaffected by a failure here, so the thread continues.
            unchanged => return respond(reply, unchanged.map(|_| false)),
        };

        if chain.digest() != current.digest() {
            tracing::info!(event = "charter_taken", version = chain.number(), check_digits = %chain.check_digits(), "a new charter is in force");
        }
        if let Some(rival) = chain.rival() {
            tracing::warn!(event = "charter_rival", version = rival.number(), check_digits = %rival.check_digits(), "trustees also signed a competing charter");
        }

        self.admission.set_charter(chain);
        respond_or_stop(self.readmit().map(|_| true), reply)
    }
}
