//! `help`: describes all commands, one command, a topic or an error.

use std::str::FromStr;

use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::health::CheckId;
use kreisnetz_api::i18n::{Language, args};
use kreisnetz_entries::task;

use super::{GRAMMAR, command_names, find_command};
use crate::invocation::{Invocation, try_drop_root};
use crate::output::Output;
use crate::process::Process;
use crate::{fit, style};

/// Help topics other than commands and errors.
pub(super) const TOPICS: &[&str] = &[
    "all",
    "glossary",
    "tasks",
    "environment",
    "exit-codes",
    "flags",
    "formats",
    "accessibility",
    "admission",
    "reachability",
    "recovery",
];

#[derive(clap::Parser, Debug)]
#[command(name = "help", alias = "hilfe")]
pub(super) struct HelpArgs {
    #[arg(value_name = "TOPIC")]
    topic: Vec<String>,
    #[arg(short, long)]
    all: bool,
}

pub(super) fn main(invocation: Invocation<'_, '_>, args: HelpArgs) -> Result<u8, Failure> {
    let topic = args.topic.first().map(|topic| match topic.as_str() {
        "alle" | "alles" => "all",
        "glossar" | "begriffe" => "glossary",
        "aufgaben" => "tasks",
        topic => topic,
    });
    let topic = topic.or(args.all.then_some("all"));
    print(invocation.process, topic)
}

/// Prints the help for `topic`. Works even if the arguments or settings are invalid.
pub(crate) fn print(process: &mut Process<'_>, topic: Option<&str>) -> Result<u8, Failure> {
    try_drop_root(process);
    let height = style::height(process);
    let mut output = Output::fallback(process, &GRAMMAR);
    let text = page(topic, output.language, output.widths.stdout, height)?;
    output.text(&text).map(|()| 0)
}

/// Formats a help page. Omits the global flags if the page is taller than `height`.
fn page(
    topic: Option<&str>,
    language: Language,
    width: usize,
    height: Option<usize>,
) -> Result<String, Failure> {
    let text = help_text(topic, language)?;
    let wrapped = fit::paragraphs(&text, width);
    let is_too_tall = height.is_some_and(|height| wrapped.lines().count() >= height);
    Ok(match text.strip_suffix(&language.say("help-global")) {
        Some(command_help) if is_too_tall && !command_help.is_empty() => fit::paragraphs(
            &format!("{command_help}{}", language.say("help-global-see")),
            width,
        ),
        _ => wrapped,
    })
}

/// Returns the help text for `topic`, or the overview for `None`.
pub(super) fn help_text(topic: Option<&str>, language: Language) -> Result<String, Failure> {
    let Some(topic) = topic else {
        return Ok(language.say("help-top"));
    };

    if let Some(command) = find_command(&[topic.to_owned()]) {
        let command_help = language.say(&format!("help-command-{command}"));
        let examples = examples(command, language).replace('\n', "\n  ");
        let heading = language.say("help-examples");
        let global = language.say("help-global");
        return Ok(format!(
            "{command_help}\n\n{heading}\n  {examples}\n\n{global}"
        ));
    }

    if let Ok(slug) = ErrorCode::from_str(topic) {
        return Ok(error_help(slug, language));
    }
    if let Some(check) = CheckId::ALL
        .iter()
        .map(|check| check.as_str())
        .find(|check| *check == topic)
    {
        let title = language.text("help-check", &args!["check" => check]);
        return Ok(format!(
            "{title}\n\n{}",
            language.say(&format!("help-check-{check}"))
        ));
    }

    match topic {
        "flags" => Ok(language.say("help-global")),
        "tasks" => Ok(tasks(language)),
        "exit-codes" => Ok(exit_codes(language)),
        _ if TOPICS.contains(&topic) => Ok(language.say(&format!("help-topic-{topic}"))),
        _ => Err(unknown_topic(topic)),
    }
}

/// Returns the examples of a command, one per line.
fn examples(command: &str, language: Language) -> String {
    language.say(&format!("help-examples-{command}"))
}

fn error_help(slug: ErrorCode, language: Language) -> String {
    let error = Failure::new(slug);
    let title = language.text(
        "help-slug",
        &args![
            "slug" => slug.as_str(),
            "exit" => slug.exit().to_string(),
            "message" => error.message(language),
        ],
    );

    let mut text = format!(
        "{title}\n\n{}\n",
        language.say(&format!("help-slug-{slug}"))
    );
    for hint in error.hints(language) {
        text.push_str(&format!(
            "  {}\n",
            language.text("failure-hint", &args!["text" => hint])
        ));
    }
    text
}

fn tasks(language: Language) -> String {
    let mut text = language.say("help-topic-tasks") + "\n";
    for (heading, tasks) in task::by_heading(language.tag()) {
        text += &format!("\n{heading}\n");
        for task in tasks {
            let label = task.term.label(language.tag());
            text += &format!("  {:<26} {label}\n", task.id());
        }
    }
    text
}

fn exit_codes(language: Language) -> String {
    let mut text = format!("{}\n", language.say("help-topic-exit-codes"));
    let mut last = None;
    for slug in ErrorCode::ALL {
        let exit = if last == Some(slug.exit()) {
            String::new()
        } else {
            slug.exit().to_string()
        };
        last = Some(slug.exit());
        text.push_str(&format!(
            "{exit:>5}  {:<22} {}\n",
            slug.as_str(),
            Failure::new(*slug).message(language)
        ));
    }
    text
}

