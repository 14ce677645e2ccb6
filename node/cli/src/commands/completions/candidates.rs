//! Finds the words that can follow a partial command line.

use clap::{Arg, Command, FromArgMatches};
use kreisnetz_api::facets::Facet;
use kreisnetz_api::failure::Failure;
use kreisnetz_api::i18n::Language;
use kreisnetz_api::{LeavesRequest, OverviewRequest};
use kreisnetz_catalog::Leaf;
use kreisnetz_entries::county;
use kreisnetz_entries::reference::Reference;
use kreisnetz_entries::schema::{self, Listing};
use kreisnetz_entries::text::slugify;

use crate::args::Global;
use crate::commands::list::VIEWS;
use crate::commands::{GRAMMAR, command_names, flag_with_value, help, parse};
use crate::connect::open;
use crate::invocation::{Invocation, block_on};
use crate::process::Process;
use crate::session::Session;
use crate::style;

/// Timeout for queries to the node.
const TIMEOUT: &str = "2s";

/// The kinds of completion candidates that come from the node's data.
#[derive(Clone, Copy)]
enum Stored {
    References,
    Members,
    Own,
}

/// The place in the grammar that a partial command line has reached.
struct Position<'a> {
    /// The innermost subcommand.
    command: &'a Command,
    /// Name of the top-level command. Empty if there is none yet.
    name: &'a str,
    /// The flag that still needs its value.
    open_flag: Option<&'a Arg>,
    /// Number of positional arguments so far.
    arguments: usize,
}

impl<'a> Position<'a> {
    fn after(grammar: &'a Command, words: &[String]) -> Self {
        let mut position = Self {
            command: grammar,
            name: "",
            open_flag: None,
            arguments: 0,
        };
        for word in words {
            position.advance(word);
        }
        position
    }

    fn advance(&mut self, word: &str) {
        let command = self.command;
        if self.open_flag.is_some() {
            // This word is the flag's value.
            self.open_flag = None;
        } else if word.starts_with('-') {
            self.open_flag = flag_with_value(command, word);
        } else if let Some(subcommand) = command.find_subcommand(slugify(word)) {
            self.command = subcommand;
            if self.name.is_empty() {
                self.name = subcommand.get_name();
            }
        } else {
            self.arguments += 1;
        }
    }
}

/// Returns the sorted shell completions for the last command-line argument.
pub(super) fn find(process: &mut Process<'_>) -> Vec<String> {
    // bash passes `--flag=value` as three words.
    let mut words: Vec<String> = process.args.iter().skip(1).cloned().collect();
    let current = words.pop().filter(|word| word != "=").unwrap_or_default();
    words.retain(|word| word != "=");
    process.args = words.clone();

    // Only the part after `--flag=` or after the last comma is completed.
    let mut after_flag = 0;
    if let Some((flag, _)) = current.split_once('=')
        && flag.starts_with("--")
    {
        words.push(flag.to_owned());
        after_flag = flag.len() + 1;
    }
    let after_comma = current.rfind(',').map_or(0, |comma| comma + 1);
    let (kept, typed) = current.split_at(after_flag.max(after_comma));

    let mut found = candidates(process, &words, typed);
    found.retain(|word| word.starts_with(typed));
    found.sort();
    found.dedup();
    found.iter().map(|word| format!("{kept}{word}")).collect()
}

fn candidates(process: &mut Process<'_>, words: &[String], typed: &str) -> Vec<String> {
    let mut grammar = GRAMMAR.clone();
    grammar.build();
    let Position {
        command,
        name,
        open_flag,
        arguments,
    } = Position::after(&grammar, words);

    if let Some(flag) = open_flag {
        return values(process, name, flag, typed);
    }
    if typed.starts_with('-') {
        let longs = command.get_arguments().filter_map(Arg::get_long);
        return longs.map(|long| format!("--{long}")).collect();
    }
    if command.has_subcommands() {
        return subcommands(command, style::fallback_language(process), typed);
    }

    let repeats = |arg: &&Arg| matches!(arg.get_action(), clap::ArgAction::Append);
    let argument = command
        .get_positionals()
        .nth(arguments)
        .or_else(|| command.get_positionals().find(repeats));
    argument.map_or_else(Vec::new, |argument| values(process, name, argument, typed))
}

/// Returns the subcommand names to offer as completions. Falls back to aliases if no name matches
/// `typed`.
fn subcommands(command: &Command, language: Language, typed: &str) -> Vec<String> {
    let mut names: Vec<String> = command
        .get_subcommands()
        .map(|sub| sub.get_name().to_owned())
        .collect();
    if !names.iter().any(|name| name.starts_with(typed)) {
        let aliases = command.get_subcommands().flat_map(Command::get_all_aliases);
        let mut aliases: Vec<String> = aliases.map(str::to_owned).collect();
        aliases.retain(|alias| alias.starts_with(typed));
        if !aliases.is_empty() {
            return aliases;
        }
    }

    if command.get_name() == GRAMMAR.get_name() {
        names.extend(
            command_names()
                .iter()
                .map(|name| language.command_name(name)),
        );
    }
    names
}

