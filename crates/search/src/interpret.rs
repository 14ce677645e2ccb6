//! Turns a query word into two tantivy queries: one for the hits, and one for related entries.

use std::collections::BTreeSet;
use std::ops::Bound;

use tantivy::Term;
use tantivy::query::{
    BooleanQuery, BoostQuery, ConstScoreQuery, DisjunctionMaxQuery, PhraseQuery, Query, RangeQuery,
    TermQuery,
};
use tantivy::schema::IndexRecordOption;

use crate::analysis::{Form, Token, compound, stem, thesaurus, words};
use crate::limits::{CORRECTIONS_MAX, SIMILAR_WORDS_MAX, TYPO_LETTERS};
use crate::schema::{ENTRY_CLASSES, SUBJECT_CLASSES, TextClass};
use crate::scoring::Corpus;
use crate::synonyms::Synonyms;
use crate::tokenizer::{part_term, word_terms};

/// Weight of the weaker matches if a word matches a document in several ways.
const TIE_BREAKER: f32 = 0.2;

/// Score multiplier for a match inside a compound.
const COMPOUND: f32 = 0.9;
/// Score multiplier for a synonym or a corrected word.
const CLOSE: f32 = 0.8;
/// Score multiplier for a probable equivalent, such as the administrative term for an everyday word.
const LIKELY: f32 = 0.7;
/// Score multiplier for a label, a word of the thesaurus, or one part of a compound.
const VAGUE: f32 = 0.35;

/// Minimum number of letters of a stem that also matches as the start of longer words.
const PREFIX_LETTERS_MIN: usize = 5;

/// The linking elements that are tried when two words are read as one.
const LINKS: [&str; 3] = ["", "s", "n"];

pub(crate) type Alternatives = Vec<Box<dyn Query>>;

/// Matches any of `alternatives`, and is scored mostly by the best.
pub(crate) fn any(alternatives: Alternatives, factor: f32) -> Box<dyn Query> {
    Box::new(BoostQuery::new(
        Box::new(DisjunctionMaxQuery::with_tie_breaker(
            alternatives,
            TIE_BREAKER,
        )),
        factor,
    ))
}

fn all(required: Vec<Box<dyn Query>>, factor: f32) -> Box<dyn Query> {
    Box::new(BoostQuery::new(
        Box::new(BooleanQuery::intersection(required)),
        factor,
    ))
}

/// Builds the queries for the words of one search. It ignores the filters, so that adding a filter
/// never adds hits.
pub(crate) struct Interpreter<'a> {
    corpus: &'a Corpus<'a>,
    synonyms: &'a Synonyms,
    classes: &'a [TextClass],
    /// The searched terms that some entry has, for highlighting.
    pub(crate) terms: BTreeSet<String>,
    /// The searched synonyms that some entry has.
    pub(crate) found_synonyms: Vec<String>,
    /// The normalized corrections that some entry has.
    pub(crate) corrections: Vec<String>,
}

impl<'a> Interpreter<'a> {
    pub(crate) fn new(
        corpus: &'a Corpus<'a>,
        synonyms: &'a Synonyms,
        classes: &'a [TextClass],
    ) -> Self {
        Self {
            corpus,
            synonyms,
            classes,
            terms: BTreeSet::new(),
            found_synonyms: Vec::new(),
            corrections: Vec::new(),
        }
    }

    /// Returns the ways in which an entry can have `token`. A hyphenated token is found as one word,
    /// or by all its parts.
    pub(crate) fn hit(&mut self, token: &Token) -> tantivy::Result<Alternatives> {
        let mut ways = Vec::new();
        if let Some(form) = token.as_one_word() {
            ways = self.meanings(form)?;
            ways.extend(self.written_apart(form)?);
        }
        if ways.is_empty() && token.joined.is_none() && token.parts.len() == 1 {
            ways = self.corrected(&token.parts[0])?;
        }

        if token.parts.len() > 1 && !token.has_e_prefix() {
            let mut parts = Vec::new();
            for part in &token.parts {
                let mut ways = self.meanings(part)?;
                if ways.is_empty() {
                    ways = self.corrected(part)?;
                }
                parts.push(any(ways, 1.0));
            }
            ways.push(all(parts, CLOSE));
        }
        Ok(ways)
    }

