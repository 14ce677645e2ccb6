//! Parsers for the values of flags, which accept them as the program shows them.

use std::ffi::OsStr;

use clap::builder::{PossibleValue, TypedValueParser};
use kreisnetz_api::choice;
use kreisnetz_entries::typed;
use kreisnetz_entries::vocabulary::Vocabulary;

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

pub(super) fn expected(text: &str) -> Result<kreisnetz_api::Expected, &'static str> {
    text.parse().map_err(|_| "not a whole number")
}
