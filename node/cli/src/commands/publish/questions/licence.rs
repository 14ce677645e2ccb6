//! Settles the licence, and asks for it unless the author has named it.

use kreisnetz_api::failure::{Failure, failure};
use kreisnetz_api::i18n::msg;
use kreisnetz_api::{Problem, ProblemLevel};
use kreisnetz_authoring::share::fields::AssetFields;
use kreisnetz_entries::schema::{FieldName, licence};

use super::line::NO_TEXT;
use super::{Sheet, Subject};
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
const NO_LICENCE: &str = "none";

pub(super) fn settle(
    session: &mut Session<'_>,
    subject: &Subject<'_>,
    sheet: &mut Sheet,
) -> Result<(), Failure> {
    let licence = if let Some(name) = &subject.answers.licence {
        parse_licence(name)?
    } else if let Some(known) = known_licence(subject, &sheet.fields) {
        known.to_owned()
    } else if session.is_interactive() {
        ask_licence(session, subject, &sheet.fields)?
    } else {
        sheet.missing.push(open_licence(subject, &sheet.fields));
        return Ok(());
    };
    set_licence(subject, sheet, &licence);
    Ok(())
}

/// Asks again, with the present licence as the default.
pub(super) fn ask_again(
    session: &mut Session<'_>,
    subject: &Subject<'_>,
    sheet: &mut Sheet,
) -> Result<(), Failure> {
    let mut offered = vec![sheet.fields.text(FieldName::Licence).unwrap_or(NO_LICENCE)];
    let found = found_licences(subject);
    offered.extend(found.iter().map(String::as_str));
    offered.extend(usual_licences(&sheet.fields));
    let licence = choose_licence(session, &offered, true)?;
    set_licence(subject, sheet, &licence);
    Ok(())
}

/// Sets the licence, and warns if the `publiccode.yml` names another.
fn set_licence(subject: &Subject<'_>, sheet: &mut Sheet, licence: &str) {
    if let Some(stated) = subject.found.stated.text(FieldName::Licence)
        && stated != licence
    {
        let message = msg!("problem-licence_overruled", actual = stated);
        sheet.problems.push(Problem::new(
            ProblemLevel::Warning,
            subject.share.name(),
            message,
        ));
    }

    if licence == NO_LICENCE {
        sheet.fields.remove(FieldName::Licence);
    } else {
        sheet.fields.set(FieldName::Licence, licence);
    }
}

/// Returns the licence if the author has named it, and nothing casts doubt on it.
fn known_licence<'a>(subject: &'a Subject<'_>, fields: &'a AssetFields) -> Option<&'a str> {
    let stated = subject.found.stated.text(FieldName::Licence);
    if subject.earlier.is_none() {
        return stated;
    }
    let before = fields.text(FieldName::Licence);
    if fields.is_software()
        && !subject
            .share
            .settles_licence(stated, before, subject.latest.as_ref())
    {
        return None;
    }
    Some(stated.or(before).unwrap_or(NO_LICENCE))
}

/// Says why the author has to name the licence.
fn open_licence(subject: &Subject<'_>, fields: &AssetFields) -> Problem {
    let message = if subject.earlier.is_some() {
        let before = fields.text(FieldName::Licence).unwrap_or(NO_TEXT);
        msg!("problem-licence_unconfirmed", before)
    } else {
        msg!("problem-licence_unstated")
    };
    Problem::error(subject.share.name(), message)
}

fn ask_licence(
    session: &mut Session<'_>,
    subject: &Subject<'_>,
    fields: &AssetFields,
) -> Result<String, Failure> {
    let before = fields.text(FieldName::Licence);
    let found = found_licences(subject);
    let mut offered: Vec<&str> = found.iter().map(String::as_str).collect();
    // Enter grants only what the files or the author have said. A licence text that is not
    // recognised may forbid everything.
    let keeps_earlier = subject.earlier.is_some() && !subject.share.has_licence_text();
    let has_default = !offered.is_empty() || keeps_earlier;
    if subject.earlier.is_some() {
        session.explain(msg!(
            "document-licence-again",
            before = before.unwrap_or(NO_TEXT)
        ));
        offered.push(before.unwrap_or(NO_LICENCE));
    }
    offered.extend(usual_licences(fields));
    choose_licence(session, &offered, has_default)
}

/// Returns the licences that the files suggest. The text of a GNU licence does not say whether its
/// later versions are allowed.
fn found_licences(subject: &Subject<'_>) -> Vec<String> {
    let found = subject.guess(FieldName::Licence).into_iter();
    found
        .flat_map(|name| [name.to_owned(), name.replace("-only", "-or-later")])
        .collect()
}

fn usual_licences(fields: &AssetFields) -> Vec<&'static str> {
    if fields.is_software() {
        return SOFTWARE_LICENCES.to_vec();
    }
    LICENCES.to_vec()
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
