//! Tokenizer that splits text at whitespace and punctuation.

use std::ops::Range;

/// One or more words joined by hyphens, dots or similar characters. Each word is a byte range into
/// the text.
#[derive(Clone, Debug, Eq, PartialEq)]
pub(crate) struct Group {
    pub(crate) parts: Vec<Range<usize>>,
}

/// Whether `c` joins two words, as a hyphen or a dot does.
fn is_joiner(c: char) -> bool {
    matches!(
        c,
        '-' | '\u{2010}'
            | '\u{2011}'
            | '\u{ad}'
            | '.'
            | '_'
            | '\''
            | '\u{2019}'
            | ':'
            | '*'
            | '\u{b7}'
    )
}

/// Splits `text` into words, keeping hyphenated words together.
pub(crate) fn split(text: &str) -> impl Iterator<Item = Group> + '_ {
    let mut rest = parts(text).peekable();
    std::iter::from_fn(move || {
        let mut parts = vec![rest.next()?];
        while let Some(next) = rest.next_if(|next| is_joined(text, &parts, next)) {
            parts.push(next);
        }
        Some(Group { parts })
    })
}

fn is_joined(text: &str, parts: &[Range<usize>], next: &Range<usize>) -> bool {
    let Some(last) = parts.last() else {
        return false;
    };
    let mut between = text[last.end..next.start].chars();
    between.next().is_some_and(is_joiner) && between.next().is_none()
}

fn parts(text: &str) -> impl Iterator<Item = Range<usize>> + '_ {
    let mut chars = text.char_indices().peekable();
    std::iter::from_fn(move || {
        while chars.next_if(|(_, c)| !c.is_alphanumeric()).is_some() {}
        let start = chars.peek()?.0;
        let mut end = start;
        while let Some((at, c)) = chars.next_if(|(_, c)| c.is_alphanumeric()) {
            end = at + c.len_utf8();
        }
        Some(start..end)
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_single_joiner_continues_a_group() {
        let text = "E-Akte, digital.fit -- Rats- und Bürgerbüro";
        let groups: Vec<Vec<&str>> = split(text)
            .map(|group| group.parts.iter().map(|part| &text[part.clone()]).collect())
            .collect();
        let expected: Vec<Vec<&str>> = vec![
            vec!["E", "Akte"],
            vec!["digital", "fit"],
            vec!["Rats"],
            vec!["und"],
            vec!["Bürgerbüro"],
        ];
        assert_eq!(groups, expected);
    }
}
