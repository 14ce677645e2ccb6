#![allow(clippy::unwrap_used)]
//! Checks that every message exists in both languages, is complete, and is used.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::Path;
use std::str::FromStr;

use fluent_syntax::ast::{
    CallArguments, Entry, Expression, InlineExpression, Pattern, PatternElement,
};
use fluent_syntax::parser;

use super::{Args, Language, files};
use crate::failure::{ErrorCode, Failure};

type Messages = BTreeMap<String, BTreeSet<String>>;

/// Returns each message key with its variables.
fn messages(language: Language) -> Messages {
    let mut messages = Messages::new();
    for (name, english, german) in files::all() {
        let text = if language == Language::English {
            english
        } else {
            german
        };
        let resource = parser::parse(*text)
            .map_err(|(_, errors)| errors)
            .unwrap_or_else(|errors| panic!("{name}.ftl: {errors:?}"));
        for entry in resource.body {
            if let Entry::Message(message) = entry {
                let mut variables = BTreeSet::new();
                visit_pattern(message.value.as_ref().unwrap(), &mut variables);
                let duplicate = messages.insert(message.id.name.to_owned(), variables);
                assert_eq!(duplicate, None, "duplicate message {}", message.id.name);
            }
        }
    }
    messages
}

fn visit_pattern(pattern: &Pattern<&str>, variables: &mut BTreeSet<String>) {
    for element in &pattern.elements {
        if let PatternElement::Placeable { expression } = element {
            visit_expression(expression, variables);
        }
    }
}

fn visit_expression(expression: &Expression<&str>, variables: &mut BTreeSet<String>) {
    match expression {
        Expression::Inline(inline) => visit_inline(inline, variables),
        Expression::Select { selector, variants } => {
            visit_inline(selector, variables);
            for variant in variants {
                visit_pattern(&variant.value, variables);
            }
        }
    }
}

fn visit_inline(inline: &InlineExpression<&str>, variables: &mut BTreeSet<String>) {
    match inline {
        InlineExpression::VariableReference { id } => drop(variables.insert(id.name.to_owned())),
        InlineExpression::Placeable { expression } => visit_expression(expression, variables),
        InlineExpression::FunctionReference { arguments, .. } => {
            let CallArguments { positional, .. } = arguments;
            positional
                .iter()
                .for_each(|inline| visit_inline(inline, variables));
        }
        _ => {}
    }
}

/// Concatenates the sources of all packages that use localised messages.
fn sources() -> String {
    fn read(folder: &Path, text: &mut String) {
        for entry in fs::read_dir(folder).unwrap() {
            let path = entry.unwrap().path();
            if path.is_dir() {
                read(&path, text);
            } else if path
                .extension()
                .is_some_and(|end| end == "rs" || end == "html")
            {
                text.push_str(&fs::read_to_string(path).unwrap());
            }
        }
    }
    let mut text = String::new();
    for package in [
        "src",
        "../lifecycle/src",
        "../authoring/src",
        "../src",
        "../home/src",
        "../wording/src",
        "../query/src",
        "../replica/src",
        "../daemon/src",
        "../web/src",
        "../web/templates",
    ] {
        let package = Path::new(env!("CARGO_MANIFEST_DIR")).join(package);
        read(&package, &mut text);
    }
    text
}

/// Returns the text between each occurrence of `before` and the next double quote.
fn quoted<'t>(text: &'t str, before: &'t str) -> impl Iterator<Item = &'t str> {
    text.match_indices(before)
        .map(move |(at, _)| text[at + before.len()..].split('"').next().unwrap())
}

#[test]
fn locales_have_same_keys_and_variables() {
    let (english, german) = (messages(Language::English), messages(Language::German));
    for (key, variables) in &english {
        assert_eq!(Some(variables), german.get(key), "{key}");
    }
    for key in german.keys() {
        assert!(english.contains_key(key), "{key} has no English message");
    }
}

