//! Text layout: labelled values, hints and wrapped paragraphs.

use kreisnetz_api::i18n::{Args, args};
use kreisnetz_api::terminal;
use kreisnetz_entries::county;
use unicode_width::UnicodeWidthStr;

use super::command_names::translated;
use super::screen::{Layout, Mark, Screen};
use crate::fit;

/// Indentation of fact labels, in columns.
const INDENT: usize = 2;
/// Minimum width for placing a value next to its label rather than below it.
const VALUE_MIN: usize = 20;

/// A labelled value, with an optional command for further details.
pub(crate) struct Fact {
    name: String,
    value: String,
    see: Option<String>,
}

impl Fact {
    /// Creates a fact labelled with the message `key`.
    pub(crate) fn new(screen: &Screen, key: &str, value: impl AsRef<str>) -> Self {
        Self {
            name: screen.language.say(key),
            value: terminal::line(value.as_ref()),
            see: None,
        }
    }

    /// Creates a fact with a literal label.
    pub(crate) fn named(name: &str, value: impl AsRef<str>) -> Self {
        Self {
            name: name.to_owned(),
            value: terminal::line(value.as_ref()),
            see: None,
        }
    }

    /// Attaches a command that shows further details.
    pub(crate) fn see(mut self, command: impl Into<String>) -> Self {
        self.see = Some(command.into());
        self
    }
}

/// Renders one fact per line, with aligned values.
pub(crate) fn facts(screen: &Screen, facts: &[Fact]) -> String {
    let least = screen
        .language
        .say("layout-names")
        .parse()
        .unwrap_or_default();
    let names = facts
        .iter()
        .map(|fact| fact.name.width() + 2)
        .max()
        .unwrap_or_default()
        .max(least);
    facts.iter().map(|fact| line(screen, fact, names)).collect()
}

fn line(screen: &Screen, fact: &Fact, names: usize) -> String {
    let see = fact.see.as_deref();
    match screen.form() {
        Layout::Accessible => hanging(screen, &format!("{}: ", fact.name), 0, &fact.value, see),
        Layout::Terminal if INDENT + names + VALUE_MIN > screen.width => {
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
                see,
            )
        }
        Layout::Terminal | Layout::Pipe => {
            let begin = format!("{}{}", " ".repeat(INDENT), padded(&fact.name, names));
            hanging(screen, &begin, INDENT + names, &fact.value, see)
        }
    }
}

/// Wraps `text` after the prefix `begin` with a hanging indent, and appends the command `see`.
///
/// `indent` is the display width of `begin`, which may contain colour codes.
pub(crate) fn hanging(
    screen: &Screen,
    begin: &str,
    indent: usize,
    text: &str,
    see: Option<&str>,
) -> String {
    let see = see.map(|see| translated(screen.language, see));
    let room = screen.columns().saturating_sub(indent);
    let mut lines = wrapped(text, room);
    if let (Layout::Accessible, Some(see)) = (screen.form(), &see) {
        lines.push(screen.language.text("layout-see", &args!["command" => see]));
    } else if let Some(see) = see {
        let see = format!("→ {see}");
        match lines.last_mut() {
            Some(last) if last.width() + 1 + see.width() <= room => {
                last.push(' ');
                last.push_str(&see);
            }
            _ => lines.push(see),
        }
    }
    let below = format!("\n{}", " ".repeat(indent));
    format!("{begin}{}\n", lines.join(&below))
}

/// Wraps `text` at spaces to `width` columns. Longer words, such as references, are not split.
pub(crate) fn wrapped(text: &str, width: usize) -> Vec<String> {
    let lines = textwrap::wrap(text.trim_start_matches(' '), fit::options(width));
    lines.into_iter().map(String::from).collect()
}

/// Sanitises untrusted paragraphs, then wraps and indents them.
pub(crate) fn paragraphs(screen: &Screen, text: &str) -> String {
    let begin = " ".repeat(INDENT);
    let clean = terminal::block(text);
    clean
        .trim_end()
        .lines()
        .map(|line| {
            if line.is_empty() {
                "\n".to_owned()
            } else {
                hanging(screen, &begin, INDENT, line, None)
            }
        })
        .collect()
}

/// Renders the message `key` as a next-step hint. Empty when piped.
pub(crate) fn next(screen: &Screen, key: &str, args: &Args) -> String {
    match screen.form() {
        Layout::Pipe => String::new(),
        Layout::Terminal | Layout::Accessible => command(screen, key, args),
    }
}

/// Renders several next-step hints, one per line. Empty when piped.
pub(crate) fn next_commands(screen: &Screen, keys: &[&str], args: &Args) -> String {
    if screen.form() == Layout::Pipe || keys.is_empty() {
        return String::new();
    }
    let begin = screen.language.say("next-heading") + " ";
    let commands: Vec<String> = keys.iter().map(|key| command(screen, key, args)).collect();
    format!("{begin}{}", commands.join(&" ".repeat(begin.width())))
}

/// Renders the message `key` without wrapping, so that the command in it can be copied.
pub(crate) fn command(screen: &Screen, key: &str, args: &Args) -> String {
    screen.language.text(key, args) + "\n"
}

/// Renders the message `key`, prefixed with a status mark.
pub(crate) fn marked(screen: &Screen, mark: Mark, key: &str, args: &Args) -> String {
    hanging(
        screen,
        &screen.mark(mark),
        2,
        &screen.language.text(key, args),
        None,
    )
}

/// Renders the message `key`, wrapped.
pub(crate) fn said(screen: &Screen, key: &str, args: &Args) -> String {
    hanging(screen, "", 0, &screen.language.text(key, args), None)
}

/// Renders the source attributions that must accompany county statistics.
pub(crate) fn sources(screen: &Screen) -> String {
    [county::SOURCE_BKG, county::SOURCE_DESTATIS]
        .map(|source| hanging(screen, "", 0, source, None))
        .concat()
}

/// Renders the undo command, if any.
pub(crate) fn undo(screen: &Screen, undo: Option<&str>) -> String {
    undo.map(|undo| translated(screen.language, undo))
        .map(|undo| command(screen, "undo", &args!["command" => undo]))
        .unwrap_or_default()
}

/// Pads `text` with spaces to `width` columns.
pub(crate) fn padded(text: &str, width: usize) -> String {
    format!("{text}{}", " ".repeat(width.saturating_sub(text.width())))
}
