//! Snippet selection and highlighting.

use std::ops::Range;

use crate::analysis::groups::{self, Group};
use crate::analysis::{self, Language};
use crate::limits::SNIPPET_CHARS_MAX;
use crate::query::Snippet;
use crate::term_expr::HighlightTerms;

/// Number of characters shown before the first match.
const CHARS_BEFORE_MATCH: usize = 40;

/// Builds a snippet from the first matching passage. Each passage has the form `language\ntext`.
///
/// The preferred language is tried first, then German. If nothing matches, the first passage is
/// used.
pub(crate) fn build(
    passages: &[&str],
    highlights: &HighlightTerms,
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
        .map(|(lang, text)| (text, matches(text, Language::from_tag(lang), highlights)))
        .find(|(_, matches)| !matches.is_empty());
    match (matched, passages.first()) {
        (Some((text, matches)), _) => truncate(text, matches),
        (None, Some((_, text))) => truncate(text, Vec::new()),
        (None, None) => Snippet::default(),
    }
}

fn collapse_whitespace(text: &str) -> String {
    text.split_whitespace().collect::<Vec<_>>().join(" ")
}

fn matches(text: &str, language: Language, highlights: &HighlightTerms) -> Vec<Range<usize>> {
    if highlights.is_empty() {
        return Vec::new();
    }
    groups::split(text)
        .flat_map(|group| matches_in(text, &group, language, highlights))
        .collect()
}

fn matches_in(
    text: &str,
    group: &Group,
    language: Language,
    highlights: &HighlightTerms,
) -> Vec<Range<usize>> {
    let has_match = |range: &Range<usize>| {
        analysis::surfaces(&text[range.clone()], language)
            .into_iter()
            .any(|surface| highlights.contains(language, surface))
    };
    let parts: Vec<Range<usize>> = group
        .parts
        .iter()
        .filter(|part| has_match(part))
        .cloned()
        .collect();
    match (parts.is_empty(), group.parts.first(), group.parts.last()) {
        (true, Some(first), Some(last))
            if group.parts.len() > 1 && has_match(&(first.start..last.end)) =>
        {
            std::iter::once(first.start..last.end).collect()
        }
        _ => parts,
    }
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
    let (before, after) = (
        if window.start > 0 { "… " } else { "" },
        if window.end < text.len() { " …" } else { "" },
    );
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

    fn bus() -> HighlightTerms {
        let stems = [
            (Language::German, "bus".to_owned()),
            (Language::German, "burgerbus".to_owned()),
        ]
        .into();
        HighlightTerms {
            stems,
            ..HighlightTerms::default()
        }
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
            build(&passages, &HighlightTerms::default(), Some("en")).text,
            "A plan."
        );
        assert_eq!(
            build(&passages, &HighlightTerms::default(), None).text,
            "Ein Plan."
        );
        assert_eq!(build(&[], &bus(), None), Snippet::default());
    }
}
