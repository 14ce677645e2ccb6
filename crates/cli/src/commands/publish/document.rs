//! The four questions that `publish` asks about a document.

use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::i18n::args;
use kreisnetz_api::{DraftRequest, DraftText, choice, terminal};
use kreisnetz_authoring::document::{Description, Document};
use kreisnetz_entries::schema::licence;
use kreisnetz_entries::task::{self, Task};
use kreisnetz_entries::text::slugify;
use kreisnetz_entries::vocabulary::{ASSET_TYPE, AssetType};
use kreisnetz_query::suggest_task;
use toml::Table;

use crate::client::Client;
use crate::prompts::{Choice, missing};
use crate::session::Session;

/// The types that are offered, each with the words of a title that suggest it.
const TYPES: [(AssetType, &[&str]); 6] = [
    (AssetType::Guide, &["leitfaden", "anleitung", "handbuch"]),
    (AssetType::Strategy, &["strategie"]),
    (AssetType::Contract, &["vertrag", "vereinbarung"]),
    (AssetType::Template, &["vorlage", "muster", "checkliste"]),
    (AssetType::TrainingMaterial, &["schulung"]),
    (AssetType::ProcessModel, &["prozessmodell"]),
];
/// The licences that are offered, each with the key of its explanation. The first is the default.
const LICENCES: [(&str, &str); 4] = [
    ("CC-BY-4.0", "edit-licence-documents"),
    ("CC-BY-SA-4.0", "edit-licence-share-alike"),
    ("CC0-1.0", "edit-licence-free"),
    (NO_LICENCE, "edit-licence-none"),
];
const NO_LICENCE: &str = "none";
/// The task that fits everything.
const OTHER_TASK: &str = "sonstiges";
/// Maximum number of tasks that are offered for some words.
const TASKS_MAX: usize = 5;
/// Shorter words occur in the words of too many tasks.
const WORD_CHARS_MIN: usize = 4;

/// The answers that were given in advance.
#[derive(clap::Args, Debug, Default, PartialEq)]
pub(super) struct Answers {
    #[arg(long, alias = "titel", value_name = "WORDS")]
    title: Option<String>,
    #[arg(long = "type", alias = "art", value_name = "TYPE")]
    asset_type: Option<String>,
    #[arg(long, alias = "aufgabe", value_name = "TASK")]
    task: Option<String>,
    #[arg(long, aliases = ["license", "lizenz"], value_name = "SPDX")]
    licence: Option<String>,
}

impl Answers {
    /// Fails if these answers cannot apply to `count` documents.
    pub(super) fn check_count(&self, count: usize) -> Result<(), Failure> {
        let is_unused = count == 0 && *self != Self::default();
        let is_title_shared = count > 1 && self.title.is_some();
        if is_unused || is_title_shared {
            return Err(Failure::new(ErrorCode::Usage).detail("document_flags"));
        }
        Ok(())
    }
}

/// Asks for what `answers` lacks, and returns the draft that shares `document`.
///
/// Without a terminal the defaults apply, except that no licence is granted by default.
pub(super) async fn describe(
    session: &mut Session<'_>,
    client: &Client,
    document: &Document,
    answers: &Answers,
) -> Result<DraftText, Failure> {
    let title = match &answers.title {
        Some(title) => title.clone(),
        None => ask_title(session, client, document).await?,
    };

    // The answers for an earlier version are the defaults.
    let earlier = find_shared(client, &title).await?;
    let published = fields(earlier.as_ref());

    let asset_type = match &answers.asset_type {
        Some(name) => parse_type(name)?.to_owned(),
        None => ask_type(session, &title, text(&published, "type"))?,
    };
    let task = match &answers.task {
        Some(name) => choice::task("--task", name)?.id().to_owned(),
        None => ask_task(session, &title, text(&published, "tasks"))?,
    };
    let licence = match &answers.licence {
        Some(name) => parse_licence(name)?,
        None if earlier.is_some() => {
            ask_licence(session, text(&published, "licence").unwrap_or(NO_LICENCE))?
        }
        None if session.is_interactive() => ask_licence(session, LICENCES[0].0)?,
        None => return Err(missing("--licence").hint("licence")),
    };

    let description = Description {
        title,
        asset_type,
        task,
        licence: (licence != NO_LICENCE).then_some(licence),
    };
    Ok(document.draft(&description, earlier))
}

async fn ask_title(
    session: &mut Session<'_>,
    client: &Client,
    document: &Document,
) -> Result<String, Failure> {
    let earlier = find_shared(client, document.name()).await?;
    let published = fields(earlier.as_ref());
    let name = args!["name" => terminal::line(document.name())];
    let default = match text(&published, "title") {
        Some(title) => {
            session.explain("document-again", &name);
            title.to_owned()
        }
        None => document.suggested_title(),
    };
    if !session.is_interactive() {
        return Ok(default);
    }

    if earlier.is_none() {
        session.explain("document-new", &name);
    }
    let question = args!["default" => terminal::line(&default)];
    let answer = session.prompt_with("document-title", &question)?;
    Ok(if answer.is_empty() { default } else { answer })
}

