//! The questions that `publish` asks about a file or a folder.

use std::path::PathBuf;

use kreisnetz_api::failure::{Failure, failure};
use kreisnetz_api::i18n::{Message, msg};
use kreisnetz_api::{
    AssetDraftsRequest, Day, DraftRequest, DraftText, Problem, ProblemLevel, choice, terminal,
};
use kreisnetz_authoring::share::document::{TYPES, type_named_in};
use kreisnetz_authoring::share::fields::{
    english_text, fields_of, is_software, objections, set_main_task, set_text, text_of,
};
use kreisnetz_authoring::share::{
    Evidence, OwnAsset, Predecessor, Published, Share, notes_of_file,
};
use kreisnetz_entries::draft::DRAFT_BYTES_MAX;
use kreisnetz_entries::lenient;
use kreisnetz_entries::schema::{Level, licence};
use kreisnetz_entries::task::{self, Task};
use kreisnetz_entries::text::{normalise, slugify, unescape_markup};
use kreisnetz_entries::vocabulary::{ASSET_TYPE, AssetType};
use kreisnetz_query::suggest_task;
use toml::Table;

use super::latest::{published_files, published_release};
use crate::args::parse_bool;
use crate::client::Client;
use crate::progress::waiting;
use crate::prompts::Choice;
use crate::session::Session;

/// The licences that are offered for documents.
const LICENCES: [&str; 5] = [
    ATTRIBUTION,
    SHARE_ALIKE,
    PUBLIC_DOMAIN,
    NO_LICENCE,
    licence::OFFICIAL_WORK,
];
const ATTRIBUTION: &str = "CC-BY-4.0";
const SHARE_ALIKE: &str = "CC-BY-SA-4.0";
const PUBLIC_DOMAIN: &str = "CC0-1.0";
/// The same for software.
const SOFTWARE_LICENCES: [&str; 5] = [EUPL, "MIT", "Apache-2.0", "AGPL-3.0-or-later", NO_LICENCE];
const EUPL: &str = "EUPL-1.2";
/// Stands for a new entry among the slugs of those that could be replaced.
const NEW_ENTRY: &str = "";
/// The answer that removes a text.
const NO_TEXT: &str = "-";
const NO_LICENCE: &str = "none";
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
    #[arg(long, alias = "hinweise", value_name = "FILE")]
    notes: Option<PathBuf>,
    #[arg(long)]
    notes_from_commits: bool,
    #[arg(long, alias = "voraussetzungen", value_name = "TEXT")]
    requirements: Option<String>,
    #[arg(long, alias = "datum", value_name = "DATE")]
    date: Option<String>,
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
            return Err(
                failure!("error-usage-document_flags").hint(msg!("hint-usage-document_flags"))
            );
        }
        Ok(())
    }
}

/// What an author has said about a file or a folder.
pub(super) struct Description {
    pub(super) draft: DraftText,
    pub(super) problems: Vec<Problem>,
    fields: Table,
    /// The entry that the files seemed to be a new version of, or that `--replace` has named.
    candidate: Option<DraftText>,
    /// The entry that is replaced.
    earlier: Option<DraftText>,
}

impl Description {
    pub(super) fn title(&self) -> &str {
        text_of(&self.fields, "title").unwrap_or_default()
    }

    pub(super) const fn is_new(&self) -> bool {
        self.earlier.is_none()
    }
}

