//! Message and hint lookup for failures.

use super::{COMMANDS, DETAIL, ErrorCode, Failure, HINT, MESSAGE};
use crate::i18n::{Args, Language, args};

pub(super) fn message(failure: &Failure, language: Language) -> String {
    if let Some(original) = failure.context.get(MESSAGE)
        && !failure.context.contains_key(DETAIL)
    {
        return original.clone();
    }
    let arguments = arguments(failure);
    let base_key = format!("error-{}", failure.code);
    variants(failure, DETAIL)
        .map(|variant| format!("{base_key}-{variant}"))
        .find_map(|key| language.try_text(&key, &arguments))
        .unwrap_or_else(|| language.text(&base_key, &arguments))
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

    let arguments = arguments(failure);
    let base_key = format!("hint-{}", failure.code);
    let hints = variants(failure, HINT)
        .map(|variant| format!("{base_key}-{variant}"))
        .find_map(|key| language.try_text(&key, &arguments))
        .unwrap_or_else(|| language.text(&base_key, &arguments));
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

/// Returns the names of the message variants to try, most specific first.
fn variants<'a>(failure: &'a Failure, selected: &str) -> impl Iterator<Item = &'a str> {
    let selected = failure.context.get(selected).map(String::as_str);
    let detail = failure.context.get(DETAIL).map(String::as_str);
    let names = failure.context.keys().map(String::as_str);
    selected.into_iter().chain(detail).chain(names)
}

fn arguments(failure: &Failure) -> Args {
    let mut arguments = Args::default();
    for (name, value) in &failure.context {
        arguments.set(name, value.as_str());
    }
    arguments
}
