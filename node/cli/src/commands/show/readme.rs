//! The README of an entry: its first lines in the view, and all of it with `--readme`.

use std::io::Read;

use kreisnetz_api::failure::{Failure, failure};
use kreisnetz_api::i18n::msg;
use kreisnetz_api::{ApiResponse, FetchRequest, FileRequest, Readme, ShowData};
use kreisnetz_entries::encoding::decode_lossy;
use kreisnetz_home::blocking::spawn_blocking;
use unicode_width::UnicodeWidthStr;

use super::file::spool;
use crate::asset_files::{self, fetch};
use crate::handover::connect_synced;
use crate::render::layout::command;
use crate::render::markdown;
use crate::render::screen::Screen;
use crate::session::Session;

const EXCERPT_LINES: usize = 15;
const EXCERPT_COLUMNS_MAX: usize = 120;
const QUOTE: &str = "> ";

/// Maximum size of a README that is printed. All of it is held in memory.
const BYTES_MAX: u64 = 4 * 1024 * 1024;

/// Renders the first lines of the README, and how to get the rest. Empty if there is none.
pub(super) fn excerpt(data: &ShowData, screen: &Screen) -> String {
    let hint = command(screen, msg!("view-readme", ref = data.pinned_reference()));
    let Some(readme) = &data.readme else {
        let can_be_fetched = data.readme_path().is_some() && data.can_download();
        return if can_be_fetched { hint } else { String::new() };
    };

    let (mut text, is_cut) = quote(readme, screen.columns());
    if is_cut {
        text += &hint;
    }
    text
}

/// Returns the first lines of `readme` at a width of `columns`, and whether there are more. They are
/// marked as a quotation, so that they cannot pass for the facts above them.
fn quote(readme: &Readme, columns: usize) -> (String, bool) {
    let width = columns.min(EXCERPT_COLUMNS_MAX).saturating_sub(QUOTE.len());
    // The width of a tab is unknown.
    let all: Vec<String> = lines(readme, width)
        .iter()
        .map(|line| line.replace('\t', "    "))
        .collect();
    // The terminal would continue a longer line without the mark.
    let fitting = all.iter().take_while(|line| line.width() <= width);

    let mut quoted = String::new();
    for line in fitting.take(EXCERPT_LINES) {
        quoted += format!("{QUOTE}{line}").trim_end();
        quoted.push('\n');
    }
    let is_cut = quoted.lines().count() < all.len();
    (quoted, is_cut)
}

fn lines(readme: &Readme, columns: usize) -> Vec<String> {
    markdown::lines(
        readme.path.as_untrusted(),
        readme.text.as_untrusted(),
        columns,
    )
}

/// Prints the whole README, and fetches it first if `response` lacks it.
pub(super) async fn print(
    session: &mut Session<'_>,
    mut response: ApiResponse<ShowData>,
    despite_recall: bool,
) -> Result<u8, Failure> {
    let readme = match response.data.readme.take() {
        Some(held) => held,
        None => load(session, &response.data.pinned_reference(), despite_recall).await?,
    };
    let text = lines(&readme, session.screen.columns()).join("\n");
    response.data.readme = Some(readme);

    // Commands in a README are not ours, so `--home` must not be added to them.
    session.print(&response, |_, _| String::new())?;
    session.print_for_others(&text)?;
    Ok(0)
}

async fn load(
    session: &mut Session<'_>,
    reference: &str,
    despite_recall: bool,
) -> Result<Readme, Failure> {
    let client = connect_synced(session).await?;
    let mut request = FetchRequest {
        reference: reference.to_owned(),
        despite_recall,
        dry_run: true,
        ..FetchRequest::default()
    };
    let listed = fetch(session, &client, &request).await?.files;
    let found = asset_files::readme(&listed).filter(|file| file.size_bytes <= BYTES_MAX);
    let Some(file) = found.cloned() else {
        return Err(failure!("error-not_found-no_readme", ref = %reference)
            .hint(msg!("hint-not_found-no_readme", ref = %reference)));
    };

    let path = file.path.as_untrusted().to_owned();
    request.path = Some(path.clone());
    request.dry_run = false;
    let fetched = fetch(session, &client, &request).await?;

    let request = FileRequest {
        manifest: fetched.manifest,
        reference: reference.to_owned(),
        path,
        despite_recall,
    };
    let reader = client
        .as_owner()
        .download(&request, session.time_spent)
        .await?;
    let read = move || {
        let mut bytes = Vec::new();
        let mut verified = spool(reader, &file.sha256)?.take(BYTES_MAX);
        verified
            .read_to_end(&mut bytes)
            .map_err(Failure::internal)?;
        Ok(Readme {
            path: file.path,
            text: decode_lossy(&bytes).into(),
        })
    };
    spawn_blocking(read).await.map_err(Failure::internal)?
}

#[cfg(test)]
mod tests {
    #[test]
    fn excerpt_counts_wrapped_lines() {
        let readme = super::Readme {
            path: "README.md".into(),
            text: "Wort ".repeat(1_000).into(),
        };
        let (text, is_cut) = super::quote(&readme, 80);
        assert_eq!((text.lines().count(), is_cut), (15, true));
        assert!(
            text.lines()
                .all(|line| line.starts_with("> ") && line.len() <= 80)
        );
    }
}
