//! The author of an entry.

use kreisnetz_identity::{Ags, Class, PublisherId};

/// The author of an entry, described by its publisher id, class and AGS.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub struct Writer {
    id: PublisherId,
    class: Class,
    ags: Option<Ags>,
}

impl Writer {
    /// Creates a writer from the values in a publisher's inception.
    pub const fn new(id: PublisherId, class: Class, ags: Option<Ags>) -> Self {
        Self { id, class, ags }
    }

    pub const fn id(&self) -> PublisherId {
        self.id
    }

    pub const fn class(&self) -> Class {
        self.class
    }

    /// Returns the AGS, or `None` for a partner organisation.
    pub const fn ags(&self) -> Option<Ags> {
        self.ags
    }

    /// Returns the class name used in JSON.
    pub(crate) const fn class_name(&self) -> &'static str {
        match self.class {
            Class::County => "county",
            Class::Partner => "partner",
        }
    }
}
