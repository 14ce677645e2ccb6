//! The `peers` query: the peers known to a running node.

use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::{PeersData, PeersRequest};

use super::{Answered, Context, Question};

impl Question for PeersRequest {
    const PATH: &'static str = "/v1/peers";
    type Data = PeersData;

    fn answer(&self, context: &Context<'_>) -> Answered<PeersData> {
        let Some(node) = context.node else {
            let socket = context.home.socket.display();
            return Err(Failure::new(ErrorCode::NodeNotRunning).with("socket", socket));
        };
        let items = node.peers()?;
        Ok(context.catalogs.answer(PeersData { items }))
    }
}
