//! A message as a value, which has no language yet.

use kreisnetz_entries::reference::EntryName;
use std::borrow::Cow;
use std::collections::BTreeMap;
use std::path::{self, Path, PathBuf};

use serde::{Deserialize, Serialize};

use super::command::SuggestedCommand;
use crate::{Day, UntrustedText};

pub(super) type Arguments = BTreeMap<Cow<'static, str>, Value>;

/// The key of a text and its arguments. Build one with [`msg!`](super::msg).
///
/// In JSON it is `{"message": "3 days ago", "message_key": "ago-days", "args": {"count": 3}}`.
#[derive(Clone, Debug, Eq, PartialEq)]
pub struct Message {
    pub(super) key: Cow<'static, str>,
    pub(super) args: Arguments,
}

/// An argument of a message.
#[derive(Clone, Debug, Deserialize, Eq, PartialEq, Serialize)]
#[serde(untagged)]
pub enum Value {
    /// Any text. Rendering removes line breaks, control and invisible characters.
    Text(String),
    /// A count, which gets thousands separators and selects the plural form.
    Count(u64),
    /// Items that are shown with commas between them.
    List(Vec<Value>),
    /// Items that are shown on a line each.
    Lines {
        lines: Vec<Value>,
    },
    Size {
        bytes: u64,
    },
    Day {
        day: Day,
    },
    Command {
        command: SuggestedCommand,
    },
    Message(Box<Message>),
}

impl Message {
    /// For the macros, which have checked `key`.
    #[doc(hidden)]
    pub const fn unchecked(key: &'static str) -> Self {
        Self {
            key: Cow::Borrowed(key),
            args: Arguments::new(),
        }
    }

    /// Adds an argument to a message of a [`Family`](super::Family). Nothing checks its name.
    pub fn with(mut self, name: impl Into<Cow<'static, str>>, value: impl Argument) -> Self {
        self.args.insert(name.into(), value.to_value());
        self
    }

    /// Changes an argument, if the message has it.
    pub(crate) fn replace_argument(&mut self, name: &str, value: impl Argument) {
        if let Some(argument) = self.args.get_mut(name) {
            *argument = value.to_value();
        }
    }

    pub(crate) fn key(&self) -> &str {
        &self.key
    }
}

impl Value {
    pub const fn size(bytes: u64) -> Self {
        Self::Size { bytes }
    }

    pub fn list(items: impl IntoIterator<Item = impl Argument>) -> Self {
        Self::List(items.into_iter().map(|item| item.to_value()).collect())
    }

    pub fn lines(items: impl IntoIterator<Item = impl Argument>) -> Self {
        let lines = items.into_iter().map(|item| item.to_value()).collect();
        Self::Lines { lines }
    }
}

/// Conversion of an argument of `msg!` into a [`Value`].
#[diagnostic::on_unimplemented(note = "write `name = %value` to use the value's `Display`")]
pub trait Argument {
    fn to_value(&self) -> Value;
}

impl<T: Argument + ?Sized> Argument for &T {
    fn to_value(&self) -> Value {
        (**self).to_value()
    }
}

macro_rules! arguments {
    ($($name:ident: $type:ty => $value:expr,)+) => {$(
        impl Argument for $type {
            fn to_value(&self) -> Value {
                let $name = self;
                $value
            }
        }
    )+};
}

arguments! {
    text: str => Value::Text(text.to_owned()),
    name: EntryName => name.as_str().to_value(),
    name: crate::InboxRef => name.as_str().to_value(),
    text: String => Value::Text(text.clone()),
    text: Cow<'_, str> => Value::Text(text.to_string()),
    text: UntrustedText => text.as_untrusted().to_value(),
    path: Path => path.display().to_value(),
    path: PathBuf => path.display().to_value(),
    path: path::Display<'_> => Value::Text(path.to_string()),
    count: u64 => Value::Count(*count),
    count: usize => Value::Count(*count as u64),
    day: Day => Value::Day { day: *day },
    command: SuggestedCommand => Value::Command { command: command.clone() },
    message: Message => Value::Message(Box::new(message.clone())),
    value: Value => value.clone(),
}
