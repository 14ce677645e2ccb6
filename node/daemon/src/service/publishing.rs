//! Handlers that change the county's own catalog.

use kreisnetz_api::failure::failure;
use kreisnetz_api::i18n::msg;
use kreisnetz_api::{
    AcknowledgeData, AcknowledgeRequest, AdoptData, AdoptRequest, ApiResult, AssetDrafts,
    AssetDraftsRequest, PublishData, PublishRequest, RecallRequest, VouchData, VouchRequest,
    WithdrawRequest,
};
use kreisnetz_api::{DraftRequest, DraftText, LatestRequest, SyncRequest, UndoRequest};
use kreisnetz_catalog::CATALOG_BYTES_MAX;
use kreisnetz_entries::vocabulary::Stage;

use super::{Handler, Node, publish_from};

impl Handler for PublishRequest {
    /// Maximum size of the request body. Large enough for the drafts of a full catalog.
    const BODY_BYTES_MAX: usize = 4 * CATALOG_BYTES_MAX as usize;

    async fn handle(self, node: &Node) -> ApiResult<PublishData> {
        node.home.require_publisher()?;
        let Some(from) = self.from.clone() else {
            return node.authoring.publish(self).await;
        };
        publish_from::run(node, from, self).await
    }
}

impl Handler for DraftRequest {
    async fn handle(self, node: &Node) -> ApiResult<DraftText> {
        node.home.require_publisher()?;
        node.authoring.draft(self).await
    }
}

impl Handler for AssetDraftsRequest {
    async fn handle(self, node: &Node) -> ApiResult<AssetDrafts> {
        node.home.require_publisher()?;
        node.authoring.asset_drafts().await
    }
}

impl Handler for LatestRequest {
    async fn handle(self, node: &Node) -> ApiResult<PublishData> {
        node.home.require_publisher()?;
        node.authoring.make_latest(self).await
    }
}

impl Handler for UndoRequest {
    async fn handle(self, node: &Node) -> ApiResult<PublishData> {
        node.home.require_publisher()?;
        node.authoring.undo(self).await
    }
}

impl Handler for WithdrawRequest {
    async fn handle(self, node: &Node) -> ApiResult<PublishData> {
        node.home.require_publisher()?;
        // Vouches that have not arrived here may have admitted the county, which would lose its
        // membership with ours. Waiting costs nothing, as a withdrawal acts only once it is passed on.
        if self.vouch.is_some() && !self.dry_run {
            SyncRequest {}.handle(node).await.map_err(|failure| {
                failure!("error-timeout-vouch", why = failure.message())
                    .with_hints(failure.hints().to_vec())
            })?;
        }
        let response = node.authoring.withdraw(self).await?;
        node.erase_copies().await;
        Ok(response)
    }
}

impl Handler for RecallRequest {
    async fn handle(self, node: &Node) -> ApiResult<PublishData> {
        node.home.require_publisher()?;
        node.authoring.recall(self).await
    }
}

impl Handler for AcknowledgeRequest {
    async fn handle(self, node: &Node) -> ApiResult<AcknowledgeData> {
        node.home.require_publisher()?;
        node.authoring.acknowledge(self).await
    }
}

impl Handler for AdoptRequest {
    async fn handle(self, node: &Node) -> ApiResult<AdoptData> {
        node.home.require_publisher()?;
        let dry_run = self.dry_run;
        let mut response = node.authoring.adopt(self).await?;
        // Nobody recalls an outside product.
        let expects_recalls =
            response.data.product.is_none() && response.data.stage != Stage::Ended;
        if expects_recalls && !dry_run && node.is_out_of_touch().await? {
            response.data.out_of_touch = true;
            let message = msg!("warning-no_contact", where = response.data.reference);
            response = response.warn(message);
        }
        if expects_recalls && node.lacks_mail() {
            return Ok(response.warn(msg!("warning-no_mail")));
        }
        Ok(response)
    }
}

impl Handler for VouchRequest {
    async fn handle(self, node: &Node) -> ApiResult<VouchData> {
        node.home.require_publisher()?;
        if let Some(inception) = &self.identity {
            node.add_identity(inception).await?;
        }
        node.look_up(&self.county).await;
        node.authoring.vouch(self).await
    }
}
