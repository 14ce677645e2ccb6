//! Selects the documents that match the query text.
//!
//! A document must contain all query words. If too few do, documents that contain some of the words
//! follow, ordered by the weight of those words.

use tantivy::Term;

use crate::analysis::{self, Token, words};
use crate::families::Member;
use crate::interpret::Interpreter;
use crate::limits::{QUERY_BYTES_MAX, QUERY_WORDS_MAX};
use crate::positions::{filled, positions};
use crate::query::{Relation, SearchError};
use crate::query_word::{Certainty, QueryWord};
use crate::{names, thesaurus};

/// Queries with fewer hits than this are expanded with related words.
const WIDEN_BELOW_HITS: usize = 3;

/// Score multiplier for generic words.
const GENERIC_FACTOR: f32 = 0.4;

/// Score multiplier for lowercase query words. It only applies if the query also has nouns
/// (capitalised words).
const NON_NOUN_FACTOR: f32 = 0.6;

/// A weak match is kept only if it reaches this fraction of the best score.
const WEAK_MATCH_SHARE: f32 = 0.4;
/// The higher threshold for weak matches that applies if some document matches the whole query.
const WEAK_MATCH_SHARE_BESIDE_COMPLETE: f32 = 0.6;

/// A word is prominent in a document if it scores at least this fraction of its best score in any
/// document.
const PROMINENT_SHARE: f32 = 0.4;

/// Score multiplier for a document whose title consists of exactly the query words.
const EXACT_TITLE_FACTOR: f32 = 2.0;

/// Score multiplier for a match that a parent document inherits from a child.
const INHERITED_FACTOR: f32 = 0.9;

/// How well a document matches a query.
#[derive(Clone, Copy, Debug, PartialEq, PartialOrd)]
pub(crate) struct Match {
    pub(crate) tier: Tier,
    /// Whether a significant query word is missing or matches only vaguely.
    pub(crate) is_partial: bool,
    pub(crate) score: f32,
    /// ID of the document that contains the query words: either the hit itself or a document
    /// grouped under it.
    pub(crate) source: u32,
}

/// Match classes, from worst to best.
#[derive(Clone, Copy, Debug, Eq, Ord, PartialEq, PartialOrd)]
pub(crate) enum Tier {
    /// A word is missing or was substituted.
    Approximate,
    /// All words match literally or through a synonym.
    Literal,
    /// The query is exactly the document's publisher plus its slug or title.
    Named,
}

/// The result of matching the query words against each document.
pub(crate) struct Matches {
    pub(crate) words: Vec<QueryWord>,
    pub(crate) by_document: Vec<Option<Match>>,
}

impl Matches {
    /// Matches `text` against the index. Blank text matches everything, and text with only stop
    /// words matches nothing.
    pub(crate) fn find_all(text: &str, interpreter: &Interpreter<'_>) -> Result<Self, SearchError> {
        if text.len() > QUERY_BYTES_MAX {
            return Err(SearchError::TooLong { bytes: text.len() });
        }
        let tokens = significant_tokens(text)?;
        let words = tokens.iter().map(|tokens| interpreter.expand(tokens));
        let mut matches = Self {
            words: words.collect::<tantivy::Result<_>>()?,
            by_document: vec![None; interpreter.admitted.len()],
        };
        if text.trim().is_empty() {
            for document in (0..interpreter.admitted.len()).filter(|at| interpreter.admitted[*at]) {
                matches.set(document, Tier::Literal, 1.0);
            }
        } else if !tokens.is_empty() {
            let is_sentence = text.split_whitespace().count() >= tokens.len() + 2;
            for at in 1..matches.words.len() {
                if let [first, second] = &mut matches.words[at - 1..=at] {
                    interpreter.join(first, second)?;
                }
            }
            matches.find(is_sentence, interpreter)?;
            matches.boost_exact_titles(text, interpreter)?;
            matches.find_named(text, interpreter)?;
        }
        Ok(matches)
    }

    /// Lets the root document of each group inherit the matches of the group's members, at a
    /// reduced score.
    pub(crate) fn inherit(&mut self, members: &[Member], admitted: &[bool]) {
        for member in members.iter().filter(|member| admitted[member.solution]) {
            let Some(found) = self.by_document[member.document] else {
                continue;
            };
            let mut inherited = Match {
                tier: found.tier.min(Tier::Literal),
                score: found.score * INHERITED_FACTOR,
                ..found
            };
            let own = &mut self.by_document[member.solution];
            if let Some(own) = own
                .filter(|own| own.tier == Tier::Literal && own.source as usize == member.solution)
            {
                inherited.source = own.source;
            }
            if *own < Some(inherited) {
                *own = Some(inherited);
            }
        }
    }

