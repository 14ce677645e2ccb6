//! Asks for the title, summary, description, requirements and repository.

use kreisnetz_api::failure::Failure;
use kreisnetz_api::i18n::{Language, Message, msg};
use kreisnetz_api::terminal;
use kreisnetz_authoring::share::fields::AssetFields;
use kreisnetz_entries::schema::FieldName;

use super::line::{NO_TEXT, ask_line, check_answer, choose_text};
use super::{Sheet, Subject};
use crate::session::Session;

pub(super) fn ask_title(
    session: &mut Session<'_>,
    subject: &Subject<'_>,
    sheet: &mut Sheet,
) -> Result<(), Failure> {
    if sheet.fields.has_text(FieldName::Title) {
        return Ok(());
    }
    // A README's first heading is too often "Installation", or that of a template.
    let is_unnamed =
        subject.found.guessed.is_software() && subject.proposal(FieldName::Title).is_none();
    if is_unnamed && !session.is_interactive() {
        sheet.report_missing(subject.share, msg!("problem-title_unstated"));
        return Ok(());
    }

    let name = subject.guess(FieldName::Title).unwrap_or_default();
    let title = match subject.found.heading.as_deref() {
        // Nobody would check the title inside a file for a script, and it may be that of a template.
        Some(heading) if heading != name && session.is_interactive() => choose_text(
            session,
            msg!("document-titles"),
            FieldName::Title,
            &[heading, name],
        )?,
        _ => ask_line(
            session,
            msg!("document-title", default = name),
            FieldName::Title,
            name,
        )?,
    };
    set_answer(subject, &mut sheet.fields, FieldName::Title, &title);
    Ok(())
}

/// Sets a German text, with its translation if it is the one from the `publiccode.yml`.
fn set_answer(subject: &Subject<'_>, fields: &mut AssetFields, field: FieldName, german: &str) {
    fields.set_in(field, Language::German, german);
    if subject.proposal(field) == Some(german)
        && let Some(english) = subject.found.proposed.english_text(field)
    {
        fields.set_in(field, Language::English, english);
    }
}

pub(super) fn ask_summary(
    session: &mut Session<'_>,
    subject: &Subject<'_>,
    sheet: &mut Sheet,
) -> Result<(), Failure> {
    if sheet.fields.has_text(FieldName::Summary) || subject.answers.summary.is_some() {
        return Ok(());
    }
    if !session.is_interactive() && subject.proposal(FieldName::Summary).is_none() {
        if subject.found.guessed.is_software() {
            sheet.report_missing(subject.share, msg!("problem-summary_unstated"));
        }
        return Ok(());
    }

    if let Some(text) = &subject.found.foreign_summary {
        session.explain(msg!(
            "document-summary-foreign",
            text = terminal::line(text)
        ));
    }
    let summary = match subject.guess(FieldName::Summary) {
        Some(guess) => ask_line(
            session,
            msg!("document-summary", default = guess),
            FieldName::Summary,
            guess,
        )?,
        // The name of a program rarely says what it does, so Enter does not skip this.
        None if subject.found.guessed.is_software() => session.flag_or_prompt(
            None,
            "--summary",
            msg!("document-summary-software"),
            |answer| check_answer(FieldName::Summary, answer),
        )?,
        None => ask_line(
            session,
            msg!("document-summary-open"),
            FieldName::Summary,
            NO_TEXT,
        )?,
    };
    if summary != NO_TEXT {
        set_answer(subject, &mut sheet.fields, FieldName::Summary, &summary);
    }
    Ok(())
}

/// Shows the description that the headings suggest, and lets the author replace it.
pub(super) fn ask_description(
    session: &mut Session<'_>,
    subject: &Subject<'_>,
    fields: &mut AssetFields,
) -> Result<(), Failure> {
    if let Some(guess) = subject.guess(FieldName::Description)
        && session.is_interactive()
        && subject.answers.searchable != Some(false)
    {
        session.explain(msg!("document-description-suggested"));
        session.show(&format!("{}\n", terminal::block(guess)));
        let description = ask_line(
            session,
            msg!("document-description"),
            FieldName::Description,
            guess,
        )?;
        if description != NO_TEXT {
            fields.set(FieldName::Description, &description);
        }
    }
    Ok(())
}

/// Asks what a county needs to run the software. `dependsOn` in a `publiccode.yml` prefills it.
pub(super) fn ask_requirements(
    session: &mut Session<'_>,
    fields: &mut AssetFields,
) -> Result<(), Failure> {
    if !fields.is_software() || !session.is_interactive() {
        return Ok(());
    }

    session.explain(msg!("document-requirements"));
    let text = match fields.text(FieldName::Requirements) {
        Some(default) => {
            let question = msg!("document-requirements-stated", default);
            ask_line(session, question, FieldName::Requirements, default)?
        }
        None => ask_line(
            session,
            msg!("document-requirements-open"),
            FieldName::Requirements,
            NO_TEXT,
        )?,
    };
    if text == NO_TEXT {
        fields.remove(FieldName::Requirements);
    } else if fields.text(FieldName::Requirements) != Some(&text) {
        fields.set(FieldName::Requirements, &text);
    }
    Ok(())
}

pub(super) fn ask_repository(
    session: &mut Session<'_>,
    subject: &Subject<'_>,
    fields: &mut AssetFields,
) -> Result<(), Failure> {
    let remote = subject.guess(FieldName::Repository);
    let proposed = subject.proposal(FieldName::Repository);
    if !fields.is_software() || (proposed.is_none() && !subject.share.is_checkout()) {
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
                FieldName::Repository,
                &offered,
            )?
        }
        (Some(_), None) if !session.is_interactive() => return Ok(()),
        _ => {
            let default = proposed.or(remote).unwrap_or(NO_TEXT);
            let question = msg!("document-repository", default);
            ask_line(session, question, FieldName::Repository, default)?
        }
    };
    if address != NO_TEXT {
        fields.set(FieldName::Repository, &address);
    }
    Ok(())
}

/// Asks for the title, summary and description again.
pub(super) fn ask_again(
    session: &mut Session<'_>,
    fields: &mut AssetFields,
) -> Result<(), Failure> {
    amend(session, fields, FieldName::Title, |default| {
        msg!("document-title", default)
    })?;
    amend(session, fields, FieldName::Summary, |default| {
        msg!("document-summary", default)
    })?;
    let description = fields.text(FieldName::Description);
    if let Some(description) = description {
        session.show(&format!("{}\n", terminal::block(description)));
        amend(session, fields, FieldName::Description, |_| {
            msg!("document-description")
        })?;
    }
    Ok(())
}

/// Asks for the text `field`, with its present value as the default.
pub(super) fn amend(
    session: &mut Session<'_>,
    fields: &mut AssetFields,
    field: FieldName,
    question: impl Fn(&str) -> Message,
) -> Result<(), Failure> {
    let before = fields.text(field).unwrap_or(NO_TEXT);
    let answer = ask_line(session, question(before), field, before)?;
    if answer == NO_TEXT && field != FieldName::Title {
        fields.remove(field);
    } else if answer != before && answer != NO_TEXT {
        fields.set(field, &answer);
    }
    Ok(())
}
