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
            Vec::from_iter(forms.map(|form| form.german.clone()))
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
        let stems = |word: &str| {
            let words = compound::parts(word).into_iter().chain([word]);
            Vec::from_iter(words.map(|it| stem::word(it.to_owned(), Language::German).stem))
        };
        let text = analysis::surfaces(text, Language::German);
        let text = Vec::from_iter(text.iter().map(|word| (word, stems(word))));
        let score = |phrases: &Vec<Vec<Word>>| {
            // The letters of each word of the text that a phrase covers.
            let mut covered = vec![0; text.len()];
            for phrase in phrases {
                let positions = phrase.iter().map(|word| {
                    text.iter().position(|(surface, stems)| {
                        stems.contains(&word.stem)
                            || word.stem.len() >= DISTINCT_LETTERS && surface.contains(&word.stem)
                    })
                });
                for (at, word) in positions
                    .collect::<Option<Vec<_>>>()
                    .into_iter()
                    .flatten()
                    .zip(phrase)
                {
                    covered[at] = covered[at].max(word.surface.len());
                }
            }
            covered.into_iter().sum::<usize>()
        };
        let scores = self.classes.iter().map(score).enumerate().rev();
        let (index, score) = scores.max_by_key(|(_, score)| *score)?;
        (score > 0).then_some(index)
    }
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