    fn find(&mut self, is_sentence: bool, interpreter: &Interpreter<'_>) -> tantivy::Result<()> {
        // Give generic words full weight if the query consists mostly of them.
        let is_unmatched = |word: &QueryWord| word.readings.is_empty() && !is_sentence;
        let generic = self.words.iter().filter(|word| word.is_generic).count();
        if 2 * generic > self.words.len()
            && self
                .words
                .iter()
                .all(|word| word.is_generic || is_unmatched(word))
        {
            self.words
                .iter_mut()
                .for_each(|word| word.is_generic = false);
        }
        let complete = self.find_complete(is_sentence);
        if complete >= WIDEN_BELOW_HITS || (complete > 0 && self.words.len() == 1) {
            return Ok(());
        }
        for word in self.words.iter_mut().filter(|word| !word.is_generic) {
            interpreter.widen(word)?;
        }
        let mut found = self.by_document.iter().flatten();
        let is_lenient = found.all(|found| found.tier == Tier::Approximate);
        self.find_partial(is_sentence, is_lenient);
        Ok(())
    }

    /// Finds the documents that contain all query words. If `is_sentence` is set, generic words are
    /// optional.
    ///
    /// Returns the number of strong matches, capped at [`WIDEN_BELOW_HITS`].
    fn find_complete(&mut self, is_sentence: bool) -> usize {
        let mut confident = 0;
        let is_required = |word: &QueryWord| !(is_sentence && word.is_generic);
        let required = self.words.iter().filter(|word| is_required(word)).count();
        for document in self.candidates(is_required, required) {
            let mut required = self.words.iter().filter(|word| is_required(word));
            let min_certainty = required.try_fold(Certainty::Literal, |min_certainty, word| {
                Some(min_certainty.min(word.reading(document)?.certainty))
            });
            let Some(min_certainty) = min_certainty else {
                continue;
            };
            // Stop counting early, since only small numbers matter.
            if confident < WIDEN_BELOW_HITS && min_certainty >= Certainty::Close {
                confident += usize::from(self.words.len() == 1 || self.is_prominent(document));
            }
            // If entries mention a word only in passing, its related words are as good.
            let is_exact = |word: &QueryWord| {
                let needed = if word.is_subject {
                    Certainty::Close
                } else {
                    Certainty::Likely
                };
                word.reading(document)
                    .is_some_and(|reading| reading.certainty >= needed)
            };
            let mut required = self.words.iter().filter(|word| is_required(word));
            let tier = if min_certainty >= Certainty::Close || required.all(is_exact) {
                Tier::Literal
            } else {
                Tier::Approximate
            };
            let scores = self.words.iter().map(|word| {
                word.scores[document] * if word.is_generic { GENERIC_FACTOR } else { 1.0 }
            });
            self.set(document, tier, scores.sum());
        }
        confident
    }

    /// Whether `document` is a strong match for the query. For each non-generic word, it must reach
    /// at least `PROMINENT_SHARE` of the best score for that word.
    fn is_prominent(&self, document: usize) -> bool {
        let mut words = self.words.iter().filter(|word| !word.is_generic);
        words.all(|word| word.scores[document] >= PROMINENT_SHARE * word.best_score)
    }

