//! Follows the stewards while they fetch our own files.
//!
//! A publisher without a server cannot be dialled and is online only briefly. It connects to the
//! stewards itself, which makes them fetch (see `housekeeping`), and stays until they pass an audit.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use futures::future::join_all;
use kreisnetz_api::HandoverAsset;
use kreisnetz_api::failure::Failure;
use kreisnetz_entries::manifest::Manifest;
use kreisnetz_identity::PublisherId;
use kreisnetz_net::peer_address::Contact;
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

impl Assets {
    /// Returns our own assets that have no recently confirmed replica.
    pub(crate) async fn uploads(&self) -> Result<Uploads, Failure> {
        let this = self.clone();
        let list = move || {
            let own = this.store_view.membership().own;
            let now = this.clock.now();
            let audits = copies::read(&this.store_view.reader, &own);
            let is_confirmed = |audit: &Audit| {
                audit.age(now) <= CONFIRMED_SECONDS_MAX && audit.holders.iter().any(|id| *id != own)
            };

            let upload = |asset: AssetFiles| {
                let digest = asset.summary.digest;
                if audits.get(&digest).is_some_and(is_confirmed) || !this.is_stored(&asset.id()) {
                    return None;
                }
                Some(Upload {
                    manifest: this.store.manifest(&asset.id()).ok()??,
                    asset,
                    sent_bytes: 0,
                    holders: BTreeSet::new(),
                })
            };

            let assets = this.assets_of(&own)?;
            Some(assets.into_iter().filter_map(upload).collect())
        };

        let assets = tokio::task::spawn_blocking(list).await;
        let assets = assets
            .map_err(Failure::internal)?
            .ok_or_else(|| Failure::internal("the own assets could not be read"))?;
        Ok(Uploads { assets, next: 0 })
    }

    /// Prompts the stewards to download our files. Returns the progress of each asset.
    pub(crate) async fn hand_over(
        &self,
        uploads: &mut Uploads,
    ) -> Result<Vec<HandoverAsset>, Failure> {
        self.update_candidates();
        let nodes = self.nodes();
        let connected = self.connected_members().await;
        let lacking = |upload: &Upload| {
            let mut stewards = self.stewardship().stewards(&upload.asset);
            stewards.retain(|id| !upload.holders.contains(id));
            stewards
        };

        let mut due: BTreeMap<PublisherId, Vec<usize>> = BTreeMap::new();
        let start = uploads.next;
        let count = uploads.assets.len();
        let open: Vec<_> = (start..count)
            .chain(0..start)
            .map(|index| (index, lacking(&uploads.assets[index])))
            .filter(|(_, stewards)| !stewards.is_empty())
            .take(ROUND_ASSETS_MAX)
            .collect();
        for (index, stewards) in open {
            uploads.next = index + 1;
            for steward in stewards {
                due.entry(steward).or_default().push(index);
            }
        }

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

        let mut has_new_holder = false;
        for probe in probes.into_iter().flatten() {
            let upload = &mut uploads.assets[probe.index];
            upload.sent_bytes = upload.sent_bytes.max(probe.bytes);
            if probe.is_confirmed {
                has_new_holder |= upload.holders.insert(probe.member);
            }
        }
        if has_new_holder {
            self.record_holders(&uploads.assets).await?;
        }

        let report = |upload: &Upload| {
            let mut waiting = lacking(upload);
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
            let mut stream = self.net.open_files(node.peer()).await.ok()?.ok()?;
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
            let audit = Audit::new(audits.get(&digest), holders, self.clock.now());
            audits.insert(digest, audit);
        }

        let key = copies::key(&own);
        let bytes = copies::encode(&audits);
        self.storage.put_record(&key, bytes).await
    }
}
