//! The terms under which a word is indexed, and the tantivy tokenizers that produce them.

use std::collections::{HashMap, VecDeque};
use std::sync::Arc;

use foldhash::fast::RandomState;
use tantivy::tokenizer::{Token, TokenStream, Tokenizer};

use crate::analysis::{self, Form, Language, Word, compound, fold, stem};

pub(crate) const NAME: &str = "words";
pub(crate) const LABELS_NAME: &str = "labels";

/// Memory for the words that a tokenizer remembers: about 70,000. Each field has one in each thread.
/// The first words stay, since common ones come early, and a tokenizer lives for only one segment.
const CACHE_BYTES_MAX: usize = 8 << 20;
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

#[derive(Clone, Debug, Default)]
struct Cache {
    terms: HashMap<Box<str>, Terms, RandomState>,
    bytes: usize,
}

impl Cache {
    fn get(&mut self, raw: &str, analyse: impl FnOnce() -> String) -> Terms {
        if let Some(terms) = self.terms.get(raw) {
            return Arc::clone(terms);
        }
        let terms = Terms::from(analyse());
        if self.bytes < CACHE_BYTES_MAX {
            self.bytes += raw.len() + terms.len() + CACHE_OVERHEAD_BYTES;
            self.terms.insert(raw.into(), Arc::clone(&terms));
        }
        terms
    }
}

#[derive(Clone, Debug, Default)]
pub(crate) struct WordTokenizer(Cache);

impl Tokenizer for WordTokenizer {
    type TokenStream<'a> = TermStream;

    fn token_stream(&mut self, text: &str) -> TermStream {
        let mut stream = TermStream::default();
        analysis::for_each_word(text, |raw, place| {
            let terms = if place.may_be_compound {
                self.0.get(raw, || terms(raw).join("\n"))
            } else {
                word_terms(&Form::new(raw)).join("\n").into()
            };
            stream.words.push_back((place.position, terms));
        });
        stream
    }
}

/// Yields only the German stem of each word, which is all that a query looks up in the labels.
#[derive(Clone, Debug, Default)]
pub(crate) struct LabelTokenizer(Cache);

impl Tokenizer for LabelTokenizer {
    type TokenStream<'a> = TermStream;

    fn token_stream(&mut self, text: &str) -> TermStream {
        let mut stream = TermStream::default();
        analysis::for_each_word(text, |raw, _| {
            let stem = || stem::word(fold::fold(raw, Language::German), Language::German).stem;
            stream.words.push_back((0, self.0.get(raw, stem)));
        });
        stream
    }
}

/// Yields the terms of a text without allocating for each.
#[derive(Debug, Default)]
pub(crate) struct TermStream {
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
