//! Visits the keepers of our own files, after a publication and once a day.
//!
//! A publisher behind a firewall cannot be dialled. It connects to the keepers itself, which makes
//! them fetch (see `housekeeping`). A keeper proves that it has the files by sending a random piece.

use std::collections::{BTreeMap, BTreeSet};
use std::hash::{BuildHasher, RandomState};
use std::ops::Range;
use std::sync::Arc;
use std::time::Duration;

use futures::future::join_all;
use kreisnetz_api::HandoverAsset;
use kreisnetz_api::failure::Failure;
use kreisnetz_blobs::{Blob, BlobStore};
use kreisnetz_catalog::Keeper;
use kreisnetz_entries::manifest::{Manifest, group_count};
use kreisnetz_home::clock::Clock;
use kreisnetz_identity::{Digest, PublisherId};
use kreisnetz_net::handle::NetworkHandle;
use kreisnetz_replica::derived::visits::{self, Visit};
use kreisnetz_replica::files::{AssetFiles, Demand};
use kreisnetz_replica::storage::{StorageHandle, StoreView};
use tokio::time::{Instant, sleep, timeout};

use super::handles::Handles;
use super::keepers::{FIRST_KEEPERS, keepers_of};
use super::lanes::Urgency;
use super::listed::assets_of;
use super::peers::{Holder, Peers};
use super::session::{Answer, FileStream, Streams};
use super::stored::is_stored;
use super::{run_blocking, session};

/// Maximum number of assets whose upload progress is queried per round. The limit keeps us within
/// the peers' rate limits.
const ROUND_ASSETS_MAX: usize = 16;
/// Timeout for one node's progress report, from when the stream is open.
const PROBE_TIMEOUT: Duration = Duration::from_secs(10);
/// Age in seconds at which a keeper's proof is renewed.
const PROOF_SECONDS: u64 = 24 * 60 * 60;
/// How often a service looks for proofs that have become too old.
const REVIEW_INTERVAL: Duration = Duration::from_hours(1);
/// A keeper needs about this long for a small file, for which the author is waiting.
const FIRST_PAUSE: Duration = Duration::from_millis(60);
/// The least pause after a round that has found a holder. Any other round doubles the pause.
const PAUSE_MIN: Duration = Duration::from_millis(250);
const PAUSE_MAX: Duration = Duration::from_mins(2);

/// Our own assets for which too few keepers have recently given a proof.
#[derive(Debug)]
pub struct Uploads {
    assets: Vec<Upload>,
    /// The ids of all our file sets.
    published: BTreeSet<Digest>,
    /// The number of keepers that should have each set.
    wanted: usize,
}

#[derive(Debug)]
struct Upload {
    asset: AssetFiles,
    /// The file and the group to ask for. `None` if all files are empty.
    piece: Option<(Blob, Range<u64>)>,
    asked_at: Option<Instant>,
    /// How much each keeper has.
    sent_bytes: BTreeMap<PublisherId, u64>,
    holders: BTreeSet<PublisherId>,
    without_room: BTreeSet<PublisherId>,
}

/// What a keeper has of one asset.
enum Held {
    Bytes(u64),
    Proven,
    NoRoom,
}

impl Upload {
    /// Returns the keepers to visit that have not given a proof yet.
    fn unproven(
        &self,
        candidates: &[Keeper],
        connected: &BTreeSet<PublisherId>,
    ) -> BTreeSet<PublisherId> {
        let keepers = keepers_of(&self.asset, candidates);
        let first = keepers
            .iter()
            .filter(|keeper| keeper.has_address)
            .take(FIRST_KEEPERS);
        // Our proxy may bar all of those, or this node may be the only one with an address.
        let neighbours = keepers
            .iter()
            .filter(|keeper| connected.contains(&keeper.member))
            .take(FIRST_KEEPERS);
        let members = first.chain(neighbours).map(|keeper| keeper.member);
        members
            .filter(|member| !self.holders.contains(member))
            .collect()
    }

