//! Brings the store up to date with the network, and tells when that is done.
//!
//! The engine records what each peer offers. A sync is complete once admission has reached a fixed
//! point and every offered catalog and charter version is stored. Peers that are still being
//! dialled get a short time to respond, since the first one may be stale.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use kreisnetz_address::display_address;
use kreisnetz_api::failure::{Cause, ErrorCode, Failure, failure};
use kreisnetz_api::i18n::msg;
use kreisnetz_api::{ApiResult, SyncData, SyncProgressRequest, SyncRequest};
use kreisnetz_catalog::{Rank, Ranked};
use kreisnetz_home::blocking::spawn_blocking;
use kreisnetz_home::clock::day_of;
use kreisnetz_home::{SpaceLevel, reader};
use kreisnetz_identity::PublisherId;
use kreisnetz_lifecycle::outbound::{list_unreached, proxy_scheme_hint, web_server_hint};
use kreisnetz_net::dial_failure::DialFailure;
use kreisnetz_net::handle::{NetworkHandle, NetworkStatus, NetworkStopped, SyncReport};
use kreisnetz_net::limits::BUSY_RETRY_WITHIN;
use kreisnetz_protocol::{PeerOffer, SyncCommand, SyncStatus};
use kreisnetz_replica::Snapshot;
use kreisnetz_replica::derived::{Derived, MembershipView};
use tokio::sync::OwnedMutexGuard;
use tokio::time::{Instant, sleep};

use super::{Handler, Node, stopping};

const POLL_INTERVAL: Duration = Duration::from_millis(10);
/// How long the catalogs from a peer that has disconnected may take to be stored.
const STORING_TIMEOUT: Duration = Duration::from_secs(2);
/// Maximum time to wait for further peers once all known catalogs are stored.
const PATIENCE_MAX: Duration = Duration::from_secs(1);
/// Time without progress after which a sync fails. It exceeds the dial and request timeouts, so
/// that another peer can take over from a stalled one.
const STALL_TIMEOUT: Duration = Duration::from_secs(30);
/// Time without progress after which a sync ends if every peer has failed to deliver the rest.
const UNDELIVERED_TIMEOUT: Duration = Duration::from_secs(10);
/// Maximum duration, so that peers cannot prolong a sync forever.
const TOTAL_TIMEOUT: Duration = Duration::from_mins(30);
/// Minimum number of peers that must have nothing new for a sync to complete despite a failed
/// download.
const QUORUM: usize = 2;
/// Interval between syncs on a long-running reader.
const READER_INTERVAL: Duration = Duration::from_mins(15);

#[derive(Debug, Default)]
pub(super) struct SyncState {
    /// Lock that allows only one sync at a time.
    turn: Arc<tokio::sync::Mutex<()>>,
    progress: Mutex<Progress>,
}

impl SyncState {
    pub(super) fn is_embedded(&self) -> bool {
        let progress = self.progress.lock();
        progress.unwrap_or_else(PoisonError::into_inner).is_embedded
    }
}

#[derive(Debug, Default)]
struct Progress {
    /// The version of each stored catalog before the sync started.
    baseline: BTreeMap<PublisherId, Rank>,
    /// Whether `baseline` was recorded at startup. If so, the next sync must not reset it.
    has_preset_baseline: bool,
    is_embedded: bool,
    peers: usize,
    missing: usize,
}

/// Guard that ends the running sync when dropped.
struct Turn {
    net: NetworkHandle,
    guard: Option<OwnedMutexGuard<()>>,
}

impl Drop for Turn {
    fn drop(&mut self) {
        let net = self.net.clone();
        let guard = self.guard.take();
        tokio::spawn(async move {
            // Ignore the error: if the network has stopped, the node is shutting down.
            let _ = net.sync(Some(SyncCommand::End)).await;
            drop(guard);
        });
    }
}

/// Summary of the catalogs that peers offer and that are not stored yet.
#[derive(Debug, Default, Eq, PartialEq)]
struct Tally {
    /// Number of peers that offer nothing new.
    exhausted: usize,
    /// Number of peers from which we still expect data.
    delivering: usize,
    /// Number of peers that failed to deliver what they offered.
    failed: usize,
    /// The catalogs that peers offer and that this node still has to fetch.
    missing: BTreeSet<PublisherId>,
    /// The catalogs that no peer has even in our version. None of them could tell us of a recall.
    lacking: BTreeSet<PublisherId>,
}

