//! Lists an entry's files, or explains why they are unavailable.

use askama::Template;
use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::i18n::size;
use kreisnetz_api::{FetchData, File};
use kreisnetz_present::wording::text::line;

use super::error;
use crate::exchange::Response;
use crate::links::{Link, encode_segments};
use crate::ui::Ui;

#[derive(Template)]
#[template(path = "files.html")]
struct Page<'a> {
    ui: &'a Ui<'a>,
    title: String,
    text: String,
    entry: Option<Link>,
    files: Vec<Link>,
}

pub(crate) fn page(ui: &Ui<'_>, list: Result<FetchData, Failure>) -> Result<Response, Failure> {
    let reference = ui
        .path
        .split('/')
        .skip(2)
        .take(2)
        .collect::<Vec<_>>()
        .join("/");
    let (status, case) = match &list {
        Ok(list) if list.files.is_empty() => (404, "none"),
        Ok(_) => (200, "list"),
        Err(failure) => match (failure.code(), error::status(failure)) {
            (ErrorCode::NoHolder | ErrorCode::FilesIncomplete, _) => (503, "unreachable"),
            (ErrorCode::NodeBusy, _) => (503, "slow"),
            (ErrorCode::Quota | ErrorCode::DiskFull, _) => (507, "space"),
            (ErrorCode::HashMismatch | ErrorCode::EncodingInvalid, _) => (422, "refused"),
            (_, status) => {
                return Ok(Response {
                    status,
                    ..error::page(ui, failure)?
                });
            }
        },
    };
    let entry = ui.entry_link(&reference);
    let name = entry.as_ref().map_or(&reference, |entry| &entry.text);
    let page = Page {
        ui,
        title: ui.fill(&format!("web-download-title-{case}"), name),
        text: ui.say(&format!("web-download-text-{case}")),
        entry,
        files: list
            .iter()
            .flat_map(|list| {
                list.files
                    .iter()
                    .map(|file| link(ui, &list.reference, file))
            })
            .collect(),
    };
    Ok(Response {
        status,
        ..Response::html(&page)?
    })
}

/// Lists the files that the public page offers.
pub(crate) fn public_page(ui: &Ui<'_>, reference: &str) -> Result<Response, Failure> {
    let data = ui.show(reference)?.data;
    if data.files.is_empty() {
        return Err(ErrorCode::NotFound.into());
    }
    let reference = &data.entry.reference;
    Response::html(&Page {
        ui,
        title: ui.fill("web-download-title-list", &data.entry.title),
        text: ui.say("web-public-files"),
        entry: ui.entry_link(reference),
        files: (data.files.iter().map(|file| link(ui, reference, file))).collect(),
    })
}

pub(crate) fn link(ui: &Ui<'_>, reference: &str, file: &File) -> Link {
    let path = format!(
        "/entries/{reference}/files/{}",
        encode_segments(file.path.as_untrusted())
    );
    Link::new(line(&file.path), ui.to(&path)).note(size(ui.language, file.size_bytes))
}
