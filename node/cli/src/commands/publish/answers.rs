//! The flags that answer the questions of `publish` in advance.

use std::path::PathBuf;

use kreisnetz_api::failure::{Failure, failure};
use kreisnetz_api::i18n::msg;

use crate::args::parse_bool;

/// The answers that were given in advance.
#[derive(clap::Args, Debug, Default, PartialEq)]
pub(super) struct Answers {
    #[arg(long, alias = "titel", value_name = "WORDS")]
    pub(super) title: Option<String>,
    #[arg(long, value_name = "TEXT")]
    pub(super) summary: Option<String>,
    #[arg(long = "type", alias = "art", value_name = "TYPE")]
    pub(super) asset_type: Option<String>,
    #[arg(long, alias = "aufgabe", value_name = "TASK")]
    pub(super) task: Option<String>,
    #[arg(long, aliases = ["license", "lizenz"], value_name = "SPDX")]
    pub(super) licence: Option<String>,
    #[arg(long, value_name = "V")]
    pub(super) version: Option<String>,
    #[arg(long, alias = "hinweise", value_name = "FILE")]
    pub(super) notes: Option<PathBuf>,
    #[arg(long)]
    pub(super) notes_from_commits: bool,
    #[arg(long, alias = "voraussetzungen", value_name = "TEXT")]
    pub(super) requirements: Option<String>,
    #[arg(long, alias = "datum", value_name = "DATE")]
    pub(super) date: Option<String>,
    #[arg(long, alias = "ersetze", value_name = "SLUG")]
    pub(super) replace: Option<String>,
    #[arg(long, alias = "durchsuchbar", value_name = "BOOL", num_args = 0..=1, require_equals = true,
        default_missing_value = "yes", value_parser = parse_bool)]
    pub(super) searchable: Option<bool>,
}

impl Answers {
    /// Fails if these answers cannot apply to `count` files or folders.
    pub(super) fn check_count(&self, count: usize) -> Result<(), Failure> {
        let is_unused = count == 0 && *self != Self::default();
        let is_title_shared = count > 1 && (self.title.is_some() || self.replace.is_some());
        if is_unused || is_title_shared {
            return Err(
                failure!("error-usage-document_flags").hint(msg!("hint-usage-document_flags"))
            );
        }
        Ok(())
    }
}
