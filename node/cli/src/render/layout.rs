//! Text layout: labelled values, hints and wrapped paragraphs.

use std::borrow::Borrow;

use kreisnetz_api::i18n::{Message, SuggestedCommand, msg};
use kreisnetz_api::terminal;
use kreisnetz_entries::county;
use unicode_width::UnicodeWidthStr;

use super::screen::{Layout, Mark, Screen};
use crate::fit;

/// Indentation of labels, in columns.
const INDENT: usize = 2;
/// Minimum width for placing a value next to its label rather than below it.
const VALUE_MIN: usize = 20;

/// A labelled value, with an optional command for further details.
pub(crate) struct Fact {
    name: String,
    value: String,
    hint: Option<SuggestedCommand>,
}

impl Fact {
    pub(crate) fn new(
        screen: &Screen,
        label: impl Borrow<Message>,
        value: impl AsRef<str>,
    ) -> Self {
        Self {
            name: screen.say(label),
            value: terminal::line(value.as_ref()),
            hint: None,
        }
    }

    pub(crate) fn with_label(name: &str, value: impl AsRef<str>) -> Self {
        Self {
            name: name.to_owned(),
            value: terminal::line(value.as_ref()),
            hint: None,
        }
    }

    /// Attaches a command that shows further details.
    pub(crate) fn with_hint(mut self, command: SuggestedCommand) -> Self {
        self.hint = Some(command);
        self
    }
}

/// Renders one labelled value per line, with the values aligned.
pub(crate) fn facts(screen: &Screen, facts: &[Fact]) -> String {
    let min_width = screen.say(msg!("layout-names")).parse().unwrap_or_default();
    let label_width = facts
        .iter()
        .map(|fact| fact.name.width() + 2)
        .max()
        .unwrap_or_default()
        .max(min_width);
    facts
        .iter()
        .map(|fact| line(screen, fact, label_width))
        .collect()
}

fn line(screen: &Screen, fact: &Fact, label_width: usize) -> String {
    let command = fact.hint.as_ref().map(|hint| screen.command(hint));
    let hint = command.as_deref();
    match screen.layout() {
        Layout::Accessible => hanging(screen, &format!("{}: ", fact.name), 0, &fact.value, hint),
        Layout::Terminal if INDENT + label_width + VALUE_MIN > screen.width => {
            let name = if fact.name.is_empty() {
                String::new()
            } else {
                hanging(screen, &" ".repeat(INDENT), INDENT, &fact.name, None)
            };
            name + &hanging(
                screen,
                &" ".repeat(2 * INDENT),
                2 * INDENT,
                &fact.value,
                hint,
            )
        }
        Layout::Terminal | Layout::Pipe => {
            let prefix = format!("{}{}", " ".repeat(INDENT), padded(&fact.name, label_width));
            hanging(screen, &prefix, INDENT + label_width, &fact.value, hint)
        }
    }
}

/// Formats `text` after `prefix` with a hanging indent. Appends the command `hint`, if given.
///
/// `indent` is the display width of `prefix`.
pub(crate) fn hanging(
    screen: &Screen,
    prefix: &str,
    indent: usize,
    text: &str,
    hint: Option<&str>,
) -> String {
    let available = screen.columns().saturating_sub(indent);
    let mut lines = wrapped(text, available);

    match hint {
        Some(hint) if screen.layout() == Layout::Accessible => {
            lines.push(screen.say(msg!("layout-see", command = hint)));
        }
        Some(hint) => {
            let arrow = screen.installation.unbroken("→ ");
            append_fitting(&mut lines, arrow + hint, available);
        }
        None => {}
    }

    let line_break = format!("\n{}", " ".repeat(indent));
    format!("{prefix}{}\n", lines.join(&line_break))
}

/// Appends `text` to the last line if that stays within `width` columns, else as a new line.
fn append_fitting(lines: &mut Vec<String>, text: String, width: usize) {
    match lines.last_mut() {
        Some(last) if last.width() + 1 + text.width() <= width => {
            last.push(' ');
            last.push_str(&text);
        }
        _ => lines.push(text),
    }
}

/// Wraps `text` to `width` columns. Long words are not split.
pub(crate) fn wrapped(text: &str, width: usize) -> Vec<String> {
    let lines = textwrap::wrap(text.trim_start_matches(' '), fit::options(width));
    lines.into_iter().map(String::from).collect()
}

/// Sanitises untrusted paragraphs, then wraps and indents them.
pub(crate) fn paragraphs(screen: &Screen, text: &str) -> String {
    indented(screen, text, INDENT)
}

/// Sanitises and wraps untrusted paragraphs. No line is indented, so none can pass for a fact.
pub(crate) fn prose(screen: &Screen, text: &str) -> String {
    indented(screen, text, 0)
}

fn indented(screen: &Screen, text: &str, indent: usize) -> String {
    let prefix = " ".repeat(indent);
    // An empty Braille pattern could indent foreign text until it looks like one of our facts.
    let clean = terminal::block(text).replace('\u{2800}', " ");
    clean
        .trim_end()
        .lines()
        .map(|line| {
            if line.is_empty() {
                "\n".to_owned()
            } else {
                hanging(screen, &prefix, indent, line.trim_start(), None)
            }
        })
        .collect()
}

/// Renders `message` as a hint. Returns an empty string for piped output.
pub(crate) fn next_hint(screen: &Screen, message: impl Borrow<Message>) -> String {
    match screen.layout() {
        Layout::Pipe => String::new(),
        Layout::Terminal | Layout::Accessible => command(screen, message),
    }
}

/// Renders `message` without wrapping, so that the command in it can be copied.
pub(crate) fn command(screen: &Screen, message: impl Borrow<Message>) -> String {
    screen.say(message) + "\n"
}

/// Renders `message`, prefixed with a status mark.
pub(crate) fn marked_line(screen: &Screen, mark: Mark, message: impl Borrow<Message>) -> String {
    let width = screen.columns().saturating_sub(INDENT);
    let text = fit::fill("", &screen.say(message), width);
    let line_break = format!("\n{}", " ".repeat(INDENT));
    format!("{}{}\n", screen.mark(mark), text.replace('\n', &line_break))
}

/// Renders `message`, wrapped. A command in it stays on one line.
pub(crate) fn message_line(screen: &Screen, message: impl Borrow<Message>) -> String {
    fit::fill("", &screen.say(message), screen.columns()) + "\n"
}

/// Renders the source attributions that must accompany county statistics.
pub(crate) fn sources(screen: &Screen) -> String {
    [county::SOURCE_BKG, county::SOURCE_DESTATIS]
        .map(|source| hanging(screen, "", 0, source, None))
        .concat()
}

/// Renders the undo command, if any.
pub(crate) fn undo(screen: &Screen, undo: Option<&SuggestedCommand>) -> String {
    match undo {
        Some(undo) => command(screen, msg!("undo", command = undo)),
        None => String::new(),
    }
}

/// Pads `text` with spaces to `width` columns.
pub(crate) fn padded(text: &str, width: usize) -> String {
    format!("{text}{}", " ".repeat(width.saturating_sub(text.width())))
}
