//! Commands that the program suggests to its user.
//!
//! A suggestion must work when the user pastes it. Only the command line knows what that takes, so
//! `sudo`, `--home` and the names of an instance are added while rendering. Nor may it be broken across
//! lines, so a text has each command between `<cmd>` and `</cmd>`.

use std::borrow::Cow;
use std::fmt;

use schemars::{JsonSchema, Schema, SchemaGenerator};
use serde::{Deserialize, Serialize};

use crate::terminal;

const PROGRAM: &str = "kreisnetz";

/// Stands for a space in a command until the text is printed. The figure space is one column wide,
/// no line is broken at it, and [`terminal::line`] keeps it.
const UNBROKEN_SPACE: &str = "\u{2007}";
/// Stands for `<cmd>` and `</cmd>` while a message is rendered. [`terminal::line`] removes it, so no
/// argument has one.
const BOUNDARY: &str = "\u{e000}";

/// How the user reaches her node. The default needs neither `sudo` nor `--home`.
#[derive(Clone, Debug, Eq, PartialEq)]
pub struct Installation {
    /// Everything that stands before the name of a command.
    program: Cow<'static, str>,
    /// Empty, or the flag with a space before it. For commands that always need `sudo`.
    home_flag: String,
    service_unit: Cow<'static, str>,
    backup_unit: Cow<'static, str>,
    settings_folder: Cow<'static, str>,
    /// What stands between the words of a command.
    space: &'static str,
}

impl Default for Installation {
    fn default() -> Self {
        Self {
            program: PROGRAM.into(),
            home_flag: String::new(),
            service_unit: "kreisnetz".into(),
            backup_unit: "kreisnetz-backup".into(),
            settings_folder: "/etc/kreisnetz".into(),
            space: " ",
        }
    }
}

impl Installation {
    /// Describes a node whose commands need `--home` with the value `home`.
    pub fn at_home(home: &str) -> Self {
        let home_flag = format!(" --home {}", shell_quote(&terminal::line(home)));
        Self {
            program: format!("{PROGRAM}{home_flag}").into(),
            home_flag,
            ..Self::default()
        }
    }

    /// Describes the instance `name` of `kreisnetz@.service`.
    pub fn of_instance(name: &str) -> Self {
        let word = shell_quote(&terminal::line(name));
        Self {
            service_unit: format!("kreisnetz@{word}").into(),
            backup_unit: format!("kreisnetz-backup@{word}").into(),
            settings_folder: format!("/etc/kreisnetz/instances/{word}").into(),
            ..Self::at_home(&format!("@{name}"))
        }
    }

    /// Describes a node that `KREISNETZ_HOME` selects. Only commands with `sudo` need `--home`,
    /// because `sudo` drops the variable.
    pub fn at_home_from_variable(home: &str) -> Self {
        Self {
            program: PROGRAM.into(),
            ..Self::at_home(home)
        }
    }

    pub fn with_sudo(mut self) -> Self {
        self.program = format!("sudo {PROGRAM}{}", self.home_flag).into();
        self
    }

    /// Renders each command as one word, for text that is wrapped later. No shell understands such a
    /// command, so the text has to be printed [`with_plain_spaces`].
    pub fn for_wrapping(mut self) -> Self {
        self.space = UNBROKEN_SPACE;
        self
    }

    /// Keeps `text` on one line, like a command.
    pub fn unbroken(&self, text: &str) -> String {
        text.replace(' ', self.space)
    }

    /// Renders the commands in a message that went through [`mark_boundaries`].
    pub(super) fn render_commands(&self, text: &str) -> String {
        let mut rendered = String::with_capacity(text.len());
        let mut parts = text.split(BOUNDARY);
        while let Some(prose) = parts.next() {
            rendered += prose;
            rendered += &self.unbroken(parts.next().unwrap_or_default());
        }
        rendered
    }

    /// Returns the variables that every message may use. `kreisnetz_macros` has the same list.
    pub(super) fn variables(&self) -> [(&'static str, &str); 5] {
        [
            ("kreisnetz", &*self.program),
            ("home_flag", self.home_flag.as_str()),
            ("service_unit", &*self.service_unit),
            ("backup_unit", &*self.backup_unit),
            ("settings_folder", &*self.settings_folder),
        ]
    }
}

/// Marks where the commands begin and end in a `text` of the Fluent files.
pub(super) fn mark_boundaries(text: &str) -> Cow<'_, str> {
    if !text.contains("cmd>") {
        return text.into();
    }
    text.replace("<cmd>", BOUNDARY)
        .replace("</cmd>", BOUNDARY)
        .into()
}

/// Undoes [`Installation::for_wrapping`], once the lines of `text` are final.
pub fn with_plain_spaces(text: &str) -> String {
    text.replace(UNBROKEN_SPACE, " ")
}

/// A command line in English, without `--home`, such as `kreisnetz show uelzen/kuubu`.
#[derive(Clone, Debug, Deserialize, Eq, PartialEq, Serialize)]
#[serde(try_from = "String", into = "String")]
pub struct SuggestedCommand(Action);

