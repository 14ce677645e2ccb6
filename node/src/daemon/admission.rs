//! Recomputes admission when identities, vouches or the local policy change.
//!
//! The storage thread does the computation; this module schedules it. It also requests missing
//! identities from peers, for publishers that members vouch for or that local users look up.

use std::sync::Arc;
use std::time::Duration;

use kreisnetz_catalog::admission::Policy;
use kreisnetz_identity::PublisherId;
use kreisnetz_net::handle::NetworkHandle;
use tokio_util::sync::CancellationToken;

use crate::service::{InForce, Lookups};
use kreisnetz_home::Home;
use kreisnetz_home::policy;
use kreisnetz_replica::derived::MembershipView;
use kreisnetz_replica::storage::{StorageHandle, StoreView};

/// Debounce interval. During a sync, every incoming catalog may affect admission.
const GATHERED: Duration = Duration::from_secs(1);
/// Interval for rereading the policy file.
const LOOK_EVERY: Duration = Duration::from_secs(60);

/// The local policy as last read, and the settings that determine its path.
#[derive(Clone, Debug)]
pub(super) struct PolicyFile {
    pub(super) home: Home,
    pub(super) settings: InForce,
    pub(super) read: Policy,
}

impl PolicyFile {
    /// Rereads the policy. Keeps the previous one on error, so that a typo cannot unblock anyone.
    fn reread(&mut self) -> Policy {
        match policy::read(&policy::path(
            &self.home,
            &self.settings.borrow().loaded.config,
        )) {
            Ok(policy) => self.read = policy,
            Err(failure) => {
                tracing::warn!(event = "policy_refused", %failure, "the local policy is as it was")
            }
        }
        self.read.clone()
    }
}

/// Recomputes admission whenever it may have changed, until `stop` is cancelled.
pub(super) async fn follow(
    (store_view, storage, net, lookups): (StoreView, StorageHandle, NetworkHandle, Lookups),
    mut policy: PolicyFile,
    stop: CancellationToken,
) {
    let (mut due, mut settings, mut asked) = (
        store_view.admission_due(),
        policy.settings.subscribe(),
        lookups.0.subscribe(),
    );
    let mut before = Some(policy.read.clone());
    if tell(&net, &store_view.membership(), &lookups)
        .await
        .is_err()
    {
        return;
    }
    loop {
        let is_told = tokio::select! {
            () = stop.cancelled() => return,
            changed = due.changed() => match changed {
                Ok(()) => true,
                Err(_) => return,
            },
            changed = settings.changed() => match changed {
                Ok(()) => false,
                Err(_) => return,
            },
            changed = asked.changed() => {
                if changed.is_err() || tell(&net, &store_view.membership(), &lookups).await.is_err() {
                    return;
                }
                continue;
            }
            () = tokio::time::sleep(LOOK_EVERY) => false,
        };
        if is_told {
            tokio::select! {
                () = stop.cancelled() => return,
                () = tokio::time::sleep(GATHERED) => {}
            }
            due.mark_unchanged();
        }
        let now = policy.reread();
        if !is_told && before.as_ref() == Some(&now) {
            continue;
        }
        match storage.admit(now.clone()).await {
            Ok(membership) if tell(&net, &membership, &lookups).await.is_err() => return,
            Ok(_) => before = Some(now),
            Err(failure) => {
                tracing::warn!(event = "admission_waits", %failure, "who belongs to the network is as it was");
                before = None;
            }
        }
    }
}

async fn tell(
    net: &NetworkHandle,
    membership: &Arc<MembershipView>,
    Lookups(asked): &Lookups,
) -> Result<(), kreisnetz_net::handle::NetworkStopped> {
    let asked: Vec<PublisherId> = asked.borrow().iter().copied().collect();
    net.want_identities(
        asked
            .into_iter()
            .chain(membership.register.spoken_for())
            .collect(),
    )
    .await
}
