//! The reader's view of an entry. Authors are strict, readers are tolerant.

use super::{Entry, Writer};
use crate::schema::{self, Fault, Known, tolerant};

/// An entry reduced to what this version understands and may show.
#[derive(Clone, Debug, Eq, PartialEq)]
pub struct Reading {
    /// The entry without unknown and invalid fields. Its bytes and digest are unchanged. Terms,
    /// languages and licences may be unknown, but are safe to show as text.
    pub entry: Entry,
    /// Whether the entry is searched and counted.
    pub status: Status,
}

/// A reader's verdict on an entry. Entries are stored and relayed regardless of it.
#[derive(Clone, Debug, Eq, PartialEq)]
pub enum Status {
    /// Searched and counted, even if its kind is unknown.
    Readable {
        /// Faults of the optional values that were removed.
        hidden: Vec<Fault>,
    },
    /// Left out: it has a later version, or `crit` names a field that is not understood.
    NeedsUpgrade,
    /// Left out: a required field is missing or invalid.
    Invalid(Vec<Fault>),
}

impl Status {
    /// Whether the entry is searched and counted.
    #[must_use]
    pub const fn is_readable(&self) -> bool {
        matches!(self, Self::Readable { .. })
    }

    /// Returns the faults for which fields or the whole entry are left out.
    #[must_use]
    pub fn faults(&self) -> &[Fault] {
        match self {
            Self::Readable { hidden: faults } | Self::Invalid(faults) => faults,
            Self::NeedsUpgrade => &[],
        }
    }
}

impl Entry {
    /// Whether readers of this version have to leave the entry out.
    #[must_use]
    pub fn needs_upgrade(&self) -> bool {
        let schema = self.kind().map_or(&tolerant::ANY_KIND, schema::of);
        self.version > schema::VERSION || !tolerant::understands_critical_fields(schema, &self.root)
    }

    /// Reads an entry of `author`'s catalog. The result does not depend on the date.
    #[must_use]
    pub fn read(mut self, author: &Writer) -> Reading {
        let needs_upgrade = self.needs_upgrade();
        let kind = self.kind().filter(|_| !needs_upgrade);
        let schema = kind.map_or(&tolerant::ANY_KIND, schema::of);
        let known = Known::default().with_author(author);
        let status = match tolerant::prune(schema, &mut self.root, known) {
            _ if needs_upgrade => Status::NeedsUpgrade,
            Ok(hidden) => Status::Readable { hidden },
            Err(faults) => Status::Invalid(faults),
        };
        Reading {
            entry: self,
            status,
        }
    }
}
