//! Localised messages for argument errors, since clap has no translations.

use std::error::Error as _;

use clap::error::{ContextKind, ContextValue, ErrorKind};
use kreisnetz_api::failure::{ErrorCode, Failure, failure};
use kreisnetz_api::i18n::{Language, Message, msg};
use kreisnetz_entries::vocabulary::nearest;

use crate::commands::{GRAMMAR, find_command, help};
use crate::output::{Output, OutputFormat};

/// Converts a clap error into a `Failure`. `words` are the arguments without the program name.
pub(super) fn failure(error: &clap::Error, words: &[String], output: &Output<'_>) -> Failure {
    let command = find_command(words);
    let failure = match error.kind() {
        ErrorKind::InvalidSubcommand => unknown_command(&invalid_command(error, words), command),
        ErrorKind::UnknownArgument => {
            let argument = context_text(error, ContextKind::InvalidArg);
            unknown_argument(&argument, command)
        }
        ErrorKind::MissingSubcommand | ErrorKind::DisplayHelpOnMissingArgumentOrSubcommand => {
            missing("COMMAND", command, output)
        }
        ErrorKind::InvalidValue | ErrorKind::ValueValidation => invalid_value(error),
        ErrorKind::MissingRequiredArgument => missing(&flag(error), command, output),
        ErrorKind::ArgumentConflict => conflict(error),
        ErrorKind::TooManyValues => usage(msg!(
            "error-usage-extra",
            value = context_text(error, ContextKind::InvalidValue)
        )),
        ErrorKind::WrongNumberOfValues | ErrorKind::TooFewValues | ErrorKind::NoEquals => {
            usage(msg!("error-usage-no_value", flag = flag(error)))
        }
        _ => Failure::from(ErrorCode::Usage),
    };

    // A command's own help is of more use than the overview, but of less than a correction.
    match command {
        Some(command) if failure.code() == ErrorCode::Usage && failure.has_general_hint() => {
            failure.hint(msg!("hint-usage-command", command))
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

fn usage(message: Message) -> Failure {
    Failure::new(ErrorCode::Usage, message)
}

/// Returns the error for the missing argument `what`.
fn missing(what: &str, command: Option<&str>, output: &Output<'_>) -> Failure {
    let missing = what.trim_matches(['<', '>', '[', ']', '.', ',']);
    let failure = usage(msg!("error-usage-missing", missing));
    let Some(command) = command else {
        return failure;
    };
    let example = first_example(command, output);
    failure.with_hints(
        example
            .into_iter()
            .chain([msg!("hint-usage-command", command)]),
    )
}

/// Returns a hint with the first example from the help of `command`.
fn first_example(command: &str, output: &Output<'_>) -> Option<Message> {
    let examples = help::examples(command)?;
    let text = match output.format {
        OutputFormat::Text => output.say(examples),
        OutputFormat::Json => Language::English.say(examples),
    };
    let line = text.lines().next()?;
    Some(msg!("failure-example", line))
}

fn unknown_command(name: &str, command: Option<&str>) -> Failure {
    let action = command.map(|command| format!("{command} {name}"));
    let candidates: Vec<String> = match command {
        Some(command) => actions(command),
        None => subcommand_names(&GRAMMAR),
    };
    let failure = failure!(
        "error-unknown_command-command",
        command = action.as_deref().unwrap_or(name)
    );
    let nearest = match name {
        // The documents speak of joining, and no command has that name.
        "join" | "beitreten" => Some("init".to_owned()),
        _ => nearest(name, candidates.into_iter()),
    };
    match nearest {
        Some(nearest) => failure.hint(msg!("hint-unknown_command-nearest", nearest)),
        None => match command {
            Some(command) => failure.hint(msg!("hint-unknown_command-actions", parent = command)),
            None => failure.hint(msg!("hint-unknown_command-search", command = name)),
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
        _ => usage(msg!("error-usage-extra", value = argument)),
    }
}

fn unknown_flag(argument: &str, command: Option<&str>) -> Failure {
    let name = argument.split('=').next().unwrap_or(argument);
    let failure = usage(msg!("error-usage-unknown_flag", flag = name));
    match nearest(name, flags(command).into_iter()) {
        Some(suggestion) => failure.hint(msg!("hint-usage-nearest", nearest = suggestion)),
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
        return usage(msg!("error-usage-no_value", flag));
    }

    let allowed = context_text(error, ContextKind::ValidValue);
    let suggestion = nearest(&value, allowed.split(", "));
    let failure = if allowed.is_empty() {
        usage(msg!("error-usage-value", flag, value))
    } else {
        usage(msg!("error-usage-values", flag, value, allowed))
    };
    match suggestion {
        Some(suggestion) => failure.hint(msg!("hint-usage-nearest", nearest = suggestion)),
        None => failure,
    }
}

fn conflict(error: &clap::Error) -> Failure {
    let flag = flag(error);
    let other = context_text(error, ContextKind::PriorArg);
    let other = other.split_whitespace().next().unwrap_or_default();
    if other.is_empty() || other == flag {
        return usage(msg!("error-usage-repeated", flag));
    }
    usage(msg!("error-usage-conflict", flag, other))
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
