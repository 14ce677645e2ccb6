//! `peers`: lists known peers, or dials one.

use kreisnetz_api::failure::Failure;
use kreisnetz_api::{DialRequest, PeersRequest};
use kreisnetz_node::service::Reading;

use crate::args::{PeersAction, PeersArgs};
use crate::backend::Backend;
use crate::connect::node;
use crate::render;
use crate::session::Session;

pub(crate) async fn run<B: Backend>(
    session: &mut Session<'_, B>,
    given: PeersArgs,
) -> Result<u8, Failure> {
    session.start("peers")?;
    let client = node(session).await?;
    let answer = match given.action {
        None | Some(PeersAction::List) => client.ask(PeersRequest::default()).await?,
        Some(PeersAction::Dial { address }) => client.dial(&DialRequest { address }).await?,
    };
    let screen = session.screen;
    session.output.answer(&answer, &session.global.fields, || {
        render::peers::text(&answer, screen)
    })?;
    Ok(0)
}
