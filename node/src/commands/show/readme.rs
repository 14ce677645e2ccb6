//! The README of an entry: its first lines in the view, and all of it with `--readme`.

use std::io::Read;

use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::i18n::{msg, shell_quote};
use kreisnetz_api::{ApiResponse, FetchRequest, FileRequest, Readme, ShowData, terminal};
use kreisnetz_entries::vocabulary::AssetType;
use kreisnetz_home::blocking::spawn_blocking;

use super::file::spool;
use crate::asset_files::{self, fetch};
use crate::fit;
use crate::handover::connect_synced;
use crate::render::layout::command;
use crate::render::screen::Screen;
use crate::session::Session;

const EXCERPT_LINES: usize = 15;
const EXCERPT_COLUMNS_MAX: usize = 120;
const QUOTE: &str = "> ";

/// Maximum size of a README that is printed. All of it is held in memory.
const BYTES_MAX: u64 = 4 * 1024 * 1024;

/// Renders the first lines of the README, and how to get the rest. Empty if there is none.
pub(super) fn excerpt(data: &ShowData, screen: &Screen) -> String {
    let hint = command(
        screen,
        msg!("view-readme", ref = shell_quote(&data.pinned_reference())),
    );
    let Some(readme) = &data.readme else {
        return if may_exist(data) { hint } else { String::new() };
    };

    let (mut text, is_cut) = quote(readme.text.as_untrusted(), screen.columns());
    if is_cut {
        text += &hint;
    }
    text
}

/// Returns the first lines of `readme` at a width of `columns`, and whether there are more. They are
/// marked as a quotation, so that they cannot pass for the facts below them.
fn quote(readme: &str, columns: usize) -> (String, bool) {
    let text = terminal::block(&readable_lines(readme).join("\n"));
    let text = fit::lines(
        text.trim_end(),
        columns.min(EXCERPT_COLUMNS_MAX).saturating_sub(QUOTE.len()),
    );
    let mut lines = text.lines();
    let mut quoted = String::new();
    for line in lines.by_ref().take(EXCERPT_LINES) {
        quoted += format!("{QUOTE}{line}").trim_end();
        quoted.push('\n');
    }
    (quoted, lines.next().is_some())
}

fn may_exist(data: &ShowData) -> bool {
    let entry = &data.entry;
    let is_software = entry.subtype.as_deref() == Some(AssetType::Software.value());
    // Without the list of files, only fetching it can tell.
    let may_be_listed = data.files.is_empty() || asset_files::readme(&data.files).is_some();
    is_software && entry.files.is_some() && !entry.recalled && may_be_listed
}

/// Leaves out badges, logos and HTML tags, which fill the first screen of many READMEs.
fn readable_lines(text: &str) -> Vec<String> {
    let mut lines: Vec<String> = Vec::new();
    let mut is_in_tag = false;
    for line in text.lines().map(str::trim) {
        let words = if line.starts_with("![") || line.starts_with("[![") {
            String::new()
        } else if is_in_tag || (line.starts_with('<') && !line.starts_with("<http")) {
            without_tags(line, &mut is_in_tag)
        } else {
            line.to_owned()
        };
        // A stray `<` must not hide the rest of the text.
        if line.is_empty() {
            is_in_tag = false;
        }

        let follows_text = lines.last().is_some_and(|last| !last.is_empty());
        if !words.is_empty() || (line.is_empty() && follows_text) {
            lines.push(words);
        }
    }
    lines
}

fn without_tags(line: &str, is_in_tag: &mut bool) -> String {
    let mut words = String::new();
    for character in line.chars() {
        match character {
            '<' => *is_in_tag = true,
            '>' if *is_in_tag => *is_in_tag = false,
            _ if *is_in_tag => {}
            _ => words.push(character),
        }
    }
    words.trim().to_owned()
}

/// Prints the whole README, and fetches it first if `response` lacks it.
pub(super) async fn print(
    session: &mut Session<'_>,
    mut response: ApiResponse<ShowData>,
) -> Result<u8, Failure> {
    let readme = match response.data.readme.take() {
        Some(held) => held,
        None => load(session, &response.data.pinned_reference()).await?,
    };
    let text = terminal::block(readme.text.as_untrusted());
    response.data.readme = Some(readme);

    // Commands in a README are not ours, so `--home` must not be added to them.
    session.print(&response, |_, _| String::new())?;
    session.print_for_others(&fit::lines(&text, session.screen.columns()))?;
    Ok(0)
}

async fn load(session: &mut Session<'_>, reference: &str) -> Result<Readme, Failure> {
    let client = connect_synced(session).await?;
    let mut request = FetchRequest {
        reference: reference.to_owned(),
        dry_run: true,
        ..FetchRequest::default()
    };
    let listed = fetch(session, &client, &request).await?.files;
    let found = asset_files::readme(&listed).filter(|file| file.size_bytes <= BYTES_MAX);
    let Some(file) = found.cloned() else {
        return Err(Failure::new(
            ErrorCode::NotFound,
            msg!("error-not_found-no_readme", ref = %reference),
        )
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
        ..FileRequest::default()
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
            text: String::from_utf8_lossy(&bytes).into_owned().into(),
        })
    };
    spawn_blocking(read).await.map_err(Failure::internal)?
}

#[cfg(test)]
mod tests {
    #[test]
    fn excerpt_counts_wrapped_lines() {
        let (text, is_cut) = super::quote(&"Wort ".repeat(1_000), 80);
        assert_eq!((text.lines().count(), is_cut), (15, true));
        assert!(
            text.lines()
                .all(|line| line.starts_with("> ") && line.len() <= 80)
        );
    }

    #[test]
    fn excerpt_skips_badges_and_tags() {
        let text = "<p>\n<img\n src=\"a.png\">\n</p>\n\n<h1>Kasse</h1>\n\n[![CI](a)](b)\n\n1 < 2";
        assert_eq!(super::readable_lines(text), ["Kasse", "", "1 < 2"]);
    }
}
