//! Parsing of enumerated values by name or label, with errors that list the allowed values.

use kreisnetz_entries::kind::{Kind, KindError};
use kreisnetz_entries::task::{self, Task};
use kreisnetz_entries::vocabulary::Vocabulary;

use crate::failure::{ErrorCode, Failure};

/// Parses the argument of `flag` as a vocabulary value, for example `Betrieb` as `operation`.
///
/// # Errors
///
/// Returns `usage` with the allowed values and the closest match.
pub fn term(flag: &str, input: &str, vocabulary: &Vocabulary) -> Result<&'static str, Failure> {
    vocabulary
        .by_label(input)
        .map(|term| term.value)
        .ok_or_else(|| with_allowed(unknown(flag, input, vocabulary.nearest(input)), vocabulary))
}

/// Parses the argument of `flag` as the id or a label of a task.
pub fn task(flag: &str, input: &str) -> Result<&'static Task, Failure> {
    task::by_label(input).ok_or_else(|| match task::nearest(input) {
        Some(nearest) => unknown(flag, input, Some(nearest)).detail("task"),
        None => unknown(flag, input, None).detail("task").hint("task"),
    })
}

/// Parses the argument of `flag` as an entry kind, for example `Lösung` as `asset`.
///
/// # Errors
///
/// Returns `usage` with the allowed kinds and the closest match.
pub fn kind(flag: &str, input: &str) -> Result<Kind, Failure> {
    Kind::by_label(input).map_err(|KindError::Unknown { nearest }| {
        let allowed: Vec<_> = Kind::ALL.iter().map(|kind| kind.name()).collect();
        unknown(flag, input, nearest)
            .with("vocabulary", "kind")
            .with("allowed", allowed.join(", "))
    })
}

/// Returns the error for a missing required `flag`, listing the allowed values.
pub fn missing(flag: &str, vocabulary: &Vocabulary) -> Failure {
    with_allowed(
        Failure::new(ErrorCode::MissingInput)
            .with("flag", flag)
            .hint("choice"),
        vocabulary,
    )
}

fn with_allowed(failure: Failure, vocabulary: &Vocabulary) -> Failure {
    let allowed: Vec<_> = vocabulary.values().collect();
    failure
        .with("vocabulary", vocabulary.name)
        .with("allowed", allowed.join(", "))
}

fn unknown(flag: &str, input: &str, nearest: Option<&str>) -> Failure {
    let failure = Failure::new(ErrorCode::Usage)
        .detail("choice")
        .with("flag", flag)
        .with("value", input);
    match nearest {
        Some(nearest) => failure.with("nearest", nearest).hint("nearest"),
        None => failure,
    }
}
