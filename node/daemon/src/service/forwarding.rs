//! Keeps the network task informed of what the node holds and wants.
//!
//! The task always gets the whole state, and works out for itself what has changed.

use std::time::{Duration, Instant};

use kreisnetz_address::Contact;
use kreisnetz_api::failure::Failure;
use kreisnetz_home::blocking::spawn_blocking;
use kreisnetz_net::addresses::AddressSource;
use kreisnetz_replica::address_book::AddressBook;
use kreisnetz_replica::network_view;
use kreisnetz_replica::storage::throttle;
use tokio::sync::{Mutex, watch};
use tokio::time::sleep;
use tokio_util::sync::CancellationToken;

use super::{Node, stopping};

/// Minimum pause between two views.
const DEBOUNCE: Duration = Duration::from_millis(250);
/// Interval at which a view is sent even without a known change.
const REPEAT_INTERVAL: Duration = Duration::from_secs(60);

#[derive(Debug)]
pub(crate) struct Forwarding {
    /// Whether the disk has room for other publishers' catalogs.
    pub(crate) is_intake_open: watch::Sender<bool>,
    /// The contacts that were sent last. Each view replaces the previous one, so the lock is held
    /// from reading a view until it is sent.
    sent: Mutex<Option<Contacts>>,
}

#[derive(Clone, Debug, PartialEq)]
struct Contacts {
    trustees: Vec<Contact>,
    members: Vec<Contact>,
}

impl Default for Forwarding {
    fn default() -> Self {
        Self {
            is_intake_open: watch::Sender::new(true),
            sent: Mutex::default(),
        }
    }
}

impl Node {
    /// Sends a view after each change, until `stop` is cancelled.
    pub(crate) async fn forward_changes(self, stop: CancellationToken) {
        let mut snapshots = self.store_view.changes();
        let mut forks = self.store_view.fork_changes();
        let mut lookups = self.lookups.subscribe();
        let mut intake = self.forwarding.is_intake_open.subscribe();

        let forwarding = async {
            loop {
                snapshots.mark_unchanged();
                forks.mark_unchanged();
                lookups.mark_unchanged();
                intake.mark_unchanged();

                let start = Instant::now();
                if self.forward().await.is_err() {
                    return;
                }
                sleep(throttle::pause_after(start.elapsed(), DEBOUNCE)).await;

                let changed = tokio::select! {
                    changed = snapshots.changed() => changed,
                    changed = forks.changed() => changed,
                    changed = lookups.changed() => changed,
                    changed = intake.changed() => changed,
                    () = sleep(REPEAT_INTERVAL) => Ok(()),
                };
                if changed.is_err() {
                    return;
                }
            }
        };
        stop.run_until_cancelled(forwarding).await;
    }

    /// Sends the current addresses and the current view to the network task.
    pub(crate) async fn forward(&self) -> Result<(), Failure> {
        let mut sent = self.forwarding.sent.lock().await;
        let book = self.book.clone();
        let read = spawn_blocking(move || {
            let view = network_view::read(&book);
            let contacts = Contacts {
                trustees: AddressBook::charter_contacts(
                    &book.store_view().snapshot().membership.charter,
                ),
                members: book.contacts(),
            };
            (view, contacts)
        });
        let (mut view, contacts) = read.await.map_err(Failure::internal)?;
        view.wanted_identities.splice(..0, self.lookups.pending());
        view.is_intake_open = *self.forwarding.is_intake_open.borrow();

        // The addresses go first, because the view may name peers to dial.
        if sent.as_ref() != Some(&contacts) {
            *sent = None;
            let Contacts { trustees, members } = contacts.clone();
            let learnt = self.net.learn(AddressSource::Charter, trustees).await;
            learnt.map_err(stopping)?;
            let learnt = self.net.learn(AddressSource::Entry, members).await;
            learnt.map_err(stopping)?;
            *sent = Some(contacts);
        }
        self.net.set_view(view).await.map_err(stopping)
    }
}
