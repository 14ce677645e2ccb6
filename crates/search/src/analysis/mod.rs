//! Text analysis: tokenization, folding, stemming, stop words, compounds and typos.
//!
//! All functions are pure and depend only on their arguments and the word lists in `words/`. The
//! index stores stems, so any change here requires bumping [`crate::schema::INDEX_VERSION`].

pub(crate) mod cache;
pub(crate) mod capitals;
pub(crate) mod compound;
pub(crate) mod ending_filter;
pub(crate) mod fold;
pub(crate) mod groups;
pub(crate) mod hashes;
pub(crate) mod stem;
pub(crate) mod typos;
pub(crate) mod words;

use std::borrow::Cow;

use unicode_normalization::{UnicodeNormalization, is_nfc};

use crate::limits::{HYPHENATED_PARTS_MAX, WORD_BYTES_MAX};
use capitals::Capitalization;
use groups::Group;

/// Languages supported by the analyzer.
#[derive(Clone, Copy, Debug, Eq, Hash, Ord, PartialEq, PartialOrd)]
pub(crate) enum Language {
    German,
    English,
}

impl Language {
    /// Selects the language for a tag. Anything other than English is analyzed as German.
    pub(crate) fn from_tag(tag: &str) -> Self {
        match tag.split(['-', '_']).next() {
            Some(primary) if primary.eq_ignore_ascii_case("en") => Self::English,
            _ => Self::German,
        }
    }
}

/// A word in its normalized spelling, together with its stem.
#[derive(Clone, Debug, Eq, PartialEq)]
pub(crate) struct Word {
    pub(crate) surface: String,
    pub(crate) stem: String,
}

/// A query word, analyzed as both German and English.
#[derive(Clone, Debug, Eq, PartialEq)]
pub(crate) struct QueryForm {
    pub(crate) original: String,
    pub(crate) german: Word,
    pub(crate) english: Word,
}

/// A word of a query, possibly hyphenated.
#[derive(Clone, Debug, Eq, PartialEq)]
pub(crate) struct Token {
    /// The full token, including separators.
    pub(crate) text: String,
    pub(crate) parts: Vec<QueryForm>,
    pub(crate) joined: Option<QueryForm>,
}

impl Token {
    /// Whether the token starts with *E-* for "electronic", as in *E-Akte*.
    pub(crate) fn has_e_prefix(&self) -> bool {
        self.joined.is_some() && self.parts.len() == 2 && self.parts[0].german.surface == "e"
    }

    /// Returns the token's parts joined into one word, if possible.
    pub(crate) fn as_one_word(&self) -> Option<&QueryForm> {
        self.joined
            .as_ref()
            .or(self.parts.first().filter(|_| self.parts.len() == 1))
    }
}

/// Analyzes a text, dropping stop words. A hyphenated word yields its parts and their
/// concatenation.
pub(crate) fn words(text: &str, language: Language) -> Vec<Word> {
    stem::words(surfaces(text, language), language)
}

/// Returns the normalized words of a text, without stop words.
pub(crate) fn surfaces(text: &str, language: Language) -> Vec<String> {
    let mut surfaces = Vec::new();
    for_each_raw_word(text, |raw, keeps_stop_word| {
        let word = fold::fold(raw, language);
        if is_indexable(&word) && (!words::is_stop_word(&word, language) || keeps_stop_word()) {
            surfaces.push(word);
        }
    });
    surfaces
}

/// Calls `visit` for each word of `text`. `visit` also receives a closure that checks whether the
/// word is exempt from stop word removal.
fn for_each_raw_word(text: &str, mut visit: impl FnMut(&str, &dyn Fn() -> bool)) {
    let text: Cow<'_, str> = if text.is_ascii() || is_nfc(text) {
        text.into()
    } else {
        text.nfc().collect()
    };
    let capitals = Capitalization::from_text(&text);
    let (mut groups, mut group) = (groups::split(&text), Group::default());
    while groups.read_into(&mut group) {
        for part in &group.parts {
            let raw = &text[part.clone()];
            visit(raw, &|| capitals.marks_content_word(raw));
        }
        if let Some(joined) = join(&text, &group) {
            visit(&joined, &|| true);
        }
    }
}

