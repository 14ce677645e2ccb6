//! Rules for text: permitted characters, permitted Markdown, and length.

use unicode_normalization::{UnicodeNormalization, is_nfc};
use unicode_security::mixed_script::AugmentedScriptSet;
use unicode_segmentation::UnicodeSegmentation;

/// Byte budget per grapheme cluster. A text limited to `n` clusters may use at most `n` times this
/// many bytes.
pub const BYTES_PER_CLUSTER: usize = 4;

/// Whether a text is one line or has paragraphs and lists.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub enum TextFormat {
    Line,
    /// Paragraphs and lists in Markdown; no HTML, no image.
    Markdown,
}

#[derive(Clone, Copy, Debug, Eq, PartialEq, thiserror::Error)]
pub enum TextError {
    #[error("line break in single-line text")]
    LineBreak,
    /// Leading or trailing whitespace.
    #[error("leading or trailing whitespace")]
    NotTrimmed,
    /// The text is not in Unicode normalisation form C.
    #[error("not in Unicode form NFC")]
    NotNormalised,
    /// A control, bidirectional, zero-width or private-use character.
    #[error("the character U+{:04X} is not allowed", *.0 as u32)]
    Character(char),
    /// Something that looks like an HTML element.
    #[error("HTML is not allowed")]
    Html,
    #[error("images are not allowed")]
    Image,
}

/// Characters that end a line. Word uses U+000B.
const LINE_BREAKS: [char; 6] = ['\r', '\u{b}', '\u{c}', '\u{85}', '\u{2028}', '\u{2029}'];

/// Normalises draft text: converts it to NFC, trims it, and replaces all line breaks with LF.
pub fn normalise(text: &str) -> String {
    let text = text.replace("\r\n", "\n").replace(LINE_BREAKS, "\n");
    text.nfc().collect::<String>().trim().to_owned()
}

/// Cleans imported text and collapses each run of whitespace into one space.
pub fn clean_line(text: &str) -> String {
    clean(text).split_whitespace().collect::<Vec<_>>().join(" ")
}

/// Cleans imported multi-line text and normalises its whitespace.
pub fn clean_paragraphs(text: &str) -> String {
    let cleaned = clean(text);
    let mut lines: Vec<&str> = Vec::new();
    for line in cleaned.lines().map(str::trim_end) {
        let follows_text = lines.last().is_some_and(|last| !last.is_empty());
        if !line.is_empty() || follows_text {
            lines.push(line);
        }
    }
    lines.join("\n").trim().to_owned()
}

/// Normalises text and removes its forbidden characters.
pub fn clean(text: &str) -> String {
    let mut kept = String::with_capacity(text.len());
    for c in text.replace("\r\n", "\n").chars() {
        match c {
            c if c == '\n' || LINE_BREAKS.contains(&c) => kept.push('\n'),
            '\t' => kept.push(' '),
            // U+FFFD is left over from an earlier decoding error.
            c if is_forbidden(c) || c == char::REPLACEMENT_CHARACTER => {}
            c => kept.push(c),
        }
    }
    normalise(&kept)
}

/// Shortens `text` to at most `n` grapheme clusters and `4 * n` bytes, marking a cut with `…`.
pub fn shorten(text: &str, n: usize) -> String {
    if fits(text, n) {
        return text.to_owned();
    }

    let bytes = n
        .saturating_mul(BYTES_PER_CLUSTER)
        .saturating_sub('…'.len_utf8());
    let mut kept = String::new();
    for cluster in text.graphemes(true).take(n.saturating_sub(1)) {
        if kept.len() + cluster.len() > bytes {
            break;
        }
        kept.push_str(cluster);
    }

    // Cut between words if that loses at most a fifth of the text.
    if let Some(space) = kept.rfind(char::is_whitespace)
        && space >= kept.len() - kept.len() / 5
    {
        kept.truncate(space);
    }
    format!("{}…", kept.trim_end())
}

