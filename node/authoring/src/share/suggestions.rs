//! Reads suggestions from a name, a remote, a README and a licence text. The author sees each of them.

use kreisnetz_entries::schema::FieldName;
use kreisnetz_entries::{markdown, readme, text};
use pulldown_cmark::{Event, HeadingLevel, Tag, TagEnd};

use super::fields::{AssetFields, is_fit};

/// The limit of `summary`.
const SUMMARY_CHARS_MAX: usize = 150;
/// A shorter paragraph is a row of links or a slogan.
const SUMMARY_WORDS_MIN: usize = 4;

/// Words that have a capital only at the start of a sentence. A noun proves nothing, because it may
/// follow an abbreviation, as in "städt. Gebäude".
const SENTENCE_STARTS: &str = "\
    Alle Als Am Auch Auf Außerdem Bei Dabei Dadurch Dafür Damit Das Dazu Der Die Dies Diese Dieser Dieses \
    Durch Ein Eine Er Es Für Hier Im In Man Mit Sie So Über Um Wir Zudem \
    A All An As By For If It Its The There These They This To We When With You";

/// Frequent words that only one of the two languages has.
const GERMAN_WORDS: &str = "der die das den dem des ein eine einer einen und oder für mit von zu zum zur \
    im bei auf aus ist sind wird werden sich nicht";
const ENGLISH_WORDS: &str = "the a and or for with of to on from is are this that it you your";

/// Sets `field`, unless `value` is invalid.
pub(super) fn suggest(fields: &mut AssetFields, field: FieldName, value: Option<String>) {
    if let Some(value) = value.filter(|value| is_fit(field, value)) {
        fields.set(field, &value);
    }
}

/// Returns `text` as a title, if it can be one.
pub(super) fn title(text: &str) -> Option<String> {
    line(FieldName::Title, text)
}

pub(super) fn is_german(sentence: &str) -> bool {
    let sentence = sentence.to_lowercase();
    let count = |known: &str| {
        let words = sentence.split(|c: char| !c.is_alphabetic());
        words
            .filter(|word| known.split(' ').any(|other| other == *word))
            .count()
    };
    count(GERMAN_WORDS) > count(ENGLISH_WORDS)
}

/// Returns the web address of a git remote, without credentials.
pub(super) fn web_address(remote: &str) -> Option<String> {
    let (scheme, rest) = remote.split_once("://").unwrap_or(("", remote));
    let rest = rest.rsplit('@').next()?.split(['?', '#']).next()?;
    let rest = rest.trim_end_matches('/').trim_end_matches(".git");
    let (host, path) = match scheme {
        "http" | "https" => return Some(format!("{scheme}://{rest}")),
        "ssh" | "git" => rest.split_once('/')?,
        "" => rest.split_once(':')?,
        _ => return None,
    };
    // The port is that of SSH.
    let host = host.split(':').next()?;
    Some(format!("https://{host}/{path}"))
}

/// Returns the paths that the README at `name` shows as pictures, in Markdown or HTML. They need not exist.
pub(super) fn pictures(name: &str, source: &str) -> Vec<String> {
    let mut paths = Vec::new();
    for event in markdown::read(source).events {
        if let Event::Start(Tag::Image { dest_url, .. }) = event
            && let Some(address) = dest_url.split(['?', '#']).next()
            && let Ok(address) = percent_encoding::percent_decode_str(address).decode_utf8()
            && let Some(path) = readme::resolve(name, &address)
            && !paths.contains(&path)
        {
            paths.push(path);
        }
    }
    paths
}

/// Returns the heading that a README opens with, and the first sentence of its introduction.
pub(super) fn title_and_summary(source: &str) -> (Option<String>, Option<String>) {
    let mut title = None;
    let mut block = String::new();
    let mut is_in_image = false;
    for event in markdown::read(source).events {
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
            Event::End(TagEnd::Heading(_)) => title = self::title(&block),
            Event::End(TagEnd::Paragraph) if is_prose(&block) => {
                let is_short = block.chars().count() <= SUMMARY_CHARS_MAX;
                let first = first_sentence(&block);
                return (
                    title,
                    line(FieldName::Summary, if is_short { &block } else { first }),
                );
            }
            _ => {}
        }
    }
    (title, None)
}

/// Returns `paragraph` up to the first full stop that certainly ends a sentence. In doubt it goes on,
/// since a summary that is too long is left out, whereas one that is cut says something else.
fn first_sentence(paragraph: &str) -> &str {
    let is_end = |at: &usize| {
        let next = paragraph[at + 1..].split_whitespace().next();
        SENTENCE_STARTS.split(' ').any(|start| next == Some(start))
    };
    let mut stops = paragraph.match_indices(". ").map(|(at, _)| at);
    stops.find(is_end).map_or(paragraph, |at| &paragraph[..=at])
}

/// Rules out a slogan, and a field such as `Contributors: …`.
fn is_prose(paragraph: &str) -> bool {
    let words: Vec<&str> = paragraph.split_whitespace().collect();
    words.len() >= SUMMARY_WORDS_MIN && !words[0].ends_with(':')
}

/// Returns `text` if it fits `field` without being cut.
fn line(field: FieldName, text: &str) -> Option<String> {
    Some(text::clean_line(text)).filter(|line| is_fit(field, line))
}

pub(super) fn without_extension(name: &str) -> &str {
    match name.rsplit_once('.') {
        // The end of `app-1.2` is no extension.
        Some((stem, end)) if !stem.is_empty() && end.parse::<u64>().is_err() => {
            stem.trim_end_matches(".tar").trim_end_matches(".TAR")
        }
        _ => name,
    }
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
    fn readme_is_read_past_its_badges() {
        let (title, summary) = title_and_summary(
            "[![the build is green](a)](b)\n# Deichwart ![x](y)\n\nErfasst *Schäden*\nam Deich.\n",
        );
        assert_eq!(title.as_deref(), Some("Deichwart"));
        assert_eq!(summary.as_deref(), Some("Erfasst Schäden am Deich."));
    }

    #[test]
    fn address_of_a_picture_is_decoded() {
        let found = pictures("README.md", "![](bilder/%C3%9Cbersicht%20neu.png)");
        assert_eq!(found, ["bilder/Übersicht neu.png"]);
    }

    #[test]
    fn abbreviation_ends_no_summary() {
        let rest = "Außerdem gibt es noch viel mehr zu sagen. ".repeat(4);
        for sentence in [
            "Erfasst Schäden und ggf. Fotos am Deich.",
            "Erfasst Schäden, z. B. Risse, einschl. Fotos vom 3. Abschnitt.",
            "Zeigt alle städt. Gebäude und ihre techn. Anlagen.",
        ] {
            let (_, summary) = title_and_summary(&format!("{sentence} {rest}"));
            assert_eq!(summary.as_deref(), Some(sentence));
        }
        let long = format!("Erfasst ggf. {}am Deich.", "Schäden und ".repeat(15));
        assert_eq!(title_and_summary(&long).1, None);
    }

    #[test]
    fn remote_loses_its_credentials() {
        for remote in [
            "https://ci:a@b/c@git.example/it/app.git?token=1",
            "git@git.example:it/app.git",
            "ssh://erika@git.example:2222/it/app",
        ] {
            assert_eq!(web_address(remote).unwrap(), "https://git.example/it/app");
        }
        assert_eq!(web_address("/home/erika/app"), None);
    }
}
