//! Untrusted text, which must be sanitised before printing.

use std::fmt;

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

/// Untrusted text from a catalog or a peer. In JSON, the text stays exactly as it was signed.
///
/// The type deliberately has no `Display` implementation. Use [`crate::terminal`] to print it
/// without control characters.
#[derive(
    Clone, Default, Deserialize, Eq, Hash, JsonSchema, Ord, PartialEq, PartialOrd, Serialize,
)]
#[serde(transparent)]
#[schemars(
    rename = "UntrustedText",
    description = "Text from another county, exactly as signed. Escape it before display."
)]
pub struct UntrustedText(String);

impl UntrustedText {
    /// Returns the raw text, which is not safe to print.
    pub fn as_untrusted(&self) -> &str {
        &self.0
    }
}

impl From<String> for UntrustedText {
    fn from(text: String) -> Self {
        Self(text)
    }
}

impl From<&str> for UntrustedText {
    fn from(text: &str) -> Self {
        Self(text.to_owned())
    }
}

impl fmt::Debug for UntrustedText {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(formatter, "UntrustedText({:?})", self.0)
    }
}
