//! Uses capitalization to distinguish content words from stop words, e.g. *IT* from *it*, or the
//! German noun *Not* from *not*.

/// German nouns that are spelled like English stop words.
const NOUNS: [&str; 2] = ["Most", "Not"];

/// Boolean operators that users type out of habit.
const OPERATORS: [&str; 6] = ["AND", "OR", "NOT", "UND", "ODER", "NICHT"];

/// Capitalization style of a text.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Capitalization {
    /// Whether capitalization is meaningful. `false` for an all-caps text of several words.
    is_significant: bool,
}

impl Capitalization {
    pub(crate) fn from_text(text: &str) -> Self {
        Self {
            is_significant: text.chars().any(char::is_lowercase)
                || text.split_whitespace().count() == 1,
        }
    }

    /// Whether the capitalization of `word` marks it as an abbreviation or a noun.
    pub(crate) fn marks_content_word(self, word: &str) -> bool {
        let is_abbreviation =
            || word.chars().skip(1).any(char::is_uppercase) && !OPERATORS.contains(&word);
        NOUNS.contains(&word) || (self.is_significant && is_abbreviation())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn capitalisation_distinguishes_keywords_from_stop_words() {
        let is_content_word =
            |text: &str, word: &str| Capitalization::from_text(text).marks_content_word(word);
        assert!(
            is_content_word("IT", "IT")
                && is_content_word("IT für Schulen", "IT")
                && is_content_word("Hilfe in Not", "Not")
        );
        assert!(
            !is_content_word("it", "it")
                && !is_content_word("The offices", "The")
                && !is_content_word("Plan A", "A")
        );
        assert!(!is_content_word("Bus AND Dorf", "AND"));
        assert!(!is_content_word("WIE KANN ICH WOHNGELD BEANTRAGEN", "ICH"));
    }
}
