//! The terms under which a word is indexed, and the tantivy tokenizers that produce them.

use std::collections::{HashMap, VecDeque};
use std::sync::{Arc, PoisonError, RwLock, Weak};

use foldhash::fast::RandomState;
use tantivy::tokenizer::{Token, TokenStream, Tokenizer, TokenizerManager};

use crate::analysis::{self, Form, Language, Word, compound, fold, stem};

pub(crate) const NAME: &str = "words";
pub(crate) const LIST_NAME: &str = "list";
pub(crate) const LABELS_NAME: &str = "labels";

/// Memory for the words that a cache remembers: about 140,000. Other counties choose the words.
const CACHE_BYTES_MAX: usize = 16 << 20;
/// What a remembered word takes besides its text.
const CACHE_OVERHEAD_BYTES: usize = 64;

/// Returns the terms that match a whole word: its German stem, and its English stem after a `~`.
///
/// Every text is indexed in both languages, because tables and `publiccode.yml` files often state the
/// wrong one.
pub(crate) fn word_terms(form: &Form) -> [String; 2] {
    [form.german.stem.clone(), format!("~{}", form.english.stem)]
}

/// Returns the term that matches the compounds which contain `word`.
pub(crate) fn part_term(word: &Word) -> String {
    format!("+{}", word.stem)
}

/// Returns all terms of a word as it is written.
pub(crate) fn terms(raw: &str) -> Vec<String> {
    let form = Form::new(raw);
    let parts = compound::parts(&form.german.surface).into_iter();
    let mut terms: Vec<_> = parts
        .map(|part| part_term(&stem::word(part.to_owned(), Language::German)))
        .collect();
    terms.sort_unstable();
    terms.dedup();
    terms.extend(word_terms(&form));
    terms
}

/// The terms of one word, with a line break between them.
type Terms = Arc<str>;

/// Registers the tokenizers. They remember words for as long as the returned caches live.
pub(crate) fn register(tokenizers: &TokenizerManager) -> Arc<Caches> {
    let caches = Arc::<Caches>::default();
    for (name, input) in [
        (NAME, Input::Text),
        (LIST_NAME, Input::List),
        (LABELS_NAME, Input::Labels),
    ] {
        let caches = Arc::downgrade(&caches);
        tokenizers.register(name, WordTokenizer { input, caches });
    }
    caches
}

/// The analysed words of all fields, threads and segments.
#[derive(Debug, Default)]
pub(crate) struct Caches {
    words: RwLock<Cache>,
    labels: RwLock<Cache>,
}

#[derive(Debug, Default)]
struct Cache {
    terms: HashMap<Box<str>, Terms, RandomState>,
    bytes: usize,
}

impl Cache {
    fn insert(&mut self, raw: &str, terms: Terms) {
        // Keeping the first words would let one county fill the cache with words that never recur.
        if self.bytes >= CACHE_BYTES_MAX {
            self.terms.clear();
            self.bytes = 0;
        }
        self.bytes += raw.len() + terms.len() + CACHE_OVERHEAD_BYTES;
        self.terms.insert(raw.into(), terms);
    }
}

/// Returns `analyse(raw)`, and remembers it. No lock is held during the analysis.
fn cached(cache: &RwLock<Cache>, raw: &str, analyse: fn(&str) -> String) -> Terms {
    let known = cache
        .read()
        .unwrap_or_else(PoisonError::into_inner)
        .terms
        .get(raw)
        .cloned();
    known.unwrap_or_else(|| {
        let terms = Terms::from(analyse(raw));
        let mut cache = cache.write().unwrap_or_else(PoisonError::into_inner);
        cache.insert(raw, Arc::clone(&terms));
        terms
    })
}

/// Returns the terms of a word that may have hyphens, with a line break between them.
fn all_terms(word: &str) -> String {
    let mut found = Vec::new();
    analysis::for_each_part(word, |raw, may_be_compound| {
        if may_be_compound {
            found.extend(terms(raw));
        } else {
            found.extend(word_terms(&Form::new(raw)));
        }
    });
    found.join("\n")
}

/// Returns the German stem, which is all that a query looks up in the labels.
fn label_term(raw: &str) -> String {
    stem::word(fold::fold(raw, Language::German), Language::German).stem
}

/// What a field holds.
#[derive(Clone, Copy, Debug)]
enum Input {
    Text,
    /// Words in no order. Without sentences, a list has no language and no neighbours.
    List,
    Labels,
}

#[derive(Clone, Debug)]
struct WordTokenizer {
    input: Input,
    /// The index keeps its tokenizers, but an idle node should not keep the words.
    caches: Weak<Caches>,
}

impl Tokenizer for WordTokenizer {
    type TokenStream<'a> = TermStream;

    fn token_stream(&mut self, text: &str) -> TermStream {
        let caches = self.caches.upgrade().unwrap_or_default();
        let mut words = VecDeque::new();
        match self.input {
            Input::Text => analysis::for_each_word(text, |raw, place| {
                let terms = if place.may_be_compound {
                    cached(&caches.words, raw, all_terms)
                } else {
                    word_terms(&Form::new(raw)).join("\n").into()
                };
                words.push_back((place.position, terms));
            }),
            Input::List => {
                let listed = text.split_whitespace();
                let terms = listed.map(|word| cached(&caches.words, word, all_terms));
                words.extend(terms.filter(|terms| !terms.is_empty()).enumerate());
            }
            Input::Labels => analysis::for_each_word(text, |raw, _| {
                words.push_back((0, cached(&caches.labels, raw, label_term)));
            }),
        }
        TermStream {
            words,
            ..TermStream::default()
        }
    }
}

/// Yields the terms of a text without allocating for each.
#[derive(Debug, Default)]
struct TermStream {
    /// The remaining words, with their positions.
    words: VecDeque<(usize, Terms)>,
    /// Where the next term of the first word begins.
    offset: usize,
    token: Token,
}

impl TokenStream for TermStream {
    fn advance(&mut self) -> bool {
        let Some((position, terms)) = self.words.front() else {
            return false;
        };
        let rest = &terms[self.offset..];
        let term = rest.split_once('\n').map_or(rest, |(term, _)| term);
        term.clone_into(&mut self.token.text);
        self.token.position = *position;

        self.offset += term.len() + 1;
        if self.offset > terms.len() {
            self.words.pop_front();
            self.offset = 0;
        }
        true
    }

    fn token(&self) -> &Token {
        &self.token
    }

    fn token_mut(&mut self) -> &mut Token {
        &mut self.token
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn cache_is_bounded_and_keeps_recent_words() {
        let mut cache = Cache::default();
        let terms = Terms::from("x".repeat(CACHE_BYTES_MAX / 10));
        for number in 0..35 {
            cache.insert(&number.to_string(), Arc::clone(&terms));
            assert!(cache.terms.len() <= 10);
        }
        assert!(cache.terms.contains_key("34"));
    }
}
