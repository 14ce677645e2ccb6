//! The kinds of entry that this version knows.
//!
//! Entries of unknown kinds can still be found through the fields common to all kinds, but authors
//! cannot write such entries.

use std::fmt;
use std::str::FromStr;

use crate::text::slug_of;
use crate::vocabulary::nearest;

/// A kind of entry that this version can write and check.
#[derive(Clone, Copy, Debug, Eq, Hash, Ord, PartialEq, PartialOrd)]
pub enum Kind {
    /// The publisher's profile, and the first entry of every catalog.
    County,
    /// Addresses and storage pledges of the publisher's nodes.
    Node,
    /// A service available to residents or offices.
    Service,
    /// Software, a document or another resource that other counties can reuse.
    Asset,
    /// Goals and measures, with their state.
    Strategy,
    /// A course and the material needed to repeat it.
    Training,
    /// An organisation active in a county.
    Actor,
    /// A public consultation with its results and outcome.
    Participation,
    /// Aggregated user feedback on another publisher's entry, or a reply.
    Feedback,
    /// A trial with measurements before and after.
    Pilot,
    /// Findings about one or more entries.
    Evaluation,
    /// A publisher's statement that it uses another publisher's entry.
    Adoption,
    /// Support offered by a county or partner.
    SupportOffer,
    /// Support sought by a county.
    SupportRequest,
    /// A funding scheme and its terms.
    Programme,
    /// An attestation that another publisher's identity is genuine.
    Vouch,
}

/// Error parsing a kind.
#[derive(Clone, Debug, Eq, PartialEq, thiserror::Error)]
pub enum KindError {
    /// The kind is unknown to this version.
    #[error("there is no such kind")]
    Unknown {
        /// The most similar kind, if any is close.
        nearest: Option<&'static str>,
    },
}

impl Kind {
    /// All kinds known to this version, in the order of the format specification.
    pub const ALL: &'static [Self] = &[
        Self::County,
        Self::Node,
        Self::Service,
        Self::Asset,
        Self::Strategy,
        Self::Training,
        Self::Actor,
        Self::Participation,
        Self::Feedback,
        Self::Pilot,
        Self::Evaluation,
        Self::Adoption,
        Self::SupportOffer,
        Self::SupportRequest,
        Self::Programme,
        Self::Vouch,
    ];

    /// Returns the identifier used in drafts and encoded entries.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::County => "county",
            Self::Node => "node",
            Self::Service => "service",
            Self::Asset => "asset",
            Self::Strategy => "strategy",
            Self::Training => "training",
            Self::Actor => "actor",
            Self::Participation => "participation",
            Self::Feedback => "feedback",
            Self::Pilot => "pilot",
            Self::Evaluation => "evaluation",
            Self::Adoption => "adoption",
            Self::SupportOffer => "support-offer",
            Self::SupportRequest => "support-request",
            Self::Programme => "programme",
            Self::Vouch => "vouch",
        }
    }

    /// Returns the display name, in German if `language` is `de` and in English otherwise.
    #[must_use]
    pub fn label(self, language: &str) -> &'static str {
        let (de, en) = match self {
            Self::County => ("Kreisprofil", "county profile"),
            Self::Node => ("Knoten", "node"),
            Self::Service => ("Dienst", "service"),
            Self::Asset => ("Baustein", "asset"),
            Self::Strategy => ("Digitalisierungsstrategie", "digital strategy"),
            Self::Training => ("Lernangebot", "training"),
            Self::Actor => ("Akteur", "actor"),
            Self::Participation => ("Beteiligung", "participation"),
            Self::Feedback => ("Rückmeldung", "feedback"),
            Self::Pilot => ("Erprobung", "pilot"),
            Self::Evaluation => ("Evaluation", "evaluation"),
            Self::Adoption => ("Nachnutzung", "adoption"),
            Self::SupportOffer => ("Begleitangebot", "support offer"),
            Self::SupportRequest => ("Hilfegesuch", "support request"),
            Self::Programme => ("Förderprogramm", "programme"),
            Self::Vouch => ("Bürgschaft", "vouch"),
        };
        if language == "de" { de } else { en }
    }

    /// Parses a kind from its name or its German or English label, ignoring case.
    ///
    /// # Errors
    ///
    /// Returns [`KindError`] with the most similar name or label if nothing matches.
    pub fn by_label(text: &str) -> Result<Self, KindError> {
        let words = |kind: &Self| [kind.name(), kind.label("de"), kind.label("en")];
        let wanted = slug_of(text);
        Self::ALL
            .iter()
            .copied()
            .find(|kind| words(kind).iter().any(|word| slug_of(word) == wanted))
            .ok_or_else(|| KindError::Unknown {
                nearest: nearest(text, Self::ALL.iter().flat_map(words)),
            })
    }

    /// Returns the mandatory slug of a kind that occurs only once per catalog.
    #[must_use]
    pub const fn fixed_slug(self) -> Option<&'static str> {
        match self {
            Self::County => Some("county"),
            Self::Node => Some("node"),
            _ => None,
        }
    }
}

impl FromStr for Kind {
    type Err = KindError;

    fn from_str(text: &str) -> Result<Self, KindError> {
        if let Some(kind) = Self::ALL.iter().find(|kind| kind.name() == text) {
            return Ok(*kind);
        }
        Err(KindError::Unknown {
            nearest: nearest(text, Self::ALL.iter().map(|kind| kind.name())),
        })
    }
}

impl fmt::Display for Kind {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str(self.name())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn parses_names_and_suggests_nearest() {
        for kind in Kind::ALL {
            assert_eq!(kind.name().parse(), Ok(*kind));
        }
        assert_eq!(
            "aset".parse::<Kind>(),
            Err(KindError::Unknown {
                nearest: Some("asset")
            })
        );
    }
}