#[derive(Clone, Debug, Eq, PartialEq)]
enum Action {
    /// A command of this program. Its arguments are already quoted for the shell.
    Run {
        name: String,
        arguments: String,
    },
    StartService,
}

impl SuggestedCommand {
    /// Takes the words after the program's name, unquoted: `["show", &name, "--all"]`.
    pub fn new(words: impl IntoIterator<Item = impl AsRef<str>>) -> Self {
        let mut words = words.into_iter().map(|word| quote_word(word.as_ref()));
        let name = words.next().unwrap_or_default();
        let arguments = words.collect::<Vec<_>>().join(" ");
        Self(Action::Run { name, arguments })
    }

    /// Returns the command that has systemd start the node.
    pub const fn start_service() -> Self {
        Self(Action::StartService)
    }

    /// Whether this runs the command with the English name `command`.
    pub fn runs(&self, command: &str) -> bool {
        matches!(&self.0, Action::Run { name, .. } if name == command)
    }

    /// Returns the line to paste. `translate` gets the English name of the command.
    pub(super) fn line(
        &self,
        installation: &Installation,
        translate: impl FnOnce(&str) -> String,
    ) -> String {
        let Action::Run { name, arguments } = &self.0 else {
            return format!("sudo systemctl start {}", installation.service_unit);
        };
        // Anybody can read the help, and it is the same for every home.
        let program = if self.runs("help") {
            PROGRAM
        } else {
            &*installation.program
        };
        let line = format!("{program} {} {arguments}", translate(name));
        terminal::line(line.trim_end())
    }
}

impl fmt::Display for SuggestedCommand {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str(&self.line(&Installation::default(), str::to_owned))
    }
}

impl From<SuggestedCommand> for String {
    fn from(command: SuggestedCommand) -> Self {
        command.to_string()
    }
}

impl TryFrom<String> for SuggestedCommand {
    type Error = &'static str;

    fn try_from(line: String) -> Result<Self, Self::Error> {
        let start_line = Self::start_service().to_string();
        if line == start_line {
            return Ok(Self::start_service());
        }
        // The words are quoted again, so that the sender cannot add a second command.
        match shlex::split(&line).as_deref() {
            Some([program, words @ ..]) if program == PROGRAM => Ok(Self::new(words)),
            _ => Err("not a command of kreisnetz"),
        }
    }
}

impl JsonSchema for SuggestedCommand {
    fn inline_schema() -> bool {
        true
    }

    fn schema_name() -> Cow<'static, str> {
        "SuggestedCommand".into()
    }

    fn json_schema(generator: &mut SchemaGenerator) -> Schema {
        String::json_schema(generator)
    }
}

/// Like [`shell_quote`], but leaves a word with umlauts alone, such as a German command's name.
pub(super) fn quote_word(word: &str) -> String {
    if !word.is_empty() && word.chars().all(char::is_alphabetic) {
        word.to_owned()
    } else {
        shell_quote(word)
    }
}

/// Quotes `text` as a single shell word if necessary (POSIX.1-2017, Shell Command Language, 2.2.2).
pub fn shell_quote(text: &str) -> String {
    let is_plain = |c: char| c.is_ascii_alphanumeric() || "-_./:@%+=,".contains(c);
    if !text.is_empty() && text.chars().all(is_plain) {
        text.to_owned()
    } else {
        format!("'{}'", text.replace('\'', r"'\''"))
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::{SuggestedCommand, shell_quote};

    #[test]
    fn quotes_only_when_needed() {
        assert_eq!(shell_quote("127.0.0.1:8480"), "127.0.0.1:8480");
        assert_eq!(shell_quote(""), "''");
        assert_eq!(
            shell_quote(r#"["/ip4/203.0.113.10/tcp/443"]"#),
            r#"'["/ip4/203.0.113.10/tcp/443"]'"#
        );
        assert_eq!(shell_quote("Amt d'Or"), r"'Amt d'\''Or'");
    }

    #[test]
    fn received_command_runs_nothing_else() {
        let forged = SuggestedCommand::try_from("kreisnetz show a/b;id".to_owned());
        assert_eq!(forged.unwrap().to_string(), "kreisnetz show 'a/b;id'");
    }

    #[test]
    fn a_command_is_a_string_in_json() {
        for (command, line) in [
            (SuggestedCommand::new(["undo"]), "kreisnetz undo"),
            (
                SuggestedCommand::new(["search", "a b", "--all"]),
                "kreisnetz search 'a b' --all",
            ),
            (
                SuggestedCommand::start_service(),
                "sudo systemctl start kreisnetz",
            ),
        ] {
            let json = serde_json::to_value(&command).unwrap();
            assert_eq!(json, line);
            let received: SuggestedCommand = serde_json::from_value(json).unwrap();
            assert_eq!(received, command);
        }
    }
}
