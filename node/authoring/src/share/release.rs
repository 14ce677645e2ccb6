//! Finds the version in a tag or a name, and the notes for a version in a changelog.

use std::ops::Range;
use std::sync::LazyLock;

use kreisnetz_entries::schema::FieldName;
use pulldown_cmark::{Event, HeadingLevel, Parser, Tag, TagEnd};

use regex::Regex;

use super::fields::is_fit;

const CHANGELOG_NAMES: [&str; 8] = [
    "changelog",
    "changes",
    "history",
    "news",
    "releases",
    "release_notes",
    "änderungen",
    "aenderungen",
];

/// The first words of headings that sort the changes of one release. Some changelogs give them the level
/// of the release's own heading.
const CHANGE_WORDS: &str = "\
    added breaking bug bugfixes bugs changed changes chores code dependencies deprecated deprecations docs \
    documentation enhancements features fixed fixes highlights improvements migration miscellaneous new \
    other performance refactoring removed reverts security upgrade upgrading what \
    änderungen behoben behobene entfernt fehlerbehebungen geändert hinzugefügt korrekturen neu neue \
    neuerungen sicherheit sonstiges verbesserungen";

static DOTTED_NUMBER: LazyLock<Regex> =
    LazyLock::new(|| pattern(r"(?:[-_ ][vV]?)?([0-9]+\.[0-9].*)"));
static PLAIN_VERSION: LazyLock<Regex> = LazyLock::new(|| {
    pattern(r"^([0-9]+(?:\.[0-9]+)+)(?i:[-._]?(?:alpha|beta|rc)(?:[-.]?[0-9]+)?)?$")
});
/// What a forge does not show: a comment, or an empty anchor.
static INVISIBLE: LazyLock<Regex> =
    LazyLock::new(|| pattern(r"^(?:(?s:<!--.*?(?:-->|$))|<a (?:name|id)=[^>]*>\s*(?:</a>)?)"));

fn pattern(source: &str) -> Regex {
    Regex::new(source).expect("the tests use each pattern")
}

/// Splits `rufbus-1.2-linux` before its first dotted number.
pub(super) fn split_name(stem: &str) -> (&str, Option<&str>) {
    match DOTTED_NUMBER.captures(stem) {
        Some(found) => (
            &stem[..stem.len() - found[0].len()],
            found.get(1).map(|rest| rest.as_str()),
        ),
        None => (stem, None),
    }
}

/// Returns the end of a name if that is certainly a version: numbers that are no date, perhaps with `rc1`.
pub(super) fn plain_version(stem: &str) -> Option<&str> {
    let (name, rest) = split_name(stem);
    let rest = rest?;
    // The number in `php8.1` or `ubuntu-22.04` is that of a platform.
    let is_attached = stem.len() == name.len() + rest.len() && !["", "v", "V"].contains(&name);
    let numbers = &PLAIN_VERSION.captures(rest)?[1];
    let is_month = numbers.len() == "22.04".len()
        && numbers[2..].starts_with(".0")
        && !numbers.ends_with(".0");
    (!is_attached && !is_month && !is_date(numbers) && is_fit(FieldName::Version, rest))
        .then_some(rest)
}

/// Returns the `1.2` of `v1.2`, and for the folder `app` also that of `app/1.2`, `app@1.2` or `app-v1.2`.
pub(super) fn version_of_tag<'a>(tag: &'a str, folder: &str) -> Option<&'a str> {
    let after_name = tag.match_indices(['/', '@', '-', '_']).find_map(|(at, _)| {
        let name = tag[..at].rsplit('/').next()?;
        name.eq_ignore_ascii_case(folder).then(|| &tag[at + 1..])
    });
    after_name
        .and_then(bare_version)
        .or_else(|| bare_version(tag))
}

/// Returns the `1.2` of `anything-1.2`. That may be the version of only a part, so it is a guess.
pub(super) fn version_at_end(tag: &str) -> Option<&str> {
    let mut ends = tag
        .match_indices(['/', '@', '-', '_'])
        .map(|(at, _)| &tag[at + 1..]);
    ends.find_map(|end| bare_version(end).filter(|version| version.contains('.')))
}

fn bare_version(word: &str) -> Option<&str> {
    let version = word.trim_start_matches(['v', 'V']).trim_start_matches('.');
    let is_number = |part: &str| part.parse::<u64>().is_ok();
    // `2026-06` is a version, but `2026-umzug` is not.
    let is_numbered = match version.split_once('.') {
        Some((major, _)) => is_number(major),
        None => version.split('-').all(is_number),
    };
    (is_numbered && is_fit(FieldName::Version, version)).then_some(version)
}

