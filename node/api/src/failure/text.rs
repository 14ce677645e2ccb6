//! Message and hint lookup for failures.

use super::{COMMANDS, DETAIL, ErrorCode, Failure, HINT, MESSAGE, UNREACHED};
use crate::i18n::{Args, Language, args};

pub(super) fn message(failure: &Failure, language: Language) -> String {
    if let Some(original) = failure.context.get(MESSAGE)
        && !failure.context.contains_key(DETAIL)
    {
        return original.clone();
    }
    let base_key = format!("error-{}", failure.code);
    let mut lines = vec![most_specific(failure, language, &base_key, &[DETAIL])];

    let unreached = failure.context.get(UNREACHED).map_or("", String::as_str);
    for (address, reason) in unreached.lines().filter_map(|line| line.rsplit_once(' ')) {
        let reason = language.say(&format!("unreached-{reason}"));
        let values = args!["address" => address, "reason" => reason];
        lines.push(language.text("failure-unreached", &values));
    }
    lines.join("\n")
}

pub(super) fn hints(failure: &Failure, language: Language) -> Vec<String> {
    if let Some(commands) = failure.context.get(COMMANDS) {
        return commands.lines().map(str::to_owned).collect();
    }
    if !failure.suggestions.is_empty() {
        let suggestions =
            args!["count" => failure.suggestions.len(), "refs" => failure.suggestions.join(", ")];
        return vec![language.text("failure-suggestions", &suggestions)];
    }

    let base_key = format!("hint-{}", failure.code);
    let hints = most_specific(failure, language, &base_key, &[HINT, DETAIL]);
    example(failure, language)
        .into_iter()
        .chain(hints.lines().map(str::to_owned))
        .collect()
}

/// Returns an example from the command's help text if `failure` is about a missing argument.
fn example(failure: &Failure, language: Language) -> Option<String> {
    if failure.code != ErrorCode::Usage || !failure.context.contains_key("missing") {
        return None;
    }
    let command = failure.context.get("command")?;
    let examples = language.try_text(&format!("help-examples-{command}"), &Args::default())?;
    let line = examples.lines().next()?;
    Some(language.text("failure-example", &args!["line" => line]))
}

/// Formats the most specific message `<base_key>[-<variant>]`.
///
/// A variant that the context names under one of `selectors` comes first, and must get all its
/// arguments. Next is a variant that is named after a value in the context, if it can be completed.
fn most_specific(
    failure: &Failure,
    language: Language,
    base_key: &str,
    selectors: &[&str],
) -> String {
    let arguments = arguments(failure);
    let key_of = |variant: &String| format!("{base_key}-{variant}");

    let selected = selectors
        .iter()
        .filter_map(|selector| failure.context.get(*selector))
        .find_map(|variant| language.try_text(&key_of(variant), &arguments));
    if let Some(text) = selected {
        return text;
    }

    failure
        .context
        .keys()
        .find_map(|name| language.text_if_complete(&key_of(name), &arguments))
        .unwrap_or_else(|| language.text(base_key, &arguments))
}

fn arguments(failure: &Failure) -> Args {
    let mut arguments = Args::default();
    for (name, value) in &failure.context {
        arguments.set(name, value.as_str());
    }
    arguments
}
