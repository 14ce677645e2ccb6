//! Assigns a short German text to one of several classes, each given by its typical phrases.

use crate::analysis::{self, Language, Word, compound, stem};

/// A stem of this length is not inside another word by chance.
const DISTINCT_LETTERS: usize = 7;

/// Compares words by their stems and as parts of compounds, like a search. It uses no spelling
/// corrections and no synonyms.
#[derive(Debug)]
pub struct Classifier {
    /// The phrases of each class.
    classes: Vec<Vec<Vec<Word>>>,
}

impl Classifier {
    pub fn new<'a>(classes: impl IntoIterator<Item: IntoIterator<Item = &'a str>>) -> Self {
        let phrase = |text| {
            let tokens = analysis::tokenize_query(text);
            let forms = tokens.iter().filter_map(analysis::Token::as_one_word);
            forms.map(|form| form.german.clone()).collect::<Vec<_>>()
        };
        let classes = classes
            .into_iter()
            .map(|class| class.into_iter().map(phrase).collect());
        Self {
            classes: classes.collect(),
        }
    }

    /// Returns the index of the class whose phrases cover most letters of `text`, if any occurs.
    pub fn classify(&self, text: &str) -> Option<usize> {
        let surfaces = analysis::surfaces(text, Language::German);
        let words: Vec<_> = surfaces.into_iter().map(TextWord::new).collect();

        let scores = self
            .classes
            .iter()
            .map(|phrases| covered_letters(&words, phrases));
        // Reversed, so that the first class wins a tie.
        let (index, score) = scores.enumerate().rev().max_by_key(|(_, score)| *score)?;
        (score > 0).then_some(index)
    }
}

/// A word of the text to classify.
struct TextWord {
    surface: String,
    /// The stems of the word and of its parts.
    stems: Vec<String>,
}

impl TextWord {
    fn new(surface: String) -> Self {
        let stems = compound::parts(&surface)
            .into_iter()
            .chain([surface.as_str()])
            .map(|part| stem::word(part.to_owned(), Language::German).stem)
            .collect();
        Self { surface, stems }
    }

    fn contains(&self, word: &Word) -> bool {
        self.stems.contains(&word.stem)
            || (word.stem.len() >= DISTINCT_LETTERS && self.surface.contains(&word.stem))
    }
}

/// Counts the letters of `text` that are covered by the phrases whose words all occur in it.
fn covered_letters(text: &[TextWord], phrases: &[Vec<Word>]) -> usize {
    let mut covered = vec![0; text.len()];
    for phrase in phrases {
        let positions: Option<Vec<usize>> = phrase
            .iter()
            .map(|word| text.iter().position(|written| written.contains(word)))
            .collect();
        let Some(positions) = positions else {
            continue;
        };
        for (at, word) in positions.into_iter().zip(phrase) {
            covered[at] = word.surface.len().max(covered[at]);
        }
    }
    covered.into_iter().sum()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn picks_the_class_that_covers_most() {
        let classifier = Classifier::new([
            vec!["Abfall", "Deponie"],
            vec!["Abfallkalender", "Müll-App"],
            vec!["Termin buchen", "Wahl"],
        ]);
        for (text, class) in [
            ("Verwaltung der Deponien", Some(0)),
            ("Abfallgebühren", Some(0)),
            ("Abfallkalender", Some(1)),
            ("MüllApp", Some(1)),
            ("Termine online buchen", Some(2)),
            ("Termine", None),
            ("Auswahl", None),
        ] {
            assert_eq!(classifier.classify(text), class, "{text}");
        }
    }
}