    fn record(&mut self, keeper: PublisherId, held: &Held) {
        self.without_room.remove(&keeper);
        match held {
            Held::Bytes(bytes) => drop(self.sent_bytes.insert(keeper, *bytes)),
            Held::Proven => {
                self.sent_bytes.insert(keeper, self.asset.summary.bytes);
                self.holders.insert(keeper);
            }
            Held::NoRoom => {
                self.without_room.insert(keeper);
            }
        }
    }

    /// Returns how many bytes the `wanted` keepers that are furthest have on average.
    fn progress(&self, wanted: usize) -> u64 {
        let mut sent: Vec<u64> = self.sent_bytes.values().copied().collect();
        sent.sort_unstable();
        sent.iter().rev().take(wanted).sum::<u64>() / wanted as u64
    }

    /// Asks a keeper about the asset. Returns `None` if the stream fails.
    async fn ask(&self, stream: &mut FileStream) -> Option<Held> {
        let set = self.asset.id();
        let summary = self.asset.summary;
        match session::have(stream, set).await? {
            Answer::Has(have) if have.files == summary.files => {}
            Answer::Has(have) => return Some(Held::Bytes(have.bytes.min(summary.bytes))),
            Answer::Lacks => return Some(Held::Bytes(0)),
            Answer::NoRoom => return Some(Held::NoRoom),
            Answer::Busy => return None,
        }

        if let Some((blob, groups)) = &self.piece {
            session::request_slice(stream, set, blob, groups)
                .await
                .ok()?;
            let slice = session::read_slice(stream, blob, groups, session::IDLE_TIMEOUT)
                .await
                .ok()?;
            if !slice.is_some_and(|slice| blob.is_valid_slice(groups, &slice)) {
                return Some(Held::Bytes(0));
            }
        }
        Some(Held::Proven)
    }
}

/// Gets our own files to their keepers.
#[derive(Debug)]
pub struct Handover {
    store: Arc<BlobStore>,
    peers: Arc<Peers>,
    streams: Arc<Streams>,
    net: NetworkHandle,
    store_view: StoreView,
    storage: StorageHandle,
    clock: Clock,
    poll_interval: Duration,
}

impl Handover {
    pub(super) fn new(
        handles: &Handles,
        store: Arc<BlobStore>,
        peers: Arc<Peers>,
        streams: Arc<Streams>,
    ) -> Self {
        Self {
            store,
            peers,
            streams,
            net: handles.net.clone(),
            store_view: handles.store_view.clone(),
            storage: handles.storage.clone(),
            clock: handles.clock,
            poll_interval: handles.timing.poll_interval,
        }
    }

    /// Visits the keepers whenever that is due. Runs until the node stops.
    pub(super) async fn run(self: &Arc<Self>) {
        let mut changes = self.store_view.changes();
        loop {
            let head = changes.borrow_and_update().own_rank();
            let published = async { changes.wait_for(|now| now.own_rank() != head).await.is_ok() };
            let visiting = async {
                while let Err(failure) = self.visit_keepers().await {
                    tracing::warn!(event = "keepers_not_visited", %failure, "failed to check who keeps our files");
                    sleep(PAUSE_MAX).await;
                }
                std::future::pending().await
            };
            tokio::select! {
                () = visiting, if head.is_some() => {}
                () = sleep(REVIEW_INTERVAL) => {}
                is_running = published => if !is_running { return },
            }
        }
    }

