//! Hands the own catalog and its files over to other members, for a node that is about to stop.
//!
//! Each request makes one attempt and reports the result so far. The client repeats it for as long
//! as it wants to wait.

use std::collections::BTreeSet;
use std::time::Duration;

use kreisnetz_api::failure::Failure;
use kreisnetz_api::{ApiResult, HandoverData, HandoverRequest};
use kreisnetz_catalog::{Rank, Ranked};
use kreisnetz_files::Uploads;
use kreisnetz_identity::PublisherId;
use kreisnetz_net::handle::{NetworkEvent, NetworkStopped};
use tokio::sync::broadcast::error::RecvError;
use tokio::time::{Instant, timeout_at};

use super::{Handler, Node, RENEW_AFTER, stopping};

/// Timeout for asking peers whether they have our latest catalog.
const COMPARE_TIMEOUT: Duration = Duration::from_secs(5);
/// How long to wait for further peers after the first confirmation.
const COMPARE_GRACE: Duration = Duration::from_millis(300);

/// The progress of copying our catalog and its files to other members.
#[derive(Debug)]
pub(super) struct Handover {
    rank: Rank,
    /// The number of members that should have each file.
    wanted: usize,
    holders: BTreeSet<PublisherId>,
    uploads: Uploads,
}

impl Handler for HandoverRequest {
    async fn handle(self, node: &Node) -> ApiResult<HandoverData> {
        let mut state = node.handover.lock().await;
        if state.is_none() && node.is_caught_up() {
            node.sign_automatic_heads().await?;
        }
        let head = match node.own_head() {
            Some(head) if !node.store_view.snapshot().membership.is_alone() => head,
            _ => return Ok(node.respond(HandoverData::default())),
        };

        let wanted = usize::try_from(self.holders.unwrap_or(1).max(1)).unwrap_or(usize::MAX);
        let handover = match &mut *state {
            Some(handover) if (handover.rank, handover.wanted) == (head.rank(), wanted) => handover,
            outdated => outdated.insert(Handover {
                rank: head.rank(),
                wanted,
                holders: BTreeSet::new(),
                uploads: node.assets.handover.uploads(wanted).await?,
            }),
        };
        if handover.holders.is_empty() {
            node.collect_confirmations(handover)
                .await
                .map_err(stopping)?;
        }
        let assets = node
            .assets
            .handover
            .hand_over(&mut handover.uploads)
            .await?;

        let membership = node.store_view.snapshot().membership;
        let status = node.net.status().await.map_err(stopping)?;
        Ok(node.respond(HandoverData {
            seq: head.seq,
            is_member: membership
                .admission
                .members()
                .any(|id| id == membership.own),
            connected: status.connected as u64,
            held_by: node.assets.peers.describe_holders(&handover.holders),
            assets,
        }))
    }
}

impl Node {
    /// Publishes this node's addresses if they have changed, and re-signs the catalog if it is at
    /// least a week old.
    async fn sign_automatic_heads(&self) -> Result<(), Failure> {
        self.update_node_entry().await?;
        if let Some(head) = self.own_head()
            && self.now().as_seconds().abs_diff(head.issued.as_seconds()) >= RENEW_AFTER.as_secs()
        {
            self.renew(head.rank()).await?;
        }
        Ok(())
    }

    /// Greets the connected peers, which prompts them to download our catalog, and records the
    /// members that have it.
    async fn collect_confirmations(&self, handover: &mut Handover) -> Result<(), NetworkStopped> {
        let mut events = self.net.events()?;
        let asked = self.net.reconcile_now().await?;
        let mut deadline = Instant::now() + COMPARE_TIMEOUT;
        let mut responded = BTreeSet::new();

        while responded.len() < asked {
            match timeout_at(deadline, events.recv()).await {
                Ok(Ok(NetworkEvent::Reconciled { peer, own_rank, .. })) => {
                    responded.insert(peer);
                    if own_rank >= Some(handover.rank) {
                        handover.holders.extend(self.book.members(&[peer].into()));
                        deadline = deadline.min(Instant::now() + COMPARE_GRACE);
                    }
                }
                Ok(Ok(_) | Err(RecvError::Lagged(_))) => {}
                Ok(Err(RecvError::Closed)) => return Err(NetworkStopped),
                Err(_) => break,
            }
        }
        Ok(())
    }
}
