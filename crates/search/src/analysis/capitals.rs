//! Uses capital letters to tell words with a meaning from stop words: *IT* is not *it*, and *Not*
//! is not *not*.

/// German nouns that are written as English words without meaning.
const NOUNS: [&str; 2] = ["Most", "Not"];

/// What other search engines take for their syntax, and people type here too.
const OPERATORS: [&str; 6] = ["AND", "OR", "NOT", "UND", "ODER", "NICHT"];

/// How a text uses capitals.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Capitals {
    /// Who writes everything in capitals says nothing by them; one word alone is an abbreviation.
    are_telling: bool,
}

impl Capitals {
    pub(crate) fn of(text: &str) -> Self {
        Self {
            are_telling: text.chars().any(char::is_lowercase)
                || text.split_whitespace().count() == 1,
        }
    }

    /// Returns whether a word, as it was written, carries a meaning by its capitals.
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
    fn an_abbreviation_and_a_noun_have_a_meaning_and_a_shouted_sentence_has_none() {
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
