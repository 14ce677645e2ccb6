//! Recomputes admission when identities, vouches or the local policy change.
//!
//! The storage thread does the computation; this module schedules it.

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

    /// Recomputes the membership under the current policy.
    async fn apply(&mut self, node: &Node) {
        if let Err(failure) = node.storage.admit(self.current.clone()).await {
            tracing::warn!(event = "admission_waits", %failure, "admission failed; membership is unchanged");
            self.applied = None;
            return;
        }
        self.applied = Some(self.current.clone());
    }
}

/// Recomputes the membership after each change, until `stop` is cancelled.
pub(super) async fn run(node: Node, stop: CancellationToken) {
    let mut due = node.store_view.admission_changes();
    let mut local = LocalPolicy::new(
        node.store_view
            .snapshot()
            .membership
            .register
            .policy()
            .clone(),
    );

    loop {
        let trigger = tokio::select! {
            () = stop.cancelled() => return,
            changed = due.changed() => changed.map(|()| Trigger::Store),
            () = tokio::time::sleep(POLICY_POLL_INTERVAL) => Ok(Trigger::Policy),
        };
        let Ok(trigger) = trigger else {
            return;
        };

        let has_store_changed = matches!(trigger, Trigger::Store);
        if has_store_changed {
            tokio::select! {
                () = stop.cancelled() => return,
                () = tokio::time::sleep(node.timing.debounce) => {}
            }
            due.mark_unchanged();
        }
        local.reread(&node);
        if has_store_changed || !local.is_applied() {
            local.apply(&node).await;
        }
    }
}
