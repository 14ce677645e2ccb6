//! Text formatting helpers.

use kreisnetz_api::i18n::{Language, args};
use kreisnetz_api::{Foreign, terminal};

/// Sanitises untrusted text into a single line.
#[must_use]
pub fn line(text: &Foreign) -> String {
    terminal::line(text.as_untrusted())
}

/// Joins the parts that are present and not empty.
pub fn joined<T: Into<Option<String>>>(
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

/// Formats "A, B and C", or "A, B and 5 more" if there are more than `most` names.
pub fn listed(language: Language, names: impl IntoIterator<Item = String>, most: usize) -> String {
    let mut names: Vec<String> = names.into_iter().collect();
    if names.len() > most {
        let more = names.split_off(most.saturating_sub(1)).len();
        names.push(language.text("list-more", &args!["count" => more]));
    }
    let last = names.pop().unwrap_or_default();
    if names.is_empty() {
        return last;
    }
    language.text(
        "list-and",
        &args!["first" => names.join(", "), "last" => last],
    )
}

/// Truncates `text` to `most` characters at a word boundary, appending "…".
#[must_use]
pub fn shortened(text: &str, most: usize) -> String {
    if text.chars().count() <= most {
        return text.to_owned();
    }
    let start: String = text.chars().take(most.saturating_sub(2)).collect();
    let words = start
        .rsplit_once(' ')
        .map_or(start.as_str(), |(words, _)| words);
    format!("{words} …")
}

/// Quotes untrusted text, truncated to `most` characters.
#[must_use]
pub fn quoted(language: Language, text: &Foreign, most: usize) -> String {
    language.text(
        "quotation",
        &args!["text" => shortened(line(text).trim(), most)],
    )
}

/// Returns the text with its first letter in upper case.
#[must_use]
pub fn capital(text: &str) -> String {
    let mut letters = text.chars();
    letters
        .next()
        .map(|first| first.to_uppercase().chain(letters).collect())
        .unwrap_or_default()
}
