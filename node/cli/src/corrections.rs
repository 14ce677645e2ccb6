//! Corrected command lines for an entry that was named without its publisher.

use kreisnetz_api::failure::{Cause, Failure};
use kreisnetz_api::i18n::{SuggestedCommand, msg};
use kreisnetz_entries::reference::Reference;

/// More corrections than this would hide the error.
const CORRECTIONS_MAX: usize = 3;

/// Adds corrected command lines to `failure` if the user left out the publisher in an entry
/// reference.
pub(super) fn add(failure: Failure, words: &[String]) -> Failure {
    let Some(Cause::UnknownEntry {
        typed: Some(typed), ..
    }) = failure.cause()
    else {
        return failure;
    };
    let publishers = failure.suggested_publishers();
    let lacks_publisher = typed
        .parse()
        .is_ok_and(|reference: Reference| reference.publisher().is_none());
    if !lacks_publisher || publishers.is_empty() {
        return failure;
    }
    let Some(position) = position_of(typed, words) else {
        return failure;
    };

    let lines: Vec<_> = publishers
        .into_iter()
        .take(CORRECTIONS_MAX)
        .map(|publisher| corrected_line(words, position, publisher))
        .map(|command| msg!("command-line", command))
        .collect();
    failure.with_hints(lines)
}

/// Returns the index of the argument `typed` in `words`.
fn position_of(typed: &str, words: &[String]) -> Option<usize> {
    // A word after a flag may be that flag's value, so it is the last choice.
    let follows_flag = |index: &usize| words[index - 1].starts_with('-');
    (1..words.len())
        .filter(|&index| words[index] == typed && !belongs_to_home_flag(words, index))
        .min_by_key(follows_flag)
}

/// Returns the command line with `publisher` in front of the word at `position`.
fn corrected_line(words: &[String], position: usize, publisher: &str) -> SuggestedCommand {
    let mut line = Vec::new();
    for (index, word) in words.iter().enumerate() {
        // Rendering adds `--home` to every suggested command.
        if belongs_to_home_flag(words, index) {
            continue;
        }
        if index == position {
            line.push(format!("{publisher}/{word}"));
        } else {
            line.push(word.clone());
        }
    }
    SuggestedCommand::new(line)
}

/// Whether the word at `index` is `--home` or its value.
fn belongs_to_home_flag(words: &[String], index: usize) -> bool {
    words[index] == "--home"
        || words[index].starts_with("--home=")
        || (index > 0 && words[index - 1] == "--home")
}

#[cfg(test)]
mod tests {
    use kreisnetz_api::failure::{Cause, ErrorCode};
    use kreisnetz_api::i18n::Language;

    use super::{Failure, add};

    #[test]
    fn ambiguous_name_produces_a_suggestion_per_publisher() {
        let failure = Failure::from(ErrorCode::NotFound).with_cause(Cause::UnknownEntry {
            suggestions: vec!["uelzen/kuubu".to_owned(), "celle/kuubu".to_owned()],
            typed: Some("kuubu".to_owned()),
            slug: Some("kuubu".to_owned()),
        });
        let words = ["--home", "h", "download", "-o", "kuubu", "kuubu"].map(str::to_owned);
        let failure = add(failure, &words);
        let hints: Vec<_> = failure
            .hints()
            .iter()
            .map(|hint| Language::English.say(hint))
            .collect();
        assert_eq!(
            hints,
            [
                "kreisnetz download -o kuubu uelzen/kuubu",
                "kreisnetz download -o kuubu celle/kuubu"
            ]
        );
    }
}
