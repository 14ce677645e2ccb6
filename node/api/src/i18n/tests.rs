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
use kreisnetz_entries::schema::{PROBLEM_SLUGS, problem_args};
use serde_json::json;

use super::{
    Argument, Family, Installation, Language, Message, SuggestedCommand, Value, files, msg,
};
use crate::failure::{ErrorCode, Failure, failure};
use crate::{Moment, Problem, Warning};

type Messages = BTreeMap<String, Signature>;

/// What the text of a message refers to.
#[derive(Debug, Default, PartialEq)]
struct Signature {
    variables: BTreeSet<String>,
    /// The keys of the messages that it includes.
    references: BTreeSet<String>,
    has_form: bool,
}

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
                let mut signature = Signature::default();
                visit_pattern(message.value.as_ref().unwrap(), &mut signature);
                for attribute in &message.attributes {
                    assert_eq!(attribute.id.name, "form", "{}", message.id.name);
                    visit_pattern(&attribute.value, &mut signature);
                    signature.has_form = true;
                }
                let duplicate = messages.insert(message.id.name.to_owned(), signature);
                assert_eq!(duplicate, None, "duplicate message {}", message.id.name);
            }
        }
    }
    messages
}

fn visit_pattern(pattern: &Pattern<&str>, signature: &mut Signature) {
    for element in &pattern.elements {
        if let PatternElement::Placeable { expression } = element {
            visit_expression(expression, signature);
        }
    }
}

fn visit_expression(expression: &Expression<&str>, signature: &mut Signature) {
    match expression {
        Expression::Inline(inline) => visit_inline(inline, signature),
        Expression::Select { selector, variants } => {
            visit_inline(selector, signature);
            for variant in variants {
                visit_pattern(&variant.value, signature);
            }
        }
    }
}

fn visit_inline(inline: &InlineExpression<&str>, signature: &mut Signature) {
    match inline {
        InlineExpression::VariableReference { id } => {
            signature.variables.insert(id.name.to_owned());
        }
        InlineExpression::MessageReference { id, .. } => {
            signature.references.insert(id.name.to_owned());
        }
        InlineExpression::Placeable { expression } => visit_expression(expression, signature),
        InlineExpression::FunctionReference { arguments, .. } => {
            let CallArguments { positional, .. } = arguments;
            positional
                .iter()
                .for_each(|inline| visit_inline(inline, signature));
        }
        _ => {}
    }
}

/// Returns the arguments that code must pass to the message `key`.
fn arguments<'m>(messages: &'m Messages, key: &str) -> BTreeSet<&'m str> {
    let signature = &messages[key];
    let mut names: BTreeSet<_> = signature.variables.iter().map(String::as_str).collect();
    for included in &signature.references {
        names.extend(arguments(messages, included));
    }
    for (supplied, _) in Installation::default().variables() {
        names.remove(supplied);
    }
    names
}

/// Concatenates the Rust files and templates below `folder`, without comments and tests.
fn production_code(folder: &Path) -> String {
    let mut code = String::new();
    for entry in fs::read_dir(folder).unwrap() {
        let path = entry.unwrap().path();
        if path.file_stem().is_some_and(|stem| stem == "tests") {
            continue;
        }
        if path.is_dir() {
            code += &production_code(&path);
        } else if path.extension().is_some_and(|end| end == "rs") {
            code += &without_comments_and_tests(&fs::read_to_string(path).unwrap());
        } else if path.extension().is_some_and(|end| end == "html") {
            code += &without_spans(&fs::read_to_string(path).unwrap(), "{#", "#}");
        }
    }
    code
}

/// Relies on the layout that rustfmt gives to `source`.
fn without_comments_and_tests(source: &str) -> String {
    let code = without_spans(source, "\nmod tests {\n", "\n}\n");
    let code = without_spans(&code, " /* ", "*/");
    let lines: Vec<_> = code
        .lines()
        .filter(|line| !line.starts_with("//"))
        .filter_map(|line| line.split(" //").next())
        .collect();
    lines.join("\n")
}

fn without_spans(text: &str, start: &str, end: &str) -> String {
    let mut parts = text.split(start);
    let mut kept = vec![parts.next().unwrap()];
    kept.extend(parts.filter_map(|part| Some(part.split_once(end)?.1)));
    kept.join("\n")
}

/// The ways in which code names messages.
struct Uses {
    /// The keys in `msg!` and `failure!`.
    keys: BTreeSet<String>,
    /// The text before and after `{}` in each pattern of `#[label(..)]`.
    labels: Vec<(String, String)>,
}

impl Uses {
    fn of_program() -> Self {
        let node = Path::new(env!("CARGO_MANIFEST_DIR")).join("..");
        Self::of(&production_code(&node))
    }

