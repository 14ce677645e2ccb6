//! The three fields of a vouch that admission reads.

use kreisnetz_identity::{Ags, Class, PublisherId};

use crate::entry::Entry;
use crate::kind::Kind;

/// A statement that a publisher has this class and AGS. Its author is the owner of the catalog.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub struct Vouch {
    publisher: PublisherId,
    class: Class,
    ags: Option<Ags>,
}

impl Vouch {
    /// Creates a vouch. A partner has no AGS.
    #[must_use]
    pub const fn new(publisher: PublisherId, class: Class, ags: Option<Ags>) -> Self {
        Self {
            publisher,
            class,
            ags,
        }
    }

    /// Reads an entry of the kind `vouch`. Returns `None` if one of the three fields is malformed.
    ///
    /// Nothing else in the entry matters, not even `v` or `crit`, and the list of counties is not
    /// consulted: all versions of the program must compute the same members.
    #[must_use]
    pub fn of(entry: &Entry) -> Option<Self> {
        let body = entry.body().filter(|_| entry.kind() == Some(Kind::Vouch))?;
        let publisher = PublisherId::from_bytes(body.get("publisher")?.as_bytes32()?);
        let class = match body.text("class")? {
            "county" | "city" => Class::County,
            "municipality" => Class::Municipality,
            "partner" => Class::Partner,
            _ => return None,
        };
        let ags = match body.get("ags") {
            Some(_) => Some(body.text("ags")?.parse().ok()?),
            None => None,
        };
        Some(Self::new(publisher, class, ags))
    }

    /// Returns the publisher that is vouched for.
    #[must_use]
    pub const fn publisher(&self) -> PublisherId {
        self.publisher
    }

    /// Returns the confirmed class. An independent city is a county.
    #[must_use]
    pub const fn class(&self) -> Class {
        self.class
    }

    /// Returns the confirmed AGS.
    #[must_use]
    pub const fn ags(&self) -> Option<Ags> {
        self.ags
    }
}
