//! Settles the version, the notes and the date of a release.

use kreisnetz_api::failure::{Failure, failure};
use kreisnetz_api::i18n::msg;
use kreisnetz_api::{Day, terminal};
use kreisnetz_authoring::share::fields::AssetFields;
use kreisnetz_authoring::share::notes_of_file;
use kreisnetz_entries::draft::DRAFT_BYTES_MAX;
use kreisnetz_entries::lenient;
use kreisnetz_entries::schema::FieldName;
use kreisnetz_entries::text::unescape_markup;

use super::line::{NO_TEXT, ask_line, choose_text};
use super::{Sheet, Subject};
use crate::client::Client;
use crate::commands::publish::latest::{is_published, published_notes};
use crate::session::Session;

pub(super) fn settle_version(
    session: &mut Session<'_>,
    subject: &Subject<'_>,
    sheet: &mut Sheet,
) -> Result<(), Failure> {
    let unclear = subject
        .share
        .unclear_versions()
        .filter(|_| sheet.fields.is_software());
    let candidates = match (&subject.answers.version, unclear) {
        (Some(version), _) => vec![subject.share.typed_version(version)],
        (None, Some(offered)) if session.is_interactive() => {
            vec![choose_text(
                session,
                msg!("document-versions-name"),
                FieldName::Version,
                &offered,
            )?]
        }
        (None, Some(_)) => {
            sheet.report_missing(subject.share, msg!("problem-version_unclear"));
            return Ok(());
        }
        (None, None) => {
            subject
                .share
                .versions(&sheet.fields, subject.earlier, session.is_interactive())
        }
    };
    let version = match (&candidates[..], sheet.fields.text(FieldName::Version)) {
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
            sheet.report_missing(
                subject.share,
                msg!("problem-version_unstated", names = candidates.join(", ")),
            );
            return Ok(());
        }
    };
    subject
        .share
        .set_release(&mut sheet.fields, &version, &mut sheet.problems);
    Ok(())
}

/// Takes the notes from `--notes`, or from the commits if the release has none and the author agrees.
pub(super) async fn settle_notes(
    session: &mut Session<'_>,
    client: &Client,
    subject: &Subject<'_>,
    sheet: &mut Sheet,
) -> Result<(), Failure> {
    // The notes of earlier files are not those of these.
    if sheet.fields.has_text(FieldName::ReleaseNotes)
        && !sheet.fields.has_text(FieldName::Version)
        && !is_last_release(client, subject).await
    {
        sheet.fields.remove(FieldName::ReleaseNotes);
    }

    // The author may have corrected or removed the notes of another version that is published again.
    if let Some(earlier) = subject.earlier
        && let Some(version) = sheet.fields.text(FieldName::Version)
        && AssetFields::of(earlier).text(FieldName::Version) != Some(version)
        && let Some(notes) = published_notes(client, earlier, version).await
    {
        sheet.fields.remove(FieldName::ReleaseNotes);
        for (language, text) in notes {
            sheet
                .fields
                .set_in(FieldName::ReleaseNotes, language, &text);
        }
        if subject.answers.notes.is_none() {
            return Ok(());
        }
    }

    let notes = if let Some(path) = &subject.answers.notes {
        let bytes = session.read(path, DRAFT_BYTES_MAX as u64)?;
        notes_of_file(&path.display().to_string(), &bytes)?
    } else if sheet.fields.contains(FieldName::ReleaseNotes) {
        return Ok(());
    } else if subject.answers.notes_from_commits {
        let (notes, shortened) = subject.share.commit_notes(subject.earlier)?;
        sheet.problems.extend(shortened);
        notes
    } else if session.is_interactive() {
        // A shallow clone has nothing to offer.
        let (notes, shortened) = subject
            .share
            .commit_notes(subject.earlier)
            .unwrap_or_default();
        let notes = offer_commits(session, notes)?;
        sheet
            .problems
            .extend(shortened.filter(|_| !notes.is_empty()));
        notes
    } else {
        return Ok(());
    };
    if notes.is_empty() {
        sheet.fields.remove(FieldName::ReleaseNotes);
    } else {
        sheet.fields.set(FieldName::ReleaseNotes, &notes);
    }
    Ok(())
}

/// Asks for the date of a document. Software has that of its commit or its publication.
pub(super) async fn settle_date(
    session: &mut Session<'_>,
    client: &Client,
    subject: &Subject<'_>,
    fields: &mut AssetFields,
) -> Result<(), Failure> {
    let today = session.output.now.day();
    let answer = match &subject.answers.date {
        Some(date) => date.clone(),
        None if !is_document(subject, fields) || is_last_release(client, subject).await => {
            return Ok(());
        }
        None if session.is_interactive() => session
            .prompt_checked(msg!("document-date"), |answer| {
                parse_date(answer, today).map(drop)
            })?,
        None => String::new(),
    };

    // The date of the earlier text is not that of this one.
    set_date(fields, parse_date(&answer, today)?);
    Ok(())
}

/// Asks for the version and the date again.
pub(super) fn ask_again(
    session: &mut Session<'_>,
    subject: &Subject<'_>,
    sheet: &mut Sheet,
) -> Result<(), Failure> {
    if let Some(default) = sheet.fields.text(FieldName::Version) {
        let version = ask_line(
            session,
            msg!("document-version", default),
            FieldName::Version,
            default,
        )?;
        let before = sheet.fields.clone();
        subject
            .share
            .set_release(&mut sheet.fields, &version, &mut sheet.problems);
        // Notes that the author has given are about these files, under any version.
        if subject.answers.notes.is_some() {
            sheet.fields.copy_from(&before, FieldName::ReleaseNotes);
        }
    }
    if is_document(subject, &sheet.fields) {
        ask_date_again(session, &mut sheet.fields)?;
    }
    Ok(())
}

fn ask_date_again(session: &mut Session<'_>, fields: &mut AssetFields) -> Result<(), Failure> {
    let today = session.output.now.day();
    let before = fields.released();
    let default = before.as_deref().unwrap_or(NO_TEXT);
    let question = msg!("document-date-again", default);
    let answer = session.prompt_checked(question, |answer| parse_date(answer, today).map(drop))?;
    if !answer.is_empty() {
        set_date(fields, parse_date(&answer, today)?);
    }
    Ok(())
}

fn set_date(fields: &mut AssetFields, date: Option<String>) {
    match date {
        Some(date) => fields.set(FieldName::Released, &date),
        None => fields.remove(FieldName::Released),
    }
}

fn is_document(subject: &Subject<'_>, fields: &AssetFields) -> bool {
    !fields.is_software() && !subject.share.is_checkout()
}

/// Whether the files are those of the last release.
async fn is_last_release(client: &Client, subject: &Subject<'_>) -> bool {
    match subject.earlier {
        Some(earlier) => is_published(client, subject.share, earlier).await,
        None => false,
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
