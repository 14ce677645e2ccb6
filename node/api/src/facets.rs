//! Search facets: names, values and localised labels.

use std::sync::LazyLock;

use kreisnetz_entries::county::{self, County};
use kreisnetz_entries::kind::Kind;
use kreisnetz_entries::schema::licence::Family;
use kreisnetz_entries::schema::{self};
use kreisnetz_entries::task;
use kreisnetz_entries::vocabulary::{AVAILABILITY, LEVEL, REGION, STATE, TOPIC, Term, Vocabulary};
use kreisnetz_entries::{lenient, text::slugify};

use crate::choice;
use crate::failure::Failure;
use crate::i18n::Language;

/// Licence families accepted by filters.
pub const FAMILIES: [Family; 5] = [
    Family::Permissive,
    Family::Copyleft,
    Family::PublicDomain,
    Family::OpenData,
    Family::NotOpen,
];

/// Name of the facet for the minimum number of adopters.
pub const MIN_ADOPTERS: &str = "min_adopters";

/// A search facet, which can be filtered with `--where`.
#[derive(Debug)]
pub struct Facet {
    pub name: &'static str,
    values: Values,
}

#[derive(Debug)]
enum Values {
    Kinds,
    /// Two-digit codes of the federal states.
    Laender,
    Terms(Vec<&'static Vocabulary>),
    Families,
    Tasks,
    /// Free text chosen by publishers.
    Open,
}

use Values::{Families, Kinds, Laender, Open, Tasks, Terms};

/// Value of the `kind` facet for unknown entry kinds.
pub const OTHER_KINDS: &str = "other";

/// All search facets, with the common ones first.
pub static FACETS: LazyLock<Vec<Facet>> = LazyLock::new(|| {
    let common = [
        ("kind", Kinds),
        ("topic", Terms(vec![&TOPIC])),
        ("task", Tasks),
        ("land", Laender),
        ("publisher", Open),
        ("level", Terms(vec![&LEVEL])),
        ("region", Terms(vec![&REGION])),
        ("availability", Terms(vec![&AVAILABILITY])),
        ("state", Terms(vec![&STATE])),
        ("lang", Open),
        ("year", Open),
        ("funding", Open),
        ("licence_family", Families),
    ];

    let mut facets = Vec::from(common.map(|(name, values)| Facet { name, values }));
    for schema in schema::all() {
        for declared in schema.facets {
            add(&mut facets, declared.name, declared.vocabulary(schema));
        }
    }
    facets
});

/// Adds a facet to `facets`, merging facets of the same name.
fn add(facets: &mut Vec<Facet>, name: &'static str, vocabulary: Option<&'static Vocabulary>) {
    if let Some(known) = facets.iter_mut().find(|facet| facet.name == name) {
        if let (Terms(vocabularies), Some(terms)) = (&mut known.values, vocabulary)
            && !vocabularies.contains(&terms)
        {
            vocabularies.push(terms);
        }
        return;
    }
    let values = vocabulary.map_or(Open, |terms| Terms(vec![terms]));
    facets.push(Facet { name, values });
}

impl Facet {
    /// Looks up a facet by its exact name.
    pub fn by_name(name: &str) -> Option<&'static Self> {
        FACETS.iter().find(|facet| facet.name == name)
    }

