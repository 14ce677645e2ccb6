//! `invite`: prints an invitation for `connect`.

use kreisnetz_api::InvitationRequest;
use kreisnetz_api::failure::Failure;
use kreisnetz_api::i18n::msg;

use crate::connect;
use crate::session::Session;

#[derive(clap::Parser, Debug)]
#[command(name = "invite", alias = "einladen")]
pub(super) struct InviteArgs {}

pub(super) async fn run(session: &mut Session<'_>, _: InviteArgs) -> Result<u8, Failure> {
    let backend = connect::open(session).await?;
    let response = backend.call(&InvitationRequest {}).await?;
    let data = &response.data;
    if session.global.json {
        session.print(&response, |_, _| String::new())?;
        return Ok(0);
    }
    // Unlike other output, the line is never wrapped.
    session
        .output
        .content(&response, &format!("{}\n", data.invitation))?;
    let note = session.say(msg!("invite-note", network = data.network));
    session.output.note(&note);
    Ok(0)
}
