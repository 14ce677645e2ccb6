//! Lists an entry's files, or explains why they are unavailable.

use std::collections::BTreeMap;

use askama::Template;
use kreisnetz_api::failure::{Cause, ErrorCode, Failure};
use kreisnetz_api::i18n::{Label, Message, msg, size};
use kreisnetz_api::{Entry, FetchData, File, ShowData};
use kreisnetz_entries::path::PICTURE_COPIES;
use kreisnetz_entries::reference::from_page_url;
use kreisnetz_wording::labels;
use kreisnetz_wording::text::{join_nonempty, line};

use super::error;
use crate::exchange::{Response, TextFile};
use crate::file_names;
use crate::links::{Link, encode_segments, external_host};
use crate::pictures::{file_label, has_picture_extension};
use crate::ui::Ui;

#[derive(Template)]
#[template(path = "files.html")]
struct Page<'a> {
    ui: &'a Ui<'a>,
    title: String,
    text: String,
    entry: Option<Link>,
    files: Option<FileList<'a>>,
}

#[derive(Template)]
#[template(path = "file_list.html")]
pub(crate) struct FileList<'a> {
    ui: &'a Ui<'a>,
    /// Each file's download link, and its viewer URL if it has one.
    files: Vec<(Link, Option<String>)>,
}

impl<'a> FileList<'a> {
    fn new(ui: &'a Ui<'a>, reference: &str, files: &[File]) -> Self {
        let item = |file: &File| {
            let download = download_href(ui, reference, file).unwrap_or_default();
            let mut link = Link::new(line(&file.path), download);
            let name = line(&file.path).rsplit('/').next().map(str::to_owned);
            link.file_name =
                name.filter(|name| ui.is_static() && !link.href.ends_with(name.as_str()));
            let read = read_href(ui, reference, file);
            (link.note(size(ui.language, file.size_bytes)), read)
        };

        Self {
            ui,
            files: files.iter().map(item).collect(),
        }
    }

    fn complete(ui: &'a Ui<'a>, reference: &str, files: &[File]) -> Self {
        let bytes = files
            .iter()
            .fold(0, |sum: u64, file| sum.saturating_add(file.size_bytes));
        Self::new(ui, reference, files).with_archive(reference, files.len() as u64, bytes)
    }

    /// Lists up to `limit` files of an entry.
    pub(crate) fn of_entry(ui: &'a Ui<'a>, data: &ShowData, limit: usize) -> Self {
        let reference = &data.entry.reference;
        let mut listed = data.files.clone();
        let mut folders = Vec::new();
        if data.readme.is_some() && listed.len() > 1 {
            listed.retain(|file| !file.path.as_untrusted().contains('/'));
            folders = top_level_folders(ui, data, limit);
        }
        // The pictures are already shown further up, and hidden files only configure tools.
        listed.sort_by_key(|file| {
            let path = file.path.as_untrusted();
            (path.starts_with('.'), has_picture_extension(path))
        });
        let listed = &listed[..listed.len().min(limit)];

        // Every link would lead to a refusal.
        if !data.can_download() {
            return Self::new(ui, reference, &[]);
        }
        let mut list = Self::new(ui, reference, listed);
        if ui.is_public() && data.files.is_empty() {
            list.files.push((elsewhere(ui, &data.entry), None));
            return list;
        }

        list.use_labels(data, listed);
        list.files
            .splice(..0, folders.into_iter().map(|link| (link, None)));
        if listed.is_empty() || listed.len() < data.files.len() {
            let path = format!("{}/files", release_path(ui, reference));
            list.push(msg!("web-download-all"), &path, String::new());
        }
        let counts = data.entry.files.unwrap_or_default();
        list.with_archive(reference, counts.count, counts.bytes)
    }

    /// Like [`Self::of_entry`], but names the files even before this node has fetched their list.
    pub(crate) fn of_answer(ui: &'a Ui<'a>, data: &ShowData, limit: usize) -> Self {
        let mut list = Self::of_entry(ui, data, limit);
        if data.files.is_empty()
            && !ui.is_public()
            && let Some((link, _)) = list.files.first_mut()
        {
            let paths = data.stated_files().map(|file| file.path);
            let names: Vec<_> = paths.take(limit).map(|path| line(&path.into())).collect();
            link.note = names.join(", ");
        }
        list
    }

