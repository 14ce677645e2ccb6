//! Translates suggested commands, which the node always reports in English.
//!
//! The names come from the message `command-name`.

use kreisnetz_api::i18n::{Language, args};

/// Translates a command line, which may start with the program name. Arguments are unchanged.
pub(crate) fn translate(language: Language, line: &str) -> String {
    if let Some((first, rest)) = line.split_once(" && ") {
        return [first, rest]
            .map(|part| translate(language, part))
            .join(" && ");
    }
    let command = line.strip_prefix("kreisnetz ").unwrap_or(line);
    let program = &line[..line.len() - command.len()];
    let words: Vec<_> = command.splitn(3, ' ').collect();
    // Try a command with its subcommand first.
    for count in (1..=words.len().min(2)).rev() {
        let english = words[..count].join(" ");
        let name = language.text(
            "command-name",
            &args!["command" => english.replace(' ', "-")],
        );
        if !name.is_empty() {
            return format!("{program}{name}{}", &command[english.len()..]);
        }
    }
    line.to_owned()
}
