//! Search facets: names, values and localised labels.

use kreisnetz_entries::county::{self, County};
use kreisnetz_entries::kind::Kind;
use kreisnetz_entries::schema::licence::Family;
use kreisnetz_entries::vocabulary::{
    ACTOR_TYPE, ASSET_TYPE, AUDIENCE, CHANNEL, COMPETENCE, CONNECTION, COURSE_FORMAT, COURSE_LEVEL,
    CRITERION, DUTY, EVALUATION_TYPE, FUNDER_LEVEL, LEVEL, MEASURE_STATE, METHOD, OPERATING_MODEL,
    PRIVACY, RECOMMENDATION, RURAL_TYPE, STAGE, STATE, SUPPORT_COST, SUPPORT_FORM, TARGET, TOPIC,
    Term, Vocabulary,
};
use kreisnetz_entries::{text::slug_of, typed};

use crate::choice;
use crate::failure::Failure;
use crate::i18n::{Args, Language};

/// Licence families accepted by filters.
pub const FAMILIES: [Family; 5] = [
    Family::Permissive,
    Family::Copyleft,
    Family::PublicDomain,
    Family::OpenData,
    Family::NotOpen,
];

/// The facet used by `--min-adopters`. It is cumulative: the count for value `n` is the number of
/// entries with at least `n` confirmed adopters.
pub const MIN_ADOPTERS: &str = "min_adopters";

/// A search facet, which can be filtered with `--where`.
#[derive(Debug)]
pub struct Facet {
    /// Parameter name.
    pub name: &'static str,
    values: Values,
}

#[derive(Debug)]
enum Values {
    Kinds,
    /// Two-digit Land codes.
    Laender,
    Terms(&'static [&'static Vocabulary]),
    Families,
    Codes(&'static [&'static str]),
    /// Free text chosen by publishers.
    Open,
}

use Values::{Codes, Families, Kinds, Laender, Open, Terms};

const YES: Values = Codes(&["yes"]);

/// The value of the facet `kind` for all kinds that this version does not know.
pub const OTHER_KINDS: &str = "other";

/// All facets, in the order in which they are shown.
pub const FACETS: &[Facet] = &[
    facet("kind", Kinds),
    facet("topic", Terms(&[&TOPIC])),
    facet("land", Laender),
    facet("publisher", Open),
    facet("level", Terms(&[&LEVEL])),
    facet("state", Terms(&[&STATE])),
    facet("lang", Open),
    facet("year", Open),
    facet("funding", Open),
    facet("licence", Open),
    facet("licence_family", Families),
    facet("type", Terms(&[&ASSET_TYPE, &EVALUATION_TYPE])),
    facet("operating_model", Terms(&[&OPERATING_MODEL])),
    facet("privacy", Terms(&[&PRIVACY])),
    facet("standard", Open),
    facet("channel", Terms(&[&CHANNEL])),
    facet("audience", Terms(&[&AUDIENCE])),
    facet("leika", Open),
    facet("ozg", Open),
    facet("rural_type", Terms(&[&RURAL_TYPE])),
    facet(
        "population_class",
        Codes(&[
            "below-50000",
            "50000-99999",
            "100000-199999",
            "200000-499999",
            "from-500000",
        ]),
    ),
    facet("criterion", Terms(&[&CRITERION])),
    facet("score", Codes(&["1", "2", "3", "4", "5"])),
    facet(
        "evidence",
        Codes(&["own-operation", "piloted", "adopted", "evaluated"]),
    ),
    facet("independent", Codes(&["yes", "no"])),
    facet("recommendation", Terms(&[&RECOMMENDATION])),
    facet("method", Terms(&[&METHOD])),
    facet("stage", Terms(&[&STAGE])),
    facet("connection", Terms(&[&CONNECTION])),
    facet("measure_state", Terms(&[&MEASURE_STATE])),
    facet("measure_topic", Terms(&[&TOPIC])),
    facet("course_level", Terms(&[&COURSE_LEVEL])),
    facet("course_format", Terms(&[&COURSE_FORMAT])),
    facet("competence", Terms(&[&COMPETENCE])),
    facet("date_ahead", YES),
    facet("actor_type", Terms(&[&ACTOR_TYPE])),
    facet("open_now", YES),
    facet("support_form", Terms(&[&SUPPORT_FORM])),
    facet("support_cost", Terms(&[&SUPPORT_COST])),
    facet("deadline", Open),
    facet("region", Laender),
    facet("funder_level", Terms(&[&FUNDER_LEVEL])),
    facet("target", Terms(&[&TARGET])),
    facet("transfer", Terms(&[&DUTY])),
    facet("open_source", Terms(&[&DUTY])),
    facet("call_open", YES),
];