/// Asks for what neither `answers`, a `publiccode.yml` nor the last release says about `share`. `assets` are
/// our own entries, of which it may replace one.
pub(super) async fn describe(
    session: &mut Session<'_>,
    client: &Client,
    (assets, parsed): (&[DraftText], &[OwnAsset<'_>]),
    share: &Share,
    answers: &Answers,
) -> Result<Description, Failure> {
    let mut interview = Interview::new(share, answers)?;
    if session.is_interactive() {
        session.explain(msg!("document-new", name = terminal::line(share.name())));
    }

    if let Some(name) = &answers.replace {
        let slug = session.reference(name)?;
        let named = client.call(&DraftRequest { slug }).await?.data;
        let earlier = by_slug(assets, named.slug.as_deref().unwrap_or(name))?;
        interview.candidate = Some(earlier);
        interview.earlier = Some(earlier);
    } else if let Some(likely) =
        share.predecessor(parsed, &interview.found, answers.title.as_deref())
    {
        require_certainty(session, client, share, likely).await?;
        interview.candidate = Some(likely.entry);
        interview.earlier = ask_replaced(session, assets, likely.entry, Some(likely.entry))?;
    }
    interview.run(session, client).await
}

/// Fails if nobody can be asked whether the `likely` entry is meant.
async fn require_certainty(
    session: &Session<'_>,
    client: &Client,
    share: &Share,
    likely: Predecessor<'_>,
) -> Result<(), Failure> {
    // The same bytes are the same document, so that a script can be repeated.
    if likely.is_certain
        || session.is_interactive()
        || is_published(client, share, likely.entry).await
    {
        return Ok(());
    }
    let slug = likely.entry.slug.as_deref().unwrap_or_default();
    let fields = fields_of(likely.entry);
    let title = text_of(&fields, "title").unwrap_or_default();
    Err(failure!(
        "error-missing_input-predecessor",
        file = share.name(),
        slug,
        title
    )
    .hint(msg!("hint-missing_input-predecessor", slug)))
}

/// Whether the files of `share` are those of the latest release of `entry`.
async fn is_published(client: &Client, share: &Share, entry: &DraftText) -> bool {
    let published = published_files(client, entry).await;
    published.is_some_and(|release| share.is_among(&release.files))
}

/// Asks all questions again, with the answers in `before` as the defaults.
pub(super) async fn correct(
    session: &mut Session<'_>,
    client: &Client,
    share: &Share,
    answers: &Answers,
    before: &Description,
) -> Result<Description, Failure> {
    session.explain(msg!("document-again", name = terminal::line(share.name())));
    let assets = client.call(&AssetDraftsRequest {}).await?.data.items;
    let mut interview = Interview::new(share, answers)?;
    interview.candidate = before.candidate.as_ref();
    if let Some(candidate) = &before.candidate {
        interview.earlier = ask_replaced(session, &assets, candidate, before.earlier.as_ref())?;
    }

    // The answers about one entry are no defaults for another.
    let slug = |entry: Option<&DraftText>| entry.and_then(|entry| entry.slug.clone());
    if slug(interview.earlier) != slug(before.earlier.as_ref()) {
        return interview.run(session, client).await;
    }
    interview.fields.clone_from(&before.fields);
    interview.ask_again(session)?;
    interview.finish()
}

/// Collects the fields for one file or folder.
struct Interview<'a> {
    share: &'a Share,
    answers: &'a Answers,
    given_type: Option<&'static str>,
    /// See [`Description`].
    candidate: Option<&'a DraftText>,
    earlier: Option<&'a DraftText>,
    /// The latest release of `earlier`, if that is software.
    latest: Option<Published>,
    found: Evidence,
    fields: Table,
    problems: Vec<Problem>,
    /// The questions that a script has left open.
    missing: Vec<Problem>,
}

impl<'a> Interview<'a> {
    fn new(share: &'a Share, answers: &'a Answers) -> Result<Self, Failure> {
        let mut problems = Vec::new();
        let mut found = share.evidence(&mut problems)?;
        let mut given_type = None;
        if let Some(name) = &answers.asset_type {
            let asset_type = choice::term("--type", name, &ASSET_TYPE)?;
            found.guessed.insert("type".into(), asset_type.into());
            given_type = Some(asset_type);
        }
        Ok(Self {
            share,
            answers,
            given_type,
            candidate: None,
            earlier: None,
            latest: None,
            found,
            fields: Table::new(),
            problems,
            missing: Vec::new(),
        })
    }

    async fn run(
        mut self,
        session: &mut Session<'_>,
        client: &Client,
    ) -> Result<Description, Failure> {
        self.fields = self.earlier.map(fields_of).unwrap_or_default();
        let is_software_now = self.given_type == Some(AssetType::Software.value());
        if let Some(earlier) = self.earlier
            && (is_software(&self.fields) || is_software_now || self.share.has_publiccode())
        {
            let loading = published_release(client, earlier);
            self.latest = waiting(&mut session.output, msg!("progress-check"), loading).await;
        }
        self.take_statements()?;
        if self.earlier.is_none() {
            self.ask_title(session)?;
            self.ask_summary(session)?;
            self.ask_description(session)?;
            self.ask_type_and_task(session)?;
            if self.answers.requirements.is_none() {
                self.ask_requirements(session)?;
            }
            self.ask_repository(session)?;
        }
        self.settle_licence(session)?;
        self.settle_version(session)?;
        self.settle_notes(session, client).await?;
        self.settle_date(session, client).await?;
        self.finish()
    }

    /// Asks for each field again. Enter keeps its value.
    fn ask_again(&mut self, session: &mut Session<'_>) -> Result<(), Failure> {
        self.amend(session, "title", |default| msg!("document-title", default))?;
        self.amend(session, "summary", |default| {
            msg!("document-summary", default)
        })?;
        let description = text_of(&self.fields, "description");
        if let Some(description) = description {
            session.show(&format!("{}\n", terminal::block(description)));
            self.amend(session, "description", |_| msg!("document-description"))?;
        }

        let value = |key| text_of(&self.fields, key).map(str::to_owned);
        let title = value("title").unwrap_or_default();
        let summary = value("summary").unwrap_or_default();
        let task = value("tasks");
        let asset_type = ask_type(session, self.share, &title, value("type").as_deref())?;
        self.fields.insert("type".into(), asset_type.into());
        let new_task = ask_task(session, &title, &summary, task.as_deref())?;
        if task.as_ref() != Some(&new_task) {
            set_main_task(&mut self.fields, &new_task);
        }
        self.ask_requirements(session)?;
        if is_software(&self.fields) {
            self.amend(session, "repository", |default| {
                msg!("document-repository", default)
            })?;
        }

        let mut offered = vec![text_of(&self.fields, "licence").unwrap_or(NO_LICENCE)];
        let found = self.found_licences();
        offered.extend(found.iter().map(String::as_str));
        offered.extend(self.usual_licences());
        let licence = choose_licence(session, &offered, true)?;
        self.set_licence(licence);

        if let Some(default) = text_of(&self.fields, "version") {
            let version = ask_line(
                session,
                msg!("document-version", default),
                "version",
                default,
            )?;
            let notes = self.fields.get("release_notes").cloned();
            self.share
                .set_release(&mut self.fields, &version, &mut self.problems);
            // Notes that the author has given are about these files, under any version.
            if let Some(notes) = notes.filter(|_| self.answers.notes.is_some()) {
                self.fields.insert("release_notes".into(), notes);
            }
        }
        if self.is_document() {
            self.ask_date_again(session)?;
        }
        Ok(())
    }

    /// Asks for the text `key`, with its present value as the default.
    fn amend(
        &mut self,
        session: &mut Session<'_>,
        key: &str,
        question: impl Fn(&str) -> Message,
    ) -> Result<(), Failure> {
        let before = text_of(&self.fields, key).unwrap_or(NO_TEXT);
        let answer = ask_line(session, question(before), key, before)?;
        if answer == NO_TEXT && key != "title" {
            self.fields.remove(key);
        } else if answer != before && answer != NO_TEXT {
            // This also drops a translation, which would be outdated.
            self.fields.insert(key.into(), answer.into());
        }
        Ok(())
    }

    fn ask_date_again(&mut self, session: &mut Session<'_>) -> Result<(), Failure> {
        let today = session.output.now.day();
        let before = self.fields.get("released").map(|date| match date.as_str() {
            Some(text) => text.to_owned(),
            None => date.to_string(),
        });
        let default = before.as_deref().unwrap_or(NO_TEXT);
        let question = msg!("document-date-again", default);
        let answer =
            session.prompt_checked(question, |answer| parse_date(answer, today).map(drop))?;
        if !answer.is_empty() {
            self.set_date(parse_date(&answer, today)?);
        }
        Ok(())
    }

    /// Takes what the author has said in advance. A flag overrules `publiccode.yml`.
    fn take_statements(&mut self) -> Result<(), Failure> {
        let answers = self.answers;
        let fields = &mut self.fields;
        let title = fields.get("title").cloned();
        self.share
            .apply_statements(fields, &self.found, self.latest.as_ref());
        if let Some(title) = title.filter(|_| answers.title.is_some()) {
            fields.insert("title".into(), title);
        }
        // The translation of an earlier text would be outdated.
        if answers.summary.is_some() && answers.summary.as_deref() != text_of(fields, "summary") {
            fields.remove("summary");
        }

        // Without `--replace`, the flag has only found the entry, whose title may have been edited since.
        if let Some(title) = &answers.title
            && (self.earlier.is_none() || answers.replace.is_some())
            && text_of(fields, "title") != Some(title)
        {
            fields.insert("title".into(), title.as_str().into());
        }
        match answers.summary.as_deref() {
            Some("" | NO_TEXT) => drop(fields.remove("summary")),
            Some(summary) => set_text(fields, "summary", "de", summary),
            None => {}
        }
        match answers.requirements.as_deref() {
            Some("" | NO_TEXT) => drop(fields.remove("requirements")),
            Some(text) if text_of(fields, "requirements") != Some(text) => {
                fields.insert("requirements".into(), text.into());
            }
            _ => {}
        }
        if let Some(asset_type) = self.given_type {
            fields.insert("type".into(), asset_type.into());
        }
        if let Some(name) = &answers.task {
            set_main_task(fields, choice::task("--task", name)?.id());
        }
        if let Some(is_searchable) = answers.searchable {
            fields.insert("searchable".into(), is_searchable.into());
        }
        Ok(())
    }

    fn guess(&self, key: &str) -> Option<&str> {
        text_of(&self.found.guessed, key)
    }

    fn proposal(&self, key: &str) -> Option<&str> {
        text_of(&self.found.proposed, key)
    }

    fn has(&self, key: &str) -> bool {
        text_of(&self.fields, key).is_some()
    }

    fn report_missing(&mut self, message: Message) {
        let problem = Problem::error(self.share.name(), message);
        self.missing.push(problem);
    }

    fn ask_title(&mut self, session: &mut Session<'_>) -> Result<(), Failure> {
        if self.has("title") {
            return Ok(());
        }
        // A README's first heading is too often "Installation", or that of a template.
        let is_unnamed = is_software(&self.found.guessed) && self.proposal("title").is_none();
        if is_unnamed && !session.is_interactive() {
            self.report_missing(msg!("problem-title_unstated"));
            return Ok(());
        }

        let name = self.guess("title").unwrap_or_default();
        let title = match self.found.heading.as_deref() {
            // Nobody would check the title inside a file for a script, and it may be that of a template.
            Some(heading) if heading != name && session.is_interactive() => {
                choose_text(session, msg!("document-titles"), "title", &[heading, name])?
            }
            _ => ask_line(
                session,
                msg!("document-title", default = name),
                "title",
                name,
            )?,
        };
        self.set_answer("title", &title);
        Ok(())
    }

    /// Sets a German text, with its translation if it is the one from the `publiccode.yml`.
    fn set_answer(&mut self, key: &str, german: &str) {
        set_text(&mut self.fields, key, "de", german);
        if self.proposal(key) == Some(german)
            && let Some(english) = english_text(&self.found.proposed, key)
        {
            set_text(&mut self.fields, key, "en", english);
        }
    }

    fn ask_summary(&mut self, session: &mut Session<'_>) -> Result<(), Failure> {
        if self.has("summary") || self.answers.summary.is_some() {
            return Ok(());
        }
        if !session.is_interactive() && self.proposal("summary").is_none() {
            if is_software(&self.found.guessed) {
                self.report_missing(msg!("problem-summary_unstated"));
            }
            return Ok(());
        }

        if let Some(text) = &self.found.foreign_summary {
            session.explain(msg!(
                "document-summary-foreign",
                text = terminal::line(text)
            ));
        }
        let summary = match self.guess("summary") {
            Some(guess) => ask_line(
                session,
                msg!("document-summary", default = guess),
                "summary",
                guess,
            )?,
            // The name of a program rarely says what it does, so Enter does not skip this.
            None if is_software(&self.found.guessed) => session.flag_or_prompt(
                None,
                "--summary",
                msg!("document-summary-software"),
                |answer| check_answer("summary", answer),
            )?,
            None => ask_line(session, msg!("document-summary-open"), "summary", NO_TEXT)?,
        };
        if summary != NO_TEXT {
            self.set_answer("summary", &summary);
        }
        Ok(())
    }

    /// Shows the description that the headings suggest, and lets the author replace it.
    fn ask_description(&mut self, session: &mut Session<'_>) -> Result<(), Failure> {
        if let Some(guess) = self.guess("description")
            && session.is_interactive()
            && self.answers.searchable != Some(false)
        {
            session.explain(msg!("document-description-suggested"));
            session.show(&format!("{}\n", terminal::block(guess)));
            let description =
                ask_line(session, msg!("document-description"), "description", guess)?;
            if description != NO_TEXT {
                self.fields.insert("description".into(), description.into());
            }
        }
        Ok(())
    }

    fn ask_type_and_task(&mut self, session: &mut Session<'_>) -> Result<(), Failure> {
        let title = text_of(&self.fields, "title")
            .unwrap_or_default()
            .to_owned();
        if self.guess("title") != Some(&title) && !is_software(&self.found.guessed) {
            follow_title(&mut self.found.guessed, &title);
        }
        if !self.has("type") {
            let asset_type = ask_type(session, self.share, &title, self.guess("type"))?;
            self.fields.insert("type".into(), asset_type.into());
        }
        if !self.has("tasks") {
            let summary = text_of(&self.fields, "summary").unwrap_or_default();
            let task = ask_task(session, &title, summary, self.guess("tasks"))?;
            set_main_task(&mut self.fields, &task);
        }
        Ok(())
    }

    /// Asks what a county needs to run the software. `dependsOn` in a `publiccode.yml` prefills it.
    fn ask_requirements(&mut self, session: &mut Session<'_>) -> Result<(), Failure> {
        if !is_software(&self.fields) || !session.is_interactive() {
            return Ok(());
        }

        session.explain(msg!("document-requirements"));
        let text = match text_of(&self.fields, "requirements") {
            Some(default) => {
                let question = msg!("document-requirements-stated", default);
                ask_line(session, question, "requirements", default)?
            }
            None => ask_line(
                session,
                msg!("document-requirements-open"),
                "requirements",
                NO_TEXT,
            )?,
        };
        if text == NO_TEXT {
            self.fields.remove("requirements");
        } else if text_of(&self.fields, "requirements") != Some(&text) {
            self.fields.insert("requirements".into(), text.into());
        }
        Ok(())
    }

    fn ask_repository(&mut self, session: &mut Session<'_>) -> Result<(), Failure> {
        let remote = self.guess("repository");
        let proposed = self.proposal("repository");
        if !is_software(&self.fields) || (proposed.is_none() && !self.share.is_checkout()) {
            return Ok(());
        }

        let address = match (remote, proposed) {
            // The remote may be internal, and the file may be that of the original of a fork.
            (Some(remote), Some(proposed)) if !remote.eq_ignore_ascii_case(proposed) => {
                if !session.is_interactive() {
                    return Ok(());
                }
                let offered = [remote, proposed];
                choose_text(
                    session,
                    msg!("document-repositories"),
                    "repository",
                    &offered,
                )?
            }
            (Some(_), None) if !session.is_interactive() => return Ok(()),
            _ => {
                let default = proposed.or(remote).unwrap_or(NO_TEXT);
                let question = msg!("document-repository", default);
                ask_line(session, question, "repository", default)?
            }
        };
        if address != NO_TEXT {
            self.fields.insert("repository".into(), address.into());
        }
        Ok(())
    }

    fn settle_licence(&mut self, session: &mut Session<'_>) -> Result<(), Failure> {
        let licence = if let Some(name) = &self.answers.licence {
            parse_licence(name)?
        } else if let Some(known) = self.known_licence() {
            known.to_owned()
        } else if session.is_interactive() {
            self.ask_licence(session)?
        } else {
            self.missing.push(self.open_licence());
            return Ok(());
        };
        self.set_licence(licence);
        Ok(())
    }

    /// Sets the licence, and warns if the `publiccode.yml` names another.
    fn set_licence(&mut self, licence: String) {
        if let Some(stated) = text_of(&self.found.stated, "licence")
            && stated != licence
        {
            let message = msg!("problem-licence_overruled", actual = stated);
            self.problems.push(Problem::new(
                ProblemLevel::Warning,
                self.share.name(),
                message,
            ));
        }

        if licence == NO_LICENCE {
            self.fields.remove("licence");
        } else {
            self.fields.insert("licence".into(), licence.into());
        }
    }

    /// Returns the licence if the author has named it, and nothing casts doubt on it.
    fn known_licence(&self) -> Option<&str> {
        let stated = text_of(&self.found.stated, "licence");
        if self.earlier.is_none() {
            return stated;
        }
        let before = text_of(&self.fields, "licence");
        if is_software(&self.fields)
            && !self
                .share
                .settles_licence(stated, before, self.latest.as_ref())
        {
            return None;
        }
        Some(stated.or(before).unwrap_or(NO_LICENCE))
    }

    /// Says why the author has to name the licence.
    fn open_licence(&self) -> Problem {
        let message = if self.earlier.is_some() {
            let before = text_of(&self.fields, "licence").unwrap_or(NO_TEXT);
            msg!("problem-licence_unconfirmed", before)
        } else {
            msg!("problem-licence_unstated")
        };
        Problem::error(self.share.name(), message)
    }

    fn ask_licence(&self, session: &mut Session<'_>) -> Result<String, Failure> {
        let before = text_of(&self.fields, "licence");
        let found = self.found_licences();
        let mut offered: Vec<&str> = found.iter().map(String::as_str).collect();
        // Enter grants only what the files or the author have said. A licence text that is not
        // recognised may forbid everything.
        let keeps_earlier = self.earlier.is_some() && !self.share.has_licence_text();
        let has_default = !offered.is_empty() || keeps_earlier;
        if self.earlier.is_some() {
            session.explain(msg!(
                "document-licence-again",
                before = before.unwrap_or(NO_TEXT)
            ));
            offered.push(before.unwrap_or(NO_LICENCE));
        }
        offered.extend(self.usual_licences());
        choose_licence(session, &offered, has_default)
    }

    /// Returns the licences that the files suggest. The text of a GNU licence does not say whether its
    /// later versions are allowed.
    fn found_licences(&self) -> Vec<String> {
        let found = self.guess("licence").into_iter();
        found
            .flat_map(|name| [name.to_owned(), name.replace("-only", "-or-later")])
            .collect()
    }

    fn usual_licences(&self) -> Vec<&'static str> {
        if is_software(&self.fields) {
            return SOFTWARE_LICENCES.to_vec();
        }
        LICENCES.to_vec()
    }

    fn settle_version(&mut self, session: &mut Session<'_>) -> Result<(), Failure> {
        let unclear = self
            .share
            .unclear_versions()
            .filter(|_| is_software(&self.fields));
        let candidates = match (&self.answers.version, unclear) {
            (Some(version), _) => vec![self.share.typed_version(version)],
            (None, Some(offered)) if session.is_interactive() => {
                vec![choose_text(
                    session,
                    msg!("document-versions-name"),
                    "version",
                    &offered,
                )?]
            }
            (None, Some(_)) => {
                self.report_missing(msg!("problem-version_unclear"));
                return Ok(());
            }
            (None, None) => {
                self.share
                    .versions(&self.fields, self.earlier, session.is_interactive())
            }
        };
        let version = match (&candidates[..], text_of(&self.fields, "version")) {
            ([], None) => return Ok(()),
            ([], Some(before)) => ask_line(
                session,
                msg!("document-version", default = before),
                "version",
                before,
            )?,
            ([only], _) => only.clone(),
            _ if session.is_interactive() => {
                choose_text(session, msg!("document-versions"), "version", &candidates)?
            }
            _ => {
                self.report_missing(msg!(
                    "problem-version_unstated",
                    names = candidates.join(", ")
                ));
                return Ok(());
            }
        };
        self.share
            .set_release(&mut self.fields, &version, &mut self.problems);
        Ok(())
    }

    /// Takes the notes from `--notes`, or from the commits if the release has none and the author agrees.
    async fn settle_notes(
        &mut self,
        session: &mut Session<'_>,
        client: &Client,
    ) -> Result<(), Failure> {
        // The notes of earlier files are not those of these.
        if self.has("release_notes") && !self.has("version") && !self.is_published(client).await {
            self.fields.remove("release_notes");
        }

        let notes = if let Some(path) = &self.answers.notes {
            let bytes = session.read(path, DRAFT_BYTES_MAX as u64)?;
            notes_of_file(&path.display().to_string(), &bytes)?
        } else if self.fields.contains_key("release_notes") {
            return Ok(());
        } else if self.answers.notes_from_commits {
            let (notes, shortened) = self.share.commit_notes(self.earlier)?;
            self.problems.extend(shortened);
            notes
        } else if session.is_interactive() {
            // A shallow clone has nothing to offer.
            let (notes, shortened) = self.share.commit_notes(self.earlier).unwrap_or_default();
            let notes = offer_commits(session, notes)?;
            self.problems
                .extend(shortened.filter(|_| !notes.is_empty()));
            notes
        } else {
            return Ok(());
        };
        if notes.is_empty() {
            self.fields.remove("release_notes");
        } else {
            self.fields.insert("release_notes".into(), notes.into());
        }
        Ok(())
    }

    /// Asks for the date of a document. Software has that of its commit or its publication.
    async fn settle_date(
        &mut self,
        session: &mut Session<'_>,
        client: &Client,
    ) -> Result<(), Failure> {
        let today = session.output.now.day();
        let answer = match &self.answers.date {
            Some(date) => date.clone(),
            None if !self.is_document() || self.is_published(client).await => return Ok(()),
            None if session.is_interactive() => session
                .prompt_checked(msg!("document-date"), |answer| {
                    parse_date(answer, today).map(drop)
                })?,
            None => String::new(),
        };

        // The date of the earlier text is not that of this one.
        self.set_date(parse_date(&answer, today)?);
        Ok(())
    }

    fn set_date(&mut self, date: Option<String>) {
        match date {
            Some(date) => self.fields.insert("released".into(), date.into()),
            None => self.fields.remove("released"),
        };
    }

    fn is_document(&self) -> bool {
        !is_software(&self.fields) && !self.share.is_checkout()
    }

    /// Whether the files are those of the last release.
    async fn is_published(&self, client: &Client) -> bool {
        match self.earlier {
            Some(earlier) => is_published(client, self.share, earlier).await,
            None => false,
        }
    }

    fn finish(mut self) -> Result<Description, Failure> {
        if !self.missing.is_empty() {
            // A value that was skipped in a `publiccode.yml` may be why an answer is missing.
            self.missing.append(&mut self.problems);
            return Err(failure!("error-missing_input-answers")
                .hint(msg!("hint-missing_input-answers"))
                .with_problems(self.missing));
        }
        let fields = self.fields.clone();
        Ok(Description {
            draft: self.share.draft(fields, self.earlier, &mut self.problems)?,
            problems: self.problems,
            fields: self.fields,
            candidate: self.candidate.cloned(),
            earlier: self.earlier.cloned(),
        })
    }
}

