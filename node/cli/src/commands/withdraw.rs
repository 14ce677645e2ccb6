//! `withdraw`: removes entries from the local catalog after confirmation.

use kreisnetz_api::failure::Failure;
use kreisnetz_api::i18n::msg;
use kreisnetz_api::{WithdrawRequest, choice};
use kreisnetz_entries::vocabulary::WITHDRAW_REASON;

use crate::page_url;
use crate::session::Session;
use crate::signing::{Ask, sign};

#[derive(clap::Parser, Debug)]
#[command(name = "withdraw", alias = "zurueckziehen")]
pub(super) struct WithdrawArgs {
    #[arg(value_name = "SLUG", required_unless_present_any = ["source", "all"])]
    slugs: Vec<String>,
    #[arg(long, conflicts_with_all = ["slugs", "source"])]
    all: bool,
    #[arg(long, value_name = "NAME")]
    source: Option<String>,
    #[arg(long, value_name = "CODE")]
    reason: Option<String>,
}

pub(super) async fn run(session: &mut Session<'_>, args: WithdrawArgs) -> Result<u8, Failure> {
    let reason = args
        .reason
        .ok_or_else(|| choice::missing("--reason", &WITHDRAW_REASON))?;

    let mut slugs = Vec::new();
    if args.all {
        slugs.push("*".to_owned());
    }
    for slug in args.slugs {
        slugs.push(page_url::reference(&slug)?.unwrap_or(slug));
    }

    let request = WithdrawRequest {
        vouch: None,
        slugs,
        source: args.source,
        reason,
        ..WithdrawRequest::default()
    };
    sign(session, async |_, _| {
        Ok((request, Ask(msg!("withdraw-go-on"))))
    })
    .await?;
    Ok(0)
}
