//! Asks the open questions of an import in a terminal.

use std::collections::BTreeSet;

use kreisnetz_api::failure::Failure;
use kreisnetz_api::i18n::{Args, args};
use kreisnetz_api::{PublishData, RowOutcome, TableData, TableQuestion, TableTopic};
use kreisnetz_present::wording::table as wording;
use kreisnetz_present::wording::text::{join_nonempty, line};

use crate::render::layout::hanging;
use crate::session::Session;

/// Maximum number of new rows that are named as possible successors of a missing one.
const NEW_ROWS_MAX: usize = 20;

#[derive(Default)]
pub(super) struct Questions {
    /// The keys of the questions that the user has left open.
    skipped: BTreeSet<String>,
}

impl Questions {
    /// Asks until one question is answered, and returns that choice as `KEY=VALUE`. Returns `None`
    /// if none is left. An answer can change the other questions, so the table must be read again.
    pub(super) fn next_answer(
        &mut self,
        session: &mut Session<'_>,
        planned: &PublishData,
    ) -> Result<Option<String>, Failure> {
        let Some(table) = &planned.table else {
            return Ok(None);
        };
        for question in table
            .questions
            .iter()
            .filter(|question| question.answer.is_none())
        {
            if !question.is_required && self.skipped.contains(&question.key) {
                continue;
            }
            if let Some(choice) = ask(session, table, question)? {
                return Ok(Some(choice));
            }
            self.skipped.insert(question.key.clone());
        }
        Ok(None)
    }
}

/// Returns the choice that answers `question`, or `None` if the user leaves it open.
fn ask(
    session: &mut Session<'_>,
    table: &TableData,
    question: &TableQuestion,
) -> Result<Option<String>, Failure> {
    let screen = session.screen;
    let (title, explanation) = wording::question(screen.language, question);
    let mut text = "\n".to_owned() + &hanging(screen, "", 0, &title, None);
    text += &hanging(screen, "", 0, &explanation, None);

    // Letters, because a number is a row.
    let options: Vec<_> = ('a'..='z').zip(options(session, table, question)).collect();
    for (letter, (_, label)) in &options {
        text += &hanging(screen, &format!("  {letter}  "), 5, label, None);
    }
    session.show(&text);
    let takes_row = question.topic == TableTopic::Missing;
    if takes_row {
        session.explain("table-or-row", &args!["rows" => rows_without_use(table)]);
    }

    let prompt = if question.is_required {
        "table-ask"
    } else {
        "table-ask-optional"
    };
    loop {
        let answer = session.prompt(prompt)?.to_lowercase();
        if answer.is_empty() && !question.is_required {
            return Ok(None);
        }
        if takes_row && answer.parse::<u32>().is_ok() {
            return Ok(Some(format!("{}={answer}", question.key)));
        }
        if let Some((_, (choice, _))) = options
            .iter()
            .find(|(letter, _)| letter.to_string() == answer)
        {
            return Ok(Some(choice.clone()));
        }
        session.explain("table-type-letter", &Args::default());
    }
}

/// Returns the choices that answer `question`, each with its label.
fn options(
    session: &Session<'_>,
    table: &TableData,
    question: &TableQuestion,
) -> Vec<(String, String)> {
    let language = session.screen.language;
    let mut options = Vec::new();
    for option in &question.options {
        let choice = format!("{}={}", question.key, option.value);
        options.push((choice, wording::option(language, question, option)));
    }

    let alike = table
        .questions
        .iter()
        .filter(|other| other.topic == question.topic && other.answer.is_none());
    let count = alike.count();
    if count > 1 {
        for (value, label) in wording::answers_for_all(language, question) {
            let choice = format!("{}={value}", question.topic.key_for_all());
            options.push((
                choice,
                language.text("table-for-all", &args!["count" => count, "answer" => label]),
            ));
        }
    }
    options
}

fn rows_without_use(table: &TableData) -> String {
    let with_outcome = |outcome| table.rows.iter().filter(move |row| row.outcome == outcome);
    let rows = with_outcome(RowOutcome::New).chain(with_outcome(RowOutcome::LeftOut));
    let names = rows.map(|row| format!("{} {}", row.number, line(&row.name)));
    join_nonempty(names.take(NEW_ROWS_MAX), ", ")
}
