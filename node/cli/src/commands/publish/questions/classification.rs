//! Asks for the type and the task of an entry.

use kreisnetz_api::choice;
use kreisnetz_api::failure::{Failure, failure};
use kreisnetz_api::i18n::msg;
use kreisnetz_authoring::share::Share;
use kreisnetz_authoring::share::document::{TYPES, type_named_in};
use kreisnetz_authoring::share::fields::AssetFields;
use kreisnetz_entries::schema::FieldName;
use kreisnetz_entries::task::{self, Task};
use kreisnetz_entries::text::slugify;
use kreisnetz_entries::vocabulary::{ASSET_TYPE, AssetType};
use kreisnetz_query::suggest_task;

use super::Subject;
use crate::prompts::Choice;
use crate::session::Session;

/// Maximum number of tasks that are offered for some words.
const TASKS_MAX: usize = 5;
/// Shorter words occur in the words of too many tasks.
const WORD_CHARS_MIN: usize = 4;

pub(super) fn ask(
    session: &mut Session<'_>,
    subject: &Subject<'_>,
    fields: &mut AssetFields,
) -> Result<(), Failure> {
    let title = fields.text(FieldName::Title).unwrap_or_default().to_owned();
    let guessed = &subject.found.guessed;
    let mut guessed_type = guessed.asset_type();
    let mut guessed_task = guessed.main_task();
    // A title that the author has typed says more than the name of the file.
    if guessed.text(FieldName::Title) != Some(&title) && !guessed.is_software() {
        if type_named_in(&title).is_some() {
            guessed_type = None;
        }
        if task_named_in(&title).is_some() {
            guessed_task = None;
        }
    }

    if fields.asset_type().is_none() {
        let asset_type = ask_type(session, subject.share, &title, guessed_type)?;
        fields.set_type(asset_type);
    }
    if fields.main_task().is_none() {
        let summary = fields.text(FieldName::Summary).unwrap_or_default();
        let task = ask_task(session, &title, summary, guessed_task)?;
        fields.set_main_task(&task);
    }
    Ok(())
}

/// Asks for both again, with the present values as the defaults.
pub(super) fn ask_again(
    session: &mut Session<'_>,
    subject: &Subject<'_>,
    fields: &mut AssetFields,
) -> Result<(), Failure> {
    let title = fields.text(FieldName::Title).unwrap_or_default();
    let summary = fields.text(FieldName::Summary).unwrap_or_default();
    let asset_type = ask_type(session, subject.share, title, fields.asset_type())?;
    let task = ask_task(session, title, summary, fields.main_task())?;
    fields.set_type(asset_type);
    fields.set_main_task(&task);
    Ok(())
}

/// Parses the value or a label of a type.
pub(super) fn parse_type(name: &str) -> Result<AssetType, Failure> {
    let value = choice::term("--type", name, &ASSET_TYPE)?;
    AssetType::from_value(value).ok_or_else(|| Failure::internal(format!("no type {value}")))
}

fn ask_type(
    session: &mut Session<'_>,
    share: &Share,
    title: &str,
    guess: Option<AssetType>,
) -> Result<AssetType, Failure> {
    let suggested = type_named_in(title).unwrap_or(AssetType::Document);
    let default = guess.unwrap_or(suggested);
    // Nobody would check what a name suggests, so a script gets the general type.
    if !session.is_interactive() && default != AssetType::Software {
        return Ok(AssetType::Document);
    }

    let language = session.screen.language.tag();
    if share.is_checkout() && session.is_interactive() {
        let named = |name: &str| match name {
            "" => Ok(default),
            name => parse_type(name),
        };
        let question = msg!("document-type-line", default = default.label(language));
        let answer = session.prompt_checked(question, |answer| named(answer).map(drop))?;
        return named(&answer);
    }

    let offered = TYPES.iter().map(|(asset_type, _)| *asset_type);
    let choices = std::iter::once(default)
        .chain(offered)
        .map(|asset_type| Choice::new(asset_type.value(), asset_type.label(language)));
    let value = session.choose(msg!("document-type"), choices.collect(), |name| {
        Ok(vec![Choice::new(parse_type(name)?.value(), name)])
    })?;
    parse_type(&value)
}

fn ask_task(
    session: &mut Session<'_>,
    title: &str,
    summary: &str,
    guess: Option<&str>,
) -> Result<String, Failure> {
    // Nobody would check the guess, and a wrong task shows the entry to the wrong people.
    if !session.is_interactive() {
        return Ok(task::OTHER.to_owned());
    }

    let language = session.screen.language.tag();
    let choice = |id: &str| Choice::new(id, task::label(id, language));

    let mut choices: Vec<Choice> = guess.into_iter().map(choice).collect();
    let named = [title, summary].into_iter().filter_map(task_named_in);
    choices.extend(named.map(|task| choice(task.id())));
    // What only begins like a word of the title is offered, but is never the default.
    choices.push(choice(task::OTHER));
    choices.extend(tasks_for(title).iter().map(|task| choice(task.id())));

    session.choose(msg!("document-task"), choices, |words| {
        // Even a single match is shown in a list, so that the user sees what was understood.
        let mut choices: Vec<Choice> = tasks_for(words)
            .iter()
            .map(|task| choice(task.id()))
            .collect();
        if choices.is_empty() {
            return Err(failure!("error-not_found-task_words", %words)
                .hint(msg!("hint-not_found-task_words")));
        }
        choices.push(choice(task::OTHER));
        Ok(choices)
    })
}

fn task_named_in(text: &str) -> Option<&'static Task> {
    task::by_label(text).or_else(|| suggest_task(text))
}

/// Returns the tasks that `text` may be about, the most likely first.
fn tasks_for(text: &str) -> Vec<&'static Task> {
    let slug = slugify(text);
    let words: Vec<&str> = slug
        .split('-')
        .filter(|word| word.len() >= WORD_CHARS_MIN)
        .collect();
    let starts_with_a_word = |name: &str| {
        let name = slugify(name);
        words.iter().any(|word| name.starts_with(word))
    };

    let mut tasks: Vec<_> = task_named_in(text).into_iter().collect();
    for task in task::all() {
        let mut names = task.words().chain(task.term.words());
        if !tasks.contains(&task) && names.any(starts_with_a_word) {
            tasks.push(task);
        }
    }
    tasks.truncate(TASKS_MAX);
    tasks
}
