//! Finds personal names in free text.
//!
//! German capitalises every noun, so a name is recognised only by the preceding word: an honorific,
//! a role that introduces a person, or a common given name.

use std::collections::HashSet;
use std::sync::LazyLock;

use super::role::is_organisation_word;

/// Honorifics that precede a surname.
const HONORIFICS: &str = "Herr Herrn Frau Hr. Fr. Dr Dr. Prof Prof. Mr Mr. Mrs Mrs. Ms Ms.";
/// Words after which `Frau` or `Fr.` is not an honorific, as in `jede Frau`.
const NOT_BEFORE_HONORIFIC: &str =
    "eine einer jede jeder keine keiner als mo. di. mi. do. bis jeden am";
/// Words before which `Prof.` stands for "Professional", as in `Office Prof. Plus`.
const EDITIONS: &str = "Plus Edition Version Lizenz";
/// Role titles that usually precede a name, such as `Ansprechpartner`.
const ROLES: &str = "Ansprechpartner Ansprechpartnerin Ansprechperson Kontakt Kontaktperson Autor \
    Autorin Projektleitung Projektleiter Projektleiterin Amtsleiter Amtsleiterin Sachbearbeiter \
    Sachbearbeiterin Landrat Landrätin Bürgermeister Bürgermeisterin Oberbürgermeister \
    Oberbürgermeisterin Dezernent Dezernentin Verantwortlich Zuständig";
/// Common given names. Names that are also ordinary words or places are left out.
const GIVEN_NAMES: &str = "Ahmet Alexander Alexandra Ali Andrea Andreas Angelika Anja Anke Anna \
    Anne Annette Antje Axel Barbara Beate Benjamin Bernd Bettina Birgit Björn Brigitte Britta \
    Carsten Christian Christiane Christina Christine Christoph Claudia Cornelia Daniel Daniela \
    David Dennis Dieter Dirk Doris Elisabeth Elke Erika Eva Fabian Fatma Felix Florian Frank \
    Franziska Gabriele Georg Gerhard Hanna Hannah Hans Harald Heike Heiko Heinz Helga Helmut \
    Holger Horst Ines Ingrid Jan Jana Jennifer Jens Jessica Joachim Johanna Johannes Jonas Jörg \
    Josef Julia Julian Jürgen Kai Karin Karl Katharina Kathrin Katja Katrin Kerstin Klaus Lars \
    Laura Lea Lena Lisa Lukas Manfred Manuela Marcel Marco Maria Marie Marion Markus Martin \
    Martina Matthias Max Maximilian Mehmet Melanie Michael Michaela Monika Nadine Nicole Nina \
    Norbert Olaf Oliver Patrick Paul Peter Petra Philipp Rainer Ralf Renate Robert Sabine Sabrina \
    Sandra Sarah Sebastian Silke Simon Simone Sonja Stefan Stefanie Steffen Stephan Stephanie \
    Susanne Sven Tanja Thomas Thorsten Tim Tobias Torsten Ulrich Ulrike Ursula Ute Uwe Volker \
    Werner Wolfgang Yvonne";
const PARTICLES: &str = "von van de zu";
/// Suffixes that turn a personal name into the name of a place or thing, such as `straße` or
/// `schule`.
const EPONYM_SUFFIXES: &str = "straße str. allee platz schule gymnasium klinik haus preis";
/// Maximum number of words in a personal name.
const WORDS_MAX: usize = 4;

/// The honorifics, role titles and given names that can start a personal name.
static INTRODUCERS: LazyLock<HashSet<&str>> = LazyLock::new(|| {
    let lists = [HONORIFICS, ROLES, GIVEN_NAMES];
    lists.iter().flat_map(|list| list.split(' ')).collect()
});

/// Returns the first personal name in `text`, including its honorific.
pub fn name_in_text(text: &str) -> Option<String> {
    text.lines().find_map(|line| {
        let words: Vec<&str> = line
            .split_whitespace()
            .map(|word| word.trim_matches(['*', '_', '"', '„', '“']))
            .collect();
        (0..words.len()).find_map(|at| {
            let previous = at.checked_sub(1).map_or("", |before| words[before]);
            name_at(previous, words[at], &words[at + 1..])
        })
    })
}

fn name_at(previous: &str, word: &str, rest: &[&str]) -> Option<String> {
    let word = word.trim_start_matches(['(', '[']);
    if !INTRODUCERS.contains(word.split(['-', ':', '*']).next()?) {
        return None;
    }

    if is_in(ROLES, word.trim_end_matches([':', '*'])) {
        let name = name_words(rest.strip_prefix(&["ist"]).unwrap_or(rest));
        return (name.len() >= 2 && !is_institution(&name)).then(|| name.join(" "));
    }

    let is_honorific =
        is_in(HONORIFICS, word) && !is_in(NOT_BEFORE_HONORIFIC, &previous.to_lowercase());
    let is_given_name = word.split('-').all(|part| is_in(GIVEN_NAMES, part))
        && !matches!(previous, "St." | "Sankt");
    if !is_honorific && !is_given_name {
        return None;
    }

    let name = name_words(rest);
    if is_in(EDITIONS, name.first()?) {
        return None;
    }
    let is_person = is_honorific || !is_institution(&name);
    is_person.then(|| format!("{word} {}", name.join(" ")))
}

/// Returns the leading `words` that could form a personal name.
fn name_words<'a>(words: &[&'a str]) -> Vec<&'a str> {
    let mut name = Vec::new();
    for &word in words.iter().take(WORDS_MAX) {
        let bare = word.trim_end_matches(|c: char| !c.is_alphanumeric());
        let is_initial = bare.chars().count() == 1 && word.ends_with('.');
        let is_capitalised = bare.starts_with(char::is_uppercase)
            && (is_initial || bare.contains(char::is_lowercase))
            && bare.chars().all(|c| c.is_alphabetic() || "-'’".contains(c));
        if !is_capitalised && !is_in(PARTICLES, word) {
            break;
        }

        let continues = bare == word || is_initial || is_in(HONORIFICS, word);
        name.push(if continues { word } else { bare });
        if !continues {
            break;
        }
    }

    while name.pop_if(|last| is_in(PARTICLES, last)).is_some() {}
    name
}

fn is_institution(words: &[&str]) -> bool {
    words.iter().map(|word| word.to_lowercase()).any(|word| {
        word.split('-').any(is_organisation_word)
            || EPONYM_SUFFIXES
                .split(' ')
                .any(|suffix| word.ends_with(suffix))
    })
}

fn is_in(list: &str, word: &str) -> bool {
    list.split(' ').any(|listed| listed == word)
}
