//! Announces our heads and tracks which peers have the latest one.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Arc, Mutex};
use std::time::{Duration, Instant};

use kreisnetz_authoring::Announce;
use kreisnetz_catalog::{Head, Rank, Ranked};
use kreisnetz_identity::{PublisherId, Verified};
use kreisnetz_net::handle::{NetworkEvent, NetworkHandle, NetworkStopped};
use kreisnetz_replica::address_book::AddressBook;
use kreisnetz_replica::storage::{PublishedHead, StoreView};
use libp2p::PeerId;
use tokio::sync::broadcast::error::RecvError;
use tokio::sync::mpsc;
use tokio_util::sync::CancellationToken;

/// Interval for polling peers while a caller waits for an update to spread.
const RECONCILE_INTERVAL: Duration = Duration::from_secs(1);

/// Announces our catalog updates and tracks which peers have received them.
#[derive(Clone, Debug)]
pub(crate) struct Announcer {
    /// Unbounded, because announcing must not block. Only local requests fill it.
    heads: mpsc::UnboundedSender<Command>,
    holders: Arc<Mutex<Holders>>,
    book: AddressBook,
    network: NetworkHandle,
    store_view: StoreView,
}

#[derive(Debug)]
enum Command {
    Announce(Box<PublishedHead>),
    Reconcile,
}

/// The version of our catalog that each connected peer has.
#[derive(Debug, Default)]
struct Holders {
    ranks: BTreeMap<PeerId, Rank>,
    reconciled_at: Option<Instant>,
}

impl Holders {
    /// Returns the peers that have the head `rank` or a newer one.
    fn of(&self, rank: Rank) -> BTreeSet<PeerId> {
        let holding = self.ranks.iter().filter(|(_, held)| **held >= rank);
        holding.map(|(peer, _)| *peer).collect()
    }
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
            holders.reconciled_at = None;
        }
        // Sending fails only during shutdown.
        let _ = self.heads.send(Command::Announce(Box::new(signed.clone())));
    }

    fn holder_count(&self) -> usize {
        let Some(latest) = self.store_view.snapshot().own_rank() else {
            return 0;
        };
        let holders = self.holders.lock();
        holders.map_or(0, |holders| self.book.members(&holders.of(latest)).len())
    }

    fn held_by(&self, head: &Verified<Head>) -> Vec<PublisherId> {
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
        self.book.members(&holders.of(head.rank()))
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

    loop {
        let result = tokio::select! {
            () = stop.cancelled() => return,
            command = commands.recv() => match command {
                Some(command) => execute(command, &network).await,
                None => return,
            },
            event = events.recv() => track_holders(event, &holders),
        };
        if result.is_err() {
            return;
        }
    }
}

async fn execute(command: Command, network: &NetworkHandle) -> Result<(), NetworkStopped> {
    match command {
        Command::Announce(signed) => network.published(signed.head, signed.change).await,
        Command::Reconcile => network.reconcile_now().await.map(|_| ()),
    }
}

/// Updates `holders` if `event` tells which of our heads a peer has.
fn track_holders(
    event: Result<NetworkEvent, RecvError>,
    holders: &Mutex<Holders>,
) -> Result<(), NetworkStopped> {
    let (peer, rank) = match event {
        Ok(NetworkEvent::Reconciled { peer, own_rank, .. }) => (peer, own_rank),
        Ok(NetworkEvent::Disconnected { peer }) => (peer, None),
        Ok(_) | Err(RecvError::Lagged(_)) => return Ok(()),
        Err(RecvError::Closed) => return Err(NetworkStopped),
    };

    if let Ok(mut holders) = holders.lock() {
        match rank {
            Some(rank) => holders.ranks.insert(peer, rank),
            None => holders.ranks.remove(&peer),
        };
    }
    Ok(())
}