#[test]
fn a_message_can_be_found_from_its_key() {
    for (name, english, german) in files::all() {
        for text in [english, german] {
            let keys: Vec<Vec<&str>> = parser::parse(*text)
                .unwrap()
                .body
                .iter()
                .filter_map(|entry| match entry {
                    Entry::Message(message) => Some(message.id.name.split('-').collect()),
                    _ => None,
                })
                .collect();

            for words in &keys {
                let has_own_file = files::all().iter().any(|(name, ..)| *name == words[0]);
                let file = if has_own_file { words[0] } else { "other" };
                assert_eq!(*name, file, "{} belongs in {file}.ftl", words.join("-"));
            }
            for pair in keys.windows(2) {
                let first = pair[0].join("-");
                let second = pair[1].join("-");
                assert!(pair[0] < pair[1], "{name}.ftl: put {second} before {first}");
            }
        }
    }
}

#[test]
fn messages_avoid_the_terms_of_the_protocol() {
    let jargon = ["seq", "epoch", "replic", "replik", "repliz"];
    for (name, english, german) in files::all() {
        for line in english.lines().chain(german.lines()) {
            // Users see neither keys nor the names of variables.
            let text = match line.split_once(" =") {
                Some((_key, text)) if !line.starts_with(' ') => text.to_lowercase(),
                _ => line.to_lowercase(),
            };
            for word in text.split(|c: char| !c.is_alphabetic() && c != '$') {
                let is_jargon = jargon.iter().any(|stem| word.starts_with(stem));
                assert!(!is_jargon, "{name}.ftl: {line}");
            }
        }
    }
}

#[test]
fn every_message_is_used() {
    let sources = sources();
    let literals: BTreeSet<&str> = sources.split('"').collect();
    let families: BTreeSet<&str> = quoted(&sources, "\"")
        .filter_map(|text| text.split_once("-{").map(|(family, _)| family))
        .collect();
    for key in messages(Language::English).keys() {
        let is_used = literals.contains(key.as_str());
        let in_family = families.iter().any(|family| {
            key.strip_prefix(family)
                .is_some_and(|rest| rest.starts_with('-'))
        });
        assert!(is_used || in_family, "{key} is unused");
    }
}

#[test]
fn error_codes_are_fully_localised() {
    for slug in ErrorCode::ALL {
        let failure = Failure::new(*slug);
        assert!(
            failure.exit_code() > 0 && failure.http_status() >= 400,
            "{slug}"
        );
        for language in Language::ALL {
            let hints = failure.hints(language);
            assert!((1..=3).contains(&hints.len()), "{slug}: {hints:?}");
            for text in hints.iter().chain([
                &failure.message(language),
                &language.say(&format!("help-slug-{slug}")),
            ]) {
                let is_key = ["error-", "hint-", "help-"]
                    .iter()
                    .any(|family| text.starts_with(family));
                assert!(
                    !text.is_empty() && !is_key && !text.contains("{$"),
                    "{slug}: {text}"
                );
            }
        }
    }
}

#[test]
fn every_error_message_belongs_to_a_known_code() {
    for (key, variables) in messages(Language::English) {
        let Some(rest) = ["error-", "hint-", "help-slug-"]
            .iter()
            .find_map(|family| key.strip_prefix(family))
        else {
            continue;
        };
        let slug = rest.split('-').next().unwrap();
        assert!(ErrorCode::from_str(slug).is_ok(), "{key}");
        assert!(
            rest != slug || variables.is_empty(),
            "{key} needs {variables:?}"
        );
    }
}

#[test]
fn every_referenced_message_variant_is_defined() {
    let sources = sources();
    let messages = messages(Language::English);
    for (call, family) in [(".detail(\"", "error-"), (".hint(\"", "hint-")] {
        for variant in quoted(&sources, call) {
            let exists = messages
                .keys()
                .any(|key| key.starts_with(family) && key.ends_with(&format!("-{variant}")));
            assert!(exists || variant == "none", "{family}…-{variant}");
        }
    }
}

