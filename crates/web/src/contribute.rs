//! Forms with which signed-in staff propose entries.
//!
//! `questions` defines the forms, `answers` converts submitted values into draft fields, and `form`
//! renders both. The node validates the fields like any other draft and stores them.

mod answers;
mod form;
mod questions;
mod solution;

use askama::Template;
use kreisnetz_api::Problem;
use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_entries::kind::Kind;

pub use self::answers::Proposal;
use self::answers::{FieldError, FormValues};
use self::questions::{FORMS, Form};
use crate::exchange::{Request, Response, Settings, Source};
use crate::links::{Link, mailto};
use crate::routes::respond;
use crate::ui::Ui;

const THANKS_PATH: &str = "/contribute/thanks";

/// Validates and stores proposals.
pub trait ProposalStore {
    /// Validates the proposal as a draft and returns its errors.
    fn check(&self, proposal: &Proposal) -> Result<Vec<Problem>, Failure>;
    /// Stores a proposal durably. Fails with `too_large` if too many are pending.
    fn save(&self, proposal: &Proposal, author: &str) -> Result<(), Failure>;
}

/// A request from an authenticated user.
#[derive(Clone, Debug)]
pub struct FormRequest {
    /// The login name.
    pub user: String,
    /// The body of a POST, as `application/x-www-form-urlencoded`.
    pub form: Option<Vec<u8>>,
}

/// Why a form request was rejected.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub enum Rejection {
    /// The web server did not identify exactly one user.
    Login,
    /// The host name is not configured.
    Host,
    /// The request may be cross-site.
    Origin,
    /// The body is not form-encoded or is incomplete.
    Body,
    /// The body exceeds the size limit.
    Size,
    /// The method is not allowed for this path.
    Method,
}

impl Rejection {
    const fn status_and_code(self) -> (u16, &'static str) {
        match self {
            Self::Login => (403, "login"),
            Self::Host => (403, "host"),
            Self::Origin => (403, "origin"),
            Self::Body => (400, "body"),
            Self::Size => (413, "size"),
            Self::Method => (405, "method"),
        }
    }
}

/// The response to a [`FormRequest`].
#[derive(Clone, Debug)]
pub enum Outcome {
    Page(Response),
    /// The proposal was stored. Redirect to this URL, so that reloading does not resubmit the form.
    SeeOther(String),
}

/// Like [`respond`], but also serves the forms under `/contribute/`. May block.
///
/// # Errors
///
/// Fails only if no page can be rendered, for example because the store is damaged.
pub fn contribute(
    source: &dyn Source,
    proposals: &dyn ProposalStore,
    settings: &Settings,
    request: &Request,
    form_request: Result<FormRequest, Rejection>,
) -> Result<Outcome, Failure> {
    let ui = &Ui::new(source, settings, request)?;
    let page = match (
        form_request,
        FORMS.iter().find(|form| form.path() == ui.path),
    ) {
        (Ok(form_request), Some(form)) => return handle_form(ui, proposals, form, &form_request),
        (Err(rejection), _) => rejection_page(ui, rejection),
        (Ok(form_request), None) if form_request.form.is_some() => {
            rejection_page(ui, Rejection::Method)
        }
        _ if ui.path == THANKS_PATH => {
            Message::new(ui, "form-thanks", "form-thanks-text").page(200)
        }
        _ => respond(source, settings, request),
    };
    page.map(Outcome::Page)
}

fn handle_form(
    ui: &Ui<'_>,
    proposals: &dyn ProposalStore,
    form: &Form,
    form_request: &FormRequest,
) -> Result<Outcome, Failure> {
    let about = ui.parameter("ref").filter(|_| form.kind != Kind::Asset);
    let about = about.and_then(|reference| Some(ui.show(reference).ok()?.data));
    if form.kind == Kind::Adoption {
        if let Some(adoption) = about
            .as_ref()
            .and_then(|about| solution::own_adoption(ui, about))
        {
            let message = Message {
                link: adoption,
                ..Message::new(ui, "form-reported", "form-reported-text")
            };
            return message.page(200).map(Outcome::Page);
        }
        if !about
            .as_ref()
            .is_some_and(|about| solution::is_reportable(ui, &about.entry))
        {
            return solution::page(ui).map(Outcome::Page);
        }
    }
    let about = about.as_ref().map(|about| &about.entry);
    let answers = form_request
        .form
        .as_deref()
        .map_or_else(|| FormValues::suggested(ui, about), FormValues::parse);
    let show = |status, errors: &[FieldError], alert: Option<&str>| {
        let page = form::Page {
            ui,
            form,
            user: &form_request.user,
            about: about.and_then(|about| ui.entry_link(&about.reference)),
            answers: &answers,
            errors,
            alert: alert.map(|key| ui.say(key)),
        };
        Ok(Outcome::Page(Response {
            status,
            ..Response::html(&page)?
        }))
    };
    if form_request.form.is_none() || answers.wants_cost_row() {
        return show(200, &[], None);
    }
    let proposal = answers.proposal(ui, form, about);
    let errors = answers.errors(ui, form, &proposals.check(&proposal)?);
    if !errors.is_empty() {
        return show(422, &errors, None);
    }
    match proposals
        .save(&proposal, &form_request.user)
        .map_err(|failure| failure.code())
    {
        Ok(()) => Ok(Outcome::SeeOther(ui.to(THANKS_PATH))),
        Err(ErrorCode::TooLarge) => show(429, &[], Some("form-full")),
        Err(_) => show(500, &[], Some("form-failed")),
    }
}

fn rejection_page(ui: &Ui<'_>, rejection: Rejection) -> Result<Response, Failure> {
    let (status, code) = rejection.status_and_code();
    Message::new(ui, "form-refused", &format!("form-refused-{code}")).page(status)
}

#[derive(Template)]
#[template(path = "contribute/message.html")]
struct Message<'a> {
    ui: &'a Ui<'a>,
    title: String,
    /// One paragraph per line.
    text: String,
    mailbox: Option<Link>,
    /// Link to the next page.
    link: Link,
}

impl<'a> Message<'a> {
    fn new(ui: &'a Ui<'a>, title: &str, text: &str) -> Self {
        Self {
            ui,
            title: ui.say(title),
            text: ui.say(text),
            mailbox: ui
                .feedback()
                .map(|address| Link::new(&address, mailto(&address))),
            link: Link::new(ui.say("form-home"), ui.to("/")),
        }
    }

    fn page(&self, status: u16) -> Result<Response, Failure> {
        Ok(Response {
            status,
            ..Response::html(self)?
        })
    }
}
