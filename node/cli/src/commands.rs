//! One module per command, with its arguments, confirmation, execution and text output.
//!
//! To add a command, copy a small module such as `adoptions` (reading) or `withdraw` (writing), list
//! it in `COMMANDS`, and describe it in `help.ftl` under `node/api/locales`. Tests check that the
//! help covers every command and flag in both languages.
//!
//! Aliases are lowercase and spell umlauts as `ae`, `oe` and `ue`; see `parse`.

mod acknowledge;
mod adopt;
pub mod adoptions;
mod backup;
mod charter;
pub mod compare;
pub(crate) mod completions;
mod config;
mod connect;
mod doctor;
mod download;
mod edit;
mod export;
mod first_step;
pub(crate) mod help;
mod import;
pub mod inbox;
mod init;
mod invite;
mod leave;
pub(crate) mod list;
mod man;
mod peers;
mod pending;
mod publish;
mod recall;
mod recover;
mod resolve;
mod run;
pub mod search;
pub mod show;
pub(crate) mod status;
mod sync;
#[cfg(test)]
pub(crate) mod tests;
mod trust;
mod undo;
mod update;
mod version;
mod vouch;
mod web;
mod withdraw;

use std::sync::LazyLock;

use clap::error::ContextKind;
use clap::{ArgMatches, Parser};
use kreisnetz_api::failure::Failure;
use kreisnetz_entries::text::slugify;

use crate::args::Global;
use crate::invocation::Invocation;
use crate::process::Process;
use crate::session::Session;

static COMMANDS: LazyLock<Vec<Command>> = LazyLock::new(|| {
    vec![
        Command::custom(connect::main),
        Command::new(sync::run),
        Command::new(invite::run),
        Command::custom(init::main),
        Command::custom(run::main),
        Command::custom(status::main),
        Command::custom(doctor::main),
        Command::new(publish::run),
        Command::new(withdraw::run),
        Command::new(recall::run),
        Command::new(resolve::run),
        Command::new(acknowledge::run),
        Command::new(edit::new),
        Command::new(edit::edit),
        Command::new(undo::run),
        Command::new(list::run),
        Command::new(search::run),
        Command::new(show::run),
        Command::new(download::run),
        Command::new(adopt::run),
        Command::new(update::run),
        Command::new(adoptions::run),
        Command::new(compare::run),
        Command::new(inbox::run),
        Command::custom(charter::main),
        Command::new(vouch::run),
        Command::new(pending::run),
        Command::new(trust::run),
        Command::custom(recover::main),
        Command::custom(leave::main),
        Command::new(peers::run),
        Command::new(export::run),
        Command::new(import::run),
        Command::custom(backup::main),
        Command::custom(config::main),
        Command::custom(|invocation, args| invocation.serve(web::run, args)),
        Command::custom(version::main),
        Command::custom(completions::main),
        Command::custom(man::main),
        Command::custom(help::main),
    ]
});

/// The command-line grammar. Flags may come before or after the command.
pub(crate) static GRAMMAR: LazyLock<clap::Command> = LazyLock::new(grammar);

type Handler = dyn Fn(Invocation<'_, '_>, &ArgMatches) -> Result<u8, Failure> + Send + Sync;

struct Command {
    grammar: fn() -> clap::Command,
    handler: Box<Handler>,
}

