//! Recomputes admission when identities, vouches or the local policy change.
//!
//! The storage thread does the computation; this module schedules it. This module also requests a
//! missing identity from peers if a member vouches for that publisher, or if a local user looks it
//! up.

use std::time::Duration;

use kreisnetz_catalog::admission::Policy;
use tokio_util::sync::CancellationToken;

use crate::service::Node;
use kreisnetz_home::policy;

/// Interval for rereading the policy file.
const POLICY_POLL_INTERVAL: Duration = Duration::from_secs(60);

/// Rereads the policy file. Keeps `current` if the file is invalid, so a typo cannot unblock
/// anyone.
fn reread(node: &Node, current: &mut Policy) {
    match policy::read(&policy::path(&node.home)) {
        Ok(policy) => *current = policy,
        Err(failure) => {
            tracing::warn!(event = "policy_refused", %failure, "invalid local policy; keeping the previous one")
        }
    }
}

/// Recomputes the membership after each change, until `stop` is cancelled.
pub(super) async fn run(node: Node, stop: CancellationToken) {
    let mut due = node.store_view.admission_changes();
    let mut settings = node.settings.subscribe();
    let mut lookup_ids = node.lookups.subscribe();
    let mut current = node.store_view.membership().register.policy().clone();
    let mut before = Some(current.clone());

    let request_identities = || node.lookups.request_identities(&node.net, &node.store_view);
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
                () = tokio::time::sleep(node.timing.debounce) => {}
            }
            due.mark_unchanged();
        }

        reread(&node, &mut current);
        if !is_notified && before.as_ref() == Some(&current) {
            continue;
        }

        match node.storage.admit(current.clone()).await {
            Ok(_) if request_identities().await.is_err() => return,
            Ok(_) => before = Some(current.clone()),
            Err(failure) => {
                tracing::warn!(event = "admission_waits", %failure, "admission failed; membership is unchanged");
                before = None;
            }
        }
    }
}
