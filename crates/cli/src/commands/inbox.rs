//! `inbox`: lists messages that concern this county, and marks them as read.

use kreisnetz_api::failure::Failure;
use kreisnetz_api::{InboxRequest, ReadRequest};
use kreisnetz_node::service::Reading;

use crate::args::{InboxAction, InboxArgs};
use crate::backend::Backend;
use crate::connect::{node, open};
use crate::render;
use crate::session::Session;

pub(crate) async fn run<B: Backend>(
    session: &mut Session<'_, B>,
    given: InboxArgs,
) -> Result<u8, Failure> {
    session.start("inbox")?;
    let (lang, dry_run) = (session.lang(), session.global.dry_run);
    let answer = match given.action {
        None | Some(InboxAction::List) => open(session).await?.ask(InboxRequest { lang }).await?,
        Some(InboxAction::Read { id }) => {
            node(session)
                .await?
                .read_message(&ReadRequest { id, lang, dry_run })
                .await?
        }
        Some(InboxAction::Clear) => {
            node(session)
                .await?
                .read_message(&ReadRequest {
                    id: "all".to_owned(),
                    lang,
                    dry_run,
                })
                .await?
        }
    };
    session.remember(
        "inbox",
        answer.data.items.iter().map(|item| item.reference.clone()),
    );
    let screen = session.screen;
    session.output.answer(&answer, &session.global.fields, || {
        render::inbox::text(&answer, screen)
    })?;
    Ok(0)
}
