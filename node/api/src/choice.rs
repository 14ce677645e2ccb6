//! Parsing of enumerated values by name or label, with errors that list the allowed values.

use kreisnetz_entries::kind::{Kind, KindError};
use kreisnetz_entries::task::{self, Task};
use kreisnetz_entries::vocabulary::Vocabulary;

use crate::failure::{Cause, Failure, failure};
use crate::i18n::{Value, msg};

/// Parses the argument of `flag` as a vocabulary value, for example `Betrieb` as `operation`.
///
/// # Errors
///
/// Returns `usage` with the allowed values and the closest match.
pub fn term(flag: &str, input: &str, vocabulary: &Vocabulary) -> Result<&'static str, Failure> {
    vocabulary
        .by_label(input)
        .map(|term| term.value)
        .ok_or_else(|| {
            let failure = unknown(flag, input, vocabulary.name, vocabulary.values());
            with_nearest(failure, vocabulary.nearest(input))
        })
}

/// Parses the argument of `flag` as the id or a label of a task.
pub fn task(flag: &str, input: &str) -> Result<&'static Task, Failure> {
    task::by_label(input).ok_or_else(|| {
        let failure = failure!("error-usage-task", flag, value = input)
            .with_cause(Cause::Flag {
                flag: flag.to_owned(),
            })
            .hint(msg!("hint-usage-task"));
        with_nearest(failure, task::nearest(input))
    })
}

/// Parses the argument of `flag` as an entry kind, for example `Lösung` as `asset`.
///
/// # Errors
///
/// Returns `usage` with the allowed kinds and the closest match.
pub fn kind(flag: &str, input: &str) -> Result<Kind, Failure> {
    Kind::by_label(input).map_err(|KindError::Unknown { nearest }| {
        let allowed = Kind::ALL
            .iter()
            .filter(|kind| **kind != Kind::Release)
            .map(|kind| kind.name());
        with_nearest(unknown(flag, input, "kind", allowed), nearest)
    })
}

/// Returns the error for a missing required `flag`, listing the allowed values.
pub fn missing(flag: &str, vocabulary: &Vocabulary) -> Failure {
    let allowed = Value::list(vocabulary.values());
    failure!("error-missing_input-flag", flag)
        .with_cause(Cause::Flag {
            flag: flag.to_owned(),
        })
        .hint(msg!(
            "hint-missing_input-choice",
            allowed,
            vocabulary = vocabulary.name
        ))
}

fn unknown<'a>(
    flag: &str,
    value: &str,
    vocabulary: &str,
    allowed: impl Iterator<Item = &'a str>,
) -> Failure {
    let allowed = Value::list(allowed);
    failure!("error-usage-choice", flag, value, allowed, vocabulary).with_cause(Cause::Flag {
        flag: flag.to_owned(),
    })
}

/// Replaces the hints of a usage error by the value that the user probably meant, if there is one.
pub fn with_nearest(failure: Failure, nearest: Option<&str>) -> Failure {
    match nearest {
        Some(nearest) => failure.hint(msg!("hint-usage-nearest", nearest)),
        None => failure,
    }
}
