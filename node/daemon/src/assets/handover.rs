//! Follows the stewards while they fetch our own files.
//!
//! A publisher without a server cannot be dialled and is online only briefly. It connects to the
//! stewards itself, which makes them fetch (see `housekeeping`), and stays until they pass an audit.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use futures::future::join_all;
use kreisnetz_address::Contact;
use kreisnetz_api::HandoverAsset;
use kreisnetz_api::failure::Failure;
use kreisnetz_entries::manifest::Manifest;
use kreisnetz_home::blocking::spawn_blocking;
use kreisnetz_identity::PublisherId;
use kreisnetz_replica::derived::copies::{self, Audit};
use kreisnetz_replica::files::AssetFiles;
use tokio::time::timeout;

use super::copies::{Sample, challenge};
use super::{Assets, session};

/// Maximum number of assets whose upload progress is queried per round. The limit keeps us within
/// the peers' rate limits.
const ROUND_ASSETS_MAX: usize = 16;
/// Timeout for one node's progress report.
const PROBE_TIMEOUT: Duration = Duration::from_secs(10);
/// Maximum age, in seconds, of a confirmation that another member has a copy.
const CONFIRMED_SECONDS_MAX: u64 = 7 * 24 * 60 * 60;

/// Our own assets that still have to be replicated.
#[derive(Debug)]
pub(crate) struct Uploads {
    assets: Vec<Upload>,
    /// Index of the asset at which the next round starts.
    next: usize,
}

#[derive(Debug)]
struct Upload {
    asset: AssetFiles,
    manifest: Manifest,
    sent_bytes: u64,
    holders: BTreeSet<PublisherId>,
}

/// A member's report on how much of one asset it has stored.
struct Probe {
    /// Index into [`Uploads::assets`].
    index: usize,
    member: PublisherId,
    bytes: u64,
    is_confirmed: bool,
}

impl Uploads {
    /// Applies the members' reports. Returns whether an asset has a new holder.
    fn record(&mut self, probes: impl IntoIterator<Item = Probe>) -> bool {
        let mut has_new_holder = false;
        for probe in probes {
            let upload = &mut self.assets[probe.index];
            upload.sent_bytes = upload.sent_bytes.max(probe.bytes);
            if probe.is_confirmed {
                has_new_holder |= upload.holders.insert(probe.member);
            }
        }
        has_new_holder
    }
}

impl Assets {
    /// Returns our own assets that have no recently confirmed replica.
    pub(crate) async fn uploads(&self) -> Result<Uploads, Failure> {
        let this = self.clone();
        let assets = spawn_blocking(move || this.read_uploads()).await;
        let assets = assets
            .map_err(Failure::internal)?
            .ok_or_else(|| Failure::internal("the own assets could not be read"))?;
        Ok(Uploads { assets, next: 0 })
    }

    /// Lists the stored own assets that need a replica, or `None` if they are unreadable. Blocking.
    fn read_uploads(&self) -> Option<Vec<Upload>> {
        let own = self.store_view.membership().own;
        let now = self.clock.now();
        let audits = copies::read(&self.store_view.reader, &own);
        let is_confirmed = |audit: &Audit| {
            audit.age(now) <= CONFIRMED_SECONDS_MAX && audit.holders.iter().any(|id| *id != own)
        };

        let mut uploads = Vec::new();
        for asset in self.assets_of(&own)? {
            let has_replica = audits.get(&asset.summary.digest).is_some_and(is_confirmed);
            if has_replica || !self.is_stored(&asset.id()) {
                continue;
            }
            if let Ok(Some(manifest)) = self.store.manifest(&asset.id()) {
                uploads.push(Upload {
                    asset,
                    manifest,
                    sent_bytes: 0,
                    holders: BTreeSet::new(),
                });
            }
        }
        Some(uploads)
    }

