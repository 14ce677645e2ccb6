//! `recall`: warns the users of an own entry, or gives the all-clear.

use kreisnetz_api::failure::Failure;
use kreisnetz_api::i18n::msg;
use kreisnetz_api::{DoubtfulRelease, RecallRequest};
use kreisnetz_entries::reference::Reference;
use kreisnetz_wording::text::capitalize;

use crate::connect::Node;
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
    sign(session, async |session, node| {
        let request = ask_about_doubts(session, node, request).await?;
        Ok((request, Ask(msg!("recall-go-on"))))
    })
    .await?;
    Ok(0)
}

/// Asks about each release of which only its maker knows whether `--before` should cover it. A script is
/// not asked, because that would delay the recall.
async fn ask_about_doubts(
    session: &mut Session<'_>,
    node: &Node,
    mut request: RecallRequest,
) -> Result<RecallRequest, Failure> {
    if !session.is_interactive() || !session.needs_confirmation() {
        return Ok(request);
    }
    let Some(fix) = request.before.clone() else {
        return Ok(request);
    };
    let preview = RecallRequest {
        dry_run: true,
        ..request.clone()
    };
    let asset = Reference::split(&preview.slugs[0]).name;

    for DoubtfulRelease { label, is_covered } in node.call(&preview).await?.data.doubtful {
        let release = capitalize(&session.say(label.name()));
        let question = if is_covered {
            msg!("recall-is-later-faulty", release, fix)
        } else {
            msg!("recall-is-higher-faulty", release, fix)
        };
        if session.ask(None, question)? {
            request.slugs.push(format!("{asset}@{}", label.pin()));
        } else {
            request.spare.push(label.pin().to_owned());
        }
    }
    Ok(request)
}