    /// Returns the link that gets everything: the archive, the only file, or the page that has them.
    pub(crate) fn download(&self) -> Option<&Link> {
        self.files.last().map(|(link, _)| link)
    }

    /// Shows the labels of the `listed` files that have one, and moves their paths to the notes.
    fn use_labels(&mut self, data: &ShowData, listed: &[File]) {
        for ((link, _), file) in self.files.iter_mut().zip(listed) {
            if let Some(label) = file_label(self.ui, data, file.path.as_untrusted()) {
                link.note = format!("{}, {}", link.text, link.note);
                link.text = label;
            }
        }
    }

    fn with_archive(mut self, reference: &str, count: u64, bytes: u64) -> Self {
        if count > 1 || self.files.iter().any(|(link, _)| link.href.is_empty()) {
            let path = format!("{}/files.zip", release_path(self.ui, reference));
            self.push(
                msg!("web-download-archive"),
                &path,
                size(self.ui.language, bytes),
            );
        }
        self
    }

    fn push(&mut self, label: Message, path: &str, note: String) {
        let link = Link::new(self.ui.say(label), self.ui.to(path));
        self.files.push((link.note(note), None));
    }
}

/// Returns links to the first `limit` folders, each with the size of its files.
fn top_level_folders(ui: &Ui<'_>, data: &ShowData, limit: usize) -> Vec<Link> {
    let mut sizes: BTreeMap<&str, u64> = BTreeMap::new();
    for file in &data.files {
        let path = file.path.as_untrusted();
        if let Some(slash) = path.find('/') {
            *sizes.entry(&path[..=slash]).or_default() += file.size_bytes;
        }
    }
    sizes.remove(PICTURE_COPIES);

    let links = sizes.into_iter().take(limit).map(|(name, bytes)| {
        let href = list_href(ui, &data.entry.reference);
        Link::new(line(&name.into()), href).note(size(ui.language, bytes))
    });
    links.collect()
}

/// Returns the path of the entry `reference`. If this page is about one of its releases, so is the path.
pub(super) fn release_path(ui: &Ui<'_>, reference: &str) -> String {
    let shown = from_page_url(&ui.path)
        .unwrap_or_default()
        .replacen("%40", "@", 1);
    let slug = |name: &str| Some(name.split_once('/')?.1.to_owned());
    match shown.split_once('@') {
        Some((name, pin)) if slug(name) == slug(reference) => format!("/entries/{reference}@{pin}"),
        _ => format!("/entries/{reference}"),
    }
}

pub(super) fn list_href(ui: &Ui<'_>, reference: &str) -> String {
    ui.to(&format!("{}/files", release_path(ui, reference)))
}

/// Returns `None` if an exported site has the file only in its archive.
pub(super) fn download_href(ui: &Ui<'_>, reference: &str, file: &File) -> Option<String> {
    let path = file.path.as_untrusted();
    if ui.is_static() && !file_names::is_harmless(path) {
        return None;
    }
    let path = encode_segments(path);
    Some(ui.to(&format!("{}/files/{path}", release_path(ui, reference))))
}

/// Returns `None` if the file cannot be read in the browser.
pub(super) fn read_href(ui: &Ui<'_>, reference: &str, file: &File) -> Option<String> {
    let path = file.path.as_untrusted();
    if ui.is_static() || !TextFile::is_offered(path, file.size_bytes) {
        return None;
    }
    let path = encode_segments(path);
    Some(ui.to(&format!("{}/read/{path}", release_path(ui, reference))))
}

/// Returns the button for [`FileList::download`]. It promises a download only if `link` is one.
pub(crate) fn download_button(ui: &Ui<'_>, data: &ShowData, link: &Link) -> Link {
    let text = if ui.is_public() && data.files.is_empty() {
        link.text.clone()
    } else {
        ui.say(msg!("web-action-download"))
    };
    Link {
        file_name: link.file_name.clone(),
        ..Link::new(text, link.href.clone())
    }
}

/// Returns a link to where the files are that this page does not offer.
fn elsewhere(ui: &Ui<'_>, entry: &Entry) -> Link {
    if let Some(page) = ui.source.page_of(&entry.publisher.id)
        && let page = page.as_untrusted()
        && let Some(host) = external_host(page)
    {
        let href = format!(
            "{}/entries/{}#files",
            page.trim_end_matches('/'),
            encode_segments(&entry.reference)
        );
        return Link::new(
            ui.say(msg!("web-public-files-at", value = entry.publisher.name)),
            href,
        )
        .note(host);
    }

    Link::new(ui.say(msg!("web-public-files-elsewhere")), ui.to("/join"))
}

