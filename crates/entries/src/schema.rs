//! The schema of each kind of entry, and the validation shared by authors and readers.
//!
//! A schema lists a kind's fields and their types, its lifecycle, the publisher classes allowed to
//! write it, and its cross-field rules. To add a kind, add a schema. Validation works on the
//! generic [`crate::tree`], so drafts and received entries use the same code. It does not resolve
//! references or read the clock.

mod actor;
mod adoption;
mod asset;
mod check;
mod county;
mod envelope;
mod evaluation;
mod fault;
mod feedback;
mod field;
pub mod licence;
mod measured;
pub mod mirror;
pub(crate) mod node;
mod participation;
mod pilot;
mod programme;
mod service;
mod slugs;
pub(crate) mod strategy;
mod support;
pub(crate) mod tolerant;
mod training;
pub(crate) mod value;
mod vouch;

use std::collections::BTreeSet;

use kreisnetz_identity::{Ags, Class};

pub(crate) use check::check;
pub use envelope::{VERSION, envelope};
pub use fault::{Fault, Path, PathStep};
pub use field::{Condition, Field, GivenBy, Need, Shape};
pub(crate) use slugs::slug;
pub use slugs::{Level, PROBLEM_SLUGS, problem_args};

use crate::{kind::Kind, lifecycle::Life, writer::Writer};

/// The definition of one kind of entry.
#[derive(Debug)]
pub struct Schema {
    pub kind: Kind,
    /// Publisher classes allowed to write this kind.
    pub writers: &'static [Class],
    /// The lifecycle, if the kind has states.
    pub life: Option<&'static Life>,
    /// Whether the envelope's `summary` is required.
    pub summary: Need,
    /// Whether the envelope's `description` is required.
    pub description: Need,
    /// Whether the envelope's `topics` are required.
    pub topics: Need,
    /// Whether the envelope's `contact` is required.
    pub contact: Need,
    /// Kind-specific fields in display order. They are encoded under `body`.
    pub body: &'static [Field],
    /// Search facets for this kind, in addition to the common ones.
    pub facets: &'static [&'static str],
    /// Checks the cross-field rules.
    pub(crate) rules: fn(&mut check::Check<'_>),
}

/// Returns the schema of a kind.
#[must_use]
pub const fn of(kind: Kind) -> &'static Schema {
    match kind {
        Kind::County => &county::COUNTY,
        Kind::Node => &node::NODE,
        Kind::Service => &service::SERVICE,
        Kind::Asset => &asset::ASSET,
        Kind::Strategy => &strategy::STRATEGY,
        Kind::Training => &training::TRAINING,
        Kind::Actor => &actor::ACTOR,
        Kind::Participation => &participation::PARTICIPATION,
        Kind::Feedback => &feedback::FEEDBACK,
        Kind::Pilot => &pilot::PILOT,
        Kind::Evaluation => &evaluation::EVALUATION,
        Kind::Adoption => &adoption::ADOPTION,
        Kind::SupportOffer => &support::OFFER,
        Kind::SupportRequest => &support::REQUEST,
        Kind::Programme => &programme::PROGRAMME,
        Kind::Vouch => &vouch::VOUCH,
    }
}

/// Every class of publisher.
const EVERYONE: &[Class] = &[Class::County, Class::Municipality, Class::Partner];
/// Publishers with an AGS.
const WITH_AGS: &[Class] = &[Class::County, Class::Municipality];

/// Optional context for validation. Rules that need missing context are skipped.
#[derive(Clone, Copy, Debug, Default)]
pub struct Known<'a> {
    author: Option<&'a Writer>,
    /// Accepts unknown terms, languages and licences, and skips the search for names of persons.
    is_reader: bool,
    predecessors: Option<&'a BTreeSet<Ags>>,
}

impl<'a> Known<'a> {
    /// Sets the publisher of the entry.
    #[must_use]
    pub const fn with_author(self, author: &'a Writer) -> Self {
        Self {
            author: Some(author),
            ..self
        }
    }

    /// Sets the five-digit AGS of all former counties that county entries declare as predecessors.
    #[must_use]
    pub const fn with_predecessors(self, predecessors: &'a BTreeSet<Ags>) -> Self {
        Self {
            predecessors: Some(predecessors),
            ..self
        }
    }
}
