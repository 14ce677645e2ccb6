//! `man`: generates man(7) pages from the grammar and the help texts.

use std::path::{Path, PathBuf};

use kreisnetz_api::endpoint::VERSION;
use kreisnetz_api::failure::Failure;
use kreisnetz_api::i18n::{Family, Language, msg};
use kreisnetz_home::{PLAIN_MODE, create_folder, replace};

use super::{GRAMMAR, command_names, help, subcommand_topic};
use crate::invocation::Invocation;

#[derive(clap::Parser, Debug)]
#[command(name = "man")]
pub(super) struct ManArgs {
    #[arg(long, value_name = "DIR")]
    to: Option<PathBuf>,
}

pub(super) fn main(mut invocation: Invocation<'_, '_>, args: ManArgs) -> Result<u8, Failure> {
    let dry_run = invocation.global.dry_run;
    let mut output = invocation.output();
    match args.to {
        Some(_) if dry_run => {}
        Some(folder) => write(&folder, output.language)?,
        None => output.text(&overview(output.language)?)?,
    }
    Ok(0)
}

/// Returns the main man page, kreisnetz(1).
fn overview(language: Language) -> Result<String, Failure> {
    let mut page = title("kreisnetz", &language.say(msg!("man-summary")), language);
    page += &section(
        &language.say(msg!("man-description")),
        &help::help_text(None, language)?,
    );
    for topic in help::TOPICS {
        let heading = Family::TopicHeading
            .lookup(topic)
            .ok_or_else(|| Failure::internal(format!("the topic {topic} has no heading")))?;
        page += &section(
            &language.say(heading),
            &help::help_text(Some(topic), language)?,
        );
    }
    page += &section(
        &language.say(msg!("man-files")),
        &language.say(msg!("man-files-list")),
    );
    let others: Vec<_> = command_names()
        .iter()
        .map(|command| format!("kreisnetz-{command}(1)"))
        .collect();
    Ok(page + &section(&language.say(msg!("man-see")), &others.join(",\n")))
}

/// Returns all pages with their file names.
fn pages(language: Language) -> Result<Vec<(String, String)>, Failure> {
    let mut pages = vec![("kreisnetz.1".to_owned(), overview(language)?)];
    let mut grammar = GRAMMAR.clone();
    grammar.build();
    for command in grammar.get_subcommands_mut() {
        let name = format!("kreisnetz-{}", command.get_name());
        let mut text = help::help_text(Some(command.get_name()), language)?;
        for subcommand in command.get_subcommands() {
            let page = Family::SubcommandHelp.lookup(&subcommand_topic(command, subcommand));
            text.extend(page.map(|page| format!("\n\n{}", language.say(page))));
        }
        let page = [
            title(&name, &summary(&text), language),
            section(&language.say(msg!("man-synopsis")), &synopsis(command)),
            section(&language.say(msg!("man-description")), &text),
            section(&language.say(msg!("man-see")), "kreisnetz(1)"),
        ];
        pages.push((format!("{name}.1"), page.concat()));
    }
    Ok(pages)
}

/// Writes all man pages into `folder`, overwriting existing ones.
fn write(folder: &Path, language: Language) -> Result<(), Failure> {
    create_folder(folder, 0o755)?;
    pages(language)?
        .iter()
        .try_for_each(|(name, page)| replace(&folder.join(name), PLAIN_MODE, page.as_bytes()))
}

/// Returns the first sentence of a command's help text.
fn summary(text: &str) -> String {
    let text = text.split_once(": ").map_or(text, |(_, rest)| rest);
    let lines: Vec<_> = text
        .lines()
        .take_while(|line| !line.is_empty() && !line.starts_with("kreisnetz "))
        .collect();
    let paragraph = lines.join(" ");
    paragraph.split(". ").next().unwrap_or_default().to_owned()
}

fn synopsis(command: &mut clap::Command) -> String {
    let usage = command.render_usage().to_string();
    let mut forms = vec![usage.trim_start_matches("Usage: ").to_owned()];
    forms.extend(command.get_subcommands_mut().map(synopsis));
    forms.join("\n\n")
}

/// Formats the page header. Omits the date to keep the output reproducible.
fn title(name: &str, summary: &str, language: Language) -> String {
    format!(
        ".\\\" -*- coding: UTF-8 -*-\n.TH {} 1 \"\" \"kreisnetz {VERSION}\"\n.nh\n.ad l\n.SH {}\n{name} \\- {}\n",
        name.to_uppercase(),
        language.say(msg!("man-name")),
        escape_roff(summary)
    )
}

/// Formats a section of a man page.
fn section(heading: &str, text: &str) -> String {
    let paragraphs: Vec<_> = text
        .split("\n\n")
        .map(|paragraph| {
            let lines: String = paragraph
                .lines()
                .map(|line| escape_roff(line) + "\n")
                .collect();
            if paragraph.contains("  ") || paragraph.contains("\nkreisnetz ") {
                format!(".nf\n{lines}.fi\n")
            } else {
                lines
            }
        })
        .collect();
    // The help is laid out for 80 columns, so reduce the default indentation.
    format!(".SH {heading}\n.RS -5\n{}.RE\n", paragraphs.join(".PP\n"))
}

/// Escapes a line so that roff prints it literally.
fn escape_roff(line: &str) -> String {
    let guard = if line.starts_with('.') { "\\&" } else { "" };
    let line = line
        .replace('\\', "\\e")
        .replace('-', "\\-")
        .replace('\'', "\\(aq")
        .replace('`', "\\(ga");
    format!("{guard}{line}")
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;

    #[test]
    fn every_command_has_man_page() {
        for language in Language::ALL {
            let pages: std::collections::BTreeMap<_, _> =
                pages(language).unwrap().into_iter().collect();
            assert_eq!(pages.len(), command_names().len() + 1);
            assert!(!pages["kreisnetz.1"].contains(".SH man-"));
            let config = &pages["kreisnetz-config.1"];
            assert!(config.contains("\nkreisnetz config set [OPTIONS] <KEY> <VALUE>\n"));
            assert!(config.contains(r"\-\-origin"));
        }
    }

    #[test]
    fn escapes_roff_syntax() {
        assert_eq!(escape_roff(r".csv 'a' \"), r"\&.csv \(aqa\(aq \e");
    }
}
