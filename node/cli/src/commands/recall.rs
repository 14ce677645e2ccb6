//! `recall`: warns the users of an own entry, or gives the all-clear.

use kreisnetz_api::RecallRequest;
use kreisnetz_api::failure::Failure;
use kreisnetz_api::i18n::msg;

use crate::page_url;
use crate::session::Session;
use crate::signing::{Ask, sign};

#[derive(clap::Parser, Debug)]
#[command(name = "recall", alias = "rueckruf")]
pub(super) struct RecallArgs {
    #[arg(value_name = "SLUG", required = true)]
    slugs: Vec<String>,
    #[arg(long, value_name = "TEXT")]
    reason: Option<String>,
    #[arg(long, value_name = "VERSION", conflicts_with = "all")]
    before: Option<String>,
    #[arg(long)]
    all: bool,
    #[arg(long, value_name = "TEXT", conflicts_with = "reason")]
    all_clear: Option<String>,
}

pub(super) async fn run(session: &mut Session<'_>, args: RecallArgs) -> Result<u8, Failure> {
    let mut slugs = Vec::new();
    for slug in args.slugs {
        slugs.push(page_url::reference(&slug)?.unwrap_or(slug));
    }
    let request = RecallRequest {
        slugs,
        reason: args.reason,
        before: args.before,
        all: args.all,
        all_clear: args.all_clear,
        ..RecallRequest::default()
    };
    sign(session, async |_, _| {
        Ok((request, Ask(msg!("recall-go-on"))))
    })
    .await?;
    Ok(0)
}
