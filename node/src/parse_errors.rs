//! Localised messages for argument errors, since clap has no translations.

use std::error::Error as _;

use clap::error::{ContextKind, ContextValue, ErrorKind};
use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_home::config::nearest;

use crate::commands::{GRAMMAR, find_command};

/// Converts a clap error into a `Failure`. `words` are the arguments without the program name.
pub(super) fn failure(error: &clap::Error, words: &[String]) -> Failure {
    let command = find_command(words);
    let failure = match error.kind() {
        ErrorKind::InvalidSubcommand => unknown_command(&invalid_command(error, words), command),
        ErrorKind::UnknownArgument => {
            let argument = context_text(error, ContextKind::InvalidArg);
            unknown_argument(&argument, command)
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

fn unknown_argument(argument: &str, command: Option<&str>) -> Failure {
    if argument.starts_with('-') {
        return unknown_flag(argument, command);
    }
    match command {
        // If the command has subcommands, treat the extra word as an unknown subcommand.
        Some(command) if !actions(command).is_empty() => unknown_command(argument, Some(command)),
        _ => usage("extra").with("value", argument),
    }
}

fn unknown_flag(argument: &str, command: Option<&str>) -> Failure {
    let name = argument.split('=').next().unwrap_or(argument);
    let failure = usage("unknown_flag").with("flag", name);
    match nearest(name, flags(command).into_iter()) {
        Some(suggestion) => failure.hint("nearest").with("nearest", suggestion),
        None => failure,
    }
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
