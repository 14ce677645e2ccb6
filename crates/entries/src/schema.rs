//! The schema of each kind of entry, and the validation shared by authors and readers.
//!
//! A [`Schema`] declares everything about a kind: its names, fields and cross-field
//! rules, who may publish it, and how it is listed, searched and shown. Validation works on the
//! generic [`crate::tree`], so drafts and received entries use the same code. It does not resolve
//! references or read the clock.
//!
//! To add a kind, copy `schema/request.rs`, then add a `mod` line and a row of `kinds!` below.

mod adoption;
mod asset;
mod check;
mod county;
mod envelope;
mod facet;
mod field;
mod field_name;
mod issue;
pub mod licence;
pub mod mirror;
pub(crate) mod node;
mod offer;
mod programme;
pub(crate) mod recall;
pub(crate) mod release;
mod report;
mod request;
mod service;
mod slugs;
pub(crate) mod tolerant;
pub(crate) mod value;
mod vouch;

pub(crate) use check::check;
pub use check::check_text;
pub(crate) use envelope::draft_fields;
pub use envelope::{VERSION, envelope};
pub use facet::Facet;
pub use field::{Field, Presence, SetBy, Shape, Targets};
pub use field_name::FieldName;
pub use issue::{Issue, Path, PathStep};
use kreisnetz_identity::Class;
use serde::{Deserialize, Serialize};
pub(crate) use slugs::slug;
pub use slugs::{Level, PROBLEM_SLUGS, problem_args};

use crate::tree::TreeMap;
use crate::writer::Writer;

/// Defines [`Kind`], [`Kind::ALL`] and [`of`] from one list.
macro_rules! kinds {
    ($($(#[$doc:meta])* $kind:ident => $schema:path,)*) => {
        /// A kind of entry that this version can write and check.
        #[derive(Clone, Copy, Debug, Deserialize, Eq, Hash, Ord, PartialEq, PartialOrd, Serialize)]
        pub enum Kind {
            $($(#[$doc])* $kind,)*
        }

        impl Kind {
            /// All kinds, in the order of the format specification.
            pub const ALL: &'static [Self] = &[$(Self::$kind),*];
        }

        pub const fn of(kind: Kind) -> &'static Schema {
            match kind {
                $(Kind::$kind => &$schema,)*
            }
        }
    };
}

kinds! {
    /// The publisher's profile, which is the first entry of every catalog.
    County => county::COUNTY,
    /// The addresses of the publisher's nodes, and the storage that they offer to others.
    Node => node::NODE,
    /// A service available to residents or offices.
    Service => service::SERVICE,
    /// Software, a document or another resource that other counties can reuse.
    Asset => asset::ASSET,
    /// A publisher's statement that it uses another publisher's entry or a third-party product.
    Adoption => adoption::ADOPTION,
    /// A trial, an evaluation, a participation or feedback.
    Report => report::REPORT,
    /// A question to other counties.
    Request => request::REQUEST,
    /// An answer, or a standing offer of help or operation.
    Offer => offer::OFFER,
    /// A funding programme and its terms.
    Programme => programme::PROGRAMME,
    /// An attestation that another publisher's identity is genuine.
    Vouch => vouch::VOUCH,
    /// A publisher's warning not to use one of its own entries, or certain releases of it.
    Recall => recall::RECALL,
    /// One set of files that an asset offers.
    Release => release::RELEASE,
}

/// Iterates over the schemas in the order of [`Kind::ALL`].
pub fn all() -> impl Iterator<Item = &'static Schema> + Clone {
    Kind::ALL.iter().copied().map(of)
}

/// Looks up a schema by the exact name of its kind.
pub fn by_name(name: &str) -> Option<&'static Schema> {
    all().find(|schema| schema.name == name)
}

/// Returns the sorted names of the kinds that satisfy `predicate`.
pub fn names(predicate: impl Fn(&Schema) -> bool) -> Vec<&'static str> {
    let matching = all().filter(|schema| predicate(schema));
    let mut names: Vec<_> = matching.map(|schema| schema.name).collect();
    names.sort_unstable();
    names
}

