//! The properties of the output that change how an answer is written.
//!
//! This is plain data; `style` fills it in from the environment.

use kreisnetz_api::Moment;
use kreisnetz_api::i18n::Language;

/// The properties of the output that change how an answer is written.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub struct Screen {
    /// Language of the text.
    pub language: Language,
    /// Columns of a line; text is wrapped and cut for it on a terminal only.
    pub width: usize,
    /// Rows of the window; `None` if the output is not a terminal or its size is unknown.
    pub height: Option<usize>,
    /// Whether a person reads the output, not a program.
    pub is_terminal: bool,
    /// Whether colour may be used.
    pub color: bool,
    /// Whether it is read aloud: no tables, and words in place of signs.
    pub accessible: bool,
    /// The present, against which ages are told.
    pub now: Moment,
}

/// The layout of an answer.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub enum Layout {
    /// Aligned columns, signs, hints.
    Terminal,
    /// Tabs between columns, values as in JSON, no headings and no hints.
    Pipe,
    /// One `name: value` a line, words in place of signs.
    Accessible,
}

/// A symbol in front of a line that says how well something is.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub(super) enum Mark {
    Good,
    Warning,
    Error,
    Note,
}

impl Screen {
    /// Returns the layout; being read aloud decides before being piped.
    #[must_use]
    pub const fn form(&self) -> Layout {
        match (self.accessible, self.is_terminal) {
            (true, _) => Layout::Accessible,
            (false, true) => Layout::Terminal,
            (false, false) => Layout::Pipe,
        }
    }

    /// Returns the sign, or the word for it and a colon, with a space behind.
    pub(super) fn mark(&self, mark: Mark) -> String {
        let (sign, key, code) = match mark {
            Mark::Good => ("✓", "sign-good", "32"),
            Mark::Warning => ("!", "sign-warning", "33"),
            Mark::Error => ("✗", "sign-error", "31"),
            Mark::Note => ("·", "mark-note", "2"),
        };
        match self.form() {
            Layout::Accessible => format!("{}: ", self.language.say(key)),
            Layout::Terminal | Layout::Pipe => format!("{} ", self.painted(sign, code)),
        }
    }

    /// Returns the text in bold where colour may be used.
    pub(super) fn strong(&self, text: &str) -> String {
        self.painted(text, "1")
    }

    /// Returns columns that text may fill.
    pub(super) const fn columns(&self) -> usize {
        match self.form() {
            Layout::Terminal => self.width,
            // Programs and screen readers break lines themselves.
            Layout::Pipe | Layout::Accessible => usize::MAX,
        }
    }

    /// Says whether a text and the next prompt fit the window.
    pub(super) fn fits(&self, text: &str) -> bool {
        self.height
            .is_none_or(|height| crate::fit::rows(text, self.width) < height)
    }

    fn painted(&self, text: &str, code: &str) -> String {
        if self.color && !self.accessible {
            format!("\u{1b}[{code}m{text}\u{1b}[0m")
        } else {
            text.to_owned()
        }
    }
}
