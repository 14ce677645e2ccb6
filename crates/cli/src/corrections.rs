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

    // The output adds `--home` to every suggested command.
    let is_home = |index: usize| {
        words[index] == "--home"
            || words[index].starts_with("--home=")
            || (index > 0 && words[index - 1] == "--home")
    };
    let kept = || (0..words.len()).filter(|index| !is_home(*index));
    // A word after a flag may be that flag's value, so it is the last choice.
    let matches = kept().filter(|index| *index > 0 && words[*index] == *typed);
    let Some(at) = matches.min_by_key(|index| words[index - 1].starts_with('-')) else {
        return failure;
    };

    let line = |publisher: &str| {
        let word = |index: usize| match &words[index] {
            word if index == at => shell_quote(&format!("{publisher}/{word}")),
            word if word.chars().all(char::is_alphabetic) && !word.is_empty() => word.clone(),
            word => shell_quote(word),
        };
        let words: Vec<_> = kept().map(word).collect();
        translate(language, &format!("kreisnetz {}", words.join(" ")))
    };
    let lines: Vec<_> = publishers.split(", ").map(line).collect();
    failure.with_commands(lines.into_iter())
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