#[test]
fn every_diagnostic_has_an_english_message() {
    let english = messages(Language::English);
    let key_for = |slug: &str| format!("problem-{slug}");
    for slug in kreisnetz_entries::schema::PROBLEM_SLUGS {
        let provided = kreisnetz_entries::schema::problem_args(slug).unwrap();
        let required = english
            .get(&key_for(slug))
            .unwrap_or_else(|| panic!("problem-{slug} is missing"));
        assert!(
            required
                .iter()
                .all(|name| provided.contains(&name.as_str())),
            "{slug} only receives {provided:?}"
        );
    }
}

#[test]
fn message_variant_is_selected_by_context() {
    let failure = Failure::new(ErrorCode::NotFound).with("ref", "uelzen/kuubu");
    assert_eq!(
        failure.message(Language::English),
        "there is no entry uelzen/kuubu"
    );
    assert_eq!(
        Failure::new(ErrorCode::NotFound).message(Language::German),
        "Unter diesem Namen wurde nichts gefunden"
    );
}

#[test]
#[cfg(debug_assertions)]
#[should_panic(expected = "error-not_found-version lacks an argument")]
fn missing_argument_is_a_programming_error() {
    let failure = Failure::new(ErrorCode::NotFound)
        .detail("version")
        .with("ref", "uelzen/heidehelfer");
    failure.message(Language::English);
}

#[test]
fn error_with_unknown_code_keeps_its_message() {
    let newer = r#"{"schema":"kreisnetz.error/1","error":{"slug":"moon_phase","exit":60,"message":"wait for the full moon","hints":[],"help":"moon_phase","context":{}}}"#;
    let failure: Failure = serde_json::from_str(newer).unwrap();
    assert_eq!(
        (failure.code(), failure.message(Language::German).as_str()),
        (ErrorCode::Internal, "wait for the full moon")
    );
    let ours = Failure::new(ErrorCode::ExpectationFailed)
        .with("expected", 21)
        .with("actual", 22);
    let document = serde_json::to_string(&ours).unwrap();
    assert_eq!(serde_json::from_str::<Failure>(&document).unwrap(), ours);
    assert!(
        document.starts_with(r#"{"schema":"kreisnetz.error/1","error":{"slug":"expectation_failed","exit":5,"message":"#),
        "{document}"
    );
}

#[test]
fn displayed_labels_can_be_parsed() {
    for vocabulary in kreisnetz_entries::vocabulary::ALL {
        for term in vocabulary.terms {
            for language in Language::ALL {
                let key = ["spoken", vocabulary.name, term.value].join("-");
                let phrase = language.try_text(&key, &Args::default());
                let shown = phrase.as_deref().unwrap_or(term.label(language.tag()));
                assert_eq!(
                    vocabulary.by_label(shown),
                    Some(term),
                    "add {shown:?} to the synonyms"
                );
            }
        }
    }
}

#[test]
fn numbers_in_messages_have_thousands_separators() {
    let mut args = Args::default();
    args.set("count", 1284_u64);
    assert_eq!(Language::German.text("ago-days", &args), "vor 1.284 Tagen");
}

#[test]
fn uses_singular_for_one() {
    let format = |key: &str, name: &str| {
        let mut args = Args::default();
        ["have", "need"].iter().for_each(|name| args.set(name, "3"));
        args.set(name, 1_u64);
        Language::German.text(key, &args)
    };
    assert_eq!(
        format("lack-counties", "missing"),
        "die Bürgschaft von 1 Kreis (vorhanden: 3, erforderlich: 3)"
    );
}

#[test]
fn parses_posix_locale() {
    assert_eq!(Language::from_locale("de_DE.UTF-8"), Some(Language::German));
    assert_eq!(Language::from_locale("de"), Some(Language::German));
    assert_eq!(Language::from_locale("C.UTF-8"), Some(Language::English));
    assert_eq!(Language::from_locale("fr_FR"), None);
}

#[test]
fn strips_control_characters_from_arguments() {
    let mut args = Args::default();
    args.set("ref", "uelzen/\u{1b}[2Jkuubu\u{202e}");
    assert_eq!(
        Language::English.text("error-not_found-ref", &args),
        "there is no entry uelzen/[2Jkuubu"
    );
}
