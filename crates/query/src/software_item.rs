//! Response types of the Developers Italia API (`software-catalog-api.oas.yaml`).
//!
//! Entries that lack a required field are skipped. Empty optional fields are omitted, never `null`.

use kreisnetz_api::Moment;
use kreisnetz_identity::PublisherId;
use serde::Serialize;
use uuid::{Builder, Uuid};

/// Maximum length of a URL in bytes. Also limits the number of URLs in a list.
pub const URL_MAX: usize = 255;
/// Maximum length of a publiccode.yml, in characters.
pub const PUBLICCODE_MAX: usize = 99_999;

/// Namespace for deriving name-based UUIDs (RFC 9562 §6.5).
const NAMESPACE: Uuid = Uuid::from_u128(0x6b72_6569_736e_5e74_a000_0000_0000_0001);
#[derive(Clone, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct SoftwareItem {
    /// UUID derived from the publisher and slug. It is the same on every node.
    pub id: String,
    /// Repository URL.
    pub url: String,
    /// Other URLs of the same software.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub aliases: Vec<String>,
    pub publiccode_yml: String,
    /// Whether the software is still offered.
    pub active: bool,
    /// When the entry was first published.
    pub created_at: Moment,
    /// When the entry last changed.
    pub updated_at: Moment,
}

/// A publisher that has software in its catalog.
#[derive(Clone, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct PublisherItem {
    /// UUID of the publisher. It is the same on every node.
    pub id: String,
    /// The repositories of the publisher's software.
    pub code_hosting: Vec<CodeHosting>,
    /// The publisher's name, which serves as its description.
    pub description: String,
    /// Whether the publisher is a member of the network.
    pub active: bool,
    /// The municipality code, or the publisher id if there is none.
    pub alternative_id: String,
    /// When the publisher's oldest listed software was first published.
    pub created_at: Moment,
    /// When the publisher's catalog last changed.
    pub updated_at: Moment,
}

/// One of a publisher's repositories.
#[derive(Clone, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct CodeHosting {
    /// Repository URL.
    pub url: String,
    /// Whether the URL points to a group of repositories.
    pub group: bool,
    /// When the software's entry was first published.
    pub created_at: Moment,
    /// When the software's entry last changed.
    pub updated_at: Moment,
}

/// Derives the UUID of a software entry from its publisher and slug.
#[must_use]
pub fn software_id(publisher: &PublisherId, slug: &str) -> String {
    uuid(&format!("{publisher}/{slug}"))
}

/// Derives a publisher's UUID.
#[must_use]
pub fn publisher_id(publisher: &PublisherId) -> String {
    uuid(&publisher.to_string())
}

/// Derives a stable UUID from `name`. It is marked as version 4, as the API requires.
fn uuid(name: &str) -> String {
    Builder::from_random_bytes(Uuid::new_v5(&NAMESPACE, name.as_bytes()).into_bytes())
        .into_uuid()
        .to_string()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn ids_are_stable_and_distinct() {
        let uelzen = PublisherId::from_bytes([7; 32]);
        assert_eq!(software_id(&uelzen, "kuubu"), software_id(&uelzen, "kuubu"));
        assert_ne!(
            software_id(&uelzen, "kuubu"),
            software_id(&uelzen, "kuubu-2")
        );
        assert_ne!(
            software_id(&uelzen, "kuubu"),
            software_id(&PublisherId::from_bytes([8; 32]), "kuubu")
        );
        assert_ne!(software_id(&uelzen, "kuubu"), publisher_id(&uelzen));
    }
}
