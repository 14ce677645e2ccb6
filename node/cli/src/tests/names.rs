//! The names that scripts rely on. One that a release has had must stay, or be listed in the changelog.

use std::collections::BTreeSet;
use std::fs;

use clap::Command;
use serde_json::Value;

use crate::commands::GRAMMAR;

/// Other tests keep these two files in step with the program.
const SETTINGS: &str = include_str!("../../../../config/node.toml");
const OPENAPI: &str = include_str!("../../../../docs/openapi.json");
const CHANGELOG: &str = include_str!("../../../../CHANGELOG.md");

/// The names of all releases since 0.14.0, one on each line.
const RELEASED: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/src/tests/names.txt");

/// Lines of that file which no longer hold, each with words of its upgrade step in the changelog.
const EXCEPTIONS: &[(&str, &str)] = &[];

type Names = BTreeSet<String>;

fn current() -> Names {
    let mut names = Names::new();
    let mut grammar = GRAMMAR.clone();
    grammar.build();
    add_command(&grammar, "kreisnetz", &mut names);
    add_settings(&mut names);
    add_api(&mut names);
    names
}

fn add_command(command: &Command, path: &str, names: &mut Names) {
    names.insert(format!("command {path}"));
    for argument in command.get_arguments() {
        let aliases = argument.get_all_aliases().unwrap_or_default();
        let flags = argument.get_long().into_iter().chain(aliases);
        if path == "kreisnetz" || !argument.is_global_set() {
            names.extend(flags.map(|flag| format!("flag {path} --{flag}")));
        }
    }
    for inner in command.get_subcommands() {
        add_command(inner, &format!("{path} {}", inner.get_name()), names);
        let aliases = inner.get_all_aliases();
        names.extend(aliases.map(|alias| format!("command {path} {alias}")));
    }
}

fn add_settings(names: &mut Names) {
    let setting = regex::Regex::new(r"(?m)^\[(\w+)\]$|^#(\w+) = ").unwrap();
    let mut section = "";
    for found in setting.captures_iter(SETTINGS) {
        match found.get(1) {
            Some(name) => section = name.as_str(),
            None => _ = names.insert(format!("setting {section}.{}", &found[2])),
        }
    }
}

fn add_api(names: &mut Names) {
    let document: Value = serde_json::from_str(OPENAPI).unwrap();
    for (path, methods) in document["paths"].as_object().unwrap() {
        for (method, operation) in methods.as_object().unwrap() {
            names.insert(format!("request {method} {path}"));
            for parameter in operation["parameters"].as_array().into_iter().flatten() {
                let name = parameter["name"].as_str().unwrap();
                names.insert(format!("parameter {method} {path} {name}"));
            }
        }
    }
    for (name, schema) in document["components"]["schemas"].as_object().unwrap() {
        add_fields(schema, name, names);
    }
}

/// Adds the properties of `schema`, and those of its variants and inner objects.
fn add_fields(schema: &Value, owner: &str, names: &mut Names) {
    for (name, inner) in schema["properties"].as_object().into_iter().flatten() {
        names.insert(format!("field {owner}.{name}"));
        add_fields(inner, &format!("{owner}.{name}"), names);
    }
    for key in ["allOf", "anyOf", "oneOf"] {
        for variant in schema[key].as_array().into_iter().flatten() {
            add_fields(variant, owner, names);
        }
    }
}

fn released() -> Names {
    let text = fs::read_to_string(RELEASED).unwrap();
    text.lines().map(str::to_owned).collect()
}

#[test]
fn released_names_still_exist() {
    let gone: Names = released().difference(&current()).cloned().collect();
    let listed: Names = EXCEPTIONS.iter().map(|(name, _)| (*name).into()).collect();
    assert_eq!(gone, listed, "keep each name, or list it as an exception");
    for (name, step) in EXCEPTIONS {
        assert!(CHANGELOG.contains(step), "{name} has no upgrade step");
    }
}

#[test]
#[ignore = "run once for each release, as docs/releasing.md describes"]
fn write_names_of_this_release() {
    let all = &released() | &current();
    let lines: String = all.iter().map(|name| format!("{name}\n")).collect();
    fs::write(RELEASED, lines).unwrap();
    assert_eq!(released(), all);
}
