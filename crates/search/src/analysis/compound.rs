//! Checks whether a German compound contains a given word.
//!
//! A substring match is not enough: the remainder must also form plausible words. *Amt* is part of
//! *Bauamt* but not of *gesamt*, and *Eis* is not part of *Kreis*. The caller supplies the known
//! words, typically a word list plus the index vocabulary.

use std::cell::RefCell;
use std::collections::HashMap;
use std::ops::Range;

use super::stem::{self, without_inflection};
use super::{Language, Word};
use crate::limits::{COMPOUND_BASE_LETTERS_MIN, WORD_BYTES_MAX};

/// Linking elements (Fugenelemente) between the parts of a compound.
const LINKS: [&str; 8] = ["", "s", "n", "e", "es", "en", "er", "ens"];

/// Inflectional suffixes that may follow the last part.
const ENDINGS: [&str; 12] = [
    "", "e", "n", "s", "en", "er", "es", "em", "ern", "se", "sen", "ses",
];

/// Pairs of minimum lengths, `(word, preceding text)`. If both minimums of a pair are met, the word
/// is accepted as the last part of a compound even if the preceding text is unknown.
const HEAD_AND_FRONT_TRUSTED: [(usize, usize); 2] = [(6, 3), (5, 5)];

/// Minimum length for a word to be accepted as the first part of a compound even if the text after
/// it is unknown.
const BEGINNING_LETTERS_TRUSTED: usize = 7;

/// Minimum length for a word to be accepted as a middle part of a compound if the text before it is
/// known but the text after it is not.
const MIDDLE_LETTERS_TRUSTED: usize = 5;

/// Verb prefixes. These derive a new word rather than forming a compound.
const PREFIXES: [&str; 35] = [
    "ab", "an", "auf", "aus", "be", "bei", "dar", "durch", "ein", "emp", "ent", "er", "ge", "her",
    "hin", "miss", "mit", "nach", "uber", "um", "un", "unter", "ver", "vor", "weg", "wider",
    "wieder", "zer", "zu", "hinter", "herum", "heraus", "voraus", "zuruck", "zusammen",
];

/// Returns the forms that `word` can take inside a compound, shortest first. Forms with a different
/// stem are excluded, so *buchen* does not yield *Buch*.
pub(crate) fn bases(word: &Word) -> Vec<String> {
    let plain = stem::word(
        without_inflection(&word.surface).to_owned(),
        Language::German,
    );
    let mut bases = vec![word.surface.clone()];
    if plain.stem == word.stem {
        bases.push(plain.surface);
    }
    let is_shortened = word.surface.ends_with("ss") && !word.stem.ends_with("ss");
    if !is_shortened {
        bases.push(word.stem.clone());
    }
    bases.retain(|base| {
        base.chars().count() >= COMPOUND_BASE_LETTERS_MIN
            && base.bytes().all(|byte| byte.is_ascii_lowercase())
    });
    bases.sort_by(|left, right| left.len().cmp(&right.len()).then_with(|| left.cmp(right)));
    bases.dedup();
    bases
}

/// Prefix length used to prefilter lexicon lookups.
pub(crate) const BEGINNING_LETTERS: usize = 5;

/// The set of words that can be parts of compounds.
pub(crate) trait Lexicon {
    /// Whether `word` is in the lexicon.
    fn knows(&self, word: &str) -> bool;

    /// Fast prefilter. If `false`, `text` does not start with a known word of at least
    /// [`BEGINNING_LETTERS`] letters. This rules out most positions in a compound.
    fn may_know_beginning(&self, text: &str) -> bool {
        let _ = text;
        true
    }

    /// Fast prefilter. If `false`, no known word has the same ending as `text`.
    fn may_know_ending(&self, text: &str) -> bool {
        let _ = text;
        true
    }
}

impl<F: Fn(&str) -> bool> Lexicon for F {
    fn knows(&self, word: &str) -> bool {
        self(word)
    }
}

