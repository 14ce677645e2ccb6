//! The three fields of a vouch that determine admission: publisher, class and AGS.

use kreisnetz_identity::{Ags, Class, PublisherId};

use crate::entry::Entry;
use crate::kind::Kind;

/// A statement by a catalog's owner that another publisher has the given class and AGS.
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

    /// Parses a `vouch` entry. Returns `None` if the publisher, class or AGS is malformed.
    ///
    /// All other fields are ignored, even `v` and `crit`, and the list of counties is not
    /// consulted. This ensures that all versions of the program compute the same set of members.
    #[must_use]
    pub fn from_entry(entry: &Entry) -> Option<Self> {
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

    /// Returns the confirmed class. Independent cities count as counties.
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
