//! `recall`: warns the users of an own entry, or gives the all-clear.

use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::i18n::msg;
use kreisnetz_api::{ApiResponse, PublishData, RecallRequest};

use super::publish;
use crate::client::Client;
use crate::session::Session;
use crate::{handover, page_url};

#[derive(clap::Parser, Debug)]
#[command(name = "recall", alias = "rueckruf")]
pub(super) struct RecallArgs {
    #[arg(value_name = "SLUG")]
    slug: String,
    #[arg(long, value_name = "TEXT")]
    reason: Option<String>,
    #[arg(long, value_name = "LIST", value_delimiter = ',')]
    versions: Vec<String>,
    #[arg(long, value_name = "TEXT", conflicts_with = "reason")]
    all_clear: Option<String>,
    #[arg(long, requires = "versions")]
    allow_unknown: bool,
}

pub(super) async fn run(session: &mut Session<'_>, args: RecallArgs) -> Result<u8, Failure> {
    let mut request = RecallRequest {
        slug: page_url::reference(&args.slug)?.unwrap_or(args.slug),
        reason: args.reason,
        versions: args.versions,
        all_clear: args.all_clear,
        // Somebody who is asked reads the warning in the preview first.
        allow_unknown: args.allow_unknown || session.needs_confirmation(),
        ..RecallRequest::default()
    };
    let node = handover::connect(session).await?;
    if session.needs_confirmation() {
        let planned = plan(session, &node, &mut request).await?;
        request.shown = Some(publish::confirm(session, planned, msg!("recall-go-on"))?);
    }

    request.dry_run = session.global.dry_run;
    let response = node.call(&request).await?;
    publish::finish(session, node, response, "").await?;
    Ok(0)
}

/// Asks the node what `request` would change, and the user for the versions if the node needs them.
async fn plan(
    session: &mut Session<'_>,
    client: &Client,
    request: &mut RecallRequest,
) -> Result<ApiResponse<PublishData>, Failure> {
    request.dry_run = true;
    match client.call(&*request).await {
        Err(failure) if failure.code() == ErrorCode::MissingInput && session.is_interactive() => {
            let typed =
                session.flag_or_prompt(None, "--versions", msg!("recall-which"), |_| Ok(()))?;
            request.versions = vec![typed];
            client.call(&*request).await
        }
        planned => planned,
    }
}