/// Returns `notes` if the author wants them, and otherwise an empty text.
fn offer_commits(session: &mut Session<'_>, notes: String) -> Result<String, Failure> {
    if notes.is_empty() {
        return Ok(notes);
    }
    session.explain(msg!("document-commits"));
    session.show(&format!("{}\n", terminal::block(&unescape_markup(&notes))));
    let is_wanted = session.ask(Some(false), msg!("document-commits-take"))?;
    Ok(if is_wanted { notes } else { String::new() })
}

/// A title that the author has typed says more than the name of the file.
fn follow_title(guessed: &mut Table, title: &str) {
    if type_named_in(title).is_some() {
        guessed.remove("type");
    }
    if task_named_in(title).is_some() {
        guessed.remove("tasks");
    }
}

fn by_slug<'a>(assets: &'a [DraftText], slug: &str) -> Result<&'a DraftText, Failure> {
    let found = assets
        .iter()
        .find(|asset| asset.slug.as_deref() == Some(slug));
    found.ok_or_else(|| {
        failure!("error-not_found-own_asset", value = %slug).hint(msg!("hint-not_found-own_asset"))
    })
}

/// Asks whether the `likely` entry is replaced, or another one. Enter chooses `default`.
fn ask_replaced<'a>(
    session: &mut Session<'_>,
    assets: &'a [DraftText],
    likely: &DraftText,
    default: Option<&DraftText>,
) -> Result<Option<&'a DraftText>, Failure> {
    let language = session.screen.language;
    let choice = |asset: &DraftText| {
        let slug = asset.slug.as_deref().unwrap_or_default();
        let names = msg!(
            "document-replace-entry",
            slug,
            title = text_of(&fields_of(asset), "title").unwrap_or_default()
        );
        Choice::new(slug, &language.say(names))
    };
    let new_entry = || Choice::new(NEW_ENTRY, &language.say(msg!("document-replace-none")));
    let choices = vec![
        default.map_or_else(new_entry, choice),
        choice(likely),
        new_entry(),
    ];
    let slug = session.choose(msg!("document-replace"), choices, |slug| {
        Ok(vec![choice(by_slug(assets, slug)?)])
    })?;
    Ok(by_slug(assets, &slug).ok())
}

