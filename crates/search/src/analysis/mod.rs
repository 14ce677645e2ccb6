//! Text analysis: tokenization, folding, stemming, stop words, compounds and typos.
//!
//! All functions are pure and depend only on their arguments and the word lists in `words/`. The
//! index stores stems, so any change here requires bumping [`crate::schema::INDEX_VERSION`].

pub(crate) mod capitals;
pub(crate) mod compound;
pub(crate) mod fold;
pub(crate) mod groups;
pub(crate) mod stem;
pub(crate) mod thesaurus;
pub(crate) mod words;

use std::borrow::Cow;
use std::cmp::Ordering;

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

/// A word in its normalized spelling, together with its stem.
#[derive(Clone, Debug, Eq, PartialEq)]
pub(crate) struct Word {
    pub(crate) surface: String,
    pub(crate) stem: String,
}

/// A word, analyzed as both German and English.
#[derive(Clone, Debug, Eq, PartialEq)]
pub(crate) struct Form {
    pub(crate) original: String,
    pub(crate) german: Word,
    pub(crate) english: Word,
}

impl Form {
    pub(crate) fn new(raw: &str) -> Self {
        let analyze = |language| stem::word(fold::fold(raw, language), language);
        Self {
            original: raw.to_owned(),
            german: analyze(Language::German),
            english: analyze(Language::English),
        }
    }
}

/// A word of a query, possibly hyphenated.
#[derive(Clone, Debug, Eq, PartialEq)]
pub(crate) struct Token {
    /// The full token, including separators.
    pub(crate) text: String,
    pub(crate) parts: Vec<Form>,
    pub(crate) joined: Option<Form>,
}

impl Token {
    /// Whether the token starts with *E-* for "electronic", as in *E-Akte*.
    pub(crate) fn has_e_prefix(&self) -> bool {
        self.joined.is_some() && self.parts.len() == 2 && self.parts[0].german.surface == "e"
    }

    /// Returns the token's parts joined into one word, if possible.
    pub(crate) fn as_one_word(&self) -> Option<&Form> {
        match (&self.joined, self.parts.as_slice()) {
            (Some(joined), _) => Some(joined),
            (None, [only]) => Some(only),
            (None, _) => None,
        }
    }
}

/// Returns the normalized words of a text, without stop words. A hyphenated word yields its parts and
/// their concatenation.
pub(crate) fn surfaces(text: &str, language: Language) -> Vec<String> {
    let mut surfaces = Vec::new();
    for_each_word(text, |raw, _| surfaces.push(fold::fold(raw, language)));
    surfaces
}

/// Returns what the inflections of `word` have in common, or `None` if a search would ignore it.
pub fn content_stem(word: &str) -> Option<String> {
    let is_stop_word = |language| words::is_stop_word(&fold::fold(word, language), language);
    let is_abbreviation = !word.contains(char::is_lowercase);
    let is_ignored =
        is_stop_word(Language::German) || (is_stop_word(Language::English) && !is_abbreviation);
    (!is_ignored).then(|| Form::new(word).german.stem)
}

/// Where a word stands in its text.
#[derive(Clone, Copy)]
pub(crate) struct Place {
    /// Neighbours have consecutive positions, unless punctuation separates them. Stop words have none.
    pub(crate) position: usize,
    /// Whether the word may be a German compound. The concatenation of a hyphenated word is none; it has
    /// the position of its first part.
    pub(crate) may_be_compound: bool,
}

/// Calls `visit` with each word of `text` as it is written, except for stop words.
pub(crate) fn for_each_word(text: &str, mut visit: impl FnMut(&str, Place)) {
    let text = composed(text);
    let capitals = Capitalization::from_text(&text);
    let language = language_of(&text).unwrap_or(Language::German);

    let mut position = 0;
    let mut previous_end = 0;
    let mut groups = groups::split(&text);
    let mut group = Group::default();
    let mut buffer = String::new();
    while groups.read_into(&mut group) {
        let gap = &text[previous_end..group.parts[0].start];
        if gap.contains(['.', ',', ';', ':', '!', '?', '\n']) {
            position += 1;
        }

        if let Some(joined) = join(&text, &group)
            && is_indexable(&joined)
        {
            let place = Place {
                position,
                may_be_compound: false,
            };
            visit(&joined, place);
        }

        for part in &group.parts {
            let raw = &text[part.clone()];
            let folded = fold::fold_into(&mut buffer, raw, language);
            if is_content_word(raw, folded, language, capitals) {
                let place = Place {
                    position,
                    may_be_compound: language == Language::German,
                };
                visit(raw, place);
                position += 1;
            }
            previous_end = part.end;
        }
    }
}

/// Calls `visit` with each part of a word that may have hyphens, and with their concatenation. The flag
/// is [`Place::may_be_compound`].
pub(crate) fn for_each_part(word: &str, mut visit: impl FnMut(&str, bool)) {
    let word = composed(word);
    for group in groups::split(&word) {
        if let Some(joined) = join(&word, &group)
            && is_indexable(&joined)
        {
            visit(&joined, false);
        }
        let parts = group.parts.into_iter().map(|part| &word[part]);
        for raw in parts.filter(|raw| is_indexable(raw)) {
            visit(raw, true);
        }
    }
}

fn composed(text: &str) -> Cow<'_, str> {
    if text.is_ascii() || is_nfc(text) {
        text.into()
    } else {
        text.nfc().collect()
    }
}

/// Whether `raw` is short enough for a word, and no stop word.
fn is_content_word(raw: &str, folded: &str, language: Language, capitals: Capitalization) -> bool {
    is_indexable(raw)
        && (!words::is_stop_word(folded, language) || capitals.marks_content_word(raw))
}

/// Returns the language of which a text has more stop words, if any.
pub(crate) fn language_of(text: &str) -> Option<Language> {
    let mut buffer = String::new();
    let mut german = 0_usize;
    let mut english = 0;
    for word in text.split_whitespace() {
        for (language, count) in [
            (Language::German, &mut german),
            (Language::English, &mut english),
        ] {
            if words::is_stop_word(fold::fold_into(&mut buffer, word, language), language) {
                *count += 1;
            }
        }
    }
    match german.cmp(&english) {
        Ordering::Greater => Some(Language::German),
        Ordering::Less => Some(Language::English),
        Ordering::Equal => None,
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

fn analyze_form(raw: &str, capitals: Capitalization) -> Option<Form> {
    [Language::German, Language::English]
        .into_iter()
        .all(|language| is_content_word(raw, &fold::fold(raw, language), language, capitals))
        .then(|| Form::new(raw))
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
        stem::words(surfaces(text, Language::German), Language::German)
            .into_iter()
            .map(|word| word.stem)
            .collect()
    }

    #[test]
    fn hyphenated_word_yields_its_parts_and_their_concatenation() {
        assert_eq!(stems("der Bürger-Bus"), ["burgerbus", "burger", "bus"]);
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
