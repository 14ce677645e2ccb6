//! `undo`: reverts the last publication, such as an import or a withdrawal.

use kreisnetz_api::UndoRequest;
use kreisnetz_api::failure::Failure;
use kreisnetz_api::i18n::msg;

use crate::session::Session;
use crate::signing::{Ask, sign};

#[derive(clap::Parser, Debug)]
#[command(name = "undo", alias = "rueckgaengig")]
pub(super) struct UndoArgs {}

pub(super) async fn run(session: &mut Session<'_>, _: UndoArgs) -> Result<u8, Failure> {
    sign(session, async |_, _| {
        Ok((UndoRequest::default(), Ask(msg!("publish-go-on"))))
    })
    .await?;
    Ok(0)
}