    /// Looks up a facet by its case-insensitive name or its German heading.
    pub fn by_label(label: &str) -> Option<&'static Self> {
        let name = slugify(label).replace('-', "_");
        Self::by_name(match name.as_str() {
            "anbieter" => "publisher",
            "art" => "kind",
            "aufgabe" => "task",
            "bausteinart" | "typ" => "type",
            "betriebsmodell" | "betreibermodell" => "operating_model",
            "ebene" => "level",
            "handlungsfeld" | "thema" => "topic",
            "jahr" => "year",
            "lizenz" => "licence",
            "personenbezug" => "privacy",
            "sprache" => "lang",
            "stufe" => "stage",
            "zielgruppe" => "audience",
            "zustand" => "state",
            name => name,
        })
    }

    /// Parses a facet value or its label in either language. Free-text facets accept any word.
    pub fn value(&self, word: &str) -> Option<String> {
        let word = word.trim();
        match &self.values {
            Kinds if word == OTHER_KINDS => Some(word.to_owned()),
            Kinds => Kind::by_label(word).ok().map(|kind| kind.name().to_owned()),
            Laender => lenient::land(word),
            Terms(vocabularies) => {
                let exact = vocabularies.iter().find_map(|terms| terms.by_label(word));
                exact
                    .or_else(|| find_by_word(vocabularies, word))
                    .map(|term| term.value.to_owned())
            }
            Tasks => task::by_label(word).map(|task| task.id().to_owned()),
            Families => self
                .values()
                .into_iter()
                .find(|code| slugify(word) == *code)
                .map(str::to_owned),
            Open => Some(word.to_owned()),
        }
    }

    /// Rejoins labels that were split at a comma, such as *sehr ländlich, gute Lage*.
    pub fn rejoin(&self, words: &[String]) -> Vec<String> {
        let mut joined: Vec<String> = Vec::new();
        for word in words {
            let is_label = |first: &str| {
                matches!(self.values, Terms(_) | Tasks)
                    && self.value(&format!("{first},{word}")).is_some()
            };
            match joined.last_mut() {
                Some(last) if is_label(last) => *last = format!("{last},{word}"),
                _ => joined.push(word.clone()),
            }
        }
        joined
    }

    /// Returns an error if `word` is not an allowed value for this facet.
    ///
    /// Only the kind facet and facets with exactly one vocabulary are checked. All others accept
    /// any word.
    pub fn invalid_value_error(&self, flag: &str, word: &str) -> Option<Failure> {
        match &self.values {
            Kinds => choice::kind(flag, word).err(),
            Tasks => choice::task(flag, word).err(),
            Terms(vocabularies) if vocabularies.len() == 1 => {
                choice::term(flag, word, vocabularies[0]).err()
            }
            _ => None,
        }
    }

    /// Returns all possible values, or an empty list for a free-text facet.
    pub fn values(&self) -> Vec<&'static str> {
        match &self.values {
            Kinds => Kind::ALL.iter().map(|kind| kind.name()).collect(),
            Laender => {
                let mut land_codes: Vec<_> = county::all().iter().map(County::land_code).collect();
                land_codes.dedup();
                land_codes
            }
            Terms(vocabularies) => vocabularies
                .iter()
                .flat_map(|terms| terms.values())
                .collect(),
            Families => FAMILIES.iter().map(|family| family.name()).collect(),
            Tasks => task::all().iter().map(task::Task::id).collect(),
            Open => Vec::new(),
        }
    }

    /// Returns the label of `value`, if it has one.
    pub fn label(&self, language: Language, value: &str) -> Option<&'static str> {
        match &self.values {
            Kinds if value == OTHER_KINDS && language == Language::German => Some("Sonstiges"),
            Kinds => value
                .parse::<Kind>()
                .ok()
                .map(|kind| kind.label(language.tag())),
            Laender => county::all()
                .iter()
                .find(|county| county.ags().land() == value)
                .map(County::land),
            Terms(vocabularies) => vocabularies
                .iter()
                .find_map(|terms| terms.term(value))
                .map(|term| term.label(language.tag())),
            Tasks => task::by_id(value).map(|task| task.term.label(language.tag())),
            Families | Open => None,
        }
    }
}

/// Returns the only term whose label contains `word`.
fn find_by_word(vocabularies: &[&Vocabulary], word: &str) -> Option<&'static Term> {
    let word = slugify(word);
    let contains_word = |label: &str| slugify(label).split('-').any(|part| part == word);
    let mut found = vocabularies
        .iter()
        .flat_map(|terms| terms.terms)
        .filter(|term| contains_word(term.de) || contains_word(term.en));
    match (found.next(), found.next()) {
        (Some(only), None) => Some(only),
        _ => None,
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;

    #[test]
    fn parses_values_and_labels() {
        let value = |facet: &str, word: &str| Facet::by_name(facet).unwrap().value(word);
        for (facet, word, expected) in [
            ("kind", "Lösung", "asset"),
            ("kind", "asset", "asset"),
            ("topic", "Mobilitaet", "mobility"),
            ("topic", "Mobilität und Verkehr", "mobility"),
            ("topic", " Jugend und Familie", "family-youth"),
            ("topic", "Verkehr", "mobility"),
            ("land", "NI", "03"),
            ("land", "niedersachsen", "03"),
            ("type", "Leitfaden", "guide"),
            ("licence_family", "copyleft", "copyleft"),
        ] {
            assert_eq!(
                value(facet, word).as_deref(),
                Some(expected),
                "{facet}={word}"
            );
        }
        for (facet, word) in [
            ("topic", "mobilty"),
            ("topic", "und"),
            ("topic", ""),
            ("land", "17"),
            ("kind", ""),
        ] {
            assert_eq!(value(facet, word), None, "{facet}={word}");
        }
    }

    #[test]
    fn facet_labels_may_contain_commas() {
        for facet in FACETS.iter() {
            for value in facet.values() {
                for label in Language::ALL
                    .into_iter()
                    .filter_map(|language| facet.label(language, value))
                {
                    let split: Vec<String> = label.split(',').map(str::to_owned).collect();
                    let expected: Vec<_> = facet
                        .rejoin(&split)
                        .iter()
                        .map(|word| facet.value(word))
                        .collect();
                    assert_eq!(expected, [Some(value.to_owned())], "{label}");
                }
            }
        }
    }

    #[test]
    fn predefined_filter_values_are_accepted() {
        for facet in FACETS.iter().filter(|facet| facet.name != "land") {
            for value in facet.values() {
                assert_eq!(facet.value(value).as_deref(), Some(value), "{}", facet.name);
            }
        }
    }
}