    /// Prompts the stewards to download our files. Returns the progress of each asset.
    pub(crate) async fn hand_over(
        &self,
        uploads: &mut Uploads,
    ) -> Result<Vec<HandoverAsset>, Failure> {
        self.update_candidates();
        let nodes = self.nodes();
        let connected = self.connected_members().await;
        let due = self.next_uploads(uploads);

        let mut probes = Vec::new();
        for (member, indices) in &due {
            for node in nodes.get(member).into_iter().flatten() {
                // This also keeps an existing connection open.
                let _ = self.net.connect(node.contact.clone()).await;
                if connected.contains(member) {
                    probes.push(self.probe(*member, &node.contact, &uploads.assets, indices));
                }
            }
        }
        let probes = join_all(probes).await;

        let has_new_holder = uploads.record(probes.into_iter().flatten());
        if has_new_holder {
            self.record_holders(&uploads.assets).await?;
        }

        let report = |upload: &Upload| {
            let mut waiting = self.lacking_stewards(upload);
            waiting.retain(|id| connected.contains(id));
            HandoverAsset {
                slug: upload.asset.subject.1.to_string(),
                total_bytes: upload.manifest.bytes(),
                sent_bytes: upload.sent_bytes,
                held_by: self.describe_holders(&upload.holders),
                waiting: waiting.len() as u64,
            }
        };
        Ok(uploads.assets.iter().map(report).collect())
    }

    /// Chooses the assets of the next round, round-robin. Returns their indices for each steward
    /// that lacks them.
    fn next_uploads(&self, uploads: &mut Uploads) -> BTreeMap<PublisherId, Vec<usize>> {
        let start = uploads.next;
        let open: Vec<_> = (start..uploads.assets.len())
            .chain(0..start)
            .map(|index| (index, self.lacking_stewards(&uploads.assets[index])))
            .filter(|(_, stewards)| !stewards.is_empty())
            .take(ROUND_ASSETS_MAX)
            .collect();

        let mut due: BTreeMap<PublisherId, Vec<usize>> = BTreeMap::new();
        for (index, stewards) in open {
            uploads.next = index + 1;
            for steward in stewards {
                due.entry(steward).or_default().push(index);
            }
        }
        due
    }

    /// Returns the stewards of an asset that have not confirmed a copy yet.
    fn lacking_stewards(&self, upload: &Upload) -> Vec<PublisherId> {
        let mut stewards = self.stewardship().stewards(&upload.asset);
        stewards.retain(|id| !upload.holders.contains(id));
        stewards
    }

    /// Asks a node how much of each asset it has stored, and spot-checks complete copies.
    async fn probe(
        &self,
        member: PublisherId,
        node: &Contact,
        uploads: &[Upload],
        indices: &[usize],
    ) -> Vec<Probe> {
        let mut probes = Vec::new();
        let exchange = async {
            let stream = self.net.open_files(node.peer()).await.ok()?.ok()?;
            let mut stream = session::FileStream::new(stream, node.peer());
            for &index in indices {
                let manifest = &uploads[index].manifest;
                let set = uploads[index].asset.id();
                let have = session::have(&mut stream, set).await?;
                let bytes = have.bytes.min(manifest.bytes());
                let is_confirmed = bytes == manifest.bytes()
                    && challenge(&mut stream, &Sample::new(set, Some(manifest))).await?;
                probes.push(Probe {
                    index,
                    member,
                    bytes,
                    is_confirmed,
                });
            }
            Some(())
        };

        // Results collected before a timeout are kept.
        let _ = timeout(PROBE_TIMEOUT, exchange).await;
        probes
    }

    async fn record_holders(&self, uploads: &[Upload]) -> Result<(), Failure> {
        let own = self.store_view.membership().own;
        let mut audits = copies::read(&self.store_view.reader, &own);
        for upload in uploads.iter().filter(|upload| !upload.holders.is_empty()) {
            let digest = upload.asset.summary.digest;
            let holders = upload.holders.iter().copied().chain([own]).collect();
            let mut audit = Audit::new(audits.get(&digest), holders, self.clock.now());
            // The other stewards can fetch from these holders after this node has gone.
            audit.unknown.extend(self.lacking_stewards(upload));
            audits.insert(digest, audit);
        }

        let key = copies::key(&own);
        let bytes = copies::encode(&audits);
        self.storage.put_record(&key, bytes).await
    }
}
