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

/// Why the admission task woke up.
enum Trigger {
    /// Stored identities or vouches have changed.
    Store,
    /// The policy file may have changed.
    Policy,
    /// A user has looked up a publisher.
    Lookup,
}

/// The local policy, as last read and as last applied.
struct LocalPolicy {
    current: Policy,
    /// The policy of the last admission, or `None` if that failed.
    applied: Option<Policy>,
}

impl LocalPolicy {
    fn new(applied: Policy) -> Self {
        Self {
            current: applied.clone(),
            applied: Some(applied),
        }
    }

    /// Rereads the policy file. Keeps the current policy if the file is invalid, so a typo cannot
    /// unblock anyone.
    fn reread(&mut self, node: &Node) {
        match policy::read(&policy::path(&node.home)) {
            Ok(policy) => self.current = policy,
            Err(failure) => {
                tracing::warn!(event = "policy_refused", %failure, "invalid local policy; keeping the previous one")
            }
        }
    }

    fn is_applied(&self) -> bool {
        self.applied.as_ref() == Some(&self.current)
    }

    /// Recomputes the membership under the current policy. Returns whether that succeeded.
    async fn apply(&mut self, node: &Node) -> bool {
        if let Err(failure) = node.storage.admit(self.current.clone()).await {
            tracing::warn!(event = "admission_waits", %failure, "admission failed; membership is unchanged");
            self.applied = None;
            return false;
        }
        self.applied = Some(self.current.clone());
        true
    }
}

/// Recomputes the membership after each change, until `stop` is cancelled.
pub(super) async fn run(node: Node, stop: CancellationToken) {
    let mut due = node.store_view.admission_changes();
    let mut settings = node.settings.subscribe();
    let mut lookup_ids = node.lookups.subscribe();
    let mut local = LocalPolicy::new(node.store_view.membership().register.policy().clone());

    let request_identities = || node.lookups.request_identities(&node.net, &node.store_view);
    if request_identities().await.is_err() {
        return;
    }

    loop {
        let trigger = tokio::select! {
            () = stop.cancelled() => return,
            changed = due.changed() => changed.map(|()| Trigger::Store),
            changed = settings.changed() => changed.map(|()| Trigger::Policy),
            changed = lookup_ids.changed() => changed.map(|()| Trigger::Lookup),
            () = tokio::time::sleep(POLICY_POLL_INTERVAL) => Ok(Trigger::Policy),
        };
        let Ok(trigger) = trigger else {
            return;
        };

        let may_lack_identities = match trigger {
            Trigger::Store => {
                tokio::select! {
                    () = stop.cancelled() => return,
                    () = tokio::time::sleep(node.timing.debounce) => {}
                }
                due.mark_unchanged();
                local.reread(&node);
                local.apply(&node).await
            }
            Trigger::Policy => {
                local.reread(&node);
                if local.is_applied() {
                    continue;
                }
                local.apply(&node).await
            }
            Trigger::Lookup => true,
        };
        if may_lack_identities && request_identities().await.is_err() {
            return;
        }
    }
}