/// Tokenizes a query, dropping German and English stop words.
pub(crate) fn tokenize_query(typed: &str) -> Vec<Token> {
    let mut text = String::new();
    for word in typed.nfc().collect::<String>().split_whitespace() {
        text.push_str(word);
        // *E Akte* means *E-Akte*.
        text.push(if word.eq_ignore_ascii_case("e") {
            '-'
        } else {
            ' '
        });
    }
    let capitals = Capitalization::from_text(&text);
    let tokens = groups::split(&text).map(|group| Token {
        text: group
            .parts
            .first()
            .zip(group.parts.last())
            .map(|(first, last)| text[first.start..last.end].to_owned())
            .unwrap_or_default(),
        parts: group
            .parts
            .iter()
            .filter_map(|part| analyze_form(&text[part.clone()], capitals))
            .collect(),
        joined: join(&text, &group).and_then(|joined| analyze_form(&joined, capitals)),
    });
    tokens.filter(|token| !token.parts.is_empty()).collect()
}

fn analyze_form(raw: &str, capitals: Capitalization) -> Option<QueryForm> {
    let both =
        [Language::German, Language::English].map(|language| (fold::fold(raw, language), language));
    let is_stop = || {
        both.iter()
            .any(|(word, language)| words::is_stop_word(word, *language))
    };
    if both.iter().any(|(word, _)| !is_indexable(word))
        || (is_stop() && !capitals.marks_content_word(raw))
    {
        return None;
    }
    let [german, english] = both.map(|(word, language)| stem::word(word, language));
    Some(QueryForm {
        original: raw.to_owned(),
        german,
        english,
    })
}

/// Joins the parts of a hyphenated word. Returns `None` if a part is a number.
fn join(text: &str, group: &Group) -> Option<String> {
    let is_number = |part: &std::ops::Range<usize>| {
        text[part.clone()].bytes().all(|byte| byte.is_ascii_digit())
    };
    if group.parts.len() < 2
        || group.parts.len() > HYPHENATED_PARTS_MAX
        || group.parts.iter().any(is_number)
    {
        return None;
    }
    Some(group.parts.iter().map(|part| &text[part.clone()]).collect())
}

fn is_indexable(word: &str) -> bool {
    !word.is_empty() && word.len() <= WORD_BYTES_MAX
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;

    fn stems(text: &str) -> Vec<String> {
        words(text, Language::German)
            .into_iter()
            .map(|word| word.stem)
            .collect()
    }

    #[test]
    fn hyphenated_word_yields_its_parts_and_their_concatenation() {
        assert_eq!(stems("der Bürger-Bus"), ["burger", "bus", "burgerbus"]);
        assert_eq!(stems("2020-2024"), ["2020", "2024"]);
    }

    #[test]
    fn umlaut_spellings_have_the_same_stem() {
        for spelling in [
            "Fördergelder",
            "Foerdergelder",
            "Fordergelder",
            "FÖRDERGELDER",
            "Fo\u{308}rdergelder",
        ] {
            assert_eq!(stems(spelling), stems("Fördergeld"), "{spelling}");
        }
    }

    #[test]
    fn query_operators_are_treated_as_word_separators() {
        let tokens = tokenize_query("title:\"bus\" AND +(verkehr) ^2 OR kind:*");
        let surfaces: Vec<_> = tokens
            .iter()
            .flat_map(|tokens| &tokens.parts)
            .map(|form| form.german.surface.as_str())
            .collect();
        assert_eq!(
            surfaces,
            ["title", "bus", "verkehr", "2", "kind"],
            "`and` and `or` are English stop words"
        );
    }

    #[test]
    fn gendered_plurals_have_the_same_stem() {
        for form in [
            "Bürgerinnen",
            "BürgerInnen",
            "Bürger:innen",
            "Bürger*innen",
            "Bürger",
        ] {
            assert!(stems(form).contains(&"burger".to_owned()), "{form}");
        }
    }
}
