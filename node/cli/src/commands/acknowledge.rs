//! `acknowledge`: clears the alarm that is raised when another machine signs a head for this
//! publisher.

use kreisnetz_api::failure::Failure;
use kreisnetz_api::i18n::msg;
use kreisnetz_api::{AcknowledgeData, AcknowledgeRequest, ApiResult, ForeignHeads};
use kreisnetz_authoring::acknowledge_stopped;
use kreisnetz_home::Home;

use super::status::foreign_heads;
use crate::render::layout::{marked_line, message_line};
use crate::render::screen::{Mark, Screen};
use crate::session::Session;

#[derive(clap::Parser, Debug)]
#[command(name = "acknowledge", alias = "bestaetigen")]
pub(super) struct AcknowledgeArgs {}

/// Asks the user to acknowledge the heads that another machine signed with our key.
/// Versions that arrive during the prompt are not acknowledged.
pub(super) async fn run(session: &mut Session<'_>, _: AcknowledgeArgs) -> Result<u8, Failure> {
    let mut count = None;
    if session.needs_confirmation() {
        let heads = send(session, None, true).await?.data.foreign_heads;
        if heads.count > 0 {
            session.confirm_plan(
                &render_plan(&heads, session.screen),
                msg!("acknowledge-go-on"),
            )?;
        }
        count = Some(heads.count);
    }

    let response = send(session, count, session.global.dry_run).await?;
    session.print(&response, |response, screen| render(&response.data, screen))?;
    Ok(0)
}

async fn send(
    session: &Session<'_>,
    count: Option<u64>,
    dry_run: bool,
) -> ApiResult<AcknowledgeData> {
    let request = AcknowledgeRequest { count, dry_run };
    let client = session.client();
    if client.is_running().await {
        return client.call(&request).await;
    }

    let now = session.loaded.clock()?.now();
    acknowledge_stopped(&Home::new(session.home()), request, now)
}

/// Renders the heads that the user is asked to acknowledge.
fn render_plan(heads: &ForeignHeads, screen: &Screen) -> String {
    let warning = marked_line(screen, Mark::Warning, msg!("acknowledge-plan"));
    foreign_heads(heads, screen) + &warning
}

/// Renders the result, or the plan for a dry run.
fn render(data: &AcknowledgeData, screen: &Screen) -> String {
    let heads = &data.foreign_heads;
    if heads.count == 0 {
        message_line(screen, msg!("acknowledge-nothing"))
    } else if data.dry_run {
        render_plan(heads, screen)
    } else {
        let done = marked_line(screen, Mark::Success, msg!("acknowledge-done"));
        foreign_heads(heads, screen) + &done
    }
}
