//! Announces our heads and tracks which peers have the latest one.

use std::collections::BTreeSet;
use std::sync::{Arc, Mutex};
use std::time::{Duration, Instant};

use kreisnetz_catalog::Head;
use kreisnetz_identity::{Digest, PublisherId, Verified};
use kreisnetz_net::handle::{NetworkEvent, NetworkHandle};
use libp2p::PeerId;
use tokio::sync::broadcast::error::RecvError;
use tokio::sync::mpsc;
use tokio::time::sleep_until;
use tokio_util::sync::CancellationToken;

use kreisnetz_authoring::Announce;
use kreisnetz_replica::address_book::AddressBook;
use kreisnetz_replica::derived::copies;
use kreisnetz_replica::storage::{Signed, StoreView};

/// Capacity of the announcement queue. It fills slowly, since each head requires a disk write.
const HEADS_MAX: usize = 64;
/// Delay before checking which peers have a new head, for the status report. Most have it by then.
const ARRIVED_AFTER: Duration = Duration::from_secs(5);
/// Maximum delay between checks. The delay doubles while some peers lack the head; beyond this
/// limit, regular reconciliation suffices.
const ASKED_AGAIN_MAX: Duration = Duration::from_secs(80);
/// Interval for reconciling with all peers while a caller waits for confirmations.
const COMPARE_EVERY: Duration = Duration::from_secs(1);

/// Forwards our heads to the network task.
#[derive(Clone, Debug)]
pub(crate) struct Announcer {
    heads: mpsc::Sender<Step>,
    holders: Arc<Mutex<Holders>>,
    book: AddressBook,
    network: NetworkHandle,
    store_view: StoreView,
}

#[derive(Debug)]
enum Step {
    Announce(Box<Signed>),
    Urge,
    Compare,
}

/// Connected peers that have confirmed our latest head.
#[derive(Debug, Default)]
struct Holders {
    peers: BTreeSet<PeerId>,
    compared: Option<Instant>,
}

impl Announcer {
    /// Returns the announcer and its background task.
    pub(crate) fn new(
        network: NetworkHandle,
        book: AddressBook,
        store_view: StoreView,
        stop: CancellationToken,
    ) -> (Self, impl Future<Output = ()>) {
        let (heads, steps) = mpsc::channel(HEADS_MAX);
        let holders = Arc::<Mutex<Holders>>::default();
        let work = work(network.clone(), steps, Arc::clone(&holders), stop);
        (
            Self {
                heads,
                holders,
                book,
                network,
                store_view,
            },
            work,
        )
    }
}

impl Announce for Announcer {
    fn announce(&self, signed: &Signed) {
        if let Ok(mut holders) = self.holders.lock() {
            *holders = Holders::default();
        }
        if self
            .heads
            .try_send(Step::Announce(Box::new(signed.clone())))
            .is_err()
        {
            tracing::warn!(
                "a head was not announced at once; the next comparison with a peer brings it"
            );
        }
    }

    fn urge(&self) {
        if self.heads.try_send(Step::Urge).is_err() {
            tracing::warn!(
                "not everybody was greeted at once; the next comparison with a peer brings what is urgent"
            );
        }
    }

    fn holders(&self) -> usize {
        let holders = self.holders.lock();
        holders.map_or(0, |holders| self.book.members(&holders.peers).len())
    }

    fn held_by(&self, _head: &Verified<Head>) -> Vec<PublisherId> {
        let Ok(mut holders) = self.holders.lock() else {
            return Vec::new();
        };
        if holders
            .compared
            .is_none_or(|compared| compared.elapsed() >= COMPARE_EVERY)
        {
            holders.compared = Some(Instant::now());
            let _ = self.heads.try_send(Step::Compare);
        }
        self.book.members(&holders.peers)
    }

    fn files_held_by(&self, manifest: &Digest) -> u64 {
        let own = self.store_view.membership().own;
        let audit = copies::read(&self.store_view.reader, &own).remove(manifest);
        let holders = audit.into_iter().flat_map(|audit| audit.holders);
        holders.filter(|id| *id != own).count() as u64
    }

    async fn is_connected(&self) -> bool {
        let status = self.network.status().await;
        status.is_ok_and(|status| status.connected > 0)
    }
}

async fn work(
    network: NetworkHandle,
    mut steps: mpsc::Receiver<Step>,
    holders: Arc<Mutex<Holders>>,
    stop: CancellationToken,
) {
    let Ok(mut events) = network.events() else {
        return;
    };
    let (mut ask_at, mut ask_after) = (None, ARRIVED_AFTER);
    loop {
        let step = tokio::select! {
            () = stop.cancelled() => return,
            step = steps.recv() => step,
            () = sleep_until(ask_at.unwrap_or_else(Instant::now).into()), if ask_at.is_some() => {
                let seen = holders.lock().map_or(0, |holders| holders.peers.len() as u64);
                let Ok(status) = network.status().await else { return };
                let are_all = ask_after > ARRIVED_AFTER && seen >= status.connected as u64;
                ask_after *= 2;
                ask_at = (!are_all && ask_after <= ASKED_AGAIN_MAX).then(|| Instant::now() + ask_after);
                // Skip the comparison while catching up: the node reconciles anyway, and the lists
                // to exchange are long.
                if are_all || status.is_catching_up {
                    continue;
                }
                Some(Step::Compare)
            }
            event = events.recv() => {
                match event {
                    Ok(NetworkEvent::Reconciled { peer, holds_own, .. }) => {
                        if let Ok(mut holders) = holders.lock() {
                            if holds_own { holders.peers.insert(peer) } else { holders.peers.remove(&peer) };
                        }
                    }
                    Ok(NetworkEvent::Disconnected { peer }) => {
                        if let Ok(mut holders) = holders.lock() {
                            holders.peers.remove(&peer);
                        }
                    }
                    Ok(_) | Err(RecvError::Lagged(_)) => {}
                    Err(RecvError::Closed) => return,
                }
                continue;
            }
        };
        if matches!(step, Some(Step::Announce(_))) {
            ask_after = ARRIVED_AFTER;
            ask_at = Some(Instant::now() + ask_after);
        }
        let told = match step {
            Some(Step::Announce(signed)) => network.published(signed.head, signed.change).await,
            Some(Step::Urge) => network.greet_all().await,
            Some(Step::Compare) => network.reconcile_now().await.map(|_| ()),
            None => return,
        };
        if told.is_err() {
            return;
        }
    }
}
