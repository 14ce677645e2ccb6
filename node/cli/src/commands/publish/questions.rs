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
    let mut sheet = Sheet::default();
    let mut subject = Subject::new(share, answers, &mut sheet.problems)?;
    if session.is_interactive() {
        session.explain(msg!("document-new", name = terminal::line(share.name())));
    }

    if let Some(name) = &answers.replace {
        let slug = session.reference(name)?;
        let named = client.call(&DraftRequest { slug }).await?.data;
        let earlier = by_slug(assets, named.slug.as_deref().unwrap_or(name))?;
        subject.candidate = Some(earlier);
        subject.earlier = Some(earlier);
    } else if let Some(likely) = share.predecessor(parsed, &subject.found, answers.title.as_deref())
    {
        require_certainty(session, client, share, likely).await?;
        subject.candidate = Some(likely.entry);
        subject.earlier = ask_replaced(session, assets, likely.entry, Some(likely.entry))?;
    }
    ask(session, client, subject, sheet).await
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
    let mut sheet = Sheet::default();
    let mut subject = Subject::new(share, answers, &mut sheet.problems)?;
    subject.candidate = before.candidate.as_ref();
    if let Some(candidate) = &before.candidate {
        subject.earlier = ask_replaced(session, &assets, candidate, before.earlier.as_ref())?;
    }

    // The answers about one entry are no defaults for another.
    let slug = |entry: Option<&DraftText>| entry.and_then(|entry| entry.slug.clone());
    if slug(subject.earlier) != slug(before.earlier.as_ref()) {
        return ask(session, client, subject, sheet).await;
    }
    sheet.fields.clone_from(&before.fields);
    ask_again(session, &subject, &mut sheet)?;
    sheet.finish(&subject)
}

/// What is known about a file or a folder before its fields are asked for.
struct Subject<'a> {
    share: &'a Share,
    answers: &'a Answers,
    given_type: Option<AssetType>,
    /// See [`Description`].
    candidate: Option<&'a DraftText>,
    earlier: Option<&'a DraftText>,
    /// The latest release of `earlier`, if that is software.
    latest: Option<Published>,
    found: Evidence,
}

impl<'a> Subject<'a> {
    fn new(
        share: &'a Share,
        answers: &'a Answers,
        problems: &mut Vec<Problem>,
    ) -> Result<Self, Failure> {
        let mut found = share.evidence(problems)?;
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
        })
    }

    fn guess(&self, field: FieldName) -> Option<&str> {
        self.found.guessed.text(field)
    }

    fn proposal(&self, field: FieldName) -> Option<&str> {
        self.found.proposed.text(field)
    }
}

/// What the questions fill in.
#[derive(Default)]
struct Sheet {
    fields: AssetFields,
    problems: Vec<Problem>,
    /// The questions that a script has left open.
    missing: Vec<Problem>,
}

impl Sheet {
    fn report_missing(&mut self, share: &Share, message: Message) {
        self.missing.push(Problem::error(share.name(), message));
    }

    fn finish(mut self, subject: &Subject<'_>) -> Result<Description, Failure> {
        if !self.missing.is_empty() {
            // A value that was skipped in a `publiccode.yml` may be why an answer is missing.
            self.missing.append(&mut self.problems);
            return Err(failure!("error-missing_input-answers")
                .hint(msg!("hint-missing_input-answers"))
                .with_problems(self.missing));
        }
        let fields = self.fields.clone();
        Ok(Description {
            draft: subject
                .share
                .draft(fields, subject.earlier, &mut self.problems)?,
            problems: self.problems,
            fields: self.fields,
            candidate: subject.candidate.cloned(),
            earlier: subject.earlier.cloned(),
        })
    }
}

/// Asks for what is still open. An entry that exists keeps its texts, its type and its task.
async fn ask(
    session: &mut Session<'_>,
    client: &Client,
    mut subject: Subject<'_>,
    mut sheet: Sheet,
) -> Result<Description, Failure> {
    sheet.fields = subject.earlier.map(AssetFields::of).unwrap_or_default();
    let is_software_now = subject.given_type == Some(AssetType::Software);
    if let Some(earlier) = subject.earlier
        && (sheet.fields.is_software() || is_software_now || subject.share.has_publiccode())
    {
        let loading = published_release(client, earlier);
        subject.latest = waiting(&mut session.output, msg!("progress-check"), loading).await;
    }
    take_statements(&subject, &mut sheet.fields)?;

    if subject.earlier.is_none() {
        texts::ask_title(session, &subject, &mut sheet)?;
        texts::ask_summary(session, &subject, &mut sheet)?;
        texts::ask_description(session, &subject, &mut sheet.fields)?;
        classification::ask(session, &subject, &mut sheet.fields)?;
        if subject.answers.requirements.is_none() {
            texts::ask_requirements(session, &mut sheet.fields)?;
        }
        texts::ask_repository(session, &subject, &mut sheet.fields)?;
    }
    licence::settle(session, &subject, &mut sheet)?;
    release::settle_version(session, &subject, &mut sheet)?;
    release::settle_notes(session, client, &subject, &mut sheet).await?;
    release::settle_date(session, client, &subject, &mut sheet.fields).await?;
    sheet.finish(&subject)
}

/// Asks for each field again. Enter keeps its value.
fn ask_again(
    session: &mut Session<'_>,
    subject: &Subject<'_>,
    sheet: &mut Sheet,
) -> Result<(), Failure> {
    let fields = &mut sheet.fields;
    texts::ask_again(session, fields)?;
    classification::ask_again(session, subject, fields)?;
    texts::ask_requirements(session, fields)?;
    if fields.is_software() {
        texts::amend(session, fields, FieldName::Repository, |default| {
            msg!("document-repository", default)
        })?;
    }
    licence::ask_again(session, subject, sheet)?;
    release::ask_again(session, subject, sheet)
}

/// Takes what the author has said in advance. A flag overrules `publiccode.yml`.
fn take_statements(subject: &Subject<'_>, fields: &mut AssetFields) -> Result<(), Failure> {
    let answers = subject.answers;
    let before = fields.clone();
    subject
        .share
        .apply_statements(fields, &subject.found, subject.latest.as_ref());
    if answers.title.is_some() {
        fields.copy_from(&before, FieldName::Title);
    }
    // The translation of an earlier text would be outdated.
    if answers.summary.is_some() && answers.summary.as_deref() != fields.text(FieldName::Summary) {
        fields.remove(FieldName::Summary);
    }

    // Without `--replace`, the flag has only found the entry, whose title may have been edited since.
    if let Some(title) = &answers.title
        && (subject.earlier.is_none() || answers.replace.is_some())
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
    if let Some(asset_type) = subject.given_type {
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
