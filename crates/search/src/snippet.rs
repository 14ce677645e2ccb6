//! Snippet selection and highlighting.

use std::collections::BTreeSet;
use std::ops::Range;

use crate::analysis::{Language, fold::fold, groups};
use crate::limits::SNIPPET_CHARS_MAX;
use crate::query::SearchResults;
use crate::{Snippet, tokenizer};

/// Number of characters shown before the first match.
const CHARS_BEFORE_MATCH: usize = 40;

/// Number of bytes at the start of a stem that a word must contain to be analyzed.
const STEM_START_BYTES: usize = 3;

/// Builds a snippet from the first matching passage. Each passage has the form `language\ntext`.
///
/// The preferred language is tried first, then German. If nothing matches, the first passage is
/// used.
pub(crate) fn build(
    passages: &[&str],
    highlights: &BTreeSet<String>,
    preferred: Option<&str>,
) -> Snippet {
    let mut passages: Vec<(&str, String)> = passages
        .iter()
        .filter_map(|passage| passage.split_once('\n'))
        .map(|(lang, text)| (lang, collapse_whitespace(text)))
        .collect();
    passages.sort_by_key(|(lang, _)| (preferred != Some(*lang), *lang != "de"));

    let matched = passages
        .iter()
        .map(|(_, text)| (text, matches(text, highlights)))
        .find(|(_, matches)| !matches.is_empty());
    match (matched, passages.first()) {
        (Some((text, matches)), _) => truncate(text, matches),
        (None, Some((_, text))) => truncate(text, Vec::new()),
        (None, None) => Snippet::default(),
    }
}

impl SearchResults {
    /// Returns the words of a document's `content` that match: the first one for each term.
    pub fn found_in<'a>(&self, content: &'a str) -> Vec<&'a str> {
        let mut missing = self.hit_terms.clone();
        let mut found = Vec::new();
        for mark in matches(content, &self.hit_terms) {
            let word = &content[mark];
            let before = missing.len();
            for term in tokenizer::terms(&word.replace('-', "")) {
                missing.remove(&term);
            }
            if missing.len() < before {
                found.push(word);
            }
        }
        found
    }
}

fn collapse_whitespace(text: &str) -> String {
    text.split_whitespace().collect::<Vec<_>>().join(" ")
}

fn matches(text: &str, highlights: &BTreeSet<String>) -> Vec<Range<usize>> {
    let starts: Vec<_> = highlights
        .iter()
        .map(|term| term.trim_start_matches(['+', '~']))
        .map(|stem| &stem[..stem.floor_char_boundary(STEM_START_BYTES)])
        .collect();
    let is_marked = |raw: &str| {
        // Most words can be ruled out without splitting them.
        let folded = fold(raw, Language::German);
        starts.iter().any(|start| folded.contains(start))
            && tokenizer::terms(raw)
                .iter()
                .any(|term| highlights.contains(term))
    };

    let mut marks = Vec::new();
    for group in groups::split(text) {
        let before = marks.len();
        for part in &group.parts {
            if is_marked(&text[part.clone()]) {
                marks.push(part.clone());
            }
        }

        // If no part of a hyphenated word matches, their concatenation still may.
        if let [first, .., last] = &group.parts[..]
            && marks.len() == before
        {
            let joined: String = group.parts.iter().map(|part| &text[part.clone()]).collect();
            if is_marked(&joined) {
                marks.push(first.start..last.end);
            }
        }
    }
    marks
}

/// Truncates a passage at word boundaries around its first match.
fn truncate(text: &str, matches: Vec<Range<usize>>) -> Snippet {
    if text.chars().count() <= SNIPPET_CHARS_MAX {
        return Snippet {
            text: text.to_owned(),
            matches,
        };
    }

    let window = window(text, matches.first().map_or(0, |first| first.start));
    let before = if window.start > 0 { "… " } else { "" };
    let after = if window.end < text.len() { " …" } else { "" };

    let inside = matches
        .into_iter()
        .filter(|range| range.start >= window.start && range.end <= window.end);
    let shift = |at: usize| at - window.start + before.len();
    let matches = inside
        .map(|range| shift(range.start)..shift(range.end))
        .collect();
    Snippet {
        text: format!("{before}{}{after}", &text[window]),
        matches,
    }
}

fn window(text: &str, first_match: usize) -> Range<usize> {
    let mut start = text[..first_match]
        .char_indices()
        .rev()
        .nth(CHARS_BEFORE_MATCH)
        .map_or(0, |(at, _)| at);
    if start > 0 {
        start = text[start..first_match]
            .find(' ')
            .map_or(first_match, |space| start + space + 1);
    }
    let Some((limit, _)) = text[start..].char_indices().nth(SNIPPET_CHARS_MAX) else {
        return start..text.len();
    };
    let end = text[start..start + limit]
        .rfind(' ')
        .map_or(start + limit, |space| start + space);
    start..end
}

#[cfg(test)]
mod tests {
    use super::*;

    fn bus() -> BTreeSet<String> {
        ["bus".to_owned(), "+bus".to_owned()].into()
    }

    #[test]
    fn highlights_first_matching_passage() {
        let snippet = build(
            &[
                "de\nPlan für alle.",
                "de\n## Fahrten\n\n- Der **Bürgerbus** fährt.",
            ],
            &bus(),
            None,
        );
        assert_eq!(snippet.text, "## Fahrten - Der **Bürgerbus** fährt.");
        assert_eq!(
            snippet
                .matches
                .iter()
                .map(|range| &snippet.text[range.clone()])
                .collect::<Vec<_>>(),
            ["Bürgerbus"]
        );
    }

    #[test]
    fn truncates_around_match() {
        let text = format!(
            "de\n{}Bürger-Bus{}",
            "wörter davor ".repeat(30),
            " wörter danach".repeat(30)
        );
        let snippet = build(&[&text], &bus(), None);
        assert!(
            snippet.text.starts_with("… ") && snippet.text.ends_with(" …"),
            "{}",
            snippet.text
        );
        assert!(snippet.text.chars().count() <= SNIPPET_CHARS_MAX + 4);
        assert_eq!(&snippet.text[snippet.matches[0].clone()], "Bus");
    }

    #[test]
    fn falls_back_to_preferred_language() {
        let passages = ["de\nEin Plan.", "en\nA plan."];
        assert_eq!(
            build(&passages, &BTreeSet::new(), Some("en")).text,
            "A plan."
        );
        assert_eq!(build(&passages, &BTreeSet::new(), None).text, "Ein Plan.");
        assert_eq!(build(&[], &bus(), None), Snippet::default());
    }
}
