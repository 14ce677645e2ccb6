//! Checks whether a German compound contains a given word.
//!
//! A substring match is not enough: the remainder must also form plausible words. *Amt* is part of
//! *Bauamt* but not of *gesamt*, and *Eis* is not part of *Kreis*. The caller supplies the known
//! words, typically a word list plus the index vocabulary.

use std::cell::RefCell;
use std::collections::HashMap;
use std::ops::Range;

use super::stem::{self, strip_inflection};
use super::{Language, Word};
use crate::limits::{COMPOUND_BASE_LETTERS_MIN, WORD_BYTES_MAX};

/// Linking elements (Fugenelemente) between the parts of a compound.
const LINKING_ELEMENTS: [&str; 8] = ["", "s", "n", "e", "es", "en", "er", "ens"];

/// Inflectional suffixes that may follow the last part.
const ENDINGS: [&str; 12] = [
    "", "e", "n", "s", "en", "er", "es", "em", "ern", "se", "sen", "ses",
];

/// Minimum lengths, as `(word, prefix)`, for accepting a word after an unknown prefix as the last
/// part of a compound. One of the pairs must be satisfied.
const TRUSTED_HEAD_LENGTHS: [(usize, usize); 2] = [(6, 3), (5, 5)];

/// Minimum length of a known word at the start of a compound whose remainder is unknown.
const TRUSTED_FIRST_PART_MIN: usize = 7;

/// Minimum length for a word to match in the middle of a compound, if unknown text follows it.
const TRUSTED_MIDDLE_PART_MIN: usize = 5;

/// German verb prefixes. They do not count as the first part of a compound.
const VERB_PREFIXES: [&str; 35] = [
    "ab", "an", "auf", "aus", "be", "bei", "dar", "durch", "ein", "emp", "ent", "er", "ge", "her",
    "hin", "miss", "mit", "nach", "uber", "um", "un", "unter", "ver", "vor", "weg", "wider",
    "wieder", "zer", "zu", "hinter", "herum", "heraus", "voraus", "zuruck", "zusammen",
];

/// Returns the forms that `word` can take inside a compound, shortest first.
pub(crate) fn bases(word: &Word) -> Vec<String> {
    let plain = stem::word(strip_inflection(&word.surface).to_owned(), Language::German);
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

/// Number of leading letters used to prefilter lexicon lookups.
pub(crate) const PREFIX_LETTERS: usize = 5;

/// The set of words that can be parts of compounds.
pub(crate) trait Lexicon {
    fn contains(&self, word: &str) -> bool;

    /// Fast check whether `text` starts with a known word of at least [`PREFIX_LETTERS`] letters.
    /// It can give false positives, but no false negatives.
    fn may_contain_prefix(&self, text: &str) -> bool {
        let _ = text;
        true
    }

    /// Quickly checks whether `text` could end in a known word. May return false positives, but no
    /// false negatives.
    fn may_contain_ending(&self, text: &str) -> bool {
        let _ = text;
        true
    }
}

impl<F: Fn(&str) -> bool> Lexicon for F {
    fn contains(&self, word: &str) -> bool {
        self(word)
    }
}

/// A lexicon with some words excluded.
struct FilteredLexicon<'a> {
    lexicon: &'a dyn Lexicon,
    is_excluded: &'a dyn Fn(&str) -> bool,
}

impl Lexicon for FilteredLexicon<'_> {
    fn contains(&self, word: &str) -> bool {
        !(self.is_excluded)(word) && self.lexicon.contains(word)
    }

    fn may_contain_prefix(&self, text: &str) -> bool {
        self.lexicon.may_contain_prefix(text)
    }

    fn may_contain_ending(&self, text: &str) -> bool {
        self.lexicon.may_contain_ending(text)
    }
}

/// Looks for one word inside compound words. Lexicon lookups are cached across calls.
pub(crate) struct Matcher<'a> {
    word: &'a Word,
    bases: &'a [String],
    lexicon: &'a dyn Lexicon,
    /// For each prefix seen so far, whether it can be split into known words.
    prefix_cache: RefCell<HashMap<&'a str, bool>>,
    /// For each suffix seen so far, whether it can be split into known words.
    suffix_cache: RefCell<HashMap<&'a str, bool>>,
    other_word_cache: RefCell<HashMap<(&'a str, &'static str), bool>>,
}

