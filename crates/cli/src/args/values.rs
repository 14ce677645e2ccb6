//! Parsers for the values of flags, which accept them as the program shows them.

use std::ffi::OsStr;

use clap::builder::{PossibleValue, TypedValueParser};
use kreisnetz_api::choice;
use kreisnetz_entries::typed;
use kreisnetz_entries::vocabulary::{Term, Vocabulary};

/// Reads a value or label of a vocabulary, and gives the value.
#[derive(Clone)]
pub(super) struct Choice(pub(super) &'static Vocabulary);

impl TypedValueParser for Choice {
    type Value = String;

    fn parse_ref(
        &self,
        command: &clap::Command,
        arg: Option<&clap::Arg>,
        value: &OsStr,
    ) -> Result<String, clap::Error> {
        let flag = format!(
            "--{}",
            arg.and_then(clap::Arg::get_long).unwrap_or_default()
        );
        let vocabulary = self.0;
        let parse = move |text: &str| choice::term(&flag, text, vocabulary).map(str::to_owned);
        parse.parse_ref(command, arg, value)
    }

    fn possible_values(&self) -> Option<Box<dyn Iterator<Item = PossibleValue> + '_>> {
        Some(Box::new(self.0.values().map(PossibleValue::new)))
    }
}

/// Reads a whole number whose digits may be grouped, like `1.200`.
pub(super) fn number(text: &str) -> Result<u64, &'static str> {
    typed::whole(text).ok_or("not a whole number")
}

const fn term(value: &'static str, de: &'static str, en: &'static str) -> Term {
    Term { value, de, en }
}

/// Why a signing key is revoked.
pub(super) const REVOCATION: Vocabulary = Vocabulary {
    name: "revocation",
    terms: &[
        term("stolen", "gestohlen", "stolen"),
        term("lost", "verloren", "lost"),
        term("retired", "nicht mehr benutzt", "no longer used"),
    ],
};

/// Why other counties take the place of this one.
pub(super) const SUCCESSION: Vocabulary = Vocabulary {
    name: "succession",
    terms: &[
        term("merged", "Zusammenlegung", "merger"),
        term("split", "Teilung", "division"),
        term("dissolved", "Auflösung", "dissolution"),
    ],
};

/// What a claim to new root keys rests on.
pub(super) const CLAIM: Vocabulary = Vocabulary {
    name: "claim",
    terms: &[
        term("reserve", "Folgeschlüssel", "next set"),
        term("guardians", "Treuhänder", "guardians"),
        term("both", "beide", "both"),
    ],
};