const fn facet(name: &'static str, values: Values) -> Facet {
    Facet { name, values }
}

impl Facet {
    /// Looks up a facet by its exact name.
    pub fn named(name: &str) -> Option<&'static Self> {
        FACETS.iter().find(|facet| facet.name == name)
    }

    /// Looks up a facet by its case-insensitive name or its German heading.
    pub fn by_label(label: &str) -> Option<&'static Self> {
        let name = slug_of(label).replace('-', "_");
        Self::named(match name.as_str() {
            "anbieter" => "publisher",
            "art" => "kind",
            "bausteinart" | "typ" => "type",
            "betriebsmodell" | "betreibermodell" => "operating_model",
            "ebene" => "level",
            "handlungsfeld" | "thema" => "topic",
            "jahr" => "year",
            "lizenz" => "licence",
            "nachweise" => "evidence",
            "personenbezug" => "privacy",
            "raumtyp" => "rural_type",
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
            Laender => typed::land(word),
            Terms(vocabularies) => {
                let exact = vocabularies.iter().find_map(|terms| terms.by_label(word));
                exact
                    .or_else(|| by_part(vocabularies, word))
                    .map(|term| term.value.to_owned())
            }
            Families | Codes(_) => self
                .values()
                .into_iter()
                .find(|code| self.is_code(code, word))
                .map(str::to_owned),
            Open => Some(word.to_owned()),
        }
    }

    /// Whether `word` matches `code` or one of its translations.
    fn is_code(&self, code: &str, word: &str) -> bool {
        let wanted = slug_of(word);
        let keys = [code.to_owned(), format!("{}-{code}", self.name)];
        let mut labels = Language::ALL.into_iter().flat_map(|language| {
            keys.iter()
                .filter_map(move |key| language.try_text(key, &Args::default()))
        });
        wanted == code || labels.any(|label| slug_of(&label) == wanted)
    }

    /// Rejoins labels that were split at a comma, such as *sehr ländlich, gute Lage*.
    pub fn rejoin(&self, words: &[String]) -> Vec<String> {
        let mut joined: Vec<String> = Vec::new();
        for word in words {
            let is_label = |first: &str| {
                matches!(self.values, Terms(_)) && self.value(&format!("{first},{word}")).is_some()
            };
            match joined.last_mut() {
                Some(last) if is_label(last) => *last = format!("{last},{word}"),
                _ => joined.push(word.clone()),
            }
        }
        joined
    }

    /// Returns the error for an invalid `word`, listing the allowed values. Returns `None` if the
    /// facet is not backed by a single vocabulary.
    pub fn refusal(&self, flag: &str, word: &str) -> Option<Failure> {
        match self.values {
            Kinds => choice::kind(flag, word).err(),
            Terms([vocabulary]) => choice::term(flag, word, vocabulary).err(),
            _ => None,
        }
    }

    /// Returns all possible values, or an empty list for a free-text facet.
    pub fn values(&self) -> Vec<&'static str> {
        match &self.values {
            Kinds => Kind::ALL.iter().map(|kind| kind.name()).collect(),
            Laender => {
                let mut signs: Vec<_> = county::all().iter().map(County::land_code).collect();
                signs.dedup();
                signs
            }
            Terms(vocabularies) => vocabularies
                .iter()
                .flat_map(|terms| terms.values())
                .collect(),
            Families => FAMILIES.iter().map(|family| family.name()).collect(),
            Codes(codes) => codes.to_vec(),
            Open => Vec::new(),
        }
    }

    /// Returns the label of `value`, in German for `de` and in English otherwise. `None` means that
    /// the value is displayed as is.
    pub fn label(&self, language: &str, value: &str) -> Option<&'static str> {
        match &self.values {
            Kinds if value == OTHER_KINDS && language == "de" => Some("Sonstiges"),
            Kinds => value.parse::<Kind>().ok().map(|kind| kind.label(language)),
            Laender => county::all()
                .iter()
                .find(|county| county.ags().land() == value)
                .map(County::land),
            Terms(vocabularies) => vocabularies
                .iter()
                .find_map(|terms| terms.term(value))
                .map(|term| term.label(language)),
            Families | Codes(_) | Open => None,
        }
    }
}

