//! Uses capitalization to distinguish content words from stop words, e.g. *IT* from *it*, or the
//! German noun *Not* from *not*.

/// German nouns that are spelled like English stop words.
const NOUNS: [&str; 2] = ["Most", "Not"];

/// Boolean operators that users type out of habit. These are not abbreviations.
const OPERATORS: [&str; 6] = ["AND", "OR", "NOT", "UND", "ODER", "NICHT"];

/// Capitalization style of a text.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Capitals {
    /// False for multi-word text in all caps, where case carries no information.
    are_telling: bool,
}

impl Capitals {
    pub(crate) fn of(text: &str) -> Self {
        Self {
            are_telling: text.chars().any(char::is_lowercase)
                || text.split_whitespace().count() == 1,
        }
    }

    /// Whether the capitalization of `word` marks it as an abbreviation or a noun.
    pub(crate) fn give_meaning(self, word: &str) -> bool {
        let is_abbreviation =
            || word.chars().skip(1).any(char::is_uppercase) && !OPERATORS.contains(&word);
        NOUNS.contains(&word) || (self.are_telling && is_abbreviation())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn detects_abbreviations_except_in_all_caps() {
        let has_meaning = |text: &str, word: &str| Capitals::of(text).give_meaning(word);
        assert!(
            has_meaning("IT", "IT")
                && has_meaning("IT für Schulen", "IT")
                && has_meaning("Hilfe in Not", "Not")
        );
        assert!(
            !has_meaning("it", "it")
                && !has_meaning("The offices", "The")
                && !has_meaning("Plan A", "A")
        );
        assert!(!has_meaning("Bus AND Dorf", "AND"));
        assert!(!has_meaning("WIE KANN ICH WOHNGELD BEANTRAGEN", "ICH"));
    }
}
