//! The owner of a new identity: a county or independent city, or a partner.

use kreisnetz_api::PublisherKind;
use kreisnetz_entries::county::{self, County};
use kreisnetz_entries::text::{self};
use kreisnetz_identity::{Ags, Class, Identity};

/// The organisation that an identity belongs to.
#[derive(Clone, Debug, Eq, PartialEq)]
pub enum IdentityOwner {
    /// A county or independent city from the official list.
    County(&'static County),
    /// Another organisation, such as an association, company or research institute.
    Partner { name: String },
}

impl IdentityOwner {
    /// Returns the owner of `identity`, or `None` if the county is unknown.
    pub fn from_identity(identity: &Identity) -> Option<Self> {
        match (identity.class(), identity.ags()) {
            (Class::County, Some(ags)) => county::by_ags(ags).map(Self::County),
            (Class::Partner, _) => Some(Self::Partner {
                name: identity.name().to_owned(),
            }),
            _ => None,
        }
    }

    pub fn owns(&self, identity: &Identity) -> bool {
        Self::from_identity(identity).as_ref() == Some(self)
    }

    pub const fn class(&self) -> Class {
        match self {
            Self::County(_) => Class::County,
            Self::Partner { .. } => Class::Partner,
        }
    }

    pub fn kind(&self) -> PublisherKind {
        match self {
            Self::County(_) => PublisherKind::County,
            Self::Partner { .. } => PublisherKind::Partner,
        }
    }

    pub fn ags(&self) -> Option<Ags> {
        match self {
            Self::County(county) => Some(county.ags()),
            Self::Partner { .. } => None,
        }
    }

    pub fn full_name(&self) -> String {
        match self {
            Self::County(county) => county.full_name(),
            Self::Partner { name } => name.clone(),
        }
    }

    /// Returns the owner's AGS, or the slug of a partner organisation.
    pub fn key(&self) -> String {
        self.ags()
            .map_or_else(|| text::slugify(&self.full_name()), |ags| ags.to_string())
    }
}
