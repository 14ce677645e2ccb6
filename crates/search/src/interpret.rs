//! Query expansion: finds the alternative interpretations (*readings*) of a query word.
//!
//! Inflections, compounds and synonyms are always included. A word without matches is
//! spell-corrected or split. Related words are added if no entry has the word in its title,
//! keywords or summary, or if the query has too few hits.

use crate::analysis::compound::{self, Lexicon, PREFIX_LETTERS};
use crate::analysis::fold::fold;
use crate::analysis::{Language, QueryForm, Token, Word, stem, typos, words};
use crate::limits::{COMPOUND_PARTS_MAX, SIMILAR_WORDS_MAX, TYPO_LETTERS_MIN};
use crate::positions::filled;
use crate::query::Relation;
use crate::query_word::{Certainty, QueryWord, Reading};
use crate::scores::{Scope, combine_scores};
use crate::snapshot::Snapshot;
use crate::synonyms::Synonyms;
use crate::term_expr::{Expansion, TermExpr};
use crate::thesaurus;

/// Expands query words into their inflections, compounds, synonyms and corrections.
///
/// The expansion ignores the query's filters, so that adding a filter can never add hits.
pub(crate) struct Interpreter<'a> {
    pub(crate) snapshot: &'a Snapshot,
    /// Whether each document is searchable.
    pub(crate) admitted: &'a [bool],
    pub(crate) synonyms: &'a Synonyms,
}