/// The definition of one kind of entry: its names, fields, rules and presentation.
#[derive(Debug)]
pub struct Schema {
    /// Identifier used in drafts, encoded entries and JSON.
    pub name: &'static str,
    /// German display name.
    pub de: Label,
    /// English display name.
    pub en: Label,
    /// The classes of publisher that may publish entries of this kind.
    pub writers: &'static [Class],
    pub origin: Origin,
    /// Whether a catalog can contain only one entry of this kind.
    pub singleton: bool,
    /// Whether entries of this kind have a `title` field.
    pub has_title: bool,
    /// Maximum number of tasks.
    pub tasks_max: usize,
    /// Whether the `contact` field is required.
    pub contact: Presence,
    /// Kind-specific fields in display order. They are encoded under `body`.
    pub body: &'static [Field],
    /// Function that checks the cross-field rules.
    pub(crate) rules: fn(&mut check::Check<'_>),
    /// Function that checks the new body (first argument) against the published one.
    pub(crate) change_rules: fn(&TreeMap, &TreeMap) -> Vec<Issue>,

    /// Whether other publishers can adopt entries of this kind.
    pub adoptable: bool,

    /// Whether entries of this kind describe something that the publisher does not own, such as a
    /// funding programme.
    pub third_party: bool,
    /// The body field with the last day on which an entry appears in search results.
    pub expiry: Option<&'static str>,
    pub listing: Listing,
    /// Search facets for this kind, in addition to the common ones.
    pub facets: &'static [Facet],
    /// Names of the body fields shown in an entry's overview.
    pub overview: &'static [&'static str],
    /// Names of the body fields that are displayed separately, and therefore left out of the
    /// generic field list.
    pub shown_elsewhere: &'static [&'static str],
}

impl Schema {
    const DEFAULT: Self = Self {
        name: "",
        de: Label::new("", ""),
        en: Label::new("", ""),
        writers: ALL_CLASSES,
        origin: Origin::Draft,
        singleton: false,
        has_title: true,
        tasks_max: crate::task::TASKS_MAX,
        contact: Presence::Optional,
        body: &[],
        rules: |_| {},
        change_rules: |_, _| Vec::new(),
        adoptable: false,
        third_party: false,
        expiry: None,
        listing: Listing::Publisher,
        facets: &[],
        overview: &[],
        shown_elsewhere: &[],
    };

    /// Returns the display name, in German if `language` is `de` and in English otherwise.
    pub fn label(&self, language: &str) -> Label {
        if language == "de" { self.de } else { self.en }
    }

    /// Whether entries of this kind can have files.
    pub fn has_files(&self) -> bool {
        self.body.iter().any(|field| field.name == "manifest")
    }

    /// Whether entries of this kind carry the words of their documents.
    pub fn has_words(&self) -> bool {
        self.body.iter().any(|field| field.name == "words")
    }

    /// Returns the type of the body field at a dotted path, such as `costs.once`.
    ///
    /// For a list, this is the item type.
    pub fn shape_at(&self, path: &str) -> Option<Shape> {
        path.split('.')
            .try_fold(Shape::Table(self.body), |shape, key| {
                let Shape::Table(fields) = shape else {
                    return None;
                };
                match fields.iter().find(|field| field.name == key)?.shape {
                    Shape::List { element, .. } => Some(*element),
                    shape => Some(shape),
                }
            })
    }
}

/// The display name of a kind in one language.
#[derive(Clone, Copy, Debug)]
pub struct Label {
    /// Singular, as written inside a sentence.
    pub singular: &'static str,
    /// Plural, as written in a heading.
    pub plural: &'static str,
}

impl Label {
    const fn new(singular: &'static str, plural: &'static str) -> Self {
        Self { singular, plural }
    }
}

/// How entries of a kind are normally created.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub enum Origin {
    /// An author writes a draft and publishes it.
    Draft,
    /// A command such as `adopt` generates the entry.
    Command,
    /// The running node maintains the entry.
    Node,
}

/// Where entries of a kind are listed in the web interface.
#[derive(Clone, Copy, Debug, Eq, Ord, PartialEq, PartialOrd)]
pub enum Listing {
    /// The entries are not listed anywhere.
    Hidden,
    /// The entries appear only in search results.
    Search,
    /// The entries appear in search results and on their publisher's page.
    Publisher,
    /// The entries appear in search results, on their publisher's page and on the start page.
    Start,
}

/// Every class of publisher.
const ALL_CLASSES: &[Class] = &[Class::County, Class::Partner];
const COUNTIES_ONLY: &[Class] = &[Class::County];

/// External information needed by some validation rules. A rule is skipped if its information is
/// missing.
#[derive(Clone, Copy, Debug, Default)]
pub struct ValidationContext<'a> {
    author: Option<&'a Writer>,
    /// Whether the entry was received from a peer, which relaxes some rules.
    is_reader: bool,
}

impl<'a> ValidationContext<'a> {
    /// Sets the publisher of the entry.
    pub const fn with_author(self, author: &'a Writer) -> Self {
        Self {
            author: Some(author),
            ..self
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn schemas_have_names_and_labels() {
        for schema in all() {
            assert!(schema.name.parse::<crate::Slug>().is_ok(), "{schema:?}");
            let words = [
                schema.de.singular,
                schema.de.plural,
                schema.en.singular,
                schema.en.plural,
            ];
            assert!(!words.contains(&""), "{}", schema.name);
        }
    }

    #[test]
    fn schemas_refer_only_to_existing_fields() {
        for schema in all() {
            let paths = schema
                .overview
                .iter()
                .chain(schema.shown_elsewhere)
                .copied()
                .chain(schema.expiry);
            for path in paths {
                assert!(schema.shape_at(path).is_some(), "{}: {path}", schema.name);
            }
        }
    }
}
