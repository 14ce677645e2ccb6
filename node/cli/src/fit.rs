//! Wraps rendered text to the terminal width.
//!
//! A suggested command arrives here as one word, so it is never wrapped. See
//! [`Installation::for_wrapping`](kreisnetz_api::i18n::Installation::for_wrapping).

use textwrap::core::display_width;
use textwrap::{Options, WordSplitter};

/// Column separator.
const GAP: &str = "  ";
/// Minimum width of the description column. With less room, the description moves to the next line.
const COLUMN_MIN: usize = 30;
/// A line of help text that is at least this wide is assumed to continue on the next line.
const FULL_LINE_MIN: usize = 60;

/// Wraps each line that is wider than `width`.
pub(crate) fn lines(text: &str, width: usize) -> String {
    let lines: Vec<String> = text
        .split('\n')
        .map(|line| wrap_line(line, width))
        .collect();
    lines.join("\n")
}

/// Returns the number of terminal rows that `text` occupies as it is.
pub(crate) fn rows(text: &str, width: usize) -> usize {
    text.lines()
        .map(|line| display_width(line).div_ceil(width.max(1)).max(1))
        .sum()
}

/// Rewraps the paragraphs of `text` that are wider than `width`.
pub(crate) fn paragraphs(text: &str, width: usize) -> String {
    let all: Vec<&str> = text.split('\n').collect();
    let reflow = |paragraph: &[&str]| {
        if paragraph.iter().all(|line| display_width(line) <= width) {
            return paragraph.join("\n");
        }
        let parts: Vec<&str> = paragraph.iter().map(|line| line.trim()).collect();
        wrap_line(
            &(" ".repeat(indent(paragraph[0])) + &parts.join(" ")),
            width,
        )
    };
    let paragraphs: Vec<String> = all
        .chunk_by(|line, next| continues(line, next))
        .map(reflow)
        .collect();
    paragraphs.join("\n")
}

fn continues(line: &str, next: &str) -> bool {
    if next.is_empty() || next.trim().contains(GAP) || line.ends_with('\\') {
        return false;
    }
    let is_prose = indent(line) == 0 && indent(next) == 0 && display_width(line) >= FULL_LINE_MIN;
    let is_description = indent(next) > 16;
    is_prose || is_description
}

fn indent(line: &str) -> usize {
    line.len() - line.trim_start_matches(' ').len()
}

fn wrap_line(line: &str, width: usize) -> String {
    if display_width(line) <= width {
        return line.to_owned();
    }
    let (margin, text) = line.split_at(indent(line));
    let Some((name, description)) = text.split_once(GAP) else {
        return fill(margin, text, width);
    };

    let description = description.trim_start();
    let column = &line[..line.len() - description.len()];
    if display_width(column) + COLUMN_MIN <= width {
        return fill(column, description, width);
    }
    format!(
        "{}\n{}",
        fill(margin, name, width),
        fill(&format!("{margin}{GAP}"), description, width)
    )
}

/// Wraps `text` after `prefix`. Further lines are indented by the width of `prefix`.
pub(crate) fn fill(prefix: &str, text: &str, width: usize) -> String {
    let indent = " ".repeat(display_width(prefix));
    let options = options(width)
        .initial_indent(prefix)
        .subsequent_indent(&indent);
    textwrap::fill(text, options)
}

/// Returns options for wrapping at spaces only, so that references and URLs stay intact.
pub(crate) fn options(width: usize) -> Options<'static> {
    Options::new(width)
        .break_words(false)
        .word_splitter(WordSplitter::NoHyphenation)
}

#[cfg(test)]
mod tests {
    use kreisnetz_api::i18n::{Installation, with_plain_spaces};

    use super::*;

    #[test]
    fn line_wrapping_keeps_commands_intact() {
        let command = "kreisnetz suche --topic 'Kinder, Jugend und Familie'";
        let unbroken = Installation::default().for_wrapping().unbroken(command);
        let wrapped = lines(
            &format!("  Dazu können Sie weiter suchen: {unbroken}\n"),
            20,
        );
        assert_eq!(
            with_plain_spaces(&wrapped),
            format!("  Dazu können Sie\n  weiter suchen:\n  {command}\n")
        );
    }

    #[test]
    fn colour_codes_have_no_width() {
        assert_eq!(
            lines("\x1b[1mbereit\x1b[0m seit heute", 11),
            "\x1b[1mbereit\x1b[0m seit\nheute"
        );
    }

    #[test]
    fn help_text_is_reflowed_for_narrow_terminals() {
        let help =
            "  --all              auch veraltete\n                     Einträge\n  -n  nur planen";
        assert_eq!(paragraphs(help, 80), help);
        assert_eq!(
            paragraphs(help, 30),
            "  --all\n    auch veraltete Einträge\n  -n  nur planen"
        );
    }
}
