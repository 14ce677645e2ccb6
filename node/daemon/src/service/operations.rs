//! Handlers for the inbox, peers and the process itself.

use kreisnetz_address::Contact;
use kreisnetz_api::endpoint::{Json, Method};
use kreisnetz_api::failure::{Failure, failure};
use kreisnetz_api::{
    AliveRequest, AnswerSource, ApiResponse, ApiResult, DialRequest, InboxData, InboxRequest,
    Moment, OpenApiRequest, PeersData, PeersRequest, ReachData, ReachRequest, ReadRequest,
    VersionData, VersionRequest, openapi,
};
use kreisnetz_query::{QueryView, READ_IDS_KEY};

use super::{Handler, Node, dial_back, stopping};
use crate::network_memory;

impl Handler for VersionRequest {
    async fn handle(self, _node: &Node) -> ApiResult<VersionData> {
        Ok(ApiResponse::new(
            VersionData::current(),
            Moment::now(),
            AnswerSource::Node,
        ))
    }
}

impl Handler for AliveRequest {
    async fn handle(self, node: &Node) -> ApiResult<VersionData> {
        let mut passed = node.check_passed.subscribe();
        node.check_requested.notify_one();
        tokio::select! {
            _ = passed.changed() => Ok(node.respond(VersionData::current())),
            () = node.supervisor.stopping() => {
                Err(failure!("error-node_starting-stopping"))
            }
        }
    }
}

impl Handler for OpenApiRequest {
    async fn handle(self, _node: &Node) -> Result<Json, Failure> {
        Ok(openapi::json(&[Method::Get, Method::Post]))
    }
}

impl Handler for ReadRequest {
    async fn handle(self, node: &Node) -> ApiResult<InboxData> {
        if !self.dry_run {
            let id = self.id.clone();
            node.mark_read(move |view| view.read_ids_after(&id)).await?;
        }
        node.query(InboxRequest { lang: self.lang }).await
    }
}

impl Node {
    /// Stores the result of `ids` as the list of all read messages.
    pub(super) async fn mark_read(
        &self,
        ids: impl FnOnce(&QueryView) -> Result<Vec<String>, Failure> + Send + 'static,
    ) -> Result<(), Failure> {
        let ids = self.read(ids).await?;
        let bytes = serde_json::to_vec(&ids).map_err(Failure::internal)?;
        self.storage.put_record(READ_IDS_KEY, bytes).await
    }
}

impl Handler for DialRequest {
    async fn handle(self, node: &Node) -> ApiResult<PeersData> {
        let invalid = |reason: String| failure!("error-usage-address", address = %self.address, why = %reason);
        let contact = Contact::parse(&self.address).map_err(|error| invalid(error.to_string()))?;
        node.net
            .dial(contact)
            .await
            .map_err(stopping)?
            .map_err(|failure| invalid(failure.to_string()))?;
        network_memory::write(&node.storage, &node.net.memory().await.map_err(stopping)?).await;
        node.query(PeersRequest::default()).await
    }
}

impl Handler for ReachRequest {
    async fn handle(self, node: &Node) -> ApiResult<ReachData> {
        let data = dial_back::test_reachability(&node.net)
            .await
            .map_err(stopping)?;
        Ok(node.respond(data))
    }
}
