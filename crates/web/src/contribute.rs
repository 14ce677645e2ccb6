//! The forms with which signed-in staff propose an entry.
//!
//! `questions` lists what each form asks, `answers` turns what was typed into the fields of a draft,
//! and `form` shows both. The node checks the fields by the rules for all drafts and stores them.

mod answers;
mod form;
mod questions;
mod solution;

use askama::Template;
use kreisnetz_api::Problem;
use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_entries::kind::Kind;

pub use self::answers::Proposal;
use self::answers::{Answers, Mistake};
use self::questions::{FORMS, Form};
use crate::exchange::{Request, Response, Settings, Source};
use crate::links::{Link, mailto};
use crate::routes::respond;
use crate::ui::Ui;

const THANKS: &str = "/contribute/thanks";

/// Checks and stores proposals.
pub trait Proposals {
    /// Returns the errors that a draft with these fields has.
    fn check(&self, proposal: &Proposal) -> Result<Vec<Problem>, Failure>;
    /// Stores a proposal durably. Fails with `too_large` if too many are waiting.
    fn save(&self, proposal: &Proposal, author: &str) -> Result<(), Failure>;
}

/// A request of somebody who is signed in.
#[derive(Clone, Debug)]
pub struct Visit {
    /// The login name.
    pub user: String,
    /// The body of a POST, as `application/x-www-form-urlencoded`.
    pub form: Option<Vec<u8>>,
}

/// Why a request does not get as far as a form.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub enum Refusal {
    /// The web server did not name exactly one user.
    Login,
    /// The host name is not in the settings.
    Host,
    /// The form may have been sent by another site.
    Origin,
    /// The body is not a form, or did not arrive completely.
    Body,
    /// The body is over the limit.
    Size,
    /// The address does not take this method.
    Method,
}

impl Refusal {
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

/// The answer to a [`Visit`].
#[derive(Clone, Debug)]
pub enum Outcome {
    /// A page to show.
    Page(Response),
    /// The proposal is stored. The browser is to get this address, so that a reload sends nothing.
    SeeOther(String),
}

/// Answers as [`respond`] does, but with forms under `/contribute/`. It may block.
///
/// # Errors
///
/// Only if no page can be made, as with a damaged store.
pub fn contribute(
    source: &dyn Source,
    proposals: &dyn Proposals,
    settings: &Settings,
    request: &Request,
    visit: Result<Visit, Refusal>,
) -> Result<Outcome, Failure> {
    let ui = &Ui::new(source, settings, request)?;
    let page = match (visit, FORMS.iter().find(|form| form.path() == ui.path)) {
        (Ok(visit), Some(form)) => return fill_in(ui, proposals, form, &visit),
        (Err(refusal), _) => refused(ui, refusal),
        (Ok(visit), None) if visit.form.is_some() => refused(ui, Refusal::Method),
        _ if ui.path == THANKS => Message::new(ui, "form-thanks", "form-thanks-text").page(200),
        _ => respond(source, settings, request),
    };
    page.map(Outcome::Page)
}

fn fill_in(
    ui: &Ui<'_>,
    proposals: &dyn Proposals,
    form: &Form,
    visit: &Visit,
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
    let answers = visit
        .form
        .as_deref()
        .map_or_else(|| Answers::suggested(ui), Answers::parse);
    let show = |status, mistakes: &[Mistake], alert: Option<&str>| {
        let page = form::Page {
            ui,
            form,
            user: &visit.user,
            about: about.and_then(|about| ui.entry_link(&about.reference)),
            answers: &answers,
            mistakes,
            alert: alert.map(|key| ui.say(key)),
        };
        Ok(Outcome::Page(Response {
            status,
            ..Response::html(&page)?
        }))
    };
    if visit.form.is_none() || answers.wants_cost_row() {
        return show(200, &[], None);
    }
    let proposal = answers.proposal(ui, form, about);
    let mistakes = answers.mistakes(ui, form, &proposals.check(&proposal)?);
    if !mistakes.is_empty() {
        return show(422, &mistakes, None);
    }
    match proposals
        .save(&proposal, &visit.user)
        .map_err(|failure| failure.slug())
    {
        Ok(()) => Ok(Outcome::SeeOther(ui.to(THANKS))),
        Err(ErrorCode::TooLarge) => show(429, &[], Some("form-full")),
        Err(_) => show(500, &[], Some("form-failed")),
    }
}

fn refused(ui: &Ui<'_>, refusal: Refusal) -> Result<Response, Failure> {
    let (status, code) = refusal.status_and_code();
    Message::new(ui, "form-refused", &format!("form-refused-{code}")).page(status)
}

#[derive(Template)]
#[template(path = "contribute/message.html")]
struct Message<'a> {
    ui: &'a Ui<'a>,
    title: String,
    /// One paragraph a line.
    text: String,
    mailbox: Option<Link>,
    /// Where to go on.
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