/// Names the members that a failed download has asked.
fn asked_members(ui: &Ui<'_>, failure: &Failure) -> Option<String> {
    let Some(Cause::Undelivered { asked }) = failure.cause() else {
        return None;
    };
    let slugs = asked.iter().map(String::as_str);
    let name = |slug: &str| {
        ui.member(slug)
            .map_or_else(|| "…".to_owned(), labels::full_name)
    };
    let names: Vec<String> = slugs.map(name).collect();
    Some(ui.say(msg!("web-download-asked", value = names.join(", "))))
}

/// Whether the page lists the files, or why it does not.
#[derive(Label)]
#[label(text = "web-download-text-{}")]
enum Case {
    List,
    Empty,
    Unreachable,
    Recalled,
    Slow,
    Space,
    Refused,
}

impl Case {
    fn title(&self, entry: &str) -> Message {
        match self {
            Self::List => msg!("web-download-title-list", value = entry),
            Self::Empty => msg!("web-download-title-empty", value = entry),
            Self::Unreachable => msg!("web-download-title-unreachable", value = entry),
            Self::Recalled => msg!("web-download-title-recalled", value = entry),
            Self::Slow => msg!("web-download-title-slow", value = entry),
            Self::Space => msg!("web-download-title-space", value = entry),
            Self::Refused => msg!("web-download-title-refused", value = entry),
        }
    }
}

pub(crate) fn page(ui: &Ui<'_>, list: Result<FetchData, Failure>) -> Result<Response, Failure> {
    let (status, case) = match &list {
        Ok(list) if list.files.is_empty() => (404, Case::Empty),
        Ok(_) => (200, Case::List),
        Err(failure) => match failure.code() {
            ErrorCode::NoHolder | ErrorCode::FilesIncomplete => (503, Case::Unreachable),
            ErrorCode::Recalled => (403, Case::Recalled),
            ErrorCode::NodeBusy => (503, Case::Slow),
            ErrorCode::Quota | ErrorCode::DiskFull => (507, Case::Space),
            ErrorCode::HashMismatch | ErrorCode::EncodingInvalid => (422, Case::Refused),
            _ => return general_error_page(ui, failure),
        },
    };

    let reference = from_page_url(&ui.path).unwrap_or_default();
    let (entry_name, pin) = reference.split_once('@').unzip();
    let entry = ui.entry_link(entry_name.unwrap_or(&reference));
    let title = entry.as_ref().map_or(&reference, |entry| &entry.text);
    let release = pin
        .and(list.as_ref().ok())
        .map(|list| ui.say(list.release.name()));
    let name = &join_nonempty([Some(title.clone()), release], ", ");
    let explanation = ui.say(case.text());
    let asked = list
        .as_ref()
        .err()
        .and_then(|failure| asked_members(ui, failure));
    let page = Page {
        ui,
        title: ui.say(case.title(name)),
        text: join_nonempty([Some(explanation), asked], " "),
        entry,
        files: list
            .ok()
            .filter(|list| !list.files.is_empty())
            .map(|list| FileList::complete(ui, &list.reference, &list.files)),
    };
    Ok(Response {
        status,
        ..Response::html(&page)?
    })
}

fn general_error_page(ui: &Ui<'_>, failure: &Failure) -> Result<Response, Failure> {
    Ok(Response {
        status: error::status(failure),
        ..error::page(ui, failure)?
    })
}

/// Renders an entry's file list for the public page.
pub(crate) fn public_page(ui: &Ui<'_>, reference: &str) -> Result<Response, Failure> {
    let data = ui.show(reference)?.data;
    if data.files.is_empty() {
        return Err(ErrorCode::NotFound.into());
    }
    let reference = &data.entry.reference;
    Response::html(&Page {
        ui,
        title: ui.say(msg!("web-download-title-list", value = data.entry.title)),
        text: ui.say(msg!("web-public-files")),
        entry: ui.entry_link(reference),
        files: Some(FileList::complete(ui, reference, &data.files)),
    })
}
