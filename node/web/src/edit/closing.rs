//! Closes one of our questions with one button. Its page is the preview, since only the state changes.

use askama::Template;
use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::i18n::msg;
use kreisnetz_authoring::editing::{Action, Edit, Proposal, Suggestions, Values};
use kreisnetz_entries::kind::Kind;
use kreisnetz_entries::vocabulary::State;

use super::editor::{Editor, Outcome};
use super::preview::confirmation_href;
use super::wording;
use crate::done::Done;
use crate::links::encode_segments;
use crate::ui::Ui;

#[derive(Template)]
#[template(path = "edit/closing.html")]
struct Page<'a> {
    ui: &'a Ui<'a>,
    question: String,
}

pub(super) fn page(editor: &Editor<'_>, slug: &str) -> Result<Outcome, Failure> {
    let ui = editor.ui;
    let question = wording::proposal_title(ui, &start(editor, slug)?.summary);
    Outcome::html(200, &Page { ui, question })
}

/// Publishes the change, or leads to its preview if this user may not approve it.
pub(super) fn close(editor: &Editor<'_>, slug: &str) -> Result<Outcome, Failure> {
    let service = editor.service;
    let Proposal {
        summary,
        base,
        values,
        ..
    } = start(editor, slug)?;
    // A second click leads to the closed question, or to the proposal of the first.
    if is_closed(&values) {
        return Ok(Outcome::SeeOther(
            editor
                .ui
                .to(&format!("/entries/self/{}", encode_segments(slug))),
        ));
    }
    for open in service.list()? {
        if open.action == summary.action
            && is_closed(&service.load(&open.id)?.values)
            && service.user().is_author_of(&open)
        {
            return Ok(Outcome::SeeOther(editor.preview_href(&open.id, false)));
        }
    }

    let id = summary.id;
    service.save(&Edit {
        id: id.clone(),
        action: summary.action,
        kind: summary.kind,
        base,
        fields: ["state".to_owned()].into(),
        values: [("state".to_owned(), State::Closed.value().to_owned())].into(),
        suggested: Suggestions::new(),
    })?;

    let preview = service.preview(&id)?;
    let href = match preview.digest {
        Some(digest) if preview.may_approve => {
            confirmation_href(editor.ui, Done::Published, &service.approve(&id, &digest)?)
        }
        // The preview says who can publish it, or why there is nothing to publish.
        _ => editor.preview_href(&id, false),
    };
    Ok(Outcome::SeeOther(href))
}

fn is_closed(values: &Values) -> bool {
    values
        .get("state")
        .is_some_and(|state| state == State::Closed.value())
}

fn start(editor: &Editor<'_>, slug: &str) -> Result<Proposal, Failure> {
    let slug = slug.to_owned();
    let proposal = editor.service.start(&Action::Change { slug })?;
    if proposal.summary.kind != Kind::Request.name() {
        return Err(ErrorCode::NotFound.into());
    }
    Ok(proposal)
}
