//! Settles the version, the notes and the date of a release.

use kreisnetz_api::failure::{Failure, failure};
use kreisnetz_api::i18n::msg;
use kreisnetz_api::{Day, terminal};
use kreisnetz_authoring::share::notes_of_file;
use kreisnetz_entries::draft::DRAFT_BYTES_MAX;
use kreisnetz_entries::lenient;
use kreisnetz_entries::schema::FieldName;
use kreisnetz_entries::text::unescape_markup;

use super::Interview;
use super::line::{NO_TEXT, ask_line, choose_text};
use crate::client::Client;
use crate::commands::publish::latest::is_published;
use crate::session::Session;

impl Interview<'_> {
    pub(super) fn settle_version(&mut self, session: &mut Session<'_>) -> Result<(), Failure> {
        let unclear = self
            .share
            .unclear_versions()
            .filter(|_| self.fields.is_software());
        let candidates = match (&self.answers.version, unclear) {
            (Some(version), _) => vec![self.share.typed_version(version)],
            (None, Some(offered)) if session.is_interactive() => {
                vec![choose_text(
                    session,
                    msg!("document-versions-name"),
                    FieldName::Version,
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
        let version = match (&candidates[..], self.fields.text(FieldName::Version)) {
            ([], None) => return Ok(()),
            ([], Some(before)) => ask_line(
                session,
                msg!("document-version", default = before),
                FieldName::Version,
                before,
            )?,
            ([only], _) => only.clone(),
            _ if session.is_interactive() => choose_text(
                session,
                msg!("document-versions"),
                FieldName::Version,
                &candidates,
            )?,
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
    pub(super) async fn settle_notes(
        &mut self,
        session: &mut Session<'_>,
        client: &Client,
    ) -> Result<(), Failure> {
        // The notes of earlier files are not those of these.
        if self.fields.has_text(FieldName::ReleaseNotes)
            && !self.fields.has_text(FieldName::Version)
            && !self.is_published(client).await
        {
            self.fields.remove(FieldName::ReleaseNotes);
        }

        let notes = if let Some(path) = &self.answers.notes {
            let bytes = session.read(path, DRAFT_BYTES_MAX as u64)?;
            notes_of_file(&path.display().to_string(), &bytes)?
        } else if self.fields.contains(FieldName::ReleaseNotes) {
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
            self.fields.remove(FieldName::ReleaseNotes);
        } else {
            self.fields.set(FieldName::ReleaseNotes, &notes);
        }
        Ok(())
    }

    /// Asks for the date of a document. Software has that of its commit or its publication.
    pub(super) async fn settle_date(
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

    /// Asks for the version and the date again.
    pub(super) fn ask_release_again(&mut self, session: &mut Session<'_>) -> Result<(), Failure> {
        if let Some(default) = self.fields.text(FieldName::Version) {
            let version = ask_line(
                session,
                msg!("document-version", default),
                FieldName::Version,
                default,
            )?;
            let before = self.fields.clone();
            self.share
                .set_release(&mut self.fields, &version, &mut self.problems);
            // Notes that the author has given are about these files, under any version.
            if self.answers.notes.is_some() {
                self.fields.copy_from(&before, FieldName::ReleaseNotes);
            }
        }
        if self.is_document() {
            self.ask_date_again(session)?;
        }
        Ok(())
    }

    fn ask_date_again(&mut self, session: &mut Session<'_>) -> Result<(), Failure> {
        let today = session.output.now.day();
        let before = self.fields.released();
        let default = before.as_deref().unwrap_or(NO_TEXT);
        let question = msg!("document-date-again", default);
        let answer =
            session.prompt_checked(question, |answer| parse_date(answer, today).map(drop))?;
        if !answer.is_empty() {
            self.set_date(parse_date(&answer, today)?);
        }
        Ok(())
    }

    fn set_date(&mut self, date: Option<String>) {
        match date {
            Some(date) => self.fields.set(FieldName::Released, &date),
            None => self.fields.remove(FieldName::Released),
        }
    }

    fn is_document(&self) -> bool {
        !self.fields.is_software() && !self.share.is_checkout()
    }

    /// Whether the files are those of the last release.
    async fn is_published(&self, client: &Client) -> bool {
        match self.earlier {
            Some(earlier) => is_published(client, self.share, earlier).await,
            None => false,
        }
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