impl<'a> Matcher<'a> {
    pub(crate) fn new(word: &'a Word, bases: &'a [String], lexicon: &'a dyn Lexicon) -> Self {
        Self {
            word,
            bases,
            lexicon,
            prefix_cache: RefCell::default(),
            suffix_cache: RefCell::default(),
            other_word_cache: RefCell::default(),
        }
    }

    /// Whether `compound` contains the searched word as one of its parts.
    pub(crate) fn matches(&self, compound: &'a str) -> bool {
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
            let (prefix, suffix) = (&compound[..end - base.len()], &compound[end..]);
            compound[prefix.len()..end] == **base
                && Split {
                    matcher: self,
                    prefix,
                    base,
                    suffix,
                }
                .is_valid()
        })
    }
}

/// A compound word, split into the word being searched for and the text before and after it.
struct Split<'s, 'a> {
    matcher: &'s Matcher<'a>,
    prefix: &'a str,
    base: &'a str,
    suffix: &'a str,
}

impl<'a> Split<'_, 'a> {
    fn is_valid(&self) -> bool {
        if let Some(ending) = ENDINGS.iter().find(|ending| **ending == self.suffix) {
            return !self.prefix.is_empty() && !self.is_other_word(ending) && self.is_valid_head();
        }
        let is_prefix_known = self.prefix.is_empty() || self.is_prefix_known();
        is_prefix_known && (self.has_known_suffix() || self.has_trusted_suffix())
    }

    /// Whether the part of the compound before the query word consists of known words.
    fn is_prefix_known(&self) -> bool {
        let before_link = |link: &&str| self.prefix.strip_suffix(*link);
        LINKING_ELEMENTS
            .iter()
            .filter_map(before_link)
            .any(|text| self.matcher.lexicon.may_contain_ending(text))
            && self.is_prefix_segmentable()
    }

    fn is_prefix_segmentable(&self) -> bool {
        *self
            .matcher
            .prefix_cache
            .borrow_mut()
            .entry(self.prefix)
            .or_insert_with(|| is_segmentable(self.prefix, &LINKING_ELEMENTS, self.matcher.lexicon))
    }

    fn is_valid_head(&self) -> bool {
        let is_long = |(head, prefix): &(usize, usize)| {
            self.base.len() >= *head && self.prefix.len() >= *prefix
        };
        self.is_prefix_known()
            || (TRUSTED_HEAD_LENGTHS.iter().any(is_long)
                && is_plausible(self.prefix)
                && !VERB_PREFIXES.contains(&self.prefix)
                // Reject *ge* plus one letter: *gemeinsam* does not contain *einsam*.
                && !(self.prefix.len() == 3 && self.prefix.starts_with("ge"))
                && !self.splits_without_base())
    }

    /// Whether the compound can be split into known parts that do not contain the searched word.
    /// For example, *Landkreise* contains *Reise*, but splits into *Land* and *Kreise*.
    fn splits_without_base(&self) -> bool {
        let compound = format!("{}{}{}", self.prefix, self.base, self.suffix);
        is_segmentable(
            &compound,
            &ENDINGS,
            &FilteredLexicon {
                lexicon: self.matcher.lexicon,
                is_excluded: &|part| part.contains(self.base),
            },
        )
    }

    fn has_known_suffix(&self) -> bool {
        let after_link = |link: &&'static str| {
            self.suffix
                .strip_prefix(*link)
                .filter(|_| !self.is_other_word(link))
        };
        LINKING_ELEMENTS
            .iter()
            .filter_map(after_link)
            .any(|suffix| self.is_suffix_known(suffix))
    }

    fn is_suffix_known(&self, suffix: &'a str) -> bool {
        *self
            .matcher
            .suffix_cache
            .borrow_mut()
            .entry(suffix)
            .or_insert_with(|| is_segmentable(suffix, &ENDINGS, self.matcher.lexicon))
    }

    /// Whether the text after the query word is plausible enough to count as part of a compound
    /// without a lexicon lookup.
    fn has_trusted_suffix(&self) -> bool {
        let letters = if self.prefix.is_empty() {
            TRUSTED_FIRST_PART_MIN
        } else {
            TRUSTED_MIDDLE_PART_MIN
        };
        self.base.len() >= letters
            && self.suffix.len() > COMPOUND_BASE_LETTERS_MIN
            && is_plausible(self.suffix)
    }

    /// Whether appending the linking element `link` to the search word forms an unrelated word, as
    /// in *Burg* + *er*.
    fn is_other_word(&self, link: &'static str) -> bool {
        let is_other = || {
            let joined = format!("{}{link}", self.base);
            self.matcher.lexicon.contains(&joined)
                && stem::word(joined, Language::German).stem != self.matcher.word.stem
        };
        !link.is_empty()
            && *self
                .matcher
                .other_word_cache
                .borrow_mut()
                .entry((self.base, link))
                .or_insert_with(is_other)
    }
}