    /// Repeats [`Self::visit`] until each set has a holder, from which the other keepers fetch it.
    async fn visit_keepers(self: &Arc<Self>) -> Result<(), Failure> {
        let mut uploads = self.uploads(1).await?;
        let mut pause = FIRST_PAUSE;
        while !uploads.assets.is_empty() {
            while self.peers.connected_nodes().await.is_empty() {
                sleep(self.poll_interval).await;
                pause = PAUSE_MIN;
            }
            sleep(pause).await;
            self.visit(&mut uploads, Urgency::Background).await?;

            let before = uploads.assets.len();
            uploads.assets.retain(|upload| upload.holders.is_empty());
            if uploads.assets.len() == before {
                pause = PAUSE_MAX.min(2 * pause);
            } else {
                pause = pause.max(PAUSE_MIN);
            }
        }
        Ok(())
    }

    /// Returns the sets that fewer than `wanted` keepers are known to have. `wanted` is at least 1.
    pub async fn uploads(self: &Arc<Self>, wanted: usize) -> Result<Uploads, Failure> {
        run_blocking(self, move |handover| handover.read_uploads(wanted)).await
    }

    fn read_uploads(&self, wanted: usize) -> Result<Uploads, Failure> {
        let snapshot = self.store_view.snapshot();
        let all = assets_of(&snapshot, &snapshot.own_id())
            .ok_or_else(|| Failure::internal("the own assets could not be read"))?;
        let all: Vec<_> = all
            .into_iter()
            .filter(|(_, demand)| *demand >= Demand::Aside)
            .map(|(asset, _)| asset)
            .collect();
        let published = all.iter().map(AssetFiles::id).collect();

        let now = self.clock.now().as_seconds();
        let visits = visits::read(&self.store_view.db);
        let is_proven = |visit: &Visit| {
            visit.holders.len() >= wanted && now.abs_diff(visit.at.as_seconds()) < PROOF_SECONDS
        };

        let mut assets = Vec::new();
        for asset in all {
            let id = asset.id();
            if visits.get(&id).is_some_and(is_proven) || !is_stored(&self.store, &id) {
                continue;
            }
            if let Ok(Some(manifest)) = self.store.manifest(&id) {
                // The keys of `RandomState` come from the operating system, so peers cannot predict this.
                let random = RandomState::new().hash_one(id);
                assets.push(Upload {
                    asset,
                    piece: random_group(&manifest, random),
                    asked_at: None,
                    sent_bytes: BTreeMap::new(),
                    holders: BTreeSet::new(),
                    without_room: BTreeSet::new(),
                });
            }
        }
        Ok(Uploads {
            assets,
            published,
            wanted,
        })
    }

    /// Visits the keepers once, for a user who is waiting. Returns the progress of each asset.
    pub async fn hand_over(&self, uploads: &mut Uploads) -> Result<Vec<HandoverAsset>, Failure> {
        self.visit(uploads, Urgency::User).await
    }

