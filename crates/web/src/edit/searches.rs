//! The saved searches, whose new hits are mailed.

use askama::Template;
use kreisnetz_api::failure::Failure;
use kreisnetz_api::terminal;

use super::editor::{Editor, Outcome};
use crate::links::Link;
use crate::ui::Ui;
use kreisnetz_authoring::desk::Submission;

#[derive(Template)]
#[template(path = "edit/searches.html")]
struct Page<'a> {
    ui: &'a Ui<'a>,
    /// The initial text of the input field.
    words: String,
    saved: Vec<Link>,
}

pub(super) fn page(editor: &Editor<'_>) -> Result<Outcome, Failure> {
    let ui = editor.ui;
    let saved = editor.desk.searches()?;
    let link = |words: &String| Link::new(words, ui.href("/entries", [("q", words.as_str())]));
    let page = Page {
        ui,
        words: terminal::line(ui.parameter("q").unwrap_or_default()),
        saved: saved.iter().map(link).collect(),
    };
    Outcome::html(200, &page)
}

pub(super) fn change(editor: &Editor<'_>, form: &Submission) -> Result<Outcome, Failure> {
    let mut fields = form.fields.iter();
    if let Some((name, words)) = fields.find(|(name, _)| name == "save" || name == "remove") {
        editor.desk.set_search(words, name == "save")?;
    }
    Ok(Outcome::SeeOther(editor.ui.to("/edit/searches")))
}
