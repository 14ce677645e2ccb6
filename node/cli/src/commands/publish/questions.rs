//! The order in which `publish` asks about a file or a folder. Each submodule has the questions on one
//! topic.

mod classification;
mod licence;
mod line;
mod release;
mod replaced;
mod texts;

use kreisnetz_api::failure::{Failure, failure};
use kreisnetz_api::i18n::{Language, Message, msg};
use kreisnetz_api::{AssetDraftsRequest, DraftRequest, DraftText, Problem, choice, terminal};
use kreisnetz_authoring::share::fields::AssetFields;
use kreisnetz_authoring::share::{Evidence, OwnAsset, Published, Share};
use kreisnetz_entries::schema::FieldName;
use kreisnetz_entries::vocabulary::AssetType;

use self::line::NO_TEXT;
use self::replaced::{ask_replaced, by_slug, require_certainty};
use super::answers::Answers;
use super::latest::published_release;
use crate::client::Client;
use crate::progress::waiting;
use crate::session::Session;

/// What an author has said about a file or a folder.
pub(super) struct Description {
    pub(super) draft: DraftText,
    pub(super) problems: Vec<Problem>,
    fields: AssetFields,
    /// The entry that the files seemed to be a new version of, or that `--replace` has named.
    candidate: Option<DraftText>,
    /// The entry that is replaced.
    earlier: Option<DraftText>,
}

impl Description {
    pub(super) fn title(&self) -> &str {
        self.fields.text(FieldName::Title).unwrap_or_default()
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
    given_type: Option<AssetType>,
    /// See [`Description`].
    candidate: Option<&'a DraftText>,
    earlier: Option<&'a DraftText>,
    /// The latest release of `earlier`, if that is software.
    latest: Option<Published>,
    found: Evidence,
    fields: AssetFields,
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
            let asset_type = classification::parse_type(name)?;
            found.guessed.set_type(asset_type);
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
            fields: AssetFields::default(),
            problems,
            missing: Vec::new(),
        })
    }

    async fn run(
        mut self,
        session: &mut Session<'_>,
        client: &Client,
    ) -> Result<Description, Failure> {
        self.fields = self.earlier.map(AssetFields::of).unwrap_or_default();
        let is_software_now = self.given_type == Some(AssetType::Software);
        if let Some(earlier) = self.earlier
            && (self.fields.is_software() || is_software_now || self.share.has_publiccode())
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
        self.ask_texts_again(session)?;
        self.ask_type_and_task_again(session)?;
        self.ask_requirements(session)?;
        if self.fields.is_software() {
            self.amend(session, FieldName::Repository, |default| {
                msg!("document-repository", default)
            })?;
        }
        self.ask_licence_again(session)?;
        self.ask_release_again(session)
    }

    /// Takes what the author has said in advance. A flag overrules `publiccode.yml`.
    fn take_statements(&mut self) -> Result<(), Failure> {
        let answers = self.answers;
        let fields = &mut self.fields;
        let before = fields.clone();
        self.share
            .apply_statements(fields, &self.found, self.latest.as_ref());
        if answers.title.is_some() {
            fields.copy_from(&before, FieldName::Title);
        }
        // The translation of an earlier text would be outdated.
        if answers.summary.is_some()
            && answers.summary.as_deref() != fields.text(FieldName::Summary)
        {
            fields.remove(FieldName::Summary);
        }

        // Without `--replace`, the flag has only found the entry, whose title may have been edited since.
        if let Some(title) = &answers.title
            && (self.earlier.is_none() || answers.replace.is_some())
            && fields.text(FieldName::Title) != Some(title)
        {
            fields.set(FieldName::Title, title);
        }
        match answers.summary.as_deref() {
            Some("" | NO_TEXT) => fields.remove(FieldName::Summary),
            Some(summary) => fields.set_in(FieldName::Summary, Language::German, summary),
            None => {}
        }
        match answers.requirements.as_deref() {
            Some("" | NO_TEXT) => fields.remove(FieldName::Requirements),
            Some(text) if fields.text(FieldName::Requirements) != Some(text) => {
                fields.set(FieldName::Requirements, text);
            }
            _ => {}
        }
        if let Some(asset_type) = self.given_type {
            fields.set_type(asset_type);
        }
        if let Some(name) = &answers.task {
            fields.set_main_task(choice::task("--task", name)?.id());
        }
        if let Some(is_searchable) = answers.searchable {
            fields.set_searchable(is_searchable);
        }
        Ok(())
    }

    fn guess(&self, field: FieldName) -> Option<&str> {
        self.found.guessed.text(field)
    }

    fn proposal(&self, field: FieldName) -> Option<&str> {
        self.found.proposed.text(field)
    }

    fn report_missing(&mut self, message: Message) {
        let problem = Problem::error(self.share.name(), message);
        self.missing.push(problem);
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