/// A lexicon with some words excluded.
struct Without<'a> {
    lexicon: &'a dyn Lexicon,
    is_left_out: &'a dyn Fn(&str) -> bool,
}

impl Lexicon for Without<'_> {
    fn knows(&self, word: &str) -> bool {
        !(self.is_left_out)(word) && self.lexicon.knows(word)
    }

    fn may_know_beginning(&self, text: &str) -> bool {
        self.lexicon.may_know_beginning(text)
    }

    fn may_know_ending(&self, text: &str) -> bool {
        self.lexicon.may_know_ending(text)
    }
}

/// Searches many compounds for one word, caching lexicon lookups between them.
pub(crate) struct Search<'a> {
    word: &'a Word,
    bases: &'a [String],
    lexicon: &'a dyn Lexicon,
    /// Cache: whether a prefix consists of known words.
    fronts: RefCell<HashMap<&'a str, bool>>,
    /// Cache: whether a suffix consists of known words.
    rests: RefCell<HashMap<&'a str, bool>>,
    /// Cache: whether `(base, link)` concatenates to a different word.
    others: RefCell<HashMap<(&'a str, &'static str), bool>>,
}

impl<'a> Search<'a> {
    pub(crate) fn new(word: &'a Word, bases: &'a [String], lexicon: &'a dyn Lexicon) -> Self {
        Self {
            word,
            bases,
            lexicon,
            fronts: RefCell::default(),
            rests: RefCell::default(),
            others: RefCell::default(),
        }
    }

    /// Whether `compound` contains one of the word's bases as a part.
    pub(crate) fn finds(&self, compound: &'a str) -> bool {
        if !compound.is_ascii() {
            return false;
        }
        // Naive search is faster than building a substring searcher for strings this short.
        let ends = |base: &String| base.len()..=compound.len();
        let mut splits = self
            .bases
            .iter()
            .flat_map(|base| ends(base).map(move |end| (base, end)));
        splits.any(|(base, end)| {
            let (front, rest) = (&compound[..end - base.len()], &compound[end..]);
            compound[front.len()..end] == **base
                && Split {
                    search: self,
                    front,
                    base,
                    rest,
                }
                .makes_sense()
        })
    }
}

/// A compound split around an occurrence of `base`.
struct Split<'s, 'a> {
    search: &'s Search<'a>,
    front: &'a str,
    base: &'a str,
    rest: &'a str,
}

