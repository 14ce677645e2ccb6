//! `recall`: warns the users of an own entry, or gives the all-clear.

use kreisnetz_api::ApiResult;
use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::i18n::msg;
use kreisnetz_api::{ApiResponse, PublishData, RecallRequest};

use crate::connect::Node;
use crate::page_url;
use crate::render::screen::Screen;
use crate::session::Session;
use crate::signing::{Dialogue, Outcome, confirm_changes, sign};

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
    let request = RecallRequest {
        slug: page_url::reference(&args.slug)?.unwrap_or(args.slug),
        reason: args.reason,
        versions: args.versions,
        all_clear: args.all_clear,
        // Somebody who is asked reads the warning in the preview first.
        allow_unknown: args.allow_unknown || session.needs_confirmation(),
        ..RecallRequest::default()
    };
    sign(session, async |_, _| Ok((request, Recall))).await?;
    Ok(0)
}

struct Recall;

impl Dialogue<RecallRequest> for Recall {
    /// Asks the user for the versions if the node needs them.
    async fn plan(
        &mut self,
        session: &mut Session<'_>,
        node: &Node,
        request: &mut RecallRequest,
    ) -> ApiResult<PublishData> {
        match node.call(&*request).await {
            Err(failure)
                if failure.code() == ErrorCode::MissingInput && session.is_interactive() =>
            {
                let typed =
                    session.flag_or_prompt(None, "--versions", msg!("recall-which"), |_| Ok(()))?;
                request.versions = vec![typed];
                node.call(&*request).await
            }
            planned => planned,
        }
    }

    fn confirm(
        &self,
        session: &mut Session<'_>,
        planned: &ApiResponse<PublishData>,
    ) -> Result<(), Failure> {
        confirm_changes(session, planned, &msg!("recall-go-on"))
    }

    fn render(&self, data: &PublishData, outcome: &Outcome, screen: &Screen) -> String {
        outcome.render_publication(data, screen)
    }
}
