//! Corrected command lines for an entry that was named without its publisher.

use kreisnetz_api::failure::Failure;
use kreisnetz_api::i18n::Language;

use crate::render::command_names::translate;
use crate::shell::shell_quote;

/// Adds corrected command lines to `failure` if the user left out the publisher in an entry
/// reference.
pub(super) fn add(failure: Failure, words: &[String], language: Language) -> Failure {
    let context = failure.context();
    let (Some(typed), Some(publishers)) = (context.get("typed"), context.get("publishers")) else {
        return failure;
    };
    let Some(position) = position_of(typed, words) else {
        return failure;
    };

    let lines: Vec<_> = publishers
        .split(", ")
        .map(|publisher| translate(language, &corrected_line(words, position, publisher)))
        .collect();
    failure.with_commands(lines.into_iter())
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
fn corrected_line(words: &[String], position: usize, publisher: &str) -> String {
    let mut line = Vec::new();
    for (index, word) in words.iter().enumerate() {
        // The output adds `--home` to every suggested command.
        if belongs_to_home_flag(words, index) {
            continue;
        }
        if index == position {
            line.push(shell_quote(&format!("{publisher}/{word}")));
        } else if !word.is_empty() && word.chars().all(char::is_alphabetic) {
            line.push(word.clone());
        } else {
            line.push(shell_quote(word));
        }
    }
    format!("kreisnetz {}", line.join(" "))
}

/// Whether the word at `index` is `--home` or its value.
fn belongs_to_home_flag(words: &[String], index: usize) -> bool {
    words[index] == "--home"
        || words[index].starts_with("--home=")
        || (index > 0 && words[index - 1] == "--home")
}

#[cfg(test)]
mod tests {
    use kreisnetz_api::failure::ErrorCode;

    use super::{Failure, Language, add};

    #[test]
    fn ambiguous_name_produces_a_suggestion_per_publisher() {
        let failure = Failure::new(ErrorCode::NotFound)
            .with("typed", "kuubu")
            .with("publishers", "uelzen, celle");
        let words = ["--home", "h", "download", "-o", "kuubu", "kuubu"].map(str::to_owned);
        assert_eq!(
            add(failure, &words, Language::English).hints(Language::English),
            [
                "kreisnetz download -o kuubu uelzen/kuubu",
                "kreisnetz download -o kuubu celle/kuubu"
            ]
        );
    }
}
