//! The parts of an identity that matter for admission.

use kreisnetz_identity::{Ags, Class, Identity};

/// The class and AGS that a publisher claims in its inception.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub struct Profile {
    class: Class,
    ags: Option<Ags>,
}

impl Profile {
    /// Creates a profile. `ags` is the AGS, or `None` for a partner organisation.
    pub const fn new(class: Class, ags: Option<Ags>) -> Self {
        Self { class, ags }
    }

    pub fn from_identity(identity: &Identity) -> Self {
        Self::new(identity.class(), identity.ags())
    }

    pub const fn class(&self) -> Class {
        self.class
    }

    /// Returns the claimed AGS, or `None` for a partner organisation.
    pub const fn ags(&self) -> Option<Ags> {
        self.ags
    }

    /// Returns the publisher's AGS if the publisher is a county.
    pub(super) fn county(&self) -> Option<Ags> {
        if self.class == Class::County {
            self.ags
        } else {
            None
        }
    }
}