/// Checks the characters, normalisation and markup of a text.
///
/// # Errors
///
/// Returns the first rule violated.
pub fn check(text: &str, format: TextFormat) -> Result<(), TextError> {
    let is_invalid = |c: &char| is_forbidden(*c) && !(*c == '\n' && format == TextFormat::Markdown);
    if !is_plain_latin(text) {
        match text.chars().find(is_invalid) {
            Some('\n') => return Err(TextError::LineBreak),
            Some(c) => return Err(TextError::Character(c)),
            None => {}
        }
    }
    if text.trim() != text {
        return Err(TextError::NotTrimmed);
    }
    if !is_below_marks(text) && !is_nfc(text) {
        return Err(TextError::NotNormalised);
    }
    if format == TextFormat::Markdown {
        check_markdown(text)
    } else {
        Ok(())
    }
}

/// Makes foreign Markdown fit for a text of at most `n` grapheme clusters. What would be refused as
/// HTML or as an image is replaced by a character reference, which [`unescape_markup`] reverts.
pub fn escape_markup(text: &str, n: usize) -> String {
    let mut escaped = String::new();
    let mut rest = text;
    while let Some((before, after)) = rest.split_once('<') {
        escaped += before;
        escaped += if opens_tag(after) { "&lt;" } else { "<" };
        rest = after;
    }
    escaped += rest;

    let shortened = shorten(&escaped.replace("![", "!&#91;"), n);
    // The cut may have gone through an autolink.
    match check_markdown(&shortened) {
        Ok(()) => shortened,
        Err(_) => escape_markup(&shortened, n),
    }
}

/// Reverts [`escape_markup`], for a place that shows all text as it is.
pub fn unescape_markup(text: &str) -> String {
    text.replace("&lt;", "<").replace("!&#91;", "![")
}

fn check_markdown(text: &str) -> Result<(), TextError> {
    if text.contains("![") {
        return Err(TextError::Image);
    }
    if text
        .match_indices('<')
        .any(|(at, _)| opens_tag(&text[at + 1..]))
    {
        Err(TextError::Html)
    } else {
        Ok(())
    }
}

/// Returns whether the text after a `<` looks like HTML.
fn opens_tag(after: &str) -> bool {
    after.starts_with(|c: char| c.is_ascii_alphabetic() || matches!(c, '/' | '!' | '?'))
        && !is_autolink(after)
}

/// Returns whether the text after a `<` is an autolink (CommonMark 0.31, section 6.5).
fn is_autolink(after: &str) -> bool {
    let Some((link, _)) = after.split_once('>') else {
        return false;
    };
    let is_web = link.starts_with("https://") || link.starts_with("http://");
    (is_web || crate::contact::is_email(link))
        && !link.contains(|c: char| c.is_whitespace() || c == '<')
}

/// Returns whether `c` is a control, invisible, private-use or non-character code point.
///
/// Newlines count as forbidden here, although [`check`] allows them in Markdown.
pub fn is_forbidden(c: char) -> bool {
    if c.is_ascii() {
        return c.is_ascii_control();
    }
    c.is_control()
        || matches!(c,
            // Bidirectional.
            '\u{061c}' | '\u{200e}' | '\u{200f}' | '\u{202a}'..='\u{202e}' | '\u{2066}'..='\u{2069}'
            // Line and paragraph separator.
            | '\u{2028}' | '\u{2029}'
            // Zero width and invisible: soft hyphen, joiners, operators, fillers, annotations,
            // tags.
            | '\u{00ad}' | '\u{034f}' | '\u{115f}' | '\u{1160}' | '\u{180e}' | '\u{200b}'..='\u{200d}' | '\u{2060}'..='\u{2065}'
            | '\u{206a}'..='\u{206f}' | '\u{3164}' | '\u{feff}' | '\u{ffa0}' | '\u{fff9}'..='\u{fffb}' | '\u{e0000}'..='\u{e0fff}'
            // Private use.
            | '\u{e000}'..='\u{f8ff}' | '\u{f0000}'..='\u{ffffd}' | '\u{100000}'..='\u{10fffd}')
        || is_noncharacter(c)
}

const fn is_noncharacter(c: char) -> bool {
    matches!(c, '\u{fdd0}'..='\u{fdef}') || (c as u32) & 0xfffe == 0xfffe
}

/// Counts extended grapheme clusters (Unicode Standard Annex 29).
pub fn grapheme_count(text: &str) -> usize {
    if is_below_marks(text) && !text.contains('\r') {
        text.chars().count()
    } else {
        text.graphemes(true).count()
    }
}

