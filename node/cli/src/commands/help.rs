//! `help`: describes all commands, one command, a topic or an error.

use std::borrow::Borrow;
use std::str::FromStr;

use kreisnetz_api::failure::{ErrorCode, Failure, failure};
use kreisnetz_api::health::CheckId;
use kreisnetz_api::i18n::{Family, Installation, Language, Message, msg};
use kreisnetz_entries::{task, vocabulary};

use super::{command_names, find_command, find_subcommand};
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
    let subcommand = find_subcommand(&args.topic);
    let topic = args.topic.first().map(|topic| match topic.as_str() {
        "alle" | "alles" => "all",
        "glossar" | "begriffe" => "glossary",
        "aufgaben" => "tasks",
        topic => topic,
    });
    let topic = subcommand
        .as_deref()
        .or(topic)
        .or(args.all.then_some("all"));
    print(invocation.process, topic)
}

/// Prints the help for `topic`. Works even if the arguments or settings are invalid.
pub(crate) fn print(process: &mut Process<'_>, topic: Option<&str>) -> Result<u8, Failure> {
    try_drop_root(process);
    let height = style::height(process);
    let mut output = Output::fallback(process);
    let help = Help {
        language: output.language,
        installation: output.installation.clone(),
    };
    let text = help.page(topic, output.widths.stdout, height)?;
    output.text(&text).map(|()| 0)
}

/// Returns the examples of a command, one per line.
pub(crate) fn examples(command: &str) -> Option<Message> {
    Family::CommandExamples.lookup(command)
}

/// Returns the help text for `topic` with commands in their plain form, as the manual needs it.
pub(super) fn help_text(topic: Option<&str>, language: Language) -> Result<String, Failure> {
    Help::plain(language).text(topic, &msg!("help-topic-flags"))
}

/// The help, as one reader sees it.
struct Help {
    language: Language,
    installation: Installation,
}

impl Help {
    fn plain(language: Language) -> Self {
        Self {
            language,
            installation: Installation::default(),
        }
    }

    fn say(&self, message: impl Borrow<Message>) -> String {
        self.language.say_for(&self.installation, message.borrow())
    }

    /// Formats a help page. Omits the global flags if the page is taller than `height`.
    fn page(
        &self,
        topic: Option<&str>,
        width: usize,
        height: Option<usize>,
    ) -> Result<String, Failure> {
        let full = self.text(topic, &msg!("help-topic-flags"))?;
        let wrapped = fit::paragraphs(&full, width);
        if height.is_none_or(|height| wrapped.lines().count() < height) {
            return Ok(wrapped);
        }

        let short = self.text(topic, &msg!("help-global-see"))?;
        Ok(fit::paragraphs(&short, width))
    }

    /// Returns the text for `topic`, or the overview for `None`. A command's ends with `footer`.
    fn text(&self, topic: Option<&str>, footer: &Message) -> Result<String, Failure> {
        let Some(topic) = topic else {
            return Ok(self.say(msg!("help-top")));
        };

        if let Some(page) = Family::SubcommandHelp.lookup(topic) {
            return Ok(format!("{}\n\n{}", self.say(page), self.say(footer)));
        }
        if let Some(command) = find_command(&[topic.to_owned()]) {
            return self
                .command(command, footer)
                .ok_or_else(|| unknown_topic(topic));
        }
        if let Ok(code) = ErrorCode::from_str(topic) {
            return Ok(self.error(code));
        }
        if let Some(check) = CheckId::ALL.iter().find(|check| check.as_str() == topic) {
            let title = self.say(msg!("help-check", check = topic));
            return Ok(format!("{title}\n\n{}", self.say(check.explanation())));
        }

        let message = Family::TopicHelp
            .lookup(topic)
            .ok_or_else(|| unknown_topic(topic))?;
        let text = self.say(message);
        Ok(match topic {
            "tasks" => format!("{text}\n{}", self.tasks()),
            "exit-codes" => format!("{text}\n{}", self.exit_codes()),
            _ => text,
        })
    }

    fn command(&self, name: &str, footer: &Message) -> Option<String> {
        let description = self.say(Family::CommandHelp.lookup(name)?);
        let heading = self.say(msg!("help-examples"));
        let examples = textwrap::indent(&self.say(examples(name)?), "  ");
        let footer = self.say(footer);
        Some(format!(
            "{description}\n\n{heading}\n{examples}\n\n{footer}"
        ))
    }

    fn error(&self, code: ErrorCode) -> String {
        let slug = code.as_str();
        let exit = code.exit();
        let title = self.say(msg!("help-slug", slug, %exit, message = code.message()));

        let mut text = format!("{title}\n\n{}\n", self.say(code.explanation()));
        for hint in self.say(code.hint()).lines() {
            text += &format!("  {}\n", self.say(msg!("failure-hint", text = hint)));
        }
        text
    }

