//! `download`: saves the verified files of an entry without adopting it.

use std::path::PathBuf;

use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::i18n::{Args, args, size};
use kreisnetz_api::{AnswerSource, ApiResponse, FetchData, FetchRequest};
use kreisnetz_entries::text::slugify;
use kreisnetz_home::Home;

use crate::asset_files::{export, fetch, is_verified, warnings};
use crate::handover::connect_synced;
use crate::render::layout::{marked_line, message_line, next_hint};
use crate::render::screen::{Mark, Screen};
use crate::session::Session;
use crate::{page_url, row_numbers};

#[derive(clap::Parser, Debug)]
#[command(name = "download", aliases = ["herunterladen", "get"])]
pub(super) struct DownloadArgs {
    #[arg(value_name = "REF")]
    reference: String,
    #[arg(short = 'o', long, alias = "output", value_name = "DIR")]
    to: Option<PathBuf>,
    #[arg(long)]
    despite_recall: bool,
}

pub(super) async fn run(session: &mut Session<'_>, args: DownloadArgs) -> Result<u8, Failure> {
    let request = FetchRequest {
        reference: session.reference(&args.reference)?,
        entry: None,
        despite_recall: args.despite_recall,
        path: None,
        dry_run: session.global.dry_run,
    };

    let node = connect_synced(session).await?;
    let mut fetched = fetch(session, &node, &request).await?;
    if fetched.manifest.is_none() {
        return Err(Failure::new(ErrorCode::NotFound)
            .detail("no_files")
            .hint("no_files")
            .with("ref", &fetched.reference));
    }

    let to = args
        .to
        .unwrap_or_else(|| default_folder(&args.reference, &fetched));
    if !request.dry_run {
        export(session, &node, &fetched, &to).await?;
    }
    fetched.to = Some(to.display().to_string());

    let mut response = ApiResponse::new(fetched, session.output.now, AnswerSource::Node);
    response.warnings = warnings(&response.data);
    let may_adopt = response.warnings.is_empty() && !Home::new(session.home()).is_reader();
    session.print(&response, |_, screen| {
        render(&response.data, may_adopt, screen)
    })?;
    Ok(0)
}

/// Returns `SLUG-VERSION`, without the characters of a version that a path or a shell would interpret.
///
/// The name begins with what the user has `typed`. Otherwise the node could choose one such as `bin`.
fn default_folder(typed: &str, fetched: &FetchData) -> PathBuf {
    let in_url = page_url::reference(typed).unwrap_or_default();
    let mut parts = vec![slug_in(in_url.as_deref().unwrap_or(typed))];
    // The same number stands for another entry in the next list.
    if row_numbers::parse_row_number(typed).is_some() {
        parts.push(slug_in(&fetched.reference));
    }
    if let Some(version) = &fetched.version {
        let is_special = |c: char| !c.is_ascii_alphanumeric() && c != '.';
        parts.push(version.as_untrusted().replace(is_special, "-"));
    }
    parts.join("-").into()
}

fn slug_in(reference: &str) -> String {
    let entry = reference.split(['@', '#']).next().unwrap_or_default();
    let slug = entry.rsplit('/').map(slugify).find(|slug| !slug.is_empty());
    slug.unwrap_or_else(|| "download".to_owned())
}

fn render(data: &FetchData, may_adopt: bool, screen: &Screen) -> String {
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

    if !is_verified(data) {
        return marked_line(screen, Mark::Warning, "adopt-saved", &msg_args);
    }
    let done = marked_line(screen, Mark::Success, "download-done", &msg_args);
    if !may_adopt {
        return done;
    }
    done + &next_hint(screen, "download-next", &args!["ref" => &data.reference])
}