fn unknown_topic(topic: &str) -> Failure {
    let error_topics = ErrorCode::ALL
        .iter()
        .map(|slug| slug.as_str())
        .chain(CheckId::ALL.iter().map(|check| check.as_str()));
    let names = command_names()
        .into_iter()
        .chain(TOPICS.iter().copied())
        .chain(error_topics);
    let failure = Failure::new(ErrorCode::NotFound)
        .detail("topic")
        .with("topic", topic);
    match kreisnetz_home::config::nearest(topic, names.map(str::to_owned)) {
        Some(nearest) => failure.hint("nearest").with("nearest", nearest),
        None => failure,
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {

    use super::*;

    #[test]
    fn documents_every_flag_in_both_languages() {
        let mut grammar = GRAMMAR.clone();
        grammar.build();
        for language in Language::ALL {
            for name in command_names() {
                let text = help_text(Some(name), language).unwrap();
                let command = grammar.find_subcommand(name).unwrap();
                let arguments = command.get_arguments().chain(
                    command
                        .get_subcommands()
                        .flat_map(clap::Command::get_arguments),
                );
                for long in arguments.filter_map(clap::Arg::get_long) {
                    assert!(
                        text.contains(&format!("--{long}")),
                        "{name} --{long} in {language:?}:\n{text}"
                    );
                }
                for action in command.get_subcommands() {
                    assert!(
                        text.contains(action.get_name()),
                        "{name} {} in {language:?}",
                        action.get_name()
                    );
                }
            }
        }
    }

    #[test]
    fn help_pages_match_the_snapshot() {
        let mut pages = Vec::new();
        for topic in command_names()
            .into_iter()
            .map(Some)
            .chain([None, Some("all"), Some("flags")])
        {
            for language in Language::ALL {
                let global = format!("\n\n{}", language.say("help-global"));
                pages.push(help_text(topic, language).unwrap().replace(&global, ""));
            }
        }
        insta::assert_snapshot!(pages.join("\n\n----\n"));
    }

    #[test]
    fn overview_lists_thirteen_localised_commands() {
        for language in Language::ALL {
            let top = help_text(None, language).unwrap();
            assert!(top.lines().count() < 24, "{} lines", top.lines().count());
            assert!(top.lines().all(|line| line.chars().count() <= 80), "{top}");
            let names = top
                .lines()
                .filter_map(|line| line.strip_prefix("  ")?.split(' ').next());
            assert_eq!(names.clone().count(), 13);
            for name in names {
                let command = find_command(&[name.to_owned()]).unwrap();
                assert_eq!(
                    command == name,
                    language == Language::English || name == "status",
                    "{name}"
                );
            }
        }
    }

    #[test]
    fn full_help_includes_every_command() {
        for language in Language::ALL {
            let all = help_text(Some("all"), language).unwrap();
            for name in command_names() {
                assert!(
                    all.split_whitespace().any(|word| word == name),
                    "{name} in {language:?}"
                );
            }
        }
    }

    #[test]
    fn every_command_has_examples_that_parse() {
        let word = regex::Regex::new(r#"'([^']*)'|"([^"]*)"|(\S+)"#).unwrap();
        for language in Language::ALL {
            for name in command_names() {
                for line in examples(name, language).lines() {
                    let arguments = line
                        .strip_prefix("kreisnetz ")
                        .unwrap_or_else(|| panic!("{line}"));
                    let words = word.captures_iter(arguments);
                    let words: Vec<_> = words
                        .map(|found| found.extract::<1>().1[0].to_owned())
                        .collect();
                    let parsed = crate::commands::parse(&words);
                    let parsed = parsed.unwrap_or_else(|error| panic!("{line}: {error}"));
                    assert_eq!(parsed.subcommand_name(), Some(name), "{line}");
                }
            }
        }
    }

    #[test]
    fn every_help_topic_exists_in_both_languages() {
        for language in Language::ALL {
            let checks = CheckId::ALL.iter().map(|check| check.as_str());
            for topic in TOPICS
                .iter()
                .copied()
                .chain(ErrorCode::ALL.iter().map(|slug| slug.as_str()))
                .chain(checks)
            {
                let text = help_text(Some(topic), language).unwrap();
                assert!(
                    !text.contains("help-") || topic == "exit-codes",
                    "{topic}: {text}"
                );
            }
        }
    }

    #[test]
    fn help_omits_global_flags_in_a_short_terminal() {
        let page = |height| page(Some("adopt"), Language::German, 80, Some(height)).unwrap();
        assert!(!page(24).contains("--no-input"), "{}", page(24));
        assert!(page(60).contains("--no-input"));
    }

    #[test]
    fn error_for_unknown_topic_suggests_a_similar_one() {
        let failure = help_text(Some("admision"), Language::English).unwrap_err();
        assert_eq!(
            (failure.code(), failure.hints(Language::English)),
            (
                ErrorCode::NotFound,
                vec!["did you mean \"admission\"?".to_owned()]
            )
        );
    }
}
