//! Lets the network task dial the nodes of inactive publishers last.

use std::time::Duration;

use kreisnetz_home::blocking::spawn_blocking;
use kreisnetz_home::clock::Clock;
use kreisnetz_net::handle::NetworkHandle;
use kreisnetz_replica::address_book::AddressBook;

/// Interval for checking which publishers are inactive.
const SILENCE_CHECK_INTERVAL: Duration = Duration::from_secs(60);

/// Periodically tells the network task which peers belong to inactive publishers, so that it dials
/// them last.
pub(super) async fn forward_silent_peers(book: AddressBook, network: NetworkHandle, clock: Clock) {
    loop {
        let reading = book.clone();
        let silent = spawn_blocking(move || reading.silent_peers(clock.now()));
        let Ok(silent) = silent.await else { return };
        if network.set_silent(silent).await.is_err() {
            return;
        }
        tokio::time::sleep(SILENCE_CHECK_INTERVAL).await;
    }
}