/// Returns whether `text` has only printable ASCII and U+00C0 to U+00FF, none of which is forbidden.
fn is_plain_latin(text: &str) -> bool {
    // 0xC3 is their first byte in UTF-8. A fold is vectorised, unlike `all`.
    let is_plain = |byte| matches!(byte, b' '..=b'~' | 0x80..=0xBF | 0xC3);
    text.bytes().fold(true, |all, byte| all & is_plain(byte))
}

/// Returns whether all characters in `text` are below U+0300, the first combining mark.
fn is_below_marks(text: &str) -> bool {
    // 0xCC is the first byte of U+0300 in UTF-8. `max` is vectorised, unlike `all`.
    text.bytes().fold(0, u8::max) < 0xCC
}

/// Returns whether `text` fits in `n` grapheme clusters and 4·`n` bytes.
pub fn fits(text: &str, n: usize) -> bool {
    // Check the byte length first to bound the cost of counting clusters.
    text.len() <= n.saturating_mul(BYTES_PER_CLUSTER) && grapheme_count(text) <= n
}

/// Returns whether `text` uses only the Latin script (Unicode Technical Standard 39).
pub fn is_latin(text: &str) -> bool {
    let mut scripts = AugmentedScriptSet::for_str(text);
    scripts.intersect_with(AugmentedScriptSet::for_char('a'));
    !scripts.is_empty()
}

