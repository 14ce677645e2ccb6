//! Output properties that affect rendering.
//!
//! `style` derives them from the environment.

use std::borrow::Borrow;

use kreisnetz_api::Moment;
use kreisnetz_api::i18n::{Installation, Language, Message, SuggestedCommand, msg};

use crate::fit;

/// A line width at which no table is wrapped or truncated.
const UNLIMITED_WIDTH: usize = 10_000;

/// Output properties that affect rendering.
#[derive(Clone, Debug, Eq, PartialEq)]
pub struct Screen {
    pub language: Language,
    /// What suggested commands need in order to work.
    pub installation: Installation,
    /// Line width in columns. Text is only wrapped and truncated on a terminal.
    pub width: usize,
    /// Terminal height in rows. `None` if the output is not a terminal or its size is unknown.
    pub height: Option<usize>,
    pub is_terminal: bool,
    /// Whether the locale says that the terminal understands UTF-8.
    pub is_utf8: bool,
    /// Whether colour may be used.
    pub color: bool,
    /// Whether to format for screen readers: no tables, and words instead of symbols.
    pub accessible: bool,
    /// The current time, used for relative timestamps.
    pub now: Moment,
}

#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub enum Layout {
    /// Aligned columns, symbols and hints.
    Terminal,
    /// Tab-separated columns with the same values as in JSON. No headings or hints.
    Pipe,
    /// One `name: value` pair per line, with words instead of symbols.
    Accessible,
}

/// Status symbol at the start of a line.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub(crate) enum Mark {
    Success,
    Warning,
    Error,
    Note,
}

impl Screen {
    /// Renders `message`, with suggested commands that the user can paste.
    pub fn say(&self, message: impl Borrow<Message>) -> String {
        self.language.say_for(&self.installation, message.borrow())
    }

    pub(crate) fn command(&self, command: &SuggestedCommand) -> String {
        command.render(self.language, &self.installation)
    }

    /// Returns the layout to use for the output.
    pub const fn layout(&self) -> Layout {
        match (self.accessible, self.is_terminal) {
            (true, _) => Layout::Accessible,
            (false, true) => Layout::Terminal,
            (false, false) => Layout::Pipe,
        }
    }

    /// Returns the screen for a table that stands amid text. People read such a table even in a
    /// pipe, so it keeps its headings.
    pub(crate) fn amid_text(&self) -> Self {
        match self.layout() {
            Layout::Pipe => Self {
                is_terminal: true,
                width: UNLIMITED_WIDTH,
                ..self.clone()
            },
            Layout::Terminal | Layout::Accessible => self.clone(),
        }
    }

    /// Returns the line prefix for `mark`, including a trailing space.
    pub(crate) fn mark(&self, mark: Mark) -> String {
        let (symbol, label, code) = match mark {
            Mark::Success => ("✓", msg!("sign-good"), "32"),
            Mark::Warning => ("!", msg!("sign-warning"), "33"),
            Mark::Error => ("✗", msg!("sign-error"), "31"),
            Mark::Note => ("·", msg!("mark-note"), "2"),
        };
        match self.layout() {
            Layout::Accessible => format!("{}: ", self.language.say(label)),
            Layout::Terminal | Layout::Pipe => format!("{} ", self.paint(symbol, code)),
        }
    }

    /// Makes `text` bold if colour is enabled.
    pub(crate) fn bold(&self, text: &str) -> String {
        self.paint(text, "1")
    }

    /// Makes `text` dim if colour is enabled.
    pub(crate) fn dim(&self, text: &str) -> String {
        self.paint(text, "2")
    }

    /// Returns the width at which to wrap text.
    pub(crate) const fn columns(&self) -> usize {
        match self.layout() {
            Layout::Terminal => self.width,
            // Don't wrap for programs and screen readers.
            Layout::Pipe | Layout::Accessible => usize::MAX,
        }
    }

    /// Returns whether `text` and the following shell prompt fit in the terminal.
    pub(crate) fn fits(&self, text: &str) -> bool {
        let rows = || fit::rows(&fit::lines(text, self.width), self.width);
        self.height.is_none_or(|height| rows() < height)
    }

    fn paint(&self, text: &str, code: &str) -> String {
        if self.color && !self.accessible {
            format!("\u{1b}[{code}m{text}\u{1b}[0m")
        } else {
            text.to_owned()
        }
    }
}
