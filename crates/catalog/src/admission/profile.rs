//! The part of an identity that admission reads.

use kreisnetz_identity::{Ags, Class, Identity};

use super::claim::Claim;

/// Class and AGS that a publisher claims in its inception.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub struct Profile {
    class: Class,
    ags: Option<Ags>,
}

impl Profile {
    /// Returns a profile; `ags` is absent for a partner.
    #[must_use]
    pub const fn new(class: Class, ags: Option<Ags>) -> Self {
        Self { class, ags }
    }

    /// Returns the profile of an identity.
    #[must_use]
    pub fn of(identity: &Identity) -> Self {
        Self::new(identity.class(), identity.ags())
    }

    /// Returns what is believed of a founder whose inception is not known yet: what the network file
    /// says, and by the length of the key.
    pub(super) fn named(ags: Option<Ags>) -> Self {
        let class = match ags {
            None => Class::Partner,
            Some(ags) if ags.is_municipality() => Class::Municipality,
            Some(_) => Class::County,
        };
        Self::new(class, ags)
    }

    /// Returns the class.
    #[must_use]
    pub const fn class(&self) -> Class {
        self.class
    }

    /// Returns the AGS that the inception claims; a partner has none.
    #[must_use]
    pub const fn ags(&self) -> Option<Ags> {
        self.ags
    }

    /// Returns class and AGS in numbers.
    pub(super) fn claim(&self) -> Claim {
        Claim::new(self.class, self.ags)
    }
}