/// Converts a name to slug form, without limiting its length.
///
/// The result is empty if `name` has no Latin letter or digit.
pub fn slugify(name: &str) -> String {
    let mut slug = String::with_capacity(name.len());
    for c in name.nfc().flat_map(char::to_lowercase) {
        match c {
            'ä' | 'æ' => slug.push_str("ae"),
            'ö' | 'ø' | 'œ' => slug.push_str("oe"),
            'ü' => slug.push_str("ue"),
            'ß' => slug.push_str("ss"),
            'a'..='z' => slug.push(c),
            c => match std::iter::once(c).nfd().next() {
                Some(base) if base.is_ascii_alphanumeric() => slug.push(base),
                _ if slug.is_empty() || slug.ends_with('-') => {}
                _ => slug.push('-'),
            },
        }
    }
    slug.truncate(slug.trim_end_matches('-').len());
    slug
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn no_forbidden_character_counts_as_plain() {
        for c in char::MIN..='\u{ffff}' {
            assert!(
                !(is_forbidden(c) && is_plain_latin(&c.to_string())),
                "{c:?}"
            );
        }
        assert!(is_plain_latin("Bürgerbüro, Straße"));
    }

    #[test]
    fn latin_fast_path_agrees_with_unicode_tables() {
        for first in '\0'..='\u{301}' {
            for second in ['a', 'ä', '\n', '\u{ad}', '\u{2ff}', '\u{300}'] {
                let text: String = [first, second, first].into_iter().collect();
                assert_eq!(grapheme_count(&text), text.graphemes(true).count());
                assert!(!is_below_marks(&text) || is_nfc(&text), "{text:?}");
            }
        }
    }

    #[test]
    fn umlaut_is_one_grapheme_cluster() {
        assert_eq!((grapheme_count("ä"), grapheme_count("a\u{308}")), (1, 1));
        assert_eq!(normalise("  a\u{308}\r\nb "), "ä\nb");
        assert_eq!(
            check("a\u{308}", TextFormat::Line),
            Err(TextError::NotNormalised)
        );
    }

    #[test]
    fn length_limit_applies_to_both_graphemes_and_bytes() {
        assert!(fits(&"👪".repeat(10), 10), "10 clusters, 40 bytes");
        assert!(!fits(&"👪".repeat(11), 10));
        let joined = "👨\u{200d}👩\u{200d}👧";
        assert_eq!(grapheme_count(joined), 1);
        assert!(!fits(joined, 1), "18 bytes are more than 4");
        assert_eq!(
            check(joined, TextFormat::Line),
            Err(TextError::Character('\u{200d}')),
            "its joiners are zero-width"
        );
        assert!(
            fits("e\u{301}\u{302}", 2) && !fits("e\u{301}\u{302}\u{303}\u{304}", 2),
            "one cluster of 9 bytes"
        );
    }

    #[test]
    fn rejects_forbidden_characters() {
        for c in [
            '\u{1b}',
            '\u{7f}',
            '\u{85}',
            '\u{202e}',
            '\u{2066}',
            '\u{200b}',
            '\u{feff}',
            '\u{ad}',
            '\u{e000}',
            '\u{e0041}',
            '\u{2028}',
            '\u{ffff}',
        ] {
            assert_eq!(
                check(&format!("a{c}b"), TextFormat::Markdown),
                Err(TextError::Character(c))
            );
        }
    }

    #[test]
    fn enforces_line_and_markdown_rules() {
        assert_eq!(check("a\nb", TextFormat::Line), Err(TextError::LineBreak));
        assert_eq!(check("a\n\n- b\n- 1 < 2 & c", TextFormat::Markdown), Ok(()));
        assert_eq!(
            check("a <b>x</b>", TextFormat::Markdown),
            Err(TextError::Html)
        );
        assert_eq!(
            check("a <!-- x", TextFormat::Markdown),
            Err(TextError::Html)
        );
        assert_eq!(
            check(
                "<https://www.uelzen.de> und <info@uelzen.de>",
                TextFormat::Markdown
            ),
            Ok(())
        );
        assert_eq!(
            check("<https://a b> <a@b>", TextFormat::Markdown),
            Err(TextError::Html)
        );
        assert_eq!(
            check("![x](y)", TextFormat::Markdown),
            Err(TextError::Image)
        );
        assert_eq!(check(" a", TextFormat::Line), Err(TextError::NotTrimmed));
    }

    #[test]
    fn detects_non_latin_script() {
        assert!(is_latin("Landräume – 24/7 für Café"));
        assert!(!is_latin("Ландкрайс"));
        assert!(!is_latin("Uеlzen"), "its second letter is Cyrillic");
    }

    #[test]
    fn slugify_transliterates_and_hyphenates_names() {
        assert_eq!(slugify("Lüchow-Dannenberg"), "luechow-dannenberg");
        assert_eq!(
            slugify("Neustadt a.d.Aisch-Bad Windsheim"),
            "neustadt-a-d-aisch-bad-windsheim"
        );
        assert_eq!(slugify("Rotenburg (Wümme)"), "rotenburg-wuemme");
        assert_eq!(slugify("Große Straße"), "grosse-strasse");
        assert_eq!(slugify("Café Ge. Fo.- Gestionale"), "cafe-ge-fo-gestionale");
        assert_eq!(slugify("A\u{308}mter"), "aemter");
        assert_eq!(
            (slugify("…"), slugify("Уездный")),
            (String::new(), String::new())
        );
    }

    #[test]
    fn cleans_imported_text() {
        assert_eq!(
            clean_line("  Ra\u{308}ume\tund\n  Pla\u{308}tze "),
            "Räume und Plätze"
        );
        assert_eq!(
            clean_line("Uel\u{200B}zen\u{202E}\u{0}\u{E000}\u{FEFF}\u{34f}"),
            "Uelzen"
        );
        assert_eq!(
            clean_line("a\u{200B}\u{308}"),
            "ä",
            "normalises after removing the character between letter and accent"
        );
        assert_eq!(
            clean_paragraphs("Eins  \r\nzwei\n\n\n\n- drei\n"),
            "Eins\nzwei\n\n- drei"
        );
    }

    #[test]
    fn shortens_only_text_that_exceeds_the_limit() {
        for unit in ["ä", "a\u{308}", "é"] {
            assert_eq!(shorten(&unit.repeat(10), 10), unit.repeat(10));
            assert_eq!(grapheme_count(&shorten(&unit.repeat(11), 10)), 10);
        }
        assert!(shorten(&format!("e{}", "\u{301}".repeat(100)).repeat(10), 10).len() <= 40);
        assert_eq!(
            shorten("Portal für Ehrenamt im Landkreis", 26),
            "Portal für Ehrenamt im…"
        );
    }

    #[test]
    fn escaped_markup_is_accepted_and_can_be_reverted() {
        let text = "`List<Akte>` < vec![1] <br> <https://a.example/>";
        assert_eq!(unescape_markup(&escape_markup(text, 100)), text);
        for n in 1..100 {
            let escaped = escape_markup(text, n);
            assert!(
                fits(&escaped, n) && check_markdown(&escaped).is_ok(),
                "{escaped}"
            );
        }
    }
}
