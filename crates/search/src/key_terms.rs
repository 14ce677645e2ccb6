//! Decides whether two titles are about the same thing.
//!
//! A search guesses generously, because a person reads the hits. A match sends a message, so it
//! uses neither spelling corrections nor the thesaurus. It depends on the two texts alone, and is
//! therefore the same on every node.

use std::collections::BTreeSet;
use std::sync::LazyLock;

use crate::analysis::compound::{self, Matcher};
use crate::analysis::hashes::hash;
use crate::analysis::{self, Language, Token, Word, stem, words};
use crate::synonyms::Synonyms;
use crate::thesaurus;

/// Maximum number of key terms that are extracted from one text.
pub(crate) const TERMS_MAX: usize = 16;
/// Minimum number of letters for a term to count as specific.
const SPECIFIC_LETTERS_MIN: usize = 8;
/// Generic suffixes of compound words, such as *antrag* (application). They say nothing about the
/// word's topic.
const CARRIERS: [&str; 12] = [
    "app",
    "software",
    "portal",
    "plattform",
    "system",
    "tool",
    "anwendung",
    "losung",
    "verfahren",
    "verwaltung",
    "antrag",
    "online",
];
/// Minimum length of what is left of a compound after stripping a generic ending such as
/// "verfahren".
const CORE_LETTERS_MIN: usize = 4;

static SYNONYMS: LazyLock<Synonyms> = LazyLock::new(Synonyms::built_in);
static NEED_STEMS: LazyLock<BTreeSet<String>> = LazyLock::new(|| {
    let lines = include_str!("../words/need.txt").lines();
    let lines = lines.filter(|line| !line.starts_with('#'));
    let words = lines.flat_map(|line| analysis::words(line, Language::German));
    words.map(|word| word.stem).collect()
});

/// The words of a title that describe its topic, in their original order.
#[derive(Clone, Debug, Default)]
pub struct KeyTerms(pub(crate) Vec<KeyTerm>);

#[derive(Clone, Debug)]
pub(crate) struct KeyTerm {
    /// The word, followed by its synonyms.
    pub(crate) whole: Vec<Word>,
    /// The parts of a compound, each followed by its synonyms. Empty if the word is not a compound.
    pub(crate) parts: Vec<Vec<Word>>,
}

/// The texts that say what an entry is about.
#[derive(Clone, Copy, Debug, Default)]
pub struct Headline<'a> {
    pub title: &'a str,
    pub keywords: &'a str,
    pub summary: &'a str,
}

/// How well an entry matches a title. The variants are ordered from best to worst.
#[derive(Clone, Copy, Debug, Eq, Ord, PartialEq, PartialOrd)]
pub enum Fit {
    /// The entry contains all key terms of the title, or the other way round.
    Complete,
    /// The entry contains most of the key terms, or the main one. This counts as a match only if
    /// the topics also overlap.
    Partial,
}

impl KeyTerms {
    /// Extracts the terms of a German title.
    pub fn new(title: &str) -> Self {
        let mut tokens = analysis::tokenize_query(title);
        tokens.retain(|token| !words::is_filler(&token.text));
        // Titles often end in a verb, as in "Bürgerbusse planen".
        let is_verb = |text: &str| text.starts_with(char::is_lowercase) && text.ends_with('n');
        let has_noun = |token: &Token| token.text.starts_with(char::is_uppercase);
        if tokens.iter().any(has_noun) {
            tokens.pop_if(|token| is_verb(&token.text));
        }
        let terms = tokens.iter().filter_map(KeyTerm::from_token);
        Self(terms.take(TERMS_MAX).collect())
    }

    /// Rates how well the entry `other` matches these terms. Returns `None` if it does not match.
    pub fn fit(&self, other: &Headline<'_>) -> Option<Fit> {
        let first = self.0.first()?;
        if self.0.len() == 1 && !first.is_specific() {
            let names_it = |text| Self::new(text).0.iter().any(|term| term.is_same(first));
            return if names_it(other.title) || names_it(other.keywords) {
                Some(Fit::Complete)
            } else {
                names_it(other.summary).then_some(Fit::Partial)
            };
        }
        let analyse = |text| analysis::words(text, Language::German);
        let heading = [analyse(other.title), analyse(other.keywords)].concat();
        let all = [heading.clone(), analyse(other.summary)].concat();
        let found = self.0.iter().filter(|term| term.occurs_in(&all)).count();
        // A title may begin with a name, as in "kuubu: Ehrenamtsbörse".
        let mut phrases = other.title.split([':', '–', '(']);
        if found == self.0.len() || phrases.any(|phrase| self.is_special_case_of(phrase)) {
            return Some(Fit::Complete);
        }
        (2 * found > self.0.len() || first.is_specific() && first.occurs_in(&heading))
            .then_some(Fit::Partial)
    }

