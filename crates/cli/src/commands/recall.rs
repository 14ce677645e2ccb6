//! `recall`: warns the users of an own entry, or gives the all-clear.

use kreisnetz_api::failure::Failure;
use kreisnetz_api::i18n::args;
use kreisnetz_api::{RecallRequest, terminal};

use super::publish;
use crate::handover;
use crate::page_url;
use crate::render::layout::{Fact, facts, message_line};
use crate::render::screen::Screen;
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
    let mut request = RecallRequest {
        slug: page_url::reference(&args.slug)?.unwrap_or(args.slug),
        reason: args.reason,
        versions: args.versions,
        all_clear: args.all_clear,
        shown: None,
        dry_run: session.global.dry_run,
    };
    let client = handover::connect(session).await?;
    if session.needs_confirmation() {
        let preview = RecallRequest {
            dry_run: true,
            ..request.clone()
        };
        let response = client.call(&preview).await?;
        let (planned, screen) = (response.data, session.screen);
        let mut summary = publish::render_plan(&planned, screen) + &render_words(&request, screen);
        for warning in &response.warnings {
            let text = warning.text(screen.language);
            summary.push_str(&message_line(screen, "note-line", &args!["text" => text]));
        }
        session.confirm_plan(&summary, "recall-go-on")?;
        request.shown = Some(planned.shown);
    }
    let mut response = client.call(&request).await?;
    let handover = publish::hand_over(session, client, &mut response).await;
    session.print(&response, |_, screen| {
        publish::render_handover(&response, handover.as_ref(), screen)
            + &render_words(&request, screen)
    })?;
    Ok(0)
}

fn render_words(request: &RecallRequest, screen: &Screen) -> String {
    // Without versions, an all-clear lifts the existing recalls, whichever versions they name.
    let versions = match (request.versions.as_slice(), &request.all_clear) {
        ([], Some(_)) => None,
        ([], None) => Some(screen.language.say("recall-all-versions")),
        (names, _) => Some(names.join(", ")),
    };
    let rows = [
        ("recall-label-versions", versions.as_ref()),
        ("recall-label-reason", request.reason.as_ref()),
        ("recall-label-all-clear", request.all_clear.as_ref()),
    ];
    let rows = (rows.into_iter())
        .filter_map(|(key, text)| Some(Fact::new(screen, key, terminal::line(text?))));
    facts(screen, &rows.collect::<Vec<_>>())
}
