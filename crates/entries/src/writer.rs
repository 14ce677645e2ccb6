//! The author of an entry.

use kreisnetz_identity::{Ags, Class, PublisherId};

/// The attributes of a publisher that validation needs: id, class and AGS.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub struct Writer {
    id: PublisherId,
    class: Class,
    ags: Option<Ags>,
}

impl Writer {
    /// Creates a writer from the claims in a publisher's inception.
    #[must_use]
    pub const fn new(id: PublisherId, class: Class, ags: Option<Ags>) -> Self {
        Self { id, class, ags }
    }

    #[must_use]
    pub const fn id(&self) -> PublisherId {
        self.id
    }

    #[must_use]
    pub const fn class(&self) -> Class {
        self.class
    }

    /// Returns the AGS, or `None` for a partner.
    #[must_use]
    pub const fn ags(&self) -> Option<Ags> {
        self.ags
    }

    /// Returns the class name used in JSON.
    pub(crate) const fn class_name(&self) -> &'static str {
        match self.class {
            Class::County => "county",
            Class::Municipality => "municipality",
            Class::Partner => "partner",
        }
    }
}