impl<'a> Split<'_, 'a> {
    fn makes_sense(&self) -> bool {
        if let Some(ending) = ENDINGS.iter().find(|ending| **ending == self.rest) {
            return !self.front.is_empty()
                && !self.is_other_word(ending)
                && self.has_front_as_head();
        }
        let is_front_known = self.front.is_empty() || self.is_front_known();
        is_front_known && (self.has_known_rest() || self.has_trusted_rest())
    }

    /// Checks the ending first, which cheaply rejects prefixes such as *Landkr* (before *Eis* in
    /// *Landkreis*).
    fn is_front_known(&self) -> bool {
        let before_link = |link: &&str| self.front.strip_suffix(*link);
        LINKS
            .iter()
            .filter_map(before_link)
            .any(|text| self.search.lexicon.may_know_ending(text))
            && self.is_front_covered()
    }

    fn is_front_covered(&self) -> bool {
        *self
            .search
            .fronts
            .borrow_mut()
            .entry(self.front)
            .or_insert_with(|| is_sequence(self.front, &LINKS, self.search.lexicon))
    }

    fn has_front_as_head(&self) -> bool {
        let is_long =
            |(head, front): &(usize, usize)| self.base.len() >= *head && self.front.len() >= *front;
        self.is_front_known()
            || (HEAD_AND_FRONT_TRUSTED.iter().any(is_long)
                && is_plausible(self.front)
                && !PREFIXES.contains(&self.front)
                // Reject *ge* plus one letter: *gemeinsam* does not contain *einsam*.
                && !(self.front.len() == 3 && self.front.starts_with("ge"))
                && !self.is_made_of_others())
    }

    /// Whether the compound can be split without `base`. *Landkreise* is *Land* + *Kreise*, so it
    /// does not contain *Reise*.
    fn is_made_of_others(&self) -> bool {
        let whole = format!("{}{}{}", self.front, self.base, self.rest);
        is_sequence(
            &whole,
            &ENDINGS,
            &Without {
                lexicon: self.search.lexicon,
                is_left_out: &|part| part.contains(self.base),
            },
        )
    }

    fn has_known_rest(&self) -> bool {
        let after_link = |link: &&'static str| {
            self.rest
                .strip_prefix(*link)
                .filter(|_| !self.is_other_word(link))
        };
        LINKS
            .iter()
            .filter_map(after_link)
            .any(|rest| self.is_rest_known(rest))
    }

    fn is_rest_known(&self, rest: &'a str) -> bool {
        *self
            .search
            .rests
            .borrow_mut()
            .entry(rest)
            .or_insert_with(|| is_sequence(rest, &ENDINGS, self.search.lexicon))
    }

    /// Accepts an unknown but pronounceable remainder if `base` is too long to have matched by
    /// chance.
    ///
    /// `base` needs at least five letters if it follows a known word (*Hochwasserpegel*), and at
    /// least seven if it starts the compound (*Energiemanagement*).
    fn has_trusted_rest(&self) -> bool {
        let letters = if self.front.is_empty() {
            BEGINNING_LETTERS_TRUSTED
        } else {
            MIDDLE_LETTERS_TRUSTED
        };
        self.base.len() >= letters
            && self.rest.len() > COMPOUND_BASE_LETTERS_MIN
            && is_plausible(self.rest)
    }

    /// Whether `base` + `link` is a known word with a different stem. *Burg* + *er* is *Bürger*,
    /// whereas *Kind* + *er* is still a form of *Kind*.
    fn is_other_word(&self, link: &'static str) -> bool {
        let is_other = || {
            let joined = format!("{}{link}", self.base);
            self.search.lexicon.knows(&joined)
                && stem::word(joined, Language::German).stem != self.search.word.stem
        };
        !link.is_empty()
            && *self
                .search
                .others
                .borrow_mut()
                .entry((self.base, link))
                .or_insert_with(is_other)
    }
}

/// Splits a compound into two or more known words, or returns `None` if that is not possible.
pub(crate) fn parts(compound: &str, lexicon: &dyn Lexicon) -> Option<Vec<String>> {
    let others = Without {
        lexicon,
        is_left_out: &|word| word == compound,
    };
    if !compound.is_ascii() {
        return None;
    }
    let parts = Cover::of(compound, &ENDINGS, &others)?;
    (parts.len() > 1).then(|| {
        parts
            .into_iter()
            .map(|part| compound[part].to_owned())
            .collect()
    })
}

fn is_sequence(text: &str, endings: &[&str], lexicon: &dyn Lexicon) -> bool {
    Cover::of(text, endings, lexicon).is_some()
}

/// Backtracking segmentation of a text into known words and linking elements, longest match first.
struct Cover<'a> {
    text: &'a str,
    /// Suffixes allowed after the last word.
    endings: &'a [&'a str],
    lexicon: &'a dyn Lexicon,
    /// Bit set of offsets from which segmentation has already failed. Offsets never exceed
    /// [`WORD_BYTES_MAX`].
    dead: u128,
    parts: Vec<Range<usize>>,
}

const _: () = assert!(WORD_BYTES_MAX < 128, "a bit for each place of a word");