impl Tally {
    /// Summarises `offers`. A non-member's catalog is counted only if `is_awaited` returns `true`.
    fn new(offers: &[PeerOffer], is_awaited: impl Fn(&PublisherId) -> bool) -> Self {
        let mut tally = Self::default();
        for offer in offers {
            let awaited = offer.strangers.iter().filter(|id| is_awaited(id));
            let offered: Vec<&PublisherId> = offer.members.iter().chain(awaited).collect();
            if offered.is_empty() && !offer.has_other_charter {
                tally.exhausted += 1;
            } else if offer.has_failed {
                tally.failed += 1;
            } else {
                tally.delivering += 1;
            }
            tally.missing.extend(offered);
        }
        let lacking = offers
            .iter()
            .map(|offer| offer.lacking.iter().copied().collect::<BTreeSet<_>>());
        tally.lacking = lacking.reduce(|all, next| &all & &next).unwrap_or_default();
        tally
    }

    /// Whether the sync is complete.
    ///
    /// A peer may offer a catalog that does not exist. Failed downloads are therefore ignored if
    /// most peers have nothing new to offer.
    fn is_complete(&self) -> bool {
        let needed = match self.failed {
            0 => 1,
            failed => QUORUM.max(failed + 1),
        };
        self.delivering == 0 && self.exhausted >= needed
    }
}

/// The timers of a running sync.
struct Timers {
    started: Instant,
    progressed: Instant,
    /// How long the first peer took to respond.
    first_response: Option<Duration>,
    /// The derived state at the last progress.
    derived: Arc<Derived>,
    /// The number of peers at the last progress.
    peers: usize,
}

impl Timers {
    fn start(derived: Arc<Derived>) -> Self {
        let now = Instant::now();
        Self {
            started: now,
            progressed: now,
            first_response: None,
            derived,
            peers: 0,
        }
    }

    /// Notes any progress: data that is arriving or was stored, or a further peer.
    fn observe(&mut self, status: &SyncStatus, derived: &Arc<Derived>) {
        let has_stored = !Arc::ptr_eq(&self.derived, derived);
        if status.is_receiving || has_stored || status.peers.len() > self.peers {
            self.derived = Arc::clone(derived);
            self.peers = status.peers.len();
            self.progressed = Instant::now();
        }
        if self.first_response.is_none() && !status.peers.is_empty() {
            self.first_response = Some(self.started.elapsed());
        }
    }

    /// Returns how long a complete sync waits for further peers.
    fn patience(&self, report: &SyncReport, tally: &Tally) -> Duration {
        if tally.failed > 0 {
            return PATIENCE_MAX;
        }
        if report.status.awaited == 0 && !report.is_dialling {
            return Duration::ZERO;
        }
        match self.first_response {
            Some(response) if tally.exhausted >= QUORUM => response.min(PATIENCE_MAX),
            _ => PATIENCE_MAX,
        }
    }
}

impl Handler for SyncRequest {
    async fn handle(self, node: &Node) -> ApiResult<SyncData> {
        tokio::select! {
            result = node.sync() => result,
            () = node.supervisor.stopping() => Err(stopping(NetworkStopped)),
        }
    }
}

impl Handler for SyncProgressRequest {
    async fn handle(self, node: &Node) -> ApiResult<SyncData> {
        Ok(node.respond(node.sync_data().await?))
    }
}

impl Node {
    /// Marks the node as embedded, meaning that it runs only for the duration of one command.
    ///
    /// An embedded node deletes unneeded files on every sync. Its first sync reports all catalogs
    /// received since startup.
    pub(crate) fn mark_embedded(&self) {
        *self.progress() = Progress {
            baseline: ranks(&self.store_view.snapshot().derived),
            has_preset_baseline: true,
            is_embedded: true,
            ..Progress::default()
        };
    }

    pub(super) fn is_embedded(&self) -> bool {
        self.sync.is_embedded()
    }

    /// Syncs a reader periodically. Never returns.
    pub(crate) async fn keep_synced(self) {
        loop {
            if let Err(failure) = self.sync().await {
                tracing::warn!(event = "sync_failed", %failure, "the catalogs may be outdated");
            }
            sleep(READER_INTERVAL).await;
        }
    }

    async fn sync(&self) -> ApiResult<SyncData> {
        let _turn = Turn {
            guard: Some(Arc::clone(&self.sync.turn).lock_owned().await),
            net: self.net.clone(),
        };
        let is_embedded = self.reset_progress();
        let tally = self.fetch_offered().await?;
        let is_settled = tally.failed == 0 && tally.delivering == 0;
        self.storage.sweep(is_settled).await?;

        let now = self.now();
        if reader::last_sync(&self.home).map(day_of) != Some(day_of(now)) {
            self.storage.run_daily_tasks().await?;
        }
        if is_embedded && !self.assets.store().kept().is_empty() {
            self.assets.keeper.tidy().await;
        }

        let home = self.home.clone();
        let recorded = spawn_blocking(move || reader::record_sync(&home, now)).await;
        recorded.map_err(Failure::internal)??;

        let mut response = self.respond(self.sync_data().await?);
        // A verified head also counts if no peer offers its catalog any more.
        let network = self.net.status().await.map_err(stopping)?;
        let mut missing = tally.missing;
        missing.extend(network.behind.keys());
        missing.extend(&tally.lacking & &self.store_view.snapshot().providers());
        response
            .data
            .set_missing(&missing.iter().map(ToString::to_string).collect());
        if !missing.is_empty() {
            let names = self.read(move |view| Ok(view.names(&missing))).await?;
            response = response.warn(msg!("warning-sync_undelivered", where = names));
        }
        if network.left_out > 0 {
            response = response.warn(msg!("warning-sync_left_out"));
        }
        Ok(response)
    }

