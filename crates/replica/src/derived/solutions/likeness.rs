//! Compares the names of two products of one maker.

use super::address::is_in;
use super::names::{CONJUNCTIONS, is_generic};

/// Maximum number of words of a name that are compared.
const WORDS_MAX: usize = 8;
/// Suffixes that are split off a word and compared separately.
const ENDINGS: &str = "verwaltung management manager server portal online";

/// A product name or the last segment of a URL, split into words for comparison.
#[derive(Clone, Debug, Default, Eq, Ord, PartialEq, PartialOrd)]
pub(super) struct Phrase {
    /// The words, concatenated. ASCII only.
    text: Box<str>,
    /// The offset in `text` at which each word ends. Unused slots are zero.
    ends: [u8; WORDS_MAX],
    /// Bit mask that marks which words are generic, such as "Pro".
    generic: u8,
}

impl Phrase {
    pub(super) fn new(words: &[String]) -> Self {
        let parts = words.iter().flat_map(|word| split_ending(word));
        let parts = parts.filter(|part| !part.is_empty() && !is_in(CONJUNCTIONS, part));
        let (mut phrase, mut text) = (Self::default(), String::new());
        for (at, part) in parts.take(WORDS_MAX).enumerate() {
            let Ok(end) = u8::try_from(text.len() + part.len()) else {
                break;
            };
            text.push_str(part);
            phrase.ends[at] = end;
            phrase.generic |= u8::from(is_generic(part)) << at;
        }
        phrase.text = text.into();
        phrase
    }

    pub(super) fn text(&self) -> &str {
        &self.text
    }

    pub(super) fn words(&self) -> impl Iterator<Item = &str> {
        let ends = self.ends.iter().take_while(|end| **end > 0);
        ends.scan(0, |start, end| {
            let end = usize::from(*end);
            self.text.get(std::mem::replace(start, end)..end)
        })
    }

    /// Returns a bit mask with one bit set for each word of the phrase.
    pub(super) fn all(&self) -> u8 {
        (self.ends.iter()).fold(0, |all, end| if *end > 0 { all << 1 | 1 } else { all })
    }

    /// Whether this phrase starts with `other`.
    fn begins_with(&self, other: &Self) -> bool {
        let is_abbreviation = other.text.len() == 3 && other.generic == 0 && self.ends[0] > 5;
        let is_end = |end: &u8| *end > 0 && usize::from(*end) == other.text.len();
        self.text.starts_with(&*other.text) && (is_abbreviation || self.ends.iter().any(is_end))
    }

    /// Returns the words of this phrase that also occur in `other`, as a bit set.
    pub(super) fn shared_with(&self, other: &Self) -> u8 {
        let prefix = usize::from(self.begins_with(other)) * other.text.len();
        let (mut shared, mut start) = (0, 0);
        for (at, word) in self.words().enumerate() {
            let is_shared = start < prefix || other.words().any(|it| is_same_word(it, word));
            shared |= u8::from(is_shared) << at;
            start += word.len();
        }
        shared
    }

    /// Returns the words of this phrase that are not in `other`, as a bit set.
    ///
    /// Returns `None` if this phrase does not contain `other`.
    pub(super) fn added_to(&self, other: &Self) -> Option<u8> {
        let is_contained = (1..=self.text.len()).contains(&other.text.len())
            && (self.begins_with(other) || other.shared_with(self) == other.all());
        is_contained.then(|| self.all() & !self.shared_with(other))
    }

    /// Whether this phrase equals or ends with `other`. For example, "Amtsfix Nova" is a qualified
    /// form of "Nova".
    pub(super) fn is_qualified(&self, other: &Self) -> bool {
        self.text.ends_with(&*other.text)
    }

    pub(super) fn are_generic(&self, words: u8) -> bool {
        words & !self.generic == 0
    }
}

/// Splits off a trailing number or one of [`ENDINGS`].
fn split_ending(word: &str) -> [&str; 2] {
    let mut endings = ENDINGS.split_ascii_whitespace();
    let stem = endings.find_map(|ending| word.strip_suffix(ending));
    let stem = stem.unwrap_or_else(|| word.trim_end_matches(|c: char| c.is_ascii_digit()));
    if stem.len() < 4 {
        return [word, ""];
    }
    word.split_at(stem.len()).into()
}

/// Whether two words are equal, ignoring a trailing "n" or "s".
fn is_same_word(a: &str, b: &str) -> bool {
    let extends = |long: &str, short: &str| {
        short.len() > 3 && matches!(long.strip_prefix(short), Some("n" | "s"))
    };
    a == b || extends(a, b) || extends(b, a)
}
