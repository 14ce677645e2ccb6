//! The questions that `publish` asks about a file or a folder.

use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::i18n::args;
use kreisnetz_api::{AssetDraftsRequest, DraftText, Problem, choice, terminal};
use kreisnetz_authoring::share::document::{DEFAULT_LICENCE, TYPES, type_named_in};
use kreisnetz_authoring::share::{Description, Share, fields_of, is_software, text_of};
use kreisnetz_entries::schema::licence;
use kreisnetz_entries::task::{self, Task};
use kreisnetz_entries::text::slugify;
use kreisnetz_entries::vocabulary::{ASSET_TYPE, AssetType};
use kreisnetz_query::suggest_task;
use toml::Table;

use crate::args::parse_bool;
use crate::client::Client;
use crate::prompts::{Choice, missing};
use crate::session::Session;

/// The licences that are offered, each with the key of its explanation. The first is the default.
const LICENCES: [(&str, &str); 4] = [
    (DEFAULT_LICENCE, "edit-licence-documents"),
    ("CC-BY-SA-4.0", "edit-licence-share-alike"),
    ("CC0-1.0", "edit-licence-free"),
    (NO_LICENCE, "edit-licence-none"),
];
/// The same for software. The first is the default.
const SOFTWARE_LICENCES: [&str; 5] = [
    "EUPL-1.2",
    "MIT",
    "Apache-2.0",
    "AGPL-3.0-or-later",
    NO_LICENCE,
];
/// Stands for a new entry among the slugs of those that could be replaced.
const NEW_ENTRY: &str = "";
/// Maximum number of entries that are offered for replacing. Others can be typed.
const REPLACEABLE_MAX: usize = 8;
/// The answer that removes a text.
const NO_TEXT: &str = "-";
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
    #[arg(long, value_name = "TEXT")]
    summary: Option<String>,
    #[arg(long = "type", alias = "art", value_name = "TYPE")]
    asset_type: Option<String>,
    #[arg(long, alias = "aufgabe", value_name = "TASK")]
    task: Option<String>,
    #[arg(long, aliases = ["license", "lizenz"], value_name = "SPDX")]
    licence: Option<String>,
    #[arg(long, value_name = "V")]
    version: Option<String>,
    #[arg(long, alias = "ersetze", value_name = "SLUG")]
    replace: Option<String>,
    #[arg(long, alias = "durchsuchbar", value_name = "BOOL", num_args = 0..=1, require_equals = true,
        default_missing_value = "yes", value_parser = parse_bool)]
    searchable: Option<bool>,
}

impl Answers {
    /// Fails if these answers cannot apply to `count` files or folders.
    pub(super) fn check_count(&self, count: usize) -> Result<(), Failure> {
        let is_unused = count == 0 && *self != Self::default();
        let is_title_shared = count > 1 && (self.title.is_some() || self.replace.is_some());
        if is_unused || is_title_shared {
            return Err(Failure::new(ErrorCode::Usage).detail("document_flags"));
        }
        Ok(())
    }
}

/// Asks for what `answers` lacks, and returns the draft for `share`.
///
/// Without a terminal the defaults apply, except that no licence is granted without evidence.
pub(super) async fn describe(
    session: &mut Session<'_>,
    client: &Client,
    share: &Share,
    answers: &Answers,
    problems: &mut Vec<Problem>,
) -> Result<DraftText, Failure> {
    let mut suggested = share.suggest(problems);
    if answers.searchable == Some(false) && !is_software(&suggested) {
        suggested.remove("summary");
        suggested.remove("description");
    }
    let given_type = match &answers.asset_type {
        Some(name) => Some(choice::term("--type", name, &ASSET_TYPE)?),
        None => {
            share.require_no_spreadsheet()?;
            None
        }
    };
    if let Some(asset_type) = given_type {
        suggested.insert("type".into(), asset_type.into());
    }

    if session.is_interactive() {
        session.explain(
            "document-new",
            &args!["name" => terminal::line(share.name())],
        );
    }
    let assets = client.call(&AssetDraftsRequest {}).await?.data.items;
    let earlier = match &answers.replace {
        Some(slug) => Some(by_slug(&assets, slug)?),
        None => {
            let likely = share.predecessor(&assets, &suggested, answers.title.as_deref());
            ask_replaced(session, &assets, likely, is_software(&suggested))?
        }
    };
    // The answers for an earlier version are the defaults.
    let mut fields = match earlier {
        Some(earlier) => share.continued(earlier, &suggested),
        None => suggested,
    };

    let present = text_of(&fields, "title").unwrap_or_default();
    let title = match &answers.title {
        // The flag has only found the entry, whose title may have been edited since.
        Some(_) if earlier.is_some() && answers.replace.is_none() => present.to_owned(),
        Some(title) => title.clone(),
        None => ask_line(session, "document-title", present)?,
    };
    if earlier.is_none() && title != present && !is_software(&fields) {
        follow_title(&mut fields, &title);
    }
    ask_summary(session, &mut fields, answers.summary.as_deref())?;
    if earlier.is_none() && !is_software(&fields) {
        ask_description(session, &mut fields)?;
    }
    if let Some(is_searchable) = answers.searchable {
        fields.insert("searchable".into(), is_searchable.into());
    }

    let asset_type = match given_type {
        Some(asset_type) => asset_type.to_owned(),
        None => ask_type(session, &title, text_of(&fields, "type"))?,
    };
    let task = match &answers.task {
        Some(name) => choice::task("--task", name)?.id().to_owned(),
        None => ask_task(session, &title, text_of(&fields, "tasks"))?,
    };

    let for_documents = LICENCES.map(|(value, _)| value);
    let offered = if asset_type == AssetType::Software.value() {
        &SOFTWARE_LICENCES[..]
    } else {
        &for_documents
    };
    let licence = match (&answers.licence, text_of(&fields, "licence")) {
        (Some(name), _) => parse_licence(name)?,
        (None, Some(known)) => ask_licence(session, known, offered)?,
        (None, None) if earlier.is_some() => ask_licence(session, NO_LICENCE, offered)?,
        (None, None) if session.is_interactive() => ask_licence(session, offered[0], offered)?,
        (None, None) => return Err(missing("--licence").hint("licence")),
    };
    let version = match (&answers.version, text_of(&fields, "version")) {
        (None, Some(known)) => Some(ask_line(session, "document-version", known)?),
        (given, _) => given.clone(),
    };

    let description = Description {
        title,
        asset_type,
        task,
        licence: (licence != NO_LICENCE).then_some(licence),
        version,
    };
    Ok(share.draft(fields, &description, earlier))
}