    /// Fetches the newer catalogs that peers offer, and waits until they are stored.
    async fn fetch_offered(&self) -> Result<Tally, Failure> {
        let mut timers = Timers::start(self.store_view.snapshot().derived);
        let mut command = Some(SyncCommand::Start);
        let mut complete_since = None;
        // The derived state that admission last ran on.
        let mut admitted: Option<Arc<Derived>> = None;

        while timers.started.elapsed() < TOTAL_TIMEOUT {
            let report = self.net.sync(command.take()).await.map_err(stopping)?;
            let status = &report.status;
            // Read these after the report, so that they include everything that it counts as stored.
            let Snapshot {
                derived,
                membership,
                ..
            } = self.store_view.snapshot();
            let tally = tally_offers(status, &derived, &membership);
            self.set_progress(status.peers.len(), tally.missing.len());
            timers.observe(status, &derived);

            let is_admitted = admitted
                .as_ref()
                .is_some_and(|on| Arc::ptr_eq(on, &derived));
            if !is_admitted && tally.delivering == 0 {
                admitted = Some(derived);
                self.storage.readmit().await?;
                self.forward().await?;
                continue;
            }
            if !engine_knows(status, &membership) {
                self.forward().await?;
                continue;
            }

            // A publisher signs right after a sync, so its own catalog must have arrived.
            if tally.is_complete() && (membership.is_reader() || self.net.is_caught_up()) {
                let since = *complete_since.get_or_insert_with(Instant::now);
                if since.elapsed() >= timers.patience(&report, &tally) {
                    return Ok(tally);
                }
            } else {
                complete_since = None;
                if !tally.missing.is_empty() && self.disk_space.level() >= SpaceLevel::OwnOnly {
                    return Err(failure!("error-disk_full-others"));
                }

                let idle = timers.progressed.elapsed();
                if self.has_stalled(&report, &tally, idle).await? {
                    if self.has_partial_result(&tally) || membership.is_alone() {
                        return Ok(tally);
                    }
                    break;
                }
            }
            sleep(POLL_INTERVAL).await;
        }

        let network = self.net.status().await.map_err(stopping)?;
        Err(timeout_failure(&self.progress(), &network))
    }

    /// Whether an incomplete sync can expect no more data, after `idle` without progress.
    async fn has_stalled(
        &self,
        report: &SyncReport,
        tally: &Tally,
        idle: Duration,
    ) -> Result<bool, Failure> {
        let has_every_peer_failed = tally.delivering == 0 && tally.failed > 0;
        if idle >= STALL_TIMEOUT || (has_every_peer_failed && idle >= UNDELIVERED_TIMEOUT) {
            return Ok(true);
        }

        // Catalogs from a disconnected peer may still be queued for storage.
        let may_be_storing = !report.status.peers.is_empty() && idle < STORING_TIMEOUT;
        if report.is_dialling || may_be_storing {
            return Ok(false);
        }
        let network = self.net.status().await.map_err(stopping)?;
        // The dialler tries a busy node again after its backoff.
        let mut unreached = network.unreached.iter();
        if idle < BUSY_RETRY_WITHIN && unreached.any(|peer| peer.failure.is_transient()) {
            return Ok(false);
        }
        Ok(network.connected == 0)
    }

    /// Whether some catalogs are stored while others are undelivered. A stalled sync then succeeds
    /// with a warning.
    fn has_partial_result(&self, tally: &Tally) -> bool {
        !tally.missing.is_empty() && !ranks(&self.store_view.snapshot().derived).is_empty()
    }

    async fn sync_data(&self) -> Result<SyncData, Failure> {
        let entries = self.read(|view| Ok(view.listed_entries())).await?;
        let snapshot = self.store_view.snapshot();
        let mut held = ranks(&snapshot.derived);
        held.retain(|id, _| snapshot.membership.is_member_or_own(id));
        let progress = self.progress();
        let updated = held
            .iter()
            .filter(|(id, rank)| progress.baseline.get(id) != Some(rank));
        Ok(SyncData {
            peers: progress.peers as u64,
            catalogs: held.len() as u64,
            entries,
            updated: updated.count() as u64,
            missing: progress.missing as u64,
            providers: snapshot
                .providers()
                .iter()
                .map(ToString::to_string)
                .collect(),
            withheld: BTreeSet::new(),
        })
    }

