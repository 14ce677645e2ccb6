//! `withdraw`: removes entries from the local catalog after confirmation.

use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::i18n::msg;
use kreisnetz_api::{Leftovers, WarningKind, WithdrawRequest, choice};
use kreisnetz_entries::vocabulary::WITHDRAW_REASON;

use crate::connect::Node;
use crate::page_url;
use crate::render::layout::marked_line;
use crate::render::screen::Mark;
use crate::session::Session;
use crate::signing::{Ask, preview_and_sign};

#[derive(clap::Parser, Debug)]
#[command(name = "withdraw", alias = "zurueckziehen")]
pub(super) struct WithdrawArgs {
    #[arg(value_name = "SLUG", required_unless_present_any = ["source", "all", "pictures"])]
    slugs: Vec<String>,
    #[arg(long, conflicts_with_all = ["slugs", "source"])]
    all: bool,
    #[arg(long, value_name = "NAME")]
    source: Option<String>,
    #[arg(long, value_name = "SLUG")]
    pictures: Vec<String>,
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
        pictures: args.pictures,
        reason,
        ..WithdrawRequest::default()
    };
    let can_ask = session.is_interactive() && session.needs_confirmation();
    let (response, _, outcome) = preview_and_sign(session, async |session, node| {
        let mut request = request;
        if can_ask {
            ask_about_leftovers(session, node, &mut request).await?;
        }
        Ok((request, Ask(msg!("withdraw-go-on"))))
    })
    .await?;

    // A script has not been asked, because that would delay the erasure.
    let rest = match &response.data.leftovers {
        Some(leftovers) if !can_ask && !response.data.dry_run => Some(&leftovers.command),
        _ => None,
    };
    session.print(&response, |response, screen| {
        let mut text = outcome.render_publication(&response.data, screen);
        if let Some(command) = rest {
            let message = msg!("withdraw-rest", command = command.clone());
            text += &marked_line(screen, Mark::Warning, message);
        }
        text
    })?;
    let mut kinds = response.warnings.iter().map(|warning| warning.kind);
    let stays_on_disk =
        !response.data.dry_run && kinds.any(|kind| kind == Some(WarningKind::NotPurged));
    Ok(if rest.is_some() || stays_on_disk {
        ErrorCode::Partial.exit()
    } else {
        0
    })
}

/// Asks whether an erasure should include what else has its files, and the pictures. Only the author knows.
async fn ask_about_leftovers(
    session: &mut Session<'_>,
    node: &Node,
    request: &mut WithdrawRequest,
) -> Result<(), Failure> {
    let preview = async |request: &WithdrawRequest| {
        let request = WithdrawRequest {
            dry_run: true,
            ..request.clone()
        };
        Ok::<_, Failure>(node.call(&request).await?.data.leftovers)
    };

    let mut leftovers = preview(request).await?;
    if let Some(Leftovers { copies, .. }) = &leftovers
        && !copies.is_empty()
    {
        for copy in copies {
            let line = marked_line(session.screen, Mark::Warning, copy.message());
            session.show(&line);
        }
        request.copies = Some(session.ask(None, msg!("withdraw-ask-copies"))?);
        leftovers = preview(request).await?;
    }
    for slug in leftovers.into_iter().flat_map(|left| left.pictures) {
        if session.ask(None, msg!("withdraw-ask-pictures", slug))? {
            request.pictures.push(slug);
        }
    }
    Ok(())
}