/// Returns the only term whose label contains `word`. For example, *Verkehr* matches *Mobilität und
/// Verkehr*.
fn by_part(vocabularies: &[&Vocabulary], word: &str) -> Option<&'static Term> {
    let word = slug_of(word);
    let has_it = |label: &str| slug_of(label).split('-').any(|part| part == word);
    let mut found = vocabularies
        .iter()
        .flat_map(|terms| terms.terms)
        .filter(|term| has_it(term.de) || has_it(term.en));
    found.next().filter(|_| found.next().is_none())
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;

    #[test]
    fn parses_values_and_labels() {
        let value = |facet: &str, word: &str| Facet::named(facet).unwrap().value(word);
        for (facet, word, meant) in [
            ("kind", "Baustein", "asset"),
            ("kind", "asset", "asset"),
            ("topic", "Mobilitaet", "mobility"),
            ("independent", "Nein", "no"),
            ("evidence", "unabhängig evaluiert", "evaluated"),
            ("topic", "Mobilität und Verkehr", "mobility"),
            ("topic", " Jugend und Familie", "family-youth"),
            ("topic", "Verkehr", "mobility"),
            ("land", "NI", "03"),
            ("land", "niedersachsen", "03"),
            ("region", "03", "03"),
            ("type", "Leitfaden", "guide"),
            ("type", "audit", "audit"),
            ("licence_family", "copyleft", "copyleft"),
            ("standard", "XÖV", "XÖV"),
        ] {
            assert_eq!(value(facet, word).as_deref(), Some(meant), "{facet}={word}");
        }
        for (facet, word) in [
            ("topic", "mobilty"),
            ("topic", "und"),
            ("topic", ""),
            ("land", "17"),
            ("independent", "maybe"),
            ("kind", ""),
        ] {
            assert_eq!(value(facet, word), None, "{facet}={word}");
        }
    }

    #[test]
    fn labels_survive_comma_splitting() {
        for facet in FACETS {
            for value in facet.values() {
                for label in ["de", "en"]
                    .iter()
                    .filter_map(|tag| facet.label(tag, value))
                {
                    let split: Vec<String> = label.split(',').map(str::to_owned).collect();
                    let meant: Vec<_> = facet
                        .rejoin(&split)
                        .iter()
                        .map(|word| facet.value(word))
                        .collect();
                    assert_eq!(meant, [Some(value.to_owned())], "{label}");
                }
            }
        }
    }

    #[test]
    fn closed_facet_values_round_trip() {
        for facet in FACETS
            .iter()
            .filter(|facet| !["land", "region"].contains(&facet.name))
        {
            for value in facet.values() {
                assert_eq!(facet.value(value).as_deref(), Some(value), "{}", facet.name);
            }
        }
    }
}