/// Whether a file `name` in lower case is that of a changelog.
pub(super) fn is_changelog(name: &str) -> bool {
    let (stem, extension) = name.split_once('.').unwrap_or((name, "txt"));
    CHANGELOG_NAMES.contains(&stem) && ["md", "markdown", "rst", "txt"].contains(&extension)
}

struct Heading {
    level: HeadingLevel,
    range: Range<usize>,
    text: String,
}

impl Heading {
    fn words(&self) -> impl Iterator<Item = &str> {
        let words = self
            .text
            .split(|c: char| !c.is_alphanumeric() && !".-+".contains(c));
        words
            .map(|word| word.trim_end_matches('.'))
            .filter(|word| !word.is_empty())
    }

    /// Whether the heading ends the section of the release `version`, whose heading has the level `own`.
    fn ends_section(&self, own: HeadingLevel, version: &str) -> bool {
        // A bare number, as in "PHP 8", is a version only where releases are named like that.
        let has_parts = |version: &str| version.contains(['.', '-']);
        let is_version =
            |word| bare_version(word).is_some_and(|other| has_parts(other) || !has_parts(version));
        if self.level <= own {
            let first = self.words().find(|word| word.contains(char::is_alphabetic));
            let first = first.unwrap_or_default().to_lowercase();
            let sorts_changes = CHANGE_WORDS.split(' ').any(|word| word == first);
            return !sorts_changes || self.words().any(is_version);
        }

        // Generators give a patch release a smaller heading, which has only its version and its date.
        let mut words = self.words().filter(|word| *word != "-");
        words.next().is_some_and(is_version) && words.all(is_version)
    }

    fn begins_with(&self, version: &str) -> bool {
        let is_label = |word: &&str| ["version", "release"].contains(&word.to_lowercase().as_str());
        self.words()
            .find(|word| !is_label(word))
            .and_then(bare_version)
            == Some(version)
    }

    /// Returns the version that the heading announces. A date may stand on either side of it.
    fn version(&self) -> Option<&str> {
        let is_preliminary = self.words().any(|word| {
            let stem = word
                .trim_end_matches(|c: char| !c.is_alphabetic())
                .to_lowercase();
            ["alpha", "beta", "rc", "since", "seit", "from", "von"].contains(&stem.as_str())
        });
        if is_preliminary {
            return None;
        }
        let words: Vec<&str> = self.words().collect();
        let versions = words.iter().enumerate().filter_map(|(index, word)| {
            let version = bare_version(word)?;
            let before = index.checked_sub(1).map(|index| words[index]);
            let is_named = before.is_some_and(|before| before.eq_ignore_ascii_case("version"));
            let doubts = (!is_named, is_date(version), !version.contains('.'));
            Some((doubts, version))
        });
        let (_, version) = versions.min_by_key(|(doubts, _)| *doubts)?;
        Some(version)
    }
}

/// Whether `word` looks like `2026-12-14`, `14.12.2026`, `14.12.26`, `12.2026` or `2026.12`.
fn is_date(word: &str) -> bool {
    let lengths: Vec<usize> = word.split(['.', '-']).map(str::len).collect();
    matches!(
        lengths[..],
        [4, _, _] | [_, _, 4] | [2, 2, 2] | [_, 4] | [4, 2]
    )
}

fn headings(text: &str) -> Vec<Heading> {
    let mut headings = Vec::new();
    let mut words = String::new();
    for (event, range) in Parser::new(text).into_offset_iter() {
        match event {
            Event::Start(Tag::Heading { .. }) => words.clear(),
            Event::Text(text) | Event::Code(text) => words += &text,
            Event::End(TagEnd::Heading(level)) => headings.push(Heading {
                level,
                range,
                text: std::mem::take(&mut words),
            }),
            _ => {}
        }
    }
    headings
}

/// Returns Markdown without its HTML comments and anchors. Code keeps them.
pub(super) fn without_comments(text: &str) -> String {
    let mut kept = String::new();
    let mut copied = 0;
    for (event, range) in Parser::new(text).into_offset_iter() {
        if !matches!(event, Event::Html(_) | Event::InlineHtml(_)) {
            continue;
        }
        for (at, _) in text[range.clone()].match_indices('<') {
            let start = range.start + at;
            if start >= copied
                && let Some(found) = INVISIBLE.find(&text[start..])
            {
                kept += &text[copied..start];
                copied = start + found.end();
            }
        }
    }
    kept + &text[copied..]
}

/// What a changelog says about one version.
#[derive(Debug, PartialEq)]
pub(super) struct Section {
    pub(super) text: String,
    /// Whether a heading ends it. Otherwise it would go on in a part of the file that was not read.
    pub(super) has_end: bool,
}

