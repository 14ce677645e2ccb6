//! Prints results to stdout and progress to stderr, with colours on terminals only.
//!
//! All output goes through this module. A closed pipe (`| head`) is not an error.

use std::io::{self, IsTerminal, Write};

use comfy_table::presets::NOTHING;
use comfy_table::{ContentArrangement, Table};

/// Output capabilities of stdout and stderr.
#[derive(Clone, Copy, Debug)]
pub struct Terminal {
    colour: bool,
    tables: bool,
    bars: bool,
    progress: bool,
    german: bool,
}

/// A semantic text style.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub enum Tone {
    Good,
    Bad,
    Strong,
    Faint,
}

impl Tone {
    /// Returns the ANSI code for this style (an SGR parameter, ECMA-48 §8.3.117).
    fn code(self) -> &'static str {
        match self {
            Self::Good => "32",
            Self::Bad => "31",
            Self::Strong => "1",
            Self::Faint => "2",
        }
    }
}

impl Terminal {
    /// Detects the capabilities from stdout, stderr and the environment.
    pub fn detect() -> Self {
        let set = |name: &str| std::env::var_os(name).is_some_and(|value| !value.is_empty());
        let dumb = std::env::var_os("TERM").is_some_and(|term| term == "dumb");
        let stdout = io::stdout().is_terminal();
        let plain = dumb || set("ACCESSIBLE");
        Self {
            colour: stdout && !plain && !set("NO_COLOR"),
            tables: stdout && !plain,
            bars: io::stderr().is_terminal() && !plain,
            progress: true,
            german: false,
        }
    }

    /// Sets the output language from the locale environment variables. Only the demo has translated
    /// output.
    pub(crate) fn localised(self) -> Self {
        let locale = ["LC_ALL", "LC_MESSAGES", "LANG"]
            .iter()
            .find_map(|name| std::env::var(name).ok().filter(|value| !value.is_empty()));
        let language = locale.as_deref().unwrap_or_default();
        Self {
            german: language.split(['_', '.', '@', '-']).next() == Some("de"),
            ..self
        }
    }

    /// Returns `english` or `german`, depending on the terminal's language.
    pub(crate) fn text<T>(self, english: T, german: T) -> T {
        if self.german { german } else { english }
    }

    /// Hides all progress, for a caller that reports its own.
    pub(crate) fn without_progress(self) -> Self {
        Self {
            progress: false,
            ..self
        }
    }

    pub(crate) fn shows_progress(self) -> bool {
        self.progress
    }

    /// Returns whether progress bars may be drawn on stderr.
    pub(crate) fn draws_bars(self) -> bool {
        self.bars
    }

    /// Returns whether colours are enabled on stdout.
    pub(crate) fn has_colour(self) -> bool {
        self.colour
    }

    /// Styles `text` with `tone` if colours are enabled.
    pub fn paint(self, tone: Tone, text: &str) -> String {
        if self.colour {
            format!("\x1b[{}m{text}\x1b[0m", tone.code())
        } else {
            text.to_owned()
        }
    }

    /// Prints a line to stdout.
    pub fn line(self, text: &str) {
        let mut stdout = io::stdout().lock();
        // Ignore write errors, such as a closed pipe.
        let _ = writeln!(stdout, "{text}").and_then(|()| stdout.flush());
    }

    /// Prints [`Self::render_table`].
    pub(crate) fn table<const N: usize>(self, heading: &[&str; N], rows: &[[String; N]]) {
        self.line(&self.render_table(heading, rows));
    }

    /// Renders an aligned table for a terminal, or tab-separated rows without a heading otherwise.
    pub(crate) fn render_table<const N: usize>(
        self,
        heading: &[&str; N],
        rows: &[[String; N]],
    ) -> String {
        if !self.tables {
            let lines: Vec<_> = rows.iter().map(|row| row.join("\t")).collect();
            return lines.join("\n");
        }

        let mut table = Table::new();
        table
            .load_style(NOTHING)
            .set_content_arrangement(ContentArrangement::Disabled)
            .set_header(heading)
            .add_rows(rows);
        table.trim_fmt()
    }

    /// Replaces what is on the screen by `text`. Elsewhere, it follows the earlier output.
    pub(crate) fn redraw(self, text: &str) {
        // Cursor position and erase in page (ECMA-48 §8.3.21 and §8.3.39).
        let start = if self.tables { "\x1b[H\x1b[J" } else { "\n" };
        self.line(&format!("{start}{text}"));
    }

    /// Prints a line to stderr.
    pub fn stderr_line(self, text: &str) {
        let _ = writeln!(io::stderr().lock(), "{text}");
    }
}
