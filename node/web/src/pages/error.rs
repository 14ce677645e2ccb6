//! The error page.

use askama::Template;
use kreisnetz_api::failure::{Cause, ErrorCode, Failure};
use kreisnetz_api::i18n::{Label, msg};

use crate::exchange::Response;
use crate::links::Link;
use crate::ui::Ui;

#[derive(Template)]
#[template(path = "error.html")]
struct Page<'a> {
    ui: &'a Ui<'a>,
    title: String,
    text: String,
    /// Initial value of the search field.
    words: &'a str,
    suggestions: Vec<Link>,
    /// The address of the form that erases a withdrawn entry of ours.
    erase: Option<String>,
}

/// The kinds of error page.
#[derive(Label)]
#[label(title = "web-error-title-{}", text = "web-error-text-{}")]
enum Case {
    Missing,
    Blocked,
    Withdrawn,
    Failed,
    Compare,
    Query,
    Address,
}

pub(crate) fn status(failure: &Failure) -> u16 {
    match failure.code() {
        ErrorCode::Withdrawn => 410,
        ErrorCode::Blocked if failure.cause() == Some(&Cause::BlockedEntry) => 410,
        ErrorCode::Ambiguous | ErrorCode::NotAdmitted | ErrorCode::Blocked => 404,
        _ => failure.http_status(),
    }
}

/// Renders the error page for `failure`.
pub(crate) fn page(ui: &Ui<'_>, failure: &Failure) -> Result<Response, Failure> {
    let case = case_of(&ui.path, failure);
    let mut text = ui.say(case.text());
    if status(failure) == 410 {
        text = format!("{}. {text}", ui.say(failure.message()));
    }

    let words = match failure.cause() {
        Some(Cause::UnknownEntry {
            slug: Some(slug), ..
        }) => slug.replace('-', " "),
        _ => String::new(),
    };
    let suggestions = failure
        .suggestions()
        .iter()
        .filter_map(|reference| ui.entry_link(reference));

    let erase = match failure.cause() {
        Some(Cause::NotErased { slug }) if ui.can_edit() => {
            Some(ui.to(&format!("/edit/entries/{slug}/withdraw")))
        }
        _ => None,
    };

    Response::html(&Page {
        ui,
        title: ui.say(case.title()),
        text,
        words: ui.parameter("q").unwrap_or(&words),
        suggestions: suggestions.collect(),
        erase,
    })
}

/// Returns the case that explains `failure` on the page at `path`.
fn case_of(path: &str, failure: &Failure) -> Case {
    match status(failure) {
        404 => Case::Missing,
        410 if failure.code() == ErrorCode::Blocked => Case::Blocked,
        410 => Case::Withdrawn,
        500.. => Case::Failed,
        _ if path.starts_with("/compare") => Case::Compare,
        _ if failure.cause() == Some(&Cause::QueryTooLong) => Case::Query,
        _ => Case::Address,
    }
}
