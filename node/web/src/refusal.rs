//! The page for requests that are refused before any data is read.
//!
//! The client may not be allowed to load the style sheet or to learn the base path. The page is
//! therefore self-contained, in both languages, and repeats nothing from the request.

use askama::Template;
use kreisnetz_api::i18n::{Language, msg};

/// The reason why a request was not handled.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub enum Refusal {
    /// The host name is not configured.
    Host,
    /// A proxy did not pass on the client's address.
    Forwarding,
    /// The client is outside the intranet.
    Address,
    Method,
    /// The request is malformed, or its path does not exist.
    Request,
    /// The node is busy or has failed.
    Unavailable,
}

#[derive(Template)]
#[template(path = "refusal.html")]
struct Page {
    /// The title and the explanation in German.
    german: [String; 2],
    english: [String; 2],
}

impl Refusal {
    /// The page's content security policy, which allows its inline style.
    pub const POLICY: &str = "default-src 'none'; style-src 'unsafe-inline'";

    /// Returns the most likely reason for an error status.
    pub const fn of_status(status: u16) -> Self {
        match status {
            405 => Self::Method,
            421 => Self::Host,
            429 | 500.. => Self::Unavailable,
            _ => Self::Request,
        }
    }

    pub fn html(self) -> String {
        let reason = match self {
            Self::Host => msg!("web-refused-host"),
            Self::Forwarding => msg!("web-refused-forwarding"),
            Self::Address => msg!("web-refused-address"),
            Self::Method => msg!("web-refused-method"),
            Self::Request => msg!("web-refused-request"),
            Self::Unavailable => msg!("web-refused-unavailable"),
        };
        let texts = |language: Language| {
            [
                language.say(msg!("web-refused-title")),
                language.say(&reason),
            ]
        };
        let page = Page {
            german: texts(Language::German),
            english: texts(Language::English),
        };
        page.to_string()
    }
}