impl Command {
    /// Creates a command that runs with loaded settings and without root privileges.
    fn new<A: Parser>(
        run: impl AsyncFn(&mut Session<'_>, A) -> Result<u8, Failure> + Send + Sync + 'static,
    ) -> Self {
        Self::custom(move |invocation, args| invocation.run(&run, args))
    }

    /// Creates a command whose `main` must load the settings and drop root privileges itself.
    fn custom<A: Parser>(
        main: impl Fn(Invocation<'_, '_>, A) -> Result<u8, Failure> + Send + Sync + 'static,
    ) -> Self {
        Self {
            grammar: A::command,
            handler: Box::new(move |invocation, matches| {
                main(
                    invocation,
                    A::from_arg_matches(matches).map_err(Failure::internal)?,
                )
            }),
        }
    }
}

fn grammar() -> clap::Command {
    <Global as clap::Args>::augment_args(clap::Command::new("kreisnetz"))
        .subcommands(COMMANDS.iter().map(|command| (command.grammar)()))
        .subcommand_required(true)
        .arg_required_else_help(true)
        .disable_help_flag(true)
        .disable_help_subcommand(true)
        .disable_version_flag(true)
}

/// Parses the arguments, excluding the program name. Command names may contain capitals and
/// umlauts.
pub(crate) fn parse(words: &[String]) -> Result<ArgMatches, clap::Error> {
    let program = std::iter::once("kreisnetz");
    let result = GRAMMAR
        .clone()
        .try_get_matches_from(program.chain(words.iter().map(String::as_str)));
    result.or_else(|error| {
        let unknown = error
            .get(ContextKind::InvalidSubcommand)
            .map(ToString::to_string);
        let index = words
            .iter()
            .position(|word| Some(word) == unknown.as_ref() && slugify(word) != *word);
        let Some(index) = index else {
            return Err(error);
        };

        let mut words = words.to_vec();
        words[index] = slugify(&words[index]);
        parse(&words)
    })
}

/// Runs the command in `matches` and returns its exit code.
pub(crate) fn dispatch(process: &mut Process<'_>, matches: &ArgMatches) -> Result<u8, Failure> {
    let (command, arguments) = command_names()
        .into_iter()
        .zip(COMMANDS.iter())
        .find_map(|(name, command)| Some((command, matches.subcommand_matches(name)?)))
        .ok_or_else(|| Failure::internal("no command was parsed"))?;
    let invocation = Invocation {
        process,
        global: <Global as clap::FromArgMatches>::from_arg_matches(matches)
            .map_err(Failure::internal)?,
    };
    (command.handler)(invocation, arguments)
}

/// Returns the English name of the command in `words`.
pub(crate) fn find_command(words: &[String]) -> Option<&'static str> {
    let word = &words[*positionals(words).first()?];
    GRAMMAR
        .find_subcommand(slugify(word))
        .map(clap::Command::get_name)
}

/// Returns the help topic of the subcommand in `words`.
pub(crate) fn find_subcommand(words: &[String]) -> Option<String> {
    let [first, second, ..] = positionals(words)[..] else {
        return None;
    };
    let command = GRAMMAR.find_subcommand(slugify(&words[first]))?;
    let subcommand = command.find_subcommand(slugify(&words[second]))?;
    Some(subcommand_topic(command, subcommand))
}

fn subcommand_topic(command: &clap::Command, subcommand: &clap::Command) -> String {
    format!("{}-{}", command.get_name(), subcommand.get_name())
}

/// Returns the indices of the positional arguments before `--`.
pub(crate) fn positionals(words: &[String]) -> Vec<usize> {
    let mut found = Vec::new();
    let mut command = None;
    let mut words = words.iter().take_while(|word| *word != "--").enumerate();
    while let Some((index, word)) = words.next() {
        if !word.starts_with('-') {
            if found.is_empty() {
                command = GRAMMAR.find_subcommand(slugify(word));
            }
            found.push(index);
        } else if command
            .into_iter()
            .chain([&*GRAMMAR])
            .any(|command| flag_with_value(command, word).is_some())
        {
            words.next();
        }
    }
    found
}

/// Returns the flag that `word` names, if that flag takes a value.
fn flag_with_value<'a>(command: &'a clap::Command, word: &str) -> Option<&'a clap::Arg> {
    command.get_arguments().find(|flag| {
        let aliases = flag.get_all_aliases().unwrap_or_default();
        let mut longs = flag.get_long().into_iter().chain(aliases);
        let is_named = longs.any(|long| word.strip_prefix("--") == Some(long))
            || flag
                .get_short()
                .is_some_and(|short| word == format!("-{short}"));
        is_named && flag.get_action().takes_values()
    })
}

fn command_names() -> Vec<&'static str> {
    GRAMMAR
        .get_subcommands()
        .map(clap::Command::get_name)
        .collect()
}
