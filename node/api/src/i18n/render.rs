//! Turns messages into text and into JSON.

use std::borrow::{Borrow, Cow};

use fluent_bundle::{FluentArgs, FluentValue};
use schemars::{JsonSchema, Schema, SchemaGenerator};
use serde::{Deserialize, Deserializer, Serialize, Serializer};

use super::bundles::Wording;
use super::message::Arguments;
use super::{Installation, Language, Message, SuggestedCommand, Value, bundles, date, msg, number};
use crate::terminal;

impl Language {
    /// Renders `message`, with suggested commands in their plain form.
    pub fn say(self, message: impl Borrow<Message>) -> String {
        self.say_for(&Installation::default(), message.borrow())
    }

    /// Renders `message`, with suggested commands that work in `installation`.
    ///
    /// # Panics
    ///
    /// In a debug build, if a message of this process does not fit the Fluent files.
    pub fn say_for(self, installation: &Installation, message: &Message) -> String {
        self.render(installation, Wording::General, message)
    }

    /// Renders `message` for a web form, whose readers know neither commands nor drafts. It
    /// prefers the Fluent attribute `.form`, also in messages that are arguments.
    pub fn say_in_form(self, message: impl Borrow<Message>) -> String {
        self.render(&Installation::default(), Wording::Form, message.borrow())
    }

    fn render(self, installation: &Installation, wording: Wording, message: &Message) -> String {
        if let Some(text) = self.try_render(installation, wording, message) {
            return text;
        }
        // Only a received message owns its key, and a node that was taken over may send anything.
        debug_assert!(
            matches!(message.key, Cow::Owned(_)),
            "{message:?} does not fit the Fluent files"
        );
        terminal::line(&message.key)
    }

    /// Translates the name of a command. Most commands for operators keep their English name.
    pub fn command_name(self, english: &str) -> String {
        self.say(msg!("command-name", command = english))
    }

    /// Returns `None` if there is no such message, or if it lacks an argument.
    fn try_render(
        self,
        installation: &Installation,
        wording: Wording,
        message: &Message,
    ) -> Option<String> {
        let mut arguments = FluentArgs::new();
        for (name, value) in &message.args {
            let value = match value {
                Value::Count(count) => FluentValue::from(*count),
                _ => FluentValue::from(self.argument(installation, wording, value)),
            };
            arguments.set(name.as_ref(), value);
        }
        for (name, value) in installation.variables() {
            arguments.set(name, value);
        }
        let text = bundles::format(self, wording, &message.key, &arguments)?;
        Some(installation.render_commands(&text))
    }

    fn argument(self, installation: &Installation, wording: Wording, value: &Value) -> String {
        let join = |items: &[Value], separator| {
            let texts: Vec<_> = items
                .iter()
                .map(|item| self.argument(installation, wording, item))
                .collect();
            texts.join(separator)
        };
        match value {
            Value::Text(text) => terminal::line(text),
            Value::Count(count) => number::integer(self, *count),
            Value::List(items) => join(items, ", "),
            Value::Lines { lines } => join(lines, "\n"),
            Value::Size { bytes } => number::size(self, *bytes),
            Value::Day { day } => date::day(self, *day),
            Value::Command { command } => command.render(self, installation),
            Value::Message(message) => self.render(installation, wording, message),
        }
    }
}

impl SuggestedCommand {
    /// Returns the line that works in `installation`, with the command's name in `language`.
    pub fn render(&self, language: Language, installation: &Installation) -> String {
        let line = self.line(installation, |name| language.command_name(name));
        installation.unbroken(&line)
    }
}

impl Message {
    /// Returns the argument `name` as the English text shows it.
    pub(crate) fn english_argument(&self, name: &str) -> Option<String> {
        let value = self.args.get(name)?;
        Some(Language::English.argument(&Installation::default(), Wording::General, value))
    }
}

/// A text for people, and what a client needs to translate it.
#[derive(Deserialize, JsonSchema, Serialize)]
struct Document {
    /// The text in English.
    message: String,
    /// Name of the text. It may change with any version.
    message_key: String,
    /// The values that the text contains.
    // Generators of clients fail on a recursive union, so the schema leaves the values open.
    #[schemars(with = "serde_json::Map<String, serde_json::Value>")]
    args: Arguments,
}

impl JsonSchema for Message {
    fn schema_name() -> Cow<'static, str> {
        "Message".into()
    }

    fn json_schema(generator: &mut SchemaGenerator) -> Schema {
        Document::json_schema(generator)
    }
}

impl Serialize for Message {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let document = Document {
            message: Language::English.say(self),
            message_key: self.key.to_string(),
            args: self.args.clone(),
        };
        document.serialize(serializer)
    }
}

impl<'de> Deserialize<'de> for Message {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let document = Document::deserialize(deserializer)?;
        Ok(Self {
            key: document.message_key.into(),
            args: document.args,
        })
    }
}