    /// Reads two neighbouring query words as one, so that *Libre Office* finds *LibreOffice*.
    pub(crate) fn joined(
        &mut self,
        first: &Token,
        second: &Token,
    ) -> tantivy::Result<Alternatives> {
        let mut ways = Vec::new();
        if let (Some(first), Some(second)) = (first.as_one_word(), second.as_one_word()) {
            for joined in compounds(first, second) {
                ways.extend(self.meanings(&joined)?);
            }
        }
        Ok(ways)
    }

    /// Returns the ways in which an entry can be related to `token` without having it.
    pub(crate) fn related(&mut self, token: &Token) -> tantivy::Result<Alternatives> {
        let mut ways = Vec::new();
        if let Some(form) = token.as_one_word() {
            ways = self.loose_meanings(form)?;
            ways.extend(self.longer_words(form));
        }
        for mut parts in splits(token) {
            parts.retain(|part| words::is_specific(&part.german));
            ways.extend(self.by_parts(&parts)?);
        }

        let labels = &self.corpus.snapshot.fields.labels;
        let labelled = token
            .parts
            .iter()
            .map(|part| term_query(labels, &part.german.stem, 1.0));
        ways.push(all(labelled.collect(), VAGUE));
        Ok(ways)
    }

    /// Matches one of the `parts` of a word in an entry's subject, or all of them anywhere.
    fn by_parts(&mut self, parts: &[Form]) -> tantivy::Result<Alternatives> {
        let mut ways = Vec::new();
        let mut everywhere = Vec::new();
        for part in parts {
            // One part alone misleads easily: *Winterreifen* is not about *Winter*.
            ways.push(any(self.word(part, true, self.subject_classes())?, VAGUE));

            let mut meanings = self.meanings(part)?;
            meanings.extend(self.listed_words(part)?);
            everywhere.push(any(meanings, 1.0));
        }

        if !everywhere.is_empty() {
            ways.push(all(everywhere, LIKELY));
        }
        Ok(ways)
    }

