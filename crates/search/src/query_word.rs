//! One word of a query, with the ways to read it and the documents that these find.

use crate::analysis::{Typed, Word};
use crate::meaning::Meaning;
use crate::query::Relation;
use crate::scores::Scope;

/// One way to read a word.
pub(crate) struct Reading {
    pub(crate) meaning: Meaning,
    /// `None` for the word as it was typed.
    pub(crate) relation: Option<Relation>,
    /// What is looked for; folded, unless the query or a list has its spelling.
    pub(crate) words: Vec<String>,
    pub(crate) certainty: Certainty,
    pub(crate) scope: Scope,
}

/// How sure it is that a reading is what was meant.
#[derive(Clone, Copy, Debug, Eq, Ord, PartialEq, PartialOrd)]
pub(crate) enum Certainty {
    /// A word of the thesaurus, or one part of a compound: it counts as half a word.
    Vague,
    /// What offices write for it.
    Likely,
    /// A synonym, a correction, or all parts of a compound.
    Close,
    Literal,
}

impl Certainty {
    /// Returns the factor on the score of a match.
    pub(crate) fn factor(self) -> f32 {
        match self {
            Self::Vague => 0.35,
            Self::Likely => 0.65,
            Self::Close => 0.8,
            Self::Literal => 1.0,
        }
    }
}

/// What was typed without a blank.
pub(crate) struct QueryWord {
    pub(crate) typed: Typed,
    /// Whether it fits most entries, as *digital* does.
    pub(crate) is_general: bool,
    /// Whether words of similar meaning have been added.
    pub(crate) is_widened: bool,
    /// The readings that find something, at most 255.
    pub(crate) readings: Vec<Reading>,
    /// The score of each document; 0 without a match.
    pub(crate) scores: Vec<f32>,
    /// For each document with a score, the number of the surest reading that finds it.
    pub(crate) found_by: Vec<u8>,
}

impl QueryWord {
    /// Returns whether a reading looks for a word already.
    pub(crate) fn searches(&self, word: &Word) -> bool {
        let mut searched = self
            .readings
            .iter()
            .flat_map(|reading| reading.meaning.expansions());
        searched.any(|searched| {
            searched.stems.iter().any(|(_, stem)| *stem == word.stem)
                || searched
                    .compounds
                    .as_ref()
                    .is_some_and(|compounds| compounds.contains(&word.surface))
        })
    }

    /// Returns the surest reading that finds a document.
    pub(crate) fn reading(&self, document: usize) -> Option<&Reading> {
        (self.scores[document] > 0.0).then(|| &self.readings[usize::from(self.found_by[document])])
    }
}
