//! The comment by which a draft remembers its row.
//!
//! It contains a checksum of each imported field. A field that no longer matches its checksum was
//! edited by hand. No copy of the values is kept, so erasing a draft leaves nothing behind.

use std::collections::BTreeMap;

use kreisnetz_api::failure::Failure;
use kreisnetz_identity::Digest;
use serde_json::Value;

use crate::drafts::update::parse_values;

const PREFIX: &str = "# imported from ";
const SEPARATOR: &str = ", checksums ";
const CHECKSUM_DIGITS: usize = 10;

#[derive(Clone, Debug, Default, Eq, PartialEq)]
pub(super) struct Stamp {
    /// Name of the file from which the table was first imported.
    pub(super) table: String,
    /// Checksum of the row's product name.
    pub(super) row: String,
    /// Checksums of the imported fields, by key.
    pub(super) fields: BTreeMap<String, String>,
}

pub(super) fn checksum(text: &str) -> String {
    Digest::of(text.as_bytes()).to_string()[..CHECKSUM_DIGITS].to_owned()
}

impl Stamp {
    /// Returns the checksums of the fields of a generated draft.
    pub(super) fn fields_of(draft: &str) -> Result<BTreeMap<String, String>, Failure> {
        let sum = |(key, value): (String, Value)| (key, checksum(&value.to_string()));
        Ok(parse_values(draft)?.into_iter().map(sum).collect())
    }

    pub(super) fn from_draft(draft: &str) -> Option<Self> {
        let line = draft.lines().find_map(|line| line.strip_prefix(PREFIX))?;
        let (table, sums) = line.rsplit_once(SEPARATOR)?;
        let sums = sums
            .split_whitespace()
            .filter_map(|sum| sum.split_once('='));
        let mut fields: BTreeMap<_, _> = sums
            .map(|(key, sum)| (key.to_owned(), sum.to_owned()))
            .collect();
        Some(Self {
            table: table.to_owned(),
            row: fields.remove("row")?,
            fields,
        })
    }

    /// Returns `draft` with this stamp as its last line.
    pub(super) fn apply_to(&self, draft: &str) -> String {
        let lines: Vec<&str> = draft
            .lines()
            .filter(|line| !line.starts_with(PREFIX))
            .collect();
        let fields = self.fields.iter().map(|(key, sum)| format!(" {key}={sum}"));
        let (text, fields) = (lines.join("\n"), String::from_iter(fields));
        let Self { table, row, .. } = self;
        format!(
            "{}\n\n{PREFIX}{table}{SEPARATOR}row={row}{fields}\n",
            text.trim_end()
        )
    }

    /// Reconstructs the previously imported draft, which is the base for a three-way merge of
    /// `incoming` into `local`.
    ///
    /// If both drafts changed a field, its old value is unknown and a placeholder is used.
    pub(super) fn base(&self, local: &str, incoming: &str) -> Result<String, Failure> {
        let side = |text: &str| {
            let values: toml::Table = text.parse().map_err(Failure::internal)?;
            Ok::<_, Failure>((Self::fields_of(text)?, values))
        };
        let sides = [side(local)?, side(incoming)?];
        let base = self.fields.iter().map(|(key, sum)| {
            let side = sides.iter().find(|(sums, _)| sums.get(key) == Some(sum));
            let value = side.and_then(|(_, values)| values.get(key).cloned());
            (key.clone(), value.unwrap_or(toml::Value::Boolean(false)))
        });
        Ok(toml::Table::from_iter(base).to_string())
    }
}
