//! `publisher`: shows a publisher's identity, heads and contradictions.

use kreisnetz_api::PublisherRequest;
use kreisnetz_api::failure::Failure;
use kreisnetz_node::service::Reading;

use crate::args::{PublisherAction, PublisherArgs};
use crate::backend::Backend;
use crate::connect::open;
use crate::render;
use crate::session::Session;

pub(crate) async fn run<B: Backend>(
    session: &mut Session<'_, B>,
    given: PublisherArgs,
) -> Result<u8, Failure> {
    session.start("publisher")?;
    let PublisherAction::Show { county } = given.action;
    let answer = open(session)
        .await?
        .ask(PublisherRequest { county })
        .await?;
    let screen = session.screen;
    session.output.answer(&answer, &session.global.fields, || {
        render::publisher::text(&answer, screen)
    })?;
    Ok(0)
}
