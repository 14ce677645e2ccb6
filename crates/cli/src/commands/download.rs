//! `download`: saves the verified files of an entry without adopting it.

use std::path::PathBuf;

use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::i18n::{Args, args, size};
use kreisnetz_api::{AnswerSource, ApiResponse, FetchData, FetchRequest};
use kreisnetz_home::Home;

use crate::asset_files::{export, fetch, recall_warnings};
use crate::handover::connect_synced;
use crate::render::layout::{marked_line, message_line, next_hint};
use crate::render::screen::{Mark, Screen};
use crate::session::Session;

#[derive(clap::Parser, Debug)]
#[command(name = "download", aliases = ["herunterladen", "get"])]
pub(super) struct DownloadArgs {
    #[arg(value_name = "REF")]
    reference: String,
    #[arg(short = 'o', long, alias = "output", value_name = "DIR")]
    to: Option<PathBuf>,
}

pub(super) async fn run(session: &mut Session<'_>, args: DownloadArgs) -> Result<u8, Failure> {
    let request = FetchRequest {
        reference: session.reference(&args.reference)?,
        entry: None,
        path: None,
        dry_run: session.global.dry_run,
    };

    let node = connect_synced(session).await?;
    let site = &session.loaded.config.network.site;
    let mut fetched =
        fetch(session, &node, &request)
            .await
            .map_err(|failure| match failure.code() {
                ErrorCode::NoHolder if !site.is_empty() => failure.hint("site").with("url", site),
                _ => failure,
            })?;
    if fetched.manifest.is_none() {
        return Err(Failure::new(ErrorCode::NotFound)
            .detail("no_files")
            .hint("no_files")
            .with("ref", &fetched.reference));
    }

    // A slug consists of letters, digits and hyphens, so it cannot leave the current folder.
    let slug = fetched.reference.rsplit('/').next().unwrap_or_default();
    let to = args.to.unwrap_or_else(|| slug.into());
    if !request.dry_run {
        export(session, &node, &fetched, &to).await?;
    }
    fetched.to = Some(to.display().to_string());

    let mut response = ApiResponse::new(fetched, session.output.now, AnswerSource::Node);
    response.warnings = recall_warnings(session, &node, &response.data.reference).await;
    let is_reader = Home::new(session.home()).is_reader();
    session.print(&response, |_, screen| {
        render(&response.data, is_reader, screen)
    })?;
    Ok(0)
}

fn render(data: &FetchData, is_reader: bool, screen: &Screen) -> String {
    let mut msg_args = args![
        "count" => data.files.len(),
        "size" => size(screen.language, data.total_bytes),
        "to" => data.to.as_deref().unwrap_or_default(),
    ];
    if data.dry_run {
        let holders: Vec<_> = data
            .holders
            .iter()
            .map(|holder| holder.slug.as_str())
            .collect();
        msg_args.set("missing", size(screen.language, data.fetched_bytes));
        msg_args.set("holders", holders.join(", "));
        let key = if data.fetched_bytes == 0 {
            "adopt-would-held"
        } else {
            "adopt-would-fetch"
        };
        return message_line(screen, key, &msg_args)
            + &message_line(screen, "nothing-written", &Args::default());
    }

    let done = marked_line(screen, Mark::Success, "download-done", &msg_args);
    if is_reader {
        return done;
    }
    done + &next_hint(screen, "download-next", &args!["ref" => &data.reference])
}
