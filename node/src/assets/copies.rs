//! Brings the files of the county's own assets to their stewards, and remembers who has them.
//!
//! Nobody can dial a county behind a firewall. So the publisher connects to the stewards, which
//! fetch what they lack as soon as it is there, and comes again until they say that they have it.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use futures::{StreamExt, stream};
use kreisnetz_identity::{Digest, PublisherId};
use kreisnetz_net::peer_address::Contact;
use kreisnetz_protocol::limits::TRANSFER_LISTS_PER_TEN_SECONDS;
use kreisnetz_protocol::{Backoff, TransferAnswer, TransferRequest};
use tokio::time::{Instant, sleep, sleep_until, timeout};

use super::holders::among;
use super::{AssetFiles, Assets, session};
use crate::storage::throttle;

/// How long after a start the first visits wait: before them, the node finds the peers that it keeps.
const FIRST_AFTER: Duration = Duration::from_secs(15);
/// Stewards that are visited at once.
const VISITS_MAX: usize = 8;
/// How long a node may take to say what it holds.
const ANSWER_WITHIN: Duration = Duration::from_secs(30);
/// Milliseconds until a steward that does not take an asset is asked again, at most.
const AGAIN_MS_MAX: u64 = 60 * 60 * 1_000;
/// Assets that stewards did not have yet and that are remembered at most.
const LACKING_MAX: usize = 65_536;
/// Time between two looks at least.
const LOOK_EVERY: Duration = Duration::from_secs(3);

/// The stewards that have the files of each own asset, by their own word. Clones share them.
#[derive(Clone, Debug, Default)]
pub(crate) struct Copies(Arc<Mutex<BTreeMap<Digest, BTreeSet<PublisherId>>>>);

impl Copies {
    /// Returns how many stewards have the files of an own asset, given the digest of their list.
    pub(crate) fn count(&self, manifest: &Digest) -> u64 {
        self.lock().get(manifest).map_or(0, BTreeSet::len) as u64
    }

    fn lock(&self) -> MutexGuard<'_, BTreeMap<Digest, BTreeSet<PublisherId>>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

/// A steward, and what it is not known to have.
#[derive(Debug)]
struct Visit {
    steward: PublisherId,
    nodes: Vec<Contact>,
    assets: Vec<AssetFiles>,
}

/// Works until the node stops.
pub(super) async fn bring_to_stewards(assets: Assets) {
    let mut changes = assets.store_view.changes();
    let mut tried = Backoff::new(LACKING_MAX);
    let start = Instant::now();
    sleep(FIRST_AFTER).await;
    loop {
        let (looking, began) = (assets.clone(), Instant::now());
        let Ok(mut visits) = tokio::task::spawn_blocking(move || looking.visits()).await else {
            return;
        };
        let rest = throttle::rest_after(began.elapsed(), LOOK_EVERY);
        let now = u64::try_from(start.elapsed().as_millis()).unwrap_or(u64::MAX);
        let mut next = now + AGAIN_MS_MAX;
        for visit in &mut visits {
            visit.assets.retain(|asset| {
                let lacking = (visit.steward, asset.promised.digest);
                let is_due = tried.until(&lacking) <= now;
                if is_due {
                    tried.failed(&lacking, now, AGAIN_MS_MAX, |wait| wait);
                }
                next = next.min(tried.until(&lacking));
                is_due
            });
        }
        visits.retain(|visit| !visit.assets.is_empty());
        stream::iter(&visits)
            .for_each_concurrent(VISITS_MAX, |visit| assets.visit(visit))
            .await;
        tokio::select! {
            changed = changes.changed() => if changed.is_err() { return },
            () = sleep_until(start + Duration::from_millis(next)) => {}
        }
        sleep(rest).await;
    }
}

impl Assets {
    /// Returns which stewards are not known to have files of own assets.
    fn visits(&self) -> Vec<Visit> {
        let own = self.store_view.membership().own;
        let assets = self.assets_of(&own).unwrap_or_default();
        if assets.is_empty() {
            self.copies.lock().clear();
            return Vec::new();
        }
        let (nodes, members) = (self.nodes(), self.members());
        let mut copies = self.copies.lock();
        let before = std::mem::take(&mut *copies);
        let mut lacking: BTreeMap<PublisherId, Vec<AssetFiles>> = BTreeMap::new();
        for asset in assets {
            let manifest = asset.promised.digest;
            for steward in among(&asset, &members) {
                if before
                    .get(&manifest)
                    .is_some_and(|have| have.contains(&steward))
                {
                    copies.entry(manifest).or_default().insert(steward);
                } else {
                    lacking.entry(steward).or_default().push(asset.clone());
                }
            }
        }
        let contacts = |steward: &PublisherId| {
            let nodes = nodes.get(steward).into_iter().flatten();
            nodes.map(|node| node.contact.clone()).collect()
        };
        lacking
            .into_iter()
            .map(|(steward, assets)| Visit {
                nodes: contacts(&steward),
                steward,
                assets,
            })
            .collect()
    }

    async fn visit(&self, visit: &Visit) {
        for node in &visit.nodes {
            // What it said before it fell silent counts.
            let _ = timeout(ANSWER_WITHIN, self.ask_what_it_has(node, visit)).await;
        }
    }

    async fn ask_what_it_has(&self, node: &Contact, visit: &Visit) -> Option<()> {
        let mut stream = session::open(&self.net, node).await?;
        for asset in visit
            .assets
            .iter()
            .take(TRANSFER_LISTS_PER_TEN_SECONDS as usize)
        {
            let digest = asset.promised.digest;
            let answer = session::ask(&mut stream, &TransferRequest::Have { digest }).await?;
            let TransferAnswer::Have(have) = answer else {
                return None;
            };
            if have.whole.count() == asset.promised.files {
                let mut copies = self.copies.lock();
                copies.entry(digest).or_default().insert(visit.steward);
            }
        }
        Some(())
    }
}
