//! Recomputes admission when identities, vouches or the local policy change.
//!
//! The storage thread does the computation; this module schedules it. It also requests missing
//! identities from peers, for publishers that members vouch for or that local users look up.

use std::collections::VecDeque;
use std::sync::Arc;
use std::time::Duration;

use kreisnetz_catalog::admission::Policy;
use kreisnetz_identity::PublisherId;
use kreisnetz_net::handle::NetworkHandle;
use tokio::sync::watch;
use tokio_util::sync::CancellationToken;

use super::settings::InForce;
use kreisnetz_home::Home;
use kreisnetz_home::policy;
use kreisnetz_replica::derived::MembershipView;
use kreisnetz_replica::storage::{StorageHandle, StoreView};

/// Debounce interval. During a sync, every incoming catalog may affect admission.
const GATHERED: Duration = Duration::from_secs(1);
/// Interval for rereading the policy file.
const LOOK_EVERY: Duration = Duration::from_secs(60);
/// Maximum number of pending lookups by publisher id.
const ASKED_FOR_MAX: usize = 16;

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

/// Publishers that local users looked up by id and that no member vouches for.
#[derive(Clone, Debug)]
pub(super) struct AskedFor(watch::Sender<VecDeque<PublisherId>>);

impl Default for AskedFor {
    fn default() -> Self {
        Self(watch::Sender::new(VecDeque::new()))
    }
}

impl AskedFor {
    /// Adds a publisher, evicting the oldest if there are more than [`ASKED_FOR_MAX`].
    pub(super) fn add(&self, publisher: PublisherId) {
        self.0.send_if_modified(|asked| {
            if asked.contains(&publisher) {
                return false;
            }
            asked.push_back(publisher);
            asked.drain(..asked.len().saturating_sub(ASKED_FOR_MAX));
            true
        });
    }
}

/// Recomputes admission whenever it may have changed, until `stop` is cancelled.
pub(super) async fn follow(
    (store_view, storage, net, asked_for): (StoreView, StorageHandle, NetworkHandle, AskedFor),
    mut policy: PolicyFile,
    stop: CancellationToken,
) {
    let (mut due, mut settings, mut asked) = (
        store_view.admission_due(),
        policy.settings.subscribe(),
        asked_for.0.subscribe(),
    );
    let mut before = Some(policy.read.clone());
    if tell(&net, &store_view.membership(), &asked_for)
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
                if changed.is_err() || tell(&net, &store_view.membership(), &asked_for).await.is_err() {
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
            Ok(membership) if tell(&net, &membership, &asked_for).await.is_err() => return,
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
    AskedFor(asked): &AskedFor,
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

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn pending_lookups_are_bounded() {
        let asked = AskedFor::default();
        (0..20)
            .chain([19])
            .for_each(|number| asked.add(PublisherId::from_bytes([number; 32])));
        assert_eq!(asked.0.borrow().len(), ASKED_FOR_MAX);
        assert_eq!(
            asked.0.borrow().back(),
            Some(&PublisherId::from_bytes([19; 32]))
        );
    }
}