    /// Connects to the keepers, and asks the connected ones how far they are. Returns the progress
    /// of each asset.
    async fn visit(
        &self,
        uploads: &mut Uploads,
        urgency: Urgency,
    ) -> Result<Vec<HandoverAsset>, Failure> {
        let candidates = self.peers.candidates();
        let nodes = self.peers.reachable_nodes().await;
        let connected = self.peers.connected_members().await;

        // The assets take turns.
        let mut indices: Vec<usize> = (0..uploads.assets.len()).collect();
        indices.sort_by_key(|index| uploads.assets[*index].asked_at);
        let mut due: BTreeMap<PublisherId, Vec<usize>> = BTreeMap::new();
        for index in indices.into_iter().take(ROUND_ASSETS_MAX) {
            let upload = &mut uploads.assets[index];
            upload.asked_at = Some(Instant::now());
            for keeper in upload.unproven(&candidates, &connected) {
                due.entry(keeper).or_default().push(index);
            }
        }

        let mut probes = Vec::new();
        for (keeper, indices) in &due {
            for node in nodes.get(keeper).into_iter().flatten() {
                // This also keeps an existing connection open.
                let _ = self.net.connect(node.contact.clone()).await;
                if node.is_connected {
                    probes.push(self.probe(node, &uploads.assets, indices, urgency));
                }
            }
        }
        for (index, keeper, held) in join_all(probes).await.into_iter().flatten() {
            uploads.assets[index].record(keeper, &held);
        }
        // A node that is offline has learned nothing about the keepers.
        if !connected.is_empty() {
            self.save_visits(uploads).await?;
        }

        let report = |upload: &Upload| {
            let mut waiting = upload.unproven(&candidates, &connected);
            waiting.retain(|id| connected.contains(id) && !upload.without_room.contains(id));
            HandoverAsset {
                slug: upload.asset.entry_key.slug.to_string(),
                total_bytes: upload.asset.summary.bytes,
                sent_bytes: upload.progress(uploads.wanted),
                held_by: self.peers.describe_holders(&upload.holders),
                without_room: self.peers.describe_holders(&upload.without_room),
                waiting: waiting.len() as u64,
            }
        };

        // An asset's pictures and its release are two sets, but one entry to their author.
        let mut reports: BTreeMap<String, HandoverAsset> = BTreeMap::new();
        for mut set in uploads.assets.iter().map(report) {
            if let Some(other) = reports.remove(&set.slug) {
                set.total_bytes += other.total_bytes;
                set.sent_bytes += other.sent_bytes;
                set.held_by.retain(|keeper| other.held_by.contains(keeper));
                set.without_room
                    .retain(|keeper| !other.without_room.contains(keeper));
                set.without_room.extend(other.without_room);
                set.waiting = set.waiting.max(other.waiting);
            }
            reports.insert(set.slug.clone(), set);
        }
        Ok(reports.into_values().collect())
    }

    /// Asks a keeper's node about the uploads at `indices`. Returns each index with the answer.
    async fn probe(
        &self,
        node: &Holder,
        uploads: &[Upload],
        indices: &[usize],
        urgency: Urgency,
    ) -> Vec<(usize, PublisherId, Held)> {
        // The wait for a turn has no timeout. Otherwise a keeper from which we are copying much would
        // never be asked, and would seem to lack our files.
        let Some(Answer::Has(mut stream)) = self.streams.open(&node.contact, urgency).await else {
            return Vec::new();
        };

        let mut answers = Vec::new();
        let exchange = async {
            for &index in indices {
                answers.push((
                    index,
                    node.publisher,
                    uploads[index].ask(&mut stream).await?,
                ));
            }
            Some(())
        };

        // Results collected before a timeout are kept.
        let _ = timeout(PROBE_TIMEOUT, exchange).await;
        answers
    }

    async fn save_visits(&self, uploads: &Uploads) -> Result<(), Failure> {
        let before = visits::read(&self.store_view.db);
        let mut visits = before.clone();
        visits.retain(|id, _| uploads.published.contains(id));
        for upload in uploads
            .assets
            .iter()
            .filter(|upload| upload.asked_at.is_some())
        {
            let id = upload.asset.id();
            let at = match before.get(&id) {
                Some(last) if last.holders.is_empty() && upload.holders.is_empty() => last.at,
                _ => self.clock.now(),
            };
            let visit = Visit {
                at,
                holders: upload.holders.clone(),
                without_room: upload.without_room.clone(),
            };
            visits.insert(id, visit);
        }

        if visits == before {
            return Ok(());
        }
        self.storage
            .put_record(visits::STORE_KEY, visits::encode(&visits))
            .await
    }
}

/// Picks a chunk group uniformly at random from all files.
fn random_group(manifest: &Manifest, random: u64) -> Option<(Blob, Range<u64>)> {
    let blobs = manifest.files().iter().map(Blob::from);
    let blobs = blobs.filter(|blob| blob.size() > 0);
    let total: u64 = blobs.clone().map(|blob| group_count(blob.size())).sum();

    let mut group = random.checked_rem(total)?;
    for blob in blobs {
        let count = group_count(blob.size());
        if group < count {
            return Some((blob, group..group + 1));
        }
        group -= count;
    }
    None
}
