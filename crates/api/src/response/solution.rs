//! Products and other solutions, as they are listed beside an entry.

use kreisnetz_entries::vocabulary::State;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::UntrustedText;

/// A product, an asset or a service, with its users.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct KnownSolution {
    /// `county/slug` of the entry, or `product/VENDOR/NAME`.
    #[serde(rename = "ref")]
    pub reference: String,
    pub title: UntrustedText,
    /// The vendor of a product, or the publisher of an entry.
    pub maker: Option<UntrustedText>,
    /// Names of the counties that use the solution.
    pub used_by: Vec<UntrustedText>,
    /// Whether its publisher has recalled the current version.
    #[serde(default)]
    pub recalled: bool,
}

impl KnownSolution {
    pub fn is_product(&self) -> bool {
        kreisnetz_entries::ProductKey::from_address(&self.reference).is_some()
    }
}

/// What one entry says about a product.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct Statement {
    /// `county/slug` of the adoption or mirror.
    #[serde(rename = "ref")]
    pub reference: String,
    /// Name of its publisher.
    pub name: UntrustedText,
    pub summary: Option<UntrustedText>,
    /// The product's page or repository. The node never fetches it.
    pub url: Option<UntrustedText>,
    pub mirror: Option<crate::Mirror>,
    /// The licence that a mirror states.
    pub licence: Option<UntrustedText>,
    /// The state that a mirror states.
    pub state: Option<State>,
}

impl Statement {
    /// Returns the source of a mirror, or else the name of the publisher.
    pub fn author(&self) -> &UntrustedText {
        self.mirror
            .as_ref()
            .map_or(&self.name, |mirror| &mirror.source)
    }
}

/// A task of an entry or a product, and what else there is for it.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct TaskInfo {
    pub id: String,
    /// For a product, the names of the counties that list it under this task.
    pub named_by: Vec<UntrustedText>,
    /// The other solutions, the most widely used first. Empty for a catch-all task.
    pub solutions: Vec<KnownSolution>,
    /// Names of the other counties whose strategy plans the task.
    pub planned_by: Vec<UntrustedText>,
}
