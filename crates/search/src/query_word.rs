//! A query word with its readings and per-document scores.

use crate::analysis::{Token, Word};
use crate::query::Relation;
use crate::scores::Scope;
use crate::term_expr::TermExpr;

/// One interpretation of a query word.
#[derive(Clone)]
pub(crate) struct Reading {
    pub(crate) expr: TermExpr,
    /// How this interpretation relates to the query word. `None` for the word itself.
    pub(crate) relation: Option<Relation>,
    /// The words that were searched for.
    pub(crate) words: Vec<String>,
    pub(crate) certainty: Certainty,
    pub(crate) scope: Scope,
}

/// Confidence that an interpretation of a query word is correct.
#[derive(Clone, Copy, Debug, Eq, Ord, PartialEq, PartialOrd)]
pub(crate) enum Certainty {
    /// A word from the thesaurus, or just one part of a compound word. Counts as half a match.
    Vague,
    /// A probable equivalent, such as the administrative term for an everyday word.
    Likely,
    /// A synonym, a spelling correction, or a compound word split into all its parts.
    Close,
    Literal,
}

impl Certainty {
    /// Returns the score multiplier.
    pub(crate) fn factor(self) -> f32 {
        match self {
            Self::Vague => 0.35,
            Self::Likely => 0.75,
            Self::Close => 0.8,
            Self::Literal => 1.0,
        }
    }
}

/// A word of the query, with its interpretations and its score in each document.
pub(crate) struct QueryWord {
    pub(crate) token: Token,
    /// Whether the word is generic, like *digital*.
    pub(crate) is_generic: bool,
    /// Whether this query word has been expanded to also match related words.
    pub(crate) is_widened: bool,
    /// Whether the word or a synonym occurs in the title, keywords or summary of any document.
    /// Always true for a generic word.
    pub(crate) is_subject: bool,
    /// The interpretations of the word that match at least one document. There are at most 256.
    pub(crate) readings: Vec<Reading>,
    /// Score per document, or 0 if it does not match.
    pub(crate) scores: Vec<f32>,
    pub(crate) best_score: f32,
    /// For each matching document, the index of the interpretation in `readings` that matches it
    /// best.
    pub(crate) best_reading: Vec<u8>,
}

impl QueryWord {
    /// Whether this query word already matches `word`.
    pub(crate) fn covers(&self, word: &Word) -> bool {
        let mut searched = self
            .readings
            .iter()
            .flat_map(|reading| reading.expr.expansions());
        searched.any(|searched| {
            searched.stems.iter().any(|(_, stem)| *stem == word.stem)
                || searched
                    .compounds
                    .as_ref()
                    .is_some_and(|compounds| compounds.contains(&word.surface))
        })
    }

    /// Returns the interpretation of this word that matches `document`. If several match, the most
    /// certain one wins.
    pub(crate) fn reading(&self, document: usize) -> Option<&Reading> {
        (self.scores[document] > 0.0)
            .then(|| &self.readings[usize::from(self.best_reading[document])])
    }
}
