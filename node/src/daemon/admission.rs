//! Recomputes admission when identities, vouches or the local policy change.
//!
//! The storage thread does the computation; this module schedules it. This module also requests a
//! missing identity from peers if a member vouches for that publisher, or if a local user looks it
//! up.

use std::time::Duration;

use kreisnetz_catalog::admission::Policy;
use kreisnetz_net::handle::NetworkHandle;
use tokio_util::sync::CancellationToken;

use crate::service::{Lookups, SharedSettings};
use kreisnetz_home::Home;
use kreisnetz_home::policy;
use kreisnetz_replica::storage::{StorageHandle, StoreView};

/// Delay between a change and the recomputation of membership.
const DEBOUNCE: Duration = Duration::from_secs(1);
/// Interval for rereading the policy file.
const POLICY_POLL_INTERVAL: Duration = Duration::from_secs(60);

/// The local policy file and its last valid content.
#[derive(Clone, Debug)]
pub(super) struct PolicyFile {
    pub(super) home: Home,
    pub(super) settings: SharedSettings,
    pub(super) current: Policy,
}

impl PolicyFile {
    /// Rereads the policy file. Keeps the previous policy if the file is invalid. This way, a typo
    /// cannot unblock anyone.
    fn reread(&mut self) -> Policy {
        match policy::read(&policy::path(&self.home)) {
            Ok(policy) => self.current = policy,
            Err(failure) => {
                tracing::warn!(event = "policy_refused", %failure, "invalid local policy; keeping the previous one")
            }
        }
        self.current.clone()
    }
}

/// Recomputes the membership after each change, until `stop` is cancelled.
pub(super) async fn run(
    (store_view, storage, net, lookups): (StoreView, StorageHandle, NetworkHandle, Lookups),
    mut policy: PolicyFile,
    stop: CancellationToken,
) {
    let (mut due, mut settings, mut lookup_ids) = (
        store_view.admission_changes(),
        policy.settings.subscribe(),
        lookups.subscribe(),
    );
    let mut before = Some(policy.current.clone());
    let request_identities = || lookups.request_identities(&net, &store_view);
    if request_identities().await.is_err() {
        return;
    }
    loop {
        let is_notified = tokio::select! {
            () = stop.cancelled() => return,
            changed = due.changed() => match changed {
                Ok(()) => true,
                Err(_) => return,
            },
            changed = settings.changed() => match changed {
                Ok(()) => false,
                Err(_) => return,
            },
            changed = lookup_ids.changed() => {
                if changed.is_err() || request_identities().await.is_err() {
                    return;
                }
                continue;
            }
            () = tokio::time::sleep(POLICY_POLL_INTERVAL) => false,
        };
        if is_notified {
            tokio::select! {
                () = stop.cancelled() => return,
                () = tokio::time::sleep(DEBOUNCE) => {}
            }
            due.mark_unchanged();
        }
        let current = policy.reread();
        if !is_notified && before.as_ref() == Some(&current) {
            continue;
        }
        match storage.admit(current.clone()).await {
            Ok(_) if request_identities().await.is_err() => return,
            Ok(_) => before = Some(current),
            Err(failure) => {
                tracing::warn!(event = "admission_waits", %failure, "admission failed; membership is unchanged");
                before = None;
            }
        }
    }
}
