//! The `peers` query: the peers known to a running node.

use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::{ApiResult, PeersData, PeersRequest};

use super::{Context, Query};

impl Query for PeersRequest {
    fn run(&self, context: &Context<'_>) -> ApiResult<PeersData> {
        let Some(node) = context.node else {
            let socket = context.home.socket.display();
            return Err(Failure::new(ErrorCode::NodeNotRunning).with("socket", socket));
        };
        let items = node.peers()?;
        Ok(context.catalogs.respond(PeersData { items }))
    }
}