    /// Whether `self` describes a special case of `title`. For that, `self` must contain all key
    /// terms of `title` and start with one of them.
    fn is_special_case_of(&self, title: &str) -> bool {
        let Self(others) = Self::new(title);
        let is_in = |term: &KeyTerm, list: &[KeyTerm]| list.iter().any(|one| one.is_same(term));
        self.0.first().is_some_and(|first| is_in(first, &others))
            && others.iter().all(|other| is_in(other, &self.0))
    }
}

impl KeyTerm {
    /// Creates the key term for `token`, or `None` if the word is too generic.
    fn from_token(token: &Token) -> Option<Self> {
        let all: Vec<&Word> = token.parts.iter().map(|part| &part.german).collect();
        let mut parts = all.clone();
        parts.retain(|part| !CARRIERS.contains(&part.surface.as_str()));
        match parts[..] {
            [] => None,
            [word] if !is_neutral(word) => Some(Self::from_word(word)),
            [_] if all.len() == 1 => None,
            // "Bürger-App" is a subject, although neither part is.
            [_] => Some(Self::from_parts(&all)),
            _ => Some(Self::from_parts(&parts)),
        }
    }

    fn from_parts(parts: &[&Word]) -> Self {
        let joined: String = parts.iter().map(|part| part.surface.as_str()).collect();
        Self {
            whole: with_synonyms(german(&joined)),
            parts: (parts.iter().copied().cloned().map(with_synonyms)).collect(),
        }
    }

    fn from_word(word: &Word) -> Self {
        let mut word = word.clone();
        while let Some(core) = without_carrier(&word) {
            word = core;
        }
        let parts = compound::parts(&word.surface, &lexicon(&word.surface)).unwrap_or_default();
        Self {
            parts: (parts.iter().map(|part| with_synonyms(german(part)))).collect(),
            whole: with_synonyms(word),
        }
    }

    fn is_specific(&self) -> bool {
        (self.whole.first()).is_some_and(|word| word.surface.len() >= SPECIFIC_LETTERS_MIN)
    }

    fn is_same(&self, other: &Self) -> bool {
        let overlap = |ours: &[Word], theirs: &[Word]| {
            (theirs.first()).is_some_and(|word| ours.iter().any(|our| our.stem == word.stem))
        };
        let mut pairs = self.parts.iter().zip(&other.parts);
        overlap(&self.whole, &other.whole)
            || !self.parts.is_empty()
                && self.parts.len() == other.parts.len()
                && pairs.all(|(ours, theirs)| overlap(ours, theirs))
    }

    /// Whether `text` contains this term or all of its parts.
    fn occurs_in(&self, text: &[Word]) -> bool {
        let has_any = |words: &Vec<Word>| words.iter().any(|word| contains(text, word));
        has_any(&self.whole) || !self.parts.is_empty() && self.parts.iter().all(has_any)
    }
}

fn contains(text: &[Word], word: &Word) -> bool {
    let bases = compound::bases(word);
    text.iter().any(|other| {
        let surface = other.surface.as_str();
        other.stem == word.stem
            || bases.iter().any(|base| surface.contains(base.as_str()))
                && Matcher::new(word, &bases, &lexicon(surface)).matches(surface)
    })
}

/// Returns a predicate that tests whether a string is a known word and could be a component of
/// `compound`.
fn lexicon(compound: &str) -> impl Fn(&str) -> bool + use<> {
    let (listed, letters) = (thesaurus::words_in(compound), compound.len());
    // The first condition excludes inflections of the compound itself.
    move |part: &str| {
        part.len() + 2 < letters
            && (listed.contains(part)
                || words::is_part(part, hash(part))
                || thesaurus::is_everyday(part)
                || CARRIERS.contains(&part))
    }
}

fn without_carrier(word: &Word) -> Option<Word> {
    let core = CARRIERS.iter().find_map(|carrier| {
        let (core, ending) = word.surface.rsplit_once(carrier)?;
        ["", "e", "s", "en"].contains(&ending).then_some(core)
    })?;
    Some(german(core)).filter(|core| core.surface.len() >= CORE_LETTERS_MIN && !is_neutral(core))
}

