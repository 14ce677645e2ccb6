//! Finds the ways to read a word of a query.
//!
//! Its forms, compounds and synonyms always count. A word that no entry has is corrected or split.
//! Words of similar meaning are added if no entry is about the word, or if the query finds too
//! little without them.

use std::sync::Arc;

use crate::analysis::compound::{self, Lexicon};
use crate::analysis::fold::fold;
use crate::analysis::{Form, Language, Typed, Word, stem, typos, words};
use crate::limits::{COMPOUND_PARTS_MAX, SIMILAR_WORDS_MAX};
use crate::meaning::{Expansion, Meaning};
use crate::query::Relation;
use crate::query_word::{Certainty, QueryWord, Reading};
use crate::scores::{Scope, joined};
use crate::snapshot::Snapshot;
use crate::synonyms::Synonyms;
use crate::thesaurus;

/// Interprets words over one snapshot, for one set of admitted publishers.
///
/// It never looks at filters: what a word means must not depend on them, or a filter could add
/// hits.
pub(crate) struct Interpreter<'a> {
    pub(crate) snapshot: &'a Snapshot,
    /// For each document, whether it is live and its publisher admitted.
    pub(crate) admitted: &'a [bool],
    pub(crate) synonyms: &'a Synonyms,
}

impl Interpreter<'_> {
    pub(crate) fn word(&self, typed: &Typed) -> tantivy::Result<QueryWord> {
        let mut word = QueryWord {
            typed: typed.clone(),
            is_general: typed
                .parts
                .iter()
                .all(|part| words::is_general(&part.german)),
            is_widened: false,
            readings: Vec::new(),
            scores: vec![0.0; self.snapshot.len()],
            found_by: vec![0; self.snapshot.len()],
        };
        let literal = Reading {
            meaning: self.literal(typed)?,
            relation: None,
            words: vec![typed.whole.clone()],
            certainty: Certainty::Literal,
        };
        self.add(&mut word, literal)?;
        if let Some(form) = typed.as_one_word() {
            for reading in self.synonyms(&form.german)? {
                self.add(&mut word, reading)?;
            }
            if word.readings.is_empty() {
                self.correct(&mut word, form)?;
            }
        }
        let mut is_subject = word.is_general;
        for reading in &word.readings {
            is_subject = is_subject || self.is_subject(&reading.meaning)?;
        }
        if !is_subject {
            self.widen(&mut word)?;
        }
        Ok(word)
    }

    /// Adds words of similar meaning, and the parts of a compound that no entry has.
    pub(crate) fn widen(&self, word: &mut QueryWord) -> tantivy::Result<()> {
        if std::mem::replace(&mut word.is_widened, true) {
            return Ok(());
        }
        let is_unknown = word.readings.is_empty();
        let mut parts: Vec<Word> = word
            .typed
            .parts
            .iter()
            .map(|part| part.german.clone())
            .collect();
        let mut is_listed = false;
        if let Some(whole) = word.typed.as_one_word().map(|form| form.german.clone()) {
            for reading in self.official(&whole)? {
                self.add(word, reading)?;
            }
            let similar = thesaurus::similar_words(&whole);
            is_listed = !similar.is_empty();
            self.add_similar(word, &whole, &similar)?;
            if is_unknown && parts.len() == 1 {
                parts = self.split(&whole);
            }
        }
        if is_unknown && (2..=COMPOUND_PARTS_MAX).contains(&parts.len()) {
            self.add_parts(word, &parts, is_listed)?;
        }
        Ok(())
    }

    /// Adds a reading if it finds something.
    fn add(&self, word: &mut QueryWord, reading: Reading) -> tantivy::Result<()> {
        let Ok(number) = u8::try_from(word.readings.len()) else {
            return Ok(());
        };
        let certainty = reading.certainty;
        let scope = match (certainty, reading.relation) {
            (Certainty::Vague, Some(Relation::Part)) => Scope::Heading,
            (Certainty::Vague, _) => Scope::Subject,
            _ => Scope::Everywhere,
        };
        let mut is_found = false;
        self.snapshot
            .for_each_match(&reading.meaning, scope, &mut |document, score| {
                if !self.admitted[document] {
                    return;
                }
                is_found = true;
                let earlier = word.readings.get(usize::from(word.found_by[document]));
                if word.scores[document] == 0.0
                    || earlier.is_some_and(|earlier| earlier.certainty < certainty)
                {
                    word.found_by[document] = number;
                }
                word.scores[document] = joined(word.scores[document], score * certainty.factor());
            })?;
        if is_found {
            word.readings.push(reading);
        }
        Ok(())
    }

    /// *E-Akte* is *E* with *Akte*, or *eAkte*.
    fn literal(&self, typed: &Typed) -> tantivy::Result<Meaning> {
        let parts = typed.parts.iter().map(|part| self.in_both_languages(part));
        let mut any = parts.collect::<tantivy::Result<Vec<_>>>()?;
        if any.len() > 1 {
            any = vec![Meaning::All(any)];
        }
        if let Some(joined) = &typed.joined {
            any.push(self.in_both_languages(joined)?);
        }
        Ok(Meaning::Any(any))
    }

    fn in_both_languages(&self, form: &Form) -> tantivy::Result<Meaning> {
        let mut expansion = self.german(&form.german)?;
        if self
            .snapshot
            .frequency(Language::English, &form.english.stem)?
            > 0
        {
            if expansion.compounds.is_none()
                && self
                    .snapshot
                    .frequency(Language::German, &form.german.stem)?
                    == 0
            {
                expansion.stems.clear();
            }
            expansion
                .stems
                .push((Language::English, form.english.stem.clone()));
        }
        Ok(Meaning::Word(expansion))
    }

    /// The word, its compounds, and labels that contain it.
    fn german(&self, word: &Word) -> tantivy::Result<Expansion> {
        let compounds = self.snapshot.compounds_of(word)?;
        Ok(Expansion {
            label: Some(word.stem.clone()),
            compounds: (!compounds.is_empty()).then(|| Arc::new(compounds)),
            ..alone(word, Language::German)
        })
    }

    fn synonyms(&self, word: &Word) -> tantivy::Result<Vec<Reading>> {
        let mut readings = Vec::new();
        for other in self.synonyms.of(&word.stem) {
            let Form { typed, german, .. } = &other.form;
            let expansion = if other.is_alone {
                alone(german, Language::German)
            } else {
                self.german(german)?
            };
            readings.push(reading(
                expansion,
                typed,
                Relation::Synonym,
                Certainty::Close,
            ));
        }
        Ok(readings)
    }

    fn official(&self, word: &Word) -> tantivy::Result<Vec<Reading>> {
        let mut readings = Vec::new();
        for written in thesaurus::official_words(word) {
            let other = stem::word(fold(written, Language::German), Language::German);
            if other.stem != word.stem {
                readings.push(reading(
                    self.german(&other)?,
                    written,
                    Relation::Related,
                    Certainty::Likely,
                ));
            }
        }
        Ok(readings)
    }

    fn add_similar(
        &self,
        word: &mut QueryWord,
        whole: &Word,
        similar: &[&str],
    ) -> tantivy::Result<()> {
        let candidates = similar
            .iter()
            .take(SIMILAR_WORDS_MAX)
            .map(|other| (*other).to_owned());
        let candidates = candidates.chain(stem::infinitive(&whole.surface));
        for other in stem::words(candidates.collect(), Language::German) {
            let mut searched = word
                .readings
                .iter()
                .flat_map(|reading| reading.meaning.expansions())
                .flat_map(|expansion| &expansion.stems);
            if !searched.any(|(_, stem)| *stem == other.stem) && words::is_specific(&other) {
                let expansion = alone(&other, Language::German);
                self.add(
                    word,
                    reading(
                        expansion,
                        &other.surface,
                        Relation::Related,
                        Certainty::Vague,
                    ),
                )?;
            }
        }
        Ok(())
    }

    /// A word that a dictionary lists is only taken for a long one that sounds the same: *Flug* does
    /// not mean *Flur*.
    fn correct(&self, word: &mut QueryWord, form: &Form) -> tantivy::Result<()> {
        let is_listed = !thesaurus::official_words(&form.german).is_empty()
            || !thesaurus::similar_words(&form.german).is_empty();
        for (typed, language) in [
            (&form.german, Language::German),
            (&form.english, Language::English),
        ] {
            for other in self.snapshot.corrections_of(typed, language)? {
                if is_listed
                    && (typed.surface.len() < 8
                        || !typos::sound_alike(&typed.surface, &other.surface))
                {
                    continue;
                }
                let expansion = match language {
                    Language::German => self.german(&other)?,
                    Language::English => alone(&other, language),
                };
                self.add(
                    word,
                    reading(
                        expansion,
                        &other.surface,
                        Relation::Correction,
                        Certainty::Close,
                    ),
                )?;
            }
            if !word.readings.is_empty() {
                break;
            }
        }
        Ok(())
    }

    /// Splits a compound into words of the index, or else into any German words.
    fn split(&self, word: &Word) -> Vec<Word> {
        let parts = compound::parts(&word.surface, self.snapshot).or_else(|| {
            let listed = thesaurus::words_in(&word.surface);
            let is_word = |part: &str| {
                // An inflected form of the whole word is not a part of it.
                part.len() + 2 < word.surface.len()
                    && (listed.contains(part) || self.snapshot.knows(part))
            };
            compound::parts(&word.surface, &is_word)
        });
        stem::words(parts.unwrap_or_default(), Language::German)
    }

    /// Reads *Seniorenbus* as *Senioren* and *Bus* in one entry, and less surely as either of them.
    /// A compound that `is_listed` in the thesaurus has a meaning of its own, which one part misses.
    fn add_parts(
        &self,
        word: &mut QueryWord,
        parts: &[Word],
        is_listed: bool,
    ) -> tantivy::Result<()> {
        let mut meanings = Vec::new();
        for part in parts {
            let others = self.synonyms(part)?.into_iter().chain(self.official(part)?);
            let mut any = vec![Meaning::Word(self.german(part)?)];
            any.extend(others.map(|other| other.meaning));
            meanings.push((part, Meaning::Any(any)));
        }
        let together = |parts: &[(&Word, Meaning)], certainty| Reading {
            meaning: Meaning::All(parts.iter().map(|(_, meaning)| meaning.clone()).collect()),
            relation: Some(Relation::Part),
            words: parts.iter().map(|(part, _)| part.surface.clone()).collect(),
            certainty,
        };
        self.add(word, together(&meanings, Certainty::Close))?;
        meanings.retain(|(part, _)| words::is_specific(part));
        let specific = together(&meanings, Certainty::Likely);
        let is_subject = self.is_subject(&specific.meaning)?;
        if meanings.len() < parts.len() {
            self.add(word, specific)?;
        }
        if meanings.len() > 1 && !is_subject && !is_listed {
            for part in meanings.chunks(1) {
                self.add(word, together(part, Certainty::Vague))?;
            }
        }
        Ok(())
    }

    /// Returns words of the index that begin like a word and that some entry is about.
    pub(crate) fn look_alikes(&self, word: &Word) -> tantivy::Result<Vec<String>> {
        let mut found = Vec::new();
        for other in self.snapshot.beginning_alike(word)? {
            if self.is_subject(&Meaning::Word(alone(&other, Language::German)))? {
                found.push(other.surface);
            }
        }
        Ok(found)
    }

    /// Returns whether some entry is about a meaning, and does not merely mention it.
    fn is_subject(&self, meaning: &Meaning) -> tantivy::Result<bool> {
        let mut exists = false;
        self.snapshot
            .for_each_match(meaning, Scope::Subject, &mut |document, _| {
                exists |= self.admitted[document]
            })?;
        Ok(exists)
    }
}

/// The forms of a word, without its compounds.
fn alone(word: &Word, language: Language) -> Expansion {
    Expansion {
        stems: vec![(language, word.stem.clone())],
        ..Expansion::default()
    }
}

fn reading(expansion: Expansion, word: &str, relation: Relation, certainty: Certainty) -> Reading {
    Reading {
        meaning: Meaning::Word(expansion),
        relation: Some(relation),
        words: vec![word.to_owned()],
        certainty,
    }
}
