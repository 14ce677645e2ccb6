//! Tokenizer that splits text at whitespace and punctuation.

use std::ops::Range;

/// A sequence of words joined by hyphens, dots or similar characters. Each word is stored as a byte
/// range into the text.
#[derive(Clone, Debug, Default, Eq, PartialEq)]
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

/// Splits `text` into groups of joined words. A hyphenated word, for example, is one group.
pub(crate) fn split(text: &str) -> Groups<'_> {
    Groups { text, offset: 0 }
}

/// Iterator that splits a text into `Group`s, which are single words or joined words such as
/// "E-Mail".
pub(crate) struct Groups<'a> {
    text: &'a str,
    offset: usize,
}

impl Groups<'_> {
    /// Overwrites `group` with the next group, reusing its allocation. Returns `false` at the end.
    #[inline]
    pub(crate) fn read_into(&mut self, group: &mut Group) -> bool {
        group.parts.clear();
        self.skip_while(|c| !c.is_alphanumeric());
        while self.offset < self.text.len() {
            let start = self.offset;
            self.skip_while(char::is_alphanumeric);
            // *C#* and *C++* are words of their own.
            let rest = &self.text[self.offset..];
            if let Some(after) = rest.strip_prefix('#').or(rest.strip_prefix("++"))
                && !after.starts_with(char::is_alphabetic)
            {
                self.offset = self.text.len() - after.len();
            }

            group.parts.push(start..self.offset);
            let mut rest = self.text[self.offset..].chars();
            match rest.next() {
                Some(c) if is_joiner(c) && rest.next().is_some_and(char::is_alphanumeric) => {
                    self.offset += c.len_utf8();
                }
                _ => break,
            }
        }
        !group.parts.is_empty()
    }

    #[inline]
    fn skip_while(&mut self, predicate: impl Fn(char) -> bool) {
        let rest = self.text[self.offset..].trim_start_matches(predicate);
        self.offset = self.text.len() - rest.len();
    }
}

impl Iterator for Groups<'_> {
    type Item = Group;

    fn next(&mut self) -> Option<Group> {
        let mut group = Group::default();
        self.read_into(&mut group).then_some(group)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn words_joined_by_one_hyphen_or_dot_are_grouped() {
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
