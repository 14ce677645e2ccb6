//! Multilingual text.
//!
//! A language map has the form `{de: "…", en: "…"}`. This module neither detects languages nor
//! translates.

use crate::tree::{Tree, TreeMap};

/// Languages allowed in entries: German and English, then the rest in alphabetical order.
pub const LANGUAGES: &[&str] = &[
    "de",
    "en",
    "cs",
    "da",
    "de-simple",
    "dsb",
    "fr",
    "frr",
    "hsb",
    "nds",
    "nl",
    "pl",
];

/// Whether `text` looks like a language tag or a vocabulary term. Such text is safe to display
/// without escaping.
pub(crate) fn is_token(text: &str) -> bool {
    text.len() <= 64
        && text.starts_with(|first: char| first.is_ascii_alphanumeric())
        && text
            .bytes()
            .all(|byte| byte.is_ascii_alphanumeric() || b"-_.".contains(&byte))
}

/// A map from language tags to translations of one text.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub struct LangMap<'a>(&'a TreeMap);

impl<'a> LangMap<'a> {
    /// Wraps `tree`, or returns `None` if it is not a map.
    pub fn from_tree(tree: &'a Tree) -> Option<Self> {
        tree.as_map().map(Self)
    }

    /// Returns the text in `language`, without fallback.
    pub fn get(&self, language: &str) -> Option<&'a str> {
        self.0.text(language)
    }

    /// Returns the best available `(language, text)` pair. Prefers `language`, then German, then
    /// English, then any other.
    pub fn best(&self, language: &str) -> Option<(&'a str, &'a str)> {
        let lookup = |wanted: &str| self.iter().find(|(language, _)| *language == wanted);
        lookup(language)
            .or_else(|| lookup("de"))
            .or_else(|| lookup("en"))
            .or_else(|| {
                self.iter()
                    .find(|(language, _)| LANGUAGES.contains(language))
            })
            .or_else(|| self.iter().find(|(language, _)| is_token(language)))
    }

    /// Iterates over languages and texts.
    pub fn iter(&self) -> impl Iterator<Item = (&'a str, &'a str)> + use<'a> {
        self.0
            .iter()
            .filter_map(|(language, text)| Some((language, text.as_text()?)))
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;

    #[test]
    fn falls_back_to_german() {
        let tree = Tree::Map(
            [("de", Tree::from("Karte")), ("fr", Tree::from("Carte"))]
                .into_iter()
                .collect(),
        );
        let text = LangMap::from_tree(&tree).unwrap();
        assert_eq!(text.best("fr"), Some(("fr", "Carte")));
        assert_eq!(text.best("en"), Some(("de", "Karte")));
        assert_eq!(text.get("en"), None);
    }
}
