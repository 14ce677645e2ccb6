//! Handlers that change who is a member: the charter and the local policy.

use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::{
    ApiResult, CharterData, CharterOperation, Publisher, SetTrustRequest, TrustData, TrustRequest,
};
use kreisnetz_catalog::CHAIN_BYTES_MAX;
use kreisnetz_catalog::admission::Register;
use kreisnetz_home::policy::{self, Decision};
use kreisnetz_identity::PublisherId;

use super::{BODY_BYTES_MAX, Handler, Node};

impl Handler for CharterOperation {
    /// Maximum size of the request body. It fits a hex-encoded charter file and the other fields.
    const BODY_BYTES_MAX: usize = 2 * CHAIN_BYTES_MAX + BODY_BYTES_MAX;

    async fn handle(self, node: &Node) -> ApiResult<CharterData> {
        let (response, update) = node.read(move |catalogs| catalogs.charter(&self)).await?;
        if let Some(update) = update {
            node.storage.update_charter(update).await?;
            // Whoever connects next must be offered the new charter.
            node.forward().await?;
        }
        Ok(response)
    }
}

impl Handler for SetTrustRequest {
    async fn handle(self, node: &Node) -> ApiResult<TrustData> {
        let decision = policy::parse_decision(self.rule.as_deref())?;
        let query = TrustRequest {
            county: self.county,
        };
        let before = node.query(query.clone()).await?;
        let id: PublisherId = before
            .data
            .publisher
            .id
            .parse()
            .map_err(|_| Failure::internal("invalid publisher id"))?;
        if id == node.store_view.membership().own {
            return Err(Failure::new(ErrorCode::Usage).detail("vouch_self"));
        }

        let mut lapsing = lapsing_members(node, id, decision).await?;
        lapsing.retain(|other| other.id != before.data.publisher.id);

        let mut response = if self.dry_run {
            let mut preview = before.clone();
            decision.preview(&mut preview.data);
            preview
        } else {
            apply_decision(node, id, decision).await?;
            node.query(query).await?
        };
        response.data.dry_run = self.dry_run;
        response.data.decided = self.rule;
        response.data.lapsing = lapsing;
        response.data.undo = policy::undo_command(&before.data);
        Ok(response)
    }
}

/// Returns the publishers that would lose their membership through a decision about `id`.
async fn lapsing_members(
    node: &Node,
    id: PublisherId,
    decision: Decision,
) -> Result<Vec<Publisher>, Failure> {
    let path = policy::path(&node.home);
    let view = node.store_view.clone();
    let lapsing = tokio::task::spawn_blocking(move || {
        let (policy, _) = policy::plan(&path, id, decision)?;
        let change = |register: &mut Register| register.set_policy(policy);
        Ok::<_, Failure>(view.membership().lapsing(&view.derived(), change))
    });
    lapsing.await.map_err(Failure::internal)?
}

/// Writes a decision about `id` to the policy file, and recomputes the membership.
async fn apply_decision(node: &Node, id: PublisherId, decision: Decision) -> Result<(), Failure> {
    let path = policy::path(&node.home);
    let storage = node.storage.clone();
    // Run in a separate task: a client disconnect cancels this future, but once the policy is
    // written, it must also be applied.
    let applying = tokio::spawn(async move {
        let decide = move || policy::decide(&path, id, decision);
        let policy = tokio::task::spawn_blocking(decide).await;
        storage.admit(policy.map_err(Failure::internal)??).await
    });
    applying.await.map_err(Failure::internal)??;
    Ok(())
}
