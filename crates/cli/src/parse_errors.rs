//! Localised messages for argument errors, since clap has no translations.

use std::error::Error as _;

use clap::error::{ContextKind, ContextValue, ErrorKind};
use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_home::config::nearest;

use crate::commands::list::View;
use crate::commands::{GRAMMAR, find_command, positionals, synonyms};
use crate::shell::shell_quote;

/// Converts a clap error into a `Failure`. `words` are the arguments without the program name.
pub(super) fn failure(error: &clap::Error, words: &[String]) -> Failure {
    let command = find_command(words);
    let failure = match error.kind() {
        ErrorKind::InvalidSubcommand => invalid_subcommand(error, command, words),
        ErrorKind::UnknownArgument => {
            let argument = context_text(error, ContextKind::InvalidArg);
            unknown_argument(&argument, command, words)
        }
        ErrorKind::MissingSubcommand | ErrorKind::DisplayHelpOnMissingArgumentOrSubcommand => {
            missing("COMMAND")
        }
        ErrorKind::InvalidValue | ErrorKind::ValueValidation => invalid_value(error),
        ErrorKind::MissingRequiredArgument => missing(&flag(error)),
        ErrorKind::ArgumentConflict => conflict(error),
        ErrorKind::TooManyValues => {
            usage("extra").with("value", context_text(error, ContextKind::InvalidValue))
        }
        ErrorKind::WrongNumberOfValues | ErrorKind::TooFewValues | ErrorKind::NoEquals => {
            usage("no_value").with("flag", flag(error))
        }
        _ => Failure::new(ErrorCode::Usage),
    };

    match command {
        Some(command) if !failure.context().contains_key("hint") => {
            failure.hint("command").with("command", command)
        }
        _ => failure,
    }
}

/// Returns whether `error` only means that no command was given.
pub(super) fn lacks_command(error: &clap::Error, words: &[String]) -> bool {
    matches!(
        error.kind(),
        ErrorKind::MissingSubcommand | ErrorKind::DisplayHelpOnMissingArgumentOrSubcommand
    ) && find_command(words).is_none()
}

fn usage(detail: &str) -> Failure {
    Failure::new(ErrorCode::Usage).detail(detail)
}

/// Returns the error for the missing argument `what`.
fn missing(what: &str) -> Failure {
    usage("missing").with("missing", what.trim_matches(['<', '>', '[', ']', '.', ',']))
}

/// Returns the error for a word that is no command. Suggests `show` if it is an entry reference.
fn invalid_subcommand(error: &clap::Error, command: Option<&str>, words: &[String]) -> Failure {
    let first = positionals(words).first().map(|index| &words[*index]);
    if command.is_none()
        && let Some(reference) = first
        && reference.contains('/')
    {
        return Failure::new(ErrorCode::UnknownCommand)
            .with("command", reference)
            .hint("use")
            .with("instead", format!("show {}", shell_quote(reference)));
    }
    unknown_command(&invalid_command(error, words), command)
}

fn unknown_command(name: &str, command: Option<&str>) -> Failure {
    let action = command.map(|command| format!("{command} {name}"));
    let candidates: Vec<String> = match command {
        Some(command) => actions(command),
        None => subcommand_names(&GRAMMAR),
    };
    let failure =
        Failure::new(ErrorCode::UnknownCommand).with("command", action.as_deref().unwrap_or(name));
    match nearest(name, candidates.into_iter()) {
        Some(nearest) => failure.hint("nearest").with("nearest", nearest),
        None => match command {
            Some(command) => failure.hint("actions").with("parent", command),
            None => failure.hint("search"),
        },
    }
}

/// Returns the command line without an unknown `flag`. For example, `show --county uelzen` becomes
/// `show uelzen`.
fn without_flag(flag: &str, command: &str, words: &[String]) -> Option<String> {
    let mut words = words.iter().flat_map(|word| word.splitn(2, '='));
    words.find(|word| *word == flag && flag.starts_with('-'))?;
    let value = words.next()?;
    let is_county = ["--county", "--kreis", "--landkreis"].contains(&flag);
    match command {
        "compare" if is_county => Some(format!("compare COUNTY {}", shell_quote(value))),
        "show" | "list" if is_county => Some(format!("show {}", shell_quote(value))),
        _ if actions(command).iter().any(|action| action == value) => {
            Some(format!("{command} {value}"))
        }
        _ => None,
    }
}

fn unknown_argument(argument: &str, command: Option<&str>, words: &[String]) -> Failure {
    if let Some(line) = command.and_then(|command| without_flag(argument, command, words)) {
        return usage("unknown_flag")
            .with("flag", argument)
            .hint("nearest")
            .with("nearest", format!("kreisnetz {line}"));
    }
    if argument.starts_with('-') {
        return unknown_flag(argument, command);
    }
    match command {
        // If the command has subcommands, treat the extra word as an unknown subcommand.
        Some(command) if !actions(command).is_empty() => unknown_command(argument, Some(command)),
        _ => extra_argument(argument, command),
    }
}

