//! The part of an identity that admission reads.

use kreisnetz_identity::{Ags, Class, Identity};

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

    /// Returns the AGS if this is a county, the only class that can vouch.
    pub(super) fn county(&self) -> Option<Ags> {
        self.ags.filter(|_| self.class == Class::County)
    }
}
