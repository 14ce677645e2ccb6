//! Announces our heads and tracks which peers have the latest one.

use std::collections::BTreeSet;
use std::sync::{Arc, Mutex};
use std::time::{Duration, Instant};

use kreisnetz_authoring::Announce;
use kreisnetz_catalog::Head;
use kreisnetz_identity::{Digest, PublisherId, Verified};
use kreisnetz_net::handle::{NetworkEvent, NetworkHandle};
use kreisnetz_replica::address_book::AddressBook;
use kreisnetz_replica::derived::copies;
use kreisnetz_replica::storage::{PublishedHead, StoreView};
use libp2p::PeerId;
use tokio::sync::broadcast::error::RecvError;
use tokio::sync::mpsc;
use tokio::time::sleep_until;
use tokio_util::sync::CancellationToken;

/// Delay before the first check of which peers have received an update.
const CHECK_DELAY_MIN: Duration = Duration::from_secs(5);
/// Maximum delay before checking again which peers have received an update. The delay doubles each
/// time, and the checks stop once it exceeds this limit.
const CHECK_DELAY_MAX: Duration = Duration::from_secs(80);
/// Interval for polling peers while a caller waits for an update to spread.
const RECONCILE_INTERVAL: Duration = Duration::from_secs(1);

/// Announces our catalog updates and tracks which peers have received them.
#[derive(Clone, Debug)]
pub(crate) struct Announcer {
    /// Unbounded, because the engine learns our heads in no other way. Only local requests fill it.
    heads: mpsc::UnboundedSender<Command>,
    holders: Arc<Mutex<Holders>>,
    book: AddressBook,
    network: NetworkHandle,
    store_view: StoreView,
}

#[derive(Debug)]
enum Command {
    Announce(Box<PublishedHead>),
    GreetAll,
    Reconcile,
}

/// The connected peers that have our latest head.
#[derive(Debug, Default)]
struct Holders {
    peers: BTreeSet<PeerId>,
    reconciled_at: Option<Instant>,
}

impl Announcer {
    /// Returns the announcer and its background task.
    pub(crate) fn new(
        network: NetworkHandle,
        book: AddressBook,
        store_view: StoreView,
        stop: CancellationToken,
    ) -> (Self, impl Future<Output = ()>) {
        let (heads, commands) = mpsc::unbounded_channel();
        let holders = Arc::<Mutex<Holders>>::default();
        let task = run(network.clone(), commands, Arc::clone(&holders), stop);
        (
            Self {
                heads,
                holders,
                book,
                network,
                store_view,
            },
            task,
        )
    }
}

impl Announce for Announcer {
    fn announce(&self, signed: &PublishedHead) {
        if let Ok(mut holders) = self.holders.lock() {
            *holders = Holders::default();
        }
        // Sending fails only during shutdown.
        let _ = self.heads.send(Command::Announce(Box::new(signed.clone())));
    }

    fn greet_peers(&self) {
        let _ = self.heads.send(Command::GreetAll);
    }

    fn holder_count(&self) -> usize {
        let holders = self.holders.lock();
        holders.map_or(0, |holders| self.book.members(&holders.peers).len())
    }

    fn held_by(&self, _head: &Verified<Head>) -> Vec<PublisherId> {
        let Ok(mut holders) = self.holders.lock() else {
            return Vec::new();
        };
        if holders
            .reconciled_at
            .is_none_or(|reconciled_at| reconciled_at.elapsed() >= RECONCILE_INTERVAL)
        {
            holders.reconciled_at = Some(Instant::now());
            let _ = self.heads.send(Command::Reconcile);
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

async fn run(
    network: NetworkHandle,
    mut commands: mpsc::UnboundedReceiver<Command>,
    holders: Arc<Mutex<Holders>>,
    stop: CancellationToken,
) {
    let Ok(mut events) = network.events() else {
        return;
    };
    let mut check_at = None;
    let mut check_delay = CHECK_DELAY_MIN;

    loop {
        let command = tokio::select! {
            () = stop.cancelled() => return,
            command = commands.recv() => command,
            () = sleep_until(check_at.unwrap_or_else(Instant::now).into()), if check_at.is_some() => {
                let seen = holders.lock().map_or(0, |holders| holders.peers.len() as u64);
                let Ok(status) = network.status().await else { return };
                let all_confirmed = check_delay > CHECK_DELAY_MIN && seen >= status.connected as u64;
                check_delay *= 2;
                check_at = if all_confirmed || check_delay > CHECK_DELAY_MAX {
                    None
                } else {
                    Some(Instant::now() + check_delay)
                };

                // Skip the comparison while catching up. The node reconciles anyway during that
                // time, and the lists to exchange would be long.
                if all_confirmed || status.is_catching_up {
                    continue;
                }
                Some(Command::Reconcile)
            }
            event = events.recv() => {
                match event {
                    Ok(NetworkEvent::Reconciled { peer, holds_own, .. }) => {
                        if let Ok(mut holders) = holders.lock() {
                            if holds_own {
                                holders.peers.insert(peer);
                            } else {
                                holders.peers.remove(&peer);
                            }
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

        if matches!(command, Some(Command::Announce(_))) {
            check_delay = CHECK_DELAY_MIN;
            check_at = Some(Instant::now() + check_delay);
        }
        let result = match command {
            Some(Command::Announce(signed)) => network.published(signed.head, signed.change).await,
            Some(Command::GreetAll) => network.greet_all().await,
            Some(Command::Reconcile) => network.reconcile_now().await.map(|_| ()),
            None => return,
        };
        if result.is_err() {
            return;
        }
    }
}
