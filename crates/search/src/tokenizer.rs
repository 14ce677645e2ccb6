//! The terms under which a word is indexed, and the tantivy tokenizers that produce them.

use std::collections::HashMap;

use tantivy::tokenizer::{PreTokenizedStream, PreTokenizedString, Token, Tokenizer};

use crate::analysis::{self, Form, Language, Word, compound, stem};

pub(crate) const NAME: &str = "words";
pub(crate) const LABELS_NAME: &str = "labels";

/// Number of analyzed words that a tokenizer remembers. The first ones stay, since common words come
/// early, and a tokenizer lives for only one segment.
const CACHED_MAX: usize = 65_536;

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

#[derive(Clone, Debug, Default)]
pub(crate) struct WordTokenizer {
    cache: HashMap<String, Vec<String>>,
}

impl Tokenizer for WordTokenizer {
    type TokenStream<'a> = PreTokenizedStream;

    fn token_stream<'a>(&'a mut self, text: &'a str) -> PreTokenizedStream {
        let mut tokens = Vec::new();
        analysis::for_each_word(text, |raw, place| {
            let token = |text| Token {
                text,
                position: place.position,
                ..Token::default()
            };
            if !place.may_be_compound {
                tokens.extend(word_terms(&Form::new(raw)).map(token));
                return;
            }

            if let Some(cached) = self.cache.get(raw) {
                tokens.extend(cached.iter().cloned().map(token));
                return;
            }
            let terms = terms(raw);
            if self.cache.len() < CACHED_MAX {
                self.cache.insert(raw.to_owned(), terms.clone());
            }
            tokens.extend(terms.into_iter().map(token));
        });
        stream(tokens)
    }
}

/// Yields only the German stem of each word, which is all that a query looks up in the labels.
#[derive(Clone, Debug)]
pub(crate) struct LabelTokenizer;

impl Tokenizer for LabelTokenizer {
    type TokenStream<'a> = PreTokenizedStream;

    fn token_stream<'a>(&'a mut self, text: &'a str) -> PreTokenizedStream {
        let words = stem::words(analysis::surfaces(text, Language::German), Language::German);
        let tokens = words.into_iter().map(|word| Token {
            text: word.stem,
            position: 0,
            ..Token::default()
        });
        stream(tokens.collect())
    }
}

fn stream(tokens: Vec<Token>) -> PreTokenizedStream {
    let text = String::new();
    PreTokenizedString { text, tokens }.into()
}
