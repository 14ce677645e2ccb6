//! The context of a request below `/edit/`.

use kreisnetz_api::failure::Failure;

use super::wording;
use crate::exchange::Response;
use crate::links::{Link, encode_segments};
use crate::ui::Ui;
use kreisnetz_authoring::editing::{Action, ProposalService};

/// The response to a request below `/edit/`.
#[derive(Clone, Debug)]
pub enum Outcome {
    Page(Response),
    /// A redirect to this URL.
    SeeOther(String),
}

impl Outcome {
    pub(super) fn html(status: u16, page: &impl askama::Template) -> Result<Self, Failure> {
        Ok(Self::Page(Response {
            status,
            ..Response::html(page)?
        }))
    }
}

pub(super) struct Editor<'a> {
    pub(super) ui: &'a Ui<'a>,
    pub(super) service: &'a dyn ProposalService,
    pub(super) origin: Option<&'a str>,
}

impl Editor<'_> {
    pub(super) fn user_name(&self) -> String {
        wording::user(self.ui, &self.service.user().name)
    }

    /// Whether the URL asks for a short form: a new version, or an answer.
    pub(super) fn is_short(&self) -> bool {
        self.ui.parameter("view") == Some("short")
    }

    pub(super) fn preview_href(&self, id: &str, is_short: bool) -> String {
        let path = format!("/edit/proposals/{}", encode_segments(id));
        self.ui.href(&path, [view(is_short)])
    }

    pub(super) fn form_href(&self, id: &str, is_short: bool, more: &[(&str, &str)]) -> String {
        let path = format!("/edit/proposals/{}/form", encode_segments(id));
        let parameters = more.iter().copied().chain([view(is_short)]);
        self.ui.href(&path, parameters)
    }

    /// Returns `county/slug` of the published entry that `action` is about.
    pub(super) fn about(&self, action: &Action) -> Option<String> {
        match action {
            Action::Use { reference } => Some(reference.clone()),
            Action::Change { slug }
            | Action::Recall { slug }
            | Action::AllClear { slug }
            | Action::Withdraw { slug } => {
                Some(format!("{}/{slug}", self.ui.overview.own.as_ref()?.slug))
            }
            Action::New { .. } => None,
        }
    }

    pub(super) fn about_link(&self, action: &Action) -> Option<Link> {
        self.ui.entry_link(&self.about(action)?)
    }
}

const fn view(is_short: bool) -> (&'static str, &'static str) {
    ("view", if is_short { "short" } else { "" })
}