    fn tasks(&self) -> String {
        let tag = self.language.tag();
        let mut text = String::new();
        for (heading, tasks) in task::by_heading(tag) {
            text += &format!("\n{heading}\n");
            for task in tasks {
                text += &format!("  {:<26} {}\n", task.id(), task.term.label(tag));
            }
        }
        text
    }

    fn exit_codes(&self) -> String {
        let mut text = String::new();
        let mut last = None;
        for code in ErrorCode::ALL {
            let exit = if last == Some(code.exit()) {
                String::new()
            } else {
                code.exit().to_string()
            };
            last = Some(code.exit());
            let meaning = self.say(code.message());
            text += &format!("{exit:>5}  {:<22} {meaning}\n", code.as_str());
        }
        text
    }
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
    let failure = failure!("error-not_found-topic", topic);
    match vocabulary::nearest(topic, names) {
        Some(nearest) => failure.hint(msg!("hint-not_found-nearest", nearest)),
        None => failure.hint(msg!("hint-not_found-topic")),
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use std::collections::BTreeSet;

    use super::*;
    use crate::commands::subcommand_topic;

    #[test]
    fn help_messages_are_exactly_those_of_the_commands_and_topics() {
        for (family, names) in [
            (Family::CommandHelp, command_names()),
            (Family::CommandExamples, command_names()),
            (Family::TopicHelp, TOPICS.to_vec()),
            (Family::TopicHeading, TOPICS.to_vec()),
        ] {
            let expected: BTreeSet<_> = names.into_iter().collect();
            let found: BTreeSet<_> = family.names().collect();
            assert_eq!(found, expected, "{family:?}");
        }
    }

    #[test]
    fn documents_every_flag_in_both_languages() {
        let mut grammar = crate::commands::GRAMMAR.clone();
        grammar.build();
        for language in Language::ALL {
            let check = |topic: &str, command: &clap::Command| {
                let text = help_text(Some(topic), language).unwrap();
                let longs = command.get_arguments().filter_map(clap::Arg::get_long);
                let subcommands = command
                    .get_subcommands()
                    .map(|one| one.get_name().to_owned());
                for word in longs.map(|long| format!("--{long}")).chain(subcommands) {
                    assert!(
                        text.contains(&word),
                        "{topic} {word} in {language:?}:\n{text}"
                    );
                }
            };
            for command in grammar.get_subcommands() {
                check(command.get_name(), command);
                for subcommand in command.get_subcommands() {
                    check(&subcommand_topic(command, subcommand), subcommand);
                }
            }
        }
    }

    #[test]
    fn each_subcommand_has_a_page() {
        let mut expected = BTreeSet::new();
        for command in crate::commands::GRAMMAR.get_subcommands() {
            expected.extend(
                command
                    .get_subcommands()
                    .map(|one| subcommand_topic(command, one)),
            );
        }
        let found = Family::SubcommandHelp.names().map(str::to_owned);
        assert_eq!(found.collect::<BTreeSet<_>>(), expected);

        let words = ["satzung", "--lang", "de", "vorschlagen", "--help"].map(str::to_owned);
        assert_eq!(find_subcommand(&words).as_deref(), Some("charter-propose"));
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
                let global = format!("\n\n{}", language.say(msg!("help-topic-flags")));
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
    fn full_help_describes_every_command() {
        for language in Language::ALL {
            let all = help_text(Some("all"), language).unwrap();
            for name in command_names() {
                let describes = |line: &str| {
                    let row = line.trim().split_once("  ");
                    row.is_some_and(|(names, _)| names.split(", ").any(|word| word == name))
                };
                assert!(all.lines().any(describes), "{name} in {language:?}");
            }
        }
    }

    #[test]
    fn every_command_has_examples_that_parse() {
        let word = regex::Regex::new(r#"'([^']*)'|"([^"]*)"|(\S+)"#).unwrap();
        for language in Language::ALL {
            for name in command_names() {
                for line in language.say(examples(name).unwrap()).lines() {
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
        let help = Help::plain(Language::German);
        let page = |height| help.page(Some("adopt"), 80, Some(height)).unwrap();
        assert!(!page(24).contains("--no-input"), "{}", page(24));
        assert!(page(60).contains("--no-input"));
    }

    #[test]
    fn error_for_unknown_topic_suggests_a_similar_one() {
        let failure = help_text(Some("admision"), Language::English).unwrap_err();
        assert_eq!(
            (failure.code(), failure.hints().to_vec()),
            (
                ErrorCode::NotFound,
                vec![msg!("hint-not_found-nearest", nearest = "admission")]
            )
        );
    }
}