    /// Title, keywords and summary, which say what an entry is about.
    fn subject_classes(&self) -> &'a [TextClass] {
        &self.classes[..SUBJECT_CLASSES]
    }

    /// Matches the inflections of a word, and optionally the compounds that contain it. Terms that no
    /// entry has are left out.
    fn word(
        &mut self,
        form: &Form,
        in_compounds: bool,
        classes: &[TextClass],
    ) -> tantivy::Result<Alternatives> {
        let mut terms = Vec::from(word_terms(form).map(|term| (term, 1.0)));
        if in_compounds {
            terms.push((part_term(&form.german), COMPOUND));
        }

        let mut ways = Vec::new();
        for (term, factor) in terms {
            if self.corpus.may_contain(&term)? && self.corpus.frequency(&term)? > 0 {
                let in_classes = classes.iter().map(|class| term_query(class, &term, factor));
                ways.push(any(in_classes.collect(), 1.0));
                self.terms.insert(term);
            }
        }
        if ways.is_empty() {
            return Ok(Vec::new());
        }

        // The two stems of a word are one match.
        let best: Box<dyn Query> = Box::new(DisjunctionMaxQuery::new(ways));
        Ok(vec![best])
    }

    /// Matches a word, its listed synonyms and its closest administrative terms.
    fn meanings(&mut self, form: &Form) -> tantivy::Result<Alternatives> {
        let mut ways = self.word(form, true, self.classes)?;

        let synonyms = self.synonyms.get(&form.german.stem).iter();
        let synonyms =
            synonyms.map(|synonym| (synonym.form.clone(), !synonym.excludes_compounds, CLOSE));
        let closest = thesaurus::equivalents(&form.german)
            .into_iter()
            .flat_map(|equivalents| &equivalents.closest)
            .map(|term| (Form::new(term), true, LIKELY));

        for (other, in_compounds, factor) in synonyms.chain(closest) {
            if other.german.stem != form.german.stem
                && let found = self.word(&other, in_compounds, self.classes)?
                && !found.is_empty()
            {
                ways.push(any(found, factor));
                self.found_synonyms.push(other.original);
            }
        }
        Ok(ways)
    }

    /// Matches a compound whose halves are neighbours, as in *Vergabe von Terminen*. One half may be
    /// a synonym, which also matches in a compound.
    fn written_apart(&mut self, form: &Form) -> tantivy::Result<Alternatives> {
        let mut ways = Vec::new();
        for [first, second] in halves(form) {
            let variants = with_one_synonym(self.synonyms, &first, &second);
            for [left, right] in &variants {
                for joined in compounds(left, right) {
                    let found = self.word(&joined, true, self.classes)?;
                    if !found.is_empty() {
                        ways.push(any(found, CLOSE));
                    }
                }
            }

            for pair in variants.into_iter().chain([[&first, &second]]) {
                ways.extend(self.neighbours(pair)?);
            }
        }
        Ok(ways)
    }

    /// Matches two words that stand next to each other, in either order.
    fn neighbours(&mut self, pair: [&Form; 2]) -> tantivy::Result<Alternatives> {
        let [one, other] = pair.map(|half| &half.german.stem);
        let mut ways: Alternatives = Vec::new();
        // The words of the files have no positions.
        for class in &self.classes[..ENTRY_CLASSES] {
            for stems in [[one, other], [other, one]] {
                let terms = stems.map(|stem| Term::from_field_text(class.field, stem));
                let phrase = PhraseQuery::new(terms.into());
                if self.corpus.may_contain(one)?
                    && self.corpus.may_contain(other)?
                    && !self.corpus.matches(&phrase)?.is_empty()
                {
                    // A phrase has the weight of two words.
                    let weight = class.weight * CLOSE / 2.0;
                    ways.push(Box::new(BoostQuery::new(Box::new(phrase), weight)));
                    self.terms.extend(stems.map(String::clone));
                }
            }
        }
        Ok(ways)
    }

    /// Matches the words that are one typing error away, unless `form` is a known word.
    fn corrected(&mut self, form: &Form) -> tantivy::Result<Alternatives> {
        if !self.may_be_typo(form) {
            return Ok(Vec::new());
        }

        let candidates = self.correction_candidates(form)?;
        let mut ways = Vec::new();
        for other in candidates.into_iter().take(CORRECTIONS_MAX) {
            let found = self.meanings(&other)?;
            if !found.is_empty() {
                ways.push(any(found, CLOSE));
                self.corrections.push(other.german.surface);
            }
        }
        Ok(ways)
    }

    /// Whether `form` is in no word list, and has the length and the letters that are corrected.
    fn may_be_typo(&self, form: &Form) -> bool {
        let typed = &form.german.surface;
        TYPO_LETTERS.contains(&typed.len())
            && typed.bytes().all(|byte| byte.is_ascii_lowercase())
            && !compound::is_known(typed)
            && !self.is_listed(form)
            && thesaurus::similar_words(&form.german).is_empty()
    }

    /// Returns the listed or indexed words that are one typing error from `typed`, one per stem.
    fn correction_candidates(&self, typed: &Form) -> tantivy::Result<Vec<Form>> {
        let mut stems = BTreeSet::new();
        let mut candidates = Vec::new();
        for other in edits(&typed.german.surface)
            .iter()
            .map(|edit| Form::new(edit))
        {
            let [german, english] = word_terms(&other);
            // Short stems coincide by chance.
            if german.len() < *TYPO_LETTERS.start() || !words::is_specific(&other.german) {
                continue;
            }

            let exists = self.is_listed(&other)
                || self.corpus.may_contain(&german)?
                || self.corpus.may_contain(&english)?
                || self.corpus.may_contain(&part_term(&other.german))?;
            if exists && stems.insert(german) {
                candidates.push(other);
            }
        }
        Ok(candidates)
    }

    /// Whether our own lists have an equivalent or a synonym for `form`.
    fn is_listed(&self, form: &Form) -> bool {
        thesaurus::equivalents(&form.german).is_some()
            || !self.synonyms.get(&form.german.stem).is_empty()
    }

    /// Matches the loose equivalents of a word in our own list.
    fn listed_words(&mut self, form: &Form) -> tantivy::Result<Alternatives> {
        let Some(equivalents) = thesaurus::equivalents(&form.german) else {
            return Ok(Vec::new());
        };
        let mut ways = Vec::new();
        for other in &equivalents.loose {
            let found = self.word(&Form::new(other), true, self.classes)?;
            ways.push(any(found, LIKELY));
        }
        Ok(ways)
    }

    /// Matches loose equivalents, the nouns of a verb, and the words of the thesaurus.
    fn loose_meanings(&mut self, form: &Form) -> tantivy::Result<Alternatives> {
        let mut ways = self.listed_words(form)?;
        if form.original.starts_with(char::is_lowercase) {
            for derived in stem::derivations(&form.german.surface)
                .iter()
                .filter(|derived| words::is_specific(derived))
            {
                let derived = Form::new(&derived.surface);
                ways.push(any(self.meanings(&derived)?, LIKELY));
                ways.extend(self.listed_words(&derived)?);
            }
        }

        // Our own list gives the meaning in an office. The thesaurus mixes all meanings.
        if thesaurus::equivalents(&form.german).is_none_or(|listed| !listed.is_explained) {
            let similar = thesaurus::similar_words(&form.german)
                .into_iter()
                .take(SIMILAR_WORDS_MAX)
                .map(Form::new)
                .filter(|other| words::is_specific(&other.german));
            for other in similar {
                let in_compounds = other.german.stem.len() > PREFIX_LETTERS_MIN;
                let found = self.word(&other, in_compounds, self.subject_classes())?;
                ways.push(any(found, VAGUE));
            }
        }
        Ok(ways)
    }

    /// Matches the words that start with `form`, such as a name that was not typed to its end.
    fn longer_words(&self, form: &Form) -> Alternatives {
        let start = &form.german.stem;
        if start.len() < PREFIX_LETTERS_MIN {
            return Vec::new();
        }

        let range = |class: &TextClass| {
            let term = |text: &str| Term::from_field_text(class.field, text);
            let range = RangeQuery::new(
                Bound::Excluded(term(start)),
                Bound::Excluded(term(&format!("{start}{}", char::MAX))),
            );
            Box::new(ConstScoreQuery::new(Box::new(range), class.weight)) as _
        };
        self.subject_classes().iter().map(range).collect()
    }
}