    fn of(code: &str) -> Self {
        let calls = ["msg!(", "failure!("]
            .into_iter()
            .flat_map(|name| code.split(name).skip(1));
        let keys = calls
            .filter_map(|call| call.trim_start().strip_prefix('"')?.split('"').next())
            .map(str::to_owned)
            .collect();

        let attributes = code.split("#[label(").skip(1);
        let labels = attributes
            .filter_map(|rest| rest.split(")]").next())
            .flat_map(|attribute| attribute.split('"'))
            .filter_map(|pattern| pattern.split_once("{}"))
            .map(|(prefix, suffix)| (prefix.to_owned(), suffix.to_owned()))
            .collect();
        Self { keys, labels }
    }

    fn contains(&self, key: &str) -> bool {
        self.keys.contains(key) || self.is_label(key) || is_looked_up(key)
    }

    /// The derive checks that each message that fits a pattern has a variant.
    fn is_label(&self, key: &str) -> bool {
        self.labels
            .iter()
            .filter_map(|(prefix, suffix)| {
                key.strip_prefix(prefix.as_str())?
                    .strip_suffix(suffix.as_str())
            })
            .any(|word| !word.contains('-'))
    }
}

/// Each family has a test of its own. But the libraries' problems share their prefix with those of
/// the node, which must be in a `msg!`.
fn is_looked_up(key: &str) -> bool {
    match key.strip_prefix(Family::Problem.prefix()) {
        Some(slug) => PROBLEM_SLUGS.contains(&slug),
        None => Family::ALL
            .iter()
            .any(|family| key.starts_with(family.prefix())),
    }
}

fn unused(messages: &Messages) -> Vec<&str> {
    let uses = Uses::of_program();
    let included: BTreeSet<&str> = messages
        .values()
        .flat_map(|signature| &signature.references)
        .map(String::as_str)
        .collect();
    messages
        .keys()
        .map(String::as_str)
        .filter(|key| !uses.contains(key) && !included.contains(key))
        .collect()
}

fn received(document: serde_json::Value) -> Message {
    serde_json::from_value(document).unwrap()
}

