//! Labelled statements.

use kreisnetz_api::i18n::{Language, Message};

/// A statement under a short heading, such as "Wartung: durch die Entwickler, bis 31.12.2027".
#[derive(Clone, Debug, Eq, PartialEq)]
pub struct Fact {
    pub name: String,
    /// The statement, on one line.
    pub text: String,
    /// Reference to an entry with more information, as `county/slug`.
    pub see: Option<String>,
}

impl Fact {
    pub(super) fn new(language: Language, heading: Message, text: String) -> Self {
        Self {
            name: language.say(heading),
            text,
            see: None,
        }
    }

    pub(super) fn see(mut self, reference: &str) -> Self {
        self.see = Some(reference.to_owned());
        self
    }
}
