//! Asks for the title, summary, description, requirements and repository.

use kreisnetz_api::failure::Failure;
use kreisnetz_api::i18n::{Message, msg};
use kreisnetz_api::terminal;
use kreisnetz_authoring::share::fields::{english_text, is_software, set_text, text_of};

use super::Interview;
use super::line::{NO_TEXT, ask_line, check_answer, choose_text};
use crate::session::Session;

impl Interview<'_> {
    pub(super) fn ask_title(&mut self, session: &mut Session<'_>) -> Result<(), Failure> {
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

    pub(super) fn ask_summary(&mut self, session: &mut Session<'_>) -> Result<(), Failure> {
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
    pub(super) fn ask_description(&mut self, session: &mut Session<'_>) -> Result<(), Failure> {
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

    /// Asks what a county needs to run the software. `dependsOn` in a `publiccode.yml` prefills it.
    pub(super) fn ask_requirements(&mut self, session: &mut Session<'_>) -> Result<(), Failure> {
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

    pub(super) fn ask_repository(&mut self, session: &mut Session<'_>) -> Result<(), Failure> {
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

    /// Asks for the title, summary and description again.
    pub(super) fn ask_texts_again(&mut self, session: &mut Session<'_>) -> Result<(), Failure> {
        self.amend(session, "title", |default| msg!("document-title", default))?;
        self.amend(session, "summary", |default| {
            msg!("document-summary", default)
        })?;
        let description = text_of(&self.fields, "description");
        if let Some(description) = description {
            session.show(&format!("{}\n", terminal::block(description)));
            self.amend(session, "description", |_| msg!("document-description"))?;
        }
        Ok(())
    }

    /// Asks for the text `key`, with its present value as the default.
    pub(super) fn amend(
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
}
