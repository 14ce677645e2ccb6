//! The three fields of a vouch that determine admission: publisher, class and AGS.

use kreisnetz_identity::{Ags, Class, PublisherId};
use serde::{Deserialize, Serialize};

use crate::entry::Entry;
use crate::kind::Kind;

/// A publisher's confirmation of another publisher's identity.
#[derive(Clone, Copy, Debug, Deserialize, Eq, PartialEq, Serialize)]
pub struct Vouch {
    publisher: PublisherId,
    class: Class,
    ags: Option<Ags>,
}

impl Vouch {
    /// Creates a vouch. `ags` is the AGS, and is `None` for a partner organisation.
    pub const fn new(publisher: PublisherId, class: Class, ags: Option<Ags>) -> Self {
        Self {
            publisher,
            class,
            ags,
        }
    }

    /// Parses a `vouch` entry. Returns `None` if it is malformed.
    ///
    /// Only the publisher, class and AGS are read. This way, all versions of the
    /// program agree on who is a member.
    pub fn from_entry(entry: &Entry) -> Option<Self> {
        if entry.kind() != Some(Kind::Vouch) {
            return None;
        }

        let body = entry.body()?;
        let publisher = PublisherId::from_bytes(body.get("publisher")?.as_bytes32()?);
        let class = match body.text("class")? {
            "county" | "city" => Class::County,
            "partner" => Class::Partner,
            _ => return None,
        };
        let ags = match body.get("ags") {
            Some(_) => Some(body.text("ags")?.parse().ok()?),
            None => None,
        };
        Some(Self::new(publisher, class, ags))
    }

    pub const fn publisher(&self) -> PublisherId {
        self.publisher
    }

    pub const fn class(&self) -> Class {
        self.class
    }

    /// Returns the AGS that the vouch confirms.
    pub const fn ags(&self) -> Option<Ags> {
        self.ags
    }
}