#[test]
fn locales_have_same_keys_and_variables() {
    let english = messages(Language::English);
    let german = messages(Language::German);
    for key in english.keys() {
        assert!(german.contains_key(key), "{key} has no German message");
        assert_eq!(arguments(&english, key), arguments(&german, key), "{key}");
        assert_eq!(english[key].has_form, german[key].has_form, "{key}.form");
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
    let english = messages(Language::English);
    let keys = unused(&english);
    assert!(keys.is_empty(), "unused messages:\n{}", keys.join("\n"));
}

#[test]
fn a_familiar_prefix_does_not_make_a_message_used() {
    let keys = ["error-usage-zzz", "problem-zzz", "warning-zzz"];
    let added = Messages::from(keys.map(|key| (key.to_owned(), Signature::default())));
    assert_eq!(unused(&added), keys);
}

#[test]
fn comments_and_tests_do_not_make_a_message_used() {
    let source = r#"
/// msg!("ago-seconds")
fn shown() {
    msg!(
        "ago-minutes", count
    ); // msg!("ago-hours")
    let key = "ago-days"; /* msg!("ago-weeks") */
}

#[cfg(test)]
mod tests {
    msg!("ago-months");
}
"#;
    let uses = Uses::of(&without_comments_and_tests(source));
    assert_eq!(uses.keys, BTreeSet::from(["ago-minutes".to_owned()]));
}

#[test]
fn error_codes_are_fully_localised() {
    for code in ErrorCode::ALL {
        assert!(code.exit() > 0 && code.http_status() >= 400, "{code}");
        for language in Language::ALL {
            let hint = language.say(code.hint());
            assert!((1..=3).contains(&hint.lines().count()), "{code}: {hint}");
            for message in [code.message(), code.explanation()] {
                assert!(!language.say(message).is_empty(), "{code}");
            }
        }
    }
}

#[test]
fn every_error_message_belongs_to_a_known_code() {
    for key in messages(Language::English).keys() {
        let Some(rest) = ["error-", "hint-", "help-slug-"]
            .iter()
            .find_map(|family| key.strip_prefix(family))
        else {
            continue;
        };
        let slug = rest.split('-').next().unwrap();
        assert!(ErrorCode::from_str(slug).is_ok(), "{key}");
    }
}

#[test]
fn every_problem_of_a_library_has_a_message() {
    let english = messages(Language::English);
    for slug in PROBLEM_SLUGS {
        let key = format!("problem-{slug}");
        assert!(english.contains_key(&key), "{key} is missing");
        let provided: BTreeSet<_> = problem_args(slug).unwrap().iter().copied().collect();
        let required = arguments(&english, &key);
        assert!(
            required.is_subset(&provided),
            "{key} only receives {provided:?}"
        );
    }
}

#[test]
fn problems_and_wordings_for_forms_name_no_command_in_a_form() {
    let english = messages(Language::English);
    for &key in files::keys() {
        if !key.starts_with(Family::Problem.prefix()) && !english[key].has_form {
            continue;
        }
        let mut message = Message::unchecked(key);
        for name in arguments(&english, key) {
            message = message.with(name.to_owned(), "x");
        }
        for language in Language::ALL {
            let text = language.say_in_form(&message);
            assert!(
                !text.contains("kreisnetz "),
                "{key} names a command: {text}"
            );
            assert!(!text.contains("--"), "{key} names a flag: {text}");
        }
    }
}

#[test]
fn only_forms_prefer_the_wording_for_forms() {
    let message = msg!("error-not_found-ref", ref = msg!("problem-missing"));
    assert!(
        Language::English
            .say(&message)
            .ends_with("this field is required")
    );
    assert!(
        Language::English
            .say_in_form(&message)
            .ends_with("This is still missing.")
    );
}

#[test]
fn every_kind_of_argument_survives_json() {
    let day = "2026-11-23T13:05:11Z".parse::<Moment>().unwrap().day();
    for value in [
        "text".to_value(),
        "1284".to_value(),
        "2026-11-23".to_value(),
        Value::Count(u64::MAX),
        Value::List(Vec::new()),
        Value::list(["a", "b", "c"]),
        Value::list([2048_u64]),
        Value::lines([msg!("mark-note"), msg!("mark-error")]),
        Value::size(2048),
        day.to_value(),
        SuggestedCommand::new(["search", "a b"]).to_value(),
        msg!("ago-days", count = 3_u64).to_value(),
    ] {
        let sent = msg!("error-not_found-ref", ref = value);
        let message = received(json!(sent));
        assert_eq!(message, sent);
        assert_eq!(Language::German.say(message), Language::German.say(sent));
    }
}

#[test]
fn received_arguments_and_texts_are_cleaned() {
    let hostile = "uelzen/\u{1b}[2Jkuubu\u{202e}";
    for argument in [
        json!(hostile),
        json!([hostile]),
        json!({ "lines": [hostile] }),
        json!({ "command": format!("kreisnetz show {hostile}") }),
        json!({ "message": "", "message_key": hostile, "args": {} }),
    ] {
        let message = received(json!({
            "message": "",
            "message_key": "error-not_found-ref",
            "args": { "ref": argument },
        }));
        let text = Language::English.say(message);
        // A command has it in quotes.
        assert!(
            text.replace('\'', "").ends_with(" uelzen/[2Jkuubu"),
            "{text:?}"
        );
    }
}

#[test]
fn warnings_and_problems_have_fields_for_scripts() {
    let warning = json!(Warning::recalled("uelzen/kuubu"));
    assert_eq!(warning["slug"], "recalled");
    assert_eq!(warning["where"], "uelzen/kuubu");

    let problem = json!(Problem::error("a.toml", msg!("problem-missing")));
    assert_eq!(problem["slug"], "missing");
}

#[test]
#[cfg(debug_assertions)]
#[should_panic(expected = "does not fit the Fluent files")]
fn missing_argument_is_a_programming_error() {
    Language::English.say(Family::Problem.lookup("text_too_long").unwrap());
}

#[test]
fn error_survives_a_round_trip() {
    let ours = failure!("error-expectation_failed-expected", expected = %21, actual = %22);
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
                let name = [vocabulary.name, term.value].join("-");
                let phrase = Family::SpokenTerm
                    .lookup(&name)
                    .map(|spoken| language.say(spoken));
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
    let message = msg!("ago-days", count = 1284_u64);
    assert_eq!(Language::German.say(message), "vor 1.284 Tagen");
}

#[test]
fn uses_singular_for_one() {
    let message = msg!("lack-counties", missing = 1_u64, have = 3_u64, need = 3_u64);
    assert_eq!(
        Language::German.say(message),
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
    let message = msg!("error-not_found-ref", ref = "uelzen/\u{1b}[2Jkuubu\u{202e}");
    assert_eq!(
        Language::English.say(message),
        "there is no entry uelzen/[2Jkuubu"
    );
}

#[test]
fn arguments_of_suggested_commands_are_quoted() {
    // These stand for several words, which their callers quote.
    let several = ["$refs ", "$undo ", "$start "];
    for (_, english, german) in files::all() {
        for line in english.lines().chain(german.lines()) {
            for after in line.split("{ $kreisnetz }").skip(1) {
                let command = after.split([',', ';', '.', ':', '·', '`']).next().unwrap();
                let mut bare = command.split("{ ").filter(|rest| rest.starts_with('$'));
                assert!(
                    bare.all(|rest| several.iter().any(|name| rest.starts_with(name))),
                    "{line}"
                );
            }
        }
    }

    let hint = Language::English.say(msg!("hint-not_found-version", ref = "a/b;id"));
    assert!(hint.contains("show 'a/b;id'"), "{hint}");
}
