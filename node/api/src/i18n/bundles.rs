//! The Fluent files, parsed once per process.

use std::sync::LazyLock;

use fluent_bundle::concurrent::FluentBundle;
use fluent_bundle::{FluentArgs, FluentResource, FluentValue};
use kreisnetz_entries::kind::Kind;
use kreisnetz_entries::vocabulary;
use unic_langid::LanguageIdentifier;

use super::command::{mark_boundaries, quote_word};
use super::{Language, files, number};

type Bundle = FluentBundle<FluentResource>;

static ENGLISH: LazyLock<Bundle> = LazyLock::new(|| bundle(Language::English));
static GERMAN: LazyLock<Bundle> = LazyLock::new(|| bundle(Language::German));

/// Which text of a message is wanted.
#[derive(Clone, Copy)]
pub(super) enum Wording {
    General,
    /// The attribute `.form`, or else the general text.
    Form,
}

/// Returns `None` if there is no message `key`, or if it lacks an argument.
pub(super) fn format(
    language: Language,
    wording: Wording,
    key: &str,
    arguments: &FluentArgs<'_>,
) -> Option<String> {
    let bundle: &Bundle = match language {
        Language::English => &ENGLISH,
        Language::German => &GERMAN,
    };
    let message = bundle.get_message(key)?;
    let pattern = match (wording, message.get_attribute("form")) {
        (Wording::Form, Some(attribute)) => attribute.value(),
        _ => message.value()?,
    };
    let mut errors = Vec::new();
    let text = bundle.format_pattern(pattern, Some(arguments), &mut errors);
    errors.is_empty().then(|| text.into_owned())
}

fn bundle(language: Language) -> Bundle {
    // Both tags are well-formed. Falling back to the default would only affect plural forms.
    let tag = LanguageIdentifier::from_bytes(language.tag().as_bytes()).unwrap_or_default();
    let mut bundle = Bundle::new_concurrent(vec![tag]);

    // Disable bidi isolation marks, because they would end up in references that users copy.
    bundle.set_use_isolating(false);
    bundle.set_transform(Some(mark_boundaries));
    bundle.set_formatter(Some(match language {
        Language::English => |value, _| format_number(Language::English, value),
        Language::German => |value, _| format_number(Language::German, value),
    }));
    // Fails only if the name is already registered.
    let _ = bundle.add_function("TERM", move |positional, named| {
        terms(language, positional, named)
    });
    let _ = bundle.add_function("QUOTE", |positional, _| quote(positional));

    for (_, english, german) in files::all() {
        let text = match language {
            Language::English => english,
            Language::German => german,
        };
        // A test parses every file. A syntax error would only lose the affected message.
        let resource = FluentResource::try_new((*text).to_owned()).unwrap_or_else(|(rest, _)| rest);
        bundle.add_resource_overriding(resource);
    }
    bundle
}

/// Implements the Fluent function `QUOTE`, which makes a value one word of a suggested command. The
/// value may come from another process, and the user may paste the command after `sudo`.
fn quote<'a>(positional: &[FluentValue<'a>]) -> FluentValue<'a> {
    match positional {
        [FluentValue::String(word)] => quote_word(word).into(),
        [other] => other.clone(),
        _ => FluentValue::Error,
    }
}

/// Implements the Fluent function `TERM`, which translates vocabulary values into labels.
///
/// Usage: `TERM($stage, of: "stage")` or `TERM($values, $vocabulary)`.
fn terms<'a>(
    language: Language,
    positional: &[FluentValue<'a>],
    named: &FluentArgs<'_>,
) -> FluentValue<'a> {
    let (Some(FluentValue::String(values)), Some(FluentValue::String(name))) =
        (positional.first(), named.get("of").or(positional.get(1)))
    else {
        return FluentValue::Error;
    };
    let words: Vec<&str> = values
        .split(", ")
        .map(|value| term(language, name, value).unwrap_or(value))
        .collect();
    let has_comma = words.iter().any(|word| word.contains(','));
    FluentValue::from(words.join(if has_comma { "; " } else { ", " }))
}

fn term(language: Language, name: &str, value: &str) -> Option<&'static str> {
    if name == "kind" {
        return value
            .parse::<Kind>()
            .ok()
            .map(|kind| kind.label(language.tag()));
    }
    let vocabulary = vocabulary::ALL
        .iter()
        .find(|vocabulary| vocabulary.name == name)?;
    vocabulary
        .term(value)
        .map(|term| term.label(language.tag()))
}

fn format_number(language: Language, value: &FluentValue<'_>) -> Option<String> {
    match value {
        FluentValue::Number(count) => count
            .as_string()
            .parse()
            .ok()
            .map(|count| number::integer(language, count)),
        _ => None,
    }
}