fn unknown_flag(argument: &str, command: Option<&str>) -> Failure {
    let name = argument.split('=').next().unwrap_or(argument);
    let failure = usage("unknown_flag").with("flag", name);
    match suggestion_for_flag(name, command) {
        Some(suggestion) => failure.hint("nearest").with("nearest", suggestion),
        None => failure,
    }
}

/// Returns the flag or command line that the user may have meant by the unknown flag `name`.
fn suggestion_for_flag(name: &str, command: Option<&str>) -> Option<String> {
    let word = name.trim_start_matches('-');
    let is_list = View::by_name(word).is_some() || ["installed", "upgradable"].contains(&word);
    if is_list && matches!(command, Some("list" | "search" | "show")) {
        return Some(format!("kreisnetz list {word}"));
    }
    if word == "output" && command.is_some_and(has_output_flag) {
        return Some("-o".to_owned());
    }
    if let Some(flag) = similar_flag(name, command) {
        return Some(flag);
    }
    // Properties such as open source are searchable as words.
    if word.len() > 2 && matches!(command, Some("search" | "list")) {
        return Some(format!("kreisnetz search WORDS {}", shell_quote(word)));
    }
    None
}

fn has_output_flag(command: &str) -> bool {
    let Some(command) = GRAMMAR.find_subcommand(command) else {
        return false;
    };
    command
        .get_arguments()
        .any(|flag| flag.get_short() == Some('o'))
}

/// Returns the flag of `command` that `name` is a synonym or a typo of.
fn similar_flag(name: &str, command: Option<&str>) -> Option<String> {
    let flags = flags(command);
    let synonym =
        synonyms::flag(name).and_then(|own| flags.iter().find(|flag| *flag == own).cloned());
    synonym.or_else(|| nearest(name, flags.into_iter()))
}

fn extra_argument(argument: &str, command: Option<&str>) -> Failure {
    let failure = usage("extra").with("value", argument);
    let word = shell_quote(argument);
    let meant = match command {
        Some("init") if argument.contains(':') => format!("connect {word}"),
        Some("init") => format!("init --county {word}"),
        Some("status") => format!("show {word}"),
        Some("invite") => "invite".to_owned(),
        _ => return failure,
    };
    failure
        .hint("nearest")
        .with("nearest", format!("kreisnetz {meant}"))
}

fn invalid_value(error: &clap::Error) -> Failure {
    if let Some(failure) = error
        .source()
        .and_then(|source| source.downcast_ref::<Failure>())
    {
        return failure.clone();
    }

    let flag = flag(error);
    let value = context_text(error, ContextKind::InvalidValue);
    if value.is_empty() {
        return usage("no_value").with("flag", flag);
    }

    let allowed = context_text(error, ContextKind::ValidValue);
    let suggestion = nearest(&value, allowed.split(", ").map(str::to_owned))
        .filter(|suggestion| !suggestion.is_empty());
    let failure = if allowed.is_empty() {
        usage("value").with("flag", flag).with("value", &value)
    } else {
        usage("values")
            .with("flag", flag)
            .with("value", &value)
            .with("allowed", allowed)
    };
    match suggestion {
        Some(suggestion) => failure.hint("nearest").with("nearest", suggestion),
        None => failure,
    }
}

fn conflict(error: &clap::Error) -> Failure {
    let flag = flag(error);
    let other = context_text(error, ContextKind::PriorArg);
    let other = other.split_whitespace().next().unwrap_or_default();
    if other.is_empty() || other == flag {
        return usage("repeated").with("flag", flag);
    }
    usage("conflict").with("flag", flag).with("other", other)
}

/// Returns the flag or argument that `error` refers to, without its value.
fn flag(error: &clap::Error) -> String {
    let text = context_text(error, ContextKind::InvalidArg);
    text.split_whitespace()
        .next()
        .unwrap_or_default()
        .to_owned()
}

fn context_text(error: &clap::Error, kind: ContextKind) -> String {
    match error.get(kind) {
        Some(ContextValue::String(value)) => value.clone(),
        Some(ContextValue::Strings(texts)) => texts.join(", "),
        _ => String::new(),
    }
}

fn invalid_command(error: &clap::Error, words: &[String]) -> String {
    let name = context_text(error, ContextKind::InvalidSubcommand);
    if name.is_empty() {
        words.first().cloned().unwrap_or_default()
    } else {
        name
    }
}

fn actions(command: &str) -> Vec<String> {
    GRAMMAR
        .find_subcommand(command)
        .map(subcommand_names)
        .unwrap_or_default()
}

fn subcommand_names(command: &clap::Command) -> Vec<String> {
    command
        .get_subcommands()
        .flat_map(|subcommand| subcommand.get_all_aliases().chain([subcommand.get_name()]))
        .map(str::to_owned)
        .collect()
}

fn flags(command: Option<&str>) -> Vec<String> {
    let mut grammar = GRAMMAR.clone();
    grammar.build();
    let command = command
        .and_then(|name| grammar.find_subcommand(name))
        .unwrap_or(&grammar);
    let subcommands = command
        .get_subcommands()
        .flat_map(clap::Command::get_arguments);
    let arguments = command.get_arguments().chain(subcommands);
    arguments
        .filter_map(|argument| argument.get_long())
        .map(|long| format!("--{long}"))
        .collect()
}