impl<'a> Cover<'a> {
    fn of(
        text: &'a str,
        endings: &'a [&'a str],
        lexicon: &'a dyn Lexicon,
    ) -> Option<Vec<Range<usize>>> {
        let mut cover = Self {
            text,
            endings,
            lexicon,
            dead: 0,
            parts: Vec::new(),
        };
        (text.len() <= WORD_BYTES_MAX && cover.from(0)).then_some(cover.parts)
    }

    fn from(&mut self, at: usize) -> bool {
        let text = self.text;
        if self.dead & (1 << at) != 0 {
            return false;
        }
        let longest = if self.lexicon.may_know_beginning(&text[at..]) {
            text.len()
        } else {
            text.len().min(at + BEGINNING_LETTERS - 1)
        };
        for end in (at + COMPOUND_BASE_LETTERS_MIN..=longest).rev() {
            if !self.lexicon.may_know_ending(&text[at..end]) || !self.lexicon.knows(&text[at..end])
            {
                continue;
            }
            self.parts.push(at..end);
            let is_last = self.endings.contains(&&text[end..]);
            if is_last
                || LINKS
                    .iter()
                    .any(|link| text[end..].starts_with(link) && self.from(end + link.len()))
            {
                return true;
            }
            self.parts.pop();
        }
        self.dead |= 1 << at;
        false
    }
}

/// Whether `part` is long enough to be a word and contains a vowel.
fn is_plausible(part: &str) -> bool {
    part.len() >= COMPOUND_BASE_LETTERS_MIN && part.contains(['a', 'e', 'i', 'o', 'u', 'y'])
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::analysis::{fold::fold, words};

    fn finds(query: &str, compound: &str) -> bool {
        let word = stem::word(fold(query, Language::German), Language::German);
        Search::new(&word, &bases(&word), &words::is_listed)
            .finds(&fold(compound, Language::German))
    }

    #[test]
    fn finds_word_in_compounds() {
        for (query, compound) in [
            ("Bus", "Bürgerbus"),
            ("Bus", "Rufbusverkehr"),
            ("Hochwasser", "Hochwasserpegel"),
            ("Pegel", "Hochwasserpegel"),
            ("Busse", "Bürgerbusse"),
            ("Antrag", "Bauantragsverfahren"),
            ("Anträge", "Bauantrag"),
            ("Wohnungen", "Wohnungsamt"),
            ("Amt", "Bauämter"),
            ("Kind", "Kindergarten"),
            ("Pflege", "Tagespflegeplatz"),
            ("Verwaltung", "Selbstverwaltung"),
            ("Haus", "Krankenhäuser"),
            ("Müll", "Sperrmüllabfuhr"),
            ("ehrenamtlich", "Ehrenamtskarte"),
            ("Wasser", "Hochwasserquxol"),
            ("Burg", "Burgentour"),
            ("Karte", "Quxolurkarten"),
        ] {
            assert!(finds(query, compound), "{query} in {compound}");
        }
    }

    #[test]
    fn rejects_accidental_substrings() {
        for (query, compound) in [
            ("Amt", "gesamt"),
            ("Eis", "Kreis"),
            ("Rat", "Beratung"),
            ("Ort", "Transport"),
            ("Bus", "Business"),
            ("Verein", "Vereinbarung"),
            ("Stelle", "Ausstellung"),
            ("Teilung", "Mitteilung"),
            ("Bus", "Busse"),
            ("Tag", "Vertrag"),
            ("Karte", "Kartoffelmarkt"),
            ("Burg", "Bürgerbüro"),
            ("Burg", "Ehrenbürger"),
            ("buchen", "Handbuch"),
            ("Reise", "Landkreise"),
            ("Reisen", "Landkreisen"),
        ] {
            assert!(!finds(query, compound), "{query} in {compound}");
        }
    }

    #[test]
    fn splits_into_known_parts() {
        assert_eq!(
            parts("seniorenbus", &words::is_listed),
            Some(vec!["senioren".to_owned(), "bus".to_owned()])
        );
        assert_eq!(parts("bus", &words::is_listed), None);
        assert_eq!(parts("quxolibus", &words::is_listed), None);
    }
}
