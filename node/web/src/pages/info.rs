//! Static text pages: about, accessibility and Leichte Sprache (easy German).

use askama::Template;
use kreisnetz_api::failure::Failure;

use crate::exchange::Response;
use crate::links::{Link, mailto};
use crate::ui::Ui;

#[derive(Template)]
#[template(path = "info.html")]
struct Page<'a> {
    ui: &'a Ui<'a>,
    name: &'a str,
    title: String,
    /// The page's text, with one paragraph per line. Headings start with `# `.
    body: String,
    mailbox: Option<Link>,
}

pub(crate) fn page(ui: &Ui<'_>, name: &str) -> Result<Response, Failure> {
    Response::html(&Page {
        ui,
        name,
        title: ui.say(&format!("web-info-title-{name}")),
        body: if ui.is_public() {
            ui.say(&format!("web-public-text-{name}"))
        } else {
            ui.say(&format!("web-info-text-{name}"))
        },
        mailbox: ui
            .feedback()
            .map(|address| Link::new(&address, mailto(&address))),
    })
}
