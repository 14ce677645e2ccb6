//! Message arguments.

use fluent_bundle::{FluentArgs, FluentValue};

use crate::{UntrustedText, terminal};

/// A message argument.
#[derive(Clone, Debug, PartialEq)]
pub enum Value {
    /// Text with control and invisible characters removed.
    Text(String),
    /// A count, which also selects the plural form.
    Count(u64),
}

impl From<&str> for Value {
    fn from(text: &str) -> Self {
        Self::Text(terminal::line(text))
    }
}

impl From<String> for Value {
    fn from(text: String) -> Self {
        Self::from(text.as_str())
    }
}

impl From<&String> for Value {
    fn from(text: &String) -> Self {
        Self::from(text.as_str())
    }
}

impl From<&UntrustedText> for Value {
    fn from(text: &UntrustedText) -> Self {
        Self::from(text.as_untrusted())
    }
}

impl From<u64> for Value {
    fn from(count: u64) -> Self {
        Self::Count(count)
    }
}

impl From<usize> for Value {
    fn from(count: usize) -> Self {
        Self::Count(count as u64)
    }
}

/// Named message arguments.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Args(Vec<(String, Value)>);

impl Args {
    pub fn set(&mut self, name: &str, value: impl Into<Value>) {
        self.0.push((name.to_owned(), value.into()));
    }

    pub(super) fn to_fluent(&self) -> FluentArgs<'_> {
        self.0
            .iter()
            .map(|(name, value)| match value {
                Value::Text(text) => (name.as_str(), FluentValue::from(text.as_str())),
                Value::Count(count) => (name.as_str(), FluentValue::from(*count)),
            })
            .collect()
    }
}

/// Creates [`Args`] from `"name" => value` pairs.
#[macro_export]
macro_rules! args {
    ($($name:literal => $value:expr),* $(,)?) => {{
        #[allow(unused_mut)]
        let mut arguments = $crate::i18n::Args::default();
        $(arguments.set($name, $value);)*
        arguments
    }};
}
