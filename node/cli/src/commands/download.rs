//! `download`: saves the verified files of an entry without adopting it.

use std::path::PathBuf;

use kreisnetz_api::failure::{Failure, failure};
use kreisnetz_api::i18n::{Value, msg};
use kreisnetz_api::{
    AnswerSource, ApiResponse, FetchData, FetchRequest, OwnUse, ReleaseInfo, ReleaseState, ShowData,
};
use kreisnetz_entries::reference::Reference;
use kreisnetz_entries::text::slugify;
use kreisnetz_wording::text::{join_nonempty, line};

use crate::asset_files::{
    all_warnings, exit_code, export, fetch, first_steps, is_verified, planned_fetch, show_saved,
    warnings,
};
use crate::handover::connect_for_files;
use crate::render::layout::{command, marked_line, message_line};
use crate::render::page::Page;
use crate::render::screen::{Mark, Screen};
use crate::session::Session;
use crate::{page_url, row_numbers, update};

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
        manifest: None,
        despite_recall: args.despite_recall,
        path: None,
        is_tentative: false,
        dry_run: session.global.dry_run,
    };

    let node = connect_for_files(session).await?;
    let mut fetched = fetch(session, &node, &request).await?;
    if fetched.manifest.is_none() {
        return Err(
            failure!("error-not_found-no_files", ref = %fetched.reference)
                .hint(msg!("hint-not_found-no_files", ref = %fetched.reference)),
        );
    }

    let to = args
        .to
        .unwrap_or_else(|| default_folder(&args.reference, &fetched));
    if !request.dry_run {
        export(session, &node, &fetched, &to).await?;
    }
    fetched.to = Some(to.display().to_string());

    let mut response = ApiResponse::new(fetched, session.output.now, AnswerSource::Node);
    response.warnings = all_warnings(&response.data);
    let data = &response.data;
    let page = if data.dry_run {
        render_plan(data, session.screen).into()
    } else {
        let shown = show_saved(session, &node, data).await;
        render(data, shown.as_ref(), session)
    };
    session.print_page("download", &response, page)?;
    Ok(exit_code(response.data.out_of_touch))
}

/// Whether the `saved` release is the one on offer, and nothing speaks against using it.
fn is_adoptable(saved: &FetchData, shown: &ShowData) -> bool {
    let mut releases = shown.releases.iter();
    let listed = releases.find(|release| release.label == saved.release);
    let is_offered = listed.is_none_or(|release| release.state == ReleaseState::Offered);
    shown.entry.is_offered() && is_offered && warnings(saved).is_empty()
}

/// Returns `SLUG-VERSION` or `SLUG-DATE`.
///
/// The name begins with what the user has `typed`. Otherwise the node could choose one such as `bin`.
fn default_folder(typed: &str, fetched: &FetchData) -> PathBuf {
    let in_url = page_url::reference(typed).unwrap_or_default();
    let mut parts = vec![slug_in(in_url.as_deref().unwrap_or(typed))];
    // The same number stands for another entry in the next list.
    if row_numbers::parse_row_number(typed).is_some() {
        parts.push(fetched.reference.slug().to_string());
    }
    fetched.release.folder_name(&parts.join("-")).into()
}

fn slug_in(reference: &str) -> String {
    let slug = slugify(Reference::split(reference.trim_end_matches('/')).slug);
    if slug.is_empty() {
        "download".to_owned()
    } else {
        slug
    }
}

fn render_plan(data: &FetchData, screen: &Screen) -> String {
    let plan = planned_fetch(
        &data.files,
        data.total_bytes,
        data.fetched_bytes,
        &data.holders,
    );
    message_line(screen, plan) + &message_line(screen, msg!("nothing-written"))
}

fn render(data: &FetchData, shown: Option<&ShowData>, session: &Session<'_>) -> Page {
    let screen = session.screen;
    let reference = &data.reference;
    let to = data.to.as_deref().unwrap_or_default();
    if !is_verified(data) {
        return marked_line(screen, Mark::Warning, msg!("adopt-saved", to)).into();
    }

    let (title, signer) = match shown {
        Some(shown) => (line(&shown.entry.title), line(&shown.entry.publisher.name)),
        None => (
            reference.slug().to_string(),
            reference.publisher().to_owned(),
        ),
    };
    let version = data.release.version.as_ref().map(line);
    let done = msg!(
        "download-done",
        title = join_nonempty([Some(title), version], " "),
        name = signer,
        count = data.files.len(),
        size = Value::size(data.total_bytes),
        to
    );
    let mut text = marked_line(screen, Mark::Success, done);

    text += &first_steps(&data.files, shown, to, screen);

    // A reader cannot report a use.
    let adoptable = shown.filter(|shown| !session.output.is_reader && is_adoptable(data, shown));
    if let Some(shown) = adoptable
        && shown.own_use == OwnUse::Outdated
    {
        let saved = data.release.release_id.as_deref();
        text += &update::render_notes(&ReleaseInfo::since_adopted(&shown.releases, saved), screen);
    }
    let mut unresolved = shown.iter().flat_map(|shown| &shown.unresolved);
    if unresolved.any(|item| item.reference == data.reference) {
        text += &marked_line(screen, Mark::Warning, msg!("download-install"));
        text += &format!(
            "  {}",
            command(screen, msg!("download-resolve", ref = reference))
        );
    }

    let next = match adoptable.map(|shown| shown.own_use) {
        Some(OwnUse::Outdated) => screen.say(msg!("download-next-update", ref = reference)),
        Some(OwnUse::None) => screen.say(msg!("download-next", ref = reference)),
        Some(OwnUse::Current) | None => String::new(),
    };
    Page::from(text).with_footer(String::new(), next)
}
