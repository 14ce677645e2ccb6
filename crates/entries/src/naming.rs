//! Names and slugs of publishers.
//!
//! A county's name follows from its AGS. Municipalities and partners choose their own names. Such a
//! name is shown in quotes after the publisher's class. The slug of such a publisher begins with
//! the class and ends with the AGS or the publisher id.
//!
//! Names and slugs do not depend on which other publishers a node knows.

use std::fmt::Write as _;

use kreisnetz_identity::{Ags, Class, Identity, PublisherId};

use crate::county::{self, County};
use crate::{confusable, text};

/// Number of hex digits of a publisher id that appear in a slug.
const ID_DIGITS: usize = 8;
/// Maximum length of the name part of a slug.
const SLUG_NAME_MAX: usize = 36;
/// Characters that look like quotation marks.
const QUOTES: &str = "\"„“”‟«»″‶〝〞〟＂ʺ˝ˮ❝❞";

/// The class, AGS and name that a publisher claims.
#[derive(Clone, Copy, Debug)]
pub struct Claim<'a> {
    pub class: Class,
    /// AGS, or `None` for a partner organisation.
    pub ags: Option<Ags>,
    /// The publisher's self-chosen name. It is untrusted, and is ignored for counties.
    pub name: &'a str,
}

impl<'a> Claim<'a> {
    pub fn from_identity(identity: &'a Identity) -> Self {
        Self {
            class: identity.class(),
            ags: identity.ags(),
            name: identity.name(),
        }
    }

    /// Returns the display name, such as `Uelzen` or `Partner „TU Ilmenau“`.
    ///
    /// The prefix `Gemeinde` or `Partner` comes first, so that a truncated name cannot be mistaken
    /// for a county's name.
    pub fn name(&self) -> String {
        match (self.class, self.ags) {
            (Class::County, Some(ags)) => match county::by_ags(ags) {
                Some(county) if county.has_unique_name() => county.name().to_owned(),
                _ => county_name(ags),
            },
            (Class::Municipality, Some(ags)) => {
                let name = quoted(self.name_without_class());
                format!("Gemeinde {name} ({})", county_name(ags))
            }
            _ => format!("Partner {}", quoted(self.name)),
        }
    }

    /// Returns the display name with its official prefix, such as `Landkreis Uelzen`.
    pub fn full_name(&self) -> String {
        match (self.class, self.ags) {
            (Class::County, Some(ags)) => county_name(ags),
            _ => self.name(),
        }
    }

    /// Returns the slug: `uelzen`, `gemeinde-bad-bevensen-03360002` or
    /// `partner-tu-ilmenau-3e579776`.
    pub fn slug(&self, id: &PublisherId) -> String {
        let (class, suffix) = match (self.class, self.ags) {
            (Class::County, Some(ags)) => {
                return county::by_ags(ags)
                    .map_or_else(|| format!("kreis-{ags}"), |county| county.slug().to_owned());
            }
            (Class::Municipality, Some(ags)) => ("gemeinde", ags.to_string()),
            _ => ("partner", short_id(id)),
        };

        let mut name = text::slugify(self.name_without_class());
        name.truncate(SLUG_NAME_MAX);
        text::slugify(&format!("{class} {name} {suffix}"))
    }

    /// Whether `input` is an accepted short name for this municipality or partner.
    ///
    /// Names that resemble a county's name are rejected.
    pub fn is_short_name(&self, input: &str) -> bool {
        let slug = text::slugify(input);
        let is_own = |name| text::slugify(name) == slug;
        self.class != Class::County
            && slug.contains(|c: char| c.is_ascii_alphabetic())
            && (is_own(self.name) || is_own(self.name_without_class()))
            && text::is_latin(self.name)
            && confusable::confusable_county(input).is_none()
    }

    fn name_without_class(&self) -> &'a str {
        if self.class == Class::Municipality {
            self.name.strip_prefix("Gemeinde ").unwrap_or(self.name)
        } else {
            self.name
        }
    }
}

/// Returns a short prefix of `id` to distinguish publishers with the same name.
pub fn short_id(id: &PublisherId) -> String {
    id.to_string().chars().take(ID_DIGITS).collect()
}

fn county_name(ags: Ags) -> String {
    county::by_ags(ags).map_or_else(|| format!("Kreis {}", ags.county()), County::full_name)
}

fn quoted(name: &str) -> String {
    let mut quoted = String::from('„');
    for c in confusable::escape_non_latin(name).chars() {
        if QUOTES.contains(c) {
            quoted.push('\'');
        } else if text::is_forbidden(c) {
            let _ = write!(quoted, "⟨U+{:04X}⟩", u32::from(c));
        } else {
            quoted.push(c);
        }
    }
    quoted.push('“');
    quoted
}