fn values(process: &mut Process<'_>, command: &str, arg: &Arg, typed: &str) -> Vec<String> {
    let placeholder = arg
        .get_value_names()
        .and_then(<[_]>::first)
        .map_or("", |name| name.as_str());

    match (command, arg.get_id().as_str(), placeholder) {
        ("help", "topic", _) => owned([command_names(), help::TOPICS.to_vec()].concat()),
        ("list", "words", _) => list_words(process, typed),
        ("init", "county", _) => owned(county::all().iter().map(county::County::slug).collect()),
        (_, "topic", _) => topics(),
        (_, "kind", _) => kinds(),
        (_, _, "REF") => stored(process, Stored::References, typed),
        (_, "publisher" | "adopted_by", _) | (_, _, "COUNTY") => {
            stored(process, Stored::Members, typed)
        }
        ("edit" | "withdraw" | "recall", _, "SLUG") => stored(process, Stored::Own, typed),
        _ => arg
            .get_possible_values()
            .iter()
            .map(|value| value.get_name().to_owned())
            .collect(),
    }
}

/// Returns the views of `list`. Once something is typed, also returns its filters.
fn list_words(process: &mut Process<'_>, typed: &str) -> Vec<String> {
    let is_german = style::fallback_language(process) == Language::German;
    let column = if is_german { 1 } else { 0 };
    let mut found = owned(VIEWS.iter().map(|(_, names)| names[column]).collect());
    if !typed.is_empty() {
        found.extend(topics());
        found.extend(kinds());
        found.extend(stored(process, Stored::Members, typed));
    }
    found
}

fn topics() -> Vec<String> {
    let names = Facet::by_name("topic").map(Facet::values);
    owned(names.unwrap_or_default())
}

fn kinds() -> Vec<String> {
    owned(schema::names(|schema| schema.listing != Listing::Hidden))
}

fn owned(words: Vec<&str>) -> Vec<String> {
    words.into_iter().map(str::to_owned).collect()
}

/// Reads completion candidates from the node's data. Returns an empty list on error.
fn stored(process: &mut Process<'_>, what: Stored, typed: &str) -> Vec<String> {
    let Some(global) = query_flags(process) else {
        return Vec::new();
    };

    let mut invocation = Invocation { process, global };
    let mut found = Vec::new();
    // Unlike `drop_root`, this never changes the home's ownership.
    if invocation.home().become_owner().is_ok() {
        let _ = invocation.with_session(|session| {
            block_on(async {
                found = read(session, what, typed).await?;
                Ok(0)
            })
        });
    }
    found
}

/// Returns the global flags for querying the node that the partial command line names.
fn query_flags(process: &Process<'_>) -> Option<Global> {
    // The grammar requires some command.
    let mut flags = vec!["version".to_owned(), format!("--timeout={TIMEOUT}")];
    // The shell does not expand words for completion.
    if let Some(home) = style::flag_value("--home", process) {
        flags.push(match home.strip_prefix("~/").zip(process.env_var("HOME")) {
            Some((rest, user)) => format!("--home={user}/{rest}"),
            None => format!("--home={home}"),
        });
    }
    let matches = parse(&flags).ok()?;
    Global::from_arg_matches(&matches).ok()
}

async fn read(session: &Session<'_>, what: Stored, typed: &str) -> Result<Vec<String>, Failure> {
    let suffix = match (what, Reference::split(typed).publisher) {
        (Stored::Own, _) => {
            let own = entries(session, "self").await?.into_iter();
            return Ok(own
                .map(|reference| Reference::split(&reference).slug.to_owned())
                .collect());
        }
        (Stored::References, Some(county)) => return entries(session, county).await,
        (Stored::References, None) => "/",
        (Stored::Members, _) => "",
    };

    let overview = open(session)
        .await?
        .call(&OverviewRequest::default())
        .await?;
    let members = overview.data.members.iter();
    Ok(members
        .map(|member| format!("{}{suffix}", member.slug))
        .collect())
}

/// Returns references to all entries of a publisher.
async fn entries(session: &Session<'_>, county: &str) -> Result<Vec<String>, Failure> {
    let request = LeavesRequest {
        county: county.to_owned(),
    };
    let bytes = open(session).await?.call(&request).await?.0;
    let leaves: Vec<Leaf> =
        kreisnetz_cbor::decode(&bytes, bytes.len()).map_err(Failure::internal)?;

    let is_listed = |leaf: &&Leaf| {
        leaf.entry().is_some()
            && schema::by_name(leaf.kind()).is_none_or(|schema| schema.listing != Listing::Hidden)
    };
    let listed = leaves.iter().filter(is_listed);
    Ok(listed
        .map(|leaf| format!("{county}/{}", leaf.slug()))
        .collect())
}