fn is_neutral(word: &Word) -> bool {
    words::is_generic(word)
        || NEED_STEMS.contains(&word.stem)
        || word.surface.bytes().all(|byte| byte.is_ascii_digit())
}

fn german(surface: &str) -> Word {
    stem::word(surface.to_owned(), Language::German)
}

fn with_synonyms(word: Word) -> Vec<Word> {
    let synonyms = SYNONYMS.get(&word.stem).iter();
    // Words such as "Amt" would match too many compounds.
    let synonyms = synonyms.filter(|synonym| !synonym.excludes_compounds);
    let synonyms = synonyms.map(|synonym| synonym.form.german.clone());
    std::iter::once(word).chain(synonyms).collect()
}

#[cfg(test)]
mod tests {
    use super::Fit::{Complete, Partial};
    use super::*;

    /// Test cases: a request, an entry's title and summary, and the expected fit.
    #[rustfmt::skip]
    const CASES: &[(&str, &str, &str, Option<Fit>)] = &[
        ("Abfallkalender als App", "Abfallkalender als App", "", Some(Complete)),
        ("Abfallkalender als App", "Gesucht: Müllkalender", "", Some(Complete)),
        ("Abfallkalender als App", "Abfallkalender-App", "", Some(Complete)),
        ("Abfallkalender als App", "Tonnenwecker", "App mit Abfallkalender und Erinnerung.", Some(Complete)),
        ("Abfallkalender mit Erinnerung", "Digitaler Abfallkalender", "", Some(Complete)),
        ("Wohngeldantrag online", "Wohngeld digital beantragen", "", Some(Complete)),
        ("Wer hat Erfahrung mit Ratsinformationssystemen?", "Sitzungsdienst", "Ratsinformationssystem für Gremien.", Some(Complete)),
        ("Einführung der E-Akte", "eAkte im Jobcenter", "", Some(Complete)),
        ("Software für Kitaplätze gesucht", "Kitaplatz-Portal", "", Some(Complete)),
        ("Bürgerbusse digital planen", "Hospitation: Bürgerbus", "", Some(Complete)),
        ("Terminbuchungssystem", "Online-Terminbuchung", "", Some(Complete)),
        ("Ehrenamtsplattform", "kuubu: Portal für das Ehrenamt", "", Some(Complete)),
        ("Chatbot für die Verwaltung", "Chatbot für Bürgerfragen", "", Some(Complete)),
        ("Erfahrungen mit Nextcloud an Schulen", "Nextcloud", "", Some(Complete)),
        ("Terminbuchung für die Zulassungsstelle", "Terminbuchung im Gesundheitsamt", "", Some(Partial)),
        ("Kita-Portal", "Warnung vor Hochwasser", "Warnt Schulen und Kitas.", Some(Partial)),
        ("Abfallkalender als App", "Beratung zu Brunnenbau und Grundwasser", "Wir beraten andere Kreise zu Lernstationen rund um Brunnen.", None),
        ("Abfallkalender als App", "Veranstaltungskalender als App", "", None),
        ("Abfallkalender als App", "Abfallgebühren online", "", None),
        ("Abfallkalender als App", "Kalender", "Termine im Team teilen.", None),
        ("Abfallkalender mit Erinnerung", "Terminbuchung mit Erinnerung", "", None),
        ("Essensbestellung für die Kita", "Kita-Portal", "", None),
        ("Schulportal", "Schulbusse planen", "", None),
        ("Bürgerbus", "Bürgerbeteiligung", "", None),
        ("Bürger-App", "Warn-App", "", None),
        ("Bauantrag online", "Bau von Radwegen", "", None),
        ("Einführung der E-Akte", "Einführung der E-Rechnung", "", None),
        ("Beratung zum Breitbandausbau", "Beratung zur Wärmeplanung", "", None),
        ("Fördermittel für Radwege", "Bürgerbus", "Mit Fördermitteln beschafft.", None),
        ("Gesucht: Erfahrung", "Gesucht: Erfahrung", "", None),
    ];

    #[test]
    fn key_terms_match_only_related_entries() {
        let wrong = CASES
            .iter()
            .filter_map(|&(need, title, summary, expected)| {
                let other = Headline {
                    title,
                    summary,
                    keywords: "",
                };
                let fit = KeyTerms::new(need).fit(&other);
                (fit != expected).then(|| format!("{need} / {title}: {fit:?}"))
            });
        assert_eq!(wrong.collect::<Vec<_>>(), [""; 0]);
    }
}