/// Asks until the answer is valid for `field`, so that one mistake does not cost all the answers.
fn ask_line(
    session: &mut Session<'_>,
    question: Message,
    field: &str,
    default: &str,
) -> Result<String, Failure> {
    while session.is_interactive() {
        let answer = session.prompt(&question)?;
        if answer.is_empty() {
            break;
        }
        match check_answer(field, &answer) {
            Ok(()) => return Ok(answer),
            Err(failure) => session.output.explain_failure(&failure),
        }
    }
    Ok(default.to_owned())
}

/// Offers some texts for `field`, and accepts another one too.
fn choose_text(
    session: &mut Session<'_>,
    question: Message,
    field: &str,
    offered: &[impl AsRef<str>],
) -> Result<String, Failure> {
    let choices = offered
        .iter()
        .map(|text| Choice::new(text.as_ref(), text.as_ref()));
    session.choose(question, choices.collect(), |typed| {
        check_answer(field, typed)?;
        Ok(vec![Choice::new(typed, typed)])
    })
}

fn check_answer(field: &str, answer: &str) -> Result<(), Failure> {
    let issues = objections(field, &normalise(answer));
    match issues.iter().find(|issue| issue.level() == Level::Error) {
        Some(issue) if answer != NO_TEXT => {
            let why = Problem::from_violation(field, issue).message;
            Err(failure!("error-usage-invalid_answer", why).hint(msg!("hint-usage-invalid_answer")))
        }
        _ => Ok(()),
    }
}

