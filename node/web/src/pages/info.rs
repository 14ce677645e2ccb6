//! Static text pages: about, accessibility and Leichte Sprache (easy German).

use askama::Template;
use kreisnetz_api::failure::Failure;
use kreisnetz_api::i18n::{Label, msg};

use crate::exchange::Response;
use crate::links::{Link, mailto};
use crate::ui::Ui;

/// What a page is about.
#[derive(Clone, Copy, Eq, Label, PartialEq)]
#[label(title = "web-info-title-{}", text = "web-info-text-{}")]
pub(crate) enum Topic {
    About,
    Accessibility,
    Easy,
    Contribute,
}

#[derive(Template)]
#[template(path = "info.html")]
struct Page<'a> {
    ui: &'a Ui<'a>,
    topic: Topic,
    title: String,
    /// The page's text, with one paragraph per line. Headings start with `# `.
    body: String,
    mailbox: Option<Link>,
}

pub(crate) fn page(ui: &Ui<'_>, topic: Topic) -> Result<Response, Failure> {
    let body = match topic {
        Topic::About if ui.is_public() => msg!("web-public-text-about"),
        Topic::Accessibility if ui.is_public() => msg!("web-public-text-accessibility"),
        Topic::Easy if ui.is_public() => msg!("web-public-text-easy"),
        _ => topic.text(),
    };
    Response::html(&Page {
        ui,
        topic,
        title: ui.say(topic.title()),
        body: ui.say(body),
        mailbox: ui
            .operator_email()
            .map(|address| Link::new(&address, mailto(&address))),
    })
}