impl Interpreter<'_> {
    pub(crate) fn expand(&self, token: &Token) -> tantivy::Result<QueryWord> {
        let mut query_word = QueryWord {
            token: token.clone(),
            is_generic: token
                .parts
                .iter()
                .all(|part| words::is_generic(&part.german)),
            is_widened: false,
            is_subject: true,
            readings: Vec::new(),
            scores: filled(0.0, self.snapshot.len()),
            best_score: 0.0,
            best_reading: filled(0, self.snapshot.len()),
        };
        let literal = Reading {
            expr: self.literal_expr(token)?,
            relation: None,
            words: vec![token.text.clone()],
            certainty: Certainty::Literal,
            scope: Scope::All,
        };
        self.add(&mut query_word, literal)?;
        if let Some(form) = token.as_one_word() {
            for reading in self.synonym_readings(&form.german)? {
                self.add(&mut query_word, reading)?;
            }
            if query_word.readings.is_empty() {
                self.correct(&mut query_word, form)?;
            }
        }
        let mut is_subject = query_word.is_generic;
        for reading in &query_word.readings {
            is_subject = is_subject || self.is_subject(&reading.expr)?;
        }
        query_word.is_subject = is_subject;
        if !is_subject {
            self.widen(&mut query_word)?;
        }
        Ok(query_word)
    }

    /// Reads two adjacent words as one compound, so *Libre Office* matches *LibreOffice*.
    pub(crate) fn join(
        &self,
        first: &mut QueryWord,
        second: &mut QueryWord,
    ) -> tantivy::Result<()> {
        let (Some(left), Some(right)) = (first.token.as_one_word(), second.token.as_one_word())
        else {
            return Ok(());
        };
        let compounds = ["", "s", "n"]
            .map(|link| format!("{}{link}{}", left.german.surface, right.german.surface));
        let mut readings = Vec::new();
        for compound in stem::words(compounds.into(), Language::German) {
            if self.snapshot.contains(&compound.surface) || self.snapshot.contains(&compound.stem) {
                readings.push(Reading {
                    expr: TermExpr::Word(stem_only(&compound, Language::German)),
                    relation: None,
                    words: Vec::new(),
                    certainty: Certainty::Literal,
                    scope: Scope::All,
                });
            }
            readings.extend(self.synonym_readings(&compound)?);
            readings.extend(self.official_readings(&compound)?);
        }
        for word in [first, second] {
            for reading in &readings {
                self.add(word, reading.clone())?;
            }
        }
        Ok(())
    }

    /// Extends `word` to also match related words and the parts of a compound.
    pub(crate) fn widen(&self, word: &mut QueryWord) -> tantivy::Result<()> {
        if std::mem::replace(&mut word.is_widened, true) {
            return Ok(());
        }

        let mut parts: Vec<Word> = word
            .token
            .parts
            .iter()
            .map(|part| part.german.clone())
            .collect();
        let is_known = !word.readings.is_empty();
        let mut is_listed = false;
        if let Some(whole) = word.token.as_one_word().map(|form| form.german.clone()) {
            for reading in self.official_readings(&whole)? {
                self.add(word, reading)?;
            }
            if word.token.text.starts_with(char::is_lowercase) {
                self.add_derivations(word, &whole)?;
            }
            let similar = thesaurus::similar_words(&whole);
            is_listed = !similar.is_empty();
            // Prefer our curated list, which gives the word's meaning in public administration. The
            // thesaurus mixes all meanings of a word.
            if thesaurus::official_words(&whole).is_empty() {
                self.add_similar(word, &similar)?;
            }
            for longer in self.longer_words(&whole)? {
                let certainty = if is_known {
                    Certainty::Likely
                } else {
                    Certainty::Vague
                };
                if !word.covers(&longer) {
                    self.add(
                        word,
                        Reading {
                            scope: Scope::Subject,
                            ..reading(
                                stem_only(&longer, Language::German),
                                &longer.surface,
                                Relation::Related,
                                certainty,
                            )
                        },
                    )?;
                }
            }
            // A word that both lists know has a meaning of its own: *Haushalt* is not about *Haus*.
            if parts.len() == 1 && !(is_listed && words::is_listed(&whole.surface)) {
                parts = self.split(&whole);
                if parts.is_empty() && !is_listed && word.readings.is_empty() {
                    parts = self.split_misspelt(&whole)?;
                }
            }
        }
        if word.token.has_e_prefix() {
            let expansion = self.expand_german(&parts[1])?;
            let rest = reading(
                expansion,
                &parts[1].surface,
                Relation::Part,
                Certainty::Likely,
            );
            self.add(word, rest)?;
        } else if (2..=COMPOUND_PARTS_MAX).contains(&parts.len()) {
            self.add_parts(word, &parts, is_listed)?;
        }
        Ok(())
    }

    /// Adds an interpretation to `word` and updates its scores. Does nothing if the interpretation
    /// matches no searchable document.
    fn add(&self, word: &mut QueryWord, reading: Reading) -> tantivy::Result<()> {
        let Ok(number) = u8::try_from(word.readings.len()) else {
            return Ok(());
        };
        let certainty = reading.certainty;
        let mut is_found = false;
        self.snapshot
            .for_each_match(&reading.expr, reading.scope, &mut |document, score| {
                if !self.admitted[document] {
                    return;
                }
                is_found = true;
                let previous = word.readings.get(usize::from(word.best_reading[document]));
                if word.scores[document] == 0.0
                    || previous.is_some_and(|previous| previous.certainty < certainty)
                {
                    word.best_reading[document] = number;
                }
                word.scores[document] =
                    combine_scores(word.scores[document], score * certainty.factor());
                word.best_score = word.best_score.max(word.scores[document]);
            })?;
        if is_found {
            word.readings.push(reading);
        }
        Ok(())
    }

    /// Builds the expression that matches `token` literally.
    fn literal_expr(&self, token: &Token) -> tantivy::Result<TermExpr> {
        let parts = token.parts.iter().filter(|_| !token.has_e_prefix());
        let parts = parts.map(|part| self.expand_bilingual(part));
        let mut any = parts.collect::<tantivy::Result<Vec<_>>>()?;
        if any.len() > 1 {
            any = vec![TermExpr::All(any)];
        }
        if let Some(joined) = &token.joined {
            any.push(self.expand_bilingual(joined)?);
        }
        Ok(TermExpr::Any(any))
    }

    fn expand_bilingual(&self, form: &QueryForm) -> tantivy::Result<TermExpr> {
        let mut expansion = self.expand_german(&form.german)?;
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
        Ok(TermExpr::Word(expansion))
    }

    /// Expands a German query word so that it also matches by stem, within compounds and in labels.
    fn expand_german(&self, word: &Word) -> tantivy::Result<Expansion> {
        let compounds = self.snapshot.compounds_of(word)?;
        Ok(Expansion {
            label: Some(word.stem.clone()),
            compounds: (!compounds.is_empty()).then_some(compounds),
            ..stem_only(word, Language::German)
        })
    }

    fn synonym_readings(&self, word: &Word) -> tantivy::Result<Vec<Reading>> {
        let mut readings = Vec::new();
        for other in self.synonyms.get(&word.stem) {
            let QueryForm {
                original: typed,
                german,
                ..
            } = &other.form;
            let expansion = if other.excludes_compounds {
                stem_only(german, Language::German)
            } else {
                self.expand_german(german)?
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

    fn official_readings(&self, word: &Word) -> tantivy::Result<Vec<Reading>> {
        let mut readings = Vec::new();
        for term in thesaurus::official_words(word) {
            let other = stem::word(fold(term, Language::German), Language::German);
            if other.stem != word.stem {
                // Do not match related words against labels, because topics like *Umwelt, Wasser
                // und Abfall* are too broad.
                let expansion = Expansion {
                    label: None,
                    ..self.expand_german(&other)?
                };
                readings.push(reading(
                    expansion,
                    term,
                    Relation::Related,
                    Certainty::Likely,
                ));
            }
        }
        Ok(readings)
    }

    /// Finds longer words that start with `word`, such as *Stromsparcheck* for *Strom*.
    fn longer_words(&self, word: &Word) -> tantivy::Result<Vec<Word>> {
        if word.stem.len() < PREFIX_LETTERS {
            return Ok(Vec::new());
        }
        self.snapshot.words_with_prefix(&word.stem)
    }

    fn add_derivations(&self, word: &mut QueryWord, verb: &Word) -> tantivy::Result<()> {
        for form in stem::derivations(&verb.surface) {
            if form.stem != verb.stem && !word.covers(&form) && words::is_specific(&form) {
                self.add(
                    word,
                    reading(
                        self.expand_german(&form)?,
                        &form.surface,
                        Relation::Related,
                        Certainty::Likely,
                    ),
                )?;
                for reading in self.official_readings(&form)? {
                    self.add(word, reading)?;
                }
            }
        }
        Ok(())
    }

    /// Extends `word` to also match the thesaurus words in `similar`.
    ///
    /// Looking up compounds of these words is expensive, so it is done only if nothing else
    /// matches.
    fn add_similar(&self, word: &mut QueryWord, similar: &[&str]) -> tantivy::Result<()> {
        let similar = similar
            .iter()
            .take(SIMILAR_WORDS_MAX)
            .map(|other| (*other).to_owned());
        let mut similar = stem::words(similar.collect(), Language::German);
        similar.retain(words::is_specific);
        let vague = |expansion, other: &Word| {
            reading(
                expansion,
                &other.surface,
                Relation::Related,
                Certainty::Vague,
            )
        };
        for other in &similar {
            if !word.covers(other) {
                self.add(word, vague(stem_only(other, Language::German), other))?;
            }
        }
        for other in similar
            .iter()
            .filter(|other| other.stem.len() > PREFIX_LETTERS)
            .take(SIMILAR_WORDS_MAX / 4)
        {
            if word.readings.is_empty() {
                self.add(word, vague(self.expand_german(other)?, other))?;
            }
        }
        Ok(())
    }

    /// Adds spelling corrections to `word`.
    ///
    /// A word found in the thesaurus is corrected only if it is long and the correction sounds the
    /// same. This keeps *Flug* from becoming *Flur*.
    fn correct(&self, word: &mut QueryWord, form: &QueryForm) -> tantivy::Result<()> {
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
                    Language::German => self.expand_german(&other)?,
                    Language::English => stem_only(&other, language),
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
        if !is_listed {
            self.correct_to_everyday_word(word, &form.german)?;
        }
        Ok(())
    }

    /// Checks whether `typed` is a misspelling of an everyday word in the thesaurus. If so, adds
    /// the correction and its synonyms to `word` as alternatives.
    fn correct_to_everyday_word(&self, word: &mut QueryWord, typed: &Word) -> tantivy::Result<()> {
        let Some(prefix) = typed
            .stem
            .get(..1)
            .filter(|_| typed.stem.len() > TYPO_LETTERS_MIN)
        else {
            return Ok(());
        };
        let mut listed = thesaurus::everyday_with_prefix(prefix)
            .filter(|other| other.len().abs_diff(typed.stem.len()) <= 1);
        let Some(stem) = listed.find(|other| typos::is_one_edit_apart(other, &typed.stem)) else {
            return Ok(());
        };
        let other = Word {
            surface: stem.to_owned(),
            stem: stem.to_owned(),
        };
        let mut readings = self.synonym_readings(&other)?;
        readings.extend(self.official_readings(&other)?);
        if !word.covers(&other) {
            let expansion = self.expand_german(&other)?;
            readings.push(reading(
                expansion,
                stem,
                Relation::Correction,
                Certainty::Close,
            ));
        }
        readings
            .into_iter()
            .try_for_each(|reading| self.add(word, reading))
    }

    /// Splits a compound into known words.
    fn split(&self, word: &Word) -> Vec<Word> {
        let indexed = compound::parts(&word.surface, self.snapshot);
        if let Some(parts) = indexed.as_ref().filter(|parts| parts.len() == 2) {
            return stem::words(parts.clone(), Language::German);
        }
        let listed = thesaurus::words_in(&word.surface);
        let is_word = |part: &str| {
            // Exclude inflections of the word itself.
            part.len() + 2 < word.surface.len()
                && (listed.contains(part)
                    || thesaurus::is_everyday(part)
                    || self.snapshot.contains(part))
        };
        let splits = indexed
            .into_iter()
            .chain(compound::parts(&word.surface, &is_word));
        stem::words(
            splits.min_by_key(Vec::len).unwrap_or_default(),
            Language::German,
        )
    }

    /// Splits a two-part compound in which one part is misspelled.
    fn split_misspelt(&self, word: &Word) -> tantivy::Result<Vec<Word>> {
        let german = |part: &str| stem::word(part.to_owned(), Language::German);
        let cuts = PREFIX_LETTERS..=word.surface.len().saturating_sub(PREFIX_LETTERS);
        for (prefix, rest) in cuts
            .rev()
            .filter_map(|at| word.surface.split_at_checked(at))
        {
            for (known, other) in [(prefix, rest), (rest, prefix)] {
                if self.snapshot.contains(known)
                    && let Some(corrected) = self
                        .snapshot
                        .corrections_of(&german(other), Language::German)?
                        .into_iter()
                        .next()
                {
                    return Ok(vec![german(known), corrected]);
                }
            }
        }
        Ok(Vec::new())
    }

    /// Lets the compound `word` also match documents that contain its `parts`.
    ///
    /// A match on a single part can be misleading: *Winterreifen* (winter tyres) is not about
    /// *Winter*. Such a match has lower certainty, and is ignored in descriptions.
    ///
    /// `is_listed` is true if the compound is in the thesaurus.
    fn add_parts(
        &self,
        word: &mut QueryWord,
        parts: &[Word],
        is_listed: bool,
    ) -> tantivy::Result<()> {
        let mut exprs = Vec::new();
        for part in parts {
            let others = self
                .synonym_readings(part)?
                .into_iter()
                .chain(self.official_readings(part)?);
            let mut any = vec![TermExpr::Word(self.expand_german(part)?)];
            any.extend(others.map(|other| other.expr));
            exprs.push((part, TermExpr::Any(any)));
        }
        let all_of = |parts: &[(&Word, TermExpr)], certainty| Reading {
            expr: TermExpr::All(parts.iter().map(|(_, expr)| expr.clone()).collect()),
            relation: Some(Relation::Part),
            words: parts.iter().map(|(part, _)| part.surface.clone()).collect(),
            certainty,
            scope: Scope::All,
        };
        let has_official_words = word
            .token
            .as_one_word()
            .is_some_and(|form| !thesaurus::official_words(&form.german).is_empty());
        let certainty = if word.readings.is_empty() {
            Certainty::Close
        } else if has_official_words {
            // Our list gives the meaning, and it may not be the sum of the parts.
            Certainty::Vague
        } else {
            Certainty::Likely
        };
        self.add(word, all_of(&exprs, certainty))?;
        exprs.retain(|(part, _)| words::is_specific(part));
        if exprs.len() < parts.len() {
            self.add(word, all_of(&exprs, Certainty::Likely))?;
        }
        if exprs.len() < 2 {
            return Ok(());
        }
        let mut scope = Scope::Subject;
        for (_, expr) in &exprs {
            if !self.is_subject(expr)? {
                scope = Scope::Heading;
            }
        }
        if scope == Scope::Subject || !is_listed {
            for part in exprs.chunks(1) {
                self.add(
                    word,
                    Reading {
                        scope,
                        ..all_of(part, Certainty::Vague)
                    },
                )?;
            }
        }
        Ok(())
    }

    /// Returns indexed words that share a prefix with `word`. Only words from titles, keywords and
    /// summaries count.
    pub(crate) fn similar_prefix_words(&self, word: &Word) -> tantivy::Result<Vec<String>> {
        let mut found = Vec::new();
        for other in self.snapshot.words_sharing_prefix(word)? {
            if self.is_subject(&TermExpr::Word(stem_only(&other, Language::German)))? {
                found.push(other.surface);
            }
        }
        Ok(found)
    }

    /// Whether `expr` matches the title, keywords or summary of any entry that may appear in the
    /// results.
    fn is_subject(&self, expr: &TermExpr) -> tantivy::Result<bool> {
        let mut exists = false;
        self.snapshot
            .for_each_match(expr, Scope::Subject, &mut |document, _| {
                exists |= self.admitted[document]
            })?;
        Ok(exists)
    }
}

/// Expands a word to its stem only, without compounds.
fn stem_only(word: &Word, language: Language) -> Expansion {
    Expansion {
        stems: vec![(language, word.stem.clone())],
        ..Expansion::default()
    }
}

fn reading(expansion: Expansion, word: &str, relation: Relation, certainty: Certainty) -> Reading {
    Reading {
        expr: TermExpr::Word(expansion),
        relation: Some(relation),
        words: vec![word.to_owned()],
        certainty,
        scope: if certainty == Certainty::Vague {
            Scope::Subject
        } else {
            Scope::All
        },
    }
}