/// Returns the section of `changelog` for exactly this `version`.
pub(super) fn notes(changelog: &str, version: &str) -> Option<Section> {
    let version = bare_version(version)?;
    let changelog = without_comments(changelog);
    let headings = headings(&changelog);
    let (index, own) = headings
        .iter()
        .enumerate()
        .filter(|(_, heading)| heading.version() == Some(version))
        .min_by_key(|(_, heading)| !heading.begins_with(version))?;
    let mut following = headings.iter().skip(index + 1);
    let next = following.find(|heading| heading.ends_section(own.level, version));
    let end = next.map_or(changelog.len(), |next| next.range.start);

    // The link targets of all versions follow the oldest section.
    let lines: Vec<&str> = changelog
        .get(own.range.end..end)?
        .lines()
        .filter(|line| !(line.starts_with('[') && line.contains("]: ")))
        .collect();
    Some(Section {
        text: lines.join("\n").trim().to_owned(),
        has_end: next.is_some(),
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn tag_is_a_bare_version_or_names_the_folder() {
        for prefix in ["", "v", "my-app@", "My-App-v", "apps/my-app/"] {
            let tag = format!("{prefix}1.2-rc.1");
            assert_eq!(version_of_tag(&tag, "my-app"), Some("1.2-rc.1"));
        }
        for tag in [
            "vor-umzug-2026",
            "2026-umzug",
            "karte/7.0",
            "app-web-1.0",
            "my-app-1.0",
        ] {
            assert_eq!(version_of_tag(tag, "app"), None, "{tag}");
        }
    }

    #[test]
    fn notes_are_those_of_exactly_this_version() {
        let changelog = "## Unreleased (since 1.2)\na\n## 1.2.1\nb\n## [1.2] - 2026-01-31\n\
            ### Neu\nc\n### 1.2-rc1\nd\n\n2025-01-31: v1.0\n---\ne\n\n[1.2]: https://a.example";
        assert_eq!(notes(changelog, "1.2").unwrap().text, "### Neu\nc");
        assert_eq!(notes(changelog, "1.0").unwrap().text, "e");
        assert_eq!(notes(changelog, "1"), None);
    }

    #[test]
    fn only_a_heading_ends_a_section() {
        let has_end = |start| notes(start, "2.0").unwrap().has_end;
        assert!(has_end("## 2.0\na\n## 1.0\nb"));
        assert!(!has_end("## 2.0\na\n### Neu\nb"));
        assert!(!has_end("## 2.0\na\n\n<!-- cut\n## 1.0"));
    }

    #[test]
    fn date_in_a_heading_is_not_its_version() {
        for heading in [
            "14.12.2026 – Version 2.7",
            "14.12.26 Version 2.7",
            "14.12.2026: 2.7",
            "14.12.26 – 2.7",
            "12.2026 – Release 2.7",
            "14.12.2026 – Version 2.7.",
        ] {
            let changelog = format!("## {heading}\na\n## 01.11.2026 – Version 2.6\nb");
            assert_eq!(notes(&changelog, "2.7").unwrap().text, "a", "{heading}");
        }
    }

    #[test]
    fn heading_about_something_else_ends_the_notes() {
        for heading in [
            "## Unreleased changes",
            "## Geplant",
            "# Ältere Versionen",
            "## Mitwirken",
        ] {
            let changelog = format!("## 2.0\n## 🐛 Bug Fixes\na\n{heading}\nb");
            assert_eq!(
                notes(&changelog, "2.0").unwrap().text,
                "## 🐛 Bug Fixes\na",
                "{heading}"
            );
        }
    }

    #[test]
    fn heading_that_begins_with_the_version_comes_first() {
        assert_eq!(
            notes("## Umstieg auf 2.0\na\n## Version 2.0\nb", "2.0")
                .unwrap()
                .text,
            "b"
        );
    }

    #[test]
    fn comments_and_anchors_are_dropped() {
        let changelog = "<!--\n## 2.0\nVorlage\n-->\n## 2.0\n<!-- intern\n\nbleibt -->\n- a<!-- b --> `<!-- c -->`\n\n\
            <a name=\"1.0\"></a>\n## 1.0\nd";
        assert_eq!(notes(changelog, "2.0").unwrap().text, "- a `<!-- c -->`");
    }

    #[test]
    fn heading_for_a_sort_of_change_ends_no_notes() {
        let own = "a\n## Breaking: PHP 8\n### Needs PHP 8.1\n### 1.1 Migration\nb";
        let changelog = format!("## [4.2.0]\n{own}\n## 4.2.0 beta 1\nc");
        assert_eq!(notes(&changelog, "4.2.0").unwrap().text, own);
    }
}
