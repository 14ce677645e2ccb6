//! `pending`: lists publishers that are not yet members, or sets the local policy for one.

use kreisnetz_api::failure::Failure;
use kreisnetz_api::{PendingRequest, TrustRequest};
use kreisnetz_node::service::Reading;

use crate::args::{PendingAction, PendingArgs};
use crate::backend::Backend;
use crate::commands::trust;
use crate::connect::{node, open};
use crate::render;
use crate::session::Session;

pub(crate) async fn run<B: Backend>(
    session: &mut Session<'_, B>,
    given: PendingArgs,
) -> Result<u8, Failure> {
    let decided = match given.action {
        None | Some(PendingAction::List) => None,
        Some(PendingAction::Accept { county }) => Some((county, "allow")),
        Some(PendingAction::Ignore { county }) => Some((county, "ignore")),
        Some(PendingAction::Later { county }) => Some((county, "later")),
    };
    if let Some((county, rule)) = decided {
        let request = TrustRequest {
            county,
            rule: Some(rule.to_owned()),
            dry_run: session.global.dry_run,
        };
        let answer = node(session).await?.set_trust(&request).await?;
        return trust::print(session, &answer);
    }
    session.start("pending")?;
    let answer = open(session)
        .await?
        .ask(PendingRequest { all: given.all })
        .await?;
    let screen = session.screen;
    session.output.answer(&answer, &session.global.fields, || {
        render::admission::pending(&answer, screen)
    })?;
    Ok(0)
}
