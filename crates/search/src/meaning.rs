//! What is looked up for one word of a query.

use std::collections::BTreeSet;
use std::sync::Arc;

use crate::analysis::{Language, stem};
use crate::compound_cache::Compounds;

/// One word as it is searched: its stem in each language, and the compounds it is part of.
#[derive(Clone, Debug, Default)]
pub(crate) struct Expansion {
    pub(crate) stems: Vec<(Language, String)>,
    /// Its German stem, if it is looked up among the labels of documents too.
    pub(crate) label: Option<String>,
    pub(crate) compounds: Option<Arc<Compounds>>,
}

/// The meaning of a word.
#[derive(Clone, Debug)]
pub(crate) enum Meaning {
    Word(Expansion),
    Any(Vec<Meaning>),
    All(Vec<Meaning>),
}

impl Meaning {
    /// Returns the words that it consists of, in their order.
    pub(crate) fn expansions(&self) -> Vec<&Expansion> {
        match self {
            Self::Word(expansion) => vec![expansion],
            Self::Any(meanings) | Self::All(meanings) => {
                meanings.iter().flat_map(Self::expansions).collect()
            }
        }
    }
}

/// What makes a word of a text a match.
#[derive(Clone, Debug, Default)]
pub(crate) struct MatchingWords {
    pub(crate) stems: BTreeSet<(Language, String)>,
    pub(crate) compounds: Vec<Arc<Compounds>>,
}

impl MatchingWords {
    pub(crate) fn is_empty(&self) -> bool {
        self.stems.is_empty() && self.compounds.is_empty()
    }

    /// Returns whether a folded word of a text is a match.
    pub(crate) fn has(&self, language: Language, surface: String) -> bool {
        if language == Language::German
            && self
                .compounds
                .iter()
                .any(|compounds| compounds.contains(&surface))
        {
            return true;
        }
        let may_match = |(of, stem): &(Language, String)| {
            *of == language && stem::may_be_form_of(&surface, stem)
        };
        self.stems.iter().any(may_match)
            && self
                .stems
                .contains(&(language, stem::word(surface, language).stem))
    }
}
