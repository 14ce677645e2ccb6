//! Parameters of `init`.

use std::path::PathBuf;
use std::str::FromStr;

use kreisnetz_api::i18n::Language;
use kreisnetz_identity::ROOT_KEYS_MAX;

use crate::founding::Founder;

/// Parameters of `init`, after any interactive prompts.
#[derive(Clone, Debug, Eq, PartialEq)]
pub struct InitRequest {
    pub home: PathBuf,
    /// Official code, slug or name of the county.
    pub county: String,
    /// Name of a partner organisation. Used instead of `county`.
    pub partner: Option<String>,
    /// Total and required number of recovery keys.
    pub root_keys: RootKeys,
    /// Mailbox of the responsible office.
    pub contact: String,
    /// Output file for the recovery sheet. If `None`, the sheet is displayed instead.
    pub sheet: Option<PathBuf>,
    pub language: Language,
    /// Charter file. Not needed if the home already has a charter.
    pub network: Option<PathBuf>,
    /// The node's addresses if it founds a new network, otherwise `None`.
    pub found: Option<Founder>,
    /// The proxy: `env`, `none` or an address.
    pub proxy: String,
    /// Whether to only report what would be created.
    pub dry_run: bool,
}

impl InitRequest {
    /// Returns the new value of `proxy.url`, or `None` if the setting stays as it is.
    pub fn proxy_setting(&self) -> Option<&str> {
        match self.proxy.as_str() {
            "" | "env" => None,
            url => Some(url),
        }
    }
}

/// An m-of-n threshold for the recovery keys. For example, `2/3` requires two of three keys.
///
/// The threshold must be a majority of the keys.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub struct RootKeys {
    pub(super) threshold: usize,
    pub(super) count: usize,
}

#[derive(Clone, Copy, Debug, Eq, PartialEq, thiserror::Error)]
#[error("expected a value such as 2/3: more than half of at most {ROOT_KEYS_MAX} keys")]
pub struct RootKeysError;

impl Default for RootKeys {
    fn default() -> Self {
        Self {
            threshold: 1,
            count: 1,
        }
    }
}

impl FromStr for RootKeys {
    type Err = RootKeysError;

    fn from_str(text: &str) -> Result<Self, Self::Err> {
        let (threshold, count) = text.split_once('/').ok_or(RootKeysError)?;
        match (threshold.parse(), count.parse::<usize>()) {
            (Ok(threshold), Ok(count))
                if count <= ROOT_KEYS_MAX && (count / 2 + 1..=count).contains(&threshold) =>
            {
                Ok(Self { threshold, count })
            }
            _ => Err(RootKeysError),
        }
    }
}