/// Splits a compound into two or more known words, or returns `None` if that is not possible.
pub(crate) fn parts(compound: &str, lexicon: &dyn Lexicon) -> Option<Vec<String>> {
    let filtered = FilteredLexicon {
        lexicon,
        is_excluded: &|word| word == compound,
    };
    if !compound.is_ascii() {
        return None;
    }
    let parts = Segmenter::segment(compound, &ENDINGS, &filtered)?;
    (parts.len() > 1).then(|| {
        parts
            .into_iter()
            .map(|part| compound[part].to_owned())
            .collect()
    })
}

fn is_segmentable(text: &str, endings: &[&str], lexicon: &dyn Lexicon) -> bool {
    Segmenter::segment(text, endings, lexicon).is_some()
}

/// Splits a text into known words, by backtracking.
struct Segmenter<'a> {
    text: &'a str,
    /// Suffixes allowed after the last word.
    endings: &'a [&'a str],
    lexicon: &'a dyn Lexicon,
    /// Bit set of the offsets at which segmentation has already failed. Offsets never exceed
    /// [`WORD_BYTES_MAX`].
    failed_offsets: u128,
    parts: Vec<Range<usize>>,
}

const _: () = assert!(
    WORD_BYTES_MAX < 128,
    "`failed_offsets` needs one bit per offset"
);

impl<'a> Segmenter<'a> {
    fn segment(
        text: &'a str,
        endings: &'a [&'a str],
        lexicon: &'a dyn Lexicon,
    ) -> Option<Vec<Range<usize>>> {
        let mut segmenter = Self {
            text,
            endings,
            lexicon,
            failed_offsets: 0,
            parts: Vec::new(),
        };
        (text.len() <= WORD_BYTES_MAX && segmenter.segment_from(0)).then_some(segmenter.parts)
    }

    fn segment_from(&mut self, at: usize) -> bool {
        let text = self.text;
        if self.failed_offsets & (1 << at) != 0 {
            return false;
        }
        let longest = if self.lexicon.may_contain_prefix(&text[at..]) {
            text.len()
        } else {
            text.len().min(at + PREFIX_LETTERS - 1)
        };
        for end in (at + COMPOUND_BASE_LETTERS_MIN..=longest).rev() {
            if !self.lexicon.may_contain_ending(&text[at..end])
                || !self.lexicon.contains(&text[at..end])
            {
                continue;
            }
            self.parts.push(at..end);
            let is_last = self.endings.contains(&&text[end..]);
            if is_last
                || LINKING_ELEMENTS.iter().any(|link| {
                    text[end..].starts_with(link) && self.segment_from(end + link.len())
                })
            {
                return true;
            }
            self.parts.pop();
        }
        self.failed_offsets |= 1 << at;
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

    fn contains_word(query: &str, compound: &str) -> bool {
        let word = stem::word(fold(query, Language::German), Language::German);
        Matcher::new(&word, &bases(&word), &words::is_listed)
            .matches(&fold(compound, Language::German))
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
            assert!(contains_word(query, compound), "{query} in {compound}");
        }
    }

    #[test]
    fn ignores_coincidental_substrings() {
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
            assert!(!contains_word(query, compound), "{query} in {compound}");
        }
    }

    #[test]
    fn compound_word_is_split_into_known_parts() {
        assert_eq!(
            parts("seniorenbus", &words::is_listed),
            Some(vec!["senioren".to_owned(), "bus".to_owned()])
        );
        assert_eq!(parts("bus", &words::is_listed), None);
        assert_eq!(parts("quxolibus", &words::is_listed), None);
    }
}
