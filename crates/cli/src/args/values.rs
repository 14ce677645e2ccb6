//! Parsers for flag values. They accept the same notation that the program prints.

use std::ffi::OsStr;

use clap::builder::{PossibleValue, TypedValueParser};
use kreisnetz_api::choice;
use kreisnetz_entries::typed;
use kreisnetz_entries::vocabulary::Vocabulary;

/// Accepts a vocabulary value or its label, and returns the value.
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

/// Parses an integer with optional thousands separators, such as `1.200`.
pub(super) fn number(text: &str) -> Result<u64, &'static str> {
    typed::whole(text).ok_or("not a whole number")
}

pub(super) fn expected(text: &str) -> Result<kreisnetz_api::Expected, &'static str> {
    text.parse().map_err(|_| "not a whole number")
}
