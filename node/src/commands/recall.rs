//! `recall`: warns the users of an own entry, or gives the all-clear.

use kreisnetz_api::RecallRequest;
use kreisnetz_api::failure::Failure;

use super::publish;
use crate::page_url;
use crate::session::Session;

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
}

pub(super) async fn run(session: &mut Session<'_>, args: RecallArgs) -> Result<u8, Failure> {
    let request = RecallRequest {
        slug: page_url::reference(&args.slug)?.unwrap_or(args.slug),
        reason: args.reason,
        versions: args.versions,
        all_clear: args.all_clear,
        ..RecallRequest::default()
    };
    publish::write(session, "recall-go-on", |shown, dry_run| RecallRequest {
        shown,
        dry_run,
        ..request.clone()
    })
    .await
}
