//! Global flags and value parsers. The parsers accept the same notation that the program prints.

use std::ffi::OsStr;
use std::path::PathBuf;

use clap::builder::{PossibleValue, TypedValueParser};
use kreisnetz_api::choice;
use kreisnetz_api::failure::{Failure, failure};
use kreisnetz_api::i18n::Language;
use kreisnetz_api::search_limits::HITS_MAX;
use kreisnetz_entries::lenient;
use kreisnetz_entries::vocabulary::Vocabulary;
use kreisnetz_home::config::Span;

/// Flags accepted by every command.
#[derive(clap::Args, Debug)]
pub(crate) struct Global {
    #[arg(long, global = true, value_name = "DIR")]
    pub(crate) home: Option<PathBuf>,
    #[arg(long, global = true)]
    pub(crate) json: bool,
    #[arg(long, global = true, value_name = "de|en")]
    pub(crate) lang: Option<Language>,
    #[arg(short, long, global = true)]
    pub(crate) quiet: bool,
    #[arg(short = 'n', long, global = true)]
    pub(crate) dry_run: bool,
    #[arg(short, long, global = true)]
    pub(crate) yes: bool,
    #[arg(long, global = true)]
    pub(crate) no_input: bool,
    #[arg(long, global = true, value_name = "30s", value_parser = parse_timeout)]
    pub(crate) timeout: Option<Span>,
    #[arg(long, global = true, value_name = "WHEN")]
    pub(crate) color: Option<Color>,
}

impl Global {
    /// Fails if `--dry-run` is set.
    pub(crate) fn reject_dry_run(&self, command: &str) -> Result<(), Failure> {
        reject(self.dry_run, "--dry-run", command)
    }
}

pub(crate) fn reject(is_set: bool, flag: &str, command: &str) -> Result<(), Failure> {
    if !is_set {
        return Ok(());
    }
    Err(failure!("error-usage-conflict", %flag, other = %command))
}

/// When to colour the output.
#[derive(Clone, Copy, Debug, Eq, PartialEq, clap::ValueEnum)]
pub(crate) enum Color {
    Auto,
    Always,
    Never,
}

/// Returns the command-line spelling of `value`.
pub(crate) fn value_name(value: impl clap::ValueEnum) -> String {
    value
        .to_possible_value()
        .map_or_else(String::new, |value| value.get_name().to_owned())
}

/// Rounds up to whole seconds, the unit in which messages state how long a command has waited.
fn parse_timeout(text: &str) -> Result<Span, kreisnetz_home::config::UnitError> {
    if text == "0" {
        "0s".parse()
    } else {
        text.parse().map(Span::rounded_up)
    }
}

/// Parser for an argument with a fixed set of values. Also accepts their display labels.
#[derive(Clone)]
pub(crate) struct Choice(pub(crate) &'static Vocabulary);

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
pub(crate) fn parse_number(text: &str) -> Result<u64, &'static str> {
    lenient::integer(text).ok_or("not a whole number")
}

/// Parses the `--limit` of a search or a list.
pub(crate) fn parse_limit(value: &str) -> Result<u64, Failure> {
    let limit = lenient::integer(value).filter(|limit| (1..=HITS_MAX as u64).contains(limit));
    limit.ok_or_else(|| {
        let allowed = format!("1..{HITS_MAX}");
        failure!("error-usage-values", flag = "--limit", value, allowed)
    })
}

pub(crate) fn parse_bool(text: &str) -> Result<bool, &'static str> {
    kreisnetz_entries::lenient::boolean(text).ok_or("yes, no")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn refused_limit_names_the_range() {
        assert_eq!(parse_limit("1.000"), Ok(1_000));
        for text in ["0", "1001", "viele"] {
            let failure = serde_json::to_value(parse_limit(text).unwrap_err()).unwrap();
            assert_eq!(failure["error"]["args"]["allowed"], "1..1000", "{text}");
        }
    }

    #[test]
    fn timeout_is_rounded_up_to_whole_seconds() {
        for (text, rounded) in [("0", "0s"), ("1ms", "1s"), ("1500ms", "2s"), ("2s", "2s")] {
            assert_eq!(parse_timeout(text), rounded.parse::<Span>(), "{text}");
        }
    }
}
