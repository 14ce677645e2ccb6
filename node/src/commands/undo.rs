//! `undo`: reverts the last publication, such as an import or a withdrawal.

use kreisnetz_api::UndoRequest;
use kreisnetz_api::failure::Failure;
use kreisnetz_api::i18n::msg;

use super::publish;
use crate::session::Session;

#[derive(clap::Parser, Debug)]
#[command(name = "undo", alias = "rueckgaengig")]
pub(super) struct UndoArgs {}

pub(super) async fn run(session: &mut Session<'_>, _: UndoArgs) -> Result<u8, Failure> {
    publish::write(session, msg!("publish-go-on"), |shown, dry_run| {
        UndoRequest { shown, dry_run }
    })
    .await
}