fn ask_type(
    session: &mut Session<'_>,
    share: &Share,
    title: &str,
    guess: Option<&str>,
) -> Result<String, Failure> {
    let suggested = type_named_in(title).unwrap_or(AssetType::Document);
    let default = guess.and_then(AssetType::from_value).unwrap_or(suggested);
    // Nobody would check what a name suggests, so a script gets the general type.
    if !session.is_interactive() && default != AssetType::Software {
        return Ok(AssetType::Document.value().to_owned());
    }

    let language = session.screen.language.tag();
    if share.is_checkout() && session.is_interactive() {
        let named = |name: &str| match name {
            "" => Ok(default.value()),
            name => choice::term("--type", name, &ASSET_TYPE),
        };
        let question = msg!("document-type-line", default = default.label(language));
        let answer = session.prompt_checked(question, |answer| named(answer).map(drop))?;
        return named(&answer).map(str::to_owned);
    }

    let offered = TYPES.iter().map(|(asset_type, _)| *asset_type);
    let choices = std::iter::once(default)
        .chain(offered)
        .map(|asset_type| Choice::new(asset_type.value(), asset_type.label(language)));
    session.choose(msg!("document-type"), choices.collect(), |name| {
        Ok(vec![Choice::new(
            choice::term("--type", name, &ASSET_TYPE)?,
            name,
        )])
    })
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

fn choose_licence(
    session: &mut Session<'_>,
    offered: &[&str],
    has_default: bool,
) -> Result<String, Failure> {
    let language = session.screen.language;
    let choice = |value: &str| {
        let label = match value {
            ATTRIBUTION => msg!("edit-licence-documents", value),
            SHARE_ALIKE => msg!("edit-licence-share-alike", value),
            PUBLIC_DOMAIN => msg!("edit-licence-free", value),
            NO_LICENCE => msg!("edit-licence-none"),
            licence::OFFICIAL_WORK => msg!("edit-licence-official"),
            EUPL => msg!("edit-licence-software", value),
            _ if SOFTWARE_LICENCES.contains(&value) => msg!("edit-licence-other-software", value),
            _ if value.contains(' ') => return Choice::new(value, value),
            _ if value.ends_with("-only") => msg!("document-licence-only", value),
            _ if value.ends_with("-or-later") => msg!("document-licence-or-later", value),
            _ => return Choice::new(value, value),
        };
        Choice::new(value, &language.say(label))
    };

    let choices = offered.iter().copied().map(choice);
    session.choose_or_insist(
        msg!("document-licence"),
        choices.collect(),
        has_default,
        |name| Ok(vec![choice(&parse_licence(name)?)]),
    )
}

fn parse_licence(name: &str) -> Result<String, Failure> {
    if [NO_LICENCE, "keine"].contains(&name.to_lowercase().as_str()) {
        return Ok(NO_LICENCE.to_owned());
    }
    licence::canonical(name).map_err(|_| {
        failure!("error-usage-licence", value = %name).hint(msg!("hint-usage-licence"))
    })
}

/// Returns the date as a draft states it, or `None` for no answer.
fn parse_date(answer: &str, today: Day) -> Result<Option<String>, Failure> {
    if ["", NO_TEXT].contains(&answer) {
        return Ok(None);
    }
    let date = lenient::date(answer)
        .filter(|date| *date <= today.date())
        .ok_or_else(|| {
            failure!("error-usage-document_date", value = %answer)
                .hint(msg!("hint-usage-document_date"))
        })?;
    Ok(Some(date.to_string()))
}
