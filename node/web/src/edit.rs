//! The pages below `/edit/`, on which signed-in staff propose and approve changes.
//!
//! A form is a list of schema fields (`layout`), rendered as `controls` by `form`. A posted form is
//! read by `input` and stored by the [`ProposalService`] before it is validated. `preview` shows the result
//! and takes the decision.

mod closing;
mod controls;
mod description;
mod editor;
mod form;
mod input;
mod layout;
mod overview;
mod prefill;
mod preview;
mod references;
mod solution;
mod tasks;
mod uploads;
mod wording;

use askama::Template;
use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::i18n::{Value, msg};
use kreisnetz_api::terminal;
use kreisnetz_entries::kind::Kind;
use kreisnetz_wording::text::join_nonempty;
use kreisnetz_wording::text::quoted;

use self::editor::Editor;
pub use self::editor::Outcome;
use crate::exchange::{Request, Response, Settings};
use crate::links::{Link, mailto};
use crate::ui::Ui;
use kreisnetz_authoring::editing::{Action, ProposalService, Rejection, Submission};
use kreisnetz_query::page_source::PageSource;

/// Answers a request for `/edit` or a path below it. `form` is the body of a POST. May block.
///
/// # Errors
///
/// Fails only if no page can be rendered, for example because the store is damaged.
pub fn edit(
    source: &dyn PageSource,
    service: &dyn ProposalService,
    settings: &Settings,
    request: &Request,
    form: Option<&Submission>,
) -> Result<Outcome, Failure> {
    let ui = &Ui::new(source, settings, request)?;
    let origin = request.origin.as_deref();
    let editor = &Editor {
        ui,
        service,
        origin,
    };
    let segments: Vec<&str> = ui.path.split('/').skip(2).collect();
    let outcome = match form {
        None => get(editor, &segments),
        Some(form) => post(editor, &segments, form),
    };
    outcome.or_else(|failure| {
        let text = match (failure.code(), segments.first()) {
            (ErrorCode::NotFound, Some(&"proposals")) => {
                let mut decisions = service.decisions().unwrap_or_default().into_iter();
                let decision = decisions.find(|decision| segments.get(1) == Some(&&*decision.id));
                let outcome = decision.map(|decision| overview::outcome(ui, &decision));
                join_nonempty([outcome, Some(ui.say(msg!("edit-gone")))], "\n")
            }
            _ => wording::failure(ui, &failure),
        };
        message(ui, failure.http_status(), text, form).map(Outcome::Page)
    })
}

/// Renders the page for a request that the node has rejected.
pub fn reject(
    source: &dyn PageSource,
    settings: &Settings,
    request: &Request,
    why: Rejection,
    form: &Submission,
) -> Result<Response, Failure> {
    rejection(&Ui::new(source, settings, request)?, why, form)
}

fn get(editor: &Editor<'_>, segments: &[&str]) -> Result<Outcome, Failure> {
    let has_reference = editor.ui.parameter("ref").is_some();
    match *segments {
        [] => overview::start(editor),
        ["proposals", id] => preview::page(editor, id, None),
        ["proposals", id, "form"] => form::stored(editor, id),
        ["news"] => crate::pages::news::page(editor.ui).map(Outcome::Page),
        ["use"] if !has_reference => solution::page(editor),
        ["entries", slug, "close"] => closing::page(editor, slug),
        _ => {
            let action = form_action(editor.ui, segments).ok_or_else(not_found)?;
            let is_release = matches!(segments, ["entries", _, "release"]);
            let is_answer = segments == ["answer"] && has_reference;
            form::blank(editor, &action, is_release || is_answer)
        }
    }
}

/// Returns the action of the blank form at `segments`, if there is such a form.
fn form_action(ui: &Ui<'_>, segments: &[&str]) -> Option<Action> {
    let new = |kind: Kind| Action::New {
        kind: kind.name().to_owned(),
    };

    Some(match *segments {
        // A use begins with the choice of an entry.
        ["new", kind] if kind != Kind::Adoption.name() => new(layout::writable(kind)?),
        ["answer"] => new(Kind::Offer),
        ["use"] => Action::Use {
            reference: ui.parameter("ref")?.to_owned(),
        },
        ["entries", slug, ref task @ ..] => {
            let slug = slug.to_owned();
            match task {
                [] | ["release"] => Action::Change { slug },
                ["recall"] => Action::Recall { slug },
                ["all-clear"] => Action::AllClear { slug },
                ["withdraw"] => Action::Withdraw { slug },
                _ => return None,
            }
        }
        _ => return None,
    })
}

fn post(editor: &Editor<'_>, segments: &[&str], form: &Submission) -> Result<Outcome, Failure> {
    match *segments {
        ["proposals", id] => preview::decide(editor, id, form),
        ["proposals", id, "form"] => input::save(editor, id, form),
        ["entries", slug, "close"] => closing::close(editor, slug),
        ["news"] => {
            editor.service.mark_read(input::text(form, "done"))?;
            Ok(Outcome::SeeOther(editor.ui.to("/edit/news")))
        }
        _ => rejection(editor.ui, Rejection::Method, form).map(Outcome::Page),
    }
}

fn not_found() -> Failure {
    Failure::from(ErrorCode::NotFound)
}

fn rejection(ui: &Ui<'_>, why: Rejection, form: &Submission) -> Result<Response, Failure> {
    const NAME_CHARS_MAX: usize = 1000;
    let (status, reason) = match why {
        Rejection::Login => (403, msg!("edit-refused-login")),
        Rejection::Role { name, groups } => {
            let quote = |text: &String| quoted(ui.language, &text.as_str().into(), NAME_CHARS_MAX);
            let reason = msg!(
                "edit-refused-role",
                name = quote(&name),
                count = groups.len(),
                groups = Value::list(groups.iter().map(quote))
            );
            (403, reason)
        }
        Rejection::Groups => (403, msg!("edit-refused-groups")),
        Rejection::Link => (403, msg!("edit-refused-link")),
        Rejection::Host => (403, msg!("edit-refused-host")),
        Rejection::Origin => (403, msg!("edit-refused-origin")),
        Rejection::Body => (400, msg!("edit-refused-body")),
        Rejection::Size => (413, msg!("edit-refused-size")),
        Rejection::Method => (405, msg!("edit-refused-method")),
    };

    message(ui, status, ui.say(reason), Some(form))
}

#[derive(Template)]
#[template(path = "edit/message.html")]
struct MessagePage<'a> {
    ui: &'a Ui<'a>,
    /// The message to show, with one paragraph per line.
    text: String,
    /// What the user had typed, so that it can be copied.
    typed: String,
    mailbox: Option<Link>,
}

fn message(
    ui: &Ui<'_>,
    status: u16,
    text: String,
    form: Option<&Submission>,
) -> Result<Response, Failure> {
    let fields = form
        .iter()
        .flat_map(|form| &form.fields)
        .filter(|(name, _)| !name.starts_with('_') && name != "digest");
    let typed = join_nonempty(
        fields.map(|(_, value)| terminal::block(value.trim())),
        "\n\n",
    );

    let mailbox = ui.operator_email().map(|to| Link::new(&to, mailto(&to)));
    Ok(Response {
        status,
        ..Response::html(&MessagePage {
            ui,
            text,
            typed,
            mailbox,
        })?
    })
}