    /// Resets the progress for a new sync. Returns whether the node is embedded.
    fn reset_progress(&self) -> bool {
        let mut progress = self.progress();
        if !std::mem::take(&mut progress.has_preset_baseline) {
            progress.baseline = ranks(&self.store_view.snapshot().derived);
        }
        progress.peers = 0;
        progress.missing = 0;
        progress.is_embedded
    }

    fn set_progress(&self, peers: usize, missing: usize) {
        let mut progress = self.progress();
        progress.peers = peers;
        progress.missing = missing;
    }

    fn progress(&self) -> MutexGuard<'_, Progress> {
        let progress = self.sync.progress.lock();
        progress.unwrap_or_else(PoisonError::into_inner)
    }
}

/// Summarises the offers. A non-member counts if it is referenced, not yet known, and not blocked.
fn tally_offers(status: &SyncStatus, derived: &Derived, membership: &MembershipView) -> Tally {
    let referenced = membership.register.referenced_publishers();
    Tally::new(&status.peers, |id| {
        referenced.contains(id) && derived.publisher(id).is_none() && !membership.is_blocked(id)
    })
}

/// Whether the engine works with the members and the charter of `membership`.
fn engine_knows(status: &SyncStatus, membership: &MembershipView) -> bool {
    *status.admission == membership.admission && status.charter == Some(membership.charter.digest())
}

fn ranks(derived: &Derived) -> BTreeMap<PublisherId, Rank> {
    let publishers = derived.publishers.iter();
    publishers
        .filter_map(|(id, known)| Some((*id, known.head.as_ref()?.rank())))
        .collect()
}

fn timeout_failure(progress: &Progress, network: &NetworkStatus) -> Failure {
    if progress.peers > 0 {
        return failure!("error-timeout-sync_incomplete", missing = %progress.missing)
            .hint(msg!("hint-timeout-sync_incomplete"));
    }

    let attempts = network.unreached.iter().filter_map(|peer| {
        let address = peer.address.as_ref()?;
        Some((display_address(address), peer.failure))
    });
    let message = list_unreached(msg!("error-timeout-sync"), attempts);
    let failure = Failure::new(ErrorCode::Timeout, message);

    let failures = || network.unreached.iter().map(|peer| peer.failure);
    // A proxy that allows only HTTPS refuses the other addresses, so a web server's answer says more.
    if let Some(hint) = web_server_hint(failures()) {
        failure.hint(hint)
    } else if failures().any(DialFailure::is_at_proxy) {
        failure
            .hint(proxy_scheme_hint(failures()).unwrap_or_else(|| msg!("hint-timeout-sync_proxy")))
            .with_cause(Cause::DialForbidden)
    } else if failures().any(|failure| failure == DialFailure::NotAllowed) {
        failure
            .hint(msg!("hint-timeout-sync_private"))
            .with_cause(Cause::DialForbidden)
    } else {
        failure.hint(msg!("hint-timeout-sync"))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const COESFELD: PublisherId = PublisherId::from_bytes([1; 32]);

    fn offering(has_failed: bool) -> PeerOffer {
        PeerOffer {
            members: vec![COESFELD],
            has_failed,
            ..PeerOffer::default()
        }
    }

    fn is_complete(offers: &[PeerOffer]) -> bool {
        Tally::new(offers, |_| false).is_complete()
    }

    #[test]
    fn sync_is_incomplete_without_a_peer() {
        assert!(!is_complete(&[]));
        assert!(is_complete(&[PeerOffer::default()]));
    }

    #[test]
    fn sync_is_incomplete_while_a_peer_is_sending() {
        let stale = PeerOffer::default;
        assert!(!is_complete(&[stale(), stale(), stale(), offering(false)]));
    }

    #[test]
    fn sync_completes_when_most_peers_have_finished() {
        let (done, failed) = (PeerOffer::default, || offering(true));
        assert!(!is_complete(&[failed()]));
        assert!(!is_complete(&[done(), failed()]));
        assert!(is_complete(&[done(), done(), failed()]));
        assert!(!is_complete(&[done(), done(), failed(), failed()]));
    }

    #[test]
    fn sync_waits_for_pending_membership_data() {
        let charter = PeerOffer {
            has_other_charter: true,
            ..PeerOffer::default()
        };
        assert!(!is_complete(&[charter]));
        let stranger = [PeerOffer {
            strangers: vec![COESFELD],
            ..PeerOffer::default()
        }];
        assert!(is_complete(&stranger));
        assert!(!Tally::new(&stranger, |_| true).is_complete());
    }
}
