//! Asks for one line of text, and checks it against the schema.

use kreisnetz_api::Problem;
use kreisnetz_api::failure::{Failure, failure};
use kreisnetz_api::i18n::{Message, msg};
use kreisnetz_authoring::share::fields::objections;
use kreisnetz_entries::schema::{FieldName, Level};
use kreisnetz_entries::text::normalise;

use crate::prompts::Choice;
use crate::session::Session;

/// The answer that removes a text.
pub(super) const NO_TEXT: &str = "-";

/// Asks until the answer is valid for `field`, so that one mistake does not cost all the answers.
pub(super) fn ask_line(
    session: &mut Session<'_>,
    question: Message,
    field: FieldName,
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
pub(super) fn choose_text(
    session: &mut Session<'_>,
    question: Message,
    field: FieldName,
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

pub(super) fn check_answer(field: FieldName, answer: &str) -> Result<(), Failure> {
    let issues = objections(field, &normalise(answer));
    match issues.iter().find(|issue| issue.level() == Level::Error) {
        Some(issue) if answer != NO_TEXT => {
            let why = Problem::from_violation(field.as_str(), issue).message;
            Err(failure!("error-usage-invalid_answer", why).hint(msg!("hint-usage-invalid_answer")))
        }
        _ => Ok(()),
    }
}
