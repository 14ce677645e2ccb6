//! `leave`: signs the catalog for the last time under a new key, hands it over, and destroys the key.

use std::path::PathBuf;

use kreisnetz_api::failure::{Failure, failure};
use kreisnetz_api::i18n::msg;
use kreisnetz_api::{ApiResponse, RecoverData};
use kreisnetz_home::Home;
use kreisnetz_lifecycle::recover::{self, RecoverRequest};

use super::recover::{AnswerArgs, Questions, drop_root_with_sheets, render_preview};
use crate::handover;
use crate::invocation::{Invocation, block_on};
use crate::render::layout::{marked_line, message_line};
use crate::render::screen::Mark;
use crate::session::Session;

#[derive(clap::Parser, Debug)]
#[command(name = "leave", alias = "austreten")]
pub(super) struct LeaveArgs {
    #[arg(long, value_name = "FILE")]
    sheet: Vec<PathBuf>,
    #[command(flatten)]
    answers: AnswerArgs,
}

pub(super) fn main(mut invocation: Invocation<'_, '_>, args: LeaveArgs) -> Result<u8, Failure> {
    drop_root_with_sheets(&invocation, &args.sheet)?;
    invocation.with_session(|session| run(session, args))
}

fn run(session: &mut Session<'_>, args: LeaveArgs) -> Result<u8, Failure> {
    let loaded = session.loaded;
    let home = Home::new(session.home());
    home.require_publisher()?;

    let request = RecoverRequest {
        leave: true,
        ..args.answers.into_request(session, &args.sheet)?
    };
    let mut response = recover::run(
        loaded,
        request,
        &mut Questions::new(session),
        loaded.clock()?,
    )?;
    response.data.next.clear();

    if response.data.dry_run {
        session.print(&response, |response, screen| {
            render_preview(&response.data, screen) + &message_line(screen, msg!("nothing-written"))
        })?;
        return Ok(0);
    }
    block_on(finish(session, &home, &response))
}

/// Hands the last catalog over, and then destroys the keys.
async fn finish(
    session: &mut Session<'_>,
    home: &Home,
    response: &ApiResponse<RecoverData>,
) -> Result<u8, Failure> {
    let node = handover::connect(session).await?;
    let handover = handover::run(session, &node).await;
    let is_complete = match &handover {
        Some(handover) => handover.is_complete(),
        // An embedded node skips the handover only if the network has no other member.
        None => node.is_embedded(),
    };
    node.stop()?;
    if !is_complete {
        return Err(failure!("error-timeout-leave").hint(msg!("hint-timeout-leave")));
    }

    home.remove_keys()?;
    session.print(response, |_, screen| {
        let held = handover.map(|handover| handover.render(screen));
        held.unwrap_or_default() + &marked_line(screen, Mark::Success, msg!("leave-done"))
    })?;
    Ok(0)
}