fn ask_type(
    session: &mut Session<'_>,
    title: &str,
    published: Option<&str>,
) -> Result<String, Failure> {
    let title = title.to_lowercase();
    let suggested = TYPES
        .iter()
        .find(|(_, words)| words.iter().any(|word| title.contains(word)))
        .map_or(AssetType::Guide, |(asset_type, _)| *asset_type);
    let default = published
        .and_then(AssetType::from_value)
        .unwrap_or(suggested);

    let language = session.screen.language.tag();
    let offered = TYPES.iter().map(|(asset_type, _)| *asset_type);
    let choices = std::iter::once(default)
        .chain(offered)
        .map(|asset_type| Choice::new(asset_type.value(), asset_type.label(language)));
    session.choose("document-type", choices.collect(), |name| {
        Ok(vec![Choice::new(parse_type(name)?, name)])
    })
}

fn parse_type(name: &str) -> Result<&'static str, Failure> {
    let value = choice::term("--type", name, &ASSET_TYPE)?;
    if value == AssetType::Software.value() {
        return Err(Failure::new(ErrorCode::Usage).detail("document_software"));
    }
    Ok(value)
}

fn ask_task(
    session: &mut Session<'_>,
    title: &str,
    published: Option<&str>,
) -> Result<String, Failure> {
    let language = session.screen.language.tag();
    let choice = |id: &str| Choice::new(id, task::label(id, language));

    let mut choices: Vec<Choice> = published.into_iter().map(choice).collect();
    choices.extend(tasks_for(title).iter().map(|task| choice(task.id())));
    choices.push(choice(OTHER_TASK));

    session.choose("document-task", choices, |words| {
        // Even a single match is shown in a list, so that the user sees what was understood.
        let mut choices: Vec<Choice> = tasks_for(words)
            .iter()
            .map(|task| choice(task.id()))
            .collect();
        if choices.is_empty() {
            return Err(Failure::new(ErrorCode::NotFound)
                .detail("task_words")
                .with("words", words));
        }
        choices.push(choice(OTHER_TASK));
        Ok(choices)
    })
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

    let best = task::by_label(text).or_else(|| suggest_task(text));
    let mut tasks: Vec<_> = best.into_iter().collect();
    for task in task::all() {
        let mut names = task.words().chain(task.term.words());
        if !tasks.contains(&task) && names.any(starts_with_a_word) {
            tasks.push(task);
        }
    }
    tasks.truncate(TASKS_MAX);
    tasks
}

fn ask_licence(session: &mut Session<'_>, default: &str) -> Result<String, Failure> {
    let language = session.screen.language;
    let choice = |value: &str| match LICENCES.iter().find(|(offered, _)| *offered == value) {
        Some((_, key)) => Choice::new(value, &language.text(key, &args!["value" => value])),
        None => Choice::new(value, value),
    };

    let offered = LICENCES.iter().map(|(value, _)| *value);
    let choices = std::iter::once(default).chain(offered).map(choice);
    session.choose("document-licence", choices.collect(), |name| {
        Ok(vec![choice(&parse_licence(name)?)])
    })
}

fn parse_licence(name: &str) -> Result<String, Failure> {
    if [NO_LICENCE, "keine"].contains(&name.to_lowercase().as_str()) {
        return Ok(NO_LICENCE.to_owned());
    }
    licence::canonical(name).map_err(|_| {
        Failure::new(ErrorCode::Usage)
            .detail("licence")
            .with("value", name)
    })
}

/// Returns the entry of our shared document with this title or file name.
async fn find_shared(client: &Client, name: &str) -> Result<Option<DraftText>, Failure> {
    let request = DraftRequest {
        document: Some(name.to_owned()),
        ..DraftRequest::default()
    };
    match client.call(&request).await {
        Ok(response) => Ok(Some(response.data)),
        Err(failure) if failure.code() == ErrorCode::NotFound => Ok(None),
        Err(failure) => Err(failure),
    }
}

fn fields(draft: Option<&DraftText>) -> Table {
    draft
        .and_then(|draft| draft.text.parse().ok())
        .unwrap_or_default()
}

/// Returns a field's text: the German one of several, or the first of a list.
fn text<'a>(fields: &'a Table, key: &str) -> Option<&'a str> {
    let value = fields.get(key)?;
    value.get("de").or(value.get(0)).unwrap_or(value).as_str()
}
