//! Reads suggestions from a name, a tag, a README and a licence text. The author sees each of them.

use kreisnetz_entries::text;
use pulldown_cmark::{Event, HeadingLevel, Parser, Tag, TagEnd};

/// The limits of `title` and `summary`.
const TITLE_CHARS_MAX: usize = 100;
const SUMMARY_CHARS_MAX: usize = 150;
/// A shorter paragraph is a row of links or a slogan.
const SUMMARY_WORDS_MIN: usize = 4;

/// Phrases that identify a licence, in lower case and without punctuation.
const LICENCES: [(&str, &str); 13] = [
    ("european union public licence v 1 2", "EUPL-1.2"),
    ("lizenz für die europäische union v 1 2", "EUPL-1.2"),
    ("european union public licence v 1 1", "EUPL-1.1"),
    (
        "gnu affero general public license version 3",
        "AGPL-3.0-only",
    ),
    (
        "gnu lesser general public license version 3",
        "LGPL-3.0-only",
    ),
    (
        "gnu lesser general public license version 2 1",
        "LGPL-2.1-only",
    ),
    ("gnu general public license version 3", "GPL-3.0-only"),
    ("gnu general public license version 2", "GPL-2.0-only"),
    ("apache license version 2 0", "Apache-2.0"),
    ("mozilla public license version 2 0", "MPL-2.0"),
    (
        "permission is hereby granted free of charge to any person obtaining a copy of this software",
        "MIT",
    ),
    ("bsd 3 clause license", "BSD-3-Clause"),
    ("bsd 2 clause license", "BSD-2-Clause"),
];

/// Returns the licence that `text` names first. Many name compatible ones further down.
pub(super) fn licence(text: &str) -> Option<String> {
    let words: Vec<&str> = text
        .split(|c: char| !c.is_alphanumeric())
        .filter(|word| !word.is_empty())
        .take(150)
        .collect();
    let opening = words.join(" ").to_lowercase();
    let found = LICENCES
        .iter()
        .filter_map(|(phrase, id)| Some((opening.find(phrase)?, id)));
    found.min().map(|(_, id)| (*id).to_owned())
}

/// Returns the heading that a README opens with, and the first sentence of its introduction.
pub(super) fn title_and_summary(readme: &str) -> (Option<String>, Option<String>) {
    let mut title = None;
    let mut block = String::new();
    let mut is_in_image = false;
    for event in Parser::new(readme) {
        match event {
            Event::Start(Tag::Heading { level, .. })
                if level > HeadingLevel::H1 || title.is_some() =>
            {
                break;
            }
            Event::Start(Tag::Paragraph | Tag::Heading { .. }) => block.clear(),
            Event::Start(Tag::Image { .. }) => is_in_image = true,
            Event::End(TagEnd::Image) => is_in_image = false,
            Event::Text(text) | Event::Code(text) if !is_in_image => block += &text,
            Event::SoftBreak | Event::HardBreak => block.push(' '),
            Event::End(TagEnd::Heading(_)) => title = line(&block, TITLE_CHARS_MAX),
            Event::End(TagEnd::Paragraph) if is_prose(&block) => {
                let is_short = block.chars().count() <= SUMMARY_CHARS_MAX;
                let first = block.split_inclusive(". ").next().unwrap_or(&block);
                return (
                    title,
                    line(if is_short { &block } else { first }, SUMMARY_CHARS_MAX),
                );
            }
            _ => {}
        }
    }
    (title, None)
}

/// Rules out a slogan, and a field such as `Contributors: …`.
fn is_prose(paragraph: &str) -> bool {
    let words: Vec<&str> = paragraph.split_whitespace().collect();
    words.len() >= SUMMARY_WORDS_MIN && !words[0].ends_with(':')
}

fn line(text: &str, max: usize) -> Option<String> {
    let words: Vec<&str> = text.split_whitespace().collect();
    let line = words.join(" ").replace(text::is_forbidden, "");
    (!line.is_empty()).then(|| text::shorten(&line, max))
}

pub(super) fn without_extension(name: &str) -> &str {
    match name.rsplit_once('.') {
        Some((stem, _)) if !stem.is_empty() => stem.trim_end_matches(".tar"),
        _ => name,
    }
}

/// Splits `rufbus-1.2.0` into the name and the version.
pub(super) fn split_version(stem: &str) -> (&str, Option<&str>) {
    for (at, _) in stem.match_indices(['-', '_']) {
        let version = stem[at + 1..].trim_start_matches('v');
        if version
            .split_once('.')
            .is_some_and(|(major, _)| major.parse::<u32>().is_ok())
            && !version.contains(' ')
        {
            return (&stem[..at], Some(version));
        }
    }
    (stem, None)
}

/// Returns the `1.2` of `v1.2`, `release/1.2`, `app@1.2` or `app-1.2`.
pub(super) fn version_of_tag(tag: &str) -> &str {
    let name = tag.rsplit(['/', '@', '#']).next().unwrap_or(tag);
    let bare = name.trim_start_matches(['v', 'V']).trim_start_matches('.');
    if bare.starts_with(|c: char| c.is_ascii_digit()) {
        return bare;
    }
    let (_, version) = split_version(name);
    version.unwrap_or(name)
}

/// Derives a title such as "Konzept Rufbus" from `konzept_Rufbus`.
pub(super) fn title_of_name(stem: &str) -> String {
    // In a name that has spaces or underscores, a hyphen belongs to a word.
    let separator = if stem.contains([' ', '_']) { '_' } else { '-' };
    let words = stem.replace(separator, " ");
    let mut letters = words.trim().chars();
    let initial = letters.next().into_iter().flat_map(char::to_uppercase);
    initial.chain(letters).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn recognises_our_own_licence() {
        assert_eq!(
            licence(include_str!("../../../../LICENSE")).as_deref(),
            Some("EUPL-1.2")
        );
        assert_eq!(licence("Alle Rechte vorbehalten."), None);
    }

    #[test]
    fn readme_is_read_past_its_badges() {
        let (title, summary) = title_and_summary(
            "[![the build is green](a)](b)\n# Deichwart ![x](y)\n\nErfasst *Schäden*\nam Deich.\n",
        );
        assert_eq!(title.as_deref(), Some("Deichwart"));
        assert_eq!(summary.as_deref(), Some("Erfasst Schäden am Deich."));
    }

    #[test]
    fn tags_lose_their_prefix() {
        for tag in [
            "v1.2-rc.1",
            "release/1.2-rc.1",
            "app@1.2-rc.1",
            "my-app-v1.2-rc.1",
        ] {
            assert_eq!(version_of_tag(tag), "1.2-rc.1");
        }
    }
}
