//! Names and slugs of publishers.
//!
//! A county's name follows from its AGS. A partner chooses its own name, which is shown in quotes
//! after the word `Partner`. A partner's slug begins with `partner` and ends with its id.
//!
//! Names and slugs do not depend on which other publishers a node knows.

use std::fmt::Write as _;

use kreisnetz_identity::{Ags, Identity, PublisherId};

use crate::county::{self, County};
use crate::{confusable, text};

/// Number of hex digits of a publisher id that appear in a slug.
const ID_DIGITS: usize = 8;
/// Maximum length of the name part of a slug.
const SLUG_NAME_MAX: usize = 36;
/// Characters that look like quotation marks.
const QUOTES: &str = "\"„“”‟«»″‶〝〞〟＂ʺ˝ˮ❝❞";

/// The AGS and name that a publisher claims.
#[derive(Clone, Copy, Debug)]
pub struct Claim<'a> {
    /// AGS, or `None` for a partner organisation.
    pub ags: Option<Ags>,
    /// The publisher's self-chosen name. It is untrusted, and is ignored for counties.
    pub name: &'a str,
}

impl<'a> Claim<'a> {
    pub fn from_identity(identity: &'a Identity) -> Self {
        Self {
            ags: identity.ags(),
            name: identity.name(),
        }
    }

    /// Returns the display name, such as `Uelzen` or `Partner „TU Ilmenau“`.
    ///
    /// The prefix `Partner` comes first, so that a truncated name cannot be mistaken for a county's
    /// name.
    pub fn name(&self) -> String {
        match self.ags {
            Some(ags) => match county::by_ags(ags) {
                Some(county) if county.has_unique_name() => county.name().to_owned(),
                _ => county_name(ags),
            },
            None => format!("Partner {}", quoted(self.name)),
        }
    }

    /// Returns the display name with its official prefix, such as `Landkreis Uelzen`.
    pub fn full_name(&self) -> String {
        self.ags.map_or_else(|| self.name(), county_name)
    }

    /// Returns the slug, such as `uelzen` or `partner-tu-ilmenau-3e579776`.
    pub fn slug(&self, id: &PublisherId) -> String {
        if let Some(ags) = self.ags {
            return county::by_ags(ags)
                .map_or_else(|| format!("kreis-{ags}"), |county| county.slug().to_owned());
        }

        let mut name = text::slugify(self.name);
        name.truncate(SLUG_NAME_MAX);
        text::slugify(&format!("partner {name} {}", short_id(id)))
    }

    /// Whether `input` is an accepted short name for this partner.
    ///
    /// Names that resemble a county's name are rejected.
    pub fn is_short_name(&self, input: &str) -> bool {
        let slug = text::slugify(input);
        self.ags.is_none()
            && slug.contains(|c: char| c.is_ascii_alphabetic())
            && text::slugify(self.name) == slug
            && text::is_latin(self.name)
            && confusable::confusable_county(input).is_none()
    }
}

/// Returns a short prefix of `id` to distinguish publishers with the same name.
pub fn short_id(id: &PublisherId) -> String {
    id.to_string().chars().take(ID_DIGITS).collect()
}

fn county_name(ags: Ags) -> String {
    county::by_ags(ags).map_or_else(|| format!("Kreis {ags}"), County::full_name)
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