fn term_query(class: &TextClass, term: &str, factor: f32) -> Box<dyn Query> {
    let query = TermQuery::new(
        Term::from_field_text(class.field, term),
        IndexRecordOption::WithFreqs,
    );
    Box::new(BoostQuery::new(Box::new(query), class.weight * factor))
}

/// Returns each way to read `token` as several words: at its hyphens, or else as a compound.
fn splits(token: &Token) -> Vec<Vec<Form>> {
    if token.parts.len() > 1 {
        let first = if token.has_e_prefix() { 1 } else { 0 };
        return vec![token.parts[first..].to_vec()];
    }
    match token.as_one_word() {
        Some(form) => halves(form).into_iter().map(Vec::from).collect(),
        None => Vec::new(),
    }
}

/// Returns each way to write two words as one.
fn compounds(first: &Form, second: &Form) -> [Form; LINKS.len()] {
    LINKS.map(|link| Form::new(&[first.original.as_str(), link, second.original.as_str()].concat()))
}

/// Returns the pairs in which a synonym replaces either `first` or `second`.
fn with_one_synonym<'f>(
    synonyms: &'f Synonyms,
    first: &'f Form,
    second: &'f Form,
) -> Vec<[&'f Form; 2]> {
    let mut pairs = Vec::new();
    for synonym in synonyms.get(&first.german.stem) {
        pairs.push([&synonym.form, second]);
    }
    for synonym in synonyms.get(&second.german.stem) {
        pairs.push([first, &synonym.form]);
    }
    pairs
}

/// Returns each way to read a compound as two words.
fn halves(form: &Form) -> Vec<[Form; 2]> {
    let word = &form.german.surface;
    let cuts = compound::cuts(word).into_iter();
    cuts.map(|cut| [Form::new(&word[..cut]), Form::new(&word[cut..])])
        .collect()
}

/// Returns the strings that differ from an ASCII word by one swap, deletion, insertion or
/// substitution after the first letter.
fn edits(word: &str) -> Vec<String> {
    let mut edits = Vec::new();
    for (before, after) in (1..=word.len()).map(|at| word.split_at(at)) {
        if let Some(rest) = after.get(2..) {
            edits.push([before, &after[1..2], &after[..1], rest].concat());
        }
        if let Some(rest) = after.get(1..) {
            edits.push([before, rest].concat());
        }
        for letter in 'a'..='z' {
            edits.push(format!("{before}{letter}{after}"));
            // In a short word, another letter mostly makes another word.
            if word.len() > *TYPO_LETTERS.start()
                && let Some(rest) = after.get(1..)
            {
                edits.push(format!("{before}{letter}{rest}"));
            }
        }
    }
    edits
}
