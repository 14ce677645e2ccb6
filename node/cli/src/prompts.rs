//! Interactive prompts. Each has a flag that replaces it in non-interactive use.

use std::borrow::Borrow;
use std::collections::BTreeSet;
use std::io;

use kreisnetz_api::failure::{ErrorCode, Failure, failure};
use kreisnetz_api::i18n::{Message, msg, with_plain_spaces};
use kreisnetz_api::terminal;
use rustyline::DefaultEditor;
use rustyline::error::ReadlineError;

use crate::fit;
use crate::output::OutputFormat;
use crate::render::layout::hanging;
use crate::session::Session;

/// One answer in the list of [`Session::choose`].
pub(crate) struct Choice {
    value: String,
    label: String,
}

impl Choice {
    pub(crate) fn new(value: &str, label: &str) -> Self {
        Self {
            value: value.to_owned(),
            label: terminal::line(label),
        }
    }
}

impl Session<'_> {
    pub(crate) const fn is_interactive(&self) -> bool {
        self.terminal.is_some()
    }

    /// Whether to ask for confirmation. Returns `false` with `--yes` or `--dry-run`.
    pub(crate) const fn needs_confirmation(&self) -> bool {
        !self.global.yes && !self.global.dry_run
    }

    /// Asks for confirmation. Enter only repeats the question, because somebody who has accepted
    /// several suggestions with it would otherwise lose all answers.
    ///
    /// # Errors
    ///
    /// `declined`, or `missing_input` if the session is not interactive.
    pub(crate) fn confirm(&mut self, question: impl Borrow<Message>) -> Result<(), Failure> {
        self.confirm_or(None, question)
    }

    /// Like [`confirm`](Self::confirm), but defaults to yes.
    pub(crate) fn confirm_default_yes(
        &mut self,
        question: impl Borrow<Message>,
    ) -> Result<(), Failure> {
        self.confirm_or(Some(true), question)
    }

    /// Shows `plan` and asks for confirmation. Non-interactive JSON output omits the plan.
    pub(crate) fn confirm_plan(
        &mut self,
        plan: &str,
        question: impl Borrow<Message>,
    ) -> Result<(), Failure> {
        let is_shown = self.is_interactive() || self.output.format == OutputFormat::Text;
        self.confirm_statement(if is_shown { plan } else { "" }, question)
    }

    /// Shows `statement` and asks for confirmation. The statement is printed even without a
    /// terminal.
    pub(crate) fn confirm_statement(
        &mut self,
        statement: &str,
        question: impl Borrow<Message>,
    ) -> Result<(), Failure> {
        self.show(statement);
        self.confirm(question)
    }

    /// Prints what the user needs to answer a prompt.
    pub(crate) fn show(&mut self, text: &str) {
        self.output.show(text);
    }

    fn confirm_or(
        &mut self,
        default: Option<bool>,
        question: impl Borrow<Message>,
    ) -> Result<(), Failure> {
        if self.ask(default, question)? {
            Ok(())
        } else {
            Err(ErrorCode::Declined.into())
        }
    }

    /// Asks until the answer is yes or no. Enter chooses `default`, if there is one.
    pub(crate) fn ask(
        &mut self,
        default: Option<bool>,
        question: impl Borrow<Message>,
    ) -> Result<bool, Failure> {
        if !self.is_interactive() {
            return Err(missing("--yes"));
        }
        loop {
            let answer = self.prompt(question.borrow())?;
            let choice = if answer.is_empty() {
                default
            } else {
                yes_or_no(&answer)
            };
            match choice {
                Some(choice) => return Ok(choice),
                None => self.explain(msg!("prompt-yes-or-no")),
            }
        }
    }

    /// Returns the value of `flag`, or prompts for it until `check` accepts the answer.
    pub(crate) fn flag_or_prompt(
        &mut self,
        value: Option<String>,
        flag: &str,
        question: impl Borrow<Message>,
        check: impl Fn(&str) -> Result<(), Failure>,
    ) -> Result<String, Failure> {
        let is_given = |answer: &str| match answer {
            "" => Err(missing(flag)),
            _ => check(answer),
        };
        match value {
            Some(value) => Ok(value),
            None if self.is_interactive() => self.prompt_checked(question, is_given),
            None => Err(missing(flag)),
        }
    }

    /// Prompts until `check` accepts the answer or the input ends, and explains each refusal.
    pub(crate) fn prompt_checked(
        &mut self,
        question: impl Borrow<Message>,
        check: impl Fn(&str) -> Result<(), Failure>,
    ) -> Result<String, Failure> {
        loop {
            let answer = self.prompt(question.borrow())?;
            match check(&answer) {
                Ok(()) => return Ok(answer),
                Err(_) if answer.is_empty() => {}
                Err(failure) => self.output.explain_failure(&failure),
            }
        }
    }

    /// Shows `choices` as a numbered list, and returns the value of the one that the user picks.
    /// The first is the default, and is taken without a question if the session is not interactive.
    ///
    /// An answer that is no number goes to `look_up`. If that finds one choice, it is taken, and if
    /// it finds several, they become the new list.
    pub(crate) fn choose(
        &mut self,
        question: impl Borrow<Message>,
        mut choices: Vec<Choice>,
        look_up: impl Fn(&str) -> Result<Vec<Choice>, Failure>,
    ) -> Result<String, Failure> {
        if !self.is_interactive() {
            return Ok(choices.swap_remove(0).value);
        }
        self.choose_or_insist(question, choices, true, look_up)
    }

    /// Like [`Self::choose`] in an interactive session. Unless the list `has_default`, Enter only repeats
    /// the question.
    pub(crate) fn choose_or_insist(
        &mut self,
        question: impl Borrow<Message>,
        mut choices: Vec<Choice>,
        has_default: bool,
        look_up: impl Fn(&str) -> Result<Vec<Choice>, Failure>,
    ) -> Result<String, Failure> {
        loop {
            let mut seen = BTreeSet::new();
            choices.retain(|choice| seen.insert(choice.value.clone()));
            self.explain(question.borrow());
            for (number, choice) in (1..).zip(&choices) {
                let number = format!("  {number}  ");
                self.show(&hanging(
                    self.screen,
                    &number,
                    number.len(),
                    &choice.label,
                    None,
                ));
            }

            let answer = if has_default {
                self.prompt(msg!("choice-number"))?
            } else {
                self.flag_or_prompt(None, "", msg!("choice-required"), |_| Ok(()))?
            };
            if answer.is_empty() {
                return Ok(choices.swap_remove(0).value);
            }
            if let Ok(number) = answer.trim_end_matches('.').parse::<usize>() {
                if (1..=choices.len()).contains(&number) {
                    return Ok(choices.swap_remove(number - 1).value);
                }
                continue;
            }
            match look_up(&answer) {
                Ok(mut found) if found.len() == 1 => return Ok(found.swap_remove(0).value),
                Ok(found) => choices = found,
                Err(failure) => self.output.explain_failure(&failure),
            }
        }
    }

    /// Prints `message` as context for a prompt, even with `--quiet`.
    pub(crate) fn explain(&mut self, message: impl Borrow<Message>) {
        let text = self.say(message);
        self.output.write_note(&text);
    }

    /// Prints the message `question` and reads one line.
    pub(crate) fn prompt(&mut self, question: impl Borrow<Message>) -> Result<String, Failure> {
        let question: &Message = question.borrow();
        let text = self.say(msg!("prompt", text = question));
        let text = with_plain_spaces(&fit::lines(&text, self.output.widths.stderr));
        if self.can_edit_lines {
            return self.edit_line(&text);
        }
        let _ = write!(self.output.stderr, "{text} ").and_then(|()| self.output.stderr.flush());
        let mut line = String::new();
        match self.stdin.read_line(&mut line) {
            Ok(0) => Err(Failure::from(ErrorCode::Declined)),
            Ok(_) => Ok(terminal::line(line.trim())),
            Err(error) => Err(read_failure(&error)),
        }
    }

    /// Reads a line in which the arrow keys work.
    fn edit_line(&mut self, prompt: &str) -> Result<String, Failure> {
        let editor = match &mut self.line_editor {
            Some(editor) => editor,
            unset => unset.insert(DefaultEditor::new().map_err(Failure::internal)?),
        };
        match editor.readline(&format!("{prompt} ")) {
            Ok(line) => Ok(terminal::line(line.trim())),
            Err(ReadlineError::Interrupted) => Err(crate::interrupt::raise()),
            Err(ReadlineError::Io(error)) => Err(read_failure(&error)),
            Err(ReadlineError::Eof) => Err(ErrorCode::Declined.into()),
            Err(error) => Err(Failure::internal(format!("reading from stdin: {error}"))),
        }
    }
}

/// Explains an answer that is not UTF-8. The question is not repeated, because the line editor stops
/// at the first wrong byte and would take the rest of the word for the next answer.
fn read_failure(error: &io::Error) -> Failure {
    if error.kind() != io::ErrorKind::InvalidData {
        return Failure::internal(format!("reading from stdin: {error}"));
    }
    failure!("error-usage-answer_encoding").hint(msg!("hint-usage-answer_encoding"))
}

pub(crate) fn missing(flag: &str) -> Failure {
    failure!("error-missing_input-flag", %flag).hint(msg!("hint-missing_input-flag", %flag))
}

pub(crate) fn yes_or_no(answer: &str) -> Option<bool> {
    match answer.to_lowercase().as_str() {
        "y" | "yes" | "j" | "ja" => Some(true),
        "n" | "no" | "nein" => Some(false),
        _ => None,
    }
}
