//! Announces our heads and tracks which peers have the latest one.

use std::collections::BTreeSet;
use std::sync::{Arc, Mutex};
use std::time::{Duration, Instant};

use kreisnetz_authoring::Announce;
use kreisnetz_catalog::Head;
use kreisnetz_identity::{Digest, PublisherId, Verified};
use kreisnetz_net::handle::{NetworkEvent, NetworkHandle, NetworkStopped};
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

/// Schedules the checks of which peers have received our latest head.
struct Checks {
    /// Time of the next check. `None` if no more are needed.
    next: Option<Instant>,
    delay: Duration,
}

impl Checks {
    const IDLE: Self = Self {
        next: None,
        delay: CHECK_DELAY_MIN,
    };

    fn restart(&mut self) {
        self.delay = CHECK_DELAY_MIN;
        self.next = Some(Instant::now() + self.delay);
    }

    /// Waits until the next check is due.
    async fn due(&self) {
        match self.next {
            Some(next) => sleep_until(next.into()).await,
            None => std::future::pending().await,
        }
    }

    /// Compares heads with the peers, unless all of them have ours, and schedules the next check.
    async fn check(
        &mut self,
        network: &NetworkHandle,
        holders: &Mutex<Holders>,
    ) -> Result<(), NetworkStopped> {
        let confirmed = holders.lock().map_or(0, |holders| holders.peers.len());
        let status = network.status().await?;
        let is_first = self.delay == CHECK_DELAY_MIN;
        if !is_first && confirmed >= status.connected {
            self.next = None;
            return Ok(());
        }

        self.delay *= 2;
        self.next = if self.delay > CHECK_DELAY_MAX {
            None
        } else {
            Some(Instant::now() + self.delay)
        };

        // Skip the comparison while catching up. The node reconciles anyway during that time, and
        // the lists to exchange would be long.
        if !status.is_catching_up {
            network.reconcile_now().await?;
        }
        Ok(())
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
    let mut checks = Checks::IDLE;

    loop {
        let result = tokio::select! {
            () = stop.cancelled() => return,
            command = commands.recv() => match command {
                Some(command) => execute(command, &network, &mut checks).await,
                None => return,
            },
            () = checks.due() => checks.check(&network, &holders).await,
            event = events.recv() => track_holders(event, &holders),
        };
        if result.is_err() {
            return;
        }
    }
}

async fn execute(
    command: Command,
    network: &NetworkHandle,
    checks: &mut Checks,
) -> Result<(), NetworkStopped> {
    match command {
        Command::Announce(signed) => {
            checks.restart();
            network.published(signed.head, signed.change).await
        }
        Command::GreetAll => network.greet_all().await,
        Command::Reconcile => network.reconcile_now().await.map(|_| ()),
    }
}

/// Updates `holders` if `event` tells whether a peer has our latest head.
fn track_holders(
    event: Result<NetworkEvent, RecvError>,
    holders: &Mutex<Holders>,
) -> Result<(), NetworkStopped> {
    let (peer, is_holder) = match event {
        Ok(NetworkEvent::Reconciled {
            peer, holds_own, ..
        }) => (peer, holds_own),
        Ok(NetworkEvent::Disconnected { peer }) => (peer, false),
        Ok(_) | Err(RecvError::Lagged(_)) => return Ok(()),
        Err(RecvError::Closed) => return Err(NetworkStopped),
    };

    if let Ok(mut holders) = holders.lock() {
        if is_holder {
            holders.peers.insert(peer);
        } else {
            holders.peers.remove(&peer);
        }
    }
    Ok(())
}
