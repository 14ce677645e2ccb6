//! Tolerant reading of received entries. Only authors apply the strict rules.

use super::{Entry, Writer};
use crate::schema::{self, Issue, ValidationContext, tolerant};

/// A received entry with unknown and invalid fields removed.
#[derive(Clone, Debug, Eq, PartialEq)]
pub struct SanitisedEntry {
    /// The sanitised entry. Its encoded bytes and digest are still those of the original.
    pub entry: Entry,
    /// Whether this node can use the entry in search results and statistics.
    pub status: Status,
}

/// Whether this node can use a received entry. Entries are stored and relayed regardless of their
/// status.
#[derive(Clone, Debug, Eq, PartialEq)]
pub enum Status {
    /// The entry is included in search results and statistics.
    Readable {
        /// Validation errors in optional fields. The invalid values were removed from the entry.
        hidden: Vec<Issue>,
    },
    /// The entry requires a newer version of the program.
    NeedsUpgrade,
    /// The entry is ignored because a required field is missing or invalid.
    Invalid(Vec<Issue>),
}

impl Status {
    /// Whether the entry can be read. Only readable entries are included in search results and
    /// statistics.
    pub const fn is_readable(&self) -> bool {
        matches!(self, Self::Readable { .. })
    }

    /// Returns the errors that caused fields or the entire entry to be ignored.
    pub fn issues(&self) -> &[Issue] {
        match self {
            Self::Readable { hidden: issues } | Self::Invalid(issues) => issues,
            Self::NeedsUpgrade => &[],
        }
    }
}

impl Entry {
    /// Whether the entry requires a newer version of this program.
    pub fn needs_upgrade(&self) -> bool {
        let schema = self.kind().map_or(&tolerant::ANY_KIND, schema::of);
        self.version > schema::VERSION || !tolerant::understands_critical_fields(schema, &self.root)
    }

    /// Removes unknown and invalid fields from an entry that `author` published. The result does
    /// not depend on the current date.
    pub fn read(mut self, author: &Writer) -> SanitisedEntry {
        let needs_upgrade = self.needs_upgrade();
        let schema = match self.kind() {
            Some(kind) if !needs_upgrade => schema::of(kind),
            _ => &tolerant::ANY_KIND,
        };
        let context = ValidationContext::default().with_author(author);
        let pruned = tolerant::prune(schema, &mut self.root, context);

        let status = match pruned {
            _ if needs_upgrade => Status::NeedsUpgrade,
            Ok(hidden) => Status::Readable { hidden },
            Err(issues) => Status::Invalid(issues),
        };
        SanitisedEntry {
            entry: self,
            status,
        }
    }
}
