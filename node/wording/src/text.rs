//! Text formatting helpers.

use kreisnetz_api::i18n::{Language, msg};
use kreisnetz_api::{UntrustedText, terminal};
use kreisnetz_entries::markdown::typed::as_line;

/// Sanitises untrusted text into a single line.
pub fn line(text: &UntrustedText) -> String {
    terminal::line(text.as_untrusted())
}

/// Like [`line()`], for a text that may be Markdown.
pub fn long_line(text: &UntrustedText) -> String {
    terminal::line(&as_line(text.as_untrusted()))
}

/// Joins the parts that are present and not empty.
pub fn join_nonempty<T: Into<Option<String>>>(
    parts: impl IntoIterator<Item = T>,
    separator: &str,
) -> String {
    let parts: Vec<String> = parts
        .into_iter()
        .filter_map(Into::into)
        .filter(|part| !part.is_empty())
        .collect();
    parts.join(separator)
}

/// Formats "A, B and C", or "A, B and 5 more" if there are more than `max` names.
pub fn format_list(
    language: Language,
    names: impl IntoIterator<Item = String>,
    max: usize,
) -> String {
    let mut names: Vec<String> = names.into_iter().collect();
    if names.len() > max {
        let more = names.split_off(max.saturating_sub(1)).len();
        names.push(language.say(msg!("list-more", count = more)));
    }
    let last = names.pop().unwrap_or_default();
    if names.is_empty() {
        return last;
    }
    language.say(msg!("list-and", first = names.join(", "), last))
}

/// Truncates `text` to `max` characters at a word boundary, appending "…".
pub fn truncate_words(text: &str, max: usize) -> String {
    if text.chars().count() <= max {
        return text.to_owned();
    }
    let start: String = text.chars().take(max.saturating_sub(2)).collect();
    let words = start
        .rsplit_once(' ')
        .map_or(start.as_str(), |(words, _)| words);
    format!("{words} …")
}

/// Quotes untrusted text, truncated to `max` characters.
pub fn quoted(language: Language, text: &UntrustedText, max: usize) -> String {
    language.say(msg!(
        "quotation",
        text = truncate_words(long_line(text).trim(), max)
    ))
}

/// Returns the text with its first letter in upper case.
pub fn capitalize(text: &str) -> String {
    let mut letters = text.chars();
    letters
        .next()
        .map(|first| first.to_uppercase().chain(letters).collect())
        .unwrap_or_default()
}

/// Names an entry by its quoted title, or by its reference if the title is not available.
pub fn entry_name(language: Language, title: Option<&UntrustedText>, reference: &str) -> String {
    const TITLE_CHARS_MAX: usize = 100;
    title.map_or_else(
        || reference.to_owned(),
        |title| quoted(language, title, TITLE_CHARS_MAX),
    )
}
