//! Guesses whether a name refers to a person or an organisation.
//!
//! Uses only the form of the name, not a name list. Doubtful cases count as personal.

use super::role::is_organisation_word;

/// Honorifics and titles that indicate a person.
const HONORIFICS: &[&str] = &["herr", "herrn", "frau", "dr", "prof", "mr", "mrs", "dott"];

/// Returns the first honorific in `text`, such as `Frau` or `Dr.`.
pub(super) fn honorific(text: &str) -> Option<&str> {
    text.split(|c: char| !c.is_alphanumeric())
        .find(|word| HONORIFICS.contains(&word.to_lowercase().as_str()))
}

/// Returns whether `name` looks like a person's name.
pub fn is_person_name(name: &str) -> bool {
    let words = words(name);
    honorific(name).is_some()
        || (2..=5).contains(&words.len())
            && !is_organisation(name)
            && words.iter().all(|word| is_name_part(word))
}

/// Returns whether `name` contains an organisation or role keyword.
fn is_organisation(name: &str) -> bool {
    let lower = name.to_lowercase();
    let registered = [" e. v.", " e.v.", " e.v", " ev"]
        .iter()
        .any(|suffix| lower.trim_end().ends_with(suffix));
    registered
        || words(name)
            .iter()
            .any(|word| is_organisation_word(&word.to_lowercase().replace('.', "")))
}

fn words(name: &str) -> Vec<&str> {
    name.split_whitespace()
        .map(|word| word.trim_matches([',', ';', '(', ')', '"']))
        .filter(|word| !word.is_empty())
        .collect()
}

fn is_name_part(word: &str) -> bool {
    let particle = matches!(
        word,
        "von"
            | "vom"
            | "zu"
            | "van"
            | "de"
            | "den"
            | "der"
            | "di"
            | "da"
            | "del"
            | "della"
            | "du"
            | "la"
            | "le"
            | "ten"
            | "el"
            | "al"
    );
    let letters = word
        .chars()
        .all(|character| character.is_alphabetic() || matches!(character, '-' | '\'' | '’' | '.'));
    particle || (letters && word.chars().next().is_some_and(char::is_uppercase))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn detects_personal_names() {
        for name in [
            "Max Muster",
            "Dr. Muster",
            "Erika von Muster",
            "MAX MUSTER",
            "Frau Muster",
            "Anna-Lena O'Neill",
            "Eva Stadtler",
        ] {
            assert!(is_person_name(name), "{name}");
        }
    }

    #[test]
    fn organisations_are_not_persons() {
        for name in [
            "Landkreis Uelzen",
            "Stadt Bad Belzig",
            "Muster GmbH",
            "Muster S.p.A",
            "Comune di Milano",
            "Informationstechnikzentrum Bund",
            "Kreissportbund Coesfeld e. V.",
            "Kiesraad",
            "Team Digitales",
            "City of Chicago",
            "Swiss Federal Institute for Forest Research WSL",
        ] {
            assert!(!is_person_name(name), "{name}");
        }
    }
}