/// A title that the author has typed says more than the name of the file.
fn follow_title(fields: &mut Table, title: &str) {
    if type_named_in(title).is_some() {
        fields.remove("type");
    }
    if !tasks_for(title).is_empty() {
        fields.remove("tasks");
    }
}

fn ask_summary(
    session: &mut Session<'_>,
    fields: &mut Table,
    given: Option<&str>,
) -> Result<(), Failure> {
    let present = text_of(fields, "summary").unwrap_or(NO_TEXT);
    let summary = match given {
        Some(summary) => summary.to_owned(),
        None => ask_line(session, "document-summary", present)?,
    };
    // The present one may have a translation.
    if summary != present {
        set_text(fields, "summary", summary);
    }
    Ok(())
}

/// Shows the description that the headings suggest, and lets the author replace it.
fn ask_description(session: &mut Session<'_>, fields: &mut Table) -> Result<(), Failure> {
    if let Some(suggested) = text_of(fields, "description")
        && session.is_interactive()
    {
        session.show(&format!("{}\n", terminal::block(suggested)));
        let answer = session.prompt("document-description")?;
        if !answer.is_empty() {
            set_text(fields, "description", answer);
        }
    }
    Ok(())
}

fn set_text(fields: &mut Table, key: &str, text: String) {
    if text.is_empty() || text == NO_TEXT {
        fields.remove(key);
    } else {
        fields.insert(key.into(), text.into());
    }
}

fn by_slug<'a>(assets: &'a [DraftText], slug: &str) -> Result<&'a DraftText, Failure> {
    let found = assets
        .iter()
        .find(|asset| asset.slug.as_deref() == slug.rsplit('/').next());
    found.ok_or_else(|| {
        Failure::new(ErrorCode::NotFound)
            .detail("own_asset")
            .with("value", slug)
    })
}

/// Asks which entry is replaced, if any could be. The `likely` one is the default.
fn ask_replaced<'a>(
    session: &mut Session<'_>,
    assets: &'a [DraftText],
    likely: Option<&DraftText>,
    wants_software: bool,
) -> Result<Option<&'a DraftText>, Failure> {
    let language = session.screen.language;
    let choice = |asset: &DraftText| {
        let slug = asset.slug.as_deref().unwrap_or_default();
        let names = args!["slug" => slug, "title" => text_of(&fields_of(asset), "title").unwrap_or_default()];
        Choice::new(slug, &language.text("document-replace-entry", &names))
    };
    let similar = assets
        .iter()
        .filter(|asset| is_software(&fields_of(asset)) == wants_software);

    let mut choices: Vec<Choice> = likely.into_iter().map(choice).collect();
    choices.push(Choice::new(
        NEW_ENTRY,
        &language.say("document-replace-none"),
    ));
    choices.extend(similar.take(REPLACEABLE_MAX).map(choice));
    if choices.len() == 1 {
        return Ok(None);
    }
    let slug = session.choose("document-replace", choices, |slug| {
        Ok(vec![choice(by_slug(assets, slug)?)])
    })?;
    Ok(by_slug(assets, &slug).ok())
}

fn ask_line(session: &mut Session<'_>, key: &str, default: &str) -> Result<String, Failure> {
    if !session.is_interactive() {
        return Ok(default.to_owned());
    }
    let answer = session.prompt_with(key, &args!["default" => terminal::line(default)])?;
    Ok(if answer.is_empty() {
        default.to_owned()
    } else {
        answer
    })
}

fn ask_type(
    session: &mut Session<'_>,
    title: &str,
    published: Option<&str>,
) -> Result<String, Failure> {
    let suggested = type_named_in(title).unwrap_or(AssetType::Document);
    let default = published
        .and_then(AssetType::from_value)
        .unwrap_or(suggested);

    let language = session.screen.language.tag();
    let offered = TYPES.iter().map(|(asset_type, _)| *asset_type);
    let choices = std::iter::once(default)
        .chain(offered)
        .map(|asset_type| Choice::new(asset_type.value(), asset_type.label(language)));
    session.choose("document-type", choices.collect(), |name| {
        Ok(vec![Choice::new(
            choice::term("--type", name, &ASSET_TYPE)?,
            name,
        )])
    })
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

fn ask_licence(
    session: &mut Session<'_>,
    default: &str,
    offered: &[&str],
) -> Result<String, Failure> {
    let language = session.screen.language;
    let choice = |value: &str| match LICENCES.iter().find(|(offered, _)| *offered == value) {
        Some((_, key)) => Choice::new(value, &language.text(key, &args!["value" => value])),
        None => Choice::new(value, value),
    };

    let offered = offered.iter().copied();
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
