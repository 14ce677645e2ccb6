//! Sanitises untrusted text for terminal output.
//!
//! Removes C0 and C1 controls, DEL, line and paragraph separators, bidirectional and zero-width
//! marks, soft hyphens, tags, and private-use and unassigned characters. Runs of combining marks
//! are limited to four. The result cannot move the cursor, change colours, reverse the reading
//! direction or hide text.

use unicode_normalization::char::is_combining_mark;

/// Maximum number of consecutive combining marks.
const COMBINING_MAX: usize = 4;

/// Sanitises `text`, replacing line breaks with spaces.
pub fn line(text: &str) -> String {
    sanitise(text, ' ')
}

/// Sanitises `text`, preserving line breaks.
pub fn block(text: &str) -> String {
    sanitise(text, '\n')
}

/// Like [`block`], but also preserves tabs, without which a Makefile does not work.
pub fn code(text: &str) -> String {
    let parts: Vec<String> = text.split('\t').map(block).collect();
    parts.join("\t")
}

/// Whether [`block`] would change `text`.
pub fn is_altered(text: &str) -> bool {
    block(text) != text
}

/// Whether `text` has no visible characters after sanitising.
pub fn is_blank(text: &str) -> bool {
    !text.contains(|character: char| is_safe(character) && !character.is_whitespace())
}

/// Escapes the characters in `json` that are unsafe for a terminal.
pub fn escape_json(json: &str) -> String {
    let mut escaped = String::with_capacity(json.len());
    for character in json.chars() {
        if character.is_ascii() && character != '\u{7f}'
            || is_safe(character)
            || is_combining_mark(character)
        {
            escaped.push(character);
        } else {
            let mut units = [0; 2];
            for unit in character.encode_utf16(&mut units) {
                escaped.push_str(&format!("\\u{unit:04x}"));
            }
        }
    }
    escaped
}

fn sanitise(text: &str, line_break: char) -> String {
    let mut marks = 0;
    let mut sanitised = String::with_capacity(text.len());
    for character in text.chars() {
        if is_combining_mark(character) {
            marks += 1;
            if marks <= COMBINING_MAX && !is_variation_selector(character) {
                sanitised.push(character);
            }
            continue;
        }
        match character {
            '\n' => sanitised.push(line_break),
            '\t' => sanitised.push(' '),
            _ if is_safe(character) => sanitised.push(character),
            _ => continue,
        }
        marks = 0;
    }
    sanitised
}

/// Whether `character` is a variation selector, which is an invisible combining mark.
fn is_variation_selector(character: char) -> bool {
    matches!(character, '\u{180b}'..='\u{180f}' | '\u{fe00}'..='\u{fe0e}' | '\u{e0100}'..='\u{e01ef}')
}

fn is_safe(character: char) -> bool {
    let is_space = matches!(
        character,
        '\u{a0}' | '\u{2000}'..='\u{200a}' | '\u{202f}' | '\u{205f}' | '\u{3000}'
    );
    is_space || matches!(character, '"' | '\'' | '\\') || is_printable(character)
}

fn is_printable(character: char) -> bool {
    character.escape_debug().len() == 1
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn strips_unsafe_characters() {
        let hostile = [
            '\0',
            '\u{7}',
            '\u{8}',
            '\r',
            '\u{1b}',
            '\u{7f}',
            '\u{80}',
            '\u{9b}',
            '\u{9f}',
            '\u{ad}',
            '\u{61c}',
            '\u{200b}',
            '\u{200c}',
            '\u{200d}',
            '\u{200e}',
            '\u{200f}',
            '\u{2028}',
            '\u{2029}',
            '\u{202a}',
            '\u{202e}',
            '\u{2060}',
            '\u{2066}',
            '\u{2069}',
            '\u{feff}',
            '\u{e000}',
            '\u{e0001}',
            '\u{e007f}',
            '\u{f0000}',
            '\u{10ffff}',
            '\u{fdd0}',
            '\u{378}',
            '\u{e0100}',
        ];
        for character in hostile {
            let text = format!("a{character}b");
            assert_eq!(line(&text), "ab", "U+{:04X}", u32::from(character));
            assert!(is_altered(&text));
        }
    }

    #[test]
    fn preserves_german_text() {
        let text = "Übergröße „Lüchow“ – 5 € · Straße’s \"x\" \\ 'y' a\u{308}";
        assert_eq!(line(text), text);
        assert!(!is_altered("zwei\nZeilen"));
    }

    #[test]
    fn only_multiline_output_preserves_newlines() {
        assert_eq!(line("eins\nzwei"), "eins zwei");
        assert_eq!(block("eins\nzwei\r\n"), "eins\nzwei\n");
    }

    #[test]
    fn excess_combining_marks_are_removed() {
        assert_eq!(
            line(&format!("a{}b\u{301}", "\u{301}".repeat(9))),
            "a\u{301}\u{301}\u{301}\u{301}b\u{301}"
        );
    }

    #[test]
    fn escaping_preserves_json_value() {
        let json = "{\"title\":\"a\u{202e}b\u{10ffff}ü\"}\n";
        let escaped = escape_json(json);
        assert_eq!(escaped, "{\"title\":\"a\\u202eb\\udbff\\udfffü\"}\n");
        assert_eq!(
            serde_json::from_str::<serde_json::Value>(&escaped).ok(),
            serde_json::from_str::<serde_json::Value>(json).ok(),
        );
    }
}