    /// Finds the documents that contain only some of the query words.
    ///
    /// If `is_lenient` is set, weaker matches are accepted too.
    fn find_partial(&mut self, is_sentence: bool, is_lenient: bool) {
        let is_noun =
            |word: &QueryWord| !word.is_generic && word.token.text.starts_with(char::is_uppercase);
        let nouns: Vec<bool> = self.words.iter().map(is_noun).collect();
        let noun_count = nouns.iter().filter(|is_noun| **is_noun).count();
        let word_count = self.words.iter().filter(|word| !word.is_generic).count();
        let may_be_name = |word: &QueryWord| {
            word.readings[0].relation.is_none()
                && word
                    .token
                    .parts
                    .iter()
                    .any(|part| thesaurus::similar_words(&part.german).is_empty())
        };
        let mut known = self
            .words
            .iter()
            .filter(|word| !word.is_generic && !word.readings.is_empty());
        let lacks_nouns =
            is_sentence && noun_count > 0 && !known.any(|word| is_noun(word) || may_be_name(word));
        let known_count = self
            .words
            .iter()
            .filter(|word| !word.is_generic && !word.readings.is_empty())
            .count();
        // Long sentences contain irrelevant words, so discount those that are not in the index.
        let counted = if is_sentence {
            word_count.min(known_count.max(3))
        } else {
            word_count
        };
        let halves_needed = counted + usize::from(lacks_nouns);
        let (mut weak, mut best) = (Vec::new(), 0.0_f32);
        for document in self.candidates(|word| !word.is_generic, 1) {
            let (mut found, mut halves, mut score) = (0, 0, 0.0);
            let (mut has_noun, mut is_plausible) = (false, false);
            for (word, is_noun) in self.words.iter().zip(&nouns) {
                let Some(reading) = word.reading(document) else {
                    continue;
                };
                found += 1;
                if word.is_generic {
                    score += GENERIC_FACTOR * word.scores[document];
                    continue;
                }
                let is_vague = reading.certainty == Certainty::Vague;
                halves += if is_vague { 1 } else { 2 };
                has_noun |= is_sentence && *is_noun && !is_vague;
                is_plausible |= matches!(reading.relation, None | Some(Relation::Synonym))
                    || (!is_vague && word.token.text.starts_with(char::is_uppercase));
                score += word.scores[document]
                    * if *is_noun || noun_count == 0 {
                        1.0
                    } else {
                        NON_NOUN_FACTOR
                    };
            }
            let share = halves as f32 / (2 * word_count) as f32;
            let (score, is_partial) = (score * share.sqrt(), halves < 2 * word_count);
            let is_hit = if is_lenient {
                halves >= halves_needed || has_noun
            } else {
                !is_partial || found == self.words.len() || self.by_document[document].is_some()
            };
            if is_hit {
                best = best.max(score);
                let tier = self.by_document[document].filter(|_| self.is_prominent(document));
                let tier = tier.map_or(Tier::Approximate, |complete| complete.tier);
                self.set(document, tier, score).is_partial = is_partial;
            } else {
                weak.push((document, score, is_plausible));
            }
        }
        let has_hits = best > 0.0;
        weak.retain(|(.., is_plausible)| has_hits || *is_plausible);
        let best = weak
            .iter()
            .fold(best, |best, (_, score, _)| best.max(*score));
        let needed = if is_lenient {
            WEAK_MATCH_SHARE
        } else {
            WEAK_MATCH_SHARE_BESIDE_COMPLETE
        };
        for (document, score, _) in weak {
            if score >= needed * best {
                self.set(document, Tier::Approximate, score).is_partial = true;
            }
        }
    }

    /// Boosts the documents whose title consists of exactly the words in `text`.
    fn boost_exact_titles(
        &mut self,
        text: &str,
        interpreter: &Interpreter<'_>,
    ) -> tantivy::Result<()> {
        for document in interpreter.snapshot.titled(text)? {
            if let Some(found) = &mut self.by_document[document] {
                found.score *= EXACT_TITLE_FACTOR;
            }
        }
        Ok(())
    }

    /// Returns the documents that match at least `min_words` query words. Only the words that
    /// `is_counted` accepts are considered.
    fn candidates(&self, is_counted: impl Fn(&QueryWord) -> bool, min_words: usize) -> Vec<usize> {
        let mut present = filled(0_u8, self.by_document.len());
        for word in self.words.iter().filter(|word| is_counted(word)) {
            for (present, score) in present.iter_mut().zip(&word.scores) {
                *present = present.saturating_add(u8::from(*score > 0.0));
            }
        }
        positions(&present, |present| usize::from(*present) >= min_words)
    }

    fn find_named(&mut self, text: &str, interpreter: &Interpreter<'_>) -> tantivy::Result<()> {
        let snapshot = interpreter.snapshot;
        for name in names::query_terms(text) {
            let mut is_found = false;
            snapshot.for_each_with(
                &Term::from_field_u64(snapshot.fields.name, name),
                |document| {
                    if interpreter.admitted[document] {
                        is_found = true;
                        let score = self.by_document[document].map_or(1.0, |found| found.score);
                        self.set(document, Tier::Named, score);
                    }
                },
            )?;
            if is_found {
                for found in &mut self.by_document {
                    found.take_if(|found| found.is_partial);
                }
                break;
            }
        }
        Ok(())
    }

    fn set(&mut self, document: usize, tier: Tier, score: f32) -> &mut Match {
        self.by_document[document].insert(Match {
            tier,
            is_partial: false,
            score,
            source: document as u32,
        })
    }
}

/// Tokenizes the query and drops filler words, unless it has no other words.
fn significant_tokens(text: &str) -> Result<Vec<Token>, SearchError> {
    let mut typed = analysis::tokenize_query(text);
    if !typed.iter().all(|typed| words::is_filler(&typed.text)) {
        typed.retain(|typed| !words::is_filler(&typed.text));
    }
    let words = typed.iter().map(|typed| typed.parts.len()).sum();
    if words > QUERY_WORDS_MAX {
        return Err(SearchError::TooManyWords { words });
    }
    Ok(typed)
}
