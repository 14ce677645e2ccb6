//! The index terms that a query word expands to.

use std::collections::BTreeSet;
use std::sync::Arc;

use crate::analysis::{Language, stem};
use crate::compound_cache::Compounds;

/// A word's stems in each language and the compounds that contain it.
#[derive(Clone, Debug, Default)]
pub(crate) struct Expansion {
    pub(crate) stems: Vec<(Language, String)>,
    /// German stem to look up in document labels, if any.
    pub(crate) label: Option<String>,
    pub(crate) compounds: Option<Arc<Compounds>>,
}

/// A boolean search expression. Each leaf is a word with its stems and compounds.
#[derive(Clone, Debug)]
pub(crate) enum TermExpr {
    Word(Expansion),
    Any(Vec<TermExpr>),
    All(Vec<TermExpr>),
}

impl TermExpr {
    /// Returns the leaves of the expression, in order.
    pub(crate) fn expansions(&self) -> Vec<&Expansion> {
        match self {
            Self::Word(expansion) => vec![expansion],
            Self::Any(exprs) | Self::All(exprs) => {
                exprs.iter().flat_map(Self::expansions).collect()
            }
        }
    }
}

/// The stems and compounds to highlight in a snippet.
#[derive(Clone, Debug, Default)]
pub(crate) struct HighlightTerms {
    pub(crate) stems: BTreeSet<(Language, String)>,
    pub(crate) compounds: Vec<Arc<Compounds>>,
}

impl HighlightTerms {
    pub(crate) fn is_empty(&self) -> bool {
        self.stems.is_empty() && self.compounds.is_empty()
    }

    /// Whether a normalized word should be highlighted.
    pub(crate) fn contains(&self, language: Language, surface: String) -> bool {
        if language == Language::German
            && self
                .compounds
                .iter()
                .any(|compounds| compounds.contains(&surface))
        {
            return true;
        }
        let may_match = |(stem_language, stem): &(Language, String)| {
            *stem_language == language && stem::may_be_form_of(&surface, stem)
        };
        self.stems.iter().any(may_match)
            && self
                .stems
                .contains(&(language, stem::word(surface, language).stem))
    }
}
