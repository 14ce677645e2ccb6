//! `kreisnetz.compare/1`: entries side by side.

use kreisnetz_entries::kind::Kind;
use kreisnetz_entries::schema::{self, Field};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::Document;
use super::fact::FactValue;
use crate::Entry;

/// A side-by-side comparison of entries.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct CompareData {
    /// The entries, in request order.
    pub items: Vec<Entry>,
    /// One row per property.
    pub rows: Vec<CompareRow>,
    /// Number of rows omitted because all cells are equal.
    pub equal: u64,
}

/// One compared property, with a cell for each entry.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct CompareRow {
    /// Property name, such as `licence`.
    #[schemars(with = "String")]
    pub key: CompareKey,
    /// The value of the property for each entry; `null` if it is unspecified.
    pub cells: Vec<Option<FactValue>>,
    /// Whether the cells differ.
    pub differs: bool,
}

macro_rules! compare_keys {
    ($($variant:ident $name:literal,)+) => {
        /// The property that a row compares.
        #[derive(Clone, Debug, Deserialize, Eq, PartialEq, Serialize)]
        pub enum CompareKey {
            $(#[serde(rename = $name)] $variant,)+
            /// Any other field of the entries' schema. Build it with [`Self::named`].
            #[serde(untagged)]
            Other(String),
        }

        impl CompareKey {
            pub fn named(name: &str) -> Self {
                match name {
                    $($name => Self::$variant,)+
                    _ => Self::Other(name.to_owned()),
                }
            }

            /// Returns the name used in JSON.
            pub fn name(&self) -> &str {
                match self {
                    $(Self::$variant => $name,)+
                    Self::Other(name) => name,
                }
            }
        }
    };
}

compare_keys! {
    MirroredFrom "mirrored_from",
    Title "title",
    Summary "summary",
    Publisher "publisher",
    Vendor "vendor",
    Requirements "requirements",
    Available "available",
    Changed "changed",
    Type "type",
    Tasks "tasks",
    State "state",
    Period "period",
    InUse "in_use",
    UsedBy "used_by",
    NamedUsers "named_users",
    LikeMine "like_mine",
    Experience "experience",
    Year "year",
    Once "once",
    Covers "covers",
    Free "free",
    Joinable "joinable",
    Conditions "conditions",
    Licence "licence",
    Privacy "privacy",
    Accessibility "accessibility",
    MaintainedUntil "maintained_until",
    Contact "contact",
    Evaluations "evaluations",
    Population "population",
    Density "density",
    Land "land",
    Programmes "programmes",
    Services "services",
    Assets "assets",
    Adopted "adopted",
    AdoptedBy "adopted_by",
}

impl Document for CompareData {
    const SCHEMA: &'static str = "kreisnetz.compare/1";
}

impl CompareData {
    /// Returns the schema field that the row named `key` displays, if any.
    pub fn field(&self, key: &CompareKey) -> Option<(Kind, &'static Field)> {
        use CompareKey::{Accessibility, MaintainedUntil, Period, Privacy, Requirements};
        use Kind::{Asset, County, Service};
        let kind = self.items.first()?.kind.known()?;
        let kind = match (kind, key) {
            (
                Asset | Service,
                Requirements | MaintainedUntil | Period | Privacy | Accessibility,
            ) => Asset,
            (Asset | Service, CompareKey::Conditions) => Service,
            (Asset | Service | County, _) => return None,
            (kind, _) => kind,
        };
        let mut fields = schema::of(kind).body.iter();
        Some((kind, fields.find(|field| field.name == key.name())?))
    }
}
